### A map of objects, read in every way
variable "subnets" {
  type = map(object({
    cidr = string
    tags = optional(map(string), {})
  }))
  default = {
    a = { cidr = "10.0.1.0/24", tags = { tier = "web" } }
    b = { cidr = "10.0.2.0/24" }
  }
}

output "cidrs" {
  value = values(var.subnets)[*].cidr
}

output "by_key" {
  value = { for name, subnet in var.subnets : name => subnet.cidr }
}

output "loop" {
  value = [for subnet in var.subnets : subnet.cidr]
}

output "one" {
  value = var.subnets["a"].cidr == var.subnets.a.cidr
}

output "tiers" {
  value = [for subnet in values(var.subnets) : lookup(subnet.tags, "tier", "none")]
}

output "tags" {
  value = merge(values(var.subnets)[*].tags...)
}

output "first" {
  value = values(var.subnets)[0].cidr
}

output "missing" {
  value = try(var.subnets["c"].cidr, var.subnets[keys(var.subnets)[0]].cidr)
}

output "attribute" {
  value = values(var.subnets)[*]["cidr"]
}

### A map whose keys are asked for by a splat
locals {
  server = { id = "s-1", disks = [{ size = 1 }, { size = 2 }] }
  limits = { name = "x", max = 3 }
}

output "sizes" {
  value = local.server.disks[*].size
}

output "max" {
  value = local.limits.max
}

output "all" {
  value = [for key, value in local.limits : "${key}=${value}"]
}

output "wrapped" {
  value = [for server in local.server[*] : server.id]
}

### Maps that are merged
variable "tags" {
  type    = map(string)
  default = { team = "a" }
}

variable "extra" {
  type    = map(string)
  default = null
}

locals {
  defaults = { env = "dev", size = "1" }
  tags     = merge(local.defaults, var.tags, var.extra)
}

resource "terraform_data" "tagged" {
  for_each = local.tags
  input    = each.value
}

resource "terraform_data" "kept" {
  for_each = { for key in ["env", "team"] : key => local.tags[key] }
}

output "env" {
  value = terraform_data.tagged["env"].id
}

output "size" {
  value = local.tags.size + 1
}

output "kept" {
  value = terraform_data.kept["team"].id
}

output "filtered" {
  value = { for key, value in local.tags : key => value if !contains(["size"], key) }
}

### Merged maps with a part that's only known after apply
resource "terraform_data" "profile" {
}

locals {
  agents = { a = merge({ api = "x" }, { email = terraform_data.profile.id }) }
  keys   = merge({ main = terraform_data.profile.id }, { other = "o" })
}

resource "terraform_data" "grant" {
  for_each = toset([for agent in local.agents : agent.api])
}

resource "terraform_data" "agent" {
  for_each = local.agents
  input    = each.value.email
}

resource "terraform_data" "key" {
  for_each = local.keys
  input    = each.value
}

output "grant" {
  value = terraform_data.grant["x"].id
}

output "key" {
  value = terraform_data.key["main"].id
}

### Keys from values and back
variable "ports" {
  type    = map(number)
  default = { http = 80, https = 443 }
}

output "swapped" {
  value = { for name, port in var.ports : port => name }
}

output "name_of_443" {
  value = { for name, port in var.ports : port => name }[443]
}

output "zipped" {
  value = zipmap(keys(var.ports), values(var.ports))["http"]
}

output "matched" {
  value = matchkeys(keys(var.ports), values(var.ports), [443])[0]
}

output "sorted" {
  value = [for port in sort([for port in values(var.ports) : format("%05d", port)]) : tonumber(port)]
}

output "largest" {
  value = [for name, port in var.ports : name if port == max(values(var.ports)...)][0]
}

### An object without any type
variable "config" {
  type = any
  default = {
    servers = [{ name = "a", disks = [{ gb = 1 }] }, { name = "b", disks = [] }]
    network = { subnets = { x = { cidr = "10.0.0.0/24" } } }
    flags   = { "dark-mode" = true }
  }
}

output "names" {
  value = var.config.servers[*].name
}

output "disks" {
  value = flatten(var.config.servers[*].disks[*].gb)
}

output "cidrs" {
  value = values(var.config.network.subnets)[*].cidr
}

output "cidr" {
  value = var.config["network"]["subnets"]["x"].cidr
}

output "flag" {
  value = var.config.flags.dark-mode
}

output "missing" {
  value = try(var.config.volumes[*].size, [])
}

output "can" {
  value = can(var.config.volumes[0])
}

### Maps of lists
variable "members" {
  type    = map(list(string))
  default = { dev = ["ann", "bob"], ops = ["ann"] }
}

locals {
  pairs = flatten([for team, names in var.members : [for name in names : { team = team, name = name }]])
}

resource "terraform_data" "team" {
  for_each = var.members
  input    = each.value[*]
}

resource "terraform_data" "member" {
  for_each = { for pair in local.pairs : "${pair.team}/${pair.name}" => pair }
  input    = terraform_data.team[each.value.team].id
}

resource "terraform_data" "person" {
  for_each = toset(flatten(values(var.members)))
}

output "ann" {
  value = terraform_data.member["dev/ann"].id
}

output "person" {
  value = terraform_data.person["bob"].id
}

output "by_name" {
  value = { for pair in local.pairs : pair.name => pair.team... }["ann"][1]
}

output "transposed" {
  value = transpose(var.members)["ann"][0]
}

### Maps that come from conditions
variable "env" {
  type    = string
  default = "dev"
}

locals {
  settings = {
    dev  = { size = 1, hosts = ["a"] }
    prod = { size = 4, hosts = ["a", "b"] }
  }
  chosen = local.settings[var.env]
  rules  = var.env == "prod" ? { ssh = 22, web = 443 } : { web = 8080 }
}

resource "terraform_data" "rule" {
  for_each = local.rules
  input    = each.value
}

resource "terraform_data" "host" {
  for_each = toset(local.chosen.hosts)
}

output "size" {
  value = lookup(local.settings, var.env, local.settings["dev"]).size
}

output "web" {
  value = terraform_data.rule["web"].id
}

output "ssh" {
  value = contains(keys(local.rules), "ssh") ? terraform_data.rule["ssh"].id : null
}

output "host" {
  value = terraform_data.host["a"].id
}

output "second_host" {
  value = var.env == "prod" ? terraform_data.host["b"].id : "none"
}

### A map with a key that's called like the attribute
variable "ids" {
  type    = map(string)
  default = { id = "x", name = "y" }
}

output "same" {
  value = var.ids.id
}

output "object" {
  value = { id = "x" }[*].id
}

output "every" {
  value = [for id in var.ids : id]
}

### Objects whose attributes are only partly known, each as a list of one
variable "settings" {
  default = { days = 7 }
}

variable "backup" {
  type    = map(any)
  default = { name = "nightly" }
}

resource "terraform_data" "host" {
  for_each = { db = { port = 5432, disk = { size = 50 } }, web = { port = 80 } }
  input    = merge(each.value, { name = each.key, ports = each.value[*].port })
}

output "lists" {
  value = {
    host    = terraform_data.host["web"].input[*].name
    written = merge(var.settings, { name = "a" })[*].name
    passed  = merge(var.settings, { name = "a" })[*].days
    backup  = var.backup[*].name
  }
}
