"""A message interrupts a check. That changes no finding, and can't keep the check from finishing."""

from __future__ import annotations

import asyncio
import random
import re
from functools import partial
from threading import Event
from types import SimpleNamespace

import pytest

from splat_ls.base.cancellation import CheckInterrupted, checkpoint, run_interruptibly
from splat_ls.base.span import Span, difference
from splat_ls.lint.settings import Settings
from splat_ls.rules import RULES
from splat_ls.server.cache import FindingCache
from splat_ls.server.inbox import Inbox
from splat_ls.server.scheduler import Scheduler
from splat_ls.workspace.workspace import Workspace
from tests.server import staged_module
from tests.server.edited_modules import CALLER_AND_CALLED, SWAPS
from tests.support.engine import SEED
from tests.support.findings import files_of
from tests.support.folders import write
from tests.support.slow import slow_except_first

DEFAULTS = Settings()
ALL = Span(0, 1_000_000)
MODULES = {
    "nested calls": {**CALLER_AND_CALLED, "m/inner/main.tf": 'output "offset" { value = 2 }\n'},
    "environments": {**staged_module.FILES, "envs/prod.tfvars": "on = false\nzones = []\n"},
    **{rule.code: files_of(rule.examples) for rule in RULES},
}


def opened(folder, files):
    workspace = Workspace([rule.code for rule in RULES], pytest.fail)
    for name, text in files.items():
        workspace.open(str(folder / name), text)
    return workspace


def findings(workspace, cache, path):
    return cache.check(workspace.tree(path), workspace.module(path), DEFAULTS, selection=ALL)


def interrupt(check, rng, times):
    """Starts a check several times, and interrupts it at random. Returns the number of interruptions."""
    for interruptions in range(times):
        answers = iter([False] * rng.randint(0, 2 * interruptions))
        try:
            run_interruptibly(check, should_stop=partial(next, answers, True))
        except CheckInterrupted:
            continue
        return interruptions
    return times


@pytest.mark.parametrize("name", slow_except_first(MODULES))
def test_interruptions_change_no_finding(tmp_path, name):
    rng = random.Random(f"{SEED} {name}")
    files = dict(MODULES[name])
    write(tmp_path, files)
    path = str(tmp_path / "main.tf")
    workspace = opened(tmp_path, files)
    check = partial(findings, workspace, FindingCache(RULES), path)
    assert interrupt(check, rng, times=200)
    assert check() == findings(opened(tmp_path, files), FindingCache(RULES), path)

    # The message may be an edit. The next version of the module then inherits the caches of an unfinished check.
    for _ in range(3):
        for old, new in rng.sample(SWAPS, k=3):
            edited = rng.choice(["main.tf", *files])
            text = re.sub(old, new, files[edited], count=1)
            workspace.change(str(tmp_path / edited), difference(files[edited], text))
            files[edited] = text
            interrupt(check, rng, times=rng.randint(1, 20))
        assert check() == findings(opened(tmp_path, files), FindingCache(RULES), path), files


async def attempts_until_done(message_waits, between_batches):
    """Runs a step that caches nothing, and returns how often it has started."""
    scheduler = Scheduler(Inbox(message_waits))
    done = asyncio.Event()
    attempts = 0

    def step():
        nonlocal attempts
        attempts += 1
        asyncio.get_running_loop().call_soon(between_batches)
        checkpoint()

    def job():
        yield from scheduler.run_step(step)
        done.set()

    scheduler.start(job())
    await asyncio.wait_for(done.wait(), 60)
    return attempts


@pytest.fixture
def message_waits(monkeypatch):
    """The flag of a scheduler whose every step outlasts its batch."""
    monkeypatch.setattr("splat_ls.server.scheduler.BATCH_SECONDS", 0)
    monkeypatch.setattr("splat_ls.server.scheduler._PROMPT_RESTARTS", 3)
    monkeypatch.setattr("splat_ls.server.scheduler._FIRST_GRACE_SECONDS", 60)
    return Event()


async def test_only_a_waiting_message_interrupts_a_step(message_waits):
    assert await attempts_until_done(message_waits, between_batches=message_waits.clear) == 1
    message_waits.set()
    assert await attempts_until_done(message_waits, between_batches=message_waits.clear) == 2


async def test_a_stream_of_messages_does_not_starve_a_step(message_waits):
    message_waits.set()
    assert await attempts_until_done(message_waits, between_batches=message_waits.set) == 4


def test_a_step_that_outlasts_the_first_grace_period_still_finishes(monkeypatch):
    clock = SimpleNamespace(seconds=0)
    monkeypatch.setattr("splat_ls.server.scheduler.time", SimpleNamespace(monotonic=lambda: clock.seconds))
    monkeypatch.setattr("splat_ls.server.scheduler._MAX_PAUSE_SECONDS", 0)
    message_waits = Event()
    message_waits.set()

    def step():
        clock.seconds += 1
        assert clock.seconds < 100, "The step is starved."
        checkpoint()
        return "done"

    assert asyncio.run(Scheduler(Inbox(message_waits)).result_of(step)) == "done"


@pytest.mark.usefixtures("message_waits")
async def test_a_slow_step_is_interrupted_if_messages_cannot_be_seen():
    assert await attempts_until_done(None, between_batches=lambda: None) == 4
