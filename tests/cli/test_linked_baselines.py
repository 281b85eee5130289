"""A repository can commit links in place of its baseline. They must not make `check` write another file."""

from pathlib import Path

import pytest

OLD = 'variable "hosts" {}\nlocals { ids = var.hosts.*.id }\n'
EMPTY_BASELINE = '{"version": 1, "findings": []}'
OUTSIDE = {"notes.txt": "Keep this.", "shared.json": EMPTY_BASELINE}


@pytest.fixture(autouse=True)
def files(splat_ls):
    splat_ls.write({"main.tf": OLD})
    splat_ls.write({f"outside/{name}": text for name, text in OUTSIDE.items()})


def outside():
    return {path.name: path.read_text("utf-8") for path in Path("outside").iterdir()}


@pytest.mark.parametrize("option", ["", "--strict", "--exit-zero"])
def test_a_link_to_a_missing_file_is_an_error(splat_ls, option):
    Path("old.json").symlink_to(Path("outside/new.json"))
    ran = splat_ls(f"check --baseline old.json {option}")
    assert ran.status == 2
    assert "old.json doesn't exist. Create it with --update-baseline." in ran.err
    assert outside() == OUTSIDE


@pytest.mark.parametrize("target", ["outside/new.json", "outside/shared.json"])
def test_a_shared_baseline_is_written_on_request(splat_ls, target):
    Path("old.json").symlink_to(Path(target))
    assert splat_ls("check --baseline old.json --update-baseline").status == 0
    assert "legacy-splat" in splat_ls.read(target)
    assert splat_ls("check --strict --baseline old.json").out == "No new findings in 1 file.\n"


@pytest.mark.parametrize("option", ["", "--update-baseline"])
@pytest.mark.parametrize(
    ("baseline", "links"),
    [
        ("old.json", {"old.json": "outside/notes.txt"}),
        ("old.json", {"old.json": "missing/../outside/notes.txt"}),
        ("old.json", {"old.json": "next.json", "next.json": "missing/../outside/notes.txt"}),
        ("old.json", {"old.json": "main.tf/../outside/notes.txt"}),
        ("old.json", {"old.json": "loop/../outside/notes.txt", "loop": "loop"}),
        ("ci/old.json", {"ci": "missing/..", "old.json": "outside/notes.txt"}),
        ("ci/old.json", {"ci": "missing/..", "old.json": "outside/new.json"}),
        ("ci/old.json", {"ci": "missing/..", "old.json": "outside/shared.json"}),
        ("old.json/", {"old.json": "outside/new.json"}),
        ("old.json/", {"old.json": "outside/shared.json"}),
    ],
)
def test_no_chain_of_links_redirects_a_write(splat_ls, baseline, links, option):
    for name, target in links.items():
        Path(name).symlink_to(target)
    assert splat_ls(f"check --baseline {baseline} {option}").status == 2
    assert outside() == OUTSIDE


@pytest.mark.parametrize("option", ["", "--update-baseline"])
@pytest.mark.parametrize(
    "text",
    [
        "pin = 4711",
        '[{"pin": 4711}]',
        '{"version": 1, "findings": [4711]}',
        '{"version": 4711, "serial": 1}',
        f"Note 4711: start with {EMPTY_BASELINE}",
    ],
)
def test_a_file_that_is_not_a_baseline_is_not_quoted(splat_ls, text, option):
    splat_ls.write({"old.json": text})
    ran = splat_ls(f"check --baseline old.json {option}")
    assert ran.status == 2
    assert "This isn't a baseline" in ran.err
    assert "4711" not in ran.err
    assert splat_ls.read("old.json") == text


def test_a_baseline_of_a_newer_version_is_named_as_such(splat_ls):
    splat_ls.write({"old.json": '{"version": 2, "findings": {}}'})
    assert "Written by a newer splat-ls (version 2)" in splat_ls("check --baseline old.json").err


@pytest.mark.parametrize(
    "text", [EMPTY_BASELINE[:-2], f"<<<<<<< ours\n[]\n=======\n{EMPTY_BASELINE}\n>>>>>>> theirs\n"]
)
def test_a_damaged_shared_baseline_is_replaced(splat_ls, text):
    splat_ls.write({"outside/shared.json": text})
    Path("old.json").symlink_to(Path("outside/shared.json"))
    assert splat_ls("check --baseline old.json --update-baseline").status == 0
    assert "legacy-splat" in splat_ls.read("outside/shared.json")
