### Only the author can choose between one instance and all of them
resource "aws_instance" "this" { vpc_security_group_ids = [terraform_data.site.id] }
#>                                                         ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
#> update: Use `values(terraform_data.site)[*].id` without the brackets

resource "aws_instance" "this" { vpc_security_group_ids = [terraform_data.three.id] }
#>                                                         ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> update: Use `terraform_data.three[*].id` without the brackets
#> guess: Use `terraform_data.three[0].id` (only the first)

### Only the author can drop a key that names an instance
locals { a = terraform_data.single["eu"].id }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.single` is a single resource, so it takes no index
#> guess: Use `terraform_data.single.id` (drops the key)

locals { a = terraform_data.single[1].id }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.single` is a single resource, so it takes no index
#> update: Use `terraform_data.single.id`

locals { a = [for name in var.names : terraform_data.single[name].id] }
#>                                    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.single` is a single resource, so it takes no index
#> update: Use `terraform_data.single.id`

locals { a = terraform_data.one["eu"].id }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.one` uses `count`, so it has no `["eu"]`
#> update: Use `terraform_data.one[0].id`

locals { a = terraform_data.single[0].id }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.single` is a single resource, so it takes no index
#> unsafe: Use `terraform_data.single.id`

### Strings that are the attribute's values already
variable "subnet_arns" { type = list(string) }
locals {
  a = var.subnet_arns[*].arn
#>    ^^^^^^^^^^^^^^^^^^^^^^ error unknown-attribute: Each element is a string, so it has no `arn`
#> manual: Use `var.subnet_arns`
  b = var.subnet_arns[*].id
#>    ^^^^^^^^^^^^^^^^^^^^^ error unknown-attribute: Each element is a string, so it has no `id`
  c = var.zones[*].id
#>    ^^^^^^^^^^^^^^^ error unknown-attribute: Each element is a string, so it has no `id`
  d = var.zones[*].length
#>    ^^^^^^^^^^^^^^^^^^^ error unknown-attribute: Each element is a string, so it has no `length`
}

locals {
  servers = aws_instance.web[*].arn
  a       = local.servers[*].arn
#>          ^^^^^^^^^^^^^^^^^^^^ error unknown-attribute: Each element is a string, so it has no `arn`
#> manual: Use `local.servers`
  b       = local.servers[*].id
#>          ^^^^^^^^^^^^^^^^^^^ error unknown-attribute: Each element is a string, so it has no `id`
}

### An attempt at `value` isn't an attribute of the element
resource "terraform_data" "this" {
  for_each = var.any
  input    = [each.val, each.val.size, each.limits.value.depth, each.volume]
#>            ^^^^^^^^ error unknown-attribute: `each` only has `key` and `value`
#> manual: Use `each.value`
#>                      ^^^^^^^^^^^^^ error unknown-attribute: `each` only has `key` and `value`
#> manual: Use `each.value.size`
#>                                     ^^^^^^^^^^^^^^^^^^^^^^^ error unknown-attribute: `each` only has `key` and `value`
#> manual: Use `each.value.limits.depth`
#>                                                              ^^^^^^^^^^^ error unknown-attribute: `each` only has `key` and `value`
#> guess: Use `each.value.volume` (if it's an attribute)
}

### Brackets would nest a fallback that's a list
locals { settings = { group = "sg-1" } }
resource "aws_instance" "this" { vpc_security_group_ids = try(local.settings["group"], ["sg-0"]) }
#>                                                        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `vpc_security_group_ids` takes a set, not a string

locals { settings = { group = "sg-1" } }
resource "aws_instance" "this" { vpc_security_group_ids = try(local.settings["group"], "sg-0") }
#>                                                        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `vpc_security_group_ids` takes a set, not a string
#> update: Use `[try(local.settings["group"], "sg-0")]`

### Null fails if a provider requires the argument
resource "aws_iam_role_policy_attachment" "this" { policy_arn = terraform_data.off[0].id }
#>                                                              ^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false: `terraform_data.off` has no instances
#> guess: Use `one(terraform_data.off[*].id)` (null while off)

