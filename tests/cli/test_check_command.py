"""What `splat-ls check` prints, and its exit status."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from io import BytesIO
from pathlib import Path

import click
import pytest

from splat_ls.cli.app import cli
from splat_ls.cli.targets import read_paths
from tests.support.command_line import CommandLine

NETWORK = 'resource "aws_subnet" "private" {\n  for_each = var.subnets\n}\nvariable "subnets" {}\n'
IDS = 'output "ids" {\n  value = aws_subnet.private[*].id\n}\n'
OLD = 'locals {\n  ids = var.hosts.*.id\n}\nvariable "hosts" {}\n'
NEW = 'locals {\n  ids = var.hosts[*].id\n}\nvariable "hosts" {}\n'
OLD_FINDING = "old.tf:2:9: information[legacy-splat]: Legacy splat syntax: use `var.hosts[*].id`\n"
ONE = "1 finding in 1 file. It can be fixed with `splat-ls fix`.\n"


def test_full_format(splat_ls: CommandLine) -> None:
    splat_ls.write({"net/main.tf": NETWORK, "net/outputs.tf": IDS, "old.tf": OLD})
    ran = splat_ls("check")
    assert (ran.status, ran.err) == (1, "")
    assert (
        ran.out
        == """\
old.tf:2:9: information[legacy-splat]: Legacy splat syntax
  |
2 |   ids = var.hosts.*.id
  |         ^^^^^^^^^^^^^^
  = help: Use `var.hosts[*].id`

net/outputs.tf:2:11: error[map-splat]: `aws_subnet.private` uses `for_each`, so it's a map, not a list
  |
2 |   value = aws_subnet.private[*].id
  |           ^^^^^^^^^^^^^^^^^^^^^^^^
  = help: Use `values(aws_subnet.private)[*].id`
  = note: `aws_subnet.private` is declared at net/main.tf:1:1

