"""Undeclared and duplicate names, and the arguments of modules."""

import json

import pytest

from tests.support.findings import files_of

WHOLE = "terraform {}\n"
DECLARATIONS = """
variable "hosts" {}
variable "zone_a" {}
variable "region" {}
locals {
  region = "eu"
  stage  = "dev"
}
data "aws_ami" "base" {}
resource "aws_iam_policy" "main" {}
resource "aws_subnet" "private" {
  for_each = toset(["a"])
}
resource "aws_subnet" "public_web" {}
"""


def found(splat_ls, text, arguments="", stdin=""):
    """Returns the messages of `check`, with their advice."""
    splat_ls.write(files_of(text))
    lines = splat_ls(f"check --format concise --ignore syntax-error {arguments}", stdin).out.split("\n")
    return [line.partition("]: ")[2] for line in lines if "]: " in line]


def reading(value, name="result"):
    return f'output "{name}" {{\n  value = {value}\n}}\n'


@pytest.mark.parametrize("header", ["", WHOLE])
@pytest.mark.parametrize(
    ("value", "message"),
    [
        ("var.hsots[*].id", "`var.hsots` isn't declared: use `var.hosts`"),
        ("hosts[*].id", "`hosts` isn't declared: use `var.hosts`"),
        ("zone_a[0]", "`zone_a` isn't declared: use `var.zone_a`"),
        ("region", "`region` isn't declared"),
        ("locals.stage", "`locals.stage` isn't declared: use `local.stage`"),
        ("locals.region", "`locals.region` isn't declared: use `local.region`"),
        ("aws_ami.base.id", "`aws_ami.base` isn't declared: use `data.aws_ami.base`"),
        ("aws_subnet.privat[*].id", "`aws_subnet.privat` isn't declared: use `aws_subnet.private`"),
        ("[for host in var.hosts : hosts.id]", "`hosts` isn't declared: use `host`"),
        ("[for host in var.hosts : index(hosts, host)]", "`hosts` isn't declared: use `var.hosts`"),
        ("[for k, o in var.hosts : p.id]", "`p` isn't declared: use `o`"),
        ("{ for k, o in var.hosts : key => o }", "`key` isn't declared: use `k`"),
        ('[for o in var.hosts : "${o}-${i}"]', "`i` isn't declared"),
        ("[for k, o in var.hosts : [o, team]]", "`team` isn't declared"),
        ("{ for name, o in var.hosts : key => true }", "`key` isn't declared"),
        ("[for my_host in var.hosts : my_hots.id]", "`my_hots` isn't declared: use `my_host`"),
        ("paht.module", "`paht` isn't declared: use `path`"),
        ("True", "`True` isn't declared: use `true`"),
        ("core::uper(local.stage)", "There's no function `uper`: use `upper`"),
    ],
)
def test_a_slip_is_reported_in_any_folder(splat_ls, header, value, message):
    assert found(splat_ls, header + DECLARATIONS + reading(value)) == [message]


@pytest.mark.parametrize(
    ("value", "message"),
    [
        ("try(var.account, 1)", "`var.account` isn't declared"),
        ("var.stage", "`var.stage` isn't declared: use `local.stage`"),
        ("var.host", "`var.host` isn't declared: use `var.hosts`"),
        ("var.zone_b", "`var.zone_b` isn't declared: use `var.zone_a`"),
        ("aws_subnet.web-public.id", "`aws_subnet.web-public` isn't declared: use `aws_subnet.public_web`"),
        ("aws_subnet.public_db.id", "`aws_subnet.public_db` isn't declared"),
        (
            "aws_iam_policy.arn",
            "`aws_iam_policy.arn` isn't declared: use `aws_iam_policy.main.arn` (the only block of this type)",
        ),
        (
            "aws_iam_policy.policy.arn",
            "`aws_iam_policy.policy` isn't declared: use `aws_iam_policy.main` (the only block of this type)",
        ),
        ("[for o in var.hosts : aws_vpc.main.id]", "`aws_vpc.main` isn't declared"),
        ("[for o in var.hosts : acme_network.main.id]", "`acme_network.main` isn't declared"),
        ('"${PATH}:/opt"', "`PATH` isn't declared"),
        ("[for o in o : o]", "`o` isn't declared"),
    ],
)
def test_any_other_name_is_only_reported_in_a_whole_folder(splat_ls, value, message):
    text = DECLARATIONS + reading(value)
    assert found(splat_ls, text) == []
    assert found(splat_ls, WHOLE + text) == [message]


