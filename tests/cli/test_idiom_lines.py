"""`fix` names the command that rewrites old idioms, and that command says why each remaining idiom stays."""

import pytest

FIX = "fix --unsafe --select legacy-idiom"
POINTER = "To modernize old idioms, run `splat-ls fix --unsafe --select legacy-idiom%s`."
HEADING = "These old idioms stay as they are, which is often fine:"
DECLARATIONS = """
variable "on" { default = true }
variable "n" { type = number }
variable "token" { sensitive = true }
variable "ids" { type = list(string) }
variable "hosts" { type = list(object({ name = string, port = number })) }
variable "disks" { type = set(object({ name = string })) }
resource "aws_vpc" "a" { count = var.on ? 1 : 0 }
resource "aws_vpc" "off" { count = var.on ? 0 : 1 }
resource "aws_vpc" "never" { count = 0 }
resource "aws_vpc" "single" {}
resource "aws_subnet" "many" { count = var.n }
resource "aws_subnet" "two" { count = 2 }
resource "aws_subnet" "three" { count = 3 }
resource "aws_subnet" "keyed" { for_each = toset(var.ids) }
resource "other_thing" "a" { count = var.on ? 1 : 0 }
resource "aws_iam_role_policy" "a" { count = var.on ? 1 : 0 }
resource "terraform_data" "account" {
  count = var.on ? 1 : 0
  input = jsondecode(file("account.json"))
}
module "net" {
  source = "example.com/team/net/aws"
  count  = var.on ? 1 : 0
}
"""
JOIN = 'join("", aws_vpc.a[*].id)'
OUTPUT = 'output "x" { value = %s }\n'
READER = 'resource "aws_eip" "x" {\n  count = %s\n  name = element(%s[*].id, count.index)\n}\n'
MAY_BE_SEVERAL = "if `aws_subnet.many` has several instances, which splat-ls can't rule out"
JOIN_OF_MANY = f"`join` gives more than the first value {MAY_BE_SEVERAL}"
OTHER_ORDER = "could change the order in which resources are created"
OTHER_COUNT = "It's only rewritten if the splat reads a block with the same `count` expression as this one"
NOT_DIRECT = "It's only rewritten if the splat reads a `resource` or `data` block directly"
UNKNOWN_TYPE = "and splat-ls doesn't know the value's type"
OLD_MODULE = """resource "aws_vpc" "a" { count = "${var.on ? 1 : 0}" }
output "id" { value = "${join("", aws_vpc.a.*.id)}" }
output "arn" { value = "${element(aws_vpc.a.*.arn, 0)}" }
"""


def last_lines(splat_ls, text, files=None, command=FIX):
    """Returns the lines that follow the summary."""
    splat_ls.write({"declarations.tf": DECLARATIONS, "main.tf": text, **(files or {})})
    ran = splat_ls(command)
    assert ran.status == 0
    return ran.out.splitlines()[1:]


def reason(splat_ls, text, files=None):
    heading, line = last_lines(splat_ls, text, files)
    assert heading == HEADING
    assert splat_ls.read("main.tf") == text
    assert splat_ls("check --select legacy-idiom").status == 0
    return line.split(": ", 1)[1]


