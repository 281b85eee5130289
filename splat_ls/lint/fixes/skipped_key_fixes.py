"""Fixes for `x.id`, where `x` is a map of objects, or a block with `count` or `for_each`.

A map gets the fixes of a block with `for_each`. In this file, `block` is None for a map.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from splat_ls.hcl.evaluate.evaluate import apply_steps
from splat_ls.hcl.syntax.nodes import FullSplatStep, LegacySplatStep, Tuple, has_splat
from splat_ls.hcl.value.failure import FailureKind
from splat_ls.hcl.value.value import Value
from splat_ls.lint.failures.failure_site import FailureSite
from splat_ls.lint.fixes.fix import Fix, WhileOff, alternative, as_unsafe, for_update, guess, manual
from splat_ls.lint.fixes.flat_list import flat_list_fixes
from splat_ls.lint.fixes.indexes import with_keys, with_moved_index
from splat_ls.lint.fixes.keep_order import Members, list_fixes, members_of
from splat_ls.lint.fixes.nulls import template_uses
from splat_ls.lint.fixes.off_labels import labeled, labeled_index
from splat_ls.lint.fixes.one_element import first_element, likely_element, own_element
from splat_ls.lint.fixes.optional_instance import optional_instance_fixes
from splat_ls.lint.fixes.replace import replace_node, without_brackets
from splat_ls.lint.fixes.strings import guessed_strings, string_fixes
from splat_ls.lint.heuristics.idioms import is_in_empty_join
from splat_ls.lint.heuristics.instance_keys import known_keys
from splat_ls.lint.heuristics.late_index import Likelihood, late_index
from splat_ls.lint.heuristics.late_splat import LateSplat, late_splat
from splat_ls.lint.heuristics.switches import is_switch
from splat_ls.terraform.index.declaration import Declaration, Repetition
from splat_ls.terraform.module.values import instances_of
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.readers import final_uses, is_opaque, takes_collection
from splat_ls.terraform.semantic.references import block_reference, trigger_reference
from splat_ls.terraform.semantic.skipped_key import SkippedKey

_MAX_KEYS: Final = 3
"""The maximum number of known keys to offer in an editor's menu."""


def own_map_element(site: FailureSite, skipped: SkippedKey) -> Iterator[Fix | None]:
    """Yields the reader's own element of a map that lacks its key, if that fix comes first and can be automatic."""
    if _only_lacks_key(site, skipped):
        yield from own_element(skipped.context, skipped.collection, skipped.steps_code())


def map_key_fixes(skipped: SkippedKey) -> Iterator[Fix | None]:
    """Yields all candidates for a map that lacks its key, as manual fixes."""
    return map(manual, skipped_key_fixes(skipped, block=None))


def _only_lacks_key(site: FailureSite, skipped: SkippedKey) -> bool:
    """Returns whether the missing key is the only sign of a mistake, so that adding a key is the only reading.

    The failure must be an element of the wrong type, or an attribute that the element lacks.
    A failing index or a later star gives a second reading.
    For example, the `[0]` of `var.sites.ips[0]` may pick a site.
    """
    failure = site.failure
    is_refused = failure.kind is FailureKind.TYPE and failure.expected is not None
    lacks_attribute = failure.kind.is_about_type and site.name is not None
    if not (is_refused or lacks_attribute) or has_splat(skipped.node):
        return False
    late = late_index(skipped)
    return late is None or late.likelihood is not Likelihood.PROBABLE


def skipped_key_fixes(skipped: SkippedKey, block: Declaration | None) -> Iterator[Fix | None]:
    """Yields the candidates for `x.id`, best first. They're manual if the code around it gives a second reading."""
    fixes = _with_key(skipped, block)
    if _ends_in_splat(skipped):
        # The author has to choose, because `x.ips[*]` has two readings:
        # - The splat is misplaced, and `x[*].ips` is meant.
        # - The code worked before `x` got its `count`, and `x[0].ips[*]` is meant.
        fixes = map(manual, fixes)
    elif skipped.context.consuming_function == "length":
        # The author has to choose, because `length(x.ips)` may count the instances, or one instance's addresses.
        fixes = map(manual, fixes)
    fixes = with_moved_index(skipped, fixes)
    if block and is_switch(skipped.context.module, block):
        return (_with_label(fix, skipped, block) for fix in filter(None, fixes))
    return fixes


