from __future__ import annotations

from collections.abc import Iterator
from itertools import chain

from splat_ls.failures.shared_cause import SharedCause
from splat_ls.fixes.fix import Fix
from splat_ls.fixes.rename import ranked, rename
from splat_ls.functions.signatures import FUNCTIONS
from splat_ls.intent.corrections import Correction, is_unfinished, renames, slips
from splat_ls.intent.typos import similar_names
from splat_ls.lint.rule import Category, NameViolation, Rule
from splat_ls.lint.settings import Severity
from splat_ls.module.module import Module
from splat_ls.semantic.context import AttributeContext
from splat_ls.semantic.undeclared import Undeclared, may_have_undeclared, resolves_names, undeclared_references
from splat_ls.syntax.items import Block, PlacedAttribute, attributes_in
from splat_ls.syntax.nodes import Call
from splat_ls.text.span import Span
from splat_ls.value.value import Tristate


class UnknownName(Rule):
    """Name that nothing declares.

    Each variable, local, resource, data source, module and loop variable must be declared, even inside `try`:

        value = var.lsit[*].id              # var.list
        value = aws_ami.base[*].id          # data.aws_ami.base
        value = [for o in var.list : p.id]  # o

    Every undeclared name is reported if the folder has a `terraform` block and at most four undeclared variables.
    In other folders, a tool such as Terragrunt may add files before a plan. There, the rule only reports evident typos,
    forgotten prefixes and most unknown words in loops. The same goes for standard input and untitled documents.

    A name is reported once in each file, and not while broken code may hide its declaration. A function is only
    reported if it's one typo away from a built-in one. `provider` blocks and test files aren't checked.

    `fix` changes nothing, even with `--unsafe`. Editors offer the correction.
    """

    code = "unknown-name"
    severity = Severity.WARNING
    summary = "Name that nothing declares"
    category = Category.NAMES
    examples = """
terraform {}

variable "hosts" {
  type = list(object({ id = string }))
}

data "aws_ami" "base" {}

locals {
  a = var.hsots[*].id              # unknown-name: var.hosts
  b = hosts[*].id                  # unknown-name: var.hosts
  c = aws_ami.base.id              # unknown-name: data.aws_ami.base
  d = data.aws_ami.id              # unknown-name: data.aws_ami.base.id
  e = var.web_hosts                # unknown-name: var.hosts
  f = [for o in var.hosts : p.id]  # unknown-name: o
  g = flaten(var.hosts[*].id)      # unknown-name: flatten
  h = try(var.region, null)        # unknown-name
  i = { hosts = var.hosts }
  j = [for hosts in var.hosts : hosts.id]
  k = "$${HOME}/${path.module}"
}
"""

    def check_names(self, block: Block, module: Module) -> Iterator[NameViolation]:
        if may_have_undeclared(block, module) or not block.used_functions <= FUNCTIONS:
            for placed in attributes_in(block):
                yield from unknown_names(placed, module)


def unknown_names(placed: PlacedAttribute, module: Module) -> Iterator[NameViolation]:
    """Yields the undeclared references and the misspelled functions in an attribute."""
    for undeclared in undeclared_references(placed, module):
        if violation := _reference_violation(undeclared):
            yield violation
    for call in placed.attribute.used_names.calls:
        # Don't report `map` as a typo for `max`, because `map` was a function until Terraform 0.15.
        if call.name in FUNCTIONS or call.name == "map":
            continue
        if violation := _function_violation(call, AttributeContext(module, placed)):
            yield violation


def _reference_violation(undeclared: Undeclared) -> NameViolation | None:
    completeness = undeclared.attribute.module.sources.completeness
    searches = slips(undeclared)
    is_evident = any(correction.is_evident for found in searches for correction in found)
    # If generated files may add declarations, only report the mistakes that such files can't explain.
    # These are evident typos, and bare words in a loop, which are probably meant as loop variables.
    is_loop_variable = undeclared.is_bare_word and bool(undeclared.reference.loops)
    if not (is_evident or is_loop_variable or completeness.is_whole):
        return None
    # Skip a name that may be declared in code that doesn't parse. A loop variable can only be declared by its loop.
    if not is_loop_variable and completeness.may_hide(undeclared.names[-1]):
        return None

    menu = ranked(_fixes(undeclared, found) for found in chain(searches, renames(undeclared)))
    advice = menu.advice.replacement if menu.advice else None
    names = undeclared.names
    # If the correction only replaces the first name, report only that name.
    # For example, `my_hots.id` looks like the address of a resource, but `my_hots` is a misspelled loop variable.
    if menu.advice and menu.advice.edits[0].span == undeclared.span(1):
        names = names[:1]
    written = ".".join(names)
    cause = SharedCause(written)
    if len(names) == 1 and advice:
        # Unlike an address, a bare word can mean different things: `o` may mean `host` in one loop, and `disk` in the
        # next. So its uses only share a cause if they have the same correction.
        cause = SharedCause(written, part=(advice,))
    return NameViolation(
        undeclared.span(len(names)),
        f"`{written}` isn't declared",
        anchor=undeclared.attribute.placed.start,
        menu=menu,
        origin=advice,
        cause=cause,
        is_unfinished=is_unfinished(undeclared),
    )


def _fixes(undeclared: Undeclared, corrections: list[Correction]) -> list[Fix]:
    return [rename(undeclared.written, undeclared.span(found.length), found.code) for found in corrections]


def _function_violation(call: Call, attribute: AttributeContext) -> NameViolation | None:
    """Reports an unknown function only if it resembles a known one. Any other may exist in a newer engine."""
    if not resolves_names(attribute):
        return None
    similar = similar_names(call.name, FUNCTIONS)
    if not similar:
        return None
    context = attribute.context_of(call)
    if context.guard.reach is Tristate.NO:
        # Skip unreachable calls, as in `false ? flaten(x) : []`. The engine only looks a function up when it's called.
        return None
    # Search for the name, because the call may start with the namespace `core::`.
    start = context.span().start + context.text.index(call.name)
    span = Span(start, start + len(call.name))
    return NameViolation(
        span,
        f"There's no function `{call.name}`",
        anchor=attribute.placed.start,
        menu=ranked([[rename(call.name, span, name) for name in similar]]),
        cause=SharedCause(f"{call.name}()"),
        is_unfinished=any(name.startswith(call.name) for name in FUNCTIONS),
    )
