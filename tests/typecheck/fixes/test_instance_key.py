"""What the fixes for wrong references make of them, and whether it plans."""

from __future__ import annotations

import pytest

from tests.typecheck.fixes.wrong_references import RECORD, record


def test_fixes() -> None:
    assert record(asks_engine=False) == RECORD.read_text("utf-8")


def test_no_fix_fails() -> None:
    assert "FAILS" not in RECORD.read_text("utf-8")


@pytest.mark.engine
def test_plans() -> None:
    assert record(asks_engine=True) == RECORD.read_text("utf-8")
