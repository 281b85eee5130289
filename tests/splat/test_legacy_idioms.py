"""`fix --unsafe --select legacy-idiom` rewrites what `check --select legacy-idiom` lists, and nothing else."""

import json

import pytest

CHECK = "check --select legacy-idiom"
FIX = "fix --unsafe --select legacy-idiom"
DECLARATIONS = """
variable "on" { default = true }
variable "id" { type = string }
variable "token" { sensitive = true }
variable "items" { type = list(any) }
variable "hosts" { type = list(object({ name = string })) }
resource "aws_vpc" "a" { count = var.on ? 1 : 0 }
resource "aws_vpc" "b" { count = var.on ? 0 : 1 }
resource "aws_vpc" "never" { count = 0 }
resource "aws_subnet" "two" { count = 2 }
resource "other_thing" "a" { count = var.on ? 1 : 0 }
data "other_thing" "a" { count = var.on ? 1 : 0 }
data "aws_ami" "a" { count = var.on ? 1 : 0 }
ephemeral "other_secret" "a" { count = var.on ? 1 : 0 }
resource "terraform_data" "secret" {
  count = var.on ? 1 : 0
  input = "${var.token}!"
}
module "remote" {
  source = "example.com/team/net/aws"
  count  = var.on ? 1 : 0
}
"""
CHILDREN = {
    "stores/main.tf": 'variable "id" {}\nresource "terraform_data" "a" { input = var.id }\n',
    "counts/main.tf": 'variable "id" {}\nresource "terraform_data" "a" { count = var.id != null ? 1 : 0 }\n',
    "flattens/main.tf": 'variable "id" {}\noutput "ids" { value = flatten([var.id, "a"]) }\n',
    "coalesces/main.tf": 'variable "id" {}\noutput "id" { value = coalesce(var.id, "") }\n',
    "returns/main.tf": 'variable "id" {}\noutput "id" { value = var.id }\n',
}
OUTPUT = 'output "x" {\n  value = %s\n}\n'
RESOURCE = 'resource "aws_eip" "x" {\n  %s\n}\n'
WITH_A = RESOURCE % "count = var.on ? 1 : 0\n  %s"
COUNTED = 'resource "aws_eip" "counted" {\n  count = %s != null ? 1 : 0\n}\n'
CALL = 'module "m" {\n  source = "./%s"\n  id     = %%s\n}\n'
JOIN = 'join("", aws_vpc.a[*].id)'
TRY = 'try(aws_vpc.a[0].id, "")'
FLAG = "concat(aws_vpc.a[*].enable_dns_support, [false])[0]"
OWN_ELEMENT = "element(aws_subnet.two[*].id, count.index)"
OTHER_COUNT = "It's only rewritten if the splat reads a block with the same `count` expression as this one"
NOT_DIRECT = "It's only rewritten if the splat reads a `resource` or `data` block directly"


def fixed(splat_ls, text, files=None):
    """Returns `text` after the command. Each listed idiom must be gone afterwards."""
    splat_ls.write({"declarations.tf": DECLARATIONS, "main.tf": text, **CHILDREN, **(files or {})})
    listed = json.loads(splat_ls(f"{CHECK} --format json").out)
    ran = splat_ls(FIX)
    assert ran.status == 0
    assert ran.out.startswith(f"Fixed {len(listed)} finding" if listed else "Nothing to fix.")
    assert splat_ls(CHECK).status == 0
    return splat_ls.read("main.tf")


