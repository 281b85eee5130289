"""The trees of files that are only read for their declarations: JSON, tfvars, and files that can't be opened.

An unreadable file has an error instead of sections. Everything that the file could affect becomes unknown:

    Unreadable file    Unknown as a result
    configuration      the file's declarations
                       all provider schemas, because the file may have `required_providers`
                       the whole module, as seen by its callers
    override           every declaration of the module
    tfvars             the value of each variable that no later file sets
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import cached_property

from splat_ls.base.document import Document
from splat_ls.base.record import Record
from splat_ls.hcl.syntax.items import Block, Section
from splat_ls.hcl.syntax.literals import surely_parses
from splat_ls.hcl.syntax.tree import Tree
from splat_ls.terraform.index.declaration import ARGUMENTS


class ReadError(Record):
    """Why a file or a part of it can't be read. `reason` never quotes the file, which may hold secrets."""

    reason: str
    line: int | None = None
    """The line number, starting at 1."""


class DataTree(Tree):
    """A tree whose blocks come from the `read` callback. It doesn't support incremental edits.

    `text` is kept to detect changes.
    In a tfvars file, each attribute has its real offset in `text`.
    In a `.tf.json` file, all offsets are 0, because the attributes are rebuilt from the decoded JSON.
    """

    def __init__(self, text: str, read: Callable[[], Sequence[Block] | ReadError], *, is_tfvars: bool = False) -> None:
        super().__init__(Document(text))
        self.is_tfvars = is_tfvars
        self._read = read

    @cached_property
    def _content(self) -> Sequence[Block] | ReadError:
        return self._read()

    @property
    def error(self) -> ReadError | None:
        return self._content if isinstance(self._content, ReadError) else None

    @cached_property
    def sections(self) -> tuple[Section, ...]:
        if isinstance(self._content, ReadError):
            return ()
        return tuple(Section("", block, lookahead=0) for block in self._content)


def holds_values(tree: Tree) -> bool:
    """Returns whether a file is read as tfvars, whatever its name."""
    return isinstance(tree, DataTree) and tree.is_tfvars


def is_unreadable(tree: Tree) -> bool:
    """Returns whether a file is unreadable as a whole, such as invalid JSON."""
    return isinstance(tree, DataTree) and tree.error is not None


def may_declare_more(tree: Tree) -> bool:
    """Returns whether a file may have blocks that its tree lacks. An unclosed block can swallow the next ones."""
    return is_unreadable(tree) or any(section.may_hide_blocks for section in tree.broken_sections)


def read_error(tree: Tree) -> ReadError | None:
    """Returns the first structural error in a file, if any. In tfvars, an invalid value is also such an error."""
    if isinstance(tree, DataTree):
        return tree.error
    if not tree.broken_sections:
        return None
    section = tree.broken_sections[0]
    if section.stray:
        offset, reason = section.stray[0], "Expected a block"
    elif section.block and section.block.body.stray:
        offset, reason = section.block.body.stray[0], "Expected `name = value` or a block"
    else:
        offset, reason = section.block.start if section.block else 0, "This block isn't closed"
    return ReadError(reason, line=tree.document.line_at(tree.start_of[section] + offset) + 1)


def declaration_error(tree: Tree) -> ReadError | None:
    """Returns an error for the first value that doesn't parse and that other files may need, such as a local."""
    for section, section_start in tree.start_of.items():
        block = section.block
        if block is None or section.is_broken:
            continue  # `read_error` reports a broken section.
        for start, attribute in block.attributes:
            is_needed = block.type == "locals" or attribute.name in ARGUMENTS.get(block.type, ())
            if is_needed and not surely_parses(attribute.text, attribute.value_start) and attribute.value is None:
                return ReadError("Can't parse this value", line=tree.document.line_at(section_start + start) + 1)
    return None
