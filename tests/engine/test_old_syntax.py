"""Terraform 0.11 reads the values that we call old, and refuses the others. SPLAT_LS_OLD_ENGINE names its command."""

import os
import subprocess

import pytest

from tests.support.old_syntax import MODERN_VALUES, MODULE, OLD_VALUES

pytestmark = pytest.mark.old_engine


@pytest.mark.parametrize("value", [*OLD_VALUES, *MODERN_VALUES])
def test_terraform_0_11_only_reads_the_old_values(tmp_path, value):
    (tmp_path / "main.tf").write_text(MODULE % value, "utf-8")
    done = subprocess.run(
        [os.environ["SPLAT_LS_OLD_ENGINE"], "validate", "-no-color"],
        cwd=tmp_path,
        capture_output=True,
        encoding="utf-8",
        check=False,
        timeout=60,
        env={**os.environ, "CHECKPOINT_DISABLE": "1"},
    )
    assert (done.returncode == 0) is (value in OLD_VALUES), done.stderr