def _with_label(fix: Fix, skipped: SkippedKey, block: Declaration) -> Fix | None:
    """Labels a candidate for the optional `block`, unless `optional_instance_fixes` has already done so."""
    context = skipped.context
    if fix.while_off:
        return fix
    enclosing_call, splat, _ = fix.replacement.partition(f"{skipped.collection_code}[*]")
    if not splat:
        return labeled_index(fix, context, block)
    if enclosing_call.startswith("one("):
        return labeled(fix, WhileOff.NULL, context, block)
    # A bare splat only keeps the shape in brackets, in `flatten`, or if one instance can't give the expected list.
    # For example, `join(",", x[*].id)` still gets strings, but `length(x[*].names)` no longer counts the names.
    fills_list = takes_collection(context) and _element(skipped, end=None).is_primitive
    keeps_shape = fills_list or context.is_alone_in_brackets or context.consuming_function == "flatten"
    return labeled(fix, WhileOff.EMPTY if enclosing_call or keeps_shape else WhileOff.LIST, context, block)


def _with_key(skipped: SkippedKey, block: Declaration | None) -> Iterator[Fix | None]:
    """Yields the candidates that add a key or a star directly after `x`.

    A candidate that picks the obvious element, such as `x[count.index].id`, usually comes before `x[*].id`.
    """
    context = skipped.context
    steps = skipped.steps_code()
    ends_in_splat = _ends_in_splat(skipped)
    own = list(own_element(context, skipped.collection, steps))
    # For all elements, leave out a trailing splat after a list: `x.ips[*]` gives `x[*].ips`.
    end = len(skipped.node.steps) - 1 if ends_in_splat else None
    late = late_splat(skipped)
    if late:
        for_all = list(_readings_of_star(skipped, block, late))
    else:
        for_all = list(all_elements(skipped, block, skipped.steps_code(end=end)))
    # `flatten` and `one` are meant for nested lists, and `try` only passes its argument on.
    expects_flat_list = context.consuming_loop or context.consuming_function not in (None, "flatten", "one", "try")
    is_optional = block is not None and is_switch(context.module, block)
    # An attribute of unknown type may have been read as a list before an optional `x` got its `count`.
    # For example, `length(module.x[*].names)` would then count the instance instead of the names.
    may_read_list = is_optional and not _element(skipped, end).type.kinds
    is_counted = context.consuming_function == "length"
    if late and late.is_misplaced:
        # A misplaced star shows that all elements are meant: `x.id[*]` means `x[*].id`.
        # The reader's own element stays first if it has a splat with steps, as in `x[count.index].disk[*].size`.
        if _element(skipped, end).is_sequence:
            # Brackets leave the choice to the author, as they do below.
            yield from map(manual, own) if context.is_alone_in_brackets else own
        yield from for_all
    elif (ends_in_splat or expects_flat_list) and _element(skipped, end).is_sequence:
        # One element has a list too, so the list of all elements' lists is only a guess.
        # For example, `length(x[0].ips)` counts addresses, but `length(x[*].ips)` counts instances.
        remark = "all instances" if block else "all elements"
        for_all = [guess(fix, "" if is_optional else remark) for fix in for_all]
    elif context.consuming_function == "one" or (not may_read_list and (ends_in_splat or is_counted)):
        # The code expects a list, so `x[*].id` is probably meant.
        # The fix is manual, because an attribute of unknown type can be a list too.
        yield from map(manual, for_all)
    if is_optional and is_in_empty_join(context):
        # Prefer the splat, because `join("", x[*].id)` is the old idiom for reading an optional instance.
        yield from all_elements(skipped, block, steps)
    yield from own
    has_several_instances = block is not None and not is_optional and instances_of(context.module, block).length != 1
    if own and context.is_alone_in_brackets and has_several_instances:
        # The author has to choose, because `instances = [x.id]` may mean the matching instance or all instances.
        yield from map(alternative, all_elements(skipped, block, late.steps if late else steps))

    if is_optional:
        reference = block_reference(context) or trigger_reference(context)
        assert reference
        yield from optional_instance_fixes(reference)
        if context.is_in_string or isinstance(context.consumer, Tuple) or template_uses(context):
            # Neither a string nor an item takes a list, and a template's splat is already among the fixes.
            return
    yield from _with_less_evidence(skipped, block, for_all, late)


