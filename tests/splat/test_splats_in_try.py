"""Splats in `try`, across files and in an editor.

`rules/cases/splats_in_try.hcl` has the forms and near misses, and `edges/try.txt` has the engines' values.
"""

import pytest

from tests.support.editor import Editor
from tests.support.findings import findings_of

KEY = 'variable "own" { default = "" }\nresource "terraform_data" "key" { count = var.own == "" ? 1 : 0 }\n'
TRY = "try(one(terraform_data.key[*].id), var.own)"
OUTPUT = f'output "key" {{\n  value = {TRY}\n}}\n'


def test_no_command_applies_the_fix(splat_ls):
    splat_ls.write({"main.tf": KEY + OUTPUT})
    printed = splat_ls("check").out
    assert "help: Use `terraform_data.key[0].id`" in printed
    assert "note: `terraform_data.key` is declared at main.tf:2:1" in printed
    assert splat_ls("fix --unsafe").status == 0
    assert splat_ls.read("main.tf") == KEY + OUTPUT


@pytest.mark.parametrize(
    ("options", "status"),
    [("--select splat-in-try", 1), ("--select splat", 1), ("--ignore splat-in-try", 0), ("--select typecheck", 0)],
)
def test_selecting_the_rule(splat_ls, options, status):
    splat_ls.write({"main.tf": KEY + OUTPUT})
    assert splat_ls(f"check {options}").status == status


def test_a_baseline_still_hides_the_warning_after_a_new_spelling(splat_ls):
    splat_ls.write({"main.tf": KEY + OUTPUT.replace("[*]", ".*")})
    splat_ls("check --baseline baseline.json --update-baseline")
    splat_ls("fix")
    assert splat_ls.read("main.tf") == KEY + OUTPUT
    assert splat_ls("check --baseline baseline.json").status == 0


def test_a_fallback_whose_block_can_be_disabled(splat_ls):
    other = (
        'variable "on" { default = true }\nresource "terraform_data" "other" {\n  lifecycle { enabled = var.on }\n}\n'
    )
    splat_ls.write({"main.tofu": KEY + other + OUTPUT.replace("var.own", "terraform_data.other.id")})
    assert "help: Use `terraform_data.key[0].id` (fails if both are off)" in splat_ls("check").out


def test_all_environments_share_one_warning(splat_ls):
    splat_ls.write({"main.tf": KEY + OUTPUT, "dev.tfvars": 'own = ""\n', "prod.tfvars": 'own = "a"\n'})
    printed = splat_ls("check").out
    assert printed.count("warning[splat-in-try]: If `terraform_data.key` has no instance") == 1
    assert "help: Use `terraform_data.key[0].id`" in printed


def test_the_fix_for_a_module_says_that_it_waits_for_less(splat_ls):
    call = 'module "key" {\n  source = "./key"\n  count  = var.own == "" ? 1 : 0\n}\n'
    main = KEY + call + OUTPUT.replace("terraform_data", "module")
    splat_ls.write({"main.tf": main, "key/main.tf": 'output "id" { value = "a" }\n'})
    assert "help: Use `module.key[0].id` (only waits for that output)" in splat_ls("check").out


def test_a_test_file_stays_quiet():
    test = f'run "a" {{\n  assert {{\n    condition = {TRY} != ""\n  }}\n}}\n'
    assert findings_of({"main.tf": KEY, "main.tftest.hcl": test}, path="main.tftest.hcl") == []


def test_the_warning_follows_the_count_in_another_file(tmp_path):
    editor = Editor(tmp_path)
    other = editor.open("key.tf", KEY)
    file = editor.open("main.tf", OUTPUT)
    assert file.codes == ["splat-in-try"]
    other.replace("1 : 0", "1 : 1")
    assert file.codes == []
    other.replace("1 : 1", "0 : 1")
    assert file.codes == ["splat-in-try"]