@pytest.mark.parametrize("star", ["[*]", ".*"])
@pytest.mark.parametrize(
    ("old", "new"),
    [
        (JOIN, TRY),
        ('join(",", aws_vpc.a[*].id)', TRY),
        ('element(concat(aws_vpc.a[*].id, [""]), 0)', TRY),
        ('element(\n    concat(aws_vpc.a[*].id, [""]),\n    0,\n  )', TRY),
        ('element(concat(aws_vpc.a[*].id, tolist([""])), 0)', TRY),
        ('element(concat(aws_vpc.a[*].id, list("")), 0)', TRY),
        ('coalescelist(aws_vpc.a[*].id, [""])[0]', TRY),
        ('(concat((aws_vpc.a[*].id), ([""])))[0]', TRY),
        ("concat(aws_vpc.a[*].id, [var.id])[0]", "try(aws_vpc.a[0].id, var.id)"),
        ("concat(aws_vpc.a[*].enable_dns_support, [null])[0]", "try(aws_vpc.a[0].enable_dns_support, null)"),
        ('concat(aws_vpc.a[*].id, aws_vpc.b[*].id, [""])[0]', 'try(aws_vpc.a[0].id, aws_vpc.b[0].id, "")'),
        ("coalescelist(aws_vpc.a[*].id, aws_vpc.b[*].id)[0]", "try(aws_vpc.a[0].id, aws_vpc.b[0].id)"),
        ("element(aws_vpc.a[*].id, 0)", "aws_vpc.a[0].id"),
        ("(aws_vpc.a[*].id)[0]", "aws_vpc.a[0].id"),
        ("(other_thing.a[*].identity)[0][0].id", "other_thing.a[0].identity[0].id"),
        ("(other_thing.a[*].disks)[0][*].id", "other_thing.a[0].disks[*].id"),
        ("(aws_vpc.a[*].tags)[0][(other_thing.a[*].key)[0]]", "aws_vpc.a[0].tags[other_thing.a[0].key]"),
        ('join("", data.aws_ami.a[*].id)', 'try(data.aws_ami.a[0].id, "")'),
        ('join("", other_thing.a[*].name)', 'try(other_thing.a[0].name, "")'),
        ('join("", other_thing.a[*].role_arn)', 'try(other_thing.a[0].role_arn, "")'),
        (f'"${{{JOIN}}}${{{JOIN}}}"', f'"${{{TRY}}}${{{TRY}}}"'),
        ('concat(aws_vpc.b[*].id, [join("", aws_vpc.a[*].id)])[0]', f"try(aws_vpc.b[0].id, {JOIN})"),
    ],
)
def test_what_an_idiom_becomes(splat_ls, old, new, star):
    assert fixed(splat_ls, OUTPUT % old.replace("[*]", star)) == OUTPUT % new.replace("[*]", star)


@pytest.mark.parametrize(
    "code",
    [
        # The value could change.
        'join("", aws_subnet.two[*].id)',
        'join("", aws_vpc.a[*].id, aws_vpc.b[*].id)',
        'join("", aws_vpc.a[*].id, ["a"])',
        'join("", aws_vpc.a[*].enable_dns_support)',
        'join("", other_thing.a[*].project_id)',
        'element(concat(aws_vpc.a[*].id, ["a", "b"]), 1)',
        'concat([""], aws_vpc.a[*].id)[0]',
        # Only the menu has these.
        'concat(var.hosts[*].name, [""])[0]',
        'join("", module.remote[*].id)',
        'join("", ephemeral.other_secret.a[*].id)',
        "element(aws_subnet.two[*].id, 0)",
        'concat(aws_vpc.a[*].id, aws_subnet.two[*].id, [""])[0]',
        'element(aws_vpc.a[*], 0)["id"]',
        'join("", aws_vpc.a[*].tags.Name)',
        'concat(other_thing.a[*].labels, [""])[0]',
        "coalescelist(aws_vpc.a[*].id, [var.token])[0]",
        "coalescelist(aws_vpc.a[*].id, terraform_data.secret[*].input)[0]",
        "coalescelist(aws_vpc.a[*].id, [sensitive(1)])[0]",
        'try(concat(aws_vpc.a[*].id, [""])[0], "none")',
        f'flatten([{JOIN}, ["a"]])',
        f'formatlist("%s-%s", ["a", "b"], {JOIN})',
        f"{JOIN} != null",
        f"var.on ? {{ id = {JOIN}, port = 80 }} : {{}}",
        f"tomap({{ id = {JOIN}, on = var.on }})",
        f"tolist([{JOIN}, 80])",
        f"toset([{JOIN}, 80])",
        f"coalesce({JOIN}, 80)",
        f"null != {JOIN}",
        'join("", data.other_thing.a[*].id)',
        "length(aws_vpc.a) > 0 ? aws_vpc.a[0].id : null",
        # The new code would be invalid.
        'join("", aws_vpc.a[*]["id"])',
        'join("", aws_vpc.a[*].name)',
        'false ? join("", aws_vpc.a[*].name) : ""',
        'join("", aws_vpc.never[*].id)',
        # The old code fails.
        "element(aws_vpc.b[*].id, 0)",
        "concat(aws_vpc.a[*].id, [var.undeclared])[0]",
        f"flatten({JOIN})",
    ],
)
def test_what_stays(splat_ls, code):
    assert fixed(splat_ls, OUTPUT % code) == OUTPUT % code


