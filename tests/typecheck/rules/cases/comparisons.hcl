### A list and a tuple
locals { a = var.names == [for name in var.names : name] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning list-comparison: A list never equals a tuple
#> manual: Use `var.names == tolist([for name in var.names : name])`

variable "items" { type = list(any) }
locals { a = var.items == ["a"] }
#>           ^^^^^^^^^^^^^^^^^^ warning list-comparison: A list never equals `[…]`
#> manual: Use `var.items == tolist(["a"])`

locals { a = tolist(var.any) == ["a"] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^ warning list-comparison: A list never equals `[…]`
#> manual: Use `tolist(var.any) == tolist(["a"])`

### Only `+` is taken for one mistake
locals { a = var.names + ["a"] }
#>           ^^^^^^^^^ error type-mismatch: `+` can't join lists
#> unsafe: Use `concat(var.names, ["a"])` for the whole expression

locals { a = var.names * var.ports }
#>           ^^^^^^^^^ error type-mismatch: `*` takes a number, not a list
#>                       ^^^^^^^^^ error type-mismatch: `*` takes a number, not a list

locals { a = [var.names + 1, 1 + var.ports] }
#>            ^^^^^^^^^ error type-mismatch: `+` takes a number, not a list
#>                               ^^^^^^^^^ error type-mismatch: `+` takes a number, not a list

locals { a = var.names + var.names == var.any }
#>           ^^^^^^^^^ error type-mismatch: `+` can't join lists
#> unsafe: Use `concat(var.names, var.names)` for the whole expression

locals { a = join(",", var.names + var.ports) }
#>                     ^^^^^^^^^ error type-mismatch: `+` can't join lists
#> unsafe: Use `concat(var.names, var.ports)` for the whole expression

### A list and one value
locals { a = var.hosts[*].name == tostring(null) }

locals { a = index([for i in [1] : [for j in [1] : j]], "a") }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `index` finds no such element

### A source in parentheses
locals { a = (var.on ? var.hosts : [])[*].name == [] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning list-comparison: A list never equals `[…]`
#> manual: Use `length(var.on ? var.hosts : []) == 0`

### The list can be on either side
locals { a = "web" == var.hosts[*].name }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: A list never equals a string
#> manual: Use `contains(var.hosts[*].name, "web")`

### An empty string stands for no elements
locals { a = var.hosts[*].name != "" }
#>           ^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: A list never equals a string
#> manual: Use `length(var.hosts[*].name) != 0`

### A literal 0 stands for no elements, if the elements can't be numbers
locals {
  a = var.hosts[*].name != 0
#>    ^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: A list never equals a number
#> manual: Use `length(var.hosts[*].name) != 0`
  b = (0) == var.hosts[*].name
#>    ^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: A list never equals a number
#> manual: Use `length(var.hosts[*].name) == 0`
  c = [for host in var.hosts : host if host.port > 80] == 0
#>    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: A list never equals a number
#> manual: Use `length([for host in var.hosts : host if host.port > 80]) == 0`
}

### A literal 0 stands for no elements, if unknown elements are filtered
locals {
  large = [for disk in var.any : disk if disk.size > 100]
  a     = local.large == 0
#>        ^^^^^^^^^^^^^^^^ warning type-mismatch: A list never equals a number
#> manual: Use `length(local.large) == 0`
}

### A 0 may be an element
locals {
  a = var.hosts[*].port == 0
#>    ^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: A list never equals a number
#> manual: Use `contains(var.hosts[*].port, 0)`
  b = [for port in var.ports : port if port < 80] == 0
#>    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: A list never equals a number
#> manual: Use `contains([for port in var.ports : port if port < 80], 0)`
  c = var.any[*].port == 0
#>    ^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: A list never equals a number
#> manual: Use `contains(var.any[*].port, 0)`
  d = flatten(var.any[*].ports) == 0
#>    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: A list never equals a number
#> manual: Use `contains(flatten(var.any[*].ports), 0)`
  e = [for o in var.any : o.port] == 0
#>    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: A list never equals a number
#> manual: Use `contains([for o in var.any : o.port], 0)`
}

### Only a literal 0 stands for no elements
locals {
  none = 0
  a    = var.hosts[*].name == local.none
#>       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: A list never equals a number
#> manual: Use `contains(var.hosts[*].name, local.none)`
  b    = var.hosts[*].name == "0"
#>       ^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: A list never equals a string
#> manual: Use `contains(var.hosts[*].name, "0")`
  c    = [for host in var.hosts : host.port > 80] == false
#>       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: A list never equals a bool
#> manual: Use `contains([for host in var.hosts : host.port > 80], false)`
}

### An operand that fails doesn't hide the other one
locals { a = var.names + var.host.prot }
#>           ^^^^^^^^^ error type-mismatch: `+` can't join lists
#>                       ^^^^^^^^^^^^^ error unknown-attribute: `var.host` has no `prot`
#> unsafe: Use `var.host.port`

locals { a = var.host.prot + var.names }
#>           ^^^^^^^^^^^^^ error unknown-attribute: `var.host` has no `prot`
#> unsafe: Use `var.host.port`
#>                           ^^^^^^^^^ error type-mismatch: `+` can't join lists

### The result of a `+` that fails isn't a number that's added
locals { a = var.any + var.names + var.names }
#>                     ^^^^^^^^^ error type-mismatch: `+` can't join lists
#> unsafe: Use `concat(var.any, var.names, var.names)` for the whole expression

locals { a = var.names + (var.names + var.names) }
#>           ^^^^^^^^^ error type-mismatch: `+` can't join lists
#> unsafe: Use `concat(var.names, var.names, var.names)` for the whole expression

### A sum waits until its terms work
locals { a = var.names + var.hosts[*].nmae }
#>           ^^^^^^^^^ error type-mismatch: `+` can't join lists
#>                       ^^^^^^^^^^^^^^^^^ error unknown-attribute: The elements have no `nmae`

### A null and a list are separate mistakes
locals { a = null + 1 + var.names }
#>           ^^^^ error type-mismatch: `+` doesn't take null
#>                      ^^^^^^^^^ error type-mismatch: `+` can't join lists
