"""Parses expressions with Lark. No other file imports Lark.

Tokens from `lexer.py` are fed to Lark's LALR parser one at a time, and `build.py` builds the nodes.
`why_unparsable.py` words the errors.

The package ships with parse tables that are generated from grammar/hcl.lark, and load in 5 ms. A source checkout
generates the tables on first use, which takes 70 ms.
"""

from __future__ import annotations

import io
import pickle
import re
from collections.abc import Collection, Iterable, Mapping
from functools import cache, lru_cache
from typing import Any, Final, cast

import lark

from splat_ls.base.packaged import read_packaged
from splat_ls.base.record import replace
from splat_ls.base.span import RelOffset
from splat_ls.hcl.syntax.build import Builder, UnparsableError
from splat_ls.hcl.syntax.identifiers import NAME
from splat_ls.hcl.syntax.lexer import INVALID, TOO_DEEP, Token, lex
from splat_ls.hcl.syntax.nodes import Expression, Template, children

MAX_DEPTH: Final = 150
"""How deep nodes can nest, so that walking them never exhausts the stack. Deeper expressions don't parse."""

ARGUMENT: Final = re.compile(rf"[ \t]*{NAME}[ \t]*=(?![=>])")

_MAX_CACHED: Final = 1_000
_KEYWORDS: Final = frozenset({"for", "in", "if", "else", "endif", "endfor"})


def parse_expression(text: str, start: RelOffset = 0) -> Expression | None:
    """Returns the expression in `text` from `start` on, or None if it doesn't parse."""
    node = parse_value(text, start)
    return None if isinstance(node, Token) else node


def parse_value(text: str, start: RelOffset, holes: Mapping[RelOffset, RelOffset] = {}) -> Expression | Token:
    """Returns the expression in `text` from `start` on, or the offending token on a syntax error.

    `holes` maps the start of each piece of code to skip to its end. Such code becomes a `Broken` node.
    """
    # Only cache short attributes, which repeat a lot. Typing in a long attribute would add a large entry to the cache
    # with each keystroke.
    if holes or len(text) > _MAX_CACHED:
        result: Expression | Token = _parse(text, start, "value", holes)
    else:
        result = _parse_cached(text, start, "value")
    return result


def unexpected_in_template(text: str) -> Token:
    """Returns the token at which a template fails to parse. Its text is empty if the template just ends too early."""
    token: Token = _parse(text, 0, "template")
    return token


def parse_template(text: str) -> Template | None:
    """Parses a template that has no surrounding quotes, such as a template file. Returns None on a syntax error."""
    node = _parse(text, 0, "template")
    return None if isinstance(node, Token) else cast("Template", node)


def fitting_types(tokens: Iterable[Token]) -> Collection[str]:
    """Returns the types of the tokens that can follow `tokens`, which must be a valid start of a value."""
    parser: Any = _parser().parse_interactive(start="value")
    for token in tokens:
        _feed(parser, token)
    return cast("set[str]", parser.accepts())


class Refused(Token):
    """A token that the grammar allows, but `Builder` doesn't."""

    reason: str
    blamed: RelOffset
    """An offset in the entry that can't be read. For a missing `=>`, that's the loop's body, not the whole loop."""


def _feed(parser: Any, token: Token) -> None:
    # Treat a word as a keyword only where the grammar accepts that keyword. The `in` of `var.in` is a plain name.
    if token.type == "IDENT" and token.text in _KEYWORDS and token.text.upper() in parser.choices():
        token = replace(token, type=token.text.upper())
    parser.feed_token(token)


def _parse(text: str, start: RelOffset, symbol: str, holes: Mapping[RelOffset, RelOffset] = {}) -> Any:
    return parse_tokens(lex(text, start, template=symbol == "template", holes=holes), len(text), symbol)


def parse_tokens(tokens: Iterable[Token], text_end: RelOffset, symbol: str = "value") -> Any:
    """Returns the parsed node, or the offending token on a syntax error. `symbol` is the grammar's start rule."""
    parser: Any = _parser().parse_interactive(start=symbol)
    end = token = Token(INVALID, text_end, text_end, "")
    token_count = 0
    try:
        for token in tokens:
            token_count += 1
            _feed(parser, token)
        token = end
        node = parser.feed_token(replace(token, type="$END"))
    except lark.UnexpectedInput:
        return token
    except UnparsableError as error:
        token = error.token
        return Refused(token.type, token.start, token.end, token.text, error.reason, blamed=error.blamed.start)
    # Skip the depth check for short expressions, since each level of nesting needs at least one token.
    if token_count > MAX_DEPTH and _is_too_deep(node):
        return replace(end, type=TOO_DEEP)
    return node


_parse_cached: Final = lru_cache(maxsize=10_000)(_parse)


def _is_too_deep(node: Any) -> bool:
    level = [node]
    for _ in range(MAX_DEPTH + 1):
        level = [child for parent in level for child in children(parent)]
        if not level:
            return False
    return True


def build_tables(grammar: str) -> bytes:
    """Returns the pickled parse tables. They include the grammar and Lark's version, to detect outdated tables."""
    parser = lark.Lark(
        grammar,
        parser="lalr",
        lexer="basic",
        start=["value", "template"],
        keep_all_tokens=True,
        maybe_placeholders=False,
        propagate_positions=False,
        transformer=Builder(),
    )
    saved = io.BytesIO()
    parser.save(saved)
    return pickle.dumps({"key": (lark.__version__, grammar), "parser": saved.getvalue()})


@cache
def _parser() -> lark.Lark:
    grammar = (read_packaged("hcl", "syntax", "hcl.lark") or read_packaged("..", "grammar", "hcl.lark")).decode()
    tables = read_packaged("hcl", "syntax", "hcl.tables")
    stored = pickle.loads(tables) if tables else {}
    if stored.get("key") != (lark.__version__, grammar):
        stored = pickle.loads(build_tables(grammar))
    return lark.Lark.load(io.BytesIO(stored["parser"]))
