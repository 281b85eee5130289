from __future__ import annotations

import pytest

from tests.fixes.support import rewrites
from tests.support.hosts import FILES

LOCAL = "locals {\n  x = %s\n}\n"
LOOP = "[f$0or h in var.list : h.tags]"


@pytest.mark.parametrize(
    ("expression", "expected"),
    [
        (f"{LOOP}[0]", "(var.list[*].tags)[0]"),
        (f'contains({LOOP}, "a")', 'contains(var.list[*].tags, "a")'),
        (f"concat({LOOP}, [1])", "concat(var.list[*].tags, [1])"),
        (f"var.on ? {LOOP} : []", "var.on ? var.list[*].tags : []"),
        ("[f$0or h in var.list : h.name] == []", "flatten(var.list[*].name) == []"),
        ("local.tuple[$0*].name == []", "[for o in local.tuple : o.name] == []"),
        ('var.list[$0*].name == tolist(["a"])', 'tolist([for o in var.list : o.name]) == tolist(["a"])'),
        ("local.tuple[$0*].nics[*].ip == var.any", "[for o in local.tuple : o.nics[*].ip] == var.any"),
        ("var.one[$0*].name == []", "[for o in [var.one] : o.name if o != null] == []"),
        ("try(var.any[$0*].name, [])", "try([for o in var.any : o.name], [])"),
        ("concat(var.list[$0*].port, var.one.ips)", "concat(tolist([for o in var.list : o.port]), var.one.ips)"),
        ("var.list.$0*.nics[0] == var.any", "[for o in var.list : o.nics][0] == var.any"),
        ("(var.list)[$0*].name", "[for o in(var.list) : o.name]"),
        ("e$0lement(var.list[*].name, 0)", "var.list[0].name"),
        ('try(e$0lement(module.counted[*].name, 0), "")', 'try(module.counted[0].name, "")'),
    ],
)
def test_converted(expression: str, expected: str) -> None:
    assert rewrites(LOCAL % expression, FILES)[0][0] == LOCAL % expected


@pytest.mark.parametrize(
    ("expression", "reason"),
    [
        (f'{LOOP} == ["a"]', "`==`"),
        (f'contains([["a"]], {LOOP})', "`contains`"),
        (f"concat({LOOP}, var.list[*].port)", "`concat`"),
        (f"var.on ? {LOOP} : var.one.zones", "the conditional"),
        (f"[for o in [{LOOP}] : o != []]", "`!=`"),
        (f"{LOOP}\n  y = {{ a = local.x }}\n  z = local.y.a == []", "`==`"),
        (f"[{LOOP}, local.x]", "other code"),
        ("var.list[$0*].name == var.one.ips", "`==`"),
        ("toset(var.list[$0*].name) == var.one.zones", "`==`"),
        (f'lookup(tomap({{ a = var.one.ips }}), "b", {LOOP})', "`lookup`"),
        ("one([f$0or h in var.list : h.nics])", "`one`"),
        ('[f$0or h in var.list : h.nics[*]["ip"]]', "A splat would fail"),
        ("concat(var.map[$0*], [])", "is a map"),
        ("one(toset(var.list[*].port[*]))[$0*]", "may not be a list"),
        ("var.any[$0*]", "may not be a list"),
        ("can([f$0or h in var.any : h.name])", "may not be a list"),
        ("[f$0or h in var.list : h.disk[*].size]", "A splat would fail"),
        ("[f$0or h in var.list : h.name # why\n]", "A comment"),
    ],
)
def test_refused(expression: str, reason: str) -> None:
    (found,) = rewrites(LOCAL % expression, FILES)[1]
    assert reason in found


@pytest.mark.parametrize(
    ("block", "needs_tuple"),
    [
        ('module "m" {\n  source = "./m"\n  typed = %s\n}\n', False),
        ('module "m" {\n  source = "./m"\n  untyped = %s\n}\n', True),
        ('resource "terraform_data" "a" {\n  triggers_replace = %s\n}\n', True),
        ('resource "terraform_data" "a" {\n  input = %s\n}\nlocals { b = terraform_data.a.output == [] }\n', True),
        ('resource "terraform_data" "a" {\n  for_each = { a = %s }\n  input = each.value == []\n}\n', True),
        ('resource "terraform_data" "a" {\n  for_each = toset(%s)\n  input = each.value == var.any\n}\n', False),
    ],
)
def test_readers_of_an_argument(block: str, needs_tuple: bool) -> None:
    child = 'variable "typed" { type = list(string) }\nvariable "untyped" {}\nlocals { a = var.typed == var.untyped }\n'
    converted, _ = rewrites(block % "[f$0or h in var.list : h.name]", {**FILES, "m/main.tf": child})
    assert converted == [block % ("flatten(var.list[*].name)" if needs_tuple else "var.list[*].name")]


def test_an_idiom_stays_if_try_sees_other_elements_fail() -> None:
    assert rewrites(LOCAL % 'try(e$0lement(var.list[*].tags.env, 0), "")', FILES) == ([], [])


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ("a = [\n    f$0or o in f(\n      x,\n    ) : o.a\n  ]", "a = f(\n    x,\n  )[*].a"),
        ("a = [\n    f$0or o in x : o.a\n  ]\n  long = 1", "a    = x[*].a\n  long = 1"),
        ("a = x[$0*].a # one\n  b = 1      # two", "a = [for o in x : o.a] # one\n  b = 1                  # two"),
        ("a = x[$0*].a\n     unformatted = 1", "a = [for o in x : o.a]\n     unformatted = 1"),
    ],
)
def test_formatting(before: str, after: str) -> None:
    assert rewrites(f"locals {{\n  {before}\n}}\n", {})[0][0] == f"locals {{\n  {after}\n}}\n"
