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

### Two resources hang on the same switch; the second one reads the first without an index
variable "audit" {
  type    = bool
  default = true
}

resource "terraform_data" "policy" {
  count = var.audit ? 1 : 0
  input = "policy"
}

resource "terraform_data" "attachment" {
  count = var.audit ? 1 : 0
  input = terraform_data.policy.id # becomes terraform_data.policy[count.index].id
}

### An optional list that nobody has set is read in a `for`
variable "job" {
  type = object({
    steps = optional(list(string))
  })
  default = {}
}

output "script" {
  value = join("\n", [for s in var.job.steps : "run ${s}"]) # becomes join("\n", [for s in coalesce(var.job.steps, []) : "run ${s}"])
}

### Whether there are policies hangs on an id that isn't known yet
variable "images" {
  type    = list(string)
  default = ["api", "web"]
}

resource "terraform_data" "reader" {}

locals {
  readers     = [terraform_data.reader.id]
  need_policy = length(compact(local.readers)) > 0
}

resource "terraform_data" "policy" {
  for_each = toset(local.need_policy ? var.images : []) # reported
  input    = each.key
}

### The first element of a set
variable "route_tables" {
  type    = set(string)
  default = ["main"]
}

output "first" {
  value = var.route_tables[0] # becomes one(var.route_tables)
}

### The same in old spelling: an attribute that was a list has become a set
variable "gateway" {
  type = object({
    paths = set(string)
  })
  default = { paths = ["/t0"] }
}

output "path" {
  value = var.gateway.paths.0 # becomes one(var.gateway.paths)
}

### One association for each balancer; the key is the new balancer's id
resource "terraform_data" "balancer" {}

resource "terraform_data" "association" {
  for_each = toset([terraform_data.balancer.id]) # becomes { balancer = terraform_data.balancer.id }
  input    = each.value
}

### The module makes one grant for each id; the caller passes the id of a new resource
resource "terraform_data" "app" {}

module "vault" {
  source    = "./vault"
  admin_ids = ["11-22", terraform_data.app.id] # reported
}

#- vault/main.tf
variable "admin_ids" {
  type = list(string)
}

variable "use_roles" {
  type    = bool
  default = true
}

resource "terraform_data" "grant" {
  for_each = toset(var.use_roles ? var.admin_ids : [])
  input    = each.value
}

### Networks and their cards share the same map
variable "nets" {
  type    = map(object({ cidr = string }))
  default = { a = { cidr = "10.0.0.0/24" }, b = { cidr = "10.0.1.0/24" } }
}

resource "terraform_data" "net" {
  for_each = var.nets
  input    = each.value.cidr
}

resource "terraform_data" "card" {
  for_each = var.nets
  input    = terraform_data.net.id # becomes terraform_data.net[each.key].id
}

### A disk is attached to the first machine, and the machines can be turned off
variable "machines" {
  type    = number
  default = 0
}

resource "terraform_data" "machine" {
  count = var.machines
}

resource "terraform_data" "disk" {
  input = terraform_data.machine[0].id # reported
}

### Either the one or the other value is expected, but both are there
variable "secret_value" {
  type    = string
  default = "v"
}

variable "plain_value" {
  type    = string
  default = "v"
}

output "value" {
  value = one(compact([var.secret_value, var.plain_value])) # silent: only the values can tell
}

### Nothing set means no conditions: a map or an empty list
variable "statement" {
  type = object({
    conditions = optional(map(object({ test = string })))
  })
  default = {}
}

locals {
  conditions = var.statement.conditions != null ? var.statement.conditions : [] # becomes var.statement.conditions != null ? var.statement.conditions : {}
}

output "tests" {
  value = [for c in local.conditions : c.test]
}

### One user for each name of a sensitive list
variable "accounts" {
  type = list(object({
    name   = string
    secret = string
  }))
  sensitive = true
  default   = [{ name = "ann", secret = "x" }]
}

resource "terraform_data" "user" {
  for_each = toset(var.accounts[*].name) # silent: `terraform validate` says so
  input    = each.key
}

### A set, or nothing
variable "backup" {
  type = object({
    days = set(string)
  })
  default = null
}

resource "terraform_data" "backup" {
  for_each = var.backup != null ? var.backup.days : [] # becomes toset(var.backup != null ? var.backup.days : [])
  input    = each.key
}

### The module wants keys, and gets a set of objects
variable "grants" {
  type = set(object({
    role = string
    who  = string
  }))
  default = [{ role = "reader", who = "ann" }]
}

resource "terraform_data" "grant" {
  for_each = var.grants # reported
  input    = each.value.who
}

### Brackets that 0.11 asked for, in the output of a module; the caller then makes one thing of each id
module "network" {
  source = "./network"
}

module "cluster" {
  source     = "./cluster"
  subnet_ids = module.network.subnet_ids
}

#- cluster/main.tf
variable "subnet_ids" {
  type = list(string)
}

#- network/main.tf
resource "terraform_data" "subnet" {
  count = 2
}

output "subnet_ids" {
  value = [terraform_data.subnet[*].id] # reported
}

### Two lists of subnets are to become one
module "network" {
  source = "./network"
}

module "cluster" {
  source     = "./cluster"
  subnet_ids = [module.network.open_ids, module.network.closed_ids] # becomes concat(module.network.open_ids, module.network.closed_ids)
}

#- cluster/main.tf
variable "subnet_ids" {
  type = list(string)
}

#- network/main.tf
resource "terraform_data" "open" {
  count = 2
}

resource "terraform_data" "closed" {
  count = 2
}

output "open_ids" {
  value = terraform_data.open[*].id
}

output "closed_ids" {
  value = terraform_data.closed[*].id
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
  value = [for s in terraform_data.subnet : s.id] # becomes [terraform_data.subnet.id]
}

