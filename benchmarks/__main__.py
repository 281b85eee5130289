"""Measures what people wait for, next to a peer in the same run.

    python -m benchmarks [WORD …] [--repository FOLDER] [--smoke]

With words, only the rows with one of them in their name are measured. `--repository` is a large folder of Terraform
code, for the row about public code. `--smoke` only shows that everything runs. Needs the `dev` extra and, for some
rows, `terraform`.
"""

from __future__ import annotations

import argparse
import gc
import os
import random
import shutil
import sys
import tempfile
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from statistics import median, quantiles
from time import perf_counter

from benchmarks.client import Client
from benchmarks.process import FINDINGS, STAGE, code, in_turn, install, run, write_modules
from splat_ls.lint.checker import FindingCache
from splat_ls.lint.settings import Settings
from splat_ls.module.module import Module
from splat_ls.rules import RULES
from splat_ls.syntax.tree import Tree
from splat_ls.text.span import Span, TextEdit

CHECK = [sys.executable, "-m", "splat_ls", "check", "--exit-zero"]
LIBRARIES = [sys.executable, "-c", "import lark, click"]
FMT = "`terraform fmt -check`"


@dataclass(frozen=True)
class Scale:
    """How much is measured. The numbers in the names of the rows are those at a `size` of 1."""

    runs: int
    samples: int
    size: float
    folder: Path
    repository: Path | None

    def lines(self, count: int) -> int:
        return max(int(count * self.size), 200)

    def new_folder(self) -> Path:
        return Path(tempfile.mkdtemp(dir=self.folder))


def text(value: float, unit: str) -> str:
    value *= 1000 if unit == "ms" else 1
    return f"{value:.{0 if value >= 100 else 1 if value >= 10 else 2}f} {unit}"


def cells(ours: float, peer: float, name: str, unit: str = "s", more: str = "") -> str:
    return f"{text(ours, unit)}{more} | {name}: {text(peer, unit)} | {ours / peer:.2f}x"


# ------------------------------------------------------------------------------------ the command line


def against_fmt(scale: Scale, folder: Path) -> str:
    terraform = shutil.which("terraform")
    if terraform is None:
        return f"{text(run(CHECK, folder).seconds, 's')} | | "
    fmt = [terraform, "fmt", "-check", "-recursive"]
    return cells(*in_turn(scale.runs, lambda: run(CHECK, folder).seconds, lambda: run(fmt, folder).seconds), FMT)


