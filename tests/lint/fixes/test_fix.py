import pytest

from splat_ls.lint.fixes.fix import shortened


@pytest.mark.parametrize(
    ("new", "old", "shown"),
    [
        ("one(var.ids)", "var.ids", "one(var.ids)"),
        ("one(var.private_subnet_ids)", "var.private_subnet_ids", "one(…)"),
        ("var.private_subnets[0].id", "var.private_subnets.id", "…ivate_subnets[0].id"),
        ("[for o in x : upper(o.name)]", "x", "[for o in x : upper…"),
    ],
)
def test_a_long_replacement_loses_what_stays_the_same(new, old, shown):
    assert shortened(new, old, width=20) == shown


@pytest.mark.parametrize(
    ("new", "shown"),
    [
        ("merge([for team in var.teams : { for user in team.users : user => team }]...)", "merge([f… team }]...)"),
        (
            '{ for user in var.users_of_all_the_teams : user.team => user... if user.is_active && user.team != "" }',
            '{ for us… => user... if user… != "" }',
        ),
    ],
)
def test_a_long_loop_shows_its_start_and_the_change(new, shown):
    assert shortened(new, new.replace("...", ""), width=50) == shown
