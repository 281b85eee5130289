"""Worker processes are forked on Linux. On macOS and Windows, each one is a new Python."""

import multiprocessing
import sys

import pytest


def test_a_worker_imports_nothing_from_the_current_folder_but_works_in_it(splat_ls, monkeypatch):
    spawn = multiprocessing.get_context("spawn")
    monkeypatch.setattr("multiprocessing.get_context", lambda _method: spawn)
    splat_ls.write({f"m{number}/main.tf": 'variable "size" {}\n' for number in range(100)})
    splat_ls.write({"multiprocessing.py": "open('executed', 'w').close()\n", "m7/dev.tfvars": "size = [\n"})
    ran = splat_ls("check --jobs 2 --exclude ./m7/dev.tfvars")
    assert not (splat_ls.folder / "executed").exists()
    assert (ran.out, ran.err) == ("No findings in 100 files.\n", "")


@pytest.mark.skipif(sys.platform != "linux", reason="Workers are only forked on Linux")
def test_forked_workers_need_no_current_folder(splat_ls, monkeypatch):
    splat_ls.write({f"m{number}/main.tf": 'variable "hosts" {}\n' for number in range(100)})
    splat_ls.write({"m7/ids.tf": "locals { ids = var.hosts.*.id }\n"})
    deleted = splat_ls.folder / "deleted"
    deleted.mkdir()
    monkeypatch.chdir(deleted)
    deleted.rmdir()
    ran = splat_ls(f"check --jobs 2 {splat_ls.folder}")
    assert (ran.status, ran.err) == (1, "")
    assert ran.out.startswith(f"{splat_ls.folder}/m7/ids.tf:1:16: information[legacy-splat]")


def test_spawned_workers_get_the_callers_that_the_settings_allow(splat_ls, monkeypatch):
    spawn = multiprocessing.get_context("spawn")
    monkeypatch.setattr("multiprocessing.get_context", lambda _method: spawn)
    splat_ls.write({f"m{number}/main.tf": "locals { a = var.gone }\n" for number in range(100)})
    splat_ls.write({f"{name}.tf": f'module "{name}" {{ source = "./{name}" }}\n' for name in ("m1", "m2")})
    splat_ls.write({"other.toml": 'exclude = ["./m2.tf"]'})
    finding, _ = splat_ls("check --jobs 2 --config other.toml --format concise").out.splitlines()
    assert finding.startswith("m1/main.tf:1:14: warning[unknown-name]")
