"""Writes that fail, and output that can't be printed."""

from __future__ import annotations

import os
import subprocess
import sys

import pytest

OLD = "locals {\n  a = x.*.id\n}\n"
MANY = "".join(OLD.replace("a =", f"a{number} =") for number in range(100))
linux_only = pytest.mark.skipif(sys.platform != "linux", reason="Needs Linux's resource limits and devices.")


@pytest.fixture(autouse=True)
def _without_coverage(monkeypatch):
    """A limit on the size of files would also break the file that `coverage` writes."""
    monkeypatch.delenv("COVERAGE_PROCESS_START", raising=False)


def run(arguments, stdout=subprocess.PIPE, **options):
    command = [sys.executable, "-B", "-m", "splat_ls", *arguments.split()]
    return subprocess.run(command, stdout=stdout, stderr=subprocess.PIPE, encoding="utf-8", check=False, **options)


def limit_file_size():
    import resource

    resource.setrlimit(resource.RLIMIT_FSIZE, (1024, 1024))


@linux_only
def test_a_failed_update_keeps_the_baseline(splat_ls):
    splat_ls.write({"a.tf": MANY})
    splat_ls("check --baseline old.json --update-baseline")
    before = splat_ls.read("old.json")
    ran = run("check --baseline old.json --update-baseline", preexec_fn=limit_file_size)
    assert ran.returncode == 2
    assert "old.json: File too large" in ran.stderr
    assert (splat_ls.read("old.json"), sorted(os.listdir())) == (before, ["a.tf", "old.json"])


@linux_only
def test_fix_only_counts_what_it_has_written(splat_ls):
    splat_ls.write({"a/a.tf": MANY, "b/b.tf": OLD})
    ran = run("fix", preexec_fn=limit_file_size)
    assert (ran.returncode, ran.stderr) == (2, "error: a/a.tf: File too large\n")
    assert ran.stdout.endswith("\nFixed 1 finding in 1 file.\n100 findings left.\n")
    assert run("fix", preexec_fn=limit_file_size).stdout.endswith("\nNothing was fixed.\n100 findings left.\n")


@linux_only
@pytest.mark.parametrize("arguments", ["check --format sarif", "fix --diff", "--help"])
def test_a_full_device(splat_ls, arguments):
    splat_ls.write({"a.tf": OLD})
    with open("/dev/full", "wb") as full:
        ran = run(arguments, stdout=full)
    assert (ran.returncode, ran.stderr) == (2, "error: [Errno 28] No space left on device\n")


def test_output_is_utf8_in_any_code_page(splat_ls):
    splat_ls.write({"a.tf": OLD.replace("x", 'x.y["日本"]')})
    ran = run("check", env={**os.environ, "PYTHONIOENCODING": "cp1252"})
    assert (ran.returncode, ran.stderr) == (1, "")
    assert 'x.y["日本"][*].id' in ran.stdout
