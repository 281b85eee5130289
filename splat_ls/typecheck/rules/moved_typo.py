from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from functools import partial
from typing import Final, TypeAlias

from splat_ls.base.markup import code_span
from splat_ls.base.record import Record
from splat_ls.hcl.syntax.items import Block, PlacedAttribute, attributes_in
from splat_ls.hcl.syntax.nodes import (
    AttributeStep,
    Expression,
    IndexStep,
    LegacyIndexStep,
    Number,
    Step,
    Template,
    Traversal,
    literal_text,
    step_name,
)
from splat_ls.hcl.value.display import string_code
from splat_ls.lint.fixes.first_move import CountChange, move_edit
from splat_ls.lint.fixes.fix import Fix
from splat_ls.lint.fixes.rename import NameMenu, rename
from splat_ls.lint.heuristics.possible_keys import possible_keys
from splat_ls.lint.heuristics.switches import is_0_or_1
from splat_ls.lint.heuristics.typos import surely_meant
from splat_ls.lint.messages.redaction import may_quote_key
from splat_ls.lint.rule import NameRule, NameViolation
from splat_ls.lint.settings import Severity
from splat_ls.terraform.index.declaration import Declaration, Repetition
from splat_ls.terraform.index.move import Move
from splat_ls.terraform.module.inputs import variables_read
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.module.values import instances_of
from splat_ls.terraform.semantic.references import blocks_of_type, number_of, split_address

_Parts: TypeAlias = tuple[object, ...]
"""An address in a form that ignores its spelling: the block, the instance's key, and any further steps."""

_NO_KEY: Final = ()
"""Stands for a missing key in `_Parts`. To the engines, `x` is another instance than `x[0]`."""


class MovedTypo(NameRule):
    """Misspelled or impossible target of a `moved` block.

    Terraform and OpenTofu accept a target that doesn't exist. They move the object there, and then plan to destroy it:

        resource "aws_subnet" "a" {
          for_each = toset(["west", "east"])
        }

        moved {
          from = aws_subnet.a[0]
          to   = aws_subnet.a["wset"]  # "west"
        }

    If `from` still exists, the plan fails instead.

    The rule also reports a target whose key or index doesn't fit the block, such as `[0]` after `count` was removed.
    If neither address has a key, the rule can't tell whether `to` needs one.

    Editing such a move after it was applied can destroy the object. Add a second `moved` block from the old target to
    the right one.

    A move from `x` to `x[0]` is different. Once `x` has lost its `count`, the plan fails until you reverse that move.

    In `module.net.aws_vpc.this`, only `module.net` is checked. The rule only reports obvious mistakes, because old
    `moved` blocks often stay after their target is gone. So you still have to read the plan.

    `fix` changes nothing, even with `--unsafe`. Editors offer to reverse a move to `[0]`. They also offer to correct
    a typo, unless the keys come from defaults or tfvars.
    """

    code = "moved-typo"
    severity = Severity.WARNING
    summary = "Misspelled or impossible target of a `moved` block"
    manual_page = "block/moved"
    examples = """
resource "aws_subnet" "main" { for_each = toset(["west", "east"]) }
moved {
  from = aws_subnet.main[0]
  to   = aws_subnet.main["wset"]  # moved-typo: "west"
}
moved {
  from = aws_subnet.main[1]
  to   = aws_subnet.main["north"]
}
moved {
  from = aws_subnet.spare
  to   = aws_subnet.main[2]       # moved-typo
}
moved {
  from = aws_subnet.all
  to   = aws_subnet.main
}
resource "aws_vpc" "main" {}
moved {
  from = aws_vpc.main
  to   = aws_vpc.main[0]          # moved-typo
}
"""

    def blocks_to_check(self, blocks: Sequence[Block], module: Module) -> Iterable[Block]:  # noqa: ARG002
        return (block for block in blocks if block.type == "moved")

    def check_names(self, block: Block, module: Module) -> Iterator[NameViolation]:
        for placed in attributes_in(block):
            target = placed.attribute.value if block.type == "moved" and placed.attribute.name == "to" else None
            address, steps = split_address(target)
            # Skip a data source, because a plan never destroys one.
            if target is None or address is None or address.startswith("data."):
                continue
            declared = module.declaration(address)
            if address not in module.addresses:
                yield from _check_name(placed, address, module)
            elif declared and _is_stale(block, declared):
                yield _stale_move(placed, target, declared, module)
            elif declared and (mistake := _impossible_move(declared, steps, move=block)):
                if not _is_moved_on(placed, module):
                    message = _describe(mistake, declared, block, module)
                    yield NameViolation(placed.span(target), message, placed.start, origin=address)
            elif declared and steps and isinstance(steps[0], IndexStep):
                yield from _check_key(placed, declared, steps[0].key, module)


