"""`moved-typo`: which targets are typos, and which are history."""

import json

import pytest

from splat_ls.base.span import apply_edits
from tests.support import moves
from tests.support.findings import check, codes
from tests.support.tfvars_findings import findings, underlined

BLOCKS = """
resource "terraform_data" "gateway" {}
resource "terraform_data" "subnet" { for_each = toset(["west", "east", "a\\"side"]) }
resource "terraform_data" "counted" { count = 2 }
data "aws_ami" "ubuntu" {}
module "single" { source = "example/single/aws" }
module "network" {
  source   = "example/network/aws"
  for_each = { blue = 1 }
}
"""
ZONES = 'variable "zones" {\n%s\n}\nresource "terraform_data" "subnet" { for_each = %s }\n'
DEFAULT = 'default = ["west", "east"]'
NAME = "terraform_data.gatewya"
KEY = 'terraform_data.subnet["wset"]'
NO_KEY = '`terraform_data.subnet` has no key `"wset"`, so a plan would destroy the moved object'
TFVARS = f"With the values in tfvars, {NO_KEY}"
DEFAULTS = f"With the defaults, {NO_KEY}"
NEAREST = '. The nearest key is `"west"`'


def moved(target, source="terraform_data.old"):
    return moves.moved(source, target)


@pytest.mark.parametrize(
    ("target", "corrected"),
    [
        (NAME, "terraform_data.gateway"),
        ("terraform_data . gatewya", "terraform_data.gateway"),
        ("resource.terraform_data.gatewya", "terraform_data.gateway"),
        ("terraform_data.conuted[1]", "terraform_data.counted[1]"),
        ('terraform_data.sbunet["west"]', 'terraform_data.subnet["west"]'),
        (KEY, 'terraform_data.subnet["west"]'),
        ('resource.terraform_data.subnet[ /* a */ "West" ]', 'resource.terraform_data.subnet[ /* a */ "west" ]'),
        ('terraform_data.subnet["aside"]', 'terraform_data.subnet["a\\"side"]'),
        ("module.netwrok", "module.network"),
        ('module.netwrok["blue"].aws_vpc.main', 'module.network["blue"].aws_vpc.main'),
        ('module.network["bleu"].aws_vpc.main', 'module.network["blue"].aws_vpc.main'),
    ],
)
def test_the_correction(target, corrected):
    text = BLOCKS + moved(target)
    (finding,) = check(text)
    assert apply_edits(text, finding.advice.edits) == BLOCKS + moved(corrected)


@pytest.mark.parametrize(
    "target",
    [
        "terraform_data.gateway",
        "terraform_data.deleted",
        "terraform_data.gateway2",
        "terraform_dtaa.gateway",
        "data.aws_ami.ubunut",
        "terraform_data.counted[2]",
        'terraform_data.subnet["west"]',
        'terraform_data.subnet["north"]',
        'terraform_data.subnet["test"]',
        'module.network["blue"].terraform_data.gatewya',
    ],
)
def test_a_target_that_is_no_sure_typo(target):
    assert codes(BLOCKS + moved(target)) == []


def test_only_the_target_of_a_move_is_checked():
    assert codes(BLOCKS + moved("terraform_data.gateway", source=NAME)) == []
    assert "moved-typo" not in codes(BLOCKS + f'import {{\n  to = {NAME}\n  id = "a"\n}}\n')


@pytest.mark.parametrize(
    ("target", "other"),
    [
        (NAME, moved("terraform_data.new", source=NAME)),
        (NAME, moved("terraform_data.new", source="resource.terraform_data . gatewya[0]")),
        (NAME, f"removed {{\n  from = {NAME}\n}}\n"),
        (NAME, moved("terraform_data./* a */gateway", source="terraform_data.other")),
        ("terraform_data.conuted[1]", moved("terraform_data.counted.1", source="terraform_data.other")),
        ('module.netwrok["blue"].aws_vpc.main', moved("module.new", source="module.netwrok")),
        (KEY, moved("terraform_data.new", source='terraform_data.subnet[\n"wset"\n]')),
        (KEY, moved('terraform_data.subnet[ "west" ] # Done.', source="terraform_data.other")),
        (NAME, "#- old.tofu\n" + moved("terraform_data.new", source=NAME)),
        (NAME, "#- old.tf.json\n" + json.dumps({"moved": [{"from": NAME, "to": "terraform_data.new"}]})),
        (NAME, "#- old.tf.json\n" + json.dumps({"removed": {"from": NAME}})),
        (NAME, '#- old.tf.json\n{"resource": {"terraform_data": {"gatewya": {}}}}'),
        (NAME, 'resource "terraform_data" "gatewyaa" {}\n'),
        (KEY, '#- override.tf\nresource "terraform_data" "subnet" { for_each = toset(["west", "wset"]) }\n'),
        (NAME, '#- broken.tf\nresource "terraform_data" "gatewya {}\n'),
        (NAME, "#- broken.tf\n" + moved("terraform_data.new", source=f"{NAME} 1")),
        (NAME, "#- broken.tf.json\n{"),
    ],
)
def test_other_code_explains_the_target(target, other):
    assert codes(BLOCKS + moved(target)) == ["moved-typo"]
    assert "moved-typo" not in codes(BLOCKS + moved(target) + other)


