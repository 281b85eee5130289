"""Layout never changes how valid code is read."""

import random
import subprocess
from itertools import count

import pytest

from splat_ls.base.span import difference
from splat_ls.hcl.syntax.tree import Tree
from tests.support.engine import SEED, binary
from tests.support.findings import codes
from tests.support.terraform import write
from tests.support.trees import all_parse_errors, sections

NESTED = {
    "resource acme_host a": ["dynamic disk", "action", "import", "output", "override_action", "test", "variables"],
    "data acme_host a": ["filter", "data"],
    "ephemeral acme_token a": ["lifecycle"],
    "action acme_restart a": ["config"],
    "variable a": ["validation"],
    "output a": ["precondition"],
    "module a": [],
    "provider acme": ["features"],
    "check a": ["assert", "data acme_host a"],
    "locals": [],
    "terraform": ["backend local"],
    "moved": [],
    "removed": ["lifecycle"],
    "import": [],
    "run a": ["assert", "module", "variables", "override_module"],
    "mock_provider acme": ["mock_resource acme_host", "override_data"],
    "test": [],
    "variables": [],
    "override_resource": [],
    "override_data": [],
    "override_module": [],
    "dynamic disk": ["content"],
    "content": ["test", "variables"],
}
"""The blocks that each block can contain. Many nested blocks have the name of a top-level block."""
TOP_LEVEL = [header for header in NESTED if header not in ("dynamic disk", "content")]
VALUES = [
    "var.hosts.*.id",
    '"{"',
    '"}"',
    '"arn/*"',
    "{\nk = 1\n}",
    "merge({\nk = 1\n}, {\n})",
    "<<-EOT\n{\n}\nEOT",
    "<<EOT\n}\nEOT",
    '"a/*/b" /*\n}\nlocals {\n*/',
    '"\\"" /*\n}\nlocals {\n*/',
]
COMMENTS = ["# }", "// lifecycle {", "/* { */", '/*\n}\n\noutput "old" {\n*/', "/* a */ /*\n}\nlocals {\n*/"]
LAYOUTS = {
    "formatted": lambda _, depth: "  " * depth,
    "flush": lambda *_: "",
    "shifted": lambda _, depth: "\t" * (depth + 1),
    "careless": lambda rng, depth: " " * (2 * depth + rng.choice([0, 0, 0, 1, 2, -1, -2])),
    "random": lambda rng, _: rng.choice(["", "", " ", "  ", "    ", "\t"]),
}


class RandomFile:
    """A valid file. `outline` has the blocks and attributes that were written, and each of `lines` has its depth."""

    def __init__(self, rng):
        self._rng = rng
        self._numbers = count()
        self.lines = []
        self.outline = [self._block(header, depth=0) for header in rng.choices(TOP_LEVEL, k=4)]

    def text(self, layout):
        newline = self._rng.choice(["\n", "\r\n"])
        return "".join(LAYOUTS[layout](self._rng, depth) + line + newline for depth, line in self.lines)

    def _block(self, header, depth):
        rng = self._rng
        type_, *labels = header.split()
        spelling = rng.choice([' "{}"', ' "{}"', " {}", '"{}"', ' /* a */ "{}"'])
        comment = rng.choices(["", "/* a */ ", "/* a\nb */ "], weights=[8, 1, 1])[0]
        self._write(comment + type_ + "".join(map(spelling.format, labels)) + " {", depth)
        attributes = []
        blocks = []
        for _ in range(rng.randrange(4)):
            if NESTED.get(header) and rng.random() < 0.6:
                blocks.append(self._block(rng.choice(NESTED[header]), depth + 1))
            else:
                code = f"a{next(self._numbers)} = {rng.choice(VALUES)}"
                attributes.append(code.split())
                self._write(code, depth + 1)
        self._write("}", depth)
        return header, attributes, blocks

    def _write(self, code, depth):
        if self._rng.random() < 0.15:
            code = f"{self._rng.choice(COMMENTS)}\n{code}"
        self.lines += [(depth, line) for line in code.split("\n")]


def random_files():
    rng = random.Random(SEED)
    return [RandomFile(rng) for _ in range(400)]


def outline(block):
    attributes = [attribute.text.split() for _, attribute in block.attributes]
    return " ".join([block.type, *block.labels]), attributes, [outline(inner) for inner in block.blocks]


def types_of(text):
    return [section.block.type for section in Tree.of(text).sections if section.block]