@pytest.mark.parametrize(
    ("code", "expected"),
    [
        ('join("", aws_subnet.many[*].id)', JOIN_OF_MANY),
        (
            'join("", aws_subnet.two[*].id)',
            "`aws_subnet.two` has several instances, so `join` gives more than the first value",
        ),
        (
            'join("", var.hosts[*].name)',
            "`join` gives more than the first value if the list has several elements, which",
        ),
        ('join("", aws_vpc.a[*].id, aws_vpc.off[*].id)', "A `join` is only rewritten if it has one list"),
        ('join("", aws_vpc.a[*].enable_dns_support)', "`join` turns the value into a string, and an index doesn't"),
        ('join("", other_thing.a[*].zone)', f"`join` turns a number or bool into a string, {UNKNOWN_TYPE}"),
        (
            'join("", terraform_data.account[*].output.id)',
            f"`join` turns a number or bool into a string, {UNKNOWN_TYPE}",
        ),
        ('join("", aws_vpc.a[*]["id"])', "The splat also has an index, a key in brackets or a second star"),
        ('join("", aws_vpc.a[*].tags.Name)', "`try` would hide a missing nested attribute"),
        ('join("", /* Only one. */ aws_vpc.a[*].id)', "A comment would be lost"),
        ("concat(aws_vpc.a[*].id, [<<-END\n  a\n  END\n])[0]", "The result wouldn't parse"),
        ('join("", aws_vpc.single[*].id)', "`aws_vpc.single` has no `count`"),
        ("element(var.disks[*].name, 0)", "The splat's source isn't known to be a list"),
        ("element(var.hosts[*].name, 0)", NOT_DIRECT),
        ("element(values(aws_subnet.keyed)[*].id, 0)", NOT_DIRECT),
        ('join("", module.net[*].id)', f"An index would only wait for one output of `module.net`, which {OTHER_ORDER}"),
        ("element(aws_subnet.many[*].id, 0)", f"An index {OTHER_ORDER} {MAY_BE_SEVERAL}"),
        ("element(aws_subnet.two[*].id, 0)", f"`aws_subnet.two` has several instances, so an index {OTHER_ORDER}"),
        ("element(aws_vpc.a[*], 0)", "It gives a whole instance instead of an attribute"),
        ('join("", aws_vpc.never[*].id)', "`aws_vpc.never` never has an instance"),
        (
            'join("", aws_iam_role_policy.a[*].arn)',
            "An index would fail `validate` if the block has no `arn`, which splat-ls can't rule out",
        ),
        ("concat(aws_vpc.a[*].id, var.ids)[0]", "`concat` also gets a list that isn't a splat"),
        ('concat(var.hosts[*].port, tolist([""]))[0]', "`concat` may convert the elements to another type"),
        ("concat(aws_vpc.a[*].tags, [{}])[0]", "`try` could make the whole list or map unknown in a plan"),
        ("concat(other_thing.a[*].zone, [{}])[0]", "`try` could make the whole list or map unknown in a plan"),
        (
            'concat(other_thing.a[*].zone, [""])[0]',
            f"`try` could make a whole list or map unknown, {UNKNOWN_TYPE}",
        ),
        (
            "concat(other_thing.a[*].zone, [null])[0]",
            f"`try` could make a whole list or map unknown, {UNKNOWN_TYPE}",
        ),
        (
            "coalescelist(aws_vpc.a[*].id, [var.token])[0]",
            "The result of `coalescelist` is sensitive if any argument is",
        ),
        (f'try({JOIN}, "none")', "A rewrite could change what the `try` or `can` around it catches"),
        (f'false ? {JOIN} : ""', "It's unreachable or part of a cycle"),
        (f'flatten([{JOIN}, ["a"]])', "The code around it may need its type"),
        ('join("", aws_vpc.a[*].idd)', "A part of it can fail, and a rewrite wouldn't repair that"),
        ("concat(aws_vpc.a[*].id, [try([][0], 1)])[0]", "A part of it can fail"),
        ('join("", aws_vpc.other[*].id)', "It reads `aws_vpc.other`, for which splat-ls finds no declaration"),
        ("concat(aws_vpc.a[*].id, [var.vpc.id])[0]", "It reads `var.vpc`, for which splat-ls finds no declaration"),
        ("element(aws_vpc.off[*].id, 0)", "It fails with the defaults or a tfvars file"),
        ('coalesce("", join("", aws_vpc.off[*].id))', "The code around it can fail"),
    ],
)
def test_the_reason_for_an_idiom(splat_ls, code, expected):
    assert reason(splat_ls, OUTPUT % code).startswith(expected)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (READER % (6, "aws_subnet.many"), "The index wraps around if `aws_subnet.many` has too few instances, which"),
        (READER % ("var.n", "aws_subnet.two"), "The index wraps around if `aws_subnet.two` has too few instances"),
        (READER % (3, "aws_subnet.two"), "`aws_subnet.two` has fewer instances than this block, so the index wraps"),
        (READER % (2, "aws_subnet.three"), OTHER_COUNT),
        (READER % ("var.on ? length(aws_subnet.many) : 0", "aws_subnet.many"), OTHER_COUNT),
        (READER % ("var.on ? 1 : 0", "aws_subnet.many"), OTHER_COUNT),
        (READER.replace(".id", ".name") % ("length(var.hosts)", "var.hosts"), OTHER_COUNT),
        (OUTPUT % "element(aws_subnet.many[*].id, count.index)", OTHER_COUNT),
        (READER % (2, "aws_vpc.single"), "`aws_vpc.single` has no `count`"),
        (
            'data "aws_eip" "x" {\n  count = var.n\n  name = element(aws_subnet.many[*].id, count.index)\n}\n',
            "An index here could fail `plan -refresh-only`",
        ),
        (
            'resource "aws_eip" "x" {\n  count = 1\n  name = element(concat(aws_vpc.a[*].id, [""]), count.index)\n}\n',
            "`count.index` picks from the result of `concat`, not from one splat",
        ),
        (
            'locals { a = join("", aws_vpc.off[*].id) }\n' + OUTPUT % 'coalesce("", local.a)',
            "`output.x` reads it and can fail",
        ),
        (f'provider "aws" {{ profile = {JOIN} }}\n', "The rule doesn't edit `provider` blocks"),
        (f'resource "aws_eip" "x" {{ for_each = {{ a = {JOIN} }} }}\n', "The `for_each` of `aws_eip.x` may depend"),
        (
            f'resource "aws_eip" "x" {{\n  dynamic "a" {{\n    for_each = [{JOIN}]\n    content {{}}\n  }}\n}}\n',
            "A `dynamic` block of `aws_eip.x` may depend on it",
        ),
        (f"locals {{ a = {JOIN} }}\n" + OUTPUT % "flatten([local.a])", "`output.x` reads it, and may need its type"),
        (f"locals {{\n  a = {JOIN}\n  b = [local.a, local.b]\n}}\n", "The code that reads it may have a cycle"),
        ('terraform { required_version = "0.12.5" }\n' + OUTPUT % JOIN, "`required_version` only allows versions"),
    ],
)
def test_the_reason_for_a_place(splat_ls, text, expected):
    assert reason(splat_ls, text).startswith(expected)


