"""Recognizes a collection that a condition can replace with an empty one: `on ? x : {}`."""

from __future__ import annotations

from splat_ls.base.record import Record
from splat_ls.hcl.functions.signatures import Trait, has_trait
from splat_ls.hcl.syntax.nodes import Call, Conditional, Expression, Node, Object, Tuple
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.semantic.references import definition


class OptionalCollection(Record):
    """The parts of `condition ? collection : fallback`, where `fallback` is empty. The branches may be swapped."""

    collection: Expression
    fallback: Expression
    condition: Expression
    truth: bool
    """The value of `condition` that selects `collection`."""


def optional_collection(module: Module, node: Node | None) -> OptionalCollection | None:
    """Returns the parts of `on ? x : []` or `off ? {} : x`, or None for any other node."""
    match node:
        case Conditional(condition=condition, yes=yes, no=no) if is_empty_collection(module, no):
            return OptionalCollection(yes, fallback=no, condition=condition, truth=True)
        case Conditional(condition=condition, yes=yes, no=no) if is_empty_collection(module, yes):
            return OptionalCollection(no, fallback=yes, condition=condition, truth=False)
    return None


def is_empty_collection(module: Module, node: Expression) -> bool:
    """Returns whether a node is like `[]`, `{}` or `toset([])`, also through locals."""
    written = definition(module, node)
    match written:
        case Call(name=name, arguments=(converted,)) if has_trait(name, Trait.CONVERTS):
            written = definition(module, converted)
    return isinstance(written, Tuple | Object) and not written.items
