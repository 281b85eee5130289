"""Picks the schema of a resource, based on the provider source and version that the module requires.

Schemas come from the provider tables in `terraform/schemas/`. A table lists the attribute types of a provider's
resources, for one or more major versions.
"""

from __future__ import annotations

from functools import cache, partial
from typing import Final

from splat_ls.base.record import replace
from splat_ls.hcl.evaluate.evaluate import evaluate
from splat_ls.hcl.syntax.items import Block
from splat_ls.hcl.syntax.nodes import Template, Traversal, Variable, literal_text
from splat_ls.hcl.value.scope import Scope
from splat_ls.hcl.value.type import Kind, one_of
from splat_ls.hcl.value.value import Value, unknown_value
from splat_ls.terraform.index.declaration import provider_address, version_address
from splat_ls.terraform.index.file_names import is_lock_file, is_module_file
from splat_ls.terraform.index.module_index import UNREADABLE_FILES
from splat_ls.terraform.index.versions import allows_major
from splat_ls.terraform.module.instances import ANY_OBJECT
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.schemas.table import is_behind, is_usual_source, provider_name, resource_schema, table_majors

_LIST_OR_SET: Final = frozenset({Kind.LIST, Kind.SET})


def schema_of(module: Module, resource: Block) -> Value:
    """Returns an instance of a resource or data source as its provider's table describes it, or else `ANY_OBJECT`."""
    module.record(UNREADABLE_FILES)
    if any(is_module_file(path) or is_lock_file(path) for path in module.database.sources.index.unreadable):
        # Use no schema, because the unreadable file may select a different provider source or version.
        return ANY_OBJECT
    provider = resource.attribute("provider")
    key = (schema_of, resource.type, resource.labels[0], provider and provider.text)
    return module.cached(key, partial(_schema, module, resource)) or ANY_OBJECT


def provider_setting(module: Module, address: str) -> Value:
    """Returns the constant at a `provider_address` or a `version_address`."""
    declaration = module.declaration(address)
    constant = declaration.expression("value") if declaration else None
    return evaluate(constant, Scope()) if constant else unknown_value()


def _schema(module: Module, resource: Block) -> Value:
    resource_type = resource.labels[0]
    table = provider_name(resource_type)
    # A resource's `provider` argument decides whose source and version constraints apply.
    # For example, with `provider = google-beta`, the constraints of `google-beta` apply, not those of `google`.
    local_name = _local_name(resource)
    required = provider_setting(module, provider_address(local_name))
    source = _text(required.member("source")) or local_name
    if not is_usual_source(source, table):
        return ANY_OBJECT

    constraints = [
        provider_setting(module, version_address(source.lower().rpartition("/")[2], is_locked=True)),
        provider_setting(module, version_address(local_name, is_locked=False)),
        # The requirement can also be just a version string, as in Terraform 0.12: `aws = "~> 3.0"`.
        required.member("version") or required,
    ]
    constraint = ", ".join(map(_text, constraints))
    majors = table_majors(table)
    allowed = [major for major in majors if allows_major(constraint, major)]
    newest = max(majors, default=0)
    # Use no schema if the module gets a newer major version than the table covers, because any type may have changed.
    # For example, `connection_strings` is a list of blocks in mongodbatlas 1, but an object in mongodbatlas 2.
    requires_newer = not any(allows_major(constraint, major) for major in range(newest + 1))
    # A constraint that merely allows a newer major version only counts if such a version is known to exist
    # (`is_behind`). For example, `>= 1.0` installs version 1 until version 2 is released.
    installs_newer = is_behind(table) and allows_major(constraint, newest + 1)
    if requires_newer or installs_newer:
        return ANY_OBJECT

    major = max(allowed, default=newest)  # `init` installs the newest version that's allowed.
    schema = resource_schema(resource.type, resource_type, major)
    if not allowed:
        # The module requires an old major version that the table doesn't cover. That version may have attributes that
        # the table lacks. So don't mark the schema as complete with `_trusted`.
        # The types in the table's newest version are still used, so `upper(aws_instance.a.tags)` is reported.
        return _loosened(schema)
    if major < newest:
        # Don't distinguish lists from sets, because the table only describes one release of each major version.
        # For example, `supported_enforcement_modes` is a list in google 7.33, but a set in 7.46.
        # The newest major version has the same risk. As a heuristic, its types are trusted anyway.
        schema = _loosened(schema)
    return _trusted(schema)


def _local_name(resource: Block) -> str:
    """Returns the module's name for a resource's provider: `google-beta` with `provider = google-beta.west`."""
    match resource.expression("provider"):
        case Variable(name=name) | Traversal(source=Variable(name=name)):
            return name
        case Template() as quoted if text := literal_text(quoted):
            # Terraform 0.11 puts the reference in quotes: `provider = "aws.west"`.
            return text.partition(".")[0]
    return provider_name(resource.labels[0])


def _text(value: Value | None) -> str:
    return value.data if value and isinstance(value.data, str) else ""


@cache
def _trusted(schema: Value) -> Value:
    """Marks the objects in a schema as complete, so that reading an unlisted attribute is reported."""
    if schema.known_attributes:
        attributes = {name: _trusted(value) for name, value in schema.known_attributes.items()}
        return replace(schema, known_attributes=attributes, has_schema=True)
    return replace(schema, element=_trusted(schema.element)) if schema.element else schema


@cache
def _loosened(schema: Value) -> Value:
    """Changes the type of each list and each set in a schema to "list or set"."""
    if schema.known_attributes:
        attributes = {name: _loosened(value) for name, value in schema.known_attributes.items()}
        return replace(schema, known_attributes=attributes)
    if schema.element is None:
        return schema
    element = _loosened(schema.element)
    kinds = _LIST_OR_SET if schema.is_sequence else schema.type.kinds
    return replace(
        schema, type=one_of(kinds, element.type), element=element, is_probably_set=schema.type.kind is Kind.SET
    )
