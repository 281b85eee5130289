"""No output has a secret from a file that holds values, whether the file is whole or broken."""

import json

import pytest

from tests.support.baselines import UPDATE

SECRET = "hunter2"
MAIN = 'variable "password" { type = number }\nvariable "hosts" {}\noutput "ids" { value = var.hosts.*.id }\n'
FORMATS = ("full", "concise", "json", "sarif", "github", "gitlab")
VALUES = [
    'password = "hunter2"\n',
    '\ufeffpassword = "hunter2"\r\n',
    'region = "eu"\rpassword = "hunter2"\r',
    "password = hunter2\n",
    'password: "hunter2"\n',
    'password "hunter2"\n',
    'password = "hunter2\n',
    'password = "hunter2" }\n',
    "password = \u201chunter2\u201d\n",
    '\u00a0password = "hunter2"\n',
    'password = "a"\n\ufeffpassword = "hunter2"\n',
    'logins = {\n  admin = "hunter2"\n',
    'logins = [\n  { admin = "hunter2" },\u00a0\n]\n',
    "password = <<EOT\nhunter2\n",
    'login {\n  "admin" = "hunter2"\n}\n',
    "nginx = <EOT\nserver {\n  auth hunter2;\n}\nEOT\n",
    "hunter2\n",
    'workspaces {\n  name = "prod"\n}\npassword = "hunter2"\n',
    'password = "hunter2"\nworkspaces {\n  name = "prod"\n}\n',
    '{"password": "hunter2"}\n',
    '{"password": "hunter2",}\n',
]


def all_output(splat_ls):
    commands = [*(f"check --format {name}" for name in FORMATS), "fix --unsafe --diff", UPDATE]
    return "".join(ran.out + ran.err for ran in map(splat_ls, commands)) + splat_ls.read("old.json")


@pytest.mark.parametrize("text", VALUES)
@pytest.mark.parametrize("name", ["env/prod.tf", "override.tofu", "prod.tfvars", "terraform.tfvars.json"])
def test_no_format_patch_or_baseline_has_the_secret(splat_ls, name, text):
    splat_ls.write({"main.tf": MAIN, name: text})
    output = all_output(splat_ls)
    assert name in output
    assert SECRET not in output


@pytest.mark.parametrize("text", VALUES)
def test_no_fingerprint_depends_on_the_secret(splat_ls, text):
    fingerprints = []
    for secret in (SECRET, "letmein"):
        splat_ls.write({"prod.tf": text.replace(SECRET, secret)})
        fingerprints.append([issue["fingerprint"] for issue in json.loads(splat_ls("check --format gitlab").out)])
    assert fingerprints[0]
    assert fingerprints[0] == fingerprints[1]


def test_a_line_in_a_block_is_quoted_and_the_findings_keep_their_order(splat_ls):
    splat_ls.write({"a.tf": 'password = "hunter2"\n', "b.tf": "locals {\n  a = [1 2]\n}\n"})
    assert splat_ls("check").out.splitlines()[:5] == [
        "a.tf:1:1: error[syntax-error]: Expected a block, not an argument",
        "",
        "b.tf:2:10: error[syntax-error]: Unexpected `2`, expected `,` or `]`",
        "  |",
        "2 |   a = [1 2]",
    ]
