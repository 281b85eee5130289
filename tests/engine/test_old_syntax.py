"""Terraform 0.11 reads the values that we call old, and refuses the others. SPLAT_LS_OLD_ENGINE names its command."""

import os
import subprocess

import pytest

from tests.support.old_syntax import MODERN_DESCRIPTIONS, MODERN_VALUES, MODULE, OLD_DESCRIPTIONS, OLD_VALUES
from tests.support.terraform import is_valid, write

pytestmark = pytest.mark.old_engine


@pytest.mark.parametrize("value", [*OLD_VALUES, *MODERN_VALUES])
def test_terraform_0_11_only_reads_the_old_values(tmp_path, value):
    write(tmp_path, {"main.tf": MODULE % value})
    assert is_valid(tmp_path, engine=os.environ["SPLAT_LS_OLD_ENGINE"]) is (value in OLD_VALUES)


@pytest.mark.parametrize("block", [*OLD_DESCRIPTIONS, *MODERN_DESCRIPTIONS])
def test_terraform_0_11_only_reads_the_old_descriptions(tmp_path, block):
    write(tmp_path, {"main.tf": MODULE % "1" + block})
    # Run `get`, which only loads the module, because `validate` would fail for the lack of a provider.
    loaded = subprocess.run([os.environ["SPLAT_LS_OLD_ENGINE"], "get"], cwd=tmp_path, capture_output=True, check=False)
    assert (loaded.returncode == 0) is (block in OLD_DESCRIPTIONS)
