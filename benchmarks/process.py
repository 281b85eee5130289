"""Programs that are measured, and the code they get."""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path
from statistics import median
from time import perf_counter

ROOT = Path(__file__).parents[1]
STAGE = Path(__file__).with_name("stage.tf").read_text("utf-8")
FINDINGS = Path(__file__).with_name("findings.tf").read_text("utf-8")


def code(lines: int, template: str = STAGE, file: int = 0) -> str:
    """Returns about as many lines, in which every copy of the template has names of its own, also in other files."""
    count = max(lines // template.count("\n"), 1)
    return "\n".join(template.replace("NN", str(file * count + number)) for number in range(count))


def write_modules(folder: Path, files: int, lines: int, template: str = STAGE) -> None:
    for number in range(files):
        module = folder / f"module-{number}"
        module.mkdir(parents=True)
        (module / "main.tf").write_text(code(lines, template, number), "utf-8")


@dataclass(frozen=True)
class Cost:
    seconds: float
    cpu: float
    megabytes: float


def run(command: Sequence[str], folder: Path) -> Cost:
    """Runs a program. Its memory is the most that it had at once."""
    start = perf_counter()
    with subprocess.Popen(command, cwd=folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    assert process.returncode in (0, 3), command  # `terraform fmt -check` ends with 3 if it would change something.
    kilobytes = usage.ru_maxrss / (1024 if sys.platform == "darwin" else 1)
    return Cost(perf_counter() - start, usage.ru_utime + usage.ru_stime, kilobytes / 1024)


def in_turn(runs: int, ours: Callable[[], float], peer: Callable[[], float]) -> tuple[float, float]:
    """Returns the medians of two measurements that take turns, so that both see the same machine."""
    pairs = [(ours(), peer()) for _ in range(runs)]
    return median(pair[0] for pair in pairs), median(pair[1] for pair in pairs)


def install(folder: Path) -> None:
    """Installs the package for the programs started from here. In a checkout, they'd build their parse tables."""
    pip = [sys.executable, "-m", "pip", "install", "--quiet", "--no-deps", "--no-build-isolation"]
    subprocess.run([*pip, "--target", folder, ROOT], check=True)
    os.environ["PYTHONPATH"] = str(folder)
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
