### Addresses
locals { depends_on = terraform_data.three[*].id }

resource "terraform_data" "this" { depends_on = [data.other_thing.all[*].id] }
#>                                               ^^^^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: `depends_on` takes no splats
#> manual: Use `data.other_thing.all`

resource "terraform_data" "this" { depends_on = [local.all[*].id] }
#>                                               ^^^^^^^^^^^^^^^ error invalid-splat: `depends_on` takes no splats
#> manual: Use `local.all`

locals { a = [var.hosts.[*].name, var.hosts[*].name] }
#>            ^^^^^^^^^^^^^^^^^^ error invalid-splat: Invalid splat syntax
#> safe: Use `var.hosts[*].name`

locals { a = aws_instance.*.id[0] }
#>           ^^^^^^^^^^^^^^^^^ error invalid-splat: A name must follow `aws_instance`, since `*` isn't a wildcard

### Legacy splats
locals { a = var.hosts.*.name[index(var.names, "a-name-that-is-rather-long")] }
#>           ^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `var.hosts[index(var.names, "a-name-that-is-rather-long")].name`

locals { a = false ? var.hosts.*.nics[0] : [] }
#>                   ^^^^^^^^^^^^^^^^^^^ warning legacy-splat-index: `[0]` applies to the whole list, not to each element
#> manual: Use `var.hosts[0].nics`
#> manual: Use `var.hosts[*].nics[0]` (for each element)

