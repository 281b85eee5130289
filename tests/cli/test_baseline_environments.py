"""A baseline entry accepts the code that failed, in the environments that failed."""

import json
import os
import sys
from pathlib import Path

import pytest

from tests.support.baselines import UPDATE, entries, make_old, new_messages
from tests.support.terraform import plan_errors, write

VARIABLES = """variable "zones" { default = ["a", "b"] }
variable "app" {
  type    = object({ db = optional(string), db-replica = optional(string), region = optional(string) })
  default = { db = "d", db-replica = "e", region = "r" }
}
"""
SECOND_ZONE = 'output "second" { value = var.zones[1] }\n'
TWO_ZONES = 'zones = ["a", "b"]\n'
ONE_ZONE = 'zones = ["a"]\n'
FAILS_IN_DEV = {"variables.tf": VARIABLES, "main.tf": SECOND_ZONE, "dev.tfvars": ONE_ZONE, "prod.tfvars": TWO_ZONES}
NEW_IN_PROD = "(not in the baseline for prod.tfvars)"


@pytest.fixture
def accepted(splat_ls):
    splat_ls.write(FAILS_IN_DEV)
    splat_ls(UPDATE)
    assert new_messages(splat_ls) == []
    return splat_ls


def app_without(*names):
    values = "".join(f'  {name} = "x"\n' for name in ("db", "db-replica", "region") if name not in names)
    return f"app = {{\n{values}}}\n"


@pytest.mark.engine
@pytest.mark.parametrize(("values", "fails"), [(ONE_ZONE, True), (TWO_ZONES, False)])
def test_the_engine_only_refuses_one_zone(tmp_path, values, fails):
    write(tmp_path, {"main.tf": VARIABLES + SECOND_ZONE, "terraform.tfvars": values})
    assert bool(plan_errors(tmp_path)) == fails


def test_what_an_entry_stores(accepted):
    assert json.loads(accepted.read("old.json")) == {
        "version": 1,
        "findings": [
            {
                "path": "main.tf",
                "code": "type-mismatch",
                "text": SECOND_ZONE.strip(),
                "count": 1,
                "expression": "var.zones[1]",
                "environments": ["dev.tfvars"],
            }
        ],
    }


@pytest.mark.parametrize("in_dev", [ONE_ZONE, TWO_ZONES])
def test_a_failure_in_another_environment_is_new(accepted, in_dev):
    accepted.write({"dev.tfvars": in_dev, "prod.tfvars": ONE_ZONE})
    (message,) = new_messages(accepted)
    assert message.endswith(NEW_IN_PROD)


def test_the_message_names_the_new_environment_among_many(splat_ls):
    splat_ls.write(FAILS_IN_DEV | {f"dev{number}.tfvars": ONE_ZONE for number in range(4)})
    splat_ls(UPDATE)
    splat_ls.write({"prod.tfvars": ONE_ZONE})
    (message,) = new_messages(splat_ls)
    assert message.startswith("With dev.tfvars, dev0.tfvars and 4 more, ")
    assert message.endswith(NEW_IN_PROD)


def test_a_failure_that_spreads_to_every_environment_is_new(accepted):
    accepted.write({"terraform.tfvars": ONE_ZONE, "dev.tfvars": app_without(), "prod.tfvars": app_without()})
    (message,) = new_messages(accepted)
    assert message.endswith(NEW_IN_PROD)


def test_a_repair_in_one_environment_brings_nothing_back(splat_ls):
    splat_ls.write({**FAILS_IN_DEV, "qa.tfvars": ONE_ZONE})
    splat_ls(UPDATE)
    splat_ls.write({"qa.tfvars": TWO_ZONES})
    assert new_messages(splat_ls) == []
    splat_ls(UPDATE)
    assert [entry["environments"] for entry in entries(splat_ls)] == [["dev.tfvars"]]


def test_a_failure_for_a_shared_reason_is_accepted_in_a_new_environment(splat_ls):
    splat_ls.write({**FAILS_IN_DEV, "terraform.tfvars": ONE_ZONE})
    splat_ls.write({"dev.tfvars": app_without(), "prod.tfvars": app_without()})
    splat_ls(UPDATE)
    splat_ls.write({"qa.tfvars": app_without()})
    assert splat_ls("check").status == 1
    assert new_messages(splat_ls) == []


