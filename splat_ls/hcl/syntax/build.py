"""Builds nodes while Lark parses: one method for each rule and alias of grammar/hcl.lark."""

from __future__ import annotations

import re
from collections.abc import Callable
from decimal import Decimal
from typing import Any, Final, TypeAlias, cast

from splat_ls.hcl.syntax import nodes
from splat_ls.hcl.syntax.lexer import TOO_DEEP, Token
from splat_ls.hcl.syntax.nodes import Expression, Node, TemplatePart

Parts: TypeAlias = list[Any]
"""The children of a grammar rule: tokens, and the nodes built from its inner rules."""

_MAX_STEPS: Final = 1_000
"""How many steps a traversal can have. Longer ones don't parse.

`Builder.traversal` copies all earlier steps for each new one, so 50,000 steps would take many seconds.
"""

_PRECEDENCE: Final = {
    "||": 1, "&&": 2, "==": 3, "!=": 3, ">": 4, ">=": 4, "<": 4, "<=": 4, "+": 5, "-": 5, "*": 6, "/": 6, "%": 6,
}  # fmt: skip
_NUMBER: Final = re.compile(r"[0-9]+(\.[0-9]+)?([eE][+-]?[0-9]+)?|[0-9]+\.[eE][+-]?[0-9]+")
_LEGACY_INDEX: Final = re.compile(r"[0-9]{1,100}([eE]\+?[0-9]{1,2})?")
"""Matches the `0` of `list.0`: a whole number of a practical size.

HCL also parses `list.12e4567` and `list.1e-1`, but no list has such an index.
"""


class UnparsableError(Exception):
    """A token that the grammar allows, but that can't become a node."""

    def __init__(self, token: Token, reason: str, blamed: Token | None = None) -> None:
        self.token = token
        self.reason = reason
        self.blamed = blamed or token


def _expressions(parts: Parts) -> list[Expression]:
    return [part for part in parts if isinstance(part, Node)]  # type: ignore[misc]


def _names(parts: Parts) -> list[str]:
    return [part.text for part in parts if isinstance(part, Token) and part.type == "IDENT"]


def _has(parts: Parts, kind: str) -> bool:
    return any(isinstance(part, Token) and part.type == kind for part in parts)


