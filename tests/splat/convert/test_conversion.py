"""Conversions with their conditions, doubts and refusals, as `splat-ls convert` prints them."""

import pytest

from tests.support.command_line import CommandLine

MODULE = """\
variable "subnets" {
  type = map(object({ id = string }))
}

locals {
  hosts = [{ ip = "10.0.0.1", ports = [80, 81] }]
}
"""


@pytest.mark.parametrize(
    ("arguments", "status", "printed"),
    [
        ("convert --to for 'x.*.a[0].b'", 0, "[for o in x : o.a][0].b\n"),
        (
            "convert --to for 'f(x[*].a, y[*].b[*].c)'",
            0,
            "f([for o in x : o.a], [for o in y : [for p in o.b : p.c]])\n",
        ),
        ("convert --to splat 'x.*.a'", 0, "x[*].a\n"),
        ("convert --to splat '[for h in local.hosts : h.ip]' --in main.tf", 0, "local.hosts[*].ip\n"),
        ("convert --to splat '[for s in var.subnets : s.id]' --in main.tf", 0, "values(var.subnets)[*].id\n"),
        ("convert --to legacy 'x[*].a[0]'", 0, "x.*.a.0\n"),
        ("convert --to for -", 0, "[for o in x : o.a]\n"),
        ("convert --to for 'upper(x)'", 1, "Nothing here can be converted to a `for` expression.\n"),
        ("convert --to splat '[for h in local.hosts : h.ports][0]'", 0, "(local.hosts[*].ports)[0]\n"),
        ("convert --to splat '[\n  for o in f(\n    x\n  ) : o.a\n]'", 0, "f(\n  x\n)[*].a\n"),
        (
            "convert --to splat '[for s in var.subnets : s] == []'",
            1,
            "which may matter to `==`. Use `--unsafe` to convert it anyway.\n",
        ),
        ("convert --to splat '[for o in x : /* all */ o.a]'", 1, "A comment would be lost.\n"),
        ("convert --to splat '[for h in local.hosts[0] : h.ip]'", 0, "[local.hosts[0].ip]\n"),
        ("convert --to splat 'try([for h in local.hosts[0] : h.ip], [])'", 1, "is a single object, not a list.\n"),
        ("convert --to for 'try(var.subnets[*].id, [])'", 1, "but a splat doesn't.\n"),
        ("convert --to splat 'x[*].a.*.b[*]'", 1, "Nothing here can be converted to a splat.\n"),
        ("convert --to splat '[for h in local.hosts : h.nope]'", 0, "local.hosts[*].nope\n"),
        ("convert --to for 'upper('", 2, "Invalid expression: upper(\n"),
    ],
)
def test_expressions(splat_ls: CommandLine, arguments: str, status: int, printed: str) -> None:
    splat_ls.write({"main.tf": MODULE})
    ran = splat_ls(arguments, stdin="x[*].a\n")
    assert ran.status == status
    assert (ran.err if status else ran.out).endswith(printed)


def test_convert_reports_repairs_and_refusals(splat_ls: CommandLine) -> None:
    splat_ls.write({"main.tf": MODULE})
    ran = splat_ls("convert --to for '[var.subnets[*].id, var.subnets[*]]'")
    assert (ran.status, ran.out) == (0, "[[for o in var.subnets : o.id], var.subnets[*]]\n")
    reason = "`var.subnets` is a map: a `for` visits its elements, but a splat doesn't."
    assert ran.err.splitlines() == [
        f"Repaired `var.subnets[*].id`. {reason}",
        f"Can't convert `var.subnets[*]`. {reason} Use `--unsafe` to convert it anyway.",
    ]


@pytest.mark.parametrize(
    ("code", "converted"),
    [
        ("aws_vpc.all[*].id[0]", "([for o in aws_vpc.all : o.id])[0]"),
        ('aws_vpc.all[*]["a"].id', '[aws_vpc.all["a"].id]'),
        ("values(aws_vpc.all[*].id)", "[for o in aws_vpc.all : o.id]"),
        ("var.one[*].id", "var.one == null ? [] : [var.one.id]"),
    ],
)
def test_convert_prints_code_that_works(splat_ls: CommandLine, code: str, converted: str) -> None:
    block = 'resource "aws_vpc" "all" { for_each = toset(["a"]) }\n'
    splat_ls.write({"main.tf": block + 'variable "one" { default = { id = 1 } }\n'})
    assert splat_ls(f"convert --to for '{code}'").out == f"{converted}\n"


