"""Each tfvars file in or below a module's folder is an environment, and each is checked."""

import json
import subprocess
from pathlib import Path

import pytest

from splat_ls.terraform.index.environments import MAX_ENVIRONMENTS

SUBNETS = """\
variable "subnets" { default = { a = { cidr = "10.0.1.0/24" } } }
output "cidrs" { value = var.subnets[*].cidr }
"""
SWITCH = """\
variable "on" { default = false }
variable "stage" { default = "" }
resource "terraform_data" "a" { count = var.on ? 1 : 0 }
output "id" { value = terraform_data.a[0].id }
"""
NULL_LIST = """\
variable "disks" {
  type    = list(object({ size = number }))
  default = null
}
output "sizes" { value = var.disks[*].size }
"""
ALL = "subnets = []\non = true\ndisks = []\n"
ON = "on = true\n"
OFF = "on = false\n"
STAGES = {"main.tf": SWITCH, "envs/dev.tfvars": OFF, "envs/prod.tfvars": ON, "envs/test.tfvars": OFF}


def findings(splat_ls, options=""):
    return json.loads(splat_ls(f"check --format json {options}").out)


def messages(splat_ls, options=""):
    return [finding["message"] for finding in findings(splat_ls, options)]


@pytest.mark.parametrize("module", [SUBNETS, SWITCH, NULL_LIST])
@pytest.mark.parametrize(
    ("files", "is_environment"),
    [
        ({"prod.tfvars": ALL}, True),
        ({"envs/prod.tfvars": ALL}, True),
        ({"envs/test/eu/terraform.tfvars": ALL, "envs/test/backend.tfvars": 'key = "a"'}, True),
        ({"envs/prod.tfvars.json": '{"subnets": [], "on": true, "disks": []}'}, True),
        ({"backend.tfvars": "other = {\nsubnets = 1\non = 1\ndisks = 1\n}"}, False),
        ({"envs/dev/backend.tfvars": f'{ALL}bucket = "state"'}, False),
        ({"envs/backend-prod.tfvars": f"{ALL}unused = 1"}, True),
        ({"test/fixtures/on.tfvars": ALL}, False),
        ({"other/terraform.tfvars": ALL, "other/main.tf": ""}, False),
        ({".old/prod.tfvars": ALL}, False),
        ({"tests/fixtures/on.tfvars": ALL}, False),
        ({"old/prod.tfvars": ALL, ".splat-ls.toml": 'exclude = ["old"]'}, False),
        ({"prod.tfvars": ALL, ".splat-ls.toml": "var-files = []"}, False),
    ],
)
def test_the_defaults_alone_are_only_checked_without_environments(splat_ls, module, files, is_environment):
    splat_ls.write({"main.tf": module, **files})
    ran = splat_ls("check")
    assert (ran.status, ran.err) == (0 if is_environment else 1, "")


def test_a_file_that_git_ignores_is_no_environment(splat_ls):
    splat_ls.write({"main.tf": SWITCH, "scratch/mine.tfvars": ON, ".gitignore": "scratch/\n"})
    subprocess.run(["git", "init", "-q"], check=True)
    assert splat_ls("check").status == 1
    assert splat_ls("check --no-gitignore").status == 0


def test_a_tracked_file_counts_although_a_pattern_matches_it(splat_ls):
    splat_ls.write({"main.tf": SWITCH, "prod.tfvars": ON, ".gitignore": "*.tfvars\n"})
    subprocess.run(["git", "init", "-q"], check=True)
    subprocess.run(["git", "add", "-f", "prod.tfvars"], check=True)
    assert splat_ls("check").status == 0


