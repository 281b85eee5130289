"""Reads from a module's `moved` blocks which key has replaced each index of a block.

The list in a `for_each` only suggests which key an old index had. A move from `x[0]` to `x["green"]` states it.
Such a move also shows that `x` once had `count`, and so that other code may rely on the old order of its instances.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial

from splat_ls.base.record import Record, field, replace
from splat_ls.hcl.syntax.nodes import step_name
from splat_ls.lint.heuristics.key_order import KeyList, has_sorted_keys, key_list
from splat_ls.lint.heuristics.possible_keys import possible_keys
from splat_ls.lint.heuristics.typos import surely_meant
from splat_ls.terraform.index.declaration import Declaration, Repetition
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.module.values import instances_of
from splat_ls.terraform.semantic.context import AttributeContext
from splat_ls.terraform.semantic.references import number_of, split_address


class Moves(Record):
    """What the `moved` blocks show about a block that has `for_each` instead of `count`."""

    keys: Mapping[int, str] = field(default_factory=dict)
    """The new key of each old index, in the order of the indexes."""
    has_old_order: bool = False
    """Whether the block had `count`, and the list in its `for_each` may have several keys to keep in order."""
    contradicts_values: bool = False
    """Whether `values` lists the instances in another order than `count` did."""
    contradicts_list: bool = False
    """Whether the literal list in `for_each` has the moved keys in another order than `count` did."""
    is_shifted_in_list: bool = False
    """Whether the literal list in `for_each` has a key at a later position than its old index."""
    disputed_indexes: frozenset[int] = frozenset()
    """The indexes at which the list in `for_each` doesn't have the key of the old instance."""


def moves_of(module: Module, block: Declaration | None) -> Moves:
    """Returns what the `moved` blocks show about `block`. They show nothing unless the block has `for_each`."""
    if block is None or block.repetition is not Repetition.FOR_EACH:
        return Moves()
    # Cache the result, because each fix of each reference asks, and a block can have hundreds of moves.
    return module.cached((moves_of, block.address), partial(_moves_of, module, block.address)) or Moves()


def values_keeps_order(module: Module, block: Declaration) -> bool:
    """Returns whether `values` is known to list a block's instances in the order that they had with `count`."""
    return has_sorted_keys(module, block) and not moves_of(module, block).contradicts_values


def old_key_list(module: Module, block: Declaration) -> KeyList | None:
    """Returns the list that a block's keys come from, unless the moves show that `count` had another order."""
    return None if moves_of(module, block).contradicts_list else key_list(module, block)


def listed_keys(keys: KeyList) -> list[str | None]:
    """Returns the keys in the order of their list. A key that's unknown or sensitive is None."""
    if keys.loop is None:
        listed = keys.source.value()
    else:
        assert keys.loop.key
        listed = keys.source.parent.value(replace(keys.loop, braces=False, key=None, body=keys.loop.key))
    members = map(listed.inherited, listed.members)
    return [member.data if isinstance(member.data, str) and not member.is_secret else None for member in members]


def _moves_of(module: Module, address: str) -> Moves:
    block = module.declaration(address)
    moved = _moved_keys(module, address)
    if block is None or not moved:
        return Moves()
    in_old_order = list(moved.values())
    is_shifted = _is_shifted(instances_of(module, block).names or (), moved)
    moves = Moves(moved, contradicts_values=is_shifted or in_old_order != sorted(in_old_order))
    keys = key_list(module, block)
    if keys is None:
        return moves

    # Only a list that's the same for every caller can contradict the old order, because the moves may be written for
    # another list than the default. For example, a caller may pass `["b", "a"]` for a default of `["a", "b"]`.
    literal = listed_keys(keys)
    positions = _positions(literal)
    new_positions = [positions[key] for key in in_old_order if key in positions]
    # One instance has no order. Examples are `toset([var.stage])` and `toset(var.on ? ["this"] : [])`.
    has_one_key = len(literal) == 1 or len(possible_keys(module, address).names or ()) == 1
    return replace(
        moves,
        has_old_order=not has_one_key,
        contradicts_list=new_positions != sorted(new_positions),
        is_shifted_in_list=_is_shifted(literal, moved),
        disputed_indexes=_disputed_indexes(module, keys, moved),
    )


def _moved_keys(module: Module, address: str) -> dict[int, str]:
    """Returns `{0: "west"}` for a move from `x[0]` to `x["west"]`, where `x` is the block at `address`.

    A move from another block doesn't count, because its index says nothing about the indexes of `x`.
    For example, `bastion[0]` may have been merged into `x`, whose own `x[0]` was a web server.
    """
    targets: dict[int | str | None, str | None] = {}
    for move in module.moves_from(address):
        _, old_steps = split_address(move.expression("from"))
        target, new_steps = split_address(move.expression("to"))
        if len(old_steps) == 1:
            old_key = step_name(old_steps[0]) or number_of(old_steps[0])
            stays_in_block = target == address and len(new_steps) == 1
            targets[old_key] = step_name(new_steps[0]) if stays_in_block else None

    keys = {}
    for index in sorted(old_key for old_key in targets if isinstance(old_key, int)):
        key = targets[index]
        # Follow later moves too, because the engines do. For example, `x["west"]` may have become `x["us-west"]`.
        # `pop` ends a cycle of moves.
        while key and key in targets:
            key = targets.pop(key)
        if key:
            keys[index] = key
    return keys


def _is_shifted(listed: Sequence[str | None], moved: Mapping[int, str]) -> bool:
    """Returns whether a key's position in `listed` is greater than its old index.

    A smaller position doesn't count, because dropping an element keeps the order of the others.
    For example, `["c", "a"]` still has the old order if "a" had the index 2.
    """
    positions = _positions(listed)
    return any(positions.get(key, index) > index for index, key in moved.items())


def _disputed_indexes(module: Module, keys: KeyList, moved: Mapping[int, str]) -> frozenset[int]:
    """Returns the indexes at which the list `keys` has another key than the moves allow."""
    # A misspelled key counts too, because the author may mean a key at another position.
    # For example, a move from `x[0]` to `x["bleu"]` shows that `x[0]` isn't the "green" of `["green", "blue"]`.
    literal = _positions(listed_keys(keys))
    disputed = {index for index, key in moved.items() if key not in literal and surely_meant(key, literal)}
    old_indexes = {key: index for index, key in moved.items()}
    confirmed = set()
    for plan in module.all_plans:
        source = AttributeContext(plan, keys.source.placed).context_of(keys.source.node)
        for key, position in _positions(listed_keys(replace(keys, source=source))).items():
            index = old_indexes.get(key)
            if index == position:
                confirmed.add(position)
            elif index is not None:
                disputed.update((index, position))
    # One environment that agrees with a move is enough, because the others may not have the moved key at all.
    # For example, `x[var.zones[0]]` works in every region, but `x["eu-west-1a"]` only in one.
    return frozenset(disputed - confirmed)


def _positions(listed: Sequence[str | None]) -> dict[str, int]:
    """Returns the first position of each known key."""
    positions: dict[str, int] = {}
    for position, key in enumerate(listed):
        if key is not None:
            positions.setdefault(key, position)
    return positions
