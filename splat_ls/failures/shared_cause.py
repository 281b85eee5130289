"""Identifies a cause that fails at several uses, so that their findings can be grouped."""

from __future__ import annotations

from collections.abc import Hashable, Sequence

from splat_ls.failures.failure_site import FailureSite
from splat_ls.semantic.context import NodeContext
from splat_ls.semantic.references import address_length, prefix, whole_block
from splat_ls.sources.declaration import owner_address
from splat_ls.syntax.nodes import Traversal, walk
from splat_ls.text.record import Record


class SharedCause(Record):
    """Equal for all uses in a module. It refers to no tree, so it stays valid when other code is edited."""

    address: str | None
    """The declaration that it's in. Without one, its uses are all in its block."""
    part: tuple[str | int, ...] = ()
    """Tells the causes in one declaration or block apart."""
    calls: tuple[str, ...] = ()
    """The module calls that lead to the declaration. The cause then has a finding in that module, too."""
    has_repair: bool = False
    """Whether one edit of the cause repairs all uses. Otherwise, each use needs an edit."""
    is_switch: bool = False
    """Whether the use fails for a block or splat that the variables leave empty."""
    is_here: bool = False
    """Whether the finding is at the cause itself. It then stands for the uses in its file."""

    def __eq__(self, other: object) -> bool:
        return isinstance(other, SharedCause) and self._identity == other._identity

    def __hash__(self) -> int:
        return hash(self._identity)

    @property
    def _identity(self) -> Hashable:
        """The other fields can differ between the uses of one cause."""
        return self.address, self.part, self.calls


def cause_at(context: NodeContext, *, has_repair: bool = False) -> SharedCause:
    """Returns the cause that's an expression."""
    placed = context.placed
    node = context.node
    part: tuple[str | int, ...] = (*placed.nesting, placed.attribute.name, node.start, node.end)
    return SharedCause(owner_address(placed), part, has_repair=has_repair)


def cause_in_variables(variables: Sequence[str], site: FailureSite) -> SharedCause | None:
    """Returns the cause that's the values of some variables together, None if there are none.

    Each block that they switch off is a cause of its own, because repairing the uses of one leaves the others.
    """
    if not variables:
        return None
    return SharedCause(variables[0], (*variables[1:], _empty_block(site) or ""), is_switch=True)


def _empty_block(site: FailureSite) -> str | None:
    """Returns the block that the failing value is made of: the `x` of `x[0].id`, `one(x).id` or `values(x)[*].id`."""
    code = site.context.node
    if provenance := site.provenance:
        if provenance.calls:
            # In `module.net.ids[0]`, the output stands for the block.
            return ".".join([*provenance.calls, provenance.address or ""])
        code = provenance.node  # `local.ids[0]`
    for node in walk(code):
        if isinstance(node, Traversal):
            length = min(address_length(site.context, node) or 1, len(node.steps))  # A local's name is one step.
            if block := whole_block(site.context, prefix(node, length)):
                return block.address
    return None
