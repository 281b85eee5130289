### A `dynamic` block that never uses its iterator takes the object for a list
resource "aws_s3_bucket" "a" {
  dynamic "website" {
    for_each = var.null_object
#>             ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> unsafe: Use `var.null_object[*]`
    content {
    }
  }
}

resource "aws_s3_bucket" "a" {
  dynamic "website" {
    for_each = var.null_object
#>             ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> unsafe: Use `var.null_object[*]`
    content { index_document = var.null_object.name }
  }
}

resource "aws_s3_bucket" "a" {
  dynamic "website" {
    for_each = try(var.null_object, [])
#>                 ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null: `try` only falls back for a missing value, not for null
#> unsafe: Use `var.null_object[*]`
    content { index_document = var.null_object.name }
  }
}

variable "key" { type = string }
resource "aws_s3_bucket" "a" {
  for_each = toset(["logs"])
  dynamic "website" {
    for_each = var.null_object
#>             ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> unsafe: Use `var.null_object[*]`
    content { index_document = "${each.key}/${var.key}" }
  }
}

### So does a body that reads one of the object's own attributes
resource "aws_s3_bucket" "a" {
  dynamic "website" {
    for_each = var.null_object
#>             ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> unsafe: Use `var.null_object[*]`
    content { index_document = website.value.name }
#>                             ^^^^^^^^^^^^^^^^^^ warning unknown-attribute: `var.null_object` is one object, so `for_each` iterates over its attributes
#> unsafe: Use `var.null_object[*]` in `for_each`
  }
}

resource "aws_s3_bucket" "a" {
  dynamic "website" {
    for_each = var.null_object
#>             ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> unsafe: Use `var.null_object[*]`
    iterator = site
    content { index_document = lookup(site.value, "name", null) }
#>                                    ^^^^^^^^^^ warning type-mismatch: `var.null_object` is one object, so `for_each` iterates over its attributes
#> unsafe: Use `var.null_object[*]` in `for_each`
  }
}

output "a" { value = [for o in var.null_object : upper(o["name"])] }
#>                             ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> unsafe: Use `var.null_object[*]`
#>                                                     ^^^^^^^^^ warning unknown-attribute: `o` is a string, so it has no `name`

output "a" { value = "%{for o in var.null_object}${o.name}%{endfor}" }
#>                               ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> unsafe: Use `var.null_object[*]`
#>                                                 ^^^^^^ warning unknown-attribute: `o` is a string, so it has no `name`

resource "aws_s3_bucket" "a" {
  dynamic "website" {
    for_each = var.null_object
#>             ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> manual: Use `var.null_object[*]`
#> manual: Use `merge(var.null_object, {})`
    content { index_document = each.value.name }
#>                             ^^^^^^^^^^^^^^^ error wrong-instance-key: `each.value` only exists in a block with `for_each`
  }
}

### The fix is manual if the code may also work as it is
variable "cache" {
  type    = object({ enabled = bool, log = optional(object({ enabled = bool })) })
  default = null
}
resource "other_thing" "a" {
  dynamic "cache" {
    for_each = var.cache
#>             ^^^^^^^^^ warning fails-by-default: Fails when `var.cache` is null
#> manual: Use `var.cache[*]`
#> manual: Use `merge(var.cache, {})`
    content { enabled = cache.value.enabled }
  }
}

variable "environment" {
  type    = object({ variables = map(string) })
  default = null
}
resource "aws_lambda_function" "a" {
  dynamic "environment" {
    for_each = var.environment
#>             ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.environment` is null
#> manual: Use `var.environment[*]`
    content { variables = environment.value.variables }
#>                        ^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: `var.environment` is one object, so `for_each` iterates over its attributes
#> unsafe: Use `var.environment[*]` in `for_each`
  }
}

variable "environment" {
  type    = object({ variables = map(string) })
  default = null
}
output "a" { value = [for e in var.environment : e.variables] }
#>                             ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.environment` is null
#> manual: Use `var.environment[*]`
#> manual: Use `coalesce(var.environment, {})`

