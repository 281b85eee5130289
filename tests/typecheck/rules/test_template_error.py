"""Templates are checked with the variables of their call, and only some files may be read as templates."""

import os
import subprocess

import pytest

CALL = 'output "a" {\n  value = %s\n}\n'


def found(splat_ls, arguments=""):
    lines = splat_ls(f"check --format concise {arguments}").out.split("\n")
    return [line.partition(": ")[2].replace("[template-error]", "") for line in lines if "]: " in line]


@pytest.mark.parametrize(
    ("template", "variables", "message"),
    [
        ("😀\r\n${domian}", "{ domain = 1 }", "t:2, `domian` isn't passed, but `domain` is"),
        ("${zone_name}", "{ zone = 1 }", "t:1, `zone_name` isn't passed, but `zone` is"),
        ("${domian}", "sensitive({ domain = 1 })", "t:1, `domian` isn't passed"),
        ("%{ if false }${a}${b}%{ endif }", "{}", "t:1, `a` and `b` aren't passed"),
        ("cd ${HOME}", "{}", "t:1, `HOME` isn't passed. If it's for the shell, write `$${HOME}`"),
        ("#!/bin/sh\ncd ${dir}", "{}", "t:2, `dir` isn't passed. If it's for the shell, write `$${dir}`"),
        ("#!/bin/sh\n${var.a}", "{}", "t:2, `var` isn't passed"),
        ("${prot}${a}", "{ port = 1 }", "t:1, `prot` and `a` aren't passed. Should `prot` be `port`?"),
        ("port=${port}", "{}", "t:1, `port` isn't passed"),
        ("${db.prot}", "{ db = { port = 1 } }", "t:1, `db` has no `prot`"),
        ("${ids}\n", "{ ids = [1] }", "t:1, can't insert a list into a string"),
        ("\n${a:-b}", "{}", "t:2, the syntax is invalid. If it's plain text, write `$${` or `%%{`"),
        ("%{ if a }\nb\n", "{}", "t:2, the template ends without a `}`, `%{ endif }` or `%{ endfor }`"),
        ("${a.[0]}", "{ a = [1] }", "t:1, the syntax of a splat or an index is invalid"),
    ],
)
def test_mistakes(splat_ls, template, variables, message):
    splat_ls.write({"main.tf": CALL % f'templatefile("t", {variables})', "t": template})
    assert found(splat_ls) == [f"error: In {message}"]


@pytest.mark.parametrize(
    ("template", "call"),
    [
        ("", 'templatefile("t", {})'),
        ("${ids}", 'templatefile("t", { ids = [1] })'),
        ("${jsonencode({ a = [for o in var.ids : o] })} $${b}", 'templatefile("t", { var = { ids = [1] } })'),
        ("${a}", 'templatefile("t", merge(var.more, { b = 1 }))'),
        ("${a}", 'false ? templatefile("t", {}) : ""'),
        ("%{ if a != null }${a.b}%{ endif }", 'templatefile("t", { a = null })'),
    ],
)
def test_working_templates(splat_ls, template, call):
    splat_ls.write({"main.tf": CALL % call, "t": template})
    assert splat_ls("check").status == 0


@pytest.mark.parametrize(("path", "count"), [('"${path.root}/d/t"', 1), ('"${local.d}/t"', 1), ("local.cycle", 0)])
def test_paths(splat_ls, path, count):
    locals_ = 'locals {\n  d = "${path.module}/d"\n  cycle = "${local.cycle}/t"\n}\n'
    splat_ls.write({"main.tf": locals_ + CALL % f"templatefile({path}, {{}})", "d/t": "${a}"})
    assert len(found(splat_ls)) == count
    assert splat_ls("check").err == ""


def test_each_call_is_checked_in_each_environment(splat_ls):
    calls = '[templatefile("t", { ip = var.a }), templatefile("t", { ip = var.b })]'
    splat_ls.write({"main.tf": 'variable "a" {}\nvariable "b" {}\n' + CALL % calls, "t": "ip ${ip}"})
    splat_ls.write({"dev.tfvars": "a = [1]\nb = 1\n", "prod.tfvars": "a = 1\nb = [1]\n"})
    assert found(splat_ls) == [
        "warning: With dev.tfvars, in t:1, can't insert a list into a string",
        "warning: With prod.tfvars, in t:1, can't insert a list into a string",
    ]


@pytest.mark.parametrize("format_", ["full", "json", "sarif", "github", "gitlab"])
@pytest.mark.parametrize("template", ["HUSH ${b}", '${a["HUSH 1"]}', '${tonumber("HUSH")}', "${a HUSH}"])
def test_no_text_is_quoted(splat_ls, template, format_):
    splat_ls.write({"main.tf": CALL % 'templatefile("t", { a = { b = 1 } })', "t": template})
    ran = splat_ls(f"check --format {format_}")
    assert "In t:1" in ran.out
    assert "HUSH" not in (ran.out + ran.err).replace(splat_ls.folder.name, "")


def test_a_large_template_is_named(splat_ls):
    splat_ls.write({"main.tf": CALL % 'templatefile("t", {})', "t": "${a}" + " " * 1_000_000})
    ran = splat_ls("check")
    assert (ran.status, ran.err) == (0, "warning: t: Larger than 1 MB. This template isn't checked\n")


def read_paths(splat_ls, paths):
    """Returns the paths that get a finding when the module `repo/m` calls them."""
    calls = "".join(f'  a{number} = templatefile("{path}", {{}})\n' for number, path in enumerate(paths))
    splat_ls.write({"repo/m/main.tf": f"locals {{\n{calls}}}\n"})
    ran = splat_ls("check --format concise repo/m/main.tf")
    assert ran.err == ""
    return [path for line, path in enumerate(paths, start=2) if f"main.tf:{line}:" in ran.out]


