"""`git apply` and `patch` take the patches of `fix --diff`, and make exactly the new text."""

from __future__ import annotations

import ntpath
import os
import random
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace

import click
import pytest

from splat_ls.base.span import Span, TextEdit, apply_edits, difference
from splat_ls.cli.composed_edits import composed
from splat_ls.cli.patch import patch, patches
from splat_ls.workspace.files import encode_text
from tests.support.engine import SEED

LONG = "".join(f"line {number}\n" for number in range(40))
ODD_NAMES = ["a b.tf", "ümläut.tf"]
if sys.platform == "linux":
    ODD_NAMES += ["tab\t.tf", "new\nline.tf", 'quote".tf', "back\\slash.tf", os.fsdecode(b"\xff.tf")]
APPLY = {"git": ["git", "apply", "--whitespace=nowarn", "-"]}
if sys.platform == "linux":
    APPLY["patch"] = ["patch", "-p1", "--fuzz=0", "--force"]  # Other systems lack GNU's `patch`.
# "\udcff" is how an invalid byte is read. Several words look like a part of a patch.
WORDS = ["", "", "a", "b", "}", " ", "\r", "\x0c", "\u2028", "# \udcff", "\U0001f600", "-- a", "++ b", "@@", "\\"]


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


@pytest.mark.parametrize(
    ("old", "new", "hunks"),
    [
        ("a\n", "b\n", "@@ -1 +1 @@\n-a\n+b\n"),
        ("", "b\n", "@@ -0,0 +1 @@\n+b\n"),
        ("[\n1\n]\n", "f([\n1\n])\n", "@@ -1,3 +1,3 @@\n-[\n+f([\n 1\n-]\n+])\n"),
        ("a\n1\n2\n", "1\n2\nb\n", "@@ -1,3 +1,3 @@\n-a\n 1\n 2\n+b\n"),
    ],
)
def test_text_of_a_patch(old, new, hunks):
    assert patch("x", old, [difference(old, new)]) == f"--- a/x\n+++ b/x\n{hunks}"


@pytest.mark.parametrize(
    ("line", "headers"),
    [(17, ["@@ -8,14 +8,14 @@"]), (18, ["@@ -8,7 +8,7 @@", "@@ -16,7 +16,7 @@"])],
)
def test_changes_share_a_hunk_if_their_contexts_meet(line, headers):
    starts = [LONG.index("line 10"), LONG.index(f"line {line}")]
    text = patch("x", LONG, [TextEdit(Span(start, start + 1), "L") for start in starts])
    assert [line for line in text.split("\n") if line.startswith("@@")] == headers


def test_edits_that_change_nothing_have_no_patch():
    assert patch("x", "a\n", [TextEdit(Span(0, 1), "a")]) == ""


@pytest.mark.parametrize("program", APPLY)
def test_random_rounds_of_edits(tmp_path, program):
    rng = random.Random(SEED)
    expected = {}
    text = ""
    for number in range(300):
        line_end = rng.choice(["\n", "\r\n"])
        old = rng.choice(["", "\ufeff"]) + random_lines(rng, line_end, most=40) + rng.choice(["", line_end])
        new = old
        edits = ()
        for _ in range(rng.randint(1, 3)):
            later = random_edits(rng, new, line_end)
            new = apply_edits(new, later)
            edits = composed(edits, later, result=new)
        name = f"{number}.tf"
        (tmp_path / name).write_bytes(encode_text(old))
        expected[name] = new
        text += patch(name, old, edits)
    check_applies(tmp_path, text, expected, program)


def test_a_long_edit_only_shows_the_lines_that_differ():
    items = "  {\n    a = 1\n  },\n" * 100
    old = f"[\n{items}]\n"
    text = patch("x", old, [difference(old, f"toset([\n{items}])\n")])
    assert [line for line in text.split("\n")[2:] if line.startswith(("-", "+"))] == ["-[", "+toset([", "-]", "+])"]


def test_repeated_lines_between_fixes_are_unchanged(splat_ls):
    block = 'resource "x" "r%d" {\n  a = var.l.*.a\n  b = 1\n  c = 2\n  d = var.l.*.d\n}\n\n'
    splat_ls.write({"main.tf": 'variable "l" { type = list(any) }\n' + "".join(block % n for n in range(40))})
    removed = [line for line in splat_ls("fix --diff").out.split("\n") if line.startswith("- ")]
    assert removed == ["-  a = var.l.*.a", "-  d = var.l.*.d"] * 40


@pytest.mark.parametrize("program", APPLY)
@pytest.mark.parametrize("source", ["main.tf", "- --stdin-filename main.tf"])
def test_the_patch_makes_what_fix_writes(splat_ls, source, program):
    # The index of `nested` is inside the outer splat's edit, so its fix needs a second round.
    lines = [
        '\ufeffvariable "l" { type = list(any) }',
        "locals {",
        "  # \udcff \x0c \u2028",
        "  nested = var.l.*.a[length(var.l.*.b)]",
        "  last = var.l.*.c",
        "}",
    ]
    old = encode_text("\r\n".join(lines))
    file = splat_ls.folder / "main.tf"
    file.write_bytes(old)
    command = [sys.executable, "-m", "splat_ls", "fix", "--diff", *source.split()]
    printed = subprocess.run(command, input=old, capture_output=True, check=False).stdout
    splat_ls("fix")
    fixed = file.read_bytes()
    assert b".*" not in fixed

    file.write_bytes(old)
    subprocess.run(APPLY[program], input=printed, check=True)
    assert file.read_bytes() == fixed


def random_lines(rng, line_end, most):
    """Returns some lines, without a line end after the last one."""
    return line_end.join(rng.choices(WORDS, k=rng.randint(1, most)))


def random_edits(rng, text, line_end):
    """Returns sorted edits that may touch each other, but don't overlap."""
    edits = []
    end = 0
    while (start := end + rng.choice([0, 1, 5, 20, 40])) <= len(text):
        end = min(start + rng.choice([0, 1, 2, 10]), len(text))
        edits.append(TextEdit(Span(start, end), random_lines(rng, line_end, most=3)))
    return sorted(edits)


def check_patch(folder: Path, files: dict[str, tuple[str, str]]) -> None:
    for name, (old, _) in files.items():
        path = folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(old.encode())
    text = "".join(patch(name, old, [difference(old, new)]) for name, (old, new) in files.items())
    check_applies(folder, text, {name: new for name, (_, new) in files.items()}, "git")


def check_applies(folder, text, expected, program):
    ran = subprocess.run(APPLY[program], cwd=folder, input=encode_text(text), capture_output=True, check=False)
    assert (ran.returncode, ran.stderr) == (0, b""), ran.stdout
    assert b"offset" not in ran.stdout  # `patch` has had to search for a hunk.
    for name, new in expected.items():
        assert (folder / name).read_bytes() == encode_text(new)


def test_files_on_another_drive(monkeypatch):
    windows = SimpleNamespace(path=ntpath, getcwd=lambda: r"C:\here", fsencode=os.fsencode)
    monkeypatch.setattr("splat_ls.cli.patch.os", windows)
    assert patches({r"D:\m\a.tf": ("a", [])})[0] == r"D:\m"
    with pytest.raises(click.UsageError, match="several drives"):
        patches({r"D:\a.tf": ("a", []), r"E:\a.tf": ("a", [])})
