"""Finds the first mistake in a tfvars file."""

from __future__ import annotations

from splat_ls.module.data_tree import ReadError
from splat_ls.module.parse_file import parse_tfvars


def tfvars_error(path: str, text: str) -> ReadError | None:
    return parse_tfvars(path, text).error
