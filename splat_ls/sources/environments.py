"""Turns a module's tfvars files into environments: the values that each adds to those of every plan."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from collections.abc import Set as AbstractSet
from functools import cached_property
from itertools import islice
from typing import Final, TypeAlias

from splat_ls.sources.data_tree import is_unreadable
from splat_ls.sources.declaration import Declaration, declarations, tfvars_address, unknown_tfvars_value
from splat_ls.syntax.tree import Tree
from splat_ls.text.record import Record

MAX_ENVIRONMENTS: Final = 50
"""Each takes a check of its own."""

ENVIRONMENTS: Final = "(environments)"
"""The dependency that's invalidated when an environment is added or removed, or the variables that they set change."""

_BACKEND_SETTINGS: Final = frozenset(map(tfvars_address, ("bucket", "key", "container_name", "storage_account_name")))
"""They tell a `backend.tfvars` with `bucket = "state"` from an environment such as `backend-prod.tfvars`."""
_ASSIGNED_NAME: Final = re.compile(r'(?m)^([ \t]*)\{?"?([\w-]+)"? *[=:]')

Values: TypeAlias = Mapping[str, Declaration]
"""By address, such as `tfvars.zones`."""


class TfvarsFile(Record):
    name: str
    """Its path from the module's folder, with slashes."""
    path: str
    tree: Tree


class Environments(Record, dict=True):
    """`candidates` are the files that may be environments. `addresses` are the module's."""

    candidates: tuple[TfvarsFile, ...]
    addresses: AbstractSet[str]

    @cached_property
    def files(self) -> Mapping[TfvarsFile, Values]:
        """The files that may set one of the module's variables, unlike a `backend.tfvars`, with their own values."""
        if not self.candidates:
            return {}
        settable = {tfvars_address(address) for address in self.addresses if address.startswith("var.")}
        values = {file: dict(_values(file, settable)) for file in self.candidates}
        return {file: own for file, own in values.items() if own}

    @property
    def checked_files(self) -> list[TfvarsFile]:
        return list(islice(self.files, MAX_ENVIRONMENTS))

    @cached_property
    def checked(self) -> Mapping[str, Values]:
        """The values of each environment, by its name.

        Two files with no variable in common may be layers of one plan, like `common.tfvars` and `dev.tfvars`. The
        variables that only the other layer sets are unknown.
        """
        checked = {}
        for file in self.checked_files:
            own = self.files[file]
            unknown: dict[str, Declaration] = {}
            for other, values in self.files.items():
                if self._surely_set_by[other].isdisjoint(own):
                    unknown |= {address: unknown_tfvars_value(address, other.path) for address in values}
            checked[file.name] = unknown | dict(own)
        return checked

    @cached_property
    def differing(self) -> Mapping[str, frozenset[str]]:
        """The addresses for which each environment has another value than the first."""
        first = next(iter(self.checked.values()), {})
        return {name: _differences(first, values) for name, values in self.checked.items()}

    @cached_property
    def _surely_set_by(self) -> Mapping[TfvarsFile, AbstractSet[str]]:
        return {file: _surely_set(file, own) for file, own in self.files.items()}

    @cached_property
    def set_anywhere(self) -> frozenset[str]:
        """The addresses that some environment is known to set."""
        return frozenset().union(*(self._surely_set_by[file] & own.keys() for file, own in self.files.items()))

    def sets(self, address: str) -> bool:
        return any(address in values for values in self.checked.values())

    def changed_since(self, older: Environments) -> Iterator[str]:
        """Yields the dependencies that the edits since an older version invalidate."""
        if self == older:
            return
        if list(self.checked) != list(older.checked) or self.set_anywhere != older.set_anywhere:
            yield ENVIRONMENTS
        for name in self.checked.keys() | older.checked.keys():
            yield from _differences(self.checked.get(name, {}), older.checked.get(name, {}))


def _values(file: TfvarsFile, settable: AbstractSet[str]) -> Iterator[tuple[str, Declaration]]:
    if is_unreadable(file.tree):
        yield from ((address, unknown_tfvars_value(address, file.path)) for address in settable)
    written = {given.address: given for section in file.tree.sections for given in declarations(file.path, section)}
    if "backend" in file.name and not _BACKEND_SETTINGS.isdisjoint(written.keys() - settable):
        return  # It's for `init`, even if the module has a variable `region` too.
    yield from ((address, given) for address, given in written.items() if address in settable)


def _surely_set(file: TfvarsFile, values: Values) -> AbstractSet[str]:
    """Returns the addresses that a file sets. A half-typed `dev.tfvars` mustn't become a layer of `prod.tfvars`."""
    if not is_unreadable(file.tree):
        return values.keys()
    assigned = _ASSIGNED_NAME.findall(file.tree.text)
    top_level = min((len(indent) for indent, _ in assigned), default=0)  # Keys inside a value are indented further.
    return {tfvars_address(name) for indent, name in assigned if len(indent) == top_level}


def _differences(one: Values, other: Values) -> frozenset[str]:
    addresses = one.keys() | other.keys()
    return frozenset(address for address in addresses if _code(one.get(address)) != _code(other.get(address)))


def _code(declaration: Declaration | None) -> str | None:
    """Returns a value as it's written. It's empty if it's unknown."""
    if declaration is None:
        return None
    attribute = declaration.arguments.get("value")
    return attribute.text[attribute.value_start :].strip() if attribute else ""
