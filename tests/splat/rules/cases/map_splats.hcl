### The map is taken out of the list again
locals { a = one(terraform_data.site[*])["eu"] }
#>               ^^^^^^^^^^^^^^^^^^^^^^ information map-splat: `terraform_data.site` is a map, so `[*]` wraps it in a one-element list

### A bare splat wraps the map by mistake
locals { a = [for all in terraform_data.site[*] : [for tags in [var.tags] : keys(tags)]] }
#>                       ^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.site` is a map, so `[*]` wraps it in a one-element list
#> update: Use `values(terraform_data.site)`
#> update: Use `[for o in terraform_data.site : o]`
#> manual: Use `terraform_data.site`

locals { a = [[for all in terraform_data.site[*] : all.id], [for all in [var.tags] : keys(all)]] }
#>                        ^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.site` is a map, so `[*]` wraps it in a one-element list
#> update: Use `values(terraform_data.site)`
#> update: Use `[for o in terraform_data.site : o]`
#> manual: Use `terraform_data.site`

resource "terraform_data" "this" { for_each = var.tags[*] }
#>                                            ^^^^^^^^^^^ warning map-splat: `var.tags` is a map, so `[*]` wraps it in a one-element list
#> unsafe: Use `var.tags`
#>                                            ^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings

locals { for_each = terraform_data.site[*] }
#>                  ^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.site` is a map, so `[*]` wraps it in a one-element list
#> unsafe: Use `values(terraform_data.site)`
#> update: Use `[for o in terraform_data.site : o]`
#> manual: Use `terraform_data.site`

locals { a = length(var.tags.*[0]) }
#>                  ^^^^^^^^^^ warning map-splat: `var.tags` is a map, so `[*]` wraps it in a one-element list
#> update: Use `values(var.tags)[0]` (sorted by key)
#> update: Use `[for o in var.tags : o][0]` (sorted by key)

locals { a = [for name in var.names : var.tags[*]] }
#>                                    ^^^^^^^^^^^ warning map-splat: `var.tags` is a map, so `[*]` wraps it in a one-element list
#> update: Use `values(var.tags)`
#> update: Use `[for o in var.tags : o]`
#> manual: Use `var.tags`

### A `dynamic` block for a map that may be null
resource "aws_instance" "this" {
  dynamic "ebs_block_device" {
    for_each = var.tags[*]
    iterator = disk
    content { tags = disk.value }
  }
}

### A key after the splat
locals { a = terraform_data.site[*].id["eu"] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.site` uses `for_each`, so it's a map, not a list
#> unsafe: Use `terraform_data.site["eu"].id`

locals { a = var.sites[*].ips["eu"] }
#>           ^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `var.sites` is a map, not a list
#> unsafe: Use `var.sites["eu"].ips`

locals { a = var.sites.*.tags["eu"] }
#>           ^^^^^^^^^^^^^^^^ warning map-splat: `var.sites` is a map, not a list
#> manual: Use `values(var.sites)[*].tags["eu"]` (for each element)
#> manual: Use `var.sites["eu"].tags`

locals { a = other_thing.keyed[*].id["eu"] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `other_thing.keyed` uses `for_each`, so it's a map, not a list
#> unsafe: Use `other_thing.keyed["eu"].id`
#> guess: Use `values(other_thing.keyed)[*].id["eu"]` (for each element)

data "other_thing" "site" { for_each = var.sites }
resource "terraform_data" "this" {
  for_each = var.sites
  input    = data.other_thing.site[*].id[each.key]
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `data.other_thing.site` uses `for_each`, so it's a map, not a list
#> unsafe: Use `data.other_thing.site[each.key].id`
#> guess: Use `values(data.other_thing.site)[*].id[each.key]` (for each element)
}

### Only the `for_each` of an `import` needs a tuple
import {
  to = terraform_data.single
  id = join(",", terraform_data.site[*].id)
#>               ^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.site` uses `for_each`, so it's a map, not a list
#> unsafe: Use `values(terraform_data.site)[*].id`
#> update: Use `[for o in terraform_data.site : o.id]`
}

### A map that lacks its key
locals { a = upper(var.sites.name) }
#>                 ^^^^^^^^^^^^^^ error type-mismatch: `var.sites` is a map, so it needs a key before `name`

