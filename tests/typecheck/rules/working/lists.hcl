### A splat of each kind of collection
variable "hosts" {
  type = list(object({ name = string, ports = list(number) }))
  default = [
    { name = "a", ports = [80, 443] },
    { name = "b", ports = [] },
  ]
}

variable "zones" {
  type    = set(object({ name = string }))
  default = [{ name = "eu" }, { name = "us" }]
}

variable "pair" {
  type    = tuple([object({ id = number }), object({ id = number })])
  default = [{ id = 1 }, { id = 2 }]
}

output "names" {
  value = var.hosts[*].name
}

output "ports" {
  value = flatten(var.hosts[*].ports)
}

output "nested" {
  value = var.hosts[*].ports[*]
}

output "zones" {
  value = join("/", var.zones[*].name)
}

output "pair" {
  value = sum(var.pair[*].id)
}

output "literal" {
  value = [{ id = "x" }, { id = "y" }][*].id
}

output "called" {
  value = concat(var.hosts, [{ name = "c", ports = [22] }])[*].name
}

output "length" {
  value = length(var.hosts[*])
}

### Lists of lists that are wanted
variable "groups" {
  type    = list(list(string))
  default = [["a", "b"], ["c"]]
}

resource "terraform_data" "node" {
  count = 2
}

module "groups" {
  source = "./groups"
  groups = [terraform_data.node[*].id, ["x"]]
}

output "flat" {
  value = flatten([terraform_data.node[*].id, "x", var.groups])
}

output "pairs" {
  value = setproduct([terraform_data.node[0].input, "n"], ["a", "b"])
}

output "chosen" {
  value = coalescelist([for group in var.groups : group if length(group) > 2], [["none"]])
}

output "spread" {
  value = concat([terraform_data.node[*].id, ["x"]]...)
}

output "rows" {
  value = [for row in [terraform_data.node[*].id, ["x"]] : join(",", row)]
}

output "transposed" {
  value = transpose({ a = var.groups[0], b = ["b"] })
}

output "json" {
  value = jsonencode([var.groups[0]])
}

output "first_of" {
  value = [terraform_data.node[*].id, []][0]
}

#- groups/main.tf
variable "groups" {
  type = list(list(string))
}

### Brackets around something that isn't a list
variable "subnet" {
  type    = string
  default = "s-1"
}

variable "extra" {
  type    = any
  default = "s-2"
}

resource "terraform_data" "one" {
}

resource "terraform_data" "many" {
  count = 2
}

module "cluster" {
  source  = "./cluster"
  subnets = ["${var.subnet}", var.extra, terraform_data.one.id, terraform_data.many[0].id]
}

module "other" {
  source  = "./cluster"
  subnets = [join("-", terraform_data.many[*].id), element(terraform_data.many[*].id, 1), "s-${length(terraform_data.many)}"]
}

output "set" {
  value = toset([var.subnet, terraform_data.one.id])
}

#- cluster/main.tf
variable "subnets" {
  type = list(string)
}

### Optional things at the end of a list
variable "admins" {
  type    = list(string)
  default = ["ann"]
}

variable "guest" {
  type    = string
  default = null
}

resource "terraform_data" "bot" {
  count = 0
  input = "bot"
}

output "compacted" {
  value = compact(concat(var.admins, [var.guest], terraform_data.bot[*].output))
}

output "starred" {
  value = concat(var.admins, var.guest[*], terraform_data.bot[*].input)
}

output "conditional" {
  value = concat(var.admins, var.guest == null ? [] : [var.guest])
}

output "loops" {
  value = [for guest in var.guest[*] : upper(guest)]
}

output "flat" {
  value = flatten([var.admins, var.guest != null ? [var.guest] : [], [for bot in terraform_data.bot : bot.id]])
}

### Indexes into lists
variable "zones" {
  type    = list(string)
  default = ["a", "b", "c"]
}

locals {
  jobs = [
    { name = "build", needs = [] },
    { name = "test", needs = ["build"] },
  ]
}

output "items" {
  value = [
    var.zones[0],
    var.zones[length(var.zones) - 1],
    element(var.zones, 7),
    var.zones["1"],
    (var.zones[*])[2],
    try(var.zones[9], "none"),
    length(var.zones) > 9 ? var.zones[9] : "none",
  ]
}

output "job" {
  value = local.jobs[index(local.jobs[*].name, "test")].needs
}

output "found" {
  value = one([for job in local.jobs : job.needs[0] if job.name == "test"])
}

output "each_first" {
  value = [for job in local.jobs : try(job.needs[0], null)]
}

### Objects that differ
locals {
  rules = [
    { port = 80, cidrs = ["10.0.0.0/8"] },
    { port = 443, source = "lb" },
    { port = "22", cidrs = null },
  ]
}

output "ports" {
  value = [for rule in local.rules : tonumber(rule.port)]
}

output "all_ports" {
  value = local.rules[*].port
}

output "cidrs" {
  value = flatten([for rule in local.rules : coalesce(lookup(rule, "cidrs", null), [])])
}

output "sources" {
  value = compact([for rule in local.rules : try(rule.source, "")])
}

output "fallback" {
  value = try(local.rules[*].source, [])
}

### Sets in and out of lists
variable "tables" {
  type    = set(string)
  default = ["b", "a"]
}

variable "gateway" {
  type    = object({ paths = set(string) })
  default = { paths = ["/t0"] }
}