@pytest.mark.parametrize(
    ("place", "old", "new"),
    [
        (WITH_A % "name = %s", JOIN, "aws_vpc.a[0].id"),
        (RESOURCE % 'count = var.id != "" && var.on ? 2 : 0\n  name = %s', JOIN, "aws_vpc.a[0].id"),
        (WITH_A % 'dynamic "a" {\nfor_each = var.hosts\ncontent {\nname = %s\n}\n}', JOIN, "aws_vpc.a[0].id"),
        (WITH_A % "name = %s", 'join("", aws_vpc.a[*].tags.Name)', "aws_vpc.a[0].tags.Name"),
        (WITH_A % "name = %s", "concat(aws_vpc.a[*].id, [var.id])[0]", "try(aws_vpc.a[0].id, var.id)"),
        (WITH_A % "name = %s", 'join("", aws_vpc.b[*].id)', 'try(aws_vpc.b[0].id, "")'),
        (WITH_A % 'lifecycle {\nprecondition {\ncondition = %s != ""\n}\n}', JOIN, TRY),
        (RESOURCE % "name = var.on ? %s : null", JOIN, TRY),
        ('data "aws_eip" "x" {\n  count = var.on ? 1 : 0\n  name = %s\n}\n', JOIN, TRY),
        (CALL % "stores", JOIN, TRY),
        (CALL % "stores" % '{ id = %s, name = "a" }', JOIN, TRY),
        (OUTPUT % 'var.on ? [%s] : ["a"]', JOIN, TRY),
        (OUTPUT % "var.on ? %s : true", FLAG, "try(aws_vpc.a[0].enable_dns_support, false)"),
        (OUTPUT % '[for host in var.hosts : %s if host.name != ""]', JOIN, TRY),
        (OUTPUT % 'flatten([%s, ["a"]])', "element(aws_vpc.a[*].id, 0)", "aws_vpc.a[0].id"),
        (OUTPUT % "[%s, aws_vpc.b[0].id]", JOIN, TRY),
        ("locals { a = %s }\n" + OUTPUT % 'try(local.a.id, "none")', JOIN, TRY),
        ("locals { a = [%s] }\n" + OUTPUT % "[for id in local.a : upper(id)]", JOIN, TRY),
        ('check "x" {\n  assert {\n    condition = %s != ""\n  }\n}\n', JOIN, TRY),
        (RESOURCE % "count = 2\n  name = %s", OWN_ELEMENT, "aws_subnet.two[count.index].id"),
        (RESOURCE % "count = length(aws_subnet.two)\n  name = %s", OWN_ELEMENT, "aws_subnet.two[count.index].id"),
        (RESOURCE % "count = 2\n  name = %s", OWN_ELEMENT.replace("t.i", "t . i"), "aws_subnet.two[count.index].id"),
        ('resource "terraform_data" "x" { input = %s }\n' + COUNTED % "length(terraform_data.x.id)", JOIN, TRY),
        ('terraform { required_version = "~> 0.12.6" }\n' + OUTPUT, JOIN, TRY),
        ('terraform { required_version = "0.12.19" }\n' + OUTPUT, "element(aws_vpc.a[*].id, 0)", "aws_vpc.a[0].id"),
        (OUTPUT % "concat(aws_subnet.two[*].id, [%s])[0]", JOIN, TRY),
    ],
)
def test_what_each_place_gets(splat_ls, place, old, new):
    assert fixed(splat_ls, place % old) == place % new


