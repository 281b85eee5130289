"""Keys and indexes that look like a known mistake or repair, but aren't one."""

import pytest

from tests.support.findings import check, codes


@pytest.mark.parametrize(("name_type", "expected"), [("number", []), ("string", ["wrong-instance-key"])])
def test_a_name_of_type_number_is_no_word(name_type, expected):
    text = f"""
variable "disks" {{ type = list(object({{ name = {name_type} }})) }}
resource "terraform_data" "x" {{ for_each = {{ for disk in var.disks : disk.name => disk }} }}
output "id" {{ value = terraform_data.x[1].id }}
"""
    assert codes(text) == expected


@pytest.mark.parametrize(("key", "expected"), [(".0", ["legacy-index", "moved-typo"]), ("", [])])
def test_a_move_from_a_legacy_index_needs_a_key_in_its_target(key, expected):
    text = f"""
resource "terraform_data" "x" {{ for_each = toset(["a", "b"]) }}
moved {{
  from = terraform_data.old{key}
  to   = terraform_data.x
}}
"""
    assert codes(text) == expected


@pytest.mark.parametrize(("keys", "expected"), [('"b", "c"', []), ('"a"', []), ('"a", "b", "c"', ["each.key"])])
def test_a_trigger_only_gets_each_key_if_the_other_block_has_every_key(keys, expected):
    (finding,) = check(f"""
resource "terraform_data" "subnet" {{ for_each = toset([{keys}]) }}
resource "terraform_data" "server" {{
  for_each = toset(["a", "b"])
  lifecycle {{ replace_triggered_by = [terraform_data.subnet[count.index]] }}
}}
""")
    assert [fix.replacement for fix in finding.menu] == expected
