"""Module calls: the variant of a child module that has a call's arguments, and the results that calls share.

Module calls are cached separately from the layers in `module.py`. Suppose that the example module there is called
twice, with `size = 2` and two different zones:

- In the caller, each call has its own sub-cache, with the results of that call.
- In the child, `Caches.inputs` lists the variables that each attribute reads. For `disk`, that's only `var.size`.
- In the child, `Caches.calls` stores `disk` under the key "`var.size` is 2". So the second call reuses the first
  call's `disk` and `name`, and only evaluates `host`.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable
from functools import partial
from typing import TypeVar

from splat_ls.base.record import replace
from splat_ls.hcl.syntax.items import PlacedAttribute, attribute_key
from splat_ls.terraform.index.declaration import Repetition
from splat_ls.terraform.index.file_names import is_linted
from splat_ls.terraform.module.caches import DEFAULTS
from splat_ls.terraform.module.inputs import Variables, untracked_inputs, variables_behind, variables_behind_output
from splat_ls.terraform.module.instances import ANY_OBJECT, repeated
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.module.variant import CallSite, Evaluate, Variant

T = TypeVar("T")


def with_arguments(
    module: Module, name: str, evaluate: Evaluate, unknown: str | None = None, part: Hashable = None
) -> Module | None:
    """Returns the child module of `module.<name>`, with the arguments that `evaluate` gives. See `called_module`.

    If `evaluate` only covers a part of the call, such as one instance, `part` must identify it. It's a cache key.
    """
    child = module.child(name)
    call = module.declaration(f"module.{name}")
    if child is None or call is None:
        return None
    if call.is_overridden or not is_linted(call.path):
        # Give up on a call that's overridden or written in JSON, because `CallSite` only reads one HCL block.
        return None
    if call.is_broken:
        return None
    if module.variant.call and module.database.has_too_many_calls:
        return None
    variant = Variant(is_plan=True, call=CallSite(call.block, evaluate))
    if unknown:
        variant = replace(variant, unknown_variables={f"var.{unknown}"})
    return Module(child.database, variant, module.caches.for_call((name, unknown, part), child.caches))


def child_for_outputs(module: Module, call: str, evaluate: Evaluate, only: str | None = None) -> Module | None:
    """Returns the variant of the child module in which to evaluate a call's outputs.

    In a plan, the child normally gets the call's arguments. Outside a plan, its variables only have their types.
    `only` names the one output that's needed, so that a reference cycle through another output does no harm.
    """
    child = module.child(call)
    if child is None:
        return None
    module.record(DEFAULTS)
    if not module.variant.is_plan:
        return child
    if module.variant.call and _has_unknown_keys(module, call, evaluate):
        # Nested calls are numerous, so save time on those with unknown keys, such as `for_each = yamldecode(…)`.
        # Their arguments are mostly unknown too, so ignoring the arguments loses little.
        return child
    variables = variables_behind_output(module, call, only) if only else variables_behind(module, f"module.{call}")
    if variables is None:
        # Ignore the call's arguments, because evaluating them would run into a reference cycle.
        # Valid code can have such a cycle: two modules may take each other's outputs as arguments, as long as no
        # output depends on itself.
        return child
    return with_arguments(module, call, evaluate) or child


def _has_unknown_keys(module: Module, call: str, evaluate: Evaluate) -> bool:
    declaration = module.declaration(f"module.{call}")
    if declaration is None or declaration.repetition is not Repetition.FOR_EACH:
        return False
    for_each = declaration.placed("for_each")
    return for_each is None or repeated(Repetition.FOR_EACH, ANY_OBJECT, evaluate(for_each)).length is None


def shared(
    module: Module, key: Hashable, compute: Callable[[], T], variables: Variables, attribute: Hashable = None
) -> T:
    """Memoizes `compute` across all calls to `module` that pass equal values for `variables`.

    Outside of `World.CALL`, this just runs `compute`.

    Args:
        variables: The variables that `compute` can read. If None, because of a reference cycle, nothing is shared.
        attribute: An `attribute_key`. The result is kept until an edit affects that attribute.
            By default, any edit of `module` drops the result.
    """
    call = module.variant.call
    if call is None or variables is None or module.variant.edits:
        return compute()
    unknown = variables & module.variant.unknown_variables
    passed = sorted(variables.intersection(call.arguments) - unknown)
    values = [module.cached((CallSite, variable), partial(call.value_for, variable)) for variable in passed]
    numbers = [module.caches.calls.number_of(value) for value in values if value]
    if len(numbers) < len(passed):
        # An argument depends on a cycle in the caller, so it has no value to use in the key. Don't share.
        return compute()
    # `has_too_many_calls` is in the key, because it decides whether nested calls get their arguments.
    key = key, module.database.has_too_many_calls, unknown, *passed, *numbers
    return module.caches.calls.result(key, compute, attribute)


def shared_for_attribute(module: Module, key: Hashable, compute: Callable[[], T], placed: PlacedAttribute) -> T:
    """Like `shared`, for a result that only reads what an attribute reads."""
    if module.variant.call is None:
        return compute()
    return shared(module, key, compute, untracked_inputs(module, placed), attribute=attribute_key(placed))
