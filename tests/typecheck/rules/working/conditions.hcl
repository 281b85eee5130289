### Validations, preconditions and checks
variable "names" {
  type    = list(string)
  default = ["a", "b"]

  validation {
    condition     = length(var.names[*]) > 0 && alltrue([for name in var.names : length(name) < 9])
    error_message = "Too long: ${join(", ", var.names)}."
  }

  validation {
    condition     = length(distinct(var.names)) == length(var.names)
    error_message = "Twice the same name."
  }
}

variable "rules" {
  type    = list(object({ port = number, cidrs = optional(list(string)) }))
  default = [{ port = 80 }]

  validation {
    condition     = alltrue(flatten([for rule in var.rules : [for cidr in coalesce(rule.cidrs, []) : can(cidrhost(cidr, 0))]]))
    error_message = "No address."
  }

  validation {
    condition     = contains(var.rules[*].port, 80)
    error_message = "Port 80 is missing."
  }
}

resource "terraform_data" "web" {
  count = length(var.names)
  input = var.names[count.index]

  lifecycle {
    precondition {
      condition     = length(var.names) >= 2
      error_message = "Two names, not ${length(var.names)}."
    }
    postcondition {
      condition     = self.input != ""
      error_message = "No name."
    }
  }
}

check "names" {
  assert {
    condition     = terraform_data.web[0].input == "a" && length(terraform_data.web) == 2
    error_message = "Names are ${join(", ", terraform_data.web[*].input)}."
  }
}

output "names" {
  value = terraform_data.web[*].input

  precondition {
    condition     = contains(terraform_data.web[*].input, "a")
    error_message = "No a."
  }
}

### Branches that never run
locals {
  off    = false
  on     = true
  nobody = []
}

resource "terraform_data" "zone" {
  for_each = toset(["a"])
}

resource "terraform_data" "node" {
  count = 2
}

resource "terraform_data" "single" {
}

output "unused_branch" {
  value = local.off ? terraform_data.zone["b"].id : ""
}

output "other_branch" {
  value = local.on ? terraform_data.node[1].id : terraform_data.node[7].id
}

output "wrong_keys" {
  value = local.off ? [terraform_data.zone[0].id, terraform_data.node["a"].id] : []
}

output "wrong_keys_in_loops" {
  value = [for name in [] : terraform_data.zone[0].id]
}

output "wrong_keys_in_texts" {
  value = "%{for name in local.nobody}${terraform_data.node["a"].id}%{endfor}"
}

output "map_in_try" {
  value = try(terraform_data.single.id, terraform_data.zone[*].id)
}

output "empty_loop" {
  value = [for name in local.nobody : terraform_data.node[9].id]
}

output "filtered" {
  value = [for i in range(9) : terraform_data.node[i].id if i < 2]
}

output "nothing" {
  value = { for name in local.nobody : name => terraform_data.zone[name].id }
}

output "combined" {
  value = local.off ? local.on ? terraform_data.node[5].id : "x" : terraform_data.single.id
}

resource "terraform_data" "never" {
  count = 0
  input = terraform_data.node[5].id
}

resource "terraform_data" "neither" {
  for_each = {}
  input    = terraform_data.zone[each.key].id
}

### Branches that only apply decides about
resource "terraform_data" "none" {
  count = 0
}

resource "terraform_data" "late" {
}

output "conditional" {
  value = terraform_data.late.id == "x" ? terraform_data.none[0].id : "" # expected wrong-instance-key: apply may need it
}

output "text" {
  value = "%{if terraform_data.late.id == "x"}${terraform_data.none[0].id}%{endif}" # expected wrong-instance-key: apply may need it
}

output "loop" {
  value = [for part in split(",", terraform_data.late.id) : terraform_data.none[0].id] # expected wrong-instance-key: apply may need it
}

output "filtered" {
  value = [for each in ["a"] : terraform_data.none[0].id if terraform_data.late.id == "x"] # expected wrong-instance-key: apply may need it
}

output "loop_in_text" {
  value = "%{for part in split(",", terraform_data.late.id)}${terraform_data.none[0].id}%{endfor}" # expected wrong-instance-key: apply may need it
}

### Conditions in every place
variable "size" {
  type    = string
  default = "small"
}

variable "zones" {
  type    = list(string)
  default = []
}

resource "terraform_data" "node" {
  count = var.size == "small" ? 1 : var.size == "medium" ? 2 : 3
}

resource "terraform_data" "zone" {
  for_each = length(var.zones) > 0 ? toset(var.zones) : toset(["default"])
}

output "third" {
  value = var.size == "large" ? terraform_data.node[2].id : null
}

output "second" {
  value = length(terraform_data.node) > 1 ? terraform_data.node[1].id : terraform_data.node[0].id
}

output "zone" {
  value = length(var.zones) == 0 ? terraform_data.zone["default"].id : terraform_data.zone[var.zones[0]].id
}

output "zone_by_try" {
  value = try(terraform_data.zone[var.zones[0]].id, terraform_data.zone["default"].id)
}

output "both" {
  value = var.size == "large" && length(var.zones) > 1 ? terraform_data.zone[var.zones[1]].id : null
}

### try and can
variable "input" {
  type    = any
  default = { items = { a = 1 } }
}

resource "terraform_data" "node" {
  count = 1
}

resource "terraform_data" "zone" {
  for_each = { a = 1 }
}

output "tried" {
  value = [
    try(terraform_data.node[4].id, "none"),
    try(terraform_data.zone["z"].id, "none"),
    try(tolist(var.input), [var.input])[0],
    try(var.input.items[*].a, []),
    try(var.input.list[*].a, "none"),
    try(terraform_data.node[1], terraform_data.node[0]).id,
  ]
}

output "can" {
  value = can(terraform_data.node[4]) ? terraform_data.node[4].id : "none"
}

output "can_key" {
  value = can(terraform_data.zone["z"]) ? terraform_data.zone["z"].id : "none"
}

output "contains" {
  value = contains(keys(terraform_data.zone), "z") ? terraform_data.zone["z"].id : "none"
}

### Operators decide before the rest is needed
variable "names" {
  type    = list(string)
  default = []
}

locals {
  first     = length(var.names) == 0 ? null : var.names[0]
  is_number = can(tonumber("x")) ? tonumber("x") : 0
}

resource "terraform_data" "node" {
  count = length(var.names) > 0 && local.first != null ? 1 : 0
  input = local.first
}

output "first" {
  value = local.first
}

output "any" {
  value = anytrue([for name in var.names : name == "a"]) || length(terraform_data.node) == 0
}

output "negated" {
  value = !(length(var.names) > 0) ? "none" : terraform_data.node[0].id
}

### Conditions with lists of different types
variable "names" {
  type    = list(string)
  default = ["a"]
}

variable "extra" {
  type    = bool
  default = true
}

resource "terraform_data" "node" {
  count = 2
}

locals {
  ids     = var.extra ? terraform_data.node[*].id : []
  either  = var.extra ? concat(var.names, ["b"]) : var.names
  objects = var.extra ? [{ id = "x" }] : []
}

resource "terraform_data" "either" {
  for_each = toset(local.either)
}

output "ids" {
  value = [local.ids[1], local.either[1], local.objects[0].id, one(local.objects[*].id)]
}

output "b" {
  value = terraform_data.either["b"].id
}
