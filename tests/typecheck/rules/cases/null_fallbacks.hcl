### `merge` keeps attributes that may differ in type
variable "x" {
  type    = object({ name = string, port = number })
  default = null
}
output "a" { value = values(var.x) }
#>                          ^^^^^ warning fails-by-default: Fails when `var.x` is null
#> unsafe: Use `merge(var.x, {})`

variable "x" {
  type    = object({ a = map(any), b = map(any) })
  default = null
}
output "a" { value = values(var.x) }
#>                          ^^^^^ warning fails-by-default: Fails when `var.x` is null
#> unsafe: Use `merge(var.x, {})`

variable "x" {
  type    = object({ a = list(string), b = list(number) })
  default = null
}
output "a" { value = flatten(values(var.x)) }
#>                                  ^^^^^ warning fails-by-default: Fails when `var.x` is null
#> unsafe: Use `merge(var.x, {})`

variable "x" {
  type    = object({ name = string, port = number })
  default = null
}
locals { x = try(var.x, {}) }
output "a" { value = values(local.x) }
#>                          ^^^^^^^ warning fails-by-default: Fails when `local.x` is null: `try` only falls back for a missing value, not for null
#> unsafe: Use `merge(local.x, {})`

### `coalesce` stays where all members have one type
variable "x" {
  type    = object({ a = number, b = number })
  default = null
}
output "a" { value = values(var.x) }
#>                          ^^^^^ warning fails-by-default: Fails when `var.x` is null
#> unsafe: Use `coalesce(var.x, {})`

variable "x" {
  type    = map(any)
  default = null
}
output "a" { value = values(var.x) }
#>                          ^^^^^ warning fails-by-default: Fails when `var.x` is null
#> unsafe: Use `coalesce(var.x, {})`

variable "x" {
  type    = tuple([string, string])
  default = null
}
output "a" { value = length(var.x) }
#>                          ^^^^^ warning fails-by-default: Fails when `var.x` is null
#> unsafe: Use `coalesce(var.x, [])`

### A tuple of several types gets no fix
variable "x" {
  type    = tuple([string, number])
  default = null
}
output "a" { value = concat(var.x, [2]) }
#>                          ^^^^^ warning fails-by-default: Fails when `var.x` is null

variable "x" {
  type    = tuple([object({ id = string }), object({ id = number })])
  default = null
}
output "a" { value = var.x[*].id }
#>                   ^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.x` is null

### The repair of a map's splat keeps the types too
variable "x" {
  type    = object({ a = object({ id = string }), b = object({ id = number }) })
  default = null
}
output "a" { value = var.x[*].id }
#>                   ^^^^^^^^^^^ warning map-splat: `var.x` is an object, not a list
#> manual: Use `values(merge(var.x, {}))[*].id`
#> manual: Use `[for o in merge(var.x, {}) : o.id]`
#> manual: Use `{ for k, o in merge(var.x, {}) : k => o.id }` (keeps the keys)

### A map of unknown type may be such an object
variable "x" { default = null }
resource "terraform_data" "a" {
  for_each = var.x
  input    = each.value.id
}
output "a" { value = var.x[*].id }
#>                   ^^^^^^^^^^^ warning map-splat: `var.x` is used in `for_each`, so it's a map, not a list
#> manual: Use `values(merge(var.x, {}))[*].id`
#> manual: Use `[for o in merge(var.x, {}) : o.id]`
#> manual: Use `{ for k, o in merge(var.x, {}) : k => o.id }` (keeps the keys)

### The advice at a call suits the other callers too
module "c" {
  source = "./c"
  x      = null
#>         ^^^^ warning fails-by-default: This makes the module's `output.a` fail: `var.x` is null
#> There, use `merge(var.x, {})`
}
#- c/main.tf
variable "x" { type = object({ a = map(any), b = map(any) }) }
output "a" { value = values(var.x) }

module "c" {
  source = "./c"
  x      = null
#>         ^^^^ warning fails-by-default: This makes the module's `output.a` fail: `try(var.x, {})` is null, and `try` only falls back for a missing value, not for null
#> There, use `merge(try(var.x, {}), {})`
}
#- c/main.tf
variable "x" { type = object({ name = string, port = number }) }
output "a" { value = values(try(var.x, {})) }

module "c" {
  source = "./c"
  x      = null
#>         ^^^^ warning fails-by-default: This makes the module's `output.a` fail: `try(var.x, {})` is null, and `try` only falls back for a missing value, not for null
#> There, use `merge(try(var.x, {}), {})`
}
#- c/main.tf
variable "x" { type = any }
output "a" { value = values(try(var.x, {})) }

