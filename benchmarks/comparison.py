"""Counts how many of the same failing modules splat-ls, both engines' `validate` and tflint report."""

from __future__ import annotations

import re
import shutil
from collections.abc import Iterator, Sequence
from pathlib import Path
from statistics import median

from benchmarks.process import ROOT, SPLAT_LS, run

_ENGINES = ("tofu", "terraform")
PEERS = (*_ENGINES, "tflint")

# Style findings don't count for either linter: they appear whether or not the module fails.
_OUR_STYLE = "legacy-splat,legacy-splat-index,legacy-index"
_TFLINT_STYLE = (
    "deprecated_index",
    "deprecated_interpolation",
    "required_version",
    "typed_variables",
    "unused_declarations",
)

_TOOLS = (  # The name, the program, its arguments, and its exit status if it reports something.
    ("splat-ls check", SPLAT_LS, ["check", "--ignore", _OUR_STYLE], 1),
    ("tofu validate", ["tofu"], ["validate"], 1),
    ("terraform validate", ["terraform"], ["validate"], 1),
    ("tflint", ["tflint"], [f"--disable-rule=terraform_{rule}" for rule in _TFLINT_STYLE], 2),
)


def compare(folder: Path, limit: int | None) -> Iterator[Sequence[str]]:
    """Yields a table with a row for each installed tool. `limit` is the number of modules to take from each group."""
    groups = {
        name: [_prepare(folder / name / str(number), text) for number, text in enumerate(texts[:limit])]
        for name, texts in (("Test suite", _test_suite_modules()), ("Type errors", _type_errors()))
    }
    yield "Tool", "Version", *groups, "Median CPU time per module"
    for name, program, arguments, reported in _TOOLS:
        if not shutil.which(program[0]):
            continue
        version = re.findall(r"\d+\.\d+\.\d+", run([*program, "--version"], folder).output)[0]
        scores = []
        seconds = []
        for modules in groups.values():
            results = [run([*program, *arguments], module, statuses=(0, reported)) for module in modules]
            scores.append(f"{sum(result.status == reported for result in results)} of {len(modules)}")
            seconds += [result.cpu_seconds for result in results]
        yield f"`{name}`", version, *scores, f"{median(seconds):.2f} s"


def _test_suite_modules() -> list[str]:
    """Returns the test suite's failing modules that need nothing but `terraform_data`."""
    texts = []
    for path in sorted(ROOT.glob("tests/rules/failing/*.hcl")):
        if path.name != "engines.hcl":  # Those only fail in one engine.
            texts += re.split(r"(?m)^### .*\n", path.read_text("utf-8"))[1:]
    return [text for text in texts if not re.search(r'(?m)^(resource|data|provider|action) "(?!terraform_data")', text)]


def _type_errors() -> list[str]:
    declarations, values = Path(__file__).with_name("type_errors.hcl").read_text("utf-8").split("\n###\n")
    return [f'{declarations}\noutput "result" {{\n  value = {value}\n}}\n' for value in values.strip().split("\n")]


def _prepare(folder: Path, text: str) -> Path:
    """Writes a module, in whose text `#- PATH` starts another file, and confirms that no engine can plan it."""
    parts = ["main.tf", *re.split(r"(?m)^#- (.+)\n", text)]
    for name, content in zip(parts[::2], parts[1::2], strict=True):
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(content, "utf-8")
    for engine in filter(shutil.which, _ENGINES):
        run([engine, "get"], folder, statuses=(0, 1))  # Some mistakes already fail here.
        run([engine, "plan", "-input=false"], folder, statuses=(1,))
    return folder
