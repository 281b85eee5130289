subnets   = { a = "10.0.1.0/24", b = "10.0.2.0/24" }
has_queue = false
services = {
  web = { image = "shop:latest" }
}