def test_an_old_entry_accepts_every_environment_until_the_update(accepted):
    make_old(accepted)
    accepted.write({"qa.tfvars": ONE_ZONE})
    assert new_messages(accepted) == []
    accepted(UPDATE)
    assert [entry["environments"] for entry in entries(accepted)] == [["dev.tfvars", "qa.tfvars"]]


@pytest.mark.parametrize("path", ["main.tf", "other.tf"])
def test_a_new_use_is_only_accepted_in_the_environments_of_its_cause(splat_ls, path):
    files = {"main.tf": 'output "old" { value = "db-${var.app.db}" }\n', "other.tf": ""}
    splat_ls.write({**files, "variables.tf": VARIABLES})
    splat_ls.write({"dev.tfvars": app_without("db"), "prod.tfvars": app_without()})
    splat_ls(UPDATE)
    splat_ls.write({path: files[path] + 'output "new" { value = upper(var.app.db) }\n'})
    assert new_messages(splat_ls, path) == []
    splat_ls.write({"prod.tfvars": app_without("db")})
    (message,) = new_messages(splat_ls, path)
    assert message.endswith(NEW_IN_PROD)


BY_STAGE = {
    "variables.tf": VARIABLES + 'variable "stage" {}\n',
    "dev.tfvars": app_without("db") + 'stage = "dev"\n',
    "prod.tfvars": app_without("db") + 'stage = "prod"\n',
}
IN_DEV = 'output "dev" { value = var.stage == "dev" ? upper(var.app.db) : "" }\n'
IN_PROD = IN_DEV.replace("dev", "prod")


def test_the_finding_is_shown_at_the_use_that_fails_in_the_new_environment(splat_ls):
    splat_ls.write({**BY_STAGE, "main.tf": IN_DEV})
    splat_ls(UPDATE)
    splat_ls.write({"main.tf": IN_DEV + IN_PROD})
    printed = splat_ls("check --baseline old.json").out
    assert printed.startswith(
        f"main.tf:2:53: warning[fails-by-default]: With prod.tfvars, `var.app.db` is null {NEW_IN_PROD}\n"
    )
    assert "`var.app` is set at prod.tfvars:1:1" in printed


def test_a_finding_that_moves_to_another_use_keeps_its_severity(splat_ls):
    variables = 'variable "stage" {}\nvariable "app" { type = object({ zones = optional(list(string)) }) }\n'
    error_in_dev = 'output "dev" { value = var.stage == "dev" ? var.app.zones[*] : [] }\n'
    warning_in_prod = 'output "prod" { value = var.stage == "prod" ? length(var.app.zones) : 0 }\n'
    splat_ls.write({f"{stage}.tfvars": f'stage = "{stage}"\napp = {{}}\n' for stage in ("dev", "prod")})
    splat_ls.write({"variables.tf": variables, "main.tf": error_in_dev})
    splat_ls.write({".splat-ls.toml": 'rules.nullable-list-splat = "error"\n'})
    splat_ls(UPDATE)
    splat_ls.write({"main.tf": error_in_dev + warning_in_prod})
    ran = splat_ls("check --baseline old.json --fail-level error")
    assert ran.out.startswith("main.tf:2:54: error[fails-by-default]: With prod.tfvars, ")
    assert ran.status == 1


def test_one_entry_without_environments_accepts_them_all(splat_ls):
    splat_ls.write({**BY_STAGE, "main.tf": IN_DEV + IN_DEV.replace('"dev" {', '"copy" {')})
    splat_ls(UPDATE)
    first, second = entries(splat_ls)
    del second["environments"]
    splat_ls.write({"old.json": json.dumps({"version": 1, "findings": [first, second]})})
    splat_ls.write({"qa.tfvars": BY_STAGE["dev.tfvars"]})
    assert new_messages(splat_ls) == []


