"""`--var-file` recognizes a called module that's checked under another path."""

from pathlib import Path

import pytest

CHILD = 'variable "size" { type = number }\n'


@pytest.mark.parametrize(("source", "checked"), [("../link/net", "."), ("../lib/net", "app link")])
def test_a_child_behind_a_link_is_no_root_module(splat_ls, source, checked):
    caller = f'variable "size" {{}}\nmodule "net" {{\n  source = "{source}"\n  size   = 1\n}}\n'
    splat_ls.write({"app/main.tf": caller, "lib/net/main.tf": CHILD, "prod.tfvars": 'size = "large"\n'})
    (splat_ls.folder / "link").symlink_to(Path("lib"), target_is_directory=True)
    assert splat_ls(f"check {checked} --var-file prod.tfvars").status == 0
    assert splat_ls("check lib/net --var-file prod.tfvars").status == 1
