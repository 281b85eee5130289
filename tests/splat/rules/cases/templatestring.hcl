### Terraform only takes a direct reference as the template
locals {
  a = templatestring(terraform_data.three.*.id[0], {})
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> manual: Use `terraform_data.three[0].id` (only waits for that instance)
  b = templatestring(var.any.*.text[0], {})
#>                   ^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
  c = templatestring(var.sites.*.name[0], {})
#>                   ^^^^^^^^^^^^^^^^ warning map-splat: `var.sites` is a map, not a list
  d = templatestring(terraform_data.maybe.id, {})
#>                   ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.maybe` uses `count`, so it needs an index
#> manual: Use `terraform_data.maybe[0].id` (fails while off)
  e = templatestring(terraform_data.maybe[*].id, {})
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `templatestring` takes a string, not a list
#> unsafe: Use `terraform_data.maybe[0].id` (fails while off)
#> guess: Use `[for o in terraform_data.maybe : templatestring(o.id, {})]` (for each element)
}

### Other code in the call keeps its fixes
locals {
  a = templatestring(var.hosts.*.name[0], {})
#>                   ^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `var.hosts[0].name`
  b = templatestring(var.name, var.any.*.variables[0])
#>                             ^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(var.any[*].variables)[0]`
#> manual: Use `var.any[*].variables[0]` (for each element)
  c = templatestring(var.tags[terraform_data.three.*.id[0]], {})
#>                            ^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(terraform_data.three[*].id)[0]`
#> manual: Use `terraform_data.three[0].id` (only waits for that instance)
}

### A template that isn't a direct reference is already for OpenTofu
locals { a = templatestring(trimspace(terraform_data.three.*.id[0]), {}) }
#>                                    ^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(terraform_data.three[*].id)[0]`
#> manual: Use `terraform_data.three[0].id` (only waits for that instance)
