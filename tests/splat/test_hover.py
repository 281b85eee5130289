"""The hovers of splats. tests/support/hovers.py describes the formats."""

from pathlib import Path

import pytest

from tests.support.hovers import check_hover, examples_in, said, sentences_in

SENTENCES = """
terraform_data.web[*].id                 # The `id` of each of the 3 instances
terraform_data.some[*].id                # The `id` of each instance
terraform_data.some[*].input.name        # `input.name` of each instance
terraform_data.switch[*].id              # A list with the `id` of the instance, or an empty list if there's none
terraform_data.none[*].id                # An empty list: there are no instances
terraform_data.single[*].id              # A list with one element: `terraform_data.single` is a single resource
terraform_data.single.*.id[0]            # The `id` of `terraform_data.single`, which is a single resource
values(terraform_data.keyed)[*].id       # The `id` of each of the 2 instances. The list is sorted by key
terraform_data.only[*].id                # A list with the `id` of the only instance
terraform_data.enabled[*].id   # A list with the `id` of `terraform_data.enabled`, or an empty list if that's disabled
aws_instance.web[*].added_next_year      # The `added_next_year` of each of the 2 instances
local.pair[*].id                         # The `id` of each of the 2 elements
local.pair[*]["id"]                      # The `id` of each of the 2 elements
local.pair[*]                            # The list itself: without an attribute, `[*]` changes nothing
local.null_[*].id                        # An empty list: `local.null_` is null
var.hosts[*].nics[0].ip                  # `nics[0].ip` of each element
var.hosts[*].nics[*].ip                  # A list of lists: the `ip` of each of `nics`, for each element
var.hosts[*].nics[*]                     # A list of lists: the `nics` of each element
var.hosts[*].nics[*].ports[*]            # A list of lists of lists: `nics[*].ports[*]` of each element
var.hosts[*][*].name                     # A list of lists: the `name` of each element, if not null
var.hosts[*].nics.*.ip[0]                # `nics.*.ip[0]` of each element
var.hosts.*.nics[0]                      # The `nics` of the first element: `[0]` applies to the whole list
var.hosts.*.name[var.on ? 1 : 0]         # The `name` of one element: `[var.on ? 1 : 0]` applies to the whole list
var.hosts.*.nics.0.ip                    # `nics[0].ip` of each element
var.site[*]                              # A list with the value in it, or an empty list if it's null
var.site[*].index                        # A list with the `index` of `var.site`, or an empty list if that's null
var.disks[*].size                        # The `size` of each element. Fails when `var.disks` is null
var.names[*]                             # The elements of the set as a list
var.grid[*][0]                           # The first element of each inner list
var.any[*].id                            # The `id` of each element. The code below does the same if `var.any` is a list
"""


@pytest.mark.parametrize(("expression", "sentence"), sentences_in(SENTENCES))
def test_sentence(expression, sentence):
    assert said(expression, at=expression.index("*")) == sentence


@pytest.mark.parametrize(
    ("expression", "fact"),
    [
        ("var.users[*].mail", "`var.users` is a map"),
        ("var.hosts[*].mount[*].path", "`mount` is a map"),
        ("terraform_data.keyed[*].id", "Fails: `terraform_data.keyed` is a map"),
        ("local.ports[*].port", "Fails: `local.ports` is an object"),
    ],
)
def test_the_splat_of_a_map_gets_a_reason(expression, fact):
    reason = "so the splat wraps it in a list instead of visiting its values"
    assert said(expression, at=expression.index("*")) == f"{fact}, {reason}. Probably meant:"


@pytest.mark.parametrize(("path", "number"), examples_in(Path(__file__).with_name("hovers.txt")))
def test_whole_hover(path, number):
    check_hover(path, number)
