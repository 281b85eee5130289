### A list of another kind
locals { a = element(var.zones, 0) }
#>                   ^^^^^^^^^ error type-mismatch: `element` takes a list, not a set
#> manual: Use `tolist(var.zones)`

resource "aws_instance" "this" { security_groups = terraform_data.three[*] }
#>                                                 ^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `security_groups` takes a set of strings, not a list of objects
#> manual: Use `terraform_data.three[*].id`

locals { a = max(var.ports) }
#>               ^^^^^^^^^ error type-mismatch: `max` takes numbers, not a list
#> unsafe: Use `max(var.ports...)` for the whole call

### One value where a list belongs
locals { a = contains(var.name, "a") }
#>                    ^^^^^^^^ error type-mismatch: `contains` takes a list, not a string
#> guess: Use `[var.name]` (a list of one)

locals { a = concat(var.names, "") }
#>                             ^^ error type-mismatch: `concat` takes lists, not a string

module "child" {
  source = "./child"
  rules  = { port = 1 }
#>         ^^^^^^^^^^^^ error type-mismatch: `rules` takes a list, not an object
#> update: Use `[{ port = 1 }]`
}
#- child/main.tf
variable "rules" { type = list(object({ port = number })) }

locals { a = element(terraform_data.sorted, 0) }
#>                   ^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `element` takes a list, not an object
#> unsafe: Use `values(terraform_data.sorted)`

locals { a = element({ for name in var.names : name => 1 }, 0) }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `element` takes a list, not a map
#> manual: Use `values({ for name in var.names : name => 1 })`

locals { a = element(merge(var.host, { up = true }), 0) }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `element` takes a list, not a map
#> guess: Use `[merge(var.host, { up = true })]` (a list of one)

variable "label" {
  type    = string
  default = "null"
}
resource "aws_instance" "this" { security_groups = (var.label) }
#>                                                  ^^^^^^^^^ error type-mismatch: `security_groups` takes a set, not a string
#> update: Use `[var.label]`

### An object where one of its members belongs
resource "aws_instance" "this" { subnet_id = terraform_data.single }
#>                                           ^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `subnet_id` takes a string, not a whole `terraform_data` (an attribute is missing)
#> manual: Use `terraform_data.single.id`

locals { subnet = { id = "a" } }
resource "aws_instance" "this" { subnet_id = local.subnet }
#>                                           ^^^^^^^^^^^^ error type-mismatch: `subnet_id` takes a string, not an object

locals { subnets = { a = { id = "a" } } }
resource "aws_instance" "this" {
  for_each  = local.subnets
  subnet_id = each.value
#>            ^^^^^^^^^^ error type-mismatch: `subnet_id` takes a string, not an object
#> manual: Use `each.value.id`
}

resource "aws_instance" "this" { subnet_id = upper(terraform_data.single) }
#>                                                 ^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `upper` takes a string, not a whole `terraform_data` (an attribute is missing)
#> guess: Use `terraform_data.single.id`

resource "aws_instance" "this" { subnet_id = sensitive(terraform_data.single) }
#>                                           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `subnet_id` takes a string, not a whole `terraform_data` (an attribute is missing)
#> guess: Use `sensitive(terraform_data.single).id`

### A list where one value belongs
locals { a = upper(var.null_object[*].name) }
#>                 ^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `upper` takes a string, not a list
#> manual: Use `[for o in var.null_object[*].name : upper(o)]` for the whole call

locals { a = join(var.names, var.names) }
#>                ^^^^^^^^^ error type-mismatch: `join` takes a string, not a list
#> guess: Use `[for o in var.names : join(o, var.names)]` (for each element)

locals { a = cidrsubnets("10.0.0.0/8", var.ports) }
#>                                     ^^^^^^^^^ error type-mismatch: `cidrsubnets` takes a number, not a list
#> unsafe: Use `cidrsubnets("10.0.0.0/8", var.ports...)` for the whole call

locals { a = upper(var.teams.*.users[0]) }
#>                 ^^^^^^^^^^^^^^^^^^^^ warning legacy-splat-index: `[0]` applies to the whole list, not to each element
#>                 ^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `upper` takes a string, not a list

### The results of a conditional
locals { a = var.on ? var.host : [] }
#>           ^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: One result is an object, the other a list
#> manual: Use `var.on ? [var.host] : []`

locals { a = var.on ? var.name : [] }
#>           ^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: One result is a string, the other a list
#> manual: Use `var.on ? [var.name] : []`

locals { a = var.on ? var.teams[*].users : var.names }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: One result is a list of lists, the other a list of strings

### A list in a string
locals { a = "https://${var.names}" }
#>                      ^^^^^^^^^ error type-mismatch: Can't insert a list into a string
#> guess: Use `join(", ", var.names)` (one string for all)
#> guess: Use `jsonencode(var.names)` (as JSON)
#> guess: Use `formatlist("https://%s", var.names)` (one string for each)

