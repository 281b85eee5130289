/** The editor, and its connection to the server. */

import { closeBrackets, closeBracketsKeymap, completionKeymap } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyField, historyKeymap } from "@codemirror/commands";
import { bracketMatching, indentOnInput, syntaxHighlighting } from "@codemirror/language";
import { lintKeymap } from "@codemirror/lint";
import { LSPClient, LSPPlugin, serverCompletion } from "@codemirror/lsp-client";
import { type ChangeSet, Compartment, type Extension, type Text } from "@codemirror/state";
import { EditorView, drawSelection, keymap, lineNumbers } from "@codemirror/view";
import type { TextEdit } from "vscode-languageserver-protocol";
import { checkEdits, showFindings } from "./findings";
import { colors, hcl } from "./hcl";
import type { Range } from "./range";

const FILE = "file:///main.tf";
const CAPABILITIES = {
  textDocument: {
    codeAction: { codeActionLiteralSupport: { codeActionKind: { valueSet: ["quickfix", "refactor.rewrite"] } } },
    publishDiagnostics: { versionSupport: true },
  },
};

const undoHistory = new Compartment();

export function createEditor(parent: HTMLElement, doc: string, worker: Worker, more: Extension): EditorView {
  const client = new LSPClient({
    timeout: 2 ** 31 - 1, // Python may take minutes to arrive.
    initializationOptions: { "rules.prefer-splat": "hint", "rules.legacy-idiom": "hint", standalone: true },
    extensions: [{ clientCapabilities: CAPABILITIES }],
    notificationHandlers: { "textDocument/publishDiagnostics": showFindings },
  });
  const handlers = new Map<(message: string) => void, (event: MessageEvent) => void>();
  client.connect({
    send: (message) => worker.postMessage(message),
    subscribe(handler) {
      handlers.set(handler, ({ data }) => typeof data === "string" && handler(data));
      worker.addEventListener("message", handlers.get(handler)!);
    },
    unsubscribe: (handler) => worker.removeEventListener("message", handlers.get(handler)!),
  });
  return new EditorView({
    parent,
    doc,
    extensions: [
      lineNumbers(),
      undoHistory.of(history()),
      drawSelection(),
      indentOnInput(),
      bracketMatching(),
      closeBrackets(),
      hcl,
      syntaxHighlighting(colors),
      client.plugin(FILE),
      serverCompletion({ override: true }),
      checkEdits(client),
      EditorView.contentAttributes.of({ "aria-label": "Terraform code", spellcheck: "false" }),
      keymap.of([...closeBracketsKeymap, ...completionKeymap, ...lintKeymap, ...historyKeymap, ...defaultKeymap]),
      more,
    ],
  });
}

/** The undo history of each text that the user has left with Back or Forward. */
const leftHistories = new Map<string, unknown>();

/**
 * Calls `showOtherText`, and gives the new text its own undo history.
 *
 * Otherwise, "Undo" would overwrite that text with the one that the user has left.
 * CodeMirror has no command to replace a history, so this replaces the extension.
 */
export function withOwnUndoHistory(view: EditorView, showOtherText: () => void): void {
  leftHistories.set(view.state.doc.toString(), view.state.field(historyField));
  view.dispatch({ effects: undoHistory.reconfigure([]) });
  showOtherText();
  const earlier = leftHistories.get(view.state.doc.toString());
  const restored = earlier === undefined ? [] : historyField.init(() => earlier);
  view.dispatch({ effects: undoHistory.reconfigure([history(), restored]) });
}

/** Makes the edits of a code action, and keeps the cursor on `expression`. The edits can be undone at once. */
export function applyEdits(view: EditorView, edits: readonly TextEdit[], expression: Range | undefined): void {
  const plugin = LSPPlugin.get(view)!;
  const changes = view.state.changes(
    edits.map(({ range, newText }) => ({
      from: plugin.fromPosition(range.start),
      to: plugin.fromPosition(range.end),
      insert: newText,
    })),
  );
  const selection = expression && { anchor: cursorAfter(changes, view.state.doc, expression) };
  view.dispatch({ changes, selection, scrollIntoView: true, userEvent: "input.fix" });
}

/**
 * Returns the position whose hover explains all of an expression, once `changes` are made to `doc`.
 *
 * That's the expression's end, because a reference is only explained up to the cursor.
 * For example, the start of `local.l[0].n` explains `local.l`.
 * A call such as `one(x[*].id)` is the exception, because only its name has a hover.
 */
function cursorAfter(changes: ChangeSet, doc: Text, expression: Range): number {
  const start = changes.mapPos(expression.from, -1);
  const end = changes.mapPos(expression.to, 1);
  const isCall = changes.apply(doc).sliceString(start, end).endsWith(")");
  return isCall ? start : end;
}
