### No null gets to the splat, or `try` allows for it
locals { a = try(var.null_list[*].name, []) }

variable "ids" {
  type    = list(string)
  default = null == null ? [] : ["a"]
}
locals { a = var.ids[*] }

### A default that breaks a splat or a loop
variable "pools" { default = [{ size = 1 }] }
locals { a = var.pools.size }
#>           ^^^^^^^^^^^^^^ warning missing-splat: With its default, `var.pools` is a list, so it has no `size`
#> manual: Use `var.pools[*].size`
#> manual: Use `var.pools[0].size`

variable "pools" { default = [{ size = 1 }, null] }
locals { a = var.pools[*].size }
#>           ^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.pools` is `[{ size = 1 }, null]`: `var.pools[1]` is null
#> manual: Use `[for o in var.pools : o.size if o != null]` (skips some elements)

variable "word" { default = "a" }
locals { a = [for letter in var.word : letter] }
#>                          ^^^^^^^^ warning type-mismatch: With the default of `var.word`, `for` takes a list or map, not a string
#> guess: Use `[var.word]` (a list of one)

variable "pools" { default = [{ size = 1, label = "a rather long text" }] }
locals { a = [for pool in var.pools : pool.name] }
#>                                    ^^^^^^^^^ warning unknown-attribute: With the default of `var.pools`, the elements have no `name`

resource "terraform_data" "few" { count = length(var.names) }
locals { a = terraform_data.few[0].id }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: With terraform.tfvars, this fails because `var.names` is empty
#> manual: Use `try(terraform_data.few[0].id, null)` (null while off)
#- terraform.tfvars
names = []

variable "dark" { default = false }
resource "terraform_data" "dark" { count = var.dark ? 1 : 0 }
locals { a = { a = terraform_data.off[0].id, b = terraform_data.dark[0].id } }
#>                 ^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false
#> unsafe: Use `one(terraform_data.off[*].id)` (null while off)
#>                                               ^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.dark` is false
#> unsafe: Use `one(terraform_data.dark[*].id)` (null while off)

variable "pick" { default = true }
resource "terraform_data" "none" { count = 0 }
locals { a = var.pick ? element(terraform_data.none[*].id, 0) : "" }
#>                              ^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.pick` is true: `terraform_data.none[*].id` is empty
#> manual: Use `one(terraform_data.none[*].id)` for the whole call (null while off)
#> manual: Use `try(element(terraform_data.none[*].id, 0), null)` for the whole call (null while off)

resource "terraform_data" "dark" {
  lifecycle { enabled = var.off }
}
locals { a = terraform_data.dark.id }
#>           ^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false
#> unsafe: Use `one(terraform_data.dark[*].id)` (null while off)

resource "terraform_data" "this" { count = one(terraform_data.off).id == "" ? 0 : 1 }
#>                                         ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false: `one(terraform_data.off)` is null

### A missing instance among other values, where a null would go unnoticed
variable "extra" { default = [] }
locals { a = [var.extra, terraform_data.off[0].id] }
#>                       ^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false
#> manual: Use `concat([var.extra], terraform_data.off[*].id)` for the whole list (item omitted while off)

module "remote" { source = "example/remote/any" }
locals { a = [module.remote.id, module.missing.id, terraform_data.off[0].id] }
#>                                                 ^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false
#> manual: Use `concat([module.remote.id, …], terraform_data.off[*].id)` for the whole list (item omitted while off)

locals { a = [for pair in [[1]] : [pair[0], terraform_data.off[0].id]] }
#>                                          ^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false
#> manual: Use `concat([pair[0]], terraform_data.off[*].id)` for the whole list (item omitted while off)

### Fixes for an instance that doesn't exist by default
resource "terraform_data" "few" { count = var.off ? 3 : 0 }
locals { a = [terraform_data.few[0].id] }
#>            ^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false: `terraform_data.few` has no instances

resource "terraform_data" "few" { count = var.off ? 3 : 0 }
locals { a = element(terraform_data.few[*].id, 0) }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false
#> manual: Use `try(element(terraform_data.few[*].id, 0), null)` for the whole call (null while off)

locals { a = element(terraform_data.off[*].id, 1) }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false
#> manual: Use `try(element(terraform_data.off[*].id, 1), null)` for the whole call (null while off)

locals { a = format("id-%s", terraform_data.off[0].id) }
#>                           ^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false: `terraform_data.off` has no instances

