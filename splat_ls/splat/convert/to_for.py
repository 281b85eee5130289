"""From splat to `for`: `x[*].a` is `[for o in x : o.a]`."""

from __future__ import annotations

from collections.abc import Collection
from functools import partial

from splat_ls.hcl.evaluate.evaluate import apply_steps
from splat_ls.hcl.syntax.nodes import Call, Conditional, Expression, Traversal
from splat_ls.hcl.syntax.unparse import bracketed_step
from splat_ls.hcl.value.scope import Scope
from splat_ls.hcl.value.value import Nullness, Value
from splat_ls.terraform.semantic.fresh_names import Naming, splat_variables
from splat_ls.terraform.semantic.splat_site import SplatRole, SplatSite, element, role_of, splat_sites


def to_for(
    traversal: Traversal,
    text: str,
    scope: Scope,
    naming: Naming = Naming.LETTERS,
    wrapping: Collection[int] = (),
    *,
    with_values_call: bool = False,
) -> str:
    """Returns a traversal with each of its splats written as a `for`.

    If the source is a map, the result changes. The splat treats the map as a single value.
    The `for` visits the map's members, which is probably what the author meant.

    A `for` fails on null, whereas `null[*]` is `[]`. So the generated code checks for null in two cases:
    - The source is a single value that can be null. `x[*].a` then becomes `x == null ? [] : [x.a]`.
    - The source has an unknown type and is null by default, like an untyped variable with `default = null`.
    A list gets no check, because the splat of a null list fails too.
    Any other source of unknown type is assumed to be a list.
    `wrapping` has the `SplatSite.marker` of each splat whose source counts as a single value, whatever its type.

    `values(x)[*]` becomes a loop directly over `x`, unless `with_values_call` is set.
    """
    steps = traversal.steps
    first, *others = splat_sites(traversal)
    sites = {site.marker: site for site in (first, *others)}
    names = dict(zip(sites, splat_variables(traversal, scope.bound, naming), strict=True))

    # These two functions refer to each other, so only the garbage collector can free what they capture.
    # The server rarely runs a full collection, so a captured `scope` would keep an outdated module in memory. That's
    # why they take `scope` as an argument.
    def write_steps(code: str, value: Value, scope: Scope, start: int, end: int) -> str:
        """Returns `code`, which has the value `value`, with the steps `[start, end)` applied to it."""
        index = start
        while index < end:
            if site := sites.get(index):
                stop = site.each_end
                code = write_splat(code, value, scope, site, has_rest=stop < end)
            else:
                stop = index + 1
                code += bracketed_step(traversal, text, index)
            value = apply_steps(value, steps[index:stop], scope)
            index = stop
        return code

    def write_splat(code: str, value: Value, scope: Scope, site: SplatSite, *, has_rest: bool) -> str:
        """Returns the loop for one splat of `code`. `has_rest`: more steps follow the loop."""
        role = SplatRole.SINGLE if site.marker in wrapping else role_of(value, site.each_steps)
        each = element(value, role)
        write_body = partial(write_steps, value=each, scope=scope, start=site.marker + 1, end=site.each_end)
        is_optional = role is SplatRole.SINGLE and value.null is not Nullness.NEVER
        if value.is_null and role is not SplatRole.LIST:
            loop = "[]"
        elif is_optional:
            loop = f"[{write_body(code)}]"
        else:
            name = names[site.marker]
            source = f"[{code}]" if role is SplatRole.SINGLE else code
            loop = f"[for {name} in {source} : {write_body(name)}]"
        if is_optional or (role is SplatRole.UNKNOWN and value.null is Nullness.DEFAULT):
            conditional = f"{code} == null ? [] : {loop}"
            return f"({conditional})" if has_rest else conditional
        return loop

    map_ = None if with_values_call else map_in_values(first)
    source = text[map_.start : map_.end] if map_ else text[traversal.start : steps[first.marker].start]
    return write_steps(source, first.source_value(scope), scope, start=first.marker, end=len(steps))


def map_in_values(site: SplatSite) -> Expression | None:
    """Returns the `x` of `values(x)[*]`. A `for` over `x` has the same order, so it can omit the call to `values`."""
    match site.source:
        case Call(name="values", arguments=(Conditional(),)):
            # Keep `values` around a conditional, because `[for o in on ? a : b : o.id]` is hard to read.
            return None
        case Call(name="values", arguments=(map_,), expand=False):
            return map_
    return None