@pytest.mark.parametrize(
    ("path", "text", "is_whole"),
    [
        ("versions.tofu", 'language {\n  edition = tofu2024\n  compatible_with { opentofu = ">= 1.12" }\n}\n', True),
        ("versions.tf", "language {}\n", True),
        ("versions.tofu.json", '{"language": {"compatible_with": {"opentofu": ">= 1.12"}}}', True),
        ("versions.tofu.json", '{"language": {"edition": "tofu2024"}}', True),
        ("bot.tf", 'resource "acme_bot" "a" {\n  language {}\n}\n', False),
    ],
)
def test_a_top_level_language_block_makes_a_folder_whole(splat_ls, path, text, is_whole):
    splat_ls.write({path: text})
    assert found(splat_ls, reading("var.account")) == (["`var.account` isn't declared"] if is_whole else [])


@pytest.mark.parametrize("count", [4, 5, 100])
def test_more_undeclared_variables_hide_no_finding_and_no_advice(splat_ls, count):
    variables = [f"var.v{number}" for number in range(count)]
    text = WHOLE + DECLARATIONS + reading(f"[{', '.join(variables)}, var.web_hosts]")
    expected = [f"`{variable}` isn't declared" for variable in variables]
    assert found(splat_ls, text) == [*expected, "`var.web_hosts` isn't declared: use `var.hosts`"]


def test_the_summary_admits_the_names_that_it_passes_over(splat_ls):
    splat_ls.write({f"m{number:02}/main.tf": reading("var.account") for number in range(100)})
    ran = splat_ls("check --jobs 2")
    assert ran.status == 0
    assert ran.out == (
        "No findings in 100 files. Undeclared names in 100 folders (`m00`, `m01`, `m02`, …) aren't reported: "
        "see `splat-ls explain unknown-name`.\n"
    )


@pytest.mark.parametrize(
    ("text", "arguments", "is_admitted"),
    [
        (reading("[var.hsots, var.account]"), "", True),
        (reading("var.hsots"), "", False),
        (WHOLE + reading("var.account"), "", False),
        (reading("var.account"), "--ignore unknown-name", False),
        (reading("var.account"), "--select legacy-splat", False),
        (reading("var.account") + reading("var.account # splat-ls: ignore[unknown-name]", "b"), "", False),
        (reading("var.account") + 'variable "account"\n', "", False),
        ("#- b.tf\n" + reading("var.account"), "", True),
        ("#- b.tf\n" + reading("var.account"), "--exclude b.tf", False),
    ],
)
def test_the_summary_only_admits_what_a_whole_folder_would_add(splat_ls, text, arguments, is_admitted):
    splat_ls.write(files_of(DECLARATIONS + text))
    assert ("Undeclared names in 1 folder" in splat_ls(f"check {arguments}").out) == is_admitted


def test_a_folder_of_override_files_is_not_whole(splat_ls):
    splat_ls.write({"ci_override.tf": WHOLE + reading("var.account"), "terraform.tfvars": ""})
    assert splat_ls("check").status == 0
    assert found(splat_ls, "locals {}\n") == ["`var.account` isn't declared"]


@pytest.mark.parametrize("arguments", ["-", "--stdin-filename main.tf"])
def test_standard_input_is_never_whole(splat_ls, arguments):
    text = WHOLE + DECLARATIONS + reading("[var.account, var.hsots]")
    assert found(splat_ls, text, arguments, stdin=text) == ["`var.hsots` isn't declared: use `var.hosts`"]


