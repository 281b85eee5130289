"""`prefer-splat` skips a loop that fails, because the splat would keep the mistake."""

import pytest

DECLARATIONS = """
variable "hosts" { type = list(object({ name = string })) }
resource "aws_instance" "web" { count = 2 }
"""


@pytest.mark.parametrize(
    ("code", "is_reported"),
    [
        ("[for name in var.hosts[*].name : name.name]", False),
        ("[for host in var.hosts : host.nmae]", False),
        ("[for web in aws_instance.web : web.private_ipp]", False),
        ("try([for name in var.hosts[*].name : name.name], [])", False),
        # The mistake is outside the loop.
        ("upper([for host in var.hosts : host.name])", True),
        ("[[for host in var.hosts : host.name], var.hosts[0].nmae]", True),
        # `try` catches the failure.
        ("[for host in try(var.hosts.all, var.hosts) : host.name]", True),
        # A newer provider may have the attribute.
        ("[for web in aws_instance.web : web.added_next_year]", True),
    ],
)
def test_only_a_loop_that_works_is_reported(splat_ls, code, is_reported):
    ran = splat_ls("check --select prefer-splat -", f"{DECLARATIONS}locals {{ a = {code} }}\n")
    assert ("This `for` can be written as a splat" in ran.out) == is_reported