### The failing instance is named along with the fallback that isn't used
variable "jobs" {
  type    = map(object({ steps = list(string) }))
  default = { build = { steps = ["make"] }, lint = { steps = null } }
}
resource "terraform_data" "job" {
  for_each = var.jobs
  input    = length(try(each.value.steps, []))
#>                  ^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: With the default of `var.jobs`, in the instance `"lint"`, `try(each.value.steps, [])` is null, and `try` only falls back for a missing value, not for null
}

### An empty set stays a set
module "c" {
  source = "./c"
  x      = null
#>         ^^^^ warning fails-by-default: This makes the module's `terraform_data.a` fail: `try(var.x, toset([]))` is null, and `try` only falls back for a missing value, not for null
#> There, use `coalesce(try(var.x, toset([])), toset([]))`
}
#- c/main.tf
variable "x" {}
resource "terraform_data" "a" { for_each = try(var.x, toset([])) }

### An index replaces the `one` that keeps `try` from falling back
locals { a = "a/${try(one(terraform_data.off[*].id), "none")}" }
#>                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false
#> manual: Use `terraform_data.off[0].id` instead of `one(terraform_data.off[*].id)`

locals { a = upper(try((one(terraform_data.off.*.id)), "")) }
#>                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false
#> manual: Use `terraform_data.off[0].id` instead of `one(terraform_data.off.*.id)`
#>                          ^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat: Legacy splat syntax
#> safe: Use `terraform_data.off[*].id`

locals { a = "a/${try(one(terraform_data.off[*].id), var.name)}" }
#>                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false
#> manual: Use `terraform_data.off[0].id` instead of `one(terraform_data.off[*].id)`
#>                    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.off` has no instance, `try` returns null, not its fallback
#> manual: Use `terraform_data.off[0].id`

locals { a = "a/${try(terraform_data.off[0].output, one(terraform_data.off[*].id), "none")}" }
#>                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false
#> manual: Use `terraform_data.off[0].id` instead of `one(terraform_data.off[*].id)`

locals { id = try(one(terraform_data.off[*].id), "none") }
locals { a = "a/${local.id}" }
#>                ^^^^^^^^ warning fails-by-default: Fails when `var.off` is false
#> manual: Use `terraform_data.off[0].id` in `local.id`

module "c" {
  source = "./c"
  on     = false
#>         ^^^^^ warning fails-by-default: This makes the module's `output.a` fail: `try(one(terraform_data.x[*].id), "none")` is null
#> There, use `terraform_data.x[0].id` instead of `one(terraform_data.x[*].id)`
}
#- c/main.tf
variable "on" { default = true }
resource "terraform_data" "x" { count = var.on ? 1 : 0 }
output "a" { value = "a/${try(one(terraform_data.x[*].id), "none")}" }

### Near misses: an index wouldn't help, or would change the result while the block is on
locals { a = "a/${try(one(terraform_data.off[*].id), null)}" }
#>                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false: `try(one(terraform_data.off[*].id), null)` is null

locals { a = "a/${try(terraform_data.off[0].id, one(terraform_data.off[*].id))}" }
#>                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false: `try(…)` is null

resource "terraform_data" "second" { count = var.off ? 1 : 0 }
locals { a = "a/${try(one(terraform_data.off[*].id), one(terraform_data.second[*].id), "none")}" }
#>                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false: `try(…)` is null
#>                    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.off` has no instance, `try` returns null, not its fallback

resource "terraform_data" "last" { count = var.off ? 0 : 1 }
locals { a = "a/${try(one(terraform_data.off[*].id), terraform_data.last[0].id)}" }
#>                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false: `try(…)` is null
#>                    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.off` has no instance, `try` returns null, not its fallback
#> manual: Use `terraform_data.off[0].id`

resource "terraform_data" "several" { count = var.off ? 3 : 0 }
locals { a = "a/${try(one(terraform_data.several[*].id), "none")}" }
#>                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false: `try(…)` is null

resource "terraform_data" "object" {
  lifecycle { enabled = var.off }
}
locals { a = "a/${try(one(terraform_data.object[*].id), "none")}" }
#>                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false: `try(…)` is null

locals { a = "a/${try(one(terraform_data.off.*.output[*].id), "none")}" }
#>                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false: `try(…)` is null
#>                        ^^^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(terraform_data.off[*].output)[*].id`
#> manual: Use `terraform_data.off[*].output[*].id` (for each element)
