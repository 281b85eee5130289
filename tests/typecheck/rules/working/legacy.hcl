### Old splats that work
resource "terraform_data" "web" {
  count = 2
  input = { name = "w${count.index}", ports = [80, 443] }
}

resource "terraform_data" "copy" {
  count = 2
  input = terraform_data.web.*.id[count.index]
}

output "ids" {
  value = terraform_data.web.*.id
}

output "first" {
  value = terraform_data.web.*.id[0]
}

output "element" {
  value = element(terraform_data.web.*.input.name, 1)
}

output "joined" {
  value = "${join(",", terraform_data.web.*.input.name)}"
}

output "fallback" {
  value = element(concat(terraform_data.web.*.id, [""]), 0)
}

output "ports" {
  value = flatten(terraform_data.web.*.input.ports)
}

output "first_ports" {
  value = terraform_data.web.*.input.ports.0
}

output "wrapped" {
  value = "${terraform_data.web.*.id}"
}

### Old indexes
variable "names" {
  type    = list(string)
  default = ["a", "b"]
}

resource "terraform_data" "web" {
  count = 2
  input = { names = ["x", "y"] }
}

locals {
  hosts = [{ disks = [{ size = 1 }] }, { disks = [{ size = 2 }] }]
}

output "first" {
  value = var.names.0
}

output "web" {
  value = terraform_data.web.0.id
}

output "nested" {
  value = terraform_data.web.1.input.names.0
}

output "sizes" {
  value = local.hosts.*.disks.0.size
}

output "size" {
  value = local.hosts.1.disks.0.size
}

### Old splats on things that aren't lists
variable "names" {
  type    = list(string)
  default = ["a", "b", "c"]
}

variable "note" {
  type    = string
  default = null
}

resource "terraform_data" "one" {
}

resource "terraform_data" "node" {
  count = 3
  input = "node-${element(var.names.*, count.index)}"
}

output "one" {
  value = join("", terraform_data.one.*.id)
}

output "notes" {
  value = var.note.*
}

output "names" {
  value = var.names.*
}

### Merging and zipping with old splats
resource "terraform_data" "rule" {
  count = 2
  input = { key = "r${count.index}", settings = { "p${count.index}" = count.index } }
}

output "merged" {
  value = merge(terraform_data.rule.*.input.settings...)
}

output "zipped" {
  value = zipmap(terraform_data.rule.*.input.key, terraform_data.rule.*.id)
}

output "index" {
  value = terraform_data.rule[index(terraform_data.rule.*.input.key, "r1")].id
}

output "looked_up" {
  value = lookup(zipmap(terraform_data.rule.*.input.key, terraform_data.rule.*.id), "r0", "")
}

output "parentheses" {
  value = (terraform_data.rule.*.input.key)[1]
}

output "starred" {
  value = terraform_data.rule.*.input.settings[*]
}

### Old switches
variable "create" {
  default = "1"
}

variable "count_of_nodes" {
  default = 2
}

variable "azs" {
  default = ["a", "b"]
}

variable "tags" {
  default = {}
}

resource "terraform_data" "vpc" {
  count = "${var.create ? 1 : 0}"
}

resource "terraform_data" "subnet" {
  count = "${var.create ? length(var.azs) : 0}"
  input = "${merge(var.tags, { Name = "subnet-${count.index}" })}"
}

resource "terraform_data" "route" {
  count = "${length(var.azs)}"
  input = "${element(terraform_data.subnet.*.id, count.index)}"
}

output "vpc" {
  value = "${element(concat(terraform_data.vpc.*.id, [""]), 0)}"
}

output "subnets" {
  value = ["${terraform_data.subnet.*.id}"] # expected bracketed-splat: the output is a list of lists
}

### The list of the only instance
variable "signed" {
  type    = bool
  default = true
}

resource "terraform_data" "keys" {
  count = var.signed ? 1 : 0
  input = ["red", "green"]
}

resource "terraform_data" "record" {
  count = var.signed ? 2 : 0
  input = upper(element(terraform_data.keys.*.input[0], count.index))
}
