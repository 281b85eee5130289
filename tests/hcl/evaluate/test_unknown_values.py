"""What's known of values that only a plan has."""

from __future__ import annotations

import pytest

from splat_ls.hcl.evaluate.evaluate import apply_steps, evaluate, loop_scope, new_state
from splat_ls.hcl.evaluate.type_constraint import conformed, value_of_type
from splat_ls.hcl.syntax.parser import parse_expression
from splat_ls.hcl.value.scope import Scope
from splat_ls.hcl.value.type import NUMBER, STRING, Kind
from splat_ls.hcl.value.value import (
    UNKNOWN,
    Nullness,
    Tristate,
    Value,
    join_values,
    object_value,
    repeated_value,
    unknown_value,
)
from tests.support.answer import evaluated
from tests.support.type_text import type_text

VARIABLES = {
    "any": "any",
    "disks": "list(object({ size = number, tags = optional(list(string)), name = optional(string, null) }))",
    "env": "string",
    "ids": "set(string)",
    "nets": "map(object({ cidr = string, tags = optional(list(string), []) }))",
    "on": "bool",
    "pair": "tuple([string, number])",
}
ID = unknown_value(STRING, Nullness.NEVER, Tristate.NO, computed=Tristate.YES)
INSTANCE = repeated_value(Kind.OBJECT, named={"id": ID})
NAMES: dict[tuple[str, ...], Value] = {
    ("aws_x", "counted"): repeated_value(Kind.TUPLE, INSTANCE),
    ("aws_x", "keyed"): repeated_value(Kind.OBJECT, INSTANCE),
    ("aws_x", "single"): INSTANCE,
    ("local", "stages"): evaluated('{ dev = { users = ["a"], n = 1 }, prod = { users = ["b", "c"] } }', Scope()),
    ("local", "wrong"): evaluated("[].a", Scope()),
}


def constraint(text: str) -> Value | None:
    expression = parse_expression(text)
    assert expression is not None
    return value_of_type(expression)


def lookup(names: tuple[str, ...]) -> tuple[Value, int] | None:
    value = constraint(VARIABLES[names[1]]) if names[0] == "var" else NAMES.get(names[:2])
    return (value, 2) if value else None


SCOPE = Scope(lookup)


@pytest.mark.parametrize(
    ("text", "type_"),
    [
        ("var.disks[*].size", "list(number)"),
        ("var.disks[*].nope", "Unsupported attribute"),
        ("[for d in var.disks : d.size]", "tuple"),
        ("var.disks[0]", "object({ name = string, size = number, tags = list(string) })"),
        ("var.ids[*]", "list(string)"),
        ("var.pair[*]", "tuple([string, number])"),
        ("var.env[*]", "tuple"),
        ("var.any[*]", "list or tuple"),
        ("values(var.nets)[*].cidr", "list(string)"),
        ("{ for k, n in var.nets : k => n.cidr }", "object"),
        ("keys(var.nets)", "list(string)"),
        ("values(aws_x.keyed)", "tuple"),
        ("aws_x.counted[*].id", "tuple"),
        ("coalesce(var.ids, [])", "set(string)"),
        ('var.on ? toset(["a"]) : []', "set(string)"),
        ('var.on ? ["a"] : []', "list(string)"),
        ("var.on ? aws_x.counted[*].id : []", "list or tuple"),
        ("var.on ? aws_x.single.id : null", "string"),
        ('var.on ? 1 : "a"', "string"),
        ("try(var.any.jobs, [])", "unknown"),
        ("try(var.disks, [])", "list(object({ name = string, size = number, tags = list(string) }))"),
        ("local.stages[var.env].users", "tuple"),
        ("lookup(local.stages, var.env, { users = [] }).users", "tuple"),
        ("merge({ a = 1 }, var.any)", "object"),
        ("merge(var.nets, var.nets)", "map(object({ cidr = string, tags = list(string) }))"),
        ("concat(var.disks[*].size, [1])", "tuple"),
        ("concat(var.disks[*].tags...)", "list(string)"),
        ("flatten(var.disks[*].tags)", "tuple"),
        ("setproduct(var.ids, [1])", "set(tuple([string, number]))"),
        ('csvdecode(file("a.csv"))[*].name', "list(string)"),
        ("(var.on ? { for k, n in var.nets : k => n } : {})[var.env].cidr", "string"),
        ("(var.on ? { for k, n in var.nets : k => n } : {})[var.env].cdir", "Unsupported attribute"),
        ("(var.on ? [for d in var.disks : { a = var.any }] : [])[0].b", "Unsupported attribute"),
        ('(var.on ? [for d in var.disks : d.size] : ["a"])[0]', "number or string"),
        ("flatten([for n in var.nets : var.on ? [for t in n.tags : { tag = t }] : []])[0].tag", "string"),
        ("merge(var.disks[0], { a = 1 }).size", "number"),
        ("merge(var.disks[0], { a = 1 }).sise", "Unsupported attribute"),
        ("merge(var.disks[0], var.any).sise", "unknown"),
        ("(var.on ? [for d in var.disks : merge(d, { a = 1 })] : [])[0].name", "string"),
        ("distinct([for d in var.disks : merge(d, { a = 1 })])[0].nmae", "Unsupported attribute"),
        ("local.stages[var.env].n", "number"),
        ("local.stages[var.env].m", "Unsupported attribute"),
        ("merge(var.disks[0], { a = 1 })[0]", "Invalid index"),
        ('[var.ids, keys(var.nets)][var.any]["a"]', "Invalid index"),
        ("provider::x::y(1)", "unknown"),
        ("local.wrong", "Unsupported attribute"),
        ("undeclared.x", "unknown"),
    ],
)
def test_type(text: str, type_: str) -> None:
    value = evaluated(text, SCOPE)
    assert (value.error or type_text(value.type)) == type_


