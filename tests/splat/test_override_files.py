"""No automatic edit rests on an override file, because other clones may lack that file."""

import pytest

from splat_ls.ide.update_references import broken_references, likely_repair
from splat_ls.lint.fixes.fix import Applicability, Caveat
from tests.support.editor import Editor
from tests.support.findings import findings_of
from tests.support.folders import write
from tests.support.modules import module_of
from tests.support.rewrites import menu

DECLARATIONS = """
variable "on" { default = true }
variable "n" { type = number }
variable "hosts" { type = list(object({ name = string })) }
locals {
  size    = var.n
  wanted  = local.size == 0 ? 0 : local.size
  unused  = 1
}
resource "aws_vpc" "switch" { count = var.on ? 1 : 0 }
resource "aws_vpc" "sized" { count = var.n }
"""
SETS_COUNT = {"dev_override.tf": 'resource "aws_instance" "x" { count = 1 }\n'}
SETS_LOCAL = {"override.tf": "locals { size = 1 }\n"}
OVERRIDES = {
    "count": ("count = var.n", SETS_COUNT),
    "added count": ("", SETS_COUNT),
    "count in JSON": ("count = var.n", {"override.tf.json": '{"resource": {"aws_instance": {"x": {"count": 1}}}}'}),
    "local": ("count = local.size", SETS_LOCAL),
    "local in JSON": ("count = local.size", {"override.tf.json": '{"locals": {"size": 1}}'}),
    "local behind a local": ("count = local.wanted", SETS_LOCAL),
    "local behind JSON": (
        "count = local.alias",
        {**SETS_LOCAL, "alias.tf.json": '{"locals": {"alias": "${local.size}"}}'},
    ),
    "counted block": ("count = length(aws_vpc.sized)", {"override.tf": 'resource "aws_vpc" "sized" { count = 1 }\n'}),
}
"""Each value is `(the argument of x, files)`. Only the override gives `x` a single instance."""
UNRELATED = {
    "override.tf": """
resource "aws_instance" "x" { ami = "ami-1" }
resource "aws_vpc" "sized" { count = 1 }
variable "on" { type = bool }
locals { unused = 2 }
"""
}
IDIOM_COMMAND = "fix --unsafe --select legacy-idiom"
READER = 'resource "aws_eip" "reader" {\n  instance = %s\n}\n'
COUNTED_READER = 'resource "aws_eip" "reader" {\n  count    = %s\n  instance = %s\n}\n'
REPAIRS = [
    ("aws_instance.x.id", "aws_instance.x[0].id"),
    ("aws_instance.x[*].id", "aws_instance.x[0].id"),
    ('"id-${aws_instance.x[*].id}"', "aws_instance.x[0].id"),
]
"""Each entry is `(failing code, its first fix)`, if `x` has one instance."""

with_each_override = pytest.mark.parametrize(("argument", "override"), OVERRIDES.values(), ids=OVERRIDES)


def module(text, argument, override):
    block = f'resource "aws_instance" "x" {{ {argument} }}\n'
    return {"declarations.tf": DECLARATIONS + block, "main.tf": text, **override}


def fixed(splat_ls, command, files):
    splat_ls.write(files)
    splat_ls(command)
    return splat_ls.read("main.tf")


def only_finding(files):
    ((_, finding),) = findings_of(files)
    return finding


@with_each_override
def test_the_safe_fix_still_waits_for_every_instance(splat_ls, argument, override):
    files = module(READER % "aws_instance.x.*.id[0]", argument, override)
    assert fixed(splat_ls, "fix", files) == READER % "(aws_instance.x[*].id)[0]"


def test_the_menu_warns_of_an_index_that_waits_for_less_without_the_override():
    finding = only_finding(module(READER % "aws_instance.x.*.id[0]", "count = var.n", SETS_COUNT))
    assert [fix.title for fix in finding.menu] == [
        "Use `(aws_instance.x[*].id)[0]`",
        "Use `aws_instance.x[0].id` (only waits for that instance; relies on an override file)",
    ]


