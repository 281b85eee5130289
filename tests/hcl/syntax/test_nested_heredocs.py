"""An interpolation in a heredoc can hold another heredoc, whose lines don't close the outer one."""

import re
import subprocess
from unittest.mock import patch

import pytest
from hypothesis import given
from hypothesis import strategies as st

from splat_ls.base.span import Span, TextEdit
from splat_ls.hcl.syntax.lexer import Token, lex
from splat_ls.hcl.syntax.tree import Tree
from tests.support.engine import binary
from tests.support.findings import codes, findings_of
from tests.support.trees import sections

NESTED = '<<EOT\na\n${true ? (<<EOT\nb\nEOT\n) : ""}\nEOT'
VALID = {
    "conditional": NESTED,
    "brace in column 0": "<<EOT\n${<<EOT\nb\nEOT\n}\nEOT",
    "indented": "<<-EOT\n    ${upper(<<-EOT\n      b\n    EOT\n    )}\n  EOT",
    "three levels": "<<EOT\n${upper(<<-EOT\n${lower(<<EOT\nc\nEOT\n)}\n  EOT\n)}\nEOT",
    "two in a row": '<<EOT\n${join("", [<<EOT\nb\nEOT\n, <<EOT\nc\nEOT\n])}\n${<<EOT\nd\nEOT\n}\nEOT',
    "directive": '<<EOT\n%{ for line in split(",", <<EOT\nb,c\nEOT\n) ~}\n${line}\n%{ endfor }\nEOT',
    "inside a directive": "<<EOT\n%{ if true }\n${~ <<EOT\nb\nEOT\n~}\n%{ endif }\nEOT",
    "object": "<<EOT\n${jsonencode({\nb = <<EOT\nc\nEOT\nd = 1\n})}\nEOT",
    "in a string": '<<EOT\n${"${<<EOT\nb\nEOT\n}"}\nEOT',
    "after a brace in a string": '<<EOT\n${format("}%s", <<EOT\nb\nEOT\n)}\nEOT',
    "after a brace in a comment": "<<EOT\n${ # }\n<<EOT\nb\nEOT\n}\nEOT",
    "marker in another heredoc": "<<EOT\n${<<INNER\nEOT\nINNER\n}\nEOT",
    "code as text": '<<EOT\nlocals {\n}\n${<<EOT\nlocals {\n}\nEOT\n}\n\nresource "a" "b" {\n}\nEOT',
    "in a list": f"[{NESTED}\n, 1]",
    "text": "<<EOT\ncat <<EOT\nEOT",
    "text after an interpolation": "<<EOT\n${(\n1)} cat <<EOT\nEOT",
    "text after an escape": "<<EOT\n$${ %%{ <<EOT\nEOT",
    "text after a nested heredoc": "<<EOT\n${<<EOT\nb\nEOT\n}\ncat <<EOT\nEOT",
}
LATER = 'output "later" {\n  value = <<EOT\n${join(",", var.later.*.id)}\nEOT\n}\n'


def module_with(value):
    return f"locals {{\n  a = {value}\n  b = var.hosts.*.id\n}}\n{LATER}"


@pytest.mark.parametrize("newline", ["\n", "\r\n"])
@pytest.mark.parametrize("name", VALID)
def test_the_code_after_it_is_checked(name, newline):
    assert codes(module_with(VALID[name]).replace("\n", newline)) == codes(module_with("1"))


@pytest.mark.parametrize("newline", ["\n", "\r\n"])
@pytest.mark.parametrize("name", VALID)
def test_a_tfvars_file_is_read(splat_ls, name, newline):
    value = re.sub(r'\w+\((?:"[^"]*", )?', "(", VALID[name])  # A tfvars file can't call functions.
    values = f"text = {value}\nsize = []\n".replace("\n", newline)
    splat_ls.write({"main.tf": 'variable "text" {}\nvariable "size" { type = number }\n', "prod.tfvars": values})
    assert "`var.size` takes a number" in splat_ls("check").out


@pytest.mark.engine
@pytest.mark.parametrize("name", VALID)
def test_the_engine_agrees(name):
    subprocess.run([binary(), "fmt", "-"], input=module_with(VALID[name]).encode(), capture_output=True, check=True)


def test_the_inner_heredoc_is_fixed(splat_ls):
    text = module_with(NESTED.replace("\nb\n", '\n${join(",", var.inner.*.id)}\n'))
    splat_ls.write({"main.tf": text})
    splat_ls("fix")
    assert splat_ls.read("main.tf") == text.replace(".*", "[*]")