### A resource is to be replaced when any instance of another one is
resource "terraform_data" "node" {
  count = 2
  input = count.index
}

resource "terraform_data" "balancer" {
  lifecycle {
    replace_triggered_by = [terraform_data.node[*].id] # becomes [terraform_data.node]
  }
}

### An endpoint gets its cards when it's made; one check for each card
resource "terraform_data" "endpoint" {
  input = { zones = ["a", "b"], cards = ["c1", "c2"] }
}

resource "terraform_data" "check" {
  for_each = toset(terraform_data.endpoint.output.cards) # reported
  input    = each.value
}

### All disks of all machines by name; machines have disks of the same name
resource "terraform_data" "machine" {
  count = 2
  input = [{ label = "disk0", uuid = "${count.index}-0" }, { label = "disk1", uuid = "${count.index}-1" }]
}

output "disks" {
  value = { for d in flatten(terraform_data.machine[*].input) : d.label => d.uuid } # reported
}

### The guard can be turned off; its id is then null, and stays in the list
variable "extra" {
  type    = list(string)
  default = ["sg-1"]
}

module "guard" {
  source  = "./guard"
  enabled = false
}

output "guards" {
  value = join(",", concat([module.guard.id], var.extra)) # becomes join(",", concat(module.guard.id[*], var.extra))
}

#- guard/main.tf
variable "enabled" {
  type = bool
}

resource "terraform_data" "guard" {
  count = var.enabled ? 1 : 0
}

output "id" {
  value = one(terraform_data.guard[*].id)
}

### The state of the platform became optional; its values are read all over the place
variable "with_platform" {
  type    = bool
  default = false
}

data "terraform_remote_state" "platform" {
  count   = var.with_platform ? 1 : 0
  backend = "local"
  config  = { path = "platform.tfstate" }
}

locals {
  region = data.terraform_remote_state.platform.outputs.region # becomes one(data.terraform_remote_state.platform[*].outputs.region)
}

#- outputs.tf
output "region" {
  value = local.region
}

output "host" {
  value = data.terraform_remote_state.platform.outputs.host # becomes one(data.terraform_remote_state.platform[*].outputs.host)
}

### The subnets of all networks; each network has a list of its own
variable "areas" {
  type    = set(string)
  default = ["east", "west"]
}

resource "terraform_data" "network" {
  for_each = var.areas
  input    = [{ name = "${each.key}-app" }, { name = "${each.key}-db" }]
}

output "subnets" {
  value = terraform_data.network.input.*.name # becomes { for k, o in terraform_data.network : k => o.input[*].name }
}

### `try` is meant to catch the list that nobody has set; but null isn't an error
variable "host" {
  type = object({
    name  = string
    disks = optional(list(object({ size = number })))
  })
  default = { name = "a" }
}

output "sizes" {
  value = try(var.host.disks, [])[*].size # becomes coalesce(try(var.host.disks, []), [])[*].size
}

### Count is a flag
variable "on" {
  type    = number
  default = 1
  validation {
    condition     = contains([0, 1], var.on)
    error_message = "0 or 1."
  }
}

resource "terraform_data" "gate" {
  count = var.on
}

output "id" {
  value = upper(terraform_data.gate.id) # becomes upper(terraform_data.gate[0].id)
}

### Index beyond count
resource "terraform_data" "a" {
  count = 2
}

output "third" {
  value = terraform_data.a[2].id # reported
}

### Known key
resource "terraform_data" "logs" {
  for_each = toset(["main"])
}

output "id" {
  value = terraform_data.logs.main.id # becomes terraform_data.logs["main"].id
}

### List variable in brackets
variable "subnets" {
  type    = list(string)
  default = ["a", "b"]
}

output "joined" {
  value = join(",", ["${var.subnets}"]) # becomes join(",", var.subnets)
}

### Mixed brackets
resource "terraform_data" "group" {
  count = 2
}

module "host" {
  source = "./host"
  groups = [terraform_data.group[*].id, "sg-1"] # becomes concat(terraform_data.group[*].id, ["sg-1"])
}

#- host/main.tf
variable "groups" {
  type = list(string)
}

### Module takes a list
resource "terraform_data" "site" {
  for_each = toset(["a", "b"])
}

module "monitor" {
  source = "./monitor"
  sites  = terraform_data.site.id # becomes values(terraform_data.site)[*].id
}

#- monitor/main.tf
variable "sites" {
  type = list(string)
}

output "sites" {
  value = join(",", var.sites)
}

### Null list in length
variable "names" {
  type    = list(string)
  default = null
}

resource "terraform_data" "a" {
  count = length(var.names) # becomes length(coalesce(var.names, []))
}

### Place takes a list
resource "terraform_data" "site" {
  for_each = toset(["a", "b"])
}

output "ids" {
  value = join(",", terraform_data.site.id) # becomes join(",", values(terraform_data.site)[*].id)
}

### Place takes one value
variable "sites" {
  type    = map(string)
  default = { a = "x", b = "y" }
}

resource "terraform_data" "site" {
  for_each = var.sites
}

resource "terraform_data" "check" {
  for_each = var.sites
  input    = upper(terraform_data.site.id) # becomes upper(terraform_data.site[each.key].id)
}

### Star after attribute
resource "terraform_data" "a" {
  count = 2
}

output "ids" {
  value = terraform_data.a.id[*] # becomes terraform_data.a[*].id
}

### A module is switched off by an interpolated variable
variable "on" { default = false }
module "log" {
  source  = "./log"
  enabled = "${var.on}" # reported
}
#- log/main.tf
variable "enabled" { default = true }
resource "terraform_data" "log" { count = var.enabled ? 1 : 0 }
output "path" { value = "logs/${one(terraform_data.log[*].id)}" }
