### A map that lacks its key gets the fixes of a block with `for_each`
output "a" { value = join(",", var.sites.name) }
#>                             ^^^^^^^^^^^^^^ error type-mismatch: `var.sites` is a map, so it needs a key before `name`
#> manual: Use `values(var.sites)[*].name`

variable "cloud" { type = object({ regions = map(object({ name = string })) }) }
output "a" { value = join(",", var.cloud.regions.name) }
#>                             ^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `var.cloud.regions` is a map, so it needs a key before `name`
#> manual: Use `values(var.cloud.regions)[*].name`

locals { by_name = { for host in var.hosts : host.name => host } }
output "a" { value = join(",", local.by_name.name) }
#>                             ^^^^^^^^^^^^^^^^^^ error type-mismatch: `local.by_name` is a map, so it needs a key before `name`
#> manual: Use `values(local.by_name)[*].name`

locals { pools = { a = { size = 1 }, b = { size = 2 } } }
output "a" { value = local.pools.size }
#>                   ^^^^^^^^^^^^^^^^ error unknown-attribute: `local.pools` is a map, so it needs a key before `size`
#> manual: Use `{ for k, o in local.pools : k => o.size }` (keeps the keys)
#> manual: Use `values(local.pools)[*].size`

variable "pools" { default = { a = { size = 1 }, b = { size = 2 } } }
output "a" { value = sum(var.pools.size) }
#>                       ^^^^^^^^^^^^^^ warning unknown-attribute: With its default, `var.pools` is a map, so it needs a key before `size`
#> manual: Use `values(var.pools)[*].size`

variable "pools" {
  type    = map(object({ size = number }))
  default = { a = { size = 1 }, b = { size = 2 } }
}
output "a" { value = var.pools.size }
#>                   ^^^^^^^^^^^^^^ warning unknown-attribute: With its default, `var.pools` has no `size`
#> manual: Use `{ for k, o in var.pools : k => o.size }` (keeps the keys)
#> manual: Use `values(var.pools)[*].size`

### A late star on a map is moved
variable "pools" {
  type    = map(object({ size = number }))
  default = { a = { size = 1 }, b = { size = 2 } }
}
output "a" { value = var.pools.size[*] }
#>                   ^^^^^^^^^^^^^^^^^ warning unknown-attribute: With its default, `var.pools` has no `size`
#> manual: Use `values(var.pools)[*].size`
#> manual: Use `{ for k, o in var.pools : k => o.size }` (keeps the keys)

output "a" { value = join(",", var.sites.name[*]) }
#>                             ^^^^^^^^^^^^^^^^^ warning type-mismatch: `var.sites` is a map, so it needs a key before `name`
#> manual: Use `values(var.sites)[*].name`

variable "vms" { type = map(object({ name = string, disk = object({ size = number }) })) }
output "a" { value = var.vms.disk[*].size }
#>                   ^^^^^^^^^^^^^^^^^^^^ warning unknown-attribute: `var.vms` is a map, so it needs a key before `disk`
#> manual: Use `values(var.vms)[*].disk.size`
#> manual: Use `values(var.vms)[*].disk[*].size`
#> manual: Use `{ for k, o in var.vms : k => o.disk.size }` (keeps the keys)

resource "terraform_data" "a" {
  for_each = var.sites
  input    = join(",", var.sites.name[*])
#>                     ^^^^^^^^^^^^^^^^^ warning type-mismatch: `var.sites` is a map, so it needs a key before `name`
#> manual: Use `values(var.sites)[*].name`
#> manual: Use `each.value.name[*]`
}

### A late key on a map is moved
output "a" { value = var.sites.name["eu"] }
#>                   ^^^^^^^^^^^^^^^^^^^^ error unknown-attribute: `var.sites` is a map, so it needs a key before `name`
#> manual: Use `var.sites["eu"].name`

locals { pools = { a = { size = 1 }, b = { size = 2 } } }
resource "terraform_data" "a" {
  for_each = local.pools
  input    = local.pools.size[each.key]
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^ error unknown-attribute: `local.pools` is a map, so it needs a key before `size`
#> manual: Use `local.pools[each.key].size`
}

locals { teams = { a = { users = { a = "ann" } }, b = { users = { b = "bob" } } } }
output "a" { value = [for key, team in local.teams : local.teams.users[key]] }
#>                                                   ^^^^^^^^^^^^^^^^^^^^^^ error unknown-attribute: `local.teams` is a map, so it needs a key before `users`
#> manual: Use `local.teams[key].users`
#> manual: Use `team.users[key]`

### A position isn't taken for the key of a map
output "a" { value = var.sites.name[0] }
#>                   ^^^^^^^^^^^^^^^^^ error type-mismatch: `var.sites.name` is an object, so it has no `[0]`

