"""The sentence and the equivalent in a hover. Most splats are in tests/splat/test_hover.py."""

from __future__ import annotations

import re

import pytest

from tests.support.editor import Editor
from tests.support.hovers import SENTENCES_TF, explained, said, sentences_in

SENTENCES = """
terraform_data.some[*].id[0]             # Fails: `[0]` applies to each `id`, not to the list. It means:
terraform_data.web[*].input.name         # Fails: `input` is null. It means:
terraform_data.keyed[*]                  # A list with the whole map in it. Probably meant:
local.holes[*].id                        # Fails: `local.holes[1]` has no `id`. It means:
var.hosts[*].nope                        # Fails: the elements have no `nope`. It means:
var.hosts.*.nics[0].ip                   # Fails: `[0]` applies to the whole list, not to each element. It means:
local.pair[*].id[0]                      # Fails: `[0]` applies to each `id`, not to the list. It means:
local.pair.*.id[2]                       # Fails: `local.pair.*.id` has no `[2]`. It means:
concat(var.users[*], [])                 # A list with the whole map in it, or an empty list if it's null

[for s in terraform_data.single : s.id]  # Fails: `terraform_data.single` is a single resource. Probably meant:
[for s in local.null_ : s.id]            # Fails: `local.null_` is null
[for host in var.hosts : host.nmae]      # Fails: the elements have no `nmae`
[for h in var.hosts : try(h.nmae, "")]   # The elements have no `nmae` (the fallback always wins)
[for o in local.holes : try(o.id, "")]   # A list with `try(o.id, "")` for each element of `local.holes`

aws_instance.web[*].privat_ip            # Fails: the elements have no `privat_ip`. Probably meant:
var.hosts[*].nics.ip                     # Fails: `nics` is a list, so it has no `ip`. Probably meant:
try(local.holes[*].id, [])               # An element has no `id`. It means:
false ? var.hosts[*].nmae : []           # The elements have no `nmae`. It means:

join("", terraform_data.switch[*].id)    # The only element, or an empty string if there's none
join("", terraform_data.web[*].id)       # All elements in one string, with nothing between them
one(terraform_data.switch[*].id)         # The only element, or null
one(terraform_data.web[*].id)            # Fails: `one` takes at most one element, but there are several
one(terraform_data.none[*].id)           # Null: there are no elements
one(terraform_data.some[*].id)           # The only element, or null. Fails if there are several
flatten(var.hosts[*].nics)               # One list with the elements of all inner lists
flatten(var.hosts[*].name)               # The list itself: there are no lists in it
"""
LOOPS = """
[for host in var.hosts : host.name]
A list with the `name` of each host

[for item in var.group_labels : keys(item)]
A list with `keys(item)` for each element of `var.group_labels`

[for l in var.group_labels : keys(l)]
A list with `keys(l)` for each element of `var.group_labels`

[for dest in var.destinations : dest.ip]
A list with the `ip` of each destination. The code below does the same if `var.destinations` is a list

[for public_ip in var.ips : public_ip.id]
A list with the `id` of each public IP. The code below does the same if `var.ips` is a list

[for zone in var.zones : zone if zone != "a"]
A list with only the elements of `var.zones` where `zone != "a"`

{ for host in var.any : host["name"] => lookup(host, "a key that is so long that no sentence has room for it", null) }
A map with an entry for each host, keyed by its `name`

[for o in terraform_data.web : o.id]
A list with the `id` of each of the 3 instances

[for node_pool in var.any : upper(node_pool.name)]
A list with `upper(node_pool.name)` for each node pool

[for k, data in var.any : k]
A list with the key of each element of `var.any`

[for i, enabled in var.any : i]
A list with the index of each element of `var.any`

[for v in var.members : length(v)]
A list with `length(v)` for each element of `var.members`. The list is sorted by key

[for host in var.hosts : host.name if host.gpu != null]
A list with the `name` of each host, where `host.gpu != null`

[for host in var.hosts : { a = host.name } if var.on]
A list with one object for each host. Empty if `var.on` is false

[for host in var.hosts : contains(["a list that's too long to quote"], host.name)]
A list with one bool for each host

[for host in var.hosts : [for nic in host.nics : nic.ip]]
A list of lists, with the `ip` of each nic of each host

[for host in var.hosts : { for zone in var.zones : zone => host.name }]
A list of maps, with `host.name` for each zone and each host

{ for host in var.hosts : host.name => host }
A map from each host's `name` to that host

{ for host in var.hosts : upper(host.name) => host.gpu }
A map with the `gpu` of each host, keyed by `upper(host.name)`

{ for host in var.hosts : host.name => host.nics... }
A map of lists, grouped by `host.name`, with the `nics` of each host

{ for k, o in terraform_data.keyed : k => o.id }
A map from each instance's key to its `id`

{ for k, v in var.keys : k => v.id }
A map with the `id` of each element of `var.keys`, under the same key

{ for i, zone in var.zones : zone => i }
A map from each zone to its position

{ for name in var.names : name => upper(name) }
A map from each name to `upper(name)`

{ for k, v in var.users : k => v if var.on }
A map with all entries of `var.users`. Empty if `var.on` is false

{ for k, v in var.users : k => v if v.mail != "" }
A map with only the entries of `var.users` where `v.mail != ""`

flatten([for host in var.hosts : [for nic in host.nics : { ip = nic.ip }]])
One object for each nic of each host

flatten([for role, members in var.members : [for member in members : "${role}/${member}"]])
One string for each member of each role

[for host in var.hosts : host.nics == null ? [] : [for nic in host.nics : nic.ip]]
A list of lists, with the `ip` of each nic of each host. Some lists may be empty

flatten([for host in var.hosts : host.nics == null ? [] : [for nic in host.nics : nic.ip]])
One list with the `ip` of each nic of each host, unless it's filtered out

flatten([for host in var.hosts : [for nic in host.nics : nic.ports]])
One list with the elements of all inner lists

merge([for host in var.hosts : { for nic in host.nics : nic.ip => host.name }]...)
One map with an entry for each nic of each host. If a key repeats, the last one wins
"""


