### Elements of different types
locals {
  mixed = ["a", { name = "b" }, ["c"], null]
  hosts = [{ name = "a" }, { name = "b", disk = { size = 1 } }]

  a = [for o in local.mixed : try(o.name, o[0], o)]
  b = [for o in local.mixed : o.name if can(o.name)]
  c = [for o in local.hosts : o.disk.size if o.name == "b"]
  d = [for o in local.hosts : contains(keys(o), "names") ? o.names : [o.name]]
}

### Optional keys that resemble other keys
locals {
  hosts = [{ name = "a", port = 80, ipv4 = "10.0.0.1" }]

  a = [for o in local.hosts : try(o.ports, [o.port])]
  b = [for o in local.hosts : try(o.ipv6, null)]
  c = [for o in local.hosts : can(o.names) ? o.names : [o.name]]
}

### A table allows two forms, and uses only one so far
locals {
  users = { a = "ann" }
  lists = { a = ["ann"] }

  a = { for k, v in local.users : k => try(v.name, v) }
  b = { for k, v in local.users : k => try(tolist(v), [v]) }
  c = { for k, v in local.lists : k => try(tostring(v), jsonencode(v)) }
}

### A null test of a local in parentheses
variable "names" {
  type    = list(string)
  default = null
}
locals { names = (var.names) }
output "names" { value = var.names == null ? [] : local.names[*] }

### A map is wrapped, and unwrapped by `one` or a loop
variable "zones" { default = ["b", "a"] }
resource "terraform_data" "zone" { for_each = toset(var.zones) }
output "one" { value = one(terraform_data.zone[*]) }
output "loop" { value = [for m in terraform_data.zone[*] : { for k, o in m : k => o.id }][0] }

### A map is wrapped, and unwrapped by an index or `merge`
variable "zones" { default = ["b", "a"] }
resource "terraform_data" "zone" { for_each = toset(var.zones) }
output "index" { value = (terraform_data.zone[*])[0] }
output "element" { value = element(terraform_data.zone[*], 0) }
output "merge" { value = merge(terraform_data.zone[*]...) }

### A map is wrapped, and unwrapped by the caller
module "child" { source = "./child" }
output "id" { value = module.child.zones[0]["a"].id }
#- child/main.tf
variable "zones" { default = ["b", "a"] }
resource "terraform_data" "zone" { for_each = toset(var.zones) }
output "zones" { value = terraform_data.zone[*] } # expected map-splat: it's a list of one map

### Only the fallback is known before apply
variable "zones" { default = ["b", "a"] }
resource "terraform_data" "zone" { for_each = toset(var.zones) }
resource "terraform_data" "route" {
  for_each = toset(try(terraform_data.zone[*].id, ["a"])) # expected map-splat: it always falls back
}

### A validation that's always true
variable "hosts" {
  type    = list(object({ name = string }))
  default = []
  validation {
    condition     = var.hosts[*].name != "" # expected type-mismatch: a list never equals a string
    error_message = "Each host needs a name."
  }
}
#- terraform.tfvars
# This makes it a root module. Terraform blames a failed validation on the caller.

### A test asserts that an attribute is absent
output "users" { value = [{ key = "a" }] }
#- main.tftest.hcl
run "apply" {
  assert {
    condition     = !can(output.users[*].keys)
    error_message = "The keys are exported."
  }
}

### A local that may get another form
locals {
  setting = "a"
  is_map  = can(keys(local.setting))
  text    = try(join(",", local.setting), local.setting)
}
