### A list of strings isn't a nested block, even if its name is singular
data "azurerm_virtual_network" "this" {}
locals { a = "net-${data.azurerm_virtual_network.this.address_space[*]}" }
#>                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> manual: Use `join(", ", data.azurerm_virtual_network.this.address_space[*])`
#> guess: Use `jsonencode(data.azurerm_virtual_network.this.address_space[*])` (as JSON)

### A list in one of several strings
locals { a = ["10.0.0.0/8", "${var.hosts[*].name}/32"] }
#>                             ^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> manual: Use `flatten(["10.0.0.0/8", formatlist("%s/32", var.hosts[*].name)])` for the whole list
#> guess: Use `join(", ", var.hosts[*].name)` (one string for all)
#> guess: Use `jsonencode(var.hosts[*].name)` (as JSON)

### A list of lists in a string, and a list of maps for a map
locals { a = "Users: ${var.teams[*].users}" }
#>                     ^^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> manual: Use `join(", ", flatten(var.teams[*].users))`
#> guess: Use `jsonencode(flatten(var.teams[*].users))` (as JSON)

resource "aws_instance" "this" { tags = values(var.sites)[*].tags }
#>                                      ^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `tags` takes a map, not a list
#> manual: Use `merge(values(var.sites)[*].tags...)`

### A string among others in a list
locals { a = ["a", "Hosts: ${var.hosts[*].name} and more"] }
#>                           ^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> guess: Use `join(", ", var.hosts[*].name)` (one string for all)
#> guess: Use `jsonencode(var.hosts[*].name)` (as JSON)

locals { a = ["a", "${var.hosts[*].name}/100%"] }
#>                    ^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> guess: Use `join(", ", var.hosts[*].name)` (one string for all)
#> guess: Use `jsonencode(var.hosts[*].name)` (as JSON)

locals { a = ["${var.hosts[*].name}%{if var.on}/32%{endif}"] }
#>               ^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string

locals {
  a = ["a", <<-EOT
    ${var.hosts[*].name}/32
#>    ^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> guess: Use `join(", ", var.hosts[*].name)` (one string for all)
#> guess: Use `jsonencode(var.hosts[*].name)` (as JSON)
  EOT
  ]
}
