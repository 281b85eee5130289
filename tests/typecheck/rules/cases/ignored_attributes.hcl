### Objects in lists
module "child" {
  source = "./child"
  rules = flatten([
    { port = 1, limits = 2 },
#>              ^^^^^^ warning ignored-attribute: The type of `rules` has no `limits` here, so it's ignored
#> manual: Use `limit`
    [for name in var.names : { port = 1, "note" = name }],
#>                                       ^^^^^^ warning ignored-attribute: The type of `rules` has no `note` here, so it's ignored
    var.on ? [{ port = 1, (var.name) = 2 }] : [],
  ])
}
#- child/main.tf
variable "rules" { type = list(object({ port = number, limit = optional(number) })) }

### Maps that are merged or grouped
module "child" {
  source = "./child"
  rules  = merge([for name in var.names : { (name) = { limt = 1 } }]...)
#>                                                     ^^^^ warning ignored-attribute: The type of `rules` has no `limt` here, so it's ignored
#> manual: Use `limit`
  groups = { for name in var.names : name => { limt = 1 }... }
#>                                             ^^^^ warning ignored-attribute: The type of `groups` has no `limt` here, so it's ignored
#> manual: Use `limit`
}
#- child/main.tf
variable "rules" { type = map(object({ limit = optional(number) })) }
variable "groups" { type = map(list(object({ limit = optional(number) }))) }

### A typo in a required attribute is one mistake
module "child" {
  source = "./child"
  rule   = { prot = 1 }
#>         ^^^^^^^^^^^^ error type-mismatch: This object lacks `port`
}
#- child/main.tf
variable "rule" { type = object({ port = number }) }

### Locals that refer to each other are left to `validate`
locals {
  a = concat(local.b, [{ limt = 1 }, { limt = 2 }])
  b = concat(local.a, [])
}
module "child" {
  source = "./child"
  rules  = local.a
}
#- child/main.tf
variable "rules" { type = list(object({ limit = optional(number) })) }