def _with_less_evidence(
    skipped: SkippedKey, block: Declaration | None, for_all: list[Fix | None], late: LateSplat | None
) -> Iterator[Fix | None]:
    """Yields the rest of the candidates of `_with_key`. `for_all` has those that read all elements."""
    context = skipped.context
    steps = skipped.steps_code()
    each_steps = late.steps if late else steps
    yield from likely_element(context, skipped.collection, steps)

    # Offer a map of all elements, unless the code suggests a single value, as `"id-${x.id}"` and `[x.id]` do.
    is_element = context.is_in_string or context.is_alone_in_brackets
    if not _has_count(block) and not is_element:
        by_key = _by_key(skipped, each_steps)
        for_all = [manual(by_key) if late else by_key, *for_all]
    if block is None and _takes_one_element(skipped):
        # A map is usually read by one key that only the author knows, so all elements are only a guess here.
        # For example, `merge(local.stages.tags, …)` means the tags of one stage, but would plan with those of all.
        for_all = [guess(fix, fix.remark or "all elements") for fix in filter(None, for_all)]
    elif block and is_switch(context.module, block) and _takes_one_element(skipped):
        for_all = [guess(fix, remark="") for fix in for_all]  # A list would change the value while `x` is on.
    yield from for_all
    yield from flat_list_fixes(skipped, _as_list(skipped, block))
    if _has_count(block):
        yield first_element(context, skipped.collection_code, steps)
    if block:
        yield from with_known_keys(context, skipped.collection_code, block, steps)
    members = _members(skipped, block, each_steps)
    yield members.warn(guessed_strings(context, members.code))


def all_elements(skipped: SkippedKey, block: Declaration | None, steps: str) -> Iterator[Fix | None]:
    """Yields the candidates that apply `steps` to every element, such as `x[*].id` if `steps` is `.id`."""
    context = skipped.context
    members = _members(skipped, block, steps)
    # For `[x.id]`, offer `x[*].id` without the outer brackets.
    # Don't let `--unsafe` apply that, because the author may have meant a single instance, such as `[x[0].id]`.
    yield members.warn(for_update(without_brackets(context, members.code)))
    if context.is_in_string:
        yield from map(members.warn, string_fixes(context, members.code))
    elif _has_count(block):
        yield as_unsafe(replace_node(context, members.code))
    else:
        yield from list_fixes(context, skipped.collection, steps)


def with_known_keys(context: NodeContext, code: str, block: Declaration, steps: str) -> Iterator[Fix | None]:
    """Yields a guess for each known key of `block`. `code` refers to the block, and `steps` follows the key."""
    for key in known_keys(context.module, block)[:_MAX_KEYS]:
        yield guess(replace_node(context, f"{code}[{key}]{steps}"), "only this instance")


def _by_key(skipped: SkippedKey, steps: str) -> Fix | None:
    fix = with_keys(skipped.context, skipped.collection_code, steps)
    # A map of all elements is only a guess in `length`, because `length` would silently count the keys.
    # For example, `length(local.hosts.ips)` is probably meant to count addresses.
    return guess(fix, "counts the keys") if skipped.context.consuming_function == "length" else fix


def _readings_of_star(skipped: SkippedKey, block: Declaration | None, late: LateSplat) -> Iterator[Fix | None]:
    """Yields the candidates for all elements of `x.disk[*].size`, with and without the later star."""
    yield from map(manual, all_elements(skipped, block, late.steps))
    if late.other_steps:
        yield from map(manual, all_elements(skipped, block, late.other_steps))


def _ends_in_splat(skipped: SkippedKey) -> bool:
    return isinstance(skipped.steps[-1], FullSplatStep | LegacySplatStep)


def _element(skipped: SkippedKey, end: int | None) -> Value:
    """Returns what the steps before number `end` give for one element."""
    return apply_steps(skipped.element, skipped.node.steps[skipped.at : end], skipped.context.scope)


def _takes_one_element(skipped: SkippedKey) -> bool:
    """Returns whether one element fits the code around a node as well as all elements do, or better."""
    context = skipped.context
    if context.is_in_string:
        return True
    if context.consuming_function and apply_steps(skipped.element, skipped.steps, context.scope).is_map:
        return True
    # One element also fits a use of unknown type, unless a star asks for all elements.
    # An example is `region = local.stages.region` in a call to a module that isn't installed.
    # Don't follow the value out of a function, because a function such as `concat` does ask for a list.
    uses = [context] if context.consuming_function else final_uses(context)
    return not has_splat(skipped.node) and any(map(is_opaque, uses))


def _has_count(block: Declaration | None) -> bool:
    return block is not None and block.repetition is Repetition.COUNT


def _members(skipped: SkippedKey, block: Declaration | None, steps: str) -> Members:
    return members_of(skipped.context, skipped.collection, steps, _as_list(skipped, block))


def _as_list(skipped: SkippedKey, block: Declaration | None) -> str:
    """Returns the code for the list of all elements."""
    return skipped.collection_code if _has_count(block) else f"values({skipped.collection_code})"
