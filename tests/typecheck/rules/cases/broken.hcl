### Cycles, undeclared names and other mistakes nearby cause no crash and no further finding
module "child" { source = "./child" }
locals { a = module.child.ids.name }
#>           ^^^^^^^^^^^^^^^^^^^^^ error missing-splat: `module.child.ids` is a list, so it has no `name`
#- child/main.tf
output "ids" {
  type  = list(string)
  value = "a"
}

module "child" {
  source = "./child"
  on     = false
}
locals { a = upper(module.child.id) }
#- child/main.tf
variable "on" {}
locals { loop = [local.loop, var.on] }
resource "terraform_data" "this" { count = var.on ? 1 : 0 }
output "id" { value = [local.loop, terraform_data.this[0].id] }

resource "aws_instance" "this" {
  for_each =
#>           error syntax-error: The expression is incomplete, expected a value
  ami      = terraform_data.site.id
#>           ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
}

resource "terraform_data" "few" { count = var.undeclared }
resource "aws_instance" "this" { ami = terraform_data.few.id }
#>                                     ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.few` uses `count`, so it needs an index
#> guess: Use `terraform_data.few[0].id` (only the first)

resource "terraform_data" "loop" { for_each = terraform_data.loop }
locals { a = terraform_data.loop[0].id }

resource "terraform_data" "this" {
  count =
#>        error syntax-error: The expression is incomplete, expected a value
  input = [for host in var.hosts : host.nmae]
#>                                 ^^^^^^^^^ warning unknown-attribute: The elements have no `nmae`
#> unsafe: Use `host.name`
}

locals { loop = !local.loop }
resource "terraform_data" "few" { count = local.loop ? 1 : 0 }
resource "aws_instance" "this" { ami = terraform_data.few.id }
#>                                     ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.few` uses `count`, so it needs an index
#> manual: Use `terraform_data.few[0].id` (fails while off)
#> manual: Use `one(terraform_data.few[*].id)` (null while off)

locals { loop = [local.loop] }
resource "terraform_data" "few" { for_each = local.loop }
locals { a = terraform_data.few[0].id }

locals { a = upper(concat()) }
#>                 ^^^^^^^^ error type-mismatch: `concat` fails for this value

### Locals that refer to themselves
locals {
  on = try(var.on, !local.on)
  a  = local.on ? var.null_list[*].name : []
#>                ^^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.null_list` is null
#> unsafe: Use `coalesce(var.null_list, [])[*].name`
}

locals { n = try(1, var.on ? local.n : 0) }
resource "terraform_data" "few" { count = local.n }
locals { a = upper(terraform_data.few[*].id) }
#>                 ^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `upper` takes a string, not a list
#> unsafe: Use `terraform_data.few[0].id`
#> manual: Use `[for o in terraform_data.few : upper(o.id)]` for the whole call

locals { pool = local.pool.inner }
resource "terraform_data" "this" {
  count = length(local.pool.hosts)
  input = upper(var.hosts[*].name)
#>              ^^^^^^^^^^^^^^^^^ error type-mismatch: `upper` takes a string, not a list
#> manual: Use `[for o in var.hosts : upper(o.name)]` for the whole call
}

locals {
  a = concat(terraform_data.named[*].id, local.b)
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> unsafe: Use `values(terraform_data.named)[*].id`
#> update: Use `[for o in terraform_data.named : o.id]`
  b = try([], local.a)
}

### Undeclared locals are only equal if their names are
resource "terraform_data" "few" { count = local.first ? 1 : 0 }
locals {
  a = local.first ? terraform_data.few.id : null
#>                  ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.few` uses `count`, so it needs an index
#> unsafe: Use `terraform_data.few[0].id`
#> unsafe: Use `terraform_data.few[*].id` (a list)
  b = local.second ? terraform_data.few.id : null
#>                   ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.few` uses `count`, so it needs an index
#> unsafe: Use `terraform_data.few[0].id` (may fail while off)
#> unsafe: Use `one(terraform_data.few[*].id)` (null while off)
#> unsafe: Use `terraform_data.few[*].id` (a list)
}

### Too many arguments
locals { a = upper(terraform_data.off[0].id, 1) }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `upper` takes 1 argument, not 2
#>                 ^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false
#> manual: Use `one(terraform_data.off[*].id)` (null while off)

### An index that isn't a whole number
locals { a = [terraform_data.three[1.5].id, terraform_data.three[-1.5].id] }
#>            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` has no `[1.5]`
#>                                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` has no `[-1.5]`

### A loop variable that's named like a type of block
locals { a = [for module in var.teams[*].users : module[*]] }

### A list in `for_each` has no keys to share
resource "terraform_data" "this" {
  for_each = [for port in [80] : { port = port }]
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for i, port in [80] : i => { port = port } }`
  input    = upper(terraform_data.site.id)
#>                 ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
#> guess: Use `terraform_data.site[each.key].id` (if the keys match)
}

### Another argument doesn't parse
module "child" {
  source   = "./child"
  for_each = ["a"]
#>           ^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> unsafe: Use `toset(["a"])`
  name     = each.
#>               ^ error syntax-error: The expression is incomplete, expected a name
}
#- child/main.tf
variable "name" {}

### A `count` that refers to itself
locals { n = var.on ? local.n : 0 }
resource "terraform_data" "few" { count = local.n }
resource "terraform_data" "this" { input = terraform_data.few.id }
#>                                         ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.few` uses `count`, so it needs an index
#> manual: Use `terraform_data.few[*].id`
#> guess: Use `terraform_data.few[0].id` (only the first)
