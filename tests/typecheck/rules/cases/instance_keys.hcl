### The block's own element
resource "aws_instance" "this" {
  count = length(terraform_data.three[*].id)
  ami   = terraform_data.three.id
#>        ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> unsafe: Use `terraform_data.three[count.index].id`
#> guess: Use `terraform_data.three[0].id` (only the first)
}

resource "terraform_data" "solo" { count = length(["a"]) }
locals { a = [terraform_data.solo.id] }
#>            ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.solo` uses `count`, so it needs an index
#> unsafe: Use `terraform_data.solo[0].id`
#> update: Use `terraform_data.solo[*].id` without the brackets

resource "terraform_data" "this" {
  count = var.on ? 1 : 0
  input = [terraform_data.maybe.id]
#>         ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.maybe` uses `count`, so it needs an index
#> unsafe: Use `terraform_data.maybe[0].id`
#> unsafe: Use `terraform_data.maybe[count.index].id`
#> manual: Use `terraform_data.maybe[*].id` without the brackets
}

locals { a = [for key, site in var.sites : upper(terraform_data.site.id)] }
#>                                               ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
#> unsafe: Use `terraform_data.site[key].id`

resource "terraform_data" "copy" { for_each = { for key, site in var.sites : key => site } }
resource "aws_instance" "this" {
  for_each = var.sites
  ami      = terraform_data.copy.id
#>           ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.copy` uses `for_each`, so it needs a key
#> unsafe: Use `terraform_data.copy[each.key].id`
}

locals { a = [for host in var.hosts : "${var.name} of ${var.hosts.name}"] }
#>                                                      ^^^^^^^^^^^^^^ warning missing-splat: `var.hosts` is a list, so it has no `name`
#> unsafe: Use `host.name`
#> guess: Use `var.hosts[0].name` (only the first)
#> guess: Use `formatlist("%s of %s", var.name, var.hosts[*].name)` (one string for each)

resource "terraform_data" "port" { for_each = { http = 80 } }
resource "aws_instance" "this" {
  for_each = { http = 1, tls = 2 }
  ami      = terraform_data.port.id
#>           ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.port` uses `for_each`, so it needs a key
#> unsafe: Use `terraform_data.port["http"].id`
}

### The block or loop may not be in step with the collection
resource "aws_instance" "this" {
  count = length(keys(var.tags))
  ami   = terraform_data.three.id
#>        ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> manual: Use `terraform_data.three[count.index].id`
#> guess: Use `terraform_data.three[0].id` (only the first)
}

resource "aws_instance" "this" {
  count = length(var.hosts.*.nics[0])
#>               ^^^^^^^^^^^^^^^^^^^ warning legacy-splat-index: `[0]` applies to the whole list, not to each element
#> manual: Use `var.hosts[0].nics`
#> manual: Use `var.hosts[*].nics[0]` (for each element; may change instance keys)
  ami   = var.hosts.name
#>        ^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `name`
#> manual: Use `var.hosts[0].name`
}

resource "terraform_data" "some" { for_each = { for key, site in var.sites : key => site if var.on } }
resource "aws_instance" "this" {
  for_each = var.sites
  ami      = terraform_data.some.id
#>           ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.some` uses `for_each`, so it needs a key
#> manual: Use `terraform_data.some[each.key].id`
}

resource "terraform_data" "tag" { for_each = var.tags }
resource "aws_instance" "this" {
  for_each = { for key, value in var.tags : value => key }
  ami      = terraform_data.tag.id
#>           ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.tag` uses `for_each`, so it needs a key
#> guess: Use `terraform_data.tag[each.key].id` (if the keys match)
}

resource "aws_instance" "this" {
  for_each = var.sites
  ami      = terraform_data.site[0].id
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^ warning wrong-instance-key: `terraform_data.site` uses `for_each`, so it has no `[0]`
#> guess: Use `terraform_data.site[each.key].id` (the matching instance)
}