def reasons(text):
    return [error.reason for error in all_parse_errors(Tree.of(text))]


@pytest.mark.parametrize("layout", LAYOUTS)
def test_every_layout_has_the_same_blocks_and_attributes(layout):
    for file in random_files():
        text = file.text(layout)
        assert [outline(section.block) for section in Tree.of(text).sections] == file.outline, text
        assert reasons(text) == [], text


@pytest.mark.engine
def test_the_engine_parses_the_random_files(tmp_path):
    for number, file in enumerate(random_files()):
        write(tmp_path, {f"{layout}{number}.tf": file.text(layout) for layout in LAYOUTS})
    done = subprocess.run(
        [binary(), "fmt", "-write=false", "-no-color"], cwd=tmp_path, capture_output=True, check=False
    )
    assert done.returncode == 0, done.stderr[:3000]


def test_an_edited_tree_is_that_of_the_new_text_in_any_layout():
    rng = random.Random(SEED)
    for file in random_files():
        tree = Tree.of(file.text("random"))
        for _ in range(4):
            lines = tree.text.split("\n")
            at = rng.randrange(len(lines))
            lines[at] = rng.choice(["", "}", lines[at].lstrip(), f" {lines[at]}", f"# {lines[at]}"])
            tree = tree.edited(difference(tree.text, "\n".join(lines)))
            assert sections(tree) == sections(Tree.of(tree.text)), tree.text


def test_a_caller_sees_an_indented_output():
    caller = 'module "m" { source = "./m" }\noutput "o" { value = module.m.names }\n'
    called = 'output "name" {\n  value = "a"\n }\n\n output "names" {\n  value = ["a"]\n}\n'
    assert codes(f"{caller}#- m/main.tf\n{called}") == []


@pytest.mark.parametrize(
    ("header", "nested"), [('check "a"', 'data "b" "c"'), ('resource "a" "b"', "import"), ('run "a"', "variables")]
)
def test_a_brace_in_a_comment_does_not_cut_off_a_nested_block(header, nested):
    assert reasons(f"{header} {{\n  a {{\n    # }}\n}}\n  {nested} {{\n  }}\n}}\n") == []


@pytest.mark.parametrize(
    "block",
    [
        '  output "a" {\n    value = 1\n  }\n',
        'locals { # modules/*\n  a = ["a/*/b", "c/*"]\n}\n',
        "output a {\n    value = 1\n  }\n",
        "override_data {\n    target = a\n  }\n",
        'run "a" {\n  variables {\n  }\n}\n',
    ],
)
def test_a_key_only_rescans_the_nearest_blocks(block):
    tree = Tree.of(block * 100)
    edited = tree.edited(difference(tree.text, f"{block * 50}\n{block * 50}"))
    assert len(set(edited.sections) - set(tree.sections)) <= 3


@pytest.mark.parametrize(
    "start",
    [
        "locals {\n  a = <<EOT\n",
        "locals {\n  a = <<EOT\n    terraform {\n    }\n",
        'run "a" {\n  variables {\n  }\n  a = <<EOT\n',
        'resource "a" "b" {\n  a = <<EOT\n    ["arn:*:a/*/b", "c/*"]\n',
    ],
)
@pytest.mark.parametrize("later", ["locals {\n  b = <<EOT\nEOT\n}\n", "locals {\n}\n", "import {\n}\n"])
def test_a_forgotten_heredoc_end_only_costs_its_block(start, later):
    text = f"{start}}}\n\n{later}"
    assert reasons(text) == ["This heredoc isn't closed"]
    assert len(types_of(text)) == 2


@pytest.mark.parametrize(("first", "second"), [('resource "a" "b"', "import"), ('check "a"', 'data "b" "c"')])
def test_an_unclosed_block_does_not_swallow_a_block_that_could_be_nested(first, second):
    text = f"{first} {{\n  a = 1\n\n{second} {{\n}}\n"
    assert reasons(text) == ["This block isn't closed"]
    assert len(types_of(text)) == 2


def test_a_missing_header_does_not_cut_off_a_nested_block():
    assert types_of('run "a" {\n    condition = true\n  }\n  variables {\n  }\n}\n') == ["run"]


def test_a_heredoc_may_hold_blocks_after_a_brace_in_a_comment():
    assert reasons("locals {\n  # }\n  a = <<EOT\nterraform {\n}\nlocals {\n}\nEOT\n}\n") == []
