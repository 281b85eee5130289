"""Plants a marker in each kind of secret, and searches each kind of output for it."""

import asyncio
import json
import logging
import re
import shlex

import pytest

from tests.support.command_line import CommandLine
from tests.support.editor import Editor
from tests.support.slow import slow_except_first

MARKER = "hunter2"
DATA = '{ hunter2 = { hunter2 = "hunter2" } }'
JSON = {MARKER: {MARKER: MARKER}}


def variable(*arguments):
    return 'variable "s" {\n' + "\n".join(arguments) + "\n}\nlocals { s = var.s }\n"


def local(value):
    return {"source.tf": f"locals {{\n  s = {value}\n}}\n"}


def output(mark):
    return {
        "source.tf": 'module "m" { source = "./m" }\nlocals { s = module.m.s }\n',
        "m/main.tf": f'output "s" {{\n  value = {DATA}\n  {mark} = true\n}}\n',
    }


SENSITIVE = {
    "default": {"source.tf": variable("sensitive = true", f"default = {DATA}")},
    "quoted": {"source.tf": variable('sensitive = "true"', "type = map(any)"), "terraform.tfvars": f"s = {DATA}"},
    "ephemeral": {"source.tf": variable("ephemeral = true"), "terraform.tfvars": f"s = {DATA}"},
    "override": {"source.tf": variable(f"default = {DATA}"), "override.tf": variable("sensitive = true")},
    "json": {**local("var.s"), "a.tf.json": json.dumps({"variable": {"s": {"sensitive": True, "default": JSON}}})},
    "function": local(f"sensitive({DATA})"),
    "key": local('{ for x in [sensitive("hunter2")] : x => { (x) = x } }'),
    "zipmap": local('zipmap([sensitive("hunter2")], [{ a = "b" }])'),
    "one of several": local(f"[sensitive({DATA}), {{}}][var.number]"),
    "output": output("sensitive"),
    "ephemeral output": output("ephemeral"),
}
TFVARS = {
    "tfvars": {"source.tf": variable(), "terraform.tfvars": f's = {DATA}\nword = "hunter2"'},
    "json": {"source.tf": variable(), "a.auto.tfvars.json": json.dumps({"s": JSON, "word": MARKER})},
}
PASSWORDS = {
    "variable": {**local("var.api_keys"), "a.tf": 'variable "api_keys" {}', "terraform.tfvars": f"api_keys = {DATA}"},
    "key": {"source.tf": variable(), "terraform.tfvars": f's = {{ a = {{ a = "b", dbPassword = {DATA} }} }}'},
    "typed": {"source.tf": variable("type = map(list(string))"), "terraform.tfvars": 's = { TOKEN = ["hunter2"] }'},
    "call": {
        "a.tf": 'variable "token" {}',
        "source.tf": 'module "m" {\n  source = "./m"\n  s = var.token\n}\nlocals { s = module.m.s }\n',
        "m/main.tf": 'variable "s" {}\noutput "s" { value = { a = var.s } }\n',
        "terraform.tfvars": 'token = "hunter2"',
    },
    "environment": {
        "source.tf": variable(),
        "dev.tfvars": 's = { a = "dev", client_secret = "hunter2" }',
        "prod.tfvars.json": json.dumps({"s": {"a": "prod", "client_secret": JSON}}),
    },
}

BLOCKS = """
variable "number" { type = number }
variable "word" {}
resource "terraform_data" "keyed" { for_each = local.s }
resource "terraform_data" "listed" { for_each = values(local.s) }
resource "terraform_data" "off" { count = var.word == "" ? 1 : 0 }
resource "aws_instance" "iterated" {
  for_each = { for k, v in local.s : k => { inner = v, id = terraform_data.copy.id } }
  tags     = { a = each.key, b = each.value.inner.a }
  dynamic "key" {
    for_each = [sensitive("hunter2")]
    content { name = key.value }
  }
  dynamic "disk" {
    for_each = local.s
    content { name = [disk.key, disk.value.a] }
  }
}
resource "terraform_data" "named" { for_each = toset([for k, v in local.s : k]) }
resource "terraform_data" "each" {
  for_each = merge(local.s, { public = "a" })
  input    = [each.value, each.value == "" ? each.key : "${each.key}!"]
}
resource "terraform_data" "copy" { input = local.s }
resource "other_thing" "written" {
  count = 2
  whole = local.s
  inner = { a = local.s, b = "public" }
}
"""
USES = [
    "local.s",
    "local.s[*]",
    "keys(local.s).*",
    "values(local.s)[*].hunter3",
    "[local.s, {}][*].a",
    "tolist([local.s])[*].a",
    "(true ? [] : [local.s])[*].a",
    "(true ? [] : [local.s])[*]",
    "[for k, v in local.s : [k][*]]",
    "[for k, v in local.s : v.hunter3]",
    "[for k, v in local.s : [for o in [{ (k) = v }] : o.a]]",
    "[for o in flatten([[local.s]]) : o.a]",
    "[for o in merge([local.s]...) : o.a]",
    'join(",", [for k, v in local.s : upper(k)])',
    "true ? { for k, v in local.s : k => [v] } : { for k, v in local.s : k => 1 }",
    "[for k, v in local.s : { name = k, inner = v, id = terraform_data.copy.id }]",
    "merge([for k, v in local.s : { (k) = merge(v, { a = 1 }) }]...)",
    "[for o in [{ a = local.s, b = 1 }] : o.a]",
    "[for o in tolist([null, local.s]) : o if o == null]",
    "[for o in [1] : try(var.word.a, local.s)]",
    "[for o in var.word : merge(local.s, { a = local.s })]",
    '"%{ for k, v in local.s }${k}%{ endfor }"',
    "local.use_1[0]",
    "local.s.a",
    "one([local.s]).a",
    "values(local.s)[0].a",
    "local.use_0.a",
    "module.m.s.a",
    "terraform_data.keyed[0].id",
    "{ for k, o in terraform_data.keyed : k => 1 }",
    "terraform_data.off[0].id",
    "terraform_data.copy[*].output.a",
    "other_thing.written[*].inner.a",
    "other_thing.written[*].whole.a",
]
MAIN = BLOCKS + "".join(f"locals {{\n  use_{number} = {use}\n}}\n" for number, use in enumerate(USES))
FORMATS = ("full", "concise", "json", "sarif", "github", "gitlab")


