"""An edit of working code keeps more than its value, unless its title says otherwise.

The old and the new code each become the argument of a resource. The engine plans and applies both, and the test
compares which instances each resource waits for, which type is stored, and what's unknown or sensitive in the plan.
"""

import random
from dataclasses import dataclass
from itertools import product

import pytest

from splat_ls.base.span import Span, apply_edits
from splat_ls.ide.code_actions import FIX_ALL, QUICK_FIX, REWRITE, actions
from splat_ls.lint.settings import Settings
from splat_ls.rules import RULES
from splat_ls.runner.file_checker import check_file
from tests.support.engine import SEED
from tests.support.modules import module_of
from tests.support.terraform import applied_resources, plan_without_failing, predecessors, write

COUNT = 120
FILES = {
    "net/main.tf": """
resource "terraform_data" "subnet" {}
resource "terraform_data" "route" { input = terraform_data.subnet.id }
output "id" { value = terraform_data.subnet.id }
output "name" { value = "net" }
output "tags" { value = { name = "net", subnet = terraform_data.subnet.id } }
output "route_id" { value = terraform_data.route.id }
""",
    "sources.tf": """
variable "on" {
  type    = bool
  default = true
}
variable "disks" {
  type    = list(object({ id = string, name = string, tags = map(string) }))
  default = [{ id = "a", name = "a", tags = {} }]
}
variable "password" {
  type      = string
  default   = "secret"
  sensitive = true
}
module "single" { source = "./net" }
module "two" {
  source = "./net"
  count  = 2
}
module "switch" {
  source = "./net"
  count  = var.on ? 1 : 0
}
module "keyed" {
  source   = "./net"
  for_each = toset(["a"])
}
resource "terraform_data" "two" { count = 2 }
resource "terraform_data" "switch" { count = var.on ? 1 : 0 }
resource "terraform_data" "keyed" { for_each = toset(["a", "b"]) }
locals {
  db       = { id = terraform_data.two[0].id, name = "db", tags = { name = "db" }, password = var.password }
  web      = { id = "web", name = var.password, tags = { name = terraform_data.two[1].id }, password = "" }
  hosts    = [local.web, local.db]
  optional = var.on ? local.db : null
}
""",
}
LISTS = ["module.two", "module.switch", "values(module.keyed)", "local.hosts", "var.disks"]
RESOURCES = ["terraform_data.two", "terraform_data.switch", "resource.terraform_data.two"]
SINGLE_VALUES = ["module.single", "module.two[1]", "local.db", "local.optional"]
ATTRIBUTES = ["id", "name", "tags"]
FORMS_OF_ANY_SOURCE = [
    "SOURCE.*.NAME",
    "SOURCE[*].NAME",
    "SOURCE.*.NAME[0]",
    "SOURCE.*[0].NAME",
    "SOURCE.*.NAME[1 - 1]",
    "(SOURCE[*].NAME)[0]",
    "element(SOURCE[*].NAME, 0)",
    "element(SOURCE[*], 0).NAME",
    'element(concat(SOURCE.*.NAME, [""]), 0)',
    "concat(SOURCE[*].NAME, [null])[0]",
    "[for o in SOURCE[*] : o.NAME]",
]
FORMS_OF_LISTS = ["[for o in SOURCE : o.NAME]", "SOURCE.0.NAME", "length(SOURCE) > 0 ? SOURCE[0].NAME : null"]
ALWAYS_TRIED = [
    "module.two.*.id[0]",
    "module.single[*].id",
    'module.keyed[*]["a"].id',
    'join("", module.switch[*].id)',
    "concat(module.switch[*].tags, [{}])[0]",
    "local.optional[*].name",
    "module.switch.0.id",
    "terraform_data.two.*.id[0]",
    "element(terraform_data.two[*].id, 0)",
    'terraform_data.keyed[*]["a"].id',
    'join("", terraform_data.switch[*].id)',
    "var.disks[*].id",
]
LABELS = {
    "waits for less of a module": "only waits for that output",
    "waits for fewer instances": "only waits for that instance",
    "may be null in the plan": "a `count` that reads the result may fail",
    "is more sensitive": "makes the result sensitive",
}
"""The words in a title that excuse a change."""
OTHER_MEANINGS = ("(for each element)", "(if it's", "(may change")
"""A title with one of these labels doesn't claim to keep the value."""


@dataclass(frozen=True)
class Edit:
    old: str
    new: str
    title: str
    kind: str
    is_automatic: bool


@dataclass(frozen=True)
class Effects:
    """What the engine makes of an argument. `unknown` and `sensitive` have the paths of the marked parts."""

    value: object
    stored_type: object
    predecessors: set[str]
    may_be_null: bool
    unknown: set[tuple]
    sensitive: set[tuple]


@pytest.mark.engine
def test_an_edit_keeps_the_order_the_known_values_and_the_marks(tmp_path):
    edits = [edit for expression in _expressions(random.Random(SEED)) for edit in _edits(expression)]
    effects = _effects(tmp_path, sorted({code for edit in edits for code in (edit.old, edit.new)}))

    faults = []
    excused = set()
    for edit in edits:
        for change in _changes(effects[edit.old], effects[edit.new]):
            if change in LABELS and LABELS[change] in edit.title and not edit.is_automatic:
                excused.add(change)
            elif not _needs_no_label(edit, change):
                faults.append(f"{edit.old}  ->  {edit.new} {change}: {edit.title}")
    assert not faults, "\n".join(faults)
    assert excused == LABELS.keys()
    assert len(edits) > COUNT


