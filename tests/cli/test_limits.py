"""The limits in docs/limits.md, with input that's just past each. test_call_budget.py has the limit on nested calls."""

import pytest

from tests.support.slow import slow_except_first

TOO_LARGE = "This value is very large, so only its types are checked"
LIST = 'variable "l" { type = list(string) }\n'
FIRST = LIST + 'output "first" { value = var.l[0] }\n'


def lists(count, empty):
    """Returns a map of `count` lists, in which the list at the position `empty` has no elements."""
    return f'{{ for n in range(1, {count + 1}) : "k${{1000 + n}}" => n == {empty} ? [] : ["a"] }}'


def call(for_each, arguments="l = each.value"):
    return f'module "m" {{\n  source = "./m"\n  for_each = {for_each}\n  {arguments}\n}}\n'


def findings(ran):
    return [line for line in ran.out.splitlines() if ".tf:" in line]


@pytest.mark.parametrize(("count", "is_over"), [(50, False), (51, True)])
def test_environments(splat_ls, count, is_over):
    splat_ls.write({f"{number:02}.tfvars": 'l = ["a"]\n' for number in range(1, count)})
    splat_ls.write({"main.tf": FIRST, f"{count}.tfvars": "l = []\n"})
    ran = splat_ls("check")
    assert ran.status == (0 if is_over else 1)
    assert ("Only the 50 environments before this one are checked" in ran.err) is is_over
    assert splat_ls("check --strict").status == (2 if is_over else 1)


@pytest.mark.parametrize(("empty", "status"), [(1, 1), (100, 1), (101, 0)])
def test_instances_of_a_resource(splat_ls, empty, status):
    resource = f'resource "terraform_data" "a" {{\n  for_each = {lists(101, empty)}\n  input = each.value[0]\n}}\n'
    splat_ls.write({"main.tf": resource})
    ran = splat_ls("check --strict")
    assert (ran.status, ran.err) == (status, "")


@pytest.mark.parametrize(
    ("count", "empty", "status"), [(25, 25, 1), (26, 1, 1), (26, 25, 1), (26, 26, 0), (300, 20, 1)]
)
def test_instances_of_a_module(splat_ls, count, empty, status):
    splat_ls.write({"main.tf": call(lists(count, empty)), "m/main.tf": FIRST})
    ran = splat_ls("check --strict")
    assert (ran.status, ran.err) == (status, "")


@pytest.mark.parametrize(
    ("outer", "empty", "status"), [(1, 25, 1), (2, 12, 1), (2, 13, 0), (25, 1, 1), (26, 1, 1), (26, 2, 0)]
)
def test_nested_calls_share_the_instances(splat_ls, outer, empty, status):
    positions = f'{{ for n in range({outer}) : "k${{n}}" => {empty} }}'
    files = {
        "main.tf": call(positions, "empty = each.value"),
        "m/main.tf": 'variable "empty" {}\n' + call(lists(26, "var.empty")),
        "m/m/main.tf": FIRST,
    }
    splat_ls.write(files)
    assert splat_ls("check").status == status


def test_large_calls_on_many_levels(splat_ls):
    """Evaluating each level both as a whole and by instance would take a million evaluations, and hang."""

    def nested(argument):
        return f'module "m" {{\n  source = "./m"\n  count = 2\n  l = {argument}\n}}\n'

    for level in range(1, 20):
        splat_ls.write({"m/" * level + "main.tf": LIST + nested("concat(var.l, [count.index])")})
    splat_ls.write({"main.tf": nested("[count.index]"), "m/" * 20 + "main.tf": FIRST})
    assert splat_ls("check main.tf").status == 0


IN_ONE = 'output "one" { value = var.o.sizes[var.o.n] }\n'
IN_ALL = 'output "all" { value = var.o.names[0] }\n'
OBJECTS = "{ for n in range(26) : n => n }", 'o = { n = each.value, sizes = { "1" = 1 }, names = [] }'


@pytest.mark.parametrize("is_nested", [False, True])
def test_a_failure_in_one_instance_does_not_displace_a_failure_in_all(splat_ls, is_nested):
    """Only one of them is reported at the argument, and a baseline has that finding's code."""
    variable = 'variable "o" {}\n'
    if is_nested:
        files = {
            "main.tf": 'module "m" {\n  source = "./m"\n  o = { names = [] }\n}\n',
            "m/main.tf": variable + call(lists(26, 1), "l = concat(var.o.names, each.value)") + IN_ALL,
            "m/m/main.tf": FIRST,
        }
    else:
        files = {"main.tf": call(*OBJECTS), "m/main.tf": variable + IN_ONE + IN_ALL}
    splat_ls.write(files)
    assert "`output.all`" in findings(splat_ls("check main.tf --format concise"))[0]


def test_a_failure_in_one_instance_does_not_change_the_rule(splat_ls):
    child = """\
variable "o" {}
resource "terraform_data" "a" { count = var.o.is_first ? length(var.o.id) : 0 }
resource "terraform_data" "b" { for_each = toset([var.o.id]) }
"""
    argument = "o = { is_first = each.value == 0, id = terraform_data.x.id }"
    splat_ls.write({"main.tf": call(OBJECTS[0], argument) + 'resource "terraform_data" "x" {}\n', "m/main.tf": child})
    (finding,) = findings(splat_ls("check --format concise"))
    assert "[for-each-unknown]" in finding


