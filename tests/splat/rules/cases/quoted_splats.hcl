### A splat in quotes loses them, and gets `[*]`
locals {
  a = "terraform_data.three.*.id"
#>    ^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `terraform_data.three[*].id`
  b = "terraform_data.three[*].id"
#>    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `terraform_data.three[*].id`
  c = " var.hosts[*].name "
#>    ^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `var.hosts[*].name`
  d = "var.hosts.*.nics.0.ip"
#>    ^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `var.hosts[*].nics[0].ip`
  e = "var.hosts[0].nics[*].ip"
#>    ^^^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `var.hosts[0].nics[*].ip`
  f = "var.hosts[*][\"name\"]"
#>    ^^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `var.hosts[*]["name"]`
  g = "values(terraform_data.named).*.id"
#>    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `values(terraform_data.named)[*].id`
  h = "var.any[*].id"
#>    ^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `var.any[*].id`
}

data "aws_subnet" "all" { count = 2 }
module "net" {
  source = "example/net/aws"
  count  = 2
}
locals { servers = [{ name = "a" }] }
output "a" { value = "data.aws_subnet.all.*.id" }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `data.aws_subnet.all[*].id`
output "b" { value = "module.net.*.id" }
#>                   ^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `module.net[*].id`
output "c" { value = "local.servers.*.name" }
#>                   ^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `local.servers[*].name`

### A string is reported wherever it's nested
resource "terraform_data" "setup" {
  triggers_replace = { ids = "terraform_data.three.*.id", size = var.size }
#>                           ^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `terraform_data.three[*].id`
  provisioner "local-exec" {
    environment = { ID = var.on ? "element(terraform_data.three.*.id, 0)" : "none" }
#>                                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `element(terraform_data.three[*].id, 0)`
  }
}

### A call loses its quotes and its escapes
resource "aws_route_table_association" "edge" {
  count     = 3
  subnet_id = "element(terraform_data.three.*.id, count.index)"
#>            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `element(terraform_data.three[*].id, count.index)`
}

locals { a = "join(\",\", var.hosts.*.name)" }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `join(",", var.hosts[*].name)`

### A list loses the brackets that hold nothing else
resource "aws_lb" "a" { subnets = ["terraform_data.three.*.id"] }
#>                                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `terraform_data.three[*].id` without the brackets

resource "aws_lb" "a" { subnets = ["concat(terraform_data.three.*.id, var.names)"] }
#>                                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `concat(terraform_data.three[*].id, var.names)` without the brackets

### One element keeps its brackets
resource "other_thing" "a" { ids = ["terraform_data.three.*.id[0]"] }
#>                                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `terraform_data.three.*.id[0]`

resource "other_thing" "a" { ids = ["element(terraform_data.three.*.id, 0)"] }
#>                                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `element(terraform_data.three[*].id, 0)`

resource "aws_lb" "a" { subnets = ["terraform_data.three[*].id[0]"] }
#>                                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> guess: Use `terraform_data.three[*].id[0]` (needs a second fix)

### An index after a legacy splat keeps its meaning
locals { a = "terraform_data.three.*.id[0]" }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `terraform_data.three.*.id[0]`

resource "terraform_data" "a" {
  count = 3
  input = "terraform_data.three.*.id[count.index]"
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `terraform_data.three.*.id[count.index]`
}

### Half an interpolation
locals {
  a = "$var.hosts.*.name"
#>    ^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `var.hosts[*].name`
  b = "$(var.hosts.*.name)"
#>    ^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `var.hosts[*].name`
  c = "{var.hosts.*.name}"
#>    ^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `var.hosts[*].name`
  d = "{$var.hosts.*.name}"
#>    ^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `var.hosts[*].name`
}

### Code with another mistake needs a second fix
output "a" { value = "terraform_data.named[*].id" }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> guess: Use `terraform_data.named[*].id` (needs a second fix)

resource "aws_lb" "a" { subnets = ["terraform_data.named.*.id"] }
#>                                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> guess: Use `terraform_data.named[*].id` without the brackets (needs a second fix)

resource "aws_instance" "a" { subnet_id = "terraform_data.three[*].id" }
#>                                        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> guess: Use `terraform_data.three[*].id` (needs a second fix)

resource "aws_lb" "a" { subnets = ["terraform_data.three.*.id", "subnet-1"] }
#>                                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> guess: Use `terraform_data.three[*].id` (needs a second fix)

locals {
  a = "var.hosts[*].nmae"
#>    ^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> guess: Use `var.hosts[*].nmae` (needs a second fix)
  b = "var.hosts.*.nics.*.ip"
#>    ^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> guess: Use `var.hosts.*.nics.*.ip` (needs a second fix)
}

locals {
  a = "var.hosts[*].name"
#>    ^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> guess: Use `var.hosts[*].name` (needs a second fix)
  b = upper(local.a)
}

