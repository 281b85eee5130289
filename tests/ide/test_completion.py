"""What's offered after a dot. `$0` is the cursor."""

from __future__ import annotations

import pytest

from splat_ls.base.span import TextEdit, apply_edits
from splat_ls.hcl.syntax.tree import Tree
from splat_ls.ide.completion import Completion, complete
from tests.support.modules import module_of, module_with_environments

MODULE = """
variable "pools" {
  type = list(object({ node-pool = string, labels = map(string), taints = list(object({ key = string })) }))
}
resource "aws_instance" "web" { count = var.number }
resource "aws_subnet" "private" { for_each = toset(["a", "b"]) }
resource "aws_unheard_of" "new" { count = 2 }
resource "unheardof_thing" "x" { count = 2 }
data "aws_availability_zones" "all" { count = 2 }
module "app" { source = "./app" }
locals {
  literal = { size = 1 }
  merged  = merge(local.literal, { zone = var.any })
  by_name = { for pool in var.pools : pool.node-pool => { size = 1 } }
}
"""
APP = 'output "site" { value = { url = "a" } }'


def completion(text: str) -> tuple[str, Completion | None]:
    text, offset = MODULE + text.replace("$0", ""), len(MODULE) + text.index("$0")
    return text, complete(Tree.of(text), module_of({"main.tf": text, "app/main.tf": APP}), offset)


def offered(value: str) -> list[str]:
    _, found = completion(f"locals {{\n  x = {value}\n}}\n")
    return [f"{name} {type_}" for name, type_ in found.types.items()] if found else []


@pytest.mark.parametrize(
    ("value", "some"),
    [
        ("var.pools[*].$0", ["labels map(string)", "node-pool string", "taints list(object({ key = string }))"]),
        ("aws_instance.web[0].$0", ["ami string"]),
        ("one(var.pools[*]).$0", ["node-pool string"]),
        ("local.by_name[var.any].$0", ["size number"]),
        ("local.merged.$0", ["size number", "zone any"]),
        ("module.app.site.$0", ["url string"]),
        ("var.pools.*.$0", ["node-pool string"]),
        ("var.pools.*.taints[0][0].$0", ["key string"]),
        ("var.pools[*].taints[*].$0", ["key string"]),
        ("var.pools[*].taints[0].$0", ["key string"]),
        ("[for pool in var.pools : pool.$0]", ["node-pool string"]),
        ("{ for pool in var.pools : pool.$0 => 1 }", ["node-pool string"]),
        ('"%{ for pool in var.pools }${pool.$0}%{ endfor }"', ["node-pool string"]),
        ("aws_instance.web[*].$0", ["id string", "arn string", "ami string", "vpc_security_group_ids set(string)"]),
        ("aws_instance.web[*].root_block_device[0].$0", ["volume_size number"]),
        ("aws_instance.web.*.tags[0].$0", []),
        ("values(aws_subnet.private)[*].$0", ["cidr_block string"]),
        ("[for key, subnet in aws_subnet.private : subnet.$0]", ["cidr_block string"]),
        ("data.aws_availability_zones.all[*].$0", ["names list(string)"]),
    ],
)
def test_attributes(value: str, some: list[str]) -> None:
    assert set(some) <= set(offered(value))
    assert bool(some) is bool(offered(value))


@pytest.mark.parametrize(
    ("value", "names"),
    [
        ("each.value.$0", ["labels", "node-pool", "taints"]),
        ("each.value.taints[0].$0", ["key"]),
        ('"${taint.value.k$0', ["key"]),
        ("each.$0", []),
        ("taint.$0", ["key", "value"]),
        ("rule.value.$0", []),
    ],
)
def test_iterators_in_blocks_that_are_still_open(value, names):
    _, found = completion(f"""
resource "a" "b" {{
  for_each = {{ for pool in var.pools : pool.node-pool => pool }}
  dynamic "rule" {{
    for_each = each.value.taints
    iterator = taint
    content {{
      x = {value}
""")
    assert list(found.types if found else ()) == names


@pytest.mark.parametrize(
    "value",
    [
        "var.$0[*].labels",
        "var.po$0ols.*.labels",
        "var.$0[0].taints[ * ].key",
        "values(var.po$0)[*].labels",
        "concat(var.$0, [])[*].labels",
        "concat(\n    var.$0, # All.\n  )[*].labels",
        "length(var.$0[*].labels",
        "{\n    a = var.$0[*].labels\n    b = 1 2\n  }",
    ],
)
def test_the_source_of_a_splat(value):
    assert [item.split()[0] for item in offered(value)] == ["pools"]