@pytest.mark.parametrize(
    ("argument", "old", "new"),
    [
        ("", "aws_instance.x.*.id[var.n]", "(aws_instance.x[*].id)[var.n]"),
        ("", "local.all.*.id[0]", "(local.all[*].id)[0]"),
        ("", "local.wrap.x.*.id[0]", "(local.wrap.x[*].id)[0]"),
        ("count = var.n", "aws_instance.x.*.id[var.n]", "aws_instance.x[var.n].id"),
    ],
)
def test_a_block_only_gets_an_index_if_it_has_its_own_count(splat_ls, argument, old, new):
    text = "locals { all = aws_instance.x }\nlocals { wrap = { x = aws_instance.x } }\n" + READER
    assert fixed(splat_ls, "fix", module(text % old, argument, SETS_COUNT)) == text % new


CALL = 'module "m" { source = "./m" }\n'
PASSES_BLOCK_ON = 'resource "aws_instance" "x" {}\noutput "node" { value = aws_instance.x }\n'
CHILD = {"m/main.tf": PASSES_BLOCK_ON, "m/override.tf": SETS_COUNT["dev_override.tf"]}
GRANDCHILD = {
    "m/main.tf": CALL + 'output "node" { value = module.m.node }\n',
    **{f"m/{path}": text for path, text in CHILD.items()},
}
LIST_OF_HOSTS = "list(object({ id = string }))"


@pytest.mark.parametrize(
    ("declarations", "source", "files"),
    [
        pytest.param(CALL, "module.m.node", CHILD, id="child"),
        pytest.param(CALL, "module.m.node", GRANDCHILD, id="grandchild"),
        pytest.param(CALL + "locals { node = module.m.node }\n", "local.node", CHILD, id="local"),
        pytest.param(
            CALL,
            "module.m.node",
            {"m/main.tf": PASSES_BLOCK_ON, "m/override.tf": 'output "node" { value = [aws_instance.x] }\n'},
            id="output",
        ),
        pytest.param(
            CALL,
            "module.m.node",
            {
                "override.tf": 'module "m" { source = "./fork" }\n',
                "m/main.tf": PASSES_BLOCK_ON,
                "fork/main.tf": PASSES_BLOCK_ON.replace("{}", "{ count = 1 }"),
            },
            id="source",
        ),
        pytest.param(
            'variable "hosts" { type = set(object({ id = string })) }\n',
            "var.hosts",
            {"override.tf": f'variable "hosts" {{ type = {LIST_OF_HOSTS} }}\n'},
            id="type",
        ),
    ],
)
def test_a_value_gets_no_index_if_only_an_override_makes_it_a_list(splat_ls, declarations, source, files):
    text = declarations + READER
    assert fixed(splat_ls, "fix", {"main.tf": text % f"{source}.*.id[0]", **files}) == text % f"({source}[*].id)[0]"


def test_an_override_of_something_else_in_a_child_changes_no_fix(splat_ls):
    files = {
        "main.tf": CALL + READER % "module.m.hosts.*.id[0]",
        "m/main.tf": f'variable "hosts" {{ type = {LIST_OF_HOSTS} }}\noutput "hosts" {{ value = var.hosts }}\n',
        "m/node.tf": PASSES_BLOCK_ON,
        "m/override.tf": SETS_COUNT["dev_override.tf"],
    }
    assert fixed(splat_ls, "fix", files) == CALL + READER % "module.m.hosts[0].id"


@pytest.mark.parametrize("argument", ["count = var.n", "count = local.size"])
def test_an_index_may_still_be_meant_for_each_instance(splat_ls, argument):
    text = 'output "a" { value = aws_instance.x.*.ipv6_addresses[0] }\n'
    assert fixed(splat_ls, "fix --unsafe", module(text, argument, SETS_COUNT)) == text


@with_each_override
@pytest.mark.parametrize(("code", "repair"), REPAIRS)
def test_a_repair_stays_first_but_is_left_to_the_author(argument, override, code, repair):
    finding = only_finding(module(READER % code, argument, override))
    assert finding.fixes[0].replacement == repair
    assert Caveat.OVERRIDE in finding.fixes[0].warnings
    assert likely_repair(finding) is None