@pytest.mark.parametrize(
    ("files", "message"),
    [
        (STAGES, "With envs/dev.tfvars and envs/test.tfvars, this fails because `var.on` is false"),
        ({"env/dev/terraform.tfvars": OFF}, "With env/dev/terraform.tfvars, this fails because `var.on` is false"),
        (
            {"dev.tfvars": "stage = 1", "prod.tfvars": ON + "stage = 2"},
            "With dev.tfvars, this fails because `var.on` is false",
        ),
        ({"dev.tfvars": "stage = 1", "prod.tfvars": "stage = 2"}, "Fails when `var.on` is false"),
        (
            {"terraform.tfvars": OFF, "dev.tfvars": "stage = 1", "prod.tfvars": "stage = 2"},
            "With terraform.tfvars, this fails because `var.on` is false",
        ),
        (
            {f"{name}.tfvars": OFF for name in "abcde"},
            "With a.tfvars, b.tfvars and 3 more, this fails because `var.on` is false",
        ),
    ],
)
def test_a_finding_appears_once_and_names_the_files_that_fail(splat_ls, files, message):
    splat_ls.write({"main.tf": SWITCH, **files})
    assert messages(splat_ls) == [message]


def test_a_mistake_for_any_caller_names_no_file(splat_ls):
    module = SWITCH.replace("[0].id", ".id") + 'output "ids" { value = terraform_data.a.*.id }\n'
    splat_ls.write({**STAGES, "main.tf": module})
    assert messages(splat_ls) == ["`terraform_data.a` uses `count`, so it needs an index", "Legacy splat syntax"]


def test_a_call_fails_in_one_environment(splat_ls):
    caller = 'variable "on" {}\nmodule "m" {\n  source = "./m"\n  on = var.on\n}\n'
    splat_ls.write({**STAGES, "main.tf": caller, "m/main.tf": SWITCH, "m/example.tfvars": ON, "envs/dev.tfvars": ON})
    assert messages(splat_ls) == [
        "With envs/test.tfvars, this makes the module's `output.id` fail: `terraform_data.a` is empty"
    ]


def test_equal_instances_of_a_call_keep_the_values_of_their_environment(splat_ls):
    caller = 'variable "names" {}\nmodule "m" {\n  source = "./m"\n  for_each = var.names\n  name = each.value\n}\n'
    called = 'variable "name" {}\noutput "name" { value = upper(var.name) }\n'
    environments = {"dev.tfvars": 'names = { web = "a" }', "prod.tfvars": "names = { web = null }"}
    splat_ls.write({"main.tf": caller, "m/main.tf": called, **environments})
    (message,) = messages(splat_ls)
    assert message.startswith("With prod.tfvars, ")


def test_an_example_of_a_called_module_hides_nothing(splat_ls):
    splat_ls.write({"main.tf": 'module "m" { source = "./m" }\n', "m/main.tf": SWITCH, "m/example.tfvars": ON})
    assert messages(splat_ls) == ["Without `on`, the module's `output.id` fails: `terraform_data.a` is empty"]


def test_an_example_of_a_called_module_brings_nothing_back(splat_ls):
    ignored = SWITCH.replace("[0].id }", "[0].id } # splat-ls: ignore[fails-by-default]")
    splat_ls.write({"main.tf": 'module "m" { source = "./m" }\n', "m/main.tf": ignored, "m/example.tfvars": ON})
    assert messages(splat_ls) == []


def test_files_that_fail_for_another_reason_are_named_too(splat_ls):
    module = SWITCH.replace("var.on ?", 'var.on && var.stage != "" ?')
    splat_ls.write({"main.tf": module, "dev.tfvars": f"{OFF}stage = 1", "qa.tfvars": ON})
    assert messages(splat_ls) == [
        "With dev.tfvars, this fails because `var.on` is false (it also fails with qa.tfvars)"
    ]


def test_files_that_fail_at_another_use_are_named_too(splat_ls):
    module = SWITCH.replace("= terraform_data.a[0].id", '= var.stage == 1 ? terraform_data.a[0].id : ""')
    module += 'output "other" { value = var.stage == 2 ? terraform_data.a[0].id : "" }\n'
    splat_ls.write({"main.tf": module, "dev.tfvars": f"{OFF}stage = 1", "qa.tfvars": f"{OFF}stage = 2"})
    (message,) = messages(splat_ls)
    assert message.startswith("With dev.tfvars,")
    assert message.endswith("(another use fails with qa.tfvars)")


