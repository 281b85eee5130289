"""The only way for an edit to leave the server.

An edit is a range and a new text. If the editor has another text than the server, or counts positions differently,
the edit lands in the wrong place. Nobody reviews the edits of a save, so any doubt stops all edits of a file.
A completion is an edit too, so a file that gets no edits also gets no completions.

No other file may build a `types.TextEdit`, which `tests/test_layers.py` checks.
"""

from __future__ import annotations

from collections.abc import Sequence

from lsprotocol import types

from splat_ls.base.document import Document
from splat_ls.base.record import replace
from splat_ls.base.span import TextEdit
from splat_ls.server.file import Files
from splat_ls.server.notices import Notices
from splat_ls.server.sync import DocumentSync
from splat_ls.server.to_lsp import FileEdits
from splat_ls.workspace.workspace import Workspace


class EditGuard:
    def __init__(self, workspace: Workspace, files: Files, sync: DocumentSync, notices: Notices) -> None:
        self._workspace = workspace
        self._files = files
        self._sync = sync
        self._notices = notices

    def convert(self, path: str, edits: Sequence[TextEdit], document: Document | None = None) -> FileEdits | None:
        """Converts edits to LSP's type. If they might land in the wrong place, this queues a warning and returns None.

        `document` is the text that the edits were computed for. It defaults to the file's text in the workspace.
        """
        # If the file is open under another path, through a link, edit the open document.
        file = self._files.get(self._workspace.open_path(path) or path)
        document = document or file.tree.document
        if doubt := self.doubt(file.path, document):
            self._notices.add_no_edits(file.path, doubt)
            return None
        mapper = replace(file.mapper, document=document)
        converted = [types.TextEdit(mapper.range(edit.span), edit.text) for edit in edits]
        return FileEdits(file.uri, self._sync.version(file), converted)

    def allows(self, path: str) -> bool:
        """Returns whether `convert` would accept edits of a file. If not, this queues the same warning."""
        return self.convert(path, ()) is not None

    def doubt(self, path: str, document: Document) -> str | None:
        """Returns why a file gets no edits, and what the user can do about it."""
        if document.first_surrogate is not None:
            line = document.line_at(document.first_surrogate) + 1
            return f"line {line} isn't valid UTF-8. Correct that line, and save the file as UTF-8"
        if document.first_lone_return is not None:
            line = document.line_at(document.first_lone_return) + 1
            return f"line {line} has a stray carriage return (^M). Remove it, and save the file"
        if not self._sync.is_in_step(path):
            return "the server may have missed a change. Save the file again, or reopen it"
        return None