def test_the_value_has_both_texts(splat_ls):
    splat_ls.write({"main.tf": module_with(NESTED)})
    assert r'"a\nb\n\n"' in splat_ls("explain local.a").out


def lines_of(text, code):
    lines = text.split("\n")
    return [lines[line] for line, finding in findings_of({"main.tf": text}) if finding.code == code]


@pytest.mark.parametrize(
    ("old", "new"), [("\na\n", "\n${1 +}\n"), ("\nb\n", "\n${1 +}\n"), (': ""}', ': ""}\n${1 +}'), ("true", "1 +")]
)
def test_a_slip_gets_one_error(old, new):
    text = module_with(NESTED.replace(old, new))
    (broken,) = lines_of(text, "syntax-error")
    assert "1 +" in broken
    assert "  b = var.hosts.*.id" in lines_of(text, "legacy-splat")


@pytest.mark.parametrize(
    "value",
    [
        "<<EOT\n${var.name\ncat <<EOT\nEOT",
        "<<EOT\n${var.name\n  c = <<EOT\ntext\nEOT",
        "<<EOT\n${true ? <<EOT\ntext\nEOT",
        "<<EOT\n${<<OTHER\ntext\nEOT",
        "<<EOT\n${ /* <<EOT\nEOT",
        f"{{\n    c = 1 +\n    d = {NESTED}\n  }}",
    ],
)
def test_unfinished_code_does_not_take_the_next_heredoc(value):
    text = module_with(value)
    assert lines_of(text, "syntax-error")
    assert lines_of(text, "legacy-splat") == ["  b = var.hosts.*.id", '${join(",", var.later.*.id)}']


def test_an_unclosed_interpolation_does_not_take_a_heredoc_of_the_same_block():
    broken = "  step {\n    a = <<EOT\n${var.name\ncat <<EOT\nEOT\n  }\n"
    intact = "  step {\n    a = <<EOT\ntext\nEOT\n  }\n"
    text = f'resource "acme_job" "a" {{\n{broken}  b = var.hosts.*.id\n{intact}}}\n'
    assert lines_of(text, "legacy-splat") == ["  b = var.hosts.*.id"]


def test_the_blocks_after_an_unfinished_heredoc_are_not_lexed():
    blocks = 'locals {\n  b = "${jsonencode({\n  })}"\n}\n' * 3
    with patch("splat_ls.hcl.syntax.scanner.lex", wraps=lex) as lexed:
        assert Tree.of(f"locals {{\n  a = <<EOT\n{{\n}}\n{blocks}{LATER}").sections
    assert not lexed.called


@pytest.mark.parametrize("value", ["<<EOT\n${var.name\ncat <<EOT\nEOT", "<<EOT\n${<<OTHER\nEOT"])
def test_an_unclosed_interpolation_is_not_followed_through_the_file(value):
    blocks = 'locals {\n  b = "${var.name}"\n}\n' * 100
    with patch("splat_ls.hcl.syntax.lexer.Token", wraps=Token) as token:
        assert len(Tree.of(f"locals {{\n  a = {value}\n}}\n{blocks}{LATER}").sections) == 102
    assert 0 < token.call_count < 100


MODULE = module_with(NESTED) + module_with(VALID["three levels"])
PIECES = ["", "x", '"', "${", "%{", "}", "{", "(", "\n", "<<EOT\n", "\nEOT\n", "/*", "*/", "#", "\n}\n"]


@given(st.lists(st.tuples(st.integers(0, len(MODULE)), st.integers(0, 5), st.sampled_from(PIECES)), max_size=6))
def test_an_edited_tree_is_that_of_the_new_text(edits):
    tree = Tree.of(MODULE)
    for start, length, text in edits:
        at = min(start, len(tree.text))
        tree = tree.edited(TextEdit(Span(at, min(at + length, len(tree.text))), text))
        assert sections(tree) == sections(Tree.of(tree.text))


@pytest.mark.parametrize(
    ("value", "appended"),
    [
        ("<<EOT\n${<<EOT\nb\nEOT\n}", "EOT\n}\n"),
        ("<<EOT\n${1 /* }\ncat <<EOT\nEOT\n}", "*/}\nEOT\n}\n"),
    ],
)
def test_an_edit_far_below_can_close_the_heredoc(value, appended):
    tree = Tree.of(f"locals {{ a = {value}\n" + "locals {\n}\n" * 3)
    assert len(tree.sections) == 4
    end = len(tree.text)
    assert len(tree.edited(TextEdit(Span(end, end), appended)).sections) == 1
