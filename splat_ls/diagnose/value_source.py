"""Tells where the value that fails in a plan comes from: somebody wrote it, it's off, or it's a placeholder."""

from __future__ import annotations

from collections.abc import Iterable
from enum import Enum

from splat_ls.module.declaration import environment_address, tfvars_address
from splat_ls.module.module import Module
from splat_ls.semantic.context import AttributeContext
from splat_ls.value.value import Value


class Source(Enum):
    """Where the value of a variable in a plan comes from, from the most to the least likely to be used as it is."""

    WRITTEN = "a default that isn't empty, or a value in tfvars"
    OFF = "a default of null, `false` or 0"
    BLANK = 'a default of `""`, which is a placeholder unless it switches a block off'
    PLACEHOLDER = "a default of `[]` or `{}`, which every caller replaces, or one that an environment replaces"


def with_written_values(attribute: AttributeContext) -> AttributeContext:
    """Returns an attribute as a plan sees it, except that only the type of other variables is known."""
    module = attribute.module
    ignored = weaker_variables(module, module.variables_read(attribute.placed), Source.WRITTEN)
    return AttributeContext(module.without_defaults(ignored), attribute.placed)


def weaker_variables(module: Module, variables: Iterable[str], source: Source) -> set[str]:
    """Returns the variables whose values are less likely to be used than those from a source."""
    order = list(Source)
    return {variable for variable in variables if order.index(source_of(module, variable)) > order.index(source)}


def source_of(module: Module, variable: str) -> Source:
    if module.declaration(tfvars_address(variable)):
        return Source.WRITTEN
    if is_set_by_environment(module, variable):
        return Source.PLACEHOLDER
    return _source_of_default(module.by_default.value(variable))


def reads_only_defaults(attribute: AttributeContext) -> bool:
    """Returns whether an attribute reads a variable with a default, and none that a tfvars file sets."""
    module = attribute.module
    variables = module.variables_read(attribute.placed)
    if any(module.declaration(tfvars_address(variable)) for variable in variables):
        return False
    return any("default" in declaration.arguments for declaration in map(module.declaration, variables) if declaration)


def is_set_by_environment(module: Module, variable: str) -> bool:
    """Returns whether a variable is set in a file such as `envs/prod.tfvars`, and in none that every plan loads."""
    if module.declaration(tfvars_address(variable)):
        return False
    return module.declaration(environment_address(variable)) is not None


def _source_of_default(value: Value) -> Source:
    if value.is_null or value.data in (False, 0):
        return Source.OFF
    if value.data == "":
        return Source.BLANK
    if value.length == 0:
        return Source.PLACEHOLDER
    if not value.members:
        return Source.WRITTEN
    # `{ name = "", zones = [] }` says no more than its members, and `{}` gains a null for each `optional(…)`.
    sources = {_source_of_default(member) for member in value.members}
    return next(source for source in Source if source in sources)
