"""The layout of tables: they fit, different values look different, and users' text stays text."""

import re

from hypothesis import given
from hypothesis import strategies as st

from splat_ls.ide.hover.at_cursor import hover
from splat_ls.ide.hover.hover_text import hover_text
from tests.support.modules import module_with_environments

LONG = "x" * 70
TEXTS = st.lists(st.sampled_from(["a", "b", LONG]), max_size=3).map(lambda parts: f'"{"".join(parts)}"')
VALUES = st.recursive(
    TEXTS,
    lambda inner: (
        st.lists(inner, max_size=3).map(lambda items: f"[{', '.join(items)}]")
        | st.lists(inner, max_size=3).map(lambda items: f"{{ {', '.join(map('k{} = {}'.format, range(3), items))} }}")
    ),
    max_leaves=6,
)


def markdown(tfvars, repetition=""):
    value = "each.value" if repetition else "var.v"
    text = f'variable "v" {{}}\nresource "a" "b" {{\n  {repetition}\n  x = {value}\n}}\n'
    module = module_with_environments({"main.tf": text, **tfvars})
    found = hover(module.files["main.tf"], module, text.index("x ="))
    return hover_text(found.explanation, is_markdown=True)


def table(tfvars, repetition=""):
    return markdown(tfvars, repetition).split("\n")[2:-1]


def rows(values):
    """Returns what a table shows of each environment's value, with wrapped lines joined."""
    lines = table({f"envs/e{number}.tfvars": f"v = {value}" for number, value in enumerate(values)})
    assert len(lines) <= 10
    return [row.partition(" = ")[2] for row in re.sub(r"\n +", " ", "\n".join(lines)).split("\n")]


@given(st.lists(VALUES, min_size=2, max_size=10, unique=True))
def test_different_values_never_look_the_same(values):
    assert len(set(rows(values))) == len(values)


@given(st.lists(VALUES, min_size=2, max_size=2, unique=True))
def test_two_values_fit_and_keep_their_quotes(values):
    for line in table({f"envs/e{number}.tfvars": f"v = {value}" for number, value in enumerate(values)}):
        assert len(line) <= 76
        assert re.fullmatch(r'(k\d|e\d|"[abx…]*"|[][{}…,= ])*', line)


def test_a_table_counts_the_environments_that_have_no_room():
    lines = table({f"envs/e{number:02}.tfvars": f"v = {number}" for number in range(13)})
    assert lines[8:] == ["e08 = 8", "# and 4 more"]


def test_a_line_counts_the_names_that_have_no_room():
    lines = table({f"envs/region-{number}.tfvars": f"v = {number // 6}" for number in range(7)})
    assert lines[0] == "region-0, region-1, region-2 and 3 more = 0"


def test_a_cut_keeps_the_instances_that_differ_between_environments():
    tfvars = {f"envs/e{number}.tfvars": f"v = {{ a = 7, b = 8, c = 9, d = 6, e = {number} }}" for number in range(3)}
    lines = table(tfvars, "for_each = var.v")
    assert [line.split()[2] for line in lines if '["e"]' in line] == ["0", "1", "2"]


def test_environments_are_not_joined_if_some_instances_were_not_evaluated():
    tfvars = {f"envs/e{number}.tfvars": f"v = {number}" for number in range(2)}
    lines = table(tfvars, 'for_each = { for i in range(150) : format("%03d", i) => i < 149 ? i : var.v }')
    assert [line[:2] for line in lines if line[0] != " "] == ["e0", "e1"]


def test_environments_share_the_lines():
    tfvars = {f"envs/e{number}.tfvars": f"v = {{ a = {number}, b = 8, c = 9 }}" for number in range(6)}
    lines = table(tfvars, "for_each = var.v")
    assert lines[6:] == [
        'e3 ["a"] = 3',
        '   ["b"] = 8 # and 1 more',
        'e4 ["a"] = 4 # and 2 more',
        'e5 ["a"] = 5 # and 2 more',
    ]


def test_values_keys_and_file_names_stay_text():
    markup = "```\\n[x](y)<b>\\u202e"
    value = f'v = {{ "{markup}" = "{markup}", b = "c" }}'
    shown = markdown({"envs/\n````\n\x1b.tfvars": value, "envs/b.tfvars": "v = {}"}, "for_each = var.v")
    label, opener, *lines, closer = shown.split("\n")
    assert (label, opener, len(lines), closer) == ("Value:", "`````terraform", 3, "`````")
    assert not re.search("[\x1b\u202e]", shown)
    assert markdown({"envs/`[x](y).tfvars": "v = 1"}) == "With ``envs/`[x](y).tfvars``: `1`"


def test_a_row_only_gets_wider_if_it_would_look_like_another():
    protection = "advanced_threat_protection_enabled"
    days = "number_of_days_to_keep_the_backups"
    values = [f"{{ {protection} = {on}, {days} = {number} }}" for on in ("false", "true") for number in range(5)]
    assert rows(values) == values


def test_a_full_table_shows_the_way_to_what_differs():
    values = [f'{{ system = "{LONG}", workers = {{ image = "{LONG}", size = {size} }} }}' for size in range(10)]
    assert rows(values) == [f"{{ workers = {{ size = {size}, … }}, … }}" for size in range(10)]


def test_cut_rows_compare_the_same_entries():
    webs = [f'web = {{ image = "{LONG}", replicas = {number} }}' for number in range(10)]
    values = [f"{{ {web} }}" for web in webs[:9]] + [f'{{ {webs[9]}, db = {{ image = "{"y" * 40}" }} }}']
    assert rows(values)[8:] == ["{ web = { replicas = 8, … } }", "{ web = { replicas = 9, … }, … }"]


def test_values_that_are_too_long_for_the_table_still_use_its_lines():
    lines = table({f"envs/e{start}.tfvars": f"v = {list(range(start, 200))}" for start in range(2)})
    assert len(lines) == 10
    assert [number for number, line in enumerate(lines) if line.endswith(", …]")] == [4, 9]


def test_a_row_shows_the_shared_entries_if_another_row_only_adds_to_them():
    shorter, longer = rows([list(range(200)), list(range(201))])
    assert shorter.startswith("[0, 1, 2, ")
    assert longer == shorter.replace("…]", "…, 200]")
