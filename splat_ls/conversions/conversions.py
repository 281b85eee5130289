"""Converts between splats and `for` expressions without changing the value of the code around them.

A splat of a list or set is a list, but a `for` is always a tuple. Some operations, such as `==`, notice the difference.
We call them observers, and `type_change.py` finds them. If there's an observer, the conversion keeps the old type with
`tolist([for …])` or `flatten(x[*].a)`, or is refused.

A source of unknown type is assumed to be a collection, and the fix's remark says so.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from splat_ls.conversions.type_change import TypeChange, find_observer
from splat_ls.evaluate.evaluate import apply_steps
from splat_ls.fixes.fix import Fix
from splat_ls.fixes.replace import replace_node
from splat_ls.semantic.context import NodeContext
from splat_ls.semantic.splats import Splat, splats
from splat_ls.splat.from_for import from_for, is_over_one_value
from splat_ls.splat.loop_variables import Naming, splat_variables
from splat_ls.splat.render import keeps_comments
from splat_ls.splat.site import Role, SplatSite, splat_sites
from splat_ls.splat.to_for import map_in_values, to_for
from splat_ls.splat.to_full import to_full
from splat_ls.splat.to_legacy import to_legacy
from splat_ls.syntax.nodes import Call, Expression, For, IndexStep, Node, Traversal, Tuple, unwrap
from splat_ls.syntax.parser import parse_expression
from splat_ls.text.record import Record
from splat_ls.value.scope import Scope
from splat_ls.value.type import SCALARS, Kind
from splat_ls.value.value import Nullness, Value


class Refusal(Record):
    """The reason why an expression isn't converted."""

    reason: str
    repair: Fix | None = None
    """If the expression is a mistake, the fix that writes what the author probably meant."""
    is_only_comment: bool = False
    """Whether the conversion would surely keep the value, and is only refused because a comment would be lost."""


def convert_to_for(context: NodeContext, naming: Naming = Naming.LETTERS) -> Fix | Refusal | None:
    """Converts the splats of a traversal to `for` expressions. Returns None for other nodes."""
    found = splats(context)
    if not found:
        return None
    keeps_values = _needless_values(found[0]) is None
    loop = to_for(found[0].site.traversal, context.source_text, context.scope, naming, keeps_values=keeps_values)
    for splat in found:
        if splat.role is Role.SINGLE:
            continue
        if splat.source_value.is_map:
            return _refuse_map(splat, loop)
        if _may_wrap_one_value(splat):
            return Refusal(f"`{splat.source_text}` may not be a list, and only a splat makes it one")
    if context.enclosing_try and _only_splat_fails(context, context.node):
        return Refusal("The splat can fail where a `for` doesn't, which matters in `try` and `can`")

    is_assumed = any(splat.role is Role.UNKNOWN and not splat.source_value.is_null for splat in found)
    remark = "if it's a list" if is_assumed else ""
    observer = _observer(context, changed_levels=[not _stays_tuple(splat) for splat in found])
    if observer is None:
        return rewrite(context, loop, remark=remark)
    if same_type := _outer_for(found[0], naming):
        return rewrite(context, same_type, remark=remark)
    return _type_shows(observer)


def convert_to_splat(context: NodeContext) -> Fix | Refusal | None:
    """Converts a `for` or a legacy splat to a full splat.

    Returns None if the code can't be written as a full splat, and a `Refusal` if it can but the value could change.
    """
    node = context.node
    if isinstance(node, For):
        return _loop_to_splat(context, node)
    if isinstance(node, Traversal) and any(splat.site.is_legacy for splat in splats(context)):
        # In `try`, `x.*.a[0]` falls back if any element lacks `a`, so it isn't `x[0].a`.
        converted = to_full(node, context.source_text, context.scope, in_try=context.enclosing_try is not None)
        if converted.text:
            return rewrite(context, converted.text)
    return None


def convert_to_legacy(context: NodeContext) -> Fix | Refusal | None:
    """Converts a full splat to a legacy splat. Returns None if there's no equivalent legacy splat."""
    if not isinstance(context.node, Traversal):
        return None
    new = to_legacy(context.node, context.source_text)
    return rewrite(context, new) if new else None


def rewrite(context: NodeContext, new: str, remark: str = "") -> Fix | Refusal:
    """Replaces a node by an expression with the same value."""
    if not keeps_comments(context.text, new):
        return Refusal("A comment would be lost", is_only_comment=not remark)
    return replace_node(context, new, remark=remark) or Refusal("The result wouldn't parse")


