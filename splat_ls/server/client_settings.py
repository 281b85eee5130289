"""The client's workspace folders, and its settings for each of them.

A client has three ways to give its settings:

1. `initializationOptions`, once. The other two ways override these options key by key.
2. *Answers* to `workspace/configuration`: a global one, and one for each workspace folder.
3. A *push*: `workspace/didChangeConfiguration` with the settings in it. A push is always global.

Clients mix the last two ways, and their answers may be empty or outdated. So a push replaces the global answer, until
the client reports another change. Meanwhile, each folder keeps the settings that differ from the global answer.
"""

from __future__ import annotations

import os
from collections.abc import Callable, Mapping, Sequence
from itertools import count
from typing import Final, TypeAlias

from lsprotocol import types
from pygls.lsp.server import LanguageServer

from splat_ls.server.to_lsp import capability
from splat_ls.server.uris import uri_to_path
from splat_ls.workspace.read_settings import merged

_SECTION: Final = "splat-ls"

_Table: TypeAlias = Mapping[str, object]
"""Settings by their dotted keys, such as `rules.map-splat`."""


class ClientSettings:
    """Keeps up with a client's folders and settings. `on_change` is called when either may have changed."""

    def __init__(self, server: LanguageServer, options: object, on_change: Callable[[], None]) -> None:
        self._server = server
        self._options = options
        self._on_change = on_change
        # Keep our own list of the folders, because pygls loses one that an event both removes and adds.
        # pygls also keeps a folder that's removed under another spelling of its URI.
        uris = [folder.uri for folder in server.workspace.folders.values()] or [server.workspace.root_uri]
        self._folder_uris = {_folder_key(uri): uri for uri in uris if uri}
        self._pushed: _Table | None = None
        self._global_answer: _Table = {}
        self._folder_answers: dict[str, _Table] = {}  # By `_folder_key`.
        self._request_numbers = count()
        self._last_answered = 0

    @property
    def roots(self) -> tuple[str, ...]:
        """The paths of the workspace folders."""
        return tuple(map(uri_to_path, self._folder_uris.values()))

    @property
    def outside_roots(self) -> _Table:
        """The settings for the files outside the workspace folders."""
        return merged(self._options, self._global_answer if self._pushed is None else self._pushed)

    @property
    def by_root(self) -> dict[str, _Table]:
        """The settings of each workspace folder, by its path."""
        return {uri_to_path(uri): self._of_folder(key) for key, uri in self._folder_uris.items()}

    def start(self) -> None:
        """Requests the settings, and registers for their changes. Some clients only report changes after that."""
        self._ask(may_end_push=True)
        if capability(self._server.client_capabilities, "workspace.did_change_configuration.dynamic_registration"):
            registration = types.Registration("settings", types.WORKSPACE_DID_CHANGE_CONFIGURATION)
            self._server.client_register_capability(types.RegistrationParams([registration]))

    def did_change_configuration(self, params: types.DidChangeConfigurationParams) -> None:
        sections = params.settings if isinstance(params.settings, dict) else {}
        if sections and _SECTION not in sections and not self._can_ask:
            return  # The push is about another tool, and this client couldn't tell us our settings again.
        self._pushed = merged(sections[_SECTION]) if _SECTION in sections else None
        # Without a push, wait for the answers if there will be any. The old answers would make the findings flicker.
        if self._pushed is not None or not self._can_ask:
            self._on_change()
        # Ask even after a push, because a folder's own settings may have changed too.
        self._ask(may_end_push=False)

    def did_change_workspace_folders(self, params: types.DidChangeWorkspaceFoldersParams) -> None:
        # Remove before adding, because a client renames a folder by removing and adding its URI in one event.
        for folder in params.event.removed:
            self._folder_uris.pop(_folder_key(folder.uri), None)
        for folder in params.event.added:
            self._folder_uris[_folder_key(folder.uri)] = folder.uri
        self._on_change()
        self._ask(may_end_push=True)

    def _of_folder(self, key: str) -> _Table:
        answer = self._folder_answers.get(key, self._global_answer)
        if self._pushed is None:
            return merged(self._options, answer)
        own = {name: value for name, value in answer.items() if value != self._global_answer.get(name)}
        return merged(self._options, self._pushed, own)

    @property
    def _can_ask(self) -> bool:
        return bool(capability(self._server.client_capabilities, "workspace.configuration"))

    def _ask(self, *, may_end_push: bool) -> None:
        """Requests the global settings, and those of each workspace folder.

        `may_end_push` is false for the request that follows a push, because the answers may be older than that push.
        """
        if not self._can_ask:
            return
        number = next(self._request_numbers)
        folder_keys = tuple(self._folder_uris)

        def receive(answers: Sequence[object] | None) -> None:
            if number < self._last_answered:
                return  # The client has already answered a newer request.
            self._last_answered = number
            global_answer, *folder_answers = map(merged, answers or [None])
            # Let the answers replace a push, unless the client only ever answers with nothing.
            # For example, a client may push `{}` while it starts, and then answer with its real settings.
            if may_end_push and (global_answer or self._global_answer):
                self._pushed = None
            self._global_answer = global_answer
            self._folder_answers = dict(zip(folder_keys, folder_answers, strict=False))
            self._on_change()

        scopes = (None, *self._folder_uris.values())
        items = [types.ConfigurationItem(scope_uri=uri, section=_SECTION) for uri in scopes]
        self._server.workspace_configuration(types.ConfigurationParams(items), receive)


def _folder_key(uri: str) -> str:
    """Returns the same key for all spellings of a folder's URI, such as `file:///a%40b/` and `file:///a@b`."""
    return os.path.normcase(os.path.normpath(uri_to_path(uri)))
