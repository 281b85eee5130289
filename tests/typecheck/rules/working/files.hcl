### An override file adds a count
resource "terraform_data" "node" {
  input = "n"
}

resource "terraform_data" "zone" {
  for_each = toset(["b"])
}

variable "names" {
  type    = list(string)
  default = ["a"]
}

output "node" {
  value = terraform_data.node[1].id
}

output "zone" {
  value = terraform_data.zone["a"].id
}

output "name" {
  value = var.names["x"]
}

#- main_override.tf
resource "terraform_data" "node" {
  count = 2
}

resource "terraform_data" "zone" {
  for_each = toset(["a"])
}

variable "names" {
  type    = map(string)
  default = { x = "y" }
}

### Declarations in JSON
output "ids" {
  value = terraform_data.node[*].id
}

output "zone" {
  value = terraform_data.zone["b"].id
}

output "names" {
  value = var.users[*].name
}

output "all" {
  value = [terraform_data.node[1].input, local.sizes[0], local.ids[1]]
}

#- variables.tf.json
{
  "variable": {
    "users": {
      "type": "list(object({ name = string }))",
      "default": [{ "name": "ann" }]
    }
  },
  "locals": {
    "sizes": [1, 2],
    "ids": "${terraform_data.node[*].id}"
  },
  "resource": {
    "terraform_data": {
      "node": { "count": 2, "input": "n${count.index}" },
      "zone": { "for_each": "${toset([\"a\", \"b\"])}" }
    }
  }
}

### Declarations in several files
output "ids" {
  value = concat(terraform_data.node[*].id, values(terraform_data.zone)[*].id)
}

output "first" {
  value = local.nodes[0].id
}

#- nodes.tf
resource "terraform_data" "node" {
  count = length(local.names)
  input = local.names[count.index]
}

#- locals.tf
locals {
  names = var.names
}

locals {
  nodes = terraform_data.node
}

#- variables.tf
variable "names" {
  type    = list(string)
  default = ["a", "b"]
}

resource "terraform_data" "zone" {
  for_each = toset(var.names)
}

### Names in every script
variable "größen" {
  type    = list(object({ länge = number }))
  default = [{ länge = 1 }]
}

locals {
  paral·lel = [{ número = 1 }]
  имена     = { ключ = ["а"] }
  名前        = [{ 名 = "x" }]
  café      = ["é"]
}

resource "terraform_data" "сеть" {
  count = 2
}

output "längen" {
  value = var.größen[*].länge
}

output "others" {
  value = [local.paral·lel[*].número, local.имена.ключ[0], local.名前[*].名, local.café[0], terraform_data.сеть[1].id]
}

output "text" {
  value = "🎉 ${join("·", terraform_data.сеть[*].id)} 𝒙"
}

### Code in unusual layouts
variable "hosts" { default = [{ name = "a" }, { name = "b" }] }

resource "terraform_data" "node" { count = 2 }

locals { names = var.hosts[*].name }

output "wide" {
  value = [
    for host in var.hosts : # a comment with an open "quote
    upper(host.name)
    if host.name != "x"
  ]
}

output "indexed" {
  value = terraform_data . node [ 1 ] . id
}

output "splat" {
  value = join(",", terraform_data.node /* all */ [ * ] . id)
}

output "lines" {
  value = (
    length(terraform_data.node) > 1
    ? terraform_data.node[
      1
    ].id
    : "none"
  )
}

output "called" {
  value = concat(
    terraform_data.node[*].id,
    local.names,
  )
}

### A folder next to the module that isn't called
resource "terraform_data" "web" {
  count = 2
}

output "id" {
  value = terraform_data.web[0].id
}

#- examples/main.tf
resource "terraform_data" "web" {
  for_each = toset(["a"])
}

output "id" {
  value = terraform_data.web["a"].id
}

### OpenTofu's own files beside those of Terraform
resource "terraform_data" "web" {
  count = 2
}

output "id" {
  value = terraform_data.web[0].id
}

#- main.tofu
resource "terraform_data" "web" {
  for_each = toset(["a"])
}

output "id" {
  value = terraform_data.web["a"].id
}
