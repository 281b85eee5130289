"""Paths into a value, whose steps may stand for any member: `(ANY, "zone")` is the `zone` of any element."""

from __future__ import annotations

from collections.abc import Sequence
from enum import Enum
from typing import Final, TypeAlias

from splat_ls.semantic.references import number_of
from splat_ls.splat.site import step_name
from splat_ls.syntax.nodes import FullSplatStep, LegacySplatStep, Step, legacy_end


class Wildcard(Enum):
    ANY = "any member of a list or map"
    SPLAT = "any element of a list, or else the value itself"
    FLATTEN = "any element of lists that are nested to any depth, or else the value itself"


ANY: Final = Wildcard.ANY

ValuePath: TypeAlias = tuple[str | int | Wildcard, ...]
"""It ends with a name. An empty one leads nowhere."""


def path_through(steps: Sequence[Step], path: ValuePath) -> ValuePath:
    """Returns the path into the source of some steps, given the one into their result."""
    if not steps:
        return path
    first, *others = steps
    if isinstance(first, FullSplatStep):
        return Wildcard.SPLAT, *path_through(others, in_element(path))
    if isinstance(first, LegacySplatStep):
        end = legacy_end(steps, 0)
        in_list = path_through(steps[end:], path)
        return Wildcard.SPLAT, *path_through(steps[1:end], in_element(in_list))
    position = number_of(first)
    if position is not None:
        return position, *path_through(others, path)
    return step_name(first) or ANY, *path_through(others, path)


def in_element(path: ValuePath) -> ValuePath:
    """Returns the path into an element, given the one into its list."""
    if not path or isinstance(path[0], str):
        return ()
    return path if path[0] is Wildcard.FLATTEN else path[1:]


def from_key(path: ValuePath) -> ValuePath:
    """Returns a path as it applies to a map or object, where it starts with a key."""
    while path and path[0] in (Wildcard.SPLAT, Wildcard.FLATTEN):
        path = path[1:]
    return path


def in_entry(path: ValuePath) -> ValuePath:
    """Returns the path into a member, given the one into its map or object."""
    return from_key(path)[1:]
