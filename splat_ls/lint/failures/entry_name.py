"""Names the first element or instance that fails, if others don't.

The key comes from the evaluation that failed. A wrong name is worse than none, so a doubtful key gets no name.
"""

from __future__ import annotations

from typing import Final

from splat_ls.base.markup import code_span
from splat_ls.hcl.syntax.nodes import Call, Expression, Traversal, Tuple, Variable, has_splat, unwrap
from splat_ls.hcl.value.display import Detail
from splat_ls.hcl.value.equality import quoted
from splat_ls.hcl.value.type import Kind
from splat_ls.hcl.value.value import Value
from splat_ls.lint.failures.failure_site import FailureSite
from splat_ls.lint.messages.redaction import may_quote
from splat_ls.terraform.module.block_scope import repeating_blocks, repetition_arguments
from splat_ls.terraform.module.known_instances import InstanceKey, Keyless, known_instances, member_key
from splat_ls.terraform.semantic.context import AttributeContext

_MAX_NAME: Final = 60


def entry_name(site: FailureSite) -> str | None:
    """Returns a phrase such as "`local.hosts["birch"]`", "the element `[2]`" or "the instance `"birch"`"."""
    failure = site.failure
    if failure.failing_instances:
        return _failing_instance(site)
    # Name nothing in nested loops or splats, because one key doesn't say where the failure is.
    if len(failure.iterations) != 1:
        return None
    ((source, position),) = failure.iterations
    if position is None:
        return None
    if splat := site.splat:
        if source is not splat.star or splat.site.outer:
            return None
        return _member(site, splat.site.source, splat.source_value, position)
    collection = site.attribute.inference.value_of(source)
    if failure.is_uniform or collection is None or not isinstance(source, Expression):
        return None
    return _member(site, source, collection, position)


def instance_name(attribute: AttributeContext, key: InstanceKey, address: str | None = None) -> str | None:
    """Names an instance of the outermost repeated block around `attribute`. `address` is that block's address."""
    repetition = next(repetition_arguments(attribute.module, repeating_blocks(attribute.placed)))
    deciding = AttributeContext(attribute.module, repetition)
    # Only ask the plan if `key` is unknown without the plan, because all text in a plan may count as private.
    # For example, the key of `{ birch = var.stage }` is public, even if a tfvars file sets `stage`.
    if all(instance.keys[0] != key for instance in known_instances(attribute.module, attribute.placed)):
        deciding = deciding.in_plan
    if not may_quote(deciding.inference.value, Detail.KEYS, deciding):
        return None
    if repetition.blocks[-1].type != "dynamic":
        return _name("instance", key, address)
    is_clear = isinstance(key, str) or _has_clear_positions(unwrap(deciding.root.expression), deciding.inference.value)
    return _name("element", key, reference=None) if is_clear else None


def _failing_instance(site: FailureSite) -> str | None:
    # Only use the outermost key, which belongs to the resource if a `dynamic` block adds a second one.
    keys = [instance.keys[0] for instance in known_instances(site.attribute.module, site.attribute.placed)]
    failing = [keys[position] for position in site.failure.failing_instances]
    return None if set(failing) == set(keys) else instance_name(site.attribute, failing[0])


def _member(site: FailureSite, source: Expression, collection: Value, position: int) -> str | None:
    """Names the member at `position` of `collection`, which is the value of `source`."""
    source = unwrap(source)
    match source:
        case Call(name="keys" | "values", arguments=(mapping,), expand=False):
            # Name the map's key, because both functions list the members in the order of their keys.
            return _member(site, mapping, site.attribute.context_of(mapping).value(), position)
    if not may_quote(collection, Detail.KEYS, site.attribute):
        return None
    if collection.type.kind is Kind.SET:
        # A set has no index, so only a string can stand for itself.
        key = member_key(collection.members[position], position)
        return _name("element", key, reference=None) if isinstance(key, str) else None
    # Only put an index after a plain reference, because `x[*].nics[1]` or `on ? a : b[1]` would mean something else.
    reference = site.context.one_line_of(source) if _is_reference(source) else None
    if collection.names:
        return _name("element", collection.names[position], reference)
    return _name("element", position, reference) if _has_clear_positions(source, collection) else None


def _has_clear_positions(source: Expression, collection: Value) -> bool:
    """Returns whether a reader can tell which element of `source` a position such as `[0]` means."""
    # A set doesn't count, because a set has no positions.
    # Nor does a list of numbers, because a position could be taken for an element, as in `for i in [2, 0]`.
    if collection.type.kind is Kind.SET or collection.each.type.kind is Kind.NUMBER:
        return False
    # A computed list doesn't count, because a reader would look for the position in another list.
    # For example, the element `[0]` of `slice(local.disks, 1, 3)` is `local.disks[1]`.
    return _is_reference(source) or isinstance(source, Tuple)


def _is_reference(source: Expression) -> bool:
    return isinstance(source, Traversal) and isinstance(source.source, Variable) and not has_splat(source)


def _name(noun: str, key: InstanceKey, reference: str | None) -> str | None:
    """Returns `reference[key]` if that's short, and otherwise `noun` with the key.

    A key is never cut, because its start may fit several entries.
    """
    if isinstance(key, Keyless):
        return None
    written = quoted(key) if isinstance(key, str) else str(key)
    if len(written) > _MAX_NAME:
        return None
    if reference and len(reference + written) <= _MAX_NAME:
        return code_span(f"{reference}[{written}]")
    label = written if isinstance(key, str) else f"[{key}]"
    return f"the {noun} {code_span(label)}"
