"""The quick fix that gives the reader of an optional block `x` the same `count`, so that both are off together.

That's what authors do most often. The fix is never automatic, because the reader is then destroyed along with `x`.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from typing import Final

from splat_ls.base.record import Record
from splat_ls.base.span import Span, TextEdit
from splat_ls.hcl.syntax.tree import Tree
from splat_ls.lint.fixes.first_move import CountChange, FirstMove, first_move, move_edit, own_moves
from splat_ls.lint.fixes.fix import MAX_ADVICE
from splat_ls.lint.fixes.formatting import keep_formatted
from splat_ls.lint.fixes.optional_instance import index_edits
from splat_ls.lint.heuristics.switches import is_on, is_switch
from splat_ls.lint.rule import Topic
from splat_ls.runner.finding import Finding
from splat_ls.terraform.index.declaration import Declaration, Repetition
from splat_ls.terraform.index.file_names import is_linted
from splat_ls.terraform.index.move import FIRST
from splat_ls.terraform.module.block_scope import REPEATED_BLOCKS
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.module.required_version import lacks_module_count
from splat_ls.terraform.semantic.context import AttributeContext
from splat_ls.terraform.semantic.references import block_reference

_REST_OF_LINE: Final = re.compile(r"[ \t]*(?:#.*|//.*|\r)?\n")


class SameCount(Record):
    """A `reader` that can take the `count` of the optional block `source`."""

    module: Module
    reader: Declaration
    source: Declaration
    is_count_new: bool
    """Whether the reference to `source` lacks its index, which shows that `source` has just got its `count`."""

    @property
    def title(self) -> str:
        rest = f"the same `count` as `{self.source.address}` (both are destroyed while off)"
        title = f"Give this block {rest}"
        # Make room for a long address, because an editor would cut off the warning.
        return title if len(title) <= MAX_ADVICE else f"Add {rest}"

    @property
    def note(self) -> str:
        """The words of a note that points at `reader`."""
        advice = f"To destroy `{self.reader.address}` while `{self.source.address}` is off, give it the same `count`"
        return f"{advice}{self._advice_on_move}. It's declared"

    @property
    def _advice_on_move(self) -> str:
        kind = self.reader.block.type
        if kind == "module":
            return " and a `moved` block"
        if kind == "resource" and not self.is_count_new:
            # Name the condition instead of testing it, because the older move may be in a caller.
            # `check` only searches for callers once a `count` has come or gone.
            return ", and a `moved` block if an older one names it or its module"
        move = first_move(self.module, self.reader, CountChange.ADDED)
        return "" if move is FirstMove.UNNEEDED else " and a `moved` block"

    def edits(self, skipped_files: Collection[str]) -> tuple[dict[str, tuple[TextEdit, ...]], list[str]]:
        """Returns the edits by file path, and the addresses of the blocks that the author may have to move."""
        section = self.reader.section
        in_section = list(self._count_edits())
        for placed in section.attributes():
            if placed.attribute.value:
                in_section += index_edits(AttributeContext(self.module, placed), self.source)
        start = self.module.files[self.reader.path].start_of[section]
        formatted = keep_formatted(section.text, tuple(sorted(in_section)))
        edits = {self.reader.path: tuple(edit.shifted(start) for edit in formatted)}

        unmoved = []
        # Move a new `source` too, because this fix may repair the last reference that shows its `count` to be new.
        blocks = [self.reader, self.source] if self.is_count_new else [self.reader]
        for block in blocks:
            if move := move_edit(self.module, block, CountChange.ADDED, skipped_files):
                move.add_to(edits, self.module)
            elif first_move(self.module, block, CountChange.ADDED) is not FirstMove.UNNEEDED:
                unmoved.append(block.address)
        return edits, unmoved

    def _count_edits(self) -> Iterator[TextEdit]:
        """Yields the edits that make `count` the first argument of `reader`, with an empty line below."""
        text = self.reader.section.text
        block = self.reader.block
        count = self.source.arguments["count"]
        newline = "\r\n" if "\r\n" in text else "\n"
        lines = re.sub(r"\r?\n", newline, f"  count = {count.text[count.value_start :].lstrip()}\n\n")
        if rest := _REST_OF_LINE.match(text, block.body_start):
            yield TextEdit(Span(rest.end(), rest.end()), lines)
            return
        # Spread a block on one line over several lines, because such a block only takes one argument.
        assert block.body.end
        closing = block.body.end - 1
        yield TextEdit(Span(block.body_start, block.body_start), f"{newline}{lines} ")
        yield TextEdit(Span(len(text[:closing].rstrip(" ")), closing), newline)


def same_count(tree: Tree, module: Module, finding: Finding) -> SameCount | None:
    """Returns the fix for a finding about `x.id` or `x[0].id`. None if the reader can't take the `count` of `x`."""
    if Topic.MISSING_INDEX not in finding.topics and Topic.MISSING_INSTANCE not in finding.topics:
        return None
    located = tree.attribute_at(finding.anchor)
    assert located
    number, placed = located
    attribute = AttributeContext(module, placed)
    reader = attribute.owner
    if reader is None or reader.section not in tree.start_of or not _takes_count(module, reader):
        return None
    context = attribute.expression_at(finding.span.shifted(-tree.starts[number]))
    reference = block_reference(context) if context else None
    if reference is None:
        return None
    source = reference.block
    # Skip a reference that already has a value for "off", as in `var.on ? x.id : null`.
    if reference.context.enclosing_try or is_on(reference.context, source):
        return None
    if not _has_count_to_copy(module, source) or _feeds(module, reader, source):
        return None
    return SameCount(module, reader, source, is_count_new=reference.lacks_index)


