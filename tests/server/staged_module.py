"""A module with three environments."""

MODULE = """\
variable "on" { default = false }
variable "zones" {}
locals { size = var.on ? 1 : 0 }
resource "terraform_data" "a" { count = local.size }
output "id" {
  description = "The ID"
  value       = terraform_data.a[0].id
}
output "zone" { value = var.zones[1] }
module "m" {
  source = "./m"
  zones  = var.zones
}
"""
WORKING = 'on = true\nzones = ["a", "b"]\n'
FILES = {
    "main.tf": MODULE,
    "envs/dev.tfvars": WORKING,
    "envs/prod.tfvars": WORKING,
    "envs/test.tfvars": WORKING,
    "m/main.tf": 'variable "zones" {}\noutput "first" { value = upper(var.zones[0]) }\n',
}
