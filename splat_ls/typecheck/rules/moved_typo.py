from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from splat_ls.hcl.syntax.items import Block, PlacedAttribute, attributes_in
from splat_ls.hcl.syntax.nodes import Expression, IndexStep, literal_text, step_name
from splat_ls.hcl.value.display import string_code
from splat_ls.lint.fixes.rename import NameMenu, rename
from splat_ls.lint.heuristics.typos import surely_meant
from splat_ls.lint.messages.redaction import may_quote_key
from splat_ls.lint.rule import NameRule, NameViolation
from splat_ls.lint.settings import Severity
from splat_ls.terraform.index.sources import CALL
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.module.values import instances_of
from splat_ls.terraform.semantic.references import blocks_of_type, number_of, split_address


class MovedTypo(NameRule):
    """Misspelled target of a `moved` block.

    Terraform and OpenTofu accept a target that doesn't exist. They move the object there, and then plan to destroy it:

        resource "aws_subnet" "a" {
          for_each = toset(["west", "east"])
        }

        moved {
          from = aws_subnet.a[0]
          to   = aws_subnet.a["wset"]  # "west"
        }

    The rule checks the target's name and key, but doesn't look inside a called module. It only reports obvious typos,
    because old `moved` blocks often stay after their target is gone. So you still have to read the plan.

    `fix` changes nothing, even with `--unsafe`. Editors offer the correction as a quick fix.
    """

    code = "moved-typo"
    severity = Severity.WARNING
    summary = "Misspelled target of a `moved` block"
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
"""

    def blocks_to_check(self, blocks: Sequence[Block], module: Module) -> Iterable[Block]:  # noqa: ARG002
        return (block for block in blocks if block.type == "moved")

    def check_names(self, block: Block, module: Module) -> Iterator[NameViolation]:
        for placed in attributes_in(block):
            is_target = block.type == "moved" and placed.attribute.name == "to"
            address, steps = split_address(placed.attribute.value if is_target else None)
            # Skip a data source, because a plan never destroys one.
            if address is None or address.startswith("data."):
                continue
            if address not in module.addresses:
                yield from _check_name(placed, address, module)
            elif steps and isinstance(steps[0], IndexStep):
                yield from _check_key(placed, address, steps[0].key, module)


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


def _check_key(target: PlacedAttribute, address: str, key: Expression, module: Module) -> Iterator[NameViolation]:
    """Reports `to = aws_subnet.a["wset"]` if no environment has that key, but some environment has `"west"`."""
    block = module.declaration(address)
    written = literal_text(key)
    if block is None or written is None:
        return
    keys: set[str] = set()
    for plan in module.all_plans:
        names = instances_of(plan, block).names
        if names is None or written in names:
            return
        keys.update(names)
    meant = surely_meant(written, keys)
    if meant is None or _may_be_history(target, module, meant=(address, meant)):
        return
    # Keys that depend on a variable are unknown in a called module, because a caller may pass others.
    # For example, the default may only have "mysql", while the caller also passes "mssql".
    if instances_of(module, block).names is not None or not module.sources.is_in_neighbor(CALL):
        span = target.span(key)
        message = f"`{address}` has no key `{target.text_of(key)}`, so a plan would destroy the moved object"
        # Offer no correction if only a tfvars file has `meant`, because such a file can hold secrets.
        fix = rename(target.text_of(key), span, string_code(meant)) if may_quote_key(module, block, meant) else None
        yield NameViolation(span, message, target.start, menu=NameMenu(fix), origin=address)


def _may_be_history(target: PlacedAttribute, module: Module, meant: tuple[str, ...]) -> bool:
    """Returns whether the rest of the module suggests that `target` was right when it was written.

    `meant` is the corrected start of the target's `_parts`: an address, and perhaps a key.
    """
    trees = module.sources.index.trees.values()
    blocks = [section.block for tree in trees for section in tree.sections if section.block]
    sources = [_parts(block.expression("from")) for block in blocks if block.type in ("moved", "removed")]
    targets = [_parts(block.expression("to")) for block in blocks if block.type == "moved"]
    if (None,) in sources + targets or module.sources.index.may_declare_more:
        return True  # Broken code may hide any address or declaration.
    written = _parts(target.attribute.value)
    if any(source[: len(meant)] == written[: len(meant)] for source in sources):
        return True  # The target once existed, because a block moves it on or removes it.
    # The engines refuse two moves to one target, and a move to the block's own `from`.
    # For example, a deleted `stats` is no typo for `status` if another block moves an object to `status`.
    return meant + written[len(meant) :] in (*targets, _parts(target.blocks[0].expression("from")))


def _parts(node: Expression | None) -> tuple[str | int | None, ...]:
    """Returns an address in a form that ignores its spelling: `("aws_subnet.a", "west")` for `aws_subnet.a["west"]`."""
    address, steps = split_address(node)
    return address, *(step_name(step) or number_of(step) for step in steps)