@pytest.mark.parametrize(
    "text",
    [
        RESOURCE % f"count = 3\n  name = {OWN_ELEMENT}",
        f'data "aws_eip" "x" {{\n  count = 2\n  name = {OWN_ELEMENT}\n}}\n',
        WITH_A % 'connection {\nhost = join("", aws_eip.x[*].id)\n}',
        f'provider "aws" {{\n  profile = {JOIN}\n}}\n',
        RESOURCE % "depends_on = [element(aws_vpc.a[*].id, 0)]",
        COUNTED % JOIN,
        f"locals {{\n  a = {JOIN}\n  b = local.a\n}}\n" + COUNTED % "local.b",
        f'resource "terraform_data" "x" {{ input = {JOIN} }}\n' + COUNTED % "terraform_data.x.input",
        f"locals {{ a = {{ id = {JOIN} }} }}\n" + OUTPUT % "[for key, id in local.a : key if id != null]",
        CALL % "counts" % JOIN,
        CALL % "flattens" % JOIN,
        CALL % "stores" % f"{{ id = {JOIN}, port = 80 }}",
        CALL % "returns" % JOIN + COUNTED % "module.m.id",
        RESOURCE % f'dynamic "a" {{\nfor_each = {JOIN} != null ? [1] : []\ncontent {{}}\n}}',
        'terraform { required_version = "0.12.19" }\n' + OUTPUT % JOIN,
        OUTPUT % f"{JOIN} # splat-ls: ignore[legacy-idiom]",
    ],
)
def test_places_that_stay(splat_ls, text):
    assert fixed(splat_ls, text) == text


def listed_reasons(splat_ls, text, files=None):
    """Returns why each idiom in `text` stays. The command must leave `text` as it is."""
    splat_ls.write({"declarations.tf": DECLARATIONS, "main.tf": text, **CHILDREN, **(files or {})})
    ran = splat_ls(FIX)
    assert ran.status == 0
    assert splat_ls.read("main.tf") == text
    return [line.split(": ", 1)[1] for line in ran.out.splitlines() if line.startswith("main.tf:")]


@pytest.mark.parametrize(
    "code",
    [
        "(aws_subnet.two[*].id)[0]",
        "(var.hosts[*].name)[0]",
        "join(var.id, aws_vpc.a[*].id)",
        'join(",", aws_subnet.two[*].id)',
        'concat(["a"], aws_vpc.a[*].id)[0]',
    ],
)
def test_ordinary_code_is_not_called_an_idiom(splat_ls, code):
    assert listed_reasons(splat_ls, OUTPUT % code) == []


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (OUTPUT % "concat(aws_vpc.a[*].tags, [null])[0]", "`try` could make the whole list or map unknown in a plan"),
        (OUTPUT % "concat(var.items[*], [null])[0]", "`try` could make a whole list or map unknown, and splat-ls"),
        (OUTPUT % f"[\n    {JOIN},\n    var.,\n  ]", "The code around it has a syntax error"),
        (OUTPUT % 'join("", ephemeral.other_secret.a[*].id)', NOT_DIRECT),
        (
            'resource "aws_eip" "a" {\n  count = 1\n  for_each = {}\n}\n' + OUTPUT % "element(aws_eip.a[*].id, 0)",
            "The splat's source isn't known to be a list",
        ),
        (
            'resource "aws_vpc" "cut" {\n  count = var.\n}\n' + OUTPUT % "element(aws_vpc.cut[*].id, count.index)",
            OTHER_COUNT,
        ),
        (f'provider "aws" {{\n  count = 3\n  profile = {OWN_ELEMENT}\n}}\n', "`aws_subnet.two` has fewer instances"),
        (RESOURCE % f"count = 1 + 1\n  name = {OWN_ELEMENT}", OTHER_COUNT),
        (WITH_A % "name = element(module.remote[*].id, count.index)", NOT_DIRECT),
        (
            f'locals {{ a = {JOIN} }}\nprovider "aws" {{ allowed_account_ids = flatten([local.a]) }}\n',
            "`provider` reads it, and may need its type in the plan",
        ),
    ],
)
def test_why_an_idiom_stays(splat_ls, text, expected):
    (reason,) = listed_reasons(splat_ls, text)
    assert reason.startswith(expected)


@pytest.mark.parametrize(
    ("source", "says_several"),
    [
        ('[{ id = "a" }, { id = "b" }]', True),
        ('[{ id = "a" }]', False),
        ('sensitive([{ id = "a" }, { id = "b" }])', False),
    ],
)
def test_a_reason_only_states_a_length_that_is_true_and_no_secret(splat_ls, source, says_several):
    (reason,) = listed_reasons(splat_ls, OUTPUT % f'join("", {source}[*].id)')
    assert reason.startswith("The list has several elements") is says_several


