"""The quick fix that gives a reader the `count` of the optional block `X`."""

import pytest

from tests.support.findings import findings_of
from tests.support.moves import moved
from tests.support.optional_blocks import MODULE, RESOURCE, SWITCH, action_with, applied, files_with

READER = 'resource "terraform_data" "a" {\n  input = X.id\n}\n'
CALL = 'module "a" {\n  source = "./child"\n  zone   = X.id\n}\n'
TRIGGERED = 'resource "terraform_data" "b" {\n  lifecycle { replace_triggered_by = [%s] }\n}\n'
OFF = "#- terraform.tfvars\non = false\n"


def same_count(files, **where):
    return action_with("same `count`", files, **where)


def after_fix(text, source=RESOURCE):
    files = files_with(text, source)
    return applied(same_count(files), files)["main.tf"].replace("terraform_data.x", "X")


def test_one_action_adds_the_count_and_indexes_every_reference():
    old = """resource "terraform_data" "a" { # The subnet
  input            = X.id            # One
  triggers_replace = "${X.id}-again" # Two

  depends_on = [X]
  lifecycle {
    replace_triggered_by = [X.id]
  }
}
"""
    files = files_with(old)
    action = same_count(files)
    assert action.title == "Give this block the same `count` as `terraform_data.x` (both are destroyed while off)"
    assert not action.is_preferred
    assert action.message is None
    assert after_fix(old) == old.replace("X.id", "X[0].id").replace("subnet\n", f"subnet\n  {SWITCH}\n\n")
    assert findings_of(applied(action, files)) == []


def test_comments_stay_aligned():
    old = 'resource "terraform_data" "a" {\n  a = X.id # One\n  b = "b"                 # Two\n}\n'
    assert '  a = X[0].id # One\n  b = "b"                    # Two\n' in after_fix(old)


@pytest.mark.parametrize("newline", ["\n", "\r\n"])
@pytest.mark.parametrize("old", [READER, 'resource "terraform_data" "a" { input = X.id }\n'])
def test_the_layout(old, newline):
    new = f'resource "terraform_data" "a" {{\n  {SWITCH}\n\n  input = X[0].id\n}}\n'
    assert after_fix(old.replace("\n", newline)) == new.replace("\n", newline)


def test_a_count_of_several_lines_is_copied_with_its_comments():
    count = "count = (\n    var.on # Only in production\n  ) ? 1 : 0"
    assert f"{{\n  {count}\n\n  input" in after_fix(READER, RESOURCE.replace(SWITCH, count))


def test_an_index_that_fails():
    indexed = READER.replace("X.id", "X[0].id")
    assert after_fix(indexed + OFF) == indexed.replace("{\n", f"{{\n  {SWITCH}\n\n")


def test_a_module_gets_its_move():
    assert after_fix(CALL).endswith("}\n\n" + moved("module.a", "module.a[0]"))


def test_a_renamed_resource_gets_its_move():
    text = after_fix(READER + moved("terraform_data.old", "terraform_data.a"))
    assert moved("terraform_data.a", "terraform_data.a[0]") in text


@pytest.mark.parametrize(("reference", "is_moved"), [("X.id", True), ("X[0].id", False)])
def test_a_source_with_a_new_count_gets_its_move(reference, is_moved):
    files = files_with(READER.replace("X.id", reference) + OFF, MODULE)
    assert (moved("module.x", "module.x[0]") in applied(same_count(files), files)["x.tf"]) is is_moved


def test_a_skipped_file_gets_a_reminder_instead_of_its_move():
    action = same_count(files_with(READER, MODULE), skipped_files=["x.tf"])
    assert list(action.edits) == ["main.tf"]
    assert "`module.x`" in action.message


def test_a_module_that_is_too_old_for_moves_gets_a_reminder():
    files = files_with(CALL + 'terraform { required_version = "~> 1.0.0" }\n')
    action = same_count(files)
    assert "moved" not in applied(action, files)["main.tf"]
    assert "`module.a`" in action.message


