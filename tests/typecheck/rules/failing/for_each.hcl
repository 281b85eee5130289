### One user for each name of a sensitive list
variable "accounts" {
  type = list(object({
    name   = string
    secret = string
  }))
  sensitive = true
  default   = [{ name = "ann", secret = "x" }]
}

resource "terraform_data" "user" {
  for_each = toset(var.accounts[*].name) # silent: `terraform validate` says so
  input    = each.key
}

### A set, or nothing
variable "backup" {
  type = object({
    days = set(string)
  })
  default = null
}

resource "terraform_data" "backup" {
  for_each = var.backup != null ? var.backup.days : [] # becomes toset(var.backup != null ? var.backup.days : [])
  input    = each.key
}

### The module wants keys, and gets a set of objects
variable "grants" {
  type = set(object({
    role = string
    who  = string
  }))
  default = [{ role = "reader", who = "ann" }]
}

resource "terraform_data" "grant" {
  for_each = var.grants # reported
  input    = each.value.who
}

### All disks of all machines by name; machines have disks of the same name
resource "terraform_data" "machine" {
  count = 2
  input = [{ label = "disk0", uuid = "${count.index}-0" }, { label = "disk1", uuid = "${count.index}-1" }]
}

output "disks" {
  value = { for d in flatten(terraform_data.machine[*].input) : d.label => d.uuid } # reported
}

### The block reads keys that are only known after apply, and positions would take their place
resource "terraform_data" "web" { count = 2 }
resource "terraform_data" "alarm" {
  for_each = { for web in terraform_data.web : web.id => web } # reported
  input    = each.key
}

### An optional attribute is null in one instance
variable "scanners" { type = map(object({ table = optional(object({ wanted = bool })) })) }
resource "terraform_data" "scanner" {
  for_each = var.scanners
  input    = each.value.table.wanted ? "table" : "files" # reported
}
#- terraform.tfvars
scanners = { files = {}, orders = { table = { wanted = true } } }

### The list is too short for the last instance
variable "zones" { default = ["a", "b"] }
resource "terraform_data" "subnet" {
  count = 3
  input = var.zones[count.index] # reported
}
