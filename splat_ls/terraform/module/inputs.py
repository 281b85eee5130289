"""Finds the variables that a value can depend on, by following references. Nothing is evaluated.

The search must visit every declaration that evaluating the value can read. `shared_calls.py` relies on that twice:

- Two calls of a module share a cached result if they pass equal values for the variables that the search found.
- The cached result is kept until a declaration that the search visited is edited.

The one exception is `required_providers`, which is skipped even though resource types depend on that block.
That's safe because `Caches.surviving` drops all shared results when a provider's source or version changes.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from functools import partial
from typing import TypeAlias

from splat_ls.base.queries import ANY_EDIT
from splat_ls.hcl.syntax.items import PlacedAttribute, attribute_key
from splat_ls.hcl.syntax.nodes import Expression, Traversal, Variable, leading_names, walk
from splat_ls.hcl.syntax.used_names import address_of
from splat_ls.hcl.value.scope import Names
from splat_ls.terraform.index.declaration import Declaration, Repetition, owner_address
from splat_ls.terraform.index.template_file import TemplateCall
from splat_ls.terraform.module.block_scope import output_names, repeating_blocks, repetition_arguments, resource_of_self
from splat_ls.terraform.module.module import Module

Variables: TypeAlias = frozenset[str] | None
"""Addresses such as `var.zones`. None if the references lead into a cycle."""


def variables_behind(module: Module, address: str) -> Variables:
    """Returns the variables that a declaration can depend on, or None if its references lead into a cycle."""
    return _tracked(module, partial(_of_address, module, address))


def variables_behind_output(module: Module, call: str, name: str) -> Variables:
    """Like `variables_behind`, for `module.<call>.<name>`."""
    return _tracked(module, partial(_of_output, module, call, name))


def variables_read(module: Module, placed: PlacedAttribute) -> frozenset[str]:
    """Returns the addresses of the variables that an attribute can depend on.

    If the attribute's references lead into a cycle, returns all of the module's variables.
    """
    variables = _tracked(module, partial(untracked_inputs, module, placed))
    if variables is None:
        return frozenset(address for address in module.addresses if address.startswith("var."))
    return variables


def _tracked(module: Module, ask: Callable[[], Variables]) -> Variables:
    """Runs `ask`, one of the searches below, and adds its dependencies to the running query.

    That doesn't happen automatically, because `Caches.inputs` has its own dependency tracker.
    """
    variables, dependencies = module.caches.inputs.tracker.track(ask)
    if variables is None:
        # `ask` ran into a reference cycle, so its real dependencies are unknown. Any edit may change the answer.
        # `dependencies` only holds a cycle marker now. Don't record it, or the running query would return None too.
        module.record(ANY_EDIT)
    else:
        module.record(*dependencies)
    return variables


def untracked_inputs(module: Module, placed: PlacedAttribute) -> Variables:
    """Returns the variables read by an attribute, and by the `count`, `for_each` or `enabled` of its blocks.

    Unlike `variables_read`, this adds nothing to the running query on a cache hit.
    """
    placed = module.current(placed)
    return module.caches.inputs.get(attribute_key(placed), partial(_search_attribute, module, placed))


def _of_address(module: Module, address: str) -> Variables:
    if address.startswith("var."):
        return frozenset({address})
    return module.caches.inputs.get(address, partial(_search_declaration, module, address))


def _of_output(module: Module, call: str, name: str) -> Variables:
    """Returns the variables of this module that `module.<call>.<name>` reads.

    For a call with a single instance, the search only follows the arguments that the output `name` depends on.
    Following all arguments would find false cycles. For example, `module.a` and `module.b` may each take the
    other's `id` as an argument. That isn't a cycle unless both `id` outputs depend on those arguments.
    """
    declaration = _declaration(module, f"module.{call}")
    if declaration and declaration.repetition is Repetition.SINGLE:
        child = module.child(call)
        if child and child.declaration(f"output.{name}"):
            return _of_arguments(module, declaration, read=variables_behind(child, f"output.{name}"))
    return _of_address(module, f"module.{call}")


def _declaration(module: Module, address: str) -> Declaration | None:
    module.caches.inputs.tracker.record((address,))
    return module.declaration(address)


def _search_attribute(module: Module, placed: PlacedAttribute) -> Variables:
    if isinstance(placed.blocks[0], TemplateCall):
        return untracked_inputs(module, placed.blocks[0].caller)
    module.caches.inputs.tracker.record((owner_address(placed) or ANY_EDIT,))
    repetitions = repetition_arguments(module, repeating_blocks(placed))
    parts = [untracked_inputs(module, repetition) for repetition in repetitions]
    if placed.attribute.recovered:
        parts += [_of_reference(module, names) for names in set(_references(placed.attribute.recovered))]
    if resource := resource_of_self(module, placed):
        parts.append(_of_address(module, resource.address))
    return _union(parts)


def _of_reference(module: Module, names: Names) -> Variables:
    match names:
        case "module", call, output, *_:
            return _of_output(module, call, output)
    reference = address_of(names)
    if reference is None:
        return frozenset()
    address, _ = reference
    return _of_address(module, address)


def _search_declaration(module: Module, address: str) -> Variables:
    declaration = _declaration(module, address)
    if declaration is None:
        return frozenset()
    parts = [untracked_inputs(module, placed) for placed in map(declaration.placed, declaration.arguments) if placed]
    if declaration.block.type == "module" and (child := module.child(declaration.block.labels[0])):
        read = _union(variables_behind(child, f"output.{name}") for name in output_names(child))
        parts.append(_of_arguments(module, declaration, read))
    return _union(parts)


def _of_arguments(module: Module, call: Declaration, read: Variables) -> Variables:
    """Returns the caller's variables that a call's arguments read.

    `read` lists variables of the child module. Only the arguments that set those variables are followed.
    If `read` is None, the child has a cycle, and every argument is followed.
    """
    parts = []
    for start, attribute in call.block.attributes:
        if read is None or f"var.{attribute.name}" in read:
            parts.append(untracked_inputs(module, PlacedAttribute(attribute, start, blocks=(call.block,))))
    return _union(parts)


def _references(expression: Expression) -> Iterator[Names]:
    for node in walk(expression):
        if isinstance(node, Traversal) and isinstance(node.source, Variable):
            yield leading_names(node.source, node.steps)


def _union(parts: Iterable[Variables]) -> Variables:
    variables: set[str] = set()
    for part in parts:
        if part is None:
            return None
        variables |= part
    return frozenset(variables)
