### `try` doesn't replace a null
variable "groups" { type = map(object({ options = optional(list(string)) })) }
locals { a = [for group in var.groups : try(group.options, null)[*]] }
#>                                      ^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `try(group.options, null)` is null
#> unsafe: Use `coalesce(try(group.options, null), [])[*]`

variable "groups" { type = map(object({ options = optional(list(string), []) })) }
locals { a = [for group in var.groups : try(group.options, null)[*]] }

variable "groups" { type = map(object({ options = optional(list(string)) })) }
locals { a = [for group in var.groups : try(group.options[*], [])] }

### `can` isn't known before its argument is
resource "terraform_data" "a" { count = can(terraform_data.one[0].id) ? 0 : 1 }
#>                                      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning count-unknown: `count` must be known before apply

resource "terraform_data" "a" { count = can(terraform_data.single.input) ? 0 : 1 }

resource "terraform_data" "a" { count = can(terraform_data.off[0].id) ? 0 : 1 }