@pytest.mark.parametrize(
    "code",
    [
        'variable "a" {\n  type = map(object({ on = optional(bool), rest = any }))\n}',
        'provider "aws" {\n  region = var.account\n}',
        "moved {\n  from = aws_vpc.old\n  to = aws_vpc.new\n}",
        'resource "x_y" "a" {\n  provider = aws.west\n  lifecycle {\n    ignore_changes = [tags]\n  }\n}',
        'resource "x_y" "a" {\n  provisioner "local-exec" {\n    when = destroy\n    command = self.id\n  }\n}',
        'resource "x_y" "a" {\n  connection {\n    host = var.account\n  }\n}',
        'resource "x_y" "a" {\n dynamic "b" {\n  for_each = [1]\n  iterator = it\n  content { c = it.key }\n }\n}',
        'resource "x_y" "a" {\n  lifecycle {\n    action_trigger { on_failure = continue }\n  }\n}',
        'check "a" {\n  data "http" "b" {}\n  assert {\n    condition = data.http.b.id != ""\n  }\n}',
        reading('[convert(["a"], list(string)), map("a", 1), added_next_year(1), false ? flaten([]) : []]'),
        reading("var.account") + "#- override.tf\n" + reading("1"),
        reading("var.account") + '#- more.tf.json\n{"variable": {"account": {}}}',
        'resource "aws_vpc" "a" {}\n#- a.tftest.hcl\nprovider "aws" { region = var.account }',
        '#- a.tftest.hcl\nrun "a" {\n  command = plan\n  variables {\n    b = run.setup.id\n  }\n}',
    ],
)
def test_names_that_need_no_declaration(splat_ls, code):
    assert found(splat_ls, f"{WHOLE}{code}\n") == []


@pytest.mark.parametrize(
    "broken",
    ["locals {\n  tags = {\n  size = 2\n}", "locals\n  size = 2\n}", "locals {\n  a = 1 size = 2\n}"],
)
def test_broken_code_only_hides_the_names_in_it(splat_ls, broken):
    text = WHOLE + reading("[local.size, local.other]") + f"#- locals.tf\n{broken}\n"
    assert found(splat_ls, text) == ["`local.other` isn't declared"]


@pytest.mark.parametrize(
    ("alias", "user", "is_reported"),
    [
        ("", 'resource "aws_vpc" "a" {}', True),
        ("", '#- data.tf\ndata "aws_vpc" "a" {}', True),
        ("", 'resource "x_y" "a" { provider = aws }', True),
        ("", 'resource "awscc_vpc" "a" {}', False),
        ("", 'resource "aws_vpc" "a" { provider = aws.west }', False),
        ("", 'resource "aws_vpc" "a" {}\n#- override.tf\nprovider "aws" { region = "eu" }', False),
        ("", "resource {}\nprovider {}", False),
        ('alias = "west"', 'resource "aws_vpc" "a" {}', False),
        ('alias = "west"', 'resource "aws_vpc" "a" { provider = aws.west }', True),
        ('alias = "west"', 'resource "aws_vpc" "a" { provider = aws.west[each.key] }', True),
    ],
)
def test_a_provider_is_checked_if_a_resource_uses_it(splat_ls, alias, user, is_reported):
    text = f'{WHOLE}provider "aws" {{\n  {alias}\n  region = var.region\n}}\n{user}\n'
    assert ("`var.region` isn't declared" in found(splat_ls, text)) == is_reported


def test_a_half_typed_line_does_not_hide_the_uses_in_its_block(splat_ls):
    assert found(splat_ls, WHOLE + "locals {\n  a = var.account\n  b\n}\n") == ["`var.account` isn't declared"]


def test_a_merge_conflict_is_only_a_syntax_error(splat_ls):
    assert found(splat_ls, f"{WHOLE}<<<<<<< HEAD\n{reading('var.old')}=======\n{reading('2')}>>>>>>> main\n") == []


def test_an_unreadable_file_may_declare_anything(splat_ls):
    assert found(splat_ls, WHOLE + reading("var.account") + "#- more.tf.json\n{") == []


def test_advice_never_makes_a_local_read_itself(splat_ls):
    assert found(splat_ls, WHOLE + "locals {\n  stage = lower(var.stage)\n}\n") == ["`var.stage` isn't declared"]