@pytest.mark.skipif(os.name == "nt", reason="Windows has no named pipes in folders")
@pytest.mark.parametrize("has_git", [True, False])
def test_what_may_be_read_in_a_repository(splat_ls, monkeypatch, has_git):
    allowed = ["new", "../shared/up", "b[1]"]
    refused = [
        "ignored",
        "local",
        "private/a",
        ".hidden/a",
        ".a",
        "../.git/a",
        "a.tfstate.backup",
        "sub/a",
        "../../out",
    ]
    for repository in ("repo", "repo/m/sub"):
        subprocess.run(["git", "init", "--quiet", repository], check=True)
    splat_ls.write({f"repo/m/{path}": "${a}" for path in (*allowed, *refused, "forced", "../a.tfvars")})
    splat_ls.write({"repo/.gitignore": "ignored\nforced\nprivate/\n", "repo/.git/info/exclude": "local\n"})
    subprocess.run(["git", "-C", "repo", "add", "--force", "m/forced"], check=True)
    for link, target in {"to-new": "new", "to-out": "../../out", "to-ignored": "ignored", "loop": "loop"}.items():
        os.symlink(target, f"repo/m/{link}")
    os.mkfifo("repo/m/pipe")
    allowed += ["to-new", "forced"]
    refused += ["../a.tfvars", "to-out", "to-ignored", "loop", "pipe", "private", "a\\u0000b", splat_ls.folder / "out"]
    if not has_git:
        monkeypatch.setenv("PATH", "")
    assert read_paths(splat_ls, allowed + refused) == allowed


def test_a_template_that_may_be_ignored_is_not_read(splat_ls):
    subprocess.run(["git", "init", "--quiet", "repo"], check=True)
    splat_ls.write({"repo/m/new": "${a}", "repo/m/ignored": "${a}", "repo/.gitignore": "ignored\n"})
    splat_ls.write({"repo/.git/index": "broken"})
    assert read_paths(splat_ls, ["new", "ignored"]) == ["new"]


@pytest.mark.parametrize("name", ["terraform.TFSTATE", "a.TfState.backup", "prod.TFVARS", "prod.tfvars.JSON"])
def test_state_and_tfvars_are_not_read_in_any_letter_case(splat_ls, name):
    splat_ls.write({f"repo/m/{name}": "${a}", "repo/m/a.TFTPL": "${a}"})
    assert read_paths(splat_ls, [name, "a.TFTPL"]) == ["a.TFTPL"]


def test_without_a_repository_only_files_below_the_module_are_read(splat_ls):
    splat_ls.write({"repo/m/files/a": "${a}", "repo/up": "${a}"})
    assert read_paths(splat_ls, ["files/a", "../up"]) == ["files/a"]


@pytest.mark.parametrize("expression", ["a" + ".b" * 1001, "[" * 101 + "a" + "]" * 101], ids=["steps", "brackets"])
def test_a_template_beyond_the_limits_is_unknown(splat_ls, expression):
    splat_ls.write({"main.tf": CALL % 'templatefile("t", { a = var.a })', "t": f"${{{expression}}}"})
    assert found(splat_ls) == []


MAPS = (
    """
variable "names" { type = set(string) }
variable "tags" { type = map(string) }
resource "terraform_data" "host" { for_each = var.names }
resource "terraform_data" "site" { for_each = toset(["eu"]) }
"""
    + CALL % 'templatefile("t", { hosts = terraform_data.host, sites = terraform_data.site, tags = var.tags })'
)


@pytest.mark.parametrize(
    ("template", "name"),
    [
        ("%{ for id in hosts[*].id }\n${id}\n%{ endfor }", "hosts"),
        ("%{ for id in (hosts.*.id) }\n${upper(id)}\n%{ endfor }", "hosts"),
        ("%{ for host in hosts[*] }\n${host.id}\n%{ endfor }", "hosts"),
        ('${join(",", hosts[*].id)}', "hosts"),
        ("%{ for id in toset(hosts[*].id) }\n${id}\n%{ endfor }", "hosts"),
        ("${element(hosts[*].id, 0)}\n", "hosts"),
        ('${join(",", sites[*].id)}', "sites"),
        ('${join(",", tags[*])}', "tags"),
    ],
)
def test_the_splat_of_a_map_is_blamed(splat_ls, template, name):
    splat_ls.write({"main.tf": MAPS, "t": template})
    (message,) = found(splat_ls)
    assert message.endswith(f": In t:1, the splat needs `values`, because `{name}` is a map")


@pytest.mark.parametrize(
    "template",
    [
        "${merge(tags[*]...)}\n",
        "%{ for i, id in hosts[*].id }${i.name}%{ endfor }",
        "${upper(try(sites[*].id, []))}",
        '%{ for all in tags[*] }${join(",", all)}%{ endfor }',
        "%{ for site in { tags = tags }[*] }${site.tgas.env}%{ endfor }",
        "${keys(tags[*])}",
        "${upper(sites[*].eu.id)}",
        '${upper(hosts[*]["web"].id)}',
        "%{ for site in sites[*].eu }${site.idd}%{ endfor }",
        "%{ for all in tags[*] }${hosts}%{ endfor }",
    ],
)
def test_a_splat_that_needs_no_values_is_not_blamed(splat_ls, template):
    splat_ls.write({"main.tf": MAPS, "t": template})
    (message,) = found(splat_ls)
    assert "`values`" not in message


def test_a_source_that_cannot_be_quoted_is_described(splat_ls):
    splat_ls.write({"main.tf": MAPS, "t": '${join(",", merge(sites, sites)[*].id)}'})
    assert found(splat_ls) == ["error: In t:1, the splat needs `values`, because its source is a map"]
