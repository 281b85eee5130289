### Rules of a firewall by their short names
variable "rules" {
  type = map(list(any))
  default = {
    http = [80, 80, "tcp", "HTTP"]
    ssh  = [22, 22, "tcp", "SSH"]
  }
}

variable "ingress_rules" {
  type    = list(string)
  default = ["http", "ssh"]
}

variable "ingress_with_cidr" {
  type    = list(map(string))
  default = [{ from_port = 1, cidr_blocks = "10.0.0.0/8,10.1.0.0/16" }, { rule = "ssh" }]
}

resource "terraform_data" "group" {
  count = 1
}

locals {
  group_id = concat(terraform_data.group[*].id, [""])[0]
}

resource "terraform_data" "rule" {
  count = length(var.ingress_rules)
  input = {
    group       = local.group_id
    from_port   = var.rules[var.ingress_rules[count.index]][0]
    protocol    = var.rules[var.ingress_rules[count.index]][2]
    description = element(var.rules[var.ingress_rules[count.index]], 3)
  }
}

resource "terraform_data" "with_cidr" {
  count = length(var.ingress_with_cidr)
  input = {
    cidrs = compact(split(",", lookup(var.ingress_with_cidr[count.index], "cidr_blocks", join(",", ["0.0.0.0/0"]))))
    from  = lookup(var.ingress_with_cidr[count.index], "from_port", var.rules[lookup(var.ingress_with_cidr[count.index], "rule", "http")][0])
  }
}

### A label that others inherit
variable "context" {
  type = any
  default = {
    enabled    = true
    namespace  = null
    attributes = []
    tags       = {}
    order      = ["namespace", "name", "attributes"]
  }
}

variable "attributes" {
  type    = list(string)
  default = []
}

variable "name" {
  type    = string
  default = "web"
}

locals {
  enabled    = tobool(try(var.context.enabled, true))
  attributes = compact(distinct(concat(coalesce(var.context.attributes, []), coalesce(var.attributes, []))))
  parts      = { namespace = var.context.namespace, name = var.name, attributes = join("-", local.attributes) }
  labels     = [for part in var.context.order : local.parts[part] if try(length(local.parts[part]), 0) > 0]
  id         = lower(join("-", local.labels))
  tags       = merge(var.context.tags, { for key in keys(local.parts) : title(key) => local.parts[key] if local.parts[key] != null })
  tag_list   = flatten([for key in keys(local.tags) : merge({ key = key, value = local.tags[key] }, {})])
}

output "id" {
  value = local.enabled ? local.id : ""
}

output "tags" {
  value = local.tag_list[*].key
}

### Subnets of a network, as large modules make them
variable "azs" {
  type    = list(string)
  default = ["a", "b"]
}

variable "public" {
  type    = list(string)
  default = ["10.0.1.0/24", "10.0.2.0/24"]
}

variable "database" {
  type    = list(string)
  default = []
}

variable "create_vpc" {
  type    = bool
  default = true
}

variable "one_gateway_per_az" {
  type    = bool
  default = false
}

locals {
  len_public   = max(length(var.public), 0)
  len_database = length(var.database)
  with_public  = var.create_vpc && local.len_public > 0
  gateways     = var.one_gateway_per_az ? length(var.azs) : 1
  vpc_id       = try(terraform_data.extra_cidr[0].input, terraform_data.vpc[0].id, "")
}

resource "terraform_data" "vpc" {
  count = var.create_vpc ? 1 : 0
}

resource "terraform_data" "extra_cidr" {
  count = var.create_vpc && local.len_database > 0 ? local.len_database : 0
  input = terraform_data.vpc[0].id
}

resource "terraform_data" "public" {
  count = local.with_public && (!var.one_gateway_per_az || local.len_public >= length(var.azs)) ? local.len_public : 0
  input = {
    zone = length(regexall("^[a-z]{2}-", element(var.azs, count.index))) > 0 ? element(var.azs, count.index) : null
    cidr = element(concat(var.public, [""]), count.index)
    vpc  = local.vpc_id
  }
}

resource "terraform_data" "route_table" {
  count = local.with_public ? 1 : 0
  input = local.vpc_id
}

