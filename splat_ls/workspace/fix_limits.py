"""Says which fixes a file may get, and why.

`FixLimits.of` gives the verdict, and `demoted` applies that verdict to a file's findings.
"""

from __future__ import annotations

import os
from collections.abc import Callable, Iterable, Sequence
from enum import Enum, auto
from functools import cached_property
from typing import TypeAlias

from splat_ls.base.record import replace
from splat_ls.hcl.syntax.tree import Tree
from splat_ls.lint.fixes.fix import Applicability, manual
from splat_ls.lint.settings import Settings
from splat_ls.rules import RULES
from splat_ls.runner.file_checker import check_file
from splat_ls.runner.finding import Finding
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.module.required_version import OldSign
from splat_ls.workspace.git import repository_root
from splat_ls.workspace.walk import Listing, walk


class FileLimit(Enum):
    """Why a file may not get all of its automatic fixes."""

    MAY_BE_IGNORED = auto()
    """The file matches `.gitignore`, while neither Git nor its index shows if the file is committed.

    Such a file is checked, because it may be committed.
    It isn't edited unasked, because Git may be unable to restore it.
    """

    LINKED = auto()
    """A module that isn't checked shares the file through a symbolic link.

    A fix that's right in one module can break another, whose declarations differ.
    So a fix has to be *portable*, which means that it depends on no declaration.
    For example, `aws_vpc.a.*.id[0]` becomes `(aws_vpc.a[*].id)[0]`, because `aws_vpc.a[0].id` needs a `count`.
    """


FixLimit: TypeAlias = FileLimit | OldSign
"""An `OldSign` limits each file of a module for Terraform 0.11, where `x.*.id` works, but a fix's `x[*].id` doesn't."""


class FixLimits:
    """The limits of some files that are checked together.

    `maybe_ignored` comes from `maybe_ignored_targets`.
    `is_asked_for` says whether the user has named or opened a file. Such a file may be edited even if it's ignored.
    `find_linked` is only called once links matter, because it may list a whole repository.
    """

    def __init__(
        self, maybe_ignored: set[str], is_asked_for: Callable[[str], object], find_linked: Callable[[], set[str]]
    ) -> None:
        self._maybe_ignored = maybe_ignored
        self._is_asked_for = is_asked_for
        self._find_linked = find_linked

    def of(self, path: str, old_sign: OldSign | None) -> FixLimit | None:
        """Returns the strictest limit of a file, or None if the file may get all fixes.

        `old_sign` is the `sign_of_old_module` of the file's module, which another process may have read.
        """
        if self.may_be_ignored(path):
            return FileLimit.MAY_BE_IGNORED
        if old_sign:
            return old_sign
        return FileLimit.LINKED if path in self.linked else None

    def may_be_ignored(self, path: str) -> bool:
        """Returns whether a file has `FileLimit.MAY_BE_IGNORED`."""
        targets = self._maybe_ignored
        return bool(targets) and os.path.realpath(path) in targets and not self._is_asked_for(path)

    @cached_property
    def linked(self) -> set[str]:
        return self._find_linked()


def demoted(findings: Sequence[Finding], limit: FixLimit | None, tree: Tree, settings: Settings) -> Sequence[Finding]:
    """Returns the findings of a file. A fix that `limit` rules out becomes `MANUAL`.

    In a linked file, a finding gets its portable fixes instead, which come from a check in an empty module.
    A finding that the real module leaves to the author keeps its own fixes, because no fix may become automatic.
    """
    if limit is None:
        return findings
    portable = {}
    if limit is FileLimit.LINKED:
        # Ignore the attributes that can't be checked. The check in the file's real module reports them.
        in_empty_module = check_file(tree, Module.of({}), settings, RULES, on_unchecked=lambda _: None)
        portable = {(finding.code, finding.location_key): finding.fixes for finding in in_empty_module}

    def demote(use: Finding) -> Finding:
        fixes = portable.get((use.code, use.location_key))
        if not fixes or not use.best_fix:
            fixes = tuple(replace(fix, applicability=Applicability.MANUAL) for fix in use.fixes)
        # Include the `other_uses`, because an editor offers their fixes too.
        other_uses = tuple(map(demote, use.other_uses))
        return replace(use, fixes=fixes, fix_elsewhere=manual(use.fix_elsewhere), other_uses=other_uses)

    return list(map(demote, findings))


def list_repositories(files: Iterable[str]) -> list[Listing]:
    """Lists all folders of the Git repositories that have `files`. Don't keep the result, because it can be large."""
    folders = {os.path.dirname(path) for path in files if os.path.isabs(path)}
    roots = {repository_root(os.path.realpath(folder)) for folder in folders}
    return [listing for root in roots if root for listing in walk(root, is_excluded=lambda _: False)]


def linked_files(files: Iterable[str], listings: Iterable[Listing]) -> set[str]:
    """Returns the paths in `files` that a symbolic link connects to another path in `listings`, in either direction.

    For example, if `a/main.tf` links to `b/main.tf` and `files` has only one of the two, that one is included.
    """
    paths = [path for path in files if os.path.isabs(path)]  # An untitled document has no links.
    # Only resolve the folders, so that a link and its target get different keys.
    folders = {folder: os.path.realpath(folder) for folder in set(map(os.path.dirname, paths))}
    on_disk = {os.path.join(folders[os.path.dirname(path)], os.path.basename(path)): path for path in paths}
    others = (path for listing in listings for path in listing.files if path not in on_disk)
    linked_elsewhere = {os.path.realpath(path) for path in others if os.path.islink(path)}
    unshared = on_disk.keys() - linked_elsewhere
    return {path for key, path in on_disk.items() if _target(key) not in unshared}


def maybe_ignored_targets(listings: Sequence[Listing]) -> set[str]:
    """Returns the real paths that may be ignored. The real path decides, because an edit of a link changes its target.

    So if only a link matches `.gitignore`, and the search has found its target too, that target can be edited.
    """
    matching = {path for listing in listings for path in listing.maybe_ignored}
    if not matching:
        return set()
    others = (path for listing in listings for path in listing.files if path not in matching)
    unignored = {os.path.realpath(path) for path in others if not os.path.islink(path)}
    return set(map(os.path.realpath, matching)) - unignored


def _target(path: str) -> str:
    return os.path.realpath(path) if os.path.islink(path) else path
