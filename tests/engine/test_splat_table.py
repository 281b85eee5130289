"""Every small splat: each shape of source, from each origin, with both stars and each run of steps.

Nothing is sampled. The engine computes each splat with ordinary values, and also the code of its fix or hover.
"""

import json
import re
from dataclasses import dataclass
from itertools import product

import pytest

from splat_ls.base.span import apply_edits
from splat_ls.hcl.syntax.tree import Tree
from splat_ls.ide.hover.at_cursor import hover
from splat_ls.lint.rule import Topic
from splat_ls.lint.settings import Settings, Severity
from splat_ls.rules import RULES
from splat_ls.runner.file_checker import check_file
from splat_ls.runner.finding import Finding
from tests.support.modules import module_of
from tests.support.terraform import json_values

SHAPES = [
    "host", "list_host", "set_host", "map_host", "list_list_host", "list_map_host", "map_list_host", "map_map_host",
    "list_string", "map_string",
]  # fmt: skip
STEPS = [
    "", ".id", ".nmae", ".mail", ".a.id", '["id"]', "[0]", "[0].id", "[*].id", ".id[0]", ".nics.ip", ".nics[0].ip",
    ".nics[*].ip", ".tags.env", ".disks[*].size",
]  # fmt: skip
HOST = """object({
  id    = string
  name  = string
  nics  = list(object({ ip = string }))
  tags  = map(string)
  disks = map(object({ size = number }))
})"""
REPETITIONS = {"host": "", "list_host": "count = 2", "map_host": 'for_each = toset(["a", "b"])'}
"""The argument that gives a module call each shape."""

BEFORE = 'output "x" {\n  value = '
AFTER = "\n}\n"
CONDITION = re.compile(r"\bif (`[^`]*`|each [^.]*) is (not )?(a list|a map|not null|one value)")


@pytest.mark.engine
@pytest.mark.parametrize("shape", SHAPES)
def test_the_engine_agrees_with_findings_fixes_and_hovers(tmp_path, shape):
    sources = sources_of(shape)
    files = {"main.tf": "\n".join(sources.values()), "host/main.tf": host_module()}
    module = module_of(files)
    cells = [Cell(shape, *parts) for parts in product(sources, ("[*]", ".*"), STEPS)]
    reports = {cell: report_on(cell.code, module) for cell in cells}

    codes = {code for cell, report in reports.items() for code in (cell.code, *cell.repairs, report.code) if code}
    inputs = {"terraform.tfvars.json": json.dumps({"typed": sample(shape)})}
    values = json_values(tmp_path, sorted(codes), files | inputs)

    faults = [f"{cell.code}: {fault}" for cell, report in reports.items() for fault in faults_of(cell, report, values)]
    assert not faults, "\n".join(faults)


@dataclass(frozen=True)
class Cell:
    """One splat of the table."""

    shape: str
    source: str
    star: str
    steps: str

    @property
    def code(self):
        return self.source + self.star + self.steps

    @property
    def repairs(self):
        """The usual repairs for the splat of a map. There are none for `.a`, because the author may mean that key."""
        if not self.shape.startswith("map") or self.steps.startswith(".a."):
            return []
        return [f"values({self.source})[*]{self.steps}", f"flatten(values({self.source}))[*]{self.steps}"]

    @property
    def may_read_a_key(self):
        """Whether other values could make the code work. An inner map or a map of strings may have any key."""
        reaches_map = "_map" in self.shape or self.shape == "map_string" or ".*.disks[*]" in self.code
        return reaches_map and self.source in ("var.typed", "local.built")


@dataclass(frozen=True)
class Report:
    """What a user sees of a splat."""

    finding: Finding | None
    """The worst warning or error."""
    code: str | None
    """The splat after the first fix of `finding`. Without a finding, the code in the hover."""
    has_condition: bool = False


def report_on(code, module):
    tree = Tree.of(BEFORE + code + AFTER)
    trees = {**module.files, "case.tf": tree}
    module = module.edited(lambda: trees)
    findings = check_file(tree, module, Settings(), RULES)
    serious = [finding for finding in findings if finding.severity in (Severity.ERROR, Severity.WARNING)]
    if not serious:
        shown = hover(tree, module, tree.text.index("*")).explanation
        return Report(None, shown.equivalent or shown.repair, has_condition=bool(CONDITION.search(shown.sentence)))
    worst = max(serious, key=lambda finding: (finding.severity is Severity.ERROR, finding.code == "map-splat"))
    if not worst.menu:
        return Report(worst, None)
    fixed = apply_edits(tree.text, worst.menu[0].edits)
    return Report(worst, fixed.removeprefix(BEFORE).removesuffix(AFTER))


def faults_of(cell, report, values):
    """Yields the ways in which a report disagrees with the engine's `values`."""
    finding = report.finding
    works = values[cell.code] is not None
    if finding is None:
        if not works and not cell.may_read_a_key:
            yield "fails, but has no warning"
        if works and not report.has_condition and values.get(report.code) != values[cell.code]:
            yield f"differs from its hover, {report.code}"
        return

    is_error = finding.severity is Severity.ERROR
    if works and is_error:
        yield "works, but has an error"
    if finding.advice and values[report.code] is None and not cell.may_read_a_key:
        yield f"the advice fails, {report.code}"
    if cell.source == "var.untyped" and Topic.LEGACY_INDEX in finding.topics and is_error:
        return  # The code fails for any value, which matters more than a default that's a map.
    if not works and any(values[repair] for repair in cell.repairs):
        if finding.code != "map-splat":
            yield f"needs `values`, but is reported as {finding.code}"
        elif report.code is None:
            yield "needs `values`, but has no fix"


def sources_of(shape):
    """Returns the references that have a shape, each with its declaration."""
    type_ = shape.replace("_", "(").replace("host", HOST) + ")" * shape.count("_")
    value = json.dumps(sample(shape))
    sources = {
        "var.typed": f'variable "typed" {{\n  type = {type_}\n}}\n',
        "var.default": f'variable "default" {{\n  type = {type_}\n  default = {value}\n}}\n',
    }
    if not shape.startswith("set"):
        sources["var.untyped"] = f'variable "untyped" {{ default = {value} }}\n'
        sources["local.written"] = f"locals {{ written = {value} }}\n"
    if shape.startswith("map"):
        sources["local.built"] = "locals { built = { for k, o in var.typed : k => o } }\n"
    if shape in REPETITIONS:
        arguments = f'source = "./host"\n  {REPETITIONS[shape]}\n  host = {json.dumps(sample("host"))}'
        sources["module.called"] = f'module "called" {{\n  {arguments}\n}}\n'
    return sources


def host_module():
    outputs = "".join(f'output "{name}" {{ value = var.host.{name} }}\n' for name in sample("host"))
    return f'variable "host" {{\n  type = {HOST}\n}}\n{outputs}'


def sample(shape, name="h"):
    """Returns an ordinary value of a shape. Collections have two members, and maps have the keys "a" and "b"."""
    kind, _, inner = shape.partition("_")
    if kind == "string":
        return name
    if kind == "map":
        return {key: sample(inner, name + key) for key in "ab"}
    if kind in ("list", "set"):
        return [sample(inner, name + number) for number in "12"]
    return {
        "id": f"id-{name}",
        "name": name,
        "nics": [{"ip": f"{name}1"}, {"ip": f"{name}2"}],
        "tags": {"env": name},
        "disks": {"a": {"size": 1}, "b": {"size": 2}},
    }
