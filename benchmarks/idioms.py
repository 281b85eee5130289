"""The cost of rewriting old idioms, compared with fixing as many legacy splats."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path
from statistics import median

from benchmarks.client import Client
from benchmarks.process import run
from benchmarks.versions import Version

_LEGACY_SPLAT = "aws_vpc.NN.*.id"
_IDIOM = 'element(concat(aws_vpc.NN[*].id, [""]), 0)'
_MODERNIZE = ("fix", "--unsafe", "--select", "legacy-idiom")
_MENUS = 9


def commands(folder: Path, version: Version, runs: int, scale: float) -> Iterator[Sequence[str]]:
    """Yields a table of CPU times, header first."""
    yield "Outputs", "`fix` for legacy splats", f"`{' '.join(_MODERNIZE)}` for idioms", "Ratio of times"
    for size in (round(1000 * scale), round(10_000 * scale)):
        splats = []
        idioms = []
        for _ in range(runs):
            _write_outputs(folder, _LEGACY_SPLAT, size)
            splats.append(run([*version.command, "fix"], folder).cpu_seconds)
            _write_outputs(folder, _IDIOM, size)
            idioms.append(run([*version.command, *_MODERNIZE], folder).cpu_seconds)
        ratio = median(idioms) / median(splats)
        yield f"{size:,}", f"{median(splats):.1f} s", f"{median(idioms):.1f} s", f"{ratio:.1f}x"


def menus(folder: Path, versions: Sequence[Version], scale: float) -> Iterator[Sequence[str]]:
    """Yields a table of the waits for the menu on an idiom, header first."""
    size = round(200 * scale)
    yield f"Menu beside {size} idioms", "The first", "After an edit"
    for version in versions:
        path = _write_outputs(folder, _IDIOM, size)
        with Client(path, folder, version) as client:
            client.open()
            waits = []
            for _ in range(1 + _MENUS):
                client.wait_until_idle()
                waits.append(client.code_actions(2, len("  value = "), {"triggerKind": 1}) * 1000)
                client.edit(0, 1, 1, "x")
        yield version.name, f"{waits[0]:.1f} ms", f"{median(waits[1:]):.1f} ms"


def _write_outputs(folder: Path, value: str, size: int) -> Path:
    """Writes a comment, then the outputs, and then an optional resource for every five outputs."""
    names = [f"r{number // 5}" for number in range(size)]
    outputs = [f'output "o{number}" {{\n  value = {value.replace("NN", name)}\n}}' for number, name in enumerate(names)]
    resources = [f'resource "aws_vpc" "{name}" {{ count = var.on ? 1 : 0 }}' for name in dict.fromkeys(names)]
    folder.mkdir(exist_ok=True)
    path = folder / "main.tf"
    path.write_text("\n".join(["#", *outputs, *resources, 'variable "on" { type = bool }\n']), "utf-8")
    return path
