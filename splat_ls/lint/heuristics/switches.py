"""Recognizes blocks with at most one instance, and the code that only runs if that instance exists.

`is_on` compares two sets of facts, such as "`var.a` is true".

- The needed facts come from the block's `count` or `enabled`. `count = var.a ? 1 : 0` needs `var.a` to be true.
- The known facts come from a node's guard. At `x[0]` in `var.a && var.b ? x[0] : null`, both variables are true.

The instance exists if the second set includes the first.
"""

from __future__ import annotations

from functools import partial
from typing import Final, TypeAlias

from splat_ls.base.record import replace
from splat_ls.hcl.syntax.nodes import (
    AttributeStep,
    Binary,
    Call,
    Conditional,
    Expression,
    Keyword,
    Number,
    Traversal,
    Tuple,
    Unary,
    Variable,
    literal_text,
    unwrap,
)
from splat_ls.terraform.index.declaration import Declaration, Repetition
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.definitions import Iteration
from splat_ls.terraform.semantic.optional_collections import OptionalCollection, optional_collection
from splat_ls.terraform.semantic.references import canonical, definition, exact_address, whole_block
from splat_ls.terraform.semantic.splat_site import SplatRole
from splat_ls.terraform.semantic.splats import Splat

_Fact: TypeAlias = tuple[Expression | None, bool]
"""A condition, and whether it holds."""

_MAX_STEPS: Final = 10
"""The maximum depth to which operators and locals are followed. Locals can form a cycle."""


def is_switch(module: Module, block: Declaration) -> bool:
    """Returns whether a block has one instance or none."""
    if block.repetition is Repetition.COUNT:
        return is_0_or_1(module, block.expression("count"))
    return block.repetition is Repetition.ENABLED


def names_switch(context: NodeContext, node: Expression) -> bool:
    """Returns whether `node` refers to a whole block with at most one instance."""
    block = whole_block(context, node)
    return block is not None and is_switch(context.module, block)


def has_at_most_one(splat: Splat) -> bool:
    """Returns whether a splat's source is a single value, or a block with at most one instance."""
    if splat.role is SplatRole.SINGLE:
        return True
    return names_switch(splat.context, splat.site.source)


def is_switch_iteration(iteration: Iteration) -> bool:
    """Returns whether an iteration is over `on ? [1] : []`, which only turns a block on."""
    source = iteration.source.unwrapped
    match optional_collection(source.module, source.node):
        case OptionalCollection(collection=Tuple(items=(item,))):
            return isinstance(item, Number | Keyword) or literal_text(item) is not None
    return False


def is_on(context: NodeContext, block: Declaration) -> bool:
    """Returns whether a node is only evaluated if the optional instance of `block` exists.

    With `count = var.on ? 1 : 0`, that's true of `x[0].id` in `var.on ? x[0].id : null`.
    """
    module = context.module
    if not is_switch(module, block):
        return False
    known = {canonical(module, fact) for fact in _facts_at(context)}
    needed = _implied(module, block.expression(block.repetition.value), truth=True)
    return all(canonical(module, fact) in known for fact in needed)


def switch_condition(module: Module, block: Declaration) -> _Fact | None:
    """Returns the condition of a `count` such as `var.on ? 2 : 0`, and the value that switches `block` on."""
    count = definition(module, block.expression("count"))
    if isinstance(count, Conditional):
        match definition(module, count.yes), definition(module, count.no):
            case _, Number(text="0"):
                return count.condition, True
            case Number(text="0"), _:
                return count.condition, False
    return None


def size_while_on(module: Module, count: Expression | None, steps: int = _MAX_STEPS) -> Expression | None:
    """Returns the `n` of a `count` such as `var.on ? n : 0`, and any other `count` as it is. Follows locals."""
    match count := definition(module, count):
        case Conditional(yes=size, no=Number(text="0")) | Conditional(yes=Number(text="0"), no=size) if steps:
            return size_while_on(module, size, steps - 1)
    return count


