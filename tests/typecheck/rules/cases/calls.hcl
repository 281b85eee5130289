### An argument that switches off what the module reads
module "child" {
  source = "./child"
  ids    = terraform_data.off[*].id
#>         ^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: This makes the module's `output.id` fail: `terraform_data.this` is empty
#> There, use `try(terraform_data.this[0].id, null)` (null while off)
}
#- child/main.tf
variable "ids" { type = list(string) }
resource "terraform_data" "this" { count = length(var.ids) }
output "id" { value = terraform_data.this[0].id }

module "child" {
  source = "./child"
  a      = false
#>         ^^^^^ warning fails-by-default: This makes the module's `output.id` fail: `terraform_data.this` is empty
#> There, use `concat([var.b], terraform_data.this[*].id)` for the whole list (item omitted while off)
  b      = false
}
#- child/main.tf
variable "a" { default = true }
variable "b" { default = true }
resource "terraform_data" "this" { count = var.a ? 1 : 0 }
output "id" { value = [var.b, terraform_data.this[0].id] }

### The argument isn't to blame, or the failure isn't certain
module "child" {
  source = "./child"
  count  = var.size
  on     = false
}
#- child/main.tf
variable "on" { default = true }
resource "terraform_data" "this" { count = var.on ? 1 : 0 }
output "id" { value = terraform_data.this[0].id }

### The module also fails with its default
module "child" {
  source = "./child"
  n      = 0
#>         ^ warning fails-by-default: This makes the module's `output.id` fail: `terraform_data.this` is empty
#> There, use `one(terraform_data.this[*].id)` (null while off)
}
#- child/main.tf
variable "n" { default = 1 }
resource "terraform_data" "this" { count = var.n > 1 ? 1 : 0 }
output "id" { value = terraform_data.this[0].id }

### A failure on purpose, or one that isn't certain
module "child" {
  source = "./child"
  on     = false
}
#- child/main.tf
variable "on" { default = true }
resource "terraform_data" "this" { count = 1 }
output "id" { value = [terraform_data.this[0].id, var.on ? true : tobool("Turn it on")] }

module "child" {
  source = "./child"
  id     = terraform_data.three[*].id
}
#- child/main.tf
variable "id" {}
output "id" { value = upper(var.id) }
#- child/override.tf
output "id" { value = var.id }

module "child" {
  source = "./child"
  id     = terraform_data.three[*].id
}
#- override.tf
module "child" { id = "a" }
#- child/main.tf
variable "id" {}
output "id" { value = upper(var.id) }

module "child" {
  source = "./child"
#>         ^^^^^^^^^ warning count-unknown: The module's `terraform_data.this` fails: `count` must be known before apply
  id     = terraform_data.single.id
}
#- child/main.tf
variable "id" {}
resource "terraform_data" "key" {}
resource "terraform_data" "this" { count = var.id == terraform_data.key.id ? 1 : 0 }

module "child" {
  source = "./child"
  on     = false
  strict = var.on
}
#- child/main.tf
variable "on" { default = true }
variable "strict" {}
resource "terraform_data" "this" { count = var.on ? 1 : 0 }
output "id" { value = var.strict ? terraform_data.this[0].id : "" }

### Any argument that makes the module fail
module "child" {
  source = "./child"
  ids    = terraform_data.one[*].id
#>         ^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: This makes the module's `output.id` fail: `terraform_data.this` is empty
#> There, use `one(terraform_data.this[*].id)` (null while off)
}
#- child/main.tf
variable "ids" { type = list(string) }
resource "terraform_data" "this" { count = length(var.ids) > 1 ? 1 : 0 }
output "id" { value = terraform_data.this[0].id }

module "child" {
  source = "./child"
  ids    = terraform_data.three[*].id
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: This makes the module's `output.id` fail: `var.ids` has no `[5]`
}
#- child/main.tf
variable "ids" {}
output "id" { value = var.ids[5] }

