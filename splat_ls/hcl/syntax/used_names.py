"""Finds the names that an expression needs from outside: its references and its functions.

In `[for o in var.hosts : upper(o.name)]`, those are `var.hosts` and `upper`. The loop itself declares `o`.
"""

from __future__ import annotations

from collections.abc import Sequence

from splat_ls.base.record import Record
from splat_ls.base.span import Span
from splat_ls.hcl.syntax.nodes import (
    Call,
    For,
    Node,
    ObjectItem,
    Step,
    TemplateFor,
    Traversal,
    Variable,
    children,
    leading_names,
)


class Reference(Record):
    """A name and the steps after it, such as `var.hosts[0].name`. Uses of loop variables don't count as references."""

    root: Variable
    steps: Sequence[Step]
    names: tuple[str, ...]
    """The names before the first index or splat: `("var", "hosts")`."""
    address: str
    """The address of the referenced declaration: `var.hosts`. Just the first name if the reference is incomplete."""
    loops: tuple[For | TemplateFor, ...]
    """The loops whose variables are in scope, outermost first."""

    def span(self, length: int) -> Span:
        """Returns the span of the first `length` names, counted from the start of the attribute."""
        last = (self.root, *self.steps)[length - 1]
        return Span(self.root.start, last.end)


class UsedNames(Record):
    references: list[Reference]
    calls: list[Call]

    @classmethod
    def of(cls, expression: Node | None) -> UsedNames:
        found = cls(references=[], calls=[])
        if expression:
            found._visit(expression, loops=())
        return found

    def _visit(self, node: Node, loops: tuple[For | TemplateFor, ...]) -> None:
        inner: Sequence[Node] = ()
        match node:
            case Traversal(source=Variable() as root, steps=steps):
                self._add(root, steps, loops)
                inner = [step for step in steps if step.branches]
            case Variable():
                self._add(node, (), loops)
            case ObjectItem(key=Variable()):
                inner = [node.value]  # A bare key is a string: `{ name = 1 }`.
            case For() | TemplateFor():
                source, *inner = children(node)
                self._visit(source, loops)
                loops = (*loops, node)
            case Call():
                self.calls.append(node)
                # Skip the second argument of `convert`, which is a type and not a value: `convert(x, list(string))`.
                inner = node.arguments[:1] if node.name == "convert" else node.arguments
            case _:
                inner = children(node)
        for child in inner:
            self._visit(child, loops)

    def _add(self, root: Variable, steps: Sequence[Step], loops: tuple[For | TemplateFor, ...]) -> None:
        if any(root.name in loop.names for loop in loops):
            return
        names = leading_names(root, steps)
        address, _ = address_of(names) or (root.name, 1)
        self.references.append(Reference(root, steps, names, address, loops))


def address_of(names: Sequence[str]) -> tuple[str, int] | None:
    """Returns `(address, number of names consumed)` for a reference, or None if there are too few names.

    For example, the names of `data.aws_ami.web.id` give `("data.aws_ami.web", 3)`.
    """
    length = 3 if names[0] in ("data", "ephemeral", "resource") else 2
    if len(names) < length:
        return None
    return ".".join(names[:length]).removeprefix("resource."), length
