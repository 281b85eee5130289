"""The values of a module's declarations, and the inference of its attributes.

These queries share a file because they call each other. For `b = local.a`:

    value_at("local.b") → inference_of(b) → look_up(local.a) → value_at("local.a") → …
"""

from __future__ import annotations

from functools import partial
from typing import Final

from splat_ls.base.cancellation import checkpoint
from splat_ls.base.queries import ANY_EDIT
from splat_ls.base.record import replace
from splat_ls.hcl.evaluate.inference import NOT_INFERRED, Inference, infer
from splat_ls.hcl.syntax.items import PlacedAttribute, attribute_key
from splat_ls.hcl.syntax.used_names import address_of
from splat_ls.hcl.value.scope import Names, Scope
from splat_ls.hcl.value.type import STRING
from splat_ls.hcl.value.value import Nullness, Tristate, Value, object_value, unknown_value
from splat_ls.terraform.index.declaration import Declaration, Repetition, owner_address
from splat_ls.terraform.module.block_scope import (
    BlockScope,
    output_names,
    repeating_blocks,
    resource_of_self,
    scope_inside,
)
from splat_ls.terraform.module.calls import child_for_outputs, shared_for_attribute
from splat_ls.terraform.module.expected_type import expectation
from splat_ls.terraform.module.instances import ANY_OBJECT, exported, repeated, resource_instance
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.module.providers import provider_setting, schema_of
from splat_ls.terraform.module.tftest import scope_in_test
from splat_ls.terraform.module.variables import fitting_value, is_secret, value_in_variant

_REPETITIONS: Final = frozenset({"count", "for_each", "enabled"})


def value_at(module: Module, address: str) -> Value:
    """Returns the value of an address. It's unknown if nothing is declared there, or it depends on a cycle."""
    return module.cached(address, partial(_value, module, address)) or unknown_value()


def _value(module: Module, address: str) -> Value:
    declaration = module.declaration(address)
    if declaration is None:
        return unknown_value()
    value = _declared_value(module, declaration)
    if is_secret(declaration):
        value = replace(value, sensitive=Tristate.YES)
    if value.origin is None:
        value = replace(value, origin=address)
    return value


def _declared_value(module: Module, declaration: Declaration) -> Value:
    match declaration.block.type:
        case "variable":
            return value_in_variant(module, declaration)
        case "terraform" | "provider":
            return provider_setting(module, declaration.address)
        case "locals" | "output":
            written = _argument_value(module, declaration, "value")
            return fitting_value(declaration, written) or declaration.typed or unknown_value()
        case _:
            instance = instance_value(module, declaration)
            deciding = _argument_value(module, declaration, declaration.repetition.value)
            return repeated(declaration.repetition, instance, deciding)


def instances_of(module: Module, block: Declaration) -> Value:
    """Returns the instances of a block, without their attributes."""
    return repeated(block.repetition, ANY_OBJECT, _argument_value(module, block, block.repetition.value))


def _argument_value(module: Module, declaration: Declaration, name: str) -> Value:
    placed = declaration.placed(name)
    return inference_of(module, placed).value if placed else unknown_value()


def instance_value(module: Module, declaration: Declaration) -> Value:
    """Returns a value that covers any instance of a resource, data source or module call."""
    if declaration.block.type != "module":
        return resource_instance(declaration, partial(schema_of, module), partial(_argument_value, module, declaration))
    call = declaration.block.labels[0]
    child = child_for_outputs(module, call, partial(attribute_value, module))
    if child is None:
        return ANY_OBJECT
    return object_value({name: _output_value(child, call, name) for name in output_names(child)})


def single_output(module: Module, call: str, name: str) -> Value | None:
    """Returns `module.<call>.<name>` without evaluating the child's other outputs.

    Returns None if the call has `count`, `for_each` or `enabled`, or if the output is missing or cyclic.
    """
    return module.cached((call, name), partial(_single_output, module, call, name))


def _single_output(module: Module, call: str, name: str) -> Value | None:
    declaration = module.declaration(f"module.{call}")
    if declaration is None or declaration.repetition is not Repetition.SINGLE:
        return None
    child = child_for_outputs(module, call, partial(attribute_value, module), only=name)
    if child is None or child.declaration(f"output.{name}") is None:
        return None
    return _output_value(child, call, name)


def _output_value(child: Module, call: str, name: str) -> Value:
    """Returns an output of a module as its caller sees it."""
    return exported(value_at(child, f"output.{name}"), call, origin=f"module.{call}.{name}")


# ---------------------------------------------------------------------------------------- inference


def inference_of(module: Module, placed: PlacedAttribute) -> Inference:
    """Returns the inference of an attribute.

    Locals, outputs, module arguments, `count`, `for_each` and `enabled` are cached, because other code reads them.
    """
    placed = module.current(placed)
    infer_shared = partial(shared_for_attribute, module, Inference, partial(infer_attribute, module, placed), placed)
    if placed.blocks[0].type in ("locals", "output", "module") or placed.attribute.name in _REPETITIONS:
        return module.cached(attribute_key(placed), infer_shared) or NOT_INFERRED
    return infer_shared()


def attribute_value(module: Module, placed: PlacedAttribute) -> Value:
    return inference_of(module, placed).value


def infer_attribute(module: Module, placed: PlacedAttribute, blocks: BlockScope | None = None) -> Inference:
    """Like `inference_of`, but never cached. Pass `blocks` to evaluate the attribute in a single instance."""
    checkpoint()
    address = owner_address(placed)
    # The result depends on the attribute's declaration. A block such as `import` has no address to depend on, so
    # every edit invalidates its results.
    module.record(address or ANY_EDIT)
    node = placed.attribute.recovered
    if node is None:
        return NOT_INFERRED
    blocks = blocks or block_scope(module, placed)
    scope = _scope(module, placed, blocks)
    # Pass the address of a local or output, so that its splats record where they're written. If such a value fails
    # elsewhere, the finding's note can then point at the splat.
    is_named = placed.blocks[-1].type in ("locals", "output")
    return infer(node, scope, blocks.guard, expectation(module, placed), address=address if is_named else None)


# ------------------------------------------------------------------------------------------- scopes


def scope_at(module: Module, placed: PlacedAttribute) -> Scope:
    """Returns the scope of an attribute's value: the module's names, and those that the blocks around it bind."""
    return _scope(module, placed, block_scope(module, placed))


def block_scope(module: Module, placed: PlacedAttribute) -> BlockScope:
    blocks = repeating_blocks(placed)
    return module.cached(blocks, partial(scope_inside, module, blocks, inference_of)) or BlockScope()


def _scope(module: Module, placed: PlacedAttribute, blocks: BlockScope) -> Scope:
    if placed.blocks[0] in module.variant.test_file:
        module.record(ANY_EDIT)
        return scope_in_test(module.variant.test_file, placed, partial(look_up, module), partial(value_at, module))
    scope = Scope(partial(look_up, module), blocks.bound)
    if resource := resource_of_self(module, placed):
        return scope.with_names({"self": instance_value(module, resource)})
    return scope


def look_up(module: Module, names: Names) -> tuple[Value, int] | None:
    """Resolves the start of a reference. Returns `(value, number of names consumed)`, or None for too few names."""
    match names:
        case ("path", "module" | "root" | "cwd", *_) | ("terraform" | "tofu", "workspace", *_):
            return unknown_value(STRING, null=Nullness.NEVER, sensitive=Tristate.NO), 2
        case "module", call, output, *_ if found := single_output(module, call, output):
            return found, 3
    reference = address_of(names)
    if reference is None:
        return None
    address, length = reference
    return value_at(module, address), length
