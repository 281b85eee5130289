"""How the action splits `path` and `args`. `tests/packaging/test_action.py` runs the whole action."""

import re
from pathlib import Path

import pytest

from scripts.run_action import split_words


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("", []),
        (" app\tdb\nnet\n", ["app", "db", "net"]),
        ('--exclude "vendor/**"', ["--exclude", "vendor/**"]),
        ("--exclude='my app/*' .", ["--exclude=my app/*", "."]),
        ('envs/"my app"/prod', ["envs/my app/prod"]),
        ('"bob\'s app" \'a "b"\'', ["bob's app", 'a "b"']),
        ('--config ""', ["--config", ""]),
        ("bob's app", ["bob's", "app"]),
        ("ann's bob's", ["ann's", "bob's"]),
        ("bob's 'my app' \"your app\"", ["bob's", "my app", "your app"]),
        ('"my app" 19" rack', ["my app", '19"', "rack"]),
        (r'infra\app "C:\my app\" db', ["infra\\app", "C:\\my app\\", "db"]),
        ("c# #1 $HOME ~ *.tf $(id) `id`;", ["c#", "#1", "$HOME", "~", "*.tf", "$(id)", "`id`;"]),
        ("no\N{NO-BREAK SPACE}break", ["no\N{NO-BREAK SPACE}break"]),
    ],
)
def test_words(text, words):
    assert split_words(text) == words


def test_the_steps_of_the_action_are_pinned_to_commits():
    action = (Path(__file__).parents[2] / "action.yml").read_text("utf-8")
    revisions = re.findall(r"uses: \S+@(\S+)", action)
    assert revisions
    assert [revision for revision in revisions if not re.fullmatch("[0-9a-f]{40}", revision)] == []
