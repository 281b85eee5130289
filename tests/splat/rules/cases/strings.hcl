### A list of strings isn't a nested block, even if its name is singular
data "azurerm_virtual_network" "this" {}
locals { a = "net-${data.azurerm_virtual_network.this.address_space[*]}" }
#>                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> manual: Use `join(", ", data.azurerm_virtual_network.this.address_space[*])`
#> guess: Use `jsonencode(data.azurerm_virtual_network.this.address_space[*])` (as JSON)
#> guess: Use `formatlist("net-%s", data.azurerm_virtual_network.this.address_space[*])` (one string for each)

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
#> guess: Use `formatlist("Users: %s", flatten(var.teams[*].users))` (one string for each)

resource "aws_instance" "this" { tags = values(var.sites)[*].tags }
#>                                      ^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `tags` takes a map, not a list
#> manual: Use `merge(values(var.sites)[*].tags...)`

### A string among others in a list
locals { a = ["a", "Hosts: ${var.hosts[*].name} and more"] }
#>                           ^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> guess: Use `join(", ", var.hosts[*].name)` (one string for all)
#> guess: Use `jsonencode(var.hosts[*].name)` (as JSON)
#> guess: Use `flatten(["a", formatlist("Hosts: %s and more", var.hosts[*].name)])` (one string for each)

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

### An output that looks like an address, path or name is advised one string for each element
output "a" { value = "http://${aws_instance.web[*].public_ip}:8080" }
#>                             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> manual: Use `formatlist("http://%s:8080", aws_instance.web[*].public_ip)` for the whole string
#> guess: Use `join(", ", aws_instance.web[*].public_ip)` (one string for all)
#> guess: Use `jsonencode(aws_instance.web[*].public_ip)` (as JSON)

output "a" { value = "${var.hosts[*].name}.${var.name}" }
#>                      ^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> manual: Use `formatlist("%s.%s", var.hosts[*].name, var.name)` for the whole string
#> guess: Use `join(", ", var.hosts[*].name)` (one string for all)
#> guess: Use `jsonencode(var.hosts[*].name)` (as JSON)

output "a" { value = ("/home/${var.names}") }
#>                             ^^^^^^^^^ error type-mismatch: Can't insert a list into a string
#> manual: Use `formatlist("/home/%s", var.names)` for the whole string
#> guess: Use `join(", ", var.names)` (one string for all)
#> guess: Use `jsonencode(var.names)` (as JSON)

output "a" { value = "web-${terraform_data.three.*.id}" }
#>                          ^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat: Legacy splat syntax
#> safe: Use `terraform_data.three[*].id`
#>                          ^^^^^^^^^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> manual: Use `formatlist("web-%s", terraform_data.three[*].id)` for the whole string
#> manual: Use `join(", ", terraform_data.three[*].id)`
#> guess: Use `jsonencode(terraform_data.three[*].id)` (as JSON)

output "a" { value = "arn:aws:s3:::${var.hosts[*].name}" }
#>                                   ^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> manual: Use `formatlist("arn:aws:s3:::%s", var.hosts[*].name)` for the whole string
#> manual: Use `join(", ", var.hosts[*].name)`
#> guess: Use `jsonencode(var.hosts[*].name)` (as JSON)

output "a" { value = "${var.hosts[*].name}:${var.hosts[*].port}" }
#>                      ^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> manual: Use `formatlist("%s:%s", var.hosts[*].name, var.hosts[*].port)` for the whole string
#> guess: Use `join(", ", var.hosts[*].name)` (one string for all)
#> guess: Use `jsonencode(var.hosts[*].name)` (as JSON)
#>                                           ^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> manual: Use `formatlist("%s:%s", var.hosts[*].name, var.hosts[*].port)` for the whole string
#> manual: Use `join(", ", var.hosts[*].port)`
#> guess: Use `jsonencode(var.hosts[*].port)` (as JSON)

### One string for each element of a map splat, or of a forgotten star
output "a" { value = "https://${terraform_data.sorted[*].id}/" }
#>                              ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.sorted` uses `for_each`, so it's a map, not a list
#> manual: Use `formatlist("https://%s/", values(terraform_data.sorted)[*].id)` for the whole string
#> guess: Use `join(", ", values(terraform_data.sorted)[*].id)` (one string for all)
#> guess: Use `jsonencode(values(terraform_data.sorted)[*].id)` (as JSON)

output "a" { value = "ssh admin@${terraform_data.three.id}" }
#>                                ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> manual: Use `formatlist("ssh admin@%s", terraform_data.three[*].id)` for the whole string
#> guess: Use `join(", ", terraform_data.three[*].id)` (one string for all)
#> guess: Use `jsonencode(terraform_data.three[*].id)` (as JSON)
#> guess: Use `terraform_data.three[0].id` (only the first)

