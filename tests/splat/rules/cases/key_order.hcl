### The list that the keys come from
resource "terraform_data" "copy" { for_each = terraform_data.named }
locals { a = element(terraform_data.copy[*].id, 0) }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.copy` uses `for_each`, so it's a map, not a list
#> update: Use `terraform_data.copy[element(var.names, 0)].id` for the whole call (keeps the order)
#> manual: Use `values(terraform_data.copy)[*].id` (sorted by key)
#> manual: Use `[for o in terraform_data.copy : o.id]` (sorted by key)

resource "terraform_data" "some" { for_each = var.on ? toset(var.names) : var.zones }
locals { a = element(terraform_data.some[*].id, 0) }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.some` uses `for_each`, so it's a map, not a list
#> manual: Use `values(terraform_data.some)[*].id` (sorted by key)
#> manual: Use `[for o in terraform_data.some : o.id]` (sorted by key)

resource "terraform_data" "some" { for_each = var.on ? var.zones : toset(var.names) }
locals { a = element(terraform_data.some[*].id, 0) }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.some` uses `for_each`, so it's a map, not a list
#> manual: Use `values(terraform_data.some)[*].id` (sorted by key)
#> manual: Use `[for o in terraform_data.some : o.id]` (sorted by key)

resource "terraform_data" "some" { for_each = toset(var.any) }
locals { a = element(terraform_data.some[*].id, 0) }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.some` uses `for_each`, so it's a map, not a list
#> manual: Use `values(terraform_data.some)[*].id` (sorted by key)
#> manual: Use `[for o in terraform_data.some : o.id]` (sorted by key)

resource "terraform_data" "some" { for_each = toset(var.zones) }
locals { a = element(terraform_data.some[*].id, 0) }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.some` uses `for_each`, so it's a map, not a list
#> manual: Use `values(terraform_data.some)[*].id` (sorted by key)
#> manual: Use `[for o in terraform_data.some : o.id]` (sorted by key)

resource "terraform_data" "host" {
  for_each = { for host in var.hosts : host.name => host }
  input    = var.tags
}
output "a" { value = [for host in var.names : terraform_data.host[*].input[host]] }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.host` uses `for_each`, so it's a map, not a list
#> manual: Use `values(terraform_data.host)[*].input[host]` (sorted by key)
#> manual: Use `[for o in terraform_data.host : o.input[host]]` (sorted by key)
#> manual: Use `{ for k, o in terraform_data.host : k => o.input[host] }` (keeps the keys)

### Code that relies on positions
output "a" { value = terraform_data.named.*.id[0] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> update: Use `terraform_data.named[var.names[0]].id` (keeps the order)
#> manual: Use `(values(terraform_data.named)[*].id)[0]` (sorted by key)
#> manual: Use `[for o in terraform_data.named : o.id][0]` (sorted by key)

locals { a = { for i, id in terraform_data.named[*].id : i => id } }
#>                          ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> update: Use `[for k in var.names : terraform_data.named[k].id]` (keeps the order)
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)
#> manual: Use `[for o in terraform_data.named : o.id]` (sorted by key)
#> update: Use `{ for k, o in terraform_data.named : k => o.id }` (keeps the keys)

locals { a = zipmap(reverse(var.names), terraform_data.named[*].id) }
#>                                      ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> update: Use `[for k in var.names : terraform_data.named[k].id]` (keeps the order)
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)
#> manual: Use `[for o in terraform_data.named : o.id]` (sorted by key)

resource "aws_instance" "this" { vpc_security_group_ids = slice(terraform_data.named[*].id, 0, 1) }
#>                                                              ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> update: Use `[for k in var.names : terraform_data.named[k].id]` (keeps the order)
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)
#> manual: Use `[for o in terraform_data.named : o.id]` (sorted by key)

locals { ids = terraform_data.named[*].id }
#>             ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> update: Use `[for k in var.names : terraform_data.named[k].id]` (keeps the order)
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)
#> manual: Use `[for o in terraform_data.named : o.id]` (sorted by key)
output "a" { value = [local.ids[0]] }

### Code that doesn't
resource "aws_instance" "this" { vpc_security_group_ids = terraform_data.named[*].id }
#>                                                        ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> unsafe: Use `values(terraform_data.named)[*].id`
#> update: Use `[for o in terraform_data.named : o.id]`

