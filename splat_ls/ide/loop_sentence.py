"""Describes a `for`: its result, filter, key and variables."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Final

from splat_ls.ide.wording import capitalized, elements, of_path
from splat_ls.semantic.context import Context
from splat_ls.semantic.messages import a_kind, as_code, short_code
from splat_ls.splat.from_for import mentions, steps_from
from splat_ls.splat.site import step_name
from splat_ls.syntax.nodes import Expression, For, Object, TemplateFor, Traversal, Variable, key_name, unwrap, walk
from splat_ls.value.type import Kind

_WORD: Final = re.compile(r"(?!.{1,3}$)([a-z]{3,}_)*[a-z]{2,}[a-rt-z]")
_NOT_WORDS: Final = frozenset({"each", "elem", "index", "that", "value"})
_MAX_NAMES: Final = 4


def loop_sentence(context: Context, loop: For) -> str:
    """Returns what a `for` gives if it doesn't fail. It's empty if words would say no more than the type."""
    found, condition = elements(context, loop.source), loop.condition
    if found.count == 0:
        return f"{'An empty map' if loop.braces else 'An empty list'}: there are no {found.name}s"
    word = _word(context, loop, loop.value_name)
    each, ending = f"each {word}" if word else found.each, ""
    if condition:
        test, inputs = short_code(context.one_line_of(condition)), _inputs(loop, condition)
        if any(mentions(condition, name) for name in loop.names):
            each = f"each {word or found.name}"
            ending = f", if {test}" if test else f", filtered by {inputs or 'the condition'}"
        else:
            ending = f". Empty if {test or 'the condition'} is false"
    picked = _picked(context, loop, each)
    if loop.key is None:
        return capitalized(picked + ending) if picked else ""
    key = steps_from(loop.key, loop, context.source_text)
    if key == "" and not loop.grouping:
        if _is_key(loop, loop.body):
            return f"A map from {each} to its {_own_key(context, loop)}{ending}"
        if to := short_code(context.one_line_of(loop.body)):
            return f"A map from {each} to {'itself' if picked == each else to}{ending}"
    by = short_code((key or "").removeprefix(".") or context.one_line_of(loop.key))
    if by is None and (inputs := _inputs(loop, loop.key)):
        by = f"a key based on {inputs}"
    if _is_key(loop, loop.key):
        by = _word(context, loop, loop.key_name or "") or _own_key(context, loop)
    kind, verb = ("A map of lists", "grouped by") if loop.grouping else ("A map", "by")
    return f"{kind}: {picked}, {verb} {by}{ending}" if picked and by else ""


def variable_sentence(context: Context, loop: For | TemplateFor, name: str) -> str:
    """Returns what one of a loop's variables stands for."""
    source = short_code(context.one_line_of(loop.source)) or "the collection"
    each = f"each {elements(context, loop.source).name} of {source}"
    return capitalized(each) if name == loop.value_name else f"The {_own_key(context, loop)} of {each}"


def _word(context: Context, loop: For, name: str) -> str | None:
    """Returns a loop variable's name as people would say it, None if it isn't a word."""
    is_singular = len(name) > 1 and context.source_text[: loop.source.end].endswith(f"{name}s")
    return name.replace("_", " ") if is_singular or (_WORD.fullmatch(name) and name not in _NOT_WORDS) else None


def _picked(context: Context, loop: For, each: str) -> str | None:
    """Returns the loop's body in words, None if there's no short way to say it."""
    body, steps = unwrap(loop.body), steps_from(unwrap(loop.body), loop, context.source_text)
    if steps not in (None, "[*]"):
        return f"{of_path(steps)} {each}" if steps else each
    if _is_key(loop, body):
        return f"the {_own_key(context, loop)} of {each}"
    if isinstance(body, For) and not (body.braces or loop.braces):
        return f"a list of lists: one for {each}"
    if isinstance(body, Object) and body.items and all(names := [key_name(item) for item in body.items]):
        return f"an object with {_listed(names)} for {each}"
    if written := short_code(context.one_line_of(body)):
        return f"{written} for {each}"
    inputs = _inputs(loop, body)
    return inputs and f"{a_kind(context.inside(body).value().type)} based on the {inputs} of {each}"


def _inputs(loop: For, node: Expression) -> str | None:
    """Lists the attributes of the element that a node reads, None if it also uses the element in another way."""
    uses = [each for each in walk(node) if isinstance(each, Variable) and each.name == loop.value_name]
    names = [step_name(each.steps[0]) for each in walk(node) if isinstance(each, Traversal) and each.source in uses]
    return _listed(names) if uses and len(names) == len(uses) and all(names) else None


def _listed(names: Iterable[str | None]) -> str:
    *first, last = [as_code(name) for name in dict.fromkeys(names) if name]
    if len(first) >= _MAX_NAMES:
        first, last = first[: _MAX_NAMES - 1], "more"
    return f"{', '.join(first)} and {last}" if first else last


def _is_key(loop: For, node: Expression) -> bool:
    return isinstance(inner := unwrap(node), Variable) and inner.name == loop.key_name


def _own_key(context: Context, loop: For | TemplateFor) -> str:
    """Returns the noun for the first of a loop's two variables."""
    source = context.value(loop.source)
    if source.is_sequence and Kind.SET not in source.type.kinds:
        return "position"
    return "key" if source.is_map else "value" if source.type.kind is Kind.SET else "key or position"