@pytest.mark.parametrize(
    ("text", "names"),
    [
        ('variable "net" { type = object({ cidr = string }) }\nlocals { a = var.net.$0 }', ["cidr"]),
        ('variable "a" {\n  validation {\n    condition = var.$0', ["a", "pools"]),
        ("locals {\n  a = 1\n  b = local.$0\n}", ["a", "by_name", "literal", "merged"]),
        ("locals {\n  a = { size = 1 }\n  b = local.a.$0\n}", ["size"]),
        ('output "a" { value = local.merged.$0 }', ["size", "zone"]),
        ('output "a" { value = [for each in [{ size = 1 }] : each.$0] }', ["size"]),
        ('output "a" { value = local.$0 }', []),
        ('output "a" { value = local.literal.$0 }', []),
        ('resource "a" "b" {\n  count = 2\n  x = count.$0', []),
    ],
)
def test_references_that_terraform_ls_misses(text, names):
    _, found = completion(text)
    assert list(found.types if found else ()) == names


def test_nothing_outside_an_attribute():
    assert completion("# var.pools[*].$0")[1] is None


def test_untyped_attributes_that_a_loop_adds():
    assert offered("[for o in var.untyped : merge(o, { owner = o.team })][*].$0") == ["owner any"]


def test_the_most_used_ones_come_first() -> None:
    assert [each.split()[0] for each in offered("aws_subnet.private[*].$0")[:3]] == [
        "id",
        "arn",
        "assign_ipv6_address_on_creation",
    ]


@pytest.mark.parametrize(
    "value",
    [
        "aws_instance.web.$0",
        "concat(var.$0, var.pools[*].labels)",
        "concat(var.pools[*].labels, var.$0)",
        "var.$0[0]",
        'var.$0["[*]"]',
        "module.app.$0",
        "one([sensitive({ secret = 1 })]).$0",
        "aws_instance.$0",
        "var.$0",
        '[{ "not a name" = 1 }][*].$0',
        "[sensitive({ secret = 1 })][*].$0",
        "aws_instance.web[*]$0",
        "aws_instance.web[*].added_next_year.$0",
        "aws_unheard_of.new[*].$0",
        "unheardof_thing.x[*].$0",
        "[for key, subnet in aws_subnet.private : key.$0]",
        '"aws_instance.web[*].$0"',
        "1 # aws_instance.web[*].$0",
    ],
)
def test_nothing_elsewhere(value: str) -> None:
    assert [each for each in offered(value) if not each.startswith("id ")] == []


@pytest.mark.parametrize(
    "text",
    [
        "locals {\n  x = var.pools[*].$0\n",
        "locals {\n  x = var.pools[*].$0\n\n\n",
        "locals {\n  x = var.pools[*].$0",
        'locals {\n  x = join(",", var.pools[*].$0\n}\n',
        'locals {\n  x = join(",", var.pools[*].$0\n  y = 1\n}\n',
        "locals {\n  x = [for pool in var.pools : pool.$0\n}\n",
        "locals {\n  x = {\n    a = var.pools[*].$0\n    b = 1\n  }\n}\n",
        'locals {\n  x = "${var.pools[*].$0\n}\n',
        "locals {\n  x = <<-EOT\n    ${join(var.pools[*].$0\n  EOT\n}\n",
        "locals {\n  x = var.number == 1 ? var.pools[*].$0\n}\n",
        'locals {\n  x = var.pools[*].$0\nresource "a" "b" {}\n',
        'resource "a" "b" {\n  c {\n    x = var.pools[*].$0\n',
        "locals {\r\n  x = var.pools[*].$0\r\n",
    ],
)
def test_code_that_is_not_finished(text: str) -> None:
    _, found = completion(text)
    assert found
    assert "node-pool" in found.types


@pytest.mark.parametrize("typed", ["$0", "node-p$0", "no$0de-p", "$0node-p"])
def test_the_name_at_the_cursor_is_replaced(typed: str) -> None:
    text, found = completion(f"locals {{\n  x = [var.pools[*].{typed}, 1]\n}}\n")
    assert found
    assert apply_edits(text, [TextEdit(found.span, "node-pool")]).endswith("  x = [var.pools[*].node-pool, 1]\n}\n")


