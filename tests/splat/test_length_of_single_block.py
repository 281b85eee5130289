"""`length(X)` counts attributes or outputs once the block `X` has lost its `count`."""

import pytest

from splat_ls.ide.update_references import broken_references
from tests.support.editor import Editor
from tests.support.findings import findings_of
from tests.support.modules import module_of
from tests.support.optional_blocks import MODULE, RESOURCE, SWITCH, applied, files_with, menu

SINGLE_MODULE = MODULE.replace(f"  {SWITCH}\n\n", "")
SINGLE_RESOURCE = RESOURCE.replace(f"  {SWITCH}\n", "")
OUTPUT = 'output "a" { value = %s }\n'
LOCALS = "locals {\n  all  = X\n  size = length(X)\n  zero = 0\n}\n"


def codes(text, source=SINGLE_RESOURCE):
    return [finding.code for _, finding in findings_of(files_with(text, source))]


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("length(X)", "length(X[*])"),
        ("length(X) == 1 ? 1 : 0", "length(X[*]) == 1 ? 1 : 0"),
        ("length(X) != 1", "length(X[*]) != 1"),
        ("length(X) > 1", "length(X[*]) > 1"),
        ("length(X) <= 1", "length(X[*]) <= 1"),
        ("1 >= length(X)", "1 >= length(X[*])"),
        ("1 < length(X)", "1 < length(X[*])"),
        ("length(X) + 0", "length(X[*]) + 0"),
        ("length(X) > (var.on ? 1 : 0)", "length(X[*]) > (var.on ? 1 : 0)"),
        ("length((X) /* A */)", "length((X[*]) /* A */)"),
    ],
)
def test_the_fix_counts_the_instance(old, new):
    files = files_with(OUTPUT % old, SINGLE_RESOURCE)
    fixed = applied(menu(files, at="length")[0], files)
    assert fixed == files_with(OUTPUT % new, SINGLE_RESOURCE)
    assert findings_of(fixed) == []


@pytest.mark.parametrize("test", ["> 0", "== 0", "!= 0", "<= 0", ">= 1", "< 1", "> (0)", "> 0.0"])
def test_a_test_for_any_instance_is_quiet(test):
    assert codes(OUTPUT % f"length(X) {test}") == []


@pytest.mark.parametrize(
    "value",
    [
        "0 < length(X)",
        "1 <= (length(X))",
        "1 > length(X)",
        "length(X[*])",
        "length(X.input)",
        "length(keys(X))",
        "[for terraform_data in [{ x = [] }] : length(terraform_data.x)]",
        "false ? length(X) : 0",
    ],
)
def test_near_misses(value):
    assert codes(OUTPUT % value) == []


@pytest.mark.parametrize("repetition", [SWITCH, 'for_each = toset(["a"])'])
def test_a_block_with_instances_is_quiet(repetition):
    assert codes(OUTPUT % "length(X)", RESOURCE.replace(SWITCH, repetition)) == []


@pytest.mark.parametrize(
    ("value", "code"),
    [
        ("X[length(X) - 1].id", "wrong-instance-key"),
        ("try(X.input.names[length(X)], null)", "single-value-splat"),
    ],
)
def test_the_length_in_an_index_of_the_block_goes_with_that_index(value, code):
    assert codes(OUTPUT % value) == [code]


def test_a_block_with_enabled_only_gets_its_own_finding():
    assert codes(OUTPUT % "length(X)", RESOURCE.replace(SWITCH, "lifecycle { enabled = var.on }")) == ["missing-splat"]


@pytest.mark.parametrize(
    ("value", "number"),
    [
        ("local.size > local.zero", 0),
        ("[local.size > 0, local.size == 1]", 1),
        ("[local.size > 0, length(local.all)]", 1),
        ("local.zero", 1),
    ],
)
def test_locals_are_followed(value, number):
    assert codes(LOCALS + OUTPUT % value) == ["single-value-splat"] * number


def test_an_editor_follows_the_readers_of_a_local(tmp_path):
    text = files_with(SINGLE_RESOURCE + LOCALS + OUTPUT % "local.size > 0")["main.tf"]
    file = Editor(tmp_path).open("main.tf", text)
    assert file.codes == []
    position = text.index("> 0") + 2
    file.edit((position, position + 1, "1"))
    assert file.codes == ["single-value-splat"]


@pytest.mark.parametrize(
    ("source", "address", "words", "updated"),
    [
        (SINGLE_RESOURCE, "terraform_data.x", "is a single resource, so `length` counts its attributes", 1),
        (SINGLE_MODULE, "module.x", "is a single module, so `length` counts its outputs", 0),
    ],
)
def test_who_may_repair_it(splat_ls, source, address, words, updated):
    files = files_with(OUTPUT % "length(X)", source)
    assert broken_references(module_of(files), address, tests={}).fixed == updated
    splat_ls.write(files)
    splat_ls("fix --unsafe")
    assert f"warning[single-value-splat]: `{address}` {words}\n" in splat_ls("check").out
