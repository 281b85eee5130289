"""Memoized queries with automatic dependency tracking, which make checking incremental.

While a query runs, `Tracker` records the address of every declaration that the query looks up. A nested query passes
its dependencies on to the outer query, so each cache entry lists its transitive dependencies:

    locals {
      a = var.x      # depends on its own declaration, local.a, and on var.x
      b = local.a    # depends on local.b, local.a and var.x
    }

A few dependencies aren't declarations, so they get made-up addresses. For example, a query records `(any edit)` if
every edit must invalidate its result.

After an edit, `QueryCache.surviving` drops every entry that depends on a changed address. Above, any edit of
`var.x` drops the entries for both `a` and `b`, even if their values stay the same.

A variant of a module gets an *overlay*: a cache that reads through to its base, but skips the entries that depend on
an address whose value differs in the variant. `terraform/module/module.py` has a worked example.

A query that runs into a reference cycle gets the dependency `(cycle)`, which outer queries inherit. Every query with
that dependency returns None, so splat-ls reports none of its failures. Reporting the cycle is left to the engine.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable
from collections.abc import Set as AbstractSet
from functools import partial
from typing import Final, TypeVar, cast

from splat_ls.base.cancellation import checkpoint
from splat_ls.base.record import Record, field

T = TypeVar("T")

ANY_EDIT: Final = "(any edit)"
"""A dependency that every edit invalidates."""
_CYCLE: Final = frozenset({"(cycle)", ANY_EDIT})
_EVERYTHING: Final = frozenset({"(everything)", ANY_EDIT})
_MAX_DEPENDENCIES: Final = 500
"""A result with more dependencies than this is treated as depending on everything.

Otherwise, a chain of 5,000 locals would store millions of dependencies, because each local lists all earlier ones.
"""


class Entry(Record):
    """A result, and the addresses that it depends on, directly or not."""

    result: object
    dependencies: frozenset[str]

    def survives(self, changed: AbstractSet[str]) -> bool:
        if self.dependencies in (_EVERYTHING, _CYCLE):
            return not changed
        return changed.isdisjoint(self.dependencies)


class Tracker:
    """Records the dependencies of the running queries. A cache shares its tracker with its overlays."""

    def __init__(self) -> None:
        self._frames: list[set[str]] = []
        self._pending: dict[Hashable, Callable[[], None]] = {}
        self._interned: dict[frozenset[str], frozenset[str]] = {}

    def record(self, dependencies: Iterable[str]) -> None:
        if self._frames:
            self._frames[-1].update(dependencies)

    def track(self, function: Callable[[], T]) -> tuple[T, frozenset[str]]:
        """Returns a function's result, and the dependencies that were recorded while it ran."""
        self._frames.append(set())
        try:
            return function(), frozenset(self._frames[-1])
        finally:
            self._frames.pop()

    def interned(self, dependencies: frozenset[str]) -> frozenset[str]:
        """Returns one shared object for all equal sets. With many module calls, this saves a tenth of the memory."""
        return self._interned.setdefault(dependencies, dependencies)

    def run(self, key: Hashable, work: Callable[[], None]) -> None:
        """Runs `work`. Does nothing if `key` is already in progress, which means that the query depends on itself."""
        if key in self._pending:
            return
        is_outermost = not self._pending
        self._pending[key] = work
        if is_outermost:
            self._run_pending()
        else:
            work()
            del self._pending[key]

    def _run_pending(self) -> None:
        """Runs the outermost query, and recovers if its nested queries overflow Python's stack.

        A long chain of locals can raise `RecursionError`, which leaves the unfinished queries in `_pending`. They're
        restarted from here, innermost first, so that each finds the result of its nested query in the cache.
        """
        try:
            while depth := len(self._pending):
                innermost = next(reversed(self._pending.values()))
                try:
                    innermost()
                    self._pending.popitem()
                except RecursionError:
                    if len(self._pending) == depth:
                        # No nested query is pending, so this query overflows the stack by itself. A retry can't help.
                        raise
        finally:
            self._pending.clear()


class QueryCache(Record, frozen=False, eq=False):
    """Memoized results by key. A lookup tries `entries`, then `base`, then `fallback`."""

    tracker: Tracker = field(default_factory=Tracker)
    entries: dict[Hashable, Entry] = field(default_factory=dict)
    base: QueryCache | None = None
    """The cache that this overlay reads through to. None if this cache isn't an overlay."""
    stale: AbstractSet[str] = frozenset()
    """The addresses whose values differ in this overlay. Entries of `base` that depend on any of them are skipped."""
    fallback: QueryCache | None = None
    """Another overlay to try if `base` has no usable entry. It has its own `base` and `stale`.

    That lets one variant reuse the results of two others. For example, the plan of a module with a fix reads from:

        base        the original module's plan          skips the results that the fix changes
        fallback    the fixed module, for any caller    skips the results that the plan's values change
    """
    shares: bool = False
    """Whether new results that don't depend on `stale` are stored in `base`, so that other overlays can reuse them."""
    _nested: dict[Hashable, QueryCache] = field(default_factory=dict)

    def get(self, key: Hashable, compute: Callable[[], T]) -> T | None:
        """Returns the result for `key`, computing it if needed.

        Returns None if the query is part of a cycle, or depends on a query that is.
        """
        entry = self._find(key)
        if entry is None:
            checkpoint()
            self.tracker.run((self, key), partial(self._store, key, compute))
            entry = self.entries.get(key) or self._find(key) or Entry(None, _CYCLE)
        self.tracker.record(entry.dependencies)
        return cast("T | None", entry.result)

    def _find(self, key: Hashable) -> Entry | None:
        if key in self.entries or self.base is None:
            return self.entries.get(key)
        entry = self.base._find(key)
        if entry and entry.survives(self.stale):
            return entry
        return self.fallback._find(key) if self.fallback else None

    def _store(self, key: Hashable, compute: Callable[[], object]) -> None:
        result, dependencies = self.tracker.track(compute)
        if dependencies >= _CYCLE:
            entry = Entry(None, _CYCLE)
        elif dependencies >= _EVERYTHING or len(dependencies) > _MAX_DEPENDENCIES:
            entry = Entry(result, _EVERYTHING)
        else:
            entry = Entry(result, self.tracker.interned(dependencies))
        if self.shares and self.base and entry.survives(self.stale):
            self.base.entries[key] = entry
        else:
            self.entries[key] = entry

    def overlay(
        self, stale: AbstractSet[str], fallback: QueryCache | None = None, *, shares: bool = False
    ) -> QueryCache:
        """Returns a cache for a variant of the module in which the `stale` addresses have different values."""
        return QueryCache(self.tracker, base=self, stale=stale, fallback=fallback, shares=shares)

    def nested(self, key: Hashable) -> QueryCache:
        """Returns the sub-cache for `key`, such as a module call.

        The sub-cache has separate entries but the same tracker, so its queries pass their dependencies on to the
        queries of this cache.
        """
        if key not in self._nested:
            if self.base:
                self._nested[key] = self.base.nested(key).overlay(self.stale, shares=self.shares)
            else:
                self._nested[key] = QueryCache(self.tracker)
        return self._nested[key]

    def surviving(self, changed: AbstractSet[str]) -> dict[Hashable, Entry]:
        """Returns the entries that an edit doesn't invalidate."""
        # Copying and deleting is faster than building a new dictionary, which would hash every key again.
        entries = self.entries.copy()
        if changed:
            stale = {ANY_EDIT, *changed}
            for key in [key for key, entry in entries.items() if not stale.isdisjoint(entry.dependencies)]:
                del entries[key]
        return entries