@pytest.mark.parametrize("name", [name for name in OVERRIDES if name != "added count"])
@pytest.mark.parametrize("code", [*dict(REPAIRS), "toset(aws_instance.x[*].id)[0]"])
def test_no_fix_is_automatic_if_other_clones_may_have_several_instances(name, code):
    finding = only_finding(module(READER % code, *OVERRIDES[name]))
    assert Caveat.OVERRIDE in finding.fixes[0].warnings
    assert {fix.applicability for fix in finding.fixes} == {Applicability.MANUAL}


@pytest.mark.parametrize(
    ("text", "argument", "override"),
    [
        # Only the override gives the reader and its source the same `count`.
        (COUNTED_READER % ("2", "aws_instance.x.id"), "count = local.size", "locals { size = 2 }"),
        (COUNTED_READER % ("local.size", "aws_instance.x.id"), "count = 2", "locals { size = 2 }"),
        (COUNTED_READER % ("local.size", "var.hosts[*].name"), "", "locals { size = length(var.hosts) }"),
        # Only the override gives the source a single key.
        (
            READER % "aws_instance.x.id",
            'for_each = toset(["a", "b"])',
            'resource "aws_instance" "x" { for_each = toset(["a"]) }',
        ),
        # A local passes the splat on.
        (
            "locals { ids = aws_instance.x[*].id }\n" + READER % "toset(local.ids)[0]",
            "count = local.size",
            "locals { size = 1 }",
        ),
    ],
)
def test_other_evidence_from_an_override(text, argument, override):
    finding = only_finding(module(text, argument, {"override.tf": override}))
    assert {fix.applicability for fix in finding.fixes} == {Applicability.MANUAL}


KEYS = 'for_each = toset(["a", "b"])'
SETS_KEYS = {"override.tf": 'resource "aws_instance" "x" { for_each = toset(["c", "d"]) }\n'}
OUTPUT = 'output "a" { value = %s }\n'


@pytest.mark.parametrize(
    ("code", "argument", "override"),
    [
        ("aws_instance.x[*].id", KEYS, SETS_KEYS),
        ('join(",", [aws_instance.x[*].id])', "count = local.size", SETS_LOCAL),
        ('join(",", [aws_instance.x[*].id])', "", SETS_COUNT),
        ("aws_instance.x[*].idd", "count = local.size", SETS_LOCAL),
        ("aws_instance.x[0].idd", "count = var.n", SETS_COUNT),
    ],
)
def test_a_repair_that_is_right_either_way_stays_automatic(code, argument, override):
    fix = only_finding(module(OUTPUT % code, argument, override)).fixes[0]
    assert fix.applicability.is_opt_in
    assert Caveat.OVERRIDE not in fix.warnings


@pytest.mark.parametrize(
    ("code", "argument", "override"),
    [
        ("aws_instance.x[*].id", "", SETS_KEYS),
        ('join(",", aws_instance.x.id)', "", SETS_COUNT),
        ("[aws_instance.x.id]", "count = var.n", SETS_COUNT),
    ],
)
def test_a_repair_for_an_added_repetition_or_a_switch_has_a_warning(code, argument, override):
    fix = only_finding(module(OUTPUT % code, argument, override)).fixes[0]
    assert fix.applicability is Applicability.MANUAL
    assert "relies on an override file" in fix.title


def test_an_override_counts_through_a_long_chain_of_locals():
    chain = "".join(f"locals {{ n{number + 1} = local.n{number} + 0 }}\n" for number in range(1000))
    text = "locals { n0 = local.size }\n" + chain + READER % "aws_instance.x.id"
    assert Caveat.OVERRIDE in only_finding(module(text, "count = local.n1000", SETS_LOCAL)).fixes[0].warnings


def test_an_overridden_switch_keeps_its_findings():
    override = {"override.tf": 'resource "aws_instance" "x" { count = var.on ? 1 : 0 }\n'}
    text = 'output "a" { value = aws_instance.x[0].id }\n'
    finding = only_finding(module(text, "count = var.n", override))
    assert finding.code == "fails-when-off"
    assert finding.replacement == "one(aws_instance.x[*].id)"
    assert finding.fixes[0].applicability is Applicability.MANUAL


@pytest.mark.parametrize("argument", ["count = 1", "count = var.on ? 1 : 0"])
@pytest.mark.parametrize("code", ["aws_instance.x.*.id[0]", "try(aws_instance.x.id)", '"id-${aws_instance.x[*].id}"'])
def test_an_override_of_something_else_changes_no_fix(argument, code):
    text = READER % code
    plain = only_finding(module(text, argument, {}))
    assert plain.fixes[0].applicability is not Applicability.MANUAL
    assert only_finding(module(text, argument, UNRELATED)).menu == plain.menu


