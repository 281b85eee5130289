"""Finds the code that a finding's note points at."""

from __future__ import annotations

import os
from pathlib import PurePath
from typing import TypeAlias

from splat_ls.base.record import Record, replace
from splat_ls.base.span import Span
from splat_ls.hcl.syntax.items import PlacedAttribute
from splat_ls.hcl.syntax.nodes import Node, walk
from splat_ls.hcl.value.value import Provenance
from splat_ls.terraform.index.declaration import Declaration, declarations, tfvars_address
from splat_ls.terraform.index.file_names import is_linted, short_name
from splat_ls.terraform.module.module import Module


class FailingCode(Record):
    """Identifies an expression in a child module.

    It stores no file offset, which could become outdated. Editing a comment in the child moves the expression, but
    splat-ls doesn't check the caller again after such an edit.
    """

    calls: tuple[str, ...]
    """The names of the module calls that lead to the child module, outermost first."""
    header: tuple[str, ...]
    """The type and labels of the enclosing top-level block."""
    nesting: tuple[int, ...]
    """The positions of the nested blocks around the attribute. It's `(1,)` in a resource's second nested block."""
    attribute: str
    span: Span
    """The span of the expression, relative to the attribute."""

    @classmethod
    def of(cls, calls: tuple[str, ...], placed: PlacedAttribute, node: Node) -> FailingCode:
        block = placed.blocks[0]
        header = (block.type, *block.labels)
        return cls(calls, header, placed.nesting, placed.attribute.name, Span(node.start, node.end))


class TfvarsValue(Record, order=True):
    """The line of a tfvars file that sets a variable."""

    file: str
    """The path relative to the module's folder. For a file outside of that folder, just the file name."""
    variable: str

    @classmethod
    def of(cls, path: str, variable: Declaration) -> TfvarsValue:
        file = PurePath(path)
        folder = os.path.dirname(variable.path)
        name = file.relative_to(folder).as_posix() if file.is_relative_to(folder) else short_name(path)
        return cls(name, variable.address)


class FilePlace(Record):
    """A span of a file. Unlike the other kinds of `Origin`, it's only valid until that file is edited."""

    introduction: str
    """The opening words of the note that points at this span."""
    path: str
    span: Span


Origin: TypeAlias = str | Provenance | FailingCode | TfvarsValue | FilePlace
"""The code that a note points at. A string is the address of a declaration."""


def locate(module: Module, origin: Origin) -> tuple[str, Span] | None:
    """Returns `(path, span)` for an origin, or None if it can't be found.

    An address leads to a block's header or a local's name. `module.net.ids` leads to the output in the child module.
    """
    if isinstance(origin, FilePlace):
        return origin.path, origin.span
    if isinstance(origin, FailingCode):
        return _locate_failing_code(module, origin)
    if isinstance(origin, TfvarsValue):
        return _locate_tfvars_value(module, origin)
    if isinstance(origin, Provenance):
        return _locate_splat(module, origin)
    match origin.split("."):
        case "module", call, output, *_:
            child = module.child(call)
            in_child = child and _locate_declaration(child, f"output.{output}")
            return in_child or _locate_declaration(module, f"module.{call}")
    return _locate_declaration(module, origin)


def locate_node(module: Module, placed: PlacedAttribute, node: Node) -> tuple[str, Span] | None:
    """Returns `(path, span)` for a node. None if the node's attribute was merged in from an override file."""
    for path, tree in module.files.items():
        for section in tree.sections:
            if section.block is not placed.blocks[0]:
                continue
            # Look up the attribute's real offset, because `Declaration.placed` sets `placed.start` to 0.
            for written in section.attributes():
                if written.attribute is placed.attribute:
                    return path, written.span(node).shifted(tree.start_of[section])
    return None


def defining_attribute(module: Module, provenance: Provenance) -> tuple[Module, Declaration, PlacedAttribute] | None:
    """Returns `(module, declaration, attribute)` for the local or output that contains the node of `provenance`.

    Returns None if the attribute can't be found, or is in a JSON or override file.
    """
    owner = module
    for call in provenance.calls:
        child = owner.child(call)
        if child is None:
            return None
        owner = child

    declaration = owner.declaration(provenance.address)
    if declaration is None or not is_linted(declaration.path):
        return None
    written = declaration.arguments.get("value")
    value = written.recovered if written else None
    if value is None or not any(node is provenance.node for node in walk(value)):
        # The node belongs to a declaration with the same address in another module.
        # For example, the caller passes its `local.ids` to a child module that has a `local.ids` of its own.
        return None
    for start, attribute in declaration.block.attributes:
        if attribute is written:
            return owner, declaration, PlacedAttribute(attribute, start, blocks=(declaration.block,))
    return None


def _locate_failing_code(module: Module, code: FailingCode) -> tuple[str, Span] | None:
    if code.calls:
        child = module.child(code.calls[0])
        return _locate_failing_code(child, replace(code, calls=code.calls[1:])) if child else None
    for path, tree in module.files.items():
        for section, start in tree.start_of.items():
            if section.block is None or (section.block.type, *section.block.labels) != code.header:
                continue
            for placed in section.attributes():
                if placed.attribute.name == code.attribute and placed.nesting == code.nesting:
                    return path, code.span.shifted(start + placed.start)
    return None


def _locate_tfvars_value(module: Module, value: TfvarsValue) -> tuple[str, Span] | None:
    variable = module.declaration(value.variable)
    for path, tree in module.sources.tfvars.items():
        if variable is None or TfvarsValue.of(path, variable) != value:
            continue
        for section in tree.sections:
            for given in declarations(path, section):
                if given.address == tfvars_address(value.variable):
                    return path, given.span
    return None


def _locate_splat(module: Module, provenance: Provenance) -> tuple[str, Span] | None:
    found = defining_attribute(module, provenance)
    if found is None:
        return None
    owner, declaration, placed = found
    tree = owner.sources.index.trees[declaration.path]
    return declaration.path, placed.span(provenance.node).shifted(tree.start_of[declaration.section])


def _locate_declaration(module: Module, address: str) -> tuple[str, Span] | None:
    index = module.sources.index
    declaration = index.declaration(address)
    if declaration is None:
        return None
    return declaration.path, index.span(declaration)
