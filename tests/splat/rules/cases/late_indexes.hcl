### An index after a string, number or bool is moved
resource "terraform_data" "a" {
  count = 2
  input = aws_instance.web.id[count.index]
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `aws_instance.web` uses `count`, so it needs an index
#> manual: Use `aws_instance.web[count.index].id`
}

resource "terraform_data" "a" {
  for_each = toset(["eu", "us"])
  input    = terraform_data.sorted.id[each.key]
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.sorted` uses `for_each`, so it needs a key
#> manual: Use `terraform_data.sorted[each.key].id`
}

resource "terraform_data" "a" {
  count = length(var.hosts)
  input = var.hosts.port[count.index]
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `port`
#> manual: Use `var.hosts[count.index].port`
}

resource "terraform_data" "a" {
  count = 6
  input = terraform_data.three.id[count.index % 3]
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> manual: Use `terraform_data.three[count.index % 3].id`
}

output "a" { value = terraform_data.three.id[0] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> manual: Use `terraform_data.three[0].id`

output "a" { value = terraform_data.three.id.0 }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> manual: Use `terraform_data.three[0].id`
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-index: Legacy index syntax
#> safe: Use `terraform_data.three.id[0]`

output "a" { value = terraform_data.sorted.id["eu"] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.sorted` uses `for_each`, so it needs a key
#> manual: Use `terraform_data.sorted["eu"].id`

output "a" { value = [for i in range(2) : var.hosts.name[i]] }
#>                                        ^^^^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `name`
#> manual: Use `var.hosts[i].name`

output "a" { value = values(var.sites).name[0] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^ error missing-splat: `values(var.sites)` is a list, so it has no `name`
#> manual: Use `values(var.sites)[0].name`

output "a" { value = aws_instance.web[0].root_block_device.iops[0] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error missing-splat: `aws_instance.web[0].root_block_device` is a list, so it has no `iops`
#> manual: Use `aws_instance.web[0].root_block_device[0].iops`

resource "terraform_data" "a" {
  count = length(var.hosts)
  input = var.hosts.nics[0].ip[count.index]
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `nics`
#> manual: Use `var.hosts[count.index].nics[0].ip`
}

output "a" { value = (var.hosts.name /* first */ [0]) }
#>                    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `name`
#> manual: Use `var.hosts /* first */ [0].name`

### A number after an object is moved, unless the object takes it
variable "vms" { type = list(object({ disk = object({ size = number }) })) }
output "a" { value = var.vms.disk[0].size }
#>                   ^^^^^^^^^^^^^^^^^^^^ error missing-splat: `var.vms` is a list, so it has no `disk`
#> manual: Use `var.vms[0].disk.size`

module "m" {
  source = "./m"
  count  = 2
}
output "a" { value = module.m.numbered[0] }
#>                   ^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `module.m` uses `count`, so it needs an index
#> update: Use `module.m[*].numbered[0]` (may need a `moved` block)
#> guess: Use `module.m[0].numbered[0]` (only the first; may need a `moved` block)
#- m/main.tf
output "numbered" { value = { for i, name in ["a", "b"] : i => name } }

module "m" {
  source   = "./m"
  for_each = var.zones
}
output "a" { value = module.m.disk["szie"] }
#>                   ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `module.m` uses `for_each`, so it needs a key
#- m/main.tf
output "disk" { value = { size = 1 } }

### An index isn't moved to where it fails
output "a" { value = terraform_data.three.id[3] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index

output "a" { value = terraform_data.sorted.id[0] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.sorted` uses `for_each`, so it needs a key

output "a" { value = toset(var.hosts).name[0] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^ error missing-splat: `toset(var.hosts)` is a set, so it has no `name`

### Either of two indexes may be the late one
output "a" { value = var.teams.users[0][1] }
#>                   ^^^^^^^^^^^^^^^^^^^^^ error missing-splat: `var.teams` is a list, so it has no `users`

### After an unknown type with a singular name, the reader's own key is moved
resource "terraform_data" "a" {
  count = 2
  input = other_thing.two.id[count.index]
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `other_thing.two` uses `count`, so it needs an index
#> manual: Use `other_thing.two[count.index].id`
#> manual: Use `other_thing.two[count.index].id[count.index]`
#> manual: Use `other_thing.two[*].id[count.index]`
#> guess: Use `other_thing.two[0].id[count.index]` (only the first)
}

resource "terraform_data" "a" {
  count = 2
  input = other_thing.two.id["${count.index}"]
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `other_thing.two` uses `count`, so it needs an index
#> manual: Use `other_thing.two["${count.index}"].id`
#> manual: Use `other_thing.two[count.index].id["${count.index}"]`
#> manual: Use `other_thing.two[*].id["${count.index}"]`
#> guess: Use `other_thing.two[0].id["${count.index}"]` (only the first)
}

resource "terraform_data" "a" {
  count = var.size
  input = other_thing.two.id[count.index]
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `other_thing.two` uses `count`, so it needs an index
#> manual: Use `other_thing.two[count.index].id`
#> manual: Use `other_thing.two[count.index].id[count.index]`
#> manual: Use `other_thing.two[*].id[count.index]`
#> guess: Use `other_thing.two[0].id[count.index]` (only the first)
}

resource "terraform_data" "a" {
  count = 2
  input = other_thing.two.nics[0].ip[count.index]
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `other_thing.two` uses `count`, so it needs an index
#> manual: Use `other_thing.two[count.index].nics[0].ip`
#> manual: Use `other_thing.two[count.index].nics[0].ip[count.index]`
#> manual: Use `other_thing.two[*].nics[0].ip[count.index]`
#> guess: Use `other_thing.two[0].nics[0].ip[count.index]` (only the first)
}

resource "terraform_data" "a" {
  for_each = toset(["eu", "us"])
  input    = other_thing.keyed.arn[each.key]
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `other_thing.keyed` uses `for_each`, so it needs a key
#> manual: Use `other_thing.keyed[each.key].arn`
#> manual: Use `other_thing.keyed[each.key].arn[each.key]`
#> manual: Use `{ for k, o in other_thing.keyed : k => o.arn[each.key] }` (keeps the keys)
#> manual: Use `values(other_thing.keyed)[*].arn[each.key]`
#> guess: Use `other_thing.keyed["eu"].arn[each.key]` (only this instance)
}

resource "terraform_data" "a" {
  for_each = toset(["eu", "us"])
  input    = other_thing.keyed.arn[each.value]
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `other_thing.keyed` uses `for_each`, so it needs a key
#> manual: Use `other_thing.keyed[each.value].arn`
#> manual: Use `other_thing.keyed[each.key].arn[each.value]`
#> manual: Use `{ for k, o in other_thing.keyed : k => o.arn[each.value] }` (keeps the keys)
#> manual: Use `values(other_thing.keyed)[*].arn[each.value]`
#> guess: Use `other_thing.keyed["eu"].arn[each.value]` (only this instance)
}

variable "vms" { type = list(any) }
output "a" { value = [for i, vm in var.vms : var.vms.name[i]] }
#>                                           ^^^^^^^^^^^^^^^ warning missing-splat: `var.vms` is a list, so it has no `name`
#> manual: Use `var.vms[i].name`
#> manual: Use `vm.name[i]`
#> manual: Use `var.vms[*].name[i]`
#> guess: Use `var.vms[0].name[i]` (only the first)

### After a collection, the reader's own key is moved, and the key twice comes second
resource "terraform_data" "a" {
  count = 2
  input = other_thing.two.ips[count.index]
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `other_thing.two` uses `count`, so it needs an index
#> manual: Use `other_thing.two[count.index].ips`
#> manual: Use `other_thing.two[count.index].ips[count.index]`
#> manual: Use `other_thing.two[*].ips[count.index]`
#> guess: Use `other_thing.two[0].ips[count.index]` (only the first)
}

resource "terraform_data" "a" {
  count = length(var.hosts)
  input = var.hosts.nics[count.index][*].ip
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `nics`
#> manual: Use `var.hosts[count.index].nics[*].ip`
#> manual: Use `var.hosts[count.index].nics[count.index][*].ip`
#> manual: Use `var.hosts[*].nics[count.index].ip`
#> manual: Use `var.hosts[*].nics[count.index][*].ip`
#> guess: Use `var.hosts[0].nics[count.index][*].ip` (only the first)
}

resource "terraform_data" "a" {
  count = length(var.teams)
  input = var.teams.users[count.index]
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error missing-splat: `var.teams` is a list, so it has no `users`
#> manual: Use `var.teams[count.index].users`
#> manual: Use `var.teams[count.index].users[count.index]`
#> manual: Use `var.teams[*].users[count.index]`
#> guess: Use `var.teams[0].users[count.index]` (only the first)
}

resource "terraform_data" "a" {
  for_each = toset(["eu", "us"])
  input    = other_thing.keyed.tags[each.key]
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `other_thing.keyed` uses `for_each`, so it needs a key
#> manual: Use `other_thing.keyed[each.key].tags`
#> manual: Use `other_thing.keyed[each.key].tags[each.key]`
#> manual: Use `{ for k, o in other_thing.keyed : k => o.tags[each.key] }` (keeps the keys)
#> manual: Use `values(other_thing.keyed)[*].tags[each.key]`
#> guess: Use `other_thing.keyed["eu"].tags[each.key]` (only this instance)
}

### The key of a switch has two readings, because the only instance may hold the list
module "m" {
  source = "./m"
  count  = var.on ? 1 : 0
}
resource "terraform_data" "a" {
  count = var.on ? 1 : 0
  input = module.m.subnets[count.index]
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `module.m` uses `count`, so it needs an index
#> manual: Use `module.m[0].subnets[count.index]` (may need a `moved` block)
#> manual: Use `module.m[count.index].subnets[count.index]` (may need a `moved` block)
#> manual: Use `module.m[count.index].subnets` (may need a `moved` block)
#> guess: Use `module.m[*].subnets[count.index]` (a list; may need a `moved` block)
}
#- m/main.tf
output "subnets" { value = ["a", "b"] }

### The reader's own key is only moved if that works
module "m" {
  source   = "./m"
  for_each = toset(["eu", "us"])
}
resource "terraform_data" "a" {
  for_each = toset(["eu", "us"])
  input    = module.m.by_name[each.key].id
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `module.m` uses `for_each`, so it needs a key
#> manual: Use `module.m[each.key].by_name[each.key].id`
#> manual: Use `{ for k, o in module.m : k => o.by_name[each.key].id }` (keeps the keys)
#> manual: Use `values(module.m)[*].by_name[each.key].id`
#> guess: Use `module.m["eu"].by_name[each.key].id` (only this instance)
#> guess: Use `module.m["us"].by_name[each.key].id` (only this instance)
}
#- m/main.tf
output "by_name" { value = { eu = { id = 1 }, us = { id = 2 } } }

### The name of a known list doesn't matter
module "m" {
  source = "./m"
  count  = 2
}
resource "terraform_data" "a" {
  count = 2
  input = module.m.subnet[count.index]
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `module.m` uses `count`, so it needs an index
#> manual: Use `module.m[count.index].subnet` (may need a `moved` block)
#> manual: Use `module.m[count.index].subnet[count.index]` (may need a `moved` block)
#> manual: Use `module.m[*].subnet[count.index]` (may need a `moved` block)
#> guess: Use `module.m[0].subnet[count.index]` (only the first; may need a `moved` block)
}
#- m/main.tf
output "subnet" { value = ["a", "b"] }

### A key that only may be the reader's own has two readings
resource "terraform_data" "a" {
  count = var.size
  input = other_thing.two.ips[count.index]
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `other_thing.two` uses `count`, so it needs an index
#> manual: Use `other_thing.two[count.index].ips[count.index]`
#> manual: Use `other_thing.two[*].ips[count.index]`
#> manual: Use `other_thing.two[count.index].ips`
#> guess: Use `other_thing.two[0].ips[count.index]` (only the first)
}

module "m" {
  source = "./m"
  count  = var.on ? 1 : 0
}
resource "terraform_data" "a" {
  count            = var.size
  triggers_replace = module.m[count.index].subnets
  input            = module.m.subnets[count.index]
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `module.m` uses `count`, so it needs an index
#> manual: Use `module.m[0].subnets[count.index]` (may fail while off; may need a `moved` block)
#> manual: Use `one(module.m[*].subnets[count.index])` (null while off; may need a `moved` block)
#> manual: Use `module.m[count.index].subnets[count.index]` (may fail while off; may need a `moved` block)
#> manual: Use `module.m[count.index].subnets` (may fail while off; may need a `moved` block)
#> guess: Use `module.m[*].subnets[count.index]` (a list; may need a `moved` block)
}
#- m/main.tf
output "subnets" { value = ["a", "b"] }

### The reader's own key is never written twice automatically
resource "aws_instance" "a" {
  count = length(var.teams)
  ami   = var.teams.users[count.index]
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error missing-splat: `var.teams` is a list, so it has no `users`
#> manual: Use `var.teams[count.index].users[count.index]`
#> guess: Use `var.teams[0].users[count.index]` (only the first)
}

resource "terraform_data" "a" {
  count = length(var.teams)
  input = upper(var.teams[*].users[count.index])
#>              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `upper` takes a string, not a list
#> manual: Use `var.teams[count.index].users[count.index]`
#> manual: Use `[for o in var.teams : upper(o.users[count.index])]` for the whole call
}

resource "terraform_data" "a" {
  for_each = var.sites
  input    = upper(var.sites[*].tags[each.key])
#>                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `var.sites` is a map, not a list
#> manual: Use `each.value.tags[each.key]`
}

resource "terraform_data" "a" {
  count = 2
  input = (other_thing.two.id)[count.index]
#>         ^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `other_thing.two` uses `count`, so it needs an index
#> manual: Use `other_thing.two[count.index].id`
#> unsafe: Use `other_thing.two[*].id`
#> guess: Use `other_thing.two[0].id` (only the first)
}

### An index before the list isn't late
resource "terraform_data" "a" {
  count            = length(var.hosts)
  triggers_replace = var.hosts[count.index].nics[count.index].ip
  input            = var.hosts[count.index].nics.ip
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error missing-splat: `var.hosts[count.index].nics` is a list, so it has no `ip`
#> manual: Use `var.hosts[count.index].nics[count.index].ip`
#> manual: Use `var.hosts[count.index].nics[*].ip`
#> guess: Use `var.hosts[count.index].nics[0].ip` (only the first)
}

### An index that counts the attribute stays
module "m" {
  source = "./m"
  count  = var.on ? 1 : 0
}
resource "terraform_data" "a" {
  count = length(module.m[0].subnets)
#>               ^^^^^^^^^^^^^^^^^^^ hint fails-when-off: Fails when `var.on` is false: `module.m` has no instances
  input = module.m.subnets[count.index]
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `module.m` uses `count`, so it needs an index
#> update: Use `module.m[0].subnets[count.index]` (may fail while off; may need a `moved` block)
#> manual: Use `one(module.m[*].subnets[count.index])` (null while off; may need a `moved` block)
#> guess: Use `module.m[*].subnets[count.index]` (a list; may need a `moved` block)
}
#- m/main.tf
output "subnets" { value = ["a", "b"] }

module "m" {
  source = "./m"
  count  = 1
}
resource "terraform_data" "a" {
  count = 2
  input = module.m.subnets[count.index]
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `module.m` uses `count`, so it needs an index
#> update: Use `module.m[0].subnets[count.index]` (may need a `moved` block)
#> guess: Use `module.m[*].subnets[count.index]` (a list; may need a `moved` block)
}
#- m/main.tf
output "subnets" { value = ["a", "b"] }

### A literal index after a collection stays
resource "terraform_data" "a" {
  count = length(var.teams)
  input = var.teams.users[0]
#>        ^^^^^^^^^^^^^^^^^^ error missing-splat: `var.teams` is a list, so it has no `users`
#> unsafe: Use `var.teams[count.index].users[0]`
#> manual: Use `var.teams[*].users[0]`
#> guess: Use `var.teams[0].users[0]` (only the first)
}

resource "terraform_data" "a" {
  count = 2
  input = other_thing.two.nics[0].ip
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `other_thing.two` uses `count`, so it needs an index
#> unsafe: Use `other_thing.two[count.index].nics[0].ip`
#> manual: Use `other_thing.two[*].nics[0].ip`
#> guess: Use `other_thing.two[0].nics[0].ip` (only the first)
}

module "m" {
  source = "./m"
  count  = 1
}
output "a" { value = module.m.subnets[0] }
#>                   ^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `module.m` uses `count`, so it needs an index
#> update: Use `module.m[0].subnets[0]` (may need a `moved` block)
#> update: Use `module.m[*].subnets[0]` (a list; may need a `moved` block)
#- m/main.tf
output "subnets" { value = ["a", "b"] }

resource "other_thing" "only" { for_each = toset(["eu"]) }
output "a" { value = other_thing.only.zone["eu"] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `other_thing.only` uses `for_each`, so it needs a key
#> unsafe: Use `other_thing.only["eu"].zone["eu"]`
#> update: Use `{ for k, o in other_thing.only : k => o.zone["eu"] }` (keeps the keys)
#> manual: Use `values(other_thing.only)[*].zone["eu"]`
#> guess: Use `other_thing.only["eu"].zone` (moves the index)

### After an unknown type, a last index is moved after `id`, and a number after a singular name
resource "terraform_data" "a" {
  count = 2
  input = other_thing.two.address[0]
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `other_thing.two` uses `count`, so it needs an index
#> manual: Use `other_thing.two[0].address`
#> unsafe: Use `other_thing.two[count.index].address[0]`
#> manual: Use `other_thing.two[*].address[0]`
#> guess: Use `other_thing.two[0].address[0]` (only the first)
}

output "a" { value = other_thing.keyed.id["eu"] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `other_thing.keyed` uses `for_each`, so it needs a key
#> manual: Use `other_thing.keyed["eu"].id`
#> update: Use `{ for k, o in other_thing.keyed : k => o.id["eu"] }` (keeps the keys)
#> manual: Use `values(other_thing.keyed)[*].id["eu"]`
#> guess: Use `other_thing.keyed["eu"].id["eu"]` (only this instance)
#> guess: Use `other_thing.keyed["us"].id["eu"]` (only this instance)

resource "other_thing" "maybe" { count = var.on ? 1 : 0 }
output "a" { value = var.on ? other_thing.maybe.id[0] : null }
#>                            ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `other_thing.maybe` uses `count`, so it needs an index
#> manual: Use `other_thing.maybe[0].id`
#> unsafe: Use `other_thing.maybe[0].id[0]`
#> manual: Use `other_thing.maybe[*].id[0]` (a list)

output "a" { value = other_thing.two.id[var.size] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `other_thing.two` uses `count`, so it needs an index
#> manual: Use `other_thing.two[var.size].id`
#> manual: Use `other_thing.two[*].id[var.size]`
#> guess: Use `other_thing.two[0].id[var.size]` (only the first)

### After an unknown type, moving any other index is only a guess
resource "other_thing" "shuffle" { count = 1 }
resource "terraform_data" "a" {
  count = 3
  input = other_thing.shuffle.result[count.index]
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `other_thing.shuffle` uses `count`, so it needs an index
#> unsafe: Use `other_thing.shuffle[0].result[count.index]`
#> guess: Use `other_thing.shuffle[*].result[count.index]` (a list)
}

resource "terraform_data" "a" {
  for_each = toset(["eu", "us"])
  input    = other_thing.keyed.data["token"]
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `other_thing.keyed` uses `for_each`, so it needs a key
#> unsafe: Use `other_thing.keyed[each.key].data["token"]`
#> manual: Use `{ for k, o in other_thing.keyed : k => o.data["token"] }` (keeps the keys)
#> manual: Use `values(other_thing.keyed)[*].data["token"]`
#> guess: Use `other_thing.keyed["eu"].data["token"]` (only this instance)
#> guess: Use `other_thing.keyed["us"].data["token"]` (only this instance)
}

resource "terraform_data" "a" {
  count = 2
  input = other_thing.two.ips[0]
#>        ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `other_thing.two` uses `count`, so it needs an index
#> unsafe: Use `other_thing.two[count.index].ips[0]`
#> manual: Use `other_thing.two[*].ips[0]`
#> guess: Use `other_thing.two[0].ips[0]` (only the first)
#> guess: Use `other_thing.two[0].ips` (moves the index)
}

### A number that a switch doesn't have stays
resource "other_thing" "maybe" { count = var.on ? 1 : 0 }
output "a" { value = var.on ? other_thing.maybe.zone[1] : null }
#>                            ^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `other_thing.maybe` uses `count`, so it needs an index
#> unsafe: Use `other_thing.maybe[0].zone[1]`
#> manual: Use `other_thing.maybe[*].zone[1]` (a list)
#> guess: Use `other_thing.maybe[1].zone` (moves the index)