### A module's output that's null
module "child" {
  source = "./child"
  on     = false
}
locals { a = join(",", concat([module.child.id, "a"], ["b"])) }
#>                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: With the arguments of the module, `concat([module.child.id, "a"], ["b"])` contains null
#- child/main.tf
variable "on" {}
resource "terraform_data" "this" { count = var.on ? 1 : 0 }
output "id" { value = one(terraform_data.this[*].id) }

module "child" {
  source = "./child"
  on     = false
}
locals { a = [[module.child.id], join(",", [module.child.id])] }
#>                                          ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `module.child.id` is null
#> manual: Use `module.child.id[*]` for the whole list
#- child/main.tf
variable "on" {}
resource "terraform_data" "this" { count = var.on ? 1 : 0 }
output "id" { value = one(terraform_data.this[*].id) }

locals { a = join(",", [one(terraform_data.off[*].id)]) }
#>                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false: `[one(terraform_data.off[*].id)]` contains null

### A default that the variable's own validation rejects is never planned
variable "mode" {
  default = ""
  validation {
    condition     = var.mode != ""
    error_message = "Set it."
  }
}
resource "terraform_data" "this" { count = var.mode == "" ? 0 : 1 }
locals { a = terraform_data.this[0].id }

variable "ids" {
  type    = list(string)
  default = null
  validation {
    condition     = var.ids != null
    error_message = "Set it."
  }
}
locals { a = length(var.ids) }

### A number in tfvars counts, even if its validation can't be decided
variable "n" {
  validation {
    condition     = var.n < var.size
    error_message = "Too many."
  }
}
resource "terraform_data" "this" { count = var.n }
locals { a = terraform_data.this[0].id }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: With terraform.tfvars, this fails because `var.n` is 0
#> manual: Use `try(terraform_data.this[0].id, null)` (null while off)
#- terraform.tfvars
n = 0

### `nullable = false` replaces null with the default, and nothing else
variable "n" {
  default  = 0
  nullable = false
}
resource "terraform_data" "this" { count = var.n }
locals { a = terraform_data.this[0].id }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: With terraform.tfvars, this fails because `var.n` is 0
#> manual: Use `try(terraform_data.this[0].id, null)` (null while off)
#- terraform.tfvars
n = null

variable "n" {
  default  = 0
  nullable = false
}
resource "terraform_data" "this" { count = var.n }
locals { a = terraform_data.this[0].id }
#- terraform.tfvars
n = 1

### A star as a key
variable "users" {
  type    = map(object({ name = string }))
  default = { ann = { name = "Ann" } }
}
locals { a = var.users["*"].name }
#>           ^^^^^^^^^^^^^^^^^^^ warning unknown-attribute: With its default, `var.users` has no `*`

### A local with a splat that's empty by default
locals {
  ids = terraform_data.off[*].id
  a   = element(local.ids, 0)
#>              ^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false
#> manual: Use `try(element(local.ids, 0), null)` for the whole call
}

### A null that a splat takes from a default is no placeholder
variable "pools" { default = [{ name = null }] }
locals {
  names = var.pools[*].name
  a     = upper(local.names[0])
#>              ^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.pools` is `[{ name = null }]`: `local.names[0]` is null
}

### A null default stays a placeholder if a loop only repeats it
variable "owner" {
  type    = string
  default = null
}
locals { a = join(",", [for name in ["a"] : var.owner]) }

### The null is an element, not the collection that's also read
variable "label" {
  type    = string
  default = null
}
locals { a = join(",", [length(coalesce(var.null_list, [])), var.label]) }

### A disabled block in a string
resource "terraform_data" "dark" {
  lifecycle { enabled = var.off }
}
locals { a = "id-${terraform_data.dark.id}" }
#>                 ^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false: `terraform_data.dark` has no instances

### A number that the variable's own validation rejects is never planned either
variable "n" {
  default = 0
  validation {
    condition     = var.n > 0
    error_message = "Set it."
  }
}
resource "terraform_data" "this" { count = var.n }
locals { a = terraform_data.this[0].id }

### The variable to blame is found past a cycle that's never evaluated
locals { n = var.off ? 1 : try(0, local.n) }
resource "terraform_data" "this" { count = local.n }
locals { a = terraform_data.this[0].id }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false
#> manual: Use `try(terraform_data.this[0].id, null)` (null while off)
