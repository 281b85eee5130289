locals {
  hosts = [{ name = "web" }, { name = "db" }]

  names = local.hosts[*].nmae
}