module "child" {
  source = "./child"
  id     = ["a"]
#>         ^^^^^ warning type-mismatch: This makes the module's `output.id` fail: `upper` takes a string, not a list
}
#- child/main.tf
variable "id" {}
output "id" { value = upper(var.id) }

module "child" {
  source = "./child"
  pool   = { ids = terraform_data.three[*].id, label = "" }
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: `pool["label"]` makes the module's `output.id` fail: `terraform_data.this` is empty
#> There, use `one(terraform_data.this[*].id)` (null while off)
}
#- child/main.tf
variable "pool" {}
resource "terraform_data" "this" { count = var.pool.label == "" ? 0 : 1 }
output "id" { value = terraform_data.this[0].id }

### A missing argument, and one that's as good as missing
module "child" { source = "./child" }
#>                        ^^^^^^^^^ warning fails-by-default: Without `zones`, the module's `output.first` fails: `var.zones` is empty
#- child/main.tf
variable "zones" { default = [] }
output "first" { value = element(var.zones, 0) }

module "child" { source = "./child" }
#>                        ^^^^^^^^^ warning fails-by-default: Without `prefix`, the module's `output.name` fails: `var.prefix` is null
#- child/main.tf
variable "prefix" { default = null }
output "name" { value = "${var.prefix}-a" }

module "child" {
  source = "./child"
  create = true
  zones  = []
#>         ^^ warning fails-by-default: This makes the module's `output.first` fail: `var.zones` is empty
}
#- child/main.tf
variable "create" { default = true }
variable "zones" { default = [] }
output "first" { value = var.create ? var.zones[0] : "" }

### The argument is a placeholder of the caller
variable "racks" { default = [] }
variable "stem" { default = null }
variable "plant" {
  type    = object({ name = string })
  default = null
}
module "child" {
  source = "./child"
  racks  = var.racks
  stem   = var.stem
  plant  = var.plant
}
#- child/main.tf
variable "racks" {}
variable "stem" {}
variable "plant" {}
output "first" { value = [element(var.racks, 0), "${var.stem}-a", var.plant.name] }

module "child" {
  source  = "./child"
  project = "your-project-number"
}
#- child/main.tf
variable "project" {}
output "next" { value = var.project + 1 }

### One of the call's instances fails
module "child" {
  source   = "./child"
  for_each = { a = ["x"], b = [] }
  zones    = each.value
#>           ^^^^^^^^^^ warning fails-by-default: This makes the module's `output.first` fail: `var.zones` is empty (in `module.child["b"]`)
}
#- child/main.tf
variable "zones" { type = list(string) }
output "first" { value = var.zones[0] }

module "child" {
  source   = "./child"
  for_each = { a = ["x"], b = [] }
  zones    = each.value
  on       = each.key == "a"
}
#- child/main.tf
variable "on" {}
variable "zones" { type = list(string) }
output "first" { value = var.on ? var.zones[0] : "" }

### The module can't even take the type of its own default
module "child" {
  source = "./child"
  on     = true
#>         ^^^^ warning type-mismatch: This makes the module's `terraform_data.this` fail: `-` takes a number, not a bool
}
#- child/main.tf
variable "on" { default = false }
resource "terraform_data" "this" { count = 1 - var.on }

### The module has a finding for it too, but may not be checked
module "child" {
  source = "./child"
  names  = ["a"]
#>         ^^^^^ warning map-splat: The module's `output.ids` fails: `terraform_data.this` uses `for_each`, so it's a map, not a list
#> There, use `values(terraform_data.this)[*].id`
#>         ^^^^^ warning wrong-instance-key: The module's `output.ids` fails: `terraform_data.this` uses `for_each`, so it needs a key
}
#- child/main.tf
variable "names" { type = set(string) }
resource "terraform_data" "this" { for_each = var.names }
output "ids" { value = [terraform_data.this[*].id, terraform_data.this.id] }

