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

### A block with `enabled` has no `count.index`
resource "terraform_data" "this" {
  input = count.index
#>        ^^^^^^^^^^^ error wrong-instance-key: `count.index` only exists in a block with `count`
  lifecycle { enabled = var.on }
}

### The `labels` of a `dynamic` block aren't those of the block that it builds
resource "google_container_cluster" "this" {
  dynamic "node_config" {
    for_each = var.names
    labels   = [node_config.value]
    content {}
  }
}

### A call without `count` is a single module, even if the module has a variable of that name
module "child" { source = "./child" }
locals { a = module.child[0].id }
#>           ^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `module.child` is a single module, so it takes no index
#> update: Use `module.child.id` (may need a `moved` block)
#- child/main.tf
variable "count" { default = 1 }
output "id" { value = 1 }

### Each resource gets the table of its own provider
terraform {
  required_providers { fork = { source = "example/aws" } }
}
resource "aws_eip" "own" { provider = aws.west }
resource "aws_eip" "fork" { provider = fork }
locals { a = [aws_eip.own.publc_ip, aws_eip.fork.publc_ip] }
#>            ^^^^^^^^^^^^^^^^^^^^ warning unknown-attribute: `aws_eip.own` has no `publc_ip`
#> unsafe: Use `aws_eip.own.public_ip`
