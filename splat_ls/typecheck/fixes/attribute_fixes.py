"""Fixes for an attribute that isn't there."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from difflib import get_close_matches
from functools import partial

from splat_ls.hcl.syntax.identifiers import is_name
from splat_ls.hcl.syntax.nodes import (
    AttributeStep,
    For,
    Traversal,
    step_name,
)
from splat_ls.hcl.syntax.unparse import equivalent_steps
from splat_ls.hcl.value.type import Kind
from splat_ls.hcl.value.value import Provenance
from splat_ls.lint.failures.failure_site import FailureSite
from splat_ls.lint.failures.map_keys import skipped_key
from splat_ls.lint.fixes.fix import CauseFix, Fix, as_unsafe, guess
from splat_ls.lint.fixes.indexes import movable_indexes, move_one_index
from splat_ls.lint.fixes.replace import replace_node
from splat_ls.lint.fixes.skipped_key_fixes import map_key_fixes, own_map_element
from splat_ls.lint.heuristics.typos import attribute_names, is_other_short_word, similar_attribute
from splat_ls.terraform.semantic.context import AttributeContext, NodeContext
from splat_ls.terraform.semantic.definitions import Iteration, binding_iteration, iterations
from splat_ls.terraform.semantic.element_reads import count_element_uses, element_reads
from splat_ls.terraform.semantic.splat_site import element
from splat_ls.terraform.semantic.splats import Splat, plain_splat


def unknown_attribute_fixes(site: FailureSite) -> Iterator[Fix | None]:
    """Yields the fixes that correct an attribute's name, or read the attribute from another value that has it."""
    context = site.context
    node, at = site.position
    assert site.name is not None
    steps = equivalent_steps(node, context.source_text, at)
    own = binding_iteration(context)

    # Try to read the attribute from the element of an enclosing loop or block. For example, `each.key.name` may mean
    # `each.value.name`. Inside `dynamic "disk"`, both `disk.name` and `each.value.name` may mean `disk.value.name`.
    if own and (at == 0 or (at == 1 and own.is_block)):
        innermost, *outer = iterations(context)
        yield from map(as_unsafe, _from_element(site, [own, innermost], steps))
        if not site.is_typo:
            yield from _from_element(site, outer, steps)

    # Drop `.value` after the variable of a `for`, which already is the element: `s.value.zone` means `s.zone`.
    # If `value` looks like a typo for one of the element's attributes, the name is corrected below instead.
    if own and not own.is_block and at == 0 and site.name == "value" and not site.is_typo:
        yield _without_value(site, own)

    if skipped := skipped_key(site):
        yield from own_map_element(site, skipped)

    if site.splat:
        # The attribute is missing because an earlier index is meant for the list: `x[*].tags[i]["Name"]`.
        yield from move_one_index(site.splat, movable_indexes(site.splat, before=at))
        if _holds_attribute(site.splat, site.name):
            yield replace_node(context, site.splat.source_code + site.splat.steps_code(at + 1))

    name = similar_attribute(site.failure.actual, site.name)
    if name and is_name(name):
        step = f".{name}" if isinstance(site.step, AttributeStep) else f'["{name}"]'
        fix = replace_node(context, step, site.step)
        if site.is_typo and not is_other_short_word(site.failure.actual, site.name):
            yield as_unsafe(fix)
        else:
            # Without `as_unsafe`, the fix stays manual, because the two names may mean different things.
            # Examples are `member` and `members`, or `uid` and `gid`.
            yield fix
    elif site.iterator:
        yield _with_value(site)

    # A map's other fixes come last, because a key that's one typo away is likelier.
    # For example, `local.lists.name` means `local.lists.names`, even if each element has a `name`.
    if skipped:
        yield from map_key_fixes(skipped)


