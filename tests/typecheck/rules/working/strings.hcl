### Lists in texts
resource "terraform_data" "node" {
  count = 2
  input = "n${count.index}"
}

locals {
  names = ["a", "b"]
}

output "joined" {
  value = "nodes: ${join(", ", terraform_data.node[*].input)}"
}

output "whole" {
  value = "${terraform_data.node[*].input}"
}

output "length" {
  value = "${length(terraform_data.node[*].id)} nodes, the first is ${terraform_data.node[0].input}"
}

output "json" {
  value = "nodes: ${jsonencode(terraform_data.node[*].input)}"
}

output "loop" {
  value = "%{for node in terraform_data.node}${node.input};%{endfor}"
}

output "loop_over_splat" {
  value = "%{for i, name in terraform_data.node[*].input~} ${i}=${name} %{~endfor}"
}

output "formatted" {
  value = formatlist("%s.example.com", terraform_data.node[*].input)
}

output "quoted" {
  value = "[${join(", ", formatlist("\"%s\"", local.names))}]"
}

### Texts that look like splats
locals {
  arn     = "arn:aws:s3:::logs.*"
  regex   = "^[a-z]+.*$"
  glob    = "files/**/*.{tf,hcl}"
  escaped = "$${var.x.*.id} and $${local.names[*]}"
  json    = "{\"resource\": \"logs.*\", \"path\": \"a[*].b\"}"
  number  = "python3.12"
  # terraform_data.web.*.id and "an open quote
  after = [{ id = 1 }][*].id
  /* var.x.*.a: 6" wide */
  size = "6\" and more"
}

output "matches" {
  value = [for name in ["main.tf"] : name if can(regex(".*\\.tf", name))]
}

output "all" {
  value = [local.arn, local.regex, local.glob, local.escaped, local.json, local.number, local.size, local.after[0]]
}

### Longer texts
variable "users" {
  type    = list(object({ name = string, admin = bool }))
  default = [{ name = "ann", admin = true }, { name = "bob", admin = false }]
}

locals {
  config = <<-EOT
    [users]
    %{for user in var.users~}
    ${user.name} = ${user.admin ? "rw" : "r"}
    %{endfor~}
    all = ${join(" ", var.users[*].name)}
    pattern = .*[*].id
  EOT
  script = <<EOT
echo "$${HOME}" | grep '.*'
for f in *.txt; do echo "$f"; done
first=${var.users[0].name}
EOT
}

output "config" {
  value = local.config
}

output "lines" {
  value = split("\n", local.script)[0]
}

output "trimmed" {
  value = compact([for line in split("\n", local.config) : trimspace(line)])
}

### Templates with values
locals {
  hosts  = [{ name = "a", ip = "10.0.0.1" }, { name = "b", ip = "10.0.0.2" }]
  policy = jsonencode({ Statement = [for host in local.hosts : { Sid = title(host.name), Resource = "${host.ip}/*" }] })
}

output "file" {
  value = templatefile("${path.module}/hosts.tftpl", { hosts = local.hosts, names = local.hosts[*].name })
}

output "resources" {
  value = jsondecode(local.policy).Statement[*].Resource
}

output "formatted" {
  value = format("%s has %d hosts", "net", length(local.hosts))
}

output "replaced" {
  value = replace(join(",", local.hosts[*].ip), "/\\.[0-9]+$/", ".*")
}

#- hosts.tftpl
%{ for host in hosts ~}
${host.ip} ${host.name}
%{ endfor ~}
# ${join(" ", names)}

### A condition inside a text
variable "suffix" {
  type    = string
  default = ""
}

resource "terraform_data" "id" {
  count = var.suffix == "" ? 1 : 0
  input = "x1"
}

output "name" {
  value = "web-${var.suffix != "" ? var.suffix : terraform_data.id[0].input}"
}

output "directive" {
  value = "web%{if var.suffix != ""}-${var.suffix}%{else}-${terraform_data.id[0].input}%{endif}"
}

output "other" {
  value = "web%{if var.suffix != ""}-${var.suffix}%{endif}"
}

### Numbers that are texts and texts that are numbers
variable "index" {
  type    = string
  default = "1"
}

variable "key" {
  type    = number
  default = 7
}

resource "terraform_data" "node" {
  count = 2
}

resource "terraform_data" "port" {
  for_each = { 7 = "a", "8" = "b", "09" = "c" }
}

output "nodes" {
  value = [terraform_data.node[var.index].id, terraform_data.node["0"].id, terraform_data.node[1.0].id]
}

output "ports" {
  value = [terraform_data.port[var.key].id, terraform_data.port["7"].id, terraform_data.port[8].id, terraform_data.port["09"].id]
}
