"""Tells whether it matters if an edit makes a reference longer.

The engines order an apply by references, and a reference ends at its first star or computed index:

    aws_instance.web[*].id              waits for every instance
    aws_instance.web[count.index].id    waits for every instance
    aws_instance.web[0].id              only waits for that instance
    module.net[*].id                    waits for every resource in the module
    module.net[0].id                    only waits for the resources that the output `id` reads
    module.net.id                       only waits for the resources that the output `id` reads

So an edit that keeps the value can still let a resource be created too early, such as before the network's routes.

The engines also check a reference against the resource's schema, even in code that's never evaluated.
So `false ? web.*.gone[0] : ""` is valid, but `false ? web[0].gone : ""` isn't.
"""

from __future__ import annotations

from collections.abc import Iterator
from enum import Enum

from splat_ls.hcl.evaluate.evaluate import apply_steps
from splat_ls.hcl.syntax.nodes import (
    AttributeStep,
    IndexStep,
    LegacyIndexStep,
    Node,
    Number,
    Step,
    Traversal,
    Variable,
    has_splat,
    step_name,
    walk,
)
from splat_ls.hcl.value.type import Kind
from splat_ls.lint.heuristics.switches import is_switch
from splat_ls.lint.heuristics.typos import attribute_names
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.references import address_length, leading_address
from splat_ls.terraform.semantic.splats import Splat


class Narrowing(Enum):
    """The part of a block that a longer reference waits for. Each value is the label of such an edit."""

    OUTPUT = "only waits for that output"
    INSTANCE = "only waits for that instance"


def must_keep_star(splat: Splat) -> bool:
    """Returns whether writing `x.*.a[0]` as `x[0].a` could change the order of an apply, or make the code invalid.

    If so, a fix writes `(x[*].a)[0]`.
    A computed index never needs those parentheses, because `x[count.index].a` still waits for every instance.
    A resource with a single instance needs them if `a` isn't a known attribute, because `x[0].a` might be invalid.
    """
    site = splat.site
    address_end = address_length(splat.context, site.traversal)
    if not address_end or site.outer or not _is_literal_index(site.rest[0]):
        return False  # No reference to a block gets longer.
    if site.marker == address_end and _possible_narrowing(splat.context, site.traversal):
        return True
    return not _is_of_module(site.traversal) and _may_violate_schema(splat)


def waits_for_less(context: NodeContext, old: Node, new: Node) -> Narrowing | None:
    """If `old` has the splat of a block, but `new` only names parts of that block, returns the kind of those parts."""
    for splatted in _references(context, old):
        if not has_splat(splatted) or _narrowing(context, splatted):
            continue
        address = leading_address(splatted)
        parts = [_narrowing(context, found) for found in _references(context, new) if leading_address(found) == address]
        if parts and all(parts):
            return parts[0]
    return None


def _references(context: NodeContext, node: Node) -> Iterator[Traversal]:
    """Yields the references to resources, data sources and module calls in `node`."""
    return (found for found in walk(node) if isinstance(found, Traversal) and address_length(context, found))


def _is_of_module(reference: Traversal) -> bool:
    return isinstance(reference.source, Variable) and reference.source.name == "module"


def _possible_narrowing(context: NodeContext, reference: Traversal) -> Narrowing | None:
    """Returns how a reference to this block can wait for less. None for a resource with one instance at most."""
    if _is_of_module(reference):
        return Narrowing.OUTPUT
    block = context.module.declaration(leading_address(reference))
    return None if block and is_switch(context.module, block) else Narrowing.INSTANCE


def _narrowing(context: NodeContext, reference: Traversal) -> Narrowing | None:
    """Returns the part of its block that a reference waits for. None if the reference waits for the whole block."""
    possible = _possible_narrowing(context, reference)
    match possible, reference.steps[address_length(context, reference) :]:
        case Narrowing.OUTPUT, (AttributeStep(), *_):
            return possible  # `module.net.id`
        case Narrowing.OUTPUT, (key, AttributeStep(), *_) if _is_literal_index(key):
            return possible  # `module.net[0].id`
        case Narrowing.INSTANCE, (key, *_) if _is_literal_index(key):
            return possible  # `aws_instance.web[0]`
    return None


def _may_violate_schema(splat: Splat) -> bool:
    """Returns whether a splat like `x.*.a[0].b` reads a name that the elements of `x` aren't known to have."""
    value = splat.source_value.each
    for step in (*splat.site.each_steps, *splat.site.rest[1:]):
        if not isinstance(step, AttributeStep) and not _is_literal_index(step):
            break  # The reference ends here.
        # Require a dot, because the engines refuse `web[0]["id"]`.
        is_known = isinstance(step, AttributeStep) and step.name in attribute_names(value)
        if value.type.kind is Kind.OBJECT and not is_known:
            return True
        value = apply_steps(value, [step], splat.context.scope)
    return bool(value.error)


def _is_literal_index(step: Step) -> bool:
    """Returns whether a reference continues after an index. It does after `[0]` or `["a"]`, but not after `[i]`."""
    if isinstance(step, IndexStep):
        return isinstance(step.key, Number) or step_name(step) is not None
    return isinstance(step, LegacyIndexStep)
