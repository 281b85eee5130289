"""Asks Terraform or OpenTofu whether modules plan, many of them at once."""

from __future__ import annotations

import json
import os
import re
import subprocess
from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass
from graphlib import TopologicalSorter
from pathlib import Path

from tests.support.engine import binary


@dataclass(frozen=True, slots=True)
class Problem:
    """`line` is counted from 1, `code` is the code that's to blame."""

    path: str
    line: int
    code: str
    message: str


def write(folder: Path, texts: Mapping[str, str]) -> None:
    for path, text in texts.items():
        file = folder / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text, "utf-8", newline="")


def failing_plans(root: Path, names: list[str]) -> dict[str, list[Problem]]:
    """Plans the modules in folders of `root` and returns the problems of those that fail, by name.

    They are planned as children of one module. Some mistakes hide those of other modules, so modules that fail
    are taken out until the rest succeeds. A module that has to be a root module is planned by itself.
    """
    found: dict[str, list[Problem]] = {}
    alone = [name for name in names if _is_root_only(root / name)]
    for name in alone:
        found |= _problems(plan_errors(root / name), f"{name}/")
    while left := [name for name in names if name not in found and name not in alone]:
        calls = [f'module "m{i}" {{\n  source = "./{name}"\n}}\n' for i, name in enumerate(left)]
        (root / "main.tf").write_text("".join(calls), "utf-8")
        new = _problems(plan_errors(root))
        if not new:
            break
        assert new.keys() & set(left), new  # Otherwise no module is taken out, and this never ends.
        found |= new
    return found


def plan_errors(folder: Path) -> list[dict]:
    """Plans the module in a folder and returns the engine's errors."""
    errors = _errors(_run(folder, "init", "-input=false", "-backend=false", "-json"))
    return errors or _errors(_run(folder, "plan", "-input=false", "-lock=false", "-json"))


def plan_changes(folder: Path, *options: str) -> dict[str, tuple]:
    """Plans an initialized module, and returns what would change, by address or output name. It must plan.

    Each change is `(actions, known parts of the new value, unknown parts of the new value)`.
    """
    done = _run(folder, "plan", "-input=false", "-lock=false", "-out=plan", "-no-color", *options)
    assert not done.returncode, done.stderr[:3000]
    plan = json.loads(_run(folder, "show", "-json", "plan").stdout)
    changes = {change["address"]: change["change"] for change in plan.get("resource_changes", [])}
    return {
        name: (change["actions"], change.get("after"), change.get("after_unknown"))
        for name, change in (changes | plan.get("output_changes", {})).items()
        if change["actions"] != ["no-op"]
    }


def version_of(engine: str) -> str:
    """Returns the version of an engine's command, such as `0.13.7`."""
    done = _run(Path.cwd(), "version", "-json", engine=engine)
    assert not done.returncode, done.stderr[:3000]
    return json.loads(done.stdout)["terraform_version"]


def is_valid(folder: Path, *, engine: str) -> bool:
    """Returns whether an engine's `validate` accepts the module in a folder, which must need no `init`."""
    return _run(folder, "validate", engine=engine).returncode == 0


def outputs(folder: Path, *, engine: str | None = None) -> dict:
    """Applies the module in a folder and returns the values of its outputs. `engine` overrides `binary()`."""
    for command in (["init"], ["apply", "-auto-approve", "-input=false"], ["output", "-json"]):
        done = _run(folder, *command, "-no-color", engine=engine)
        assert not done.returncode, done.stderr[:3000]
    return {name: output["value"] for name, output in json.loads(done.stdout).items()}


def json_values(
    folder: Path, expressions: list[str], files: dict[str, str], *, engine: str | None = None
) -> dict[str, str | None]:
    """Returns the JSON of each expression's value in the module `files`, None if it fails."""
    items = "".join(f"try(jsonencode({each}), null),\n" for each in expressions)
    output = f'output "all" {{\n  sensitive = true\n  value = [\n{items}]\n}}\n'  # Sensitive: no diff is printed.
    write(folder, {**files, "outputs.tf": output})
    return dict(zip(expressions, outputs(folder, engine=engine)["all"], strict=True))


