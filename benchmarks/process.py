"""Runs programs and measures their CPU time and memory."""

from __future__ import annotations

import os
import subprocess
import sys
import tempfile
from collections.abc import Container, Sequence
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).parents[1]
SPLAT_LS = (sys.executable, "-m", "splat_ls")


@dataclass(frozen=True)
class Run:
    status: int
    output: str
    cpu_seconds: float
    peak_megabytes: float


def run(command: Sequence[str], folder: Path, statuses: Container[int] = (0,)) -> Run:
    """Runs a program. Any exit status but the given ones ends the benchmark."""
    environment = {**os.environ, "CHECKPOINT_DISABLE": "1", "TFLINT_DISABLE_VERSION_CHECK": "1"}
    with tempfile.TemporaryFile() as log:
        with subprocess.Popen(command, cwd=folder, env=environment, stdout=log, stderr=log) as process:
            _, status, usage = os.wait4(process.pid, 0)
            process.returncode = os.waitstatus_to_exitcode(status)
        log.seek(0)
        output = log.read().decode()
    if process.returncode not in statuses or "Traceback (most recent call last)" in output:
        sys.exit(f"`{' '.join(command)}` exited with {process.returncode} in {folder}:\n{output[-2000:]}")
    return Run(process.returncode, output, usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024)


def versions(other_version: Path | None) -> dict[str, Sequence[str]]:
    """Returns the command of each splat-ls to measure, by name. The other one is in a virtual environment."""
    if other_version is None:
        return {"splat-ls": SPLAT_LS}
    python = other_version.resolve().with_name("python")
    other = ("env", "-u", "PYTHONPATH", str(python), "-m", "splat_ls")  # See `install`.
    return {"splat-ls": SPLAT_LS, run([*other, "--version"], python.parent).output.strip(): other}


def install(folder: Path) -> None:
    """Installs the package for the programs started from here. In a checkout, they'd build their parse tables."""
    pip = [sys.executable, "-m", "pip", "install", "--no-deps", "--no-build-isolation"]
    run([*pip, "--target", str(folder), "."], ROOT)
    os.environ["PYTHONPATH"] = str(folder)
