### Results that may be null
resource "terraform_data" "a" { for_each = yamldecode(file("site.yaml")) == null ? { basic = 1 } : { custom = 1 } }
output "a" { value = terraform_data.a["basic"].id }

resource "terraform_data" "a" { for_each = jsondecode(file("site.json")) == null ? { basic = 1 } : { custom = 1 } }
output "a" { value = terraform_data.a["basic"].id }

resource "terraform_data" "a" { for_each = templatefile("site.tftpl", {}) == null ? { basic = 1 } : { custom = 1 } }
output "a" { value = terraform_data.a["basic"].id }

resource "terraform_data" "a" { for_each = file("site.yaml") == null ? { basic = 1 } : { custom = 1 } }
output "a" { value = terraform_data.a["basic"].id }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.a` has no instance `["basic"]`
#> unsafe: Use `terraform_data.a["custom"].id`

### OpenTofu's `templatestring` returns any type
locals { a = [for row in templatestring(var.any, { rows = [1] }) : row] }

### Terraform 1.16 can search for null
locals { a = contains(var.names[*], null) }