def test_a_failure_in_all_instances_is_reported_once(splat_ls):
    splat_ls.write({"main.tf": call(*OBJECTS), "m/main.tf": 'variable "o" {}\n' + IN_ALL})
    assert len(findings(splat_ls("check --format concise"))) == 1


def with_value(source, value, code, constraint="any"):
    """Returns a module whose `code` starts in line 1, and whose `var.v` gets `value` from `source`."""
    default = f"default = {value}\n" if source == "default" else ""
    files = {"main.tf": code, "variables.tf": f'variable "v" {{\ntype = {constraint}\n{default}}}\n'}
    if source == "prod.tfvars":
        files["dev.tfvars"] = "v = null\n"
    if source != "default":
        files[source] = f"v = {value}\n"
    return files


each_source = pytest.mark.parametrize("source", ["default", "terraform.tfvars", "prod.tfvars"])


@each_source
@pytest.mark.parametrize(("count", "is_over"), [(5000, False), (5001, True)])
def test_a_large_count(splat_ls, source, count, is_over):
    code = 'output "o" { value = terraform_data.a[6000].id }\nresource "terraform_data" "a" { count = var.v }\n'
    splat_ls.write(with_value(source, count, code))
    ran = splat_ls("check --format concise")
    assert any(finding.startswith("main.tf:1:") for finding in findings(ran)) is not is_over
    assert (f"main.tf:1: {TOO_LARGE}" in ran.err) is is_over


@pytest.mark.parametrize(
    "code",
    [
        'resource "terraform_data" "a" {\n  count = 5001\n  input = [[], ["a"]][min(count.index, 1)][0]\n}\n',
        'module "m" {\n  source = "./m"\n  count = 5001\n  l = [[], ["a"]][min(count.index, 1)]\n}\n',
    ],
)
def test_the_first_instances_of_a_large_count(splat_ls, code):
    splat_ls.write({"main.tf": code, "m/main.tf": FIRST})
    assert splat_ls("check").status == 1


def users(count):
    """Returns a map that has 50,000 parts if `count` is about 425."""
    return "{\n" + "".join(f"u{number} = {{ roles = {list(range(80))} }}\n" for number in range(count)) + "}"


USERS = "map(object({ roles = list(number) }))"
MISSING_USER = 'output "o" { value = var.v["nobody"] }\n'


def test_a_value_below_the_limit(splat_ls):
    splat_ls.write(with_value("terraform.tfvars", users(400), MISSING_USER, USERS))
    ran = splat_ls("check")
    assert (ran.status, ran.err) == (1, "")


@pytest.mark.parametrize(
    ("source", "value", "constraint", "code"),
    slow_except_first(
        [
            ("default", "%s", USERS, MISSING_USER),
            ("prod.tfvars", "%s", USERS, MISSING_USER),
            ("terraform.tfvars", "%s", "any", MISSING_USER),
            ("terraform.tfvars", "{ all = %s }", "any", 'output "o" { value = var.v.all["nobody"] }\n'),
            ("terraform.tfvars", "%s", USERS, 'module "m" { v = var.v }\n'),
            ("terraform.tfvars", "%s", USERS, "locals { all = [var.v] }\n"),
        ]
    ),
)
def test_a_large_value(splat_ls, source, value, constraint, code):
    splat_ls.write(with_value(source, value % users(450), code, constraint))
    assert f"main.tf:1: {TOO_LARGE}" in splat_ls("check").err


def test_a_value_that_its_optional_attributes_make_large(splat_ls):
    constraint = f"map(object({{ roles = optional(list(number), {list(range(80))}) }}))"
    value = "{" + ", ".join(f"u{number} = {{}}" for number in range(450)) + "}"
    splat_ls.write(with_value("terraform.tfvars", value, MISSING_USER, constraint))
    ran = splat_ls("check --strict")
    assert (ran.status, ran.err) == (0, f"warning: main.tf:1: {TOO_LARGE}\n")


def test_a_value_that_tfvars_make_costly(splat_ls):
    code = 'output "o" { value = [for a in range(var.v) : [for b in range(var.v) : a + b]][999] }\n'
    splat_ls.write(with_value("terraform.tfvars", 500, code))
    assert f"main.tf:1: {TOO_LARGE}" in splat_ls("check").err


def output(value):
    return f'variable "v" {{}}\noutput "o" {{ value = {value} }}\n'


def brackets(depth):
    return output("[" * depth + "var.v" + "]" * depth)


def steps(count):
    return output("var.v" + ".a" * (count - 1))


def operators(count):
    return output("var.v" + " + 1" * count)


@pytest.mark.parametrize(("code", "limit"), [(brackets, 100), (steps, 1000), (operators, 149)])
def test_deep_values(splat_ls, code, limit):
    splat_ls.write({"main.tf": code(limit)})
    assert splat_ls("check --strict").status == 0
    splat_ls.write({"main.tf": code(limit + 1)})
    ran = splat_ls("check")
    assert ran.status == 0
    assert "main.tf:2: This value is too deeply nested" in ran.err
    assert splat_ls("check --strict").status == 2


@pytest.mark.parametrize(("depth", "status"), [(50, 0), (51, 2)])
def test_nested_blocks(splat_ls, depth, status):
    splat_ls.write({"main.tf": 'resource "a_b" "c" {\n' + "d {\n" * (depth - 1) + "e = 1\n" + "}\n" * depth})
    assert splat_ls("check").status == 0
    ran = splat_ls("check --strict")
    assert ran.status == status
    assert ("This block is nested more than 50 levels deep" in ran.err) is bool(status)