def test_the_menu_repairs_the_splat_or_ignores_the_warning(tmp_path):
    file = Editor(tmp_path).open("main.tf", KEY + OUTPUT)
    fix, ignore, conversion = file.actions(file.text.index("*"))
    assert file.after(fix) == KEY + OUTPUT.replace(TRY, "try(terraform_data.key[0].id, var.own)")
    assert not fix.get("isPreferred")
    assert conversion["title"] == "Convert to a `for` expression"
    assert ignore["title"] == "Ignore `splat-in-try` on this line"
    file.replace(file.text, file.after(ignore))
    assert file.codes == []


def test_the_repair_comes_before_a_new_spelling(tmp_path):
    file = Editor(tmp_path).open("main.tf", KEY + OUTPUT.replace(TRY, "try(terraform_data.key.*.id, [var.own])"))
    repair, spelling, *_ = file.actions(file.text.index("*"))
    assert repair["title"] == "Use `coalescelist(terraform_data.key[*].id)`"
    assert spelling["title"] == "Use `terraform_data.key[*].id`"


def test_a_new_spelling_comes_first_if_the_rule_is_only_a_hint(tmp_path):
    editor = Editor(tmp_path, options={"rules": {"splat-in-try": "hint"}})
    file = editor.open("main.tf", KEY + OUTPUT.replace(TRY, "try(terraform_data.key.*.id, [var.own])"))
    spelling, repair, *_ = file.actions(file.text.index("*"))
    assert spelling["title"] == "Use `terraform_data.key[*].id`"
    assert repair["title"] == "Use `coalescelist(terraform_data.key[*].id)`"


@pytest.mark.parametrize(
    ("argument", "word"), [("one(terraform_data.key[*].id)", "one"), ("terraform_data.key[*].id", "*")]
)
def test_the_warning_changes_no_hover(tmp_path, argument, word):
    file = Editor(tmp_path).open("main.tf", f'{KEY}output "key" {{ value = try({argument}, var.own) }}\n')
    assert file.codes == ["splat-in-try"]
    hover = file.ask("hover", file.text.index(word))
    file.replace("var.own)", "null)")
    assert file.codes == []
    assert file.ask("hover", file.text.index(word))["contents"] == hover["contents"]


NEEDLESS = 'resource "terraform_data" "web" { count = 2 }\noutput "ids" { value = try(terraform_data.web[*].id, []) }\n'


@pytest.mark.parametrize(
    ("settings", "options", "shown"),
    [
        ("", "", None),
        ("", "--select splat", None),
        ("", "--level hint", "hint"),
        ("", "--level hint --ignore splat-in-try", None),
        ('splat-in-try = "off"', "--level hint", None),
        ('splat-in-try = "warning"', "", "warning"),
    ],
)
def test_a_needless_try_is_a_hint_unless_the_settings_say_otherwise(splat_ls, settings, options, shown):
    splat_ls.write({"main.tf": NEEDLESS, ".splat-ls.toml": f"[rules]\n{settings}\n"})
    ran = splat_ls(f"check {options}")
    assert ran.status == (1 if shown else 0)
    assert not shown or f"{shown}[splat-in-try]" in ran.out
    splat_ls(f"fix --unsafe {options.removeprefix('--level hint')}")
    assert splat_ls.read("main.tf") == NEEDLESS


def test_the_menu_removes_a_needless_try(tmp_path):
    file = Editor(tmp_path).open("main.tf", NEEDLESS)
    fix, *_ = file.actions(file.text.index("*"))
    assert file.after(fix) == NEEDLESS.replace("try(", "").replace(", [])", "")
    assert not fix.get("isPreferred")
    assert "Probably meant" not in str(file.ask("hover", file.text.index("*")))


def test_a_needless_try_around_a_module(splat_ls):
    main = NEEDLESS.replace("terraform_data.web", "module.web").splitlines()[1]
    call = 'module "web" {\n  source = "./web"\n  count  = 2\n}\n'
    splat_ls.write({"main.tf": call + main, "web/main.tf": 'output "id" { value = "a" }\n'})
    assert "help: Use `module.web[*].id`\n" in splat_ls("check --level hint").out
    splat_ls.write({"main.tf": call.replace("./web", "example.com/team/web/aws") + main})
    assert splat_ls("check --level hint").status == 0
