"""Finds the code that would notice if a list became a tuple, or a tuple a list.

Most code doesn't. But a comparison includes the type, and conditionals and some functions convert their operands to
one type. So the change is followed through the enclosing expressions, locals, loop variables and the variables of local
modules. It isn't followed out of the module's outputs, or into remote modules, providers and template files.
Nor is the type of the null that `one` returns for an empty list of strings, numbers or objects.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import takewhile
from typing import Final, TypeAlias

from splat_ls.functions.signatures import signature
from splat_ls.module.expected_type import expectation
from splat_ls.semantic.context import Context, contexts, splats
from splat_ls.semantic.readers import readers
from splat_ls.syntax.items import PlacedAttribute, attributes_in
from splat_ls.syntax.nodes import (
    Binary,
    Call,
    Conditional,
    For,
    FullSplatStep,
    LegacySplatStep,
    ObjectItem,
    TemplateFor,
    Traversal,
    Tuple,
    Variable,
)
from splat_ls.value.type import SCALARS, UNKNOWN_TYPE, Kind, Type
from splat_ls.value.value import Nullness, Value

_CONVERTING: Final = frozenset({"distinct", "setintersection", "setsubtract", "setunion", "tolist", "tomap", "toset"})
"""Functions that return the same kind of collection for any kind of argument."""

_UNIFYING: Final = _CONVERTING | {"chunklist", "coalesce", "concat", "matchkeys"}
_ADDED_DEPTH: Final = {"element": -1, "one": -1, "chunklist": 1, "setproduct": 1}


@dataclass(frozen=True)
class TypeChange:
    """A change to the type of a value. It reaches at most `depth` levels into the value: 0 leaves the elements alone.

    `only_if_empty`: only the element type of an empty collection changes. `tolist([])` isn't a `list(string)`.
    """

    depth: int = 0
    only_if_empty: bool = False

    def nested(self, levels: int) -> TypeChange:
        return replace(self, depth=self.depth + levels)


_Effects: TypeAlias = Iterator[tuple[Context, TypeChange] | str]
"""The expressions whose type changes in turn, and the names of the operations whose result may change."""


def find_observer(context: Context, change: TypeChange) -> str | None:
    """Returns the name of an operation whose result may depend on a change to a node's type, None if there's none."""
    waiting, seen = [(context, change)], set()
    while waiting:
        context, change = waiting.pop()
        key = context.placed, context.span(), change
        if key in seen or change.depth < 0 or _is_scalar(context.value(context.node)):
            continue
        seen.add(key)
        # Locals that contain each other would nest without end.
        for effect in _effects(context.outer, change) if change.depth < 20 else ["other code"]:
            if isinstance(effect, str):
                return effect
            waiting.append(effect)
    return None


def _effects(context: Context, change: TypeChange) -> _Effects:
    if not context.parents:
        yield from _attribute_effects(context, change)
        return
    node, parent = context.node, _parent(context)
    match parent.node:
        case Binary(operator="==" | "!=" as operator, left=left, right=right):
            if _affects_equality(change, parent.value(right if node is left else left)):
                yield f"`{operator}`"
        case Conditional(yes=yes, no=no) if node is yes or node is no:
            is_affected = _affects_unification(context, change, [parent.value(yes), parent.value(no)])
            yield "the conditional" if is_affected else (parent, change)
        case Call() as call:
            yield from _call_effects(context, call, change)
        case Traversal():
            yield from _after_steps([parent], change)
        case For() | TemplateFor() as loop if node is loop.source:
            uses = _uses(context, [context.placed], loop.value_name) if change.depth else ()
            yield from ((use, change.nested(-1)) for use in uses if node.end <= use.node.start < loop.end)
        case For(body=body, grouping=grouping) if node is body:
            yield parent, change.nested(2 if grouping else 1)
        case Tuple():
            yield parent, change.nested(1)
        case ObjectItem():
            yield _parent(parent), change.nested(1)


def _call_effects(context: Context, call: Call, change: TypeChange) -> _Effects:
    name, result, is_first = call.name, _parent(context), context.node is call.arguments[0]
    values = [result.value(argument) for argument in call.arguments]
    if call.expand:
        values[-1] = values[-1].each
        change = change.nested(-1) if context.node is call.arguments[-1] else change
    others = [value for value, argument in zip(values, call.arguments, strict=True) if argument is not context.node]
    if change.depth < 0:
        return
    if name in ("contains", "index"):
        compared = (change.nested(-1), values[-1]) if is_first else (change, values[0].each)
        if _affects_equality(*compared):
            yield f"`{name}`"
    elif name == "flatten" or (name == "concat" and any(other.type.kind is Kind.TUPLE for other in others)):
        # The result is a tuple either way. Only its elements can differ, and `flatten` keeps null lists.
        if change.depth and not (_is_scalar(result.value(call).each) and values[0].each.null is Nullness.NEVER):
            yield result, change
    elif name == "one" and (result.value(call).is_sequence or (result.consumer and splats(_parent(result.outer)))):
        yield "`one`"  # The null that it returns for an empty list has a type, so a splat of it fails.
    elif name == "lookup":  # The default is converted to the element type of a map, but not of an object.
        is_affected = _affects_unification(context, change, [values[0].each, *values[2:]])
        yield "`lookup`" if is_affected else (result, change.nested(-1 if is_first else 0))
    elif name in _UNIFYING and _affects_unification(context, change, values):
        yield f"`{name}`"
    elif name in _CONVERTING and change.depth and change.only_if_empty:
        yield f"`{name}`"  # It can fail to unify an untyped empty list with a list of collections.
    elif name in _CONVERTING and not change.depth:
        if not result.value(call).length:
            yield result, TypeChange(only_if_empty=True)
    elif name != "templatefile" and not ((known := signature(name)) and known.result.is_exact):
        yield result, change.nested(_ADDED_DEPTH.get(name, 0))


def _attribute_effects(context: Context, change: TypeChange) -> _Effects:
    module, name, blocks = context.module, context.placed.attribute.name, context.placed.blocks
    block = blocks[-1]
    match block.type, block.labels, name:
        case "locals", _, _:
            yield from _after_steps(readers(module, f"local.{name}"), change.nested(1))
        case _, labels, "for_each":
            iterator = block.expression("iterator")
            default = labels[0] if block.type == "dynamic" and labels else "each"
            variable = iterator.name if isinstance(iterator, Variable) else default
            yield from ((use, change) for use in _uses(context, attributes_in(block, blocks[:-1]), variable))
        case "module", (label,), _ if child := module.child(label):
            if not expectation(module, context.placed).type.is_exact:
                yield from _after_steps(readers(child, f"var.{name}"), change.nested(1))
        case "resource", ("terraform_data", _), "triggers_replace":
            yield "`triggers_replace`"
        case "resource", ("terraform_data", label), "input":
            steps = 3 if block.attribute("count") or block.attribute("for_each") else 2
            yield from _after_steps(readers(module, f"terraform_data.{label}"), change.nested(steps))


def _after_steps(traversals: Iterable[Context], change: TypeChange) -> _Effects:
    """Yields the change to each traversal, given the change to its root. A splat passes it on."""
    for context in traversals:
        assert isinstance(context.node, Traversal)
        steps = takewhile(lambda step: not isinstance(step, FullSplatStep | LegacySplatStep), context.node.steps)
        left = change.nested(-len(list(steps)))
        if left.depth >= 0:
            wraps = any(not (each.site.each_steps or each.source_value.is_sequence) for each in splats(context))
            yield context, left.nested(1) if wraps else left


def _uses(context: Context, attributes: Iterable[PlacedAttribute], name: str) -> Iterator[Context]:
    for placed in attributes:
        for use in contexts(context.module, placed):
            if isinstance(use.node, Variable) and use.node.name == name:
                yield use


def _affects_equality(change: TypeChange, other: Value) -> bool:
    if change.depth < 0 or _is_scalar(other):
        return False
    return change != TypeChange(only_if_empty=True) or not (other.length or other.type.kind is Kind.TUPLE)


def _affects_unification(context: Context, change: TypeChange, operands: Sequence[Value]) -> bool:
    if change == TypeChange(only_if_empty=True) and context.value(context.node).each.type.kind is Kind.NUMBER:
        elements = {operand.each.type.kind for operand in operands}
        if elements == {Kind.NUMBER, Kind.STRING}:
            return False  # The result has strings, with or without the numbers.
    return not _are_uniform([operand.type for operand in operands])


def _are_uniform(types: Sequence[Type]) -> bool:
    """Returns whether unifying types converts nothing but tuples to lists and objects to maps."""
    types = [each for each in types if each.kind is not Kind.UNTYPED]
    kinds = {kind for each in types for kind in each.kinds or [Kind.UNKNOWN]}
    if kinds == {Kind.OBJECT} and all(each.shape and each.shape == types[0].shape for each in types):
        return all(map(_are_uniform, zip(*[each.members or () for each in types], strict=True)))
    if kinds and (kinds <= {Kind.LIST, Kind.TUPLE} or kinds <= {Kind.MAP, Kind.OBJECT} or kinds == {Kind.SET}):
        inner = [(each.element or UNKNOWN_TYPE,) if each.members is None else each.members for each in types]
        return _are_uniform([member for members in inner for member in members])
    return len([each for each in types if each.members != ()]) <= 1 or (len(kinds) == 1 and kinds <= SCALARS)


def _is_scalar(value: Value) -> bool:
    return value.type.kind in SCALARS or value.type.kind is Kind.UNTYPED


def _parent(context: Context) -> Context:
    return Context(context.attribute, context.parents[-1], context.parents[:-1])
