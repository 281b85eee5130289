"""Converts a client's JSON to LSP's types, and tolerates what the server doesn't know or use."""

from __future__ import annotations

from enum import Enum
from functools import cache
from typing import TYPE_CHECKING, Final, TypeVar

from lsprotocol import types
from pygls.protocol import default_converter

if TYPE_CHECKING:
    from cattrs import Converter

T = TypeVar("T")

_UNREAD_RANGE: Final = types.Range(types.Position(0, 0), types.Position(0, 0))


class _ReceivedDiagnostic(types.Diagnostic):
    """A diagnostic that the client sent. None of its fields is read.

    `json` keeps the original, so that the response to `codeAction/resolve` can include the diagnostic unchanged.
    """

    json: dict[str, object]


@cache  # The tests start hundreds of servers, and each new converter generates its hooks again.
def lenient_converter() -> Converter:
    """Returns pygls's converter, with hooks for enumerations, diagnostics and the client's capabilities."""
    converter: Converter = default_converter()  # type: ignore[no-untyped-call]
    without_hooks = converter.copy()

    def diagnostic(value: dict[str, object], _: object) -> types.Diagnostic:
        """Reads nothing, because editors send back other servers' diagnostics, whose fields may be invalid."""
        received = _ReceivedDiagnostic(_UNREAD_RANGE, message="")
        received.json = value
        return received

    def diagnostic_json(value: types.Diagnostic) -> object:
        return value.json if isinstance(value, _ReceivedDiagnostic) else without_hooks.unstructure(value)

    def text_document(value: dict[str, object], _: object) -> types.TextDocumentClientCapabilities:
        """Only reads the capabilities that are used. Converters for all of them would take 40 ms to build."""

        def read(key: str, kind: type[T]) -> T | None:
            return converter.structure(value[key], kind) if value.get(key) else None

        return types.TextDocumentClientCapabilities(
            hover=read("hover", types.HoverClientCapabilities),
            code_action=read("codeAction", types.CodeActionClientCapabilities),
            publish_diagnostics=read("publishDiagnostics", types.PublishDiagnosticsClientCapabilities),
        )

    converter.register_structure_hook(types.Diagnostic, diagnostic)
    converter.register_unstructure_hook(types.Diagnostic, diagnostic_json)
    converter.register_structure_hook(types.TextDocumentClientCapabilities, text_document)
    for lsp_type in types.ALL_TYPES_MAP.values():
        if isinstance(lsp_type, type) and issubclass(lsp_type, Enum):
            converter.register_structure_hook(lsp_type, _member_or_value)
    return converter


def _member_or_value(value: object, enumeration: type[Enum]) -> object:
    """Returns the enum member for `value`, or `value` itself if there's no such member.

    The value may be from a newer version of LSP, and the specification ("Enumerations") forbids failing on it.
    """
    try:
        return enumeration(value)
    except ValueError:
        return value
