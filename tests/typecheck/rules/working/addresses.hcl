### Addresses instead of values
resource "terraform_data" "node" {
  count = 2
  input = count.index
}

resource "terraform_data" "zone" {
  for_each = toset(["a", "b"])
}

resource "terraform_data" "single" {
}

resource "terraform_data" "all" {
  depends_on = [terraform_data.node, terraform_data.zone, terraform_data.single]

  lifecycle {
    ignore_changes       = [input, triggers_replace]
    replace_triggered_by = [terraform_data.node, terraform_data.node[0], terraform_data.zone["a"].id, terraform_data.single.id]
  }
}

resource "terraform_data" "each" {
  count = 2

  lifecycle {
    replace_triggered_by  = [terraform_data.node[count.index].id, terraform_data.node[count.index]]
    create_before_destroy = true
  }
}

resource "terraform_data" "keyed" {
  for_each = toset(["a", "b"])

  lifecycle {
    replace_triggered_by = [terraform_data.zone[each.key]]
    ignore_changes       = all
  }
}

### Moved from one form of repetition to another
resource "terraform_data" "web" {
  for_each = toset(["a", "b"])
}

resource "terraform_data" "vpc" {
  count = 1
}

resource "terraform_data" "plain" {
}

moved {
  from = terraform_data.web[0]
  to   = terraform_data.web["a"]
}

moved {
  from = terraform_data.web[1]
  to   = terraform_data.web["b"]
}

moved {
  from = terraform_data.vpc
  to   = terraform_data.vpc[0]
}

moved {
  from = terraform_data.plain["main"]
  to   = terraform_data.plain
}

moved {
  from = module.old[0].terraform_data.x
  to   = terraform_data.renamed
}

resource "terraform_data" "renamed" {
}

removed {
  from = terraform_data.gone

  lifecycle {
    destroy = false
  }
}

output "ids" {
  value = [terraform_data.web["a"].id, terraform_data.vpc[0].id, terraform_data.plain.id]
}

### Provisioners and self
resource "terraform_data" "host" {
  count = 2
  input = { address = "10.0.0.${count.index}", disks = [{ size = 1 }] }

  connection {
    type = "ssh"
    host = self.input.address
  }

  provisioner "local-exec" {
    command     = "echo ${self.input.disks[0].size} ${join(",", self.input.disks[*].size)}"
    environment = { ID = self.id }
  }

  provisioner "local-exec" {
    when    = destroy
    command = "echo ${self.output.address} ${count.index}"
  }
}

resource "terraform_data" "after" {
  triggers_replace = [terraform_data.host[*].id]

  provisioner "local-exec" {
    command = "echo ${terraform_data.host[0].id} ${join(" ", terraform_data.host[*].id)}"
  }
}

### Resources with the prefix that's hardly ever written
resource "terraform_data" "node" {
  count = 2
}

resource "terraform_data" "each" {
  for_each = { a = 1 }
}

output "ids" {
  value = resource.terraform_data.node[*].id
}

output "one" {
  value = [resource.terraform_data.node[1].id, resource.terraform_data.each["a"].id]
}

### Names that look like something else
variable "each" {
  type    = list(object({ count = number }))
  default = [{ count = 1 }]
}

locals {
  local  = { var = [{ id = 1 }] }
  module = { data = { x = ["a"] } }
  self   = [{ null = "n" }]
}

resource "terraform_data" "count" {
  count = 2
  input = { "for" = "f", in = ["i"] }
}

resource "terraform_data" "for_each" {
  for_each = { for in, count in { a = 1 } : in => count }
}

output "values" {
  value = [
    var.each[*].count,
    local.local.var[*].id,
    local.module.data.x[0],
    local.self[*].null,
    terraform_data.count[*].input.for,
    terraform_data.count[0].input.in[0],
    terraform_data.for_each["a"].id,
    [for var in var.each : var.count],
    [for terraform_data in [{ node = { id = 1 } }] : terraform_data.node.id],
  ]
}

### Loop variables that hide resources
resource "terraform_data" "node" {
  count = 2
}

locals {
  list = [{ node = { id = "x" }, items = [{ id = 1 }] }]
}

output "hidden" {
  value = [for terraform_data in local.list : terraform_data.node.id]
}

output "hidden_splat" {
  value = [for terraform_data in local.list : terraform_data.items[*].id]
}

output "not_hidden" {
  value = [for i, terraform_data in terraform_data.node : terraform_data.id]
}

### Values that refer to each other over several steps
locals {
  a = local.b[*].id
  b = concat(local.c, terraform_data.node)
  c = [for name in local.d : { id = name }]
  d = keys(local.e)
  e = { x = 1, y = 2 }
}

resource "terraform_data" "node" {
  count = length(local.d)
  input = local.d[count.index]
}

resource "terraform_data" "each" {
  for_each = toset(local.d)
  input    = terraform_data.node[index(local.d, each.key)].id
}

output "third" {
  value = local.a[3]
}

output "y" {
  value = terraform_data.each["y"].input
}

### Workspaces and paths
locals {
  sizes = { default = [1, 2], prod = [3] }
  size  = lookup(local.sizes, terraform.workspace, [1])
  names = { for name in fileset(path.module, "*.md") : trimsuffix(name, ".md") => name }
}

resource "terraform_data" "node" {
  count = terraform.workspace == "prod" ? 0 : length(local.size)
}

resource "terraform_data" "page" {
  for_each = local.names
  input    = file("${path.module}/${each.value}")
}

output "node" {
  value = terraform.workspace == "prod" ? null : terraform_data.node[0].id
}

output "page" {
  value = [terraform_data.page["read"].id, basename(path.cwd) == "" ? terraform_data.page["no"].id : "yes"]
}

#- read.md
Read me.

### The same name for a variable, a local value, a resource and a module
variable "net" {
  type    = map(object({ id = string }))
  default = { a = { id = "v" } }
}

locals {
  net = [{ id = "l" }]
}

resource "terraform_data" "net" {
  count = 1
}

module "net" {
  source   = "./net"
  for_each = var.net
}

output "ids" {
  value = [var.net["a"].id, local.net[0].id, terraform_data.net[0].id, module.net["a"].net[0].id]
}

output "all" {
  value = concat(values(var.net)[*].id, local.net[*].id, terraform_data.net[*].id, flatten(values(module.net)[*].net[*].id))
}

#- net/main.tf
resource "terraform_data" "net" {
  count = 2
}

output "net" {
  value = terraform_data.net
}
