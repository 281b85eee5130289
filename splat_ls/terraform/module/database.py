"""What all variants of a module have in common: its sources, and the cached results that edits have left valid."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import cached_property
from typing import Final, Generic, Protocol, TypeVar

from splat_ls.terraform.index.interface import Interface, has_same_tokens
from splat_ls.terraform.index.sources import Files, HasSources, Sources
from splat_ls.terraform.module.caches import Caches, CachesByContent

MAX_NESTED_CALLS: Final = 100
"""If a child module has more descendants than this, the descendants are evaluated without their arguments.

Without a limit, the work grows exponentially: twelve levels of two calls each need 8,000 evaluations. In eight
public repositories, no module makes more than 23 calls in total.
"""


class _View(HasSources, Protocol):
    """A child `Module`, which this file can't import."""

    @property
    def database(self) -> ModuleDatabase[_View]: ...


M_co = TypeVar("M_co", bound=_View, covariant=True)


class ModuleDatabase(Generic[M_co]):
    """A module between two edits. Nothing here records a dependency, so queries read it through a `Module`.

    A database never refers to its own views, so it's freed with the last of them, without a garbage collection.
    """

    def __init__(
        self,
        sources: Sources[M_co],
        caches_by_content: CachesByContent | None = None,
        older: ModuleDatabase[M_co] | None = None,
    ) -> None:
        """`older` is the last version of the module that has caches."""
        self.sources = sources
        self._caches_by_content = caches_by_content
        self._older = older  # Released once `_caches` has inherited its results.
        self._caches: Caches | None = None  # None until the first query, because comparing versions reads the files.
        self._without_overrides: ModuleDatabase[M_co] | None = None

    @property
    def has_caches(self) -> bool:
        return self._caches is not None

    @property
    def caches(self) -> Caches:
        """The caches of the base variant. The other variants add their layers to these."""
        if self._caches is None:
            self._caches = self._initial_caches()
        return self._caches

    def _initial_caches(self) -> Caches:
        """Returns the results from before the last edit, those of an identical module, or none."""
        older, self._older = self._older, None
        if older is not None:
            return older.caches.surviving(self.changed_since(older))
        if self._caches_by_content is None:
            return Caches.empty()
        children = [(name, child.database.caches) for name, child in self.sources.children.items()]
        content = self.sources.tool, *self.sources.index.trees.values(), *children
        return self._caches_by_content.setdefault(content, Caches.empty())

    def edited(self, files: Files) -> ModuleDatabase[M_co]:
        """Returns the database after some edits. It keeps the cached results that the edits don't affect."""
        older = self if self.has_caches else self._older
        return ModuleDatabase(self.sources.edited(files), self._caches_by_content, older)

    def without_overrides(self, for_child: Callable[[M_co], M_co]) -> ModuleDatabase[M_co]:
        """Returns the database of `Sources.without_overrides`. Its queries pass their dependencies on to ours."""
        if self._without_overrides is None:
            self._without_overrides = ModuleDatabase(self.sources.without_overrides(for_child))
            self._without_overrides._caches = Caches.empty(self.caches.own.tracker)
        return self._without_overrides

    def changed_since(self, older: ModuleDatabase[M_co]) -> frozenset[str]:
        """Returns the dependencies that the edits since `older` invalidate."""
        return self.sources.changed_since(older.sources)

    @property
    def revision(self) -> object:
        """A key that changes with any edit of this module, its environments, a template, or a module that it calls."""
        return self.sources.revision, self.sources.environments.candidates, self.sources.templates_version

    @property
    def interface(self) -> object:
        """A key that changes with the code of this module or a module that it calls.

        Unlike `revision`, this key ignores comments, layout, environments and templates.
        The server uses it to decide whether to check the module's callers again.
        """
        return Interface(self.sources.revision, is_same_attribute=has_same_tokens)

    @cached_property
    def has_too_many_calls(self) -> bool:
        """Whether this module makes more than `MAX_NESTED_CALLS` calls, directly or not.

        Calls are counted in the code, so the answer doesn't depend on what has been evaluated or cached.
        """
        called = list(self._distinct_children)
        for module in called:
            if len(called) > MAX_NESTED_CALLS:
                return True
            called += module._distinct_children
        return False

    @cached_property
    def _distinct_children(self) -> Sequence[ModuleDatabase[_View]]:
        """The child module of each call. Calls with identical arguments are listed once, since they share results."""
        by_code = {}
        for name, child in self.sources.children.items():
            call = self.sources.index.declaration(f"module.{name}")
            assert call
            by_code[call.block.attribute_texts] = child.database
        return list(by_code.values())