locals {
  pools = { a = { size = 1 }, b = { size = 2 } }
  a     = local.pools.size
#>        ^^^^^^^^^^^^^^^^ error unknown-attribute: `local.pools` is a map, so it needs a key before `size`
#> manual: Use `{ for k, o in local.pools : k => o.size }` (keeps the keys)
#> manual: Use `values(local.pools)[*].size`
}

### No key is missing
variable "vm" { type = object({ disk = object({ size = number }) }) }
locals { a = var.vm.size }
#>           ^^^^^^^^^^^ error unknown-attribute: `var.vm` has no `size`

locals {
  pools = { a = { size = 1 }, b = { name = "b" } }
  a     = local.pools.size
#>        ^^^^^^^^^^^^^^^^ error unknown-attribute: `local.pools` has no `size`
}

locals {
  pools = { size = { size = 1 } }
  a     = upper(local.pools.size)
#>              ^^^^^^^^^^^^^^^^ error type-mismatch: `upper` takes a string, not an object
}

### A later star doesn't hide the missing key
locals { a = upper(var.sites.ips[*]) }
#>                 ^^^^^^^^^^^^^^^^ error type-mismatch: `var.sites` is a map, so it needs a key before `ips`

### A `dynamic` block takes any collection
resource "aws_instance" "this" {
  dynamic "ebs_block_device" {
    for_each = terraform_data.site[*].id
#>             ^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.site` uses `for_each`, so it's a map, not a list
#> update: Use `{ for k, o in terraform_data.site : k => o.id }` (keeps the keys)
    iterator = disk
    content { device_name = disk.key }
  }
}

### `element` picks an instance, unless its index is 0
locals { a = element(terraform_data.sorted[*], 1) }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.sorted` is a map, so `[*]` wraps it in a one-element list
#> update: Use `values(terraform_data.sorted)` (sorted by key)
#> update: Use `[for o in terraform_data.sorted : o]` (sorted by key)

### An index takes the map out of the list again
locals { a = (terraform_data.sorted[*])[0]["eu"].id }
#>            ^^^^^^^^^^^^^^^^^^^^^^^^ information map-splat: `terraform_data.sorted` is a map, so `[*]` wraps it in a one-element list

### The idiom is a mistake if the content fails because of it
resource "other_thing" "this" {
  dynamic "tag" {
    for_each = concat(var.tags[*], [])
    content { name = upper(tag.value) }
#>                         ^^^^^^^^^ error map-splat: `var.tags` is a map, so `[*]` wraps it in a one-element list
#> manual: Use `values(var.tags)` in `for_each`
#> manual: Use `[for o in var.tags : o]` in `for_each`
  }
}

### A map inside another splat
variable "pools" { type = list(object({ disks = map(object({ size = number })) })) }
locals { a = var.pools[*].disks[*].size }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `var.pools[*].disks` is a map, not a list
#> update: Use `[for o in var.pools : [for p in o.disks : p.size]]`

### The last index may be a key of the map or of the attribute
module "remote" {
  source   = "example/remote/any"
  for_each = var.sites
}
locals { a = module.remote[*].zones[var.name] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `module.remote` uses `for_each`, so it's a map, not a list
#> manual: Use `module.remote[var.name].zones`
#> guess: Use `values(module.remote)[*].zones[var.name]` (for each element)

resource "aws_instance" "site" { for_each = var.sites }
output "a" { value = aws_instance.site[*].tags["Name"] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `aws_instance.site` uses `for_each`, so it's a map, not a list
#> unsafe: Use `values(aws_instance.site)[*].tags["Name"]`
#> update: Use `[for o in aws_instance.site : o.tags["Name"]]`
#> manual: Use `{ for k, o in aws_instance.site : k => o.tags["Name"] }` (keeps the keys)

### The block's own instance may be meant
resource "aws_instance" "this" {
  for_each        = var.sites
  security_groups = [terraform_data.site[*].id]
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.site` uses `for_each`, so it's a map, not a list
#> manual: Use `values(terraform_data.site)[*].id` without the brackets
#> manual: Use `terraform_data.site[each.key].id`
}

