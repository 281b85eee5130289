"""Phrases that the sentences about splats, loops and functions have in common."""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Final

from splat_ls.semantic.context import Context
from splat_ls.semantic.instance_keys import is_switch
from splat_ls.semantic.messages import as_code
from splat_ls.semantic.references import whole_block
from splat_ls.syntax.nodes import Call, Expression, unwrap
from splat_ls.value.shown import Detail, may_show

_ONE_NAME: Final = re.compile(r"""\.?([\w-]+)|\["([\w-]+)"\]""")
_ORDINALS: Final = ("first", "second", "third", "fourth", "fifth")


@dataclass(frozen=True, slots=True)
class Elements:
    """The noun for the elements of a value, and how many there are if that's known. `is_switch`: one or none."""

    name: str
    count: int | None = None
    is_switch: bool = False

    @property
    def each(self) -> str:
        if self.count in (None, 1):
            return f"each {self.name}"
        return f"each of the {self.count} {self.name}s"


def elements(context: Context, source: Expression) -> Elements:
    """Returns the elements of what a splat or a loop in `context` goes over."""
    value, source = context.value(source), unwrap(source)
    if isinstance(source, Call) and source.name == "values" and len(source.arguments) == 1:
        value, source = context.value(source.arguments[0]), source.arguments[0]
    block = whole_block(context, source)
    count = value.length if value.is_complete and may_show(value, Detail.KEYS) else None
    name = "instance" if block or value.instances else "element"
    return Elements(name, count, block is not None and is_switch(context.module, block))


def of_path(path: str) -> str:
    """Returns what steps read, to be followed by whose it is: ``the `id` of``, or `` `nics[0].ip` of``."""
    name = _ONE_NAME.fullmatch(path)
    return f"the {as_code(name[1] or name[2])} of" if name else f"{as_code(path.removeprefix('.'))} of"


def ordinal(index: int | None) -> str | None:
    """Returns the word for the element at an index, None if people would use a number."""
    return _ORDINALS[index] if index is not None and 0 <= index < len(_ORDINALS) else None


def capitalized(sentence: str) -> str:
    return sentence[:1].upper() + sentence[1:]
