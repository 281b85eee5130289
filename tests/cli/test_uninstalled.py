"""The summary says how many called modules aren't installed, don't exist, or are chosen by a variable."""

import json

import pytest

ONE = "1 called module isn't installed: run `init` to check how it's used.\n"
TWO = "2 called modules aren't installed: run `init` to check how they're used.\n"
MISSING = "1 local module (`missing`) doesn't exist.\n"
RECORD = {"Key": "net", "Source": "registry.terraform.io/org/net/aws", "Version": "1.0.0", "Dir": ".terraform/net"}
INSTALLED = {".terraform/modules/modules.json": json.dumps({"Modules": [RECORD]}), ".terraform/net/main.tf": ""}


def call(name, source, version=None):
    return f'module "{name}" {{\n  source = "{source}"\n  version = {json.dumps(version)}\n}}\n'


NET = call("net", "org/net/aws")


@pytest.mark.parametrize(
    ("files", "sentence"),
    [
        ({"main.tf": NET}, ONE),
        ({"main.tf": NET + call("again", "org/net/aws")}, ONE),
        ({"main.tf": NET + call("db", "git::https://example.com/db.git")}, TWO),
        ({"main.tf": call("app", "./app"), "app/main.tf": NET}, ONE),
        ({"main.tf": call("net", "org/net/aws", "2.0.0"), **INSTALLED}, ONE),
        ({"main.tf": NET, **INSTALLED, ".terraform/net/main.tf": call("db", "org/db/aws")}, ONE),
        ({"main.tf": NET, **INSTALLED}, None),
        ({"main.tf": call("app", "./missing")}, MISSING),
        ({"main.tf": call("app", "./missing"), "missing/README.md": ""}, MISSING),
        ({"main.tf": call("app", "./app"), "app/main.tf": call("a", "../missing") + call("b", "../missing/")}, MISSING),
        ({"main.tf": call("a", "./a") + call("b", "./b")}, "2 local modules (`a`, `b`) don't exist.\n"),
        ({"main.tf": call("itself", "./")}, None),
        ({"main.tf": "", "other/main.tf": NET}, None),
    ],
)
def test_the_summary(splat_ls, files, sentence):
    splat_ls.write(files)
    ran = splat_ls("check main.tf")
    expected = f"No findings in 1 file. {sentence}" if sentence else "No findings in 1 file.\n"
    assert (ran.status, ran.out, ran.err) == (0, expected, "")


@pytest.mark.parametrize(
    ("arguments", "is_counted"),
    [
        ("source = var.v", True),
        ('source = "${local.from_variable}/net"', True),
        ('source = "org/net/aws"\nversion = var.v', True),
        ('source = var.v\nfor_each = toset(["a"])', True),
        ("source = local.fixed", False),
        ('source = "./app"\ncount = length(var.v)', False),
        ('source = "${path.module}/app"', True),
        ('source = yamldecode(file("sources.yaml")).net', True),
        ("source = local.fixed\nversion = 5.1", False),
        ("count = length(var.v)", False),
    ],
)
def test_a_call_that_cannot_be_evaluated(splat_ls, arguments, is_counted):
    declarations = 'variable "v" { default = "./app" }\nlocals {\n  from_variable = var.v\n  fixed = "./app"\n}\n'
    splat_ls.write({"main.tf": f'{declarations}module "m" {{\n{arguments}\n}}\n', "app/main.tf": ""})
    ran = splat_ls("check --strict main.tf")
    sentence = " Skipped 1 called module whose `source` or `version` couldn't be evaluated." if is_counted else ""
    assert (ran.status, ran.out, ran.err) == (0, f"No findings in 1 file.{sentence}\n", "")


def test_a_half_typed_source_is_not_counted(splat_ls):
    splat_ls.write({"main.tf": 'module "m" {\n  source =\n}\n'})
    assert splat_ls("check --ignore syntax-error").out == "No findings in 1 file. 1 file couldn't be read in full.\n"


@pytest.mark.parametrize(("options", "count"), [("main.tf", 2), ("--jobs 2", 100)])
def test_each_call_that_reads_a_variable_counts_once(splat_ls, options, count):
    splat_ls.write({f"m{number}/main.tf": 'variable "v" {}\nmodule "m" { source = var.v }\n' for number in range(100)})
    calls = [f'module "{name}" {{\n  source = "./{name[:2]}"\n  v = 1\n}}\n' for name in ("m1", "m1_again", "m2")]
    splat_ls.write({"main.tf": "".join(calls)})
    assert f" Skipped {count} called modules whose " in splat_ls(f"check {options}").out


def test_a_new_baseline_may_be_incomplete(splat_ls):
    splat_ls.write({"main.tf": NET})
    assert splat_ls("check --baseline old.json --update-baseline").out == f"Wrote 0 findings to old.json. {ONE}"


@pytest.mark.parametrize("output_format", ["json", "sarif", "github", "gitlab"])
def test_formats_for_machines_stay_the_same(splat_ls, output_format):
    splat_ls.write({"main.tf": ""})
    expected = splat_ls(f"check --format {output_format}").out
    splat_ls.write({"main.tf": NET})
    ran = splat_ls(f"check --format {output_format}")
    assert (ran.status, ran.out) == (0, expected)


def test_the_modules_of_all_processes_count(splat_ls):
    splat_ls.write({f"m{number}/main.tf": call("net", f"org/net{number // 50}/aws") for number in range(100)})
    assert splat_ls("check --jobs 2").out == f"No findings in 100 files. {TWO}"