### The readers of a wrong splat have no findings
locals {
  ids = terraform_data.sorted[*].id
#>      ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.sorted` uses `for_each`, so it's a map, not a list
#> unsafe: Use `values(terraform_data.sorted)[*].id`
#> update: Use `[for o in terraform_data.sorted : o.id]`
  a   = [for id in local.ids : id == "a"]
  b   = join(",", local.ids)
}

### An optional block reads the whole map as one of its elements
resource "other_thing" "this" {
  dynamic "site" {
    for_each = var.on ? var.sites[*] : []
#>                      ^^^^^^^^^^^^ warning map-splat: `var.sites` is a map, so `[*]` wraps it in a one-element list
#> unsafe: Use `values(var.sites)`
#> update: Use `[for o in var.sites : o]`
    content { name = upper(site.value.name) }
  }
}

### An untyped `merge` is judged by its value
variable "extra" { default = {} }
locals { a = merge({ a = { cidr = "a" }, b = { cidr = "b" } }, var.extra)[*].cidr }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `merge(…)` is a map, not a list
#> manual: Use `values(merge({ a = { cidr = "a" }, b = { cidr = "b" } }, var.extra))[*].cidr`
#> manual: Use `[for o in merge({ a = { cidr = "a" }, b = { cidr = "b" } }, var.extra) : o.cidr]`
#> manual: Use `{ for k, o in … : k => o.cidr }` (keeps the keys)

variable "subnets" {}
variable "extra" { default = {} }
locals { a = merge(var.subnets, var.extra)[*].cidr }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: With terraform.tfvars, `merge(var.subnets, var.extra)` is an object, not a list
#> manual: Use `values(merge(var.subnets, var.extra))[*].cidr`
#> manual: Use `[for o in merge(var.subnets, var.extra) : o.cidr]`
#> manual: Use `{ for k, o in merge(var.subnets, var.extra) : k => o.cidr }` (keeps the keys)
#- terraform.tfvars
subnets = { web = { cidr = "10.0.1.0/24" } }

variable "defaults" { default = { cidr = "10.0.1.0/24" } }
variable "extra" { default = {} }
locals { a = merge(var.defaults, var.extra)[*].cidr }

### One part of a `merge` shows that it's a map
locals { a = merge(terraform_data.site, var.any)[*].id }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `merge(terraform_data.site, var.any)` is a map, not a list
#> manual: Use `values(merge(terraform_data.site, var.any))[*].id`
#> manual: Use `[for o in merge(terraform_data.site, var.any) : o.id]`
#> manual: Use `{ for k, o in merge(terraform_data.site, var.any) : k => o.id }` (keeps the keys)

locals { a = merge(var.any, var.any)[*] }

variable "subnets" { type = map(any) }
locals { a = merge(var.subnets, var.subnets)[*].cidr }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ information map-splat: `merge(var.subnets, var.subnets)` is a map, so this splat only reads its key `cidr`. To get all elements, use `values`
#> guess: Use `values(merge(var.subnets, var.subnets))[*].cidr` (all elements)

### Untyped members may have the key, so `--unsafe` needs a plan that the fix repairs
variable "subnets" { type = map(any) }
locals { a = var.subnets[*].cidr }
#>           ^^^^^^^^^^^^^^^^^^^ warning map-splat: `var.subnets` is a map, not a list
#> manual: Use `values(var.subnets)[*].cidr`
#> manual: Use `[for o in var.subnets : o.cidr]`
#> manual: Use `{ for k, o in var.subnets : k => o.cidr }` (keeps the keys)

variable "subnets" {
  type    = map(any)
  default = { a = { cidr = "10.0.1.0/24" } }
}
locals { a = var.subnets[*].cidr }
#>           ^^^^^^^^^^^^^^^^^^^ warning map-splat: `var.subnets` is a map, not a list
#> unsafe: Use `values(var.subnets)[*].cidr`
#> update: Use `[for o in var.subnets : o.cidr]`
#> update: Use `{ for k, o in var.subnets : k => o.cidr }` (keeps the keys)

### A `map(any)` that's null in tfvars may be one object elsewhere
variable "backup" { type = map(any) }
locals { a = var.backup[*].name }
#- terraform.tfvars
backup = null

### A loop over a bare splat reads a member's attribute
locals { a = [for site in var.sites[*] : site.ips] }
#>                        ^^^^^^^^^^^^ warning map-splat: `var.sites` is a map, so `[*]` wraps it in a one-element list
#> manual: Use `var.sites`