module "child" { source = "./child" }
#>                        ^^^^^^^^^ warning fails-by-default: Without `names`, the module's `output.count` fails: `var.names` is null
#> There, use `coalesce(var.names, [])`
#- child/main.tf
variable "names" {
  type    = list(string)
  default = null
}
output "count" { value = length(var.names) }

### A list for a variable without a type
module "child" {
  source = "./child"
#>         ^^^^^^^^^ warning type-mismatch: The module's `output.id` fails: `upper` takes a string, not a list
  id     = terraform_data.three[*].id
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: This makes the module's `output.id` fail: `upper` takes a string, not a list
}
#- child/main.tf
terraform { required_version = ">= 1.5" }
variable "id" {}
output "id" { value = [upper([]), upper(var.id)] }

module "child" {
  source = "./child"
  id     = terraform_data.three[*].id
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: This makes the module's `output.id` fail: `upper` takes a string, not a list
}
#- child/main.tf
variable "id" { default = [] }
output "id" { value = upper(var.id) }

### An ID that decides the instances in the module
module "child" {
  source = "./child"
  id     = terraform_data.single.id
#>         ^^^^^^^^^^^^^^^^^^^^^^^^ warning count-unknown: This makes the module's `terraform_data.this` fail: `count` must be known before apply
}
#- child/main.tf
variable "id" {}
module "remote" {
  source = "example/remote/any"
  id     = var.id
}
locals { twice = 1 }
locals { twice = 2 }
resource "terraform_data" "this" { count = var.id == "" ? 0 : 1 }

module "child" {
  source = "./child"
  id     = terraform_data.single.id
}
#- child/main.tf
variable "id" {}
module "inner" {
  source = "./inner"
  id     = var.id
}
#- child/override.tf
module "inner" { id = "a" }
#- child/inner/main.tf
variable "id" {}
resource "terraform_data" "this" { count = var.id == "" ? 0 : 1 }

### Outputs
module "child" { source = "./child" }
locals { a = upper(module.child.ids) }
#>                 ^^^^^^^^^^^^^^^^ error type-mismatch: `upper` takes a string, not a list
#> manual: Use `[for o in module.child.ids : upper(o)]` for the whole call
#- child/main.tf.json
{ "output": { "ids": { "value": "${[{ id = 1 }][*].id}" } } }

module "child" { source = "./child" }
locals { a = element(module.child.ids, 0) }
#- child/main.tf
variable "on" { default = true }
resource "terraform_data" "this" { count = var.on ? 1 : 0 }
output "ids" { value = terraform_data.this[*].id }
#- child/terraform.tfvars
on = false

module "child" {
  source   = "./child"
  for_each = toset(["id"])
  on       = var.off
}
locals { a = element(module.child.id.ids, 0) }
#>                   ^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false
#> manual: Use `try(element(module.child.id.ids, 0), null)` for the whole call
#- child/main.tf
variable "on" {}
resource "terraform_data" "this" { count = var.on ? 1 : 0 }
output "ids" { value = terraform_data.this[*].id }
output "id" { value = 1 }

### A switch is followed into a module's own calls
module "child" {
  source = "./child"
  on     = false
#>         ^^^^^ warning fails-by-default: This makes the module's `module.inner.output.id` fail: `var.id` is null
}
#- child/main.tf
variable "on" { default = true }
resource "terraform_data" "this" { count = var.on ? 1 : 0 }
module "inner" {
  source = "./inner"
  id     = one(terraform_data.this[*].id)
}
#- child/inner/main.tf
variable "id" { default = "a" }
output "id" { value = "id-${var.id}" }

### The module passes the list on to a remote one
module "child" {
  source = "./child"
  id     = terraform_data.three[*].id
}
#- child/main.tf
variable "id" {}
module "remote" {
  source = "example/remote/any"
  id     = var.id
}