def test_a_child_module_that_fails_for_two_arguments_has_one_failing_line(splat_ls):
    child = SWITCH.replace("var.on ?", "var.on && var.stage == 1 ?")
    main = 'variable "on" {}\nvariable "stage" {}\n'
    main += 'module "m" {\n  source = "./m"\n  on = var.on\n  stage = var.stage\n}\n'
    splat_ls.write(
        {"main.tf": main, "m/main.tf": child, "dev.tfvars": f"{OFF}stage = 1", "qa.tfvars": f"{ON}stage = 2"}
    )
    (message,) = messages(splat_ls, "main.tf")
    assert message.endswith("(it also fails with qa.tfvars)")


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("dev.tfvars", f"stage = 1\n{ON}x"),
        ("dev.tfvars", f"  stage = 1\n  {ON}x"),
        ("dev.tfvars.json", '{"stage": 1, "on": true'),
    ],
)
def test_a_half_typed_file_is_no_layer_of_its_like(splat_ls, name, text):
    splat_ls.write({"main.tf": SWITCH, name: text, "prod.tfvars": "stage = 2"})
    assert messages(splat_ls, "--ignore syntax-error") == ["With prod.tfvars, this fails because `var.on` is false"]


@pytest.mark.parametrize("tags", ["{ stage = 1 }", "{\n  stage = 1\n}"])
def test_a_half_typed_layer_stays_one_despite_the_keys_in_its_values(splat_ls, tags):
    splat_ls.write({"main.tf": SWITCH, "common.tfvars": f"{ON}tags = {tags}\nx", "dev.tfvars": "stage = 2"})
    assert messages(splat_ls, "--ignore syntax-error") == []


HOST = """\
variable "stage" {}
variable "%(name)s" {
  default = null
  %(options)s
}
output "url" { value = "https://${var.%(name)s}" }
"""


@pytest.mark.parametrize(
    ("name", "options", "dev", "expected"),
    [
        ("host", "", 'host = "a"', ["With prod.tfvars, this fails because `var.host` is null"]),
        ("host", "", "", []),
        ("host", "", "broken = [", []),
        ("host", "sensitive = true", 'host = "a"', []),
        ("api_token", "", 'api_token = "a"', []),
    ],
)
def test_an_empty_default_counts_if_another_environment_replaces_it(splat_ls, name, options, dev, expected):
    module = HOST % {"name": name, "options": options}
    splat_ls.write({"main.tf": module, "dev.tfvars": f"stage = 1\n{dev}\n", "prod.tfvars": "stage = 2\n"})
    assert messages(splat_ls, "--ignore syntax-error") == expected


def test_a_note_points_at_the_value_in_each_file(splat_ls):
    splat_ls.write({**STAGES, "envs/test.tfvars": f'stage = "test"\n{OFF}'})
    notes = [line.strip() for line in splat_ls("check").out.splitlines() if "note" in line]
    assert notes == [
        "= note: `var.on` is declared at main.tf:1:1",
        "= note: `var.on` is set at envs/dev.tfvars:1:1",
        "= note: `var.on` is set at envs/test.tfvars:2:1",
    ]


def test_the_summary_counts_the_environments_that_were_checked(splat_ls):
    splat_ls.write({"main.tf": SWITCH, "dev.tfvars": ON, "prod.tfvars": ON, "broken.tfvars": "on = [", "x.tfvars": ""})
    splat_ls.write({".splat-ls.toml": 'rules.syntax-error = "off"'})
    assert splat_ls("check").out == "No findings in 1 file and 2 environments. 1 file couldn't be read in full.\n"
    splat_ls.write({"dev.tfvars": OFF})
    assert splat_ls("check").out.splitlines()[-1].startswith("Checked 2 environments. 1 finding in 1 file.")


@pytest.mark.parametrize("values", [OFF, "on = ["])
def test_a_folder_of_environments_stands_for_its_files(splat_ls, values):
    splat_ls.write({"main.tf": SWITCH, "envs/dev.tfvars": values})
    assert splat_ls("check envs") == splat_ls("check envs/dev.tfvars")
    assert splat_ls("check envs").status == 1


