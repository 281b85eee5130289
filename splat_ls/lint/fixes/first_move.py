"""Decides whether a block that has just got its `count` needs a `moved` block from `x` to `x[0]`, and writes it.

Both engines move a resource to `[0]` by themselves, unless a `moved` block names that resource.
Terraform never does so for a module call, and replaces all resources of the module instead.
Unless another move contradicts it, the move does no harm if the block already had its `count`.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from enum import Enum

from splat_ls.base.span import Span, TextEdit
from splat_ls.hcl.syntax.items import Block
from splat_ls.hcl.syntax.nodes import AttributeStep, Step, step_name
from splat_ls.terraform.index.declaration import Declaration
from splat_ls.terraform.index.file_names import is_linted
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.module.required_version import lacks_moved_blocks
from splat_ls.terraform.semantic.references import exact_address, number_of, split_address


class FirstMove(Enum):
    """Whether a block needs a move from `x` to `x[0]`."""

    UNNEEDED = "the block has no state, the engines move it by themselves, or the move is already there"
    NEEDED = "the block would be replaced without the move"
    IN_DOUBT = "the block may be replaced, but only the author can prevent that"


def first_move(
    module: Module,
    block: Declaration,
    skipped_files: Collection[str] = (),
    in_callers: Callable[[], Iterable[Block]] = tuple,
) -> FirstMove:
    """Returns whether `block` needs the move, assuming that its `count` is new. `skipped_files` get no edits.

    `in_callers` gives the `moved` blocks of the calling modules, which count like the module's own.
    A rule must leave `in_callers` out, because no edit of a caller renews that rule's findings.
    """
    if block.block.type not in ("resource", "module"):
        return FirstMove.UNNEEDED
    for move in module.moves_naming(block.address):
        target, steps = split_address(move.expression("to"))
        is_to_first = target == block.address and [number_of(step) for step in steps] == [0]
        if is_to_first and exact_address(move.expression("from")) == block.address:
            return FirstMove.UNNEEDED
    outer_moves = list(in_callers())
    sources = [*moved_steps(module, block, "from"), *_steps_in_callers(outer_moves, block, "from")]
    targets = [*moved_steps(module, block, "to"), *_steps_in_callers(outer_moves, block, "to")]
    # A move of the whole module counts too, because the engines don't move a resource to `[0]` in the same plan.
    is_in_moved_module = any(_ends_at_module(move) for move in outer_moves)
    if block.block.type == "resource" and not sources and not targets and not is_in_moved_module:
        return FirstMove.UNNEEDED
    # Another move from `x`, or one that names an instance of `x`, may contradict the new move.
    # For example, the new move makes a cycle with a move from `module.x.r` to `module.x[0].r`.
    is_moved_away = any(not steps for steps in sources)
    names_instance = any(steps and not isinstance(steps[0], AttributeStep) for steps in (*sources, *targets))
    if is_moved_away or names_instance:
        return FirstMove.IN_DOUBT
    is_editable = is_linted(block.path) and not block.is_broken and block.path not in skipped_files
    if not is_editable or lacks_moved_blocks(module):
        return FirstMove.IN_DOUBT
    # Write no move for a `count` that an override adds, because other clones lack that `count`.
    # There, both engines refuse the move with "Moved object still exists".
    original = module.without_overrides.declaration(block.address)
    if original is None or original.repetition is not block.repetition:
        return FirstMove.IN_DOUBT
    return FirstMove.NEEDED


def moved_steps(module: Module, block: Declaration, argument: str) -> Iterator[Sequence[Step]]:
    """Yields the steps after the address of `block` in each `from`, or in each `to`, that starts with that address."""
    for move in module.moves_naming(block.address):
        address, steps = split_address(move.expression(argument))
        if address == block.address:
            yield steps


def _steps_in_callers(moves: Iterable[Block], block: Declaration, argument: str) -> Iterator[Sequence[Step]]:
    """Like `moved_steps`, but for an address such as `module.net.aws_vpc.main` in a caller."""
    names = block.address.split(".")
    for move in moves:
        _, steps = split_address(move.expression(argument))
        for at in range(len(steps)):
            if [step_name(step) for step in steps[at : at + len(names)]] == names:
                yield steps[at + len(names) :]


def _ends_at_module(move: Block) -> bool:
    """Returns whether the `to` of a caller's move is like `module.net` or `module.net[0].module.subnets`."""
    address, steps = split_address(move.expression("to"))
    if address is None or not address.startswith("module."):
        return False
    # The names alternate between a type and a label, as in `module.subnets.aws_subnet.a`.
    names = [step.name for step in steps if isinstance(step, AttributeStep)]
    return all(type_ == "module" for type_ in names[::2])


def move_edit(module: Module, block: Declaration) -> TextEdit:
    """Returns the edit that adds the move below `block`. Its offsets count from the start of the block's file."""
    text = block.section.text
    move = f"\nmoved {{\n  from = {block.address}\n  to   = {block.address}[0]\n}}\n"
    if not text.endswith("\n"):
        move = f"\n{move}"
    if "\r\n" in text:
        move = move.replace("\n", "\r\n")
    end = module.files[block.path].start_of[block.section] + len(text)
    return TextEdit(Span(end, end), move)