def test_a_block_is_only_the_advice_if_no_other_has_its_type(splat_ls):
    blocks = 'resource "x_y" "a" { peer = x_y.gone.id }\nresource "x_y" "b" { peer = x_y.a.id }\n'
    assert found(splat_ls, WHOLE + blocks) == ["`x_y.gone` isn't declared"]


def test_an_iterator_comes_before_a_variable(splat_ls):
    block = 'resource "x_y" "a" {\n dynamic "node" {\n  for_each = var.hosts\n  content { id = hosts.value }\n }\n}\n'
    assert found(splat_ls, DECLARATIONS + block) == ["`hosts` isn't declared: use `node`"]


def test_a_name_is_reported_once_in_each_file_and_hidden_everywhere(splat_ls):
    text = DECLARATIONS + reading("[var.hsots, var.hsots]") + "#- b.tf\n" + reading("var.hsots # here", "b")
    assert len(found(splat_ls, text)) == 2
    assert splat_ls("fix --unsafe --diff").out == ""
    splat_ls("check --baseline baseline.json --update-baseline b.tf")
    assert found(splat_ls, text, "--baseline baseline.json") == []
    assert found(splat_ls, text.replace("here", "splat-ls: ignore[unknown-name]")) == []


def test_explain_agrees_with_check(splat_ls):
    splat_ls.write({"main.tf": DECLARATIONS})
    assert splat_ls("explain var.hsots[*].id").out == (
        "Fails: `var.hsots` isn't declared\n"
        "Probably meant: [for o in var.hosts : o.id]\n"
        "Warning: `var.hsots` isn't declared: use `var.hosts` (unknown-name)\n"
    )


CALL = 'module "net" {\n  source = "./net"\n  %s\n}\n#- net/main.tf\nvariable "tags" {}\n'


@pytest.mark.parametrize(
    "text",
    [
        CALL % 'tags {\n    team = "a"\n  }',
        CALL % "count = 1 tags = {}",
        CALL % "" + '#- net/override.tf\nvariable "tags" {\n  default = {}\n}\n',
        CALL % "tags = {}" + '#- net/extra.tofu\nvariable "extra" {}\n',
        CALL % "size = 1" + 'variable "size"\n',
    ],
)
def test_arguments_that_may_be_right(splat_ls, text):
    assert found(splat_ls, text) == []


def test_a_misspelled_meta_argument(splat_ls):
    assert found(splat_ls, CALL % "tags = {}\nforeach = {}") == ["The module has no variable `foreach`: use `for_each`"]


def test_all_missing_arguments_are_named(splat_ls):
    text = CALL % "" + "".join(f'variable "{name}" {{}}\n' for name in "abc")
    assert found(splat_ls, text) == ["The module requires `a`, `b`, `c` and `tags`"]


def test_a_call_in_a_tofu_file_needs_the_variables_of_tofu_files(splat_ls):
    text = "#- main.tofu\n" + CALL % "" + '#- net/extra.tofu\nvariable "extra" {}\n'
    assert found(splat_ls, text) == ["The module requires `extra` and `tags`"]


def test_files_are_only_compared_for_duplicates_in_a_whole_folder(splat_ls):
    text = reading("1") + "#- other.tf\n" + reading("2")
    assert found(splat_ls, text) == []
    assert found(splat_ls, WHOLE + text.replace("other.tf", "main.tofu"), "main.tf main.tofu") == []
    (splat_ls.folder / "main.tofu").unlink()
    assert found(splat_ls, WHOLE + text) == ["The output `result` is already declared"]
    (finding,) = json.loads(splat_ls("check --format json").out)
    (note,) = finding["related"]
    assert note["filename"].endswith("main.tf")
    assert note["location"]["row"] == 2


def test_the_type_of_a_data_source_is_not_taken_for_a_variable(splat_ls):
    declarations = 'terraform {}\nvariable "aws_region" {}\n'
    splat_ls.write({"main.tf": declarations + "locals { a = data.aws_region.current.name }\n"})
    ran = splat_ls("check")
    assert "unknown-name" in ran.out
    assert "var.aws_region" not in ran.out
