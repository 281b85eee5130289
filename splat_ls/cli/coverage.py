"""Tracks which environments, files and called modules a run could or couldn't check, for the summary."""

from __future__ import annotations

from collections.abc import Iterator

from splat_ls.cli.formats.plain import counted
from splat_ls.module.module import MAX_NESTED_CALLS, Module
from splat_ls.sources.data_tree import is_unreadable
from splat_ls.sources.file_names import module_folder
from splat_ls.workspace.call_graph import uninstalled_sources


class Coverage:
    def __init__(self) -> None:
        self.environments: set[str] = set()
        """The paths of the environments that were checked."""
        self.called: set[str] = set()
        """The folders of the modules that a checked module calls."""
        self.unread: set[str] = set()
        """The files that couldn't be read, or only in part."""
        self.without_module: set[str] = set()
        """The tfvars files in the checked folders that belong to no module.

        `extend` needn't merge this set, because it's only filled in the `Coverage` of the whole run.
        """
        self._too_large: set[str] = set()  # The folders of the called modules with too many nested calls.
        self._uninstalled: set[str] = set()  # The `source` of each called module that isn't installed.

    def add(self, module: Module) -> None:
        environments = module.sources.environments.checked_files
        self.environments.update(file.path for file in environments if not is_unreadable(file.tree))
        self.unread.update(file.path for file in module.sources.environments.files if file not in environments)
        self._uninstalled.update(uninstalled_sources(module))
        for child in module.sources.children.values():
            folders = set(map(module_folder, child.files))
            self.called |= folders
            if child.has_too_many_calls:
                self._too_large |= folders

    def extend(self, other: Coverage) -> None:
        self.environments |= other.environments
        self.called |= other.called
        self.unread |= other.unread
        self._too_large |= other._too_large
        self._uninstalled |= other._uninstalled

    def gaps(self) -> Iterator[str]:
        """Yields a sentence for each reason why some files or called modules weren't checked in full."""
        if self.unread:
            yield f"{counted(len(self.unread), 'file')} couldn't be read in full."
        if len(self.without_module) == 1:
            yield "1 tfvars file belongs to no module: check it with `--var-file`."
        elif self.without_module:
            yield f"{len(self.without_module):,} tfvars files belong to no module: check them with `--var-file`."
        if too_large := len(self._too_large):
            modules = "1 called module has" if too_large == 1 else f"{too_large:,} called modules have"
            yield f"{modules} over {MAX_NESTED_CALLS} nested calls, which are checked without their arguments."
        if len(self._uninstalled) == 1:
            yield "1 called module isn't installed: run `init` to check how it's used."
        elif self._uninstalled:
            yield f"{len(self._uninstalled):,} called modules aren't installed: run `init` to check how they're used."
