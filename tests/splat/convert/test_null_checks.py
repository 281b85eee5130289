"""`x == null ? [] : [x]` converts to `x[*]` where its result is iterated over."""

import pytest

from tests.support.findings import codes
from tests.support.hosts import FILES, inputs
from tests.support.rewrites import after, menu
from tests.support.terraform import outputs, write

DYNAMIC = 'resource "a_b" "c" {\n  dynamic "d" {\n    for_each = %s\n    content {}\n  }\n}\n'
MODULE = {**FILES, "names.tf": 'variable "names" { default = ["a"] }\n'}


@pytest.mark.parametrize("check", ["@ == null $0? [] : [@]", "(@ != null) $0? [@] : []"])
@pytest.mark.parametrize(
    ("source", "title"),
    [
        ("var.one", "Convert to a splat"),
        ("var.on", "Convert to a splat"),
        ("var.map", "Convert to a splat"),
        ("var.list[0].disk", "Convert to a splat"),
        ("var.any", "Convert to a splat (if it's not a list)"),
    ],
)
def test_it_converts_and_neither_form_has_a_finding(check, source, title):
    text = DYNAMIC % check.replace("@", source)
    (action,) = menu(text, MODULE)
    assert (action.title, after(text, action)) == (title, DYNAMIC % f"{source}[*]")
    assert codes(FILES["main.tf"] + text.replace("$0", "")) == []
    assert codes(FILES["main.tf"] + after(text, action)) == []


@pytest.mark.parametrize(
    "text",
    [
        DYNAMIC % "var.list == null $0? [] : [var.list]",
        DYNAMIC % "var.set == null $0? [] : [var.set]",
        DYNAMIC % "var.names == null $0? [] : [var.names]",
        DYNAMIC % "var.one != null $0? [] : [var.one]",
        DYNAMIC % "var.one == null $0? [] : [1]",
        "locals { x = var.one == null $0? [] : [var.one] }",
        "pasted = toset(var.one == null $0? [] : [var.one])",
    ],
)
def test_near_misses(text):
    assert menu(text, MODULE) == []


def test_an_outer_conditional_may_notice_the_new_type():
    (action,) = menu(DYNAMIC % "var.on ? (var.one == null $0? [] : [var.one]) : var.any", MODULE)
    assert action.title == "Convert to a splat (may change the result of the conditional)"


@pytest.mark.engine
def test_the_elements_stay_the_same(tmp_path):
    old = "[for host in var.list : [for disk in (host.disk == null $0? [] : [host.disk]) : disk.size]]"
    text = f'output "x" {{ value = [{old.replace("$0", "")}, {old}] }}'
    (action,) = menu(text, FILES)
    write(tmp_path, {**FILES, **inputs(2, 0), "case.tf": after(text, action)})
    assert outputs(tmp_path)["x"] == [[[2], []], [[2], []]]
