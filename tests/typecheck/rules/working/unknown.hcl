### Keys that are known although the values aren't
resource "terraform_data" "vpc" {
  count = 2
}

resource "terraform_data" "balancer" {
}

resource "terraform_data" "by_position" {
  for_each = { for i, vpc in terraform_data.vpc : i => vpc.id }
  input    = each.value
}

resource "terraform_data" "by_name" {
  for_each = { balancer = terraform_data.balancer.id, vpc = terraform_data.vpc[0].id }
  input    = each.value
}

resource "terraform_data" "zipped" {
  for_each = zipmap(["a", "b"], terraform_data.vpc[*].id)
  input    = each.value
}

resource "terraform_data" "counted" {
  count = length(terraform_data.vpc[*].id)
  input = terraform_data.vpc[count.index].id
}

resource "terraform_data" "listed" {
  count = length([terraform_data.balancer.id, terraform_data.vpc[0].id])
}

resource "terraform_data" "concatenated" {
  count = length(concat(terraform_data.vpc[*].id, ["x"]))
}

output "ids" {
  value = [terraform_data.by_position[1].id, terraform_data.by_name["vpc"].id, terraform_data.counted[1].id]
}

### What was put in is known
resource "terraform_data" "site" {
  for_each = toset(["a", "b"])
  input    = each.key
}

resource "terraform_data" "node" {
  count = 2
  input = "n${count.index}"
}

resource "terraform_data" "of_inputs" {
  for_each = toset(terraform_data.node[*].input)
}

resource "terraform_data" "of_sites" {
  for_each = toset([for site in terraform_data.site : site.input])
}

resource "terraform_data" "of_keys" {
  for_each = toset(keys(terraform_data.site))
}

resource "terraform_data" "counted" {
  count = length(distinct(terraform_data.node[*].input))
}

output "one" {
  value = terraform_data.of_inputs["n1"].id
}

### Unknown values in conditions that are known
variable "id" {
  type    = string
  default = "x"
}

resource "terraform_data" "made" {
  count = var.id == "" ? 1 : 0
}

locals {
  id = var.id != "" ? var.id : terraform_data.made[0].id
}

resource "terraform_data" "uses" {
  for_each = toset([local.id])
}

resource "terraform_data" "counted" {
  count = local.id != "" ? 1 : 0
}

output "id" {
  value = terraform_data.uses["x"].id
}

### Attributes that are computed, read everywhere
resource "terraform_data" "job" {
  count = 2
  input = { parts = ["a", "b"], name = "j${count.index}" }
}

output "outputs" {
  value = terraform_data.job[*].output.parts
}

output "part" {
  value = terraform_data.job[0].output.parts[1]
}

output "flat" {
  value = flatten(terraform_data.job[*].output.parts)
}

output "names" {
  value = [for job in terraform_data.job : job.output.name]
}

output "text" {
  value = "first: ${terraform_data.job[0].output.name}"
}

output "decoded" {
  value = jsondecode(terraform_data.job[0].id)[*].x
}

### Unknown lists have a length of their own
resource "terraform_data" "endpoint" {
  input = { cards = ["a", "b"] }
}

output "cards" {
  value = length(terraform_data.endpoint.output.cards)
}

output "first" {
  value = terraform_data.endpoint.output.cards[0]
}

output "each" {
  value = [for card in terraform_data.endpoint.output.cards : upper(card)]
}

output "compared" {
  value = terraform_data.endpoint.output.cards == ["a"]
}

resource "terraform_data" "card" {
  for_each = toset(terraform_data.endpoint.input.cards)
}

output "card" {
  value = terraform_data.card["a"].id
}

### A module gets ids that are made in the same run
resource "terraform_data" "app" {
  count = 2
}

module "vault" {
  source = "./vault"
  admins = { for i, app in terraform_data.app : "app-${i}" => app.id }
  ids    = terraform_data.app[*].id
}

output "grants" {
  value = module.vault.grants["app-1"]
}

#- vault/main.tf
variable "admins" {
  type = map(string)
}

variable "ids" {
  type = list(string)
}

resource "terraform_data" "grant" {
  for_each = var.admins
  input    = each.value
}

resource "terraform_data" "counted" {
  count = length(var.ids)
  input = var.ids[count.index]
}

output "grants" {
  value = { for name, grant in terraform_data.grant : name => grant.id }
}

### Triggers and timestamps
resource "terraform_data" "build" {
  triggers_replace = [timestamp(), uuid()]
  input            = { at = timestamp() }
}

resource "terraform_data" "deploy" {
  count            = 2
  triggers_replace = terraform_data.build.id
}

resource "terraform_data" "notify" {
  triggers_replace = terraform_data.deploy[*].id
  input            = { first = terraform_data.deploy[0].triggers_replace }
}

resource "terraform_data" "fixed" {
  for_each = toset([for trigger in ["a", "b"] : trigger])
  input    = terraform_data.notify.triggers_replace[0]
}

output "fixed" {
  value = terraform_data.fixed["a"].triggers_replace
}

### Whether an object is null doesn't depend on what's in it
resource "terraform_data" "disk" {
}

locals {
  year = formatdate("YYYY", "2020-01-01T00:00:00Z")
  disk = local.year == "2020" ? { id = terraform_data.disk.id } : null
}

resource "terraform_data" "mount" {
  count = local.disk != null ? 1 : 0
  input = local.disk.id
}

resource "terraform_data" "rule" {
  for_each = local.disk == null ? {} : { read = local.disk.id }
  input    = each.value
}