def are_opposite(module: Module, first: Declaration, second: Declaration) -> bool:
    """Returns whether switching `first` off switches `second` on, as with `var.on ? 1 : 0` and `var.on ? 0 : 1`."""
    match switch_condition(module, first), switch_condition(module, second):
        case (first_condition, first_truth), (second_condition, second_truth):
            known = {_comparable(module, fact) for fact in _implied(module, first_condition, not first_truth)}
            return all(_comparable(module, fact) in known for fact in _implied(module, second_condition, second_truth))
    return False


def _comparable(module: Module, fact: _Fact) -> object:
    """Returns a key that's equal for the usual spellings of a fact, such as `n > 0` and `n != 0`."""
    condition, truth = fact
    match condition:
        case Binary(operator=">", right=Number(text="0")):
            fact = replace(condition, operator="=="), not truth
        case Binary(operator="==", left=left, right=Keyword(name="true" | "false" as name)):
            fact = left, truth == (name == "true")
    return canonical(module, fact)


def guarding_variables(context: NodeContext) -> set[str]:
    """Returns the addresses of the variables that must be true, or must be false, for a node to be evaluated.

    For `x[0]` in `var.a && !var.b ? x[0] : null`, these are `var.a` and `var.b`.
    """
    addresses = [exact_address(condition) for condition, _ in _facts_at(context)]
    return {address for address in addresses if address and address.startswith("var.")}


def is_0_or_1(module: Module, count: Expression | None, steps: int = _MAX_STEPS) -> bool:
    """Returns whether a `count` is like `var.on ? 1 : 0`."""
    match definition(module, count):
        case Number(text="0" | "1"):
            return True
        case Conditional(yes=yes, no=no) if steps:
            return is_0_or_1(module, yes, steps - 1) and is_0_or_1(module, no, steps - 1)
        case Traversal(source=Variable(name="var"), steps=(AttributeStep(name=name),)):
            variable = module.declaration(f"var.{name}")
            return variable is not None and _is_flag(variable)
    return False


def _is_flag(variable: Declaration) -> bool:
    """Returns whether a variable is a bool, or is validated to be 0 or 1. A default of 0 or 1 isn't enough."""
    match variable.expression("type"), variable.expression("default"):
        case (Variable(name="bool"), _) | (_, Keyword(name="true" | "false")):
            # Terraform 0.11 accepted a bool as a count, as in `count = "${var.enabled}"`.
            return True
    return _allows_0_1(variable)


def _allows_0_1(variable: Declaration) -> bool:
    """Returns whether a `validation` limits the variable to 0 and 1, as `contains([0, 1], var.n)` does."""
    for validation in variable.block.blocks:
        match validation.expression("condition"):
            case Call(name="contains", arguments=(Tuple(items=items), tested)):
                has_only_0_1 = all(isinstance(item, Number) and item.text in ("0", "1") for item in items)
                if has_only_0_1 and exact_address(unwrap(tested)) == variable.address:
                    return True
    return False


def _facts_at(context: NodeContext) -> list[_Fact]:
    return [fact for guard in context.guard for fact in _implied(context.module, guard.condition, guard.truth)]


def _implied(module: Module, condition: Expression | None, truth: bool, steps: int = _MAX_STEPS) -> list[_Fact]:
    """Returns the facts that follow if `condition` evaluates to `truth`. A `count` is treated as true unless it's 0."""
    node = definition(module, condition)
    if steps == 0:
        # Stop at the depth limit, because locals can form a cycle such as `on = !local.on`.
        return [(node, truth)]
    implied = partial(_implied, module, steps=steps - 1)
    match node, truth:
        case Binary(operator="&&", left=left, right=right), True:
            return implied(left, truth) + implied(right, truth)
        case Binary(operator="||", left=left, right=right), False:
            return implied(left, truth) + implied(right, truth)
        case Unary(operator="!", operand=operand), _:
            return implied(operand, not truth)
        case Binary(operator="!=") as comparison, _:
            return implied(replace(comparison, operator="=="), not truth)
        case Conditional(condition=inner, yes=count, no=Number(text="0")), True:
            return implied(inner, truth=True) + implied(count, truth=True)
        case Conditional(condition=inner, yes=Number(text="0"), no=count), True:
            return implied(inner, truth=False) + implied(count, truth=True)
        case Number(text="1"), True:
            return []
    return [(node, truth)]
