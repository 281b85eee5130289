"""Long advice loses what the reader has on the screen, and is never cut inside a word."""

import pytest

from splat_ls.lint.messages.shorten import shortened
from tests.support.findings import check

LONG = "aws_route_table_association.private"
ITEMS = ", ".join(f"key_{number} = true" for number in range(20))


@pytest.mark.parametrize(
    ("old", "new", "shown"),
    [
        ("var.subnets", "one(var.subnets)", "one(var.subnets)"),
        ("@", "one(@)", "one(…)"),
        ("@.id", "@[0].id", "…[0].id"),
        ("@.id", "one(@[*].id)", "one(…[*].id)"),
        ("@.*.id", "values(@)[*].id", "values(…)[*].id"),
        ("@.[*].id", "@[*].id", "…[*].id"),
        ("[@[*].id]", "@[*].id", "…[*].id"),
        ("@[*].id", "{ for k, o in @ : k => o.id }", "{ for k, o in … : k => o.id }"),
        ("@[0].secret_identity[0].identiy_id", "@[0].secret_identity[0].identity_id", "…[0].identity_id"),
        ('@.*.destination["production"]', '@["production"].destination', '…["production"].destination'),
        ("@.subnet_ids", "@.subnet_id", "….subnet_id"),
        ("merge([for o in @ : o.tags])", "merge([for o in @ : o.tags]...)", "merge([…]...)"),
        (f"{{ {ITEMS}, a = b }}", f"{{ {ITEMS}, a = [b] }}", "{ …, a = [b] }"),
        ("x", "[for k in var.availability_zones : x[k].id]", "[for k in var.availability_zones : x[k].id]"),
        ("x", "[for k in distinct(concat(@, @)) : x[k].id]", "[for k in … : x[k].id]"),
        ("x", "[" + "1234, " * 20 + "]", "[" + "1234, " * 13 + "…"),
        ("x", "long_name" * 9, "long_name" * 9),
    ],
)
def test_shortened(old, new, shown):
    assert shortened(new.replace("@", LONG), old.replace("@", LONG), width=20) == shown.replace("@", LONG)


def test_a_map_splat_with_a_real_name():
    (finding,) = check(
        f'resource "aws_route_table_association" "private" {{ for_each = {{}} }}\nlocals {{ ids = {LONG}[*].id }}'
    )
    assert finding.full_message == f"`{LONG}` uses `for_each`, so it's a map, not a list: use `values(…)[*].id`"


def test_a_new_object_keeps_its_keys():
    names = [f"{tier}_{zone}" for tier in ("public", "private") for zone in "abc"]
    blocks = "".join(f'resource "aws_subnet" "{name}" {{}}\n' for name in names)
    ids = ", ".join(f"aws_subnet.{name}.id" for name in names)
    (finding,) = check(f'{blocks}resource "terraform_data" "route" {{ for_each = toset([{ids}]) }}')
    assert finding.full_message.endswith(
        "use `{ public_a = …, public_b = …, public_c = …, private_a = …, private_b = …, …` (changes the keys)"
    )


@pytest.mark.parametrize(
    ("address", "shown"),
    [
        ("aws_cloudwatch_log_group.redis", "aws_cloudwatch_log_group.redis"),
        ("aws_s3_bucket_server_side_encryption_configuration.this",) * 2,
        ("aws_s3_bucket_server_side_encryption_configuration.artifact_bucket", "….artifact_bucket"),
    ],
)
def test_the_name_of_an_optional_block_is_cut_last(address, shown):
    kind, name = address.split(".")
    source = f'variable "on" {{ default = true }}\nresource "{kind}" "{name}" {{ count = var.on ? 1 : 0 }}\n'
    (finding,) = check(source + f'output "a" {{ value = "arn:aws:logs:eu-west-1:123456789012:${{{address}.id}}:*" }}')
    title = finding.fixes[0].title
    assert title.startswith(f"Use `length({shown}) > 0 ? ")
    assert len(title) <= 110


def test_a_longer_name_is_not_taken_for_the_optional_block():
    others = "data.aws_security_group.origin_alb.name, aws_security_group.origin_alb_from_cloudfront.name"
    old = f"[{others}, aws_security_group.origin_alb.name]"
    new = f"concat([{others}], aws_security_group.origin_alb[*].name)"
    shown = shortened(new, old, width=60, address="aws_security_group.origin_alb")
    assert shown == "concat([…], aws_security_group.origin_alb[*].name)"


def test_short_code_is_cut_if_its_warning_fills_the_message():
    call = 'module "endpoints" { source = "./child" }\noutput "a" { value = try(module.endpoints[0].arns, []) }\n'
    (finding,) = check(call + '#- child/main.tf\noutput "arns" { value = ["a"] }\n')
    assert finding.full_message.endswith(": use `….arns` (may need a `moved` block)")
