### Keys that functions make from text
resource "terraform_data" "text" {
  for_each = toset([
    lower("AB"),
    upper("cd"),
    title("ef gh"),
    replace("i.j", ".", "-"),
    replace("k1l2", "/[0-9]/", ""),
    trimspace("  m "),
    trimprefix("x-n", "x-"),
    trimsuffix("o.tf", ".tf"),
    trim("??p!", "?!"),
    substr("qrs", 0, 1),
    strrev("ut"),
    format("%s-%02d", "v", 7),
    join("/", ["w", "x"]),
    regex("[a-z]+", "12 yz 3"),
    basename("a/b.txt"),
    dirname("c/d.txt"),
    base64encode("e"),
    urlencode("f g"),
    jsonencode(["h"]),
    chomp("i\n"),
    "${1 + 1}${true}",
  ])
}

output "ids" {
  value = [
    terraform_data.text["ab"].id,
    terraform_data.text["CD"].id,
    terraform_data.text["Ef Gh"].id,
    terraform_data.text["i-j"].id,
    terraform_data.text["kl"].id,
    terraform_data.text["m"].id,
    terraform_data.text["n"].id,
    terraform_data.text["o"].id,
    terraform_data.text["p"].id,
    terraform_data.text["q"].id,
    terraform_data.text["tu"].id,
    terraform_data.text["v-07"].id,
    terraform_data.text["w/x"].id,
    terraform_data.text["yz"].id,
    terraform_data.text["b.txt"].id,
    terraform_data.text["c"].id,
    terraform_data.text["ZQ=="].id,
    terraform_data.text["f+g"].id,
    terraform_data.text["[\"h\"]"].id,
    terraform_data.text["i"].id,
    terraform_data.text["2true"].id,
  ]
}

### Keys that functions make from lists
locals {
  letters = ["b", "a", "b", "c"]
  groups  = { one = ["a", "b"], two = ["c"] }
}

resource "terraform_data" "list" {
  for_each = toset(concat(
    reverse(sort(distinct(local.letters))),
    [for part in chunklist(local.letters, 3) : join("", part)],
    flatten([["d"], [["e"]]]),
    [element(["f", "g"], 3)],
    split(",", "h,i"),
    [for i in range(2) : tostring(i)],
    [for i in range(10, 0, -5) : "n${i}"],
    keys({ j = 1, k = 2 }),
    values({ l = "m" }),
    coalescelist([], ["o"]),
    compact(["p", "", null]),
    [coalesce("", "q")],
    setproduct(["t"], ["u"])[0],
    tolist(setunion(["v"], ["w"])),
    [for pair in setproduct(["x", "y"], [1]) : "${pair[0]}${pair[1]}"],
    [tostring(length(local.letters)), tostring(max(7, 8)), tostring(index(local.letters, "c"))],
  ))
}

resource "terraform_data" "derived" {
  for_each = toset(concat(
    formatlist("%s-x", slice(local.letters, 0, 1)),
    matchkeys(["r", "s"], [1, 2], [2]),
    keys(transpose(local.groups)),
  ))
}

output "derived" {
  value = [terraform_data.derived["b-x"].id, terraform_data.derived["s"].id, terraform_data.derived["a"].id]
}

output "ids" {
  value = [for key in [
    "a", "b", "c", "bab", "c", "d", "e", "g", "h", "i", "0", "1", "n10", "n5", "j", "k", "m", "o", "p", "q", "t", "u", "v", "w", "x1", "y1", "4", "8", "3",
  ] : terraform_data.list[key].id]
}

output "one_by_one" {
  value = [
    terraform_data.list["bab"].id,
    terraform_data.list["g"].id,
    terraform_data.list[0].id,
    terraform_data.list["n5"].id,
    terraform_data.list["k"].id,
    terraform_data.list["y1"].id,
    terraform_data.list[4].id,
    terraform_data.list[8].id,
  ]
}

### Counts that functions calculate
resource "terraform_data" "sum" {
  count = sum([1, 2]) - 1
}

resource "terraform_data" "min" {
  count = min(3, length("abcd"))
}

resource "terraform_data" "ceil" {
  count = ceil(5 / 2)
}

resource "terraform_data" "floor" {
  count = floor(pow(2, 2) / 3) + signum(-1) + 1
}

resource "terraform_data" "parsed" {
  count = parseint("10", 2)
}

resource "terraform_data" "modulo" {
  count = 7 % 4
}

resource "terraform_data" "logic" {
  count = !false && (true || false) && 1 != 2 ? 2 : 0
}

resource "terraform_data" "contained" {
  count = contains(["a"], "a") && !contains(["a"], "b") ? 2 : 0
}

resource "terraform_data" "all" {
  count = alltrue([true, "true"]) && anytrue([false, true]) ? 2 : 0
}

output "last" {
  value = [
    terraform_data.sum[1].id,
    terraform_data.min[2].id,
    terraform_data.ceil[2].id,
    terraform_data.floor[0].id,
    terraform_data.parsed[1].id,
    terraform_data.modulo[2].id,
    terraform_data.logic[1].id,
    terraform_data.contained[1].id,
    terraform_data.all[1].id,
  ]
}

### Functions around splats
resource "terraform_data" "node" {
  count = 3
  input = { size = count.index, name = "n${count.index}", tags = { Name = "x" }, on = true }
}

output "numbers" {
  value = [sum(terraform_data.node[*].input.size), max(terraform_data.node[*].input.size...), length(terraform_data.node[*].id)]
}

output "texts" {
  value = [join("", terraform_data.node[*].input.name), element(terraform_data.node[*].id, 5), jsonencode(terraform_data.node[*].id)]
}

