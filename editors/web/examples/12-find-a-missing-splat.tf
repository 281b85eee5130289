variable "hosts" {
  type = list(object({ nics = list(object({ ip = string })) }))
}

output "ips" {
  value = var.hosts[*].nics.ip
}