output "a" { value = "ssh admin@${terraform_data.sorted.id}" }
#>                                ^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.sorted` uses `for_each`, so it needs a key
#> manual: Use `formatlist("ssh admin@%s", values(terraform_data.sorted)[*].id)` for the whole string
#> guess: Use `join(", ", values(terraform_data.sorted)[*].id)` (one string for all)
#> guess: Use `jsonencode(values(terraform_data.sorted)[*].id)` (as JSON)
#> guess: Use `terraform_data.sorted["eu"].id` (only this instance)
#> guess: Use `terraform_data.sorted["us"].id` (only this instance)

output "a" { value = "https://${var.hosts.name}/" }
#>                              ^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `name`
#> manual: Use `formatlist("https://%s/", var.hosts[*].name)` for the whole string
#> guess: Use `var.hosts[0].name` (only the first)

### The only instance, or the reader's own, stays the advice in an address
output "a" { value = "http://${terraform_data.one[*].id}:8080" }
#>                             ^^^^^^^^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> unsafe: Use `terraform_data.one[0].id`
#> unsafe: Use `one(terraform_data.one[*].id)`
#> manual: Use `one(formatlist("http://%s:8080", terraform_data.one[*].id))` for the whole string
#> guess: Use `join(", ", terraform_data.one[*].id)` (one string for all)
#> guess: Use `jsonencode(terraform_data.one[*].id)` (as JSON)

output "a" { value = "http://${terraform_data.one.id}:8080" }
#>                             ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.one` uses `count`, so it needs an index
#> unsafe: Use `terraform_data.one[0].id`

resource "terraform_data" "this" {
  count = length(terraform_data.three)
  input = "http://${terraform_data.three[*].id}:8080"
#>                  ^^^^^^^^^^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> unsafe: Use `terraform_data.three[count.index].id`
#> guess: Use `join(", ", terraform_data.three[*].id)` (one string for all)
#> guess: Use `jsonencode(terraform_data.three[*].id)` (as JSON)
#> guess: Use `formatlist("http://%s:8080", terraform_data.three[*].id)` (one string for each)
}

### An output of an optional block is advised one string or null
output "a" { value = "arn:aws:s3:::${terraform_data.off[*].id}" }
#>                                   ^^^^^^^^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> manual: Use `one(formatlist("arn:aws:s3:::%s", terraform_data.off[*].id))` for the whole string (null while off)
#> manual: Use `join(", ", terraform_data.off[*].id)`
#> guess: Use `jsonencode(terraform_data.off[*].id)` (as JSON)
#> guess: Use `formatlist("arn:aws:s3:::%s", terraform_data.off[*].id)` (one string for each)

output "a" { value = "http://${terraform_data.maybe[*].id}/" }
#>                             ^^^^^^^^^^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> unsafe: Use `terraform_data.maybe[0].id` (fails while off)
#> unsafe: Use `one(terraform_data.maybe[*].id)` (null while off)
#> manual: Use `one(formatlist("http://%s/", terraform_data.maybe[*].id))` for the whole string (null while off)
#> guess: Use `join(", ", terraform_data.maybe[*].id)` (one string for all)
#> guess: Use `jsonencode(terraform_data.maybe[*].id)` (as JSON)

output "a" { value = "http://${terraform_data.off.id[*]}/" }
#>                             ^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.off` uses `count`, so it needs an index
#> manual: Use `one(formatlist("http://%s/", terraform_data.off[*].id))` for the whole string (null while off)
#> guess: Use `join(", ", terraform_data.off[*].id)` (one string for all; empty while off)
#> guess: Use `jsonencode(terraform_data.off[*].id)` (as JSON; empty while off)

output "a" { value = "http://${var.null_object[*].name}/" }
#>                             ^^^^^^^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> manual: Use `one(formatlist("http://%s/", var.null_object[*].name))` for the whole string
#> guess: Use `join(", ", var.null_object[*].name)` (one string for all)
#> guess: Use `jsonencode(var.null_object[*].name)` (as JSON)
#> guess: Use `formatlist("http://%s/", var.null_object[*].name)` (one string for each)

locals { ids = terraform_data.off[*].id }
output "a" { value = "http://${local.ids}/" }
#>                             ^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> manual: Use `one(formatlist("http://%s/", local.ids))` for the whole string
#> guess: Use `join(", ", local.ids)` (one string for all)
#> guess: Use `jsonencode(local.ids)` (as JSON)
#> guess: Use `formatlist("http://%s/", local.ids)` (one string for each)

