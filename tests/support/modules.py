"""Modules made of texts."""

from __future__ import annotations

import posixpath
from collections.abc import Mapping
from functools import cache, partial
from types import SimpleNamespace

from splat_ls.terraform.index.environments import TfvarsFile
from splat_ls.terraform.index.file_names import Tool, declaring_files, local_path
from splat_ls.terraform.index.parse_file import parse_file, parse_tfvars
from splat_ls.terraform.index.sources import Sources
from splat_ls.terraform.index.template_file import TemplateFile
from splat_ls.terraform.module.database import ModuleDatabase
from splat_ls.terraform.module.module import Module


def module_of(files: str | Mapping[str, str], folder: str = "", tool: Tool = Tool.EITHER) -> Module:
    """Returns the module in a folder as a tool reads it. A text alone is that of `main.tf`."""
    texts = {"main.tf": files} if isinstance(files, str) else files

    @cache
    def module_in(folder):
        paths = declaring_files((path for path in texts if posixpath.dirname(path) == folder), tool)
        trees = {path: parse_file(path, texts[path]) for path in paths}
        templates = SimpleNamespace(version=0, read=template)
        return Module(ModuleDatabase(Sources(lambda: trees, partial(child, folder), tool, templates=templates)))

    @cache
    def template(folder, path):
        path = posixpath.normpath(posixpath.join(folder, path))
        return TemplateFile(path, texts[path]) if path in texts else None

    def child(folder, call):
        relative = local_path(call.source)
        if relative is None:
            return None
        inner = posixpath.normpath(posixpath.join(folder, relative))
        return module_in(inner) if any(path.startswith(f"{inner}/") for path in texts) else None

    return module_in(folder)


def module_with_environments(files):
    """Returns the module of some files. Those in `envs/` are its environments."""
    paths = [path for path in files if path.startswith("envs/")]
    candidates = tuple(TfvarsFile(path, path, parse_tfvars(path, files[path])) for path in paths)
    module = module_of(files)
    trees = module.sources.index.trees
    return Module(ModuleDatabase(Sources(lambda: trees, candidates=lambda: candidates))) if candidates else module
