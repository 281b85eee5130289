"""Shares results between module calls with equal arguments.

Otherwise, ten modules that each call the next three times would be evaluated along 20,000 paths.
A result is kept until a declaration that it refers to is edited.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable
from typing import Final, TypeVar, cast

from splat_ls.value.value import Provenance, Value

T = TypeVar("T")

_MAX_KEPT: Final = 20_000
"""With more results and values, the next version starts empty. Each keystroke in an argument adds some."""


class SharedCalls:
    """The results in one version of a module, for all of its callers."""

    def __init__(self) -> None:
        self._results: dict[Hashable, dict[Hashable, object]] = {}  # By attribute, then by key.
        self._numbers: dict[Value, int] = {}  # By identity, so that each value's content is only hashed once.
        self._numbers_by_content: dict[Hashable, int] = {}

    def result(self, key: Hashable, compute: Callable[[], T], attribute: Hashable) -> T:
        """Returns the shared result. It's kept after an edit only if it belongs to an `attribute` that's unaffected."""
        results = self._results.setdefault(attribute, {})
        if key not in results:
            results[key] = compute()
        return cast("T", results[key])

    def surviving(self, is_unaffected: Callable[[Hashable], bool]) -> SharedCalls:
        """Returns the results for the next version of the module."""
        calls = SharedCalls()
        kept = {attribute: results for attribute, results in self._results.items() if is_unaffected(attribute)}
        if kept and sum(map(len, kept.values())) + len(self._numbers) <= _MAX_KEPT:
            calls._results = kept
            calls._numbers = self._numbers
            calls._numbers_by_content = self._numbers_by_content
        return calls

    def number_of(self, value: Value) -> int:
        """Returns the same number for values that are equal in every respect, to stand for them in a key."""
        if value not in self._numbers:
            content = tuple([self._content(getattr(value, name)) for name in Value.__struct_fields__])
            self._numbers[value] = self._numbers_by_content.setdefault(content, len(self._numbers))
        return self._numbers[value]

    def _content(self, part: object) -> Hashable:
        match part:
            case Value():
                return self.number_of(part)
            case Provenance():
                return id(part.node), part.address, part.calls  # Two splats with the same text have equal nodes.
            case tuple():
                return tuple(map(self._content, part))
            case dict():
                return tuple(part), tuple(map(self._content, part.values()))
        return part
