"""Old idioms around splats, and how they're written today."""

from __future__ import annotations

from splat_ls.fixes.conversions import enclosing_try
from splat_ls.semantic.context import Context, splats
from splat_ls.semantic.instance_keys import has_same_count, is_switch
from splat_ls.semantic.references import number_of
from splat_ls.splat.site import never_fails
from splat_ls.splat.text import equivalent_steps
from splat_ls.syntax.nodes import (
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
    unwrap,
)
from splat_ls.value.type import Kind


def modern_idiom(context: Context) -> str | None:
    """Returns what's written today for an old idiom, None if it's none, or if the value could be another one."""
    match context.node:
        case Call(name="element", arguments=(taken, Number(text="0"))):
            return _first(context, taken)
        case Call(name="element", arguments=(taken, Traversal(source=Variable(name="count")))) if not context.binds(
            "count"
        ):
            return _with_own_index(context, taken)
        case Traversal(source=source, steps=(index,)) if number_of(index) == 0:
            return _first(context, source) if isinstance(source, Call) else None
        case Conditional(condition=condition, yes=yes, no=Keyword(name="null")):
            return _only(context, condition, yes)
    return None


def _first(context: Context, taken: Expression) -> str | None:
    """Returns `x[0].a` for the first element of `x[*].a`, with a fallback if that's added to the end of the list."""
    match unwrap(taken):
        case Call(name="concat", arguments=(splat, last), expand=False) if isinstance(fallback := unwrap(last), Tuple):
            first = _indexed(context, unwrap(splat), "0")
            is_single = first is not None and len(fallback.items) == 1
            return f"try({first}, {context.placed.text_of(fallback.items[0])})" if is_single else None
        case splat:
            return _indexed(context, splat, "0")


def _with_own_index(context: Context, taken: Expression) -> str | None:
    """Returns `x[count.index].a` if the block around has the same `count`, so that `element` never starts again."""
    splat = unwrap(taken)
    address = _source(context, splat)
    block = context.module.declaration(address) if address else None
    if block is None or not has_same_count(context, block):
        return None
    return _indexed(context, splat, "count.index")


def _only(context: Context, condition: Expression, yes: Expression) -> str | None:
    """Returns `one(x[*].a)` for `length(x) > 0 ? x[0].a : null`, if `x` has one instance at most."""
    match unwrap(condition), unwrap(yes):
        case (
            Binary(operator=">", left=Call(name="length", arguments=(counted,)), right=Number(text="0")),
            Traversal(steps=steps) as first,
        ):
            at = next((at for at, step in enumerate(steps) if number_of(step) == 0), None)
            address = context.placed.text_of(counted).removesuffix("[*]")
            block = context.module.declaration(address)
            is_same = at is not None and context.source_text[first.start : steps[at].start] == address
            if at is not None and is_same and block and is_switch(context.module, block):
                return f"one({address}[*]{equivalent_steps(first, context.source_text, at + 1)})"
    return None


def _indexed(context: Context, splat: Expression, index: str) -> str | None:
    """Returns `x[index].a` for `x[*].a`, None if `x` may have no order."""
    source = _source(context, splat)
    if source is None or not isinstance(splat, Traversal):
        return None
    marker = splats(context.inside(splat))[0].site.marker
    return f"{source}[{index}]{equivalent_steps(splat, context.source_text, marker + 1)}"


def _source(context: Context, splat: Expression) -> str | None:
    """Returns the code before the star of a traversal with one splat, which is definitely of a list or tuple."""
    found = splats(context.inside(splat)) if isinstance(splat, Traversal) else ()
    if len(found) != 1 or found[0].site.rest or found[0].source_value.type.kind not in (Kind.LIST, Kind.TUPLE):
        return None
    if enclosing_try(context) and not never_fails(found[0].source_value, found[0].site.each_steps):
        return None  # An index only fails for its own element.
    has_steps = all(isinstance(step, AttributeStep) for step in found[0].site.each_steps)
    return found[0].source_code if has_steps else None
