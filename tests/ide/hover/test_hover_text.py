"""The whole hovers in `hovers/`, as plain text. tests/support/hovers.py describes their format."""

from pathlib import Path

import pytest

from tests.support.hovers import check_hover, examples_in

TOPICS = sorted(Path(__file__).parent.glob("hovers/*.txt"))


@pytest.mark.parametrize(("path", "number"), examples_in(*TOPICS))
def test_hover(path, number):
    check_hover(path, number)
