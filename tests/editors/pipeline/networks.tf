variable "networks" {
  type = map(object({ cidr = string, zones = list(string) }))
  default = {
    dev  = { cidr = "10.1.0.0/16", zones = ["a"] }
    prod = { cidr = "10.0.0.0/16", zones = ["a", "b"] }
  }
}

resource "aws_vpc" "this" {
  for_each   = var.networks
  cidr_block = each.value.cidr
}
