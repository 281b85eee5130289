"""Mutates valid files, and compares their syntax errors with what the engine's `fmt` refuses."""

import os
import random
import re
import subprocess
from pathlib import Path

import pytest

from splat_ls.hcl.syntax.parse_errors import ParseErrorKind
from splat_ls.hcl.syntax.tree import Tree
from tests.support.engine import SEED, binary
from tests.support.trees import all_parse_errors

ROOT = Path(__file__).parents[2]
VALID = sorted(
    path for folder in ("docs/shop", "tests/examples", "editors/web/examples") for path in (ROOT / folder).glob("*.tf")
)
INSERTED = [*'{}[]()",.:=?#$\\ \n', "=>", "${", "/* a */", "for "]
SHORT_BLOCKS = """
resource "acme_rule" "short" {
  limits { size = 1 }
  dynamic "action" {
    for_each = []
    content {
      allow {}
    }
  }
}
"""
BLOCK_SLIPS = [
    (r"(?<=\{)\n\s*(?=\w)", " "),
    (r"(?<=[\w\"\]}])\n\s*(?=\})", " "),
    (r"(?<=\})\n\s*(?=\w)", " "),
    (r"(?<=\{) (?=size)", "\n"),
    (r"(?<=size = 1) (?=\})", "\n"),
    (r"(?<=\{ )size = 1", "allow {}"),
    (r"(?<=[{}])(?=\n)", " /* note */"),
    (r"(?<=[{}])(?=\n)", " /* note */ # note"),
    (r'(?=" \{)', "-${var.stage}"),
    (r'(?=" \{)', "-$${stage}"),
]
"""Each is `(pattern for a place, the text to write there)`. Some leave the file valid."""


def mutated(text, rng):
    """Drops, doubles or inserts a little text, at a punctuation mark or a whole line."""
    start, end = rng.choice(list(re.finditer(rng.choice([r"[^\w ]", r".*\n"]), text))).span()
    old = text[start:end]
    return text[:start] + rng.choice(["", old * 2, rng.choice(INSERTED) + old]) + text[end:]


def with_slip_in_block(text, rng):
    """Adds or removes a line break beside a brace, or changes a label."""
    pattern, new = rng.choice(BLOCK_SLIPS)
    start, end = rng.choice(list(re.finditer(pattern, text))).span()
    return text[:start] + new + text[end:]


def refused_files(folder):
    command = [binary(), "fmt", "-no-color", "-write=false"]
    environment = {**os.environ, "CHECKPOINT_DISABLE": "1"}
    done = subprocess.run(command, cwd=folder, env=environment, capture_output=True, encoding="utf-8", check=False)
    return set(re.findall(r"on (\d+\.tf) line", done.stderr))


@pytest.mark.engine
def test_only_what_fmt_refuses_is_a_syntax_error(tmp_path):
    rng = random.Random(SEED)
    reported = set()
    for number in range(1_000):
        text = mutated(rng.choice(VALID).read_text("utf-8"), rng)
        (tmp_path / f"{number}.tf").write_text(text, "utf-8")
        if any(error.kind is not ParseErrorKind.UNSUPPORTED for error in all_parse_errors(Tree.of(text))):
            reported.add(f"{number}.tf")

    refused = refused_files(tmp_path)
    assert reported - refused == set()
    assert 300 < len(refused) < 900
    assert len(reported) > 0.95 * len(refused)


@pytest.mark.engine
def test_a_slip_in_a_block_is_one_error_if_fmt_refuses_it(tmp_path):
    rng = random.Random(SEED)
    error_counts = {}
    for number in range(1_000):
        text = with_slip_in_block(rng.choice(VALID).read_text("utf-8") + SHORT_BLOCKS, rng)
        (tmp_path / f"{number}.tf").write_text(text, "utf-8")
        if errors := list(all_parse_errors(Tree.of(text))):
            error_counts[f"{number}.tf"] = len(errors)

    refused = refused_files(tmp_path)
    assert error_counts == dict.fromkeys(refused, 1)
    assert 300 < len(refused) < 900
