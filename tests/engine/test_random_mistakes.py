"""Random splats, many of them wrong: `check` reports those that the engine refuses, and `fix` does no harm.

A case is a file with a splat, a `for` or `each.value`, a use of its result, and a place for that. At most one part is
picked without regard to its type, so a case has at most one cause. It always fails if it does with one element in every
collection and with two.
"""

from __future__ import annotations

import json
import random
import re
from collections import defaultdict
from dataclasses import dataclass
from pathlib import Path

import pytest
from click.testing import CliRunner

from splat_ls.cli.app import cli
from tests.support.engine import SEED
from tests.support.hosts import FILES, HOST, inputs
from tests.support.terraform import plan_errors, write

pytestmark = pytest.mark.engine

COUNT = 600
INSTANCE_COUNT = 300
SOURCES = ["var.list", "var.set", "values(var.map)", "module.counted", "values(module.keyed)", "local.tuple"]
MAPS = ["var.map", "module.keyed"]
STEPS = [
    "", ".name", ".name", ".port", ".up", ".tags", '.tags["env"]', ".zones", ".ips", ".ips[0]", ".nics", ".nics[*].ip",
    ".disk", ".disk.size",
]  # fmt: skip
WRONG_STEPS = [
    ".nmae", ".address", ".name[0]", ".name.id", ".port[0]", ".nics.ip", ".nics[0].ipp", ".nics[*].ipp", ".zones[0]",
    ".nics[*].ip[0]", '.ips["a"]', ".disk[0].size", ".disk.sise", "[0]", "[0].name", '["nmae"]',
]  # fmt: skip
FORMS = ["SOURCE[*]STEPS", "SOURCE[*]STEPS", "[for h in SOURCE : hSTEPS]"]
DETOURS = [
    "(var.on ? SOURCE : [])", "(!var.on ? [] : [for e in SOURCE : e])", "distinct([for e in SOURCE : e])",
    "values(var.on ? { for e in SOURCE : e.name => e } : {})", "[for e in SOURCE : merge(e, { extra = 1 })]",
    "flatten([for e in SOURCE : e.up ? [for ip in e.ips : e] : []])", "coalesce([for e in SOURCE : e], [])",
]  # fmt: skip
"""Ways from a source to a sequence of the same hosts. `var.on` is true."""
FOR_EACH = [
    *MAPS, "var.on ? var.map : {}", "{ for h in SOURCE : h.name => h }",
    "var.on ? { for h in SOURCE : h.name => h } : {}",
    "var.on ? { for k, h in var.map : k => merge(h, { extra = 1 }) } : {}",
    "merge([for h in SOURCE : { (h.name) = h }]...)",
]  # fmt: skip
BRANCHES = ["@", "var.on ? (@\n) : null", "!each.value.up ? null : (@\n)", "var.on ? [@\n] : []"]
SAFE_USES = ["@", "flatten(@)", "length(@)", "jsonencode(@)", "reverse(@)"]
USES = [
    "upper(@)", "trimspace(@)", 'split(",", @)', 'replace(@, "a", "b")', "substr(@, 0, 1)", 'startswith(@, "h")',
    "base64encode(@)", "md5(@)", "cidrhost(@, 1)", "tostring(@)", "tonumber(@)", "tomap(@)", "abs(@)", "range(@)",
    "max(@)", "keys(@)", "values(@)", "merge(@)", "merge(@...)", 'lookup(@, "a", null)', "transpose(@)", 'join(",", @)',
    'join(",", flatten(@))', 'join(@, ["a"])', "sort(@)", "compact(@)", "distinct(@)", "chunklist(@, 2)", "one(@)",
    "upper(one(@))", "upper(element(@, 0))", 'element(["a"], @)', "element(toset(@), 0)", "slice(@, 0, 1)",
    'concat(@, "x")', "concat(@...)", 'concat(toset(@), ["x"])', 'coalesce(@, "x")', 'setunion(@, ["x"])',
    "zipmap(@, var.list)", 'format("%s/32", @)', 'format("%d", @)', 'format("%v", @)', 'formatlist("%s/32", @)',
    "(@)[0]", "(@).name", '(@)["a"]', "toset(@)[0]", "var.map[@]", "@ + 1", "@ > 0", "!@", "@ && var.on", "@ ? 1 : 0",
    'var.on ? @ : ""', "var.on ? @ : {}", "var.on ? @ : []", '"a-${@}"', '"a-${(@)[0]}"', "<<EOT\n${@}\nEOT",
    '"%{ for v in @ }${v},%{ endfor }"', '"%{ if @ }a%{ endif }"', "{ (@) = 1 }", "{ for v in @ : v => 1... }",
    "[for v in @ : upper(v)]", "[for v in @ : length(v)]", "[for v in [1] : v if @]",
]  # fmt: skip
NUMERIC_USES = ["sum(@)", "max(@...)", "alltrue(@)", "[for v in @ : v + 1]"]
NO_STRINGS = [".port", ".up", ".ips", ".disk"]
"""Whether a string converts to a number or bool depends on its text, which no type checker knows."""
NEEDS_LUCK = (
    "cidrhost",
    "tonumber",
    "abs",
    "range",
    "max",
    '["a"]',
    "%d",
    "var.map",
    "+",
    ">",
    "!",
    "&&",
    "@ ?",
    "if @",
)
"""Parts of the uses that only work with a certain string or key."""

