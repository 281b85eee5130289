"""Wildcards in paths, which the shells of Windows don't expand."""

from __future__ import annotations

import re

import pytest

OLD = "locals {\n  x = var.m.*.a\n}\n"


@pytest.fixture(autouse=True)
def files(splat_ls):
    splat_ls.write(dict.fromkeys(["b.tf", "a.tf", "ab.tf", "m1/c.tf", "m[1]/d.tf", ".terraform/e.tf"], OLD))


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        ("*.tf", ["a.tf", "ab.tf", "b.tf"]),
        ("?.tf a.tf", ["a.tf", "b.tf"]),
        ("m?", ["m1/c.tf"]),
        ("**/?.tf", ["a.tf", "b.tf", "m1/c.tf", "m[1]/d.tf"]),
        ("m[1]/*.tf", ["m[1]/d.tf"]),
        ("--exclude a*.tf", ["b.tf", "m1/c.tf", "m[1]/d.tf"]),
    ],
)
def test_paths_are_expanded(splat_ls, arguments, expected):
    ran = splat_ls(f"check --format concise {arguments}")
    assert re.findall(r"(?m)^(.+):2:\d+:", ran.out) == expected


def test_fix_expands_them_too(splat_ls):
    assert splat_ls("fix a*.tf").out == "Fixed 2 findings in 2 files.\n"
    assert splat_ls.read("b.tf") == OLD


@pytest.mark.parametrize("path", ["*.tofu", "[ab].tf"])
def test_a_path_that_matches_nothing_is_an_error(splat_ls, path):
    ran = splat_ls(f"check {path}")
    assert (ran.status, ran.err) == (2, f"error: {path}: No such file or folder\n")
