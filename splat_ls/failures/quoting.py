"""The one place that decides what a finding may quote.

Findings end up in logs and pull requests. So no message or fix holds anything sensitive, nor a string or a key from a
tfvars file. Code that puts a value into a message asks here first, and all fixes pass through `may_write`.

The answer depends on the variables that an attribute reads. A mark on a value could get lost in a loop or function.
"""

from __future__ import annotations

from collections.abc import Iterable
from itertools import pairwise
from typing import Final

from splat_ls.module.module import Module
from splat_ls.module.variant import World
from splat_ls.semantic.context import AttributeContext, NodeContext
from splat_ls.sources.declaration import tfvars_address
from splat_ls.syntax.nodes import AttributeStep, Expression, Literal, ObjectItem, Tuple, key_name, walk
from splat_ls.syntax.parser import parse_expression
from splat_ls.value.shown import Detail, may_show
from splat_ls.value.value import Value

_OWN_NAMES: Final = frozenset({"key", "value", "index", "", ", "})
"""What fixes write themselves: `each.key`, `disk.value`, `count.index`, and the separators of `join`."""


def may_quote(value: Value, detail: Detail, attribute: AttributeContext) -> bool:
    """Returns whether a message may reveal a detail of a value that was computed in an attribute."""
    return may_show(value, detail) and (_has_no_text(value) or not _reads_private_text(attribute))


def may_quote_variable(plan: Module, variable: str) -> bool:
    """Returns whether a message may reveal the value that a variable has in a plan."""
    value = plan.value(variable)
    return may_show(value, Detail.VALUE) and (_has_no_text(value) or not _is_private(plan, [variable]))


def may_write(original: str, replacement: str, attribute: AttributeContext) -> bool:
    """Returns whether a fix may be offered. The correction of a typo could come from a key in tfvars."""
    if not _reads_private_text(attribute):
        return True
    old = parse_expression(original)
    new = parse_expression(replacement)
    if old is None or new is None:
        return False
    return _names(new) <= _names(old) | _OWN_NAMES


def place_in_type(entry: NodeContext) -> str:
    """Names a node in a tfvars file without any of its text, by its place in the type: `var.hosts[*].port`."""
    place = entry.attribute.child_variable
    type_ = entry.module.value(place).type
    for parent, child in pairwise((*entry.parents, entry.node)):
        if isinstance(parent, Tuple):
            place += "[*]"
            type_ = type_.member(parent.items.index(child) if type_.items else None)
        elif isinstance(parent, ObjectItem) and child is parent.value:
            name = key_name(parent)
            place += f".{name}" if name in (type_.attributes or ()) else "[*]"
            type_ = type_.member(name)
    return place


def _reads_private_text(attribute: AttributeContext) -> bool:
    module = attribute.module
    return module.world is not World.ANY_CALLER and _is_private(module, module.variables_read(attribute.placed))


def _is_private(module: Module, variables: Iterable[str]) -> bool:
    """Returns whether one of some variables may hold private text. Any new source of such values belongs here."""
    if module.world is World.CALL:
        return True  # The caller may pass on its own tfvars.
    return any(module.declaration(tfvars_address(variable)) for variable in variables)


def _has_no_text(value: Value) -> bool:
    return value.data in (None, True, False, "") or value.length == 0


def _names(expression: Expression) -> set[str | None]:
    """Returns the attributes, keys and strings that are written in an expression."""
    names: set[str | None] = set()
    for node in walk(expression):
        match node:
            case AttributeStep(name=name) | Literal(text=name):
                names.add(name)
            case ObjectItem():
                names.add(key_name(node))
    return names