TYPE_WARNING = re.compile("warning (missing-splat|splat-index|type-mismatch|unknown-attribute)")

OUTPUT = 'output "ID" {\n  value = @\n}\n'
RESOURCE = 'resource "terraform_data" "ID" {\n  %s\n}\n'
ARGUMENT = 'module "ID" {\n  source = "./typed"\n  %s\n}\n'
PLACES = [OUTPUT, OUTPUT, "locals {\n  ID_result = {\n    a = @\n  }\n}\n", RESOURCE % "input = @"]
TYPED_PLACES = [
    *[ARGUMENT % each for each in (
        "text = @", "text = (@)[0]", "size = @", "texts = @", "texts = [@]", "texts = flatten(@)", "labels = @",
        "labels = { a = @ }", "site = { name = @ }", "site = { rules = [{ cidrs = @ }] }",
        "site = { rules = [{ cidrs = [@] }] }",
    )],
    *[RESOURCE % each for each in ("count = @", "count = length(@)", "for_each = @", "for_each = toset(@)")],
    RESOURCE % 'lifecycle {\nprecondition {\ncondition = @\nerror_message = "No."\n}\n}',
]  # fmt: skip
TYPES = {
    "text": "string",
    "size": "number",
    "texts": "list(string)",
    "labels": "map(string)",
    "site": "object({ name = optional(string), rules = optional(list(object({ cidrs = set(string) }))) })",
}
MODULE = {
    **FILES,
    "typed/main.tf": "".join(f'variable "{name}" {{\ntype = {of}\ndefault = null\n}}\n' for name, of in TYPES.items()),
    "fleet.tf": 'module "fleet" {\n  source = "./fleet"\n  hosts = var.list\n}\n',
    "fleet/main.tf": f'variable "hosts" {{ type = list({HOST}) }}\n'
    + "".join(f'output "o{i}" {{ value = var.hosts[*]{steps} }}\n' for i, steps in enumerate(STEPS)),
}


@dataclass(frozen=True)
class Outcome:
    """A case, the engine's error if it always fails, and our errors and warnings."""

    code: str
    failure: str | None
    findings: list[str]

    def __str__(self) -> str:
        return f"{' '.join(self.code.split())}  # {self.failure or 'works'} {self.findings}"


@pytest.fixture(scope="module")
def outcomes(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Outcome]:
    rng = random.Random(SEED)
    cases = {f"case{i}.tf": _case(rng).replace("ID", f"case{i}") for i in range(COUNT)}
    cases |= {
        f"case{i}.tf": _instance_case(rng).replace("ID", f"case{i}") for i in range(COUNT, COUNT + INSTANCE_COUNT)
    }
    found = _judged(tmp_path_factory.mktemp("mistakes"), cases)
    assert len(cases) * 0.5 < sum(bool(each.failure) for each in found.values()) < len(cases) * 0.9
    return found


def test_failures_are_reported(outcomes: dict[str, Outcome]) -> None:
    failing = [each for each in outcomes.values() if each.failure]
    silent = [str(each) for each in failing if not each.findings]
    assert len(silent) <= len(failing) * 0.03, "\n".join([f"{len(silent)} of {len(failing)} are missed:", *silent])


def test_no_false_errors(outcomes: dict[str, Outcome]) -> None:
    working = [each for each in outcomes.values() if not each.failure]
    false = [str(each) for each in working if any(finding.startswith("error") for finding in each.findings)]
    assert not false, "\n".join(false)


def test_no_false_type_warnings(outcomes: dict[str, Outcome]) -> None:
    """In a branch, or in a block that may have no instances, a type error is only a warning."""
    working = [outcome for outcome in outcomes.values() if not outcome.failure]
    false = [str(outcome) for outcome in working if any(map(TYPE_WARNING.match, outcome.findings))]
    assert not false, "\n".join(false)


def test_one_finding_for_one_cause(outcomes: dict[str, Outcome]) -> None:
    repeated = [str(each) for each in outcomes.values() if len(each.findings) > 1]
    assert not repeated, "\n".join(repeated)


