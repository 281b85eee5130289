"""Recognizes a star that comes too late, and a second star that's missing.

For example, `var.hosts.name[*]` means `var.hosts[*].name`.
Merely adding the missing star would pass validation, but `var.hosts[*].name[*]` is a list of lists.
"""

from __future__ import annotations

from splat_ls.base.record import Record
from splat_ls.hcl.evaluate.evaluate import apply_steps
from splat_ls.hcl.syntax.nodes import FullSplatStep, LegacySplatStep, Traversal, legacy_end, step_name
from splat_ls.hcl.syntax.unparse import equivalent_steps
from splat_ls.hcl.value.value import Nullness
from splat_ls.terraform.semantic.skipped_key import SkippedKey
from splat_ls.terraform.semantic.splat_site import SplatRole, role_of


class LateSplat(Record):
    """The steps to write after a list's missing `[*]`, if a later star isn't known to follow a list.

    The author has to decide what that star is for, so the fixes for all elements are manual.
    """

    steps: str
    """The steps that the author probably means: `.disk.size` for `var.hosts.disk[*].size`."""
    other_steps: str | None = None
    """The less likely reading, if there is one: `.disk[*].size`."""
    is_misplaced: bool = False
    """Whether `steps` leaves out the later star."""


def late_splat(skipped: SkippedKey) -> LateSplat | None:
    """Examines the stars among the steps that are applied to a collection instead of its elements.

    Returns None if there are no such stars, or if each of them surely follows a list.
    """
    context = skipped.context
    node = skipped.node
    kept = skipped.steps_code()
    doubtful = None
    value = skipped.element
    for index, step in enumerate(skipped.steps, start=skipped.at):
        if not isinstance(step, FullSplatStep | LegacySplatStep):
            value = apply_steps(value, (step,), context.scope)
            continue
        if isinstance(step, LegacySplatStep) and legacy_end(node.steps, index) < len(node.steps):
            # Keep a legacy star that an index follows, because the index applies to the list that the star makes.
            # For example, `disk.*.size[0]` is the first size, but `disk.size[0]` indexes a number.
            return doubtful if value.is_sequence else LateSplat(kept)
        if value.is_sequence:
            value = value.each
            continue

        moved = _without_star(node, context.source_text, skipped.at, star=index)
        # A value is optional if it's null by default, or if one of the elements has a literal null there.
        is_optional = value.null is Nullness.DEFAULT or value.type.untyped
        if step is node.steps[-1]:
            # Move a last star, even after an unknown type, because no later step needs the star.
            # The exception is in `flatten`, where the star filters out nulls: `flatten(var.hosts[*].gpu[*])`.
            is_flattened = context.consuming_function == "flatten"
            if is_optional and is_flattened:
                return LateSplat(kept, other_steps=moved)
            # Also offer to keep a star that may have a purpose, such as accepting both a string and a list.
            may_be_needed = is_optional or is_flattened or not value.is_single
            return LateSplat(moved, other_steps=kept if may_be_needed else None, is_misplaced=True)

        role = role_of(value, node.steps[index + 1 :])
        if role is SplatRole.MAP:
            # Keep the star after a map of objects, because the next step would otherwise become a key of the map.
            # For example, `disks_by_name[*].size` doesn't mean `disks_by_name["size"]`.
            return LateSplat(kept)
        if role is SplatRole.SINGLE and not is_optional:
            return LateSplat(moved, other_steps=kept, is_misplaced=True)
        # This star may be needed, because it guards an optional object or follows an unknown type.
        # Go on, because a later star may be the misplaced one, as in `var.hosts.gpu[*].model[*]`.
        doubtful = doubtful or LateSplat(kept, other_steps=moved)
    return doubtful


def with_inner_stars(skipped: SkippedKey) -> str | None:
    """Returns the steps after a collection, with the `[*]` that each inner list lacks: `.nics[*].ip` for `x.nics.ip`.

    Returns None if no star is missing there, or if the steps fail anyway.
    """
    context = skipped.context
    # Only accept names, because a later index or star may be meant for any of the lists, as in `x.nics.ips[0]`.
    if not all(map(step_name, skipped.steps)):
        return None
    code = ""
    value = skipped.element
    for index, step in enumerate(skipped.steps, start=skipped.at):
        if code and value.is_sequence:
            code += "[*]"
            value = value.each
        code += equivalent_steps(skipped.node, context.source_text, index, index + 1)
        value = apply_steps(value, (step,), context.scope)
        if value.error:
            return None
    return None if code == skipped.steps_code() else code


def _without_star(node: Traversal, text: str, at: int, *, star: int) -> str:
    """Returns the code of the steps from number `at` on, except for number `star`."""
    steps = equivalent_steps(node, text, at, star) + equivalent_steps(node, text, star + 1)
    gap = text[node.steps[star - 1].end : node.steps[star].start]
    # Move a comment along with its star, because a fix that loses a comment isn't offered.
    # For example, `var.hosts.name /* all */ [*]` becomes `var.hosts[*] /* all */ .name`.
    return gap + steps if gap.strip() else steps
