"""A broken line only costs its own entry."""

import tracemalloc

import pytest

from splat_ls.hcl.syntax.tree import Tree


def attributes_of(value, newline="\n"):
    text = "locals {\n  v = " + value.replace("\n", "\n  ") + "\n  w = 2\n}\n"
    return [placed.attribute for placed in Tree.of(text.replace("\n", newline)).sections[0].attributes()]


HOLES = {
    "rest of a line": "f(x[*].id,$0 var.)$0",
    "half-typed name": "f(x[*].id,$0 var.ho$0",
    "half-typed splat": "f(x[*].id,$0 y[*].$0",
    "no comma in a line": "[x[*].id$0 y]$0",
    "item in a line": "{ a = x[*].id,$0 b }$0",
    "no value": "{\n  $0b =$0\n  a = 1\n}",
    "after a comment": '{\n\n  # 😀\n  $0b$0\n\n  a = "é"\n}',
    "unclosed string": '{\n  $0b = "x$0\n  a = 1\n}',
    "unclosed interpolation": '{\n  $0b = "${x.$0\n  a = 1\n}',
    "unclosed call": 'merge({\n  $0b = upper("a"$0\n  a = 1\n})',
    "inner error": "{\n  $0b = [1, f(x.), 2]$0\n  a = 1\n}",
    "nested": "{\n  a = {\n    $0b = 1.2.3$0\n    c = 1\n  }\n}",
    "first line of an entry": "{\n  $0a {\n    c = 1\n  }$0\n  d = 1\n}",
    "heredoc": "{\n  $0a = <<A\n b = ${x.}\n A$0\n  d = 1\n}",
    "operator below": "{\n  $0a = on\n  ? 1\n  : 2$0\n  d = 1\n}",
    "no comma": "[\n  1,\n  $02$0\n  3,\n]",
    "two holes": "[\n  $0x.,$0\n  2,\n  $0y.,$0\n]",
    "adjacent holes": "[\n  $0x.,\n  y.,$0\n  2,\n]",
    "guarded line": "[\n  $0off ? nu\n  a[0].id,$0\n  2,\n]",
    "argument": "f(\n  $0x.,$0\n  y...\n)",
    "loop body": "[\n  for o in x :\n  $0o.$0\n]",
    "no arrow": "{\n  for o in on ? x : y :\n  $0o.id$0\n}",
    "loop condition": "[\n  for o in x :\n  o.id\n  $0if can(o.)$0\n]",
    "empty condition": "{\n  for k, o in x : k => o...\n  $0if$0\n}",
    "condition after a brace": "[\n  for o in x : {\n    id = o.id\n  } $0if o.$0\n]",
    "condition of two lines": "[\n  for o in x : o\n  $0if o.on &&\n  o.$0\n]",
    "condition of an outer loop": "[\n  for o in x : [\n    for p in o : p\n    if p\n  ]\n  $0if o.$0\n]",
    "body above a condition": "[\n  for o in x :\n  $0o.id +\n  if o.on$0\n]",
    "no source": "[\n  for o $0in$0\n  o.id\n]",
    "no colon": "{\n  for k, o $0in on ? x : y$0\n  k => o\n}",
    "source before the body": "[for o $0in var. :$0 {\n  id = o.id\n}]",
    "loop in a source": "[\n  for o $0in [for p in x : p if p !=$0\n  { id = o }\n]",
    "source above a loop": "[\n  for o $0in x$0\n  [for p in o : p]\n]",
    "argument of a source": "[\n  for o in f(\n    $0x.,$0\n    y\n  ) : o\n]",
    "inner loop variable": "{\n  $0a = [\n    for o\n    o.id\n  ]$0\n  d = 1\n}",
}


@pytest.mark.parametrize("marked", HOLES.values(), ids=HOLES)
@pytest.mark.parametrize("newline", ["\n", "\r\n"])
def test_holes(marked, newline):
    attribute, following = attributes_of(marked.replace("$0", ""), newline)
    holes = [attribute.text[hole.start : hole.end].replace(f"{newline}  ", "\n") for hole in attribute.unparsed]
    assert holes == marked.split("$0")[1::2]
    assert (attribute.value, following.text) == (None, "w = 2")


@pytest.mark.parametrize(
    "value",
    [
        pytest.param("[1, x., 2]", id="one line"),
        pytest.param("[x., y[*].id]", id="splat after the error"),
        pytest.param("[\n  for o\n  o.id\n]", id="loop variable"),
        pytest.param("[\n  for o in x :\n  o.id => o\n]", id="wrong brackets"),
        pytest.param("{\n  a =\n    b = 1\n  }\n  c = 1\n}", id="closes early"),
        pytest.param("[\n" + "  x.,\n" * 6 + "]", id="six holes"),
    ],
)
def test_nothing_is_recovered(value):
    assert attributes_of(value)[0].recovered is None


@pytest.mark.parametrize("value", ["f(", '"a', "{\n  b = f(\n  c = 1\n}"])
def test_an_unindented_value_does_not_swallow_the_next_argument(value):
    (section,) = Tree.of(f"locals {{\nv = {value}\n  w = 2\n}}\n").sections
    assert [placed.attribute.name for placed in section.attributes()] == ["v", "w"]


def test_a_long_broken_line_takes_little_memory():
    attribute, _ = attributes_of('[\n  "' + "a" * 200_000 + '" b,\n  1,\n]')
    assert attribute.value is None
    tracemalloc.start()
    recovered = attribute.recovered
    _, peak = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    assert recovered
    assert peak < 10 * len(attribute.text)
