### Brackets around an optional object don't skip null
resource "other_thing" "a" {
  dynamic "site" {
    for_each = [var.null_object]
    content {
      name  = site.value.name
#>            ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> manual: Use `var.null_object[*]` in `for_each` (fixes 2 uses)
      title = site.value["name"]
    }
  }
}

resource "other_thing" "a" {
  dynamic "site" {
    for_each = ([(var.null_object)])
    content {
      name = (site.value).name
#>           ^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> manual: Use `var.null_object[*]` in `for_each`
    }
  }
}

resource "other_thing" "a" {
  dynamic "site" {
    for_each = [var.null_object]
    content {
      name = lookup(site.value, "name", null)
#>                  ^^^^^^^^^^ warning fails-by-default: Fails when `site.value` is null
#> manual: Use `var.null_object[*]` in `for_each`
#> manual: Use `coalesce(site.value, {})`
    }
  }
}

variable "buckets" {
  type    = map(object({ site = optional(object({ name = string })) }))
  default = { logs = {}, www = { site = { name = "a" } } }
}
resource "other_thing" "a" {
  for_each = var.buckets
  dynamic "site" {
    for_each = [each.value.site]
    content {
      name = site.value.name
#>           ^^^^^^^^^^^^^^^ warning fails-by-default: With the default of `var.buckets`, in the instance `"logs"`, `site.value` is null
#> manual: Use `each.value.site[*]` in `for_each`
    }
  }
}

### Neither do brackets in `try`, `tolist` or `toset`
resource "other_thing" "a" {
  dynamic "site" {
    for_each = try([var.null_object], [])
    content {
      name = site.value.name
#>           ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> manual: Use `var.null_object[*]` in `for_each`
    }
  }
}

resource "other_thing" "a" {
  dynamic "site" {
    for_each = tolist([var.null_object])
    content {
      name = site.value.name
#>           ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> manual: Use `var.null_object[*]` in `for_each`
    }
  }
}

resource "other_thing" "a" {
  dynamic "site" {
    for_each = toset([var.null_object])
    content {
      name = site.value.name
#>           ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null
#> manual: Use `var.null_object[*]` in `for_each`
    }
  }
}

### The fix edits the brackets that hold the null
variable "x" {
  type    = object({ site = object({ name = string }) })
  default = null
}
resource "other_thing" "a" {
  dynamic "site" {
    for_each = try([var.x.site], [var.null_object])
    content {
      name = site.value.name
#>           ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null and `var.x` is null
#> manual: Use `var.null_object[*]` in `for_each`
    }
  }
}

### Only a plain reference gets advice
resource "other_thing" "a" {
  dynamic "site" {
    for_each = [var.off ? { name = "hunter2" } : null]
    content {
      name = site.value.name
#>           ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false: `site.value` is null
    }
  }
}

### The repair is named at a call that passes null
module "c" {
  source = "./c"
  x      = null
#>         ^^^^ warning fails-by-default: This makes the module's `other_thing.a` fail: `site.value` is null
#> There, use `var.x[*]` in `for_each`
}
#- c/main.tf
variable "x" { type = object({ name = string, port = number }) }
resource "other_thing" "a" {
  dynamic "site" {
    for_each = [var.x]
    content {
      name = site.value.name
    }
  }
}

### Code that copes with null isn't reported
resource "other_thing" "a" {
  dynamic "site" {
    for_each = [var.null_object]
    content {
      name = try(site.value.name, null)
    }
  }
}

resource "other_thing" "a" {
  dynamic "site" {
    for_each = [var.null_object]
    content {
      name = site.value
    }
  }
}

resource "other_thing" "a" {
  dynamic "site" {
    for_each = var.null_object == null ? [] : [var.null_object]
    content {
      name = site.value.name
    }
  }
}

resource "other_thing" "a" {
  count = var.null_object == null ? 0 : 1
  dynamic "site" {
    for_each = [var.null_object]
    content {
      name = site.value.name
    }
  }
}

### A value that's indexed may be a list, so it gets no splat
variable "x" { default = null }
resource "other_thing" "a" {
  dynamic "site" {
    for_each = [var.x]
    content {
      name = site.value[0]
    }
  }
}

variable "x" {}
resource "other_thing" "a" {
  dynamic "site" {
    for_each = [var.x]
    content {
      name = site.value[0]
#>           ^^^^^^^^^^^^^ warning fails-by-default: With terraform.tfvars, this fails because `var.x` is null: `site.value` is null
    }
  }
}
#- terraform.tfvars
x = null

### A comment at another use of a switched-off block hides `[one(x)]` too
output "a" { value = terraform_data.off[0].id } # splat-ls: ignore[fails-by-default]
resource "other_thing" "a" {
  dynamic "site" {
    for_each = [one(terraform_data.off)]
    content { id = site.value.id }
  }
  dynamic "site" {
    for_each = [try(terraform_data.off[0], null)]
    content { id = site.value.id }
  }
  dynamic "site" {
    for_each = [one(terraform_data.off[*])]
    content { id = site.value.id }
  }
}

### The blocks that share a null in tfvars share a finding
resource "other_thing" "a" {
  dynamic "site" {
    for_each = [var.host]
    content { name = site.value.name }
#>                   ^^^^^^^^^^^^^^^ warning fails-by-default: With terraform.tfvars, this fails because `var.host` is null
#> manual: Use `var.host[*]` in `for_each` (fixes 2 uses)
  }
}
resource "other_thing" "b" {
  dynamic "site" {
    for_each = [var.host]
    content { name = site.value.name }
  }
}
#- terraform.tfvars
host = null
