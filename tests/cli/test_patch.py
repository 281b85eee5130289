"""`git apply` takes the patches of `fix --diff`, and makes exactly the new text."""

from __future__ import annotations

import ntpath
import os
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace

import click
import pytest

from splat_ls.cli.patch import patch, patches

LONG = "".join(f"line {number}\n" for number in range(40))
ODD_NAMES = ["a b.tf", "ümläut.tf"]
if sys.platform == "linux":
    ODD_NAMES += ["tab\t.tf", "new\nline.tf", 'quote".tf', "back\\slash.tf", os.fsdecode(b"\xff.tf")]


@pytest.mark.parametrize(
    ("old", "new"),
    [
        pytest.param("a\nb\nc\n", "a\nB\nc\n", id="one line"),
        pytest.param("a\nb", "a\nB", id="no newline at the end"),
        pytest.param("a\nb", "A\nb", id="no newline at the end, which stays"),
        pytest.param("a\r\nb\r\nc\r\n", "a\r\nB\r\nc\r\n", id="CRLF"),
        pytest.param("a\rb\nc\x0cd\u2028e\n", "a\rB\nc\x0cD\u2028e\n", id="line ends that git doesn't know"),
        pytest.param("\ufeffa\n", "\ufeffb\n", id="byte order mark"),
        pytest.param(LONG, LONG.replace("line 3\n", "x\n").replace("line 30\n", "y\nz\n"), id="two hunks"),
    ],
)
def test_git_apply_makes_the_new_text(tmp_path: Path, old: str, new: str) -> None:
    check_patch(tmp_path, {"main.tf": (old, new)})


def test_git_apply_takes_any_name(tmp_path: Path) -> None:
    check_patch(tmp_path, dict.fromkeys(("modules/a/main.tf", *ODD_NAMES), ("a\nb\n", "a\nc\n")))


def test_git_apply_works_in_a_subfolder(tmp_path: Path) -> None:
    subprocess.run(["git", "init", "-q"], cwd=tmp_path, check=True)
    check_patch(tmp_path / "envs", {"prod/main.tf": ("a\n", "b\n")})


def check_patch(folder: Path, files: dict[str, tuple[str, str]]) -> None:
    for name, (old, _) in files.items():
        path = folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(old.encode())
    text = "".join(patch(name, old, new) for name, (old, new) in files.items())
    command = ["git", "apply", "--whitespace=nowarn", "-"]
    ran = subprocess.run(command, cwd=folder, input=text.encode(), capture_output=True, check=False)
    assert (ran.returncode, ran.stderr) == (0, b""), text
    for name, (_, new) in files.items():
        assert (folder / name).read_bytes() == new.encode()


def test_files_on_another_drive(monkeypatch):
    windows = SimpleNamespace(path=ntpath, getcwd=lambda: r"C:\here", fsencode=os.fsencode)
    monkeypatch.setattr("splat_ls.cli.patch.os", windows)
    assert patches({r"D:\m\a.tf": ("a", "b")})[0] == r"D:\m"
    with pytest.raises(click.UsageError, match="several drives"):
        patches({r"D:\a.tf": ("a", "b"), r"E:\a.tf": ("a", "b")})