def test_an_overridden_reader_gets_the_fixes_that_ignore_its_count(splat_ls):
    text = COUNTED_READER % ("local.size", 'join(",", [var.hosts[*].name])')
    assert 'join(",", var.hosts[*].name)' in fixed(splat_ls, "fix --unsafe", module(text, "", SETS_LOCAL))


def test_a_count_in_a_cycle_gets_the_safe_fix_beside_an_override(splat_ls):
    text = "locals {\n  a = local.b\n  b = local.a\n}\n" + READER
    files = module(text % "aws_instance.x.*.id[0]", "count = local.a ? 1 : 0", UNRELATED)
    assert fixed(splat_ls, "fix", files) == text % "(aws_instance.x[*].id)[0]"


@with_each_override
@pytest.mark.parametrize("code", ['join(",", X)', 'join("", X)', "element(X, 0)", 'concat(X, [""])[0]'])
def test_an_idiom_stays(splat_ls, argument, override, code):
    text = READER % code.replace("X", "aws_instance.x[*].id")
    assert fixed(splat_ls, IDIOM_COMMAND, module(text, argument, override)) == text


@pytest.mark.parametrize(("ours", "theirs"), [("2", "local.size"), ("local.size", "2")])
def test_an_index_may_wrap_around_without_the_override(splat_ls, ours, theirs):
    text = COUNTED_READER % (ours, "element(aws_instance.x[*].id, count.index)")
    splat_ls.write(module(text, f"count = {theirs}", {"override.tf": "locals { size = 2 }\n"}))
    assert "A rewrite would rely on an override file" in splat_ls(IDIOM_COMMAND).out
    assert splat_ls.read("main.tf") == text


def test_two_overridden_locals_may_differ_without_the_override(splat_ls):
    text = COUNTED_READER % ("local.unused", "element(aws_instance.x[*].id, count.index)")
    files = module(text, "count = local.size", {"override.tf": "locals { size = 2 }\nlocals { unused = 2 }\n"})
    assert fixed(splat_ls, IDIOM_COMMAND, files) == text


def test_an_idiom_stays_if_an_override_replaces_the_count_that_reads_it(splat_ls):
    text = 'locals { id = join("", aws_vpc.switch[*].id) }\n'
    files = module(text, "count = local.id != null ? 1 : 0", SETS_COUNT)
    assert fixed(splat_ls, IDIOM_COMMAND, files) == text


def test_an_override_of_something_else_keeps_no_idiom(splat_ls):
    files = module(READER % 'join("", aws_instance.x[*].id)', "count = var.on ? 1 : 0", UNRELATED)
    assert fixed(splat_ls, IDIOM_COMMAND, files) == READER % 'try(aws_instance.x[0].id, "")'


@pytest.mark.parametrize(
    ("code", "conversion"),
    [
        ('$0join("", aws_instance.x[*].id)', "Convert to `aws_instance.x[0].id`"),
        ("length(aws_instance.x) > 0 $0? aws_instance.x[0].id : null", "Convert to `one(aws_instance.x[*].id)`"),
        ("aws_instance.x$0.*.id[0]", "Convert to an index"),
    ],
)
def test_a_conversion_says_that_it_relies_on_an_override(code, conversion):
    titles = [action.title for action in menu(READER % code, module("", "count = var.n", SETS_COUNT))]
    assert f"{conversion} (relies on an override file)" in titles


@pytest.mark.parametrize(
    ("argument", "override"),
    [
        ("count = 0", SETS_COUNT),
        ("count = local.on ? 1 : 0", {"override.tf": "locals { on = true }\n"}),
        ("count = var.off ? 1 : 0", {"override.tf": 'variable "off" { default = true }\n'}),
    ],
)
def test_a_block_that_only_an_override_turns_on_gets_no_index(splat_ls, argument, override):
    text = 'locals { on = false }\nvariable "off" { default = false }\n' + OUTPUT % "aws_instance.x[*].id[0]"
    assert fixed(splat_ls, "fix --unsafe", module(text, argument, override)) == text


