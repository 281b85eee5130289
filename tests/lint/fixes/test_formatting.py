import subprocess

import pytest

from splat_ls.base.span import Span, TextEdit
from splat_ls.lint.fixes.formatting import formatted, keep_formatted
from tests.support.engine import binary

each_layout = pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("a = 1\ntags = {}\n", "a    = 1\ntags = {}\n"),
        ("a = 1\ntags = {\nb = 2\n}\n", "a = 1\ntags = {\n  b = 2\n}\n"),
        ("a = 1 # one\nb = 100 # many\n", "a = 1   # one\nb = 100 # many\n"),
        ("a = 1 /* one */\nb = 100 /* many */\n", "a = 1 /* one */\nb = 100 /* many */\n"),
        ("a = [for o in (b) : o]\n", "a = [for o in(b) : o]\n"),
    ],
)


@each_layout
def test_formatted(text, expected):
    assert formatted(text) == expected


@pytest.mark.engine
@each_layout
def test_engine_agrees(text, expected):
    assert subprocess.check_output([binary(), "fmt", "-"], input=text, text=True) == expected


def test_edits_that_keep_the_layout_stay_apart():
    edits = (TextEdit(Span(4, 5), "3"), TextEdit(Span(10, 11), "4"))
    assert keep_formatted("a = 1\nb = 2\n", edits) == edits
