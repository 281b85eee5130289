### A typo after each.value
variable "queues" {
  type    = map(object({ owner = string }))
  default = { mail = { owner = "ops" } }
}
resource "terraform_data" "queue" {
  for_each = var.queues
  input    = each.value.onwer # becomes each.value.owner
}

### No element of the default has the attribute
variable "alarms" { default = { high = { rounds = 3, goal = 50 }, low = { rounds = 9 } } }
resource "terraform_data" "alarm" {
  for_each = var.alarms
  input    = each.value.period # reported
}

### Swapped loop variables
locals {
  sites = { a = { size = 1 } }
  sizes = { for site, key in local.sites : key => site.size } # becomes { for key, site in local.sites : key => site.size }
}

### A count.index is left over
variable "zones" { default = ["b", "a"] }
resource "terraform_data" "subnet" {
  for_each = { for i, zone in var.zones : i => zone }
  input    = [var.zones[count.index], count.index] # advised [each.value, tonumber(each.key)]
}

### Two lists in one string of a list
resource "terraform_data" "a" { count = 2 }
locals {
  ids = ["${terraform_data.a[*].id}, ${terraform_data.a[*].id}"] # advised concat(terraform_data.a[*].id, terraform_data.a[*].id)
}

### A loop over an optional object
variable "site" {
  type    = object({ index = string, error = string })
  default = null
}

output "pages" {
  value = [for s in var.site : upper(s.index)] # becomes [for s in var.site[*] : upper(s.index)]
}

output "indexes" {
  value = [for s in var.site : s.index] # advised var.site[*].index
}
