"""Evaluates a child module for a whole call, or for a part of it: one instance, or some members of an argument."""

from __future__ import annotations

from functools import partial

from splat_ls.base.record import Record
from splat_ls.hcl.syntax.items import PlacedAttribute
from splat_ls.hcl.value.value import Value, object_value, tuple_value
from splat_ls.terraform.module.calls import with_arguments
from splat_ls.terraform.module.known_instances import InstanceKeys, instance_inference, instances_in
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.module.values import attribute_value


class Entries(Record):
    """Some members of the list or map that a call passes for a variable.

    `runner/calls/blame.py` repeats a failing call with fewer members, to find the member that causes the failure.
    """

    variable: str
    positions: tuple[int, ...]

    def of(self, whole: Value) -> Value:
        members = [whole.inherited(whole.members[position]) for position in self.positions]
        if whole.names is None:
            return tuple_value(members)
        names = [whole.names[position] for position in self.positions]
        return object_value(dict(zip(names, members, strict=True)))


def called_module(
    module: Module, name: str, unknown: str | None = None, keys: InstanceKeys | None = None, only: Entries | None = None
) -> Module | None:
    """Returns the child module of `module.<name>`, with its variables set to the call's arguments.

    Returns None if the child or the arguments can't be read, or if `MAX_NESTED_CALLS` is exceeded.

    Args:
        unknown: The name of a variable to leave unknown, to test whether it causes a failure.
        keys: The instance of the call to evaluate. By default, the arguments cover all instances.
        only: Reduces a list or map argument to some of its members, to find the member that fails.
    """
    if keys is None and only is None:
        return with_arguments(module, name, partial(attribute_value, module), unknown)
    call = module.declaration(f"module.{name}")
    instances = instances_in(module, (call.block,)) if call and keys else ()
    instance = next((instance for instance in instances if instance.keys == keys), None)

    def evaluate(argument: PlacedAttribute) -> Value:
        if instance and instance.is_read_by(argument):
            return instance_inference(module, argument, instance).value
        value = attribute_value(module, argument)
        return only.of(value) if only and only.variable == f"var.{argument.attribute.name}" else value

    return with_arguments(module, name, evaluate, unknown, part=(keys, only))