def many_files(scale: Scale) -> str:
    folder = scale.new_folder()
    write_modules(folder, scale.lines(100_000) // 500, 500)
    return against_fmt(scale, folder)


def many_findings(scale: Scale) -> str:
    folder = scale.new_folder()
    write_modules(folder, scale.lines(16_000) // 140, 140, STAGE + FINDINGS)
    return against_fmt(scale, folder)


def public_code(scale: Scale) -> str:
    return against_fmt(scale, scale.repository) if scale.repository else "no `--repository` | | "


def small_file(scale: Scale) -> str:
    folder = scale.new_folder()
    (folder / "main.tf").write_text(code(100), "utf-8")
    times = in_turn(scale.runs * 2, lambda: run(CHECK, folder).seconds, lambda: run(LIBRARIES, folder).seconds)
    return cells(*times, "`import lark, click`", "ms")


def growth(scale: Scale, lines_in_file: int) -> str:
    """Compares with a tenth of the code, in time and in memory."""
    costs = []
    for lines in (scale.lines(100_000), scale.lines(10_000)):
        folder, size = scale.new_folder(), min(lines, lines_in_file)
        write_modules(folder, lines // size, size)
        costs.append(run([*CHECK, "--jobs", "1"], folder))
    ours, tenth = (f"{cost.cpu:.2f} s of CPU, {cost.megabytes:.0f} MB" for cost in costs)
    return f"{ours} | a tenth of it: {tenth} | {costs[0].cpu / costs[1].cpu:.1f}x"


# ------------------------------------------------------------------------------------------ the server


def server_start(scale: Scale) -> str:
    def start(launch: Callable[[], Client]) -> float:
        begun = perf_counter()
        with launch() as client:
            client.initialize(scale.folder)
            return perf_counter() - begun

    times = in_turn(scale.runs * 2, lambda: start(Client.ours), lambda: start(Client.bare_pygls))
    return cells(*times, "bare pygls", "ms")


def server_memory(scale: Scale) -> str:
    path = scale.new_folder() / "main.tf"
    path.write_text(code(scale.lines(5000)), "utf-8")
    with Client.ours() as ours, Client.bare_pygls() as bare:
        for client in (ours, bare):
            client.initialize(path.parent)
            client.open(path)
            client.published(path, 0)
        return cells(ours.megabytes, bare.megabytes, "bare pygls", "MB")


def first_findings(scale: Scale) -> str:
    def wait(launch: Callable[[], Client]) -> float:
        with launch() as client:
            client.initialize(folder)
            begun = perf_counter()
            client.open(folder / "1.tf")
            client.published(folder / "1.tf", 0)
            return perf_counter() - begun

    folder = scale.new_folder()
    for number in range(50):
        (folder / f"{number}.tf").write_text((STAGE + FINDINGS).replace("NN", str(number)), "utf-8")
    return cells(*in_turn(scale.runs, lambda: wait(Client.ours), lambda: wait(Client.bare_pygls)), "bare pygls", "ms")


def keystroke(scale: Scale, lines: int) -> str:
    path = scale.new_folder() / "main.tf"
    path.write_text(code(scale.lines(lines)), "utf-8")
    with Client.ours() as ours, Client.bare_pygls() as bare:
        for client in (ours, bare):
            client.initialize(path.parent)
            client.open(path)
            client.published(path, 0)
        pairs = [(ours.type(path, version), bare.type(path, version)) for version in range(1, scale.samples + 1)]
    times, peer = zip(*pairs, strict=True)
    return cells(median(times), median(peer), "bare pygls", "ms", more=f" (p95 {text(p95(times), 'ms')})")


def p95(times: Sequence[float]) -> float:
    return quantiles(times, n=20)[-1]


def edit_alone(scale: Scale) -> str:
    import tree_sitter
    import tree_sitter_hcl

    parser = tree_sitter.Parser(tree_sitter.Language(tree_sitter_hcl.language()))
    tree, cache, random_ = Tree.of(code(scale.lines(50_000))), FindingCache(RULES), random.Random(1)
    module = Module.of({"main.tf": tree})
    cache.check(tree, module, Settings())
    ours, peer = [], []
    for _ in range(scale.samples):
        at = tree.text.index('"', random_.randrange(len(tree.text) // 2)) + 1
        start = perf_counter()
        tree = tree.edited(TextEdit(Span(at, at), "x"))
        module = module.edited(partial(dict, {"main.tf": tree}))
        cache.check(tree, module, Settings())
        ours.append(perf_counter() - start)
        data = tree.text.encode()
        start = perf_counter()
        parser.parse(data)
        peer.append(perf_counter() - start)
    return cells(median(ours), median(peer), "tree-sitter's parse", "ms", more=f" (p95 {text(p95(ours), 'ms')})")


ROWS: Sequence[tuple[str, str, Callable[[Scale], str]]] = (
    ("`check` of public code", "0.3x", public_code),
    ("`check` of 100,000 generated lines in 200 files", "0.6x", many_files),
    ("`check` of 16,000 lines with 900 findings", "2 s", many_findings),
    ("`check` of one small file", "1.6x", small_file),
    ("`check` of 100,000 lines in one file", "10x", partial(growth, lines_in_file=100_000)),
    ("`check` of 100,000 lines in 1,000 files", "10x", partial(growth, lines_in_file=100)),
    ("start of the server", "1.05x", server_start),
    ("server's memory with one open file", "1.3x", server_memory),
    ("first findings of a module with 50 files", "500 ms", first_findings),
    ("keystroke to findings, 5,000 lines", "10 ms (p95 15 ms)", partial(keystroke, lines=5000)),
    ("keystroke to findings, 50,000 lines", "50 ms (p95 80 ms)", partial(keystroke, lines=50_000)),
    ("an edit in 50,000 lines, without the editor", "", edit_alone),
)


def rows(words: Sequence[str], scale: Scale) -> Iterator[str]:
    yield "| measure | splat-ls | peer | ratio | goal |"
    yield "|---|---|---|---|---|"
    for name, goal, measure in ROWS:
        if not words or any(word in name for word in words):
            yield f"| {name} | {measure(scale)} | {goal} |"


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("words", nargs="*")
    parser.add_argument("--repository", type=Path)
    parser.add_argument("--smoke", action="store_true")
    options = parser.parse_args()
    gc.set_threshold(50_000, 20, 100)  # As in splat_ls/__main__.py.
    with tempfile.TemporaryDirectory() as name:
        folder, repository = Path(name).resolve(), options.repository and options.repository.resolve()
        os.chdir(folder)
        install(folder / "installed")
        runs, samples, size = (1, 5, 0.02) if options.smoke else (5, 100, 1)
        for row in rows(options.words, Scale(runs, samples, size, folder, repository)):
            print(row, flush=True)


if __name__ == "__main__":
    main()