@pytest.mark.parametrize(
    ("options", "files", "sentence"),
    [
        ("", {}, "1 tfvars file belongs to no module: check it with `--var-file`."),
        ("", {"b.tfvars": "on = ["}, "2 tfvars files belong to no module: check them with `--var-file`."),
        ("app", {}, ""),
        ("--exclude envs", {"app/tests/b.tfvars": ON}, ""),
        ("--var-file envs/a.tfvars", {}, ""),
        ("", {".splat-ls.toml": 'var-files = ["../envs/a.tfvars"]'}, ""),
    ],
)
def test_the_summary_counts_tfvars_without_a_module(splat_ls, options, files, sentence):
    splat_ls.write({"app/main.tf": 'variable "on" {}', "envs/a.tfvars": ON, **files})
    ran = splat_ls(f"check {options}")
    assert (ran.status, ran.out.strip()) == (0, f"No findings in 1 file. {sentence}".strip())


def test_tfvars_are_found_in_a_repository_unless_git_ignores_them(splat_ls):
    splat_ls.write({"app/main.tf": SWITCH, "app/envs/dev.tfvars": OFF})
    splat_ls.write({"a.tfvars": ON, "b.tfvars.json": "{}", "mine.tfvars": ON, ".gitignore": "mine.tfvars"})
    subprocess.run(["git", "init", "-q"], check=True)
    assert splat_ls("check app/envs").status == 1
    assert "2 tfvars files belong to no module" in splat_ls("check").out


def test_tfvars_beside_shared_declarations_have_no_module(splat_ls):
    splat_ls.write({"app/main.tf": "", "envs/variables.tf": 'variable "on" {}', "envs/a.tfvars": ON})
    (splat_ls.folder / "app/variables.tf").symlink_to(Path("../envs/variables.tf"))
    assert "1 tfvars file belongs to no module" in splat_ls("check").out
    assert "no module" not in splat_ls("check --var-file envs/a.tfvars").out
    (splat_ls.folder / "app/a.tfvars").symlink_to(Path("../envs/a.tfvars"))
    assert "no module" not in splat_ls("check").out


def test_a_link_gives_tfvars_a_module(splat_ls):
    splat_ls.write({"app/main.tf": 'variable "on" {}', "envs/a.tfvars": ON})
    assert "--var-file" in splat_ls("check envs").err
    (splat_ls.folder / "app/terraform.tfvars").symlink_to(Path("../envs/a.tfvars"))
    assert splat_ls("check envs").out == splat_ls("check").out == "No findings in 1 file.\n"


def test_a_named_environment_stands_for_its_module(splat_ls):
    splat_ls.write({**STAGES, "legacy.tf": 'output "ids" { value = terraform_data.a.*.id }', "tests/a.tfvars": OFF})
    assert findings(splat_ls, "envs/prod.tfvars") == findings(splat_ls) != []
    assert "tests/a.tfvars: Skipped, because no module reads it" in splat_ls("check tests/a.tfvars").err
    splat_ls("fix envs/prod.tfvars")
    assert ".*." in splat_ls.read("legacy.tf")


@pytest.mark.parametrize(
    ("text", "reason"),
    [("on = {\n  a = { b = 1\n}\n", "A `{` in this value isn't closed"), ("on = [1 2]", "Can't parse")],
)
def test_an_environment_that_does_not_parse_is_named_with_the_reason(splat_ls, text, reason):
    splat_ls.write({"main.tf": SWITCH, "envs/prod.tfvars": text})
    assert splat_ls("check envs/prod.tfvars").out.startswith(f"envs/prod.tfvars:1:1: error[syntax-error]: {reason}")


def test_a_named_file_that_no_module_reads_has_to_parse_unless_it_is_excluded(splat_ls):
    splat_ls.write({"app/main.tf": SWITCH, "envs/prod.tfvars": "on = ["})
    assert splat_ls("check envs/prod.tfvars").status == 2
    assert splat_ls("check envs/prod.tfvars --exclude envs").status == 0


def test_a_listed_file_with_any_name_has_to_parse(splat_ls):
    splat_ls.write({"main.tf": SWITCH, "on.json": "{", "data.json": "{", ".splat-ls.toml": 'var-files = ["on.json"]'})
    assert splat_ls("check --modules on.json").status == 1
    assert splat_ls("check --modules data.json").status == 0


@pytest.mark.parametrize("name", ["envs/dev.tfvars", "terraform.tfvars"])
def test_the_module_of_a_named_file_can_be_outside_the_current_folder(splat_ls, monkeypatch, name):
    splat_ls.write({"app/main.tf": SWITCH, f"app/{name}": OFF, "elsewhere/notes.txt": ""})
    monkeypatch.chdir("elsewhere")
    assert splat_ls(f"check ../app/{name}").status == 1


