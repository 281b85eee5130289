"""A forgotten `[*]` after an optional object. `rules/cases/optional_objects.hcl` shows the advice."""

import cProfile
import json
import pstats

import pytest

from tests.support.terraform import outputs, plan_errors

SITE = """\
variable "site" {
  type    = object({ index = string, error = string })
  default = null
}
"""
BUCKET = """\
variable "buckets" { default = { logs = "eu" } }
resource "aws_s3_bucket" "a" {
  for_each = var.buckets
  dynamic "website" {
    for_each = SOURCE
    content { index_document = website.value.index }
  }
}
"""


def notes(splat_ls):
    first, *_ = json.loads(splat_ls("check --format json main.tf").out)
    return [note["message"] for note in first["related"]]


def test_two_findings_add_one_splat(splat_ls):
    splat_ls.write({"main.tf": SITE + BUCKET.replace("SOURCE", "var.site")})
    splat_ls("fix --unsafe")
    assert splat_ls.read("main.tf") == SITE + BUCKET.replace("SOURCE", "var.site[*]")
    assert splat_ls("check").status == 0


def test_the_work_is_linear_in_the_reads_of_a_bracketed_null(splat_ls):
    def calls_for(count):
        reads = "".join(f"\npage{number} = website.value.index\n" for number in range(count))
        bucket = BUCKET.replace("SOURCE", "[var.site]").replace("index_document = website.value.index", reads)
        splat_ls.write({"main.tf": SITE + bucket})
        with cProfile.Profile() as profile:
            assert "var.site[*]" in splat_ls("check").out
        return pstats.Stats(profile).total_calls

    calls_for(1)  # The first check also imports the rules.
    assert calls_for(40) < 4.5 * calls_for(10)


def test_convert_names_the_same_repair(splat_ls):
    splat_ls.write({"main.tf": SITE})
    assert splat_ls("convert --to splat --in . '[for s in var.site : s.index]'").out == "var.site[*].index\n"


def test_the_note_points_at_the_null_variable(splat_ls):
    splat_ls.write({"main.tf": SITE + BUCKET.replace("SOURCE", "var.site")})
    assert notes(splat_ls) == ["`var.site` is declared here"]


def test_the_note_of_a_null_output_points_at_the_switch(splat_ls):
    caller = """\
variable "on" { default = false }
module "guard" {
  source  = "./guard"
  enabled = var.on
}
output "ids" { value = join(",", [module.guard.id]) }
"""
    guard = """\
variable "enabled" { type = bool }
resource "terraform_data" "guard" { count = var.enabled ? 1 : 0 }
output "id" { value = one(terraform_data.guard[*].id) }
"""
    splat_ls.write({"main.tf": caller, "guard/main.tf": guard})
    assert notes(splat_ls) == ["`var.on` is declared here"]


@pytest.mark.engine
def test_each_loop_gets_what_it_means(splat_ls, tmp_path):
    loops = """\
output "pages" { value = [for s in var.site : upper(s.index)] }
output "attributes" { value = { for k, v in var.site : k => upper(v) } }
"""
    splat_ls.write({"main.tf": SITE + loops})
    assert plan_errors(tmp_path)
    splat_ls("fix --unsafe")
    assert outputs(tmp_path) == {"pages": [], "attributes": {}}
    splat_ls.write({"terraform.tfvars": 'site = { index = "a", error = "b" }'})
    assert outputs(tmp_path) == {"pages": ["A"], "attributes": {"index": "A", "error": "B"}}


@pytest.mark.engine
def test_the_repair_of_null_keeps_each_value(splat_ls, tmp_path):
    module = """\
variable "host" {
  type    = object({ name = string, port = number })
  default = null
}
variable "maps" {
  type    = object({ a = map(any), b = map(any) })
  default = null
}
output "host" { value = { for k, v in var.host : k => v } }
output "maps" { value = { for k, v in var.maps : k => v } }
"""
    splat_ls.write({"main.tf": module})
    splat_ls("fix --unsafe")
    assert outputs(tmp_path) == {"host": {}, "maps": {}}
    values = {"host": {"name": "web", "port": 80}, "maps": {"a": {"k": "x"}, "b": {"k": 2}}}
    splat_ls.write({"terraform.tfvars.json": json.dumps(values)})
    assert outputs(tmp_path) == values
