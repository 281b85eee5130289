from __future__ import annotations

import pytest

from tests.support.hosts import FILES
from tests.support.rewrites import after, menu, rewrites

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
        ("var.list[$0*].disk[*].size", "[for o in var.list : o.disk == null ? [] : [o.disk.size]]"),
        ("try(var.list[$0*].nics[*].ip, [])", "try([for o in var.list : [for nic in o.nics : nic.ip]], [])"),
        (
            "try(local.tuple[$0*].disk[*].size, [])",
            "try([for o in local.tuple : o.disk == null ? [] : [o.disk.size]], [])",
        ),
        ("[f$0or h in var.list : h.nics[*].ip]", "var.list[*].nics[*].ip"),
        ("try(local.mixed[$0*].ips, [])", "try([for o in local.mixed : o.ips], [])"),
        ("[f$0or h in var.list : h.nics[*].ports[0]]", "var.list[*].nics[*].ports[0]"),
        ("[] == [f$0or h in var.list : h.name]", "[] == flatten(var.list[*].name)"),
        (
            "[for o in [1] : [f$0or h in var.list : h.name]][0] == []",
            "[for o in [1] : flatten(var.list[*].name)][0] == []",
        ),
        ("[for o in [1] : [f$0or h in var.list : h.ips]][0][0] == []", "[for o in [1] : var.list[*].ips][0][0] == []"),
        (
            "{ for o in [1] : o => [f$0or h in var.list : h.name]... }[1][0] == []",
            "{ for o in [1] : o => flatten(var.list[*].name)... }[1][0] == []",
        ),
        (
            'lookup({ a = [f$0or h in var.list : h.name] }, "a", []) == []',
            'lookup({ a = flatten(var.list[*].name) }, "a", []) == []',
        ),
        (
            'lookup({ a = [f$0or h in var.list : h.ips] }, "a", [])[0] == []',
            'lookup({ a = var.list[*].ips }, "a", [])[0] == []',
        ),
        (
            'lookup({ a = [] }, "b", [f$0or h in var.list : h.name]) == []',
            'lookup({ a = [] }, "b", flatten(var.list[*].name)) == []',
        ),
        (
            "tolist([[f$0or h in var.list : h.name]])[0] == []",
            "tolist([flatten(var.list[*].name)])[0] == []",
        ),
        ("tolist([f$0or h in var.list : h.name]) == []", "tolist(var.list[*].name) == []"),
        ("toset(local.known[$0*].name) == var.one.zones", "toset([for o in local.known : o.name]) == var.one.zones"),
        (
            "concat([[f$0or h in var.list : h.name], var.one.ips]...)",
            "concat([var.list[*].name, var.one.ips]...)",
        ),
        ("var.list[$0*]", "[for o in var.list : o]"),
        ("values(var.map)[$0*].name", "[for o in var.map : o.name]"),
        ("values(var.any).$0*.name", "[for o in var.any : o.name]"),
        ("try(values(var.map)[$0*].name, [])", "try([for o in var.map : o.name], [])"),
        ('values(var.map)[$0*].name == tolist(["a"])', 'tolist([for o in var.map : o.name]) == tolist(["a"])'),
        ("try(values(var.any)[$0*].name, [])", "try([for o in values(var.any) : o.name], [])"),
        ("values(var.map /* all */)[$0*].name", "[for o in values(var.map /* all */) : o.name]"),
        ("values(var.on ? var.map : {})[$0*].name", "[for o in values(var.on ? var.map : {}) : o.name]"),
        ('try([f$0or h in var.list : h.name], ["none"])', 'try(var.list[*].name, ["none"])'),
        ('try([f$0or h in var.map : h.name], ["none"])', 'try(values(var.map)[*].name, ["none"])'),
        ("var.list.$0*.name[*] == []", "tolist([for o in var.list : o.name])[*] == []"),
        ("local.known[$0*].name == var.one.ips", "tolist([for o in local.known : o.name]) == var.one.ips"),
        ("{ a = 1 }[$0*].a == []", "[for o in [{ a = 1 }] : o.a] == []"),
        ("var.list[$0*].name == []", "tolist([for o in var.list : o.name]) == []"),
        ("concat(var.list[*].port, [f$0or h in var.list : h.ips]...)", "concat(var.list[*].port, var.list[*].ips...)"),
        (
            "concat([f$0or h in var.list : h.name], var.list[*].ips...) == []",
            "concat(flatten(var.list[*].name), var.list[*].ips...) == []",
        ),
        (
            "flatten([{ a = [f$0or h in var.list : h.name] }]) == []",
            "flatten([{ a = flatten(var.list[*].name) }]) == []",
        ),
        ("flatten([[f$0or h in var.list : h.name]]) == []", "flatten([var.list[*].name]) == []"),
        ("flatten([f$0or h in var.list : h.nics]) == []", "flatten(var.list[*].nics) == []"),
        (
            "flatten([f$0or h in var.list : [for nic in h.nics : nic.ports]]) == []",
            "flatten(var.list[*].nics[*].ports) == []",
        ),
        ("one([f$0or h in var.list : h.name])", "one(var.list[*].name)"),
        ("one([f$0or h in var.list : h.name])[*]", "one(flatten(var.list[*].name))[*]"),
        (
            'templatefile("a.tftpl", { names = [f$0or h in var.list : h.name] }) == var.any',
            'templatefile("a.tftpl", { names = flatten(var.list[*].name) }) == var.any',
        ),
        (
            "templatestring(var.one.name, { names = [f$0or h in var.list : h.name] })",
            "templatestring(var.one.name, { names = flatten(var.list[*].name) })",
        ),
        (
            'templatefile("a.tftpl", { names = join(",", var.list[$0*].name) })',
            'templatefile("a.tftpl", { names = join(",", [for o in var.list : o.name]) })',
        ),
        ("reverse([f$0or h in var.list : h.name]) == []", "reverse(flatten(var.list[*].name)) == []"),
        ("sort([f$0or h in var.list : h.name]) == []", "sort(var.list[*].name) == []"),
        ("({ a = [f$0or h in var.list : h.name] }[*])[0].a == []", "({ a = flatten(var.list[*].name) }[*])[0].a == []"),
        ("([f$0or h in var.list : h.ips][*])[0] == []", "((var.list[*].ips)[*])[0] == []"),
        ("([f$0or h in var.list : h.disk][0][*]) == []", "((var.list[*].disk)[0][*]) == []"),
        (
            "[for a in [[f$0or h in var.list : h.name]] : [for b in [[1]] : b == []]]",
            "[for a in [var.list[*].name] : [for b in [[1]] : b == []]]",
        ),
        ("contains([f$0or h in var.list : h.ips], var.one.ips)", "contains(var.list[*].ips, var.one.ips)"),
        ("[f$0or h in var.list : h.ips][0] == []", "(var.list[*].ips)[0] == []"),
        ("[f$0or h in var.list : h.name] == null", "var.list[*].name == null"),
        ("null == [f$0or h in var.list : h.name]", "null == var.list[*].name"),
        (
            "concat([[f$0or h in var.list : h.name], var.list[*].port]...)",
            "concat([flatten(var.list[*].name), var.list[*].port]...)",
        ),
        ("var.on ? [f$0or h in var.list : h.name] : null", "var.on ? var.list[*].name : null"),
        (
            "var.on ? { a = [f$0or h in var.list : h.name], b = 1, c = [] } : { a = [], b = 2, c = [] }",
            "var.on ? { a = var.list[*].name, b = 1, c = [] } : { a = [], b = 2, c = [] }",
        ),
        (
            "var.on ? { a = [f$0or h in var.list : h.name] } : { b = var.one.ips, c = [] }",
            "var.on ? { a = var.list[*].name } : { b = var.one.ips, c = [] }",
        ),
        ("var.on ? [f$0or h in var.list : h.name] : var.one.ips", "var.on ? var.list[*].name : var.one.ips"),
        ("var.on ? [f$0or h in var.list : h.zones] : [var.one.zones]", "var.on ? var.list[*].zones : [var.one.zones]"),
        ("var.on ? [f$0or h in var.list : h.tags] : [var.one.tags]", "var.on ? var.list[*].tags : [var.one.tags]"),
        ("var.on ? [[f$0or h in var.list : h.name], 1] : [[], 2]", "var.on ? [flatten(var.list[*].name), 1] : [[], 2]"),
        (
            "var.on ? [f$0or h in var.list : h.name] : flatten(var.any)",
            "var.on ? flatten(var.list[*].name) : flatten(var.any)",
        ),
        ("flatten([[f$0or h in var.list : h.ips]]) == var.any", "flatten([var.list[*].ips]) == var.any"),
        ("{ a = [f$0or h in var.list : h.name], b = 1 }.b == var.any", "{ a = var.list[*].name, b = 1 }.b == var.any"),
        ("var.on ? [f$0or h in var.list : h.port] : var.one.ips", "var.on ? flatten(var.list[*].port) : var.one.ips"),
        ("([f$0or h in var.list : h.disk][*])[0] == var.any", "((var.list[*].disk)[*])[0] == var.any"),
        ("({ a = [f$0or h in var.list : h.ips] }[*].a)[0][0] == []", "({ a = var.list[*].ips }[*].a)[0][0] == []"),
        ('[f$0or h in var.list : h.name] != "a"', 'var.list[*].name != "a"'),
        ("upper(one([f$0or h in var.list : h.name]))", "upper(one(var.list[*].name))"),
        (
            "flatten([var.on ? [f$0or h in var.list : h.name] : null]) == var.any",
            "flatten([var.on ? flatten(var.list[*].name) : null]) == var.any",
        ),
    ],
)
def test_converted(expression: str, expected: str) -> None:
    assert rewrites(LOCAL % expression, FILES)[0][0] == LOCAL % expected


