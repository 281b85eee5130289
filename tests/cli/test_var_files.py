"""`--var-file` and the setting `var-files`."""

import subprocess
import sys

import pytest

SWITCH = """\
variable "on" { default = false }
resource "terraform_data" "a" { count = var.on ? 1 : 0 }
output "id" { value = terraform_data.a[0].id }
"""
FILES = {"main.tf": SWITCH, "env/on.tfvars": "on = true", "env/off.json": '{"on": false}'}


@pytest.mark.parametrize("command", ["check", "fix"])
@pytest.mark.parametrize(
    ("setting", "options", "fails"),
    [
        ([], "--var-file env/off.json", True),
        ([], "--var-file env/on.tfvars", False),
        ([], "--var-file env/on.tfvars --var-file env/off.json", True),
        (["env/on.tfvars"], "", False),
        (["env/off.json"], "--var-file env/on.tfvars", False),
    ],
)
def test_later_files_win(splat_ls, command, setting, options, fails):
    splat_ls.write({**FILES, ".splat-ls.toml": f"var-files = {setting}"})
    ran = splat_ls(f"{command} {options}")
    assert ("fails-by-default" in ran.out) == fails
    assert ran.err == ""


@pytest.mark.parametrize(
    ("settings_file", "arguments", "warns"),
    [
        (".splat-ls.toml", "", True),
        ("ci/lint.toml", "--config ci/lint.toml", True),
        (".splat-ls.toml", "net", False),
        (".splat-ls.toml", "main.tf", False),
        ("ci/lint.toml", "--config ci/lint.toml net", False),
    ],
)
def test_a_name_that_no_module_has_is_one_warning(splat_ls, settings_file, arguments, warns):
    splat_ls.write({**FILES, "net/main.tf": "", settings_file: "var-files = ['env/on.tfvars', 'prd.tfvars']"})
    ran = splat_ls(f"check {arguments}")
    warning = f"warning: {settings_file}: `var-files` lists `prd.tfvars`, but no checked module has that file\n"
    assert (ran.status, ran.err) == (0, warning if warns else "")


@pytest.mark.parametrize("command", ["check", "fix", "explain var.on"])
def test_a_file_that_sets_nothing(splat_ls, command):
    splat_ls.write({**FILES, "a.tfvars": "onn = true"})
    assert splat_ls(f"{command} --var-file a.tfvars").err == "warning: a.tfvars: This file sets no declared variable\n"


def test_the_hook_checks_the_modules_that_list_a_file(splat_ls):
    splat_ls.write({"a/main.tf": SWITCH, "a/.splat-ls.toml": "var-files = ['../env/off.json']", **FILES})
    ran = splat_ls("check --modules env/off.json --format concise")
    finding, _ = ran.out.splitlines()
    assert (finding[:10], ran.err) == ("a/main.tf:", "")


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no /dev/stdin")
@pytest.mark.parametrize("text", ["on = true", '{"on": true}'])
def test_a_pipe_reaches_every_process(splat_ls, text):
    splat_ls.write({f"m{number}/main.tf": SWITCH for number in range(100)})
    command = [sys.executable, "-m", "splat_ls", "check", "--jobs", "2", "--var-file", "/dev/stdin"]
    ran = subprocess.run(command, input=text, capture_output=True, text=True, check=False)
    assert (ran.stdout, ran.stderr) == ("No findings in 100 files.\n", "")


@pytest.mark.parametrize(
    "value", ["{ a = null }", "{ for k, v in [1] : k => v }", '"%{ for a in [1] }${a}%{ endfor }"', '"$${a}"']
)
def test_names_that_are_not_references(splat_ls, value):
    splat_ls.write({"main.tf": 'variable "v" {}', "a.tfvars": f"v = {value}"})
    ran = splat_ls("check a.tfvars")
    assert (ran.status, ran.err) == (0, "")


def test_the_name_of_a_file_stays_on_its_line(splat_ls):
    assert "\n::error" not in splat_ls("check --var-file 'a\n::error::b'").err


def test_explain(splat_ls):
    splat_ls.write(FILES)
    splat_ls.write({"off": "on = false"})
    assert splat_ls("explain var.on").out.endswith("Value:    true\nFrom:     env/on.tfvars\n")
    assert splat_ls("explain var.on --var-file off").out.endswith("Value:    false\nFrom:     off\n")


def test_a_called_module_only_gets_the_values_if_it_is_named(splat_ls):
    on = SWITCH.replace("false", "true")
    splat_ls.write({"prod/main.tf": on + 'module "net" { source = "../net" }', "net/main.tf": on, "off": "on = false"})
    finding, _ = splat_ls("check --var-file off --format concise").out.splitlines()
    assert finding.startswith("prod/main.tf:3:")
    assert splat_ls("check net prod --var-file off").out.startswith("net/main.tf:3:")


