"""Describes where the elements of a collection come from, looking through filters, conversions and empty fallbacks.

For example, the elements of `var.on ? toset(var.zones) : []` come from `var.zones`.
"""

from __future__ import annotations

from splat_ls.hcl.functions.signatures import Trait, has_trait
from splat_ls.hcl.syntax.nodes import Call, Conditional, For, Object, Tuple, Variable
from splat_ls.ide.values.shape import value_noun
from splat_ls.splat.hover_phrases import each_element_of, elements, quoted_code
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.optional_collections import is_empty_collection, optional_collection


def element_origin(collection: NodeContext) -> str | None:
    """Returns a phrase that says where an element of `collection` comes from, such as "each element of `var.disks`".

    The phrase explains a loop variable or `each.value`.
    Returns None if the code that the phrase would quote is too long, or may contain a secret.
    """
    origin = _origin(collection)
    match origin.node:
        case For(source=source, body=body, grouping=False):
            owner = _an_element_of(_origin(origin.inside(source).unwrapped))
            return f"the {value_noun(origin.inside(body))} built for {owner}" if owner else None
    if element := only_element(origin):
        code = quoted_code(element)
        return f"the only element, {code}" if code else None
    # Say "an element" instead of "each element", because the code between `origin` and `collection` may filter.
    # For simplicity, don't check whether it really does.
    if origin is not collection:
        return _an_element_of(origin)
    return each_element_of(origin) if quoted_code(origin) else None


def nonempty_branch(context: NodeContext) -> NodeContext:
    """Returns the `x` of `on ? x : []` or `off ? {} : x`, and any other node as it is."""
    if optional := optional_collection(context.module, context.node):
        return context.inside(optional.collection).unwrapped
    return context


def only_element(collection: NodeContext) -> NodeContext | None:
    """Returns the `x` of `[x]`, `toset([x])` or `{ this = x }`."""
    match collection.node:
        case Tuple(items=(element,)):
            return collection.inside(element).unwrapped
        case Object(items=(item,)):
            return collection.inside(item.value).unwrapped
        case Call(name=name, arguments=(list_,), expand=False) if has_trait(name, Trait.CONVERTS):
            return only_element(collection.inside(list_).unwrapped)
    return None


def _an_element_of(collection: NodeContext) -> str | None:
    code = quoted_code(collection)
    return f"an {elements(collection, collection.expression).name} of {code}" if code else None


def _origin(collection: NodeContext) -> NodeContext:
    """Returns the expression that supplies a collection's elements, looking through filters and conversions."""
    match collection.node:
        case Conditional() if (branch := nonempty_branch(collection)) is not collection:
            return _origin(branch)
        case Call(name=name, arguments=(list_,), expand=False) if has_trait(name, Trait.CONVERTS):
            return _origin(collection.inside(list_).unwrapped)
        case Call(name=name, arguments=(first, fallback)) if has_trait(name, Trait.PICKS_ARGUMENT):
            # An empty fallback adds no elements: `try(var.vm.disks, [])`.
            if is_empty_collection(collection.module, fallback):
                return _origin(collection.inside(first).unwrapped)
        case For(body=Variable(name=name), grouping=False) as loop if name == loop.value_name:
            # A loop whose body is its value variable keeps the elements:
            # `{ for disk in var.disks : disk.name => disk }`.
            return _origin(collection.inside(loop.source).unwrapped)
    return collection