def _has_count_to_copy(module: Module, block: Declaration) -> bool:
    """Returns whether a block has a `count` of 0 or 1, also without the override files. JSON can't be copied."""
    if block.repetition is not Repetition.COUNT or not is_linted(block.path) or not is_switch(module, block):
        return False
    original = module.without_overrides.declaration(block.address)
    if original is None or original.arguments.get("count") is not block.arguments["count"]:
        return False
    return is_switch(module.without_overrides, original)


def _takes_count(module: Module, block: Declaration) -> bool:
    """Returns whether a block can get a `count` without failing, or changing other code in silence."""
    if block.block.type not in REPEATED_BLOCKS or block.repetition is not Repetition.SINGLE or block.is_overridden:
        return False
    # A reference to the whole block would become a list without any finding, as in `value = module.net`.
    if not all(AttributeContext(module, placed).takes_addresses for placed in module.mentioning_whole(block.address)):
        return False
    # The target of an `import` would lack its index.
    # A `replace_triggered_by` would fail with "no change found" while the block is off.
    for _, _, placed in module.mentioning_as_written(block.address):
        is_target = placed.blocks[0].type == "import" and placed.attribute.name == "to"
        is_trigger = AttributeContext(module, placed).takes_triggers
        if (is_target or is_trigger) and block.address in placed.attribute.traversals:
            return False
    # The engines refuse a move from an instance that still exists, as `x[0]` would after a move from `x[0]` to `x`.
    if any(move.source and move.source[0] == FIRST for move in own_moves(module, block)):
        return False
    if block.block.type != "module":
        return True
    child = module.child(block.block.labels[0])
    return not lacks_module_count(module) and not (child and _configures_provider(child))


def _configures_provider(module: Module) -> bool:
    """Returns whether a module, or one that it calls, has a `provider` block."""
    modules = [module]
    for current in modules:
        blocks = (section.block for tree in current.sources.index.trees.values() for section in tree.sections)
        if any(block and block.type == "provider" for block in blocks):
            return True
        # Visit each module once, because nine levels of three calls each have 29,524 paths.
        modules += [child for child in dict.fromkeys(current.sources.children.values()) if child not in modules]
    return False


def _feeds(module: Module, reader: Declaration, source: Declaration) -> bool:
    """Returns whether the `count` of `source` depends on `reader`. A copy of that `count` would make a cycle."""
    addresses = list(source.arguments["count"].traversals)
    for address in addresses:
        for declaration in module.written(address):
            is_local = declaration.block.type == "locals"
            used = declaration.arguments["value"].traversals if is_local else declaration.block.used_addresses
            addresses += [other for other in used if other not in addresses]
    return reader.address in addresses
