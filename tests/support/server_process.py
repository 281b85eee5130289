"""Talks to the real server process through pytest-lsp."""

import asyncio
import sys

import pytest
from lsprotocol import types
from pytest_lsp import ClientServerConfig, LanguageClient, make_test_lsp_client

in_session = pytest.mark.asyncio(loop_scope="module")


def make_client() -> LanguageClient:
    client = make_test_lsp_client()
    client.feature(types.CLIENT_REGISTER_CAPABILITY)(lambda _: None)
    return client


SERVER = ClientServerConfig([sys.executable, "-m", "splat_ls", "serve", "--stdio"], make_client)


class Document:
    """An open file in a module of its own."""

    def __init__(self, client, folder, text):
        self.client = client
        self.text = text
        self.uri = (folder / "main.tf").as_uri()
        self.id = types.TextDocumentIdentifier(self.uri)
        item = types.TextDocumentItem(self.uri, "terraform", 1, text)
        client.text_document_did_open(types.DidOpenTextDocumentParams(item))

    def at(self, code):
        """Returns where some code starts. The line has to be ASCII."""
        *lines, start = self.text[: self.text.index(code)].split("\n")
        return types.Position(len(lines), len(start))

    async def next_findings(self):
        self.client.diagnostics.pop(self.uri, None)
        while self.uri not in self.client.diagnostics:
            await asyncio.wait_for(self.client.wait_for_notification(types.TEXT_DOCUMENT_PUBLISH_DIAGNOSTICS), 60)
        return self.client.diagnostics[self.uri]

    async def actions(self, position, **context):
        cursor = types.Range(position, position)
        params = types.CodeActionParams(self.id, cursor, types.CodeActionContext([], **context))
        return await self.client.text_document_code_action_async(params)

    async def action(self, title, position, **context):
        actions = await self.actions(position, **context)
        (action,) = (action for action in actions if action.title.startswith(title))
        return action

    def edits(self, action):
        """Returns an action's edits, which have to be in the form that the editor has declared."""
        if self.client.capabilities.workspace.workspace_edit.document_changes:
            (change,) = action.edit.document_changes
            return change.edits
        return action.edit.changes[self.uri]

    def after(self, action):
        """Returns the text after an action. Its edits have to be within single lines of ASCII."""
        lines = self.text.split("\n")
        for edit in sorted(self.edits(action), key=lambda edit: edit.range.start, reverse=True):
            start, end = edit.range.start, edit.range.end
            line = lines[start.line]
            lines[start.line] = line[: start.character] + edit.new_text + line[end.character :]
        return "\n".join(lines)