2 findings in 2 files. 1 can be fixed with `splat-ls fix`, 1 more with `--unsafe`.
"""
    )


def test_both_ways_are_shown_if_the_author_has_to_choose(splat_ls: CommandLine) -> None:
    splat_ls.write({"main.tf": "locals {\n  ports = [{ open = [80, 81] }]\n  first = local.ports.*.open[0]\n}\n"})
    out = splat_ls("check").out
    assert "  = help: Use `local.ports[0].open`\n  = help: Use `local.ports[*].open[0]` (for each element)\n" in out
    assert out.endswith("\n\n1 finding in 1 file.\n")


@pytest.mark.parametrize(
    ("line", "carets"),
    [
        ('  a = { "\tü" = x.*.id }', "               ^^^^^^"),
        ('  a = { "名" = x.*.id }', "               ^^^^^^"),
        (f'  a = ["{"-" * 200}", x.*.id]', f"{' ' * 113}^^^^^^"),
    ],
)
def test_carets_are_below_the_finding(splat_ls: CommandLine, line: str, carets: str) -> None:
    splat_ls.write({"main.tf": f"locals {{\n{line}\n}}\n"})
    assert splat_ls("check").out.split("\n")[3] == f"  | {carets}"


FILES = {"old.tf": OLD, "new.tf": NEW, "notes.md": "x.*.y"}
OPEN = "locals {\n  a = [\n    x[*].a\n    b\n  ]\n}\n"


@pytest.mark.parametrize(
    ("files", "arguments", "status", "out", "err"),
    [
        pytest.param(FILES, "", 1, OLD_FINDING + ONE, "", id="findings"),
        pytest.param(FILES, "old.tf old.tf .", 1, OLD_FINDING + ONE, "", id="the same file twice"),
        pytest.param(FILES, "--exit-zero", 0, OLD_FINDING + ONE, "", id="exit zero"),
        pytest.param(FILES, "new.tf", 0, "No findings in 1 file.\n", "", id="no findings"),
        pytest.param({}, "", 0, "", "warning: No Terraform or OpenTofu files to check\n", id="nothing to check"),
        pytest.param(FILES, "gone.tf", 2, "", "error: gone.tf: No such file or folder\n", id="no such file"),
        pytest.param(
            FILES, "gone.tf .", 2, OLD_FINDING + ONE, "error: gone.tf: No such file or folder\n", id="errors win"
        ),
        pytest.param(
            {"a.tf": OPEN},
            "",
            1,
            "a.tf:4:5: error[syntax-error]: Unexpected `b`, expected `,` or `]`\n"
            "1 finding in 1 file. 1 file couldn't be read in full.\n",
            "",
            id="a splat that can't be parsed",
        ),
        pytest.param(
            {"a.tf": f"# splat-ls: ignore-file[legcy-splat]\n{NEW}"},
            "",
            0,
            "No findings in 1 file.\n",
            "warning: a.tf:1: Unknown rule `legcy-splat`. Did you mean `legacy-splat`?\n",
            id="an unknown rule in a comment",
        ),
        pytest.param(
            {"a.tf": NEW, ".splat-ls.toml": "[rules]\nlegcy-splat = 'off'\n"},
            "",
            2,
            "",
            "error: .splat-ls.toml:2: Unknown setting `rules.legcy-splat`. Did you mean `rules.legacy-splat`?\n",
            id="a wrong setting",
        ),
    ],
)
def test_exit_status(
    splat_ls: CommandLine, files: dict[str, str], arguments: str, status: int, out: str, err: str
) -> None:
    splat_ls.write(files)
    ran = splat_ls(f"check --format concise {arguments}")
    assert (ran.status, ran.out, ran.err) == (status, out, err)


def codes(splat_ls: CommandLine, arguments: str, stdin: str = "") -> list[str]:
    """Returns the file name and code of each finding."""
    found = json.loads(splat_ls(f"check --format json {arguments}", stdin).out)
    return [f"{Path(each['filename']).relative_to(splat_ls.folder).as_posix()} {each['code']}" for each in found]


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        ("", ["a.tf map-splat", "a.tf legacy-splat-index"]),
        ("--select legacy-splat", ["a.tf legacy-splat", "a.tf legacy-splat"]),
        ("--select legacy-splat,map-splat", ["a.tf map-splat", "a.tf legacy-splat"]),
        ("--ignore map-splat --ignore legacy-splat-index", ["a.tf legacy-splat", "a.tf legacy-splat"]),
        ("--select single-value-splat", ["a.tf single-value-splat"]),
    ],
)
def test_select_and_ignore(splat_ls: CommandLine, arguments: str, expected: list[str]) -> None:
    text = "locals {\n  m = { x = { id = 1 } }\n  a = local.m.*.id\n  b = var.x.*.id[0]\n  c = local.b[*]\n}\n"
    splat_ls.write({"a.tf": text.replace("local.b[*]", '"x"[*]')})
    assert codes(splat_ls, arguments) == expected


def test_unknown_codes_are_refused(splat_ls: CommandLine) -> None:
    ran = splat_ls("check --select legacy-splt")
    assert ran.status == 2
    assert "Unknown rule `legacy-splt`. Did you mean `legacy-splat`?" in ran.err


def test_which_files_are_checked(splat_ls: CommandLine) -> None:
    names = ("a.tofu", "b.tf", "ignored.tf", "excluded/c.tf", ".terraform/d.tf", "e.tftest.hcl", "f.tf.json", "g.txt")
    splat_ls.write(dict.fromkeys(names, OLD))
    subprocess.run(["git", "init", "-q"], cwd=splat_ls.folder, check=True)
    splat_ls.write({".gitignore": "ignored.tf\n", ".splat-ls.toml": 'exclude = ["excluded"]\n'})
    assert codes(splat_ls, "") == ["a.tofu legacy-splat", "b.tf legacy-splat", "e.tftest.hcl legacy-splat"]
    assert codes(splat_ls, "excluded/c.tf ignored.tf") == ["excluded/c.tf legacy-splat", "ignored.tf legacy-splat"]
    assert codes(splat_ls, "excluded/c.tf --force-exclude") == []
    assert codes(splat_ls, "--files-from -", "b.tf\ng.txt\na.tofu\n") == ["b.tf legacy-splat", "a.tofu legacy-splat"]
    assert codes(splat_ls, "--files-from -", "b.tf\0g.txt\0") == ["b.tf legacy-splat"]


@pytest.mark.parametrize(
    ("arguments", "reason"),
    [
        ("docs", "No Terraform or OpenTofu files to check"),
        ("docs/a.md", "No Terraform or OpenTofu files to check"),
        ("old", "No files to check: .splat-ls.toml excludes old/x/a.tf"),
        ("old/x/a.tf --force-exclude", "No files to check: .splat-ls.toml excludes old/x/a.tf"),
        ("out", "No files to check: Git ignores out/b.tf"),
        ("json/main.tf.json", "No files to check: json/main.tf.json is JSON, which is only read for what it declares"),
    ],
)
def test_why_there_is_nothing_to_check(splat_ls: CommandLine, arguments: str, reason: str) -> None:
    subprocess.run(["git", "init", "-q"], cwd=splat_ls.folder, check=True)
    splat_ls.write(dict.fromkeys(("docs/a.md", "old/x/a.tf", "out/b.tf", "json/main.tf.json"), OLD))
    splat_ls.write({".gitignore": "b.tf\n", ".splat-ls.toml": 'exclude = ["old"]\n'})
    ran = splat_ls(f"check {arguments}")
    assert (ran.status, ran.out, ran.err) == (0, "", f"warning: {reason}\n")


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_lists_of_files_as_windows_writes_them(encoding: str) -> None:
    assert [*read_paths(BytesIO("é/a.tf\r\n \r\nb c.tf\r\n".encode(encoding)))] == ["é/a.tf", "b c.tf"]


def test_standard_input_is_a_file_of_its_folder(splat_ls: CommandLine) -> None:
    splat_ls.write({"net/main.tf": NETWORK})
    assert codes(splat_ls, "--stdin-filename net/outputs.tf", IDS) == ["net/outputs.tf map-splat"]
    assert codes(splat_ls, "-", OLD) == ["stdin.tf legacy-splat"]


def test_statistics(splat_ls: CommandLine) -> None:
    splat_ls.write({"a.tf": OLD, "b.tf": OLD, "c.tf": NETWORK + IDS})
    lines = splat_ls("check --statistics").out.split("\n")
    assert lines[:3] == [
        "2  legacy-splat",
        "1  map-splat",
        "3 findings in 3 files. 2 can be fixed with `splat-ls fix`, 1 more with `--unsafe`.",
    ]


def test_several_processes_find_the_same(splat_ls: CommandLine) -> None:
    splat_ls.write({f"{folder}/{number}.tf": OLD for folder in "abc" for number in range(100)})
    command = [sys.executable, "-m", "splat_ls", "check", "--jobs", "2", "--format", "json"]
    environment = {**os.environ, "PYTHONPATH": os.pathsep.join(sys.path)}
    ran = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
    assert (ran.returncode, ran.stderr) == (1, "300 findings in 300 files. All can be fixed with `splat-ls fix`.\n")
    assert ran.stdout == splat_ls("check --jobs 1 --format json").out


@pytest.mark.skipif(sys.platform != "linux", reason="Other systems only have names in Unicode.")
@pytest.mark.parametrize("name", ["full", "concise", "json", "sarif", "github", "gitlab"])
def test_names_and_comments_with_any_bytes(splat_ls: CommandLine, name: str) -> None:
    path = splat_ls.folder / os.fsdecode(b"\xff.tf")
    path.write_bytes(b"locals {\n  a = x.*.id # \xff\n}\n")
    assert splat_ls(f"check --format {name}").status == 1
    assert splat_ls(f"check --format {name} --baseline old.json --update-baseline").status == 0
    assert splat_ls(f"check --format {name} --baseline old.json").status == 0


@pytest.mark.parametrize(
    "comment",
    [
        "# splat-ls: ignore[legacy-splat] # splat-ls: ignore[bracketed-splat]",
        "# splat-ls: ignore[legacy-splat, bracketed-splat]",
        "# splat-ls: ignore legacy-splat, bracketed-splat",
        "# splat-ls: ignore",
    ],
)
def test_ignored_findings(splat_ls: CommandLine, comment: str) -> None:
    splat_ls.write({"a.tf": f"locals {{\n  a = [var.x.*.id] {comment}\n  b = [var.x.*.id]\n}}\n"})
    assert codes(splat_ls, "a.tf") == ["a.tf bracketed-splat", "a.tf legacy-splat"]


@pytest.mark.parametrize("changed", ["main.tf", "terraform.tfvars", "prod.tfvars", "tests/a.tftest.hcl"])
def test_the_hook_checks_the_module_of_a_changed_file(splat_ls, changed):
    hooks = (Path(__file__).parents[2] / ".pre-commit-hooks.yaml").read_text("utf-8")
    command, pattern = re.search(r"(?s)splat-ls-check-modules.*?entry: splat-ls (.*?)\n.*?files: (\S+)", hooks).groups()
    splat_ls.write({f"net/{changed}": "", "net/main.tf": NETWORK, "net/outputs.tf": IDS})
    splat_ls.write({"a.tf": OLD, "net/child/a.tf": OLD, "net/old.tf": OLD, ".splat-ls.toml": 'exclude = ["old.tf"]'})
    assert re.search(pattern, f"net/{changed}")
    ran = splat_ls(f"{command} net/{changed} --statistics")
    assert (ran.status, ran.out.split("\n")[:-2], ran.err) == (1, ["1  map-splat"], "")


@pytest.mark.parametrize(
    ("name", "content", "reason"),
    [
        (
            "terraform.tfvars",
            "a = 1".encode("utf-16"),
            ": This is UTF-16. Save it as UTF-8. The file's values are unknown",
        ),
        (".auto.tfvars", b"a = my secret", ":1: Can't parse this value. The file's values are unknown"),
        ("terraform.tfvars.json", b"{", ":1: Invalid JSON. The file's values are unknown"),
        ("terraform.tfvars.json", b"{}", None),
        ("terraform.tfvars", "\ufeffa = <<E\r\nx\r\nE\r\nb = [\r\n1,\r\n] # c".encode(), None),
    ],
)
def test_tfvars_that_can_not_be_read_are_named(splat_ls, name, content, reason):
    splat_ls.write({"a.tf": NEW, "b.tf": ""})
    Path(name).write_bytes(content)
    ran = splat_ls("check --ignore syntax-error")
    assert (ran.status, ran.err) == (0, f"warning: {name}{reason}\n" if reason else "")


@pytest.mark.parametrize("command", ["check", "check --no-gitignore", "check b.tf", "fix"])
def test_a_dangling_link_is_a_warning(splat_ls, command):
    subprocess.run(["git", "init", "-q"], check=True)
    splat_ls.write({"a.tf": NEW})
    Path("b.tf").symlink_to("gone.tf")
    ran = splat_ls(command)
    assert (ran.status, ran.err) == (0, "warning: b.tf: Links to gone.tf, which doesn't exist\n")


def test_a_named_file_that_is_not_checked_is_mentioned(splat_ls):
    splat_ls.write({"a.tf": NEW, "terragrunt.hcl": OLD})
    ran = splat_ls("check a.tf terragrunt.hcl")
    assert (ran.status, ran.err) == (0, "warning: Skipped terragrunt.hcl: only .tf, .tofu and test files are checked\n")


@pytest.mark.parametrize(("command", "out"), [("check", ""), ("fix", OLD)])
def test_standard_input_can_be_excluded(splat_ls, command, out):
    splat_ls.write({".splat-ls.toml": 'exclude = ["a.tf"]'})
    ran = splat_ls(f"{command} --force-exclude --stdin-filename a.tf -", OLD)
    assert (ran.status, ran.out, ran.err) == (0, out, "warning: No files to check: .splat-ls.toml excludes a.tf\n")


def test_check_fix_points_to_fix(splat_ls):
    ran = splat_ls("check --fix")
    assert ran.status == 2
    assert "Run `splat-ls fix` instead" in ran.err


def test_the_help_explains_every_option_that_has_an_effect():
    options = [
        (name, each)
        for name, command in cli.commands.items()
        for each in command.params
        if isinstance(each, click.Option)
    ]
    unexplained = {f"{name} {option.opts[0]}" for name, option in options if option.hidden or not option.help}
    assert unexplained == {"check --fix", "serve --clientProcessId"}


def test_a_damaged_manifest_is_one_warning(splat_ls):
    call = 'module "net" { source = "acme/net/aws" }\noutput "o" { value = module.net.ids[*] }\n'
    splat_ls.write({"a.tf": call, "b.tf": NEW, ".terraform/modules/modules.json": "{"})
    ran = splat_ls("check")
    (warning,) = ran.err.splitlines()
    assert warning.startswith("warning: .terraform")
    assert ran.status == 0


def test_workers_get_the_settings_of_the_command_line(splat_ls):
    splat_ls.write({f"{number}/a.tf": OLD for number in range(100)} | {"ci.toml": "rules.legacy-splat = 'off'"})
    command = [sys.executable, "-m", "splat_ls", "check", "--jobs", "2", "--config", "ci.toml"]
    assert subprocess.check_output(command, text=True) == "No findings in 100 files.\n"