### An optional block keeps its list in brackets, and if each instance has a list
output "a" { value = ["${terraform_data.off[*].id}/32"] }
#>                       ^^^^^^^^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> update: Use `formatlist("%s/32", terraform_data.off[*].id)` for the whole list

output "a" { value = ["10.0.0.0/8", "${terraform_data.off[*].id}/32"] }
#>                                     ^^^^^^^^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> manual: Use `flatten(["10.0.0.0/8", formatlist("%s/32", terraform_data.off[*].id)])` for the whole list
#> guess: Use `join(", ", terraform_data.off[*].id)` (one string for all)
#> guess: Use `jsonencode(terraform_data.off[*].id)` (as JSON)

resource "aws_instance" "maybe" { count = var.off ? 1 : 0 }
output "a" { value = "http://${aws_instance.maybe[*].ipv6_addresses}/" }
#>                             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> manual: Use `formatlist("http://%s/", flatten(aws_instance.maybe[*].ipv6_addresses))` for the whole string
#> guess: Use `join(", ", flatten(aws_instance.maybe[*].ipv6_addresses))` (one string for all)
#> guess: Use `jsonencode(flatten(aws_instance.maybe[*].ipv6_addresses))` (as JSON)

### A list with a null isn't advised `formatlist` or `join`
locals { servers = [{ ip = "10.0.0.1" }, { ip = null }] }
output "a" { value = "http://${local.servers[*].ip}/" }
#>                             ^^^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> guess: Use `jsonencode(local.servers[*].ip)` (as JSON)
output "b" { value = ["${local.servers[*].ip}/32"] }
#>                       ^^^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
output "c" { value = format("%s/32", local.servers[*].ip) }
#>                                   ^^^^^^^^^^^^^^^^^^^ error type-mismatch: `format` takes a string, not a list

### A provider's nested block isn't an output, even if it has that name
resource "other_thing" "this" {
  output { value = "http://${var.hosts[*].name}/" }
#>                           ^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> guess: Use `join(", ", var.hosts[*].name)` (one string for all)
#> guess: Use `jsonencode(var.hosts[*].name)` (as JSON)
#> guess: Use `formatlist("http://%s/", var.hosts[*].name)` (one string for each)
}

### Comma-separated lists are only concatenated in brackets
locals { a = ["${var.hosts[*].name},${var.hosts[*].port}"] }
#>               ^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> update: Use `concat(var.hosts[*].name, var.hosts[*].port)` for the whole list
#>                                    ^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> update: Use `concat(var.hosts[*].name, var.hosts[*].port)` for the whole list

locals { a = "${var.hosts[*].name},${var.hosts[*].port}" }
#>              ^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> manual: Use `join(", ", var.hosts[*].name)`
#> guess: Use `jsonencode(var.hosts[*].name)` (as JSON)
#> guess: Use `formatlist("%s,%s", var.hosts[*].name, var.hosts[*].port)` (one string for each)
#>                                   ^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> manual: Use `join(", ", var.hosts[*].port)`
#> guess: Use `jsonencode(var.hosts[*].port)` (as JSON)
#> guess: Use `formatlist("%s,%s", var.hosts[*].name, var.hosts[*].port)` (one string for each)

### Prose isn't advised one string for each element
output "a" { value = "The hosts are ${var.hosts[*].name}." }
#>                                    ^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> guess: Use `join(", ", var.hosts[*].name)` (one string for all)
#> guess: Use `jsonencode(var.hosts[*].name)` (as JSON)
#> guess: Use `formatlist("The hosts are %s.", var.hosts[*].name)` (one string for each)

output "a" { value = "On ${var.hosts[*].name}: all is well" }
#>                         ^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> guess: Use `join(", ", var.hosts[*].name)` (one string for all)
#> guess: Use `jsonencode(var.hosts[*].name)` (as JSON)
#> guess: Use `formatlist("On %s: all is well", var.hosts[*].name)` (one string for each)

output "a" { value = "Waiting for ${var.hosts[*].name}...\n" }
#>                                  ^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> guess: Use `join(", ", var.hosts[*].name)` (one string for all)
#> guess: Use `jsonencode(var.hosts[*].name)` (as JSON)
#> guess: Use `formatlist("Waiting for %s...\n", var.hosts[*].name)` (one string for each)

output "a" { value = "Hosts:${var.hosts[*].name}" }
#>                            ^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> manual: Use `join(", ", var.hosts[*].name)`
#> guess: Use `jsonencode(var.hosts[*].name)` (as JSON)
#> guess: Use `formatlist("Hosts:%s", var.hosts[*].name)` (one string for each)