output "sets" {
  value = [toset(terraform_data.node[*].id), tolist(toset(terraform_data.node[*].input.name))[0], one(slice(terraform_data.node[*].id, 0, 1))]
}

output "logic" {
  value = alltrue(terraform_data.node[*].input.on) && contains(terraform_data.node[*].input.name, "n1")
}

output "tags" {
  value = [terraform_data.node[*].input.tags.Name, terraform_data.node[*].input.tags["Name"], merge(terraform_data.node[*].input.tags...)]
}

output "maps" {
  value = [lookup(zipmap(terraform_data.node[*].input.name, terraform_data.node[*].id), "n0"), keys(terraform_data.node[0].input)[0]]
}

output "pairs" {
  value = setproduct(terraform_data.node[*].input.name, ["a", "b"])[0][1]
}

### Functions whose results nobody knows before they run
resource "terraform_data" "hashed" {
  for_each = toset([md5("a"), sha1("a"), cidrhost("10.0.0.0/8", 1), cidrsubnet("10.0.0.0/8", 8, 1), cidrnetmask("10.0.0.0/8")])
}

resource "terraform_data" "subnet" {
  for_each = toset(cidrsubnets("10.0.0.0/8", 8, 8))
}

resource "terraform_data" "file" {
  for_each = fileset(path.module, "*.txt")
  input    = filemd5("${path.module}/${each.value}")
}

resource "terraform_data" "time" {
  for_each = toset([formatdate("YYYY", "2020-01-01T00:00:00Z"), timeadd("2020-01-01T00:00:00Z", "1h")])
}

output "ids" {
  value = [
    terraform_data.hashed["0cc175b9c0f1b6a831c399e269772661"].id,
    terraform_data.hashed["10.0.0.1"].id,
    terraform_data.subnet["10.1.0.0/16"].id,
    terraform_data.file["a.txt"].id,
    terraform_data.time["2020"].id,
    terraform_data.time[2020].id,
  ]
}

#- a.txt
a

### Lists in lists from functions
locals {
  rows = [["a", 1], ["b", 2]]
  map  = { for row in local.rows : row[0] => row[1] }
}

resource "terraform_data" "row" {
  for_each = local.map
}

output "columns" {
  value = [local.rows[*][0], local.rows[*][1]]
}

output "chunks" {
  value = chunklist(flatten(local.rows), 2)[*][0]
}

output "pairs" {
  value = setproduct(["a"], ["b", "c"])[*][1]
}

output "groups" {
  value = regexall("([a-z])([0-9])", "a1 b2")[*][1]
}

output "row" {
  value = terraform_data.row["b"].id
}

output "number" {
  value = local.rows.*.0
}

### Conversions
variable "mixed" {
  type    = list(any)
  default = ["1", 2, true]
}

locals {
  numbers = [for text in ["1", "02"] : tonumber(text)]
  set     = toset(["b", "a", "b"])
  map     = tomap({ a = 1, b = "2" })
}

resource "terraform_data" "set" {
  count = length(local.set)
  input = tolist(local.set)[count.index]
}

resource "terraform_data" "map" {
  for_each = local.map
  input    = each.value
}

output "values" {
  value = [var.mixed[2], local.numbers[1] + 1, local.map["b"], local.map.a, terraform_data.set[1].input, terraform_data.map["a"].input]
}

output "types" {
  value = [tostring(null), tobool("true"), try(tonumber("x"), 0), tolist(["a", 1])[1]]
}

### Secrets
variable "accounts" {
  type      = list(object({ name = string, secret = string }))
  sensitive = true
  default   = [{ name = "ann", secret = "x" }]
}

variable "password" {
  type      = string
  sensitive = true
  default   = null
}

resource "terraform_data" "user" {
  for_each = toset(nonsensitive(var.accounts[*].name))
}

resource "terraform_data" "counted" {
  count = length(var.accounts)
  input = var.accounts[count.index].secret
}

resource "terraform_data" "password" {
  count = nonsensitive(var.password == null) ? 1 : 0
}

output "secrets" {
  value     = var.accounts[*].secret
  sensitive = true
}

output "ann" {
  value = [terraform_data.user["ann"].id, terraform_data.password[0].id]
}

### Ranges of addresses
variable "cidr" {
  type    = string
  default = "10.0.0.0/16"
}

locals {
  azs     = ["a", "b", "c"]
  private = [for i, az in local.azs : cidrsubnet(var.cidr, 4, i)]
  public  = { for i, az in local.azs : az => cidrsubnet(var.cidr, 8, i + 48) }
  blocks  = cidrsubnets(var.cidr, 4, 4)
}

resource "terraform_data" "private" {
  count = length(local.private)
  input = local.private[count.index]
}

resource "terraform_data" "public" {
  for_each = local.public
  input    = each.value
}

resource "terraform_data" "block" {
  for_each = toset(local.blocks)
}

output "ids" {
  value = [terraform_data.private[2].id, terraform_data.public["c"].id, terraform_data.block["10.0.16.0/20"].id, local.blocks[1]]
}

### Whole resources in functions and comparisons
resource "terraform_data" "node" {
  count = 2
}

resource "terraform_data" "zone" {
  for_each = toset(["a"])
}

resource "terraform_data" "vpc" {
}

output "lengths" {
  value = [length(terraform_data.node), length(terraform_data.zone), length(keys(terraform_data.zone))]
}

output "tests" {
  value = [terraform_data.node != [], terraform_data.zone != {}, terraform_data.vpc != null, terraform_data.zone == null]
}

output "objects" {
  value = [terraform_data.node[0], terraform_data.zone["a"], terraform_data.vpc][*].id
}

output "by_kind" {
  value = { node = terraform_data.node, zone = terraform_data.zone, vpc = terraform_data.vpc }["node"][1].id
}