resource "terraform_data" "a" { for_each = ["var.hosts.*.name"] }
#>                                         ^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> unsafe: Use `toset(["var.hosts.*.name"])`
#>                                          ^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> guess: Use `var.hosts[*].name` without the brackets (needs a second fix)

### A block's splat of itself has no fix, because that would be a cycle
resource "terraform_data" "a" {
  count = 2
  input = "terraform_data.a.*.id"
#>        ^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
}

### A string that fails keeps its other finding, but without a fix
locals { a = concat(var.names, ("var.hosts.*.name"), "other") }
#>                              ^^^^^^^^^^^^^^^^^^ error type-mismatch: `concat` takes lists, not a string
#>                              ^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `var.hosts[*].name`

resource "aws_instance" "a" { security_groups = ("var.hosts.*.name") }
#>                                               ^^^^^^^^^^^^^^^^^^ error type-mismatch: `security_groups` takes a set, not a string
#>                                               ^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `var.hosts[*].name`

resource "terraform_data" "a" { for_each = "var.hosts.*.name" }
#>                                         ^^^^^^^^^^^^^^^^^^ error type-mismatch: `for_each` takes a map or set, not a string
#>                                         ^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> guess: Use `var.hosts[*].name` (needs a second fix)

locals { a = join(",", "var.hosts[*].name") }
#>                     ^^^^^^^^^^^^^^^^^^^ error type-mismatch: `join` takes a list, not a string
#>                     ^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `var.hosts[*].name`

### An invalid splat beside the string comes first
locals { a = concat(["var.hosts.*.name"], var.hosts.[*].name) }
#>                                        ^^^^^^^^^^^^^^^^^^ error invalid-splat: Invalid splat syntax
#> safe: Use `var.hosts[*].name`

### No other rule checks a literal with a star
resource "aws_lb" "a" { subnets = "terraform_data.typo.*.id" }

resource "aws_lb" "a" { subnets = "terraform_data.three.*.id" }
#>                                ^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `terraform_data.three[*].id`

### Text with a name that the module doesn't declare
output "log" { value = 1 }
provider "aws" { region = "eu-west-1" }
locals {
  a = "$.items[*].id"
  b = "api.*.example.com"
  c = "Reservations[*].Instances[*].InstanceId"
  d = "terraform_data.other[*].id"
  e = "output.log.*.txt"
  f = "provider.aws.*.region"
  g = "items[var.size].nics[*].ip"
}

### A star that reads no attribute is an address or a pattern
module "net" { source = "example/net/aws" }
locals {
  a = "terraform_data.three[*]"
  b = "module.net.*"
  c = "module.net.*.*"
  d = "length(terraform_data.three[*])"
}

### A string, number or bool before the star
variable "stage" { default = "dev" }
locals {
  log = "app"
  a   = "local.log.*.txt"
  b   = "var.size.*.txt"
  c   = "var.on.*.txt"
  d   = "var.host.name.*.example.com"
  e   = "var.stage.*.example.com"
  f   = "local.log.*.old.*.txt"
}

### A splat in longer text
locals {
  a = "Pass var.hosts[*].name here"
  b = "Names (var.hosts[*].name)"
  c = "var.hosts[*].name # for later"
  d = "aws_instance.web.*.arn/*"
  e = "aws_instance.web.*.arn/logs"
  f = "var.hosts[*].name-${var.name}"
  g = "{{var.hosts[*].name}}"
}

### Prose, keys, heredocs and escaped interpolations
output "a" {
  description = "var.hosts[*].name"
  value       = [{ description = "var.hosts[*].name" }]
  precondition {
    condition     = var.on
    error_message = "var.hosts[*].name"
  }
}
locals {
  a = { "var.hosts[*].name" = 1, ("var.hosts[*].port") = 2 }
  b = local.a["var.hosts[*].name"]
  c = "$${var.hosts[*].name}"
  d = ["x", <<-EOT
    var.hosts[*].name
  EOT
  ]
}

### Places that take no such reference
terraform {
  backend "local" { path = "var.hosts.*.name" }
}
variable "a" {
  default = "var.hosts[*].name"
  validation {
    condition     = var.a != "var.hosts[*].port"
    error_message = "Choose the names."
  }
}
module "a" {
  source     = "var.hosts.*.name"
  version    = "var.hosts.*.port"
  depends_on = ["terraform_data.three.*.id"]
}
resource "terraform_data" "a" {
  lifecycle {
    ignore_changes       = ["terraform_data.three.*.id"]
    replace_triggered_by = ["terraform_data.three.*.id"]
  }
  provisioner "local-exec" {
    when        = destroy
    environment = { ID = "terraform_data.three.*.id[0]" }
  }
}

### A name that a loop's variable or an iterator hides
locals { a = [for terraform_data in var.hosts : "terraform_data.three[*].id"] }

resource "aws_instance" "a" {
  dynamic "ebs_block_device" {
    for_each = var.hosts
    iterator = terraform_data
    content { device_name = "terraform_data.three[*].id" }
  }
}
