"""Settings files, and the options that override them."""

import pytest

OLD = "locals {\n  ids = var.hosts.*.id\n}\n"
FILES = dict.fromkeys(("a.tf", "net/a.tf", "net/vendor/a.tf", "vendor/a.tf"), OLD)


def skipped(splat_ls):
    """Returns the files that `fix` hasn't changed."""
    return [name for name in FILES if splat_ls.read(name) == OLD]


@pytest.mark.parametrize(
    ("globs", "expected"),
    [
        (["vendor"], ["net/vendor/a.tf", "vendor/a.tf"]),
        (["./vendor"], ["vendor/a.tf"]),
        (["./vendor/**"], ["vendor/a.tf"]),
        (["vendor", "!./vendor"], ["net/vendor/a.tf"]),
    ],
)
def test_exclude(splat_ls, globs, expected):
    splat_ls.write({**FILES, ".splat-ls.toml": f"exclude = {globs}"})
    assert splat_ls("fix").status == 0
    assert skipped(splat_ls) == expected
