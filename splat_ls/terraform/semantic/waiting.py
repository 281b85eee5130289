"""Tells how much of a module a reference waits for.

The engines order resources by their references, and a reference ends at its first star or computed index:

    module.net[*].id              waits for every resource in the module
    module.net[count.index].id    waits for every resource in the module
    module.net[0].id              only waits for the resources that the output `id` reads
    module.net.id                 only waits for the resources that the output `id` reads

So an edit that keeps the value can still let a resource be created too early, such as before the network's routes.
Only modules have this trap: any reference to a resource waits for all of its instances.
"""

from __future__ import annotations

from collections.abc import Iterator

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


def waits_for_less(old: Node, new: Node) -> bool:
    """Returns whether `old` has the splat of a module call, but `new` only names outputs of that call."""
    splatted = {name for name, reference in _references(old) if has_splat(reference) and not _names_output(reference)}
    narrow = {name for name, reference in _references(new) if _names_output(reference)}
    whole = {name for name, reference in _references(new) if not _names_output(reference)}
    return not splatted.isdisjoint(narrow - whole)


def is_literal_index(step: Step) -> bool:
    """Returns whether a reference continues after an index. It does after `[0]` or `["a"]`, but not after `[i]`."""
    if isinstance(step, IndexStep):
        return isinstance(step.key, Number) or step_name(step) is not None
    return isinstance(step, LegacyIndexStep)


def _references(node: Node) -> Iterator[tuple[str, Traversal]]:
    """Yields `(name of the call, traversal)` for each reference to a module call in `node`."""
    for found in walk(node):
        match found:
            case Traversal(source=Variable(name="module"), steps=(AttributeStep(name=name), *_)):
                yield name, found


def _names_output(reference: Traversal) -> bool:
    match reference.steps:
        case (_, AttributeStep(), *_):
            return True  # `module.net.id`
        case (_, key, AttributeStep(), *_):
            return is_literal_index(key)  # `module.net[0].id`
    return False
