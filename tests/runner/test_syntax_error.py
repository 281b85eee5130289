"""The examples of `syntax-error`."""

from pathlib import Path

import pytest

from tests.support.examples import check_examples, rules_in


@pytest.mark.parametrize("rule", rules_in(group=None))
def test_examples(rule):
    check_examples(rule, snapshots=Path(__file__).parent / "snapshots")