def _check_name(target: PlacedAttribute, address: str, module: Module) -> Iterator[NameViolation]:
    """Reports `to = aws_vpc.mian` if `aws_vpc.main` is declared."""
    # A misspelled type isn't reported, because the plan then fails, and so destroys nothing.
    meant = surely_meant(address, blocks_of_type(module, address.partition(".")[0]))
    if meant and not _may_be_history(target, module, meant=(meant,)):
        reference = target.attribute.used_names.references[0]
        span = reference.span(3 if reference.root.name == "resource" else 2).shifted(target.start)
        message = f"`{address}` isn't declared, so a plan would destroy the moved object"
        menu = NameMenu(rename(address, span, meant))
        yield NameViolation(span, message, target.start, menu, origin=meant, is_unfinished=meant.startswith(address))


def _is_stale(move: Block, block: Declaration) -> bool:
    """Returns whether `move` goes from `x` to `x[0]`, although the block `x` has no `count`."""
    is_single = block.repetition in (Repetition.SINGLE, Repetition.ENABLED)
    return is_single and Move.of(move).after(block.address) == CountChange.ADDED.value


def _stale_move(placed: PlacedAttribute, target: Expression, block: Declaration, module: Module) -> NameViolation:
    message = f"`{block.address}` is a single {block.noun}, so a plan refuses a move to `[0]`"
    menu = NameMenu()
    if reversal := move_edit(module, block, CountChange.REMOVED, skipped_files=()):
        message += ". If you've removed its `count`, reverse the move"
        fix = Fix(placed.text_of(target), block.address, reversal.edits, own_title="Reverse the move")
        menu = NameMenu(guesses=(fix,))
    return NameViolation(placed.span(target), message, placed.start, menu, origin=block.address)


def _impossible_move(block: Declaration, steps: Sequence[Step], move: Block) -> str | None:
    """Returns a phrase such as "a move to an index" if no instance of `block` can be the target of `move`.

    `steps` follow the block's name in `to`.
    """
    has_for_each = block.repetition is Repetition.FOR_EACH
    has_count = block.repetition is Repetition.COUNT
    is_single = block.repetition in (Repetition.SINGLE, Repetition.ENABLED)
    match steps:
        case () if not _ends_in_key(move.expression("from")):
            return None  # Without a key on either side, the whole block moves, and each instance keeps its key.
        case () | (AttributeStep(), *_) if has_for_each:
            return "a move without a key"
        case () | (AttributeStep(), *_) if has_count:
            return "a move without an index"
        case (IndexStep(key=Template()), *_) if has_count:
            return "a move to a key"
        case (IndexStep(key=Number()) | LegacyIndexStep(), *rest) if has_for_each:
            # A move from `x` to `x[0]` is no mistake, because that move dates from when `x` got `count`.
            # A caller that knows the keys may move the object on.
            return None if _only_adds_key(move, block, rest) else "a move to an index"
        case (IndexStep() | LegacyIndexStep() as step, *rest) if is_single:
            # A move from `x` to `x["a"]` destroys nothing here, because the engines refuse it while `x` exists.
            noun = "a key" if step_name(step) else "an index"
            return None if _only_adds_key(move, block, rest) else f"a move to {noun}"
    return None


def _describe(mistake: str, block: Declaration, move: Block, module: Module) -> str:
    """Returns the message for an `_impossible_move`."""
    name = f"`{block.address}`"
    argument = f"`{block.repetition.value}`"
    if _may_still_exist(move, block, module):
        # Nothing is destroyed, and no second block helps, because the engines refuse a move from a live instance.
        # Most authors of a move from `x[0]` to `x["a"]` are halfway, and have yet to replace `count`.
        return f"{name} still uses {argument}. Finish changing it, or reverse the move if you've changed it back"
    is_repeated = block.repetition in (Repetition.COUNT, Repetition.FOR_EACH)
    fact = f"uses {argument}" if is_repeated else f"is a single {block.noun}"
    # Advise a second block, because the state may already have the object at the impossible target.
    # For example, changing an applied `to = x[0]` to `x["a"]` would still destroy `x[0]`.
    return f"{name} {fact}, so {mistake} destroys the object. If already applied, add a second `moved` block"


def _may_still_exist(move: Block, block: Declaration, module: Module) -> bool:
    """Returns whether `move` only changes the key of an instance that `block` may still have, for some caller."""
    address, *steps = _parts(move.expression("from"))
    _, _, *inside_target = _parts(move.expression("to"))
    if address != block.address or steps[1:] != inside_target:
        return False
    match block.repetition, steps[0]:
        case Repetition.COUNT, int(index):
            count = instances_of(module, block).length
            if count is None:
                return index == 0 or not is_0_or_1(module, block.expression("count"))
            return index < count
        case Repetition.FOR_EACH, str(key):
            possible = possible_keys(module, block.address).names
            return instances_of(module, block).length != 0 and (possible is None or key in possible)
    return False


def _only_adds_key(move: Block, block: Declaration, rest: Sequence[Step]) -> bool:
    """Returns whether the `from` of `move` is its `to` without the key of `block`. `rest` follows that key."""
    return _parts(move.expression("from")) == (block.address, _NO_KEY, *map(_part, rest))