def test_code_that_is_only_an_idiom_with_an_override_stays(splat_ls):
    text = (
        'locals { size = 2 }\nresource "aws_eip" "a" { count = local.size }\n' + OUTPUT % 'join(",", aws_eip.a[*].id)'
    )
    (reason,) = listed_reasons(splat_ls, text, {"override.tf": "locals { size = 1 }\n"})
    assert reason.startswith("A rewrite would rely on an override file")


def test_the_readers_in_a_module_count_even_if_an_override_changes_its_call(splat_ls):
    text = f"locals {{ a = {JOIN} }}\n" + CALL % "flattens" % "local.a"
    (reason,) = listed_reasons(splat_ls, text, {"override.tf": 'module "m" { count = 1 }\n'})
    assert reason == "`output.ids` reads it, and may need its type in the plan"


def test_the_reason_names_the_block_that_an_override_changes(splat_ls):
    override = {"override.tf": RESOURCE % "count = 4"}
    assert listed_reasons(splat_ls, WITH_A % f"name = {JOIN}", override) == ["An override file changes `aws_eip.x`"]


@pytest.mark.parametrize(
    ("source", "reader", "is_rewritten"),
    [
        ("var.n", "var.on ? var.n : 0", True),
        ("var.on ? var.n : 0", "var.n", True),
        ("local.size", '!var.on ? 0 : (var.id != "" ? var.n : 0)', True),
        ("var.on ? 1 : var.n", "var.n", False),
        ("var.n", "var.on ? var.n : 1", False),
        ("var.n", "var.on ? var.n + 1 : 0", False),
        ("local.cycle", "var.n", False),
    ],
)
def test_blocks_with_the_same_size_while_they_are_on(splat_ls, source, reader, is_rewritten):
    text = f"""variable "n" {{ type = number }}
locals {{
  size  = var.on ? var.n : 0
  cycle = var.on ? local.cycle : 0
}}
resource "aws_subnet" "a" {{ count = {source} }}
"""
    text += RESOURCE % f"count = {reader}\n  name = element(aws_subnet.a[*].id, count.index)"
    assert ("aws_subnet.a[count.index].id" in fixed(splat_ls, text)) is is_rewritten


@pytest.mark.parametrize(
    "text",
    [
        OUTPUT % 'coalesce(var.blank, join("", aws_vpc.b[*].id))',
        'locals { id = join("", aws_vpc.b[*].id) }\n' + OUTPUT % "coalesce(var.blank, local.id)",
        "locals {\n  a = concat(aws_vpc.b[*].id, [null])[0]\n  b = local.a\n}\n" + OUTPUT % "upper(local.b)",
        CALL % "coalesces" % 'join("", aws_vpc.b[*].id)',
    ],
)
def test_the_command_removes_no_finding_of_another_rule(splat_ls, text):
    text += 'variable "blank" { default = "" }\n'
    assert fixed(splat_ls, text) == text
    assert "fails-by-default" in splat_ls("check main.tf").out


def test_an_idiom_in_the_fallback_of_another_is_not_reported(splat_ls):
    text = OUTPUT % f"concat(aws_vpc.b[*].id, [{JOIN}])[0]"
    splat_ls.write({"declarations.tf": DECLARATIONS, "main.tf": text})
    (finding,) = json.loads(splat_ls(f"{CHECK} --format json").out)
    assert finding["message"].startswith("`concat(…)[0]` is an old idiom")


def test_a_long_chain_of_locals_is_followed_to_its_end(splat_ls):
    chain = "".join(f"  a{number + 1} = local.a{number}\n" for number in range(400))
    text = f"locals {{\n  a0 = {JOIN}\n{chain}}}\n" + COUNTED % "local.a400"
    assert fixed(splat_ls, text) == text


def test_an_idiom_stays_if_it_fails_in_one_environment(splat_ls):
    text = OUTPUT % "element(aws_vpc.a[*].id, 0)"
    assert fixed(splat_ls, text, {"a.tfvars": "on = true\n", "b.tfvars": "on = false\n"}) == text


def test_the_page_names_the_guide_without_markdown(splat_ls):
    page = splat_ls("explain legacy-idiom").out
    assert "docs/modernizing.md" in page
    assert "](" not in page