output "a" { value = formatlist("id-%s", terraform_data.named[*].id) }
#>                                       ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)
#> update: Use `[for k in var.names : terraform_data.named[k].id]` (keeps the order)
#> update: Use `[for o in terraform_data.named : o.id]` (sorted by key)

locals { a = element(concat(terraform_data.sorted[*].id, values(terraform_data.site)[*].id), 0) }
#>                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.sorted` uses `for_each`, so it's a map, not a list
#> unsafe: Use `values(terraform_data.sorted)[*].id` (sorted by key)
#> update: Use `[for o in terraform_data.sorted : o.id]` (sorted by key)

### The keys only exist if a switch is on
resource "terraform_data" "some" { for_each = var.on ? toset(var.names) : toset([]) }
locals { a = terraform_data.some[0].id }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^ warning wrong-instance-key: `terraform_data.some` uses `for_each`, so it has no `[0]`
#> update: Use `terraform_data.some[(var.on ? var.names : [])[0]].id`

resource "terraform_data" "some" { for_each = var.on ? toset([]) : toset(var.names) }
locals { a = terraform_data.some[0].id }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^ warning wrong-instance-key: `terraform_data.some` uses `for_each`, so it has no `[0]`
#> update: Use `terraform_data.some[(!(var.on) ? var.names : [])[0]].id`

### The keys come from a loop
resource "terraform_data" "host" { for_each = { for host in var.hosts : host.name => host } }
locals { a = element(terraform_data.host[*].id, 0) }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.host` uses `for_each`, so it's a map, not a list
#> update: Use `terraform_data.host[element(var.hosts, 0).name].id` for the whole call (keeps the order)
#> manual: Use `values(terraform_data.host)[*].id` (sorted by key)
#> manual: Use `[for o in terraform_data.host : o.id]` (sorted by key)

### The keys are written in the order of `values`, or not
resource "terraform_data" "pair" { for_each = { a = 1, b = 2 } }
locals { a = element(terraform_data.pair[*].id, 0) }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.pair` uses `for_each`, so it's a map, not a list
#> unsafe: Use `values(terraform_data.pair)[*].id` (sorted by key)
#> update: Use `[for o in terraform_data.pair : o.id]` (sorted by key)

resource "terraform_data" "pair" { for_each = { b = 1, a = 2 } }
locals { a = element(terraform_data.pair[*].id, 0) }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.pair` uses `for_each`, so it's a map, not a list
#> manual: Use `values(terraform_data.pair)[*].id` (sorted by key)
#> manual: Use `[for o in terraform_data.pair : o.id]` (sorted by key)

### A loop or a splat passes the order on
locals { a = element([for id in terraform_data.site[*].id : upper(id)], 0) }
#>                              ^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.site` uses `for_each`, so it's a map, not a list
#> manual: Use `values(terraform_data.site)[*].id` (sorted by key)
#> manual: Use `[for o in terraform_data.site : o.id]` (sorted by key)
#> update: Use `{ for k, o in terraform_data.site : k => o.id }` (keeps the keys)

locals { a = toset((terraform_data.site[*])[*].id) }
#>                  ^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.site` is a map, so `[*]` wraps it in a one-element list
#> update: Use `values(terraform_data.site)`
#> update: Use `[for o in terraform_data.site : o]`

### The order is lost on the way, so no fix has to keep it
locals {
  ids  = terraform_data.named[*].id
#>       ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> unsafe: Use `values(terraform_data.named)[*].id`
#> update: Use `[for o in terraform_data.named : o.id]`
  more = concat(local.ids, ["a"])
  a    = toset(local.more)
}

locals { a = toset(var.on ? terraform_data.named[*].id : []) }
#>                          ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> unsafe: Use `values(terraform_data.named)[*].id`
#> update: Use `[for o in terraform_data.named : o.id]`

locals { a = toset(flatten([for zone in var.zones : terraform_data.named[*].id])) }
#>                                                  ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> manual: Use `values(terraform_data.named)[*].id`
#> manual: Use `[for o in terraform_data.named : o.id]`
#> manual: Use `{ for k, o in terraform_data.named : k => o.id }` (keeps the keys)

### The other list is sorted by key as well, or not
locals { a = zipmap(values(terraform_data.site)[*].id, terraform_data.site[*].id) }
#>                                                     ^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.site` uses `for_each`, so it's a map, not a list
#> unsafe: Use `values(terraform_data.site)[*].id`
#> update: Use `[for o in terraform_data.site : o.id]`

