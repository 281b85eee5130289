"""Lets the evaluator treat a template file like any other attribute.

A `TemplateFile` acts as the attribute. Its enclosing block is a synthetic `TemplateCall`, which represents one call to
`templatefile`. That block binds the template's variables to the call's second argument, much as a `dynamic` block binds
its iterator.
"""

from __future__ import annotations

from collections.abc import Hashable, Iterator, Mapping, Sequence
from functools import cached_property
from typing import Final, Protocol

from splat_ls.base.record import replace
from splat_ls.hcl.syntax.items import Attribute, Block, Body, PlacedAttribute, attribute_key
from splat_ls.hcl.syntax.nodes import (
    Call,
    Expression,
    Interpolation,
    Literal,
    TemplateFor,
    TemplateIf,
    TemplatePart,
)
from splat_ls.hcl.syntax.parser import parse_template
from splat_ls.hcl.syntax.used_names import Reference, UsedNames

TEMPLATES: Final = "(templates)"
"""The dependency that's invalidated when any template changes on disk."""


class TemplateFile(Attribute):
    """A template file, with the text that was read from disk. Offsets count from the start of the file."""

    def __init__(self, path: str, text: str) -> None:
        super().__init__(text, name="", value_start=0)
        self.path = path

    @cached_property
    def value(self) -> Expression | None:
        """The parsed template, or None on a syntax error.

        The literal text is left out, because it can't fail, and splat-ls never renders a template.
        """
        template = parse_template(self.text)
        if template is None or len(template.parts) < 2:
            return template
        # Add one space of text, so that interpolations are still converted to strings. If `ids` is a list,
        # `IDs: ${ids}` fails, but `${ids}` alone would just return the list.
        text = Literal(template.end, template.end, " ")
        return replace(template, parts=(*_without_text(template.parts), text))

    @cached_property
    def variables(self) -> Mapping[str, Reference]:
        """The first use of each variable that a call has to pass, by name."""
        first_uses: dict[str, Reference] = {}
        for reference in UsedNames.of(self.value).references:
            first_uses.setdefault(reference.root.name, reference)
        return first_uses


class TemplateReader(Protocol):
    version: int
    """Increases whenever a template that has been asked for changes, appears or disappears."""

    def read(self, folder: str, path: str) -> TemplateFile | None:
        """Returns the template at `path`, relative to a module's `folder`. None if it's missing or mustn't be read."""


class TemplateCall(Block):
    """A synthetic block for one call to `templatefile`. `caller` is the attribute that contains the call.

    Unlike other blocks, it's compared by content, so that all checks of a call share their cache entries.
    """

    def __init__(self, caller: PlacedAttribute, call: Call, template: TemplateFile) -> None:
        super().__init__("template", labels=(), start=0, body_start=0, body=lambda: Body([(0, template)], ()))
        self.caller = caller
        self.call = call
        self.template = template
        self._identity: Hashable = attribute_key(caller), call.start, template

    def __eq__(self, other: object) -> bool:
        return isinstance(other, TemplateCall) and self._identity == other._identity

    def __hash__(self) -> int:
        return hash(self._identity)


def _without_text(parts: Sequence[TemplatePart]) -> Iterator[TemplatePart]:
    for part in parts:
        match part:
            case Interpolation():
                yield part
            case TemplateIf(then=then, otherwise=otherwise):
                yield replace(part, then=tuple(_without_text(then)), otherwise=tuple(_without_text(otherwise)))
            case TemplateFor(body=body):
                yield replace(part, body=tuple(_without_text(body)))
