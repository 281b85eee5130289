"""The snippets in `cases/`. tests/support/snippets.py describes their format."""

from pathlib import Path

import pytest

from tests.support.snippets import check_snippet, snippets_in


@pytest.mark.parametrize(("path", "number"), list(snippets_in(Path(__file__).parent / "cases")))
def test_snippet(path, number):
    check_snippet(path, number)
