"""Warns of the files in the setting `var-files` that no module has."""

from __future__ import annotations

import os
from collections.abc import Iterable, Iterator
from itertools import chain

from splat_ls.server.notices import Notices
from splat_ls.sources.file_names import module_folder
from splat_ls.workspace.walk import walk_folders
from splat_ls.workspace.workspace import Workspace


def warn_of_missing_var_files(workspace: Workspace, modules: Iterable[str], notices: Notices) -> Iterator[None]:
    """Looks for each name once, first in one of the open `modules`. Yields between the folders that it searches."""
    for module in filter(os.path.isabs, modules):
        for name in workspace.settings(os.path.join(module, "")).var_files or ():
            topic = (name, "var-files")
            if notices.is_settled(topic):
                continue
            for other in chain([module], _modules(workspace, module)):
                if other and os.path.lexists(os.path.join(other, name)):
                    break
                yield
            else:
                notices.add_warning(f"`var-files` lists `{name}`, but no module has that file.")
            notices.settle(topic)


def _modules(workspace: Workspace, module: str) -> Iterator[str | None]:
    """Yields each folder that the settings of a module may apply to, or None if it's no module."""
    settings_file = workspace.all_settings.file_for(module)
    roots = [os.path.dirname(settings_file)] if settings_file else workspace.all_settings.roots
    for root in filter(os.path.isabs, roots):
        for files in walk_folders(root, workspace.is_excluded):
            yield module_folder(files[0]) if isinstance(files, list) and files else None
