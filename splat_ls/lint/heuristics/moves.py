"""Reads from a module's `moved` blocks which key has replaced each index of a block.

The list in a `for_each` only suggests which key an old index had. A move from `x[0]` to `x["green"]` states it.
Such a move also shows that `x` once had `count`, and so that other code may rely on the old order of its instances.

`list_positions` says whether the list has that old order. Every fix that takes the list's positions follows its answer.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from enum import Enum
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
from splat_ls.terraform.semantic.references import canonical, number_of, split_address


class Positions(Enum):
    """Whether the positions in a block's list are the indexes that its instances had with `count`."""

    FIT = "nothing shows otherwise, so a fix may say that it keeps the order, and 'Update all references' applies it"
    IN_DOUBT = "a fix that takes the positions gets a warning, and is left to the author"
    WRONG = "no fix takes the positions"


class Moves(Record):
    """What the `moved` blocks show about a block that has `for_each` instead of `count`."""

    keys: Mapping[int, str] = field(default_factory=dict)
    """The new key of each old index, in the order of the indexes."""
    disputed_indexes: frozenset[int] = frozenset()
    """The indexes at which the list in `for_each` doesn't have the key of the old instance."""
    positions: Positions = Positions.FIT
    """What the block's own moves show. Fixes ask `list_positions`, which also covers a block without moves."""
    has_old_order: bool = False
    """Whether the list in `for_each` may have several keys, in the order that they had with `count`."""
    values_may_reorder: bool = False
    """Whether there's a sign that `values` lists the instances in another order than `count` did."""


def moves_of(module: Module, block: Declaration | None) -> Moves:
    """Returns what the `moved` blocks show about `block`. They show nothing unless the block has `for_each`."""
    if block is None or block.repetition is not Repetition.FOR_EACH:
        return Moves()
    # Cache the result, because each fix of each reference asks, and a block can have hundreds of moves.
    return module.cached((moves_of, block.address), partial(_moves_of, module, block.address)) or Moves()


def list_positions(module: Module, block: Declaration | None) -> Positions:
    """Returns what the `moved` blocks show about the positions in the list that gives `block` its keys."""
    own = moves_of(module, block)
    if block is None or own.keys:
        return own.positions
    # The moves of another block only cast doubt, because the two blocks may have used the list differently.
    # For example, only the other block may have read `sort(var.zones)[count.index]`.
    fits = all(moves.positions is Positions.FIT for moves in _moves_over_list(module, block))
    return Positions.FIT if fits else Positions.IN_DOUBT


def has_old_order(module: Module, block: Declaration) -> bool:
    """Returns whether the `moved` blocks show that the list of `block` has an order to keep.

    A block without moves follows the other blocks over its list, because their results may be paired.
    For example, a data source is never moved, but its names may go into a `zipmap` with the IDs of a resource.
    """
    own = moves_of(module, block)
    return own.has_old_order if own.keys else any(moves.has_old_order for moves in _moves_over_list(module, block))


def old_key_list(module: Module, block: Declaration) -> KeyList | None:
    """Returns the list that a block's keys come from, unless its positions are wrong."""
    return None if list_positions(module, block) is Positions.WRONG else key_list(module, block)


def values_keeps_order(module: Module, block: Declaration) -> bool:
    """Returns whether `values` is known to list a block's instances in the order that they had with `count`."""
    return has_sorted_keys(module, block) and not moves_of(module, block).values_may_reorder


def values_keeps_index(module: Module, block: Declaration, index: int) -> bool:
    """Returns whether `values` has the order of a block's moves, with the instance that had `index` at that index."""
    moved = moves_of(module, block).keys
    if index not in moved or not _is_sorted(list(moved.values())):
        return False
    # Count the keys without a move too, because a new key shifts the keys that sort after it.
    known = {*moved.values(), *(possible_keys(module, block.address).names or ())}
    for plan in module.all_plans:
        known.update(instances_of(plan, block).names or ())
    return sorted(known).index(moved[index]) == index


