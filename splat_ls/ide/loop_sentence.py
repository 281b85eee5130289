"""Describes a `for`. A sentence starts with what the loop returns, and is empty if it would say nothing."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import pairwise
from typing import Final

from splat_ls.ide.wording import each_element_of, elements, key_noun, of_path, value_noun
from splat_ls.semantic.context import Context
from splat_ls.semantic.messages import as_code, short_code
from splat_ls.splat.from_for import mentions, steps_from
from splat_ls.splat.loop_variables import element_noun
from splat_ls.syntax.nodes import Call, Conditional, Expression, For, Object, Tuple, Variable, unwrap

_WORD: Final = re.compile(r"([a-z]{3,}_)*[a-z]{3,}[a-rt-z](?<!ed)")
"""A name that's probably a singular noun: `subnet` or `node_pool`, but not `v`, `cfg`, `members` or `enabled`."""
_NOT_NOUNS: Final = frozenset({"conf", "config", "data", "each", "elem", "index", "info", "item", "that", "value"})
_ACRONYMS: Final = frozenset({"arn", "az", "cidr", "id", "ip", "url", "vm", "vpc"})
_FILTERED: Final = ", unless it's filtered out"


@dataclass(frozen=True)
class _Loop:
    """A `for`, with the phrases for its parts."""

    context: Context
    node: For

    @property
    def source(self) -> Context:
        return self.context.inside(self.node.source)

    @property
    def body(self) -> Context:
        return self.context.inside(self.node.body).unwrapped

    @cached_property
    def own_noun(self) -> str | None:
        """The author's word for an element: that of `for host in x`, or else that of `for k, v in var.hosts`."""
        name = self.node.value_name
        from_source = element_noun(self.node.source, self.context.scope.bound)
        if name == from_source or _is_noun(name):
            return _as_words(name)
        if elements(self.context, self.node.source).name == "instance":
            return "instance"
        if self.source.value().each.is_sequence:
            return None  # If `var.members` is a map of lists, an element isn't a member.
        if from_source is None or from_source == "key":
            return None  # For `var.keys`, nobody would understand "each key's key".
        return _as_words(from_source)

    @property
    def noun(self) -> str:
        return self.own_noun or "element"

    @property
    def key_noun(self) -> str:
        return key_noun(self.source.value(), self.node.key_name)

    @property
    def each(self) -> str:
        """`each host`, `each of the 3 instances`, or ``each element of `var.iam` ``."""
        found = elements(self.context, self.node.source)
        if self.noun == found.name == "instance" and found.count and self.node.condition is None:
            return found.each
        return f"each {self.own_noun}" if self.own_noun else each_element_of(self.source)

    def path_to(self, node: Expression) -> str | None:
        """Returns the steps from the element to a node: `.id` for `o.id`, nothing for `o`, None for other code."""
        path = steps_from(unwrap(node), self.node, self.context.source_text)
        if path is None or path == "[*]" or (path and not short_code(path)):
            return None
        return path

    def is_key_variable(self, node: Expression) -> bool:
        inner = unwrap(node)
        return isinstance(inner, Variable) and inner.name == self.node.key_name

    def is_used_in(self, node: Expression) -> bool:
        return any(mentions(node, name) for name in self.node.names)

    def code(self, node: Expression) -> str | None:
        return short_code(self.context.one_line_of(node))


def loop_sentence(context: Context, node: For) -> str:
    """Returns what a `for` gives if it doesn't fail."""
    loop = _Loop(context, node)
    found = elements(context, node.source)
    if found.count == 0:
        return f"An empty {'map' if node.braces else 'list'}: there are no {found.name}s"
    if node.key is None:
        return _list_sentence(loop)
    if node.grouping:
        return _grouping_sentence(loop, node.key)
    return _map_sentence(loop, node.key)


def flattened_sentence(argument: Context) -> str | None:
    """Describes `flatten` of nested loops: "One object for each subnet of each network"."""
    loops = _nested_loops(argument, through="flatten")
    if len(loops) < 2 or loops[-1].node.braces:
        return None
    innermost = loops[-1]
    result = innermost.body.value()
    if not (result.is_single or result.is_map):
        return None  # If the body is a list, it's flattened as well, so there isn't one result for each element.
    if innermost.path_to(innermost.node.body) is not None:
        return f"One list with {_results(loops)}{_filter(loops)}"
    return f"One {value_noun(innermost.body)} for {_each(loops)}{_filter(loops)}"


def merged_sentence(argument: Context) -> str | None:
    """Describes `merge([for … : { for … }]...)`."""
    loops = _nested_loops(argument, through="flatten")
    if len(loops) < 2 or not loops[-1].node.braces or loops[-1].node.grouping:
        return None
    return f"One map with an entry for {_each(loops)}{_filter(loops)}"


def _list_sentence(loop: _Loop) -> str:
    loops = _nested_loops(loop.context)
    if len(loops) == 1:
        if _is_opaque(loop):
            return ""
        return f"A list with {_results(loops)}{_filter(loops)}"
    inner_kinds = " of ".join("maps" if inner.node.braces else "lists" for inner in loops[1:])
    return f"A list of {inner_kinds}, with {_results(loops)}{_filter(loops)}"


def _grouping_sentence(loop: _Loop, key: Expression) -> str:
    code = loop.code(key)
    grouping = f", grouped by {code}" if code else ""
    return f"A map of lists{grouping}, with {_results([loop])}{_filter([loop])}"


