"""The summary says if a call has more instances than are checked one by one."""

import pytest

SENTENCE = "too many instances to check each one: the limit is 25, including nested calls."
SIZE = 'variable "size" { default = 1 }\n'


def call(count, size="count.index", source="./leaf", name="a"):
    return f'module "{name}" {{\n  source = "{source}"\n  count = {count}\n  size = {size}\n}}\n'


@pytest.fixture(autouse=True)
def modules(splat_ls):
    splat_ls.write({"leaf/main.tf": SIZE, "outer/main.tf": SIZE + call("var.size", source="../leaf")})


@pytest.mark.parametrize(
    ("code", "is_past_limit"),
    [
        (call(26), True),
        (call(180), True),
        (call(25), False),
        (call(40, size=1), False),  # One evaluation covers all instances.
        (call(40, source="acme/leaf/aws"), False),  # Another sentence says that the module isn't installed.
        (call(1, size=26, source="./outer"), True),
        (call(0, size=26, source="./outer"), False),
        (call(5, size="count.index + 1", source="./outer"), False),
        (call(5, size="count.index + 6", source="./outer"), True),
    ],
)
def test_the_sentence_changes_no_status(splat_ls, code, is_past_limit):
    splat_ls.write({"main.tf": code})
    ran = splat_ls("check --strict")
    assert (ran.status, ran.err) == (0, "")
    assert (f"1 module call has {SENTENCE}" in ran.out) is is_past_limit


@pytest.mark.parametrize("jobs", [1, 2])
def test_each_call_counts_once_for_all_environments(splat_ls, jobs):
    splat_ls.write({"main.tf": SIZE + call("var.size") + call(30, name="b")})
    splat_ls.write({"dev.tfvars": "size = 2", "prod.tfvars": "size = 26"})
    assert f"2 module calls have {SENTENCE}" in splat_ls(f"check --jobs {jobs}").out


def test_a_call_in_a_file_that_is_not_checked_does_not_count(splat_ls):
    splat_ls.write({"main.tf": call(26), "variables.tf": SIZE})
    assert SENTENCE not in splat_ls("check variables.tf").out
