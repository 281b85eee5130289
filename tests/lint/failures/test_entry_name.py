"""If only some elements or instances fail, the message names the first of them."""

import json
import random
import re
from pathlib import Path

import pytest

from tests.support.editor import Editor, checked, opened
from tests.support.engine import SEED, ask
from tests.support.findings import check

LOCALS = """
  hosts = {
    cedar = { ips = [] }
    birch = { szie = 2, ips = [] }
    alder = { size = 1, ips = ["a"] }
  }
  disks = [{ size = 1 }, { size = 2 }, { szie = 3 }, { size = 4 }]
  first = [{ szie = 1 }, { szie = 2 }, { size = 3 }]
"""
CHILD = 'variable "ips" { type = list(string) }\noutput "first" { value = var.ips[0] }\n'
AT_CALL = "This makes the module's `output.first` fail: `var.ips` is empty"
UNNAMED = "An element has no `size`"
EXPRESSIONS = {
    "local.disks[*].size": "`local.disks[2]` has no `size`",
    "local.first[*].size": "`local.first[0]` has no `size`",
    "values(local.hosts)[*].size": '`local.hosts["birch"]` has no `size`',
    "(values((local.hosts)))[*].ips[0]": '`ips` is empty (in `local.hosts["birch"]`)',
    "[for h in local.hosts : h.size]": '`local.hosts["birch"]` has no `size`',
    "[for h in values(local.hosts) : h.size]": '`local.hosts["birch"]` has no `size`',
    '[for k, h in local.hosts : h.size if k != "birch"]': '`local.hosts["cedar"]` has no `size`',
    "[for k in keys(local.hosts) : local.hosts[k].size]": '`local.hosts[k]` has no `size` (in `local.hosts["birch"]`)',
    '"%{ for d in local.disks }${d.size}%{ endfor }"': "`local.disks[2]` has no `size`",
    "[for h in merge(local.hosts, {}) : h.size]": 'The element `"birch"` has no `size`',
    "[{ a = 1 }, null][*].a": "The element `[1]` is null",
    '[{ a = 1 }, "x"][*].a': "The element `[1]` is a string, so it has no `a`",
    '[for s in toset(["x", "1"]) : tonumber(s)]': '`s` doesn\'t convert to a number (in the element `"x"`)',
    "[[1], []][*][0]": "The element `[1]` is empty",
    # A list that contains null isn't null.
    '[for o in [["a"], ["b", null]] : join(",", o)]': "`o` contains null (in the element `[1]`)",
    '[for o in [["a"], [null], null] : join(",", o)]': "`o` contains null (in the element `[1]`)",
    "[for o in [[1], [2, null]] : max(o...)]": "`o` contains null (in the element `[1]`)",
    '[for o in [["a"], null] : join(",", o)]': "`o` is null (in the element `[1]`)",
    # Quoted code stays as it is.
    '[for o in ["a", null] : upper({ "An element " = o }["An element "])]': (
        '`{ "An element " = o }["An element "]` is null (in the element `[1]`)'
    ),
    '[{ "{entry}" = 1 }, { b = 1 }][*]["{entry}"]': "The element `[1]` has no `{entry}`",
    # All elements fail.
    "local.disks[*].colour": "An element has no `colour`",
    "[for h in local.hosts : h.colour]": "The elements have no `colour`",
    # The key is in doubt.
    "[for i in [2, 0] : local.disks[i].size]": "`local.disks[i]` has no `size`",
    "slice(local.disks, 1, 4)[*].size": UNNAMED,
    "[for i in range(1, 4) : local.disks[i].size]": "`local.disks[i]` has no `size`",
    "[for h in toset([{ ips = tolist([1, 2]) }, { ips = tolist([1]) }]) : h.ips[1]]": "`h.ips` has no `[1]`",
    "[for h in local.hosts : [for d in local.disks : d.size]]": UNNAMED,
    "[for h in local.hosts : [for d in local.disks : h.size]]": UNNAMED,
    "[for disks in [local.disks, local.first] : disks[*].size]": "The elements have no `size`",
    "[{ disks = local.disks }][*].disks[*].size": UNNAMED,
    # The key is secret.
    "[for h in sensitive(local.hosts) : h.size]": UNNAMED,
    "values(sensitive(local.hosts))[*].size": UNNAMED,
    '[for h in { a = { size = 1 }, (sensitive("b")) = { x = 1 } } : h.size]': UNNAMED,
}


