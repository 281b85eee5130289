"""The values of locals, outputs, resources and module calls."""

from __future__ import annotations

from functools import partial

from splat_ls.hcl.evaluate.evaluate import evaluate
from splat_ls.hcl.value.scope import Scope
from splat_ls.hcl.value.value import Value, object_value, unknown_value
from splat_ls.terraform.index.declaration import Declaration
from splat_ls.terraform.module.block_scope import Resolver
from splat_ls.terraform.module.instances import ANY_OBJECT, exported, repeated, resource_instance
from splat_ls.terraform.module.variables import fitting_value


def declared_value(module: Resolver, declaration: Declaration) -> Value:
    """Returns the value of any declaration but a variable."""
    match declaration.block.type:
        case "terraform" | "provider":
            constant = declaration.expression("value")
            return evaluate(constant, Scope()) if constant else unknown_value()
        case "locals" | "output":
            written = argument_value(module, declaration, "value")
            return fitting_value(declaration, written) or declaration.typed or unknown_value()
        case _:
            instance = instance_value(module, declaration)
            deciding = argument_value(module, declaration, declaration.repetition.value)
            return repeated(declaration.repetition, instance, deciding)


def argument_value(module: Resolver, declaration: Declaration, name: str) -> Value:
    placed = declaration.placed(name)
    return module.inference(placed).value if placed else unknown_value()


def instance_value(module: Resolver, declaration: Declaration) -> Value:
    """Returns a value that covers any instance of a resource, data source or module call."""
    if declaration.block.type != "module":
        return resource_instance(declaration, module.schema, partial(argument_value, module, declaration))
    call = declaration.block.labels[0]
    child = module.child_for_outputs(call)
    if child is None:
        return ANY_OBJECT
    return object_value({name: output_value(child, call, name) for name in output_names(child)})


def output_names(module: Resolver) -> list[str]:
    return [address.removeprefix("output.") for address in module.addresses if address.startswith("output.")]


def output_value(child: Resolver, call: str, name: str) -> Value:
    """Returns an output of a module as its caller sees it."""
    return exported(child.value(f"output.{name}"), call, origin=f"module.{call}.{name}")