@pytest.mark.parametrize(
    ("target", "other"),
    [
        (NAME, moved("terraform_data.new", source=f"{NAME}_old")),
        (NAME, moved("terraform_data.new", source=f"module.old.{NAME}")),
        (KEY, moved("terraform_data.new", source='terraform_data.other["wset"]')),
        (KEY, moved('terraform_data.subnet["east"]', source="terraform_data.subnet")),
        (KEY, moved("terraform_data.subnet", source="terraform_data.other")),
        ("terraform_data.conuted[1]", moved("terraform_data.counted[0]", source="terraform_data.other")),
    ],
)
def test_an_unrelated_move_explains_nothing(target, other):
    assert codes(BLOCKS + moved(target) + other) == ["moved-typo"]


def test_a_block_is_not_moved_to_itself():
    assert codes(BLOCKS + moved(NAME, source="terraform_data.gateway")) == []


@pytest.mark.parametrize(
    ("variable", "for_each", "tfvars", "message", "has_fix"),
    [
        (DEFAULT, "toset(var.zones)", {}, DEFAULTS + NEAREST, False),
        (DEFAULT, "toset(var.zones)", {"a.tfvars": '["east"]', "b.tfvars": '["west"]'}, TFVARS + NEAREST, False),
        ("", "{ west = var.zones }", {"terraform.tfvars": "1"}, NO_KEY, True),
        ("", "var.zones ? { west = 1 } : {}", {"terraform.tfvars": "false"}, NO_KEY, True),
        ("", "toset(var.zones)", {"terraform.tfvars": '["west"]'}, TFVARS, False),
        ('default = ["east"]', "toset(var.zones)", {"a.tfvars": '["east"]', "b.tfvars": '["west"]'}, TFVARS, False),
    ],
)
def test_only_a_key_that_no_caller_can_pass_is_corrected(splat_ls, variable, for_each, tfvars, message, has_fix):
    files = {name: f"zones = {value}\n" for name, value in tfvars.items()}
    splat_ls.write({"main.tf": ZONES % (variable, for_each) + moved(KEY), **files})
    assert underlined(splat_ls) == [('"wset"', message)]
    assert [finding["fix"] is not None for finding in findings(splat_ls)] == [has_fix]
    assert ("west" in splat_ls("check --format json").out) is (has_fix or NEAREST in message)


@pytest.mark.parametrize(
    ("variable", "tfvars"),
    [
        ("", {}),
        (f"{DEFAULT}\nsensitive = true", {}),
        (DEFAULT, {"a.tfvars": 'zones = ["west"]', "b.tfvars": 'zones = ["wset"]'}),
        (DEFAULT, {"a.tfvars": 'zones = ["west"]', "b.tfvars": "zones = ["}),
    ],
)
def test_a_key_that_may_exist_or_is_secret(splat_ls, variable, tfvars):
    splat_ls.write({"main.tf": ZONES % (variable, "toset(var.zones)") + moved(KEY), **tfvars})
    assert "moved-typo" not in splat_ls("check").out


def test_fix_leaves_the_correction_to_the_author(splat_ls):
    text = BLOCKS + moved(NAME) + moved(KEY, source="terraform_data.other")
    splat_ls.write({"main.tf": text})
    assert splat_ls("fix --unsafe").out.count("[moved-typo]") == 2
    assert splat_ls.read("main.tf") == text


def test_a_comment_or_a_baseline_accepts_one_target(splat_ls):
    splat_ls.write({"main.tf": BLOCKS + moved(NAME) + moved("module.netwrok # splat-ls: ignore moved-typo")})
    assert len(findings(splat_ls)) == 1
    splat_ls("check --baseline accepted.json --update-baseline")
    splat_ls.write({"more.tf": moved(KEY)})
    (finding,) = findings(splat_ls, "--baseline accepted.json")
    assert finding["message"] == NO_KEY


