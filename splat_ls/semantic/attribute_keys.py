"""Follows an attribute backward, to the keys, types and outputs that define it.

Each expression is asked for a path into its value, and passes the question on: `each.value.zone` asks `for_each` for
`(ANY, "zone")`, and a `for` there asks its body for `("zone",)`.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import islice
from typing import Final, NamedTuple, TypeAlias

from splat_ls.functions.signatures import Trait, has_trait
from splat_ls.module.declaration import Declaration, Repetition
from splat_ls.module.module import Module
from splat_ls.semantic.context import Context
from splat_ls.semantic.definitions import argument_context, binding_iteration
from splat_ls.semantic.value_path import ANY, ValuePath, Wildcard, from_key, in_element, in_entry, path_through
from splat_ls.syntax.nodes import (
    Call,
    Conditional,
    For,
    Object,
    Traversal,
    Tuple,
    Variable,
    key_name,
    literal_text,
)

_MAX_QUESTIONS: Final = 5_000
"""In a cycle of locals, paths can grow forever."""


class Key(NamedTuple):
    """An item of an object, or of an object type."""

    name: Context
    value: Context


class Output(NamedTuple):
    module: Module
    address: str


class _Question(NamedTuple):
    context: Context
    path: ValuePath


_Answers: TypeAlias = Iterator[Key | Output | _Question]


def defining_keys(start: Context, path: ValuePath) -> list[Key | Output]:
    """Returns the keys and outputs that define the end of a path into a node's value. Providers have none."""
    found: list[Key | Output] = []
    waiting = [_Question(start, path)]
    seen = set()
    for context, wanted in islice(waiting, _MAX_QUESTIONS):
        for answer in _ask(context.unwrapped, wanted):
            if not isinstance(answer, _Question):
                found.append(answer)
            elif answer.path and (answer.context.identity, answer.path) not in seen:
                seen.add((answer.context.identity, answer.path))
                waiting.append(answer)
    return found


def _ask(context: Context, path: ValuePath) -> _Answers:
    match node := context.node:
        case Conditional():
            yield _Question(context.inside(node.yes), path)
            yield _Question(context.inside(node.no), path)
        case Tuple():
            items = node.items[path[0] : path[0] + 1] if isinstance(path[0], int) else node.items
            yield from (_Question(context.inside(item), in_element(path)) for item in items)
        case Object():
            yield from _ask_object(context, node, path)
        case For():
            yield from _ask_loop(context, node, path)
        case Call() if node.arguments and _is_in_type(context):
            yield _ask_type(context, node, path)
        case Call() if node.arguments:
            for argument, inner in _ask_function(context, node, path):
                is_expanded = node.expand and argument.node is node.arguments[-1]
                yield _Question(argument, (ANY, *inner) if is_expanded else inner)
        case Traversal():
            inner = path_through(node.steps, path)
            if inner[-1] == path[-1]:  # `hosts[*].name` is a list, so it has no `.zone`.
                yield _Question(context.inside(node.source), inner)
        case Variable():
            yield from _ask_name(context, node.name, path)


def _ask_object(context: Context, node: Object, path: ValuePath) -> _Answers:
    wanted, *rest = from_key(path)
    for item in node.items:
        name = key_name(item)
        value = context.inside(item).inside(item.value)
        if rest and (wanted is ANY or name in (wanted, None)):
            yield _Question(value, tuple(rest))
        elif name == wanted:
            yield Key(context.inside(item).inside(item.key), value)


def _ask_loop(context: Context, loop: For, path: ValuePath) -> _Answers:
    body = context.inside(loop.body)
    if not loop.braces:
        yield _Question(body, in_element(path))
    elif rest := in_entry(path):
        if isinstance(loop.body, Variable) and loop.body.name == loop.value_name and _keeps_keys(loop):
            yield _Question(context.inside(loop.source), path)  # It only filters, so the key still tells which member.
        else:
            yield _Question(body, in_element(rest) if loop.grouping else rest)
    elif _keeps_keys(loop):
        yield _Question(context.inside(loop.source), path)  # `{ for k, v in host : k => v if v != null }`


def _keeps_keys(loop: For) -> bool:
    return isinstance(loop.key, Variable) and loop.key.name == loop.key_name and not loop.grouping


