"""Finds the template file of a `templatefile` call."""

from __future__ import annotations

from splat_ls.hcl.syntax.nodes import Interpolation, Literal, Template, literal_text
from splat_ls.terraform.index.template_file import TemplateFile
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.definitions import through_locals
from splat_ls.terraform.semantic.references import exact_address


def template_at(path: NodeContext) -> TemplateFile | None:
    """Returns the template at a path.

    Returns None if `_written_path` can't resolve the path, or if the file can't or mustn't be read.
    """
    written = _written_path(path, seen=())
    return path.module.template(written) if written else None


def _written_path(path: NodeContext, seen: tuple[object, ...]) -> str | None:
    """Returns a path relative to the module's folder: `./a.tftpl` for `"${path.module}/a.tftpl"`. Follows locals.

    The module is treated as a root module, so `path.root` and `path.cwd` are its folder too.
    """
    path = through_locals(path)
    if path.identity in seen:
        return None  # The locals form a cycle.
    if exact_address(path.node) in ("path.module", "path.root", "path.cwd"):
        return "."
    match path.node:
        case Template(parts=(Interpolation() as start, Literal(text=rest))):
            folder = _written_path(path.inside(start), seen=(*seen, path.identity))
            return folder and folder + rest
    return literal_text(path.node)