def accepted(value, line_break="\n"):
    """Returns `value` after a completion, with `<>` in place of the accepted name."""
    start = 'resource "a" "b" {\n  dynamic "rule" {\n    for_each = var.pools\n    content {\n      x = '
    end = "\n    }\n  }\n}\n"
    text, found = completion(f"{start}{value}{end}".replace("\n", line_break))
    assert found
    assert found.types
    edited = apply_edits(text, [TextEdit(found.span, "<>")]).replace(line_break, "\n")
    return edited.removeprefix(MODULE + start).removesuffix(end)


@pytest.mark.parametrize("typed", ["", "lab"])
@pytest.mark.parametrize(
    "following",
    [
        "local.merged",
        "var.pools[*].labels",
        "var.undeclared",
        "module.app.site",
        "data.aws_availability_zones.all",
        "aws_instance.web[*].id",
        "each.value",
        "count.index",
        "path.module",
        "run.setup.id",
        "pool.labels",
        "rule.key",
        "rule.value.labels",
        "-var.number",
        "length(var.pools)",
        "provider::aws::arn_parse(var.arn)",
        "true",
        "false",
        "null",
    ],
)
def test_an_expression_after_the_cursor_stays(typed, following):
    line = "[for pool in var.pools : concat(var.pools[*].{})]"
    assert accepted(line.format(f"{typed}$0{following}")) == line.format(f"<>{following}")


@pytest.mark.parametrize("following", ["8080", "1.5", "-1", "pool", "pool[0]"])
def test_a_number_or_loop_variable_right_after_the_dot_stays(following):
    line = "[for pool in var.pools : concat(var.pools[*].{})]"
    assert accepted(line.format(f"$0{following}")) == line.format(f"<>{following}")


@pytest.mark.parametrize(
    "line",
    [
        "[for p in var.pools : [for q in var.pools : concat(var.pools[*].{}p.labels)]]",
        "[for p in var.pools : [for q in var.pools : concat(var.pools[*].{}q.labels)]]",
        "[for k, p in var.pools : concat(var.pools[*].{}k)]",
        "[for k, p in var.pools : concat(var.pools[*].{}p)]",
    ],
)
def test_each_variable_of_each_enclosing_loop_stays(line):
    assert accepted(line.format("$0")) == line.format("<>")


def test_the_if_of_a_loop_stays():
    assert accepted("[for p in var.pools : p.lab$0if p.on]") == "[for p in var.pools : p.<>if p.on]"


def test_a_loop_variable_stays_even_if_an_iterator_has_its_name():
    line = "[for rule in var.pools : concat(var.pools[*].{}rule.labels)]"
    assert accepted(line.format("$0")) == line.format("<>")


def test_a_call_stays_even_if_its_name_is_offered():
    assert accepted("[{ max = 1 }][0].$0max(1, 2)") == "[{ max = 1 }][0].<>max(1, 2)"


@pytest.mark.parametrize(
    ("marked", "expected"),
    [
        # The name is misspelled or outdated.
        ("var.pools[*].l$0abesl", "var.pools[*].<>"),
        ("var.pools[*].$0old_name", "var.pools[*].<>"),
        ("var.pools[*].$0nics[0].ip", "var.pools[*].<>[0].ip"),
        ("var.pools[*].$0disk.size", "var.pools[*].<>.size"),
        # The rest of the name could start an expression, but there's no evidence that it does.
        ("var.pools[*].user_$0data", "var.pools[*].<>"),
        ("var.pools[*].$0count", "var.pools[*].<>"),
        ("var.pools[*].ip$04", "var.pools[*].<>"),
        ("[for s in var.pools : s.zone$0s]", "[for s in var.pools : s.<>]"),
        # The name is outdated, and the enclosing `dynamic` block is still named after it.
        ("var.pools[*].$0rule.port", "var.pools[*].<>.port"),
        ("var.pools[*].$0rule.key_id", "var.pools[*].<>.key_id"),
        ("var.pools[*].$0rule", "var.pools[*].<>"),
        # The name is offered, although it looks like the start of an expression.
        ("[{ data = { a = 1 } }][*].$0data.a", "[{ data = { a = 1 } }][*].<>.a"),
        ("[{ data = { a = 1 } }][*].zo$0data.a", "[{ data = { a = 1 } }][*].<>.a"),
        ("[{ metadata = { a = 1 } }][*].meta$0data.a", "[{ metadata = { a = 1 } }][*].<>.a"),
        ("[for labels in var.pools : labels.$0labels]", "[for labels in var.pools : labels.<>]"),
    ],
)
def test_an_old_name_leaves_no_rest(marked, expected):
    assert accepted(marked) == expected


