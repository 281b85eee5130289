"""Findings in files that aren't open."""

from __future__ import annotations

import asyncio
from functools import partial
from pathlib import Path

import pytest

from tests.support.editor import Editor
from tests.support.folders import write

BLOCK = 'resource "terraform_data" "a" {\n}\n'
COUNTED = BLOCK.replace("}", "  count = 2\n}")
USE = 'output "NAME" {\n  value = terraform_data.a.id\n}\n'
OLD = "locals {\n  x = var.m.*.a\n}\n"
TEST = 'run "a" {\n  assert {\n    condition = terraform_data.a.id != ""\n    error_message = ""\n  }\n}\n'

WRONG = ["wrong-instance-key"]


@pytest.fixture
def editor(tmp_path: Path) -> Editor:
    return Editor(tmp_path)


def test_closed_files_of_an_open_module_are_checked(editor: Editor, tmp_path: Path) -> None:
    files = {"main.tf": BLOCK, "a.tf": USE, "tests/b.tftest.hcl": TEST, "other/c.tf": OLD, "d.tf": "", "e.tf": OLD}
    write(tmp_path, files)
    main = editor.open("main.tf", BLOCK)
    assert editor.published == ["main.tf", "e.tf"], "nothing is said of files without findings"
    editor.published.clear()
    main.edit((BLOCK.index("}"), BLOCK.index("}"), "  count = 2\n"))
    assert editor.published == ["main.tf", "a.tf", "tests/b.tftest.hcl"]
    assert editor.codes("a.tf") == editor.codes("tests/b.tftest.hcl") == WRONG
    assert editor.checked[(tmp_path / "a.tf").as_uri()] is None, "only the editor gives files a version"
    main.edit((len(main.text), len(main.text), "# A comment\n"))
    assert editor.published == ["main.tf", "a.tf", "tests/b.tftest.hcl", "main.tf"]


def test_findings_go_with_the_last_open_file(editor: Editor, tmp_path: Path) -> None:
    write(tmp_path, {"a.tf": OLD, "b.tf": OLD, "c.tf": OLD})
    first, second = editor.open("a.tf", OLD), editor.open("b.tf", "")
    assert editor.codes("c.tf") == ["legacy-splat"]
    first.close()
    assert editor.codes("a.tf") == editor.codes("c.tf") == ["legacy-splat"]
    second.close()
    assert not any(editor.findings.values())


def test_a_file_keeps_its_findings_when_it_is_opened_and_closed(editor: Editor, tmp_path: Path) -> None:
    write(tmp_path, {"a.tf": OLD, "b.tf": ""})
    editor.open("b.tf", "")
    file = editor.open("a.tf", OLD)
    assert (file.codes, file.checked) == (["legacy-splat"], 1)
    file.edit((0, len(OLD), ""))
    assert file.codes == []
    file.close()
    assert editor.codes("a.tf") == ["legacy-splat"]


def test_closed_files_follow_the_disk(editor: Editor, tmp_path: Path) -> None:
    editor.open("main.tf", BLOCK)
    write(tmp_path, {"a.tf": OLD, "b.tf": USE})
    editor.file_changed("a.tf", "b.tf")
    assert (editor.codes("a.tf"), editor.codes("b.tf")) == (["legacy-splat"], [])
    write(tmp_path, {"b.tf": BLOCK.replace('"a"', '"b"') + OLD})
    (tmp_path / "a.tf").unlink()
    editor.file_changed("a.tf", "b.tf")
    assert (editor.codes("a.tf"), editor.codes("b.tf")) == ([], ["legacy-splat"])


@pytest.mark.parametrize("watches", [True, False])
def test_changes_that_the_editor_does_not_report(tmp_path, watches):
    """Helix accepts file watchers, but doesn't report a `git checkout`."""
    write(tmp_path, {"a.tf": ""})
    editor = Editor(tmp_path, watches=watches)
    file = editor.open("main.tf", "")
    write(tmp_path, {"a.tf": OLD, "b.tf": OLD})
    file.save()
    assert editor.codes("a.tf") == editor.codes("b.tf") == ["legacy-splat"]
    write(tmp_path, {"a.tf": ""})
    editor.open("c.tf", "")
    assert editor.codes("a.tf") == []
    write(tmp_path, {"a.tf": OLD})
    (tmp_path / "b.tf").unlink()
    file.close()
    assert (editor.codes("a.tf"), editor.codes("b.tf")) == (["legacy-splat"], [])


def test_a_link_follows_its_target(editor, tmp_path):
    write(tmp_path, {"shared/a.tf": COUNTED})
    (tmp_path / "a.tf").symlink_to(tmp_path / "shared/a.tf")
    main = editor.open("main.tf", USE)
    assert main.codes == WRONG
    write(tmp_path, {"shared/a.tf": BLOCK})
    editor.file_changed("shared/a.tf")
    assert main.codes == []
    editor.open("shared/a.tf", COUNTED)
    assert main.codes == WRONG


