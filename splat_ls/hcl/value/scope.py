"""The scope of an expression."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import TypeAlias

from splat_ls.base.record import Record, field
from splat_ls.hcl.value.value import Value

Names: TypeAlias = tuple[str, ...]
"""The names that a reference starts with, like `("data", "aws_ami", "a", "id")`."""


def _nothing(_names: Names) -> None:
    return None


class Scope(Record):
    """The names that an expression can refer to."""

    lookup: Callable[[Names], tuple[Value, int] | None] = _nothing
    """Resolves a reference in the module. Returns `(value, number of names consumed)`, or None if it's unresolved.

    For example, `("var", "host", "ip")` gives the value of `var.host`, and 2.
    """
    bound: Mapping[str, Value] = field(default_factory=dict)
    """Loop variables, `each`, `count` and similar names. They take precedence over `lookup`."""
    not_null: frozenset[Names] = frozenset()
    """References that can't be null here, because of an enclosing condition such as `var.host != null`."""

    def with_names(self, names: Mapping[str, Value]) -> Scope:
        tested = frozenset(path for path in self.not_null if path[0] not in names)
        return Scope(self.lookup, bound={**self.bound, **names}, not_null=tested)
