"""The real process, started as editors start it and with what they can do."""

from __future__ import annotations

import asyncio
import subprocess
import sys
from collections.abc import AsyncIterator
from pathlib import Path

import pytest
import pytest_lsp
from lsprotocol import types
from pytest_lsp import ClientServerConfig, LanguageClient, client_capabilities, make_test_lsp_client

TEXT = 'locals {\n  emoji = ["😀", var.l.*.a]\n}\n'
COLUMNS = {"neovim@v0.11.0": 19, "visual-studio-code": 17, "emacs@v29": 16}
"""Where each editor sees `var`. They count bytes, UTF-16 code units and characters."""

OPTIONS = {
    "rules": {"single-value-splat": "off", "dotted-splat": "error"},
    "diagnostics": {"delay": 100, "scope": "open"},
    "hover": {"value": True},
    "inlayHints": {"enable": False},
    "iterator": "singular",
}
"""What people have in their configuration since earlier versions."""


def make_client() -> LanguageClient:
    client = make_test_lsp_client()
    client.feature(types.CLIENT_REGISTER_CAPABILITY)(lambda _: None)
    return client


@pytest_lsp.fixture(  # type: ignore[untyped-decorator]  # pytest-lsp doesn't say what it returns.
    params=list(COLUMNS),
    config=ClientServerConfig([sys.executable, "-m", "splat_ls", "serve", "--stdio"], make_client),
)
async def client(request: pytest.FixtureRequest, lsp_client: LanguageClient, tmp_path: Path) -> AsyncIterator[None]:
    capabilities = client_capabilities(request.param)
    await lsp_client.initialize_session(
        types.InitializeParams(capabilities, root_uri=tmp_path.as_uri(), initialization_options=OPTIONS)
    )
    yield
    await lsp_client.shutdown_session()


async def test_a_finding_and_its_fix(client: LanguageClient, request: pytest.FixtureRequest, tmp_path: Path) -> None:
    uri = (tmp_path / "main.tf").as_uri()
    client.text_document_did_open(types.DidOpenTextDocumentParams(types.TextDocumentItem(uri, "terraform", 1, TEXT)))
    await asyncio.wait_for(client.wait_for_notification(types.TEXT_DOCUMENT_PUBLISH_DIAGNOSTICS), 10)
    (finding,) = client.diagnostics[uri]
    assert finding.range.start == types.Position(1, COLUMNS[request.node.callspec.params["client"]])

    document, context = types.TextDocumentIdentifier(uri), types.CodeActionContext([finding])
    action, *_ = (
        await client.text_document_code_action_async(types.CodeActionParams(document, finding.range, context)) or ()
    )
    assert isinstance(action, types.CodeAction)
    assert action.edit
    (edit,) = action.edit.changes[uri] if action.edit.changes else action.edit.document_changes[0].edits

    change = types.TextDocumentContentChangePartial(edit.range, edit.new_text)
    client.text_document_did_change(
        types.DidChangeTextDocumentParams(types.VersionedTextDocumentIdentifier(2, uri), [change])
    )
    await asyncio.wait_for(client.wait_for_notification(types.TEXT_DOCUMENT_PUBLISH_DIAGNOSTICS), 10)
    assert not client.diagnostics[uri]
    assert not client.messages


@pytest.mark.parametrize("is_killed", [True, False] if sys.platform != "win32" else [False])
def test_the_server_ends_after_the_editor(*, is_killed: bool) -> None:
    """Either the editor's process ends, or it closes the server's input."""
    code = "from splat_ls.server import stdio; stdio.POLL_SECONDS = 0.05; stdio.serve()"
    pipe = subprocess.PIPE
    with (
        subprocess.Popen([sys.executable, "-c", "input()"], stdin=pipe) as editor,
        subprocess.Popen([sys.executable, "-c", code], stdin=pipe, stdout=pipe) as server,
    ):
        assert editor.stdin
        assert server.stdin
        assert server.stdout
        params = f'{{"processId": {editor.pid}, "rootUri": null, "capabilities": {{}}}}'
        message = f'{{"jsonrpc": "2.0", "id": 1, "method": "initialize", "params": {params}}}'
        server.stdin.write(f"Content-Length: {len(message)}\r\n\r\n{message}".encode())
        server.stdin.flush()
        assert server.stdout.readline().startswith(b"Content-Length")
        if is_killed:
            editor.kill()
            editor.wait()
        else:
            server.stdin.close()
        assert server.wait(10) == is_killed
        editor.kill()
