"""Adapts the language server to the playground, where people paste fragments.

The server gets a module in which each top-level attribute or expression has a block around it. Those blocks have lines
of their own, so only line numbers differ between the page and the server.

The page also lists the old idioms that stay, which the server doesn't report because they aren't findings.
They come with the diagnostics of a text that has just been opened, in the field `stayingIdioms`.
"""

from __future__ import annotations

import json
import logging
import re
from bisect import bisect_left
from collections.abc import Callable, Iterator
from typing import Any

from splat_ls.base.document import Document, Encoding
from splat_ls.base.span import Offset, Span
from splat_ls.hcl.syntax.lexer import INVALID, Token, lex
from splat_ls.hcl.syntax.parser import parse_expression
from splat_ls.hcl.syntax.tree import Tree
from splat_ls.hcl.syntax.why_unparsable import why_unparsable
from splat_ls.ide.cursor import contexts_at
from splat_ls.ide.idioms_in_file import idioms_in_file
from splat_ls.server.connection import Connection
from splat_ls.splat.convert.modernize import modern_idiom
from splat_ls.terraform.module.module import Module
from splat_ls.workspace.workspace import Workspace

logger = logging.getLogger(__name__)

_HEADER = re.compile(r"IDENT( IDENT| STRING)* LBRACE")
_FULL_SYNC = 1
_PATH = "/playground/main.tf"
"""A path in a folder that doesn't exist, so that the text is a module of its own."""


class Playground:
    """A `Connection` for the page's only document."""

    def __init__(self, send: Callable[[str], object]) -> None:
        self._send = send
        self._connection = Connection(self._answer)
        self._pasted = PastedText("")
        self._staying_idioms: list[dict[str, object]] | None = None

    def receive(self, text: str) -> None:
        message = _with_lines(text, self._pasted.module_line)
        match message.get("params"):
            case {"textDocument": {"text": _} as content} | {"contentChanges": [content]}:
                self._pasted = PastedText(content["text"])
                content["text"] = self._pasted.module
                # Don't look for idioms after each key, because the page reopens the text once typing has ended.
                is_opened = message["method"] == "textDocument/didOpen"
                self._staying_idioms = self._find_staying_idioms() if is_opened else None
        self._connection.receive(json.dumps(message))

    def _find_staying_idioms(self) -> list[dict[str, object]]:
        try:
            return list(self._pasted.staying_idioms())
        except Exception:
            # Only lose the list, because an exception would stop the page's server.
            logger.exception("Failed to list the old idioms")
            return []

    def _answer(self, text: str) -> None:
        message = _with_lines(text, self._pasted.page_line)
        match message:
            case {"result": {"capabilities": capabilities}}:
                capabilities["textDocumentSync"]["change"] = _FULL_SYNC
            case {"result": {"contents": {"value": hover}}} if re.match(r"Line \d+ ", hover):
                # Drop the hover of broken code, because its line number counts the added blocks.
                # The page lists the syntax error anyway.
                message["result"] = None
            case {"params": {"diagnostics": diagnostics}}:
                message["params"]["diagnostics"] = self._pasted.for_page(diagnostics)
                message["params"]["stayingIdioms"] = self._staying_idioms
        self._send(json.dumps(message))


