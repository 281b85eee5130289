"""A module with too many nested calls doesn't pass arguments on, and `check` says so."""

import pytest

from tests.support.editor import Editor

TOO_MANY = " 1 called module has over 100 nested calls, which are checked without their arguments."
NAME = 'variable "name" {}\n'
UPPER = NAME + 'output "name" { value = upper(var.name) }\n'
ECHO = NAME + 'output "name" { value = var.name }\n'


def call(name, source, argument):
    return f'module "{name}" {{\n  source = "{source}"\n  name   = {argument}\n}}\n'


def calls(count):
    return "".join(call(f"other{number}", "../echo", number) for number in range(count))


def files_with(other_calls):
    return {
        "main.tf": call("app", "./app", "[1]"),
        "app/main.tf": NAME + call("upper", "../upper", "var.name") + calls(other_calls),
        "upper/main.tf": UPPER,
        "echo/main.tf": ECHO,
    }


@pytest.mark.parametrize(("other_calls", "status", "is_over"), [(99, 1, False), (100, 0, True)])
def test_the_limit(splat_ls, other_calls, status, is_over):
    splat_ls.write(files_with(other_calls))
    ran = splat_ls("check")
    assert (ran.status, TOO_MANY in ran.out, ran.err) == (status, is_over, "")


def test_the_called_module_itself_still_gets_its_arguments(splat_ls):
    splat_ls.write({**files_with(100), "app/outputs.tf": 'output "name" { value = lower(var.name) }\n'})
    assert "`lower`" in splat_ls("check main.tf").out


def test_the_calls_of_a_checked_module_have_no_limit(splat_ls):
    splat_ls.write({**files_with(100), "app/last.tf": call("z", "../upper", "[1]")})
    ran = splat_ls("check app --format concise")
    assert (ran.out.partition(":")[0], ran.err) == ("app/last.tf", "")


def test_levels_multiply(splat_ls):
    """With all arguments, that would take two million evaluations."""
    for level in range(20):
        pair = (call(name, f"../m{level + 1}", f'"${{var.name}}-{name}"') for name in "ab")
        splat_ls.write({f"m{level}/main.tf": NAME + "".join(pair)})
    splat_ls.write({"main.tf": call("app", "./m0", '"x"'), "m20/main.tf": UPPER})
    ran = splat_ls("check main.tf")
    assert (ran.status, ran.out) == (0, f"No findings in 1 file.{TOO_MANY}\n")


def test_a_server_follows_edits_across_the_limit(splat_ls, tmp_path):
    splat_ls.write(files_with(99))
    app = NAME + call("echo", "../echo", "var.name") + 'output "name" { value = module.echo.name }\n'
    splat_ls.write({"app/main.tf": app, "app/others.tf": calls(99), "app/last.tf": ""})
    editor = Editor(tmp_path)
    main = editor.open("main.tf", call("app", "./app", "[1]") + 'output "name" { value = upper(module.app.name) }\n')
    last = editor.open("app/last.tf", "")
    assert main.codes == ["type-mismatch"]
    last.edit((0, 0, call("last", "../echo", "true")))
    assert main.codes == []
    last.edit((0, len(last.text), ""))
    assert main.codes == ["type-mismatch"]