class Builder:
    def value(self, parts: Parts) -> Expression:
        return _expressions(parts)[0]

    # ------------------------------------------------------------------------------------ terms

    def number(self, parts: Parts) -> nodes.Number:
        token: Token = parts[0]
        if not _NUMBER.fullmatch(token.text):
            raise UnparsableError(token, "Invalid number")
        return nodes.Number(token.start, token.end, token.text)

    def variable(self, parts: Parts) -> nodes.Keyword | nodes.Variable:
        token: Token = parts[0]
        kind = nodes.Keyword if token.text in ("true", "false", "null") else nodes.Variable
        return kind(token.start, token.end, token.text)

    def broken(self, parts: Parts) -> nodes.Broken:
        return nodes.Broken(parts[0].start, parts[-1].end)

    def unfinished(self, parts: Parts) -> nodes.Conditional:
        return nodes.before_hole(parts[0], self.broken(parts[1:]))

    def parentheses(self, parts: Parts) -> nodes.Parentheses:
        return nodes.Parentheses(parts[0].start, parts[2].end, parts[1])

    def function_name(self, parts: Parts) -> Token:
        text = "".join(part.text for part in parts)
        return Token("IDENT", parts[0].start, parts[-1].end, text)

    def call(self, parts: Parts) -> nodes.Call:
        name, _, (arguments, expand), closer = parts
        return nodes.Call(name.start, closer.end, name.text.removeprefix("core::"), arguments, expand)

    def arguments(self, parts: Parts) -> tuple[tuple[Expression, ...], bool]:
        return tuple(_expressions(parts)), _has(parts, "ELLIPSIS")

    def elements(self, parts: Parts) -> tuple[Expression, ...]:
        return tuple(_expressions(parts))

    def tuple_cons(self, parts: Parts) -> nodes.Tuple:
        return nodes.Tuple(parts[0].start, parts[2].end, parts[1])

    def object_cons(self, parts: Parts) -> nodes.Object:
        return nodes.Object(parts[0].start, parts[2].end, parts[1])

    def object_items(self, parts: Parts) -> tuple[nodes.ObjectItem, ...]:
        return cast("tuple[nodes.ObjectItem, ...]", tuple(_expressions(parts)))

    def object_item(self, parts: Parts) -> nodes.ObjectItem:
        return nodes.ObjectItem(parts[0].start, parts[-1].end, parts[0], parts[-1])

    def for_expression(self, parts: Parts) -> Callable[[Token, Token], nodes.For]:
        """Returns a function that builds the node. `for_brackets` calls it with the opening and closing bracket."""
        names = _names(parts)
        expressions = _expressions(parts)
        has_key = _has(parts, "ARROW")
        grouping = _has(parts, "ELLIPSIS")
        source, *bodies = expressions
        has_broken_condition = len(bodies) > 1 and isinstance(bodies[-1], nodes.Broken)
        condition = bodies.pop() if _has(parts, "IF") or has_broken_condition else None
        is_broken = isinstance(bodies[0], nodes.Broken)  # The hole stands for both the key and the value.

        def build(opener: Token, closer: Token) -> nodes.For:
            braces = opener.text == "{"
            if braces and not (has_key or is_broken):
                reason = "A `for` in braces needs `key => value`. For a list, use `[for … ]`"
                raise UnparsableError(opener, reason, blamed=closer)
            if not braces and (has_key or grouping):
                token = next(part for part in parts if isinstance(part, Token) and part.type in ("ARROW", "ELLIPSIS"))
                reason = f"`{token.text}` needs braces instead of brackets: `{{ for … }}`"
                raise UnparsableError(token, reason, blamed=opener)
            return nodes.For(
                start=opener.start,
                end=closer.end,
                braces=braces,
                key_name=names[0] if len(names) == 2 else None,
                value_name=names[-1],
                source=source,
                key=bodies[0] if braces else None,
                body=bodies[-1],
                grouping=grouping,
                condition=condition,
            )

        return build

    def for_brackets(self, parts: Parts) -> nodes.For:
        return cast("nodes.For", parts[1](parts[0], parts[2]))

    for_braces = for_brackets

    # ---------------------------------------------------------------------------------- traversals

    def traversal(self, parts: Parts) -> nodes.Traversal:
        source, step = parts
        if not isinstance(source, nodes.Traversal):
            return nodes.Traversal(source.start, step.end, source, (step,))
        if len(source.steps) >= _MAX_STEPS:
            reason = f"a reference has more than {_MAX_STEPS:,} steps"
            raise UnparsableError(Token(TOO_DEEP, step.start, step.start, ""), reason)
        return nodes.Traversal(source.start, step.end, source.source, (*source.steps, step))

    def attribute_step(self, parts: Parts) -> nodes.AttributeStep:
        return nodes.AttributeStep(parts[0].start, parts[1].end, parts[1].text)

    def legacy_index_step(self, parts: Parts) -> nodes.LegacyIndexStep:
        dot, number = parts
        if not _LEGACY_INDEX.fullmatch(number.text):
            raise UnparsableError(number, "Invalid index")
        return nodes.LegacyIndexStep(dot.start, number.end, int(Decimal(number.text)))

    def legacy_splat_step(self, parts: Parts) -> nodes.LegacySplatStep:
        return nodes.LegacySplatStep(parts[0].start, parts[0].end)

    def full_splat_step(self, parts: Parts) -> nodes.FullSplatStep:
        return nodes.FullSplatStep(parts[0].start, parts[0].end)

    def misspelt_splat_step(self, parts: Parts) -> nodes.FullSplatStep:
        return nodes.FullSplatStep(parts[0].start, parts[0].end, misspelt=True)

    def index_step(self, parts: Parts) -> nodes.IndexStep:
        return nodes.IndexStep(parts[0].start, parts[2].end, parts[1])

    def dotted_index_step(self, parts: Parts) -> nodes.IndexStep:
        return nodes.IndexStep(parts[0].start, parts[3].end, parts[2], dotted=True)

    # ---------------------------------------------------------------------------------- operations

    def unary(self, parts: Parts) -> nodes.Unary:
        return nodes.Unary(parts[0].start, parts[1].end, parts[0].text, parts[1])

    def operation(self, parts: Parts) -> Expression:
        """Groups `a + b * c` by precedence. All operators are left-associative."""
        operands: list[Expression] = [parts[0]]
        operators: list[str] = []

        def fold() -> None:
            right = operands.pop()
            left = operands.pop()
            operands.append(nodes.Binary(left.start, right.end, operators.pop(), left, right))

        for operator, operand in zip(parts[1::2], parts[2::2], strict=True):
            while operators and _PRECEDENCE[operators[-1]] >= _PRECEDENCE[operator.text]:
                fold()
            operators.append(operator.text)
            operands.append(operand)
        while operators:
            fold()
        return operands[0]

    def conditional(self, parts: Parts) -> nodes.Conditional:
        *condition, _, yes, _, no = parts
        return nodes.Conditional(condition[0].start, no.end, self.operation(condition), yes, no)

    # ---------------------------------------------------------------------------------- templates

    def no_parts(self, parts: Parts) -> list[TemplatePart]:
        return parts

    def more_parts(self, parts: Parts) -> list[TemplatePart]:
        texts: list[TemplatePart] = parts[0]
        texts.append(parts[1])
        return texts

    def literal(self, parts: Parts) -> nodes.Literal:
        return nodes.Literal(parts[0].start, parts[0].end, parts[0].text)

    def interpolation(self, parts: Parts) -> nodes.Interpolation:
        opener, expression, closer = parts
        return nodes.Interpolation(opener.start, closer.end, expression, *_strips(parts))

    def string(self, parts: Parts) -> nodes.Template:
        """Builds a string that has no `${…}` or `%{…}`. For speed, the lexer emits such a string as one token."""
        token: Token = parts[0]
        text = token.text[1:-1]
        literals = (nodes.Literal(token.start + 1, token.end - 1, text),) if text else ()
        return nodes.Template(token.start, token.end, literals, None)

    def quoted(self, parts: Parts) -> nodes.Template:
        return nodes.Template(parts[0].start, parts[2].end, tuple(parts[1]), None)

    def heredoc(self, parts: Parts) -> nodes.Template:
        return nodes.Template(parts[0].start, parts[2].end, tuple(parts[1]), parts[0].text.rstrip())

    def template(self, parts: Parts) -> nodes.Template:
        texts: list[TemplatePart] = parts[0]
        return nodes.Template(0, texts[-1].end if texts else 0, tuple(texts), None)

    def template_if(self, parts: Parts) -> nodes.TemplateIf:
        then, *otherwise = [tuple(part) for part in parts if isinstance(part, list)]
        condition = _expressions(parts)[0]
        last = otherwise[0] if otherwise else ()
        return nodes.TemplateIf(parts[0].start, parts[-1].end, condition, then, last, _strips(parts))

    def template_for(self, parts: Parts) -> nodes.TemplateFor:
        names = _names(parts)
        source = _expressions(parts)[0]
        body = next(tuple(part) for part in parts if isinstance(part, list))
        key = names[0] if len(names) == 2 else None
        return nodes.TemplateFor(parts[0].start, parts[-1].end, key, names[-1], source, body, _strips(parts))


def _strips(parts: Parts) -> tuple[bool, ...]:
    """Returns whether each `${`, `%{` and closing `}` in `parts` has the strip marker `~`."""
    ends = ("INTERPOLATION", "CONTROL", "CLOSE_SEQUENCE")
    return tuple("~" in part.text for part in parts if isinstance(part, Token) and part.type in ends)