def moves_disagree(module: Module, one: Declaration | None, other: Declaration | None) -> bool:
    """Returns whether the moves of two blocks give one index different keys, or one key different indexes."""
    ours = moves_of(module, one).keys
    theirs = moves_of(module, other).keys
    their_indexes = {key: index for index, key in theirs.items()}
    return any(theirs.get(index, key) != key or their_indexes.get(key, index) != index for index, key in ours.items())


def listed_keys(keys: KeyList) -> list[str | None]:
    """Returns the keys in the order of their list. A key that's unknown or sensitive is None."""
    if keys.loop is None:
        listed = keys.source.value()
    else:
        assert keys.loop.key
        listed = keys.source.parent.value(replace(keys.loop, braces=False, key=None, body=keys.loop.key))
    members = map(listed.inherited, listed.members)
    # A whole number counts too, because the engines turn it into a string: `{ for port in [80] : port => port }`.
    return [
        str(member.data) if type(member.data) in (str, int) and not member.is_secret else None for member in members
    ]


def _moves_over_list(module: Module, block: Declaration) -> Iterator[Moves]:
    """Yields the moves of each block whose keys come from the same list as those of `block`."""
    # Cache the groups, because each fix of each block without moves would otherwise visit every moved block.
    by_list = module.cached(_moved_blocks_by_list, partial(_moved_blocks_by_list, module))
    if by_list and (keys := key_list(module, block)):
        for address in by_list.get(canonical(module, keys.source.node), ()):
            yield moves_of(module, module.declaration(address))


def _moved_blocks_by_list(module: Module) -> dict[object, list[str]]:
    """Returns the addresses of the blocks that have moves, by the `canonical` form of their list."""
    by_list: dict[object, list[str]] = {}
    for address in module.moved_addresses:
        block = module.declaration(address)
        if block and (keys := key_list(module, block)):
            by_list.setdefault(canonical(module, keys.source.node), []).append(address)
    return by_list


def _moves_of(module: Module, address: str) -> Moves:
    block = module.declaration(address)
    moved = _moved_keys(module, address)
    if block is None or not moved:
        return Moves()
    # A smaller position is no shift, because dropping a key keeps the order of the others.
    # For example, `values` of "a" and "c" still has the old order if "c" had the index 2.
    sorted_positions = _positions(instances_of(module, block).names or ())
    is_shifted = any(sorted_positions.get(key, index) > index for index, key in moved.items())
    values_reorders = is_shifted or not _is_sorted(list(moved.values()))
    keys = key_list(module, block)
    if keys is None:
        return Moves(moved, values_may_reorder=values_reorders)

    literal = listed_keys(keys)
    positions = _judge_positions(module, keys, moved)
    is_literal = bool(literal) and None not in literal
    # `values` isn't proved right if only a default or tfvars list is wrong, because a caller may pass more keys.
    # For example, moves of "a" and "b" rule out a default of `["b", "a"]`, but not a caller's `["a", "b", "0"]`.
    is_wrong_in_plans = positions is Positions.WRONG and not is_literal
    # One instance has no order. Examples are `toset([var.stage])` and `toset(var.on ? ["this"] : [])`.
    has_one_key = len(literal) == 1 or len(possible_keys(module, address).names or ()) == 1
    return Moves(
        moved,
        disputed_indexes=_disputed_indexes(module, keys, moved, positions),
        positions=positions,
        has_old_order=not has_one_key and positions is not Positions.WRONG,
        values_may_reorder=values_reorders or is_wrong_in_plans,
    )