locals { a = [for site in { eu = { id = 1 } }.* : site.id] }
#>                        ^^^^^^^^^^^^^^^^^^^^^ error map-splat: `{ eu = { id = 1 } }` is a map, so `[*]` wraps it in a one-element list
#> manual: Use `{ eu = { id = 1 } }`

### A loop over one optional object is an idiom
variable "rule" { type = map(any) }
locals { a = [for rule in var.rule[*] : rule.port] }

locals { a = [for tags in var.tags[*] : tags.owner] }

locals { a = [for sites in var.sites[*] : sites.eu.ips] }

### No fix loses keys that are read
locals { a = { for k, v in terraform_data.site[*] : k => v.id } }
#>                         ^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.site` is a map, so `[*]` wraps it in a one-element list
#> manual: Use `terraform_data.site`

locals { ids = terraform_data.site[*].id }
#>             ^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.site` uses `for_each`, so it's a map, not a list
#> update: Use `{ for k, o in terraform_data.site : k => o.id }` (keeps the keys)
locals { a = [for name, id in local.ids : "${name}=${id}"] }

resource "other_thing" "this" {
  dynamic "site" {
    for_each = var.sites[*]
#>             ^^^^^^^^^^^^ warning map-splat: `var.sites` is a map, so `[*]` wraps it in a one-element list
#> manual: Use `var.sites`
    content { ips = { (site.key) = site.value.ips } }
  }
}

### A key that's used as a number is a position
locals { a = [for n, id in terraform_data.sorted[*].id : "${n + 1}. ${id}"] }
#>                         ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.sorted` uses `for_each`, so it's a map, not a list
#> unsafe: Use `values(terraform_data.sorted)[*].id` (sorted by key)
#> update: Use `[for o in terraform_data.sorted : o.id]` (sorted by key)

### The key of an instance directly after the splat works
locals { a = terraform_data.site[*]["eu"].id }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.site` uses `for_each`, so it's a map, not a list
#> manual: Use `[terraform_data.site["eu"].id]` (only waits for that instance)

resource "aws_instance" "this" { subnet_id = terraform_data.site[*]["eu"].id }
#>                                           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.site` uses `for_each`, so it's a map, not a list
#> manual: Use `terraform_data.site["eu"].id`

variable "keys" { default = ["eu"] }
resource "aws_vpc" "keyed" { for_each = toset(var.keys) }
locals { a = aws_vpc.keyed[*].eu.id }
#>           ^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `aws_vpc.keyed` uses `for_each`, so it's a map, not a list
#> manual: Use `[aws_vpc.keyed["eu"].id]` (only waits for that instance)

### A position after the splat
locals { a = var.sites.*.ips[0] }
#>           ^^^^^^^^^^^^^^^ warning map-splat: `var.sites` is a map, not a list
#> unsafe: Use `(values(var.sites)[*].ips)[0]` (sorted by key)
#> update: Use `[for o in var.sites : o.ips][0]` (sorted by key)
#> guess: Use `values(var.sites)[*].ips[0]` (for each element)