output "a" { value = "Hosts in ${var.name}:${var.hosts[*].name}" }
#>                                           ^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> manual: Use `join(", ", var.hosts[*].name)`
#> guess: Use `jsonencode(var.hosts[*].name)` (as JSON)
#> guess: Use `formatlist("Hosts in %s:%s", var.name, var.hosts[*].name)` (one string for each)

output "a" { value = "Hosts:\n-${var.hosts[*].name}" }
#>                               ^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> manual: Use `join(", ", var.hosts[*].name)`
#> guess: Use `jsonencode(var.hosts[*].name)` (as JSON)
#> guess: Use `formatlist("Hosts:\n-%s", var.hosts[*].name)` (one string for each)

### Lists that may differ in length aren't advised to be paired
output "a" { value = "http://${terraform_data.three[*].id}/${terraform_data.maybe[*].id}" }
#>                             ^^^^^^^^^^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> guess: Use `join(", ", terraform_data.three[*].id)` (one string for all)
#> guess: Use `jsonencode(terraform_data.three[*].id)` (as JSON)
#> guess: Use `formatlist("http://%s/%s", …, terraform_data.maybe[*].id)` (one string for each)
#>                                                           ^^^^^^^^^^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> unsafe: Use `terraform_data.maybe[0].id` (fails while off)
#> unsafe: Use `one(terraform_data.maybe[*].id)` (null while off)
#> guess: Use `join(", ", terraform_data.maybe[*].id)` (one string for all)
#> guess: Use `jsonencode(terraform_data.maybe[*].id)` (as JSON)
#> guess: Use `formatlist("http://%s/%s", …, terraform_data.maybe[*].id)` (one string for each)

output "a" { value = "/${var.teams[*].name}/${var.teams[*].users}" }
#>                       ^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> guess: Use `join(", ", var.teams[*].name)` (one string for all)
#> guess: Use `jsonencode(var.teams[*].name)` (as JSON)
#>                                            ^^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> guess: Use `join(", ", flatten(var.teams[*].users))` (one string for all)
#> guess: Use `jsonencode(flatten(var.teams[*].users))` (as JSON)
#> guess: Use `formatlist("/%s/%s", var.teams[*].name, flatten(var.teams[*].users))` (one string for each)

### One string for each element comes last if an unknown reader may need one string
locals { a = "http://${terraform_data.three.id}/" }
#>                     ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> guess: Use `join(", ", terraform_data.three[*].id)` (one string for all)
#> guess: Use `jsonencode(terraform_data.three[*].id)` (as JSON)
#> guess: Use `terraform_data.three[0].id` (only the first)
#> guess: Use `formatlist("http://%s/", terraform_data.three[*].id)` (one string for each)

locals { a = "http://${var.hosts.name}/" }
#>                     ^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `name`
#> guess: Use `var.hosts[0].name` (only the first)
#> guess: Use `formatlist("http://%s/", var.hosts[*].name)` (one string for each)

resource "other_thing" "this" { url = "http://${var.sites[*].name}/" }
#>                                              ^^^^^^^^^^^^^^^^^ warning map-splat: `var.sites` is a map, not a list
#> guess: Use `join(", ", values(var.sites)[*].name)` (one string for all)
#> guess: Use `jsonencode(values(var.sites)[*].name)` (as JSON)
#> guess: Use `formatlist("http://%s/", values(var.sites)[*].name)` (one string for each)
#> guess: Use `values(var.sites)[*].name` (needs a second fix)

output "a" { value = { url = "http://${var.hosts[*].name}/" } }
#>                                     ^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> guess: Use `join(", ", var.hosts[*].name)` (one string for all)
#> guess: Use `jsonencode(var.hosts[*].name)` (as JSON)
#> guess: Use `formatlist("http://%s/", var.hosts[*].name)` (one string for each)

### No list is offered where one string is known to be needed
locals { a = "http://${var.hosts[*].name}/" }
#>                     ^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> guess: Use `join(", ", var.hosts[*].name)` (one string for all)
#> guess: Use `jsonencode(var.hosts[*].name)` (as JSON)
output "a" { value = upper(local.a) }

resource "aws_instance" "this" { ami = "ami-${var.hosts[*].name}" }
#>                                            ^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> manual: Use `join(", ", var.hosts[*].name)`
#> guess: Use `jsonencode(var.hosts[*].name)` (as JSON)

### No string is made of an element that's a list or an object
output "a" { value = "http://${var.hosts[*].nics.ip}/" }
#>                             ^^^^^^^^^^^^^^^^^^^^ error missing-splat: `nics` is a list, so it has no `ip`

output "a" { value = "http://${aws_instance.web[*]}/" }
#>                             ^^^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> guess: Use `jsonencode(aws_instance.web[*])` (as JSON)
