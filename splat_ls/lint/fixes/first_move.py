"""Decides whether a block `x` that has just gained or lost its `count` needs a `moved` block, and writes that block.

The move is from `x` to `x[0]`, or back. Both engines make it by themselves for a resource, unless a `moved` block names
that resource. Terraform never does so for a module call, and replaces all resources of the module instead.
OpenTofu only does so for some modules: not for one that has a `moved` block of its own, or that only calls others.
Unless another move contradicts it, the move does no harm if the `count` hasn't changed after all.

Findings, `fix` and the editor's actions all ask `first_move`.
"""

from __future__ import annotations

from collections.abc import Collection
from enum import Enum
from functools import partial

from splat_ls.base.record import Record
from splat_ls.base.span import Span, TextEdit
from splat_ls.hcl.syntax.items import Section
from splat_ls.hcl.syntax.nodes import IndexStep, LegacyIndexStep
from splat_ls.lint.fixes.formatting import keep_formatted
from splat_ls.lint.heuristics.instance_keys import own_repetition
from splat_ls.lint.heuristics.switches import is_0_or_1
from splat_ls.terraform.index.declaration import Declaration, Repetition
from splat_ls.terraform.index.file_names import is_linted
from splat_ls.terraform.index.move import FIRST, Move
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.module.required_version import lacks_moved_blocks, sign_of_old_module
from splat_ls.terraform.semantic.readers import readers
from splat_ls.terraform.semantic.references import BlockReference, block_reference, number_of


class CountChange(Enum):
    """What has happened to the `count` of a block. Each value is the move that keeps the block's object."""

    ADDED = Move(source=(), target=(FIRST,))
    REMOVED = Move(source=(FIRST,), target=(), is_from_instance=True)

    def addresses(self, block: Declaration) -> list[str]:
        """Returns the `from` and the `to` of the move."""
        return [block.address + "".join(steps or ()) for steps in (self.value.source, self.value.target)]


class FirstMove(Enum):
    """Whether a block needs the move of its `CountChange`."""

    UNNEEDED = "the block has no state, the engines move it by themselves, or the move is already there"
    NEEDED = "the block would be replaced without the move"
    STALE = "the move to `x[0]` is still there, although the `count` is gone, so that move has to be reversed"
    IN_DOUBT = "the block may be replaced, but only the author can prevent that"


class MoveEdit(Record):
    """The edits that add or reverse the move of `block`. Their offsets count from the start of `section`."""

    block: Declaration
    path: str
    section: Section
    edits: tuple[TextEdit, ...]

    @property
    def is_reversal(self) -> bool:
        return self.section is not self.block.section

    def add_to(self, edits: dict[str, tuple[TextEdit, ...]], module: Module) -> None:
        """Adds the edits to those of other fixes, which are by path, and count from the start of the file."""
        start = module.files[self.path].start_of[self.section]
        edits[self.path] = tuple(sorted([*edits.get(self.path, ()), *(edit.shifted(start) for edit in self.edits)]))


def count_change(reference: BlockReference) -> CountChange | None:
    """Returns the change that a reference is a sign of: `x.id` with `count`, or `x[0].id` without."""
    if reference.lacks_index:
        return CountChange.ADDED
    is_single = reference.block.repetition in (Repetition.SINGLE, Repetition.ENABLED)
    return CountChange.REMOVED if is_single and reference.is_numeric else None


