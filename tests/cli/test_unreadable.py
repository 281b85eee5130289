"""Code that can't be read is named, and nothing is concluded from its absence."""

import pytest

SINGLE = 'resource "terraform_data" "a" {}\n'
FIRST = 'output "id" { value = terraform_data.a[0].id }\n'
SWITCH = 'variable "on" { default = false }\nresource "terraform_data" "a" { count = var.on ? 1 : 0 }\n' + FIRST


@pytest.mark.parametrize(
    ("files", "status", "named"),
    [
        ({"main.tf": SINGLE + FIRST, "override.tf.json": "{,}"}, 2, "error: override.tf.json:1: Invalid JSON"),
        ({"main.tf": SWITCH, "terraform.tfvars": "on = ["}, 0, "warning: terraform.tfvars:1: Can't parse"),
        ({"main.tf": SINGLE.replace("{}", "{\ncount: 1\n}") + FIRST}, 0, "warning: main.tf:2: Expected `name"),
        ({"main.tf": SINGLE.replace("{}", "{\nlifecycle {\ncount = 1\n}") + FIRST}, 0, "warning: main.tf:1: This"),
    ],
)
def test_nothing_is_reported_or_fixed(splat_ls, files, status, named):
    splat_ls.write(files)
    checked = splat_ls("check --select wrong-instance-key,fails-by-default --ignore syntax-error --format json")
    assert (checked.status, checked.out) == (status, "[]\n")
    ran = splat_ls("fix --unsafe")
    (problem,) = ran.err.splitlines()
    assert problem.startswith(named)
    assert ran.status == status
    assert splat_ls.read("main.tf") == files["main.tf"]
    assert named.split()[1] in splat_ls("explain terraform_data.a").err


def test_a_later_tfvars_file_still_counts(splat_ls):
    splat_ls.write({"main.tf": SWITCH, "terraform.tfvars": "on = [", "a.auto.tfvars": "on = false"})
    assert "fails-by-default" in splat_ls("check").out


@pytest.mark.parametrize(("name", "text"), [("b.tf.json", "{"), ("b.tf", 'output "b {\nvalue = 1\n}\n')])
def test_an_output_is_not_called_missing(splat_ls, name, text):
    caller = 'module "c" { source = "../c" }\noutput "b" { value = module.c.b }\n'
    splat_ls.write({"app/main.tf": caller, "c/a.tf": 'output "a" { value = 1 }\n'})
    assert splat_ls("check app").status == 1
    splat_ls.write({f"c/{name}": text})
    ran = splat_ls("check app")
    assert ran.status == 0
    assert ran.err.startswith(f"warning: c/{name}:1: ")


@pytest.mark.parametrize(
    ("body", "is_shown"),
    [
        ('description = "Not sensitive"', True),
        ("validation {\nsensitive = true", False),
        ("description = <<EOT\nsensitive = true", False),
        ("sensitive: true", False),
        ("nullable = true sensitive = true", False),
        ("}\nsensitive = true", False),
    ],
)
def test_a_broken_variable_is_secret(splat_ls, body, is_shown):
    splat_ls.write({"main.tf": f'variable "key" {{\n{body}\n}}\n', "terraform.tfvars": 'key = "hunter2"'})
    assert ("hunter2" in splat_ls("explain var.key").out) is is_shown


@pytest.mark.parametrize(
    ("damage", "is_kept"),
    [
        ({"terraform.tfvars": "on = ["}, True),
        ({"main.tf": SWITCH.replace("count =", "count:")}, True),
        ({"main.tf": SWITCH.replace(": 0", ":")}, True),
        ({"terraform.tfvars": "on = true", ".terraform/modules/modules.json": "{"}, True),
        ({"terraform.tfvars": "on = true"}, False),
    ],
)
def test_a_baseline_keeps_its_entries(splat_ls, damage, is_kept):
    splat_ls.write({"main.tf": SWITCH})
    splat_ls("check --baseline old.json --update-baseline")
    splat_ls.write(damage)
    splat_ls("check --baseline old.json --update-baseline")
    assert ("main.tf" in splat_ls.read("old.json")) is is_kept


def test_the_name_of_a_baseline_stays_on_its_line(splat_ls):
    splat_ls.write({"main.tf": SWITCH})
    assert "\n::error" not in splat_ls("check --baseline 'a\n::error::/b.json'").err


def test_a_broken_json_file_is_no_error_once_it_is_excluded(splat_ls):
    splat_ls.write({"main.tf": SINGLE, "generated.tf.json": "{,}"})
    assert splat_ls("check").status == 2
    splat_ls.write({".splat-ls.toml": 'exclude = ["generated.tf.json"]'})
    assert splat_ls("check").status == 0
