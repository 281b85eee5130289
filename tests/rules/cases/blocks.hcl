### Only `enabled` in `lifecycle` makes a block optional
resource "other_thing" "this" {
  backup { enabled = var.off }
  lifecycle { prevent_destroy = true }
}
locals { a = other_thing.this[*].id }
#>           ^^^^^^^^^^^^^^^^^^^^^^ hint single-value-splat: `other_thing.this` is a single resource
#> unsafe: Use `[other_thing.this.id]`

### `lifecycle` doesn't hide a block's `for_each`
resource "terraform_data" "this" {
  for_each = var.sites
  lifecycle { prevent_destroy = true }
  input = each.value.nmae
#>        ^^^^^^^^^^^^^^^ error unknown-attribute: `each.value` has no `nmae`
#> unsafe: Use `each.value.name`
}

### The type of an output only applies to its value
output "a" {
  type        = list(string)
  value       = var.names
  description = upper("names")
}

### A `dynamic` block that may be empty
resource "aws_instance" "this" {
  dynamic "ebs_block_device" {
    for_each = var.off ? { a = 1 } : {}
    content { device_name = upper(var.names) }
#>                                ^^^^^^^^^ warning type-mismatch: `upper` takes a string, not a list
  }
}

### The keys of a secret aren't named or offered
resource "terraform_data" "secret" { for_each = sensitive({ root = 1 }) }
locals { a = upper(terraform_data.secret.id) }
#>                 ^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.secret` uses `for_each`, so it needs a key