def test_var_file_is_not_suggested_for_a_called_module(splat_ls):
    splat_ls.write({"app/main.tf": SWITCH})
    assert "--var-file" in splat_ls("check").out
    splat_ls.write({"main.tf": 'module "app" {\n  source = "./app"\n  on = true\n}\n'})
    assert "--var-file" not in splat_ls("check").out


def test_layers_are_not_checked_alone(splat_ls):
    module = SWITCH + NULL_LIST + 'output "second" { value = var.disks[1] }\n'
    disks = "disks = [{ size = 1 }%s]\n"
    splat_ls.write({"main.tf": module, "common.tfvars": ON, "dev.tfvars": disks % "", "prod.tfvars": disks % ", null"})
    assert [message.partition(",")[0] for message in messages(splat_ls)] == ["With prod.tfvars", "With dev.tfvars"]


def test_a_null_list_in_a_block_that_is_off(splat_ls):
    block = 'resource "terraform_data" "b" {\n  count = var.on ? 1 : 0\n  input = var.disks[*].size\n}\n'
    module = 'variable "on" {}\n' + NULL_LIST.rpartition("output")[0] + block
    splat_ls.write({"main.tf": module, "dev.tfvars": OFF, "prod.tfvars": ON + "disks = []"})
    assert messages(splat_ls) == []
    splat_ls.write({"dev.tfvars": ON})
    assert messages(splat_ls) == ["With dev.tfvars, this fails because `var.disks` is null"]


def test_a_var_file_replaces_the_environments(splat_ls):
    splat_ls.write(STAGES)
    assert splat_ls("check --var-file envs/prod.tfvars").status == 0
    assert messages(splat_ls, "--var-file envs/dev.tfvars") == [
        "With envs/dev.tfvars, this fails because `var.on` is false"
    ]


def test_a_file_that_cannot_be_read_may_set_any_variable(splat_ls):
    splat_ls.write({"main.tf": SWITCH, "envs/common.tfvars": "on: true", "envs/dev.tfvars": "stage = 1"})
    assert [finding["code"] for finding in findings(splat_ls)] == ["syntax-error"]
    splat_ls.write({"envs/dev.tfvars": OFF})
    assert [finding["code"] for finding in findings(splat_ls)] == ["fails-by-default", "syntax-error"]


def test_environments_beyond_the_limit_are_named(splat_ls):
    files = {f"{number:03}.tfvars": ON for number in range(MAX_ENVIRONMENTS)}
    splat_ls.write({"main.tf": SWITCH, **files, "y.tfvars": OFF, "z.tfvars": OFF})
    ran = splat_ls("check")
    assert ran.status == 0
    assert "y.tfvars: Only the 50 environments before this one are checked" in ran.err


@pytest.mark.parametrize("changed", ["envs/dev.tfvars", "envs/backend.tfvars"])
def test_the_hook_checks_the_module_of_a_changed_file(splat_ls, changed):
    splat_ls.write({**STAGES, "envs/backend.tfvars": "other = 1"})
    assert "fails-by-default" in splat_ls(f"check --modules {changed}").out


def test_a_shape_that_only_some_have_gets_no_advice(splat_ls):
    as_map = 'subnets = { SECRET = { cidr = "SECRET" } }\n'
    splat_ls.write({"main.tf": SUBNETS.replace("[*]", ".*"), "dev.tfvars": as_map, "prod.tfvars": as_map})
    (finding,) = findings(splat_ls)
    assert finding["fix"]["message"] == "Use `values(var.subnets)[*].cidr`"
    splat_ls.write({"dev.tfvars": 'subnets = [{ cidr = "a" }]'})
    (finding,) = findings(splat_ls)
    assert (finding["code"], finding["fix"]) == ("map-splat", None)
    assert "SECRET" not in json.dumps(finding)