locals { a = ["${var.names}, ${var.name}"] }
#>               ^^^^^^^^^ error type-mismatch: Can't insert a list into a string
#> update: Use `formatlist("%s, %s", var.names, var.name)` for the whole list

locals {
  a = [<<EOT
ids: ${var.names}
#>     ^^^^^^^^^ error type-mismatch: Can't insert a list into a string
#> guess: Use `join(", ", var.names)` (one string for all)
#> guess: Use `jsonencode(var.names)` (as JSON)
EOT
  ]
}

### Brackets would keep a null
locals { a = concat(var.hosts[*].name, try(var.null_object.name, null)) }
#>                                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `concat` takes lists, not a string
#> update: Use `try(var.null_object.name, null)[*]`

### One list for several verbs
locals { a = format("%s:%s", [for name in ["a", "b"] : name]) }
#>                           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `format` takes a string, not a list
#> unsafe: Use `format("%s:%s", [for name in ["a", "b"] : name]...)` for the whole call

### A numbered verb
locals { a = format("%s-%5[1]s", terraform_data.three[*].id) }
#>                               ^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `format` takes a string, not a list
#> manual: Use `formatlist("%s-%5[1]s", terraform_data.three[*].id)` for the whole call

### The verbs are unknown
locals { a = [for pattern in ["%s"] : format(pattern, terraform_data.three[*].id)] }
#>                                                    ^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `format` takes a string, not a list
#> manual: Use `formatlist(pattern, terraform_data.three[*].id)` for the whole call

### A list of numbers next to an operator
resource "terraform_data" "this" {
  count = length(var.hosts)
  input = var.hosts[*].port + 1
#>        ^^^^^^^^^^^^^^^^^ error type-mismatch: `+` takes a number, not a list
#> unsafe: Use `var.hosts[count.index].port`
#> guess: Use `var.hosts[0].port` (only the first)
}

locals { a = var.ports > 0 }
#>           ^^^^^^^^^ error type-mismatch: `>` takes a number, not a list

### Only the use tells that the operands of `+` are lists
locals { a = join(",", var.any + var.any) }
#>                     ^^^^^^^^^^^^^^^^^ error type-mismatch: `join` takes a list, not a number
#> unsafe: Use `concat(var.any, var.any)`

locals { a = concat(var.any * 2, []) }
#>                  ^^^^^^^^^^^ error type-mismatch: `concat` takes lists, not a number
#> update: Use `[var.any * 2]`

locals { a = concat(var.size + 1, []) }
#>                  ^^^^^^^^^^^^ error type-mismatch: `concat` takes lists, not a number
#> update: Use `[var.size + 1]`

### The index may be meant for the list
resource "aws_instance" "this" { ami = other_thing.two[*].id[0] }
#>                                     ^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `ami` takes a string, not a list
#> manual: Use `other_thing.two[0].id`
#> guess: Use `other_thing.two[0].id[0]` (only the first)

resource "aws_instance" "this" { ami = var.teams[*].users[0] }
#>                                     ^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `ami` takes a string, not a list
#> guess: Use `var.teams[0].users[0]` (only the first)

### A list as a key
locals { a = { (var.hosts[*].name) = var.hosts[*].port } }
#>              ^^^^^^^^^^^^^^^^^ error type-mismatch: A key must be a string, not a list
#> manual: Use `zipmap(var.hosts[*].name, var.hosts[*].port)` for the whole expression
#> guess: Use `var.hosts[0].name` (only the first)

### `contains` of a map
locals { a = contains(var.tags, "env") }
#>                    ^^^^^^^^ error type-mismatch: `contains` takes a list, not a map
#> manual: Use `keys(var.tags)`
#> guess: Use `values(var.tags)` (searches the values)

### A conditional that may give null
resource "aws_instance" "this" { security_groups = var.on ? var.name : null }
#>                                                 ^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `security_groups` takes a set, not a string
#> update: Use `(var.on ? var.name : null)[*]`

### Null is no value to put in brackets
locals {
  none = null
  a    = flatten(local.none)
#>               ^^^^^^^^^^ error type-mismatch: `local.none` is null
}

### The loop's map where its element belongs
locals { a = [for tags in values(var.sites)[*].tags : [for tag in tags : upper(tags)]] }
#>                                                                             ^^^^ warning type-mismatch: `upper` takes a string, not a map
#> unsafe: Use `tag`

### Only further arguments can be expanded
locals { a = formatlist(var.names) }
#>                      ^^^^^^^^^ error type-mismatch: `formatlist` takes a string, not a list
#> guess: Use `[for o in var.names : formatlist(o)]` (for each element)