@pytest.mark.parametrize(
    ("expression", "label"),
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
        ("one([f$0or h in var.list : h.nics])", "`one`"),
        ('templatefile("a.tftpl", { names = var.list[$0*].name })', "`templatefile`"),
        (f"{{ tags = {LOOP} }}\n  y = templatestring(var.one.name, local.x)", "`templatestring`"),
        ('[f$0or h in var.list : h.nics[*]["ip"]]', "of the same type"),
        ("one(toset(var.list[*].port[*]))[$0*]", "if it's not null"),
        ("var.any[$0*]", "if it's not a list"),
        ("try(try(var.any[$0*].name)[0], [])", "if it's a list"),
        ("try(length(var.any[$0*].name), [])", "if it's a list"),
        ("tolist([var.list[$0*].ips]) == var.any", "`tolist`"),
        ("concat(var.list[$0*].port, var.list[*].up)", "`concat`"),
        ("can([f$0or h in var.any : h.name])", "if it's a list"),
        ("[f$0or h in var.list : h.disk[*].size]", "of the same type"),
        ("try(var.list[$0*].disk[*].size, [])", "of the same type"),
        ("[f$0or h in var.list : h.name[*]]", "of the same type"),
        ("[f$0or h in var.list : h.tags[*]]", "of the same type"),
        ("[var.list, null][var.any][$0*].name", "if it's not null"),
        ('try([f$0or h in [var.list, null][var.any] : h.name], ["none"])', "if it's not null"),
        ('try(var.any[$0*].name, ["none"])', "if it's a list"),
        ("var.any.$0*.nics[0] == []", "`==`"),
        ("var.any[$0*].name == []", "`==`"),
        ("var.on ? var.one.zones : [f$0or h in var.list : h.ips]", "the conditional"),
        ("concat(var.list[$0*].name, var.list[*].port)", "`concat`"),
        ("var.on ? [f$0or h in var.any : h.name] : [for h in var.any : h.id]", "the conditional"),
    ],
)
def test_labelled(expression: str, label: str) -> None:
    first = menu(LOCAL % expression, FILES)[0]
    assert not first.disabled
    assert label in first.title.partition("(")[2]


