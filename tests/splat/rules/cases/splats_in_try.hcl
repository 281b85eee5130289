### One instance or none
locals {
  a = try(one(terraform_data.maybe[*].id), var.name)
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.maybe` has no instance, `try` returns null, not its fallback
#> manual: Use `terraform_data.maybe[0].id`
  b = try(one(terraform_data.off[*].id), "${var.name}-key")
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.off` has no instance, `try` returns null, not its fallback
#> manual: Use `terraform_data.off[0].id`
  c = try(one(terraform_data.maybe[*]), terraform_data.single)
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.maybe` has no instance, `try` returns null, not its fallback
#> manual: Use `terraform_data.maybe[0]`
}

### A list of instances
resource "terraform_data" "a" { count = var.on ? 0 : var.size }
locals { a = try(terraform_data.a[*].id, var.names) }
#>               ^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.a` has no instance, `try` returns `[]`, not its fallback
#> manual: Use `coalescelist(terraform_data.a[*].id)`

### No list is advised where a single value is meant
variable "own" { default = "a" }
locals {
  a = try(terraform_data.maybe[*].id, var.name)
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.maybe` has no instance, `try` returns `[]`, not its fallback
  b = try(terraform_data.maybe[*].id, var.own)
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.maybe` has no instance, `try` returns `[]`, not its fallback
  c = "id-${try(terraform_data.maybe[*].id, var.any)}"
#>          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> manual: Use `join(", ", try(terraform_data.maybe[*].id, var.any))`
#> guess: Use `jsonencode(try(terraform_data.maybe[*].id, var.any))` (as JSON)
#> guess: Use `formatlist("id-%s", try(terraform_data.maybe[*].id, var.any))` (one string for each)
#>              ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.maybe` has no instance, `try` returns `[]`, not its fallback
  d = try(terraform_data.maybe[*].id, var.any)
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.maybe` has no instance, `try` returns `[]`, not its fallback
#> manual: Use `coalescelist(terraform_data.maybe[*].id)`
  e = element(try(terraform_data.off[*].id, var.names), 0)
#>            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false
#> manual: Use `try(element(try(terraform_data.off[*].id, var.names), 0), null)` for the `element` call
#>                ^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.off` has no instance, `try` returns `[]`, not its fallback
#> manual: Use `coalescelist(terraform_data.off[*].id)`
}

### An invalid splat comes first
locals { a = try(one(terraform_data.maybe.[*].id), var.name) }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: Invalid splat syntax
#> safe: Use `terraform_data.maybe[*].id`

### A legacy splat keeps its own finding and fix
locals {
  a = try(one(terraform_data.maybe.*.id), var.name)
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.maybe` has no instance, `try` returns null, not its fallback
#> manual: Use `terraform_data.maybe[0].id`
#>            ^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat: Legacy splat syntax
#> safe: Use `terraform_data.maybe[*].id`
  b = try(terraform_data.maybe.*.id, var.names)
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat: Legacy splat syntax
#> safe: Use `terraform_data.maybe[*].id`
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.maybe` has no instance, `try` returns `[]`, not its fallback
#> manual: Use `coalescelist(terraform_data.maybe[*].id)`
}

### Parentheses and locals change nothing
resource "terraform_data" "a" { count = local.count }
locals {
  count = var.on ? 1 : (0)
  all   = terraform_data.a
  a     = try(("${one((local.all[*].id))}"), var.name)
#>                ^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `local.all` has no instance, `try` returns null, not its fallback
#> manual: Use `local.all[0].id`
}

### Only the next argument counts
locals {
  a = try(var.tags["id"], one(terraform_data.maybe[*].id), var.name)
#>                        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.maybe` has no instance, `try` returns null, not its fallback
#> manual: Use `terraform_data.maybe[0].id`
  b = try(one(terraform_data.maybe[*].id), one(terraform_data.off[*].id), null)
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.maybe` has no instance, `try` returns null, not its fallback
#> manual: Use `terraform_data.maybe[0].id`
  c = try(one(terraform_data.maybe[*].id), null, var.name)
}

### Guards that are known to hold
resource "terraform_data" "a" {
  count = 2
  input = [for name in ["a"] : try(one(terraform_data.maybe[*].id), name)]
#>                                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.maybe` has no instance, `try` returns null, not its fallback
#> manual: Use `terraform_data.maybe[0].id`
}

### A provider's argument
provider "aws" { profile = try(one(terraform_data.maybe[*].id), var.name) }
#>                             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.maybe` has no instance, `try` returns null, not its fallback
#> manual: Use `terraform_data.maybe[0].id`

### A fix that would lose a comment is left out
locals { a = try(one(/* new */ terraform_data.maybe[*].id), var.name) }
#>               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.maybe` has no instance, `try` returns null, not its fallback

### A constant fallback
locals {
  a = try(one(terraform_data.maybe[*].id), null)
  b = try(one(terraform_data.maybe[*].id), "")
  c = try(terraform_data.maybe[*].id, [])
  d = try(terraform_data.maybe[*].id, [for name in ["a"] : upper(name)])
}

### A fallback that only reads the same block
locals {
  all = terraform_data.maybe
  a   = try(one(terraform_data.maybe[*].output), one(terraform_data.maybe[*].id))
  b   = try(local.all[*].output, local.all[*].id)
  c   = try(local.all[*].output, terraform_data.maybe[*].id)
}

### No fallback follows
locals {
  a = try(var.tags["id"], one(terraform_data.maybe[*].id))
  b = try(one(terraform_data.maybe[*].id), var.names...)
  c = concat(terraform_data.maybe[*].id, var.names)
}

### Under a condition or in a loop
locals {
  a = length(terraform_data.maybe) > 0 ? try(one(terraform_data.maybe[*].id), var.name) : var.name
  b = [for o in terraform_data.maybe : try(one(terraform_data.maybe[*].id), var.name)]
  c = false ? try(one(terraform_data.maybe[*].id), var.name) : ""
}

### In a repeated block
resource "terraform_data" "a" {
  count = length(terraform_data.maybe)
  input = try(one(terraform_data.maybe[*].id), var.name)
}
resource "terraform_data" "b" {
  for_each = var.zones
  input    = try(one(terraform_data.maybe[*].id), each.key)
}

### A count without a branch of 0
resource "terraform_data" "a" { count = var.size }
resource "terraform_data" "b" { count = var.on ? 3 : 1 }
locals {
  a = try(terraform_data.a[*].id, var.names)
  b = try(terraform_data.b[*].id, var.names)
  c = try(terraform_data.enabled[*].id, var.names)
  d = try(var.hosts[*].name, var.names)
}

### A block that's always on
resource "terraform_data" "a" { count = local.on ? 1 : 0 }
locals {
  on = true
  a  = try(one(terraform_data.a[*].id), var.name)
}

### `one` of possibly several instances
resource "terraform_data" "a" { count = var.on ? var.size : 0 }
locals { a = try(one(terraform_data.a[*].id), var.name) }

### Several steps or an index after the star
resource "other_thing" "a" { count = var.on ? 1 : 0 }
locals {
  a = try(one(other_thing.a[*].tags.team), var.name)
  b = try(other_thing.a[*].disks[0], var.names)
  c = try(other_thing.a[*][var.name], var.names)
  d = try(other_thing.a[*].disks[*].id, var.names)
  e = try(other_thing.a.*.id[0], var.name)
#>        ^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `other_thing.a[0].id`
}

### A splat that fails keeps its advice
locals {
  a = try(one(terraform_data.maybe[*].inptu), var.name)
#>            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning unknown-attribute: The elements have no `inptu` (the fallback hides this)
#> update: Use `terraform_data.maybe[*].input`
  b = try("terraform_data.maybe[*].id", var.names)
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning quoted-splat: This splat is in quotes, so it's only text
#> manual: Use `terraform_data.maybe[*].id` (skips the fallback)
}

### Code that fails without an instance
locals {
  a = try(one(terraform_data.maybe).id, var.name)
  b = try(one(terraform_data.maybe[*]).id, var.name)
  c = try(element(terraform_data.maybe[*].id, 0), var.name)
  d = try(coalescelist(terraform_data.maybe[*].id), var.names)
  e = try(one(terraform_data.maybe[*].id, ""), var.name)
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: `one` takes 1 argument, not 2 (the fallback always wins)
  f = try(one(terraform_data.maybe[*].output...), var.name)
}

### A fallback that may be a list keeps the fix
locals { a = try(terraform_data.maybe[*].id, try(var.names[0], var.names)) }
#>               ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.maybe` has no instance, `try` returns `[]`, not its fallback
#> manual: Use `coalescelist(terraform_data.maybe[*].id)`

### A branch of the `count` is a local
resource "terraform_data" "a" { count = var.on ? 1 : local.zero }
locals {
  zero = 0
  a    = try(one(terraform_data.a[*].id), var.name)
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.a` has no instance, `try` returns null, not its fallback
#> manual: Use `terraform_data.a[0].id`
}

### The fallback's block can be off too
resource "terraform_data" "a" { count = var.size }
resource "terraform_data" "b" { count = var.on && var.off ? 0 : 1 }
resource "terraform_data" "c" { count = !var.on && var.off ? 1 : 0 }
locals {
  a = try(one(terraform_data.maybe[*].id), terraform_data.a[0].id)
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.maybe` has no instance, `try` returns null, not its fallback
#> manual: Use `terraform_data.maybe[0].id` (fails if both are off)
  b = try(one(terraform_data.maybe[*].id), element(terraform_data.a[*].id, 0))
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.maybe` has no instance, `try` returns null, not its fallback
#> manual: Use `terraform_data.maybe[0].id` (fails if both are off)
  c = try(one(terraform_data.maybe[*].id), terraform_data.a[0].id, terraform_data.site["eu"].id)
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.maybe` has no instance, `try` returns null, not its fallback
#> manual: Use `terraform_data.maybe[0].id` (fails if both are off)
  d = try(one(terraform_data.b[*].id), terraform_data.c[0].id)
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.b` has no instance, `try` returns null, not its fallback
#> manual: Use `terraform_data.b[0].id` (fails if both are off)
}

### Both blocks have the same switch, in different spellings
resource "terraform_data" "a" { count = var.on == true ? 1 : 0 }
locals { a = try(one(terraform_data.maybe[*].id), terraform_data.a[0].id) }
#>               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.maybe` has no instance, `try` returns null, not its fallback
#> manual: Use `terraform_data.maybe[0].id` (fails if both are off)

### The fallback's block is on whenever it's needed
resource "terraform_data" "new" { count = length(var.names) == 0 ? 1 : 0 }
resource "terraform_data" "old" { count = length(var.names) > 0 ? 2 : 0 }
resource "terraform_data" "both" { count = local.both ? 1 : 0 }
resource "terraform_data" "not_both" { count = local.both ? 0 : 1 }
resource "terraform_data" "spelled" { count = var.on == false ? 1 : 0 }
resource "terraform_data" "spare" { count = 1 - length(terraform_data.maybe) }
resource "terraform_data" "sized" { count = var.on ? 3 : 1 }
locals {
  both = var.on && var.name != ""
  a    = try(one(terraform_data.new[*].id), terraform_data.old[0].id)
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.new` has no instance, `try` returns null, not its fallback
#> manual: Use `terraform_data.new[0].id`
  b    = try(one(terraform_data.both[*].id), terraform_data.not_both[0].id)
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.both` has no instance, `try` returns null, not its fallback
#> manual: Use `terraform_data.both[0].id`
  c    = try(one(terraform_data.maybe[*].id), terraform_data.spelled[0].id)
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.maybe` has no instance, `try` returns null, not its fallback
#> manual: Use `terraform_data.maybe[0].id`
  d    = try(one(terraform_data.maybe[*].id), terraform_data.spare[0].id)
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.maybe` has no instance, `try` returns null, not its fallback
#> manual: Use `terraform_data.maybe[0].id`
  e    = try(one(terraform_data.maybe[*].id), terraform_data.sized[0].id)
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.maybe` has no instance, `try` returns null, not its fallback
#> manual: Use `terraform_data.maybe[0].id`
}

### A fallback that works while both blocks are off
resource "terraform_data" "a" { count = var.size }
locals {
  a = try(one(terraform_data.maybe[*].id), length(terraform_data.a) > 0 ? terraform_data.a[0].id : "")
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.maybe` has no instance, `try` returns null, not its fallback
#> manual: Use `terraform_data.maybe[0].id`
}

### A fallback that fails without a second block
locals { a = try(one(terraform_data.maybe[*].id), "${var.name}-${terraform_data.maybe[0].id}") }
#>               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.maybe` has no instance, `try` returns null, not its fallback
#> manual: Use `terraform_data.maybe[0].id`

### Only the last fallback decides, so the label is needless if an earlier fallback works
resource "terraform_data" "a" { count = var.size }
resource "terraform_data" "new" { count = length(var.names) == 0 ? 1 : 0 }
resource "terraform_data" "old" { count = length(var.names) > 0 ? 2 : 0 }
locals {
  a = try(one(terraform_data.maybe[*].id), var.name, terraform_data.a[0].id)
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.maybe` has no instance, `try` returns null, not its fallback
#> manual: Use `terraform_data.maybe[0].id` (fails if both are off)
  b = try(one(terraform_data.maybe[*].id), terraform_data.new[0].id, terraform_data.old[0].id)
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: If `terraform_data.maybe` has no instance, `try` returns null, not its fallback
#> manual: Use `terraform_data.maybe[0].id` (fails if both are off)
}

### `coalesce` keeps an empty splat, whatever the condition around it is
resource "terraform_data" "a" { count = var.size }
locals {
  a = coalesce(terraform_data.maybe[*].id, terraform_data.a[*].id, var.names)
#>             ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: `coalesce` never uses its fallback, because only `coalescelist` skips an empty list
  b = var.on ? coalesce(terraform_data.a[*].id, var.names) : []
#>                      ^^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: `coalesce` never uses its fallback, because only `coalescelist` skips an empty list
  c = "${coalesce(terraform_data.a.*.id, terraform_data.three.*.id)}"
#>                ^^^^^^^^^^^^^^^^^^^^^ information legacy-splat: Legacy splat syntax
#> safe: Use `terraform_data.a[*].id`
#>                ^^^^^^^^^^^^^^^^^^^^^ warning splat-in-try: `coalesce` never uses its fallback, because only `coalescelist` skips an empty list
#>                                       ^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat: Legacy splat syntax
#> safe: Use `terraform_data.three[*].id`
}

### `coalesce` reaches its fallback, or the fallback loses no value
locals {
  a = coalesce(join("", terraform_data.maybe[*].id), var.name)
  b = coalesce(one(terraform_data.maybe[*].id), var.name)
  c = coalesce(var.on ? terraform_data.maybe[*].id : null, var.names)
  d = coalesce(var.names, terraform_data.maybe[*].id)
  e = coalesce(terraform_data.maybe[*].id, [])
  f = coalesce(terraform_data.three[*].id...)
  g = coalesce(terraform_data.three.*.id[0], var.name)
#>             ^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(terraform_data.three[*].id)[0]`
#> manual: Use `terraform_data.three[0].id` (only waits for that instance)
  h = coalescelist(terraform_data.maybe[*].id, var.names)
}

### A splat in `coalesce` that fails only gets that finding
locals {
  a = coalesce(terraform_data.maybe[*].id, var.name)
#>    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: The arguments of `coalesce` have different types
  b = coalesce(terraform_data.named[*].id, var.names)
#>             ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> unsafe: Use `values(terraform_data.named)[*].id`
#> update: Use `[for o in terraform_data.named : o.id]`
  c = coalesce(terraform_data.maybe[*].ouptut, var.names)
#>             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning unknown-attribute: The elements have no `ouptut`
#> unsafe: Use `terraform_data.maybe[*].output`
}

### A needless `try` around several instances gets a hint
data "aws_subnet" "a" { count = var.on ? var.size : 0 }
locals {
  all  = terraform_data.three
  none = []
  a    = try(terraform_data.three[*].id, [])
#>       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ hint splat-in-try: When `terraform_data.three` gains an instance, `try` can make the whole list unknown
#> manual: Use `terraform_data.three[*].id`
  b    = try((local.all[*].id), local.none, null)
#>       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ hint splat-in-try: When `local.all` gains an instance, `try` can make the whole list unknown
#> manual: Use `local.all[*].id`
  c    = try(data.aws_subnet.a.*.id, [""])
#>       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ hint splat-in-try: When `data.aws_subnet.a` gains an instance, `try` can make the whole list unknown
#> manual: Use `data.aws_subnet.a[*].id`
#>           ^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat: Legacy splat syntax
#> safe: Use `data.aws_subnet.a[*].id`
  d    = try(terraform_data.three[*].id, [])[0]
#>       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ hint splat-in-try: When `terraform_data.three` gains an instance, `try` can make the whole list unknown
#> manual: Use `(terraform_data.three[*].id)`
}

### A `try` that isn't needless, or hides no other ID
locals {
  a = try(terraform_data.one[*].id, [])
  b = try(terraform_data.single[*].id, [])
  c = try(terraform_data.three[*].id, var.names)
  d = try(terraform_data.three[*].id, [], var.names)
  e = try(other_thing.two[*].id, other_thing.two[*].name)
  f = try(other_thing.two[*].tags.team, [])
  g = try(var.any.ids, terraform_data.three[*].id, [])
  h = try(var.hosts[*].name, [])
  i = [for name in var.names : try(terraform_data.three[*].id, [name])]
}