locals { a = max(var.ports, 1) }
#>               ^^^^^^^^^ error type-mismatch: `max` takes numbers, not a list
#> manual: Use `max(var.ports...)`

### A switch in a conditional
locals { a = var.name == "" ? terraform_data.maybe[*].id : "none" }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: One result is a list, the other a string
#> unsafe: Use `one(terraform_data.maybe[*].id)` instead of `terraform_data.maybe[*].id` (null while off)
#> guess: Use `terraform_data.maybe[0].id` (only the first)
#> guess: Use `var.name == "" ? terraform_data.maybe[*].id : ["none"]` (both as lists)

### A loop without a filter doesn't search for one element
resource "aws_instance" "this" { ami = [for host in var.hosts : host.name] }
#>                                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `ami` takes a string, not a list

### A string has no index, and isn't a map
locals { a = var.name[0] }
#>           ^^^^^^^^^^^ error type-mismatch: `var.name` is a string, so it has no `[0]`

### Brackets around a single value
resource "aws_instance" "this" {
  for_each = { for i, web in aws_instance.web : i => web }
  ami      = [each.value.id]
#>           ^^^^^^^^^^^^^^^ error type-mismatch: `ami` takes a string, not a list
#> manual: Use `each.value.id` (without the brackets)
}

### A splat without an index has none to move
resource "aws_instance" "this" { ami = var.any[*].id }
#>                                     ^^^^^^^^^^^^^ error type-mismatch: `ami` takes a string, not a list
#> guess: Use `var.any[0].id` (only the first)

### The splat of one value isn't the operand at fault
locals { a = [length(terraform_data.single[*]), keys(var.names)] }
#>                                                   ^^^^^^^^^ error type-mismatch: `keys` takes a map, not a list

### A string and a number are meant to be joined
locals { a = "id-" + var.size }
#>           ^^^^^ error type-mismatch: `+` can't join strings

### A step that fails is no part of a sum's mistake
locals { a = var.names + var.name[0] }
#>           ^^^^^^^^^ error type-mismatch: `+` can't join lists
#>                       ^^^^^^^^^^^ error type-mismatch: `var.name` is a string, so it has no `[0]`

### `"false"` in quotes is false
variable "group" {
  type     = string
  default  = null
  nullable = "false"
}
resource "aws_instance" "this" { security_groups = (var.group) }
#>                                                  ^^^^^^^^^ error type-mismatch: `security_groups` takes a set, not a string
#> update: Use `[var.group]`

### The name of an argument says nothing about a value deeper in it
resource "other_thing" "this" {
  for_each = { for host in var.hosts : host.name => host }
  name     = upper(each.value)
#>                 ^^^^^^^^^^ error type-mismatch: `upper` takes a string, not an object
}

### Only the message of a condition has to be a string
resource "other_thing" "this" {
  lifecycle {
    precondition {
      condition     = var.on
      error_message = var.hosts[*].name
#>                    ^^^^^^^^^^^^^^^^^ error type-mismatch: `error_message` takes a string, not a list
#> guess: Use `var.hosts[0].name` (only the first)
      details       = var.hosts[*].name
    }
  }
}

### `merge` of several lists means `concat`
locals { a = [for host in merge(var.hosts, var.hosts) : host.name] }
#>                              ^^^^^^^^^ error type-mismatch: `merge` takes maps, not a list
#> manual: Use `concat(var.hosts, var.hosts)` for the whole call

### The parenthesis of `length` closes too late
locals { a = length(regexall("^id-", var.name) > 0 ? var.name : "a") }
#>                  ^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `>` takes a number, not a list

### The element of a switch is no value
resource "aws_security_group" "this" {
  dynamic "ingress" {
    for_each = var.on ? [1] : []
    content { cidr_blocks = ingress.value }
#>                          ^^^^^^^^^^^^^ error type-mismatch: `cidr_blocks` takes a list, not a number
  }
}

### `each` where the iterator is meant
resource "aws_instance" "this" {
  for_each = var.sites
  dynamic "ebs_block_device" {
    for_each = each.value.ips
    content { snapshot_id = each.value }
#>                          ^^^^^^^^^^ error type-mismatch: `snapshot_id` takes a string, not an object
#> manual: Use `ebs_block_device.value`
  }
}

### A whole resource where a string belongs
resource "aws_iam_role" "app" {}
resource "aws_iam_role_policy_attachment" "this" { role = aws_iam_role.app }
#>                                                        ^^^^^^^^^^^^^^^^ error type-mismatch: `role` takes a string, not a whole `aws_iam_role` (an attribute is missing)
#> guess: Use `aws_iam_role.app.id`
#> guess: Use `aws_iam_role.app.arn`
#> guess: Use `aws_iam_role.app.name`