@pytest.mark.engine
def test_the_graph_agrees_with_a_real_apply(tmp_path):
    """`node[1]` only finishes after `short` is created. A reader that waits for `node[1]` finds its file."""
    text = """
resource "terraform_data" "node" {
  count = 2
  provisioner "local-exec" {
    command = count.index == 0 ? "true" : "until [ -e short ]; do sleep 0.1; done; touch last_node"
  }
}
"""
    readers = {"short": "node[0].id", "legacy": "node.*.id[0]", "full": "(node[*].id)[0]", "computed": "node[1 - 1].id"}
    for name, expression in readers.items():
        text += f"""
resource "terraform_data" "{name}" {{
  input = {expression.replace("node", "terraform_data.node")}
  provisioner "local-exec" {{ command = "ls > {name}.saw; touch {name}" }}
}}
"""
    plan_without_failing(tmp_path, {"main.tf": text})
    graph = predecessors(tmp_path)
    waiting = {name for name in readers if "terraform_data.node[1]" in graph[f"terraform_data.{name}"]}
    assert waiting == {"legacy", "full", "computed"}
    applied_resources(tmp_path)
    assert {name for name in readers if "last_node" in (tmp_path / f"{name}.saw").read_text("utf-8")} == waiting


def _needs_no_label(edit, change):
    """A quick fix that the author chooses may wait for more, because a plan refuses a cycle at once.

    For example, `one(module.switch[*].id)` waits for the whole module, unlike `module.switch[0].id`.
    """
    return change == "waits for more" and edit.kind == QUICK_FIX and not edit.is_automatic


def _expressions(rng):
    cases = [
        *product(FORMS_OF_ANY_SOURCE, LISTS + SINGLE_VALUES, ATTRIBUTES),
        *product(FORMS_OF_LISTS, LISTS, ATTRIBUTES),
        *product(FORMS_OF_ANY_SOURCE + FORMS_OF_LISTS, RESOURCES, ["id"]),
    ]
    every = [form.replace("SOURCE", source).replace("NAME", name) for form, source, name in cases]
    return ALWAYS_TRIED + rng.sample(every, COUNT)


def _resource(name, expression):
    arguments = f"input = {expression}\n  triggers_replace = ({expression}) != null"
    return f'resource "terraform_data" "{name}" {{\n  {arguments}\n}}\n'


def _edits(expression):
    """Yields what fix-all and the menus make of an expression, with the cursor at its start or on its star."""
    text = f'resource "terraform_data" "reader" {{ input = {expression} }}\n'
    start = text.index(expression)
    module = module_of({**FILES, "main.tf": text})
    tree = module.files["main.tf"]
    findings = check_file(tree, module, Settings(), RULES)
    for cursor, kind in product({start, max(start, text.find("*"))}, (FIX_ALL, QUICK_FIX, REWRITE)):
        for action in actions("main.tf", tree, module, findings, Span(cursor, cursor), [kind]):
            if action.disabled or action.title.startswith("Ignore"):
                continue
            if any(label in action.title for label in OTHER_MEANINGS):
                continue
            if "same `count`" in action.title:
                continue  # That fix edits the whole block, so test_optional_readers.py judges it.
            new = apply_edits(text, action.edits["main.tf"])[start:].removesuffix(" }\n")
            yield Edit(expression, new, action.title, kind, is_automatic=kind == FIX_ALL or action.is_preferred)


def _effects(folder, expressions):
    """Returns the effects of each expression. All of them have to work."""
    names = {expression: f"reader{number}" for number, expression in enumerate(expressions)}
    write(folder, FILES)
    files = {f"{name}.tf": _resource(name, expression) for expression, name in names.items()}
    changes = {resource["name"]: resource["change"] for resource in plan_without_failing(folder, files)}
    assert [expression for expression, name in names.items() if name not in changes] == []
    graph = predecessors(folder)
    instances = {resource["name"]: resource["instances"][0] for resource in applied_resources(folder)}

    effects = {}
    for expression, name in names.items():
        effects[expression] = Effects(
            value=instances[name]["attributes"]["input"]["value"],
            stored_type=instances[name]["attributes"]["input"]["type"],
            predecessors=graph[f"terraform_data.{name}"],
            may_be_null=bool(changes[name]["after_unknown"].get("triggers_replace")),
            unknown=set(_marked_paths(changes[name]["after_unknown"].get("input"))),
            sensitive=set(_marked_paths(changes[name]["after_sensitive"].get("input"))),
        )
    return effects


def _marked_paths(marks, path=()):
    """Yields the path of each `true` in a plan's `after_unknown` or `after_sensitive`."""
    if marks is True:
        yield path
    elif isinstance(marks, dict):
        for key, member in marks.items():
            yield from _marked_paths(member, (*path, key))
    elif isinstance(marks, list):
        for index, member in enumerate(marks):
            yield from _marked_paths(member, (*path, index))


def _changes(old, new):
    if new.value != old.value:
        yield "has another value"
    if new.stored_type != old.stored_type:
        yield "has another type"
    for address in old.predecessors - new.predecessors:
        yield "waits for less of a module" if address.startswith("module.") else "waits for fewer instances"
    if not new.predecessors <= old.predecessors:
        yield "waits for more"
    if new.may_be_null and not old.may_be_null:
        yield "may be null in the plan"
    if not _is_within(new.unknown, old.unknown):
        yield "is less known"
    if not _is_within(new.sensitive, old.sensitive):
        yield "is more sensitive"


def _is_within(paths, marked):
    """Returns whether each of `paths` is `marked` itself, or is inside a marked value."""
    return all(any(path[: len(outer)] == outer for outer in marked) for path in paths)