### A loop that only reads an attribute becomes a splat
output "a" { value = [for o in var.null_object : o.name] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error single-value-splat: `var.null_object` is a single value
#> update: Use `var.null_object[*].name`

### An optional attribute is an optional object too
variable "buckets" {
  type    = map(object({ site = optional(object({ index = string })) }))
  default = { logs = {} }
}
resource "aws_s3_bucket" "a" {
  for_each = var.buckets
  dynamic "website" {
    for_each = each.value.site
#>             ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `each.value.site` is null
#> unsafe: Use `each.value.site[*]`
    content {
    }
  }
}

### The repair is named at a call that passes null
module "site" {
  source = "./site"
  site   = null
#>         ^^^^ warning fails-by-default: This makes the module's `aws_s3_bucket.a` fail: `var.site` is null
#> There, use `var.site[*]`
}
#- site/main.tf
variable "site" { type = object({ index = string }) }
resource "aws_s3_bucket" "a" {
  dynamic "website" {
    for_each = var.site
    content {
    }
  }
}

### Neither `coalesce` nor a splat fits next to `{}`
resource "aws_s3_bucket" "a" {
  dynamic "website" {
    for_each = var.size > 0 ? var.null_object : {}
    content {
    }
  }
}

### Code that visits or counts the attributes gets no splat
resource "aws_autoscaling_group" "a" {
  dynamic "tag" {
    for_each = var.null_object
#>             ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> unsafe: Use `merge(var.null_object, {})`
    content {
      key   = tag.key
      value = tag.value
    }
  }
}

output "a" { value = { for k, v in var.null_object : k => upper(v) } }
#>                                 ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> unsafe: Use `coalesce(var.null_object, {})`

output "a" { value = [for v in var.null_object : "a"] }
#>                             ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> unsafe: Use `coalesce(var.null_object, {})`

resource "terraform_data" "a" { count = length(keys(var.null_object)) }
#>                                                  ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> unsafe: Use `coalesce(var.null_object, {})`

resource "terraform_data" "a" { for_each = var.null_object }
#>                                         ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> unsafe: Use `merge(var.null_object, {})`

variable "pool" {
  type    = object({ max = optional(number), ssl = optional(bool), tags = optional(list(string)) })
  default = null
}
output "a" { value = { for k, v in var.pool : k => v if v != null } }
#>                                 ^^^^^^^^ warning fails-by-default: Fails when `var.pool` is null
#> unsafe: Use `merge(var.pool, {})`

### A block may use its iterator under a wrong name
resource "aws_autoscaling_group" "a" {
  dynamic "tag" {
    for_each = var.null_object
#>             ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> unsafe: Use `merge(var.null_object, {})`
    content { key = each.key }
#>                  ^^^^^^^^ error wrong-instance-key: `each.key` only exists in a block with `for_each`
#> unsafe: Use `tag.key`
  }
}

### A name that the members can have too may be theirs
variable "sizes" {
  type    = object({ default = map(string), spot = map(string) })
  default = null
}
output "a" { value = { for pool, m in var.sizes : pool => lookup(m, "default", "small") } }
#>                                    ^^^^^^^^^ warning fails-by-default: Fails when `var.sizes` is null
#> unsafe: Use `coalesce(var.sizes, {})`

variable "sizes" {
  type    = object({ default = map(string), spot = map(string) })
  default = null
}
resource "other_thing" "a" {
  dynamic "pool" {
    for_each = var.sizes
#>             ^^^^^^^^^ warning fails-by-default: Fails when `var.sizes` is null
#> unsafe: Use `merge(var.sizes, {})`
    content {
      name = pool.key
      size = pool.value["default"]
    }
  }
}

variable "records" {
  type    = object({ name = object({ name = string }), web = object({ name = string }) })
  default = null
}
resource "other_thing" "a" {
  dynamic "record" {
    for_each = var.records
#>             ^^^^^^^^^^^ warning fails-by-default: Fails when `var.records` is null
#> unsafe: Use `merge(var.records, {})`
    content { name = record.value.name }
  }
}

variable "records" {
  type    = object({ name = object({ name = string }), web = object({ name = string }) })
  default = null
}
output "a" { value = [for o in var.records : o.name] }
#>                             ^^^^^^^^^^^ warning fails-by-default: Fails when `var.records` is null
#> unsafe: Use `coalesce(var.records, {})`

variable "records" {
  type    = object({ name = string, web = object({ name = string }) })
  default = null
}
output "a" { value = [for k, o in var.records : o.name if k == "web"] }
#>                                ^^^^^^^^^^^ warning fails-by-default: Fails when `var.records` is null
#> unsafe: Use `merge(var.records, {})`

### A map isn't one object
variable "labels" {
  type    = map(string)
  default = null
}
resource "aws_s3_bucket" "a" {
  dynamic "website" {
    for_each = var.labels
#>             ^^^^^^^^^^ warning fails-by-default: Fails when `var.labels` is null
#> unsafe: Use `merge(var.labels, {})`
    content {
    }
  }
}

### Code that uses the key may visit the attributes
variable "x" {
  type    = object({ on = bool, logs = map(bool) })
  default = null
}
output "a" { value = [for k, v in var.x : k if try(v.on, v)] }
#>                                ^^^^^ warning fails-by-default: Fails when `var.x` is null
#> manual: Use `var.x[*]`
#> manual: Use `merge(var.x, {})`

variable "x" {
  type    = object({ on = bool, logs = map(bool) })
  default = null
}
resource "other_thing" "a" {
  dynamic "site" {
    for_each = var.x
#>             ^^^^^ warning fails-by-default: Fails when `var.x` is null
#> manual: Use `var.x[*]`
#> manual: Use `merge(var.x, {})`
    content {
      name = site.key
      on   = try(site.value.on, site.value)
    }
  }
}

### So may content with a misnamed iterator or a syntax error
variable "x" {
  type    = object({ cpu = object({ max = number }) })
  default = null
}
resource "other_thing" "a" {
  dynamic "site" {
    for_each = var.x
#>             ^^^^^ warning fails-by-default: Fails when `var.x` is null
#> manual: Use `var.x[*]`
#> manual: Use `merge(var.x, {})`
    content {
      max = each.value.max
#>          ^^^^^^^^^^^^^^ error wrong-instance-key: `each.value` only exists in a block with `for_each`
#> unsafe: Use `site.value.max`
    }
  }
}

resource "other_thing" "a" {
  dynamic "site" {
    for_each = var.null_object
#>             ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> manual: Use `var.null_object[*]`
#> manual: Use `merge(var.null_object, {})`
    content {
      name = upper(site.value
#>                      ^^^^^ error syntax-error: A `(` isn't closed, expected `)`
    }
  }
}

resource "other_thing" "a" {
  dynamic "site" {
    for_each = var.null_object
#>             ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> manual: Use `var.null_object[*]`
#> manual: Use `merge(var.null_object, {})`
    content {
      name: site.value
#>    ^^^^^^^^^^^^^^^^ error syntax-error: Expected `name = value` or a block
    }
  }
}

### With its key, a block only gets an automatic splat if it surely fails
resource "other_thing" "a" {
  dynamic "tag" {
    for_each = var.null_object
#>             ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> manual: Use `var.null_object[*]`
    content {
      key   = tag.key
      value = try(tag.value.name, tag.value)
#>                ^^^^^^^^^^^^^^ warning unknown-attribute: `var.null_object` is one object, so `for_each` iterates over its attributes (the fallback always wins)
#> manual: Use `var.null_object[*]` in `for_each`
    }
  }
}

resource "other_thing" "a" {
  dynamic "tag" {
    for_each = var.null_object
#>             ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> unsafe: Use `var.null_object[*]`
    content {
      key   = tag.key
      value = tag.value.name
#>            ^^^^^^^^^^^^^^ warning unknown-attribute: `var.null_object` is one object, so `for_each` iterates over its attributes
#> unsafe: Use `var.null_object[*]` in `for_each`
    }
  }
}

### The same goes for a loop with a key
output "a" { value = { for i, o in var.null_object : i => o.name } }
#>                                 ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> unsafe: Use `var.null_object[*]`
#>                                                        ^^^^^^ warning unknown-attribute: `o` is a string, so it has no `name`

output "a" { value = [for k, o in var.null_object : o.name if k != "name"] }
#>                                ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> manual: Use `var.null_object[*]`

### A counted object gets its splat first, and both fixes are manual
resource "terraform_data" "a" { count = length(var.null_object) }
#>                                             ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> manual: Use `var.null_object[*]` (may change instance keys)
#> manual: Use `coalesce(var.null_object, {})`

resource "terraform_data" "a" { count = var.off ? 0 : 2 * length((var.null_object)) }
#>                                                                ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> manual: Use `var.null_object[*]` (may change instance keys)
#> manual: Use `coalesce(var.null_object, {})`

locals { size = length(var.null_object) }
#>                     ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> manual: Use `var.null_object[*]` (may change instance keys)
#> manual: Use `coalesce(var.null_object, {})`
resource "terraform_data" "a" { count = local.size }

locals { site = var.null_object }
resource "terraform_data" "a" { count = length(local.site) }
#>                                             ^^^^^^^^^^ warning fails-by-default: Fails when `local.site` is null
#> manual: Use `local.site[*]` (may change instance keys)
#> manual: Use `coalesce(local.site, {})`

resource "terraform_data" "a" { count = length(try(var.null_object, null)) }
#>                                                 ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> manual: Use `var.null_object[*]` (may change instance keys)
#> manual: Use `coalesce(var.null_object, {})`

### A length that doesn't become a count keeps its one fix
resource "terraform_data" "a" { count = length(var.null_object) > 0 ? 1 : 0 }
#>                                             ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> unsafe: Use `coalesce(var.null_object, {})`

resource "terraform_data" "a" { input = length(var.null_object) }
#>                                             ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> unsafe: Use `coalesce(var.null_object, {})`

variable "logs" {
  type    = map(string)
  default = null
}
resource "terraform_data" "a" { count = length(var.logs) }
#>                                             ^^^^^^^^ warning fails-by-default: Fails when `var.logs` is null
#> unsafe: Use `coalesce(var.logs, {})`
