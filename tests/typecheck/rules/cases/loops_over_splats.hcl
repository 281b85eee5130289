### A loop that reads the splat's attribute again iterates over the elements
locals { a = [for w in aws_instance.web[*].id : w.id] }
#>                                              ^^^^ error unknown-attribute: `w` is a string, so it has no `id`
#> manual: Use `aws_instance.web` instead of `aws_instance.web[*].id`

locals { a = [for w in terraform_data.three.*.id : w.id] }
#>                     ^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat: Legacy splat syntax
#> safe: Use `terraform_data.three[*].id`
#>                                                 ^^^^ error unknown-attribute: `w` is a string, so it has no `id`
#> manual: Use `terraform_data.three` instead of `terraform_data.three.*.id`

### So does a loop that reads other attributes of the elements
locals { a = { for host in var.hosts[*].name : host.name => host.port } }
#>                                             ^^^^^^^^^ warning unknown-attribute: `host` is a string, so it has no `name`
#> manual: Use `var.hosts` instead of `var.hosts[*].name`
#>                                                          ^^^^^^^^^ warning unknown-attribute: `host` is a string, so it has no `port`
#> manual: Use `var.hosts` instead of `var.hosts[*].name`

locals { a = [for i, host in (var.hosts[*].name) : "${i}: ${host["port"]}" if host.port > 0] }
#>                                                          ^^^^^^^^^^^^ warning unknown-attribute: `host` is a string, so it has no `port`
#> manual: Use `var.hosts` instead of `var.hosts[*].name`
#>                                                                            ^^^^^^^^^ warning unknown-attribute: `host` is a string, so it has no `port`
#> manual: Use `var.hosts` instead of `var.hosts[*].name`

locals { a = "%{for host in var.hosts[*].name}${host.port}%{endfor}" }
#>                                              ^^^^^^^^^ warning unknown-attribute: `host` is a string, so it has no `port`
#> manual: Use `var.hosts` instead of `var.hosts[*].name`

locals { a = [for site in values(var.sites)[*].name : site.ips[0]] }
#>                                                    ^^^^^^^^^^^ warning unknown-attribute: `site` is a string, so it has no `ips`
#> manual: Use `values(var.sites)` instead of `values(var.sites)[*].name`

variable "servers" { type = list(object({ zone = string, disk = object({ size = number }) })) }
locals { a = [for server in var.servers[*].disk : server.zone] }
#>                                                ^^^^^^^^^^^ warning unknown-attribute: The elements have no `zone`
#> manual: Use `var.servers` instead of `var.servers[*].disk`

### A `dynamic` block over a splat
resource "aws_instance" "a" {
  dynamic "ebs_block_device" {
    for_each = var.hosts[*].name
    iterator = disk
    content {
      device_name = "disk-${disk.key}"
      volume_size = disk.value.port
#>                  ^^^^^^^^^^^^^^^ error unknown-attribute: `disk.value` is a string, so it has no `port`
#> manual: Use `var.hosts` in `for_each`
    }
  }
}

### A set or a single object keeps its star
variable "users" { type = set(object({ name = string, mail = string })) }
locals { a = [for i, user in var.users[*].name : "${i}: ${user.mail}"] }
#>                                                        ^^^^^^^^^ warning unknown-attribute: `user` is a string, so it has no `mail`
#> manual: Use `var.users[*]` instead of `var.users[*].name`

locals { a = [for host in var.null_object[*].name : host.name] }
#>                                                  ^^^^^^^^^ warning unknown-attribute: `host` is a string, so it has no `name`
#> manual: Use `var.null_object[*]` instead of `var.null_object[*].name`

### The other fixes stay first
variable "servers" { type = list(object({ names = string, disk = object({ name = string }) })) }
locals { a = [for server in var.servers[*].disk : server.names] }
#>                                                ^^^^^^^^^^^^ warning unknown-attribute: The elements have no `names`
#> manual: Use `server.name`
#> manual: Use `var.servers` instead of `var.servers[*].disk`

resource "aws_instance" "a" {
  for_each = { a = { port = 80 } }
  dynamic "ebs_block_device" {
    for_each = var.hosts[*].name
    content { volume_size = ebs_block_device.value.port }
#>                          ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error unknown-attribute: `ebs_block_device.value` is a string, so it has no `port`
#> manual: Use `each.value.port`
#> manual: Use `var.hosts` in `for_each`
  }
}

### No fix if the loop also uses its element as it is
locals { a = [for host in var.hosts[*].name : [host, host.port]] }
#>                                                   ^^^^^^^^^ warning unknown-attribute: `host` is a string, so it has no `port`

resource "aws_instance" "a" {
  dynamic "ebs_block_device" {
    for_each = var.hosts[*].name
    content {
      device_name = ebs_block_device.value
      volume_size = ebs_block_device.value.port
#>                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error unknown-attribute: `ebs_block_device.value` is a string, so it has no `port`
    }
  }
}

variable "servers" { type = list(object({ name = string, zone = string, disk = object({ name = string }) })) }
locals { a = [for disk in var.servers[*].disk : [disk.name, disk.zone]] }
#>                                                          ^^^^^^^^^ warning unknown-attribute: The elements have no `zone`

### No fix if the elements lack the attribute too
locals { a = [for host in var.hosts[*].name : [host.port, host.zone]] }
#>                                             ^^^^^^^^^ warning unknown-attribute: `host` is a string, so it has no `port`
#>                                                        ^^^^^^^^^ warning unknown-attribute: `host` is a string, so it has no `zone`

locals { a = [for w in aws_instance.web[*].id : w.nonsense] }
#>                                              ^^^^^^^^^^ error unknown-attribute: `w` is a string, so it has no `nonsense`

### No fix for a mistake in the key
resource "aws_instance" "a" {
  dynamic "ebs_block_device" {
    for_each = var.hosts[*].name
    content { device_name = ebs_block_device.key.label }
#>                          ^^^^^^^^^^^^^^^^^^^^^^^^^^ error unknown-attribute: `ebs_block_device.key` is a number, so it has no `label`
  }
}

### No fix after several steps
locals { a = [for host in var.hosts[*].nics[0].ip : host.port] }
#>                                                  ^^^^^^^^^ warning unknown-attribute: `host` is a string, so it has no `port`

### No fix for the `for_each` of a resource, whose map would fail for duplicates
resource "terraform_data" "a" {
  for_each = toset(var.hosts[*].name)
  input    = each.value.port
#>           ^^^^^^^^^^^^^^^ error unknown-attribute: `each.value` is a string, so it has no `port`
}

### Each loop of an attribute has its own reads
locals { a = [[for o in var.hosts[*].name : [o, o.port]], [for o in var.hosts[*].name : o.port]] }
#>                                              ^^^^^^ warning unknown-attribute: `o` is a string, so it has no `port`
#>                                                                                      ^^^^^^ warning unknown-attribute: `o` is a string, so it has no `port`
#> manual: Use `var.hosts` instead of `var.hosts[*].name`
