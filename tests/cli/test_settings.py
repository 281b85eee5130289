"""Settings files, and the options that override them."""

import os

import pytest

OLD = 'locals {\n  ids = var.hosts.*.id\n}\nvariable "hosts" {}\n'
FILES = dict.fromkeys(("a.tf", "net/a.tf", "net/vendor/a.tf", "vendor/a.tf"), OLD)


def skipped(splat_ls):
    """Returns the files that `fix` hasn't changed."""
    return [name for name in FILES if splat_ls.read(name) == OLD]


@pytest.mark.parametrize(
    ("globs", "expected"),
    [
        (["vendor"], ["net/vendor/a.tf", "vendor/a.tf"]),
        (["./vendor"], ["vendor/a.tf"]),
        (["./vendor/**"], ["vendor/a.tf"]),
        (["vendor", "!./vendor"], ["net/vendor/a.tf"]),
    ],
)
def test_exclude(splat_ls, globs, expected):
    splat_ls.write({**FILES, ".splat-ls.toml": f"exclude = {globs}"})
    assert splat_ls("fix").status == 0
    assert skipped(splat_ls) == expected


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ("--exclude net", ["net/a.tf", "net/vendor/a.tf"]),
        ("--exclude ''", []),
        ("--exclude ./a.tf,net/*.tf --exclude '{folder}/vendor'", ["a.tf", "net/a.tf", "vendor/a.tf"]),
        ("--extend-exclude net", ["net/a.tf", "net/vendor/a.tf", "vendor/a.tf"]),
        ("--exclude net . net/a.tf", ["net/vendor/a.tf"]),
        ("--exclude net . net/a.tf --force-exclude", ["net/a.tf", "net/vendor/a.tf"]),
        ("--config ci/strict.toml", ["net/vendor/a.tf"]),
    ],
)
def test_options_that_exclude(splat_ls, options, expected):
    splat_ls.write({**FILES, ".splat-ls.toml": "exclude = ['/vendor']", "ci/strict.toml": "exclude = ['net/vendor']"})
    assert splat_ls(f"fix {options.format(folder=splat_ls.folder)}").status == 0
    assert skipped(splat_ls) == expected


def test_exclude_outside_the_current_folder(splat_ls):
    splat_ls.write(FILES)
    os.chdir("net")
    splat_ls("fix .. --exclude vendor,../a.tf")
    assert skipped(splat_ls) == ["a.tf", "net/vendor/a.tf", "vendor/a.tf"]
    assert splat_ls("check --exclude '*.tf'").err == "warning: No files to check: --exclude excludes a.tf\n"


def test_config_replaces_every_settings_file(splat_ls):
    splat_ls.write({**FILES, "net/.splat-ls.toml": "broken", "ci.toml": "rules.legacy-splat = 'off'"})
    ran = splat_ls("check --config ci.toml")
    assert (ran.status, ran.out, ran.err) == (0, "No findings in 4 files.\n", "")
    assert splat_ls("check --config missing.toml").status == 2


@pytest.mark.parametrize("settings", ["[rules]\nlegacy-index = off", "[rules]\nexclude = ['vendor']", "var-files = 1"])
@pytest.mark.parametrize(
    ("command", "out"),
    [
        ("fix", "Nothing was fixed.\n"),
        ("fix a.tf", "Nothing was fixed.\n"),
        ("fix --config .splat-ls.toml --exclude net", "Nothing was fixed.\n"),
        ("fix --diff", ""),
        ("fix -", OLD),
        ("check --baseline old.json --update-baseline", "old.json wasn't written, because the settings are invalid.\n"),
    ],
)
def test_nothing_is_written_with_invalid_settings(splat_ls, settings, command, out):
    splat_ls.write({**FILES, ".splat-ls.toml": settings})
    ran = splat_ls(command, stdin=OLD)
    assert (ran.status, ran.out) == (2, out)
    assert ran.err.startswith("error: .splat-ls.toml:")
    assert skipped(splat_ls) == list(FILES)
    assert not os.path.exists("old.json")


def test_invalid_settings_may_have_excluded_a_folder_with_valid_ones(splat_ls):
    splat_ls.write({".splat-ls.toml": "exclude = vendor", "vendor/.splat-ls.toml": "", "vendor/a.tf": OLD})
    assert splat_ls("fix").status == 2
    assert splat_ls.read("vendor/a.tf") == OLD


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ("ignore = []", "1: Unknown setting `ignore`."),
        ("var_files = []", "1: Unknown setting `var_files`. Did you mean `var-files`?"),
        ("[lint]\nignore = []", "2: Unknown setting `lint.ignore`."),
        ("rules.map-splat = []", "1: `rules.map-splat` must be error, warning, information, hint or off."),
    ],
)
@pytest.mark.parametrize(("name", "option"), [(".splat-ls.toml", ""), ("ci.toml", "--config ci.toml")])
def test_an_empty_list_only_gets_a_warning(splat_ls, settings, message, name, option):
    splat_ls.write({**FILES, name: settings})
    for command, status in [
        ("check", 1),
        ("check --baseline old.json --update-baseline", 0),
        ("fix", 0),
        ("check --strict", 0),
    ]:
        ran = splat_ls(f"{command} {option}")
        assert (ran.status, ran.err) == (status, f"warning: {name}:{message}\n")
    assert skipped(splat_ls) == []
    assert os.path.exists("old.json")


def test_an_empty_list_does_not_excuse_another_setting(splat_ls):
    splat_ls.write({**FILES, ".splat-ls.toml": "ignore = []\nskip = ['a.tf']"})
    ran = splat_ls("fix")
    assert (ran.status, ran.out) == (2, "Nothing was fixed.\n")
    assert ran.err == (
        "warning: .splat-ls.toml:1: Unknown setting `ignore`.\nerror: .splat-ls.toml:2: Unknown setting `skip`.\n"
    )
