### Whether there are policies hangs on an id that isn't known yet
variable "images" {
  type    = list(string)
  default = ["api", "web"]
}

resource "terraform_data" "reader" {}

locals {
  readers     = [terraform_data.reader.id]
  need_policy = length(compact(local.readers)) > 0
}

resource "terraform_data" "policy" {
  for_each = toset(local.need_policy ? var.images : []) # reported
  input    = each.key
}

### One association for each balancer; the key is the new balancer's id
resource "terraform_data" "balancer" {}

resource "terraform_data" "association" {
  for_each = toset([terraform_data.balancer.id]) # advised { balancer = terraform_data.balancer.id }
  input    = each.value
}

### The module makes one grant for each id; the caller passes the id of a new resource
resource "terraform_data" "app" {}

module "vault" {
  source    = "./vault"
  admin_ids = ["11-22", terraform_data.app.id] # reported
}

#- vault/main.tf
variable "admin_ids" {
  type = list(string)
}

variable "use_roles" {
  type    = bool
  default = true
}

resource "terraform_data" "grant" {
  for_each = toset(var.use_roles ? var.admin_ids : [])
  input    = each.value
}

### An endpoint gets its cards when it's made; one check for each card
resource "terraform_data" "endpoint" {
  input = { zones = ["a", "b"], cards = ["c1", "c2"] }
}

resource "terraform_data" "check" {
  for_each = toset(terraform_data.endpoint.output.cards) # reported
  input    = each.value
}
