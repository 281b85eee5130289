"""Advice says so if its only evidence is that a type has no other block."""

import pytest

from tests.support.editor import Editor

MODULE = 'terraform {}\nresource "aws_ssm_parameter" "db_password" { count = 2 }\n'
CAVEAT = "(the only block of this type)"


@pytest.mark.parametrize(
    ("reference", "has_caveat"),
    [
        ("aws_ssm_parameter.api_url[*].arn", True),
        ("aws_ssm_parameter.arn[*]", True),
        ("aws_ssm_parameter[*].arn", True),
        # The written name points to the block too.
        ("aws_ssm_parameter.db_pasword[*].arn", False),
        ("aws_ssm_parameter.main_db_password[*].arn", False),
        ("aws_ssm_parameter[*].db_password.arn", False),
    ],
)
def test_the_caveat_is_wherever_the_advice_is(splat_ls, reference, has_caveat):
    text = f'{MODULE}output "a" {{ value = {reference} }}\n'
    splat_ls.write({"main.tf": text})
    file = Editor(splat_ls.folder).open("main.tf", text)
    shown = [
        splat_ls("check").out,
        splat_ls("check --format concise").out,
        file.findings[0]["message"],
        file.actions(text.index(reference))[0]["title"],
        file.ask("hover", text.index("*"))["contents"]["value"],
    ]
    for advice in shown:
        assert ".db_password" in advice
        assert (CAVEAT in advice) is has_caveat
