"""The violations of an argument that leaves the instances of a block in a called module unknown."""

from __future__ import annotations

from collections.abc import Iterator

from splat_ls.failures.phrases import as_code
from splat_ls.lint.rule import Violation
from splat_ls.module.resolve import repetition_of
from splat_ls.semantic.context import AttributeContext
from splat_ls.sources.declaration import Repetition
from splat_ls.worlds.call_path import CallStep
from splat_ls.worlds.unknown_instances import UnknownInstances, left_unknown_by


def unknown_count_in_call(argument: AttributeContext) -> Iterator[Violation]:
    """Reports `topic = x.id` if the module has `count = var.topic != "" ? 1 : 0`."""
    unknown = left_unknown_by(argument)
    if unknown and repetition_of(unknown.repetition.placed) is not Repetition.FOR_EACH:
        yield _violation(argument, unknown, subject=as_code(unknown.repetition.placed.attribute.name))


def unknown_keys_in_call(argument: AttributeContext) -> Iterator[Violation]:
    """Reports `ids = x[*].id` if the module has `for_each = toset(var.ids)`."""
    unknown = left_unknown_by(argument)
    if unknown and repetition_of(unknown.repetition.placed) is Repetition.FOR_EACH:
        yield _violation(argument, unknown, subject="keys")


def _violation(argument: AttributeContext, unknown: UnknownInstances, subject: str) -> Violation:
    repetition = unknown.repetition
    address = as_code(repetition.address)
    if unknown.is_passed:
        message = f"The {subject} of {address} in the module must be known before apply"
    else:
        message = f"This turns on code that leaves the {subject} of {address} in the module unknown until apply"
    in_module = repetition.behind(CallStep(argument.placed.blocks[0]))
    assert repetition.placed.attribute.value  # It has been evaluated.
    root = argument.root
    return Violation(root, message, origin=in_module.code_of(repetition.placed.attribute.value), span=root.short_span)