def _judge_positions(module: Module, keys: KeyList, moved: Mapping[int, str]) -> Positions:
    """Compares the list `keys` with the moves of its block."""
    in_old_order = list(moved.values())
    # A literal list is the same for every caller, so two of its keys in another order are proof.
    literal_positions = _positions(listed_keys(keys))
    if not _is_sorted([literal_positions[key] for key in in_old_order if key in literal_positions]):
        return Positions.WRONG

    # Only a list with all moved keys can show a wrong order, because the moves may be for another environment.
    in_plans = list(_positions_in_plans(module, keys))
    complete = [listed for listed in in_plans if listed.keys() >= {*in_old_order}]
    if complete and not any(_is_sorted([listed[key] for key in in_old_order]) for listed in complete):
        # Such a list is no proof, because the moves may be written for a list that we don't see.
        # For example, a caller may pass `["b", "a"]` for a default of `["a", "b"]`.
        # But sorted moves suggest that the old code sorted the list, as in `sort(var.zones)[count.index]`.
        return Positions.WRONG if _is_sorted(in_old_order) else Positions.IN_DOUBT
    # Some list must have each moved key at its old index, because the right order can still give other positions.
    # For example, "b" goes from 0 to 1 if `["b", "c"]` becomes `["a", "b", "c"]`.
    # Without a complete list, a list with several of the keys decides, because the author may have dropped a key.
    partial_lists = [listed for listed in in_plans if len(listed.keys() & {*in_old_order}) > 1]
    for listed in complete or partial_lists or [literal_positions]:
        if all(listed.get(key, index) == index for index, key in moved.items()):
            return Positions.FIT
    return Positions.IN_DOUBT


def _moved_keys(module: Module, address: str) -> dict[int, str]:
    """Returns `{0: "west"}` for a move from `x[0]` to `x["west"]`, where `x` is the block at `address`.

    A move from another block doesn't count, because its index says nothing about the indexes of `x`.
    For example, `bastion[0]` may have been merged into `x`, whose own `x[0]` was a web server.
    """
    targets: dict[int | str | None, str | None] = {}
    for move in module.moves_naming(address):
        source, old_steps = split_address(move.expression("from"))
        target, new_steps = split_address(move.expression("to"))
        if source == address and len(old_steps) == 1:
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


def _disputed_indexes(module: Module, keys: KeyList, moved: Mapping[int, str], positions: Positions) -> frozenset[int]:
    """Returns the indexes at which the list `keys` has another key than the moves allow."""
    # A misspelled key counts too, because the author may mean a key at another position.
    # For example, a move from `x[0]` to `x["bleu"]` shows that `x[0]` isn't the "green" of `["green", "blue"]`.
    literal = _positions(listed_keys(keys))
    disputed = {index for index, key in moved.items() if key not in literal and surely_meant(key, literal)}
    old_indexes = {key: index for index, key in moved.items()}
    confirmed = set()
    for listed in _positions_in_plans(module, keys):
        for key, position in listed.items():
            index = old_indexes.get(key)
            if index == position:
                confirmed.add(position)
            elif index is not None:
                disputed.update((index, position))
    # One environment that agrees with a move is enough, because the others may not have the moved key at all.
    # For example, `x[var.zones[0]]` works in every region, but `x["eu-west-1a"]` only in one.
    # No environment is enough if the positions don't fit, because the list with all moved keys may disagree.
    return frozenset(disputed - confirmed if positions is Positions.FIT else disputed)


def _positions_in_plans(module: Module, keys: KeyList) -> Iterator[dict[str, int]]:
    """Yields the `_positions` of the list `keys` in each environment's plan."""
    for plan in module.all_plans:
        source = AttributeContext(plan, keys.source.placed).context_of(keys.source.node)
        yield _positions(listed_keys(replace(keys, source=source)))


def _is_sorted(items: list[str] | list[int]) -> bool:
    return items == sorted(items)


def _positions(listed: Sequence[str | None]) -> dict[str, int]:
    """Returns the first position of each known key."""
    positions: dict[str, int] = {}
    for position, key in enumerate(listed):
        if key is not None:
            positions.setdefault(key, position)
    return positions
