# Move the cursor to a name, a function or a string to see its value in each instance.

locals {
  tiers = {
    web = { number = 1, listeners = [{ port = 80 }, { port = 443 }] }
    db  = { number = 2, listeners = [{ port = 5432 }] }
  }
}

module "tier" {
  source   = "./tier"
  for_each = local.tiers

  name  = "shop-${each.key}"
  ports = each.value.listeners[*].port
  range = cidrsubnet("10.0.0.0/16", 8, each.value.number)
}
