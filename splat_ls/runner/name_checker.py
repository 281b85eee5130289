"""Runs the rules about names, which find mistakes by looking up declarations.

They run apart from the other rules, once for each top-level block:

- Their findings are the same for every caller and in every environment.
- Their fixes aren't validated. A misspelled name is corrected even if the expression then fails for another reason.
- The server doesn't cache their findings, because any new declaration can change which name they suggest. If they were
  cached with the other findings, typing a declaration's name would reevaluate every attribute with an undeclared name.
  `unknown-name` caches its own results instead.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from splat_ls.base.cancellation import checkpoint
from splat_ls.base.span import Offset
from splat_ls.hcl.syntax.items import Block, Section
from splat_ls.lint.rule import NameRule, Rule
from splat_ls.lint.settings import Settings
from splat_ls.runner.attribute_checker import Unchecked
from splat_ls.runner.finding import Finding, PlacedFinding
from splat_ls.runner.fix_validation.validate_fix import MAX_FIXES
from splat_ls.runner.message import Message
from splat_ls.terraform.module.module import Module


def check_names(
    starts: Mapping[Section, Offset],
    module: Module,
    rules: Sequence[Rule],
    settings: Settings,
    unchecked: list[Unchecked],
) -> list[PlacedFinding]:
    """Returns a finding for each use of a wrong name. `starts` maps the sections to check to their offsets.

    If a rule crashes, the crash is appended to `unchecked`, unless that list already has a crash.
    This avoids duplicates: a bug in the parser crashes both the rules about names and the other rules.
    """
    name_rules = [rule for rule in rules if isinstance(rule, NameRule) and rule.is_on(settings)]
    blocks = [section.block for section in starts if section.block]
    file_crash: Unchecked | None = None
    block_crash: Unchecked | None = None
    try:
        wanted = {block for rule in name_rules for block in rule.blocks_to_check(blocks, module)}
    except Exception as error:  # noqa: BLE001 (A bug of ours mustn't cost the file's findings.)
        file_crash = Unchecked.after_crash(0, error)
        wanted = set(blocks)
    found: list[PlacedFinding] = []
    for section, start in starts.items():
        if section.block not in wanted:
            continue
        checkpoint()
        try:
            found += [(start, finding) for finding in name_findings(section.block, module, name_rules, settings)]
        except Exception as error:  # noqa: BLE001 (A bug of ours mustn't cost the other blocks.)
            block_crash = block_crash or Unchecked.after_crash(start + section.block.start, error)
    # Prefer the crash in a block, because that's often the same bug, and has a better location.
    crash = block_crash or file_crash
    if crash and not any(earlier.crash for earlier in unchecked):
        unchecked.append(crash)
    return found


def name_findings(block: Block, module: Module, rules: Sequence[NameRule], settings: Settings) -> Iterator[Finding]:
    """Yields the findings about names in a top-level block. Offsets count from the start of its section."""
    for rule in rules:
        for violation in rule.check_names(block, module):
            if module.sources.completeness.has_merge_conflict:
                return
            menu = violation.menu
            yield Finding(
                rule.code,
                rule.severity_in(settings, violation.severity),
                violation.span,
                Message(violation.message),
                fixes=(menu.advice,) if menu.advice else (),
                guesses=menu.guesses[:MAX_FIXES],
                origin=violation.origin,
                anchor=violation.anchor,
                topics=rule.topics,
                cause=violation.cause,
                unfinished_name_end=violation.span.end if violation.is_unfinished else None,
            )