@pytest.mark.parametrize(
    ("keys", "status"),
    [
        ("var.engines", 0),
        ('concat(["mysql"], var.engines)', 0),
        ('["mysql"]', 1),
        ('length(var.engines) > 0 ? ["mysql"] : []', 1),
        ('[for name in ["mysql", "oracle"] : name if contains(var.engines, name)]', 1),
    ],
)
def test_a_caller_may_pass_other_keys(splat_ls, keys, status):
    child = f"""
variable "engines" {{ default = ["mysql"] }}
resource "terraform_data" "db" {{ for_each = toset({keys}) }}
moved {{
  from = terraform_data.mssql
  to   = terraform_data.db["mssql"]
}}
"""
    splat_ls.write({"db/main.tf": child})
    assert splat_ls("check db").status == 1
    splat_ls.write({"main.tf": 'module "db" {\n  source  = "./db"\n  engines = ["mysql", "mssql"]\n}\n'})
    assert splat_ls("check db").status == status


@pytest.mark.parametrize(
    "for_each",
    [
        "var.zones ? sensitive({ west = 1 }) : {}",
        'toset(var.zones ? [sensitive("west")] : [])',
        'toset([for zone in [sensitive("west")] : zone if var.zones])',
        "{ for zone, size in sensitive({ west = 1 }) : zone => size if var.zones }",
        'var.zones ? { (sensitive("west")) = 1 } : {}',
    ],
)
def test_a_sensitive_key_is_never_the_correction(for_each):
    assert "moved-typo" not in codes(ZONES % ("type = bool", for_each) + moved(KEY))


def test_the_defaults_decide_between_two_possible_keys():
    for_each = "var.zones ? { west = 1 } : { west = 1, wet = 2 }"
    (finding,) = check(ZONES % ("default = true", for_each) + moved(KEY))
    assert (finding.message, finding.menu) == (DEFAULTS + NEAREST, ())


def test_a_key_that_a_switch_can_turn_on_is_no_typo():
    assert codes(ZONES % ("default = true", "var.zones ? { west = 1 } : { wset = 1 }") + moved(KEY)) == []


TO_INDEX = "uses `for_each`, so a move to an index"
WITHOUT_KEY = "uses `for_each`, so a move without a key"
SINGLE = "is a single resource, so a move to"
DESTROYS = "destroys the object. If already applied, add a second `moved` block"
FINISH = "Finish changing it, or reverse the move if you've changed it back"


@pytest.mark.parametrize(
    ("source", "target", "reason"),
    [
        ("terraform_data.old", "terraform_data.subnet[0]", f"`terraform_data.subnet` {TO_INDEX}"),
        ("terraform_data.old", "terraform_data.subnet.0", f"`terraform_data.subnet` {TO_INDEX}"),
        ("terraform_data.old[0]", "terraform_data.subnet", f"`terraform_data.subnet` {WITHOUT_KEY}"),
        ("terraform_data.subnet[0]", "terraform_data.subnet", f"`terraform_data.subnet` {WITHOUT_KEY}"),
        ("aws_vpc.main", "module.network.aws_vpc.main", f"`module.network` {WITHOUT_KEY}"),
        ("aws_vpc.main", "module.network[0].aws_vpc.main", f"`module.network` {TO_INDEX}"),
        ('module.network["blue"].aws_vpc.old', "module.network.aws_vpc.main", f"`module.network` {WITHOUT_KEY}"),
        (
            "terraform_data.old",
            'terraform_data.counted["0"]',
            "`terraform_data.counted` uses `count`, so a move to a key",
        ),
        (
            'terraform_data.old["a\\n"]',
            "terraform_data.counted",
            "`terraform_data.counted` uses `count`, so a move without an index",
        ),
        ("terraform_data.old", "terraform_data.gateway[0]", f"`terraform_data.gateway` {SINGLE} an index"),
        ("terraform_data.old[0]", "terraform_data.gateway.0", f"`terraform_data.gateway` {SINGLE} an index"),
        ("terraform_data.old", 'terraform_data.gateway["a"]', f"`terraform_data.gateway` {SINGLE} a key"),
        ("aws_vpc.main", "module.single[0].aws_vpc.main", "`module.single` is a single module, so a move to an index"),
    ],
)
def test_a_target_that_no_instance_can_have(source, target, reason):
    (finding,) = (found for found in check(BLOCKS + moved(target, source)) if found.code != "legacy-index")
    assert finding.message == f"{reason} {DESTROYS}"
    assert finding.menu == ()