def first_move(module: Module, block: Declaration, change: CountChange) -> FirstMove:
    """Returns whether `block` needs a move after `change`. This searches for callers, whose moves count too."""
    if block.block.type not in ("resource", "module"):
        return FirstMove.UNNEEDED
    moves = own_moves(module, block)
    if change.value in moves:
        return FirstMove.UNNEEDED
    is_stale = change is CountChange.REMOVED and CountChange.ADDED.value in moves
    moves += [move.after(block.address) for move in module.moves_in_callers]
    is_named = not all(move.is_outside for move in moves)
    # A move of the whole module counts too, because the engines don't move a resource's key in the same plan.
    is_in_moved_module = any(move.target == () for move in module.moves_in_callers)
    if block.block.type == "resource" and not is_named and not is_in_moved_module:
        return FirstMove.UNNEEDED

    if is_stale:
        moves.remove(CountChange.ADDED.value)
    # Another move from `x`, or one that names an instance of `x`, may contradict the new move.
    # For example, a move to `module.x[0]` makes a cycle with a move from `module.x.r` to `module.x[0].r`.
    if any(move.source == () or move.names_instance for move in moves):
        return FirstMove.IN_DOUBT
    if lacks_moved_blocks(module) or sign_of_old_module(module):
        return FirstMove.IN_DOUBT
    # Write no move for a `count` that an override adds, because other clones lack that `count`.
    # There, both engines refuse the move with "Moved object still exists".
    original = module.without_overrides.declaration(block.address)
    if original is None or original.repetition is not block.repetition:
        return FirstMove.IN_DOUBT
    if change is CountChange.ADDED:
        return FirstMove.NEEDED
    # The engines refuse two moves to one instance. An example of the other move is that from `old[0]` to `x`.
    if any(move.target == () and move.is_from_instance for move in moves):
        return FirstMove.IN_DOUBT
    # Another index leaves open which instance stays. Cache the answer, because each reference asks about all others.
    if module.cached((_reads_other_instance, block.address), partial(_reads_other_instance, module, block.address)):
        return FirstMove.IN_DOUBT
    return FirstMove.STALE if is_stale else FirstMove.NEEDED


def own_moves(module: Module, block: Declaration) -> list[Move]:
    """Returns the module's moves that name `block`, each with the steps after the block's address."""
    return [Move.of(move).after(block.address) for move in module.moves_naming(block.address)]


def move_edit(
    module: Module, block: Declaration, change: CountChange, skipped_files: Collection[str]
) -> MoveEdit | None:
    """Returns the edit that `first_move` asks for. None if there's no such edit, or its file gets no edits."""
    move = first_move(module, block, change)
    edit = None
    if move is FirstMove.STALE:
        edit = _reversal(module, block)
    elif move is FirstMove.NEEDED and is_linted(block.path) and not block.is_broken:
        edit = _addition(block, change)
    return edit if edit and edit.path not in skipped_files else None


def reads_first(reference: BlockReference) -> bool:
    """Returns whether a reference's key is surely 0, as `count.index` is in a block with one instance at most."""
    context = reference.context
    if reference.steps_code(end=reference.at + 1) == "[count.index]":
        return is_0_or_1(context.module, own_repetition(context, Repetition.COUNT))
    return number_of(reference.key) == 0


def _reads_other_instance(module: Module, address: str) -> bool:
    references = filter(None, map(block_reference, readers(module, address)))
    return any(isinstance(other.key, IndexStep | LegacyIndexStep) and not reads_first(other) for other in references)


def _addition(block: Declaration, change: CountChange) -> MoveEdit:
    """Adds the move below `block`."""
    text = block.section.text
    source, target = change.addresses(block)
    move = f"\nmoved {{\n  from = {source}\n  to   = {target}\n}}\n"
    if not text.endswith("\n"):
        move = f"\n{move}"
    if "\r\n" in text:
        move = move.replace("\n", "\r\n")
    return MoveEdit(block, block.path, block.section, edits=(TextEdit(Span(len(text), len(text)), move),))


def _reversal(module: Module, block: Declaration) -> MoveEdit | None:
    """Swaps the addresses of the move from `x` to `x[0]`. None if that move is in JSON."""
    moves = module.moves_naming(block.address)
    stale = moves[own_moves(module, block).index(CountChange.ADDED.value)]
    addresses = dict(zip(("from", "to"), CountChange.REMOVED.addresses(block), strict=True))
    for path, tree in module.files.items():
        for section in tree.sections:
            if section.block is stale:
                edits = [
                    TextEdit(placed.span(placed.attribute.value), addresses[placed.attribute.name])
                    for placed in section.attributes()
                    if placed.attribute.name in addresses and placed.attribute.value
                ]
                return MoveEdit(block, path, section, edits=keep_formatted(section.text, tuple(edits)))
    return None
