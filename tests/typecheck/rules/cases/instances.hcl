### One of the known instances fails
resource "terraform_data" "this" {
  for_each = { a = { size = 1 }, b = {} }
  input    = each.value.size
#>           ^^^^^^^^^^^^^^^ error unknown-attribute: In the instance `"b"`, `each.value` has no `size`
}

variable "pools" { default = { a = { disk = { size = 1 } }, b = { disk = null } } }
resource "terraform_data" "this" {
  for_each = var.pools
  input    = each.value.disk.size
#>           ^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: With the default of `var.pools`, in the instance `"b"`, `each.value.disk` is null
}

variable "racks" { default = ["a", "b"] }
resource "terraform_data" "this" {
  count = 3
  input = var.racks[count.index]
#>        ^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: With its default, `var.racks` has fewer elements than there are instances, so the instance `[2]` fails
}

resource "terraform_data" "port" { for_each = { http = 80 } }
resource "terraform_data" "this" {
  for_each = toset(["http", "tls"])
  input    = terraform_data.port[each.key].id
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: In the instance `"tls"`, `each.key` isn't a key of `terraform_data.port`
}

resource "aws_security_group" "this" {
  for_each = { a = [], b = [{ from = 1 }, { port = 2 }] }
  dynamic "ingress" {
    for_each = each.value
    content { from_port = ingress.value.from }
#>                        ^^^^^^^^^^^^^^^^^^ error unknown-attribute: In some instances, `ingress.value` has no `from`
  }
}

resource "terraform_data" "port" { for_each = { eu_http = 80 } }
resource "terraform_data" "this" {
  for_each = { a = { region = "eu", protocol = "tls" } }
  input    = terraform_data.port["${each.value.region}_${each.value.protocol}"].id
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.port` has no such key
}

### The instance that would fail doesn't get there
resource "terraform_data" "this" {
  for_each = { a = { kind = "disk", size = 1 }, b = { kind = "none" } }
  input    = each.value.kind == "disk" ? each.value.size : 0
}

resource "terraform_data" "this" {
  for_each = { a = { size = 1 }, b = {} }
  input    = try(each.value.size, 0)
}

resource "aws_instance" "this" {
  for_each = { a = { kind = "disk", size = 1 }, b = { kind = "none" } }
  dynamic "root_block_device" {
    for_each = each.value.kind == "disk" ? [1] : []
    content { volume_size = each.value.size }
  }
}

resource "terraform_data" "this" {
  count = 3
  input = count.index < 2 ? ["a", "b"][count.index] : element(["a", "b"], count.index)
}

### The list is a placeholder
variable "racks" { default = [] }
resource "terraform_data" "this" {
  count = 3
  input = var.racks[count.index]
}

### An optional list is null in one instance
variable "pools" {
  type    = map(object({ ips = optional(list(string)) }))
  default = { a = {}, b = { ips = ["x"] } }
}
resource "terraform_data" "this" {
  for_each = var.pools
  input    = length(each.value.ips)
#>                  ^^^^^^^^^^^^^^ warning fails-by-default: With the default of `var.pools`, in the instance `"a"`, `each.value.ips` is null
}

### No fix suits both instances
resource "terraform_data" "this" {
  for_each = { a = "x", b = ["y"] }
  input    = format("id-%s", each.value)
#>                           ^^^^^^^^^^ error type-mismatch: In the instance `"b"`, `format` takes a string, not a list
}