data "aws_iam_policy_document" "app" {}
resource "aws_iam_policy" "this" { policy = data.aws_iam_policy_document.app }
#>                                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `policy` takes a string, not a whole `data.aws_iam_policy_document` (an attribute is missing)
#> guess: Use `data.aws_iam_policy_document.app.json`
#> guess: Use `data.aws_iam_policy_document.app.id`

locals { a = "subnet-${terraform_data.single}" }
#>                     ^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: Can't insert a whole `terraform_data` into a string (an attribute is missing)
#> guess: Use `terraform_data.single.id`

resource "other_thing" "app" {}
locals { a = upper(other_thing.app) }
#>                 ^^^^^^^^^^^^^^^ error type-mismatch: `upper` takes a string, not a whole `other_thing` (an attribute is missing)

### A provisioner's `command` and a connection's `host` take a string
resource "terraform_data" "this" {
  count = 3
  connection { host = terraform_data.three[*].id }
#>                    ^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `host` takes a string, not a list
#> unsafe: Use `terraform_data.three[count.index].id`
#> guess: Use `terraform_data.three[0].id` (only the first)
  provisioner "local-exec" { command = terraform_data.three[*].id }
#>                                     ^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `command` takes a string, not a list
#> unsafe: Use `terraform_data.three[count.index].id`
#> guess: Use `terraform_data.three[0].id` (only the first)
}

resource "terraform_data" "this" {
  connection { host = terraform_data.single.id }
  provisioner "remote-exec" { inline = terraform_data.three[*].id }
}

### `[]` is no repair if a conditional around it has a map
locals { a = var.on ? var.tags : var.size > 1 ? (var.off ? var.names : {}) : (var.off ? var.names : {}) }
#>                                               ^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: One result is a list, the other an object
#>                                                                            ^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: One result is a list, the other an object

locals { a = var.on ? var.names : (var.off ? var.names : {}) }
#>                                 ^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: One result is a list, the other an object
#> manual: Use `var.off ? var.names : []`

### The elements of one result differ from each other
locals { a = var.on ? [["load", "mean", { unit = "s" }], ["peak", { unit = "s" }]] : [] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: In the first result, element `[1]` differs in type from the earlier ones

locals { a = var.on ? [] : ["a", 1, { unit = "s" }] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: In the second result, element `[2]` differs in type from the earlier ones

### Where a list is needed, the advice for `one` is its argument
resource "aws_instance" "this" { security_groups = one(terraform_data.maybe[*].id) }
#>                                                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: `security_groups` takes a set, not a string
#> update: Use `terraform_data.maybe[*].id`

resource "aws_instance" "this" { security_groups = one(var.zones) }
#>                                                 ^^^^^^^^^^^^^^ error type-mismatch: `security_groups` takes a set, not a string
#> update: Use `var.zones`

locals { a = join(",", one(terraform_data.maybe[*].id)) }
#>                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `join` takes a list, not a string
#> guess: Use `terraform_data.maybe[*].id` (a list of one)

resource "aws_instance" "spare" { count = var.on ? 1 : 0 }
locals { a = concat(one(aws_instance.spare[*]), aws_instance.web) }
#>                  ^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `concat` takes lists, not an object
#> update: Use `aws_instance.spare[*]`

resource "aws_instance" "spare" { count = var.on ? 1 : 0 }
locals { a = var.size > 1 ? one(aws_instance.spare[*]) : [] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: One result is an object, the other a list
#> manual: Use `var.size > 1 ? aws_instance.spare[*] : []`

### A local that holds the result of `one` gets a splat, and keeps its definition
locals { id = one(terraform_data.maybe[*].id) }
resource "aws_instance" "this" { security_groups = local.id }
#>                                                 ^^^^^^^^ warning type-mismatch: `security_groups` takes a set, not a string
#> update: Use `local.id[*]`

locals { id = one(terraform_data.one[*].id) }
locals { a = var.on ? local.id : [] }
#>           ^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: One result is a string, the other a list
#> manual: Use `var.on ? local.id[*] : []`

### Near miss: `count` needs the length, but a plan doesn't know the length of `local.id[*]`
resource "aws_security_group" "audit" { count = var.off ? 0 : 1 }
locals { id = one(aws_security_group.audit[*].id) }
resource "terraform_data" "rule" { count = length(concat(local.id, ["b"])) }
#>                                                       ^^^^^^^^ error type-mismatch: `concat` takes lists, not a string

### Near misses: `one` gives a map, or something else is made of its result
variable "labels" { type = list(map(string)) }
locals { a = concat(one(var.labels), var.names) }
#>                  ^^^^^^^^^^^^^^^ error type-mismatch: `concat` takes lists, not a map
#> manual: Use `values(one(var.labels))`

locals { a = concat(one(var.teams).name, var.names) }
#>                  ^^^^^^^^^^^^^^^^^^^ error type-mismatch: `concat` takes lists, not a string
#> update: Use `[one(var.teams).name]`