@pytest.mark.parametrize(
    ("text", "null"),
    [
        ("var.disks", Nullness.MAYBE),
        ("var.disks[0].tags", Nullness.DEFAULT),
        ("var.disks[0].name", Nullness.DEFAULT),
        ("var.nets.a.tags", Nullness.NEVER),
        ("var.disks[*].tags", Nullness.NEVER),
        ("coalesce(var.disks, [])", Nullness.NEVER),
        ("var.disks == null ? [] : var.disks", Nullness.NEVER),
        ("var.disks != null && var.on ? var.disks : []", Nullness.NEVER),
        ("var.disks != null || var.on ? var.disks : []", Nullness.MAYBE),
        ("one([for d in var.disks : d.tags if d.tags != null])", Nullness.MAYBE),
    ],
)
def test_null(text: str, null: Nullness) -> None:
    assert evaluated(text, SCOPE).null is null


def test_members_inherit() -> None:
    secret = Value(join_values([unknown_value(STRING)]).type, sensitive=Tristate.YES, origin="var.a")
    value = object_value({"a": secret})
    member = value.member("a")
    assert member
    assert repr(member) == repr(secret)
    assert value.member("b") is None
    assert value.inherited(unknown_value(NUMBER)).sensitive is Tristate.UNKNOWN


def test_loop_scope() -> None:
    loop = parse_expression("[for k, n in var.nets : n.tags[*] if n.tags != null]")
    assert loop is not None
    scope = loop_scope(loop, SCOPE)  # type: ignore[arg-type]
    assert type_text(evaluated("n.cidr", scope).type) == "string"
    assert evaluated("n.tags", scope).null is Nullness.NEVER


def test_apply_steps() -> None:
    chain = parse_expression("x[*].size")
    assert chain is not None
    steps = chain.steps  # type: ignore[union-attr]
    assert type_text(apply_steps(evaluated("var.disks", SCOPE), steps, SCOPE).type) == "list(number)"
    assert apply_steps(evaluate(chain, SCOPE), steps, SCOPE).error is None


@pytest.mark.parametrize("text", ["strings", "list(strings)", "object({ a = b })", "object({ (a) = string })", "1"])
def test_other_expressions_are_no_types(text: str) -> None:
    assert constraint(text) is None


@pytest.mark.parametrize(
    ("argument", "size"),
    [
        ("{ size = 1 }", 1),
        ("{}", 2),
        ("{ size = null }", 2),
        ("{ size = var.on ? 1 : null }", UNKNOWN),
        ("var.on ? { size = 1 } : {}", UNKNOWN),
    ],
)
def test_an_optional_attribute_may_have_its_default(argument, size):
    assert passed(argument, "object({ size = optional(number, 2) })").member("size").data == size


def test_a_bare_list_keeps_its_elements():
    assert type_text(passed("var.disks[*].size", "list").type) == "list(number)"


def passed(argument, type_):
    return conformed(evaluated(argument, SCOPE), parse_expression(type_), constraint(type_), new_state())


def test_coalesce_may_skip_a_collection_that_may_not_convert():
    assert evaluated("coalesce([{}, { a = var.any, b = [1] }], [])", SCOPE).length is None
