### A splat through an optional object gets the filter of its `for`
variable "vms" {
  type    = list(object({ dns = optional(object({ zone = string })) }))
  default = [{}, { dns = { zone = "a" } }]
}
output "a" { value = var.vms[*].dns.zone }
#>                   ^^^^^^^^^^^^^^^^^^^ warning fails-by-default: With the default of `var.vms`, `dns` is null (in `var.vms[0]`)
#> manual: Use `[for o in var.vms : o.dns.zone if o.dns != null]` (skips some elements)

variable "vms" {
  type    = map(object({ dns = optional(object({ zone = string })) }))
  default = { a = {}, b = { dns = { zone = "a" } } }
}
output "a" { value = join(",", values(var.vms).*.dns.zone) }
#>                             ^^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat: Legacy splat syntax
#> safe: Use `values(var.vms)[*].dns.zone`
#>                             ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: With the default of `var.vms`, `dns` is null (in `var.vms["a"]`)
#> manual: Use `[for o in values(var.vms) : o.dns.zone if o.dns != null]` (skips some elements)

locals { vms = [{ dns = { records = [{ name = "a" }] } }, { dns = null }] }
output "a" { value = [for o in [1, 2] : local.vms[*].dns.records[*].name] }
#>                                      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `dns` is null
#> manual: Use `[for p in local.vms : p.dns.records[*].name if p.dns != null]` (skips some elements)

locals { vms = [{ name = "a" }, null] }
output "a" { value = local.vms[*].name }
#>                   ^^^^^^^^^^^^^^^^^ error type-mismatch: `local.vms[1]` is null
#> manual: Use `[for o in local.vms : o.name if o != null]` (skips some elements)

### The filter is only a guess where positions matter
locals { vms = [{ dns = null }, { dns = { zone = "a" } }] }
output "a" { value = (local.vms[*].dns.zone)[0] }
#>                    ^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `dns` is null (in `local.vms[0]`)
#> guess: Use `[for o in local.vms : o.dns.zone if o.dns != null]` (skips some elements)

### There's no filter for a nested splat, a legacy index or a single value
locals { vms = [{ nics = [{ link = null }, { link = { speed = 1 } }] }] }
output "a" { value = local.vms[*].nics[*].link.speed }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `link` is null

locals { vms = [{ dns = null }, { dns = { zone = "a" } }] }
output "a" { value = local.vms.*.dns.zone[0] }
#>                   ^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `local.vms[0].dns.zone`
#>                   ^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `dns` is null (in `local.vms[0]`)

locals { vm = { dns = null } }
output "a" { value = local.vm[*].dns.zone }
#>                   ^^^^^^^^^^^^^^^^^^^^ hint single-value-splat: `local.vm` is a single value
#>                   ^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `dns` is null

### A splat that ends at the optional object works
locals { vms = [{ dns = null }, { dns = { zone = "a" } }] }
output "a" { value = local.vms[*].dns }

### There's no filter if it would always leave nothing
output "a" { value = terraform_data.three[*].input.name }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `input` is null
