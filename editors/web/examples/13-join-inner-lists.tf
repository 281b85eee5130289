locals {
  hosts = [{ ips = ["10.0.0.1", "10.0.0.2"] }, { ips = ["10.0.1.1"] }]

  allowed = join(",", local.hosts[*].ips)
}