def test_a_labelled_form_keeps_the_type_as_far_as_it_can():
    text = LOCAL % "distinct(var.list[*].name) == var.list[$0*].name"
    first = menu(text, FILES)[0]
    assert first.title == "Convert to a `for` expression (may change the result of `==`)"
    assert after(text, first) == LOCAL % "distinct(var.list[*].name) == tolist([for o in var.list : o.name])"


@pytest.mark.parametrize(
    ("default", "loop", "splats"),
    [
        ("null", "[f$0or job in var.jobs : job.id]", ["var.jobs[*].id", "values(var.jobs)[*].id"]),
        ("null", "[f$0or key, job in var.jobs : job.id]", ["values(var.jobs)[*].id", "var.jobs[*].id"]),
        ("{}", "[f$0or job in var.jobs : job.id]", ["values(var.jobs)[*].id", "var.jobs[*].id"]),
        ("[{ id = 1 }]", "[f$0or key, job in var.jobs : job.id]", ["var.jobs[*].id", "values(var.jobs)[*].id"]),
    ],
)
def test_an_unknown_source_gets_both_splats_in_the_order_of_its_default(default, loop, splats):
    found = menu(LOCAL % loop, {"main.tf": f'variable "jobs" {{ default = {default} }}'})[:2]
    assert [after(LOCAL % loop, action) for action in found] == [LOCAL % splat for splat in splats]
    for action, splat in zip(found, splats, strict=True):
        assert action.title == f"Convert to a splat (if it's a {'map' if 'values' in splat else 'list'})"


