"""Finds the references that nothing declares.

Nothing is evaluated, because the engines refuse such a reference even in `try`, and in a branch that isn't taken.
Two rare mistakes pass: a wrong name after `path.`, and `output.x` if the module has an output `x`.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cached_property
from typing import Final

from splat_ls.base.record import Record
from splat_ls.base.span import Span
from splat_ls.hcl.syntax.items import Block, PlacedAttribute
from splat_ls.hcl.syntax.nodes import Template, literal_text
from splat_ls.hcl.syntax.used_names import Reference, address_of
from splat_ls.terraform.index.declaration import block_address, is_constant, nested_blocks
from splat_ls.terraform.module.block_scope import iterator_names
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.schemas.table import provider_name
from splat_ls.terraform.semantic.context import AttributeContext
from splat_ls.terraform.semantic.references import blocks_of_type

PREFIXES: Final = ("local", "var", "module", "data", "ephemeral", "resource")
MISTAKEN_PREFIXES: Final = ("locals", "vars", "variable", "variables", "modules")
BUILT_IN_ROOTS: Final = ("count", "each", "self", "path", "terraform", "tofu")

_CHECKED_BLOCKS: Final = frozenset(
    {"resource", "data", "ephemeral", "module", "locals", "output", "variable", "check", "import"}
)
"""The top-level blocks whose references must be declared in the module.

`terraform`, `moved` and the blocks of test files are left out, because they can use names that the module lacks.
A `provider` is only checked if a resource uses it, because the engines accept an undeclared name in any other.
"""

_KEYWORD_ARGUMENTS: Final = {
    "provisioner": ("when", "on_failure"),
    "action_trigger": ("on_failure",),
    "dynamic": ("iterator",),
}
"""The arguments that take a bare word, by the type of their block: `when = destroy`."""


class Undeclared(Record, dict=True):
    """A reference that nothing declares."""

    attribute: AttributeContext
    reference: Reference

    @cached_property
    def names(self) -> tuple[str, ...]:
        """The names that are looked up: `var` and `hosts` for `var.hosts.web`, but only `host` for `host.id`.

        `host.id` isn't treated as a resource's address. A resource type contains an underscore, and `host` has none.
        """
        names = self.reference.names
        if names[0] not in (*PREFIXES, *MISTAKEN_PREFIXES) and "_" not in names[0]:
            return names[:1]
        _, length = address_of(names) or (None, 1)
        return names[:length]

    @property
    def written(self) -> str:
        return ".".join(self.names)

    @property
    def is_bare_word(self) -> bool:
        return len(self.names) == 1

    @property
    def is_loop_variable(self) -> bool:
        """Whether the reference is probably meant as a loop variable: it's a bare word in a loop."""
        return self.is_bare_word and bool(self.reference.loops)

    def span(self, length: int) -> Span:
        """Returns the span of the reference's first `length` names. Offsets are relative to the section."""
        return self.reference.span(length).shifted(self.attribute.placed.start)


def may_have_undeclared(block: Block, module: Module) -> bool:
    """Returns False if a top-level block definitely has no undeclared reference.

    This is a fast check that doesn't visit the block's attributes, because the server runs it after each keystroke.
    """
    roots = {address.partition(".")[0] for address in block.used_addresses - module.addresses}
    return not roots.issubset(BUILT_IN_ROOTS)


def undeclared_references(placed: PlacedAttribute, module: Module) -> Iterator[Undeclared]:
    """Yields the references in an attribute that neither the module nor a block around them declares."""
    attribute = AttributeContext(module, placed)
    for reference in placed.attribute.used_names.references:
        root = reference.root.name
        if reference.address in module.addresses or root in BUILT_IN_ROOTS or root in iterator_names(placed):
            continue
        if root not in PREFIXES and "" in iterator_names(placed):
            continue  # A `dynamic` block with a broken header has no label, so `root` may be its iterator.
        # A data source that's nested in the enclosing `check` block is declared, too.
        if reference.address in map(block_address, nested_blocks(placed.blocks[0], "data")):
            continue
        if resolves_names(attribute) and not _lacks_block_name(reference, module):
            yield Undeclared(attribute, reference)


def resolves_names(attribute: AttributeContext) -> bool:
    """Returns whether an attribute is checked for undeclared names.

    For example, `depends_on` is checked. `type` and `ignore_changes` aren't, because their names aren't references.
    """
    placed = attribute.placed
    name = placed.attribute.name
    is_checked = placed.blocks[0].type in _CHECKED_BLOCKS or _is_used_provider(placed.blocks[0], attribute.module)
    if not is_checked or is_constant(placed):
        return False
    if attribute.is_in_unused_connection or attribute.module.is_replaced(placed):
        return False
    if attribute.takes_addresses:
        return name in ("depends_on", "replace_triggered_by")
    return name not in _KEYWORD_ARGUMENTS.get(placed.blocks[-1].type, ())


def _is_used_provider(provider: Block, module: Module) -> bool:
    """Returns whether a block is the provider configuration of one of the module's resources or data sources."""
    if provider.type != "provider":
        return False
    name = _configuration_name(provider)
    blocks = [section.block for tree in module.files.values() for section in tree.sections if section.block]
    namesakes = [block for block in blocks if block.type == "provider" and _configuration_name(block) == name]
    if namesakes != [provider]:
        # Skip a provider in a test file, which has variables of its own.
        # Also skip one that's configured twice, because an override file may replace any of its arguments.
        return False
    return any(
        _configuration_name(block) == name for block in blocks if block.type in ("resource", "data", "ephemeral")
    )


def _configuration_name(block: Block) -> tuple[str | None, ...]:
    """Returns the configuration that a provider declares, or a resource uses: `("aws",)` or `("aws", "west")`."""
    if block.type == "provider":
        alias = block.expression("alias")
        return (*block.labels, literal_text(alias)) if isinstance(alias, Template) else block.labels
    if chosen := block.attribute("provider"):
        return next((reference.names for reference in chosen.used_names.references), ())
    return tuple(map(provider_name, block.labels[:1]))


def _lacks_block_name(reference: Reference, module: Module) -> bool:
    """Returns whether a reference only names a kind of block, as `module.*.id` and `aws_subnet[*].id` do.

    Such a reference isn't reported as undeclared. Either the author is still typing, or `invalid-splat` reports it.
    """
    if address_of(reference.names):
        return False
    return reference.root.name in PREFIXES or bool(reference.steps and blocks_of_type(module, reference.root.name))