def loop_source_fixes(site: FailureSite) -> Iterator[CauseFix]:
    """Yields the fix that makes a loop or `dynamic` block iterate over whole elements, instead of one attribute.

    For example, `[for w in x[*].id : w.id]` becomes `[for w in x : w.id]`.
    """
    iteration = binding_iteration(site.context)
    if iteration is None:
        return
    source = iteration.source.unwrapped
    splat = plain_splat(source)
    # Give up after several steps, because the attribute may belong to any of them.
    # For example, in `[for s in x[*].nic.ip : s.zone]`, `zone` may be an attribute of `nic`.
    if splat is None or len(splat.site.each_steps) != 1:
        return

    # Each use of the element has to be a read that fails, because the fix would change the value of a use that works.
    # For example, `[for d in x[*].name : [d, d.size]]` needs `d` to be a name.
    names = _names_read(source)
    old_element = source.value().each
    if not names or any(old_element.member(name) for name in names):
        return
    # Require known attributes, because validation lets any name pass on a resource.
    new_element = element(splat.source_value, splat.role)
    if not names.issubset(attribute_names(new_element)):
        return

    # A set or a single object keeps its star, so that the loop still gets a list.
    # Without the star, a set would have no positions, and an object would be iterated by attribute.
    if splat.source_value.type.kind in (Kind.LIST, Kind.TUPLE):
        yield CauseFix(source, replace_node(source, splat.source_code))
    else:
        yield CauseFix(source, replace_node(source, f"{splat.source_code}[*]"))


def _names_read(source: NodeContext) -> frozenset[str]:
    """Returns the attributes that a loop over `source` reads from its element. Empty if the element has another use."""

    def search(_: AttributeContext) -> frozenset[str]:
        reads = list(element_reads(source))
        if count_element_uses(source) > len(reads):
            return frozenset()
        return frozenset(read.name for read in reads)

    # Cache the search, because each failing read needs the result.
    # `search` only reads the loop's own code, so the result depends on no declaration.
    return source.attribute.cached((_names_read, source.node.start, source.node.end), search)


def _with_value(site: FailureSite) -> Fix | None:
    """Returns the fix that writes `disk.size` as `disk.value.size`, where `disk` is an iterator or `each`.

    First checks whether `.value` is already there, but unfinished, misplaced or misspelled. Inserting another one would
    give code like `disk.value.val`, which passes validation if the type of `disk.value` is unknown.
    """
    context = site.context
    node, _ = site.position
    assert site.name is not None
    steps = partial(equivalent_steps, node, context.source_text)
    element = f"{site.iterator}.value"
    if "value".startswith(site.name):
        # Complete an unfinished name, such as `disk.val`.
        return replace_node(context, element + steps(1))
    for at, step in enumerate(node.steps):
        if step_name(step) == "value":
            # Move a later `value` to the front: `disk.limits.value.size` becomes `disk.value.limits.size`.
            moved = replace_node(context, element + steps(0, at) + steps(at + 1))
            # As the last step, `value` may be a real attribute, as in `disk.tag.value`. Moving it is then a guess.
            return guess(moved, "if it's misplaced") if step is node.steps[-1] else moved
    fix = replace_node(context, element + steps(0))
    if get_close_matches(site.name, ["value"]):
        # If the name resembles `value`, inserting `value` is only a guess.
        # `disk.vaul.size` may mean `disk.value.size` rather than `disk.value.vaul.size`.
        return guess(fix, "if it's an attribute")
    return as_unsafe(fix)


def _without_value(site: FailureSite, loop: Iteration) -> Fix | None:
    """Returns the fix that writes `s.value.zone` as `s.zone`, where `s` is a variable of a `for`."""
    node, _ = site.position
    steps = equivalent_steps(node, site.context.source_text, 1)
    fix = replace_node(site.context, loop.element_code + steps)
    if not steps and site.failure.actual.is_map:
        # Replacing `s.value` with just `s` is only a guess if `s` is a map or an object.
        # The author may have meant one of its attributes, such as `s.name`.
        return guess(fix, "the whole element")
    return fix


def _holds_attribute(splat: Splat, name: str) -> bool:
    """Returns whether a splat reads the attribute `name` from a list that already holds that attribute's values.

    For example, the elements in `var.subnet_ids[*].id` are already IDs.
    """
    source = splat.source_value
    if not source.is_sequence or not source.each.is_primitive or len(splat.site.each_steps) != 1:
        return False
    match source.provenance_within:
        case Provenance(node=Traversal(steps=(*_, last)) | For(body=Traversal(steps=(*_, last)))):
            if read := step_name(last):
                # If a splat or `for` built the list, its last step names the elements: `aws_subnet.a[*].id` holds IDs.
                return read.endswith(name)
    # Otherwise, go by the list's name, such as `subnet_ids`.
    return splat.source_text.endswith(f"{name}s")


def _from_element(site: FailureSite, candidates: Iterable[Iteration], steps: str) -> Iterator[Fix | None]:
    """Yields a fix for each iteration whose elements have the missing attribute."""
    for iteration in candidates:
        if site.name in attribute_names(iteration.source.value().each):
            yield replace_node(site.context, iteration.element_code + steps)
