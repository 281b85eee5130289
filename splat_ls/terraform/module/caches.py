"""The caches of one variant of a module, and how they're reused by other variants and after an edit.

`module.py` has a worked example of one variant reusing the results of another.
"""

from __future__ import annotations

from collections.abc import Hashable
from collections.abc import Set as AbstractSet
from typing import Final, TypeAlias, cast
from weakref import WeakValueDictionary

from splat_ls.base.queries import QueryCache, Tracker
from splat_ls.base.record import Record, field, replace
from splat_ls.terraform.index.environments import ENVIRONMENTS
from splat_ls.terraform.module.shared_calls import SharedCalls

DEFAULTS: Final = "(defaults)"
"""A dependency that marks the results that may be different in a plan. A plan reuses all unmarked results.

It's recorded when a query reads a child module's output, or a variable that has a default or a tfvars value.
"""


CachesByContent: TypeAlias = "WeakValueDictionary[Hashable, Caches]"
"""Lets identical copies of a module share their caches. The key covers the module's trees and its child modules.

Sharing between folders is safe, because no cached result contains a path.
"""


class Caches(Record, eq=False, weakref=True):
    own: QueryCache
    """The results of this variant."""
    in_plan: QueryCache
    """The results of this variant's `Module.in_plan`. The same object as `own` if the variant is already a plan."""
    inputs: QueryCache = field(default_factory=QueryCache)
    """The results of `inputs.py`: which variables each attribute or declaration reads.

    This cache tracks dependencies on its own, so that a query in `own` can use it to test for a reference cycle.
    With a shared `Tracker`, a cycle would discard the results of all running queries, including the one that asks.
    """
    calls: SharedCalls = field(default_factory=SharedCalls)
    """The results that this module's callers share when they pass equal arguments."""
    environments: dict[str, Caches] = field(default_factory=dict)
    """The caches of each environment and each `Module.assuming` variant, by name.

    Each one only holds the results that are specific to its environment or variant.
    All other results go into `self.own` and `self.in_plan`, where every variant can reuse them.
    """

    @classmethod
    def empty(cls, tracker: Tracker | None = None) -> Caches:
        own = QueryCache(tracker or Tracker())
        return cls(own, in_plan=own.overlay(stale={DEFAULTS}))

    def surviving(self, changed: AbstractSet[str]) -> Caches:
        """Returns the caches for the module after an edit, without the results that depend on `changed`."""
        caches = Caches.empty()
        caches.own.entries = self.own.surviving(changed)
        caches.in_plan.entries = self.in_plan.surviving(changed)
        caches.inputs.entries = self.inputs.surviving(changed)
        if ENVIRONMENTS not in changed:
            for name, old in self.environments.items():
                own = QueryCache(entries=old.own.surviving(changed))
                in_plan = QueryCache(entries=old.in_plan.surviving(changed))
                caches.environments[name] = Caches(own, in_plan)
        if any(address.startswith("terraform.") for address in changed):
            # Leave `calls` empty if a provider's source or version has changed, because resource types depend on both.
            # `is_unaffected` would miss that change, because `inputs` doesn't track provider requirements.
            return caches

        def is_unaffected(attribute: Hashable) -> bool:
            """Returns whether an attribute's results in `calls` are still valid.

            Those results have no recorded dependencies. They're valid if the attribute's entry in `inputs` has
            survived, and none of the variables that the entry lists has changed.
            """
            entry = caches.inputs.entries.get(attribute)
            return entry is not None and changed.isdisjoint(cast("frozenset[str]", entry.result))

        return replace(caches, calls=self.calls.surviving(is_unaffected))

    def for_plan(self, cache: QueryCache) -> Caches:
        """Returns the caches for a variant that's already a plan, so `cache` serves as both `own` and `in_plan`."""
        return Caches(own=cache, in_plan=cache, inputs=self.inputs, calls=self.calls)

    def for_call(self, key: Hashable, child: Caches) -> Caches:
        """Returns the caches for a child module in one call.

        The results depend on the caller's arguments, so they're stored in a sub-cache of the caller (`self`). `inputs`
        and `calls` are valid for every caller, so they come from `child`.
        """
        return replace(self.for_plan(self.own.nested(key)), inputs=child.inputs, calls=child.calls)

    def for_environment(self, name: str, addresses: AbstractSet[str]) -> Caches:
        """Returns the caches for an environment that sets `addresses`, including the entries that survived an edit."""
        caches = replace(self.overlay(stale=addresses, shares=True), inputs=self.inputs)
        if kept := self.environments.get(name):
            caches.own.entries = kept.own.entries
            caches.in_plan.entries = kept.in_plan.entries
        self.environments[name] = caches
        return caches

    def overlay(self, stale: AbstractSet[str], *, shares: bool = False) -> Caches:
        """Returns the caches for a variant in which the `stale` addresses differ.

        With `shares`, results that don't depend on `stale` are stored in `self`, where other variants can use them.
        """
        own = self.own.overlay(stale, shares=shares)
        # The variant's plan can reuse results from two caches. It first tries `self.in_plan`, skipping the results that
        # depend on `stale`. It then tries the variant's `own`, skipping the results that depend on `DEFAULTS`.
        for_any_caller = own.overlay(stale={DEFAULTS})
        in_plan = self.in_plan.overlay(stale, fallback=for_any_caller, shares=shares)
        # Reuse `inputs` too. Otherwise, each trial of a fix would search all the locals behind the fixed attribute.
        return Caches(own, in_plan, inputs=self.inputs.overlay(stale), calls=self.calls)
