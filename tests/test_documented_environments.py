"""The manual's recipe for checking dev and prod in CI works. A shell runs its commands as they're written."""

import os
import re
import subprocess
import sys
from pathlib import Path
from textwrap import dedent

import pytest

from tests.support.terraform import write

pytestmark = pytest.mark.skipif(sys.platform == "win32", reason="The recipe is for a POSIX shell.")

PAGE = (Path(__file__).parents[1] / "docs" / "ci.md").read_text("utf-8")
(SECTION,) = [section for section in PAGE.split("\n## ") if section.startswith("Checking dev and prod")]
RECORD, JOB, OTHER_MODULES, SECOND_ROOT = map(dedent, re.findall(r"```sh\n(.*?)```", SECTION, re.DOTALL))

# Each plan needs common.tfvars, because `regions` has too few elements by default.
# dev has too few `zones`, and its baseline accepts that.
FILES = {
    "app/main.tf": """\
variable "regions" { default = ["north"] }
variable "zones" { type = list(string) }
output "second_region" { value = var.regions[1] }
output "second_zone" { value = var.zones[1] }
""",
    "vars/common.tfvars": 'regions = ["north", "south"]\nzones = ["a", "b"]\n',
    "vars/dev.tfvars": 'zones = ["a"]\n',
    "vars/prod.tfvars": 'zones = ["a", "b", "c"]\n',
}

# Some CI systems stop a script at its first failing command, and others don't.
each_shell = pytest.mark.parametrize("options", ["-c", "-ec"])


def run(script, options="-ec"):
    path = f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}"
    environment = {**os.environ, "PATH": path}
    return subprocess.run(["sh", options, script], env=environment, capture_output=True, text=True, check=False)


@pytest.fixture(autouse=True)
def _in_a_repository_with_baselines(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    write(tmp_path, FILES)
    recorded = run(RECORD)
    assert recorded.returncode == 0, recorded.stderr


def test_the_baselines_only_have_their_own_findings():
    assert "var.zones[1]" in Path("baseline-dev.json").read_text()
    assert "var." not in Path("baseline-prod.json").read_text()


@each_shell
def test_the_job_passes_without_new_findings(options):
    job = run(JOB, options)
    assert job.returncode == 0, job.stdout + job.stderr


@each_shell
def test_a_failure_in_prod_alone_fails_the_job(options):
    # dev's baseline accepts the same finding.
    Path("vars/prod.tfvars").write_text('zones = ["a"]\n')
    job = run(JOB, options)
    dev, prod = job.stdout.split("Checking prod\n")
    assert job.returncode == 1
    assert "No new findings" in dev
    assert "With prod.tfvars, `var.zones` has no `[1]`" in prod


@each_shell
def test_a_failure_in_dev_alone_fails_the_job(options):
    Path("vars/dev.tfvars").write_text('regions = ["north"]\n')
    job = run(JOB, options)
    dev, prod = job.stdout.split("Checking prod\n")
    assert job.returncode == 1
    assert "With dev.tfvars, `var.regions` has no `[1]`" in dev
    assert "No new findings" in prod


@each_shell
def test_a_missing_baseline_fails_the_job(options):
    Path("baseline-prod.json").unlink()
    assert run(JOB, options).returncode == 1
    assert not Path("baseline-prod.json").exists()


def test_a_repaired_mistake_in_tfvars_is_no_longer_accepted_after_an_update():
    write(Path(), {"app/disk.tf": 'variable "disk" { type = object({ size = optional(number) }) }\n'})
    prod = Path("vars/prod.tfvars")
    with_typo = prod.read_text() + "disk = { sise = 1 }\n"
    for text in (with_typo, with_typo.replace("sise", "size")):
        prod.write_text(text)
        run(RECORD)
        assert run(JOB).returncode == 0
    prod.write_text(with_typo)
    job = run(JOB)
    assert job.returncode == 1
    assert "ignored-attribute" in job.stdout


def test_a_second_root_module_is_checked_with_its_own_environments():
    # Only `app`'s values in dev, and the module's own values in test, have too few `zones`.
    bootstrap = 'variable "zones" { type = list(string) }\noutput "second_zone" { value = var.zones[1] }\n'
    write(Path(), {"app/bootstrap/main.tf": bootstrap, "app/bootstrap/test.tfvars": 'zones = ["a"]\n'})
    assert "With dev.tfvars" in run(JOB).stdout
    (option,) = re.findall(r"add `(--extend-exclude .+?)`", SECTION)
    assert run(JOB.replace("check app", f"check app {option}")).returncode == 0
    step = run(SECOND_ROOT)
    assert step.returncode == 1
    assert "With test.tfvars, `var.zones` has no `[1]`" in step.stdout


def test_the_separate_step_only_checks_the_other_modules():
    write(Path(), {"modules/app/main.tf": 'variable "hosts" {}\noutput "ids" { value = var.hosts.*.id }\n'})
    step = run(OTHER_MODULES)
    assert step.returncode == 1
    assert re.findall(r"(?m)^(\S+\.tf):", step.stdout) == ["modules/app/main.tf"]
