"""Finds the keys that a block with `for_each` can have, whatever a caller passes.

A switch or a filter hides the keys from the evaluator, but can't add a key. This block can only have "west" and "east":

    for_each = { for k, v in { west = 1, east = 2 } : k => v if var.create }

The search follows the `for_each` back to the *origins* of its keys. An origin is either a known key, or an expression
that can't be followed further, such as `var.zones` or `"web-${i}"`.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial

from splat_ls.base.record import Record, replace
from splat_ls.hcl.functions.arguments import without_verbs
from splat_ls.hcl.functions.signatures import Trait, has_trait
from splat_ls.hcl.syntax.nodes import (
    Call,
    Conditional,
    For,
    Literal,
    Object,
    Template,
    Traversal,
    Tuple,
    Variable,
    key_name,
    literal_text,
    step_name,
)
from splat_ls.hcl.value.display import Detail, may_show
from splat_ls.hcl.value.type import MAPS, SEQUENCES, Kind
from splat_ls.hcl.value.value import Value
from splat_ls.terraform.index.declaration import Repetition
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.module.values import instances_of
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.definitions import argument_context, binding_iteration, through_locals, upstream
from splat_ls.terraform.semantic.references import exact_address


class PossibleKeys(Record):
    names: frozenset[str] | None = None
    """Every key that the block can have. None if a key may come from elsewhere, or is sensitive."""
    are_words: bool = False
    """Whether the code shows that no key is a number."""


def possible_keys(module: Module, address: str) -> PossibleKeys:
    """Returns what the code shows about the keys of the block at `address`. Defaults and tfvars play no part."""
    # Cache the result, because each of a file's `moved` blocks asks after every edit, and there can be hundreds.
    return module.cached((possible_keys, address), partial(_possible_keys, module, address)) or PossibleKeys()


def _possible_keys(module: Module, address: str) -> PossibleKeys:
    origins = list(_origins(_for_each_of(module, address)))
    if not origins:
        return PossibleKeys()
    keys = [origin for origin in origins if isinstance(origin, str)]
    names = frozenset(keys) if len(keys) == len(origins) else None
    return PossibleKeys(names, are_words=all(map(_is_word, origins)))


def _origins(start: Sequence[str | NodeContext]) -> Iterator[str | NodeContext]:
    waiting = list(start)
    seen = set()
    for current in waiting:
        if isinstance(current, str):
            yield current
        elif current.identity not in seen:
            seen.add(current.identity)
            context = through_locals(current)
            if sources := _sources(context):
                waiting += sources
            elif context.value().length != 0:
                yield context


def _for_each_of(module: Module, address: str | None) -> Sequence[str | NodeContext]:
    """Returns the known keys of a block, or else its `for_each`. The result is empty if the block has neither."""
    block = module.declaration(address)
    if block is None or block.repetition is not Repetition.FOR_EACH:
        return ()
    for_each = argument_context(module, block, "for_each")
    return instances_of(module, block).names or ([for_each] if for_each else ())


def _sources(context: NodeContext) -> Sequence[str | NodeContext]:
    """Returns the keys and the code that all keys of an expression come from. The result is empty if that's unknown.

    The keys of a list or set are its elements, and a string is its own key.
    """
    if keys := _known_keys(context.value()):
        return keys
    match context.node:
        case Conditional(yes=yes, no=no):
            return [context.inside(yes), context.inside(no)]
        case Tuple(items=items):
            return [context.inside(item) for item in items]
        case Object(items=pairs):
            return [key_name(pair) or context.inside(pair).inside(pair.key) for pair in pairs]
        case Call(name=name, arguments=arguments):
            if has_trait(name, Trait.COMBINES, Trait.KEEPS_KEYS, Trait.DROPS_BY_VALUE, Trait.FLATTENS):
                return [context.inside(argument) for argument in arguments]
        case For() as loop:
            # A filter only drops keys, so the loop without its filter has all of them.
            unfiltered = context.value(replace(loop, condition=None))
            return _known_keys(unfiltered) or [context.inside(loop.key or loop.body)]
        case Variable(name=name) if iteration := binding_iteration(context):
            # A loop variable passes on the keys of its source, unless the variable is a map's value or a list's index.
            # For example, the `k` of `for k, v in map` does, but the `i` of `for i, v in list` doesn't.
            kinds = iteration.source.value().type.kinds
            passing_kinds = SEQUENCES if name == iteration.element_code else MAPS | {Kind.SET}
            if kinds and kinds <= passing_kinds:
                return [iteration.source]
    return _for_each_of(context.module, exact_address(context.node))


def _known_keys(value: Value) -> Sequence[str]:
    """Returns the keys of a map, the strings of a list, or a string itself. Empty if any is unknown or sensitive."""
    if value.names and may_show(value, Detail.KEYS):
        return value.names
    strings = [value.inherited(member) for member in value.members] or [value]
    keys = [string.data for string in strings if isinstance(string.data, str) and not string.is_secret]
    return keys if len(keys) == len(strings) else ()


def _is_word(origin: str | NodeContext) -> bool:
    """Returns whether an origin only gives keys that aren't numbers."""
    if isinstance(origin, str):
        return not origin.isdecimal()
    match origin.node:
        case Template(parts=parts):
            return any(isinstance(part, Literal) and _is_word(part.text) for part in parts)  # `"web-${i}"`
        case Call(name="format", arguments=(pattern, *_)):
            text = without_verbs(literal_text(pattern) or "")
            return bool(text) and _is_word(text)  # `format("%s-%s", pool, i)`
        case Traversal() if _reads_name(origin):
            # A name is taken for a word, because names are rarely numbers. Examples are `o.name` and `x[*].name`.
            name = origin.value().each if origin.value().is_sequence else origin.value()
            return name.type.kinds <= {Kind.STRING} and _only_writes_words(origin)
    return False


def _reads_name(origin: str | NodeContext) -> bool:
    """Returns whether an origin reads an attribute that ends in `name`, as `o.domain_name` does."""
    if isinstance(origin, str) or not isinstance(origin.node, Traversal):
        return False
    return (step_name(origin.node.steps[-1]) or "").endswith("name")


def _only_writes_words(name: NodeContext) -> bool:
    """Returns whether the code upstream of `name` only gives names that aren't numbers.

    Data that the code doesn't show is trusted, because names are rarely numbers.
    An example is the result of `yamldecode(file("users.yaml"))`.
    """
    name_values = []
    for part in upstream(name):
        match part.node:
            case Object(items=pairs):
                name_pairs = [pair for pair in pairs if (key_name(pair) or "").endswith("name")]
                name_values += [part.inside(pair).inside(pair.value) for pair in name_pairs]
            case Call(name="range" | "tostring" | "format") if not _is_word(part):
                # Any call that may give a number counts, because a name can be built without an object literal.
                # An example is `zipmap(["name"], [tostring(i)])`.
                return False
    # Skip a copy of another name, because `name_values` also has the original.
    # For example, `name = disk.host_name` is a copy.
    originals = [origin for origin in _origins(name_values) if not _reads_name(origin)]
    # Each original must show a word, because a computed name can be a number.
    # For example, `name = try(v.name, k)` can be "1" in a loop over `{ 1 = {} }`.
    return all(map(_is_word, originals))
