### A star that only wraps a single value is moved
output "a" { value = var.hosts.name[*] }
#>                   ^^^^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `name`
#> manual: Use `var.hosts[*].name`
#> guess: Use `var.hosts[0].name[*]` (only the first)

output "a" { value = var.hosts.name.* }
#>                   ^^^^^^^^^^^^^^^^ information legacy-splat: Legacy splat syntax
#> safe: Use `var.hosts.name[*]`
#>                   ^^^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `name`
#> manual: Use `var.hosts[*].name`
#> guess: Use `var.hosts[0].name[*]` (only the first)

output "a" { value = join(",", var.hosts.name[*]) }
#>                             ^^^^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `name`
#> manual: Use `var.hosts[*].name`
#> guess: Use `var.hosts[0].name[*]` (only the first)

output "a" { value = toset(var.hosts).name[*] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^ error missing-splat: `toset(var.hosts)` is a set, so it has no `name`
#> manual: Use `toset(var.hosts)[*].name`
#> manual: Use `one(toset(var.hosts)[*].name)`

output "a" { value = var.hosts[*].nics.ip[*] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^ error missing-splat: `nics` is a list, so it has no `ip`
#> manual: Use `var.hosts[*].nics[*].ip`
#> manual: Use `flatten(var.hosts[*].nics[*].ip)`
#> guess: Use `var.hosts[*].nics[0].ip[*]` (only the first)

output "a" { value = var.hosts.nics[*].ip[*] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `nics`
#> manual: Use `var.hosts[*].nics[*].ip`
#> guess: Use `var.hosts[0].nics[*].ip[*]` (only the first)

output "a" { value = values(var.sites).tags[*]["env"] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error missing-splat: `values(var.sites)` is a list, so it has no `tags`
#> manual: Use `values(var.sites)[*].tags["env"]`
#> manual: Use `values(var.sites)[*].tags[*]["env"]`
#> guess: Use `values(var.sites)[0].tags[*]["env"]` (only the first)

variable "vms" { type = list(object({ disk = object({ size = number }) })) }
output "a" { value = var.vms.disk[*].size }
#>                   ^^^^^^^^^^^^^^^^^^^^ error missing-splat: `var.vms` is a list, so it has no `disk`
#> manual: Use `var.vms[*].disk.size`
#> manual: Use `var.vms[*].disk[*].size`
#> guess: Use `var.vms[0].disk[*].size` (only the first)

variable "vms" { type = list(object({ name = optional(string) })) }
output "a" { value = var.vms.name[*] }
#>                   ^^^^^^^^^^^^^^^ error missing-splat: `var.vms` is a list, so it has no `name`
#> manual: Use `var.vms[*].name`
#> manual: Use `var.vms[*].name[*]`
#> guess: Use `var.vms[0].name[*]` (only the first)

### The moved star comes before the first nested block
output "a" { value = aws_instance.web[0].root_block_device.iops[*] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error missing-splat: `aws_instance.web[0].root_block_device` is a list, so it has no `iops`
#> manual: Use `aws_instance.web[0].root_block_device[*].iops`
#> update: Use `aws_instance.web[0].root_block_device[0].iops[*]`

output "a" { value = aws_instance.web[*].root_block_device.iops[*] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error missing-splat: `root_block_device` is a list, so it has no `iops`
#> manual: Use `aws_instance.web[*].root_block_device[*].iops`
#> manual: Use `flatten(aws_instance.web[*].root_block_device[*].iops)`
#> guess: Use `aws_instance.web[*].root_block_device[0].iops[*]` (only the first)

### The same goes for a block's instances
module "c" {
  source = "./c"
  count  = 2
}
output "a" { value = module.c.disk[*].size }
#>                   ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `module.c` uses `count`, so it needs an index
#> manual: Use `module.c[*].disk.size` (may need a `moved` block)
#> manual: Use `module.c[*].disk[*].size` (may need a `moved` block)
#> guess: Use `module.c[0].disk[*].size` (only the first; may need a `moved` block)
#- c/main.tf
output "disk" { value = { size = 1 } }

module "c" {
  source = "./c"
  count  = 2
}
output "a" { value = join(",", module.c.disk[*].size) }
#>                             ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `module.c` uses `count`, so it needs an index
#> manual: Use `module.c[*].disk.size` (may need a `moved` block)
#> guess: Use `module.c[0].disk[*].size` (only the first; may need a `moved` block)
#- c/main.tf
output "disk" { value = { size = 1 } }

output "a" { value = terraform_data.sorted.id[*] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.sorted` uses `for_each`, so it needs a key
#> manual: Use `values(terraform_data.sorted)[*].id`
#> manual: Use `{ for k, o in terraform_data.sorted : k => o.id }` (keeps the keys)
#> guess: Use `terraform_data.sorted["eu"].id[*]` (only this instance)
#> guess: Use `terraform_data.sorted["us"].id[*]` (only this instance)

output "a" { value = aws_instance.web.root_block_device[*].iops[*] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `aws_instance.web` uses `count`, so it needs an index
#> manual: Use `aws_instance.web[*].root_block_device[*].iops`
#> guess: Use `aws_instance.web[0].root_block_device[*].iops[*]` (only the first)

### A comment moves with its star
output "a" { value = var.hosts.name /* all */ [*] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `name`
#> manual: Use `var.hosts[*] /* all */ .name`
#> guess: Use `var.hosts[0].name /* all */ [*]` (only the first)

output "a" { value = (var.hosts.name # all
#>                    ^^^^^^^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `name`
#> manual: Use `var.hosts[*].name`
#> guess: Use `var.hosts[0].name[*]` (only the first)
[*]) }

### A star after a list stays
output "a" { value = flatten(var.hosts.nics[*].ip) }
#>                           ^^^^^^^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `nics`
#> manual: Use `var.hosts[*].nics[*].ip`
#> guess: Use `var.hosts[0].nics[*].ip` (only the first)

### A star that guards an optional object stays
variable "vms" { type = list(object({ disk = optional(object({ size = number })) })) }
output "a" { value = flatten(var.vms.disk[*].size) }
#>                           ^^^^^^^^^^^^^^^^^^^^ error missing-splat: `var.vms` is a list, so it has no `disk`
#> manual: Use `var.vms[*].disk[*].size`
#> manual: Use `var.vms[*].disk.size`
#> guess: Use `var.vms[0].disk[*].size` (only the first)

variable "vms" { type = list(object({ disk = optional(object({ size = number })) })) }
output "a" { value = flatten(var.vms.disk[*]) }
#>                           ^^^^^^^^^^^^^^^ error missing-splat: `var.vms` is a list, so it has no `disk`
#> manual: Use `var.vms[*].disk[*]`
#> manual: Use `var.vms[*].disk`
#> guess: Use `var.vms[0].disk[*]` (only the first)

variable "vms" { type = list(object({ disk = optional(object({ size = number })) })) }
output "a" { value = var.vms.disk[*].size[*] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^ error missing-splat: `var.vms` is a list, so it has no `disk`
#> manual: Use `var.vms[*].disk[*].size`
#> guess: Use `var.vms[0].disk[*].size[*]` (only the first)

module "c" {
  source = "./c"
  count  = 2
}
output "a" { value = flatten(module.c.disk[*].size) }
#>                           ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `module.c` uses `count`, so it needs an index
#> manual: Use `module.c[*].disk[*].size` (may need a `moved` block)
#> guess: Use `module.c[0].disk[*].size` (only the first; may need a `moved` block)
#- c/main.tf
variable "disk" {
  type    = object({ size = number })
  default = null
}
output "disk" { value = var.disk }

### After an unknown type, the author has to choose
variable "vms" { type = list(any) }
output "a" { value = flatten(var.vms.disk[*].size) }
#>                           ^^^^^^^^^^^^^^^^^^^^ error missing-splat: `var.vms` is a list, so it has no `disk`
#> manual: Use `var.vms[*].disk[*].size`
#> manual: Use `var.vms[*].disk.size`
#> guess: Use `var.vms[0].disk[*].size` (only the first)

output "a" { value = other_thing.two.disk[*].size }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `other_thing.two` uses `count`, so it needs an index
#> manual: Use `other_thing.two[*].disk[*].size`
#> manual: Use `other_thing.two[*].disk.size`
#> guess: Use `other_thing.two[0].disk[*].size` (only the first)

output "a" { value = other_thing.keyed.disk[*].size }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `other_thing.keyed` uses `for_each`, so it needs a key
#> manual: Use `{ for k, o in other_thing.keyed : k => o.disk[*].size }` (keeps the keys)
#> manual: Use `values(other_thing.keyed)[*].disk[*].size`
#> manual: Use `values(other_thing.keyed)[*].disk.size`
#> guess: Use `other_thing.keyed["eu"].disk[*].size` (only this instance)
#> guess: Use `other_thing.keyed["us"].disk[*].size` (only this instance)

### A legacy star before an index stays
variable "vms" { type = list(any) }
output "a" { value = var.vms.disk.*.size[0] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^ warning legacy-splat-index: `[0]` applies to the whole list, not to each element
#>                   ^^^^^^^^^^^^^^^^^^^^^^ error missing-splat: `var.vms` is a list, so it has no `disk`
#> guess: Use `var.vms[0].disk.*.size[0]` (only the first)

### An attribute of a map's objects doesn't become a key
variable "vms" { type = list(object({ disks = map(object({ size = number })) })) }
output "a" { value = var.vms.disks[*].size }
#>                   ^^^^^^^^^^^^^^^^^^^^^ error missing-splat: `var.vms` is a list, so it has no `disks`

### The reader's own element comes first
variable "vms" { type = list(object({ disk = optional(object({ size = number })) })) }
resource "terraform_data" "a" {
  count = length(var.vms)
  input = one(var.vms.disk[*].size)
#>            ^^^^^^^^^^^^^^^^^^^^ error missing-splat: `var.vms` is a list, so it has no `disk`
#> unsafe: Use `var.vms[count.index].disk[*].size`
#> manual: Use `var.vms[*].disk[*].size`
#> manual: Use `var.vms[*].disk.size`
#> guess: Use `var.vms[0].disk[*].size` (only the first)
}

variable "vms" { type = list(object({ disk = object({ size = number }) })) }
resource "terraform_data" "a" {
  count = length(var.vms)
  input = one(var.vms.disk[*].size)
#>            ^^^^^^^^^^^^^^^^^^^^ error missing-splat: `var.vms` is a list, so it has no `disk`
#> unsafe: Use `var.vms[count.index].disk[*].size`
#> manual: Use `var.vms[*].disk.size`
#> manual: Use `var.vms[*].disk[*].size`
#> guess: Use `var.vms[0].disk[*].size` (only the first)
}

module "c" {
  source = "./c"
  count  = var.size
}
resource "terraform_data" "a" {
  count = var.size
  input = module.c.disk[*].size
#>        ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `module.c` uses `count`, so it needs an index
#> update: Use `module.c[count.index].disk[*].size` (may need a `moved` block)
#> manual: Use `module.c[*].disk.size` (may need a `moved` block)
#> manual: Use `module.c[*].disk[*].size` (may need a `moved` block)
#> guess: Use `module.c[0].disk[*].size` (only the first; may need a `moved` block)
}
#- c/main.tf
output "disk" { value = { size = 1 } }

### With a last star, all elements may be meant as well
resource "terraform_data" "a" {
  count = length(var.hosts)
  input = join(",", var.hosts.name[*])
#>                  ^^^^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `name`
#> manual: Use `var.hosts[count.index].name[*]`
#> manual: Use `var.hosts[*].name`
#> guess: Use `var.hosts[0].name[*]` (only the first)
}

### In `flatten`, a last star may filter out nulls
locals { vms = [{ gpu = "a" }, { gpu = null }] }
output "a" { value = flatten(local.vms.gpu[*]) }
#>                           ^^^^^^^^^^^^^^^^ error missing-splat: `local.vms` is a list, so it has no `gpu`
#> manual: Use `local.vms[*].gpu[*]`
#> manual: Use `local.vms[*].gpu`
#> guess: Use `local.vms[0].gpu[*]` (only the first)

variable "vms" { type = list(any) }
output "a" { value = flatten(var.vms.gpu[*]) }
#>                           ^^^^^^^^^^^^^^ error missing-splat: `var.vms` is a list, so it has no `gpu`
#> manual: Use `var.vms[*].gpu`
#> manual: Use `var.vms[*].gpu[*]`
#> guess: Use `var.vms[0].gpu[*]` (only the first)

### A last star may turn a string or a set into a list
variable "vms" { default = [{ user = "a" }, { user = ["b", "c"] }] }
output "a" { value = concat(var.vms.user[*]...) }
#>                          ^^^^^^^^^^^^^^^ warning missing-splat: With its default, `var.vms` is a list, so it has no `user`
#> manual: Use `var.vms[*].user[*]`

resource "aws_instance" "keyed" { for_each = var.zones }
output "a" { value = aws_instance.keyed.security_groups[*] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ hint single-value-splat: `aws_instance.keyed.security_groups` is a single value
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `aws_instance.keyed` uses `for_each`, so it needs a key
#> manual: Use `{ for k, o in aws_instance.keyed : k => o.security_groups[*] }` (keeps the keys)
#> guess: Use `values(aws_instance.keyed)[*].security_groups` (all instances)

### In brackets, all instances may be meant as well as the reader's own
resource "terraform_data" "vm" {
  count = var.size
  input = { size = 1 }
}
resource "terraform_data" "a" {
  count = var.size
  input = flatten([terraform_data.vm.input[*].size])
#>                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.vm` uses `count`, so it needs an index
#> manual: Use `terraform_data.vm[count.index].input[*].size`
#> manual: Use `terraform_data.vm[*].input.size` without the brackets
#> manual: Use `terraform_data.vm[*].input.size`
#> manual: Use `terraform_data.vm[*].input[*].size` without the brackets
#> manual: Use `terraform_data.vm[*].input[*].size`
}
