"""Whether something makes sure that a value isn't null before a splat reads it."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from splat_ls.lint.reach import is_caught
from splat_ls.semantic.context import Context, Splat
from splat_ls.splat.text import one_line
from splat_ls.syntax.items import Attribute
from splat_ls.syntax.nodes import Binary, Conditional, For, Node, TemplateIf, Traversal, walk

_MAX_LOCALS: Final = 10
"""How many local values in a row are followed."""


def is_guarded(splat: Splat) -> bool:
    """Returns whether the source of a splat is tested, or a failure is expected.

    A test is any condition that mentions the source: around the splat, or in the `count` or `for_each` of a block
    around it, also by way of a local value.
    """
    context, names = splat.context, tuple(_names(splat))
    if is_caught(context):
        return True
    for parent, child in zip(context.parents, (*context.parents, context.node)[1:], strict=True):
        condition = _condition(parent, child)
        if condition is not None and _mentions(context, condition, context.source_text, names):
            return True
    for block in context.placed.blocks:
        for _, attribute in block.attributes:
            repeats = attribute.name in ("count", "for_each") and attribute is not context.placed.attribute
            if repeats and attribute.value and _mentions(context, attribute.value, attribute.text, names):
                return True
    return False


def _condition(parent: Node, child: Node) -> Node | None:
    """Returns what's tested before `child` is evaluated."""
    match parent:
        case Conditional(condition=condition) | TemplateIf(condition=condition) if condition is not child:
            return condition
        case Binary(operator="&&" | "||", left=left) if left is not child:
            return left
        case For(condition=condition, source=source) if condition is not child and source is not child:
            return condition
        case _:
            return None


def _names(splat: Splat) -> Iterator[str]:
    """Yields the code of the source, and what it stands for if it's a local value."""
    name = splat.source_text
    for _ in range(_MAX_LOCALS):
        yield name
        local = _local(splat.context, name)
        if local is None or not isinstance(local.value, Traversal):
            return
        address = _address(name)
        name = one_line(local.text[local.value.start : local.value.end]) + name.removeprefix(address)


def _address(code: str) -> str:
    return ".".join(code.split(".")[:2]).split("[")[0]


def _local(context: Context, code: str) -> Attribute | None:
    """Returns the local value that code begins with."""
    declaration = context.module.declaration(_address(code)) if code.startswith("local.") else None
    return declaration.arguments.get("value") if declaration else None


def _mentions(
    context: Context, node: Node, text: str, names: tuple[str, ...], seen: frozenset[str] = frozenset()
) -> bool:
    """Returns whether one of `names` is used in a node of `text`, or in a local value that the node uses."""
    for inner in walk(node):
        if not isinstance(inner, Traversal):
            continue
        written = one_line(text[inner.start : inner.end])
        if any(written == name or written.startswith((f"{name}.", f"{name}[")) for name in names):
            return True
        address, local = _address(written), _local(context, written)
        value = local.value if local and address not in seen else None
        if local and value and _mentions(context, value, local.text, names, seen | {address}):
            return True
    return False
