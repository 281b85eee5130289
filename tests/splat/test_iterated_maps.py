"""A `for_each` shows that a value of unknown type is a map. `rules/cases/iterated_maps.hcl` shows the findings."""

import cProfile
import json
import pstats

import pytest

from tests.support.editor import Editor
from tests.support.terraform import outputs, plan_errors

YAML = {"repos.yaml": "web: { name: b }\napi: { name: a }\n"}
REPOS = 'locals { repos = yamldecode(file("repos.yaml")) }\n'
BLOCK = """\
resource "terraform_data" "repo" {
  for_each = local.repos
  input    = each.value.name
}
"""
MESSAGE = "`local.repos` is used in `for_each`, so it's a map, not a list"


def module_with(expression, repos=REPOS):
    return f'{repos}{BLOCK}output "names" {{\n  value = {expression}\n}}\n'


def findings(splat_ls, options=""):
    return json.loads(splat_ls(f"check --format json {options}").out)


def with_first_action(folder, expression, cursor):
    file = Editor(folder).open("main.tf", module_with(expression))
    first, *_ = file.actions(file.text.rindex(cursor))
    return file.after(first)


@pytest.mark.engine
@pytest.mark.parametrize("splat", ["local.repos[*].name", "local.repos.*.name"])
def test_the_splat_fails_and_its_first_fix_plans(splat_ls, tmp_path, splat):
    splat_ls.write({"main.tf": module_with(splat), **YAML})
    assert plan_errors(tmp_path)
    splat_ls.write({"main.tf": with_first_action(tmp_path, splat, cursor="*")})
    assert outputs(tmp_path) == {"names": ["a", "b"]}


@pytest.mark.engine
def test_the_first_conversion_of_a_loop_keeps_its_value(splat_ls, tmp_path):
    loop = "[for r in local.repos : r.name]"
    for text in (module_with(loop), with_first_action(tmp_path, loop, cursor="for r")):
        splat_ls.write({"main.tf": text, **YAML})
        assert outputs(tmp_path) == {"names": ["a", "b"]}


@pytest.mark.parametrize(
    ("block", "splat"),
    [(BLOCK, "values(local.repos)[*].name"), (BLOCK.replace("each.value.name", "each.key"), "local.repos[*].name")],
)
def test_the_hover_and_the_first_action_of_a_loop(tmp_path, block, splat):
    loop = "[for r in local.repos : r.name]"
    file = Editor(tmp_path).open("main.tf", f"{REPOS}{block}locals {{ names = {loop} }}\n")
    cursor = file.text.index("for r")
    assert f"\n{splat}\n" in file.ask("hover", cursor)["contents"]["value"]
    assert file.after(file.actions(cursor)[0]) == file.text.replace(loop, splat)


def test_the_note_points_at_the_block_and_no_fix_is_automatic(splat_ls):
    splat_ls.write({"main.tf": module_with("local.repos.*.name")})
    (finding,) = findings(splat_ls)
    assert (finding["code"], finding["severity"], finding["message"]) == ("map-splat", "warning", MESSAGE)
    assert [note["message"] for note in finding["related"]] == ["`terraform_data.repo` is declared here"]
    assert splat_ls("fix --unsafe --diff").out == ""


@pytest.mark.parametrize("source", ["var.settings.repos", "try(var.settings.repos, {})"])
@pytest.mark.parametrize(
    ("key", "expected"),
    [
        ("web", ("map-splat", "With prod.tfvars, `local.repos` is an object, not a list")),
        ("name", ("legacy-splat", "Legacy splat syntax")),
    ],
)
def test_an_environment_that_sets_nothing_is_not_blamed(splat_ls, source, key, expected):
    repos = f'variable "stage" {{}}\nvariable "settings" {{}}\nlocals {{ repos = {source} }}\n'
    prod = f'stage = "prod"\nsettings = {{ repos = {{ {key} = {{ name = "a" }} }} }}\n'
    splat_ls.write({"main.tf": module_with("local.repos.*.name", repos)})
    splat_ls.write({"dev.tfvars": 'stage = "dev"\n', "prod.tfvars": prod})
    assert [(finding["code"], finding["message"]) for finding in findings(splat_ls)] == [expected]


def test_environments_may_choose_the_data_file(splat_ls):
    repos = 'variable "stage" {}\nlocals { repos = yamldecode(file("${var.stage}.yaml")) }\n'
    splat_ls.write({"main.tf": module_with("local.repos[*].name", repos)})
    splat_ls.write({"dev.tfvars": 'stage = "dev"\n', "prod.tfvars": 'stage = "prod"\n'})
    assert [finding["message"] for finding in findings(splat_ls)] == [MESSAGE]


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("= local.repos", "= { for r in local.repos : r.name => r }"),
        ("= local.repos", "= local.others"),
        ("each.value.name", "each.key"),
        (BLOCK, ""),
    ],
)
def test_the_finding_follows_the_block_in_another_file(splat_ls, tmp_path, old, new):
    without_evidence = BLOCK.replace(old, new)
    splat_ls.write({"main.tf": REPOS + "locals { names = local.repos[*].name }\n", "repos.tf": without_evidence})
    editor = Editor(tmp_path)
    main = editor.open("main.tf", splat_ls.read("main.tf"))
    other = editor.open("repos.tf", without_evidence)
    assert main.codes == []
    other.replace(without_evidence, BLOCK)
    assert main.codes == ["map-splat"]
    other.replace(old, new)
    assert main.codes == []


def test_the_finding_follows_an_override(splat_ls, tmp_path):
    override = 'resource "terraform_data" "repo" { triggers_replace = 1 }\n'
    splat_ls.write({"main.tf": module_with("local.repos[*].name"), "override.tf": override})
    editor = Editor(tmp_path)
    main = editor.open("main.tf", splat_ls.read("main.tf"))
    other = editor.open("override.tf", override)
    assert main.codes == ["map-splat"]
    other.replace("triggers_replace = 1", "for_each = {}")
    assert main.codes == []


def test_the_work_is_linear_in_the_number_of_splats(splat_ls):
    def calls_for(count):
        splats = "concat(each.value.ids, local.repos[*].a, local.repos[*].b)"
        blocks = [f'module "m{n}" {{\n  for_each = local.repos\n  ids = {splats}\n}}\n' for n in range(count)]
        splat_ls.write({"main.tf": REPOS + "".join(blocks)})
        with cProfile.Profile() as profile:
            assert len(findings(splat_ls, "--select map-splat")) == 2 * count
        return pstats.Stats(profile).total_calls

    calls_for(1)  # The first check also imports the rules.
    assert calls_for(40) < 4.5 * calls_for(10)