locals { a = false ? terraform_data.single[*].id : [] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^ hint single-value-splat: `terraform_data.single` is a single resource
#> unsafe: Use `[terraform_data.single.id]`

### The only block of that type has `for_each`
resource "other_pool" "this" { for_each = var.sites }
locals { a = other_pool[*].id }
#>           ^^^^^^^^^^^^^^^^ error invalid-splat: A name must follow `other_pool`, since `*` isn't a wildcard
#> manual: Use `values(other_pool.this)[*].id` (the only block of this type)

### Only the first element of a set can be its only one
locals { a = var.zones.1 }
#>           ^^^^^^^^^^^ information legacy-index: Legacy index syntax
#>           ^^^^^^^^^^^ error missing-splat: `var.zones` is a set, so it has no `[1]`
#> manual: Use `tolist(var.zones)[1]`
#> guess: Use `var.zones` (all elements)

### A splat after a legacy splat is meant for each element
locals { a = flatten(var.hosts.*.nics[*].ip) }
#>                   ^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> manual: Use `var.hosts[*].nics[*].ip` (for each element)
#>                   ^^^^^^^^^^^^^^^^^^^^^^ error missing-splat: Each element is a list, so it has no `ip`
#> manual: Use `var.hosts[*].nics[*].ip` (for each element)

locals { a = var.any.*.nics[*].ip }
#>           ^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(var.any[*].nics)[*].ip`
#> manual: Use `var.any[*].nics[*].ip` (for each element)

### `element` with the instance's own index expects one element for each instance
resource "terraform_data" "this" {
  count = length(var.hosts)
  input = element(var.hosts.*.nics[0], count.index)
#>                ^^^^^^^^^^^^^^^^^^^ warning legacy-splat-index: `[0]` applies to the whole list, not to each element
#> manual: Use `var.hosts[*].nics[0]` (for each element)
#> manual: Use `var.hosts[0].nics`
}

### No safe fix respells two splats that fail with the default
variable "servers" { default = [{ nics = [{ ip = "a" }] }] }
locals { a = var.servers.*.nics[*].ip }
#>           ^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> manual: Use `var.servers[*].nics[*].ip` (for each element)
#>           ^^^^^^^^^^^^^^^^^^^^^^^^ warning missing-splat: With the default of `var.servers`, each element is a list, so it has no `ip`
#> manual: Use `var.servers[*].nics[*].ip` (for each element)

### A star before a block's name moves after that name
output "a" { value = aws_instance[*].web.id }
#>                   ^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: A name must follow `aws_instance`, since `*` isn't a wildcard
#> manual: Use `aws_instance.web[*].id`

output "a" { value = terraform_data.*.three.id }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: A name must follow `terraform_data`, since `*` isn't a wildcard
#> manual: Use `terraform_data.three[*].id`

output "a" { value = terraform_data[*].sorted.id }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: A name must follow `terraform_data`, since `*` isn't a wildcard
#> manual: Use `values(terraform_data.sorted)[*].id`

output "a" { value = terraform_data[*].single.id }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: A name must follow `terraform_data`, since `*` isn't a wildcard
#> manual: Use `terraform_data.single[*].id`

output "a" { value = terraform_data[*].three }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: A name must follow `terraform_data`, since `*` isn't a wildcard
#> manual: Use `terraform_data.three[*]`

output "a" { value = terraform_data.*.three.id[0] }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: A name must follow `terraform_data`, since `*` isn't a wildcard
#> manual: Use `(terraform_data.three[*].id)[0]`

data "aws_ami" "base" { count = 2 }
output "a" { value = data.aws_ami[*].base.id }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: A name must follow `data.aws_ami`, since `*` isn't a wildcard
#> manual: Use `data.aws_ami.base[*].id`
output "b" { value = data[*].aws_ami.base.id }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: A name must follow `data`, since `*` isn't a wildcard
#> manual: Use `data.aws_ami.base[*].id`

module "net" {
  source   = "./net"
  for_each = var.zones
}
output "a" { value = module[*].net.id }
#>                   ^^^^^^^^^^^^^^^^ error invalid-splat: A name must follow `module`, since `*` isn't a wildcard
#> manual: Use `values(module.net)[*].id`
#- net/main.tf
output "id" { value = "a" }

### A star isn't moved to another name, or to a name with an index or star
output "a" { value = terraform_data[*].threes.id }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: A name must follow `terraform_data`, since `*` isn't a wildcard

output "a" { value = aws_instance[*].web[0].id }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: A name must follow `aws_instance`, since `*` isn't a wildcard

output "a" { value = aws_instance[*].web[*].id }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: A name must follow `aws_instance`, since `*` isn't a wildcard

### Where one value is needed, moving the star is only the first step
output "a" { value = "http://${aws_instance[*].web.id}/" }
#>                             ^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: A name must follow `aws_instance`, since `*` isn't a wildcard
#> guess: Use `aws_instance.web[*].id` (needs a second fix)
#>                             ^^^^^^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string

### A block's name that's also one of its attributes
resource "aws_s3_bucket" "bucket" { count = 2 }
output "a" { value = aws_s3_bucket[*].bucket }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: A name must follow `aws_s3_bucket`, since `*` isn't a wildcard
#> manual: Use `aws_s3_bucket.bucket[*].bucket` (the only block of this type)
#> manual: Use `aws_s3_bucket.bucket[*]`
output "b" { value = aws_s3_bucket[*].bucket.arn }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: A name must follow `aws_s3_bucket`, since `*` isn't a wildcard
#> manual: Use `aws_s3_bucket.bucket[*].arn`

resource "terraform_data" "input" { count = 2 }
output "a" { value = terraform_data[*].input.id }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: A name must follow `terraform_data`, since `*` isn't a wildcard
#> manual: Use `terraform_data.input[*].id`

module "vpc" {
  source = "./vpc"
  count  = 2
}
output "a" { value = module[*].vpc.id }
#>                   ^^^^^^^^^^^^^^^^ error invalid-splat: A name must follow `module`, since `*` isn't a wildcard
#> manual: Use `module.vpc[*].id`
output "b" { value = module[*].vpc.cidr }
#>                   ^^^^^^^^^^^^^^^^^^ error invalid-splat: A name must follow `module`, since `*` isn't a wildcard
#> manual: Use `module.vpc[*].vpc.cidr` (the only block of this type)
#- vpc/main.tf
output "id" { value = "a" }
output "vpc" { value = { cidr = "10.0.0.0/16" } }