def _ends_in_key(node: Expression | None) -> bool:
    return isinstance(node, Traversal) and isinstance(node.steps[-1], IndexStep | LegacyIndexStep)


def _check_key(target: PlacedAttribute, block: Declaration, key: Expression, module: Module) -> Iterator[NameViolation]:
    """Reports `to = aws_subnet.a["wset"]` if the block can't have that key, but can have `"west"`."""
    written = literal_text(key)
    for_each = block.placed("for_each")
    if written is None or for_each is None:
        return
    possible = possible_keys(module, block.address).names or frozenset()
    if written in possible:
        return
    for_any_caller = surely_meant(written, possible)
    meant = for_any_caller or _meant_in_plans(written, block, module)
    if meant is None or _may_be_history(target, module, meant=(block.address, meant)):
        return
    message = f"`{block.address}` has no key `{target.text_of(key)}`, so a plan would destroy the moved object"
    span = target.span(key)
    if for_any_caller:
        menu = NameMenu(rename(target.text_of(key), span, string_code(meant)))
        yield NameViolation(span, message, target.start, menu, origin=block.address)
        return

    # The keys in a called module's own plans prove nothing, because a caller may pass others.
    # For example, the default may only have "mysql", while the caller also passes "mssql".
    if module.sources.is_called():
        return
    # Say where the keys come from, and offer no correction, because `-var` or an unseen caller may supply `written`.
    # The correction would then destroy the object.
    reads_tfvars = any(map(module.is_in_tfvars, variables_read(module, for_each)))
    source = "the values in tfvars" if reads_tfvars else "the defaults"
    message = f"With {source}, {message}"
    # Don't name a key that only a tfvars file has, because such a file can hold secrets.
    if may_quote_key(module, block, meant):
        message += f". The nearest key is {code_span(string_code(meant))}"
    yield NameViolation(span, message, target.start, origin=block.address)


def _meant_in_plans(written: str, block: Declaration, module: Module) -> str | None:
    """Returns the key that `written` is a typo for, if no environment has `written`, but some has that key."""
    keys: set[str] = set()
    for plan in module.all_plans:
        names = instances_of(plan, block).names
        if names is None or written in names:
            return None
        keys.update(names)
    return surely_meant(written, keys)


class _Moves(Record):
    """The addresses in a module's `moved` and `removed` blocks."""

    sources: frozenset[_Parts]
    source_prefixes: frozenset[_Parts]
    targets: frozenset[_Parts]


def _is_moved_on(target: PlacedAttribute, module: Module) -> bool:
    """Returns whether another block may move or remove the object at `target`."""
    moves = _moves(module)
    written = _parts(target.attribute.value)
    # The other block can name a part of the target, or a module around the target.
    # For example, `from = module.net` also moves `module.net.aws_vpc.this`.
    return moves is None or written in moves.source_prefixes or not moves.sources.isdisjoint(_prefixes(written))


def _may_be_history(target: PlacedAttribute, module: Module, meant: _Parts) -> bool:
    """Returns whether the rest of the module suggests that `target` was right when it was written.

    `meant` is the corrected start of the target's `_parts`: an address, and perhaps a key.
    """
    moves = _moves(module)
    written = _parts(target.attribute.value)
    if moves is None or written[: len(meant)] in moves.source_prefixes:
        return True  # The target once existed, because a block moves it on or removes it.
    # The engines refuse two moves to one target, and a move to the block's own `from`.
    # For example, a deleted `stats` is no typo for `status` if another block moves an object to `status`.
    corrected = meant + written[len(meant) :]
    return corrected in moves.targets or corrected == _parts(target.blocks[0].expression("from"))


def _moves(module: Module) -> _Moves | None:
    """Returns the module's moves. None if broken code may hide an address or a declaration."""
    # Cache the result, or each of 500 `moved` blocks would read all the others after every edit.
    return module.cached(_Moves, partial(_read_moves, module))


def _read_moves(module: Module) -> _Moves | None:
    index = module.sources.index
    blocks = [section.block for tree in index.trees.values() for section in tree.sections if section.block]
    sources = frozenset(_parts(block.expression("from")) for block in blocks if block.type in ("moved", "removed"))
    targets = frozenset(_parts(block.expression("to")) for block in blocks if block.type == "moved")
    if _parts(None) in sources | targets or index.may_declare_more:
        return None
    return _Moves(sources, frozenset(prefix for source in sources for prefix in _prefixes(source)), targets)


def _parts(node: Expression | None) -> _Parts:
    """Returns `("aws_subnet.a", "west")` for `aws_subnet.a["west"]`, and `("aws_vpc.a", _NO_KEY)` for `aws_vpc.a`."""
    address, steps = split_address(node)
    if not steps or isinstance(steps[0], AttributeStep):
        return address, _NO_KEY, *map(_part, steps)
    return address, *map(_part, steps)


def _part(step: Step) -> str | int | None:
    return step_name(step) or number_of(step)


def _prefixes(parts: _Parts) -> list[_Parts]:
    return [parts[:length] for length in range(1, len(parts) + 1)]
