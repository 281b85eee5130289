"""The manual has a row for each warning that the title of a fix or conversion can have."""

import ast
import re
from importlib import import_module
from pathlib import Path
from typing import get_args, get_type_hints

from splat_ls.lint.fixes.fix import Effect, FixWarning, WhileOff
from splat_ls.splat.convert.conversion import Assumption, Conversion

ROOT = Path(__file__).parents[1]
DESCRIPTIONS = {
    "a list of one",
    "all elements",
    "all instances",
    "as JSON",
    "both as lists",
    "for each element",
    "from the inner loop",
    "keeps the order",
    "moves a later index",
    "moves the first index",
    "moves the index",
    "one string for all",
    "one string for each",
    "searches the values",
    "stays a tuple",
    "the matching instance",
    "the whole element",
}
"""The remarks that only say what a fix writes. Any other remark is a warning, and needs a row."""


def first_cells():
    _, table = (ROOT / "docs" / "warnings.md").read_text("utf-8").split("| Warning | What to check |\n|---|---|\n")
    return re.findall(r"(?m)^\| (.+?) \|", table)


def documented():
    return {warning for cell in first_cells() for warning in cell.split(", ")}


def texts_in(node, constants):
    """Yields each string that an expression can evaluate to. `constants` has the global names of its file."""
    match node:
        case ast.Constant(value=str(text)) if text:
            yield text
        case ast.Name(id=name) if isinstance(constants.get(name), str):
            yield constants[name]
        case ast.JoinedStr():
            yield ast.unparse(node)
        case ast.IfExp(body=first, orelse=second) | ast.BoolOp(values=[first, second]):
            yield from texts_in(first, constants)
            yield from texts_in(second, constants)


def remarks():
    """Yields the remarks in the source code, and the conditions of conversions."""
    for path in (ROOT / "splat_ls").glob("*/**/*.py"):
        source = path.read_text("utf-8")
        if not re.search(r"\b(remark|guess|Assumption|Limit)\b", source):
            continue
        constants = vars(import_module(".".join(path.relative_to(ROOT).with_suffix("").parts)))
        for node in ast.walk(ast.parse(source)):
            match node:
                case (
                    ast.Call(func=ast.Name(id="guess"), args=[_, remark])
                    | ast.Call(func=ast.Name(id="Limit"), keywords=[ast.keyword(value=remark)])
                ):
                    yield from texts_in(remark, constants)
                case (
                    ast.keyword(arg="remark", value=remark) | ast.Assign(targets=[ast.Name(id="remark")], value=remark)
                ):
                    yield from texts_in(remark, constants)
                case ast.FunctionDef(returns=ast.Name(id="Remark"), body=[*_, ast.Return(value=remark)]):
                    yield from texts_in(remark, constants)
                case ast.Call(func=ast.Name(id="Assumption"), args=[ast.Constant(value=subject), state, *_]):
                    yield from (f"if {subject} is {text}" for text in texts_in(state, constants))
                case (
                    ast.Call(func=ast.Name(id="Assumption"), args=[_, state, *_])
                    | ast.Assign(targets=[ast.Name(id="state")], value=state)
                ):
                    yield from (Conversion("", (Assumption("x", text),)).label for text in texts_in(state, constants))


def effects_of_conversions():
    effects = [
        {"observer": "`concat`"},
        {"output_kind": "a list"},
        {"output_kind": "a tuple"},
        {"adds_sensitivity": True},
        {"may_add_sensitivity": True},
    ]
    # A new field of `Conversion` may add a warning, so it has to be listed here.
    other_fields = {"code", "assumptions", "doubt", "remark", "needs_warning"}
    assert other_fields.union(*effects) == set(get_type_hints(Conversion))
    return {Conversion("", **effect).title_remark for effect in effects}


def test_the_table_has_each_warning_and_no_other():
    warnings = {warning.value for kind in (*get_args(FixWarning), WhileOff) for warning in kind}
    labels = {*warnings, Effect.ADDS_TRY.value, *remarks(), *effects_of_conversions()}
    assert documented() == labels - DESCRIPTIONS
    assert labels >= DESCRIPTIONS


def test_the_rows_are_sorted():
    assert first_cells() == sorted(first_cells(), key=lambda cell: cell.replace("`", ""))