@pytest.mark.parametrize(
    ("repetition", "source", "target", "may_exist"),
    [
        ("count = 2", "[1]", '["a"]', True),
        ("count = 1", "[0]", "", True),
        ("count = var.size", "[5]", '["a"]', True),
        ("count = var.size > 0 ? 1 : 0", "[0]", "", True),
        ("count = var.size > 0 ? 1 : 0", "[1]", "", False),
        ("count = 1", "[1]", '["a"]', False),
        ("count = 0", "[0]", "", False),
        ("count = 1", '["a"]', "", False),
        ("for_each = { a = 1 }", '["a"]', "[0]", True),
        ("for_each = { a = 1 }", '["a"]', "", True),
        ("for_each = var.sizes", '["a"]', "", True),
        ("for_each = var.size > 0 ? { a = 1 } : {}", '["a"]', "", True),
        ("for_each = var.size > 0 ? { a = 1 } : {}", '["old"]', "", False),
        ("for_each = { a = 1 }", '["old"]', "[0]", False),
        ("for_each = {}", '["old"]', "", False),
        ("for_each = { a = 1 }", "[1]", "[0]", False),
    ],
)
def test_a_move_from_an_instance_that_may_still_exist_destroys_nothing(repetition, source, target, may_exist):
    block = f'variable "size" {{}}\nvariable "sizes" {{}}\nresource "terraform_data" "x" {{ {repetition} }}\n'
    (finding,) = check(block + moved(f"terraform_data.x{target}", f"terraform_data.x{source}"))
    argument = repetition.split()[0]
    if may_exist:
        assert finding.message == f"`terraform_data.x` still uses `{argument}`. {FINISH}"
    else:
        assert finding.message.startswith(f"`terraform_data.x` uses `{argument}`, so")
        assert finding.message.endswith(DESTROYS)


def test_a_move_from_a_resource_in_a_module_that_still_exists():
    (finding,) = check(BLOCKS + moved("module.network[0].aws_vpc.main", 'module.network["blue"].aws_vpc.main'))
    assert finding.message == f"`module.network` still uses `for_each`. {FINISH}"


@pytest.mark.parametrize(
    ("source", "target"),
    [
        ("terraform_data.old", "terraform_data.subnet"),
        ("module.old[0].terraform_data.this", "terraform_data.counted"),
        ("module.old", "module.network"),
        ("terraform_data.subnet", "terraform_data.subnet[0]"),
        ("module.network", "module.network[0]"),
        ("module.network.aws_vpc.main", "module.network[0].aws_vpc.main"),
        ("terraform_data.old", "terraform_data.counted[0.0]"),
        ("terraform_data.old[0]", "terraform_data.gateway"),
        ("terraform_data.counted", "terraform_data.counted[0]"),
        ("aws_vpc.main", "module.single.aws_vpc.main[0]"),
        ("terraform_data.old[", "terraform_data.subnet[0]"),
        ("terraform_data.old[0]", "terraform_data.subnet[*]"),
        ("terraform_data.old[*]", "terraform_data.subnet"),
    ],
)
def test_a_whole_block_or_an_old_index_is_left_alone(source, target):
    assert "moved-typo" not in codes(BLOCKS + moved(target, source))


@pytest.mark.parametrize(
    ("target", "later_source", "is_moved_on"),
    [
        ("terraform_data.subnet[0]", "terraform_data.subnet[0]", True),
        ("terraform_data.subnet[0]", "terraform_data.subnet[1]", False),
        ("terraform_data.subnet[0]", "terraform_data.subnet", False),
        ("terraform_data.subnet", "terraform_data.subnet", True),
        ("terraform_data.subnet", "terraform_data.subnet[1]", False),
        ("module.network.aws_vpc.main", "module.network", True),
        ("module.network.aws_vpc.main", "module.network.aws_vpc.main[0]", True),
        ("module.network.aws_vpc.main", "module.network.aws_vpc.other", False),
        ("module.network.aws_vpc.main", "module.network[0]", False),
    ],
)
def test_a_later_move_can_pick_the_object_up(target, later_source, is_moved_on):
    text = BLOCKS + moved(target, source="terraform_data.old[0]") + moved('terraform_data.new["a"]', later_source)
    assert codes(text) == ([] if is_moved_on else ["moved-typo"])