@pytest.mark.parametrize(
    ("expression", "reason"),
    [
        ("[f$0or h in var.list : h.name # why\n]", "A comment"),
        (f'lookup(tomap({{ a = var.one.ips }}), "b", {LOOP})', "`lookup`"),
        ("[f$0or h in var.list : h.name if h.up]", "can't filter"),
        ("[f$0or h in tolist([{ a = [1] }]) : h.a] == [[1]]", "would change the result of `==`"),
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
        ('resource "terraform_data" "a" {\n  input = %s\n}\n', True),
        ('resource "terraform_data" "a" {\n  for_each = { a = %s }\n  input = each.value == []\n}\n', True),
        ('resource "terraform_data" "a" {\n  for_each = toset(%s)\n  input = each.value == var.any\n}\n', False),
        ('resource "terraform_data" "a" {\n  input = join(",", %s)\n}\n', False),
        ('resource "a" "b" {\n  dynamic "c" {\n    for_each = [%s]\n    labels   = c.value == []\n  }\n}\n', True),
    ],
)
def test_readers_of_an_argument(block: str, needs_tuple: bool) -> None:
    child = 'variable "typed" { type = list(string) }\nvariable "untyped" {}\nlocals { a = var.typed == var.untyped }\n'
    converted, _ = rewrites(block % "[f$0or h in var.list : h.name]", {**FILES, "m/main.tf": child})
    assert converted[0] == block % ("flatten(var.list[*].name)" if needs_tuple else "var.list[*].name")


def test_a_conversion_that_cannot_keep_the_stored_type_has_a_label():
    block = f'resource "terraform_data" "a" {{\n  input = {LOOP}\n}}\n'
    assert menu(block, FILES)[0].title == "Convert to a splat (may change the result of `input`)"


TRIGGER = 'resource "terraform_data" "a" {\n  triggers_replace = %s\n}\n'
STORING_CHILD = 'variable "typed" { type = string }\nvariable "untyped" {}\n' + TRIGGER % "[var.typed, var.untyped]"


@pytest.mark.parametrize(
    ("block", "is_stored"),
    [
        (TRIGGER, True),
        (TRIGGER % "{ host = [(%s)] }", True),
        (TRIGGER % '"${%s}"', True),
        (TRIGGER % "var.on ? %s : null", True),
        (TRIGGER % 'try(%s, "")', True),
        (TRIGGER % 'concat(["a"], [%s])', True),
        (TRIGGER % "tolist([%s])", True),
        (TRIGGER % "var.on ? %s : var.any", True),
        (LOCAL + TRIGGER % "local.x", True),
        (LOCAL + TRIGGER % "[local.x == var.any, local.x, local.x == var.any]", True),
        ('resource "terraform_data" "a" {\n  input = %s\n}\n', True),
        ('module "m" {\n  source = "./m"\n  untyped = %s\n}\n', True),
        ('module "m" {\n  source = "./m"\n  typed = %s\n}\n', False),
        (TRIGGER % '"a${%s}"', False),
        (TRIGGER % "jsonencode([%s])", False),
        (TRIGGER % "%s == var.any", False),
        (TRIGGER % 'var.on ? %s : ""', False),
        (TRIGGER % 'coalesce(%s, "a")', False),
        (LOCAL + TRIGGER % "upper(local.x)", False),
        ('resource "other_thing" "a" {\n  input = %s\n}\n', False),
        ('output "a" {\n  value = %s\n}\n', False),
    ],
)
def test_the_null_of_one_keeps_its_type_where_the_state_stores_it(block, is_stored):
    files = {**FILES, "m/main.tf": STORING_CHILD}
    converted, _ = rewrites(block % "one([f$0or h in var.list : h.name])", files)
    assert converted[0] == block % ("one(flatten(var.list[*].name))" if is_stored else "one(var.list[*].name)")
    label = " (may change the result of `one`)" if is_stored else ""
    assert menu(block % "one(var.list[$0*].name)", files)[0].title == f"Convert to a `for` expression{label}"


