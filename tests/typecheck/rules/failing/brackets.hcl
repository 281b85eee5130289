### Brackets that 0.11 asked for, in the output of a module; the caller then makes one thing of each id
module "network" {
  source = "./network"
}

module "cluster" {
  source     = "./cluster"
  subnet_ids = module.network.subnet_ids # reported
}

#- cluster/main.tf
variable "subnet_ids" {
  type = list(string)
}

#- network/main.tf
resource "terraform_data" "subnet" {
  count = 2
}

output "subnet_ids" {
  value = [terraform_data.subnet[*].id] # reported
}

### Two lists of subnets are to become one
module "network" {
  source = "./network"
}

module "cluster" {
  source     = "./cluster"
  subnet_ids = [module.network.open_ids, module.network.closed_ids] # becomes concat(module.network.open_ids, module.network.closed_ids)
}

#- cluster/main.tf
variable "subnet_ids" {
  type = list(string)
}

#- network/main.tf
resource "terraform_data" "open" {
  count = 2
}

resource "terraform_data" "closed" {
  count = 2
}

output "open_ids" {
  value = terraform_data.open[*].id
}

output "closed_ids" {
  value = terraform_data.closed[*].id
}

### List variable in brackets
variable "subnets" {
  type    = list(string)
  default = ["a", "b"]
}

output "joined" {
  value = join(",", ["${var.subnets}"]) # becomes join(",", var.subnets)
}

### Mixed brackets
resource "terraform_data" "group" {
  count = 2
}

module "host" {
  source = "./host"
  groups = [terraform_data.group[*].id, "sg-1"] # becomes concat(terraform_data.group[*].id, ["sg-1"])
}

#- host/main.tf
variable "groups" {
  type = list(string)
}