def test_a_repair_also_has_to_suit_a_reader_that_an_override_replaces(splat_ls):
    text = "locals { ids = [aws_instance.x[*].id] }\n" + OUTPUT % "local.ids[0][1]"
    files = module(text, "count = 2", {"override.tf": OUTPUT % 'join(",", local.ids)'})
    assert fixed(splat_ls, "fix --unsafe", files) == text


def test_the_own_index_has_a_warning_if_an_override_sets_the_count_of_the_reader():
    override = {"override.tf": 'resource "aws_eip" "reader" { count = 2 }\n'}
    finding = only_finding(module(COUNTED_READER % ("3", "aws_instance.x.id"), "count = 2", override))
    assert finding.fixes[0].title == "Use `aws_instance.x[count.index].id` (relies on an override file)"


def test_a_key_that_only_an_override_adds_has_a_warning():
    override = {"override.tf": 'resource "aws_instance" "x" { for_each = toset(["a", "mine"]) }\n'}
    titles = [fix.title for fix in only_finding(module(READER % "aws_instance.x.id", KEYS, override)).menu]
    assert 'Use `aws_instance.x["a"].id` (only this instance)' in titles
    assert 'Use `aws_instance.x["mine"].id` (only this instance; relies on an override file)' in titles


def test_a_repair_stays_automatic_if_the_override_has_the_same_mistake():
    text = 'locals { zones = ["a"] }\nresource "aws_subnet" "a" { for_each = local.zones }\n'
    files = module(text, "", {"override.tf": 'locals { zones = ["b"] }\n'})
    assert only_finding(files).menu == only_finding(module(text, "", {})).menu


@pytest.mark.parametrize("value", ["true", "false"])
def test_a_reader_with_the_same_overridden_switch_gets_its_index(splat_ls, value):
    text = "locals { on = var.on }\n" + COUNTED_READER % ("local.on ? 1 : 0", "%s")
    files = module(
        text % "aws_instance.x.id", "count = local.on ? 1 : 0", {"override.tf": f"locals {{ on = {value} }}"}
    )
    assert fixed(splat_ls, "fix --unsafe", files) == text % "aws_instance.x[0].id"


def test_an_update_that_all_clones_make_has_no_warning():
    move = 'moved {\n  from = aws_instance.x[0]\n  to   = aws_instance.x["a"]\n}\n'
    override = {"override.tf": 'resource "aws_instance" "x" { for_each = toset(["a"]) }\n'}
    finding = only_finding(module(move + OUTPUT % "aws_instance.x[0].id", KEYS, override))
    assert likely_repair(finding).title == 'Use `aws_instance.x["a"].id`'


@pytest.mark.parametrize("reader", [READER, 'provider "google" {\n  region = %s\n}\n'])
def test_the_override_file_itself_gets_its_fixes(splat_ls, reader):
    override = 'resource "aws_instance" "x" { count = 1 }\n' + reader
    splat_ls.write(module(READER % "null", "count = var.n", {"override.tf": override % "aws_instance.x.id"}))
    splat_ls("fix --unsafe")
    assert splat_ls.read("override.tf") == override % "aws_instance.x[0].id"


def test_no_reference_is_updated_for_a_for_each_that_an_override_adds():
    text = READER % "aws_instance.x.id" + OUTPUT % "aws_instance.x"
    references = broken_references(module_of(module(text, "", SETS_KEYS)), "aws_instance.x", tests={})
    assert (references.total, references.edits) == (2, {})


def test_a_fix_follows_an_edit_of_code_that_only_other_clones_use(tmp_path):
    files = module(READER % "aws_instance.x.*.id[0]", "count = local.spare", SETS_COUNT)
    write(tmp_path, files)
    editor = Editor(tmp_path)
    spare = editor.open("spare.tf", "locals { spare = 1 }\n")
    main = editor.open("main.tf", files["main.tf"])

    def after_fix_all():
        (action,) = main.actions(0, only=["source.fixAll.splat-ls"])
        return main.after(action)

    assert after_fix_all() == READER % "aws_instance.x[0].id"
    spare.replace("1", "3")
    assert after_fix_all() == READER % "(aws_instance.x[*].id)[0]"
