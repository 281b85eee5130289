"""Writes that fail or are interrupted, and output that can't be printed."""

from __future__ import annotations

import os
import subprocess
import sys

import pytest

OLD = "locals {\n  a = x.*.id\n}\n"
MANY = "".join(OLD.replace("a =", f"a{number} =") for number in range(100))
linux_only = pytest.mark.skipif(sys.platform != "linux", reason="Needs Linux's resource limits and devices.")


def run(arguments, stdout=subprocess.PIPE, **options):
    command = [sys.executable, "-B", "-m", "splat_ls", *arguments.split()]
    return subprocess.run(command, stdout=stdout, stderr=subprocess.PIPE, encoding="utf-8", check=False, **options)


def limit_file_size():
    import resource

    resource.setrlimit(resource.RLIMIT_FSIZE, (1024, 1024))


@linux_only
def test_a_failed_update_keeps_the_baseline(splat_ls):
    splat_ls.write({"a.tf": MANY})
    splat_ls("check --baseline old.json")
    before = splat_ls.read("old.json")
    ran = run("check --baseline old.json --update-baseline", preexec_fn=limit_file_size)
    assert ran.returncode == 2
    assert "old.json: File too large" in ran.stderr
    assert (splat_ls.read("old.json"), sorted(os.listdir())) == (before, ["a.tf", "old.json"])
