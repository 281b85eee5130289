"""Finds the key that replaces an index, after `for_each` has replaced a block's `count`.

In this file, `source` is an expression that names the whole block, and a key is HCL code.
"""

from __future__ import annotations

from splat_ls.hcl.syntax.nodes import Call, Expression, Traversal, Tuple, Variable, has_filter, reads_loop
from splat_ls.hcl.syntax.unparse import bracketed_step, one_line
from splat_ls.hcl.value.display import string_code
from splat_ls.lint.fixes.fix import Caveat, Fix, for_update, manual
from splat_ls.lint.fixes.replace import with_replaced
from splat_ls.lint.heuristics.key_order import KeyList
from splat_ls.lint.heuristics.moves import Positions, list_positions, listed_keys, moves_of, old_key_list
from splat_ls.terraform.index.declaration import Declaration
from splat_ls.terraform.module.module import Module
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
    if keys is None or number in moves_of(context.module, whole_block(context, source)).disputed_indexes:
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
    block = whole_block(context, source)
    moves = moves_of(context.module, block)
    key = moves.keys.get(number)
    keys = indexable_keys(context, source)
    if key is None and keys and number not in moves.disputed_indexes:
        key = dict(enumerate(listed_keys(keys))).get(number)
    if key is None or block is None:
        return None
    # Write no key that some plan lacks, because validation doesn't notice that in `try` or in a trigger.
    # For example, a move to `x["eu-a"]` is only meant for prod if dev.tfvars has the zone "us-a".
    planned_keys = (instances_of(plan, block).names for plan in context.module.all_plans)
    return string_code(key) if all(key in names for names in planned_keys if names) else None


def built_key(keys: KeyList, index: NodeContext) -> str | None:
    """Returns the key that the loop in `keys` builds at the position `index`. These are the keys at `count.index`:

    { for i in range(var.size) : "node-${i}" => i }    "node-${count.index}"
    { for user in var.users : lower(user) => user }    lower(var.users[count.index])
    """
    loop = keys.loop
    if loop is None or has_filter(loop):
        return None  # A filter may skip positions.
    assert loop.key
    key = keys.source.parent.inside(loop.key)
    is_range = isinstance(loop.source, Call) and loop.source.name == "range" and len(loop.source.arguments) == 1
    codes = {}
    for name in loop.names:
        is_position = name == loop.key_name or is_range
        for use in filter(key.contains, variable_uses(keys.source.parent, name)):
            # Only insert a plain reference as a position, because an operator may bind differently inside the key.
            # For example, `count.index + 1` would change the meaning of `"node-${i * 2}"`.
            if is_position and not isinstance(index.node, Traversal | Variable):
                return None
            # Don't insert `index` into a loop that would capture one of its names.
            # For example, the index `t` would mean a tag in `join("-", [for t in var.tags : "${user}${t}"])`.
            inner_loops = [inner for inner in use.enclosing_loops if inner is not loop]
            if any(reads_loop(index.node, inner) for inner in inner_loops):
                return None
            codes[use.span()] = index.text if is_position else f"{keys.code}[{index.text}]"
    return one_line(with_replaced(key, codes))


def by_list_position(fix: Fix | None, module: Module, block: Declaration | None) -> Fix | None:
    """Marks a fix that takes a block's positions from its list. "Update all references" applies it if they fit."""
    return warn_about_positions(for_update(fix), list_positions(module, block))


def warn_about_positions(fix: Fix | None, positions: Positions) -> Fix | None:
    """Leaves a fix to the author, with a warning, if it takes positions that don't fit the `moved` blocks.

    A reader may then get another instance.
    For example, `["blue", "green"]` doesn't have the old positions if `x[0]` has moved to `x["green"]`.
    """
    if fix is None or positions is Positions.FIT:
        return fix
    return manual(fix.with_warnings([Caveat.LIST_ORDER]))


def indexable_keys(context: NodeContext, source: Expression) -> KeyList | None:
    """Returns the list that gives the block its keys in their old order, if each position has an instance."""
    block = whole_block(context, source)
    keys = old_key_list(context.module, block) if block else None
    return keys if keys and keys.key_steps is not None else None
