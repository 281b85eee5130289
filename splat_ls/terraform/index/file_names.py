"""Which files make up a module, by their names.

Source: Terraform's manual, "Files and Configuration Structure", "Override Files" and "Variable Definitions Files";
OpenTofu's for `.tofu` files.
"""

from __future__ import annotations

import os
import re
from collections.abc import Collection, Iterable
from enum import Enum
from typing import Final

LOCK_FILE: Final = ".terraform.lock.hcl"
TEST_FOLDER: Final = "tests"

_TF: Final = (".tf", ".tf.json")
_TOFU: Final = (".tofu", ".tofu.json")
_TESTS: Final = (".tftest.hcl", ".tofutest.hcl")
_OVERRIDE: Final = re.compile(r"(?:^|_)override\.(?:tf|tofu)(?:\.json)?$")
_VALUES: Final = re.compile(r"^(?:terraform|.*\.auto)\.tfvars(?:\.json)?$")


class Tool(Enum):
    """Which engine reads a file. Terraform ignores `.tofu` files, and OpenTofu ignores `x.tf` if `x.tofu` exists."""

    TERRAFORM = "terraform"
    OPENTOFU = "opentofu"
    EITHER = "either"


def is_module_file(path: str) -> bool:
    """Returns whether a file is a configuration file, which makes its folder a module."""
    return path.endswith((*_TF, *_TOFU)) and not _is_hidden(path)


def is_tfvars(path: str) -> bool:
    """Returns whether a file has the extension of tfvars, whether or not a plan loads it automatically."""
    return path.endswith((".tfvars", ".tfvars.json"))


def sets_variables(path: str) -> bool:
    """Returns whether a file is a tfvars file that a plan loads automatically."""
    return bool(_VALUES.search(os.path.basename(path)))


def is_unnamed_pipe(path: str) -> bool:
    """Returns whether a path is standard input, or what a shell passes for `<(…)`, such as `/dev/fd/63`."""
    return path.startswith(("/dev/stdin", "/dev/fd/", "/proc/self/fd/"))


def short_name(path: str) -> str:
    """Returns the name to show for a file in messages, without its folder."""
    return "the piped file" if is_unnamed_pipe(path) else os.path.basename(path)


def is_lock_file(path: str) -> bool:
    return os.path.basename(path) == LOCK_FILE


def is_declaring(path: str) -> bool:
    """Returns whether a module reads a file: configuration, automatically loaded tfvars, or the lock file."""
    return is_module_file(path) or sets_variables(path) or is_lock_file(path)


def is_test(path: str) -> bool:
    return path.endswith(_TESTS) and not _is_hidden(path)


def is_modern_file(path: str) -> bool:
    """Returns whether a kind of file is newer than Terraform 0.11: a `.tofu` file or a test."""
    return path.endswith(_TOFU) or is_test(path)


def _is_hidden(path: str) -> bool:
    return os.path.basename(path).startswith(".")


def is_linted(path: str) -> bool:
    """Returns whether a file has code to check: a `.tf`, `.tofu` or test file that isn't hidden.

    It's false for tfvars files. Their values are checked separately, by `runner/tfvars_checker.py`.
    """
    return is_test(path) or (is_module_file(path) and not path.endswith(".json"))


def module_folder(path: str) -> str:
    """Returns the folder of the module that a file belongs to. Tests can be in a folder below it."""
    folder = os.path.dirname(path)
    if is_test(path) and os.path.basename(folder) == TEST_FOLDER:
        return os.path.dirname(folder)
    return folder


def is_override(path: str) -> bool:
    """Returns whether a file overrides other declarations: `override.tf` or `dev_override.tf`."""
    return bool(_OVERRIDE.search(os.path.basename(path)))


def tool_of(path: str, paths: Collection[str]) -> Tool:
    """Returns which engine reads the file at `path`. `paths` lists the files in the same folder."""
    if path.endswith((*_TOFU, ".tofutest.hcl")):
        return Tool.OPENTOFU
    stem, _, rest = path.rpartition(".tf")
    if f"{stem}.tofu{rest}" in paths and not is_test(path):
        return Tool.TERRAFORM
    return Tool.EITHER


def declaring_files(paths: Iterable[str], tool: Tool = Tool.EITHER) -> tuple[str, ...]:
    """Returns the files that an engine reads, in reading order. Later files override earlier ones."""
    found = set(filter(is_declaring, paths))
    tofu = {path for path in found if path.endswith(_TOFU)}
    if tool is Tool.TERRAFORM:
        found -= tofu
    elif tool is Tool.OPENTOFU:
        found -= {".tf".join(path.rsplit(".tofu", 1)) for path in tofu}
    return tuple(sorted(found, key=_reading_order))


def _reading_order(path: str) -> tuple[bool, str]:
    """Sorts by name, but override files follow the configuration, and `a.auto.tfvars` follows `terraform.tfvars`."""
    is_late = is_override(path) or path.endswith((".auto.tfvars", ".auto.tfvars.json"))
    return is_late, path


def local_path(source: str) -> str | None:
    """Returns the relative folder that a module's `source` names, or None if the module is remote."""
    path = source.replace("\\", "/")  # The engines accept backslashes on any system.
    return path if path.startswith(("./", "../")) else None
