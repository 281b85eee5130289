locals {
  subnets = flatten([
    for name, network in var.networks : [
      for i, zone in network.zones : {
        name = "${name}-${zone}"
        cidr = cidrsubnet(network.cidr, 8, i)
        vpc  = aws_vpc.this[name].id
      }
    ]
  ])
}

resource "aws_subnet" "this" {
  for_each   = { for subnet in local.subnets : subnet.name => subnet }
  vpc_id     = each.value.vpc
  cidr_block = each.value.cidr
}
