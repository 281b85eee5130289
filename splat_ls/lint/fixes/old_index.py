"""Finds the key that replaces an index, after `for_each` has replaced a block's `count`.

In this file, `source` is an expression that names the whole block, and a key is HCL code.
"""

from __future__ import annotations

from splat_ls.hcl.syntax.nodes import Call, Expression, For, Traversal, Tuple, Variable, mentions, reads_loop
from splat_ls.hcl.syntax.unparse import bracketed_step, one_line
from splat_ls.hcl.value.display import string_code
from splat_ls.lint.fixes.fix import Fix, for_update
from splat_ls.lint.fixes.replace import with_replaced
from splat_ls.lint.heuristics.key_order import KeyList
from splat_ls.lint.heuristics.moves import Moves, listed_keys, moves_of, old_key_list
from splat_ls.terraform.module.values import instances_of
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.readers import variable_uses
from splat_ls.terraform.semantic.references import number_of, whole_block


def key_at_position(context: NodeContext, source: Expression, index_at: int) -> str | None:
    """Returns the key that replaces the node's step number `index_at`. None if the key can't be derived.

    With `for_each = toset(var.zones)`, the key for `x[i]` is `var.zones[i]`.
    """
    assert isinstance(context.node, Traversal)
    number = number_of(context.node.steps[index_at])
    if number is not None:
        return key_for_number(context, source, number)
    keys = indexable_keys(context, source)
    if keys is None:
        return None
    index = bracketed_step(context.node, context.source_text, index_at)
    return f"{keys.code}{index}{keys.key_steps}"


def key_for_number(context: NodeContext, source: Expression, number: int) -> str | None:
    """Returns the key that replaces a literal index. None if the key can't be derived."""
    keys = indexable_keys(context, source)
    # Prefer a list that doesn't contradict the moves, because the list's element is right for every caller.
    # For example, `x[var.zones[0]]` works in any region, but the moved key in `x["eu-west-1a"]` doesn't.
    if keys is None or number in moves_at(context, source).disputed_indexes:
        return literal_key(context, source, number)
    match keys:
        case KeyList(source=NodeContext(node=Tuple(items=items)), loop=None):
            if number not in range(len(items)):
                # The index is out of range, as `x[2]` is with `for_each = toset(["eu", "us"])`.
                return None
            # For a literal list, return the item itself: `"eu"` instead of `["eu", "us"][0]`.
            return keys.source.one_line_of(items[number])
    return f"{keys.code}[{number}]{keys.key_steps}"


def literal_key(context: NodeContext, source: Expression, number: int) -> str | None:
    """Like `key_for_number`, but only returns a string literal. It comes from a `moved` block or a literal list."""
    moves = moves_at(context, source)
    key = moves.keys.get(number)
    keys = indexable_keys(context, source)
    if key is None and keys and number not in moves.disputed_indexes:
        key = dict(enumerate(listed_keys(keys))).get(number)
    block = whole_block(context, source)
    if key is None or block is None:
        return None
    # Write no key that some plan lacks, because validation doesn't notice that in `try` or in a trigger.
    # For example, a move to `x["eu-a"]` is only meant for prod if dev.tfvars has the zone "us-a".
    planned_keys = (instances_of(plan, block).names for plan in context.module.all_plans)
    return string_code(key) if all(key in names for names in planned_keys if names) else None


def built_key(keys: KeyList, index: NodeContext) -> str | None:
    """Returns the key at the position `index`, if the loop in `keys` builds each key from its position alone.

    With `{ for i in range(var.size) : "node-${i}" => i }`, the key at `count.index` is `"node-${count.index}"`.
    """
    match keys.loop:
        case For(source=Call(name="range", arguments=(_,)), key_name=None, value_name=position):
            pass
        case For(key=key, key_name=str(position), value_name=element) if key and not mentions(key, element):
            pass
        case _:
            return None
    if keys.loop.condition and reads_loop(keys.loop.condition, keys.loop):
        return None  # A filter may skip positions.
    # Only insert a plain reference, because an operator may bind differently inside the key.
    # For example, `count.index + 1` would change the meaning of `"node-${i * 2}"`.
    if not isinstance(index.node, Traversal | Variable):
        return None
    loop = keys.source.parent
    assert keys.loop.key
    key_context = loop.inside(keys.loop.key)
    uses = [use for use in variable_uses(loop, position) if key_context.contains(use)]
    return one_line(with_replaced(key_context, {use.span(): index.text for use in uses}))


def by_list_position(fix: Fix | None, context: NodeContext, source: Expression) -> Fix | None:
    """Lets "Update all references" apply a fix that takes the block's positions from the list in its `for_each`.

    The fix stays manual if a `moved` block shows other positions, because a reader may then get another instance.
    For example, `["blue", "green"]` doesn't have the old positions if `x[0]` has moved to `x["green"]`.
    """
    return fix if moves_at(context, source).is_shifted_in_list else for_update(fix)


def indexable_keys(context: NodeContext, source: Expression) -> KeyList | None:
    """Returns the list that gives the block its keys in their old order, if each position has an instance."""
    block = whole_block(context, source)
    keys = old_key_list(context.module, block) if block else None
    return keys if keys and keys.key_steps is not None else None


def moves_at(context: NodeContext, source: Expression) -> Moves:
    return moves_of(context.module, whole_block(context, source))
