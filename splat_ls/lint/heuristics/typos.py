"""Finds the intended name for a misspelled or outdated name."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from itertools import takewhile

from splat_ls.base.span import difference
from splat_ls.hcl.value.display import Detail, may_show
from splat_ls.hcl.value.value import Value


def attribute_names(value: Value) -> Collection[str]:
    """Returns the names that a value is known to have, from its type or from a provider's table."""
    return value.names or value.known_attributes or ()


def similar_names(written: str, names: Iterable[str]) -> list[str]:
    """Returns the names that are one typo away from `written`, sorted. Case is ignored."""
    written = written.lower()
    # One typo changes the length by one at most, and leaves one half of the name intact.
    # Test that first, because `difference` is slow, and each of 500 `moved` blocks can search 500 keys.
    lengths = range(len(written) - 1, len(written) + 2)
    middle = len(written) // 2
    start, end = written[:middle], written[middle + 1 :]
    close = (name for name in names if len(name) in lengths)
    closer = (name for name in close if name.lower().startswith(start) or name.lower().endswith(end))
    return sorted(name for name in closer if _is_one_typo_away(written, name.lower()))


def names_with_same_words(written: str, names: Iterable[str]) -> list[str]:
    """Returns the `names` that only add words to `written`, only drop words, or reorder them.

    For example, `report_queue` matches `nightly_report_queue`, `queue` and `queue-report`, but not `mail_queue`.
    Only the matches with the fewest added or dropped words are returned. Here, that's `queue-report`.
    """
    written_words = set(words_of(written))
    distances = {}
    for name in names:
        words = set(words_of(name))
        if words <= written_words or written_words <= words:
            distances[name] = len(words ^ written_words)
    closest = min(distances.values(), default=0)
    return sorted(name for name, distance in distances.items() if distance == closest)


def similar_attribute(value: Value, written: str) -> str | None:
    """Returns the attribute that's one typo away from `written`. None if there are several, or the keys are secret."""
    similar = similar_names(written, attribute_names(value))
    if len(similar) == 1 and may_show(value, Detail.KEYS):
        return similar[0]
    return None


def is_typo(value: Value, written: str) -> bool:
    """Returns whether `written` is a misspelled attribute of `value`.

    A difference in a digit or a plural `s` doesn't count: `ipv6` isn't a typo for `ipv4`.
    """
    known = similar_attribute(value, written)
    return known is not None and not _is_related(written, known)


def is_misspelling(written: str, known: str) -> bool:
    """Returns whether `written` is almost surely a typo for `known`. Assumes that the names are one typo apart.

    This test accepts fewer names than `is_typo`. It treats a different short word as deliberate, as in `var.zone_a` and
    `var.zone_b`.
    """
    return not _is_related(written, known) and not _differs_in_short_word(words_of(written), words_of(known))


def surely_meant(written: str, names: Iterable[str]) -> str | None:
    """Returns the name that `written` is surely a typo for. None if there's no such name, or several.

    Use this search where `written` can be right although it isn't among `names`, as in a shared tfvars file.
    """
    meant = [name for name in similar_names(written, names) if _is_sure_typo(written, name)]
    return meant[0] if len(meant) == 1 else None


def _is_sure_typo(written: str, known: str) -> bool:
    """Like `is_misspelling`, but more wary of short words. Assumes that the names are one typo apart."""
    edit = difference(written.lower(), known.lower())
    if len(written) == len(known) and len(edit.text) == 1 and edit.text.isalnum():
        # A replaced letter in a word of up to four letters is no typo, because the result is often another word.
        # A word ends at anything but a small letter, as the `ecs` of `ecs_name`, `ecsName` and `prod/ecs` does.
        # A capital starts a new word, as the `B` of `subnetB` does.
        prefix = written[: edit.span.start] if written[edit.span.start].islower() else ""
        before = takewhile(str.islower, reversed(prefix))
        after = takewhile(str.islower, written[edit.span.end :])
        if len([*before, edit.text, *after]) <= 4:
            return False
    return not _is_related(written.replace("-", "_"), known.replace("-", "_"))


def words_of(name: str) -> list[str]:
    return name.lower().replace("-", "_").replace(".", "_").split("_")


def _is_related(written: str, known: str) -> bool:
    """Returns whether two names only differ in a digit or a plural `s`, which is often deliberate."""
    edit = difference(written, known)
    changed = written[edit.span.start : edit.span.end] + edit.text
    if changed.isdecimal():
        # Names that differ in a digit are related, like `ipv4_address` and `ipv6_address`.
        return True

    # An `s` at the end of a word makes a plural, as in `subnet_id` and `subnet_ids`.
    # A second `s` doesn't, so `addres` is a typo for `address`.
    ends_word = written[edit.span.end :][:1] in ("", "_")
    is_double_s = written[: edit.span.start].endswith("s")
    return changed == "s" and ends_word and not is_double_s


def is_other_short_word(value: Value, written: str) -> bool:
    """Returns whether `written` differs from `similar_attribute(value, written)` by a replaced letter in a short word.

    Such a difference may be deliberate. For example, `zone_b` needn't be a typo for the attribute `zone_a`.
    """
    known = similar_attribute(value, written) or written
    return _differs_in_short_word(written.lower().split("_"), known.lower().split("_"))


def _differs_in_short_word(written: list[str], known: list[str]) -> bool:
    """Returns whether a letter is replaced in a word so short that the result is probably another word."""
    for ours, theirs in zip(written, known, strict=False):
        if len(ours) != len(theirs) or sorted(ours) == sorted(theirs):
            # Missing, extra or swapped letters are typos even in a short word, such as `di` for `id`.
            continue
        if len(ours) <= 2:
            # With one or two letters, any replacement makes another word, as in `zone_a` and `zone_b`.
            return True
        if len(ours) == 3 and ours[0] != theirs[0]:
            # With three letters, the heuristic is that only a new first letter makes another word: `uid` and `gid`.
            return True
    return False


def _is_one_typo_away(written: str, name: str) -> bool:
    """Returns whether two names differ at most in one character or in a swap of two neighbors."""
    if min(len(written), len(name)) < 2:
        # Skip names of one letter. Otherwise, `a` would count as a typo for `b`.
        return False
    edit = difference(written, name)
    removed = written[edit.span.start : edit.span.end]
    if len(removed) <= 1 and len(edit.text) <= 1:
        return True
    return len(removed) == 2 and removed == edit.text[::-1]
