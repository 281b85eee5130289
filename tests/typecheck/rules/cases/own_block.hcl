### The splat of a resource in its own connection or provisioner
resource "terraform_data" "app" {
  count = 2
  connection { host = terraform_data.app[*].id }
#>                    ^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `host` takes a string, not a list
#> manual: Use `self.id`
  provisioner "local-exec" { command = "echo ${terraform_data.app[*].id}" }
#>                                             ^^^^^^^^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> manual: Use `self.id`
  provisioner "remote-exec" {
    connection { host = terraform_data.app.*.id }
#>                      ^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat: Legacy splat syntax
#> safe: Use `terraform_data.app[*].id`
#>                      ^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `host` takes a string, not a list
#> manual: Use `self.id`
  }
}

resource "terraform_data" "app" {
  for_each = var.sites
  connection { host = terraform_data.app[*].id }
#>                    ^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.app` uses `for_each`, so it's a map, not a list
#> manual: Use `self.id`
  provisioner "local-exec" { command = terraform_data.app[count.index].id }
#>                                                        ^^^^^^^^^^^ error wrong-instance-key: `count.index` only exists in a block with `count`
  provisioner "local-exec" { command = element(terraform_data.app[*].id, count.index) }
#>                                             ^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.app` uses `for_each`, so it's a map, not a list
#>                                                                       ^^^^^^^^^^^ error wrong-instance-key: `count.index` only exists in a block with `count`
}

locals { apps = terraform_data.app }
resource "terraform_data" "app" {
  count = var.on ? 1 : 0
  provisioner "local-exec" { command = local.apps[*].id }
#>                                     ^^^^^^^^^^^^^^^^ error type-mismatch: `command` takes a string, not a list
#> manual: Use `self.id`
}

locals { ids = terraform_data.app[*].id }
resource "terraform_data" "app" {
  count = 2
  provisioner "local-exec" { command = local.ids }
#>                                     ^^^^^^^^^ error type-mismatch: `command` takes a string, not a list
}

### Arguments have no `self`
resource "aws_instance" "app" {
  count     = 2
  user_data = aws_instance.app[*].id
#>            ^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `user_data` takes a string, not a list
  tags      = { Name = "app-${aws_instance.app[*].id}" }
#>                            ^^^^^^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
}

resource "terraform_data" "app" { input = terraform_data.app[0].id }
#>                                        ^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.app` is a single resource, so it takes no index

module "app" {
  source = "./app"
  count  = 2
  peer   = module.app.id
#>         ^^^^^^^^^^^^^ error wrong-instance-key: `module.app` uses `count`, so it needs an index
}

### Another block's instance is no cycle
resource "terraform_data" "app" {
  count = 3
  provisioner "local-exec" { command = terraform_data.three[*].id }
#>                                     ^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `command` takes a string, not a list
#> unsafe: Use `terraform_data.three[count.index].id`
#> guess: Use `terraform_data.three[0].id` (only the first)
}

### A provisioner can name one of its own instances
resource "aws_instance" "app" {
  count = 2
  provisioner "local-exec" { command = aws_instance.app[0].pubic_ip }
#>                                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning unknown-attribute: `aws_instance.app[0]` has no `pubic_ip`
#> unsafe: Use `aws_instance.app[0].public_ip`
}

resource "aws_instance" "app" {
  provisioner "local-exec" { command = aws_instance.app[0].public_ip }
#>                                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `aws_instance.app` is a single resource, so it takes no index
#> unsafe: Use `aws_instance.app.public_ip`
}