### Of two failures in one attribute, the second is the argument's
module "child" {
  source = "./child"
#>         ^^^^^^^^^ warning type-mismatch: The module's `output.id` fails: can't insert a list into a string
  id     = terraform_data.three[*].id
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: This makes the module's `output.id` fail: can't insert a list into a string
}
#- child/main.tf
variable "id" {}
output "id" { value = "${[]}-${var.id}" }

### An output that's null has no attributes
module "child" {
  source = "./child"
  on     = false
}
locals { a = module.child.this.id }
#>           ^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: With the arguments of the module, `module.child.this` is null
#- child/main.tf
variable "on" {}
resource "terraform_data" "this" { count = var.on ? 1 : 0 }
output "this" { value = one(terraform_data.this[*]) }

### An ID that decides the instances in an inner module
module "child" {
  source = "./child"
  id     = terraform_data.single.id
#>         ^^^^^^^^^^^^^^^^^^^^^^^^ warning count-unknown: This makes the module's `module.inner.terraform_data.this` fail: `count` must be known before apply
}
#- child/main.tf
variable "id" {}
module "inner" {
  source = "./inner"
  id     = var.id
}
#- child/inner/main.tf
variable "id" {}
resource "terraform_data" "this" { count = var.id == "" ? 0 : 1 }

### A list that reaches a provisioner through `self`
module "child" {
  source = "./child"
  id     = terraform_data.three[*].id
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: This makes the module's `terraform_data.this` fail: can't insert a list into a string
}
#- child/main.tf
variable "id" {}
resource "terraform_data" "this" {
  input = var.id
  provisioner "local-exec" { command = "echo ${self.input}" }
}

### A `check` block has no address
module "child" {
  source = "./child"
  on     = false
#>         ^^^^^ warning fails-by-default: This makes the module's `check` fail: `terraform_data.this` is empty
#> There, use `one(terraform_data.this[*].id)` (null while off)
}
#- child/main.tf
variable "on" { default = true }
resource "terraform_data" "this" { count = var.on ? 1 : 0 }
check "id" {
  assert { condition = terraform_data.this[0].id != "" }
}

### The argument isn't to blame if the variable's type doesn't fit the module
module "child" {
  source = "./child"
#>         ^^^^^^^^^ warning type-mismatch: The module's `output.id` fails: `upper` takes a string, not a list
#> There, use `[for o in var.ids : upper(o)]` for the whole call
  ids    = terraform_data.three[*].id
}
#- child/main.tf
variable "ids" { type = list(string) }
output "id" { value = upper(var.ids) }

### Several arguments lead to the failure
module "child" {
  source     = "./child"
  azs        = ["a", "b"]
  create_nat = false
#>             ^^^^^ warning fails-by-default: This makes the module's `output.id` fail: `values(terraform_data.nat)` is empty
}
#- child/main.tf
variable "azs" { default = ["a"] }
variable "create_nat" { default = true }
resource "terraform_data" "nat" { for_each = toset([for az in var.azs : az if var.create_nat]) }
output "id" { value = values(terraform_data.nat)[0].id }

module "child" {
  source = "./child"
  name   = "web"
  rules  = { a = { port = 80 }, b = { prot = 80 } }
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning unknown-attribute: `rules["b"]` makes the module's `terraform_data.rule` fail: in some instances, `each.value` has no `port`
}
#- child/main.tf
variable "name" {}
variable "rules" {}
resource "terraform_data" "rule" {
  for_each = { for key, rule in var.rules : "${var.name}-${key}" => rule }
  input    = each.value.port
}

module "child" {
  source = "./child"
#>         ^^^^^^^^^ warning fails-by-default: Without `subnet`, the module's `terraform_data.this` fails: `var.subnet` is null
  name   = "web"
}
#- child/main.tf
variable "name" {}
variable "subnet" { default = null }
resource "terraform_data" "this" {
  for_each = toset([var.name])
  input    = "${each.key}-${var.subnet}"
}

