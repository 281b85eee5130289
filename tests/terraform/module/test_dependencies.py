"""Each way to read a `Module` records a dependency. In a whole check, other reads often hide a missing one."""

from functools import partial

import pytest

from splat_ls.base.queries import ANY_EDIT
from splat_ls.base.span import difference
from splat_ls.terraform.index.environments import ENVIRONMENTS
from splat_ls.terraform.module.calls import child_for_outputs
from splat_ls.terraform.module.inputs import variables_behind, variables_read
from splat_ls.terraform.module.providers import schema_of
from splat_ls.terraform.module.values import attribute_value, inference_of, scope_at, value_at
from splat_ls.workspace.workspace import Workspace

FILES = {
    "main.tf": """
variable "x" {}
variable "y" {}
locals {
  inner = var.x
  outer = local.inner
  loop  = [local.back]
  back  = local.loop
}
resource "aws_vpc" "a" {}
moved {
  from = aws_vpc.old
  to   = aws_vpc.a
}
module "m" { source = "./m" }
variable "size" { default = 1 }
locals { constant = "old" }
module "echo" {
  source = "./echo"
  given  = local.inner
}
""",
    "override.tf": "locals { other = 1 }\n",
    "more.tf.json": "{}",
    "envs/dev.tfvars": "x = 1\n",
    "envs/prod.tfvars": "x = 2\n",
    "echo/main.tf": 'variable "given" {}\noutput "given" { value = var.given }\n',
    "note.tftpl": "old",
    "a.tftest.hcl": 'run "a" {\n  assert { condition = true }\n}\n',
    "m/main.tf": 'output "id" { value = 1 }\n',
}
RENAME = ("main.tf", '"y"', '"z"')
REPOINT = ("main.tf", "var.x", "var.y")
SET_Y = ("envs/dev.tfvars", "x = 1", "x = 1\ny = 1")


def written(module, address):
    return module.untracked_sources.index.written(address)[0]


def value_of(module, address):
    return written(module, address).placed("value")


def world_of_outputs(module, call):
    return child_for_outputs(module, call, partial(attribute_value, module)).world


READS = {
    "sources": (lambda m: m.sources.index.addresses, RENAME),
    "files": (lambda m: m.files, RENAME),
    "addresses": (lambda m: m.addresses, RENAME),
    "declaration": (lambda m: m.declaration("var.z"), RENAME),
    "is_replaced": (lambda m: m.is_replaced(value_of(m, "local.outer")), ("override.tf", "other", "outer")),
    "child": (lambda m: m.child("m").addresses, ("m/main.tf", "id", "name")),
    "mentioning": (lambda m: len([*m.mentioning("var.y")]), REPOINT),
    "mentioning_whole": (lambda m: len([*m.mentioning_whole("var.y")]), REPOINT),
    "moves_naming": (lambda m: len(m.moves_naming("aws_vpc.b")), ("main.tf", "aws_vpc.old", "aws_vpc.b[0]")),
    "variables_read": (lambda m: variables_read(m, value_of(m, "local.outer")), REPOINT),
    "variables_behind": (lambda m: variables_behind(m, "local.outer"), REPOINT),
    "variables_behind a cycle": (lambda m: variables_behind(m, "local.loop"), ("main.tf", "local.loop", "1")),
    "environments": (lambda m: [*m.environments], ("envs/dev.tfvars", "x = 1", "")),
    "is_in_tfvars": (lambda m: m.is_in_tfvars("var.y"), SET_Y),
    "inference": (lambda m: inference_of(m, value_of(m, "local.constant")).value.data, ("main.tf", "old", "new")),
    "child_for_outputs": (lambda m: world_of_outputs(m.in_plan, "echo"), ("main.tf", "var.x", "local.loop")),
    "template": (lambda m: m.template("note.tftpl"), ("note.tftpl", "old", "newer")),
    "schema": (lambda m: schema_of(m, written(m, "aws_vpc.a").block).has_schema, ("more.tf.json", "}", "")),
}


@pytest.fixture
def workspace(tmp_path):
    workspace = Workspace([], pytest.fail)
    for name, text in FILES.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(text)
        if not name.endswith(".tftpl"):
            workspace.open(str(tmp_path / name), text)
    return workspace


@pytest.mark.parametrize(("read", "edit"), READS.values(), ids=READS)
def test_an_edit_that_changes_the_answer_invalidates_it(workspace, tmp_path, read, edit):
    before = workspace.module(str(tmp_path / "main.tf"))
    read(before)  # Fill the caches, because a cache hit has to record the dependencies too.
    answer, dependencies = before.track_dependencies(lambda: read(before))

    name, old, new = edit
    (tmp_path / name).write_text(FILES[name].replace(old, new))
    if name.endswith(".tftpl"):
        workspace.invalidate()  # Only the saved text of a template counts.
    else:
        workspace.change(str(tmp_path / name), difference(FILES[name], FILES[name].replace(old, new)))
    after = workspace.module(str(tmp_path / "main.tf"))
    assert read(after) != answer
    assert dependencies & after.database.changed_since(before.database)


@pytest.mark.parametrize("read", [lambda m: value_at(m, "var.size").data, lambda m: world_of_outputs(m, "m")])
def test_a_plan_does_not_reuse_an_answer_that_it_changes(workspace, tmp_path, read):
    module = workspace.module(str(tmp_path / "main.tf"))
    answer = module.cached("answer", lambda: read(module))
    assert module.in_plan.cached("answer", lambda: read(module.in_plan)) != answer


def test_an_omitted_variable_depends_on_the_environments(workspace, tmp_path):
    module = workspace.module(str(tmp_path / "main.tf"))
    _, dependencies = module.track_dependencies(lambda: module.is_omitted_by_environment("var.y"))
    assert ENVIRONMENTS in dependencies


def test_the_scope_in_a_test_file_depends_on_every_edit(workspace, tmp_path):
    path = str(tmp_path / "a.tftest.hcl")
    tree = workspace.tree(path)
    module = workspace.module(path).for_file(tree)
    (condition,) = tree.sections[0].attributes()
    _, dependencies = module.track_dependencies(lambda: scope_at(module, condition))
    assert ANY_EDIT in dependencies
