"""Finds the variables that a value can depend on, by following references. Nothing is evaluated.

The search must visit every declaration that evaluating the value can read. `shared_calls.py` relies on that twice:

- Two calls of a module share a cached result if they pass equal values for the variables that the search found.
- The cached result is kept until a declaration that the search visited is edited.

The one exception is `required_providers`, which is skipped even though resource types depend on that block.
That's safe because `Caches.surviving` drops all shared results when a provider's source or version changes.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from functools import partial
from typing import Protocol, TypeAlias

from splat_ls.base.queries import ANY_EDIT, QueryCache
from splat_ls.base.record import Record
from splat_ls.hcl.syntax.items import PlacedAttribute, attribute_key
from splat_ls.hcl.syntax.nodes import Expression, Traversal, Variable, leading_names, walk
from splat_ls.hcl.syntax.used_names import address_of
from splat_ls.hcl.value.scope import Names
from splat_ls.terraform.index.declaration import Declaration, Repetition, owner_address
from splat_ls.terraform.index.template_file import TemplateCall
from splat_ls.terraform.module.block_scope import Resolver, repeating_blocks, repetition_arguments, resource_of_self
from splat_ls.terraform.module.values import output_names

Variables: TypeAlias = frozenset[str] | None
"""Addresses such as `var.zones`. None if the references lead into a cycle."""


class _Module(Resolver, Protocol):
    def variables_behind(self, address: str) -> Variables: ...
    def child(self, name: str) -> _Module | None: ...
    def current(self, placed: PlacedAttribute) -> PlacedAttribute: ...


class Inputs(Record):
    """Finds the variables that an attribute, declaration or output reads, directly or not."""

    _module: _Module
    _cache: QueryCache

    def of_attribute(self, placed: PlacedAttribute) -> Variables:
        """Returns the variables read by an attribute, and by the `count`, `for_each` or `enabled` of its blocks."""
        placed = self._module.current(placed)
        return self._cache.get(attribute_key(placed), partial(self._of_attribute, placed))

    def of_address(self, address: str) -> Variables:
        if address.startswith("var."):
            return frozenset({address})
        return self._cache.get(address, partial(self._of_declaration, address))

    def of_output(self, call: str, name: str) -> Variables:
        """Returns the variables of this module that `module.<call>.<name>` reads.

        For a call with a single instance, the search only follows the arguments that the output `name` depends on.
        Following all arguments would find false cycles. For example, `module.a` and `module.b` may each take the
        other's `id` as an argument. That isn't a cycle unless both `id` outputs depend on those arguments.
        """
        declaration = self._declaration(f"module.{call}")
        if declaration and declaration.repetition is Repetition.SINGLE:
            child = self._module.child(call)
            if child and child.declaration(f"output.{name}"):
                return self._of_arguments(declaration, read=child.variables_behind(f"output.{name}"))
        return self.of_address(f"module.{call}")

    def _declaration(self, address: str) -> Declaration | None:
        self._cache.tracker.record((address,))
        return self._module.declaration(address)

    def _of_attribute(self, placed: PlacedAttribute) -> Variables:
        if isinstance(placed.blocks[0], TemplateCall):
            return self.of_attribute(placed.blocks[0].caller)
        self._cache.tracker.record((owner_address(placed) or ANY_EDIT,))
        repetitions = repetition_arguments(self._module, repeating_blocks(placed))
        parts = [self.of_attribute(repetition) for repetition in repetitions]
        if placed.attribute.recovered:
            parts += [self._of_reference(names) for names in set(_references(placed.attribute.recovered))]
        if resource := resource_of_self(self._module, placed):
            parts.append(self.of_address(resource.address))
        return _union(parts)

    def _of_reference(self, names: Names) -> Variables:
        match names:
            case "module", call, output, *_:
                return self.of_output(call, output)
        reference = address_of(names)
        if reference is None:
            return frozenset()
        address, _ = reference
        return self.of_address(address)

    def _of_declaration(self, address: str) -> Variables:
        declaration = self._declaration(address)
        if declaration is None:
            return frozenset()
        parts = [self.of_attribute(placed) for placed in map(declaration.placed, declaration.arguments) if placed]
        if declaration.block.type == "module" and (child := self._module.child(declaration.block.labels[0])):
            read = _union(child.variables_behind(f"output.{name}") for name in output_names(child))
            parts.append(self._of_arguments(declaration, read))
        return _union(parts)

    def _of_arguments(self, call: Declaration, read: Variables) -> Variables:
        """Returns the caller's variables that a call's arguments read.

        `read` lists variables of the child module. Only the arguments that set those variables are followed.
        If `read` is None, the child has a cycle, and every argument is followed.
        """
        parts = []
        for start, attribute in call.block.attributes:
            if read is None or f"var.{attribute.name}" in read:
                parts.append(self.of_attribute(PlacedAttribute(attribute, start, blocks=(call.block,))))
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
