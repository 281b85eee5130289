"""Modules in which the block `X` has just become optional, and the editor's menu for them."""

import re

from splat_ls.base.span import Span, apply_edits
from splat_ls.ide.code_actions import QUICK_FIX, actions
from splat_ls.lint.settings import Settings
from splat_ls.rules import RULES
from splat_ls.runner.file_checker import check_file
from tests.support.findings import files_of
from tests.support.modules import module_of, module_with_environments

SWITCH = "count = var.on ? 1 : 0"
VARIABLES = """variable "on" { default = true }
variable "other" { default = true }
"""
CHILD = """variable "zone" { default = "" }
resource "terraform_data" "node" { input = var.zone }
output "id" { value = terraform_data.node.id }
output "names" { value = ["a", "b"] }
"""
RESOURCE = f'resource "terraform_data" "x" {{\n  {SWITCH}\n  input = {{ names = ["a", "b"] }}\n}}\n'
MODULE = f'module "x" {{\n  {SWITCH}\n\n  source = "./child"\n}}\n'


def files_with(text, source=RESOURCE):
    """Returns a module with `source` in x.tf. In `text`, `X` stands for that block, and `#- path` begins a file."""
    address = "module.x" if source.startswith("module") else "terraform_data.x"
    return {"x.tf": VARIABLES + source, "child/main.tf": CHILD, **files_of(re.sub(r"\bX\b", address, text))}


def menu(files, at=r"\.x[.\[]", path="main.tf", skipped_files=()):
    """Returns the quick fixes, except "Ignore", at the first match of the pattern `at`."""
    has_environments = any(name.startswith("envs/") for name in files)
    module = module_with_environments(files) if has_environments else module_of(files)
    tree = module.files[path]
    cursor = re.search(at, tree.text).start() + 1
    findings = check_file(tree, module, Settings(), RULES)
    found = actions(path, tree, module, findings, Span(cursor, cursor), [QUICK_FIX], skipped_files=skipped_files)
    return [action for action in found if not action.is_suppression]


def action_with(words, files, **where):
    """Returns the first action whose title has `words`, or None."""
    return next((action for action in menu(files, **where) if words in action.title), None)


def applied(action, files):
    return {path: apply_edits(text, action.edits.get(path, ())) for path, text in files.items()}
