"""Converts between splats and `for` expressions without changing the value of the code around them.

A splat of a list or set is a list, but a `for` is always a tuple. Where that shows, the conversion writes
`tolist([for …])` or `flatten(x[*].a)`, or is refused. A source of unknown type is assumed to be a collection, and
the fix's remark says so.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from splat_ls.evaluate.evaluate import apply_steps
from splat_ls.fixes.fix import Fix
from splat_ls.fixes.replace import replace_node
from splat_ls.fixes.type_change import TypeChange, find_observer
from splat_ls.semantic.context import Context, Splat, splats
from splat_ls.splat.from_for import from_for, is_over_one_value
from splat_ls.splat.loop_variables import free_names
from splat_ls.splat.site import Role, splat_sites
from splat_ls.splat.text import equivalent_steps, keeps_comments
from splat_ls.splat.to_for import to_for
from splat_ls.splat.to_full import to_full
from splat_ls.splat.to_legacy import to_legacy
from splat_ls.syntax.nodes import Call, For, IndexStep, Node, Traversal, Tuple, unwrap
from splat_ls.syntax.parser import parse_expression
from splat_ls.value.type import SCALARS, Kind
from splat_ls.value.value import Nullness, Value


@dataclass(frozen=True, slots=True)
class Refusal:
    """The reason why an expression isn't converted. If it's a mistake, `repair` writes what was probably meant."""

    reason: str
    repair: Fix | None = None
    is_only_comment: bool = False
    """Whether the conversion would be plain and exact without a comment in the way."""


def convert_to_for(context: Context) -> Fix | Refusal | None:
    """Converts the splats of a traversal to `for` expressions. Returns None for other nodes."""
    found = splats(context)
    if not found:
        return None
    new = to_for(found[0].site.traversal, context.source_text, context.scope)
    for splat in found:
        source, name = splat.source_value, f"`{splat.source_text}`"
        if source.is_map and splat.role is not Role.SINGLE:
            is_mistake = splat.site.each_steps and not enclosing_try(context)
            reason = f"{name} is a map: a `for` visits its elements, but a splat doesn't"
            return Refusal(reason, replace_node(context, new) if is_mistake else None)
        if source.data is not None and splat.role is not Role.SINGLE:
            is_bare = splat.role is Role.UNKNOWN and not splat.site.each_steps
            is_optional = isinstance(call := unwrap(splat.site.source), Call) and call.name == "one"
            if is_bare or is_optional or _may_be_untyped_null(source) or _try_tells_apart(context, source):
                return Refusal(f"{name} may not be a list, and only a splat makes it one")
    if enclosing_try(context) and _only_splat_fails(context, context.node):
        return Refusal("The splat can fail where a `for` doesn't, which matters in `try` and `can`")
    is_assumed = any(each.role is Role.UNKNOWN and each.source_value.data is not None for each in found)
    remark = "if it's a list" if is_assumed else ""
    changed = [not _stays_tuple(each) for each in found]
    observer = find_observer(context, TypeChange(_depth(changed)))
    exact = _outer_for(found[0]) if observer else new
    return rewrite(context, exact, remark) if exact else _type_shows(observer)


def convert_to_splat(context: Context) -> Fix | Refusal | None:
    """Converts a `for` or a legacy splat to a full splat. Returns None if no splat does the same."""
    node, text = context.node, context.source_text
    if isinstance(node, Traversal) and any(splat.site.is_legacy for splat in splats(context)):
        new = to_full(node, text, context.scope, in_try=enclosing_try(context) is not None).text
        return rewrite(context, new) if new else None
    if not isinstance(node, For) or (new := from_for(node, text, context.scope)) is None:
        return None
    if is_over_one_value(node, context.scope):
        repair = None if enclosing_try(context) else replace_node(context, new)
        return Refusal(f"`{context.one_line_of(node.source)}` is a single object, not a list", repair)
    sources = list(_loop_sources(context))
    if any(_try_tells_apart(context, source) for source in sources):
        return Refusal("The source may not be a list, and only a splat makes it one")
    if (splat := parse_expression(f"({new})")) and _only_splat_fails(context, unwrap(splat)):
        return Refusal("A splat would fail if the types of the results differ or an attribute is missing")
    changed = [source.type.kind not in (Kind.TUPLE, Kind.OBJECT) for source in sources]
    if observer := find_observer(context, TypeChange(_depth(changed))):
        is_flat = context.value(node).each.type.kind in SCALARS
        return rewrite(context, f"flatten({new})", "stays a tuple") if is_flat else _type_shows(observer)
    if all(source.is_sequence or source.is_map for source in sources):
        return rewrite(context, new)
    return rewrite(context, new, "if it's a map" if new.startswith("values(") else "if it's a list")


def convert_to_legacy(context: Context) -> Fix | Refusal | None:
    """Converts a full splat to a legacy splat. Returns None if none does the same."""
    new = to_legacy(context.node, context.source_text) if isinstance(context.node, Traversal) else None
    return rewrite(context, new) if new else None


def rewrite(context: Context, new: str, remark: str = "") -> Fix | Refusal:
    """Replaces a node by an expression with the same value."""
    if not keeps_comments(context.placed.text_of(context.node), new):
        return Refusal("A comment would be lost", is_only_comment=not remark)
    return replace_node(context, new, remark=remark) or Refusal("The result wouldn't parse")


def enclosing_try(context: Context) -> Call | None:
    """Returns the innermost `try` or `can` around a node. There, the value also depends on whether the node fails."""
    calls = (parent for parent in reversed(context.parents) if isinstance(parent, Call))
    return next((call for call in calls if call.name in ("try", "can")), None)


def _outer_for(splat: Splat) -> str | None:
    """Writes only the first splat of a traversal as a `for`, in a form whose type no code can tell from the splat's."""
    context, site, source = splat.context, splat.site, splat.source_value
    name = next(free_names(context.node, context.scope.bound))
    body = name + equivalent_steps(site.traversal, context.source_text, site.marker + 1, site.each_end)
    rest = equivalent_steps(site.traversal, context.source_text, site.each_end)
    if splat.role is Role.SINGLE:
        return f"[for {name} in [{splat.source_code}] : {body} if {name} != null]{rest}"
    loop = f"[for {name} in {splat.source_code} : {body}]"
    if _stays_tuple(splat) or (source.is_sequence and rest and not rest.lstrip().startswith("[*]")):
        return loop + rest
    # `tofu test` doesn't convert variables to their types in assertions, so a declared list may be a tuple there.
    if source.type.kind not in (Kind.LIST, Kind.SET) or context.placed.blocks[0].type == "run":
        return None
    is_exact = source.length or not find_observer(context, TypeChange(only_if_empty=True))
    return f"tolist({loop}){rest}" if is_exact else None


