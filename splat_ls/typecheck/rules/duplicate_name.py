from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from splat_ls.hcl.syntax.items import Block
from splat_ls.lint.rule import NameRule, NameViolation
from splat_ls.lint.settings import Severity
from splat_ls.terraform.index.declaration import LABELS
from splat_ls.terraform.index.file_names import is_override
from splat_ls.terraform.module.locations import FilePlace
from splat_ls.terraform.module.module import Module


class DuplicateName(NameRule):
    """Name that's declared twice.

    A module can only have one variable, local, output, resource, data source or module call of each name:

        resource "aws_subnet" "private" { … }
        resource "aws_subnet" "private" { … }  # rename or remove it

    Declarations in different files are only compared if their folder has a `terraform` or `language` block, or if a
    `.tf` or `.tofu` file calls it. Other folders often hold unrelated snippets.

    If each file in a folder is a separate root module, turn this rule off there, as described for `unknown-name`.

    `fix` changes nothing, even with `--unsafe`.
    """

    code = "duplicate-name"
    severity = Severity.WARNING
    summary = "Name that's declared twice"
    manual_page = "files"
    examples = """
resource "aws_subnet" "private" {}
resource "aws_subnet" "private" {}  # duplicate-name
data "aws_subnet" "private" {}

variable "zone" {}

locals {
  zone = var.zone
}

locals {
  zone = "a"  # duplicate-name
}
#- override.tf
variable "zone" {
  default = "b"
}
"""

    def blocks_to_check(self, blocks: Sequence[Block], module: Module) -> Iterable[Block]:  # noqa: ARG002
        return module.sources.index.redeclarations

    def check_names(self, block: Block, module: Module) -> Iterator[NameViolation]:
        if block.type not in LABELS or block.type == "terraform":
            # Skip blocks that declare no name. `terraform` is only in `LABELS` so that provider versions are indexed.
            return
        index = module.sources.index
        for declaration in index.redeclarations.get(block, ()):
            # Skip an override file, because it changes a block by repeating the block's name.
            if is_override(declaration.path):
                continue
            written = index.written(declaration.address)
            if written[0].path != declaration.path and not module.sources.completeness.is_whole:
                written = [other for other in written if other.path == declaration.path]
            first = written[0]
            if first.block is block:
                continue
            name = f"The output `{block.labels[0]}`" if block.type == "output" else f"`{declaration.address}`"
            yield NameViolation(
                declaration.span,
                f"{name} is already declared",
                anchor=declaration.start,
                severity=Severity.ERROR if first.path == declaration.path else Severity.WARNING,
                origin=FilePlace(f"{name} is first declared", first.path, index.span(first)),
            )
