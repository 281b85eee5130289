"""Templates: quoted strings and heredocs."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import partial
from typing import Final

from splat_ls.base.record import replace
from splat_ls.hcl.evaluate.conditional import Arm, choose, condition_value
from splat_ls.hcl.evaluate.literal_text import literal_texts
from splat_ls.hcl.evaluate.loops import iterate
from splat_ls.hcl.evaluate.narrowing import branch
from splat_ls.hcl.evaluate.operators import operand_value
from splat_ls.hcl.syntax.nodes import (
    Interpolation,
    Literal,
    Template,
    TemplateFor,
    TemplateIf,
    TemplatePart,
    literal_text,
)
from splat_ls.hcl.value.scope import Scope
from splat_ls.hcl.value.state import EvalState
from splat_ls.hcl.value.type import STRING
from splat_ls.hcl.value.value import Nullness, Tristate, Value, any_of, join_values, string_value, unknown_value

_INVALID: Final = "Invalid template interpolation value"


def template(node: Template, scope: Scope, state: EvalState) -> Value:
    """Evaluates a template to a string. A lone interpolation, `"${x}"`, gives the value of `x` unconverted."""
    state.spend((node.end - node.start) // 100)
    if (text := literal_text(node)) is not None:
        return string_value(text)
    match node.parts:
        case (Interpolation(expression=inner),):
            return state.value(inner, scope)
        case (Literal(start=start),):
            return string_value(literal_texts(node)[start])
        case parts:
            return _joined(parts, literal_texts(node), scope, state)


def _joined(parts: Iterable[TemplatePart], texts: Mapping[int, str], scope: Scope, state: EvalState) -> Value:
    return _concatenated([_text(part, texts, scope, state) for part in parts])


def _concatenated(strings: list[Value]) -> Value:
    known = [string.data for string in strings if isinstance(string.data, str)]
    result = string_value("".join(known)) if len(known) == len(strings) else unknown_value(STRING, Nullness.NEVER)
    sensitive = any_of([string.sensitive for string in strings])
    computed = any_of([string.computed for string in strings])
    return replace(
        result, sensitive=sensitive, computed=computed, is_refined=bool(strings and strings[0].computed is Tristate.NO)
    )


def _text(part: TemplatePart, texts: Mapping[int, str], scope: Scope, state: EvalState) -> Value:
    """Evaluates one part of a template to a string."""
    match part:
        case Literal(start=start):
            return string_value(texts[start])
        case Interpolation(expression=expression):
            text = operand_value(expression, STRING, (_INVALID, _INVALID), scope, state)
            state.spend_on(text)
            return text
        case TemplateIf(condition=condition):
            value = condition_value(condition, scope, state)
            arms = []
            for truth, parts in ((True, part.then), (False, part.otherwise)):
                inner, guard = branch(condition, value, truth, scope, state.guard)
                arms.append(Arm(state.attempt(partial(_joined, parts, texts, inner, state), guard), STRING))
            return choose(value, arms[0], arms[1], state)
        case _:
            return _loop(part, texts, scope, state)


def _loop(loop: TemplateFor, texts: Mapping[int, str], scope: Scope, state: EvalState) -> Value:
    source = state.value(loop.source, scope)
    found = iterate(loop, source, lambda inner: _joined(loop.body, texts, inner, state), scope, state)
    result = _concatenated(found.results)
    if not found.is_exact:
        result = join_values([result, string_value(""), unknown_value(STRING, Nullness.NEVER, Tristate.NO)])
    return replace(result, sensitive=any_of([result.sensitive, found.sensitive]))