def test_a_cause_is_accepted_in_the_environments_of_its_uses_in_all_files(splat_ls):
    splat_ls.write({**BY_STAGE, "dev.tf": IN_DEV, "prod.tf": IN_PROD})
    splat_ls(UPDATE)
    splat_ls.write({"dev.tf": IN_DEV + IN_PROD.replace('"prod" {', '"copy" {')})
    assert "another use fails with prod.tfvars" in splat_ls("check dev.tf").out
    assert new_messages(splat_ls) == []


@pytest.mark.parametrize("other", ["region", "db-replica"])
@pytest.mark.parametrize("is_repaired", [False, True])
def test_another_null_on_the_line_is_new_in_the_same_environment(splat_ls, other, is_repaired):
    line = f'output "url" {{ value = "${{var.app.{other}}}/${{var.app.db}}" }}\n'
    splat_ls.write({"variables.tf": VARIABLES, "main.tf": line, "dev.tfvars": app_without("db")})
    splat_ls(UPDATE)
    splat_ls.write({"dev.tfvars": app_without(other) if is_repaired else app_without(other, "db")})
    assert new_messages(splat_ls) == [f"With dev.tfvars, `var.app.{other}` is null"]


@pytest.mark.parametrize(("before", "after"), [("null", "[null]"), ("[null]", "null")])
def test_an_underline_may_grow_or_shrink(splat_ls, before, after):
    main = 'variable "zones" { type = list(string) }\nresource "terraform_data" "a" { for_each = toset(var.zones) }\n'
    splat_ls.write({"main.tf": main, "dev.tfvars": f"zones = {before}\n"})
    splat_ls(UPDATE)
    (old,) = entries(splat_ls)
    splat_ls.write({"dev.tfvars": f"zones = {after}\n"})
    assert new_messages(splat_ls) == []
    splat_ls(UPDATE)
    assert {old["expression"], entries(splat_ls)[0]["expression"]} == {"var.zones", "toset(var.zones)"}


@pytest.mark.parametrize("length", range(180, 190))
def test_a_long_underline_still_fits_after_formatting(splat_ls, length):
    """The stored expression ends in another part of `var.zones` for each length."""
    line = f'output "long" {{ value = concat(["{"x" * length}"],var.zones,[])[2] }}\n'
    splat_ls.write({**FAILS_IN_DEV, "main.tf": line})
    splat_ls(UPDATE)
    assert [len(entry["expression"]) for entry in entries(splat_ls)] == [200]
    splat_ls.write({"main.tf": line.replace(",", ", ")})
    assert new_messages(splat_ls) == []


def equal_lines(failing):
    """Returns a module with the same line for `web` and `jobs`. `failing` says which of them fail in each file."""
    files = {"main.tf": ""}
    for name in ("web", "jobs"):
        files["main.tf"] += f'variable "{name}" {{ type = map(object({{ port = optional(number) }})) }}\n'
        files["main.tf"] += f'resource "terraform_data" "{name}" {{\n  for_each = var.{name}\n'
        files["main.tf"] += "  input = each.value.port + 1\n}\n"
    for file, names in failing.items():
        ports = {name: "null" if name in names else 80 for name in ("web", "jobs")}
        files[f"{file}.tfvars"] = "".join(f"{name} = {{ a = {{ port = {port} }} }}\n" for name, port in ports.items())
    return files


@pytest.mark.parametrize("in_dev", ["web", "jobs"])
def test_equal_lines_keep_their_own_environments(splat_ls, in_dev):
    in_prod = "jobs" if in_dev == "web" else "web"
    splat_ls.write(equal_lines({"dev": in_dev, "prod": in_prod}))
    splat_ls(UPDATE)
    assert new_messages(splat_ls) == []
    splat_ls.write(equal_lines({"prod": "web jobs"}))
    (finding,) = json.loads(splat_ls("check --baseline old.json --format json").out)
    assert finding["related"][0]["message"].startswith(f"`var.{in_dev}` is declared")


@pytest.mark.parametrize("in_dev", ["web", "jobs"])
def test_equal_lines_that_are_repaired_in_different_environments(splat_ls, in_dev):
    splat_ls.write(equal_lines({"dev": "web jobs", "prod": "jobs", "qa": "web"}))
    splat_ls(UPDATE)
    splat_ls.write(equal_lines({"dev": in_dev, "qa" if in_dev == "web" else "prod": ""}))
    assert new_messages(splat_ls) == []


