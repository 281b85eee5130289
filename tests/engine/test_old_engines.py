"""Edits hold in older versions of Terraform, because that's where most legacy splats are.

The test takes the edits that an author may trust: fix-all, each preferred quick fix, and each rewrite without a remark.
An old engine evaluates the code before and after each edit, with the optional variables null, and then with values.
SPLAT_LS_OLD_ENGINE names the old engine's command.
"""

import json
import os
from collections import Counter
from dataclasses import dataclass
from itertools import product

import pytest

from splat_ls.base.span import Span, apply_edits
from splat_ls.ide.code_actions import FIX_ALL, QUICK_FIX, REWRITE, actions
from splat_ls.lint.settings import Settings
from splat_ls.rules import RULES
from splat_ls.runner.file_checker import check_file
from tests.support import hosts
from tests.support.modules import module_of
from tests.support.terraform import json_values, version_of

MIN_EDITS_PER_KIND = 50
OPTIONAL_TYPES = {
    "list": f"list({hosts.HOST})",
    "set": f"set({hosts.HOST})",
    "map": f"map({hosts.HOST})",
    "one": hosts.HOST,
}
"""The variables of `hosts.FILES` that get a copy with a default of null, such as `var.optional_list`."""
FILES = {
    **hosts.FILES,
    **hosts.inputs(2, 1),
    "optional.tf": "".join(
        f'variable "optional_{name}" {{\n  type = {type_}\n  default = null\n}}\n'
        for name, type_ in OPTIONAL_TYPES.items()
    ),
    "sources.tf": f"""
variable "empty" {{
  type    = list({hosts.HOST})
  default = []
}}
module "switch" {{
  source = "./host"
  count  = var.optional_one == null ? 0 : 1
  host   = var.one
}}
""",
}
SOURCES = [
    "var.list", "var.set", "var.map", "var.one", "var.empty", "local.tuple",
    "var.optional_list", "var.optional_set", "var.optional_map", "var.optional_one",
    "module.counted", "module.keyed", "module.switch",
]  # fmt: skip
FORMS = [
    # Legacy syntax
    "@.*", "@.*.name", "@.*.name[0]", "@.*.ips.0", "@.*.ips[0][1]", "@.*.nics.0.ip", "@.*.nics[0].*.ip",
    "@.*.tags.env", "@.0.name", "@.0.ips.1", "flatten(@.*.nics).*.ip", '"${@.*.name}"', '"x-${@.*.name[0]}"',
    'join(",", @.*.name)', "element(@.*.name, 0)", 'element(concat(@.*.name, [""]), 0)',
    'element(coalescelist(@.*.name, tolist([""])), 0)',
    # Code to convert
    "@[*]", "@[*].name", "@[*].ips[0]", "@[*].nics[*].ip", '@[*].tags["env"]', "(@[*].name)[0]",
    "[for o in @ : o.name]", "@ == null ? [] : [@.name]", "length(@) > 0 ? @[0].name : null",
    # Mistakes, at least with some sources
    "@.name", "@.name[*]", "@[*].name[0]", "@[*].nics.ip", "length(@)", "[for k, v in @ : k]", "values(@)",
]  # fmt: skip
"""`@` stands for each of `SOURCES`."""


@dataclass(frozen=True)
class Edit:
    before: str
    after: str
    kind: str


@pytest.mark.old_engine
def test_edits_hold_in_an_old_engine(tmp_path):
    old_engine = os.environ.get("SPLAT_LS_OLD_ENGINE")
    assert old_engine, "Set SPLAT_LS_OLD_ENGINE to the command of an older Terraform"
    version = version_of(old_engine)
    expressions = [form.replace("@", source) for form, source in product(FORMS, SOURCES)]
    edits = [edit for expression in expressions for edit in _edits(expression, version)]
    codes = sorted({code for edit in edits for code in (edit.before, edit.after)})

    faults = []
    working_edits = set()
    for state, files in {"null": FILES, "set": FILES | _optional_inputs()}.items():
        old_values = json_values(tmp_path / state / "old", codes, files, engine=old_engine)
        current_values = json_values(tmp_path / state / "current", codes, files)
        for edit in edits:
            if fault := _fault(edit, old_values, current_values):
                faults.append(f"{edit.before}  ->  {edit.after} {fault} ({edit.kind}, optional variables {state})")
            elif old_values[edit.after]:
                working_edits.add(edit)
    assert not faults, "\n".join([f"{len(faults)} faults in Terraform {version}:", *faults])

    # Require edits that work, because code that fails everywhere has no fault either.
    counts = Counter(edit.kind for edit in working_edits)
    assert all(counts[kind] >= MIN_EDITS_PER_KIND for kind in (FIX_ALL, QUICK_FIX, REWRITE)), counts


def _optional_inputs():
    """Returns a variables file that gives each optional variable the value of its original."""
    originals = json.loads(FILES["terraform.tfvars.json"])
    values = {f"optional_{name}": originals[name] for name in OPTIONAL_TYPES}
    return {"optional.auto.tfvars.json": json.dumps(values)}


def _edits(expression, version):
    """Returns the trusted edits of an expression, in a module whose `required_version` only allows `version`."""
    prefix = f'terraform {{ required_version = "{version}" }}\nlocals {{ case = '
    suffix = " }\n"
    text = prefix + expression + suffix
    module = module_of({**FILES, "case.tf": text})
    tree = module.files["case.tf"]
    findings = check_file(tree, module, Settings(), RULES)
    columns = {1, expression.find("*"), expression.find("?"), len(expression) - 2} - {-1}
    cursors = [len(prefix) + column for column in sorted(columns)]

    edits = {}
    # If several actions write the same code, the first one counts.
    # `QUICK_FIX` comes last, because only a quick fix may change a value.
    for kind, cursor in product((FIX_ALL, REWRITE, QUICK_FIX), cursors):
        for action in actions("case.tf", tree, module, findings, Span(cursor, cursor), only=[kind]):
            if _is_trusted(action):
                after = apply_edits(text, action.edits["case.tf"]).removeprefix(prefix).removesuffix(suffix)
                edits.setdefault(after, Edit(expression, after, kind))
    return edits.values()


def _is_trusted(action):
    if action.disabled:
        return False
    if action.kind == QUICK_FIX:
        return action.is_preferred
    # A rewrite with a remark isn't trusted, because the remark warns of a change.
    # For example, a title may end in "(for each element)".
    return action.kind == FIX_ALL or not action.title.endswith(")")


def _fault(edit, old_values, current_values):
    """Returns what's wrong with an edit in the old engine, or None. A value is JSON, or None if the code fails."""
    before = old_values[edit.before]
    after = old_values[edit.after]
    if before and not after:
        return "breaks working code"
    if edit.kind == QUICK_FIX:
        if current_values[edit.after] and not after:
            return "only works in a newer engine"
    elif before and after != before:
        return f"changes the value from {before} to {after}"
    return None
