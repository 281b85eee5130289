"""The speed of the language server. `typing`, `large_calls` and `callers` each yield a table, header first."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path
from statistics import median, quantiles
from time import perf_counter, sleep

from benchmarks import inputs
from benchmarks.client import Client
from benchmarks.versions import Version

_REFERENCE = re.compile(r"[^#]*= .*?\b(var|local)\.\w+")
_KEYSTROKES = 200
_COMMENTS = 10
_ROUNDS = 9
_ACTION_REQUESTS: dict[str, dict[str, object]] = {
    "Light bulb": {"triggerKind": 2},
    "Menu": {"triggerKind": 1},
    "Fix all": {"triggerKind": 2, "only": ["source.fixAll"]},
}
_IDLE_SECONDS = 60  # Long enough that one garbage collection hardly counts.


def typing(files: Iterable[Path], versions: Sequence[Version], scale: float) -> Iterator[Sequence[str]]:
    yield "File", "Lines", "Start to first findings", "Keystroke, median", "p95", "Peak memory"
    for path in files:
        lines = path.read_bytes().count(b"\n")
        for version in versions:
            label = short_name(path) if version is versions[0] else f"The same with {version.name}"
            yield label, f"{lines:,}", *_type_in(path, version, scale)


def large_calls(folder: Path, versions: Sequence[Version], scale: float) -> Iterator[Sequence[str]]:
    """Measures the actions of a splat, directly after an edit in an argument of a module call."""
    yield "Instances", *_ACTION_REQUESTS, "Findings", "Menu, relative to one instance"
    counts = 1, 25, 40
    for count in counts:
        inputs.large_call(folder / str(count), instances=count, resources=round(100 * scale))
    for version in versions:
        by_count = {count: _waits_after_edit(folder / str(count) / "main.tf", version, scale) for count in counts}
        for count, waits in by_count.items():
            label = str(count) if version is versions[0] else f"{count} with {version.name}"
            ratio = waits["Menu"] / by_count[1]["Menu"]
            yield label, *map(_milliseconds, waits.values()), f"{ratio:.1f}x"


def _waits_after_edit(path: Path, version: Version, scale: float) -> dict[str, float]:
    """Returns the median seconds for each of `_ACTION_REQUESTS`, and for the findings."""
    splat, _, argument, *_ = path.read_text("utf-8").split("\n")
    column = argument.index("-")
    times: dict[str, list[float]] = {name: [] for name in (*_ACTION_REQUESTS, "Findings")}
    with Client(path, path.parent, version) as client:
        client.open()
        for _ in range(max(round(_ROUNDS * scale), 1)):
            for name, context in _ACTION_REQUESTS.items():
                client.change(2, column, column, "x")
                times[name].append(client.code_actions(0, splat.index("*"), context))
            times["Findings"].append(client.edit(2, column, column, "x"))
    return {name: median(seconds) for name, seconds in times.items()}


def callers(path: Path, root: Path, version: Version, scale: float) -> Iterator[Sequence[str]]:
    """Measures the background work for a file in a module that others in `root` call."""
    yield short_name(path), "Measured"
    places = references(path, count=max(round(_COMMENTS * scale), 1))
    with Client(path, root, version) as client:
        client.open()
        start = perf_counter()
        client.wait_until_idle()
        busy_seconds = perf_counter() - start
        after_opening = client.cpu_seconds
        yield "CPU time from start until idle", f"{after_opening:.1f} s"

        for line, _ in reversed(places):
            client.edit(line, 0, 0, "# A comment\n")
            client.wait_until_idle()
        after_comments = client.cpu_seconds
        yield "CPU time from a new comment until idle", _milliseconds((after_comments - after_opening) / len(places))

        idle_seconds = _IDLE_SECONDS * scale
        sleep(idle_seconds)
        yield "CPU use while idle", f"{(client.cpu_seconds - after_comments) / idle_seconds:.1%}"
        yield "Peak memory", f"{client.peak_megabytes:.0f} MB"

    with Client(path, root, version) as client:
        client.open()
        end = perf_counter() + busy_seconds
        waits = []
        while perf_counter() < end:
            waits.append(client.hover(*places[0]))
            sleep(0.01)
        yield "Wait for a hover while callers are checked, median", _milliseconds(median(waits))
        yield "Longest wait", _milliseconds(max(waits))


def _type_in(path: Path, version: Version, scale: float) -> Sequence[str]:
    """Types a letter at the end of a reference and deletes it again, in places throughout a file."""
    places = references(path, count=round(_KEYSTROKES * scale / 2))
    start = perf_counter()
    with Client(path, path.parent, version) as client:
        client.open()
        startup = perf_counter() - start
        times = []
        for line, column in places:
            times.append(client.edit(line, column, column, "x"))
            times.append(client.edit(line, column, column + 1, ""))
        memory = f"{client.peak_megabytes:.0f} MB"
    p95 = quantiles(times, n=20)[-1]
    return f"{startup:.1f} s", _milliseconds(median(times)), _milliseconds(p95), memory


def references(path: Path, count: int) -> list[tuple[int, int]]:
    """Returns the line and end column of references that are spread evenly over a file."""
    lines = path.read_text("utf-8").split("\n")
    places = [(number, found.end()) for number, line in enumerate(lines) if (found := _REFERENCE.match(line))]
    if not places:
        raise SystemExit(f"{path} has no reference to a variable or local to type in.")
    return [places[number * len(places) // count] for number in range(count)]


def short_name(path: Path) -> str:
    return f"{path.parent.name}/{path.name}"


def _milliseconds(seconds: float) -> str:
    return f"{seconds * 1000:.0f} ms"