def test_a_call_only_withholds_the_values_if_its_file_is_not_excluded(splat_ls):
    splat_ls.write({"prod/main.tf": "", "prod/old.tf": 'module "net" { source = "../net" }'})
    splat_ls.write({"net/main.tf": SWITCH.replace("false", "true"), "off": "on = false"})
    assert splat_ls("check --var-file off").status == 0
    splat_ls.write({".splat-ls.toml": 'exclude = ["old.tf"]'})
    assert splat_ls("check --var-file off").out.startswith("net/main.tf:3:")
    assert splat_ls("check --var-file off --exclude unrelated").status == 0


@pytest.mark.parametrize("command", ["check", "fix", "explain var.on"])
@pytest.mark.parametrize(
    ("name", "cause"),
    [("missing", ": No such file"), ("bad", ":1: Can't parse"), ("main.tf", ": This is a configuration")],
)
def test_an_invalid_file_is_an_error(splat_ls, command, name, cause):
    splat_ls.write({**FILES, "bad": "a = my secret"})
    ran = splat_ls(f"{command} --var-file {name}")
    assert (ran.status, ran.out) == (2, "")
    assert f"{name}{cause}" in ran.err
    assert "secret" not in ran.err


@pytest.mark.parametrize(
    ("name", "text", "error"),
    [
        ("a.tfvars", "a = 1\non: true\nb = 2", "2: Expected `name = value`"),
        ("a.tfvars", '# A comment\r\n"on" = true', "2: Expected `name = value`"),
        ("a.tfvars", "a = 1\ntags {\n  b = 2\n}", "2: Expected `name = value`"),
        ("a.tfvars", "a = 1\n}\non = true", "2: Expected `name = value`"),
        ("a.tfvars", "on = true,\na = 1", "1: Can't parse this value"),
        ("a.tfvars", "a = [\n  1\n  2\n]", "3: Can't parse this value"),
        ("a.tfvars", "a = [\n", "1: Can't parse this value"),
        ("a.tfvars", "on = true\non = false", "2: This variable is already set"),
        ("a.tfvars", "on = yes", "1: References aren't allowed"),
        ("a.tfvars", "domain = example.com", "1: References aren't allowed"),
        ("a.tfvars", 'zones = [\n"a",\nb]', "3: References aren't allowed"),
        ("a.tfvars", 'tags = { a = "${var.x}-a" }', "1: References aren't allowed"),
        ("a.tfvars", "tags = { (a) = 1 }", "1: References aren't allowed"),
        ("a.tfvars", "zones = [for a in [1] : b]", "1: References aren't allowed"),
        ("a.tfvars", "zones = [for a in a : a]", "1: References aren't allowed"),
        ("a.tfvars", 'zones = [upper("a")]', "1: Function calls aren't allowed"),
        ("a.json", '{\n"on": yes}', "2: Invalid JSON"),
        ("a.json", "[]", "1: Expected a JSON object"),
    ],
)
def test_an_error_names_its_line_and_cause(splat_ls, name, text, error):
    splat_ls.write({**FILES, name: text})
    ran = splat_ls(f"check --var-file {name}")
    assert ran.status == 2
    assert f"{name}:{error}" in ran.err


def test_unusual_but_valid_values(splat_ls):
    splat_ls.write({**FILES, "a.tfvars": "for = null\na = [for n in [1] : n]\n/* b */ on = true # c"})
    assert splat_ls("check --var-file a.tfvars").status == 0


def test_explain_warns_of_invalid_settings(splat_ls):
    splat_ls.write({**FILES, ".splat-ls.toml": "var_files = ['env/on.tfvars']"})
    ran = splat_ls("explain var.on")
    assert ran.status == 0
    assert ran.err.endswith(".splat-ls.toml:1: Unknown setting `var_files`. Did you mean `var-files`?\n")


def test_a_stray_tfvars_file_does_not_lead_out_of_the_repository(splat_ls, monkeypatch):
    splat_ls.write({"outside.tf": 'variable "a" {}\nlocals { b = var.a.*.id }\n'})
    splat_ls.write({"inner/.git/HEAD": "", "inner/app/main.tf": "", "inner/stray.tfvars": "a = []\n"})
    assert splat_ls("check inner").status == 0
    splat_ls.write({".git/HEAD": ""})
    assert "outside.tf" in splat_ls("check inner").out, "from the module's folder, `inner` may be a submodule"
    monkeypatch.chdir("inner")
    ran = splat_ls("check")
    assert ran.status == 0
    assert "1 tfvars file belongs to no module" in ran.out


@pytest.mark.parametrize(("outer_repository", "status"), [({".git/HEAD": ""}, 1), ({}, 0)])
def test_a_named_file_in_a_submodule_leads_to_the_outer_repository(splat_ls, monkeypatch, outer_repository, status):
    splat_ls.write({"main.tf": 'variable "zones" { type = list(string) }', **outer_repository})
    splat_ls.write({"envs/.git": "gitdir: ../.git/modules/envs", "envs/prod.tfvars": 'zones = "a"'})
    monkeypatch.chdir("envs")
    ran = splat_ls("check prod.tfvars")
    assert ran.status == status
    assert ("type-mismatch" in ran.out) is bool(outer_repository)