@pytest.mark.parametrize(
    ("count", "code"), [("var.n", "element(aws_subnet.many[*].id, count.index)"), ("var.on ? 1 : 0", JOIN)]
)
def test_an_override_may_change_the_count_of_the_reader(splat_ls, count, code):
    text = f'resource "aws_eip" "x" {{\n  count = {count}\n  name = {code}\n}}\n'
    override = {"override.tf": 'resource "aws_eip" "x" { count = 4 }\n'}
    assert reason(splat_ls, text, override) == "An override file changes `aws_eip.x`"


def test_a_mistake_only_holds_back_its_own_idiom(splat_ls):
    code = '[%s, join("", aws_vpc.other[*].id), join("", aws_vpc.a[*].idd)]'
    _, undeclared, mistake = last_lines(splat_ls, OUTPUT % code % JOIN)
    assert "`aws_vpc.other`" in undeclared
    assert "can fail" in mistake
    assert splat_ls.read("main.tf") == OUTPUT % code % 'try(aws_vpc.a[0].id, "")'


def test_a_failure_in_any_environment_is_a_reason(splat_ls):
    environments = {"a.tfvars": "on = true\n", "b.tfvars": "on = false\n"}
    assert reason(splat_ls, OUTPUT % "element(aws_vpc.a[*].id, 0)", environments).startswith("It fails")


def test_the_places_are_those_after_the_rewrite(splat_ls):
    text = OUTPUT % 'element(\n  concat(aws_vpc.a[*].id, [""]),\n  0\n)'
    text += 'output "y" { value = join("", aws_subnet.many[*].id) }\n'
    assert last_lines(splat_ls, text) == [HEADING, f"main.tf:2:22: {JOIN_OF_MANY}"]