@pytest.mark.parametrize(
    ("text", "count"),
    [
        ('output "a" { value = X.id }\n', SWITCH),
        ("locals { a = X.id }\n", SWITCH),
        (READER.replace("{\n", '{\n  for_each = toset(["a"])\n'), SWITCH),
        (READER.replace("{\n", "{\n  count = 2\n"), SWITCH),
        (READER.replace("{\n", "{\n  lifecycle { enabled = var.other }\n"), SWITCH),
        (READER.replace("X.id", "var.on ? X.id : null"), SWITCH),
        (READER.replace("X.id", "try(X.id, null)"), SWITCH),
        (CALL + 'output "all" { value = module.a }\n', SWITCH),
        (READER, "count = 2"),
        (READER, "count = 1"),
        (READER + 'import {\n  to = terraform_data.a\n  id = "a"\n}\n', SWITCH),
        (CALL + 'import {\n  to = module.a.terraform_data.node\n  id = "a"\n}\n', SWITCH),
        (READER + moved("terraform_data.a[0]", "terraform_data.a"), SWITCH),
        (READER + TRIGGERED % "terraform_data.a", SWITCH),
        (READER + TRIGGERED % "terraform_data.a.id", SWITCH),
        (READER + '#- override.tf\nresource "terraform_data" "a" {\n  triggers_replace = 1\n}\n', SWITCH),
        (READER + '#- override.tf\nresource "terraform_data" "x" {\n  count = var.other ? 1 : 0\n}\n', SWITCH),
        (READER + "locals { size = 2 }\n#- override.tf\nlocals { size = var.on ? 1 : 0 }\n", "count = local.size"),
        (CALL + 'terraform { required_version = "~> 0.12.0" }\n', SWITCH),
        (CALL + '#- child/provider.tf\nprovider "aws" { region = "eu-west-1" }\n', SWITCH),
        (CALL + '#- child/b.tf\nmodule "b" { source = "./b" }\n#- child/b/main.tf\nprovider "aws" {}\n', SWITCH),
        (CALL, "count = length(module.a.names) > 0 ? 1 : 0"),
        (CALL + "locals { is_on = length(module.a.names) > 0 }\n", "count = local.is_on ? 1 : 0"),
        (CALL + 'data "other_thing" "b" { a = module.a.names }\n', "count = data.other_thing.b.is_on ? 1 : 0"),
    ],
)
def test_it_is_withheld(text, count):
    files = files_with(text, RESOURCE.replace(SWITCH, count))
    assert "wrong-instance-key" in [finding.code for _, finding in findings_of(files)]
    assert same_count(files) is None


def test_depends_on_is_no_obstacle():
    assert same_count(files_with(READER + 'resource "terraform_data" "b" { depends_on = [terraform_data.a] }\n'))


def test_an_import_of_another_block_is_no_obstacle():
    other = 'resource "aws_vpc" "a" {}\nimport {\n  to = aws_vpc.a\n  id = terraform_data.a.id\n}\n'
    assert same_count(files_with(READER + other))


@pytest.mark.parametrize(("reader", "has_note"), [(READER, True), ('output "a" { value = X.id }\n', False)])
def test_the_command_line_only_mentions_it(splat_ls, reader, has_note):
    splat_ls.write(files_with(reader))
    note = "note: To destroy `terraform_data.a` while `terraform_data.x` is off, give it the same `count`. It's"
    assert (note in splat_ls("check").out) is has_note
    splat_ls("fix --unsafe")
    assert "count" not in splat_ls.read("main.tf")


@pytest.mark.parametrize(
    ("reader", "ending"),
    [
        (READER, ""),
        (READER + moved("terraform_data.old", "terraform_data.a"), " and a `moved` block"),
        (CALL, " and a `moved` block"),
        (CALL.replace("X.id", "X[0].id"), " and a `moved` block"),
        (READER.replace("X.id", "X[0].id"), ", and a `moved` block if an older one names it or its module"),
        ('data "other_thing" "a" {\n  name = X[0].id\n}\n', ""),
    ],
)
def test_the_note_says_if_the_reader_needs_a_move(splat_ls, reader, ending):
    splat_ls.write(files_with(reader + OFF))
    assert f"give it the same `count`{ending}. It's declared" in splat_ls("check").out


def test_a_provider_is_found_behind_many_paths_of_calls():
    # Visiting each of the 3**30 paths through `level` would never end.
    files = files_with(CALL.replace("./child", "./level0"))
    for level in range(30):
        calls = [f'module "{name}" {{ source = "../level{level + 1}" }}\n' for name in "abc"]
        files[f"level{level}/main.tf"] = 'variable "zone" { default = "" }\n' + "".join(calls)
    assert same_count({**files, "level30/main.tf": ""})
    assert not same_count({**files, "level30/main.tf": 'provider "aws" {}\n'})


def test_a_long_address_leaves_room_for_the_warning():
    kind = "aws_s3_bucket_server_side_encryption_configuration"
    source = f'resource "{kind}" "x" {{\n  {SWITCH}\n}}\n'
    action = same_count(files_with(READER.replace("X", f"{kind}.x"), source))
    assert action.title == f"Add the same `count` as `{kind}.x` (both are destroyed while off)"
