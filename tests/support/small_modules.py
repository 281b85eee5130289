"""Small modules in text files.

A file holds several modules. A line `### …` starts each of them and names it, and `#- PATH` starts another file of it:

    ### A network for each team
    module "network" {
      source = "./network"
    }

    #- network/main.tf
    …

If a module is for one engine, its name ends in `(terraform only)` or `(tofu only)`.

A warning that's right although the module plans is announced at the end of its line, with the reason:

    output "all" {
      value = var.names == ["a"] # expected list-comparison: a list never equals brackets
    }
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

_ANNOUNCED = re.compile(r"# expected ([a-z-]+): \S")


@dataclass(frozen=True, slots=True)
class SmallModule:
    """`texts` are by path. `lines` has the line in `source` on which each of them starts, counted from 1."""

    source: Path
    title: str
    texts: dict[str, str]
    lines: dict[str, int]

    def place(self, path: str, line: int) -> str:
        """Returns where a line of one of the module's files is written. `line` is counted from 1."""
        return f"{self.source.name}:{self.lines.get(path, 1) + line - 1}"

    def announced(self) -> Iterator[str]:
        """Yields the place and code of each finding that a comment announces."""
        for path, text in self.texts.items():
            for number, line in enumerate(text.split("\n"), 1):
                yield from (f"{self.place(path, number)} {each[1]}" for each in _ANNOUNCED.finditer(line))

    def runs_on(self, engine: str) -> bool:
        """Returns whether the module is meant for the engine with this command."""
        return not self.title.endswith(" only)") or self.title.endswith(f"({Path(engine).stem} only)")

    @property
    def has_tests(self) -> bool:
        return any(path.endswith((".tftest.hcl", ".tofutest.hcl")) for path in self.texts)

    def __str__(self) -> str:
        return f"{self.source.stem}: {self.title}"


def read_modules(folder: Path) -> list[SmallModule]:
    return [module for path in sorted(folder.glob("*.hcl")) for module in _modules_in(path)]


def _modules_in(source: Path) -> Iterator[SmallModule]:
    title, path = "", ""
    texts: dict[str, list[str]] = {}
    lines: dict[str, int] = {}

    def module() -> SmallModule:
        return SmallModule(
            source, title, {path: "".join(text).rstrip("\n") + "\n" for path, text in texts.items()}, lines
        )

    for number, line in enumerate(source.read_text("utf-8").splitlines(keepends=True), 1):
        if line.startswith("### "):
            if texts:
                yield module()
            title, path, texts, lines = line[4:].strip(), "main.tf", {}, {}
        elif line.startswith("#- "):
            path = line[3:].strip()
        else:
            texts.setdefault(path, []).append(line)
            lines.setdefault(path, number)
    yield module()
