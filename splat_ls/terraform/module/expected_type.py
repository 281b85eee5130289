"""Infers the expected type of an attribute: from the language, a provider's table, or a declared `type`."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial
from itertools import pairwise
from typing import Final

from splat_ls.hcl.evaluate.inference import Expectation
from splat_ls.hcl.syntax.items import Block, PlacedAttribute
from splat_ls.hcl.value.type import BOOL, ITERABLE, MAPS, NUMBER, STRING, Kind, one_of
from splat_ls.terraform.index.declaration import Declaration, Repetition, generated_type
from splat_ls.terraform.module.block_scope import repetition_of
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.module.providers import schema_of
from splat_ls.terraform.module.variables import fitting_value, is_nullable
from splat_ls.terraform.schemas.table import argument_type

_CONDITIONS: Final = frozenset({"assert", "precondition", "postcondition", "validation"})
_REPETITIONS: Final = {
    Repetition.COUNT: NUMBER,
    Repetition.FOR_EACH: one_of(MAPS | {Kind.SET}),
    Repetition.ENABLED: BOOL,
}


def expectation(module: Module, placed: PlacedAttribute) -> Expectation:
    """Returns the type that the engine converts an attribute's value to.

    The type is unknown if the value isn't converted, or if the target type can't be determined.
    """
    name = placed.attribute.name
    top = placed.blocks[0]
    inner = placed.blocks[-1]
    if name == "for_each" and inner.type in ("dynamic", "import"):
        return Expectation(ITERABLE, takes_null=False, takes_computed=inner.type == "dynamic")
    if repetition := repetition_of(placed):
        is_count = repetition is Repetition.COUNT
        return Expectation(_REPETITIONS[repetition], takes_null=False, takes_computed=False, is_count=is_count)
    if name == "condition" and inner.type in _CONDITIONS:
        return Expectation(BOOL, takes_null=False)
    if name == "error_message" and inner.type in _CONDITIONS:
        return Expectation(STRING)
    if (inner.type, name) in (("connection", "host"), ("provisioner", "command")) and top.type == "resource":
        # These two arguments must be strings. The engine accepts a list in the plan, but fails during the apply.
        return Expectation(STRING)
    if name == "id" and top.type == "import":
        return Expectation(STRING, takes_null=False)

    match top.type, top.labels:
        case "output", (label,) if name == "value":
            return _declared_type(module.declaration(f"output.{label}"))
        case "module", (label,) if child := module.child(label):
            return _declared_type(child.declaration(f"var.{name}"))
        # A tfvars value must fit its variable's type, just like an argument of a module call.
        case "tfvars", ():
            return _declared_type(module.declaration(f"var.{name}"))
        case "resource" | "data" | "ephemeral", (_, _) if inner.type != "dynamic":
            path = [*_nested_names(placed.blocks), name]
            return Expectation(argument_type(schema_of(module, top), path))
    return Expectation()


def _declared_type(declaration: Declaration | None) -> Expectation:
    """Returns the expectation of a variable or output."""
    if declaration is None:
        return Expectation()
    # A variable with a default accepts null even with `nullable = false`, because the default replaces the null.
    takes_null = "default" in declaration.arguments or is_nullable(declaration)
    if declaration.typed is None:
        return Expectation(takes_null=takes_null)
    return Expectation(declaration.typed.type, takes_null=takes_null, conversion=partial(fitting_value, declaration))


def _nested_names(blocks: Sequence[Block]) -> Iterator[str]:
    """Yields the path of nested blocks in a provider's schema. `dynamic "a"` and its `content` yield just `a`."""
    for outer, block in pairwise(blocks):
        if outer.type != "dynamic":
            yield generated_type(block)
