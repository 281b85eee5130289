### Keys from an attribute
resource "terraform_data" "this" { for_each = [{ id = terraform_data.single.id, zone = "a" }] }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> unsafe: Use `{ for o in [{ id = terraform_data.single.id, zone = "a" }] : o.zone => o }`

resource "terraform_data" "this" {
  for_each = flatten([for t in var.teams : [for u in t.users : { key = "${t.name}/${u}", team = t.name, user = u }]])
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> unsafe: Use `{ for o in …for u in t.users : { key = "${t.name}/${u}", team = t.name, user = u }]]) : o.key => o }`
}

resource "terraform_data" "this" {
  for_each = flatten([for t in var.teams : [for u in t.users : { zones = t.zones, team = t.name, user = u }]])
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for o in …t.users : { zones = t.zones, team = t.name, user = u }]]) : "${o.team}/${o.user}" => o }`
#> guess: Use `{ for o in …users : { zones = t.zones, team = t.name, user = u }]]) : o.team => o }` (if it's unique)
#> guess: Use `{ for o in …users : { zones = t.zones, team = t.name, user = u }]]) : o.user => o }` (if it's unique)
}

### No keys will do
resource "terraform_data" "this" { for_each = [tomap({ name = "a" })] }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings

resource "terraform_data" "this" { for_each = [terraform_data.single.id, terraform_data.three[0].id] }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings

resource "terraform_data" "this" { for_each = [terraform_data.site["eu"].id, terraform_data.sorted["eu"].id] }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings

resource "terraform_data" "this" { for_each = { for o in terraform_data.three : o.id => o... } }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning for-each-unknown: `for_each` keys must be known before apply

resource "terraform_data" "this" { for_each = [sensitive("a")] }
#>                                            ^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings

resource "terraform_data" "this" { for_each = terraform_data.three[*].id }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
locals { a = terraform_data.this[var.name].id }

variable "open" { type = set(number) }
resource "terraform_data" "this" { for_each = var.open }
#>                                            ^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings

provider "aws" {
  alias    = "by_port"
  for_each = var.ports
#>           ^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> unsafe: Use `{ for i, o in var.ports : i => o }`
}

resource "terraform_data" "this" { for_each = [terraform_data.site["80"].id] }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings

### Keys from positions
resource "terraform_data" "this" { for_each = toset(var.ports) }
#>                                            ^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for i, o in var.ports : i => o }`

resource "terraform_data" "this" { for_each = reverse(terraform_data.three[*].id) }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> unsafe: Use `{ for i, o in reverse(terraform_data.three[*].id) : i => o }`

resource "terraform_data" "this" { for_each = [for i, site in values(terraform_data.site) : site.id] }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for i, site in values(terraform_data.site) : i => site.id }`