resource "terraform_data" "association" {
  count = local.with_public ? local.len_public : 0
  input = {
    subnet = element(terraform_data.public[*].id, count.index)
    table  = element(terraform_data.route_table[*].id, var.one_gateway_per_az ? count.index : 0)
  }
}

resource "terraform_data" "database_table" {
  count = var.create_vpc && local.len_database > 0 ? 1 : 0
  input = terraform_data.vpc[0].id
}

output "vpc_id" {
  value = try(terraform_data.vpc[0].id, null)
}

output "public" {
  value = terraform_data.public[*].id
}

output "cidrs" {
  value = compact(terraform_data.public[*].input.cidr)
}

output "database_tables" {
  value = try(coalescelist(terraform_data.database_table[*].id, terraform_data.route_table[*].id), [])
}

### Statements of a policy
variable "statements" {
  type = map(object({
    actions    = list(string)
    resources  = optional(list(string), ["*"])
    conditions = optional(list(object({ test = string, values = list(string) })), [])
    principals = optional(map(list(string)))
  }))
  default = {
    read = { actions = ["s3:Get*", "s3:List*"], conditions = [{ test = "StringLike", values = ["x*"] }] }
    all  = { actions = ["s3:*"], principals = { AWS = ["*"] } }
  }
}

locals {
  policy = {
    Version = "2012-10-17"
    Statement = [for sid, statement in var.statements : merge(
      {
        Sid      = title(sid)
        Action   = statement.actions
        Resource = statement.resources[*]
      },
      length(statement.conditions) > 0 ? { Condition = { for each in statement.conditions : each.test => each.values[0] } } : {},
      statement.principals != null ? { Principal = { for kind, names in statement.principals : kind => names[*] } } : {},
    )]
  }
}

output "json" {
  value = jsonencode(local.policy)
}

output "sids" {
  value = local.policy.Statement[*].Sid
}

output "actions" {
  value = distinct(flatten(local.policy.Statement[*].Action))
}

output "conditions" {
  value = [for statement in local.policy.Statement : statement.Condition if can(statement.Condition)]
}

### Groups of nodes with defaults
variable "defaults" {
  type    = any
  default = { size = 1, labels = { tier = "std" } }
}

variable "groups" {
  type    = any
  default = { one = { size = 2 }, two = {} }
}

module "group" {
  source   = "./group"
  for_each = { for key, group in var.groups : key => group if try(group.create, true) }
  name     = try(each.value.name, each.key)
  size     = try(each.value.size, var.defaults.size, 1)
  labels   = merge(try(var.defaults.labels, {}), try(each.value.labels, {}))
  taints   = try(each.value.taints, var.defaults.taints, {})
}

output "ids" {
  value = compact(flatten([for group in module.group : group.node_ids]))
}

output "roles" {
  value = [for key, group in module.group : group.role]
}

output "one" {
  value = try(module.group["one"].node_ids[1], "")
}

#- group/main.tf
variable "name" {
  type = string
}

variable "size" {
  type = number
}

variable "labels" {
  type = map(string)
}

variable "taints" {
  type = any
}

resource "terraform_data" "role" {
  count = var.size > 1 ? 1 : 0
}

resource "terraform_data" "node" {
  count = var.size
  input = { labels = var.labels, taints = [for taint in var.taints : taint.key], role = one(terraform_data.role[*].id) }
}

output "node_ids" {
  value = terraform_data.node[*].id
}

output "role" {
  value = try(terraform_data.role[0].id, null)
}

### Certificates that are validated by records
variable "domains" {
  type    = list(string)
  default = ["example.com", "*.example.com", "example.org"]
}

resource "terraform_data" "certificate" {
  input = [for domain in var.domains : { domain_name = domain, resource_record_name = "_x.${replace(domain, "*.", "")}" }]
}

locals {
  names   = distinct([for domain in var.domains : replace(domain, "*.", "")])
  options = [for option in terraform_data.certificate.input : option if !startswith(option.domain_name, "*.")]
}

resource "terraform_data" "record" {
  for_each = { for option in terraform_data.certificate.input : option.domain_name => { name = option.resource_record_name } }
  input    = each.value.name
}

resource "terraform_data" "by_position" {
  count = length(local.names)
  input = element(local.options, count.index)["resource_record_name"]
}

