# Move the cursor to a name, a function or a string in the loops to see its value in each iteration.

locals {
  networks = {
    dev  = { cidr = "10.1.0.0/16", zones = ["a"] }
    prod = { cidr = "10.0.0.0/16", zones = ["a", "b"] }
  }

  subnets = flatten([
    for name, network in local.networks : [
      for i, zone in network.zones : {
        name = "${name}-${zone}"
        cidr = cidrsubnet(network.cidr, 8, i)
      }
    ]
  ])

  ranges = local.subnets[*].cidr
}