@pytest.mark.parametrize("line_break", ["\n", "\r\n"])
@pytest.mark.parametrize("typed", ["", "lab"])
@pytest.mark.parametrize(
    "marked",
    [
        '"${rule.value.$0logs-archive"',
        '"${rule.value.$0-logs"',
        '"${rule.value.$0logs/"',
        '"${rule.value.$0logs.example.com" # See {docs}.',
        '"😀e\u0301\u2028${rule.value.$0größe"',
        '"${upper(rule.value.$0logs"',
        '"%{ for taint in rule.value.$0logs"',
        '"%{~ if rule.value.$0logs"',
        # The text is also the name of an attribute.
        '"web-${rule.value.$0taints"',
        # A `}` on the same line belongs to other code.
        '"${rule.key}-${rule.value.$0logs"',
        '"${rule.value.$0logs-${rule.key}"',
        '"${rule.value.$0logs%{ if true }-a%{ endif }"',
        '"${upper("${rule.value.$0logs")}"',
        '{ a = "${rule.value.$0logs", b = 1 }',
        r'"{\"name\": \"${rule.value.$0web\"}"',
        "<<EOT\nserver { name ${rule.value.$0web; }\nEOT",
        # The value has more lines.
        '{\n  a = "${rule.value.$0logs"\n  b = 1\n}',
        '{\n  a = 1 2\n  b = "${rule.value.$0logs"\n}',
        "<<EOT\nhostname ${rule.value.$0web\nEOT",
        "<<-EOT\n  server {\n    name ${rule.value.$0web\n    port 80\n  }\n  EOT",
        '<<EOT\n{"name": "${rule.value.$0web"}\nEOT',
    ],
)
def test_the_text_after_an_open_sequence_stays(marked, typed, line_break):
    assert accepted(marked.replace("$0", f"{typed}$0"), line_break) == marked.replace("$0", "<>")


@pytest.mark.parametrize("line_break", ["\n", "\r\n"])
@pytest.mark.parametrize("typed", ["", "lab"])
@pytest.mark.parametrize(
    "marked",
    [
        'rule.value.$0instance_type = "t3"',
        "rule.value.$0size   = 2 # In GB.",
        "rule.value.$0size=2",
        "rule.value.$0taints = []",
        "rule.value.$0tags = {\n  a = 1\n}",
        "concat(rule.value.$0size = 2",
        "{ a = rule.value.$0b = 1 }",
        '{ a = rule.value.$0443 = "https" }',
        "{\n  a = rule.value.$0b = 1\n}",
        "rule.value.$0timeouts {\n}",
        'rule.value.$0dynamic "port" {\n}',
    ],
)
def test_the_next_argument_or_block_keeps_its_name(marked, typed, line_break):
    assert accepted(marked.replace("$0", f"{typed}$0"), line_break) == marked.replace("$0", "<>")


@pytest.mark.parametrize("line_break", ["\n", "\r\n"])
@pytest.mark.parametrize("old_name", ["$0old", "o$0ld"])
@pytest.mark.parametrize(
    "template",
    [
        # The sequence is closed, although other code isn't finished.
        '"${rule.value.NAME}-logs',
        '"${rule.value.NAME}-${rule."',
        '"${rule.value.NAME /* Why? */ ~}-logs',
        '"${upper(rule.value.NAME}"',
        '"${upper("${rule.value.NAME}")"',
        '"${merge(rule.value.NAME, { a = 1 })}',
        '"%{ if rule.value.NAME }a"',
        'concat("${rule.key}", rule.value.NAME',
        'concat("%{ if true }a%{ endif }", rule.value.NAME',
        'concat("$${", rule.value.NAME',
        "<<EOT\n${rule.value.NAME}\n${rule.\nEOT",
        # The sequence closes on a later line.
        '"${merge(rule.value.NAME, # The defaults.\n  {})}"',
        "<<EOT\n${merge(\n  rule.value.NAME,\n  1 2\n)}\nEOT",
        # A comment only mentions a sequence.
        "concat( # Not ${this\n  rule.value.NAME",
        # No argument or block follows.
        "merge(rule.value.NAME { a = 1 })",
        "true ? rule.value.NAME {}",
        "[for p in rule.value.NAME { a = 1 }]",
        "(rule.value.NAME == 1",
        "{ for p in var.pools : p.NAME => p",
        "{ var.pools[rule.key].NAME = 1 }",
        "concat(rule.value.NAME\ny = 1",
        "[for p in var.pools : p.NAME if p.on",
    ],
)
def test_an_old_name_is_replaced_near_a_sequence_or_argument(template, old_name, line_break):
    assert accepted(template.replace("NAME", old_name), line_break) == template.replace("NAME", "<>")


