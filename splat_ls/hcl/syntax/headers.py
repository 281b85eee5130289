"""Recognizes the header of a block, such as `resource "aws_vpc" "main" {`.

The scanner asks two questions about a header, and each has its own pattern:

- Is this surely a top-level block? A yes ends an unclosed block, so `SURELY_TOP_LEVEL` is strict.
- May this be a top-level block? A yes only makes a shortcut or a recovery give up, so `MAYBE_TOP_LEVEL` is generous.
"""

from __future__ import annotations

import re
from typing import Final

from splat_ls.base.span import Offset
from splat_ls.hcl.syntax.identifiers import NAME, strip_invalid
from splat_ls.hcl.syntax.lexer import BLOCK_COMMENT

SPACE: Final = rf"(?:[ \t]|{BLOCK_COMMENT})"
_LABEL: Final = rf'(?:{SPACE}*"[^"\\\n]*(?:\\.[^"\\\n]*)*"|(?:{SPACE}+|(?<=")){NAME})'
_LABELS: Final = re.compile(rf'"([^"\\]*(?:\\.[^"\\]*)*)"|({NAME})|{BLOCK_COMMENT}')
HEADER: Final = re.compile(rf"({NAME})({_LABEL}*){SPACE}*\{{")
LATE_BRACE: Final = re.compile(rf"{NAME}{_LABEL}*\s*(?:(?:#|//)[^\n]*\n\s*)*\{{")
"""Like `HEADER`, but the `{` can be on a later line."""

# The types of top-level blocks, in configuration and test files.
_TWO_LABELS: Final = "resource|data|ephemeral|action"
_ONE_LABEL: Final = "variable|output|module|provider|check|run|mock_provider"
_NO_LABEL: Final = "locals|terraform|moved|removed|import"
_OFTEN_NESTED: Final = "test|variables|override_resource|override_data|override_module"
"""These have no label either. Nested blocks often have the same names, so such a header is never surely top-level."""

_QUOTED: Final = r'[ \t]+"[^"\n]*"'
SURELY_TOP_LEVEL: Final = re.compile(
    rf"(?:(?:{_TWO_LABELS}){_QUOTED}{_QUOTED}|(?:{_ONE_LABEL}){_QUOTED}|{_NO_LABEL})[ \t]*\{{"
)
"""Matches the usual spelling of a top-level header. `may_be_nested` names the exceptions, `data` and `import`."""
MAYBE_TOP_LEVEL: Final = re.compile(
    rf"(?:(?:{_TWO_LABELS}|{_ONE_LABEL}){_LABEL}+|{_NO_LABEL}|{_OFTEN_NESTED}){SPACE}*\{{"
)
"""Matches every spelling of a top-level header, and some nested headers too."""

_NESTED_HEADERS: Final = {
    "check": re.compile(r"data\b"),
    "resource": re.compile(rf"(?:import|{_OFTEN_NESTED})\b"),
    **dict.fromkeys(("data", "run", "mock_provider"), re.compile(rf"(?:{_OFTEN_NESTED})\b")),
}
"""For each type of block, the nested headers that look like top-level headers."""


def may_be_nested(text: str, at: Offset, outer_type: str) -> bool:
    """Returns whether the header at `at`, which looks like a top-level header, is also valid in an `outer_type` block.

    For example, a `check` can contain `data`, a `run` can contain `variables`, and the resource
    `azurerm_api_management_api` can contain `import`.
    """
    nested = _NESTED_HEADERS.get(outer_type)
    return bool(nested and nested.match(text, at))


def labels_of(header: re.Match[str]) -> tuple[str, ...]:
    """Returns the labels in a match of `HEADER`, without their quotes."""
    labels = []
    for found in _LABELS.finditer(header[2]):
        quoted, bare = found.groups()
        if quoted is not None:
            labels.append(quoted)
        elif bare:
            # Strip curly quotes too, so that their syntax error is the only finding.
            # For example, `variable “site”` still declares `var.site`.
            labels.append(strip_invalid(bare))
    return tuple(labels)
