### A course says that a splat collects the instances of `count` or `for_each`
variable "shops" {
  type    = set(string)
  default = ["north", "south"]
}

resource "terraform_data" "shop" {
  for_each = var.shops
  input    = "shop-${each.key}"
}

output "shop_ids" {
  value = terraform_data.shop[*].id # becomes values(terraform_data.shop)[*].id
}

### The first element of a set
variable "route_tables" {
  type    = set(string)
  default = ["main"]
}

output "first" {
  value = var.route_tables[0] # advised one(var.route_tables)
}

### The same in old spelling: an attribute that was a list has become a set
variable "gateway" {
  type = object({
    paths = set(string)
  })
  default = { paths = ["/t0"] }
}

output "path" {
  value = var.gateway.paths.0 # advised one(var.gateway.paths)
}

### The same list, but now the attribute that only one element has
locals {
  jobs = [
    { name = "build", needs = ["lint"] },
    { name = "lint" },
  ]
}

output "needs" {
  value = flatten(local.jobs[*].needs) # reported
}

### The page shows a loop over all subnets; here is only one
resource "terraform_data" "subnet" {
  input = "10.0.0.0/24"
}

output "subnets" {
  value = [for s in terraform_data.subnet : s.id] # advised [terraform_data.subnet.id]
}

### A resource is to be replaced when any instance of another one is
resource "terraform_data" "node" {
  count = 2
  input = count.index
}

resource "terraform_data" "balancer" {
  lifecycle {
    replace_triggered_by = [terraform_data.node[*].id] # advised [terraform_data.node]
  }
}
