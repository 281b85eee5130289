"""Finds the attribute that a misspelled name stands for."""

from __future__ import annotations

from collections.abc import Collection

from splat_ls.text.span import difference
from splat_ls.value.shown import Detail, may_show
from splat_ls.value.value import Value


def attribute_names(value: Value) -> Collection[str]:
    """Returns the names that a value is known to have, from its type or from a provider's table."""
    return value.names or value.known_attributes or ()


def similar_attribute(value: Value, written: str) -> str | None:
    """Returns the attribute that's one typo away from a name. None if there are several, or they're secret."""
    similar = [name for name in attribute_names(value) if _is_one_typo_away(written, name)]
    if len(similar) == 1 and may_show(value, Detail.KEYS):
        return similar[0]
    return None


def is_typo(value: Value, written: str) -> bool:
    """Returns whether a name is a misspelled attribute of a value, and not a related name."""
    known = similar_attribute(value, written)
    if known is None:
        return False
    edit = difference(written, known)
    changed = written[edit.span.start : edit.span.end] + edit.text
    if changed.isdecimal():
        return False  # `ipv4_address` and `ipv6_address`

    ends_word = written[edit.span.end :][:1] in ("", "_")
    is_double_s = written[: edit.span.start].endswith("s")  # `addres` is a typo.
    is_plural = changed == "s" and ends_word and not is_double_s  # `subnet_id` and `subnet_ids`
    return not is_plural


def is_other_short_word(value: Value, written: str) -> bool:
    """Returns whether a typo is in a word so short that the other letter may be meant."""
    known = similar_attribute(value, written) or written
    for ours, theirs in zip(written.lower().split("_"), known.lower().split("_"), strict=False):
        if len(ours) != len(theirs) or sorted(ours) == sorted(theirs):
            continue  # `di` is a typo for `id`.
        if len(ours) <= 2:
            return True  # `zone_a` and `zone_b`
        if len(ours) == 3 and ours[0] != theirs[0]:
            return True  # `uid` and `gid`
    return False


def _is_one_typo_away(written: str, name: str) -> bool:
    """Returns whether two names differ in one character, in the order of two, or only in case."""
    if min(len(written), len(name)) < 2:
        return False  # `a` isn't a typo for `b`.
    edit = difference(written.lower(), name.lower())
    removed = written.lower()[edit.span.start : edit.span.end]
    if len(removed) <= 1 and len(edit.text) <= 1:
        return True
    return len(removed) == 2 and removed == edit.text[::-1]