def test_attributes_of_a_default():
    _, found = completion('variable "sites" { default = [{ size = 1 }] }\nlocals { a = var.sites[*].$0')
    assert found.types == {"size": "number"}


def test_a_declared_type_wins_over_the_default():
    variable = 'variable "sites" {\n  type = list(map(number))\n  default = [{ size = 1 }]\n}\n'
    _, found = completion(variable + "locals { a = var.sites[*].$0")
    assert found.types == {}


def test_attributes_that_only_some_elements_have():
    elements = "concat([for pool in var.pools : { a = 1 }], [{ a = 2, b = true, c = true }])"
    assert offered(f"{elements}[*].$0") == ["a number", "b optional(bool)", "c optional(bool)"]
    merged = f"[for o in {elements} : merge(o, {{ c = false }})]"
    assert offered(f"{merged}[*].$0") == ["a number", "b optional(bool)", "c bool"]


def offered_alone(marked, other_files=()):
    text = marked.replace("$0", "")
    module = module_with_environments({"main.tf": text, "rest.tf": MODULE, "app/main.tf": APP, **dict(other_files)})
    found = complete(module.files["main.tf"], module, marked.index("$0"), is_standalone=True)
    return found.types if found else {}


@pytest.mark.parametrize(
    ("value", "types"),
    [
        ("aws_instance.$0", {"web": "list(aws_instance)"}),
        ("aws_subnet.pr$0ivate", {"private": "map(aws_subnet)"}),
        ("data.$0", {"aws_availability_zones": ""}),
        ("data.aws_availability_zones.$0", {"all": "list(data.aws_availability_zones)"}),
        ("module.$0", {"app": "object({ site = object({ url = string }) })"}),
        ("module.app.$0", {"site": "object({ url = string })"}),
        ("local.literal.$0", {"size": "number"}),
        ("path.$0", {"cwd": "string", "module": "string", "root": "string"}),
        ("[for data in [{ a = 1 }] : data.$0]", {"a": "number"}),
        ("aws_instance.web.$0", {}),
        ("aws.$0", {}),
        ('"var.$0"', {}),
        ("1.$0", {}),
    ],
)
def test_plain_references_alone(value, types):
    assert offered_alone(f"locals {{\n  x = {value}\n}}\n") == types


@pytest.mark.parametrize(
    ("text", "names"),
    [
        ("locals {\n  x = local.$0\n}", ["by_name", "literal", "merged"]),
        ('locals {\n  x = "😀-${var.$0}"\n}', ["pools"]),
        ('locals {\r\n  x = merge({ a = "${var.$0\r\n', ["pools"]),
        ('locals {\n  x = {\n    a = 1\n    "pool/${var.$0}"\n  }\n}', ["pools"]),
        ("locals { x = { a = { (var.$0) = 1 } } }", ["pools"]),
        ('variable "a" {\n  validation {\n    condition = var.$0', ["a", "pools"]),
        ('resource "a" "b" {\n  count = 2\n  x = count.$0', ["index"]),
        ('resource "a" "b" {\n  for_each = { a = 1 }\n  x = each.$0', ["key", "value"]),
        ('resource "a" "c" {}\nresource "a" "b" {\n  x = a.$0', ["c"]),
        ('output "a" { value = 1 }\nlocals { x = output.$0 }', []),
        ('provider "aws" { version = "5" }\nlocals { x = terraform.$0 }', ["workspace"]),
    ],
)
def test_names_in_scope_alone(text, names):
    assert list(offered_alone(text)) == names


@pytest.mark.parametrize("path", ["terraform.tfvars", "envs/prod.tfvars"])
@pytest.mark.parametrize("typed", ["var.", "var.sites.", "local.", "local.copy.", "a.", "a.b.", "tfvars."])
def test_nothing_from_tfvars_alone(path, typed):
    text = f"""
variable "sites" {{}}
resource "a" "b" {{ for_each = var.sites }}
locals {{
  copy = var.sites
  x    = {typed}$0
}}
"""
    assert offered_alone(text, {path: 'sites = { acme = "a" }'}) == offered_alone(text)