def _loop_to_splat(context: NodeContext, loop: For) -> Fix | Refusal | None:
    """Converts `[for o in x : o.a]` to `x[*].a`, unless the code around it could tell them apart."""
    new = from_for(loop, context.source_text, context.scope)
    if new is None:
        return None
    if is_over_one_value(loop, context.scope):
        # The loop fails, so the new code is a repair, not a conversion. Don't offer it in `try` or `can`, where
        # removing the failure would change the result.
        repair = None if context.enclosing_try else replace_node(context, new)
        return Refusal(f"`{context.one_line_of(loop.source)}` is a single object, not a list", repair=repair)
    sources = [source.value() for source in loop_sources(context)]
    if any(_try_tells_apart(context, source) for source in sources):
        return Refusal("The source may not be a list, and only a splat makes it one")
    splat = parse_expression(f"({new})")  # The parentheses allow line breaks.
    if splat and _only_splat_fails(context, unwrap(splat)):
        return Refusal("A splat would fail if the types of the results differ or an attribute is missing")

    # Each loop's result changes from a tuple to a list, unless its source is a tuple or an object.
    # `tuple[*]` and `values(object)[*]` are tuples, too.
    changed_levels = [source.type.kind not in (Kind.TUPLE, Kind.OBJECT) for source in sources]
    if observer := _observer(context, changed_levels):
        # Keep the type with `flatten`, which returns a tuple. It merges nested lists, so to be safe, require scalars.
        # For example, `[for o in x : o.name] == []` becomes `flatten(x[*].name) == []`.
        if context.value().each.type.kind in SCALARS:
            return rewrite(context, f"flatten({new})", remark="stays a tuple")
        return _type_shows(observer)
    if all(source.is_collection for source in sources):
        return rewrite(context, new)
    return rewrite(context, new, remark="if it's a map" if new.startswith("values(") else "if it's a list")


def _refuse_map(splat: Splat, loop: str) -> Refusal:
    reason = f"`{splat.source_text}` is a map: a `for` visits its elements, but a splat doesn't"
    if not splat.site.each_steps or splat.context.enclosing_try:
        # Offer no repair if the code doesn't fail. A bare `map[*]` is valid, and `try(map[*].a, [])` catches the error.
        return Refusal(reason)
    return Refusal(reason, repair=replace_node(splat.context, loop))


def _may_wrap_one_value(splat: Splat) -> bool:
    """Returns whether a splat may be there to turn one value, or null, into a list."""
    source = splat.source_value
    if source.is_null:
        return False  # A source that's always null is no obstacle, because `to_for` writes `null[*]` as `[]`.
    # A bare splat of an untyped value, like `var.untyped[*]`, only serves to wrap the value in a list.
    if splat.role is Role.UNKNOWN and not splat.site.each_steps:
        return True
    match unwrap(splat.site.source):
        case Call(name="one"):
            # `one(x)` is a single value, or null if `x` is empty. The splat in `one(x)[*]` handles both.
            return True
    return _may_be_untyped_null(source) or _try_tells_apart(splat.context, source)


def _needless_values(splat: Splat) -> Expression | None:
    """Returns the `x` of `values(x)[*]` if a `for` can iterate over `x` directly, without the call."""
    context = splat.context
    map_ = map_in_values(splat.site)
    if map_ is None or not keeps_comments(splat.source_code, context.placed.text_of(map_)):
        return None
    # In `try` or `can`, keep the call if `x` may be a list: `values` fails for a list, but a `for` doesn't.
    may_be_list = not context.value(map_).is_map
    return None if may_be_list and context.enclosing_try else map_