def _is_in_type(context: Context) -> bool:
    return context.placed.blocks[-1].type == "variable" and context.placed.attribute.name == "type"


def _ask_type(context: Context, constructor: Call, path: ValuePath) -> _Question:
    inner = context.inside(constructor.arguments[0])
    match constructor.name:
        case "list" | "set":
            return _Question(inner, in_element(path))
        case "map":
            return _Question(inner, in_entry(path))
    return _Question(inner, path)  # `object({ … })`, `tuple([…])`, `optional(…)`


def _ask_function(context: Context, call: Call, path: ValuePath) -> list[_Question]:
    arguments = [context.inside(argument).unwrapped for argument in call.arguments]
    element = in_element(path)
    match call.name, arguments:
        case "merge", _:
            return [_Question(argument, path) for argument in _not_overridden(arguments, from_key(path)[0])]
        case "lookup", [source, key, *defaults]:
            member = _Question(source, (literal_text(key.node) or ANY, *path))
            return [member, *[_Question(default, path) for default in defaults]]
        case "element" | "one", [source, *_]:
            return [_Question(source, (ANY, *path))]
        case "zipmap", [_, members] if in_entry(path):
            return [_Question(members, (ANY, *in_entry(path)))]
        case "setproduct", _ if in_element(element):
            factors = arguments[element[0] : element[0] + 1] if isinstance(element[0], int) else arguments
            return [_Question(factor, (ANY, *in_element(element))) for factor in factors]
        case "slice" | "setsubtract", [source, *_] if element:
            return [_Question(source, (ANY, *element))]
        case name, [lists] if has_trait(name, Trait.FLATTENS) and element:
            return [_Question(lists, (Wildcard.FLATTEN, *element))]
        case name, _ if has_trait(name, Trait.KEEPS_ELEMENTS):
            if has_trait(name, Trait.PICKS_ARGUMENT) or not context.value().is_sequence:
                return [_Question(argument, path) for argument in arguments]
            if element:  # Positions may change, and `values` takes a map.
                return [_Question(argument, (ANY, *element)) for argument in arguments]
    return []


def _not_overridden(merged: list[Context], name: str | int | Wildcard) -> list[Context]:
    """Returns the arguments of `merge` from the last one that spells out a key."""
    for position, argument in reversed(list(enumerate(merged))):
        if isinstance(argument.node, Object) and any(key_name(item) == name for item in argument.node.items):
            return merged[position:]
    return merged


def _ask_name(context: Context, root: str, path: ValuePath) -> _Answers:
    """Asks a loop variable, an iterator, `var`, `local` or `module`."""
    name = path[0]
    rest = path[1:]
    if iteration := binding_iteration(context):
        if iteration.element_code == root:
            yield _Question(iteration.source, (ANY, *path))
        elif iteration.is_block and name == "value" and rest:
            yield _Question(iteration.source, (ANY, *rest))
        return

    module = context.module
    declaration = module.declaration(f"{root}.{name}")
    if declaration is None or not rest or context.placed.blocks[-1].type == "variable":
        return  # The engine refuses `default = var.x`, which could be a cycle.
    if root == "local" and (value := argument_context(module, declaration, "value")):
        yield _Question(value, rest)
    elif root == "var":
        yield from _in_argument(module, declaration, "type", rest) or _in_argument(module, declaration, "default", rest)
    elif root == "module" and (child := module.child(str(name))):
        yield from _ask_call(declaration, child, rest)


def _in_argument(module: Module, variable: Declaration, argument: str, path: ValuePath) -> list[Key | Output]:
    written = argument_context(module, variable, argument)
    return defining_keys(written, path) if written else []


def _ask_call(call: Declaration, child: Module, path: ValuePath) -> _Answers:
    if call.repetition is Repetition.COUNT:
        path = in_element(path)
    elif call.repetition is Repetition.FOR_EACH:
        path = in_entry(path)
    output = child.declaration(f"output.{from_key(path)[0]}") if path else None
    if output is None:
        return
    if not in_entry(path):
        yield Output(child, output.address)
    elif value := argument_context(child, output, "value"):
        yield _Question(value, in_entry(path))
