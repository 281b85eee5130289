"""The repairs of a `count.index` that's left in the block `reader`, after `for_each` has replaced its `count`."""

import pytest

from splat_ls.base.span import apply_edits
from splat_ls.ide.update_references import broken_references
from tests.support.findings import check
from tests.support.modules import module_of
from tests.support.moves import ADDRESS, moves, spelled_out

MODULE = """
variable "on" { type = bool }
variable "zones" { default = ["b", "a"] }
variable "names" { type = list(string) }
variable "tiers" { type = map(number) }
variable "hosts" { type = list(object({ name = string, port = number })) }
variable "listeners" { default = [{ port = 443 }] }
variable "ports" { default = [443] }
variable "any" {}
locals { all = terraform_data.x }
locals { zones = toset(var.zones) }
resource "terraform_data" "x" {
  for_each = %s
}
resource "terraform_data" "reader" {
  for_each = %s
  %s
}
"""
LIST = "toset(var.zones)"
FILTERED = "{ for tier, size in var.tiers : tier => size if size > 0 }"
SWITCHED = "{ for tier, size in var.tiers : tier => size if var.on }"
INPUT = "input = X[count.index].id"
TRIGGER = "lifecycle { replace_triggered_by = [X[count.index].id] }"


def reader_moves(keys):
    return moves(keys).replace("X", "terraform_data.reader")


def repair(for_each, reader_for_each, argument, other_blocks=""):
    """Returns the advice for `count.index`, with its applicability and any warning. None if there's no advice."""
    text = spelled_out(MODULE % (for_each, reader_for_each, argument) + other_blocks)
    (finding,) = (found for found in check(text) if found.message.startswith("`count.index`"))
    fix = finding.advice
    return fix and f"{fix.applicability.name.lower()} {fix.replacement}{fix.warning_suffix}".replace(ADDRESS, "X")


@pytest.mark.parametrize(
    ("for_each", "reader_for_each"),
    [
        (LIST, LIST),
        (LIST, "X"),
        (LIST, "local.zones"),
        (LIST, f"var.on ? {LIST} : []"),
        ("terraform_data.reader", LIST),
        ("var.tiers", "var.tiers"),
        ("var.tiers", SWITCHED),
        (FILTERED, FILTERED),
        (FILTERED, "X"),
    ],
)
def test_the_same_for_each_gives_the_own_key(for_each, reader_for_each):
    assert repair(for_each, reader_for_each, INPUT) == "update each.key"


@pytest.mark.parametrize(
    ("for_each", "reader_for_each", "argument"),
    [
        (LIST, "toset(var.names)", INPUT),
        ("var.tiers", FILTERED, INPUT),
        (FILTERED, "var.tiers", INPUT),
        ("var.tiers", "var.tiers", "input = X[count.index + 1].id"),
        ("var.tiers", "var.tiers", "input = var.names[count.index]"),
    ],
)
def test_other_keys_or_positions_are_left_to_the_author(for_each, reader_for_each, argument):
    assert repair(for_each, reader_for_each, argument) is None


@pytest.mark.parametrize(("reader_for_each", "fixed"), [("var.tiers", 1), (SWITCHED, 1), (FILTERED, 0)])
def test_an_update_leaves_the_position_of_a_reader_with_a_filter(reader_for_each, fixed):
    text = spelled_out(MODULE % ("var.tiers", reader_for_each, "input = element(X[*].id, count.index)"))
    update = broken_references(module_of(text), ADDRESS, tests={})
    assert (update.fixed, update.total) == (fixed, 1)


@pytest.mark.parametrize("argument", [INPUT, TRIGGER, "input = element(X[*].id, count.index)"])
@pytest.mark.parametrize(("keys", "agree"), [("a b", True), ("a", True), ("", True), ("b a", False), ("_ _ a", False)])
def test_the_moves_of_both_blocks_have_to_agree(argument, keys, agree):
    advice = repair("var.tiers", "var.tiers", argument, moves("a b") + reader_moves(keys))
    assert ("each.key" in (advice or "")) is agree


def test_an_update_of_the_reader_writes_the_own_key():
    text = spelled_out(MODULE % (LIST, LIST, INPUT))
    update = broken_references(module_of(text), "terraform_data.reader", tests={})
    assert apply_edits(text, update.edits["main.tf"]) == text.replace("[count.index]", "[each.key]")