def resource(repetition, body="input = each.value.size"):
    return f'resource "any_thing" "a" {{\n  {repetition}\n  {body}\n}}\n'


def dynamic(for_each, value):
    return f'dynamic "disk" {{\n  for_each = {for_each}\n  content {{ size = {value} }}\n}}'


def call(repetition, ips="each.value.ips"):
    return f'module "m" {{\n  source = "./m"\n  {repetition}\n  ips = {ips}\n}}\n'


def messages(code):
    return [finding.message for finding in check(f"locals {{{LOCALS}}}\n{code}#- m/main.tf\n{CHILD}")]


@pytest.mark.parametrize(("code", "message"), EXPRESSIONS.items())
def test_the_element_of_a_splat_or_loop(code, message):
    assert messages(f"locals {{ result = {code} }}\n") == [message]


@pytest.mark.engine
def test_the_expressions_fail():
    assert all(answer.error for answer in ask(list(EXPRESSIONS), LOCALS))


@pytest.mark.parametrize(
    ("code", "message"),
    [
        (resource("for_each = local.hosts"), 'In the instance `"birch"`, `each.value` has no `size`'),
        (
            resource("count = 4", "input = local.disks[count.index].size"),
            "In the instance `[2]`, `local.disks[count.index]` has no `size`",
        ),
        (
            resource("for_each = local.hosts", dynamic("[1, 2]", "each.value.size")),
            'In the instance `"birch"`, `each.value` has no `size`',
        ),
        (resource("", dynamic("local.disks", "disk.value.size")), "In the element `[2]`, `disk.value` has no `size`"),
        (call("for_each = local.hosts"), f'{AT_CALL} (in `module.m["birch"]`)'),
        (call("count = 40", 'count.index == 7 ? [] : ["a"]'), f"{AT_CALL} (in `module.m[7]`)"),
        (
            resource("", dynamic("toset([0, 2])", "local.disks[disk.key].size")),
            "In some instances, `local.disks[disk.key]` has no `size`",
        ),
        (
            resource("", dynamic("slice(local.disks, 1, 4)", "disk.value.size")),
            "In some instances, `disk.value` has no `size`",
        ),
        # All instances fail, or all that are evaluated.
        (resource("for_each = local.hosts", "input = each.value.colour"), "`each.value` has no `colour`"),
        (
            resource("count = 2", dynamic("local.disks", "disk.value.size")),
            "In some instances, `disk.value` has no `size`",
        ),
        (
            resource("for_each = { a = local.disks, b = local.first }", "input = [for d in each.value : d.size]"),
            UNNAMED,
        ),
        (call("count = 3", 'count.index < 3 ? [] : ["a"]'), AT_CALL),
        (call("count = 40", 'count.index < 30 ? [] : ["a"]'), AT_CALL),
    ],
)
def test_the_instance_of_a_block(code, message):
    assert messages(code) == [message]


def test_a_list_that_is_too_short_names_the_instance_that_fails():
    too_short = "`var.ips` has fewer elements than there are instances"
    child = 'variable "ips" { default = ["a"] }\n' + resource("count = 2", "input = var.ips[count.index]")
    (finding,) = check(child)
    assert finding.message.endswith(f"{too_short}, so the instance `[1]` fails")

    caller = call('for_each = { long = ["a", "b"], short = ["b"] }', "each.value")
    (finding,) = check(f"{caller}#- m/main.tf\n{child}")
    assert finding.message.endswith(f'{too_short}, so `module.m["short"]` fails')


FORMS = [
    "locals { result = values(var.hosts)[*].ips[0] }\n",
    "locals { result = [for h in var.hosts : h.ips[0]] }\n",
    resource("for_each = var.hosts", "input = each.value.ips[0]"),
    call("for_each = var.hosts"),
]


def hosts(keys, spoiled):
    return json.dumps({key: {"ips": [] if key == spoiled else ["a"]} for key in keys})