locals { a = zipmap(keys(terraform_data.named), terraform_data.named[*].id) }
#>                                              ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> unsafe: Use `values(terraform_data.named)[*].id`
#> update: Use `[for o in terraform_data.named : o.id]`

locals { a = zipmap(var.names, terraform_data.site[*].id) }
#>                             ^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.site` uses `for_each`, so it's a map, not a list
#> manual: Use `values(terraform_data.site)[*].id` (sorted by key)
#> manual: Use `[for o in terraform_data.site : o.id]` (sorted by key)

### An index after the splat picks no instance
resource "aws_instance" "site" { for_each = var.sites }
locals { sites = aws_instance.site }
output "a" {
  value = local.sites[*].tags["Name"]
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `local.sites` uses `for_each`, so it's a map, not a list
#> unsafe: Use `values(local.sites)[*].tags["Name"]`
#> update: Use `[for o in local.sites : o.tags["Name"]]`
#> manual: Use `{ for k, o in local.sites : k => o.tags["Name"] }` (keeps the keys)
}

### The list reaches a trigger, so another order would replace the resource
resource "terraform_data" "this" { triggers_replace = terraform_data.named[*].id }
#>                                                    ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> manual: Use `[for k in var.names : terraform_data.named[k].id]` (keeps the order)
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)
#> manual: Use `[for o in terraform_data.named : o.id]` (sorted by key)
#> manual: Use `{ for k, o in terraform_data.named : k => o.id }` (keeps the keys)

resource "other_thing" "this" { triggers = { ids = join(",", (terraform_data.named[*].id)) } }
#>                                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> update: Use `[for k in var.names : terraform_data.named[k].id]` (keeps the order)
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)
#> update: Use `[for o in terraform_data.named : o.id]` (sorted by key)

resource "other_thing" "this" { keepers = { ids = sha1(jsonencode(terraform_data.named.id)) } }
#>                                                                ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.named` uses `for_each`, so it needs a key
#> manual: Use `{ for k, o in terraform_data.named : k => o.id }` (keeps the keys)
#> manual: Use `[for k in var.names : terraform_data.named[k].id]` (keeps the order)
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)

locals { script = "join ${join(" ", terraform_data.named[*].id)}" }
#>                                  ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> update: Use `[for k in var.names : terraform_data.named[k].id]` (keeps the order)
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)
#> update: Use `[for o in terraform_data.named : o.id]` (sorted by key)
resource "aws_instance" "this" { user_data_base64 = base64encode(local.script) }

resource "other_thing" "this" {
  os_profile { custom_data = join(" ", formatlist("--peer=%s", terraform_data.named[*].id)) }
#>                                                             ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> update: Use `[for k in var.names : terraform_data.named[k].id]` (keeps the order)
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)
#> update: Use `[for o in terraform_data.named : o.id]` (sorted by key)
}

module "host" {
  source = "./host"
  peers  = terraform_data.named[*].id
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> update: Use `[for k in var.names : terraform_data.named[k].id]` (keeps the order)
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)
#> update: Use `[for o in terraform_data.named : o.id]` (sorted by key)
}
#- host/main.tf
variable "peers" { type = list(string) }
resource "aws_instance" "this" { user_data = templatefile("init.tftpl", { peers = var.peers }) }

resource "terraform_data" "this" { triggers_replace = [terraform_data.named[*].id] }
#>                                                     ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> update: Use `[for k in var.names : terraform_data.named[k].id]` (keeps the order)
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)
#> update: Use `[for o in terraform_data.named : o.id]` (sorted by key)
#> manual: Use `{ for k, o in terraform_data.named : k => o.id }` (keeps the keys)

### More triggers: a startup script, a watched `input`, and a loop that groups
resource "other_thing" "this" { metadata_startup_script = join(" ", terraform_data.named[*].id) }
#>                                                                  ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> update: Use `[for k in var.names : terraform_data.named[k].id]` (keeps the order)
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)
#> update: Use `[for o in terraform_data.named : o.id]` (sorted by key)

resource "terraform_data" "revision" { input = terraform_data.named[*].id }
#>                                             ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> manual: Use `[for k in var.names : terraform_data.named[k].id]` (keeps the order)
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)
#> manual: Use `[for o in terraform_data.named : o.id]` (sorted by key)
#> manual: Use `{ for k, o in terraform_data.named : k => o.id }` (keeps the keys)
resource "terraform_data" "this" {
  lifecycle { replace_triggered_by = [terraform_data.revision] }
}