def _map_sentence(loop: _Loop, key: Expression) -> str:
    condition = _filter([loop])
    key_path = loop.path_to(key)
    if loop.is_key_variable(key):
        if loop.node.condition and loop.path_to(loop.node.body) == "" and loop.key_noun == "key":
            return _subset_sentence(loop, loop.node.condition)
        if loop.node.key_name == loop.noun and loop.path_to(loop.node.body) != "":
            # In `for port, v in var.ports : port => v.subnet`, the port is the key.
            return f"A map from each {loop.noun} to {_map_value(loop)}{condition}"
        return f"A map from each {loop.noun}'s {loop.key_noun} to {_map_value(loop)}{condition}"
    if key_path == "":
        value = "itself" if loop.path_to(loop.node.body) == "" else _map_value(loop)
        return f"A map from {loop.each} to {value}{condition}"
    if key_path:
        return f"A map from each {loop.noun}'s {_path_code(key_path)} to {_map_value(loop)}{condition}"
    if code := loop.code(key):
        return f"A map with {_results([loop])}, keyed by {code}{condition}"
    return f"A map with an entry for {loop.each}{condition}"


def _subset_sentence(loop: _Loop, condition: Expression) -> str:
    """Describes `{ for k, v in x : k => v if … }`."""
    source = loop.code(loop.node.source)
    entries = f"entries of {source}" if source else "entries"
    if not loop.is_used_in(condition):
        return f"A map with all {entries}{_filter([loop])}"
    if code := loop.code(condition):
        return f"A map with only the {entries} where {code}"
    return f"A map with only the {entries} that pass the filter"


def _map_value(loop: _Loop) -> str:
    """Describes the body of a loop whose element has just been named: ``its `id` ``, `an object`."""
    body = loop.node.body
    path = loop.path_to(body)
    if path == "":
        return f"that {loop.noun}"
    if path:
        return f"its {_path_code(path)}"
    if loop.is_key_variable(body):
        return f"its {loop.key_noun}"
    if code := _body_code(loop):
        return code
    noun = value_noun(loop.body)
    return f"an {noun}" if noun == "object" else f"a {noun}"


def _results(loops: Sequence[_Loop]) -> str:
    """Describes the results of the innermost loop: ``the `ip` of each nic of each host``."""
    loop = loops[-1]
    each = _each(loops)
    path = loop.path_to(loop.node.body)
    if path == "":
        return each
    if path:
        return f"{of_path(path)} {each}"
    if loop.is_key_variable(loop.node.body):
        return f"the {loop.key_noun} of {each}"
    if code := _body_code(loop):
        return f"{code} for {each}"
    return f"one {value_noun(loop.body)} for {each}"


def _each(loops: Sequence[_Loop]) -> str:
    """Names the elements of nested loops, from the inside out."""
    phrase = loops[-1].each
    for inner, outer in pairwise(reversed(loops)):
        if not outer.is_used_in(inner.node.source):
            phrase += f" and {outer.each}"  # `for zone in var.zones : [for host in var.hosts : …]`
        elif inner.own_noun:
            phrase += f" of {_each_owner(outer)}"
        else:
            phrase += f" in {_each_owner(outer)}"
    return phrase


def _each_owner(outer: _Loop) -> str:
    key = outer.node.key_name
    if key and _is_noun(key) and not outer.own_noun:
        return f"each {_as_words(key)}"  # `for role, members in var.iam : [for member in members : …]`
    return outer.each


def _filter(loops: Sequence[_Loop]) -> str:
    """Returns the end of a sentence about nested loops, which says that some elements are left out."""
    conditions = [loop.node.condition for loop in loops if loop.node.condition]
    has_empty_branch = any(isinstance(loop.body.node, Conditional) for loop in loops[:-1])
    if has_empty_branch or len(conditions) > 1:
        return _FILTERED
    if not conditions:
        return ""
    outermost = loops[0]
    condition = conditions[0]
    code = outermost.code(condition)
    if condition is outermost.node.condition and not outermost.is_used_in(condition):
        return f". Empty if {code or 'the condition'} is false"  # `for k, v in x : k => v if var.create`
    return f", where {code}" if code else _FILTERED


def _nested_loops(context: Context, through: str | None = None) -> list[_Loop]:
    """Returns the loop that a node is, and those that are its body in turn, down to the first one that makes a map.

    It looks into `on ? [for …] : []`, and into calls of the function `through`.
    """
    match node := context.node:
        case For(braces=True):
            return [_Loop(context, node)]
        case For():
            loop = _Loop(context, node)
            return [loop, *_nested_loops(_nonempty_branch(loop.body), through)]
        case Call(name=name, arguments=(argument,), expand=False) if name == through:
            return _nested_loops(context.inside(argument).unwrapped, through)
    return []


def _nonempty_branch(body: Context) -> Context:
    match body.node:
        case Conditional(yes=yes, no=no) if _is_empty_literal(no):
            return body.inside(yes).unwrapped
        case Conditional(yes=yes, no=no) if _is_empty_literal(yes):
            return body.inside(no).unwrapped
    return body


def _is_empty_literal(node: Expression) -> bool:
    inner = unwrap(node)
    return isinstance(inner, Tuple | Object) and not inner.items


def _body_code(loop: _Loop) -> str | None:
    """Returns a body that's short enough to quote. An object isn't quoted, since the type lists its attributes."""
    return None if isinstance(loop.body.node, Object) else loop.code(loop.node.body)


def _is_opaque(loop: _Loop) -> bool:
    """Returns whether there's no more to say about a list than "one value for each element"."""
    if loop.node.condition or loop.path_to(loop.node.body) is not None:
        return False
    return not _body_code(loop) and not loop.body.value().type.kinds


def _is_noun(name: str) -> bool:
    return bool(_WORD.fullmatch(name)) and name.rpartition("_")[2] not in _NOT_NOUNS


def _as_words(name: str) -> str:
    return " ".join(word.upper() if word in _ACRONYMS else word for word in name.split("_"))


def _path_code(path: str) -> str:
    return as_code(path.removeprefix("."))
