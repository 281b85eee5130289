"""Hides the values in tfvars that look like secrets, in case nobody has marked their variables as sensitive."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Final

from splat_ls.base.record import replace
from splat_ls.hcl.evaluate.evaluate import evaluate
from splat_ls.hcl.value.scope import Scope
from splat_ls.hcl.value.value import UNKNOWN, Nullness, Value, object_value, tuple_value, unknown_value
from splat_ls.terraform.index.declaration import Declaration, tfvars_address

_SECRET_NAME: Final = re.compile(
    r"(?i)pass(word|wd|phrase)|secret|token|credential|(api|access|private|account)[-_]?key|connection[-_]?string"
    # Match a name that ends in `pass` or `pwd`, such as `db_pass` or `dbpass`, but not `bypass`.
    r"|((?<!by)pass|pwd)$"
)
_SECRET_TEXT: Final = re.compile(r"(?i)://[^/\s:]*:\S+@|(password|pwd|accountkey|accesskey) ?=")
"""Matches `postgres://app:hunter2@db`, `Server=db;Password=hunter2` and `AccountName=logs;AccountKey=hunter2`."""


def is_secret_name(name: str) -> bool:
    return bool(_SECRET_NAME.search(name))


def has_password(declaration_at: Callable[[str], Declaration | None], variable: str) -> bool:
    """Returns whether the value of `variable` in tfvars is or contains a likely password."""
    in_tfvars = declaration_at(tfvars_address(variable))
    written = in_tfvars.expression("value") if in_tfvars else None
    if written is None:
        return False
    value = evaluate(written, Scope())
    return without_passwords(value, variable) is not value


def without_passwords(value: Value, name: str) -> Value:
    """Replaces each likely password in `value` with an unknown value. Returns `value` itself if there are none.

    `name` is the variable or key that holds `value`.
    """
    if value.data is None or isinstance(value.data, bool) or value.data == "" or value.length == 0:
        return value
    if is_secret_name(name) or (isinstance(value.data, str) and _SECRET_TEXT.search(value.data)):
        # A collection also loses its type, because an object's type lists its keys, which may be secrets too.
        return replace(value, data=UNKNOWN) if value.is_primitive else unknown_value(null=Nullness.NEVER)
    names = value.names or [""] * len(value.members)
    members = tuple(map(without_passwords, value.members, names))
    if all(new is old for new, old in zip(members, value.members, strict=True)):
        return value
    return object_value(dict(zip(names, members, strict=True))) if value.is_map else tuple_value(members)
