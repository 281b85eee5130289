subnets = { a = "10.0.1.0/24", b = "10.0.2.0/24" }
services = {
  web = { image = "shop:1.4", replica = 3 }
}
