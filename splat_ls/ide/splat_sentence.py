"""Describes the result of a splat."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from splat_ls.ide.wording import capitalized, elements, of_path, ordinal
from splat_ls.semantic.context import Splat
from splat_ls.semantic.messages import as_code
from splat_ls.semantic.references import number_of, whole_block
from splat_ls.splat.site import Role
from splat_ls.splat.text import equivalent_steps
from splat_ls.syntax.nodes import FullSplatStep, Keyword, LegacySplatStep
from splat_ls.value.shown import Detail, may_show
from splat_ls.value.type import Kind
from splat_ls.value.value import Nullness

WHOLE_MAP: Final = "A list with the whole map in it"
_UNCHANGED: Final = "the list itself: without an attribute, `[*]` changes nothing"


def splat_sentence(found: Sequence[Splat]) -> str:
    """Returns what the splats of a traversal give together if they don't fail, and none is one of a map."""
    first = found[0]
    if first.source_value.data is None and may_show(first.source_value, Detail.VALUE):
        state = "disabled" if whole_block(first.context, first.site.source) else "null"
        is_literal = isinstance(first.site.source, Keyword)
        return "An empty list" if is_literal else f"An empty list: {as_code(first.source_text)} is {state}"
    if first.role is Role.SINGLE:
        sentence = _of_single(first)
    elif first.site.rest:
        sentence = _of_whole_list(first)
    elif not first.site.each_steps:
        sentence = _bare(first)
    else:
        sentence = _of_each(first, found[1:])
    return capitalized(sentence)


def own_source(splat: Splat) -> str:
    """Returns the code left of the star; of a splat in a splat, from where the element comes in."""
    if splat.site.outer is None:
        return splat.source_text
    return _steps(splat, splat.site.start, splat.site.marker).removeprefix(".")


def _steps(splat: Splat, start: int, end: int | None = None) -> str:
    return equivalent_steps(splat.site.traversal, splat.context.source_text, start, end)


def _of_single(splat: Splat) -> str:
    """Returns the sentence for one value, or none."""
    site, source = splat.site, as_code(splat.source_text)
    block = whole_block(splat.context, site.source)
    kind = block.noun if block else "value"
    may_be_null = splat.source_value.null is not Nullness.NEVER
    path = _steps(splat, site.marker + 1, site.each_end)
    inner = f"{of_path(path)} {source}" if path else source
    if site.rest:
        return f"{inner}, which is a single {kind}"
    if not may_be_null:
        return f"a list with one element: {source} is a single {kind}"
    if path or block:
        return f"a list with {inner}, or an empty list if that's {'disabled' if block else 'null'}"
    return "a list with the value in it, or an empty list if it's null"


def _bare(splat: Splat) -> str:
    """Returns the sentence for a splat that reads nothing from the elements."""
    kinds = splat.source_value.type.kinds
    if splat.role is Role.UNKNOWN:
        return "the list itself, or a list with the value in it if it isn't one"
    if Kind.SET in kinds:
        return "the elements of the set as a list"
    return _UNCHANGED


def _of_whole_list(splat: Splat) -> str:
    """Returns the sentence for a legacy splat that's followed by an index or by another splat."""
    site = splat.site
    step = site.rest[0]
    path = _steps(splat, site.marker + 1, site.each_end)
    each = elements(splat.context, site.source)
    if isinstance(step, FullSplatStep | LegacySplatStep):
        return f"{of_path(path + _steps(splat, site.each_end + 1))} {each.each}" + _if_list(splat)
    path += _steps(splat, site.each_end + 1)
    word = ordinal(number_of(step))
    whose = f"the {word} {each.name}" if word else f"one {each.name}"
    index = as_code(_steps(splat, site.each_end, site.each_end + 1))
    return f"{of_path(path) + ' ' if path else ''}{whose}: {index} applies to the whole list"


def _of_each(splat: Splat, others: Sequence[Splat]) -> str:
    """Returns the sentence for what a splat reads from each element."""
    site = splat.site
    each = elements(splat.context, site.source)
    if each.count == 0:
        return f"an empty list: there are no {each.name}s"
    path = _steps(splat, site.marker + 1)
    inner = [other for other in others if other.site.outer is not None]
    is_nested = bool(inner) and all(other.site.each_end == len(site.traversal.steps) for other in inner)
    if is_nested:
        return _nested(inner, path, each.each) + _if_list(splat)
    word = ordinal(number_of(site.each_steps[0])) if len(site.each_steps) == 1 else None
    if word and splat.source_value.each.is_sequence:
        return f"the {word} element of each inner list"
    if each.count == 1:
        return f"a list with {of_path(path)} the only {each.name}"
    if each.is_switch:
        return f"a list with {of_path(path)} the {each.name}, or an empty list if there's none"
    return f"{of_path(path)} {each.each}" + _if_list(splat)


def _nested(inner: Sequence[Splat], path: str, each: str) -> str:
    """Returns the sentence for splats in a splat. `path` is what's read from each element, `each` are the elements."""
    splat = inner[0]
    source, reads = own_source(splat), _steps(splat, splat.site.marker + 1)
    if len(inner) > 1 or splat.role is Role.UNKNOWN:
        return f"a list of lists{' of lists' * (len(inner) - 1)}: {of_path(path)} {each}"
    if splat.role is Role.LIST:
        if not reads:
            return f"a list of lists: {of_path(source)} {each}" if source else _UNCHANGED
        whose = f"each of {as_code(source)}, for {each}" if source else "each element of the inner lists"
        return f"a list of lists: {of_path(reads)} {whose}"
    if splat.source_value.null is Nullness.NEVER:
        return f"a list of lists with one element each: {as_code(source) if source else 'the value'} isn't a list"
    value = f"{of_path(reads)} {each}'s {as_code(source)}" if reads else f"{of_path(source)} {each}"
    return f"a list of lists: {value}, if not null"


def _if_list(splat: Splat) -> str:
    return f", if {as_code(splat.source_text)} is a list" if splat.role is Role.UNKNOWN else ""