def test_a_test_file_stays(splat_ls):
    test = f'run "a" {{\n  assert {{\n    condition = {JOIN} != ""\n  }}\n}}\n'
    fixed(splat_ls, "", {"main.tftest.hcl": test})
    assert splat_ls.read("main.tftest.hcl") == test


def test_a_module_for_terraform_0_11_has_no_finding(splat_ls):
    text = 'resource "aws_vpc" "a" { count = "${var.on ? 1 : 0}" }\n' + OUTPUT % '"${join("", aws_vpc.a.*.id)}"'
    splat_ls.write({"main.tf": text})
    assert splat_ls(CHECK).status == 0
    splat_ls.write({"versions.tf": 'terraform { required_version = ">= 1.0" }\n'})
    assert splat_ls(CHECK).status == 1


@pytest.mark.parametrize(
    ("settings", "command", "is_rewritten"),
    [
        ("", "fix --unsafe", False),
        ("", "fix --unsafe --select splat", False),
        ("", "fix --select legacy-idiom", False),
        ('rules.legacy-idiom = "warning"', "fix", False),
        ('rules.legacy-idiom = "warning"', "fix --unsafe", True),
        ('rules.legacy-idiom = "information"', "fix --unsafe", True),
        ('rules.legacy-idiom = "hint"', "fix --unsafe", False),
        ('rules.legacy-idiom = "hint"', FIX, True),
    ],
)
def test_rewriting_needs_both_the_rule_and_unsafe(splat_ls, settings, command, is_rewritten):
    text = OUTPUT % 'join("", aws_vpc.a.*.id)'
    splat_ls.write({"declarations.tf": DECLARATIONS, "main.tf": text, ".splat-ls.toml": settings})
    splat_ls(command)
    assert (splat_ls.read("main.tf") == OUTPUT % TRY) is is_rewritten


@pytest.mark.parametrize(
    ("code", "outline"),
    [
        (JOIN, 'join("", …)'),
        ('element(concat(aws_vpc.a[*].id, [""]), 0)', "element(concat(…), 0)"),
        ('coalescelist(aws_vpc.a[*].id, [""])[0]', "coalescelist(…)[0]"),
        ("element(aws_vpc.a[*].id, count.index)", "element(…, count.index)"),
    ],
)
def test_the_message_names_the_idiom_and_its_replacement(splat_ls, code, outline):
    splat_ls.write({"declarations.tf": DECLARATIONS, "main.tf": WITH_A % f"name = {code}"})
    assert f"`{outline}` is an old idiom: use `aws_vpc.a[" in splat_ls(f"{CHECK} --format concise").out


@pytest.mark.parametrize("steps", ["", ".b"])
@pytest.mark.parametrize(
    "place",
    [OUTPUT, WITH_A % "name = %s", COUNTED, CALL % "counts", OUTPUT % 'try(%s, "")', 'provider "aws" { a = %s }'],
)
@pytest.mark.parametrize(
    "splat",
    [
        "other_thing.a[*].x",
        "data.other_thing.a[*].x",
        "aws_vpc.a[*].tags",
        "aws_vpc.a[*].added_next_year",
        "aws_vpc.a[*]",
        "aws_vpc.b[*].tags",
        "aws_subnet.two[*].tags",
        "module.remote[*].x",
        "var.items[*].x",
    ],
)
def test_parentheses_are_rewritten_wherever_element_is(splat_ls, splat, place, steps):
    with_element = place % f"element({splat}, 0){steps}"
    with_parentheses = place % f"({splat})[0]{steps}"
    rewritten = fixed(splat_ls, with_element)
    assert fixed(splat_ls, with_parentheses) == (with_parentheses if rewritten == with_element else rewritten)


def test_both_commands_leave_no_parentheses(splat_ls):
    splat_ls.write({"declarations.tf": DECLARATIONS, "main.tf": OUTPUT % "other_thing.a.*.device[0]"})
    assert f"run `splat-ls {FIX}`" in splat_ls("fix").out
    assert splat_ls.read("main.tf") == OUTPUT % "(other_thing.a[*].device)[0]"
    splat_ls(FIX)
    assert splat_ls.read("main.tf") == OUTPUT % "other_thing.a[0].device"
