"""The short form of `x.*.a[0]` has the same value, so the value's readers needn't be checked."""

from tests.support.findings import check

BLOCK = 'resource "terraform_data" "a" { count = 2 }\n'


def test_the_short_form_does_not_use_up_the_budget_of_another_fix():
    """All fixes of an attribute may check 600 readers together. A fix whose readers aren't all checked is manual."""
    local = 'locals { a = [terraform_data.a.*.id[0], join(",", [terraform_data.a[*].id, "b"])] }\n'
    readers = "".join(f'output "a{number}" {{ value = local.a }}\n' for number in range(250))
    legacy, brackets = check(BLOCK + local + readers)
    assert [fix.replacement for fix in legacy.menu] == ["(terraform_data.a[*].id)[0]", "terraform_data.a[0].id"]
    assert [fix.applicability.name for fix in brackets.menu] == ["UNSAFE", "UNSAFE"]


def test_a_mistake_in_a_reader_does_not_count_against_the_short_form():
    legacy, _ = check(BLOCK + "locals {\n  a = terraform_data.a.*.id[0]\n  b = keys(local.a)\n}\n")
    assert [fix.replacement for fix in legacy.menu] == ["(terraform_data.a[*].id)[0]", "terraform_data.a[0].id"]


def test_failing_code_gets_no_short_form():
    findings = check(BLOCK + "locals { a = terraform_data.a.*.id[2] }")
    assert [fix.replacement for finding in findings for fix in finding.menu if "2" in fix.replacement] == [
        "(terraform_data.a[*].id)[2]"
    ]