@pytest.mark.parametrize(("expression", "sentence"), sentences_in(SENTENCES))
def test_sentences(expression: str, sentence: str) -> None:
    is_about_function = sentence.startswith(
        ("The only", "Null", "Fails: `one`", "One list", "The list itself: there", "All ", "The values")
    )
    star = re.search(r"\.\*|\[\*", expression)
    assert (
        said(expression, 1 if is_about_function or expression[0] in "[{" or not star else star.start() + 1) == sentence
    )


@pytest.mark.parametrize(
    "expression", ["upper(var.any)", 'join(",", var.zones)', "one(var.zones)", "[var.on]", '"text"']
)
def test_nothing_to_say(expression: str) -> None:
    assert [said(expression, at) for at in range(len(expression))] == [None] * len(expression)


@pytest.mark.parametrize(
    ("expression", "meant"),
    [
        ("[for o in terraform_data.enabled : o.id]", "terraform_data.enabled[*].id"),
        ("aws_instance.web[*].privat_ip", "[for o in aws_instance.web : o.private_ip]"),
        ("terraform_data.keyed[*].id", "[for o in terraform_data.keyed : o.id]"),
        ("terraform_data.keyed[*].nope", None),
    ],
)
def test_probably_meant_is_a_valid_fix(expression, meant):
    assert explained(expression, 1).repair == meant


@pytest.mark.parametrize(
    ("marked", "expected"),
    [
        ("[for $0z in var.zones : z]", ("Each element of `var.zones`", "string")),
        ("[for i, z in var.zones : $0i]", ("The position of each element of `var.zones`", "number")),
        ("[for u in var.users : $0u.mail]", ("Each element of `var.users`", "object({ mail = string })")),
        ("[for x in var.grid : [for x in $0x : x]]", ("Each element of `var.grid`", "list(string)")),
        ("[for x in var.grid : [for x in x : $0x]]", ("Each element of `x`", "string")),
        ('"%{ for $0k, u in var.users }${k}%{ endfor }"', ("The key of each element of `var.users`", "string")),
        ("[for z in var.zones : { $0z = 1 }]", None),
    ],
)
def test_loop_variables(marked, expected):
    found = explained(marked.replace("$0", ""), marked.index("$0"))
    assert (found and (found.sentence, str(found.shape.type))) == expected


@pytest.mark.parametrize(
    ("tfvars", "value"), [("", "By default: `[20, 40]`"), ("sizes = [{ gb = 8 }]", "With `terraform.tfvars`: `[8]`")]
)
def test_value_by_default(tmp_path, tfvars, value):
    (tmp_path / "terraform.tfvars").write_text(tfvars)
    file = Editor(tmp_path).open("main.tf", SENTENCES_TF + "locals { x = var.sizes[*].gb }")
    assert file.ask("hover", file.text.rindex("*"))["contents"]["value"].endswith(f"\n\n{value}")


@pytest.mark.parametrize("example", LOOPS.strip().split("\n\n"))
def test_loop_sentences_start_with_the_result(example):
    expression, sentence = example.split("\n")
    assert said(expression, 1) == sentence


def test_no_sentence_is_better_than_an_empty_one():
    assert (
        said(
            '[for o in var.any : lookup(o, "a key that is so long that no sentence has the room to quote it", null)]', 1
        )
        == ""
    )


def test_probably_meant_keeps_the_order_like_the_fix():
    found = explained("zipmap(var.zones, terraform_data.zoned[*].id)", 20)
    assert re.fullmatch(r"\[for (\w+) in var.zones : terraform_data.zoned\[\1\].id\]", found.repair)


def test_code_in_a_message_stays_text():
    assert said('local.pair[*]["a`![x](y)`b"]', 1) == "Fails: the elements have no ``a`![x](y)`b``. It means:"


def test_values_of_a_block_shows_the_loop_of_its_splat():
    found = explained("values(terraform_data.keyed)[*].id", 0)
    assert found.sentence.startswith("All instances, in the order of their keys. ")
    assert found.equivalent == "[for o in terraform_data.keyed : o.id]"
