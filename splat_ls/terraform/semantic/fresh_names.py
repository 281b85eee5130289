"""Chooses names for new loop variables: a noun from the source, or `o`, `p`, `q` as in Terraform's manual."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator
from enum import Enum
from itertools import count
from typing import Final

from splat_ls.base.plurals import singular
from splat_ls.hcl.functions.signatures import Trait, has_trait
from splat_ls.hcl.syntax.nodes import AttributeStep, Call, Expression, For, Node, Traversal, Variable, unwrap, walk
from splat_ls.terraform.semantic.splat_site import splat_sites

_ROOTS: Final = frozenset({"count", "data", "each", "ephemeral", "local", "module", "path", "resource", "self", "var"})
_RESERVED: Final = _ROOTS | {"false", "for", "if", "in", "null", "true"}
_PREPOSITIONS: Final = frozenset({"by", "for", "from", "in", "per", "to", "with", "without"})


class Naming(Enum):
    LETTERS = "for o in var.disks"
    AFTER_SOURCE = "for disk in var.disks"


def splat_variables(traversal: Traversal, bound: Collection[str], naming: Naming) -> list[str]:
    """Returns a loop variable for each splat of a traversal. No variable shadows a name that's used or `bound`."""
    taken = _names_in(traversal) | set(bound) | _RESERVED
    letters = free_names(traversal, bound)
    names: list[str] = []
    for site in splat_sites(traversal):
        noun = element_noun(site.source, bound)
        if naming is Naming.AFTER_SOURCE and noun and noun not in taken and noun not in names:
            names.append(noun)
        else:
            names.append(next(letters))
    return names


def free_names(expression: Node, bound: Iterable[str]) -> Iterator[str]:
    """Yields `o`, `p`, `q` and so on, skipping the names that `expression` uses and the `bound` names."""
    taken = _names_in(expression) | set(bound)
    for round_ in count():
        for letter in "opqrstuvwxyz":
            name = letter if round_ == 0 else f"{letter}{round_}"
            if name not in taken:
                yield name


def element_noun(source: Expression, bound: Collection[str]) -> str | None:
    """Returns the evident word for an element: `subnet` for `aws_subnet.private`, `disk` for `var.data_disks`."""
    match unwrap(source):
        case Call(name=function) if has_trait(function, Trait.COMBINES):
            # A combination can have different kinds of elements, so no one noun fits: `concat(var.users, var.groups)`.
            return None
        case Call(name=function, arguments=(first, *_)) if has_trait(function, Trait.KEEPS_ELEMENTS):
            return element_noun(first, bound)
        case Traversal(source=Variable(name="data"), steps=(AttributeStep(name=type_), AttributeStep())):
            return _last_word(type_)
        case Traversal(source=Variable(name=type_), steps=(AttributeStep(),)) if type_ not in {*_ROOTS, *bound}:
            return _last_word(type_)
        case Traversal(steps=(*_, AttributeStep(name=name))) | Variable(name=name):
            word = _last_word(name)
            return singular(word) if word else None
    return None


def _last_word(name: str) -> str | None:
    *first, last = re.split("[_-]", name)
    # A word after a preposition doesn't name the elements. For example, `hosts_with_disks` holds hosts, not disks.
    if _PREPOSITIONS.intersection(first):
        return None
    return last if re.fullmatch("[a-z]{2,}", last) else None


def _names_in(expression: Node) -> set[str]:
    names = set()
    for node in walk(expression):
        if isinstance(node, Variable):
            names.add(node.name)
        elif isinstance(node, For):
            names.update(node.names)
    return names
