/**
 * Underlines the server's findings, and knows whether they're complete.
 *
 * After an edit, the server holds back new findings, because half-typed code is often wrong.
 * Its diagnostics don't say whether any are missing, so an empty list doesn't mean that the code is right.
 *
 * The server holds nothing back in a file that has just been opened. So the page reopens the file once typing has ended.
 * Reopening gives the file a new version, and the diagnostics of that version are complete.
 */

import { completionStatus } from "@codemirror/autocomplete";
import { type Diagnostic, setDiagnostics } from "@codemirror/lint";
import { type LSPClient, LSPPlugin } from "@codemirror/lsp-client";
import { type EditorState, type Extension, StateEffect, StateField, Transaction } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import { type Published, stayingIdioms, updateStayingIdioms } from "./stayingIdioms";

const SEVERITIES = ["error", "warning", "info", "hint"] as const;
/** The pause that ends typing. The server's own pause is just as long. */
const PAUSE_MILLISECONDS = 1500;
/** The further wait for a half-typed name. The server waits just as long. */
const MENU_MILLISECONDS = 3000;
/** The user events that leave no half-typed code. */
const WHOLE_EDITS = ["undo", "redo", "input.fix", "input.paste"];

type Phase = "typing" | "checking" | "checked";

const setPhase = StateEffect.define<Phase>();
const phase = StateField.define<Phase>({
  create: () => "checking",
  update(current, { docChanged, effects }) {
    if (docChanged) {
      return "typing";
    }
    return effects.find((effect) => effect.is(setPhase))?.value ?? current;
  },
});

/** Returns whether the editor has all findings of its present text. */
export function isChecked(state: EditorState): boolean {
  return state.field(phase) === "checked";
}

/** Sends each edit to the server, and asks for all findings once typing has ended. */
export function checkEdits(client: LSPClient): Extension {
  let timer: ReturnType<typeof setTimeout> | undefined;
  function afterPause(view: EditorView): void {
    // Wait longer while the completion menu is open, because the user may only have paused to read that menu.
    if (completionStatus(view.state) === "active") {
      timer = setTimeout(() => endTyping(view), MENU_MILLISECONDS);
    } else {
      endTyping(view);
    }
  }
  const listener = EditorView.updateListener.of(({ view, docChanged, transactions }) => {
    if (!docChanged) {
      return;
    }
    client.sync();
    clearTimeout(timer);
    if (transactions.some(isTyped)) {
      timer = setTimeout(() => afterPause(view), PAUSE_MILLISECONDS);
    } else {
      endTyping(view);
    }
  });
  return [phase, stayingIdioms, listener];
}

/** Underlines the findings. In a text that's just been opened, the cursor goes to the first one, or else to the first splat. */
export function showFindings(client: LSPClient, published: Published): boolean {
  const { uri, version, diagnostics } = published;
  const file = client.workspace.getFile(uri);
  const view = file?.getView();
  const plugin = view && LSPPlugin.get(view);
  if (plugin && version === file?.version) {
    const found = diagnostics.map(({ range, severity, message, code }): Diagnostic => ({
      from: plugin.fromPosition(range.start),
      to: plugin.fromPosition(range.end),
      severity: SEVERITIES[(severity ?? 1) - 1]!,
      message: message as string,
      source: String(code),
    }));
    const isNew = view.state.selection.main.head === 0 && !view.hasFocus;
    const isComplete = view.state.field(phase) !== "typing";
    view.dispatch(
      setDiagnostics(view.state, found),
      { effects: updateStayingIdioms(plugin, published) },
      { effects: isComplete ? setPhase.of("checked") : [] },
    );
    const start = found[0]?.from ?? view.state.doc.toString().search(/\[\*\]|\.\*/);
    if (isNew && start > 0) {
      view.dispatch({ selection: { anchor: start }, effects: EditorView.scrollIntoView(start, { yMargin: 80 }) });
    }
  }
  return true;
}

function isTyped(transaction: Transaction): boolean {
  // The page's own edits, such as showing an example, have no user event.
  if (transaction.annotation(Transaction.userEvent) === undefined) {
    return false;
  }
  return !WHOLE_EDITS.some((event) => transaction.isUserEvent(event));
}

function endTyping(view: EditorView): void {
  const { client, uri } = LSPPlugin.get(view)!;
  const { languageId } = client.workspace.getFile(uri)!;
  client.workspace.closeFile(uri, view);
  client.workspace.openFile(uri, languageId, view);
  view.dispatch({ effects: setPhase.of("checking") });
}