### Another argument only creates the instances that fail
module "child" {
  source = "./child"
#>         ^^^^^^^^^ warning fails-by-default: Without `subnet`, the module's `terraform_data.this` fails: `var.subnet` is null
  names  = ["web"]
}
#- child/main.tf
variable "names" {}
variable "subnet" { default = null }
resource "terraform_data" "this" {
  for_each = toset(var.names)
  input    = "${each.key}-${var.subnet}"
}

module "child" {
  source = "./child"
  names  = ["web"]
  size   = 0
#>         ^ warning fails-by-default: This makes the module's `terraform_data.this` fail: `range(var.size)` is empty
}
#- child/main.tf
variable "names" {}
variable "size" {}
resource "terraform_data" "this" {
  for_each = toset(var.names)
  input    = element(range(var.size), 0)
}

module "child" {
  source = "./child"
#>         ^^^^^^^^^ warning fails-by-default: Without `spares`, the module's `terraform_data.this` fails: `distinct(var.spares)` is empty
  names  = ["web"]
}
#- child/main.tf
variable "names" {}
variable "spares" { default = [] }
resource "terraform_data" "this" {
  for_each = toset(var.names)
  input    = element(distinct(var.spares), 0)
}

### No argument differs from its default
module "child" { source = "./child" }
#>                        ^^^^^^^^^ warning fails-by-default: Without `extra`, the module's `output.first` fails: `concat(var.zones, var.extra)` is empty
#- child/main.tf
variable "zones" { default = [] }
variable "extra" { default = [] }
output "first" { value = concat(var.zones, var.extra)[0] }

### One argument breaks the module in two ways
module "child" {
  source = "./child"
  ids    = terraform_data.three[*].id
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: This makes the module's `output.name` fail: `upper` takes a string, not a list
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: This makes the module's `output.last` fail: `var.ids` has no `[3]`
}
#- child/main.tf
variable "ids" {}
output "last" { value = var.ids[3] }
output "name" { value = upper(var.ids) }

### A splat of the wrong type reaches a call that may have no instances
module "child" {
  source = "./child"
  id     = terraform_data.three[*].id
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: This makes the module's `module.inner.output.both` fail: `upper` takes a string, not a list
  ids    = []
}
#- child/main.tf
variable "id" {}
variable "ids" {}
module "inner" {
  source = "./inner"
  count  = terraform.workspace == "prod" ? 1 : 0
  id     = var.id
  ids    = var.ids
}
#- child/inner/main.tf
variable "id" {}
variable "ids" {}
output "both" { value = [upper(var.id), var.ids[0]] }

### A switch only leads to a typo, which the module has copied
module "child" {
  source = "./child"
  create = true
  rules  = [{ prot = 80 }]
#>         ^^^^^^^^^^^^^^^ warning unknown-attribute: This makes the module's `terraform_data.rule` fail: `merge({ open = true }, rule)` has no `port`
}
#- child/main.tf
variable "create" { default = false }
variable "rules" {}
resource "terraform_data" "rule" {
  count = var.create ? 1 : 0
  input = [for rule in var.rules : merge({ open = true }, rule).port]
}

### A switch of the caller makes a list in the module too short
module "child" {
  source  = "./child"
  entries = { token = join("", terraform_data.off[*].id) }
#>          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: This makes the module's `output.by_name` fail: `zipmap` takes one key for each value
}
#- child/main.tf
variable "entries" { type = map(string) }
output "by_name" { value = zipmap(keys(var.entries), compact([for entry in var.entries : entry])) }

