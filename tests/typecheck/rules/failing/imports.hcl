### A null as the ID of an import
variable "on" { default = false }
resource "terraform_data" "old" { count = var.on ? 1 : 0 }
resource "terraform_data" "new" {}
import {
  to = terraform_data.new
  id = one(terraform_data.old[*].id) # reported
}