@pytest.mark.parametrize(("zones_in_prod", "has_fix"), [('["a"]', True), ("[]", False)])
def test_a_fix_of_a_mistake_for_any_caller_has_to_work_in_every_environment(splat_ls, zones_in_prod, has_fix):
    module = """variable "zones" { type = set(string) }
    resource "terraform_data" "a" { for_each = var.zones }
    output "first" { value = element(terraform_data.a[*].id, 0) }
    """
    splat_ls.write({"main.tf": module, "dev.tfvars": 'zones = ["a"]', "prod.tfvars": f"zones = {zones_in_prod}"})
    (finding,) = findings(splat_ls)
    assert (finding["code"], finding["fix"] is not None) == ("map-splat", has_fix)


def test_a_fix_for_one_environment_must_not_break_another(splat_ls):
    module = 'variable "groups" {}\noutput "all" { value = join(",", ["${var.groups}"]) }\n'
    splat_ls.write({"main.tf": module, "dev.tfvars": 'groups = ["a"]', "prod.tfvars": 'groups = ["b"]'})
    assert findings(splat_ls)[0]["fix"]
    splat_ls.write({"prod.tfvars": 'groups = "b"'})
    (finding,) = findings(splat_ls)
    assert (finding["message"], finding["fix"]) == ("With dev.tfvars, the brackets create a list of lists", None)


def test_a_fix_that_works_in_the_other_environments_is_applied(splat_ls):
    splat_ls.write(STAGES)
    splat_ls("fix --unsafe")
    assert "one(terraform_data.a[*].id)" in splat_ls.read("main.tf")


@pytest.mark.parametrize(
    ("files", "options", "has_hint"),
    [
        ({"main.tf": SUBNETS + SWITCH}, "", True),
        ({"main.tf": NULL_LIST}, "", True),
        ({"main.tf": SWITCH, "prod.tfvars": "stage = 1"}, "", False),
        ({"main.tf": SWITCH, "prod.tfvars": "on = false"}, "--var-file prod.tfvars", False),
        ({"main.tf": SWITCH, "terraform.tfvars": "on = false"}, "", False),
        ({"main.tf": SWITCH.replace("[0].id", ".id")}, "", False),
    ],
)
def test_the_summary_says_once_that_a_var_file_may_help(splat_ls, files, options, has_hint):
    splat_ls.write(files)
    ran = splat_ls(f"check {options}")
    assert ran.status == 1
    assert ran.out.count("`--var-file`") == ran.out.splitlines()[-1].count("`--var-file`") == int(has_hint)


def test_explain_names_the_file_with_which_there_is_no_value(splat_ls):
    ignored = SWITCH.replace("false", "true").replace("[0].id }", "[0].id } # splat-ls: ignore")
    splat_ls.write({**STAGES, "main.tf": ignored})
    printed = splat_ls("explain terraform_data.a[0].id").out
    assert "From:     envs/dev.tfvars\n" in printed


def test_a_legacy_index_is_reported_although_its_underline_differs_by_environment(splat_ls):
    module = 'variable "hosts" {}\nlocals { ip = var.hosts.*.nics[0].ip }\n'
    failing = 'hosts = [{ nics = [{ ip = "a" }] }]'
    working = 'hosts = [{ nics = { ip = "a" } }]'
    splat_ls.write({"main.tf": module, "dev.tfvars": failing, "prod.tfvars": working})
    (message,) = messages(splat_ls)
    assert message.startswith("With dev.tfvars, `[0]` applies to the whole list")


def test_a_comment_hides_a_call_although_an_environment_blames_a_legacy_index_there(splat_ls):
    comment = "# splat-ls: ignore[type-mismatch]"
    child = f"""\
variable "hosts" {{ default = [{{ nics = {{ ip = ["a"] }} }}] }}
output "ip" {{ value = upper(var.hosts.*.nics[0].ip) }} {comment}
"""
    splat_ls.write(
        {
            "main.tf": 'module "child" {\n  source = "./child"\n  hosts = [{ nics = { ip = ["b"] } }]\n}\n',
            "child/main.tf": child,
            "child/dev.tfvars": 'hosts = [{ nics = [{ ip = "a" }] }]',
        }
    )
    assert findings(splat_ls, "main.tf") == []
    splat_ls.write({"child/main.tf": child.replace(comment, "")})
    assert [finding["code"] for finding in findings(splat_ls, "main.tf")] == ["type-mismatch"]