@pytest.mark.parametrize(
    "text",
    [
        OUTPUT % JOIN,
        OUTPUT % 'join(",", aws_subnet.many[*].id)',
        OUTPUT % 'join(",", aws_vpc.a[*].id, aws_vpc.off[*].id)',
        OUTPUT % 'join("", aws_vpc.a[*].id, var.ids)',
        OUTPUT % "element(var.ids, 0)",
        OUTPUT % "(aws_subnet.many[*].id)[0]",
        OUTPUT % "(module.net[*].subnets)[0].id",
        OUTPUT % "(aws_vpc.single[*].id)[0]",
        OUTPUT % "(var.disks[*].name)[0]",
        OUTPUT % "element(aws_subnet.many[*].id, var.n)",
        OUTPUT % 'element(concat(aws_subnet.many[*].id, [""]), 1)',
        'resource "aws_eip" "x" {\n  count = 2\n  name = element(concat(aws_vpc.a[*].id, var.ids), count.index)\n}\n',
        OUTPUT % "(length(aws_vpc.a) > 0 ? aws_vpc.a[0].id : null)",
        "# splat-ls: ignore[legacy-idiom]\n" + OUTPUT % 'join("", aws_subnet.many[*].id)',
        "# splat-ls: ignore-file\n\n" + OUTPUT % 'join("", aws_subnet.many[*].id)',
    ],
)
def test_what_gets_no_line(splat_ls, text):
    assert last_lines(splat_ls, text) == []


def test_a_module_for_terraform_0_11_gets_one_line(splat_ls):
    splat_ls.write({"a.tf": OLD_MODULE, "b.tf": OLD_MODULE.replace('" {', '2" {')})
    _, heading, line = splat_ls(FIX).out.splitlines()
    assert heading == HEADING
    assert line.startswith("a.tf: This module isn't fixed, because the syntax suggests Terraform 0.11")


def test_the_lines_stay_out_of_a_patch_and_of_its_status(splat_ls):
    splat_ls.write({"declarations.tf": DECLARATIONS, "main.tf": OUTPUT % 'join("", aws_subnet.many[*].id)'})
    ran = splat_ls(f"{FIX} --diff")
    assert (ran.status, ran.out) == (0, "")
    assert ran.err.splitlines()[-1] == f"main.tf:1:22: {JOIN_OF_MANY}"


@pytest.mark.parametrize(
    ("command", "more"),
    [("fix", ""), ("fix --unsafe", ""), ("fix main.tf", " main.tf"), ("fix --exclude a .", " --exclude a")],
)
def test_fix_names_a_command_that_rewrites_the_idiom(splat_ls, command, more):
    assert last_lines(splat_ls, OUTPUT % JOIN, command=command) == [POINTER % more]
    assert splat_ls(FIX + more).out == "Fixed 1 finding in 1 file.\n"


@pytest.mark.parametrize(
    ("text", "settings", "command"),
    [
        (OUTPUT % 'join("", aws_subnet.many[*].id)', "", "fix"),
        (OUTPUT % f"{JOIN} /* splat-ls: ignore */", "", "fix"),
        (OUTPUT % JOIN, 'rules.legacy-idiom = "off"', "fix"),
        (OUTPUT % JOIN, 'rules.legacy-idiom = "hint"', "fix"),
        (OUTPUT % JOIN, 'rules.splat = "off"', "fix"),
        (OUTPUT % JOIN, "", "fix --select legacy-splat"),
        (OUTPUT % JOIN, "", "fix --ignore legacy-idiom"),
        (OUTPUT % JOIN, "", "fix --ignore splat"),
    ],
)
def test_when_fix_names_no_command(splat_ls, text, settings, command):
    assert last_lines(splat_ls, text, {".splat-ls.toml": settings}, command) == []


def test_standard_input_gets_no_command(splat_ls):
    assert splat_ls("fix -", DECLARATIONS + OUTPUT % JOIN).err == "Nothing to fix.\n"
