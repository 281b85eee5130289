"""The values of resources, modules and their instances.

Source: Terraform's manual on `count`, `for_each` and `terraform_data`, OpenTofu's on `enabled`.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import cache, partial
from typing import Final

from splat_ls.base.record import replace
from splat_ls.hcl.syntax.items import Block
from splat_ls.hcl.value.convert import convert
from splat_ls.hcl.value.display import Detail, may_show
from splat_ls.hcl.value.guard import has_elements, has_truth
from splat_ls.hcl.value.state import EvalState
from splat_ls.hcl.value.type import NUMBER, STRING, UNKNOWN_TYPE, Kind, Type
from splat_ls.hcl.value.value import (
    NULL,
    Nullness,
    Tristate,
    Value,
    object_value,
    repeated_value,
    tuple_value,
    unknown_value,
)
from splat_ls.terraform.index.declaration import Declaration, Repetition

MAX_INSTANCES: Final = 5_000
"""With a larger `count`, a reference to the block is a tuple of unknown length."""

_ID: Final = unknown_value(STRING, Nullness.NEVER, Tristate.NO, computed=Tristate.YES)
_COMPUTED: Final = ("arn", "id", "self_link")
"""The attributes that splat-ls assumes to be known only after apply.

A provider's schema calls many more attributes "computed", but the provider often knows those during the plan.
"""
_COMPUTED_BY_RANDOM: Final = ("b64_std", "b64_url", "bcrypt_hash", "dec", "hex", "id", "result")

ANY_OBJECT: Final = repeated_value(Kind.OBJECT)
"""An instance that nothing is known about."""


def resource_instance(
    resource: Declaration, schema: Callable[[Block], Value], argument: Callable[[str], Value]
) -> Value:
    """Returns one instance of a resource or data source.

    Args:
        schema: Returns an instance of a block as the provider's schema describes it.
        argument: Returns the value of one of the resource's arguments, given its name.
    """
    block = resource.block
    resource_type = block.labels[0]
    if block.type != "resource":
        return replace(schema(block), resource_type=f"{block.type}.{resource_type}")
    if resource_type == "terraform_data":
        instance = _terraform_data(resource, argument)
    else:
        computed = _COMPUTED_BY_RANDOM if resource_type.startswith("random_") else _COMPUTED
        instance = _managed(schema(block), tuple(name for name in computed if not block.attribute(name)))
    return replace(instance, resource_type=resource_type)


def _terraform_data(resource: Declaration, argument: Callable[[str], Value]) -> Value:
    """Returns an instance whose `output` has the type of its `input`, but is only known after apply."""
    unset = unknown_value() if resource.is_broken else NULL
    given = {name: argument(name) if name in resource.arguments else unset for name in ("input", "triggers_replace")}
    output = given["input"]
    if not output.is_null:
        output = unknown_value(output.type, output.null, output.sensitive_within, Tristate.YES)
        output = replace(output, is_tainted=given["input"].tainted_within)
    attributes = {**given, "id": _ID, "output": output}
    if _may_have_store(resource):
        attributes["store"] = unknown_value()
    return object_value(attributes)


def _may_have_store(resource: Declaration) -> bool:
    """Returns whether a `terraform_data` may have the `store` block of Terraform 1.16."""
    # An override or broken code may hide a `store` block. In JSON, the block is read as an attribute.
    if resource.is_overridden or resource.is_broken or resource.block.attribute("store"):
        return True
    return any("store" in (block.type, *block.labels) for block in resource.block.blocks)


@cache
def _managed(schema: Value, names: tuple[str, ...]) -> Value:
    """Returns an instance of a resource with this schema. The attributes in `names` are only known after apply."""
    named = schema.known_attributes or {}
    computed = {name: replace(named.get(name) or unknown_value(), computed=Tristate.YES) for name in names}
    return replace(schema, known_attributes={**named, **computed})


def repeated(repetition: Repetition, instance: Value, deciding: Value) -> Value:
    """Returns the value of a reference to a whole block, such as a tuple of instances for `count`.

    `deciding` is the value of the block's `count`, `for_each` or `enabled`.
    """
    match repetition:
        case Repetition.SINGLE:
            return instance
        case Repetition.ENABLED:
            enabled = has_truth(deciding, True)
            if enabled is Tristate.UNKNOWN:
                return replace(instance, null=Nullness.MAYBE)
            return instance if enabled is Tristate.YES else replace(NULL, type=instance.type)
        case Repetition.COUNT:
            count = known_count(deciding)
            if count is not None and count <= MAX_INSTANCES:
                return tuple_value([instance] * count)
            return replace(repeated_value(Kind.TUPLE, instance), is_truncated=count is not None)
        case Repetition.FOR_EACH:
            keys = _keys(deciding) if may_show(deciding, Detail.KEYS) else None
            members = None if keys is None else dict.fromkeys(keys, instance)
            value = repeated_value(Kind.OBJECT, instance) if members is None else object_value(members)
            return replace(value, is_instance_map=True)
        case Repetition.UNKNOWN:
            return unknown_value()


def has_instances(repetition: Repetition, deciding: Value) -> Tristate:
    """Returns whether a block of any type has instances, given the value of its `count`, `for_each` or `enabled`."""
    if repetition is Repetition.ENABLED:
        return has_truth(deciding, True)
    if repetition is not Repetition.COUNT:
        return has_elements(deciding)
    count = known_count(deciding)
    if count is None:
        return Tristate.UNKNOWN
    return Tristate.YES if count else Tristate.NO


def known_count(deciding: Value) -> int | None:
    """Returns the number of instances, given the value of a block's `count`. None if it's unknown or invalid."""
    count = convert(deciding, NUMBER, EvalState())
    if count and isinstance(count.data, int) and count.data >= 0:
        return count.data
    return None


def _keys(for_each: Value) -> tuple[str, ...] | None:
    """Returns the keys of the instances, or None if they aren't all known."""
    if for_each.type.kind is not Kind.SET:
        return for_each.names
    keys = tuple(member.data for member in for_each.members if isinstance(member.data, str))
    return keys if len(keys) == for_each.length else None