@pytest.mark.parametrize(
    ("name", "text"),
    [("terraform.tfvars", "on = true"), (".auto.tfvars", "on = true"), ("a.auto.tfvars.json", '{"on": true}')],
)
def test_unsaved_tfvars_count(editor, tmp_path, name, text):
    write(tmp_path, {name: text})
    switch = 'variable "on" {\n  type = bool\n  default = false\n}\n'
    main = editor.open("main.tf", switch + COUNTED.replace("2", "var.on ? 1 : 0") + USE.replace(".id", "[0].id"))
    values = editor.open(name, text, "terraform-vars")
    assert main.codes == []
    values.edit((text.index("true"), text.index("true") + 4, "false"))
    assert main.codes == ["fails-by-default"]
    values.close()
    assert main.codes == []
    assert editor.codes(name) == []


def test_a_deleted_folder_takes_everything_with_it(editor: Editor, tmp_path: Path) -> None:
    """VS Code names the folder, but nothing in it."""
    call = 'module "m" {\n  source = "./m"\n}\nlocals {\n  x = module.m.v[*].a\n}\n'
    out = 'variable "m" {\n  type = map(any)\n  default = {}\n}\noutput "v" {\n  value = var.m\n}\n'
    write(tmp_path, {"m/out.tf": out, "m/old.tf": OLD.replace("var.m", "var.u")})
    main, new = editor.open("main.tf", call), editor.open("m/new.tf", "")
    assert main.codes == ["map-splat"]
    assert editor.codes("m/old.tf") == ["legacy-splat"]
    (tmp_path / "m").rename(tmp_path / "n")
    editor.file_changed("m", "n")
    assert editor.codes("m/old.tf") == []
    assert main.codes == ["unknown-attribute"], "the open file is all that's left of the module"
    new.close()
    assert main.codes == []
    main.edit((call.index("./m"), call.index("./m") + 3, "./n"))
    assert main.codes == ["map-splat"]


def test_calls_follow_the_module_that_they_call(editor: Editor, tmp_path: Path) -> None:
    call = 'module "m" {\n  source = "./m"\n  id     = terraform_data.a.id\n}\n'
    inner = 'variable "id" {\n}\nresource "terraform_data" "b" {\n}\noutput "id" {\n  value = var.id\n}\n'
    write(tmp_path, {"m/main.tf": inner})
    main, child = editor.open("main.tf", BLOCK + call), editor.open("m/main.tf", inner)
    assert main.codes == []
    at = inner.index('"b" {') + 5
    child.edit((at, at, '\n  count = var.id != "" ? 1 : 0'))
    assert main.codes == ["count-unknown"]
    child.edit((at, at + 5, ""))
    assert main.codes == []


def test_closed_files_do_not_keep_the_editor_waiting(tmp_path: Path) -> None:
    """With an event loop, as in a real editor, the open file's findings come before any other file is read."""
    names = [f"f{number}.tf" for number in range(40)]
    write(tmp_path, dict.fromkeys(names, OLD * 20))

    async def run() -> None:
        editor = Editor(tmp_path, options={"diagnostics": {"delay": 0}})
        file = editor.open("f39.tf", OLD)
        await editor.until(lambda: editor.published)
        assert editor.published[0] == "f39.tf"
        assert len(editor.published) < len(names)
        file.edit((0, 0, "\n"))
        await editor.until(lambda: len({*editor.published}) == len(names))
        assert editor.published.count("f0.tf") == 1

    asyncio.run(asyncio.wait_for(run(), 60))


def test_callers_are_checked_while_a_child_module_is_open(editor, tmp_path):
    output = 'output "o" {\n  value = [{ id = 1 }]\n}\n'
    call = 'module "m" {\n  source = "../%s"\n}\noutput "o" {\n  value = module.m.o%s\n}\n'
    write(tmp_path, {"child/a.tf": output, "middle/a.tf": call % ("child", ""), "other/a.tf": OLD})
    write(tmp_path, {"root/a.tf": call % ("middle", "[*].id")})
    child = editor.open("child/a.tf", output)
    assert editor.published == ["child/a.tf"]
    child.edit((output.index("["), output.index("]") + 1, "{ a = { id = 1 } }"))
    assert editor.codes("root/a.tf") == ["map-splat"]
    write(tmp_path, {"new/a.tf": call % ("child", "[*].id") + OLD})
    editor.file_changed("new")
    assert editor.codes("new/a.tf") == ["map-splat"], "a closed caller's style is beside the point"
    sibling = editor.open("new/b.tf", "")
    assert editor.codes("new/a.tf") == ["map-splat", "legacy-splat"]
    sibling.close()
    assert editor.codes("new/a.tf") == ["map-splat"]
    child.close()
    assert not any(editor.findings.values())


