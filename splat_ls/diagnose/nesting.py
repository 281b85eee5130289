"""Tells brackets that nest a list by mistake from those that build a list of lists on purpose."""

from __future__ import annotations

from collections.abc import Sequence

from splat_ls.diagnose.error_site import ErrorSite
from splat_ls.diagnose.type_errors import is_repaired_by, type_errors
from splat_ls.functions.signatures import Trait, has_trait, signature
from splat_ls.module.expected_type import expectation
from splat_ls.semantic.context import Context
from splat_ls.semantic.readers import direct_uses
from splat_ls.semantic.references import exact_address
from splat_ls.semantic.splats import plain_splat, splats
from splat_ls.splat.site import Role
from splat_ls.syntax.nodes import Call, Node, Template, Traversal, Tuple, is_scalar
from splat_ls.value.failure import FailureKind
from splat_ls.value.type import SCALARS, SEQUENCES, UNKNOWN_TYPE


def nests_by_mistake(context: Context) -> bool:
    """Returns whether a node is brackets around a list, where a flat list was meant."""
    node = context.node
    if not isinstance(node, Tuple):
        return False
    if len(node.items) != 1 or not _is_leftover(context.inside(node.items[0])):
        return _causes_error(context)

    splat = plain_splat(context.inside(node.items[0]).unwrapped)
    if splat and splat.role is Role.MAP and splat.each_code:
        return False  # The fix for `[map[*].id]` also removes the brackets.
    if list_items(context):
        return _causes_error(context) or not is_nesting_wanted(context)
    # In `["${var.groups}"]`, only the default may tell that the variable is a list.
    return _causes_error(context.by_default)


def list_items(brackets: Context) -> list[Context]:
    """Returns the items in brackets that are lists or sets."""
    assert isinstance(brackets.node, Tuple)
    items = [brackets.inside(item) for item in brackets.node.items]
    return [item for item in items if item.value().is_sequence]


def _is_leftover(item: Context) -> bool:
    """Returns whether an item needed brackets in Terraform 0.11: `x[*].id` or `"${var.ids}"`."""
    if isinstance(item.node, Template):
        return not is_scalar(item.node)
    found = splats(item.unwrapped)
    return bool(found) and not found[-1].site.rest


def _causes_error(brackets: Context) -> bool:
    """Returns whether brackets hold a list, and the attribute has a type error because of that."""
    lists = [item.node for item in list_items(brackets)]
    if not lists:
        return False
    sites = [site for site in type_errors(brackets.attribute) if site.failure.kind is FailureKind.TYPE]
    return any(_is_caused_by(site, brackets, lists) for site in sites)


def _is_caused_by(site: ErrorSite, brackets: Context, lists: Sequence[Node]) -> bool:
    operand = site.failure.operand
    expected = site.failure.expected or UNKNOWN_TYPE
    if operand in lists:
        # `subnet_ids = [x[*].id]`. If the item is expected to be a list, its elements are at fault.
        return not expected.kinds & SEQUENCES
    if operand is brackets.outer.node and expected.member(0).kind in SCALARS:
        return True  # `join(",", [var.hosts])`, even though a flat list of objects fails as well.
    if brackets.node in site.context.parents:
        return False  # The failure is inside an item.
    return is_repaired_by(site, brackets, f"flatten({brackets.text})")  # `[for id in [x[*].id] : upper(id)]`


def is_nesting_wanted(brackets: Context) -> bool:
    """Returns whether all uses of some brackets take a list of lists."""
    if isinstance(brackets.consumer, Tuple):
        return True  # `[[x[*].id]]`
    uses = list(direct_uses(brackets))
    return bool(uses) and all(_takes_lists(use) for use in uses)


def _takes_lists(use: Context) -> bool:
    """Returns whether a use makes sense for a list of lists."""
    node = use.unwrapped.node
    if isinstance(node, Traversal) and not exact_address(node):
        return True  # `local.nested[0]`
    match use.consumer:
        case Call(name=name, expand=expand):
            is_unknown_function = signature(name) is None
            return has_trait(name, Trait.TAKES_NESTED_LISTS) or expand or is_unknown_function
        case Traversal():
            return True  # `[x[*].id][0]`
        case None if use.placed.attribute.name in ("for_each", "triggers_replace"):
            return True
        case None:
            return expectation(use.module, use.placed).type.member(0).kind in SEQUENCES
    return use.consuming_loop is not None
