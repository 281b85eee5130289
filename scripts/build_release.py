"""Builds the wheel, the sdist and the VS Code extension of a release: `python -m scripts.build_release URL TAG`.

URL is the repository's address on GitHub, and TAG is `v` followed by the version. The pages in the stores link to that
repository, as it is at that tag. The tag doesn't have to exist yet.

The build uses a copy of the files that Git tracks, including uncommitted changes. It then replaces the folder `dist`.
"""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

import click

from splat_ls import __version__

ROOT: Final = Path(__file__).resolve().parents[1]
EXTENSION: Final = Path("editors/vscode")

_INSTALLATION: Final = """## Installation

You need Python 3.10 or newer. This installs the command-line tool, which includes the language server:

```sh
uv tool install splat-ls    # `pipx install splat-ls` works too
```

For the VS Code extension and the Neovim plugin, see [the repository](README.md#installation).
"""
"""On PyPI, this text replaces the README's commands, which only work in a clone."""


@click.command(help=__doc__)
@click.argument("url")
@click.argument("tag")
def main(url: str, tag: str) -> None:
    repository = _repository(url)
    _check_tag(tag)
    with TemporaryDirectory() as temporary:
        copy = Path(temporary)
        _copy_tracked_files(copy)
        _build_package(copy, repository, tag)
        _build_extension(copy, repository, tag)
        dist = ROOT / "dist"
        if dist.exists():
            shutil.rmtree(dist)
        shutil.copytree(copy / "dist", dist)
    for path in sorted(dist.iterdir()):
        print(f"Built dist/{path.name}")


def _repository(url: str) -> str:
    """Returns the address of a repository without a trailing `.git` or slash."""
    match = re.fullmatch(r"(https://github\.com/[\w-]+/[\w.-]+?)(?:\.git)?/?", url)
    if match is None:
        raise click.UsageError(f"The URL must look like https://github.com/OWNER/REPOSITORY, but it's {url}.")
    return match[1]


def _check_tag(tag: str) -> None:
    manifest = EXTENSION / "package.json"
    versions = {
        "splat_ls/__init__.py": __version__,
        manifest.as_posix(): json.loads((ROOT / manifest).read_text("utf-8"))["version"],
    }
    for file, version in versions.items():
        if tag != f"v{version}":
            raise click.UsageError(f"The tag is {tag}, but the version in {file} needs the tag v{version}.")


def _copy_tracked_files(copy: Path) -> None:
    for name in _run(ROOT, "git", "ls-files", "-z").removesuffix("\0").split("\0"):
        if not (ROOT / name).exists():
            raise click.ClickException(f"{name} is missing. Restore it, or remove it with `git rm`.")
        (copy / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / name, copy / name)


def _build_package(copy: Path, repository: str, tag: str) -> None:
    """Builds the sdist, and then the wheel from the sdist."""
    readme = copy / "README.md"
    _replace(readme, r"(?s)## Installation\n.*?\n```\n", _INSTALLATION)
    _replace(readme, r"(!\[.*?\])\((?!https?:)(.+?)\)", rf"\1({repository}/raw/{tag}/\2)")
    _replace(readme, r"\]\((?!https?:|#)(.+?)\)", rf"]({repository}/blob/{tag}/\1)")
    urls = f"""[project.urls]
Repository = "{repository}"
Documentation = "{repository}/blob/{tag}/README.md#manual"
Issues = "{repository}/issues"
"""
    _replace(copy / "pyproject.toml", r"\[project\.scripts\]", rf"{urls}\n\g<0>")
    _run(copy, sys.executable, "-m", "build")


def _build_extension(copy: Path, repository: str, tag: str) -> None:
    folder = copy / EXTENSION
    links = f"[manual]({repository}/blob/{tag}/docs/editors.md) is in the [repository]({repository})"
    _replace(folder / "README.md", r"manual is `docs/editors\.md` in the repository", links)
    _run(folder, "npm", "pkg", "set", "repository.type=git", f"repository.url={repository}.git")
    _run(folder, "npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund")
    _run(folder, "npm", "run", "package")
    (folder / "splat-ls.vsix").rename(copy / "dist" / f"splat-ls-{__version__}.vsix")


def _replace(path: Path, pattern: str, replacement: str) -> None:
    """Replaces each match in a file. Fails if there's none, because the store's page would then be wrong."""
    text, count = re.subn(pattern, replacement, path.read_text("utf-8"))
    if count == 0:
        raise click.ClickException(
            f"{path.name} has no text that matches `{pattern}`. Update scripts/build_release.py."
        )
    path.write_text(text, "utf-8")


def _run(folder: Path, program: str, *arguments: str) -> str:
    """Runs a program in `folder`, and returns its standard output. That output is only shown if the program fails."""
    path = shutil.which(program)
    if path is None:
        raise click.ClickException(f"Can't find `{program}`. Install it, and add it to your PATH.")
    environment = {"PYTHON": sys.executable, **os.environ}  # The extension's build runs pip with `PYTHON`.
    command = [path, *arguments]
    ran = subprocess.run(command, cwd=folder, env=environment, stdout=subprocess.PIPE, encoding="utf-8", check=False)
    if ran.returncode != 0:
        print(ran.stdout, end="", flush=True)
        raise click.ClickException(f"`{' '.join([program, *arguments])}` failed. Fix the error above, and try again.")
    return ran.stdout


if __name__ == "__main__":
    main()
