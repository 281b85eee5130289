"""`check` fails on code that doesn't parse, with an ordinary finding."""

import pytest

BROKEN = "locals {\n  a = [\n    for o in [] o.id\n  ]\n}\n"
STRAY = "locals {\n  a: 1\n}\n"
UNREAD = "1 file couldn't be read in full.\n"


def test_the_finding_is_among_the_others(splat_ls):
    splat_ls.write({"main.tf": BROKEN + "locals {\n  b = local.a.0\n}\n"})
    ran = splat_ls("check --format concise")
    first, second, _ = ran.out.splitlines()
    assert first == "main.tf:3:17: error[syntax-error]: Unexpected `o`, expected `:`"
    assert "legacy-index" in second
    assert ran.out.endswith(UNREAD)
    assert (ran.status, ran.err) == (1, "")


@pytest.mark.parametrize("output_format", ["full", "json", "sarif", "github", "gitlab"])
def test_each_format_has_the_error_without_a_warning(splat_ls, output_format):
    splat_ls.write({"main.tf": STRAY, "other.tf": ""})
    ran = splat_ls(f"check --format {output_format}")
    assert ran.status == 1
    assert "Expected `name" in ran.out
    assert "main.tf" not in ran.err


@pytest.mark.parametrize(
    ("options", "files"),
    [
        ("--ignore syntax-error", {}),
        ("--ignore syntax-error", {"main.tf": STRAY}),
        ("", {".splat-ls.toml": 'rules.syntax-error = "off"'}),
        ("", {"main.tf": "# splat-ls: ignore-file[syntax-error]\n" + BROKEN}),
        ("", {"main.tf": BROKEN.replace("[\n", "[ # splat-ls: ignore\n")}),
    ],
)
def test_the_summary_admits_a_hidden_error(splat_ls, options, files):
    splat_ls.write({"main.tf": BROKEN, **files})
    ran = splat_ls(f"check {options}")
    assert (ran.status, ran.out, ran.err) == (0, f"No findings in 1 file. {UNREAD}", "")


@pytest.mark.parametrize("options", ["--select legacy-splat", "--select typecheck", "--strict"])
def test_an_option_does_not_change_the_finding(splat_ls, options):
    splat_ls.write({"main.tf": BROKEN})
    ran = splat_ls(f"check {options}")
    assert ran.status == 1
    assert ran == splat_ls("check")


def test_fix_only_warns(splat_ls):
    splat_ls.write({"main.tf": BROKEN})
    ran = splat_ls("fix")
    assert (ran.status, ran.err) == (0, "warning: main.tf:3: Unexpected `o`, expected `:`\n")
    assert "syntax-error" not in ran.out


@pytest.mark.parametrize(("options", "findings"), [("", 1), ("--ignore syntax-error", 0)])
def test_a_broken_override_file_is_named_once(splat_ls, options, findings):
    splat_ls.write({"override.tf": STRAY})
    ran = splat_ls(f"check {options}")
    assert (ran.status, len(ran.err.splitlines())) == (2, 1)
    assert ran.out.count("error[syntax-error]") == findings
    assert len(splat_ls(f"fix {options}").err.splitlines()) == 1


@pytest.mark.parametrize("output_format", ["full", "concise", "json", "sarif", "github", "gitlab"])
def test_an_error_beside_a_splat_is_an_ordinary_finding(splat_ls, output_format):
    code = "locals {\n  a = concat(var.a[*].id, var.)\n}\n"
    ran = splat_ls(f"check --format {output_format} -", code)
    assert ran.status == 1
    assert (ran.out + ran.err).count("expected a name") == 1
    assert splat_ls(f"check --format {output_format} --ignore syntax-error -", code).status == 0


def test_a_file_that_is_not_checked_only_gets_a_warning(splat_ls):
    splat_ls.write({"main.tf": STRAY, "other.tf": ""})
    ran = splat_ls("check other.tf")
    assert (ran.status, ran.err) == (0, "warning: main.tf:2: Expected `name = value` or a block\n")


@pytest.mark.parametrize("snippet", ["a { b = 1 }\n", "a {\nb = " + "[" * 101 + "]" * 101 + "\n}"])
def test_snippets_pass(splat_ls, snippet):
    assert splat_ls("check -", snippet).status == 0


def test_an_argument_outside_of_any_block(splat_ls):
    ran = splat_ls("check - --format concise", "locals = {\n  a = 1\n}\n")
    assert (ran.status, ran.err) == (1, "")
    assert ran.out.startswith("stdin.tf:1:1: error[syntax-error]: Expected a block, not an argument. Remove the `=`")


def test_a_block_that_lacks_a_line_break_is_still_checked_and_fixed(splat_ls):
    splat_ls.write({"main.tf": 'output "a" { value = var.hosts.*.id\n}\n'})
    ran = splat_ls("check --format concise")
    assert (ran.status, ran.err) == (1, "")
    assert "main.tf:1:12: error[syntax-error]: Expected a line break after this `{`" in ran.out
    assert splat_ls("fix").status == 0
    assert splat_ls.read("main.tf") == 'output "a" { value = var.hosts[*].id\n}\n'


def test_a_file_with_a_repeated_argument_is_read_in_full(splat_ls):
    ran = splat_ls("check -", 'output "a" {\n  value = 1\n  value = 2\n}\n')
    assert ran.out.endswith("1 finding in 1 file.\n")


@pytest.mark.parametrize("file", ["variables.tf", "net/main.tf"])
@pytest.mark.parametrize("declaration", [BROKEN, 'variable "a" {\n  type = list(object({ id = string })\n}\n'])
def test_a_partial_check_names_a_broken_declaration(splat_ls, file, declaration):
    splat_ls.write({"main.tf": 'module "net" { source = "./net" }', "net/main.tf": "", file: declaration})
    ran = splat_ls("check main.tf")
    assert (ran.status, ran.err) == (0, f"warning: {file}:2: Can't parse this value\n")
    assert ran.out.endswith(UNREAD)
    assert splat_ls("check").err == ""


def test_an_excluded_module_gets_no_warning(splat_ls):
    splat_ls.write({"main.tf": 'module "net" { source = "./net" }', "net/main.tf": BROKEN})
    ran = splat_ls("check --exclude net")
    assert (ran.status, ran.err) == (0, "")
    assert ran.out.endswith(UNREAD)


def test_a_splat_on_an_intact_line_is_checked_but_not_fixed(splat_ls):
    splat_ls.write({"main.tf": "locals {\n  a = {\n    b = var.a.*.id\n    c =\n  }\n}\n"})
    ran = splat_ls("check")
    assert (ran.status, ran.err) == (1, "")
    assert "legacy-splat" in ran.out
    assert splat_ls("fix --unsafe --diff").out == ""
