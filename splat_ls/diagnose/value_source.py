"""Tells where the value that fails in a plan comes from: somebody wrote it, it's off, or it's a placeholder."""

from __future__ import annotations

from collections.abc import Iterable
from enum import Enum

from splat_ls.diagnose.error_site import ErrorSite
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


def with_values(attribute: AttributeContext, weakest: Source) -> AttributeContext:
    """Returns an attribute as a plan sees it. Of variables with a source after `weakest`, only the type is known."""
    variables = attribute.module.variables_read(attribute.placed)
    return AttributeContext(with_sources(attribute.module, variables, weakest), attribute.placed)


def with_sources(module: Module, variables: Iterable[str], weakest: Source) -> Module:
    """Like `with_values`, for any code that only reads some variables."""
    order = list(Source)
    ignored = {variable for variable in variables if order.index(source_of(module, variable)) > order.index(weakest)}
    return module.without_defaults(ignored)


def is_certain_with(site: ErrorSite, attribute: AttributeContext) -> bool:
    failure = site.recurs_in(attribute)
    return failure is not None and failure.is_certain


def source_of(module: Module, variable: str) -> Source:
    if module.declaration(tfvars_address(variable)):
        return Source.WRITTEN
    if is_set_by_environment(module, variable):
        return Source.PLACEHOLDER
    return _source_of_default(module.by_default.value(variable))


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
