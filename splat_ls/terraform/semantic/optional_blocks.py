"""Evaluates code as if a block were *off*, whatever the defaults are. A block is off if it has no instances."""

from __future__ import annotations

from typing import Final

from splat_ls.base.span import Span, TextEdit
from splat_ls.hcl.evaluate.evaluate import evaluate
from splat_ls.hcl.syntax.nodes import Conditional
from splat_ls.hcl.value.value import Tristate, Value
from splat_ls.terraform.index.declaration import Declaration, Repetition
from splat_ls.terraform.module.instances import has_instances
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.semantic.context import AttributeContext, NodeContext
from splat_ls.terraform.semantic.references import definition

_OFF: Final = {Repetition.COUNT: "0", Repetition.FOR_EACH: "{}", Repetition.ENABLED: "false"}


def may_be_off(module: Module, block: Declaration) -> bool:
    """Returns whether some inputs may leave `block` without instances."""
    placed = block.placed(block.repetition.value)
    if placed is None:
        return False
    deciding = AttributeContext(module, placed)

    def is_on_with(value: Value) -> bool:
        return has_instances(block.repetition, value) is Tristate.YES

    # Look at each branch of a conditional, because the joined value is just an unknown number.
    # For example, `count = var.large ? 3 : 1` always gives an instance.
    match definition(module, placed.attribute.value):
        case Conditional(yes=yes, no=no) if all(is_on_with(evaluate(branch, deciding.scope)) for branch in (yes, no)):
            return False
    return not is_on_with(deciding.inference.value)


def while_off(context: NodeContext, block: Declaration) -> NodeContext:
    """Returns the same node in a variant of the module in which `block` is off. Requires `may_be_off`."""
    placed = block.placed(block.repetition.value)
    assert placed
    value_span = Span(placed.attribute.value_start, len(placed.attribute.text))
    edited = AttributeContext(context.module, placed).edited([TextEdit(value_span, _OFF[block.repetition])])
    return NodeContext(AttributeContext(edited.module, context.placed), context.node, context.parents)
