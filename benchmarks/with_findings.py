"""The server's CPU time in files with findings, whose fixes have to be validated."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from pathlib import Path
from statistics import median

from benchmarks import inputs
from benchmarks.client import Client
from benchmarks.versions import Version

_REPEATS = 5
_COUNT = "count = 2"
_FOR_EACH = 'for_each = toset(["a", "b"])'
_FAILING = """variable "size_NN" { default = 0 }
resource "terraform_data" "off_NN" { count = var.size_NN }
output "off_NN" { value = terraform_data.off_NN[0].id }
resource "terraform_data" "keyed_NN" { for_each = toset(["a"]) }
output "keyed_NN" { value = terraform_data.keyed_NN[*].id }
"""


def waits(folder: Path, versions: Sequence[Version], scale: float) -> Iterator[Sequence[str]]:
    """Yields a table of medians, header first."""
    yield "With findings", *(version.name for version in versions)
    for measure in (_keystroke, _long_value, _changed_block, _hover):
        results = [
            measure(folder / str(number) / measure.__name__, scale, version) for number, version in enumerate(versions)
        ]
        for label in results[0]:
            yield label, *(f"{median(result[label]) * 1000:.0f} ms" for result in results)


def _keystroke(folder: Path, scale: float, version: Version) -> dict[str, list[float]]:
    """Types a comment at the top of a large file."""
    lines = round(50_000 * scale)
    inputs.one_file(folder, lines)
    path = folder / "main.tf"
    failing = "".join(_FAILING.replace("NN", str(number)) for number in range(lines // 500))
    path.write_text(f"#\n{path.read_text('utf-8')}{failing}", "utf-8")
    with Client(path, folder, version) as client:
        client.open()
        times = [_cpu_seconds(client, partial(client.edit, 0, 1, 1, "x")) for _ in range(_REPEATS)]
    return {f"A keystroke in {lines:,} lines": times}


def _long_value(folder: Path, scale: float, version: Version) -> dict[str, list[float]]:
    """Types in the middle of one long object, which only parses after every second key."""
    size = round(1000 * scale)
    lines = ["locals {", "  ids = {", *(f"    k{number} = var.hosts[*].id" for number in range(size)), "  }", "}"]
    lines.append('variable "hosts" { type = list(object({ id = string })) }')
    line = size // 2
    end = len(lines[line])
    broken = []
    intact = []
    with Client(_write(folder, lines), folder, version) as client:
        client.open()
        for _ in range(_REPEATS):
            broken.append(_cpu_seconds(client, partial(client.edit, line, end, end, ".")))
            intact.append(_cpu_seconds(client, partial(client.edit, line, end, end + 1, "")))
    return {f"A keystroke in a value of {size:,} lines": intact, "The same with a broken line": broken}


def _changed_block(folder: Path, scale: float, version: Version) -> dict[str, list[float]]:
    """Replaces the `count` of a block that many attributes read through locals, then moves the cursor on it."""
    readers = round(200 * scale)
    lines = [
        f'resource "terraform_data" "a" {{\n{_COUNT}\n}}',
        "locals {\nids = terraform_data.a[*].id\ninputs = terraform_data.a[*].input\n}",
        *(f'output "o{number}" {{ value = concat(local.ids, local.inputs, [{number}]) }}' for number in range(readers)),
    ]
    changes = []
    moves = []
    with Client(_write(folder, lines), folder, version) as client:
        client.open()
        for _ in range(_REPEATS):
            changes.append(_cpu_seconds(client, partial(client.edit, 1, 0, len(_COUNT), _FOR_EACH)))
            moves.append(_cpu_seconds(client, partial(client.move_cursor, 0, 3)))
            client.edit(1, 0, len(_FOR_EACH), _COUNT)
    return {f"`count` becomes `for_each`, with {readers} readers": changes, "Moving the cursor on that block": moves}


def _hover(folder: Path, scale: float, version: Version) -> dict[str, list[float]]:
    """Hovers over the only correct splat in a local, each time after an edit elsewhere."""
    mistakes = round(400 * scale)
    lines = [
        "#",
        "locals {\nall = [\nvar.hosts[*].name,",
        *["var.hosts[*].nmae,"] * mistakes,
        "]\n}",
        'variable "hosts" { type = list(object({ name = string })) }',
    ]
    times = []
    with Client(_write(folder, lines), folder, version) as client:
        client.open()
        for _ in range(_REPEATS):
            client.edit(0, 1, 1, "x")
            times.append(_cpu_seconds(client, partial(client.hover, 3, len("var.hosts["))))
    return {f"A hover on a correct splat beside {mistakes} mistakes": times}


def _cpu_seconds(client: Client, request: Callable[[], object]) -> float:
    before = client.cpu_seconds
    request()
    return client.cpu_seconds - before


def _write(folder: Path, lines: Sequence[str]) -> Path:
    folder.mkdir(parents=True)
    path = folder / "main.tf"
    path.write_text("\n".join(lines) + "\n", "utf-8")
    return path
