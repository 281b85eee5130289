### Instances by position
resource "terraform_data" "node" {
  count = 3
  input = "node-${count.index}"
}

resource "terraform_data" "disk" {
  count = 3
  input = terraform_data.node[count.index].id
}

resource "terraform_data" "spare" {
  count = 6
  input = element(terraform_data.node[*].id, count.index)
}

resource "terraform_data" "wrapped" {
  count = 5
  input = terraform_data.node[count.index % 3].id
}

output "ends" {
  value = [
    terraform_data.node[0].id,
    terraform_data.node[length(terraform_data.node) - 1].id,
    terraform_data.node["2"].id,
    reverse(terraform_data.node)[0].id,
  ]
}

output "some" {
  value = slice(terraform_data.node, 0, 2)[*].id
}

output "others" {
  value = [for i, node in terraform_data.node : node.id if i != 0]
}

### As many as there are names
variable "names" {
  type    = list(string)
  default = ["ann", "bob"]
}

resource "terraform_data" "user" {
  count = length(var.names)
  input = var.names[count.index]
}

resource "terraform_data" "key" {
  count = length(var.names)
  input = { user = terraform_data.user[count.index].id, name = element(var.names, count.index) }
}

output "by_name" {
  value = zipmap(var.names, terraform_data.user[*].id)
}

output "also_by_name" {
  value = { for user in terraform_data.user : user.input => user.id }
}

output "by_position" {
  value = { for i, user in terraform_data.user : i => user.id }
}

output "bob" {
  value = terraform_data.user[index(var.names, "bob")].id
}

### None at all
variable "names" {
  type    = list(string)
  default = []
}

resource "terraform_data" "user" {
  count = length(var.names)
  input = var.names[count.index]
}

resource "terraform_data" "mail" {
  count = length(terraform_data.user)
  input = terraform_data.user[count.index].output
}

output "ids" {
  value = terraform_data.user[*].id
}

output "names" {
  value = join(", ", [for user in terraform_data.user : user.input])
}

output "by_name" {
  value = zipmap(var.names, terraform_data.user[*].id)
}

### Pairs of two counts
locals {
  zones = ["a", "b"]
  sizes = [1, 2, 3]
}

resource "terraform_data" "zone" {
  count = length(local.zones)
  input = local.zones[count.index]
}

resource "terraform_data" "server" {
  count = length(local.zones) * length(local.sizes)
  input = {
    zone = terraform_data.zone[floor(count.index / length(local.sizes))].id
    size = local.sizes[count.index % length(local.sizes)]
  }
}

output "servers" {
  value = { for i, zone in local.zones : zone => slice(terraform_data.server[*].id, i * 3, i * 3 + 3) }
}

output "chunks" {
  value = chunklist(terraform_data.server[*].id, length(local.sizes))[1][0]
}

### One route table for all subnets, or one for each
variable "single_gateway" {
  type    = bool
  default = true
}

variable "subnets" {
  type    = list(string)
  default = ["10.0.1.0/24", "10.0.2.0/24"]
}

locals {
  gateways = var.single_gateway ? 1 : length(var.subnets)
}

resource "terraform_data" "subnet" {
  count = length(var.subnets)
  input = var.subnets[count.index]
}

resource "terraform_data" "gateway" {
  count = local.gateways
  input = element(terraform_data.subnet[*].id, var.single_gateway ? 0 : count.index)
}

resource "terraform_data" "route" {
  count = length(var.subnets)
  input = {
    subnet  = terraform_data.subnet[count.index].id
    gateway = element(terraform_data.gateway[*].id, var.single_gateway ? 0 : count.index)
    again   = terraform_data.gateway[var.single_gateway ? 0 : count.index].id
  }
}

### The larger of several counts
variable "public" {
  type    = list(string)
  default = ["a"]
}

variable "private" {
  type    = list(string)
  default = ["b", "c"]
}

locals {
  most = max(length(var.public), length(var.private))
}

resource "terraform_data" "gateway" {
  count = local.most
}

output "second" {
  value = terraform_data.gateway[1].id
}

output "all" {
  value = [for i in range(local.most) : terraform_data.gateway[i].id]
}

### Whole instances are passed around
resource "terraform_data" "node" {
  count = 2
  input = { name = "n${count.index}", zone = "a" }
}

locals {
  nodes = terraform_data.node
  first = terraform_data.node[0]
  named = { for node in terraform_data.node : node.input.name => node }
}

output "ids" {
  value = local.nodes[*].id
}

output "first" {
  value = local.first.input.zone
}

output "zones" {
  value = distinct(local.nodes[*].input.zone)
}

output "named" {
  value = local.named["n1"].id
}

### Data sources of nothing but text
data "terraform_remote_state" "network" {
  count   = 0
  backend = "local"
}

output "subnet" {
  value = try(data.terraform_remote_state.network[0].outputs.subnet, "none")
}

output "subnets" {
  value = data.terraform_remote_state.network[*].outputs
}

output "one" {
  value = one(data.terraform_remote_state.network[*].outputs["subnet"])
}

### A count from a tested text
variable "replicas" {
  type    = string
  default = "2"
}

resource "terraform_data" "pod" {
  count = tonumber(var.replicas)
}

resource "terraform_data" "service" {
  count = var.replicas > 1 ? 1 : 0
  input = terraform_data.pod[1].id
}

resource "terraform_data" "job" {
  count = try(tonumber("three"), 1)
}

output "job" {
  value = terraform_data.job[0].id
}

### Conditions on the position
resource "terraform_data" "member" {
  count = 3
  input = count.index == 0 ? "leader" : "follower"
}

resource "terraform_data" "chain" {
  count = 3
  input = count.index == 0 ? "start" : terraform_data.member[count.index - 1].id
}

resource "terraform_data" "next" {
  count = 3
  input = count.index < 2 ? terraform_data.member[count.index + 1].id : terraform_data.member[0].id
}

### Resources that refer to the one before
variable "steps" {
  type    = list(string)
  default = ["build", "test", "ship"]
}

resource "terraform_data" "step" {
  for_each = { for i, step in var.steps : step => { before = i > 0 ? var.steps[i - 1] : null, after = try(var.steps[i + 1], null) } }
  input    = each.value.before
}

resource "terraform_data" "report" {
  for_each = terraform_data.step
  input    = each.value.input == null ? "first" : terraform_data.step[each.value.input].id
}

output "first" {
  value = terraform_data.report[var.steps[0]].input
}

output "last" {
  value = terraform_data.step[element(var.steps, length(var.steps) - 1)].id
}
