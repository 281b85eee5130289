### Cycles, undeclared names and other mistakes nearby cause no crash and no further finding
module "child" { source = "./child" }
locals { a = module.child.ids.name }
#>           ^^^^^^^^^^^^^^^^^^^^^ error missing-splat: `module.child.ids` is a list, so it has no `name`
#- child/main.tf
output "ids" {
  type  = list(string)
  value = "a"
}

module "child" {
  source = "./child"
  on     = false
}
locals { a = upper(module.child.id) }
#- child/main.tf
variable "on" {}
locals { loop = [local.loop, var.on] }
resource "terraform_data" "this" { count = var.on ? 1 : 0 }
output "id" { value = [local.loop, terraform_data.this[0].id] }

resource "aws_instance" "this" {
  for_each =
  ami      = terraform_data.site.id
#>           ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
}

resource "terraform_data" "few" { count = var.undeclared }
resource "aws_instance" "this" { ami = terraform_data.few.id }
#>                                     ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.few` uses `count`, so it needs an index
#> guess: Use `terraform_data.few[0].id` (only the first)

resource "terraform_data" "loop" { for_each = terraform_data.loop }
locals { a = terraform_data.loop[0].id }

resource "terraform_data" "this" {
  count =
  input = [for host in var.hosts : host.nmae]
#>                                 ^^^^^^^^^ warning unknown-attribute: The elements have no `nmae`
#> unsafe: Use `host.name`
}

locals { loop = !local.loop }
resource "terraform_data" "few" { count = local.loop ? 1 : 0 }
resource "aws_instance" "this" { ami = terraform_data.few.id }
#>                                     ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.few` uses `count`, so it needs an index
#> unsafe: Use `one(terraform_data.few[*].id)`
#> guess: Use `terraform_data.few[0].id` (only the first)

locals { loop = [local.loop] }
resource "terraform_data" "few" { for_each = local.loop }
locals { a = terraform_data.few[0].id }

locals { a = upper(concat()) }
#>                 ^^^^^^^^ error type-mismatch: `concat` fails for this value
