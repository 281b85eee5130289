### depends_on gets a written list
resource "terraform_data" "a" { depends_on = terraform_data.three[*].id }
#>                                           ^^^^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: `depends_on` takes no splats
#> manual: Use `[terraform_data.three]`

resource "terraform_data" "a" { depends_on = ["${terraform_data.three.*.id}", terraform_data.one] }
#>                                               ^^^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: `depends_on` takes no splats
#> manual: Use `terraform_data.three`

resource "terraform_data" "a" { depends_on = concat(terraform_data.three[*].id, [terraform_data.one]) }
#>                                                  ^^^^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: `depends_on` takes no splats

resource "terraform_data" "a" { depends_on = [values(terraform_data.named)[*].id] }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: `depends_on` takes no splats

### replace_triggered_by keeps the instance's key
resource "terraform_data" "a" {
  count = 3
  lifecycle {
    replace_triggered_by = [
      terraform_data.three[*].id[count.index],
#>    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: `replace_triggered_by` takes no splats
#> manual: Use `terraform_data.three[count.index].id`
      terraform_data.three.*.id[0],
#>    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: `replace_triggered_by` takes no splats
#> manual: Use `terraform_data.three[0].id`
      terraform_data.three[count.index].input[*].size,
#>    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: `replace_triggered_by` takes no splats
#> manual: Use `terraform_data.three[count.index].input` (on any change)
      terraform_data.three[*].id,
#>    ^^^^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: `replace_triggered_by` takes no splats
#> manual: Use `terraform_data.three` (on any change)
    ]
  }
}

resource "terraform_data" "a" {
  for_each = var.sites
  lifecycle {
    replace_triggered_by = terraform_data.site[*].id[each.key]
#>                         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: `replace_triggered_by` takes no splats
#> manual: Use `[terraform_data.site[each.key].id]`
  }
}

### No trigger is evident
resource "terraform_data" "a" {
  count = 3
  lifecycle {
    replace_triggered_by = [
      element(terraform_data.three[*].id, count.index),
#>            ^^^^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: `replace_triggered_by` takes no splats
      terraform_data.three[*].input[0].size,
#>    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: `replace_triggered_by` takes no splats
      terraform_data.site[*].id[count.index],
#>    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: `replace_triggered_by` takes no splats
      var.hosts[*].name,
#>    ^^^^^^^^^^^^^^^^^ error invalid-splat: `replace_triggered_by` takes no splats
    ]
  }
}

### moved, removed and import take no splats
moved {
  from = terraform_data.old
  to   = terraform_data.three[*]
#>       ^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: `to` takes no splats
}
removed {
  from = terraform_data.gone.*
#>       ^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: `from` takes no splats
}
import {
  to = terraform_data.three[*]
#>     ^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: `to` takes no splats
  id = one(var.hosts[*].name)
}
import {
  to = terraform_data.named[one(var.hosts[*].name)]
  id = "a"
}

### Elsewhere, from and to are ordinary names
resource "other_thing" "alert" { to = var.hosts[*].name }
locals { from = var.hosts[*].name }

### A provider's nested block takes splats, whatever its name
resource "other_thing" "router" {
  import { to = terraform_data.three[*].id }
  task { depends_on = terraform_data.three.*.id }
#>                    ^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat: Legacy splat syntax
#> safe: Use `terraform_data.three[*].id`
  lifecycle { replace_triggered_by = [terraform_data.three[*].id] }
#>                                    ^^^^^^^^^^^^^^^^^^^^^^^^^^ error invalid-splat: `replace_triggered_by` takes no splats
#> manual: Use `terraform_data.three` (on any change)
}
