"""The place in a traversal where a key, an index or a star is missing."""

from __future__ import annotations

from splat_ls.base.record import Record
from splat_ls.hcl.syntax.nodes import Expression, Step, Traversal, step_name
from splat_ls.hcl.syntax.unparse import equivalent_steps
from splat_ls.hcl.value.value import Value
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.references import prefix


class SkippedKey(Record):
    """A traversal that reads an attribute from a collection instead of its elements, like `x.disk.size`.

    The collection `x` is a list, a map, or the instances of a block with `count` or `for_each`.
    """

    context: NodeContext
    node: Traversal
    at: int
    """The number of the step that's written where the key belongs: `.disk`."""
    element: Value
    """An arbitrary element of the collection."""

    @property
    def collection(self) -> Expression:
        return prefix(self.node, self.at)

    @property
    def collection_code(self) -> str:
        return self.context.placed.text_of(self.collection)

    @property
    def name(self) -> str:
        """The attribute that's read from the collection: `disk`."""
        name = step_name(self.node.steps[self.at])
        assert name is not None
        return name

    @property
    def steps(self) -> tuple[Step, ...]:
        """The steps after the collection."""
        return self.node.steps[self.at :]

    def steps_code(self, end: int | None = None) -> str:
        """Returns the code of the steps after the collection, up to step number `end`: `.disk.size`."""
        return equivalent_steps(self.node, self.context.source_text, self.at, end)
