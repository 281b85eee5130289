"""Signals, dead workers and fatal crashes never end with the status that means findings."""

import os
import signal
import subprocess
import sys

import pytest

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="Needs signals, and workers that are forked.")

OLD = "locals {\n  a = x.*.id\n}\n"
MODULES = {f"{number}/main.tf": OLD + "terraform {}\n" for number in range(100)}
"""Only the workers open these files, because a module with a `terraform` block needs no search for its callers."""
PROGRAM = """
import os, signal, sys
from splat_ls.__main__ import main

def on_event(event, arguments):
    if event == {event!r} and any(str(argument).endswith({file!r}) for argument in arguments):
        {action}

signal.signal(signal.SIGINT, signal.default_int_handler)
sys.addaudithook(on_event)
main()
"""


def run(arguments, *, event, file, action):
    """Runs splat-ls, with an action just before it accesses a file. Returns when the workers have closed the pipes."""
    command = [sys.executable, "-c", PROGRAM.format(event=event, file=file, action=action), *arguments.split()]
    return subprocess.run(command, capture_output=True, encoding="utf-8", timeout=120, check=False)


@pytest.mark.parametrize("name", ["SIGINT", "SIGTERM", "SIGKILL"])
def test_a_signal_also_ends_a_busy_worker(splat_ls, name):
    splat_ls.write(MODULES)
    action = f"os.kill(os.getppid(), signal.{name}); signal.pause()"
    ran = run("check --jobs 2", event="open", file="/50/main.tf", action=action)
    assert (ran.returncode, ran.stdout, ran.stderr) == (-signal.Signals[name], "", "")


def test_a_killed_worker(splat_ls):
    splat_ls.write(MODULES)
    action = "signal.raise_signal(signal.SIGKILL)"
    ran = run("check --jobs 2 --baseline old.json --update-baseline", event="open", file="/50/main.tf", action=action)
    assert (ran.returncode, ran.stdout) == (2, "")
    assert ran.stderr == "error: A worker process was killed, perhaps for lack of memory. Try --jobs 1\n"
    assert not os.path.exists("old.json")


@pytest.mark.parametrize("name", ["SIGINT", "SIGTERM"])
def test_a_signal_during_a_write(splat_ls, name):
    splat_ls.write({"a.tf": OLD, "b.tf": OLD})
    ran = run("fix", event="os.rename", file="b.tf", action=f"signal.raise_signal(signal.{name})")
    assert (ran.returncode, ran.stderr) == (-signal.Signals[name], "Interrupted after fixing 1 finding in 1 file.\n")
    assert (splat_ls.read("b.tf"), sorted(os.listdir())) == (OLD, ["a.tf", "b.tf"])


def test_a_crash_outside_of_any_file(splat_ls):
    splat_ls.write({"a/a.tf": OLD})
    ran = run("check", event="os.scandir", file="/a", action="raise KeyError('SECRET'.lower())")
    assert ran.returncode == 2
    assert ran.stderr.startswith("error: Stopped by an internal error (KeyError)\nTraceback")
    assert "secret" not in ran.stderr


def test_a_crash_in_the_search_for_callers_reaches_the_worker(splat_ls):
    in_doubt = """variable "zones" { default = ["west"] }
resource "terraform_data" "a" { for_each = toset(var.zones) }
moved {
  from = terraform_data.a[0]
  to   = terraform_data.a["wset"]
}
"""
    splat_ls.write({**MODULES, "0/moved.tf": in_doubt, "other/main.tf": ""})
    folders = " ".join(map(str, range(100)))
    ran = run(f"check --jobs 2 {folders}", event="os.scandir", file="/other", action="raise KeyError")
    assert ran.returncode == 2
    assert ran.stderr == "error: 0/moved.tf:3: This value isn't checked because of an internal error (KeyError)\n"