def with_default(form, keys, spoiled):
    return f'variable "hosts" {{ default = {hosts(keys, spoiled)} }}\n{form}'


@pytest.mark.parametrize("form", FORMS)
def test_a_random_spoiled_entry_is_the_one_that_is_named(form):
    rng = random.Random(f"{SEED} {form}")
    for _ in range(15):
        keys = [f"{rng.choice(['', 'a', 'B', 'é', '_'])}{n}" for n in rng.sample(range(200), rng.randint(2, 25))]
        spoiled = rng.choice(keys)
        (message,) = messages(with_default(form, keys, spoiled))
        assert re.findall(r'"(.*?)"', message) == [spoiled]


@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize("file", ["terraform.tfvars", "prod.tfvars"])
def test_a_key_from_tfvars_is_not_shown(splat_ls, form, file):
    tfvars = f"hosts = {hosts(['alder', 'birch'], spoiled='birch')}\n"
    splat_ls.write({"main.tf": f'variable "hosts" {{}}\n{form}', "m/main.tf": CHILD, file: tfvars})
    ran = splat_ls("check")
    assert ran.status == 1
    assert "birch" not in ran.out


def test_a_written_key_of_a_call_is_shown_beside_a_value_from_tfvars(splat_ls):
    code = call("for_each = { alder = [var.ip], birch = [] }", "each.value")
    splat_ls.write({"main.tf": f'variable "ip" {{}}\n{code}', "m/main.tf": CHILD, "prod.tfvars": 'ip = "a"'})
    assert '(in `module.m["birch"]`)' in splat_ls("check").out


@pytest.mark.parametrize(
    ("key", "end"),
    [
        ("a`b\n::error::", '(in ``var.hosts["a`b\\n::error::"]``)'),
        ("k" * 55, f'(in the element `"{"k" * 55}"`)'),
        ("k" * 100, "is empty"),
    ],
)
def test_a_key_stays_text_and_is_never_cut(key, end):
    (message,) = messages(with_default(FORMS[1], ["a", key], spoiled=key))
    assert message.endswith(end)


def test_environments_that_fail_at_different_entries_share_a_message(splat_ls):
    code = resource('for_each = toset(["a", "b"])', "input = var.hosts[each.key].ips[0]")
    splat_ls.write({"main.tf": f'variable "hosts" {{}}\n{code}'})
    splat_ls.write({"dev.tfvars": f"hosts = {hosts('ab', 'a')}", "prod.tfvars": f"hosts = {hosts('ab', 'b')}"})
    (finding,) = json.loads(splat_ls("check --format json").out)
    assert finding["message"].startswith("With dev.tfvars and prod.tfvars, in some instances, ")


def test_a_linked_file_has_one_finding_for_different_entries(splat_ls):
    splat_ls.write({f"{key}/hosts.tf": with_default("", "ab", spoiled=key) for key in "ab"} | {"a/main.tf": FORMS[1]})
    (splat_ls.folder / "b/main.tf").symlink_to(Path("../a/main.tf"))
    (finding,) = json.loads(splat_ls("check --format json").out)
    assert finding["message"].endswith('(in `var.hosts["a"]`)')


def test_a_baseline_and_a_fingerprint_do_not_depend_on_the_entry(splat_ls):
    splat_ls.write({"main.tf": with_default(FORMS[1], "ab", spoiled="a")})
    splat_ls("check --baseline old.json --update-baseline")
    (before,) = json.loads(splat_ls("check --format gitlab").out)
    splat_ls.write({"main.tf": with_default(FORMS[1], "ab", spoiled="b")})
    (after,) = json.loads(splat_ls("check --format gitlab").out)
    assert after["fingerprint"] == before["fingerprint"]
    assert splat_ls("check --baseline old.json").status == 0


async def test_a_finding_stays_while_typing_moves_it_to_the_next_entry(tmp_path):
    editor = Editor(tmp_path)
    file = await opened(editor, f"locals {{{LOCALS}  sizes = values(local.hosts)[*].size\n}}\n")
    file.replace("szie", "size")
    assert await checked(editor, file) == ["unknown-attribute"]
    assert file.findings[0]["message"].startswith('`local.hosts["cedar"]`')
