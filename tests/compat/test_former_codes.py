"""A hidden finding stays hidden after its code has changed from `splat-in-string` to `splat-index`."""

import json

import pytest

HOSTS = 'variable "hosts" { type = list(object({ name = string })) }\n'
LINE = 'output "o" { value = "id-${var.hosts[*].name[0]}" }'
CHECK = "check new --baseline old.json"


def accept(splat_ls, line):
    entry = {"path": "new/main.tf", "code": "splat-in-string", "text": line, "count": 1}
    splat_ls.write({"new/main.tf": HOSTS + line, "old.json": json.dumps({"version": 1, "findings": [entry]})})


@pytest.mark.parametrize(
    ("options", "code"),
    [
        ("", "splat-index"),
        ("--select splat-index", "splat-index"),
        ("--select splat-in-string", "splat-in-string"),
        ("--ignore splat-index", "splat-in-string"),
        ("--ignore splat-in-string", "splat-in-string"),
    ],
)
def test_a_baseline_hides_it_before_and_after_an_update(splat_ls, options, code):
    accept(splat_ls, LINE)
    assert splat_ls(CHECK).status == 0
    splat_ls(f"{CHECK} --update-baseline {options}")
    (entry,) = json.loads(splat_ls.read("old.json"))["findings"]
    assert (entry["code"], entry["count"]) == (code, 1)
    assert splat_ls(CHECK).status == 0


def test_an_entry_goes_to_the_finding_that_still_has_its_code(splat_ls):
    accept(splat_ls, 'output "o" { value = ["a${var.hosts[*].name[0]}", "b${var.hosts[*].name}"] }')
    (finding,) = json.loads(splat_ls(f"{CHECK} --format json").out)
    assert finding["code"] == "splat-index"


@pytest.mark.parametrize(
    ("options", "status"),
    [
        ("--select splat-index", 1),
        ("--ignore splat-in-string", 0),
        ("--select splat-index --ignore splat-in-string", 0),
    ],
)
def test_select_and_ignore(splat_ls, options, status):
    splat_ls.write({"new/main.tf": HOSTS + LINE})
    assert splat_ls(f"check new {options}").status == status
