"""Words the error of a value that doesn't parse. `parse_errors.py` collects these errors for a file."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Final

from splat_ls.base.span import RelOffset
from splat_ls.hcl.syntax.characters import why_invalid
from splat_ls.hcl.syntax.lexer import CLOSING, INVALID, JOINING, OPENING, SPLATS, TOO_DEEP, Token, lex
from splat_ls.hcl.syntax.parser import ARGUMENT, Refused, fitting_types, parse_value
from splat_ls.hcl.syntax.unfinished import finished

_MAX_QUOTED: Final = 30
_CLOSERS: Final = {"[": ("]", "RBRACK"), "(": (")", "RPAR"), "{": ("}", "RBRACE")}

_EXPECTED: Final = {
    "COMMA": "`,`", "EQUAL": "`=`", "COLON": "`:`", "IN": "`in`", "ARROW": "`=>`", "RPAR": "`)`", "RBRACK": "`]`",
    "RBRACE": "`}`", "CLOSE_SEQUENCE": "`}`", "CLOSE_QUOTE": '`"`', "IDENT": "a name",
}  # fmt: skip
"""Maps a token type to its wording in the "expected …" part of a syntax error.

Operators, `.` and `[` are left out, because they're valid after any value, so suggesting them wouldn't help.
"""


def why_unparsable(text: str, start: RelOffset = 0, unexpected: Token | None = None) -> tuple[Token, str]:
    """Returns the token to underline in an expression that doesn't parse, and a message, which may quote the token.

    `unexpected` is the result of `parse_value`, which saves a parse.
    """
    token = unexpected or parse_value(text, start)
    assert isinstance(token, Token)
    if token.type == TOO_DEEP:
        detail = f": {token.reason}" if isinstance(token, Refused) else ""
        return Token(TOO_DEEP, start, start, ""), f"This value is too deeply nested{detail}"
    if isinstance(token, Refused):
        return token, token.reason
    before = [earlier for earlier in lex(text, start) if earlier.start < token.start]
    if before and before[-1].type == "OPERATOR" and text.startswith("/*", before[-1].start):
        token = before.pop()  # After a value, the `/` of an unclosed comment passes for a division.
    line_start = text.rfind("\n", 0, token.start) + 1
    argument = ARGUMENT.match(text, line_start)
    if argument and start < line_start and token.start < argument.end() and _open_bracket(before) not in ("", "{"):
        # Outside of an object, `name =` can't continue the value. So the mistake is above, as in `upper("a"`.
        before = [earlier for earlier in before if earlier.start < line_start]
        token = Token(INVALID, line_start, line_start, "")

    # To list the tokens that would have been valid, parse again and stop before the bad token. A parser that has
    # already failed may list only some of them.
    fitting = fitting_types(before)

    # Narrow an INVALID token to its first character, because the token covers all of the remaining text.
    if token.type == INVALID:
        rest = token.text.lstrip(" \t")
        at = token.end - len(rest)
        token = Token(INVALID, at, at + len(rest[:1]), rest[:1])
    if "TEXT" in fitting and token.text == "\\":
        return token, r"Invalid escape sequence. For a backslash, write `\\`"
    if "CLOSE_HEREDOC" in fitting:
        openers = [earlier for earlier in before if earlier.type == "OPEN_HEREDOC"]
        return openers[-1], why_invalid(openers[-1].text) or "This heredoc isn't closed"
    is_visible = bool(token.text.strip("\r\n"))
    return token if is_visible or not before else before[-1], _reason(text, token, before, fitting)


def why_misplaced(code: str, *, below_value: bool) -> str | None:
    """Returns the message for code that starts with an unclosed comment, or with an operator. Otherwise, None.

    `below_value` says whether `code` starts the line after a complete value.
    """
    if code.startswith("/*"):
        return "This `/*` comment isn't closed"
    first = next(lex(code), None)
    if below_value and first and first.type in (*JOINING, "MINUS"):
        return f"A line can't start with `{first.text}` here. Put parentheses around the whole value"
    return None


def _open_bracket(tokens: Sequence[Token]) -> str:
    """Returns the innermost bracket that's still open after `tokens`, or an empty string."""
    brackets = [""]
    for token in tokens:
        if token.type in OPENING:
            brackets.append(token.text)
        elif token.type in CLOSING:
            brackets.pop()
    return brackets[-1]


def _reason(text: str, token: Token, before: Sequence[Token], fitting: Collection[str]) -> str:
    """Returns why `token` can't follow the tokens `before` it. `fitting` has the types of the tokens that could."""
    if "TEXT" in fitting and "CLOSE_QUOTE" not in fitting:
        completed = finished(text[: token.start], before[0].start)
        directive = "if" if completed.startswith("%{ endif", token.start) else "for"
        return f"A `%{{ {directive} }}` isn't closed, expected `%{{ end{directive} }}`"
    below_value = bool(before) and before[-1].type == "NEWLINE"
    if reason := why_misplaced(text[token.start :], below_value=below_value):
        return reason
    word = token.text.strip("\r\n")
    if word == "*" and before and before[-1].type == "LBRACK" and "FULL_SPLAT" in fitting_types(before[:-1]):
        # Don't say that the bracket isn't closed, because a `]` may still follow, as in `x[*0]`.
        return "Expected `]` after `[*`"
    bracket = _open_bracket(before)
    closer, closer_type = _CLOSERS.get(bracket, ("", ""))
    # Count the brackets too, because the closer may still follow: `{ a = f(1)) }` has a `)` too many, and lacks no `}`.
    if word in ("", ")", "]", "}") and closer_type in fitting and text.count(bracket) > text.count(closer):
        return f"A `{bracket}` isn't closed, expected `{closer}`"
    if not word:
        return f"The expression is incomplete{_expected(fitting)}"
    if reason := why_invalid(word):
        return reason + _expected(fitting)
    quoted = word if len(word) <= _MAX_QUOTED else f"{word[:_MAX_QUOTED]}…"
    reason = f"Unexpected `{quoted}`{_expected(fitting)}"
    if _may_lack_dot(token, before):
        # The dot is only a guess, because other mistakes look the same.
        # For example, `"${x[0]_web"` lacks a `}`.
        return f"{reason}. A `.` may be missing"
    return reason


def _may_lack_dot(token: Token, before: Sequence[Token]) -> bool:
    """Returns whether `token` is a name that directly follows a splat or a `]`, as in `x[*]id` and `x[0]id`."""
    if token.type != "IDENT" or not before or before[-1].end != token.start:
        return False
    return before[-1].type in (*SPLATS, "RBRACK")


def _expected(fitting: Collection[str]) -> str:
    """Returns the end of a message, such as ", expected `,` or `]`", from the types of the tokens that would fit."""
    if "STRING" in fitting:
        return ", expected a value"
    words = [word for token_type, word in _EXPECTED.items() if token_type in fitting]
    return f", expected {' or '.join(words)}" if words else ""