resource "terraform_data" "validation" {
  input = [for record in terraform_data.record : record.input]
}

output "names" {
  value = concat(values(terraform_data.record)[*].input, terraform_data.by_position[*].input, terraform_data.validation[*].id)
}

### Users and groups from a file
locals {
  config  = yamldecode(file("${path.module}/users.yaml"))
  users   = { for user in local.config.users : user.name => user }
  groups  = toset(flatten(local.config.users[*].groups))
  members = { for group in local.groups : group => [for user in local.config.users : user.name if contains(user.groups, group)] }
}

resource "terraform_data" "user" {
  for_each = local.users
  input    = each.value.groups[0]
}

resource "terraform_data" "group" {
  for_each = local.groups
  input    = [for name in local.members[each.key] : terraform_data.user[name].id]
}

output "admins" {
  value = terraform_data.group["admin"].input[0]
}

output "files" {
  value = [for name in fileset(path.module, "*.yaml") : yamldecode(file("${path.module}/${name}")).users[*].name]
}

#- users.yaml
users:
  - name: ann
    groups: [admin, dev]
  - name: bob
    groups: [dev]

### Addresses of machines for an inventory
resource "terraform_data" "master" {
  count = 3
  input = { ip = "10.0.0.${count.index + 10}", name = format("master-%02d", count.index + 1) }
}

resource "terraform_data" "worker" {
  for_each = { a = 20, b = 21 }
  input    = { ip = "10.0.0.${each.value}", name = "worker-${each.key}" }
}

locals {
  machines = concat(terraform_data.master, values(terraform_data.worker))
  ips      = zipmap(local.machines[*].input.name, local.machines[*].input.ip)
}

output "inventory" {
  value = join("\n", concat(
    ["[masters]"],
    formatlist("%s ansible_host=%s", terraform_data.master[*].input.name, terraform_data.master[*].input.ip),
    ["[workers]"],
    [for key, worker in terraform_data.worker : "${worker.input.name} ansible_host=${worker.input.ip}"],
  ))
}

output "master" {
  value = local.ips["master-01"]
}

output "etcd" {
  value = join(",", formatlist("https://%s:2379", slice(terraform_data.master[*].input.ip, 0, 3)))
}

output "command" {
  value = "ssh core@${terraform_data.master[0].input.ip}"
}

### Buckets with rules in a list of anything
variable "lifecycle_rules" {
  type    = any
  default = [{ id = "old", enabled = true, expiration = { days = 30 }, transition = [{ days = 1 }, { days = 2 }] }, { id = "none" }]
}

variable "cors" {
  type    = any
  default = "[]"
}

locals {
  rules = try(jsondecode(var.lifecycle_rules), var.lifecycle_rules)
  cors  = try(jsondecode(var.cors), var.cors)
  blocks = [for rule in local.rules : {
    id          = try(rule.id, null)
    expiration  = try(flatten([rule.expiration]), [])
    transitions = try(flatten([rule.transition]), [])
  }]
}

resource "terraform_data" "rules" {
  count = length(local.rules) > 0 ? 1 : 0
  input = local.blocks[*].id
}

output "days" {
  value = flatten([for block in local.blocks : block.transitions[*].days])
}

output "first" {
  value = try(local.blocks[0].expiration[0].days, 0)
}

output "cors" {
  value = length(local.cors) > 0 ? local.cors[0].origins : []
}

### Ports of listeners that refer to target groups by position
variable "targets" {
  type    = list(object({ name = string, port = optional(number, 80) }))
  default = [{ name = "a" }, { name = "b", port = 81 }]
}

variable "listeners" {
  type    = list(map(string))
  default = [{ port = "80", target = "1" }, { port = "81" }]
}

resource "terraform_data" "target" {
  count = length(var.targets)
  input = var.targets[count.index].port
}

resource "terraform_data" "listener" {
  count = length(var.listeners)
  input = {
    port   = var.listeners[count.index]["port"]
    target = terraform_data.target[lookup(var.listeners[count.index], "target", count.index)].id
  }
}

resource "terraform_data" "rule" {
  for_each = { for i, listener in var.listeners : i => listener if can(listener.target) }
  input    = terraform_data.listener[each.key].id
}

output "target" {
  value = terraform_data.rule["0"].id
}
