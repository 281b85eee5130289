"""Hovers of random locals: their type and value, read back from the text, fit what the engine computes."""

from __future__ import annotations

import re

import pytest

from splat_ls.evaluate.evaluate import evaluate
from splat_ls.ide.hover import hover
from splat_ls.syntax.nodes import Call, Object, Tuple, Variable, key_name
from splat_ls.syntax.parser import parse_expression
from tests.module.support import module_of
from tests.support.answer import scope_of
from tests.support.engine import SEED, ask
from tests.support.random_expressions import LOCALS, random_expressions

LOCAL = re.compile(r"^(\w+) = (.*)$", re.MULTILINE)
TYPES = {
    "b": "bool",
    "n": "number",
    "ls": "list(string)",
    "lo": "list(object({ id = string, n = number }))",
    "st": "set(string)",
    "so": "set(object({ id = number }))",
    "m": "map(string)",
    "mo": "map(object({ id = string }))",
}
"""The locals that the hovers only know by their type."""

KINDS = {
    "list": ("list", "tuple"),
    "set": ("set",),
    "list_or_set": ("list", "tuple", "set"),
    "map": ("map", "object"),
}
"""The engine's kinds that each word stands for."""


def shapes(expressions, types):
    """Yields what the hover of each expression shows, if the locals in `types` come from variables."""
    variables = "".join(f'variable "{name}" {{ type = {type_} }}\n' for name, type_ in types.items())
    inputs = LOCAL.sub(lambda line: f"{line[1]} = var.{line[1]}" if line[1] in types else line[0], LOCALS)
    text = f"{variables}locals {{{inputs}}}\n"
    starts = []
    for number, expression in enumerate(expressions):
        starts.append(len(text) + len("locals { "))
        text += f"locals {{ it_{number} = {expression} }}\n"
    module = module_of(text)
    for start in starts:
        found = hover(module.files["main.tf"], module, start)
        yield found and found.explanation.shape


def parsed_type(outline):
    return parse_expression(str(outline).replace("list or set", "list_or_set").replace("…", "_more = any"))


def fits(shown, type_, value):
    """Returns whether a value with the engine's type is one of the type that's shown."""
    if value is None:
        return True
    kind, inner = (type_, None) if isinstance(type_, str) else type_
    match shown:
        case Variable(name=name):
            return name in ("any", kind)
        case Call(name="optional", arguments=(argument,)):
            return fits(argument, type_, value)
        case Call(name="tuple", arguments=(Tuple(items=items),)):
            return kind == "tuple" and len(items) == len(value) and all(map(fits, items, inner, value))
        case Call(name="object", arguments=(Object(items=items),)) if kind in KINDS["map"]:
            attributes = {key_name(item) or evaluate(item.key, scope_of("")).data: item.value for item in items}
            others = attributes.get("_more")
            return all(
                fits(attributes.get(key, others), *member)
                for key, member in zip(value, members(type_, value), strict=True)
            )
        case Call(name=name, arguments=(element,)) if kind in KINDS.get(name, ()):
            return all(fits(element, *member) for member in members(type_, value))
    return False


def members(type_, value):
    """Returns the type and value of each member. They're paired by position, since the console doesn't quote names."""
    kind, inner = type_
    values = list(value.values()) if isinstance(value, dict) else value
    if kind == "object":
        return zip(inner.values(), values, strict=True)
    return zip(inner if kind == "tuple" else [inner] * len(values), values, strict=True)


def is_literal(outline):
    """Returns whether a value is shown without unknown parts, such as `(string)`."""
    return "(" not in str(outline)


@pytest.mark.engine
@pytest.mark.parametrize("types", [{}, TYPES], ids=["known", "typed"])
def test_random_hovers(types):
    expressions = random_expressions(SEED, count=1500, depth=2)
    cases = zip(expressions, shapes(expressions, types), ask(expressions, LOCALS), strict=True)
    shown = [(code, shape, answer) for code, shape, answer in cases if shape and not answer.error]

    typed = [(code, shape.type, answer) for code, shape, answer in shown if shape.type]
    assert len(typed) > 500
    false_types = [
        (code, str(type_), answer.type)
        for code, type_, answer in typed
        if not fits(parsed_type(type_), answer.type, answer.value)
    ]
    assert false_types == []

    valued = [(code, str(shape.value), answer) for code, shape, answer in shown if shape.value]
    literals = [(code, value, answer) for code, value, answer in valued if is_literal(value)]
    assert len(literals) > 200
    read_back = ask([value for _, value, _ in literals])
    false_values = [
        (code, value, answer.value)
        for (code, value, answer), written in zip(literals, read_back, strict=True)
        if written.value != answer.value or answer.sensitive
    ]
    assert false_values == []
