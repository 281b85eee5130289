"""Runs programs and measures their CPU time and memory."""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Container, Sequence
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryFile


@dataclass(frozen=True)
class Run:
    stdout: str
    stderr: str
    cpu_seconds: float
    peak_megabytes: float


def run(command: Sequence[str], folder: Path, statuses: Container[int] = (0,)) -> Run:
    """Runs a program. Any exit status but the given ones ends the benchmark."""
    environment = {**os.environ, "TFLINT_DISABLE_VERSION_CHECK": "1"}
    with TemporaryFile("w+", encoding="utf-8") as output, TemporaryFile("w+", encoding="utf-8") as errors:
        with subprocess.Popen(command, cwd=folder, env=environment, stdout=output, stderr=errors) as process:
            _, status, usage = os.wait4(process.pid, 0)
            process.returncode = os.waitstatus_to_exitcode(status)
        output.seek(0)
        errors.seek(0)
        stdout = output.read()
        stderr = errors.read()
    if process.returncode not in statuses or "Traceback (most recent call last)" in stderr:
        sys.exit(f"`{' '.join(command)}` exited with {process.returncode} in {folder}:\n{stderr[-2000:]}")
    return Run(stdout, stderr, cpu_seconds=usage.ru_utime + usage.ru_stime, peak_megabytes=usage.ru_maxrss / 1024)