### A type that lacks an attribute is one cause, but a repeated typo isn't
module "child" {
  source = "./child"
  env = [
    { name = "A", secret = true, vaule = 1 },
#>                ^^^^^^ warning ignored-attribute: The type of `env` has no `secret` here, so it's ignored
#>                               ^^^^^ warning ignored-attribute: The type of `env` has no `vaule` here, so it's ignored
#> manual: Use `value`
    { name = "B", secret = true, "vaule" = 2 },
#>                               ^^^^^^^ warning ignored-attribute: The type of `env` has no `vaule` here, so it's ignored
#> manual: Use `value` instead of `vaule`
  ]
}
#- child/main.tf
variable "env" { type = list(object({ name = string, value = optional(string) })) }

module "child" {
  source = "./child"
  pool   = { extra = 1, disk = { extra = 2 } }
#>           ^^^^^ warning ignored-attribute: The type of `pool` has no `extra` here, so it's ignored
#>                               ^^^^^ warning ignored-attribute: The type of `pool` has no `extra` here, so it's ignored
}
#- child/main.tf
variable "pool" { type = object({ disk = object({ size = optional(number) }) }) }

### A wrong type that no argument is sure to repair
module "child" { source = "./child" }
#>                        ^^^^^^^^^ warning unknown-attribute: The module's `output.names` fails with the default of `env`: the elements have no `name`
#- child/main.tf
variable "env" { default = [] }
output "names" { value = [for entry in concat([{ nmae = "A" }], var.env) : entry.name] }

### A block in one that's switched off
module "child" {
  source = "./child"
  disks  = []
  nics   = [1]
#>         ^^^ warning type-mismatch: This makes the module's `other_thing.this` fail: `var.nics` has no `[2]`
}
#- child/main.tf
variable "disks" {}
variable "nics" {}
resource "other_thing" "this" {
  dynamic "disk" {
    for_each = var.disks
    content {
      dynamic "label" {
        for_each = var.nics
        content { name = var.nics[1] }
      }
    }
  }
  dynamic "nic" {
    for_each = var.nics
    content { name = var.nics[2] }
  }
}

### An output leaves a block of the caller without instances
module "child" {
  source = "./child"
  on     = false
}
resource "terraform_data" "this" { count = module.child.size }
locals { a = terraform_data.this[0].id }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: With the arguments of the module, `terraform_data.this` is empty
#> manual: Use `try(terraform_data.this[0].id, null)` (null while off)
#- child/main.tf
variable "on" {}
output "size" { value = var.on ? 1 : 0 }

### The module's own call is to blame
module "child" {
  source = "./child"
#>         ^^^^^^^^^ warning type-mismatch: The module's `module.inner.output.id` fails: `upper` takes a string, not a list
  id     = terraform_data.three[*].id
}
#- child/main.tf
variable "id" {}
module "inner" {
  source = "./inner"
  id     = [length(var.id)]
}
#- child/inner/main.tf
variable "id" {}
output "id" { value = upper(var.id) }

### A switch only leads to a splat of the wrong type
module "child" {
  source = "./child"
  plain  = false
  ids    = terraform_data.three[*].id
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: This makes the module's `output.id` fail: `upper` takes a string, not a list
}
#- child/main.tf
variable "plain" { default = true }
variable "ids" {}
output "id" { value = var.plain ? "" : upper(var.ids) }

### An ID that two blocks take for their keys is one finding
module "child" {
  source = "./child"
  ids    = [terraform_data.single.id]
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning for-each-unknown: This makes the module's `terraform_data.a` fail: `for_each` keys must be known before apply
}
#- child/main.tf
variable "ids" {}
resource "terraform_data" "a" { for_each = toset(var.ids) }
resource "terraform_data" "b" { for_each = { for id in var.ids : id => id } }

### An unknown value that reaches a `count` and a `for_each` gets one finding
module "child" {
  source = "./child"
  ids    = [terraform_data.single.id]
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning count-unknown: This makes the module's `terraform_data.b` fail: `count` must be known before apply
}
#- child/main.tf
variable "ids" {}
resource "terraform_data" "b" { count = length(distinct(var.ids)) }
resource "terraform_data" "a" { for_each = toset(var.ids) }
