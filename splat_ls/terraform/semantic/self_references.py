"""Finds the places where a resource, data source or module call refers to itself by name."""

from __future__ import annotations

from collections.abc import Iterator

from splat_ls.hcl.syntax.items import Block, PlacedAttribute
from splat_ls.hcl.syntax.nodes import Expression, IndexStep, LegacyIndexStep, Traversal
from splat_ls.terraform.index.declaration import owner_address
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.references import block_reference, whole_block


def has_self(context: NodeContext) -> bool:
    """Returns whether a node is in a provisioner or a connection, where `self` is the resource's own instance."""
    return any(block.type in ("provisioner", "connection") for block in context.placed.blocks[1:2])


def is_evaluated_on_destroy(placed: PlacedAttribute) -> bool:
    """Returns whether a destroy-time provisioner uses an attribute, which may then only refer to its own instance."""
    resource, *nested = placed.blocks
    if not nested:
        return False
    if nested[0].type == "connection":
        # A resource's `connection` is shared by all of its provisioners, including those that run on destroy.
        return any(map(_runs_on_destroy, resource.blocks))
    return nested[0].type == "provisioner" and _runs_on_destroy(nested[0])


def is_own_block(context: NodeContext, node: Expression) -> bool:
    """Returns whether an expression names the block that it's written in."""
    block = whole_block(context, node)
    return block is not None and block.address == owner_address(context.placed)


def self_reference_keys(context: NodeContext) -> Iterator[str | None]:
    """Searches a node for references to its own block, and yields the instance key of each reference as code.

    In the block `x`, this yields "[0]" for `x[0].id`. It yields None for a reference without a key, such as `x[*].id`.
    """
    for node, inner in context.attribute.nodes(Traversal):
        if not context.contains(inner):
            continue
        reference = block_reference(inner)
        if not is_own_block(inner, reference.instances if reference else node):
            continue
        if reference and isinstance(reference.key, IndexStep | LegacyIndexStep):
            yield reference.steps_code(end=reference.at + 1)
        else:
            yield None


def _runs_on_destroy(provisioner: Block) -> bool:
    when = provisioner.attribute("when")
    # Search the text, to match both `when = destroy` and Terraform 0.11's `when = "destroy"`.
    return when is not None and "destroy" in when.text
