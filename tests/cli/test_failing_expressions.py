"""`convert` and `explain` call failing code failing."""

import pytest

MODULE = """
variable "hosts" { type = list(object({ id = string, nics = list(object({ ip = string })) })) }
variable "on" { default = false }
variable "users" { default = { ann = { id = 1 } } }
terraform {}
resource "terraform_data" "keyed" { for_each = toset(["a"]) }
"""


@pytest.fixture(autouse=True)
def module(splat_ls):
    splat_ls.write({"main.tf": MODULE})


@pytest.mark.parametrize(
    ("form", "old", "new", "cause"),
    [
        ("splat", "var.hosts.*.nics[0].ip", "var.hosts[0].nics.ip", "has no `ip`"),
        ("for", "var.hosts.*.nics[0].ip", "[for o in var.hosts : o.nics][0].ip", "has no `ip`"),
        ("legacy", "var.hosts[*].mail", "var.hosts.*.mail", "no `mail`"),
        ("splat", "upper(var.hosts.*.id)", "upper(var.hosts[*].id)", "`upper` takes a string"),
        ("splat", "upper(disk.value.*.id)", "upper(disk.value[*].id)", "fails: `upper` takes a string"),
        ("splat", "var.users.*.id", "var.users[*].id", "with a value from a default"),
    ],
)
def test_convert_names_the_cause_and_still_converts(splat_ls, form, old, new, cause):
    ran = splat_ls(f"convert --to {form} '{old}'")
    assert (ran.status, ran.out) == (0, f"{new}\n")
    (warning,) = ran.err.splitlines()
    assert warning.startswith("The code fails")
    assert cause in warning


@pytest.mark.parametrize(
    "code",
    [
        "var.hosts.*.nics",
        "try(var.hosts[*].mail, [])",
        "terraform_data.keyed[*].id",
        "disk.value[*].id",
        "var.on && [1].*[4] == 1",
    ],
)
def test_convert_does_not_say_that_a_working_result_fails(splat_ls, code):
    ran = splat_ls(f"convert --to for '{code}'")
    assert ran.status == 0
    assert "fails" not in ran.err


@pytest.mark.parametrize("code", ["var.hosts[*].id[0]", "var.hosts[*].nics.ip", "[var.hosts[*].id[0], 1]"])
def test_explain_gives_no_type_or_value(splat_ls, code):
    labels = {line.partition(":")[0] for line in splat_ls(f"explain '{code}'").out.splitlines()}
    assert labels & {"Error", "Warning"}
    assert not labels & {"Type", "Value"}


def test_explain_keeps_the_value_if_a_condition_prevents_the_failure(splat_ls):
    assert "Default:  false" in splat_ls("explain 'var.on && [1].*[4] == 1'").out