resource "aws_instance" "this" {
  for_each = terraform_data.sorted
  ami      = terraform_data.sorted["uk"].id
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.sorted` has no instance `["uk"]`
#> guess: Use `terraform_data.sorted[each.key].id` (the matching instance)
#> guess: Use `terraform_data.sorted["eu"].id` (only this instance)
#> guess: Use `terraform_data.sorted["us"].id` (only this instance)
}

resource "aws_instance" "this" {
  count = length(var.teams[0].users)
  ami   = var.teams[1].users
#>        ^^^^^^^^^^^^^^^^^^ error type-mismatch: `ami` takes a string, not a list
}

locals { a = [for name in var.names : upper(var.ports)] }
#>                                          ^^^^^^^^^ warning type-mismatch: `upper` takes a string, not a list
#> manual: Use `[for o in var.ports : upper(o)]` for the whole call

resource "aws_instance" "this" {
  for_each = var.sites
  ami      = terraform_data.three.id
#>           ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> guess: Use `terraform_data.three[0].id` (only the first)
}

### Whether a block has at most one instance
resource "terraform_data" "few" { count = var.on ? 1 : 2 }
resource "aws_instance" "this" { ami = terraform_data.few.id }
#>                                     ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.few` uses `count`, so it needs an index
#> guess: Use `terraform_data.few[0].id` (only the first)

variable "n" {
  validation {
    condition     = contains([0, 2], var.n)
    error_message = "0 or 2"
  }
}
resource "terraform_data" "few" { count = var.n }
resource "aws_instance" "this" { ami = terraform_data.few.id }
#>                                     ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.few` uses `count`, so it needs an index
#> guess: Use `terraform_data.few[0].id` (only the first)

variable "n" {
  validation {
    condition     = contains([0, var.size], var.n)
    error_message = "None or all"
  }
}
resource "terraform_data" "few" { count = var.n }
resource "aws_instance" "this" { ami = terraform_data.few.id }
#>                                     ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.few` uses `count`, so it needs an index
#> guess: Use `terraform_data.few[0].id` (only the first)

locals { a = "id-${terraform_data.maybe.id}" }
#>                 ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.maybe` uses `count`, so it needs an index
#> manual: Use `length(terraform_data.maybe) > 0 ? "id-${…[0].id}" : null` for the whole string (null while off)
#> manual: Use `terraform_data.maybe[0].id` (fails while off)

locals { a = "id-${terraform_data.maybe[*].id}" }
#>                 ^^^^^^^^^^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> unsafe: Use `terraform_data.maybe[0].id` (fails while off)
#> unsafe: Use `one(terraform_data.maybe[*].id)` (null while off)
#> manual: Use `join(", ", terraform_data.maybe[*].id)`
#> guess: Use `jsonencode(terraform_data.maybe[*].id)` (as JSON)
#> guess: Use `formatlist("id-%s", terraform_data.maybe[*].id)` (one string for each)

locals { a = try(upper(terraform_data.maybe[*].id), "") }
#>                     ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: `upper` takes a string, not a list (the fallback always wins)
#> update: Use `terraform_data.maybe[0].id`
#> update: Use `one(terraform_data.maybe[*].id)` (null while off)
#> manual: Use `[for o in terraform_data.maybe : upper(o.id)]` for the whole call (skips the fallback)

### All instances
locals { a = [terraform_data.site.id] }
#>            ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
#> update: Use `values(terraform_data.site)[*].id` without the brackets

locals { a = "ids: ${terraform_data.site.id}" }
#>                   ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
#> manual: Use `join(", ", values(terraform_data.site)[*].id)`
#> guess: Use `jsonencode(values(terraform_data.site)[*].id)` (as JSON)
#> guess: Use `formatlist("ids: %s", values(terraform_data.site)[*].id)` (one string for each)

locals { a = [for k in var.names : terraform_data.site.id] }
#>                                 ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
#> manual: Use `{ for p, o in terraform_data.site : p => o.id }` (keeps the keys)
#> manual: Use `values(terraform_data.site)[*].id`

locals { a = terraform_data.named.*[0] }
#>           ^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.named` is a map, so `[*]` wraps it in a one-element list
#> manual: Use `values(terraform_data.named)[0]` (sorted by key)
#> manual: Use `[for o in terraform_data.named : o][0]` (sorted by key)

### A block with `enabled`
locals { a = terraform_data.enabled[0] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.enabled` is a single resource, so it takes no index
#> update: Use `one(terraform_data.enabled[*])` (null while off)
#> unsafe: Use `terraform_data.enabled` (null while off)

locals { a = var.on ? terraform_data.enabled[0].id : null }
#>                    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.enabled` is a single resource, so it takes no index
#> unsafe: Use `terraform_data.enabled.id`

resource "terraform_data" "this" { for_each = terraform_data.enabled }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^ warning missing-splat: `terraform_data.enabled` uses `enabled`, so it's one object or null, not a list

resource "terraform_data" "lit" {
  lifecycle { enabled = true }
}
locals { a = terraform_data.lit[*].id }

### The engine only checks direct references in code that isn't evaluated
locals {
  all = terraform_data.three
  a   = false ? local.all.id : ""
}

### Only the body of a loop sees its names
locals { a = [for terraform_data in var.any : terraform_data.three.id] }

resource "aws_instance" "this" {
  dynamic "ebs_block_device" {
    for_each = var.names
    iterator = disk
    content { device_name = terraform_data.three.id }
#>                          ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> guess: Use `terraform_data.three[0].id` (only the first)
  }
}

locals { a = [for terraform_data in terraform_data.three.id : terraform_data] }
#>                                  ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> unsafe: Use `terraform_data.three[*].id`

### A number that's a position
resource "terraform_data" "this" {
  count = 2
  input = terraform_data.site[count.index].id
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
#> manual: Use `values(terraform_data.site)[count.index].id` (sorted by key)
}

locals {
  first = 0
  a     = terraform_data.named[local.first].id
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning wrong-instance-key: `terraform_data.named` uses `for_each`, so it needs a key
#> update: Use `terraform_data.named[var.names[local.first]].id`
}

locals { a = [for i, name in var.names : terraform_data.named[i].id] }
#>                                       ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning wrong-instance-key: `terraform_data.named` uses `for_each`, so it needs a key
#> unsafe: Use `terraform_data.named[name].id`
#> update: Use `terraform_data.named[var.names[i]].id`

resource "terraform_data" "port" { for_each = { 80 = "a" } }
locals { a = terraform_data.port[0].id }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.port` uses `for_each`, so it has no `[0]`
#> unsafe: Use `terraform_data.port["80"].id`

resource "terraform_data" "host" { for_each = { for host in var.hosts : substr(host.name, 0, 3) => host } }
locals { a = terraform_data.host[0].id }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^ warning wrong-instance-key: `terraform_data.host` uses `for_each`, so it has no `[0]`

resource "terraform_data" "host" { for_each = toset([for host in var.hosts : host.name]) }
locals { a = terraform_data.host[0].id }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^ warning wrong-instance-key: `terraform_data.host` uses `for_each`, so it has no `[0]`
#> update: Use `terraform_data.host[[for host in var.hosts : host.name][0]].id`

variable "regions" { default = ["eu"] }
resource "terraform_data" "region" { for_each = { for region in var.regions : region => 1 } }
resource "terraform_data" "this" {
  count = var.size
  input = terraform_data.region[count.index].id
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning wrong-instance-key: `terraform_data.region` uses `for_each`, so it needs a key
#> update: Use `terraform_data.region[var.regions[count.index]].id`
}

### A number that may be a key
resource "terraform_data" "port" { for_each = jsondecode(file("${path.module}/ports.json")) }
locals { a = terraform_data.port[0].id }

resource "terraform_data" "host" { for_each = { for host in var.hosts : format("%d", host.port) => host } }
locals { a = terraform_data.host[0].id }

resource "terraform_data" "host" { for_each = { for host in var.any : host.floor => host } }
locals { a = terraform_data.host[0].id }

resource "terraform_data" "floor" { for_each = var.on ? { 0 = "a" } : {} }
locals { a = terraform_data.floor[0].id }

resource "terraform_data" "floor" { for_each = var.on ? { "0" = "a" } : {} }
locals { a = terraform_data.floor[0].id }

locals { a = [for i, name in var.names : terraform_data.site[i].id] }

locals { a = [for port in distinct(var.ports) : terraform_data.named[port].id] }

locals { a = terraform_data.named[abs(var.size)].id }

variable "open" { default = {} }
resource "terraform_data" "port" { for_each = var.open }
locals { a = terraform_data.port[443].id }

locals { a = [terraform_data.named[443].id, ["a"][1]] }
#>                                          ^^^^^^^^ error type-mismatch: `["a"]` has no `[1]`

locals { a = terraform_data.port[0].id }
#- ports.tf.json
{ "resource": { "terraform_data": { "port": { "for_each": "${var.tags}" } } } }

variable "hostnames" { default = { "*" = 1 } }
resource "terraform_data" "record" { for_each = var.hostnames }
locals { a = terraform_data.record["*"].id }

### `count.index` or `each` is left over
locals { a = each.value }
#>           ^^^^^^^^^^ error wrong-instance-key: `each.value` only exists in a block with `for_each`

locals { a = [for name in var.names : each.key] }
#>                                    ^^^^^^^^ error wrong-instance-key: `each.key` only exists in a block with `for_each`

locals { a = [for name in var.names : "${name}-${each.value}"] }
#>                                               ^^^^^^^^^^ error wrong-instance-key: `each.value` only exists in a block with `for_each`

resource "terraform_data" "this" {
  for_each = var.sites
  input    = count.index
#>           ^^^^^^^^^^^ error wrong-instance-key: `count.index` only exists in a block with `count`
}

resource "terraform_data" "this" {
  for_each = { for host in var.hosts : host.name => host.port }
  input    = var.hosts[count.index].name
#>                     ^^^^^^^^^^^ error wrong-instance-key: `count.index` only exists in a block with `count`
#> update: Use `each.key` for the whole expression
}

resource "terraform_data" "this" {
  for_each = { for host in var.hosts : host.name => host if host.port > 0 }
  input    = count.index
#>           ^^^^^^^^^^^ error wrong-instance-key: `count.index` only exists in a block with `count`
}

resource "terraform_data" "this" {
  for_each = { for port in var.ports : port => "open" }
  input    = var.ports[count.index]
#>                     ^^^^^^^^^^^ error wrong-instance-key: `count.index` only exists in a block with `count`
#> update: Use `tonumber(each.key)` for the whole expression
}

### A string isn't a position
resource "terraform_data" "region" { for_each = toset(concat(["eu"], ["us"])) }
locals { a = terraform_data.region["1"].id }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.region` has no instance `["1"]`
#> guess: Use `terraform_data.region["eu"].id` (only this instance)
#> guess: Use `terraform_data.region["us"].id` (only this instance)

### The other block has some of the keys, and a condition picks them
variable "nets" { default = { a = { public = true }, b = { public = false } } }
resource "terraform_data" "public" { for_each = { for k, v in var.nets : k => v if v.public } }
resource "terraform_data" "this" {
  for_each = var.nets
  input    = each.value.public ? terraform_data.public.id : null
#>                               ^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.public` uses `for_each`, so it needs a key
#> manual: Use `terraform_data.public[each.key].id`
#> manual: Use `{ for k, o in terraform_data.public : k => o.id }` (keeps the keys)
#> manual: Use `values(terraform_data.public)[*].id`
}

### Both `for_each` arguments come from the same map
resource "terraform_data" "this" {
  for_each = var.on ? var.sites : {}
  input    = upper(terraform_data.site.id)
#>                 ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
#> unsafe: Use `terraform_data.site[each.key].id`
}

### The other block may lack the key
resource "terraform_data" "some" { for_each = var.on ? var.sites : {} }
resource "terraform_data" "this" {
  for_each = var.sites
  input    = upper(terraform_data.some.id)
#>                 ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.some` uses `for_each`, so it needs a key
#> manual: Use `terraform_data.some[each.key].id`
}

resource "terraform_data" "tag" { for_each = var.tags }
resource "terraform_data" "this" {
  for_each = toset(values(var.tags))
  input    = upper(terraform_data.tag.id)
#>                 ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.tag` uses `for_each`, so it needs a key
#> guess: Use `terraform_data.tag[each.key].id` (if the keys match)
}

### Both `count` arguments are the same, whatever their spelling
locals { size = var.size }
resource "terraform_data" "more" { count = var.size + 1 }
resource "terraform_data" "this" {
  count = (local.size) + 1
  input = upper(terraform_data.more.id)
#>              ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.more` uses `count`, so it needs an index
#> unsafe: Use `terraform_data.more[count.index].id`
#> guess: Use `terraform_data.more[0].id` (only the first)
}

### The condition says that the instance exists
resource "terraform_data" "few" { count = var.name == "" || var.on ? 0 : 1 }
locals { a = var.name != "" && !var.on ? terraform_data.few.id : null }
#>                                       ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.few` uses `count`, so it needs an index
#> unsafe: Use `terraform_data.few[0].id`
#> unsafe: Use `terraform_data.few[*].id` (a list)

### Terraform 0.11 took a bool as `count`
variable "create" { default = true }
resource "terraform_data" "few" { count = "${var.create}" }
#>                                           ^^^^^^^^^^ warning type-mismatch: With the default of `var.create`, `count` takes a number, not a bool
locals { a = "id-${terraform_data.few.id}" }
#>                 ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.few` uses `count`, so it needs an index
#> manual: Use `length(terraform_data.few) > 0 ? "id-${…[0].id}" : null` for the whole string (null while off)
#> manual: Use `terraform_data.few[0].id` (fails while off)

### Only `join("", …)` of a switch is the old idiom for one instance
locals { a = coalesce("", terraform_data.maybe.id) }
#>                        ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.maybe` uses `count`, so it needs an index
#> unsafe: Use `one(terraform_data.maybe[*].id)` (null while off)
#> manual: Use `terraform_data.maybe[0].id` (fails while off)

resource "terraform_data" "this" {
  count = 2
  input = join("", aws_instance.web.security_groups)
#>                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `aws_instance.web` uses `count`, so it needs an index
#> unsafe: Use `aws_instance.web[count.index].security_groups`
#> guess: Use `aws_instance.web[0].security_groups` (only the first)
}

### A string in brackets reads a module's output
module "remote" { source = "example/remote/any" }
locals { a = module.remote["id"] }

### Keys that are made of numbers
resource "terraform_data" "port" { for_each = toset([for port in var.ports : tostring(port)]) }
locals { a = terraform_data.port[0].id }

### Keys that aren't
resource "terraform_data" "tag" {
  for_each = merge(var.tags, { env = "dev" })
  input    = var.size + 1
}
locals { a = terraform_data.tag[0].id }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^ warning wrong-instance-key: `terraform_data.tag` uses `for_each`, so it has no `[0]`

### `can` has to stay false for a disabled block
locals { a = can(terraform_data.enabled[0]) }
#>               ^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.enabled` is a single resource, so it takes no index
#> update: Use `(terraform_data.enabled[*])[0]`

### `count.index` is the position in the list of the keys
resource "terraform_data" "this" {
  for_each = toset(var.names)
  input    = var.ports[count.index]
#>                     ^^^^^^^^^^^ error wrong-instance-key: `count.index` only exists in a block with `count`
#> update: Use `index(var.names, each.value)`
}

resource "terraform_data" "this" {
  for_each = { for i, name in var.names : i => upper(name) }
  input    = var.names[count.index]
#>                     ^^^^^^^^^^^ error wrong-instance-key: `count.index` only exists in a block with `count`
#> update: Use `tonumber(each.key)`
}

### `count` can't read its own index
resource "terraform_data" "this" { count = count.index }
#>                                         ^^^^^^^^^^^ error wrong-instance-key: `count.index` can't be used in `count` itself

### A `dynamic` block has no `each.key`
resource "terraform_data" "some" { for_each = var.on ? var.sites : {} }
resource "other_thing" "this" {
  dynamic "site" {
    for_each = var.sites
    content { name = upper(terraform_data.some.id) }
#>                         ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.some` uses `for_each`, so it needs a key
  }
}

### The key of the `for_each` is neither the position nor the element
resource "terraform_data" "this" {
  for_each = { for i, name in var.names : name => 1 }
  input    = count.index
#>           ^^^^^^^^^^^ error wrong-instance-key: `count.index` only exists in a block with `count`
#> update: Use `index(var.names, each.key)`
}

### With a list in each instance, `join("", …)` may mean the block's own
resource "other_thing" "this" {
  count = 2
  name  = join("", other_thing.two.names)
#>                 ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `other_thing.two` uses `count`, so it needs an index
#> manual: Use `other_thing.two[count.index].names`
#> unsafe: Use `other_thing.two[*].names`
#> guess: Use `other_thing.two[0].names` (only the first)
}

### A loop in between doesn't hide the block's own keys
resource "terraform_data" "some" { for_each = var.on ? var.sites : {} }
resource "terraform_data" "this" {
  for_each = var.sites
  input    = [for name in var.names : upper(terraform_data.some.id)]
#>                                          ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.some` uses `for_each`, so it needs a key
#> manual: Use `terraform_data.some[each.key].id`
}

### Every spelling of `on ? x : {}` has some of the keys of `x`
resource "terraform_data" "this" {
  for_each = !var.on ? {} : var.sites
  input    = terraform_data.site.id
#>           ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
#> unsafe: Use `terraform_data.site[each.key].id`
#> manual: Use `{ for k, o in terraform_data.site : k => o.id }` (keeps the keys)
#> manual: Use `values(terraform_data.site)[*].id`
}

locals { none = tomap({}) }
resource "terraform_data" "this" {
  for_each = var.on ? var.sites : local.none
  input    = terraform_data.site.id
#>           ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
#> unsafe: Use `terraform_data.site[each.key].id`
#> manual: Use `{ for k, o in terraform_data.site : k => o.id }` (keeps the keys)
#> manual: Use `values(terraform_data.site)[*].id`
}

### A validation only makes a switch if it tests the variable itself
variable "even" {
  type = number
  validation {
    condition     = contains([0], var.even % 2)
    error_message = "Must be even."
  }
}
resource "terraform_data" "this" { count = var.even }
locals { a = upper(terraform_data.this[*].id) }
#>                 ^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `upper` takes a string, not a list
#> manual: Use `[for o in terraform_data.this : upper(o.id)]` for the whole call

### A name between the block and an attribute is meant as a key
locals { a = terraform_data.site.eu.id }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
#> update: Use `terraform_data.site["eu"].id`

locals { a = try(terraform_data.sorted.uk.input, "none") }
#>               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.sorted` uses `for_each`, so it needs a key
#> update: Use `terraform_data.sorted["uk"].input`

### An attribute of an attribute isn't
locals { a = terraform_data.site.input.id }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key

### A key that a loop computes
locals { a = [for name in ["a", "uk"] : terraform_data.sorted[name].id] }
#>                                      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `name` isn't a key of `terraform_data.sorted`

locals { a = [for position in [0, 3] : terraform_data.three[position].id] }
#>                                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` has no `[position]`

locals { a = terraform_data.sorted[var.names].id }
#>                                 ^^^^^^^^^ error type-mismatch: The index must be a string, not a list

### A computed key of a single resource may name an attribute, and `try` catches it if it doesn't
locals { a = [for field in ["id", "input"] : terraform_data.single[field]] }

variable "field" { default = "tags" }
resource "aws_vpc" "main" {}
locals { a = [aws_vpc.main[var.field].Owner, aws_vpc.main[var.name]] }

resource "other_thing" "main" {}
locals { a = [for key in var.names : [other_thing.main[key].name, other_thing.main[key]]] }
#>                                    ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning wrong-instance-key: `other_thing.main` is a single resource, so it takes no index
#> update: Use `other_thing.main.name`

resource "aws_vpc" "main" {}
locals { a = { for name in var.names : name => aws_vpc.main[name] } }
#>                                             ^^^^^^^^^^^^^^^^^^ warning wrong-instance-key: `aws_vpc.main` is a single resource, so it takes no index
#> update: Use `aws_vpc.main`

resource "aws_vpc" "main" {}
locals { a = [for name in ["tags", "web"] : aws_vpc.main[name].id] }
#>                                          ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `aws_vpc.main` is a single resource, so it takes no index
#> update: Use `aws_vpc.main.id`

locals { a = terraform_data.single[var.name].id }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.single` is a single resource, so it takes no index
#> update: Use `terraform_data.single.id`

locals { a = try(terraform_data.single[var.size].id, "none") }
#>               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning wrong-instance-key: `terraform_data.single` is a single resource, so it takes no index (the fallback always wins)
#> update: Use `terraform_data.single.id`

### The `count` attribute of Terraform 0.11
locals { a = terraform_data.maybe.count }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.maybe` uses `count`, so it needs an index
#> manual: Use `length(terraform_data.maybe)`

module "child" {
  source = "./child"
  count  = 1
}
locals { a = module.child.count }
#>           ^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `module.child` uses `count`, so it needs an index
#> update: Use `module.child[0].count` (may need a `moved` block)
#> update: Use `module.child[*].count` (a list; may need a `moved` block)
#- child/main.tf
output "count" { value = 3 }

### A block refers to itself
resource "terraform_data" "this" {
  count = 2
  input = terraform_data.this.id
#>        ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.this` uses `count`, so it needs an index
  provisioner "local-exec" { command = "echo ${terraform_data.this.id}" }
#>                                             ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.this` uses `count`, so it needs an index
#> manual: Use `self.id`
}

### A computed position gets no fixed key
resource "terraform_data" "net" { for_each = { a = 1, b = 2 } }
resource "terraform_data" "this" {
  count = 2
  input = terraform_data.net[count.index].id
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.net` uses `for_each`, so it needs a key
#> manual: Use `values(terraform_data.net)[count.index].id` (sorted by key)
}

### A comment after the block's name doesn't swallow the first index
output "a" {
  value = (
    terraform_data.three # web
#>  ^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> update: Use `terraform_data.three[*].id`
#> guess: Use `terraform_data.three[0].id` (only the first)
    .id
  )
}