locals { ids = terraform_data.named[*].id }
#>             ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> update: Use `[for k in var.names : terraform_data.named[k].id]` (keeps the order)
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)
#> update: Use `[for o in terraform_data.named : o.id]` (sorted by key)
resource "terraform_data" "revision" {
  count = 1
  input = join(" ", local.ids)
}
#- watcher.tf
resource "terraform_data" "this" {
  lifecycle { replace_triggered_by = [terraform_data.revision[0].output] }
}

locals { ids = terraform_data.named[*].id }
#>             ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> update: Use `[for k in var.names : terraform_data.named[k].id]` (keeps the order)
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)
#> update: Use `[for o in terraform_data.named : o.id]` (sorted by key)
#> update: Use `{ for k, o in terraform_data.named : k => o.id }` (keeps the keys)
resource "terraform_data" "this" { triggers_replace = { for id in local.ids : "all" => id... } }

### Near misses of more triggers
resource "terraform_data" "revision" { input = terraform_data.named[*].id }
#>                                             ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)
#> manual: Use `[for k in var.names : terraform_data.named[k].id]` (keeps the order)
#> manual: Use `[for o in terraform_data.named : o.id]` (sorted by key)
#> manual: Use `{ for k, o in terraform_data.named : k => o.id }` (keeps the keys)
resource "terraform_data" "old_revision" {}
resource "terraform_data" "this" {
  depends_on = [terraform_data.revision]
  lifecycle { replace_triggered_by = [terraform_data.old_revision] }
}

resource "other_thing" "revision" { input = terraform_data.named[*].id }
#>                                          ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)
#> manual: Use `[for k in var.names : terraform_data.named[k].id]` (keeps the order)
#> manual: Use `[for o in terraform_data.named : o.id]` (sorted by key)
#> manual: Use `{ for k, o in terraform_data.named : k => o.id }` (keeps the keys)
resource "terraform_data" "this" {
  lifecycle { replace_triggered_by = [other_thing.revision] }
}

### Near misses: no trigger depends on the original order
resource "terraform_data" "this" { input = terraform_data.named[*].id }
#>                                         ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)
#> manual: Use `[for k in var.names : terraform_data.named[k].id]` (keeps the order)
#> manual: Use `[for o in terraform_data.named : o.id]` (sorted by key)
#> manual: Use `{ for k, o in terraform_data.named : k => o.id }` (keeps the keys)

locals { user_data = join(" ", terraform_data.named[*].id) }
#>                             ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)
#> update: Use `[for k in var.names : terraform_data.named[k].id]` (keeps the order)
#> update: Use `[for o in terraform_data.named : o.id]` (sorted by key)

locals { ids = terraform_data.named[*].id }
#>             ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)
#> update: Use `[for k in var.names : terraform_data.named[k].id]` (keeps the order)
#> update: Use `[for o in terraform_data.named : o.id]` (sorted by key)
resource "terraform_data" "this" { triggers_replace = sort(local.ids) }
output "ids" { value = local.ids }

resource "terraform_data" "this" { triggers_replace = { for id in terraform_data.named[*].id : id => true } }
#>                                                                ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)
#> update: Use `[for k in var.names : terraform_data.named[k].id]` (keeps the order)
#> update: Use `[for o in terraform_data.named : o.id]` (sorted by key)
#> update: Use `{ for k, o in terraform_data.named : k => o.id }` (keeps the keys)

locals { pairs = formatlist("%s=%s", keys(terraform_data.named), terraform_data.named[*].id) }
#>                                                               ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)
#> update: Use `[for k in var.names : terraform_data.named[k].id]` (keeps the order)
#> update: Use `[for o in terraform_data.named : o.id]` (sorted by key)
resource "aws_instance" "this" { user_data = join(" ", local.pairs) }

locals { ids = terraform_data.named[*].id }
#>             ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key; relies on an override file)
#> manual: Use `[for o in terraform_data.named : o.id]` (sorted by key; relies on an override file)
#> manual: Use `{ for k, o in terraform_data.named : k => o.id }` (keeps the keys; relies on an override file)
resource "terraform_data" "this" { triggers_replace = local.ids }
#- override.tf
resource "terraform_data" "this" { triggers_replace = 1 }
