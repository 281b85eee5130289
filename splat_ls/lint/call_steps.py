"""Evaluates a module call in small steps, so that the server can answer requests in between."""

from __future__ import annotations

from collections.abc import Iterator

from splat_ls.lint.attribute_checker import is_trivial
from splat_ls.module.declaration import called_name
from splat_ls.module.module import Module
from splat_ls.module.sources import Sources
from splat_ls.semantic.context import AttributeContext
from splat_ls.syntax.items import PlacedAttribute


def evaluate_call(caller: Module, placed: PlacedAttribute) -> Iterator[None]:
    """For the `source` of a call, caches the inferences that the check of its arguments needs, and yields after each.

    That check evaluates the whole module at once, which can take a second.
    """
    return _evaluate_call(caller, placed, seen=set())


def _evaluate_call(caller: Module, placed: PlacedAttribute, seen: set[Sources[Module]]) -> Iterator[None]:
    if placed.attribute.name != "source" or called_name(placed) is None:
        return
    source = AttributeContext(caller.by_default, placed)
    called = source.called
    if called is None or called.sources in seen or not source.is_surely_evaluated:
        return
    seen.add(called.sources)  # Thousands of paths can lead to one module.
    for tree in called.files.values():
        for section in tree.sections:
            if section.block is None or section.block.type == "variable":
                continue
            for inner in section.attributes():
                yield from _evaluate_call(called, inner, seen)
                if not is_trivial(called, inner) and AttributeContext(called, inner).is_surely_evaluated:
                    called.inference(inner)
                    yield