def _stays_tuple(splat: Splat) -> bool:
    """Returns whether both a splat and its `for` are tuples. The conditional that tests for null returns a list."""
    source = splat.source_value
    return source.type.kind is Kind.TUPLE or (splat.role is Role.SINGLE and source.null is Nullness.NEVER)


def _depth(changed: Sequence[bool]) -> int:
    """Returns the innermost level of nested lists whose type changes, -1 if there's none."""
    return max((level for level, is_changed in enumerate(changed) if is_changed), default=-1)


def _type_shows(observer: str | None) -> Refusal:
    return Refusal(f"A splat of a list is a list and a `for` is a tuple, which may matter to {observer}")


def _loop_sources(context: Context) -> Iterator[Value]:
    """Yields the source of a `for`, then those of the loops that are its whole body."""
    while isinstance(loop := context.node, For):
        yield context.value(loop.source)
        context = context.inside(unwrap(loop.body))


def _may_be_untyped_null(source: Value) -> bool:
    return source.type.untyped and source.null is not Nullness.NEVER


def _try_tells_apart(context: Context, source: Value) -> bool:
    """Returns whether the source may be a null, which makes a splat empty but makes `try` skip a `for`."""
    match enclosing_try(context):
        case None:
            return False
        case Call(arguments=(first, Tuple(items=()))) if first is context.outer.node:
            return False
    return not (source.is_sequence or source.is_map) or _may_be_untyped_null(source)


def _only_splat_fails(context: Context, splat: Node) -> bool:
    """Returns whether a splat may fail where its `for` works.

    The results for a list need one type. An inner splat has another one if its source is a null object. In OpenTofu,
    so does `x[*]["a"]` for an empty list of objects.
    """
    for site in splat_sites(splat) if isinstance(splat, Traversal) else ():
        if site.outer and site.outer.source_value(context.scope).type.kind is not Kind.TUPLE:
            source = site.source_value(context.scope)
            indexed = [at for at, step in enumerate(site.each_steps) if isinstance(step, IndexStep)]
            kinds = {apply_steps(source.each, site.each_steps[:at], context.scope).type.kind for at in indexed}
            if source.is_single or source.is_map or kinds - {Kind.LIST, Kind.MAP}:
                return True
    return bool(context.value(splat).error) and not context.value(context.node).error
