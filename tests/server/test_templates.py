"""The findings at a `templatefile` call follow the saved template."""

from tests.support.editor import Editor

TEXT = 'locals {\n  ip = "a"\n  hosts = templatefile("hosts.conf", { ip = local.ip })\n}\n'


async def test_a_template_that_no_editor_watches(tmp_path):
    editor = Editor(tmp_path, watches=False, poll_seconds=0.01)
    file = editor.open("main.tf", TEXT)
    await editor.until(lambda: file.checked == file.version)
    template = tmp_path / "hosts.conf"
    template.write_text("\n${port}\n")
    await editor.until(lambda: file.codes == ["template-error"])
    (note,) = file.findings[0]["relatedInformation"]
    assert note["location"]["uri"] == template.as_uri()
    assert note["location"]["range"]["start"] == {"line": 1, "character": 2}
    template.write_text("${ip}\n")
    await editor.until(lambda: file.codes == [])


def test_an_edit_of_a_passed_value(tmp_path):
    (tmp_path / "hosts.conf").write_text("${ip}\n")
    file = Editor(tmp_path).open("main.tf", TEXT)
    file.replace('"a"', '["a"]')
    assert file.codes == ["template-error"]
    file.replace("local.ip", "local.ip[0]")
    assert file.codes == []
