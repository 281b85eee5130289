### A loop variable has no `value`
locals { a = [for host in var.hosts : host.value.name] }
#>                                    ^^^^^^^^^^^^^^^ warning unknown-attribute: The elements have no `value`
#> manual: Use `host.name`

locals { a = [for name in var.names : name.value] }
#>                                    ^^^^^^^^^^ warning unknown-attribute: `name` is a string, so it has no `value`
#> manual: Use `name`

locals { a = [for host in var.hosts : host.value] }
#>                                    ^^^^^^^^^^ warning unknown-attribute: The elements have no `value`
#> guess: Use `host` (the whole element)

### Without `value`, the attribute is still missing
locals { a = [for host in var.hosts : host.value.region] }
#>                                    ^^^^^^^^^^^^^^^^^ warning unknown-attribute: The elements have no `value`

### A loop lacks a filter for null
variable "apps" { default = { web = { port = 80, health = { path = "/" } }, job = { port = 1, health = null } } }
locals {
  a = [for s in var.apps : s.health.path]
#>                         ^^^^^^^^^^^^^ warning fails-by-default: With the default of `var.apps`, `s.health` is null (in `var.apps["job"]`)
#> manual: Use `[for s in var.apps : s.health.path if s.health != null]` for the whole loop
}

variable "apps" { default = { web = { port = 80, health = { path = "/" } }, job = { port = 1, health = null } } }
locals { a = { for s in var.apps : s.health.path => s.port... } }
#>                                 ^^^^^^^^^^^^^ warning fails-by-default: With the default of `var.apps`, `s.health` is null (in `var.apps["job"]`)
#> manual: Use `{ for s in var.apps : s.health.path => s.port... if s.health != null }` for the whole loop

variable "apps" { default = { web = { port = 80, health = { path = "/" } }, job = { port = 1, health = null } } }
locals { a = [for s in var.apps : s.health.path if s.port > 0] }
#>                                ^^^^^^^^^^^^^ warning fails-by-default: With the default of `var.apps`, `s.health` is null (in `var.apps["job"]`)
#> manual: Use `[for s in var.apps : s.health.path if s.health != null && s.port > 0]` for the whole loop

variable "apps" { default = { web = { port = 80, health = { path = "/" } }, job = { port = 1, health = null } } }
locals { a = [for s in var.apps : s.health.path if s.port > 0 || false] }
#>                                ^^^^^^^^^^^^^ warning fails-by-default: With the default of `var.apps`, `s.health` is null (in `var.apps["job"]`)
#> manual: Use `[for s in var.apps : s.health.path if s.health != null && (s.port > 0 || false)]` for the whole loop

### The filter belongs to the loop whose element has the null
variable "apps" { default = { web = { health = { path = "/" } }, job = { health = null } } }
locals { a = [for s in var.apps : [for n in [1, 2] : s.health.path]] }
#>                                                   ^^^^^^^^^^^^^ warning fails-by-default: With the default of `var.apps`, `s.health` is null
#> manual: Use `[for s in var.apps : [for n in [1, 2] : s.health.path] if s.health != null]` for the whole loop

### A filter doesn't protect the condition itself
variable "apps" { default = { web = { health = { path = "/" } }, job = { health = null } } }
locals { a = [for s in var.apps : s if s.health.path != ""] }
#>                                     ^^^^^^^^^^^^^ warning fails-by-default: With the default of `var.apps`, `s.health` is null (in `var.apps["job"]`)

### A template's loop takes no filter
variable "apps" { default = { web = { health = { path = "/" } }, job = { health = null } } }
locals { a = "%{for s in var.apps}${s.health.path}%{endfor}" }
#>                                  ^^^^^^^^^^^^^ warning fails-by-default: With the default of `var.apps`, `s.health` is null (in `var.apps["job"]`)

### The null is in a local
locals {
  apps = { web = { health = { path = "/" } }, job = { health = null } }
  a    = [for s in local.apps : s.health.path]
#>                              ^^^^^^^^^^^^^ error type-mismatch: `s.health` is null (in `local.apps["job"]`)
#> manual: Use `[for s in local.apps : s.health.path if s.health != null]` for the whole loop
}

### A call passes the null
module "m" {
  source = "./m"
  apps   = [{ health = { path = "/" } }, {}]
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: `apps[1]` makes the module's `output.paths` fail: `s.health` is null
#> There, use `[for s in var.apps : s.health.path if s.health != null]` for the whole loop
}
#- m/main.tf
variable "apps" { type = list(object({ health = optional(object({ path = string })) })) }
output "paths" { value = [for s in var.apps : s.health.path] }

### An optional object is a condition
variable "apps" { type = map(object({ health = optional(object({ path = string })) })) }
locals { a = [for name, s in var.apps : name if s.health] }
#>                                              ^^^^^^^^ warning type-mismatch: A condition must be a bool, not an object
#> manual: Use `s.health != null`

### A map as a condition may be meant as a test for elements
locals { a = [for name, s in var.sites : name if s.tags] }
#>                                               ^^^^^^ warning type-mismatch: A condition must be a bool, not a map
