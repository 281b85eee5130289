"""Rewrites old idioms around splats in modern syntax, such as `element(x.*.id, 0)` as `x[0].id`."""

from __future__ import annotations

from splat_ls.hcl.evaluate.evaluate import apply_steps
from splat_ls.hcl.syntax.nodes import (
    AttributeStep,
    Binary,
    Call,
    Conditional,
    Expression,
    Keyword,
    Number,
    Traversal,
    Tuple,
    Variable,
    literal_text,
    unwrap,
)
from splat_ls.hcl.syntax.unparse import equivalent_steps
from splat_ls.hcl.value.type import Kind
from splat_ls.hcl.value.value import Nullness
from splat_ls.lint.heuristics.instance_keys import has_same_count
from splat_ls.lint.heuristics.switches import is_switch, names_switch
from splat_ls.splat.convert.conversion import Conversion
from splat_ls.terraform.module.required_version import lacks_one_function
from splat_ls.terraform.module.values import instance_value
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.references import number_of
from splat_ls.terraform.semantic.splat_site import never_fails
from splat_ls.terraform.semantic.splats import Splat, splats


def modern_idiom(context: NodeContext) -> Conversion | None:
    """Returns the modern code for an old idiom. None for other nodes, or if the value could change."""
    match context.node:
        case Call(name="element", arguments=(list_, Number(text="0"))):
            return _first(context, list_)
        case Call(name="element", arguments=(list_, Traversal(source=Variable(name="count")))):
            return _with_own_index(context, list_)
        case Call(name="join", arguments=(separator, list_), expand=False) if literal_text(separator) is not None:
            return _only_or_empty(context, list_)
        case Traversal(source=Call() as list_, steps=(index,)) if number_of(index) == 0:
            return _first(context, list_)
        case Conditional(condition=condition, yes=yes, no=Keyword(name="null")):
            return _only(context, condition, yes)
    return None


def _first(context: NodeContext, list_: Expression) -> Conversion | None:
    """Writes the first element of `x[*].a` as `x[0].a`, and that of `concat(x[*].a, [b])` as `try(x[0].a, b)`."""
    if splat := _indexable_splat(context, list_):
        return Conversion(_indexed(splat, "0"))
    match unwrap(list_):
        case Call(name="concat", arguments=(first, second), expand=False):
            splat = _indexable_splat(context, first)
            fallback = unwrap(second)
            if splat and isinstance(fallback, Tuple) and len(fallback.items) == 1:
                return _with_fallback(splat, fallback.items[0])
    return None


def _with_fallback(splat: Splat, fallback: Expression) -> Conversion | None:
    """Returns `try(x[0].a, fallback)`, unless the result may be a collection.

    `try` makes a whole collection unknown if one member is only known after apply.
    For example, a plan knows the keys of `x[0].tags`, but not those of `try(x[0].tags, {})` if one tag holds an ID.
    """
    context = splat.context
    element = context.value().each
    default = context.value(fallback)
    # An element of unknown type is assumed to be like its fallback: a string for `""`, but anything for null.
    example = element if element.type.kinds else default
    if not example.is_primitive or default.is_collection:
        return None
    return _try_first(splat, context.placed.text_of(fallback))


def _with_own_index(context: NodeContext, list_: Expression) -> Conversion | None:
    """Returns `x[count.index].a` for `element(x[*].a, count.index)`.

    The enclosing block must have the same `count` as `x`, so that the index of `element` never wraps around.
    """
    splat = _indexable_splat(context, list_)
    if splat is None or context.binds("count"):
        return None
    block = context.module.declaration(splat.source_code)
    if block is None or not has_same_count(context, block):
        return None
    return Conversion(_indexed(splat, "count.index"))


def _only(context: NodeContext, condition: Expression, result: Expression) -> Conversion | None:
    """Returns `one(x[*].a)` for `length(x) > 0 ? x[0].a : null`, if `x` has one instance at most."""
    match unwrap(condition):
        case Binary(operator=">", left=Call(name="length", arguments=(counted,)), right=Number(text="0")):
            address = context.placed.text_of(counted).removesuffix("[*]")
        case _:
            return None
    if lacks_one_function(context.module):
        return None
    block = context.module.declaration(address)
    reference = unwrap(result)
    if block is None or not is_switch(context.module, block) or not isinstance(reference, Traversal):
        return None
    for position, step in enumerate(reference.steps):
        if number_of(step) == 0 and context.source_text[reference.start : step.start] == address:
            steps = equivalent_steps(reference, context.source_text, start=position + 1)
            element = apply_steps(instance_value(context.module, block), reference.steps[position + 1 :], context.scope)
            # Warn unless the element has no parts, because one sensitive part makes all of `one`'s result sensitive.
            # For example, the `host` of `one(module.db[*].login)` is sensitive if the `password` is.
            return Conversion(f"one({address}[*]{steps})", may_add_sensitivity=not element.is_primitive)
    return None


def _only_or_empty(context: NodeContext, list_: Expression) -> Conversion | None:
    """Returns `try(x[0].a, "")` for `join("", x[*].a)`, if `x` has one instance at most."""
    splat = _indexable_splat(context, list_)
    if splat is None or not names_switch(context, splat.site.source):
        return None
    element = context.value(list_).each
    # The elements must be strings, because `join("", x[*].port)` also converts a number to a string.
    if element.type.kind is not Kind.STRING:
        return None
    # In `try` or `can`, the element must not be null, because `join` fails on null and the new code doesn't.
    # For example, `try(join("", x[*].name), "none")` gives "none" for a null name.
    if context.enclosing_try and element.null is not Nullness.NEVER:
        return None
    return _try_first(splat, '""')


def _indexable_splat(context: NodeContext, node: Expression) -> Splat | None:
    """Returns the splat if `node` is like `x[*].a`, and `x[i].a` is definitely the same as `(x[*].a)[i]`."""
    found = splats(context.inside(unwrap(node)))
    if len(found) != 1:
        return None
    splat = found[0]
    # Only attributes may follow the star, because an index can fail for some of the elements.
    # For example, `x[*].ips[0]` fails if any element has no IP, but `x[0].ips[0]` only reads the first element.
    if splat.site.rest or not all(isinstance(step, AttributeStep) for step in splat.site.each_steps):
        return None
    if splat.source_value.type.kind not in (Kind.LIST, Kind.TUPLE):
        return None  # A set has no index.
    # In `try` or `can`, the splat must work for every element, because the new code only reads one element.
    # For example, `try(element(x[*].tags.env, 0), "")` falls back if any element lacks the tag.
    if context.enclosing_try and not never_fails(splat.source_value, splat.site.each_steps):
        return None
    return splat


def _try_first(splat: Splat, fallback: str) -> Conversion:
    """Returns `try(x[0].a, fallback)`, with a label, because `try` forgets all that a plan knows of an unknown value.

    For example, a plan knows that `join("", x[*].id) != null`, but not that `try(x[0].id, "") != null`.
    """
    return Conversion(f"try({_indexed(splat, '0')}, {fallback})", remark="a plan may know less")


def _indexed(splat: Splat, index: str) -> str:
    return f"{splat.source_code}[{index}]{splat.each_code}"
