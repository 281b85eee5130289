"""Describes the result of a function around a splat or `for`, or of a `try` around an instance."""

from __future__ import annotations

from typing import Final

from splat_ls.hcl.syntax.nodes import Call, For, Traversal, has_splat, walk
from splat_ls.hcl.value.type import Kind
from splat_ls.ide.hover.loop_sentence import flattened_sentence, merged_sentence
from splat_ls.lint.heuristics.switches import has_at_most_one
from splat_ls.lint.messages.phrases import as_code
from splat_ls.splat.convert.old_idiom import old_idiom
from splat_ls.splat.hover_phrases import elements, public_length, quoted_code
from splat_ls.terraform.index.declaration import Repetition
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.references import block_reference
from splat_ls.terraform.semantic.splat_site import SplatRole
from splat_ls.terraform.semantic.splats import plain_splat, splats

_RESULTS: Final = {
    "alltrue": "Whether all elements are true. True if there are none",
    "anytrue": "Whether any element is true. False if there are none",
    "coalescelist": "The first list that isn't empty. Fails if all are empty",
    "compact": "The list without empty strings and nulls",
    "concat": "One list with the elements of all arguments, in order",
    "distinct": "The list without duplicates",
    "merge": "The entries of all arguments together. If a key repeats, the last one wins",
    "toset": "A set of the elements, without duplicates or order",
    "zipmap": "A map from each element of the first list to the one at the same position in the second",
}
"""The sentences that don't depend on the arguments."""


def is_in_pipeline(context: NodeContext, call: Call) -> bool:
    """Returns whether `call` contains a splat or `for`, or is the source of one: `one(x[*].id)`, `values(x)[*].id`."""
    if any(isinstance(node, For) or has_splat(node) for node in walk(call)):
        return True
    match context.consumer:
        case Traversal() as traversal:
            return has_splat(traversal)
        case For(source=source):
            return source is context.outer.node
    return False


def call_sentence(context: NodeContext, call: Call) -> str:
    """Describes the result of a call, assuming that it doesn't fail. Returns "" if the type says enough."""
    arguments = [context.inside(argument).unwrapped for argument in call.arguments]
    # Say nothing if an argument is the splat of a map, because the usual sentence would mislead.
    # For example, "the only element" of `one(map[*])` is the whole map.
    if any(splat.role is SplatRole.MAP for argument in arguments for splat in splats(argument)):
        return ""
    match call.name, arguments:
        case "merge", [maps] if call.expand:
            sentence = merged_sentence(maps) or "One map with the entries of all maps in the list"
            return f"{sentence}. If a key repeats, the last one wins"
        case _ if call.expand:
            return ""
        case "one", [list_]:
            return _one(list_)
        case "join", [separator, list_]:
            return _join(separator, list_)
        case "element", [list_, _]:
            return _element(context, list_)
        case "coalescelist", _ if _has_fallback(context):
            return "The first list that isn't empty"
        case "flatten", [list_]:
            return _flatten(list_)
        case "values", [map_] if map_.value().is_instance_map:
            return "All instances, in the order of their keys"
        case "values", [_]:
            return "The values of the map, in the order of its keys"
    return _RESULTS.get(call.name, "")


def try_sentence(context: NodeContext) -> str:
    """Describes a call like `try(x[0].id, "")`. Returns "" for any other node."""
    match context.node:
        case Call(name="try", arguments=(first, _, *_), expand=False):
            reference = block_reference(context.inside(first).unwrapped)
            if reference and reference.block.repetition is not Repetition.SINGLE:
                return "The first argument, or the fallback if the instance doesn't exist or reading it fails"
    return ""


def _one(list_: NodeContext) -> str:
    count = public_length(list_.value())
    if count == 0:
        return "Null: there are no elements"
    if count == 1:
        return "The only element"
    if _has_at_most_one(list_):
        return "The only element, or null"
    return "The only element, or null. Fails if there are several"


def _join(separator: NodeContext, list_: NodeContext) -> str:
    if public_length(list_.value()) == 1:
        return "The only element"
    if _has_at_most_one(list_):
        return "The only element, or an empty string if there's none"
    between = "nothing" if separator.text == '""' else as_code(separator.text)
    return f"All elements in one string, with {between} between them"


def _element(context: NodeContext, list_: NodeContext) -> str:
    idiom = old_idiom(context)
    if idiom and idiom.fallback and idiom.index == "0":
        fallback = quoted_code(context.attribute.context_of(idiom.fallback)) or "the fallback"
        return f"The first element, or {fallback} if there's none"
    sentence = "The element at that index, which wraps around at the end"
    return sentence if _has_fallback(list_) else f"{sentence}. Fails if the list is empty"


def _has_fallback(list_: NodeContext) -> bool:
    """Returns whether a list is never empty because of one of its parts, like `concat(x[*].id, [""])`."""
    match list_.node:
        case Call(name="concat" | "coalescelist", arguments=parts, expand=False):
            return any(public_length(list_.value(part)) for part in parts)
    return False


def _flatten(list_: NodeContext) -> str:
    element = list_.value().each
    if element.is_single or element.is_map:
        if list_.value().type.kind is Kind.SET:
            return "A list with the elements of the set: there are no lists in it"
        return "The list itself: there are no lists in it"
    return flattened_sentence(list_) or "One list with the elements of all inner lists"


def _has_at_most_one(list_: NodeContext) -> bool:
    """Returns whether a splat or `for` has at most one result.

    That holds for a splat or `for` over a block with at most one instance, and for the splat of a single value.
    """
    if isinstance(list_.node, For):
        return elements(list_, list_.node.source).is_switch
    splat = plain_splat(list_)
    return splat is not None and has_at_most_one(splat)