@pytest.mark.parametrize("shared", [False, True])
def test_an_update_keeps_an_environment_that_cannot_be_read(splat_ls, shared):
    failing = app_without() if shared else ONE_ZONE
    splat_ls.write({**FAILS_IN_DEV, "terraform.tfvars": ONE_ZONE, "dev.tfvars": failing, "prod.tfvars": failing})
    splat_ls(UPDATE)
    before = splat_ls.read("old.json")
    assert ("environments" in before) != shared
    splat_ls.write({"prod.tfvars": failing + "}"})
    splat_ls(f"{UPDATE} --ignore syntax-error")
    assert splat_ls.read("old.json") == before


def test_an_update_raises_no_count_in_a_module_with_a_syntax_error(accepted):
    accepted.write({"broken.tf": "locals {\n  a = 1 2\n}\n", "prod.tfvars": ONE_ZONE})
    for _ in range(2):
        accepted(UPDATE)
        (entry,) = (entry for entry in entries(accepted) if entry["path"] == "main.tf")
        assert (entry["count"], entry["environments"]) == (1, ["dev.tfvars", "prod.tfvars"])


def test_an_update_raises_no_count_if_two_uses_fit_the_same_entry(splat_ls):
    line = 'output "url" { value = ["db-${var.app["db"]}", "db-${var.app.db}"] }\n'
    splat_ls.write({"variables.tf": VARIABLES, "main.tf": line, "broken.tf": "locals {\n  a = 1 2\n}\n"})
    splat_ls.write({"dev.tfvars": app_without("db"), "prod.tfvars": app_without("db")})
    splat_ls(UPDATE)
    before = splat_ls.read("old.json")
    splat_ls.write({"prod.tfvars": app_without()})
    splat_ls(UPDATE)
    assert splat_ls.read("old.json") == before


@pytest.mark.parametrize("name", ["envs/größe 100%.tfvars", *["\udcff.tfvars"] * (sys.platform == "linux")], ids=ascii)
def test_an_environment_with_an_unusual_name(splat_ls, name):
    splat_ls.write({**FAILS_IN_DEV, name: ONE_ZONE})
    splat_ls(UPDATE)
    assert len(entries(splat_ls)[0]["environments"]) == 2
    assert new_messages(splat_ls) == []


def test_the_names_of_environments_do_not_depend_on_the_current_folder(splat_ls, monkeypatch):
    splat_ls.write({f"app/{path}": text for path, text in FAILS_IN_DEV.items()})
    splat_ls(UPDATE)
    monkeypatch.chdir("app")
    assert splat_ls("check --strict --baseline ../old.json").status == 0


def test_a_linked_file_has_one_finding_although_its_modules_have_different_environments(splat_ls):
    splat_ls.write({"one/main.tf": VARIABLES + 'output "a" { value = var.zones.*.name }\n'})
    splat_ls.write({"one/dev.tfvars": app_without(), "two/prod.tfvars": app_without()})
    splat_ls.write({"one/versions.tf": "terraform {}\n"})  # Without code of its own, `one` would be skipped.
    os.symlink(Path("../one/main.tf"), "two/main.tf")
    assert splat_ls("check --select legacy-splat --statistics").out.startswith("1  legacy-splat\n")


@pytest.mark.parametrize(
    "wrong", [{"expression": 1}, {"expression": None}, {"environments": "dev.tfvars"}, {"environments": [["dev"]]}]
)
@pytest.mark.parametrize("option", ["", "--update-baseline"])
def test_a_key_of_the_wrong_type_is_refused(accepted, wrong, option):
    (entry,) = entries(accepted)
    text = json.dumps({"version": 1, "findings": [entry, entry | wrong]})
    accepted.write({"old.json": text})
    ran = accepted(f"check --baseline old.json {option}")
    assert ran.status == 2
    assert "old.json: This isn't a baseline: entry 2 is invalid." in ran.err
    assert accepted.read("old.json") == text
