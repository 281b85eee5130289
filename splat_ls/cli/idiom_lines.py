"""The last lines of `splat-ls fix`, which are about old idioms. They aren't findings, and change no exit status."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from splat_ls.base.record import replace
from splat_ls.base.span import Span
from splat_ls.cli.linked_findings import Links
from splat_ls.cli.linter import Linter
from splat_ls.cli.options import FileOptions
from splat_ls.cli.problem import Problem
from splat_ls.cli.recommended_fix import command_line
from splat_ls.cli.report import Region, shown_path
from splat_ls.cli.targets import STDIN
from splat_ls.hcl.syntax.tree import Tree
from splat_ls.ide.idioms_in_file import PlacedIdiom, idioms_in_file
from splat_ls.lint.messages.phrases import capitalized
from splat_ls.lint.settings import Settings
from splat_ls.splat.rules.legacy_idiom import LegacyIdiom
from splat_ls.terraform.module.required_version import place_of_sign, sign_of_old_module


def staying_idioms(linter: Linter, files: Iterable[str]) -> list[str]:
    """Returns a heading, and a line for each idiom that the rule leaves alone. An old module only gets one line."""
    lines = []
    for region, idiom in _idioms(linter, files):
        module = linter.workspace.module(region.path)
        if sign := sign_of_old_module(module):
            lines.append(str(Problem(sign.message, *place_of_sign(module, sign))))
        elif idiom.reason:
            lines.append(f"{region}: {capitalized(idiom.reason)}")
    return ["These old idioms stay as they are, which is often fine:", *dict.fromkeys(lines)] if lines else []


def pointer_to_rule(linter: Linter, links: Links, paths: Sequence[str], options: FileOptions) -> Iterator[str]:
    """Yields the command that rewrites idioms, if a checked file has an idiom that the command would rewrite."""
    if options.select or STDIN in paths or not linter.selection.includes(LegacyIdiom.code):
        return
    undecided = (path for path in links.files if not _mentions_rule(linter.workspace.settings(path)))
    rewritable = (path for path in undecided if any(idiom.fix for _, idiom in _idioms(linter, [path])))
    # Require a fix that the file may get, because another module that shares the file may need the idiom.
    if any(links.has_automatic_fix(path, LegacyIdiom.code) for path in rewritable):
        with_rule = replace(options, select=(LegacyIdiom.code,))
        command = command_line(["splat-ls", "fix", "--unsafe"], with_rule, list(map(shown_path, paths)))
        yield f"To modernize old idioms, run `{command}`."


def _mentions_rule(settings: Settings) -> bool:
    """Returns whether the user has already decided about the rule, or has turned its group off."""
    return LegacyIdiom.code in settings.rules or LegacyIdiom().group in settings.off_groups


def _idioms(linter: Linter, files: Iterable[str]) -> Iterator[tuple[Region, PlacedIdiom]]:
    # Skip a file that the check has failed on, because the same error would be reported twice.
    failed = {error.path for error in linter.problems.errors}
    for path in (file for file in files if file not in failed):
        with linter.problems.catching_crashes(path):
            if isinstance(tree := linter.load(path), Tree):
                for idiom in idioms_in_file(tree, linter.workspace.module(path)):
                    yield Region.of(path, tree.document, Span(idiom.start, idiom.start)), idiom
