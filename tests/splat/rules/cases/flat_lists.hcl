### Two lists without their stars get the flat list
output "a" { value = var.hosts.nics.ip }
#>                   ^^^^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `nics`
#> manual: Use `flatten(var.hosts[*].nics[*].ip)`

output "a" { value = join(",", var.hosts.nics.ip) }
#>                             ^^^^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `nics`
#> manual: Use `flatten(var.hosts[*].nics[*].ip)`

output "a" { value = flatten(var.hosts.nics.ip) }
#>                           ^^^^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `nics`
#> manual: Use `var.hosts[*].nics[*].ip`

output "a" { value = aws_instance.web.ebs_block_device.volume_id }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `aws_instance.web` uses `count`, so it needs an index
#> manual: Use `flatten(aws_instance.web[*].ebs_block_device[*].volume_id)`

variable "vms" { type = map(object({ nics = list(object({ ip = string })) })) }
output "a" { value = var.vms.nics.ip }
#>                   ^^^^^^^^^^^^^^^ error unknown-attribute: `var.vms` is a map, so it needs a key before `nics`
#> manual: Use `flatten(values(var.vms)[*].nics[*].ip)`

resource "aws_instance" "a" { for_each = toset(["us", "eu"]) }
output "a" { value = element(aws_instance.a.ebs_block_device.volume_id, 0) }
#>                           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `aws_instance.a` uses `for_each`, so it needs a key
#> manual: Use `flatten(values(aws_instance.a)[*].ebs_block_device[*].volume_id)` (sorted by key)

### A loop over the inner lists gets the flat list
output "a" { value = [for nic in var.hosts.nics : nic.ip] }
#>                               ^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `nics`
#> manual: Use `flatten(var.hosts[*].nics)`
#> guess: Use `var.hosts[0].nics` (only the first)

output "a" { value = [for disk in aws_instance.web.ebs_block_device : disk.volume_id] }
#>                                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `aws_instance.web` uses `count`, so it needs an index
#> manual: Use `flatten(aws_instance.web[*].ebs_block_device)`
#> guess: Use `aws_instance.web[0].ebs_block_device` (only the first)

resource "aws_instance" "a" {
  dynamic "network_interface" {
    for_each = var.hosts.nics
#>             ^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `nics`
#> manual: Use `flatten(var.hosts[*].nics)`
#> guess: Use `var.hosts[0].nics` (only the first)
    content {
      network_interface_id = network_interface.value.ip
    }
  }
}

### The list of lists stays first where it works
output "a" { value = [for nics in var.hosts.nics : length(nics)] }
#>                                ^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `nics`
#> manual: Use `var.hosts[*].nics`
#> manual: Use `flatten(var.hosts[*].nics)`
#> guess: Use `var.hosts[0].nics` (only the first)

output "a" { value = [for users in var.teams.users : join(",", users)] }
#>                                 ^^^^^^^^^^^^^^^ error missing-splat: `var.teams` is a list, so it has no `users`
#> manual: Use `var.teams[*].users`

### The reader's own element comes before the flat list
resource "terraform_data" "a" {
  count = length(var.hosts)
  input = var.hosts.nics.ip
#>        ^^^^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `nics`
#> manual: Use `var.hosts[count.index].nics[*].ip`
#> manual: Use `flatten(var.hosts[*].nics[*].ip)`
}

resource "terraform_data" "a" {
  count = length(var.hosts)
  input = [for nic in var.hosts.nics : nic.ip]
#>                    ^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `nics`
#> unsafe: Use `var.hosts[count.index].nics`
#> manual: Use `flatten(var.hosts[*].nics)`
#> guess: Use `var.hosts[0].nics` (only the first)
}

### There's no flat list for one list, a typo or a later index
output "a" { value = [for name in var.hosts.name : upper(name)] }
#>                                ^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `name`
#> unsafe: Use `var.hosts[*].name`

output "a" { value = var.hosts.nics }
#>                   ^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `nics`
#> update: Use `var.hosts[*].nics`
#> guess: Use `var.hosts[0].nics` (only the first)

output "a" { value = var.hosts.nics.mac }
#>                   ^^^^^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `nics`

variable "vms" { type = list(object({ nics = list(object({ ips = list(string) })) })) }
output "a" { value = var.vms.nics.ips[0] }
#>                   ^^^^^^^^^^^^^^^^^^^ error missing-splat: `var.vms` is a list, so it has no `nics`

### There's no flat list if the inner list is optional
variable "vms" { type = list(object({ nics = optional(list(object({ ip = string }))) })) }
output "a" { value = [for nic in var.vms.nics : nic.ip] }
#>                               ^^^^^^^^^^^^ error missing-splat: `var.vms` is a list, so it has no `nics`
#> guess: Use `var.vms[0].nics` (only the first)
output "b" { value = var.vms.nics.ip }
#>                   ^^^^^^^^^^^^^^^ error missing-splat: `var.vms` is a list, so it has no `nics`
