### A name that's an attribute of the element lacks the loop variable
output "a" { value = [for o in var.hosts : port] }
#>                                         ^^^^ warning unknown-name: `port` isn't declared
#> manual: Use `o.port`
#> guess: Use `o`

output "a" { value = [for o in var.hosts : nics[0].ip] }
#>                                         ^^^^ warning unknown-name: `nics` isn't declared
#> manual: Use `o.nics`
#> guess: Use `o`

output "a" { value = { for o in var.hosts : o.name => port } }
#>                                                    ^^^^ warning unknown-name: `port` isn't declared
#> manual: Use `o.port`

output "a" { value = [for i in aws_instance.web : id] }
#>                                                ^^ warning unknown-name: `id` isn't declared
#> manual: Use `i.id`
#> guess: Use `i`

output "a" { value = "%{for o in var.hosts}${port}%{endfor}" }
#>                                           ^^^^ warning unknown-name: `port` isn't declared
#> manual: Use `o.port`
#> guess: Use `o`

variable "vms" { default = [{ id = 1 }] }
output "a" { value = [for o in var.vms : id] }
#>                                       ^^ warning unknown-name: `id` isn't declared
#> manual: Use `o.id`
#> guess: Use `o`

terraform {}
variable "vms" { type = list(object({ root_disk = object({ size = number }) })) }
output "a" { value = [for o in var.vms : root_disk.size] }
#>                                       ^^^^^^^^^^^^^^ warning unknown-name: `root_disk.size` isn't declared
#> manual: Use `o.root_disk.size`

### Only an unused loop variable overrules another name
output "a" { value = [for o in var.hosts : name] }
#>                                         ^^^^ warning unknown-name: `name` isn't declared
#> manual: Use `o.name`
#> guess: Use `var.name`

output "a" { value = [for o in var.hosts : "${name}:${o.port}"] }
#>                                            ^^^^ warning unknown-name: `name` isn't declared
#> manual: Use `var.name`
#> guess: Use `o.name`

output "a" { value = [for h in var.hosts : [for p in h.nics[*].ip : port]] }
#>                                                                  ^^^^ warning unknown-name: `port` isn't declared
#> manual: Use `p`
#> guess: Use `h.port`

### The next name decides whether the element itself is meant
variable "vms" { type = list(object({ server = string, port = number })) }
output "a" { value = [for h in var.vms : server.port] }
#>                                       ^^^^^^ warning unknown-name: `server` isn't declared
#> manual: Use `h`

variable "vms" { type = list(object({ id = string, disk = object({ id = string }) })) }
output "a" { value = [for o in var.vms : disk.id] }
#>                                       ^^^^ warning unknown-name: `disk` isn't declared
#> manual: Use `o.disk`
#> guess: Use `o`

variable "vms" { type = list(object({ id = string, labels = map(string) })) }
output "a" { value = [for o in var.vms : labels.id] }
#>                                       ^^^^^^ warning unknown-name: `labels` isn't declared
#> manual: Use `o.labels`
#> guess: Use `o`

variable "vms" { type = list(object({ server = string, port = number })) }
output "a" { value = [for h in var.vms : server["port"]] }
#>                                       ^^^^^^ warning unknown-name: `server` isn't declared
#> manual: Use `h`

### A shadowed variable isn't advised
output "a" { value = [for o in var.hosts : [for o in o.nics : [o.ip, port]]] }
#>                                                                   ^^^^ warning unknown-name: `port` isn't declared

### The author chooses between two elements with the attribute
output "a" { value = [for a in var.hosts : [for b in var.hosts : [a.name, b.name, port]]] }
#>                                                                                ^^^^ warning unknown-name: `port` isn't declared
#> guess: Use `b.port`
#> guess: Use `a.port`

### Uses with different advice stay one finding
locals {
  a = [for o in var.hosts : port]
#>                          ^^^^ warning unknown-name: `port` isn't declared
#> manual: Use `o.port` (fixes 2 uses)
#> guess: Use `o`
  b = [for o in var.any : port]
}

### A name that's used like the whole element isn't its attribute
variable "acl" { type = list(object({ rule = string, port = number })) }
output "a" { value = [for r in var.acl : lookup(rule, "port", 80)] }
#>                                              ^^^^ warning unknown-name: `rule` isn't declared
#> manual: Use `r`

variable "acl" { type = list(object({ rule = string, port = number })) }
output "a" { value = [for r in var.acl : merge(rule, {})] }
#>                                             ^^^^ warning unknown-name: `rule` isn't declared
#> manual: Use `r`

variable "acl" { type = list(object({ rule = string, port = number })) }
output "a" { value = [for r in var.acl : rule if rule.port > 0] }
#>                                       ^^^^ warning unknown-name: `rule` isn't declared
#> manual: Use `r` (fixes 2 uses)

variable "acl" { type = list(object({ rule = string, port = number })) }
output "a" { value = [for r in var.acl : rule[var.name]] }
#>                                       ^^^^ warning unknown-name: `rule` isn't declared
#> manual: Use `r`

### A function that takes a string gets the attribute
output "a" { value = [for o in var.hosts : length(name)] }
#>                                                ^^^^ warning unknown-name: `name` isn't declared
#> manual: Use `o.name`
#> guess: Use `var.name`
