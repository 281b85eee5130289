"""Searches a module's addresses for those that resemble an undeclared name.

A module that has lost its variables.tf has hundreds of undeclared names. Comparing each with every address would take
most of a second after each keystroke.
"""

from __future__ import annotations

import sys
from bisect import bisect_left
from collections.abc import Iterable

from splat_ls.lint.heuristics.typos import similar_names, words_of


class AddressIndex:
    def __init__(self, addresses: Iterable[str]) -> None:
        self._forwards = sorted((address.lower(), address) for address in addresses)
        self._backwards = sorted((key[::-1], address) for key, address in self._forwards)
        self._by_kind: dict[str, dict[str, set[str]]] = {}

    def has_prefix(self, prefix: str) -> bool:
        return any(address.startswith(prefix) for _, address in _starting_with(prefix.lower(), self._forwards))

    def of_kind(self, kind: str) -> dict[str, set[str]]:
        """Maps each address of a kind, such as `var` or `aws_vpc`, to the words of its name."""
        if kind not in self._by_kind:
            addresses = sorted(address for _, address in self._forwards if address.startswith(f"{kind}."))
            self._by_kind[kind] = {address: set(words_of(address.rpartition(".")[2])) for address in addresses}
        return self._by_kind[kind]

    def with_same_words(self, written: str) -> list[str]:
        """Returns the addresses of the same kind whose names only add, only drop, or reorder words."""
        kind, _, name = written.rpartition(".")
        ours = set(words_of(name))
        return [address for address, theirs in self.of_kind(kind).items() if ours <= theirs or theirs <= ours]

    def similar(self, written: str) -> list[str]:
        """Returns the addresses that are one typo away from `written`, sorted."""
        key = written.lower()

        def same_start(cut: int) -> list[tuple[str, str]]:
            return _starting_with(key[:cut], self._forwards)

        def same_end(cut: int) -> list[tuple[str, str]]:
            return _starting_with(key[cut + 1 :][::-1], self._backwards)

        # Wherever a name is cut, one typo leaves one of the two sides intact.
        # Cut where both sides are about equally rare, because that leaves few addresses to compare.
        # For example, the middle of `aws_iam_role_policy.web` is a poor choice: all policies have the same first half.
        even = bisect_left(range(len(key)), True, lo=1, key=lambda cut: len(same_start(cut)) <= len(same_end(cut)))
        candidates = min((same_start(cut) + same_end(cut) for cut in (even - 1, even)), key=len)
        return similar_names(written, {address for _, address in candidates})


def _starting_with(prefix: str, entries: list[tuple[str, str]]) -> list[tuple[str, str]]:
    """Returns the `(key, address)` entries whose key starts with `prefix`. `entries` must be sorted."""
    start = bisect_left(entries, (prefix,))
    end = bisect_left(entries, (prefix + chr(sys.maxunicode),))
    return entries[start:end]