def iterator_value(source: Value, key_type: Type = UNKNOWN_TYPE) -> Value:
    """Returns the `{ key, value }` object of `each`, or of a `dynamic` block's iterator.

    This one object stands for every instance, so it only has the facts that hold for all members of `source`.
    `source` is the value of `for_each`. `key_type` is used if the type of `source` doesn't determine the key's type.
    """
    value = source.each
    if source.type.kind is Kind.SET:
        return object_value({"key": value, "value": value})
    if source.is_map:
        key_type = STRING
    elif source.type.kind in (Kind.LIST, Kind.TUPLE):
        key_type = NUMBER
    key = unknown_value(key_type, Nullness.NEVER, source.sensitive, source.computed)
    return object_value({"key": key, "value": value})


def exported(value: Value, call: str, origin: str) -> Value:
    """Returns an output's value as the calling module sees it.

    Every part of the value gets the new `origin`, because the child module's addresses mean nothing in the caller.

    Args:
        call: The name of the `module` block, such as `net`. It's prepended to each part's `Provenance.calls`.
        origin: The output's address in the caller, such as `module.net.ids`.
    """
    export = partial(exported, call=call, origin=origin)
    # Export each distinct member only once. A block's instances can be thousands of references to one object.
    members = {member: export(member) for member in set(value.members)}
    data = value.data
    known = value.known_attributes
    provenance = value.provenance
    if isinstance(data, dict):
        data = {name: members[member] for name, member in data.items()}
    elif isinstance(data, tuple):
        data = tuple(members[member] for member in data)
    # Skip the `known_attributes` of a resource's schema, because they only describe types and have no origin.
    # A schema is recognized by its missing `element`: other partly known objects normally have one.
    is_schema = value.element is None
    if known and not is_schema:
        known = {name: export(member) for name, member in known.items()}
    return replace(
        value,
        data=data,
        element=value.element and export(value.element),
        known_attributes=known,
        origin=origin,
        provenance=provenance and replace(provenance, calls=(call, *provenance.calls)),
        is_instance_map=False,
    )