resource "aws_iam_role_policy_attachment" "this" { policy_arn = element(terraform_data.off[*].id, 0) }
#>                                                                      ^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false: `terraform_data.off[*].id` is empty
#> guess: Use `one(terraform_data.off[*].id)` (null while off)
#> guess: Use `try(element(terraform_data.off[*].id, 0), null)` (null while off)

resource "terraform_data" "this" { input = terraform_data.off[0].id }
#>                                         ^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false
#> manual: Use `one(terraform_data.off[*].id)` (null while off)

### Nothing catches the last argument of `try`
resource "terraform_data" "other" { count = var.off ? 1 : 0 }
locals { a = try(terraform_data.off[0].id, terraform_data.other[0].id) }
#>                                         ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false
#> manual: Use `one(terraform_data.other[*].id)` (null while off)

locals { a = try(terraform_data.maybe[0].id, terraform_data.off[0].id) }

locals { a = try(try(terraform_data.off[0].id, terraform_data.off[1].id), "") }

### A list that's too short for the instances
locals { ranges = ["10.0.0.0/24"] }
resource "terraform_data" "this" {
  count = 2
  input = [local.ranges[count.index], local.ranges[count.index * 2]]
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `local.ranges` has fewer elements than there are instances, so the instance `[1]` fails
#>                                    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: In the instance `[1]`, `local.ranges` has no `[count.index * 2]`
}

### An argument that belongs in a nested block
resource "aws_cloudfront_distribution" "this" { trusted_key_groups = [terraform_data.single.id] }
#>                                                                    ^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `trusted_key_groups` only takes this in a nested block, such as `default_cache_behavior`

resource "aws_cloudfront_distribution" "this" { trusted_key_groups = var.host }
#>                                                                   ^^^^^^^^ error type-mismatch: `trusted_key_groups` takes a list, not an object
#> update: Use `[var.host]`

### An object that lacks attributes
locals { role = { groups = [for name in var.names : upper(name)] } }
module "job" {
  source = "./job"
  role   = local.role
#>         ^^^^^^^^^^ error type-mismatch: `local.role` lacks `address` and `token`
  quota  = { cores = 1 }
#>         ^^^^^^^^^^^^^ error type-mismatch: This object lacks `disks`, `hours` and 2 more attributes
}
#- job/main.tf
variable "role" { type = object({ address = string, token = string, groups = list(string) }) }
variable "quota" { type = object({ cores = number, disks = number, hours = number, nodes = number, size = number }) }

### An argument that turns on code whose own value is only known after apply
module "with_literal" {
  source = "./app"
  on     = true
#>         ^^^^ warning count-unknown: This makes the module's `terraform_data.this` fail: `count` must be known before apply
  store  = { network = "a" }
}
module "with_id" {
  source = "./app"
  on     = true
  store  = { network = terraform_data.single.id }
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning count-unknown: This makes the module's `terraform_data.this` fail: `count` must be known before apply
}
module "off" {
  source = "./app"
  on     = false
  store  = { network = "a" }
}
#- app/main.tf
variable "on" { type = bool }
variable "store" { type = object({ network = string }) }
resource "terraform_data" "secret" { count = var.on && var.store != null ? 1 : 0 }
resource "terraform_data" "this" { count = one(terraform_data.secret[*].id) == "" ? 1 : 0 }

### A switch only counts in an inner call that surely has instances
module "sure" {
  source = "./app"
  on     = true
#>         ^^^^ warning count-unknown: This makes the module's `module.inner.terraform_data.this` fail: `count` must be known before apply
}
module "unsure" {
  source = "./app"
  on     = true
  size   = length(file("sites.txt"))
}
#- app/main.tf
variable "on" { type = bool }
variable "size" { default = 1 }
resource "terraform_data" "secret" { count = var.on ? 1 : 0 }
module "inner" {
  source = "./inner"
  count  = var.size
  secret = one(terraform_data.secret[*].id)
}
#- app/inner/main.tf
variable "secret" { type = string }
resource "terraform_data" "this" { count = var.secret == "" ? 1 : 0 }