resource "terraform_data" "a" {
  count = 2
  input = var.sites.name[count.index]
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `var.sites.name` is an object, so it has no `[count.index]`
}

### The reader's own element of a map comes first
resource "terraform_data" "a" {
  for_each = var.sites
  input    = var.sites.tags["a"]
#>           ^^^^^^^^^^^^^^^^^^^ error unknown-attribute: `var.sites` is a map, so it needs a key before `tags`
#> unsafe: Use `each.value.tags["a"]`
#> guess: Use `{ for k, o in var.sites : k => o.tags["a"] }` (keeps the keys)
#> guess: Use `values(var.sites)[*].tags["a"]` (all elements)
}

resource "terraform_data" "a" {
  for_each = var.sites
  input    = var.sites.ips[0]
#>           ^^^^^^^^^^^^^^^^ error type-mismatch: `var.sites` is a map, so it needs a key before `ips`
#> manual: Use `each.value.ips[0]`
#> guess: Use `{ for k, o in var.sites : k => o.ips[0] }` (keeps the keys)
#> guess: Use `values(var.sites)[*].ips[0]` (all elements)
}

variable "vms" { type = map(object({ name = string, nics = list(object({ ip = string })) })) }
resource "terraform_data" "a" {
  for_each = var.vms
  input    = var.vms.nics[*].ip
#>           ^^^^^^^^^^^^^^^^^^ warning unknown-attribute: `var.vms` is a map, so it needs a key before `nics`
#> manual: Use `each.value.nics[*].ip`
#> manual: Use `{ for k, o in var.vms : k => o.nics[*].ip }` (keeps the keys)
#> manual: Use `values(var.vms)[*].nics[*].ip`
}

### A name that works as a key of the map is left alone
variable "pools" {
  type    = map(object({ name = string, ips = list(string) }))
  default = { name = { name = "a", ips = ["10.0.0.1"] } }
}
output "a" { value = var.pools.name.ips[*] }

variable "pools" {
  type    = map(object({ name = string }))
  default = { a = { name = "a" } }
}
output "a" { value = try(var.pools.name, "none") }

### A declared object isn't taken for a map
variable "vm" {
  type    = object({ disk = object({ size = number }) })
  default = { disk = { size = 1 } }
}
output "a" { value = var.vm.size[*] }
#>                   ^^^^^^^^^^^^^^ error unknown-attribute: `var.vm` has no `size`

