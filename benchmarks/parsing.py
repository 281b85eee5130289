"""What incremental parsing saves: the CPU time of an edit, compared with a full parse."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from statistics import median

from benchmarks.process import run
from benchmarks.server import references, short_name
from benchmarks.versions import Version, in_pairs

_EDITS = 100


@dataclass(frozen=True)
class _Seconds:
    full_parse: float
    edit: float


def costs(files: Iterable[Path], versions: Sequence[Version], runs: int) -> Iterator[Sequence[str]]:
    """Yields a table of medians, header first."""
    yield "File", "Lines", "Full parse", "Parse after an edit", "Ratio of times"
    for path in files:
        lines = path.read_bytes().count(b"\n")
        results = in_pairs(versions, runs, partial(_measure, path))
        for version, times in zip(versions, results, strict=True):
            label = short_name(path) if version is versions[0] else f"The same with {version.name}"
            full_parse = median(time.full_parse for time in times)
            edit = median(time.edit for time in times)
            ratio = median(time.full_parse / time.edit for time in times)
            yield label, f"{lines:,}", f"{full_parse * 1000:,.0f} ms", f"{edit * 1000:.2f} ms", f"{ratio:,.0f}x"


def _measure(path: Path, version: Version) -> _Seconds:
    script = Path(__file__).with_name("time_parser.py")
    places = [f"{line}:{column}" for line, column in references(path, _EDITS)]
    timed = run([*version.python, str(script), str(path), *places], path.parent)
    full_parse, *edits = map(float, timed.stdout.split())
    return _Seconds(full_parse, edit=median(edits))