@pytest.fixture
def leaks(tmp_path, monkeypatch, caplog):
    """Returns a function that finds the outputs with the marker, by their kind."""
    monkeypatch.chdir(tmp_path)
    caplog.set_level(logging.DEBUG, "splat_ls")

    def search(files):
        found = [*outputs(CommandLine(tmp_path), files), ("log", caplog.text)]
        assert "Traceback" not in caplog.text
        return {kind: text for kind, text in found if MARKER in str(text).lower()}

    return search


def outputs(splat_ls, files):
    splat_ls.write({**files, "main.tf": MAIN})
    yield from ((each, splat_ls(f"check main.tf --format {each}")) for each in FORMATS)
    splat_ls("check main.tf --baseline baseline.json --update-baseline")
    yield "baseline", splat_ls.read("baseline.json")
    yield "patch", splat_ls("fix main.tf --diff --unsafe")
    yield from (("explain", (use, splat_ls(f"explain {shlex.quote(use)}"))) for use in USES)
    file = Editor(splat_ls.folder).open("main.tf", MAIN)
    yield "diagnostics", file.findings
    yield "hints", asyncio.run(inlay_hints(splat_ls.folder))
    for word in re.finditer(r"(?<=[.\[])\w|for |\*|\w+\(|for_each|count|use_|input|name|[?!]|\b[kvo]\b", MAIN):
        yield "hover", file.ask("hover", word.start())
    for word in re.finditer(r"(?<=\.)(a|hunter3|id)\b|for |\*|join", MAIN):
        yield "completion", file.ask("completion", word.start())
        yield "actions", file.actions(word.start())


async def inlay_hints(folder):
    editor = Editor(folder, options={"inlayHints": {"enable": True}})
    file = editor.open("main.tf", MAIN)
    params = {"textDocument": {"uri": file.uri}, "range": file.range(0, len(MAIN))}
    answer = await editor.answer(editor.request("textDocument/inlayHint", params))
    return answer["result"]


@pytest.mark.parametrize("source", slow_except_first(SENSITIVE))
def test_nothing_shows_a_sensitive_value_or_its_keys(leaks, source):
    assert leaks(SENSITIVE[source]) == {}


@pytest.mark.parametrize("source", slow_except_first(TFVARS))
def test_only_hovers_hints_and_explain_show_tfvars(leaks, source):
    assert leaks(TFVARS[source]).keys() == {"hover", "hints", "explain"}


@pytest.mark.parametrize("source", slow_except_first(PASSWORDS))
def test_nothing_shows_tfvars_under_a_name_like_password(leaks, source):
    assert leaks(PASSWORDS[source]) == {}


@pytest.mark.parametrize(
    ("name", "text", "is_shown"),
    [
        ("url", "postgres://app:hunter2@db/shop", False),
        ("url", "rediss://:hunter2@cache:6380", False),
        ("url", "postgres://app@server:a/hunter2@db", False),
        ("url", "jdbc:mysql://db/shop?user=app&password=hunter2", False),
        ("url", "Server=db;User Id=app;Password=hunter2;", False),
        ("url", "cache:6380,password=hunter2,ssl=True", False),
        ("url", "AccountName=logs;AccountKey=hunter2", False),
        ("url", "Endpoint=sb://bus/;SharedAccessKey=hunter2", False),
        ("url", "ssh://hunter2@example.com:22/shop.git", True),
        ("url", "https://example.com:8443/hunter2", True),
        ("pass", MARKER, False),
        ("db_pass", MARKER, False),
        ("DB_PWD", MARKER, False),
        ("dbPass", MARKER, False),
        ("dbpass", MARKER, False),
        ("adminPwd", MARKER, False),
        ("storage_account_key", MARKER, False),
        ("connectionString", MARKER, False),
        ("bypass", MARKER, True),
        ("pass_through", MARKER, True),
    ],
)
def test_what_counts_as_a_password(tmp_path, name, text, is_shown):
    main = f'variable "{name}" {{}}\nvariable "s" {{}}\nlocals {{\n  a = var.{name}\n  b = [for o in var.s : o]\n}}\n'
    (tmp_path / "terraform.tfvars").write_text(f'{name} = "{text}"\ns = [{{ {name} = "{text}" }}, {{}}]')
    file = Editor(tmp_path).open("main.tf", main)
    assert [MARKER in str(file.ask("hover", main.index(code))) for code in ("a =", "o]")] == [is_shown, is_shown]


def test_findings_still_know_a_password(tmp_path):
    text = 'variable "passwords" {}\nlocals {\n  a = var.passwords[0]\n  b = upper(var.passwords[0])\n}\n'
    (tmp_path / "terraform.tfvars").write_text('passwords = [["hunter2"]]')
    file = Editor(tmp_path).open("main.tf", text)
    assert MARKER not in str(file.ask("hover", text.index("a =")))
    assert [finding["code"] for finding in file.findings] == ["type-mismatch"]


def test_the_search_finds_an_unmarked_value(leaks):
    assert leaks(local(DATA)).keys() >= {*FORMATS, "patch", "explain", "diagnostics", "hover", "completion", "actions"}