def test_convert_names_its_guess_and_the_other_splat(splat_ls: CommandLine) -> None:
    ran = splat_ls("convert --to splat '[for o in var.jobs : o.id]'")
    assert (ran.status, ran.out) == (0, "var.jobs[*].id\n")
    assert ran.err.splitlines() == [
        "`var.jobs[*].id` does the same if `var.jobs` is a list.",
        "Use `values(var.jobs)[*].id` if `var.jobs` is a map.",
    ]


def test_convert_accepts_a_doubt_with_unsafe_and_explain_states_it(splat_ls: CommandLine) -> None:
    code = "'concat(var.a[*].id, var.b)'"
    assert splat_ls(f"convert --to for {code}").status == 1
    ran = splat_ls(f"convert --unsafe --to for {code}")
    assert (ran.status, ran.out) == (0, "concat([for o in var.a : o.id], var.b)\n")
    caveat = "only works if `var.a` is a list, and may change the result of `concat`"
    assert caveat in ran.err
    assert f"{caveat}\nSame as:  {ran.out}" in splat_ls(f"explain {code}").out


@pytest.mark.parametrize(
    ("loop", "reason"),
    [
        ("[for o in x : upper(o.a)]", "can only read attributes and indexes of a list's elements"),
        ('[for c in "abc" : c]', "can only read attributes and indexes of a list's elements"),
        ("[for o in x : o.a if o.on]", "can't filter"),
        ("{ for o in x : o.a => o }", "can't build a map"),
    ],
)
def test_convert_says_why_a_loop_is_no_splat(splat_ls: CommandLine, loop: str, reason: str) -> None:
    ran = splat_ls(f"convert --to splat '{loop}'")
    failure = "The code fails: `for` takes a list or map, not a string.\n" if '"abc"' in loop else ""
    assert (ran.status, ran.out, ran.err) == (1, "", f"{failure}Can't convert `{loop}`. A splat {reason}.\n")


@pytest.mark.parametrize(
    ("form", "code", "printed"),
    [
        ("splat", "var.site == null ? [] : [var.site]", "var.site[*]"),
        ("legacy", "[for o in var.x : o.id]", "var.x.*.id"),
        # Next to a splat that converts, a null check or a `for` stays.
        (
            "splat",
            "[for o in (var.x == null ? [] : [var.x]) : f(o.*.a)]",
            "[for o in (var.x == null ? [] : [var.x]) : f(o[*].a)]",
        ),
        ("legacy", "[for o in var.x[*].a : o.b]", "[for o in var.x.*.a : o.b]"),
    ],
)
def test_convert_takes_a_null_check_or_a_loop(splat_ls, form, code, printed):
    ran = splat_ls(f"convert --to {form} -", stdin=code)
    assert (ran.status, ran.out) == (0, f"{printed}\n")


@pytest.mark.parametrize(
    ("code", "reason"),
    [
        ("var.x[*]", "`var.x` may not be a list, and only a splat makes it one. Use `--unsafe`"),
        ("can(var.x[*].a[*].b)", "`var.x` may not be a list"),
        ("can(var.x[*].a == [])", "`var.x` may not be a list"),
        ("try(tomap(null)[*].a, [])", "`tomap(null)` is a map"),
        ("var.subnets.*[0]", "`var.subnets` is a map: a `for` visits its elements, but a splat doesn't.\n"),
        ("try(one([{ a = 1 }])[*].b, [])", "is a map: a `for` visits its elements, but a splat doesn't.\n"),
    ],
)
def test_convert_gives_the_first_reason_against_a_loop(splat_ls, code, reason):
    splat_ls.write({"main.tf": MODULE})
    ran = splat_ls("convert --to for -", stdin=code)
    assert ran.status == 1
    assert reason in ran.err


@pytest.mark.parametrize(
    ("arguments", "note"),
    [
        ("--to splat '[for s in var.subnets : s] == []'", "`values(var.subnets)` may change the result of `==`."),
        ("--to for 'var.a_name_that_is_far_too_long_to_be_quoted_in_a_sentence[*].a'", "if the source is a list."),
        # Code that already fails isn't blamed on the conversion.
        ("--to for '[var.x[*], local.hosts[1]]'", "does the same if `var.x` is a list."),
    ],
)
def test_convert_states_its_condition(splat_ls, arguments, note):
    splat_ls.write({"main.tf": MODULE})
    ran = splat_ls(f"convert --unsafe {arguments}")
    assert ran.status == 0
    assert note in ran.err


@pytest.mark.parametrize("code", ["null[*].ip", "local.hosts[0][*].ip"])
def test_a_known_source_has_one_form_and_no_condition(splat_ls, code):
    splat_ls.write({"main.tf": MODULE})
    ran = splat_ls("convert --to for -", stdin=code)
    assert (ran.status, ran.err) == (0, "")
