"""Terraform 0.11 reads the values that we call old, and refuses the others. SPLAT_LS_OLD_ENGINE names its command."""

import os

import pytest

from tests.support.old_syntax import MODERN_VALUES, MODULE, OLD_VALUES
from tests.support.terraform import is_valid, write

pytestmark = pytest.mark.old_engine


@pytest.mark.parametrize("value", [*OLD_VALUES, *MODERN_VALUES])
def test_terraform_0_11_only_reads_the_old_values(tmp_path, value):
    write(tmp_path, {"main.tf": MODULE % value})
    assert is_valid(tmp_path, engine=os.environ["SPLAT_LS_OLD_ENGINE"]) is (value in OLD_VALUES)
