"""Shares results between module calls with equal arguments.

Without sharing, the work grows exponentially. In a chain of ten modules where each calls the next three times, the last
module would be evaluated about 20,000 times.

A result is kept until a declaration that it depends on is edited.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable
from typing import Final, TypeVar, cast

from splat_ls.hcl.value.value import Provenance, Value

T = TypeVar("T")

_MAX_KEPT: Final = 20_000
"""If the cache holds more results and values than this, the next edit of the module empties the cache.

Without a limit, the cache would grow with every keystroke in a call's argument.
"""


class SharedCalls:
    """Caches the results of evaluating a child module with given arguments. All callers of the child share them."""

    def __init__(self) -> None:
        self._results: dict[Hashable, dict[Hashable, object]] = {}  # By attribute, then by key.
        # Memoizes `number_of`, so that each value's content is only hashed once. A `Value` itself hashes by identity.
        self._numbers: dict[Value, int] = {}
        self._numbers_by_content: dict[Hashable, int] = {}

    def result(self, key: Hashable, compute: Callable[[], T], attribute: Hashable) -> T:
        """Returns the result for `key`, computing it if needed.

        `attribute` identifies the attribute that the result is about. The result is kept until an edit affects that
        attribute. If `attribute` is None, the result is only kept until the next edit.
        """
        results = self._results.setdefault(attribute, {})
        if key not in results:
            results[key] = compute()
        return cast("T", results[key])

    def surviving(self, is_unaffected: Callable[[Hashable], bool]) -> SharedCalls:
        """Returns a cache with the results that are still valid after an edit."""
        calls = SharedCalls()
        kept = {attribute: results for attribute, results in self._results.items() if is_unaffected(attribute)}
        if kept and sum(map(len, kept.values())) + len(self._numbers) <= _MAX_KEPT:
            calls._results = kept
            calls._numbers = self._numbers
            calls._numbers_by_content = self._numbers_by_content
        return calls

    def number_of(self, value: Value) -> int:
        """Returns a number that represents `value` in cache keys. Values with equal fields get the same number."""
        if value not in self._numbers:
            content = tuple([self._content(getattr(value, name)) for name in Value.__struct_fields__])
            self._numbers[value] = self._numbers_by_content.setdefault(content, len(self._numbers))
        return self._numbers[value]

    def _content(self, part: object) -> Hashable:
        match part:
            case Value():
                return self.number_of(part)
            case Provenance():
                # Compare the node by identity, because two different splats with the same text can have equal nodes.
                return id(part.node), part.address, part.calls
            case tuple():
                return tuple(map(self._content, part))
            case dict():
                return tuple(part), tuple(map(self._content, part.values()))
        return part
