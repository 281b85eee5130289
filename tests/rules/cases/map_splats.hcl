### The map is taken out of the list again
locals { a = one(terraform_data.site[*])["eu"] }
#>               ^^^^^^^^^^^^^^^^^^^^^^ information map-splat: `terraform_data.site` is a map, so `[*]` wraps it in a one-element list

### A bare splat wraps the map by mistake
locals { a = [for all in terraform_data.site[*] : [for tags in [var.tags] : keys(tags)]] }
#>                       ^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.site` is a map, so `[*]` wraps it in a one-element list
#> update: Use `values(terraform_data.site)`
#> update: Use `[for o in terraform_data.site : o]`

locals { a = [[for all in terraform_data.site[*] : all.id], [for all in [var.tags] : keys(all)]] }
#>                        ^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.site` is a map, so `[*]` wraps it in a one-element list
#> update: Use `values(terraform_data.site)`
#> update: Use `[for o in terraform_data.site : o]`

resource "terraform_data" "this" { for_each = var.tags[*] }
#>                                            ^^^^^^^^^^^ warning map-splat: `var.tags` is a map, so `[*]` wraps it in a one-element list
#> unsafe: Use `var.tags`
#>                                            ^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings

locals { for_each = terraform_data.site[*] }
#>                  ^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.site` is a map, so `[*]` wraps it in a one-element list
#> unsafe: Use `values(terraform_data.site)`
#> update: Use `[for o in terraform_data.site : o]`

locals { a = length(var.tags.*[0]) }
#>                  ^^^^^^^^^^ warning map-splat: `var.tags` is a map, so `[*]` wraps it in a one-element list
#> update: Use `values(var.tags)[0]`
#> update: Use `[for o in var.tags : o][0]`

locals { a = [for name in var.names : var.tags[*]] }
#>                                    ^^^^^^^^^^^ warning map-splat: `var.tags` is a map, so `[*]` wraps it in a one-element list
#> update: Use `values(var.tags)`
#> update: Use `[for o in var.tags : o]`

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
#> unsafe: Use `var.sites["eu"].tags`

locals { a = other_thing.keyed[*].id["eu"] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `other_thing.keyed` uses `for_each`, so it's a map, not a list
#> unsafe: Use `other_thing.keyed["eu"].id`

data "other_thing" "site" { for_each = var.sites }
resource "terraform_data" "this" {
  for_each = var.sites
  input    = data.other_thing.site[*].id[each.key]
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `data.other_thing.site` uses `for_each`, so it's a map, not a list
#> unsafe: Use `data.other_thing.site[each.key].id`
}

### Only the `for_each` of an `import` needs a tuple
import {
  to = terraform_data.single
  id = join(",", terraform_data.site[*].id)
#>               ^^^^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.site` uses `for_each`, so it's a map, not a list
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

locals { a = upper(var.sites.ips[*]) }
#>                 ^^^^^^^^^^^^^^^^ error type-mismatch: `upper` takes a string, not a list

### A `dynamic` block takes any collection
resource "aws_instance" "this" {
  dynamic "ebs_block_device" {
    for_each = terraform_data.site[*].id
#>             ^^^^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.site` uses `for_each`, so it's a map, not a list
#> unsafe: Use `values(terraform_data.site)[*].id`
#> update: Use `[for o in terraform_data.site : o.id]`
#> update: Use `{ for k, o in terraform_data.site : k => o.id }` (keeps the keys)
    iterator = disk
    content { device_name = disk.key }
  }
}

### `element` picks an instance, unless its index is 0
locals { a = element(terraform_data.sorted[*], 1) }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.sorted` is a map, so `[*]` wraps it in a one-element list
#> update: Use `values(terraform_data.sorted)`
#> update: Use `[for o in terraform_data.sorted : o]`

### An index takes the map out of the list again
locals { a = (terraform_data.sorted[*])[0]["eu"].id }
#>            ^^^^^^^^^^^^^^^^^^^^^^^^ information map-splat: `terraform_data.sorted` is a map, so `[*]` wraps it in a one-element list

### A mistake in the content says nothing against the idiom
resource "other_thing" "this" {
  dynamic "tag" {
    for_each = concat(var.tags[*], [])
    content { name = upper(tag.value) }
#>                         ^^^^^^^^^ error type-mismatch: `upper` takes a string, not a map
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
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `module.remote` uses `for_each`, so it's a map, not a list
#> manual: Use `module.remote[var.name].zones`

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
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.site` uses `for_each`, so it's a map, not a list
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
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: With the default of `var.extra`, `…a" }, b = { cidr = "b" } }, var.extra)` is an object, not a list
#> manual: Use `values(merge({ a = { cidr = "a" }, b = { cidr = "b" } }, var.extra))[*].cidr`
#> manual: Use `[for o in merge({ a = { cidr = "a" }, b = { cidr = "b" } }, var.extra) : o.cidr]`
#> manual: Use `{ for k, o in merge({ a = {…}, var.extra) : k => o.cidr }` (keeps the keys)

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

### Without a value, it may be a map or one object
locals { a = merge(terraform_data.site, var.any)[*].id }

locals { a = merge(var.any, var.any)[*] }

variable "subnets" { type = map(any) }
locals { a = merge(var.subnets, var.subnets)[*].cidr }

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
