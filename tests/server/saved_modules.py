"""Files whose changes on disk the server has to notice."""

import json

MANIFEST = ".terraform/modules/modules.json"
SOURCE = "git::https://example.com/net.git"
CALL = f'module "net" {{ source = "{SOURCE}" }}\nlocals {{ ids = module.net.subnets[*].id }}\n'
INSTALLED = {
    ".terraform/modules/net/main.tf": 'output "subnets" { value = { a = { id = 1 } } }\nlocals { a = var.m.*.a }\n',
    MANIFEST: json.dumps({"Modules": [{"Key": "net", "Source": SOURCE, "Dir": ".terraform/modules/net"}]}),
}
SWITCH = """variable "on" { default = true }
resource "terraform_data" "a" { count = var.on ? 1 : 0 }
output "id" { value = terraform_data.a[0].id }
"""
HOSTS = 'variable "hosts" { type = map(object({ ip = string })) }\nlocals { old = values(var.hosts).*.ip }\n'
IPS = "terraform {}\nlocals { ips = var.hosts[*].ip }\n"

NET = 'output "subnets" { value = { a = { id = 1 } } }\n'
APP = 'module "net" { source = "../net" }\nlocals { ids = module.net.subnets[*].id }\n'