def test_one_gives_no_null_for_a_list_that_has_an_element():
    converted, _ = rewrites(TRIGGER % 'one(tolist([{ a = "x" }])[$0*].a)', FILES)
    assert converted[0] == TRIGGER % 'one([for o in tolist([{ a = "x" }]) : o.a])'


def test_locals_that_read_each_other():
    converted, _ = rewrites(LOCAL % f"try({LOOP}, local.y)\n  y = local.x", FILES)
    assert converted[0] == LOCAL % "try(var.list[*].tags, local.y)\n  y = local.x"


def test_a_declared_list_may_be_a_tuple_in_an_assertion():
    run = 'run "a" {\n  assert { condition = var.list[$0*].name == ["a"] }\n}\n'
    assert "`==`" in menu(run, FILES)[0].title


def test_an_idiom_stays_if_try_sees_other_elements_fail() -> None:
    assert rewrites(LOCAL % 'try(e$0lement(var.list[*].tags.env, 0), "")', FILES) == ([], [])


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("a = [\n    f$0or o in f(\n      x,\n    ) : o.a\n  ]", "a = f(\n    x,\n  )[*].a"),
        ("a = [\n    f$0or o in x : o.a\n  ]\n  long = 1", "a    = x[*].a\n  long = 1"),
        ("a = x[$0*].a # one\n  b = 1      # two", "a = [for o in x : o.a] # one\n  b = 1                  # two"),
        ("a = x[$0*].a\n     unformatted = 1", "a = [for o in x : o.a]\n     unformatted = 1"),
    ],
)
def test_formatting(old: str, new: str) -> None:
    assert rewrites(f"locals {{\n  {old}\n}}\n", {})[0][0] == f"locals {{\n  {new}\n}}\n"


@pytest.mark.parametrize(
    ("expression", "converted"),
    [
        ("[f$0or h in var.on : h]", []),
        ("[f$0or h in var.list : [for nic in h.nics : nic.ports[h.port]]]", []),
        ("var.any[$0*][0][1]", ["[for o in var.any : o[0][1]]"]),  # `.*.0.1` would hold the number 0.1.
        ("try([[1], []].$0*.0[0], 2)", ["try([for o in [[1], []] : o[0]][0], 2)"]),
    ],
)
def test_no_form_with_another_meaning(expression, converted):
    assert rewrites(LOCAL % expression, FILES)[0] == [LOCAL % code for code in converted]


def test_an_untyped_variable_that_is_null_by_default_may_be_one_value():
    found = menu(LOCAL % "var.site[$0*].id", {"main.tf": 'variable "site" { default = null }'})
    assert [action.title for action in found[:2]] == [
        "Convert to a `for` expression (if it's a list)",
        "Convert to a null check (if it's not a list; may make the result sensitive)",
    ]


def test_a_list_that_is_null_by_default_gets_no_null_check_because_its_splat_fails_too():
    variable = 'variable "sites" {\n  type    = list(object({ id = string }))\n  default = null\n}\n'
    converted, _ = rewrites(LOCAL % 'try(var.sites[$0*].id, ["none"])', {"main.tf": variable})
    assert converted[0] == LOCAL % 'try([for site in var.sites : site.id], ["none"])'


def test_a_splat_converts_next_to_a_broken_line():
    first, *_ = menu(LOCAL % "[\n    var.any[$0*],\n    var.,\n  ]", FILES)
    assert (first.title, first.disabled) == (
        "Convert to a null check (if it's not a list; may make the result sensitive)",
        None,
    )


def test_a_loop_with_a_broken_source_has_no_splat():
    found = rewrites(LOCAL % "[\n    f$0or h in var. :\n    h.name\n  ]", FILES)
    assert found == ([], ["A splat can only read attributes and indexes of a list's elements"])
