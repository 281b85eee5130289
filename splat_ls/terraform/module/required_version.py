"""Recognizes modules for old releases: Terraform 0.11 has neither `[*]` nor `for`, and 0.14 has no `one`."""

from __future__ import annotations

from typing import Final

from splat_ls.hcl.syntax.nodes import literal_text
from splat_ls.terraform.index.declaration import REQUIRED_VERSION, Declaration
from splat_ls.terraform.index.file_names import is_override
from splat_ls.terraform.index.versions import lower_bounds, only_allows_below
from splat_ls.terraform.module.module import Module

OLD_MODULE: Final = "This module isn't fixed, because its `required_version` only allows Terraform 0.11 or older"
_FIRST_VERSION: Final = (0, 1, 0)
_FIRST_MODERN_VERSION: Final = (0, 12, 0)
_FIRST_VERSION_WITH_ONE: Final = (0, 15, 0)


def old_version_requirement(module: Module) -> Declaration | None:
    """Returns a `required_version` that only allows Terraform 0.11 or older, or None if the module has none."""
    return _requirement_below(module, _FIRST_MODERN_VERSION)


def lacks_one_function(module: Module) -> bool:
    """Returns whether a module's `required_version` only allows releases without the function `one`."""
    return _requirement_below(module, _FIRST_VERSION_WITH_ONE) is not None


def _requirement_below(module: Module, limit: tuple[int, ...]) -> Declaration | None:
    """Returns a `required_version` that rules out the version `limit` and every later version.

    The engine must meet the constraints of every `terraform` block, so one such constraint is enough.
    But an override file replaces all earlier constraints. Source: Terraform's manual, "Override Files".
    """
    requirements = module.written(REQUIRED_VERSION)
    if requirements and is_override(requirements[-1].path):
        requirements = requirements[-1:]
    return next((requirement for requirement in requirements if _is_old(requirement, limit)), None)


def _is_old(requirement: Declaration, limit: tuple[int, ...]) -> bool:
    value = requirement.expression("value")
    constraints = literal_text(value) if value else None
    if constraints is None or not only_allows_below(constraints, limit):
        return False
    # Constraints that no release meets aren't old, because their purpose is to keep Terraform out.
    # For example, a module for OpenTofu has `< 0.0.0` in versions.tf, and its real constraint in versions.tofu.
    lowest = max([_FIRST_VERSION, *lower_bounds(constraints)])
    return not only_allows_below(constraints, lowest)