def test_no_fix_breaks_a_case_or_hides_its_failure(outcomes: dict[str, Outcome], tmp_path: Path) -> None:
    write(tmp_path, MODULE | {name: each.code for name, each in outcomes.items()})
    CliRunner().invoke(cli, ["fix", "--unsafe", str(tmp_path)], catch_exceptions=False)
    texts = {name: (tmp_path / name).read_text("utf-8") for name in outcomes}
    fixed = _judged(tmp_path / "fixed", {name: text for name, text in texts.items() if text != outcomes[name].code})
    assert fixed
    bad = [name for name, new in fixed.items() if new.failure and not (new.findings and outcomes[name].failure)]
    assert not bad, "\n".join(f"{outcomes[name]}\n  -> {fixed[name]}" for name in bad)


def _case(rng: random.Random) -> str:
    varied = rng.choices(["source", "steps", "use", "place"], [1, 3, 11, 5])[0]
    use = "@" if varied == "place" else rng.choice(USES + NUMERIC_USES if varied == "use" else SAFE_USES)
    place = rng.choice(TYPED_PLACES if varied == "place" else PLACES)
    right_steps = NO_STRINGS if use in NUMERIC_USES else [".name"] if "[@]" in place else STEPS
    steps = rng.choice(WRONG_STEPS if varied == "steps" else right_steps)
    source = rng.choice(MAPS if varied == "source" else SOURCES)
    if varied != "source" and rng.random() < 0.3:
        source = rng.choice(DETOURS).replace("SOURCE", source)
    value = rng.choice(FORMS).replace("SOURCE", source).replace("STEPS", steps)
    block = place.replace("@", use)
    match rng.choice(["direct", "direct", "direct", "local", "object", "output", "loop", "each"]):
        case "local":
            return f"locals {{\n  ID = {value}\n}}\n" + block.replace("@", "local.ID")
        case "object":
            return f"locals {{\n  ID = {{ all = {value} }}\n}}\n" + block.replace("@", "local.ID.all")
        case "output" if varied in ("use", "place"):
            return block.replace("@", f"module.fleet.o{STEPS.index(steps)}")
        case "loop" if varied != "place":
            return OUTPUT.replace("@", f"[for all in {{ a = {value} }} : {use.replace('@', 'all')}\n]")
        case "each" if varied != "place":
            return RESOURCE % f"for_each = {{ a = {value} }}\n  input = {use.replace('@', 'each.value')}"
    return block.replace("@", value)


def _instance_case(rng: random.Random) -> str:
    """Returns a resource that reads `each.value`, mostly in a branch that only the inputs decide."""
    if rng.random() < 0.3:
        value = f"each.value{rng.choice(WRONG_STEPS)}"
    else:
        uses = [use for use in USES + SAFE_USES if not any(part in use for part in NEEDS_LUCK)]
        value = rng.choice(uses).replace("@", f"each.value{rng.choice(STEPS)}")
    for_each = rng.choice(FOR_EACH).replace("SOURCE", rng.choice(SOURCES))
    return RESOURCE % f"for_each = {for_each}\n  input = {rng.choice(BRANCHES).replace('@', value)}"


def _judged(folder: Path, cases: dict[str, str]) -> dict[str, Outcome]:
    """Asks `check`, which doesn't get to see the inputs, and then the engine."""
    write(folder, MODULE | cases)
    checked = CliRunner().invoke(cli, ["check", "--format", "json", str(folder)], catch_exceptions=False)
    assert checked.exit_code in (0, 1), checked.stderr
    findings = defaultdict(list)
    for row in json.loads(checked.stdout):
        if row["severity"] in ("error", "warning"):
            findings[Path(row["filename"]).name].append(f"{row['severity']} {row['code']}: {row['message']}")
    assert findings.keys() <= cases.keys(), findings
    failing = _failures(folder / "two", cases | inputs(2, 2))
    failing = _failures(folder / "one", {name: cases[name] for name in failing} | inputs(1))
    return {name: Outcome(code, failing.get(name), findings[name]) for name, code in cases.items()}


def _failures(folder: Path, files: dict[str, str]) -> dict[str, str]:
    """Returns the error of each case that fails. Errors hide later ones, so cases are removed until the rest plans."""
    write(folder, MODULE | files)
    found: dict[str, str] = {}
    while errors := plan_errors(folder):
        for error in errors:
            # OpenTofu reports a wrong argument in the called module, and names the call in the detail.
            case = re.search(r"case\d+", f"{error['range']['filename']} {error['detail']}")
            assert case, error
            found[f"{case[0]}.tf"] = error["summary"]
            (folder / f"{case[0]}.tf").unlink(missing_ok=True)
    return found
