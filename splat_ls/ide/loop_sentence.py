"""Says in words what a `for` gives."""

from __future__ import annotations

import re
from typing import Final

from splat_ls.evaluate.evaluate import evaluate, loop_scope
from splat_ls.ide.wording import capitalized, elements, of_path, short_code
from splat_ls.semantic.context import Context
from splat_ls.splat.from_for import mentions, steps_from
from splat_ls.syntax.nodes import Expression, For, Variable, unwrap
from splat_ls.value.type import SEQUENCES, Kind

_WORD: Final = re.compile(r"(?!.{1,3}$)([a-z]{3,}_)*[a-z]{2,}[a-rt-z]")
_NOT_WORDS: Final = frozenset({"each", "elem", "index", "that", "value"})
_NAMES: Final = {
    Kind.BOOL: "true or false",
    Kind.STRING: "a string",
    Kind.NUMBER: "a number",
    Kind.OBJECT: "an object",
    Kind.MAP: "a map",
    Kind.LIST: "a list",
    Kind.SET: "a set",
    Kind.TUPLE: "a list",
}


def loop_sentence(context: Context) -> str:
    """Returns what a `for` gives if it doesn't fail."""
    loop = context.node
    assert isinstance(loop, For)
    found, condition = elements(context, loop.source), loop.condition
    if found.count == 0:
        return f"{'An empty map' if loop.braces else 'An empty list'}: there are no {found.name}s"
    is_filter = condition is not None and any(mentions(condition, name) for name in loop.names)
    each = _each(context, loop, is_filter=is_filter)
    sentence = _map(context, loop, each, is_filter=is_filter) if loop.braces else _list(context, loop, each)
    if condition is None or is_filter:
        return sentence
    return f"{sentence}. Empty if {short_code(context.one_line_of(condition)) or 'the condition'} is false"


def _word(name: str) -> str | None:
    """Returns a loop variable's name as people would say it, None if it isn't a word."""
    return name.replace("_", " ") if _WORD.fullmatch(name) and name not in _NOT_WORDS else None


def _each(context: Context, loop: For, *, is_filter: bool) -> str:
    """Returns what people call each element: the name of the loop's variable if that's a word."""
    found, name = elements(context, loop.source), loop.value_name
    is_singular = len(name) > 1 and context.source_text[: loop.source.end].endswith(f"{name}s")
    word = name.replace("_", " ") if is_singular else _word(name)
    if is_filter:
        return f"each {word or found.name} that meets the condition"
    return f"each {word}" if word else found.each


def _list(context: Context, loop: For, each: str) -> str:
    steps, kind = _steps(context, loop, loop.body), _body_kind(context, loop)
    if isinstance(loop.body, Variable) and loop.body.name == loop.key_name:
        return f"The {_own_key(context, loop)} of {each}"
    if steps is None and kind in SEQUENCES:
        return f"A list of lists: one for {each}"
    return capitalized(_given(steps, kind, each))


def _map(context: Context, loop: For, each: str, *, is_filter: bool) -> str:
    assert loop.key is not None
    key, body = (_steps(context, loop, node) for node in (loop.key, loop.body))
    kind = _body_kind(context, loop)
    name = unwrap(loop.key)
    keeps_key = isinstance(name, Variable) and name.name == loop.key_name
    if keeps_key and body == "" and context.value(loop.source).is_map and not loop.grouping:
        return "The elements that meet the condition, with their keys" if is_filter else "The map itself"
    if key == "" and not loop.grouping:
        return f"A map from {each} to {_NAMES.get(kind, 'a value') if body is None else 'itself'}"
    given = _given(body, kind, each)
    written = (key or "").removeprefix(".") or context.one_line_of(loop.key)
    by = _own_key(context, loop) if keeps_key else short_code(written)
    if by is None:
        return f"A map of lists: {given}" if loop.grouping else f"A map: {given}"
    return f"A map of lists: {given}, grouped by {by}" if loop.grouping else f"A map: {given}, by {by}"


def _steps(context: Context, loop: For, node: Expression) -> str | None:
    """Returns the steps that lead from the loop's variable to a node, None if it's anything else."""
    steps = steps_from(node, loop, context.source_text)
    return None if steps == "[*]" else steps


def _body_kind(context: Context, loop: For) -> Kind:
    return evaluate(loop.body, loop_scope(loop, context.scope)).type.kind


def _given(steps: str | None, kind: Kind, each: str) -> str:
    """Returns what there is for each element. `steps` lead there from the element, if it's a part of it."""
    if steps is None:
        return f"{_NAMES.get(kind, 'a value')} for {each}"
    return f"{of_path(steps)} {each}" if steps else each


def _own_key(context: Context, loop: For) -> str:
    """Returns what the first variable of a loop is."""
    if context.value(loop.source).type.kind in (Kind.LIST, Kind.TUPLE):
        return "position"
    return _word(loop.key_name or "") or "key"
