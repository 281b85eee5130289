"""Settings of editors and files, and what's said of mistakes in them."""

from __future__ import annotations

from pathlib import Path

import pytest

from splat_ls.lint.settings import Settings, Severity
from splat_ls.workspace.read_settings import read_settings, read_settings_file

CODES = ("legacy-splat", "map-splat")


@pytest.mark.parametrize(
    ("given", "expected"),
    [
        (None, Settings()),
        ([], Settings()),
        ({"rules": [], "exclude": None}, Settings()),
        ({"something": {}, "var-files": {}, "standalone": []}, Settings()),
        ({"rules": {}, "diagnostics": [], "inlayHints": {}, "hover": [], "exclude": [], "alongside": []}, Settings()),
        ({"rules": {"map-splat": "off"}, "exclude": ["a/**"]}, Settings({"map-splat": Severity.OFF}, ("a/**",))),
        ({"rules.map-splat": "hint", "diagnostics": {"delay": 5}}, Settings({"map-splat": Severity.HINT}, delay=5)),
    ],
)
def test_keys_are_nested_or_dotted(given: object, expected: Settings) -> None:
    assert read_settings(given, CODES) == (expected, {}, {})


@pytest.mark.parametrize(
    ("given", "message"),
    [
        ({"rules": {"legacy-splt": "off"}}, "Unknown setting `rules.legacy-splt`. Did you mean `rules.legacy-splat`?"),
        ({"exclud": ["a"]}, "Unknown setting `exclud`. Did you mean `exclude`?"),
        ({"var_files": ["a"]}, "Unknown setting `var_files`. Did you mean `var-files`?"),
        ({"something": {"else": 1}}, "Unknown setting `something.else`."),
        (
            {"rules": {"map-splat": "warn"}},
            "`rules.map-splat` must be error, warning, information, hint or off. Did you mean `warning`?",
        ),
        ({"rules": {"map-splat": [1]}}, "`rules.map-splat` must be error, warning, information, hint or off."),
        ({"exclude": "a"}, "`exclude` must be a list of globs."),
        ({"diagnostics.delay": True}, "`diagnostics.delay` must be a number of milliseconds."),
    ],
)
def test_mistakes_are_named_and_the_rest_counts(given: dict[str, object], message: str) -> None:
    settings, problems, _ = read_settings({**given, "rules.legacy-splat": "off"}, CODES)
    assert list(problems.values()) == [message]
    assert settings.rules == {"legacy-splat": Severity.OFF}


TOML = """\
# rules.map-splat
exclude = ["examples/**"]

[rules]
legacy-splat = "off"
map-splat = "none"
"""


def test_mistakes_in_a_file_have_a_line(tmp_path: Path) -> None:
    path = tmp_path / ".splat-ls.toml"
    path.write_text(TOML)
    settings, problems, _ = read_settings_file(str(path), CODES)
    assert settings == Settings({"legacy-splat": Severity.OFF}, ("examples/**",))
    assert problems == [f"{path}:6: `rules.map-splat` must be error, warning, information, hint or off."]


def test_broken_files_are_reported_and_ignored(tmp_path: Path) -> None:
    path = tmp_path / ".splat-ls.toml"
    path.write_text("exclude = [\n")
    settings, problems, _ = read_settings_file(str(path), CODES)
    assert settings == Settings()
    assert len(problems) == 1
    assert problems[0].startswith(f"{path}: Invalid TOML: ")
    path.write_bytes(b"\xff")
    assert read_settings_file(str(path), CODES)[1] == [f"{path}: Not UTF-8 outside of comments (line 1)"]
