"""Modules with a wrong reference each: every kind of block, with every mistake, in every kind of place.

`repairs.txt` records what `splat-ls fix --unsafe` makes of them and whether that plans. After a change of the fixes,
write it anew and read the difference:

    python -m tests.typecheck.fixes.wrong_references
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from click.testing import CliRunner

from splat_ls.cli.app import cli
from tests.support.terraform import failing_plans, write

RECORD: Final = Path(__file__).parent / "repairs.txt"

BLOCKS: Final = {
    "count = 2": ("x.id", 'x["a"].id', "x[2].id"),
    "count = var.on ? 1 : 0": ("x.id", 'x["a"].id'),
    'for_each = toset(["a", "b"])': ("x.id", "x[0].id", 'x["c"].id'),
    'for_each = toset(["main"])': ("x.id", "x[0].id"),
    "": ("x[0].id", 'x["a"].id'),
}
"""How a resource `x` is repeated, and wrong references to it."""

VALUES: Final = (
    "REF",
    "upper(REF)",
    'join(",", REF)',
    'merge(REF, { z = "z" })',
    '"id: ${REF}"',
    'REF != "" ? "yes" : "no"',
    'length(terraform_data.x) > 0 ? REF : "none"',
    '[upper(REF), join(",", REF)]',
    "[for id in REF : upper(id)]",
)
"""Values of an output."""

INPUTS: Final = {
    "string": ("REF",),
    "list(string)": ("REF", "[REF]"),
    "map(string)": ("REF",),
    "object({ ids = list(string) })": ("{ ids = REF }",),
}
"""Values of a module's variable, by its type."""


@dataclass(frozen=True, slots=True)
class WrongReference:
    """`texts` are by path. A comment marks the value with the reference."""

    heading: str
    texts: dict[str, str]

    def code(self, text: str) -> str:
        """Returns the marked value in a text of `main.tf`."""
        line = next(line for line in text.split("\n") if line.endswith("# here"))
        return line.removesuffix("# here").partition("=")[2].strip().replace("terraform_data.x", "x")


def wrong_references() -> list[WrongReference]:
    """Returns one module for each block, place and mistake."""
    found = []
    for block, references in BLOCKS.items():
        declared = f'variable "on" {{\n  default = true\n}}\n\nresource "terraform_data" "x" {{\n  {block}\n}}\n\n'
        for place, template, texts in _places(block):
            for reference in references:
                text = declared + template.replace("REF", reference.replace("x", "terraform_data.x", 1))
                heading = f"{block or 'a single resource'}, {place}"
                found.append(WrongReference(heading, {"main.tf": text, **texts}))
    return found


def _places(block: str) -> Iterator[tuple[str, str, dict[str, str]]]:
    """Yields the name of each place, the code around `REF`, and other files that belong to it."""
    for value in VALUES:
        yield "in an output", f'output "o" {{\n  value = {value} # here\n}}\n', {}
    if block:
        text = f'resource "terraform_data" "y" {{\n  {block}\n  input = upper(REF) # here\n}}\n'
        yield "in a resource that's repeated in the same way", text, {}
    for type_, values in INPUTS.items():
        child = {"m/main.tf": f'variable "v" {{\n  type = {type_}\n}}\n'}
        for value in values:
            yield (
                f"for a variable of type {type_}",
                f'module "m" {{\n  source = "./m"\n  v = {value} # here\n}}\n',
                child,
            )


def record(*, asks_engine: bool) -> str:
    """Returns what `fix --unsafe` makes of each module, by block and place.

    The first word of a line says what comes of it: it `plans`, still `FAILS`, is `left` to the author, if only in
    parts, or isn't reported at all (`SILENT`). Without the engine, nobody knows which of the first two it is.
    """
    modules = {f"module-{i}": module for i, module in enumerate(wrong_references())}
    with TemporaryDirectory() as root:
        folder = Path(root).resolve()
        for name, module in modules.items():
            write(folder / name, module.texts)
        if asks_engine:
            assert failing_plans(folder, list(modules)).keys() == modules.keys()
        run = CliRunner()
        run.invoke(cli, ["fix", "--unsafe", str(folder)], catch_exceptions=False)
        checked = run.invoke(cli, ["check", "--format", "json", str(folder)], catch_exceptions=False)
        left = {Path(row["filename"]).relative_to(folder).parts[0] for row in json.loads(checked.stdout)}
        texts = {name: (folder / name / "main.tf").read_text("utf-8") for name in modules}
        failing = failing_plans(folder, list(modules)) if asks_engine else {}
    lines = []
    heading = ""
    for name, module in modules.items():
        if module.heading != heading:
            heading = module.heading
            lines += ["", heading]
        old = module.code(module.texts["main.tf"])
        new = module.code(texts[name])
        word = "left" if name in left else "SILENT" if old == new else "FAILS" if name in failing else "plans"
        lines.append(f"  {word:6} {old}" if old == new else f"  {word:6} {old:50} -> {new}")
    return "\n".join(lines[1:]) + "\n"


if __name__ == "__main__":
    RECORD.write_text(record(asks_engine=True), "utf-8")