### Outside a loop over the map, a key after a list or map is moved too
locals { stages = { dev = { zones = ["a"], tags = { Team = "a" } }, prod = { zones = ["b"], tags = { Team = "b" } } } }
output "a" { value = local.stages.zones[terraform.workspace] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error unknown-attribute: `local.stages` is a map, so it needs a key before `zones`
#> manual: Use `local.stages[terraform.workspace].zones`
#> manual: Use `{ for k, o in local.stages : k => o.zones[terraform.workspace] }` (keeps the keys)
#> manual: Use `values(local.stages)[*].zones[terraform.workspace]`
output "b" { value = local.stages.zones["prod"] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^ error unknown-attribute: `local.stages` is a map, so it needs a key before `zones`
#> manual: Use `local.stages["prod"].zones`
output "c" { value = local.stages.tags[var.name] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error unknown-attribute: `local.stages` is a map, so it needs a key before `tags`
#> manual: Use `local.stages[var.name].tags`
#> manual: Use `{ for k, o in local.stages : k => o.tags[var.name] }` (keeps the keys)
#> manual: Use `values(local.stages)[*].tags[var.name]`

### A key that the map lacks stays, and so does another key in a loop over the map
locals { stages = { dev = { tags = { Team = "a" } }, prod = { tags = { Team = "b" } } } }
output "a" { value = local.stages.tags["Team"] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^ error unknown-attribute: `local.stages` is a map, so it needs a key before `tags`
#> manual: Use `{ for k, o in local.stages : k => o.tags["Team"] }` (keeps the keys)
#> manual: Use `values(local.stages)[*].tags["Team"]`
output "b" { value = [for stage in local.stages : local.stages.tags[var.name]] }
#>                                                ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error unknown-attribute: `local.stages` is a map, so it needs a key before `tags`
#> unsafe: Use `stage.tags[var.name]`
#> manual: Use `{ for k, o in local.stages : k => o.tags[var.name] }` (keeps the keys)
#> manual: Use `values(local.stages)[*].tags[var.name]`

### Where one element of a map fits, all elements are only a guess
locals { stages = { dev = { name = "a", tags = { Team = "a" } }, prod = { name = "b", tags = { Team = "b" } } } }
output "a" { value = merge(local.stages.tags, { Name = "web" }) }
#>                         ^^^^^^^^^^^^^^^^^ error unknown-attribute: `local.stages` is a map, so it needs a key before `tags`
#> guess: Use `{ for k, o in local.stages : k => o.tags }` (keeps the keys)
output "b" { value = lookup(local.stages.tags, "Team", "none") }
#>                          ^^^^^^^^^^^^^^^^^ error unknown-attribute: `local.stages` is a map, so it needs a key before `tags`
#> guess: Use `{ for k, o in local.stages : k => o.tags }` (keeps the keys)
output "c" { value = "net-${local.stages.name}" }
#>                          ^^^^^^^^^^^^^^^^^ error unknown-attribute: `local.stages` is a map, so it needs a key before `name`
#> guess: Use `formatlist("net-%s", values(local.stages)[*].name)` (all elements)
#> guess: Use `join(", ", values(local.stages)[*].name)` (all elements)
#> guess: Use `jsonencode(values(local.stages)[*].name)` (as JSON)

locals { stages = { dev = { region = "eu" }, prod = { region = "us" } } }
module "app" {
  source = "example/app/aws"
  region = local.stages.region
#>         ^^^^^^^^^^^^^^^^^^^ error unknown-attribute: `local.stages` is a map, so it needs a key before `region`
#> guess: Use `{ for k, o in local.stages : k => o.region }` (keeps the keys)
#> guess: Use `values(local.stages)[*].region` (all elements)
}

### A late star or a function for lists asks for all elements of a map
locals { stages = { dev = { region = "eu" }, prod = { region = "us" } } }
module "app" {
  source  = "example/app/aws"
  regions = local.stages.region[*]
#>          ^^^^^^^^^^^^^^^^^^^^^^ error unknown-attribute: `local.stages` is a map, so it needs a key before `region`
#> manual: Use `values(local.stages)[*].region`
#> manual: Use `{ for k, o in local.stages : k => o.region }` (keeps the keys)
  others  = distinct(local.stages.region)
#>                   ^^^^^^^^^^^^^^^^^^^ error unknown-attribute: `local.stages` is a map, so it needs a key before `region`
#> manual: Use `values(local.stages)[*].region`
}

### A key that's one typo away comes first
locals { groups = { names = { name = "a" }, other = { name = "b" } } }
output "a" { value = local.groups.name }
#>                   ^^^^^^^^^^^^^^^^^ error unknown-attribute: `local.groups` is a map, so it needs a key before `name`
#> manual: Use `local.groups.names`
#> manual: Use `{ for k, o in local.groups : k => o.name }` (keeps the keys)
#> manual: Use `values(local.groups)[*].name`

### `length` of a list in a map isn't advised to count the keys
locals {
  zoned = { a = { name = "a", ips = ["1", "2", "3"] }, b = { name = "b", ips = ["4"] } }
  count_ips   = length(local.zoned.ips)
#>                     ^^^^^^^^^^^^^^^ error unknown-attribute: `local.zoned` is a map, so it needs a key before `ips`
#> guess: Use `{ for k, o in local.zoned : k => o.ips }` (counts the keys)
#> guess: Use `values(local.zoned)[*].ips` (all elements)
  count_star  = length((local.zoned.ips[*]))
#>                      ^^^^^^^^^^^^^^^^^^ error unknown-attribute: `local.zoned` is a map, so it needs a key before `ips`
#> guess: Use `{ for k, o in local.zoned : k => o.ips[*] }` (counts the keys)
#> guess: Use `values(local.zoned)[*].ips` (all elements)
  count_names = length(local.zoned.name)
#>                     ^^^^^^^^^^^^^^^^ error unknown-attribute: `local.zoned` is a map, so it needs a key before `name`
#> manual: Use `values(local.zoned)[*].name`
#> guess: Use `{ for k, o in local.zoned : k => o.name }` (counts the keys)
  count_block = length(terraform_data.zoned.input.ips)
#>                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.zoned` uses `for_each`, so it needs a key
#> guess: Use `{ for k, o in terraform_data.zoned : k => o.input.ips }` (counts the keys)
#> guess: Use `values(terraform_data.zoned)[*].input.ips` (all instances)
#> guess: Use `terraform_data.zoned["a"].input.ips` (only this instance)
#> guess: Use `terraform_data.zoned["b"].input.ips` (only this instance)
  ips_by_key  = local.zoned.ips
#>              ^^^^^^^^^^^^^^^ error unknown-attribute: `local.zoned` is a map, so it needs a key before `ips`
#> manual: Use `{ for k, o in local.zoned : k => o.ips }` (keeps the keys)
#> manual: Use `values(local.zoned)[*].ips`
}
resource "terraform_data" "zoned" {
  for_each = local.zoned
  input    = each.value
}