def planned_inputs(folder: Path, var_file: str) -> dict:
    """Plans a module of `terraform_data`, and returns each `input` by its resource's name and a key like `[0]`."""
    plan = ["plan", "-input=false", f"-var-file={var_file}", "-out=plan"]
    for command in (["init"], plan, ["show", "-json", "plan"]):
        done = _run(folder, command[0], "-no-color", *command[1:])
        assert not done.returncode, done.stderr[:3000]
    inputs = {}
    for resource in json.loads(done.stdout)["resource_changes"]:
        _, _, key = resource["address"].partition(resource["name"])
        inputs[resource["name"], key] = resource["change"]["after"]["input"]
    return inputs


def plan_without_failing(folder: Path, texts: Mapping[str, str]) -> list[dict]:
    """Writes `texts` beside the module in a folder, plans it, and returns the changes of its resources.

    Some mistakes hide others, so files with errors are deleted until the rest plans. The plan is saved as `plan`.
    """
    write(folder, texts)
    assert not _errors(_run(folder, "init", "-input=false", "-json"))
    while errors := _errors(_run(folder, "plan", "-input=false", "-lock=false", "-out=plan", "-json")):
        failing = {error["range"]["filename"] for error in errors}
        assert failing <= texts.keys(), errors
        for path in failing:
            (folder / path).unlink()
    return json.loads(_run(folder, "show", "-json", "plan").stdout)["resource_changes"]


def predecessors(folder: Path) -> dict[str, set[str]]:
    """Returns the resource instances that each instance waits for, by address, when the saved plan is applied.

    The state can't tell, because its `dependencies` only name whole blocks.
    """
    done = _run(folder, "graph", "-plan=plan")
    assert not done.returncode, done.stderr[:3000]
    edges = defaultdict(set)
    for later, earlier in re.findall(r'"\[root\] (.*)" -> "\[root\] (.*)"', done.stdout):
        edges[later].add(earlier)
    reachable = {}
    for node in TopologicalSorter(edges).static_order():
        reachable[node] = edges[node].union(*(reachable[earlier] for earlier in edges[node]))
    # A node such as `terraform_data.a (expand)` stands for a block, and creates nothing.
    instances = {node for node in reachable if "terraform_data." in node and not node.endswith(")")}
    return {node: reachable[node] & instances for node in instances}


def applied_resources(folder: Path) -> list[dict]:
    """Applies the saved plan in a folder, and returns the resources in the state."""
    assert not _errors(_run(folder, "apply", "-lock=false", "-json", "plan"))
    return json.loads((folder / "terraform.tfstate").read_text("utf-8"))["resources"]


def failing_tests(folder: Path) -> str:
    """Runs the tests of the module in a folder and returns what's printed if one fails."""
    _run(folder, "init", "-input=false", "-backend=false")
    done = _run(folder, "test", "-no-color")
    return done.stdout + done.stderr if done.returncode else ""


def _is_root_only(folder: Path) -> bool:
    texts = (path.read_text("utf-8") for path in folder.glob("*.tf"))
    return any(folder.glob("*.tfvars")) or any(re.search(r"^(import|provider) ", text, re.MULTILINE) for text in texts)


def _run(folder: Path, *arguments: str, engine: str | None = None) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [engine or binary() or "terraform", *arguments],
        cwd=folder,
        capture_output=True,
        encoding="utf-8",
        check=False,
        timeout=300,
        env={**os.environ, "CHECKPOINT_DISABLE": "1", "TF_IN_AUTOMATION": "1"},
    )


def _errors(done: subprocess.CompletedProcess[str]) -> list[dict]:
    rows = [json.loads(line).get("diagnostic", {}) for line in done.stdout.splitlines() if line.startswith("{")]
    errors = [row for row in rows if row.get("severity") == "error"]
    assert errors or not done.returncode, (done.stdout + done.stderr)[-3000:]
    return errors


def _problems(errors: list[dict], prefix: str = "") -> dict[str, list[Problem]]:
    """Groups errors by the first folder of their paths, after putting `prefix` before each."""
    found: dict[str, list[Problem]] = defaultdict(list)
    for error in errors:
        name, _, path = (prefix + error["range"]["filename"]).partition("/")
        line, code = error["range"]["start"]["line"], error["snippet"]["code"].strip()
        found[name].append(Problem(path, line, code, f"{error['summary']}: {error['detail']}"))
    return found