locals { a = terraform_data.named[*].id[0] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> manual: Use `(values(terraform_data.named)[*].id)[0]` (sorted by key)
#> manual: Use `[for o in terraform_data.named : o.id][0]` (sorted by key)

### An index after an untyped attribute is only a guess, unless the name is a plural
locals { a = other_thing.keyed[*].zone[0] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `other_thing.keyed` uses `for_each`, so it's a map, not a list
#> guess: Use `(values(other_thing.keyed)[*].zone)[0]` (sorted by key)
#> guess: Use `[for o in other_thing.keyed : o.zone][0]` (sorted by key)
#> guess: Use `values(other_thing.keyed)[*].zone[0]` (for each element)

locals { a = other_thing.keyed[*].zone["x"] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `other_thing.keyed` uses `for_each`, so it's a map, not a list
#> guess: Use `values(other_thing.keyed)[*].zone["x"]` (for each element)

locals { a = other_thing.keyed[*].zones[0] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `other_thing.keyed` uses `for_each`, so it's a map, not a list
#> manual: Use `values(other_thing.keyed)[*].zones[0]`
#> update: Use `[for o in other_thing.keyed : o.zones[0]]`
#> manual: Use `{ for k, o in other_thing.keyed : k => o.zones[0] }` (keeps the keys)

### A misplaced parenthesis
locals { a = values(terraform_data.site[*].id) }
#>                  ^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.site` uses `for_each`, so it's a map, not a list
#> manual: Use `values(terraform_data.site)[*].id` for the whole call

### An untyped variable whose default is an empty map
variable "users" { default = {} }
locals {
  a = var.users[*].mail
#>    ^^^^^^^^^^^^^^^^^ warning map-splat: With its default, `var.users` is an object, not a list
#> manual: Use `values(var.users)[*].mail`
#> manual: Use `[for o in var.users : o.mail]`
#> manual: Use `{ for k, o in var.users : k => o.mail }` (keeps the keys)
  b = var.users[*]
  c = try(var.users[*].mail, [])
  d = length(var.users) > 0 ? var.users[*].mail : []
}

### A `merge` with an unknown part may be one object
locals {
  a = merge({ limits = { cpu = 1 } }, var.any)[*].name
  b = merge(var.tags, var.any)[*].name
#>    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ information map-splat: `merge(var.tags, var.any)` is a map, so this splat only reads its key `name`. To get all elements, use `values`
#> guess: Use `values(merge(var.tags, var.any))[*].name` (all elements)
  c = merge(terraform_data.site, var.any)[*]["eu"].id
}

### A loop over the bare splat of a map that has a default
variable "users" {
  type    = map(object({ id = number }))
  default = { ann = { id = 1 } }
}
locals {
  a = [for user in var.users[*] : user.id]
#>                 ^^^^^^^^^^^^ warning map-splat: With its default, `var.users` is a map, so `[*]` wraps it in a one-element list
#> manual: Use `var.users`
}

module "users" {
  source = "./users"
  users  = { ann = { id = 1 } }
#>         ^^^^^^^^^^^^^^^^^^^^ warning map-splat: The module's `output.ids` fails: `var.users` is a map, so `[*]` wraps it in a one-element list
#> There, use `var.users`
}
#- users/main.tf
variable "users" { type = map(object({ id = number })) }
output "ids" { value = [for user in var.users[*] : user.id] }

### A bare splat of an untyped map
variable "labels" { default = { team = "shop" } }
resource "terraform_data" "this" { for_each = var.labels[*] }
#>                                            ^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `var.labels`
locals {
  a = keys(var.labels[*])
#>         ^^^^^^^^^^^^^ error map-splat: `var.labels` is a map, so `[*]` wraps it in a one-element list
#> manual: Use `var.labels`
  b = join(",", var.labels[*])
#>              ^^^^^^^^^^^^^ warning map-splat: With its default, `var.labels` is a map, so `[*]` wraps it in a one-element list
#> manual: Use `values(var.labels)`
#> manual: Use `[for o in var.labels : o]`
  c = [for labels in var.labels[*] : labels.team]
  d = [for labels in var.labels[*] : labels.taem]
#>                                   ^^^^^^^^^^^ warning unknown-attribute: With the default of `var.labels`, the elements have no `taem`
#> manual: Use `labels.team`
}

### An index after the bare legacy splat of an object
locals { a = { eu = { id = 1 } }.*[0].id }
#>           ^^^^^^^^^^^^^^^^^^^^^ error map-splat: `{ eu = { id = 1 } }` is a map, so `[*]` wraps it in a one-element list
#> manual: Use `values({ eu = { id = 1 } })[0].id` (sorted by key)
#> manual: Use `[for o in { eu = { id = 1 } } : o][0].id` (sorted by key)

locals { a = { eu = { id = 1 } }.*["id"] }
#>           ^^^^^^^^^^^^^^^^^^^^^ error map-splat: `{ eu = { id = 1 } }` is a map, so `[*]` wraps it in a one-element list
#> manual: Use `values({ eu = { id = 1 } })[*]["id"]` (for each element)

### Steps after a legacy splat keep the keys that are read
locals { a = [for key, owner in var.sites.*.tags["owner"] : "${key}=${owner}"] }
#>                              ^^^^^^^^^^^^^^^^ warning map-splat: `var.sites` is a map, not a list
#> manual: Use `{ for k, o in var.sites : k => o.tags["owner"] }` (keeps the keys)
#> manual: Use `var.sites["owner"].tags`

### A computed key after the star picks one member, unless it names an attribute
locals { a = [for key in keys(var.sites) : var.sites[*][key].tags] }
#>                                         ^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `var.sites` is a map, not a list
#> manual: Use `[var.sites[key].tags]`

locals { a = var.sites[*][lower("TAGS")] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `var.sites` is a map, not a list
#> unsafe: Use `values(var.sites)[*][lower("TAGS")]`
#> update: Use `[for o in var.sites : o[lower("TAGS")]]`
#> manual: Use `{ for k, o in var.sites : k => o[lower("TAGS")] }` (keeps the keys)

### A long name isn't cut
resource "terraform_data" "application_load_balancer_public_listener" { for_each = var.tags }
locals { a = keys(terraform_data.application_load_balancer_public_listener[*]) }
#>                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.application_load_balancer_public_listener` is a map, so `[*]` wraps it in a one-element list
#> manual: Use `terraform_data.application_load_balancer_public_listener`

### A typo after the bare legacy splat of one object
locals { a = { name = "web", zone = "eu" }.*[0].nmae }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `({ name = "web", zone = "eu" }[*])[0].nmae`
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error unknown-attribute: `{ name = "web", zone = "eu" }.*[0]` has no `nmae`
#> unsafe: Use `{ name = "web", zone = "eu" }.*[0].name`

### These still are maps
locals { a = merge(var.sites, { extra = var.sites["eu"] })[*].name }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `merge(…)` is a map, not a list
#> unsafe: Use `values(merge(var.sites, { extra = var.sites["eu"] }))[*].name`
#> update: Use `[for o in merge(var.sites, { extra = var.sites["eu"] }) : o.name]`
#> update: Use `{ for k, o in merge(var.sites, { extra = var.sites["eu"] }) : k => o.name }` (keeps the keys)

locals { a = { for key, site in var.any : key => site }[*].name }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `{ for … }` is an object, not a list
#> manual: Use `values({ for key, site in var.any : key => site })[*].name`
#> manual: Use `[for o in { for key, site in var.any : key => site } : o.name]`
#> manual: Use `{ for k, o in { for key, site in var.any : key => site } : k => o.name }` (keeps the keys)

resource "terraform_data" "this" {
  for_each = { eu = { db = { port = 1 } }, us = { web = { port = 2 } } }
  input    = each.value[*].port
#>           ^^^^^^^^^^^^^^^^^^ error map-splat: `each.value` is an object, not a list
#> manual: Use `values(each.value)[*].port`
#> manual: Use `[for o in each.value : o.port]`
#> manual: Use `{ for k, o in each.value : k => o.port }` (keeps the keys)
}

### After both blocks have gone from `count` to `for_each`
resource "terraform_data" "this" {
  for_each = toset(var.names)
  input    = element(terraform_data.named[*].id, count.index)
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> update: Use `terraform_data.named[each.key].id` for the whole call
#>                                               ^^^^^^^^^^^ error wrong-instance-key: `count.index` only exists in a block with `count`
#> update: Use `terraform_data.named[each.key].id` for the whole call
}

resource "terraform_data" "this" {
  for_each = terraform_data.site
  input    = terraform_data.site.*.id[count.index]
#>           ^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.site` uses `for_each`, so it's a map, not a list
#> update: Use `terraform_data.site[each.key].id`
#>                                    ^^^^^^^^^^^ error wrong-instance-key: `count.index` only exists in a block with `count`
#> update: Use `terraform_data.site[each.key].id` for the whole expression
}

resource "terraform_data" "this" {
  for_each = toset(var.names)
  input    = element(terraform_data.site[*].id, count.index)
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.site` uses `for_each`, so it's a map, not a list
#> manual: Use `values(terraform_data.site)[*].id` (sorted by key)
#> manual: Use `[for o in terraform_data.site : o.id]` (sorted by key)
#>                                              ^^^^^^^^^^^ error wrong-instance-key: `count.index` only exists in a block with `count`
#> update: Use `index(var.names, each.value)`
}

### A fix has to work in the module
module "child" {
  source = "./child"
#>         ^^^^^^^^^ warning type-mismatch: The module's `output.id` fails: `upper` takes a string, not a list
  ids    = terraform_data.site[*].id
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.site` uses `for_each`, so it's a map, not a list
#> unsafe: Use `values(terraform_data.site)[*].id`
#> update: Use `[for o in terraform_data.site : o.id]`
#> manual: Use `{ for k, o in terraform_data.site : k => o.id }` (keeps the keys)
}
#- child/main.tf
variable "ids" {}
output "id" { value = [var.ids, upper([])] }

module "child" {
  source = "./child"
  ids    = terraform_data.site[*].id
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.site` uses `for_each`, so it's a map, not a list
#> manual: Use `values(terraform_data.site)[*].id` (sorted by key)
#> manual: Use `[for o in terraform_data.site : o.id]` (sorted by key)
}
#- child/main.tf
variable "ids" { type = list(string) }
output "id" { value = var.ids[0] }

module "child" {
  source = "./child"
  ids    = terraform_data.site[*].id
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.site` uses `for_each`, so it's a map, not a list
#> manual: Use `values(terraform_data.site)[*].id` (sorted by key)
#> manual: Use `[for o in terraform_data.site : o.id]` (sorted by key)
}
#- child/main.tf
variable "ids" { type = list(string) }
output "id" { value = element(var.ids, 0) }

module "child" {
  source = "./child"
  count  = var.off ? 1 : 0
  id     = terraform_data.off[*].id
#>         ^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: `id` takes a string, not a list
#> unsafe: Use `terraform_data.off[0].id`
#> unsafe: Use `terraform_data.off[count.index].id`
#> unsafe: Use `one(terraform_data.off[*].id)`
}
#- child/main.tf
variable "id" { type = string }
output "id" { value = upper(var.id) }

### The module allows for a failure
module "child" {
  source = "./child"
  ids    = terraform_data.sorted[*].id
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.sorted` uses `for_each`, so it's a map, not a list
#> unsafe: Use `values(terraform_data.sorted)[*].id`
#> update: Use `[for o in terraform_data.sorted : o.id]`
}
#- child/main.tf
variable "ids" { type = list(string) }
output "id" { value = try(one(var.ids), "") }

### A wrong splat doesn't explain the argument next to it
locals {
  all = terraform_data.sorted[*]
#>      ^^^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.sorted` is a map, so `[*]` wraps it in a one-element list
#> unsafe: Use `values(terraform_data.sorted)`
#> update: Use `[for o in terraform_data.sorted : o]`
#> manual: Use `terraform_data.sorted`
  a   = concat(local.all, "a")
#>                        ^^^ error type-mismatch: `concat` takes lists, not a string
#> update: Use `["a"]`
}

### A fix has to work two calls deep
module "child" {
  source = "./child"
  v      = terraform_data.sorted[*].id
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.sorted` uses `for_each`, so it's a map, not a list
#> manual: Use `{ for k, o in terraform_data.sorted : k => o.id }` (keeps the keys)
}
#- child/main.tf
variable "v" {}
module "inner" {
  source = "./inner"
  v      = var.v
}
#- child/inner/main.tf
variable "v" {}
resource "terraform_data" "node" { for_each = var.v }

### A placeholder doesn't count against a fix
variable "v" {
  type    = map(object({ id = string }))
  default = {}
}
locals { a = element(var.v[*].id, 0) }
#>                   ^^^^^^^^^^^ warning map-splat: `var.v` is a map, not a list
#> unsafe: Use `values(var.v)[*].id` (sorted by key)
#> update: Use `[for o in var.v : o.id]` (sorted by key)

### A fix has to work in a call that may have no instances, and behind a condition
module "child" {
  source   = "./child"
  for_each = var.zones
  v        = terraform_data.off.id
#>           ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.off` uses `count`, so it needs an index
#> unsafe: Use `terraform_data.off[0].id` (may fail while off)
}
#- child/main.tf
variable "v" { type = string }
output "name" { value = "a-${var.v}" }

module "child" {
  source = "./child"
  on     = var.on
  v      = terraform_data.sorted[*].id
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.sorted` uses `for_each`, so it's a map, not a list
#> manual: Use `{ for k, o in terraform_data.sorted : k => o.id }` (keeps the keys)
}
#- child/main.tf
variable "on" {}
variable "v" {}
output "first" { value = var.on ? var.v["eu"] : "" }

### A null default has no key that the splat could read
variable "v" {
  type    = map(any)
  default = null
}
locals { a = var.v[*].name }
#>           ^^^^^^^^^^^^^ warning map-splat: `var.v` is a map, not a list
#> manual: Use `values(merge(var.v, {}))[*].name`
#> manual: Use `[for o in merge(var.v, {}) : o.name]`
#> manual: Use `{ for k, o in merge(var.v, {}) : k => o.name }` (keeps the keys)

### Nor does a map in tfvars that lacks the key
variable "v" { type = map(any) }
locals { a = var.v[*].name }
#>           ^^^^^^^^^^^^^ warning map-splat: `var.v` is a map, not a list
#> unsafe: Use `values(var.v)[*].name`
#> update: Use `[for o in var.v : o.name]`
#> update: Use `{ for k, o in var.v : k => o.name }` (keeps the keys)
#- terraform.tfvars
v = { eu = { name = "a" } }

### A loop reads a key of the default
variable "v" {
  type    = map(object({ name = string }))
  default = { name = { name = "a" } }
}
locals { a = [for o in var.v[*] : o.name] }

### The content of a `dynamic` block shows that the map isn't an optional value
resource "other_thing" "this" {
  dynamic "tag" {
    for_each = var.tags[*]
#>             ^^^^^^^^^^^ warning map-splat: `var.tags` is a map, so `[*]` wraps it in a one-element list
#> unsafe: Use `var.tags`
#> unsafe: Use `values(var.tags)`
#> update: Use `[for o in var.tags : o]`
    content { name = upper(tag.value) }
  }
}

### A module whose outputs are alike is still one object
module "net" { source = "./net" }
locals { a = keys(module.net[*]) }
#>                ^^^^^^^^^^^^^ hint single-value-splat: `module.net` is a single module
#>                ^^^^^^^^^^^^^ error type-mismatch: `keys` takes a map, not a list
#> manual: Use `module.net`
#> unsafe: Use `one(module.net[*])`
#- net/main.tf
output "a" { value = "a" }
output "b" { value = "b" }

### The keys and values of a map
variable "ips" {
  type    = map(string)
  default = { web = "10.0.0.1" }
}
locals {
  ports = { web = [80], db = [5432] }
  users = { ann = { id = 1 } }
  a     = var.ips[*].value
#>        ^^^^^^^^^^^^^^^^ warning map-splat: With its default, `var.ips` is a map, not a list
#> manual: Use `values(var.ips)`
  b     = local.ports.*.key
#>        ^^^^^^^^^^^^^^^^^ error map-splat: `local.ports` is an object, not a list
#> manual: Use `keys(local.ports)`
  c     = local.users[*].value
#>        ^^^^^^^^^^^^^^^^^^^^ error map-splat: `local.users` is an object, not a list
#> manual: Use `values(local.users)`
}

### A typo for an object's `Value`
locals {
  tag = { Key = "env", Value = "prod" }
  a   = one(local.tag[*].value)
#>          ^^^^^^^^^^^^^^^^^^ error unknown-attribute: `local.tag` has no `value`
#> unsafe: Use `local.tag[*].Value`
}

### `key` and `value` as ordinary names
locals {
  tag  = { key = "env", value = "prod" }
  tags = { env = local.tag }
  a    = one(local.tag[*].value)
  b    = local.tags[*].value
#>       ^^^^^^^^^^^^^^^^^^^ error map-splat: `local.tags` is an object, not a list
#> unsafe: Use `values(local.tags)[*].value`
#> update: Use `[for o in local.tags : o.value]`
#> update: Use `{ for k, o in local.tags : k => o.value }` (keeps the keys)
  c    = var.tags[*].value
#>       ^^^^^^^^^^^^^^^^^ information map-splat: `var.tags` is a map, so this splat only reads its key `value`. To get all elements, use `values`
#> guess: Use `values(var.tags)` (all elements)
  d    = var.null_object[*].value
#>       ^^^^^^^^^^^^^^^^^^^^^^^^ warning unknown-attribute: `var.null_object` has no `value`
  e    = one(terraform_data.single[*].value)
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error unknown-attribute: `terraform_data.single` has no `value`
}
