locals {
  hosts = [
    { name = "web", disks = [{ size = 20 }, { size = 100 }] },
    { name = "db", disks = [{ size = 40 }] },
  ]
  boot_disks = local.hosts[*].disks[0].size
}
