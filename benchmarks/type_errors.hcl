# Each line after `###` becomes the only output of a module with these declarations.
variable "hosts" {
  type = list(object({ name = string, port = number, ips = list(string), tags = map(string), nics = list(object({ ip = string })) }))
  default = [
    { name = "web", port = 80, ips = ["10.0.0.1"], tags = { a = "b" }, nics = [{ ip = "10.0.0.1" }] },
    { name = "db", port = 5432, ips = ["10.0.0.2"], tags = {}, nics = [{ ip = "10.0.0.2" }] },
  ]
}

resource "terraform_data" "web" {
  count = 2
  input = var.hosts[count.index]
}
###
var.hosts[*].name[0]
terraform_data.web[*].id[0]
var.hosts[*].nmae
terraform_data.web[*].ouptut
[for host in var.hosts : host.nmae]
var.hosts.name
var.hosts[*].nics.ip
terraform_data.web[*].input.nics.ip
join(",", var.hosts[*].ips)
join(",", terraform_data.web[*].input.ips)
merge(var.hosts[*].tags)
max(var.hosts[*].port)
upper(var.hosts[*].name)
upper(terraform_data.web[*].id)
format("%s.internal", var.hosts[*].name)
length(var.hosts) > 0 ? var.hosts[*].name : ""
one(terraform_data.web[*].id)
"ids: ${terraform_data.web[*].id}"