def _outer_for(splat: Splat, naming: Naming) -> str | None:
    """Writes only the first splat of a traversal as a `for`, in a form that keeps the splat's type.

    For example, `x[*].nics[*].ip` becomes `tolist([for o in x : o.nics[*].ip])` if `x` is a list.
    Returns None if other code could still notice a difference.
    """
    context = splat.context
    source = splat.source_value
    name = splat_variables(splat.site.traversal, context.scope.bound, naming)[0]
    body = name + splat.each_code
    rest = splat.steps_code(splat.site.each_end)
    if splat.role is Role.SINGLE:
        return f"[for {name} in [{splat.source_code}] : {body} if {name} != null]{rest}"

    map_ = _needless_values(splat)
    collection = context.placed.text_of(map_) if map_ else splat.source_code
    loop = f"[for {name} in {collection} : {body}]"
    if _stays_tuple(splat):
        return loop + rest
    # No `tolist` is needed if an index follows, as in `x.*.a[0]`, because only one element is used.
    # A following `[*]` does need it, because the splat of a tuple is a tuple too.
    if source.is_sequence and rest and not rest.lstrip().startswith("[*]"):
        return loop + rest
    if source.type.kind not in (Kind.LIST, Kind.SET):
        return None
    # Give up in a test's `run` block. `tofu test` doesn't convert variables in assertions, so a variable that's
    # declared as a list may be a tuple.
    if context.placed.blocks[0].type == "run":
        return None
    # Give up if the source may be empty and other code depends on the element type, which `tolist([])` lacks.
    # For example, `x[*].name == var.names` is true for two empty lists of strings. With `tolist([for …])` on the left,
    # it's false, because `==` also compares the element types.
    if not source.length and find_observer(context, TypeChange(only_if_empty=True)):
        return None
    return f"tolist({loop}){rest}"


def _stays_tuple(splat: Splat) -> bool:
    """Returns whether a splat's result is a tuple both before and after the conversion to a `for`.

    That's false if the source is a single value that may be null. `to_for` then writes `x == null ? [] : [x]`.
    That conditional gives a list, because its branches differ in length.
    """
    return splat.source_value.type.kind is Kind.TUPLE or splat.always_wraps


def _observer(context: NodeContext, changed_levels: Sequence[bool]) -> str | None:
    """Returns the name of an operation that would notice the node's change between list and tuple, or None.

    `changed_levels` says for each level of nested lists whether its type changes, starting with the outermost.
    """
    depths = [depth for depth, is_changed in enumerate(changed_levels) if is_changed]
    if not depths:
        return None
    return find_observer(context, TypeChange(depth=max(depths)))


def _type_shows(observer: str) -> Refusal:
    return Refusal(f"A splat of a list is a list and a `for` is a tuple, which may matter to {observer}")


def loop_sources(context: NodeContext) -> Iterator[NodeContext]:
    """Yields the sources of directly nested loops: `x` and `o.nics` for `[for o in x : [for p in o.nics : p]]`."""
    while isinstance(loop := context.node, For):
        yield context.inside(loop.source)
        context = context.inside(unwrap(loop.body))


def _may_be_untyped_null(source: Value) -> bool:
    return source.type.untyped and source.null is not Nullness.NEVER


def _try_tells_apart(context: NodeContext, source: Value) -> bool:
    """Returns whether an enclosing `try` or `can` may give different results for a splat and its `for`.

    That happens if the source may be null or a single value: the splat returns a list, but the `for` fails.
    """
    match context.enclosing_try:
        case None:
            return False
        case Call(arguments=(first, Tuple(items=()))) if first is context.outer.node:
            # A fallback of `[]` hides the difference for null: `try(x[*].a, [])` and `try([for …], [])` both give `[]`.
            # A single value would still differ, but both conversions handle a known one before they get here.
            # A source of unknown type is assumed to be a collection, and the fix's remark says so.
            return False
    return not source.is_collection or _may_be_untyped_null(source)


def _only_splat_fails(context: NodeContext, splat: Node) -> bool:
    """Returns whether `splat` may fail where the equivalent `for` works.

    `context` is the original code: the splat when converting to a `for`, and the `for` when converting to a splat.
    """
    if isinstance(splat, Traversal) and any(_may_vary_in_type(site, context.scope) for site in splat_sites(splat)):
        return True
    return bool(context.value(splat).error) and not context.value().error


def _may_vary_in_type(site: SplatSite, scope: Scope) -> bool:
    """Returns whether a nested splat's results may differ in type, so that the outer splat can't build a list."""
    if site.outer is None or site.outer.source_value(scope).type.kind is Kind.TUPLE:
        return False
    source = site.source_value(scope)
    # The splat of a single value or a map wraps it in a tuple, and a tuple's length is part of its type.
    # For example, in `hosts[*].disk[*].size`, a null `disk` gives a shorter tuple than the other disks.
    if source.is_single or source.is_map:
        return True
    for position, step in enumerate(site.each_steps):
        if not isinstance(step, IndexStep):
            continue
        indexed = apply_steps(source.each, site.each_steps[:position], scope)
        # A quirk of OpenTofu: a splat that indexes objects or tuples has a different type if its source is empty.
        # For example, the results of `hosts[*].nics[*]["ip"]` differ in type if `nics` is empty for one host.
        if indexed.type.kind not in (Kind.LIST, Kind.MAP):
            return True
    return False