class PastedText:
    """The page's text as a `module`, and the first syntax `error` of a fragment as a diagnostic.

    That error replaces the server's syntax errors, which would be about the added blocks.
    For example, the server reports an unexpected `)` for `[1, 2`.
    """

    def __init__(self, text: str) -> None:
        self.error: dict[str, object] | None = None
        self._document = Document(text)
        openers: dict[int, str] = {}
        closers: dict[int, str] = {}
        for tokens in self._fragments():
            self.error = self.error or self._syntax_error(tokens)
            first_line = self._document.line_at(tokens[0].start)
            last_line = self._document.line_at(tokens[-1].end)
            openers[first_line], closers[last_line] = _wrapper(tokens, name=f"line_{first_line + 1}")

        module: list[str] = []
        self._module_lines: list[int] = []
        for number, line in enumerate(text.split("\n")):
            if number in openers:
                module += openers[number].split("\n")
            self._module_lines.append(len(module))
            module.append(line)
            if number in closers:
                module += closers[number].split("\n")
        self.module = "\n".join(module)
        self._fragment_lines = openers.keys()

    def for_page(self, diagnostics: list[Any]) -> list[Any]:
        """Returns the syntax error, and those of the server's diagnostics that aren't caused by the added blocks."""
        shown = [self.error] if self.error else []
        for diagnostic in diagnostics:
            if self.error and diagnostic["code"] == "syntax-error":
                continue
            # Two pasted lines such as `value = …` become two locals with the same name.
            is_fragment = diagnostic["range"]["start"]["line"] in self._fragment_lines
            if not (is_fragment and diagnostic["code"] == "duplicate-name"):
                shown.append(diagnostic)
        return shown

    def staying_idioms(self) -> Iterator[dict[str, object]]:
        """Yields the `range` and the `reason` of each old idiom that `fix` leaves as it is."""
        workspace = Workspace(codes=(), report=logger.warning)
        workspace.open(_PATH, self.module)
        tree = workspace.tree(_PATH)
        assert isinstance(tree, Tree)
        module = workspace.module(_PATH)
        for idiom in idioms_in_file(tree, module):
            if idiom.reason:
                start = self._page_position(tree.document, idiom.start)
                end = self._page_position(tree.document, _idiom_end(tree, module, idiom.start))
                yield {"range": {"start": start, "end": end}, "reason": idiom.reason}

    def module_line(self, page_line: int) -> int:
        return self._module_lines[min(page_line, len(self._module_lines) - 1)]

    def page_line(self, module_line: int) -> int:
        return min(bisect_left(self._module_lines, module_line), len(self._module_lines) - 1)

    def _fragments(self) -> Iterator[list[Token]]:
        """Yields the attributes and expressions outside of blocks."""
        depth = 0
        at = 0
        while tokens := _statement(self._document.text, at):
            at = tokens[-1].end
            if _is_header(tokens):
                depth += 1
            elif not depth:
                yield tokens
            elif tokens[0].text == "}":
                depth -= 1

    def _syntax_error(self, tokens: list[Token]) -> dict[str, object] | None:
        text = self._document.text[: tokens[-1].end]
        start = tokens[1].end if _is_attribute(tokens) else tokens[0].start
        if parse_expression(text, start) is not None:
            return None
        token, reason = why_unparsable(text, start)
        range_ = {"start": self._position(token.start), "end": self._position(token.end)}
        return {"range": range_, "code": "syntax-error", "message": reason}

    def _position(self, offset: int) -> dict[str, int]:
        position = self._document.position(offset, Encoding.UTF16)
        return {"line": position.line, "character": position.column}

    def _page_position(self, module: Document, offset: Offset) -> dict[str, int]:
        position = module.position(offset, Encoding.UTF16)
        return {"line": self.page_line(position.line), "character": position.column}


def _idiom_end(tree: Tree, module: Module, start: Offset) -> Offset:
    """Returns the end of the idiom that begins at `start`."""
    for section_start, context in contexts_at(tree, module, Span(start, start)):
        if modern_idiom(context):
            return section_start + context.span().end
    return start


def _statement(text: str, at: int) -> list[Token]:
    """Returns the tokens of the next block header, closing brace, attribute or expression."""
    tokens: list[Token] = []
    depth = 0
    for token in lex(text, at):
        if token.type == INVALID and token.text == "}":
            return tokens or [token]
        if token.type == "NEWLINE" and not depth:
            if tokens:
                break
            continue
        tokens.append(token)
        if token.type == "LBRACE":
            if _is_header(tokens):
                break
            depth += 1
        elif token.type == "RBRACE":
            depth -= 1
    return tokens


def _is_header(tokens: list[Token]) -> bool:
    return not _is_attribute(tokens) and bool(_HEADER.fullmatch(" ".join(token.type for token in tokens)))


def _is_attribute(tokens: list[Token]) -> bool:
    return [token.type for token in tokens[:2]] == ["IDENT", "EQUAL"]


def _wrapper(tokens: list[Token], name: str) -> tuple[str, str]:
    """Returns the lines to put before and after a fragment."""
    if not _is_attribute(tokens):
        return f"locals {{ {name} = (", ") }"
    resource = f'resource "terraform_data" "{name}" {{'
    if tokens[0].text == "for_each" and "".join(token.text for token in tokens).endswith("[*]"):
        # `for_each = var.setting[*]` is the idiom for an optional block, and only a `dynamic` one takes a list.
        return f'{resource}\ndynamic "block" {{', "}\n}"
    if tokens[0].text in ("count", "for_each"):
        return resource, "}"
    return "locals {", "}"


def _with_lines(message: str, convert: Callable[[int], int]) -> Any:
    """Parses a message, and converts the line of each position in it."""

    def convert_position(fields: dict[str, Any]) -> dict[str, Any]:
        if "line" in fields:
            fields["line"] = convert(fields["line"])
        return fields

    return json.loads(message, object_hook=convert_position)