def test_updating_references_covers_tests_and_template_arguments(editor, tmp_path):
    write(
        tmp_path, {"tests/a.tftest.hcl": 'run "a" {\n  assert {\n    condition = length(aws_eip.a[*].id) > 0\n  }\n}\n'}
    )
    text = """resource "aws_eip" "a" { for_each = toset(var.zones) }
variable "zones" { type = list(string) }
output "hosts" { value = templatefile("hosts.tftpl", { all = aws_eip.a }) }
"""
    file = editor.open("main.tf", text)
    (action,) = file.actions(0)
    assert (action["title"], len(action["edit"]["changes"])) == ("Update all 2 references to `aws_eip.a`", 2)
    assert "{ all = [for k in var.zones : aws_eip.a[k]] }" in file.after(action)


async def test_requests_are_answered_between_attributes(tmp_path, monkeypatch):
    monkeypatch.setattr("splat_ls.server.scheduler.BATCH_SECONDS", 0)
    editor = Editor(tmp_path, options={"diagnostics": {"delay": 0}})
    file = editor.open("main.tf", USE + OLD + BLOCK)
    assert file.ask("hover", file.text.index("*"))
    assert editor.published == []

    # The check is abandoned after the output, whose result this edit changes.
    file.replace(BLOCK, COUNTED)
    await editor.until(lambda: editor.published)
    assert (file.checked, file.codes) == (2, [*WRONG, "legacy-splat"])


@pytest.mark.parametrize(("source", "codes"), [(r".\\child", ["map-splat"]), (r"./\u0000", [])])
def test_callers_with_unusual_sources(editor, tmp_path, source, codes):
    write(tmp_path, {"a.tf": f'module "m" {{ source = "{source}" }}\nlocals {{ ids = module.m.o[*].id }}\n'})
    editor.open("child/a.tf", 'output "o" { value = { a = { id = 1 } } }\n')
    assert editor.codes("a.tf") == codes


async def test_a_comment_moves_related_locations_but_does_not_recheck_callers(tmp_path):
    call = 'module "m" { source = "../child" }\n'
    mistake = "locals { ids = module.m.o[*].id }\n"
    write(tmp_path, {"a/a.tf": call + mistake, "b/b.tf": call})
    editor = Editor(tmp_path, options={"diagnostics": {"delay": 0}}, poll_seconds=0.01)
    child = editor.open("child/a.tf", 'output "o" {\n  value = {\n    a = { id = "x" }\n  }\n}\n')

    def points_to_output(line):
        findings = editor.findings.get((tmp_path / "a/a.tf").as_uri(), [])
        places = [(each["range"], each["relatedInformation"][0]["location"]["range"]) for each in findings]
        output = child.position(child.text.index("output"))
        return [(own["start"]["line"], related["start"]) for own, related in places] == [(line, output)]

    await editor.until(partial(points_to_output, 1))
    write(tmp_path, {"a/a.tf": call + "\n" + mistake})
    await editor.until(partial(points_to_output, 2))  # The server polls, so the first check is over.

    # Polling skips callers without findings, so only a new check finds the mistake in `b`.
    write(tmp_path, {"a/a.tf": call + mistake, "b/b.tf": call + mistake})
    await editor.until(partial(points_to_output, 1))

    child.replace("    a =", "    # Inside the value\n    a =")
    child.replace("\n  }", "\n  } # After the value")
    for _ in range(2):
        child.edit((0, 0, "# Above the block\n"))
        await editor.until(partial(points_to_output, 1))
    assert editor.codes("b/b.tf") == []
    child.replace("x", "x # Not a comment")
    await editor.until(lambda: editor.codes("b/b.tf") == ["map-splat"])


def test_a_reference_follows_the_local_that_renames_a_block(editor):
    text = """resource "terraform_data" "one" {}
resource "terraform_data" "three" { count = 3 }
locals { alias = terraform_data.one }
output "id" { value = local.alias[0].id }
"""
    file = editor.open("main.tf", text)
    assert file.codes == ["wrong-instance-key"]
    file.replace("= terraform_data.one", "= terraform_data.three")
    assert file.codes == []


def test_a_test_for_null_follows_the_local_that_it_reads(editor):
    text = """variable "other" { type = list(any) }
variable "host" { type = object({ disks = optional(list(any)) }) }
locals { tested = var.host.disks }
output "ids" { value = local.tested == null ? [] : var.host.disks[*].id }
"""
    file = editor.open("main.tf", text)
    assert file.codes == []
    file.replace("tested = var.host.disks", "tested = var.other")
    assert file.codes == ["nullable-list-splat"]
