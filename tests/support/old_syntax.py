"""Values that Terraform 0.11 reads or refuses. tests/engine/test_old_syntax.py asks that release."""

OLD_VALUES = [
    "-1",
    "1.5",
    "0x1F",
    '"null"',
    '["a", true]',
    '[[1], { a = 1, "b" = "${var.size}" }]',
    '[\n["a"]\n["b"]\n]',
    '{ "${var.size}" = 1 }',
    '"${var.zones[0]}"',
    '"${var.tags["a"]}"',
    '"${var.size > 1 ? upper("a") : "b-${var.size}"}"',
    '"$${[1]}"',
    '"%{ for size in [1] }a%{ endfor }"',
    '"%{Referer}i"',
    "<<EOT\n{ null: [${var.size}] }\nEOT",
]
MODERN_VALUES = [
    "null",
    "[null]",
    "var.size",
    "-var.size",
    "!true",
    "1 + 1",
    "(1)",
    'upper("a")',
    "{ a = var.size }",
    "[].*.id",
    "[for zone in [] : 1]",
    '"${null}"',
    '"${concat(var.zones, [])}"',
    '"${merge(var.tags, {})}"',
    '"${var.zones[*]}"',
    '"${var.zones[0].name}"',
    '"${var.zones[0][0]}"',
    '"${split(",", "a")[0]}"',
    '"a-${upper("${[for zone in var.zones : zone]}")}"',
    "<<EOT\n${jsonencode({ a = 1 })}\nEOT",
]
MODULE = """\
variable "size" { default = 1 }
variable "zones" { default = ["a"] }
variable "tags" { default = { a = "b" } }
locals {
  value = %s
}
"""

MODERN_STRING = '"${var.zones[0].name}"'
OLD_DESCRIPTIONS = [
    f'variable "a" {{\n  description = {MODERN_STRING}\n}}\n',
    'variable "a" {\n  description = "${null}"\n}\n',
    'variable "a" {\n  description = <<EOT\n${var.zones[*].name}\nEOT\n}\n',
    f'output "a" {{\n  value = 1\n  description = {MODERN_STRING}\n}}\n',
    'output "a" {\n  value = 1\n  description = <<EOT\n${jsonencode({ a = 1 })}\nEOT\n}\n',
]
MODERN_DESCRIPTIONS = [
    'variable "a" {\n  description = null\n}\n',
    'output "a" {\n  value = 1\n  description = upper("a")\n}\n',
    f'output "a" {{\n  value = {MODERN_STRING}\n  description = "A"\n}}\n',
    f'output "a" {{\n  value = {{ description = {MODERN_STRING} }}\n}}\n',
    f"locals {{\n  description = {MODERN_STRING}\n}}\n",
    f'resource "a_b" "c" {{\n  description = {MODERN_STRING}\n}}\n',
    f'resource "a_b" "c" {{\n  variable {{\n    description = {MODERN_STRING}\n  }}\n}}\n',
]
