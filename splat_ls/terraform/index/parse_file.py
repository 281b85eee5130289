"""Reads any file of a module as a tree."""

from __future__ import annotations

from functools import partial

from splat_ls.hcl.syntax.tree import Tree
from splat_ls.terraform.index.data_tree import DataTree
from splat_ls.terraform.index.file_names import is_tfvars
from splat_ls.terraform.index.json_tree import json_blocks, json_values
from splat_ls.terraform.index.tfvars import hcl_values


def parse_file(path: str, text: str) -> Tree:
    """Parses a file in the syntax that its name implies."""
    if is_tfvars(path):
        return parse_tfvars(path, text)
    if path.endswith(".json"):
        return DataTree(text, partial(json_blocks, text.removeprefix("\ufeff")))
    return Tree.of(text)


def parse_tfvars(path: str, text: str) -> DataTree:
    """Parses a tfvars file into a tree with one synthetic `tfvars` block, which has an attribute for each value."""
    # Replace a byte order mark with a space, so that offsets stay the same.
    code = f" {text[1:]}" if text.startswith("\ufeff") else text
    # A file without a known extension, such as a pipe, is JSON if it starts with `{`. OpenTofu uses the same rule.
    is_json = path.endswith(".json") or (not path.endswith(".tfvars") and code.lstrip().startswith("{"))
    return DataTree(text, partial(json_values if is_json else hcl_values, code), is_tfvars=True)