@pytest.mark.parametrize(
    ("for_each", "value", "with_list", "with_block"),
    [
        (LIST, "var.zones[count.index]", "each.value", "each.key"),
        (LIST, "count.index", "index(var.zones, each.value)", "index(var.zones, each.key)"),
        ("{ for zone in var.zones : zone => zone }", "var.zones[count.index]", "each.value", "each.key"),
        ("{ for o in var.hosts : o.name => o }", "var.hosts[count.index].name", "each.value", "each.key"),
        ("{ for o in var.hosts : o.name => o }", "element(var.hosts, count.index).name", "each.value", "each.key"),
        ("{ for o in var.hosts : o.name => o }", "var.hosts[count.index].port", "each.value", None),
        ("{ for o in var.hosts : o.port => o }", "var.hosts[count.index].port", "each.value", "tonumber(each.key)"),
        ("{ for i, o in var.hosts : o.name => i }", "count.index", "each.value", None),
        ("{ for i, o in var.hosts : i => o }", "var.hosts[count.index].name", "each.value", "tonumber(each.key)"),
    ],
)
def test_each_value_is_an_instance_under_for_each_of_a_block(for_each, value, with_list, with_block):
    assert repair(for_each, for_each, f"input = {value}") == f"update {with_list}"
    assert repair(for_each, "X", f"input = {value}") == (with_block and f"update {with_block}")


@pytest.mark.parametrize(
    ("zones", "keys", "advice"),
    [
        ('["b", "a"]', "b a", "update index(var.usual, each.value)"),
        ('["a", "b"]', "b a", "manual index(var.usual, each.value) (if the list has the old order)"),
        ('["b", "a"]', "a b", None),
    ],
    ids=["fit", "in doubt", "wrong"],
)
def test_the_own_position_follows_the_moves(zones, keys, advice):
    other_blocks = f'variable "usual" {{ default = {zones} }}\n' + reader_moves(keys)
    assert repair("var.tiers", "toset(var.usual)", "input = count.index", other_blocks) == advice


@pytest.mark.parametrize(
    ("for_each", "value", "advice"),
    [
        ("{ for o in var.listeners : o.port => 1 }", "var.listeners[count.index].port", None),
        ("{ for o in var.listeners : o.port => 1 }", "element(var.listeners, count.index).port", None),
        ("{ for o in var.listeners : o.port => o }", "var.listeners[count.index].port", "update each.value"),
        ("{ for port in var.ports : port => 1 }", "var.ports[count.index]", "update tonumber(each.key)"),
        ("{ for port in tolist(var.any) : port => 1 }", "tolist(var.any)[count.index]", None),
    ],
)
def test_each_key_only_replaces_a_value_whose_type_is_known(for_each, value, advice):
    assert repair(LIST, for_each, f"input = {value} == 443") == advice


@pytest.mark.parametrize("for_each", [LIST, "{ for i, zone in var.zones : i => zone }"])
@pytest.mark.parametrize(
    "value",
    [
        "X[count.index].id",
        "X[(count.index)].id",
        "local.all[count.index].id",
        "X[(count.index + 1) % 2].id",
        "X[floor(count.index / 2)].id",
        "X[var.any ? 0 : count.index].id",
    ],
)
def test_a_position_never_becomes_the_key_of_an_instance(for_each, value):
    assert repair("var.tiers", for_each, f"input = {value}") is None


@pytest.mark.parametrize(
    "value", ['X["web-${count.index}"].id', "X[var.names[count.index]].id", 'X[count.index == 0 ? "a" : "b"].id']
)
def test_a_position_can_still_build_a_key(value):
    assert repair("var.tiers", LIST, f"input = {value}") == "update index(var.zones, each.value)"


@pytest.mark.parametrize(
    ("for_each", "advice"), [(LIST, None), ("{ for i, zone in var.zones : i => zone }", "update tonumber(each.key)")]
)
def test_only_the_own_position_is_a_key_of_a_block_with_positions(for_each, advice):
    assert repair("{ for i, name in var.names : i => name }", for_each, "input = X[count.index].id") == advice