output "first" {
  value = tolist(var.tables)[0]
}

output "starred" {
  value = (var.tables[*])[1]
}

output "only" {
  value = one(var.gateway.paths)
}

output "sorted" {
  value = sort(var.tables)[0]
}

output "looped" {
  value = [for table in var.tables : "${table}/x"]
}

output "number" {
  value = length(var.tables) == 2 ? contains(var.tables, "a") : false
}

### Comparisons of lists
variable "names" {
  type    = list(string)
  default = ["a"]
}

variable "any" {
  type    = any
  default = ["a"]
}

resource "terraform_data" "node" {
  count = 1
  input = "n"
}

output "typed" {
  value = var.names == tolist(["a"])
}

output "empty" {
  value = length(var.names) == 0 || var.names != tolist([])
}

output "tuples" {
  value = terraform_data.node[*].input == ["n"]
}

output "loops" {
  value = [for name in var.names : name] == ["a"]
}

output "unknown" {
  value = var.any == ["a"]
}

output "joined" {
  value = join(",", var.names) == "a"
}

output "sorted" {
  value = sort(var.names) == sort(["a"])
}

### One value as a list, or none
variable "backup" {
  type = object({
    hour  = number
    email = optional(string)
  })
  default = null
}

variable "setting" {
  type    = string
  default = "on"
}

output "hours" {
  value = var.backup[*].hour
}

output "mails" {
  value = [for backup in var.backup[*] : backup.email if backup.email != null]
}

output "setting" {
  value = { values = var.setting[*], number = length(var.setting[*]) }
}

output "one" {
  value = one(var.backup[*].hour)
}

output "plan" {
  value = [for backup in var.backup[*] : { at = backup.hour, mails = backup.email[*] }]
}

### Splats over results of functions
variable "csv" {
  type    = string
  default = "name,size\na,1\nb,2"
}

locals {
  rows  = csvdecode(var.csv)
  users = jsondecode("[{\"id\": 1}, {\"id\": 2}]")
  yaml  = yamldecode("jobs:\n  - name: x\n  - name: y\n")
}

output "sizes" {
  value = sum([for size in local.rows[*].size : tonumber(size)])
}

output "users" {
  value = local.users[*].id
}

output "jobs" {
  value = join(" ", local.yaml.jobs[*].name)
}

output "matches" {
  value = regexall("[a-z]+", "ab 12 cd")[*]
}

output "named_matches" {
  value = regexall("(?P<word>[a-z]+)", "ab 12 cd")[*].word
}

### Deeply nested lists
variable "tree" {
  type = list(object({
    name = string
    children = optional(list(object({
      name   = string
      leaves = optional(list(string), [])
    })), [])
  }))
  default = [
    { name = "a", children = [{ name = "a1", leaves = ["x", "y"] }, { name = "a2" }] },
    { name = "b" },
  ]
}

output "names" {
  value = var.tree[*].children[*].name
}

output "leaves" {
  value = flatten(var.tree[*].children[*].leaves)
}

output "leaves_of_first" {
  value = flatten(var.tree[0].children[*].leaves[*])
}

output "by_loop" {
  value = flatten([for one in var.tree : [for two in one.children : [for leaf in two.leaves : "${one.name}/${two.name}/${leaf}"]]])
}

output "firsts" {
  value = [for one in var.tree : one.children[0].name if length(one.children) > 0]
}

### Splats with more after them
variable "hosts" {
  type = any
  default = [
    { tags = { Name = "a", "dark-mode" = "on" }, nics = [{ ips = ["1", "2"] }], pair = ["x", "y"] },
    { tags = { Name = "b", "dark-mode" = "off" }, nics = [{ ips = ["3"] }], pair = ["z", "w"] },
  ]
}

variable "key" {
  type    = string
  default = "Name"
}

output "tags" {
  value = [var.hosts[*].tags.Name, var.hosts[*].tags["Name"], var.hosts[*].tags[var.key], var.hosts[*].tags.dark-mode]
}

output "nics" {
  value = [var.hosts[*].nics[0].ips[0], var.hosts[*].nics[*].ips[*], flatten(var.hosts[*].nics[*].ips)]
}

output "second" {
  value = [var.hosts[*].pair[1], (var.hosts[*].pair)[1], var.hosts[*]["pair"][0]]
}

output "negative" {
  value = -length(var.hosts[*].pair) + 1
}

### Single resources beside lists of others
resource "terraform_data" "vpc" {
  input = { cidrs = ["10.0.0.0/16"], tags = { a = "b" } }
}

resource "terraform_data" "peer" {
  count = 1
  input = terraform_data.vpc.id
}

output "cidr" {
  value = terraform_data.vpc.input.cidrs[0]
}

output "cidrs" {
  value = concat(terraform_data.vpc.input.cidrs, terraform_data.peer[*].input)
}

output "tag" {
  value = terraform_data.vpc.input.tags["a"]
}

output "one" {
  value = length(terraform_data.vpc[*]) == 1 ? terraform_data.vpc.id : null
}

output "entries" {
  value = [for key, value in terraform_data.vpc : key if value != null]
}

### Brackets in a loop that's flattened
variable "teams" {
  type    = list(object({ members = list(object({ name = string })) }))
  default = [{ members = [{ name = "a" }, { name = "b" }] }]
}

output "names" {
  value = join(",", flatten([for team in var.teams : [team.members[*].name]]))
}
