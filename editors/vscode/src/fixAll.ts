/** The command "Fix All in File". */

import * as vscode from "vscode";
import type { CodeAction, CodeActionParams } from "vscode-languageclient/node";
import type { SplatClient } from "./languageClient";

/**
 * Applies the safe fixes of a file, or tells the user why nothing was fixed.
 *
 * This asks the server directly, because VS Code cancels its own request for actions when it updates the light bulb.
 * For example, `editor.action.sourceAction` can silently do nothing just after the user has pressed Enter.
 */
export async function fixAllInFile(client: SplatClient, editor: vscode.TextEditor): Promise<void> {
  const document = editor.document;
  const version = document.version;
  const action = await requestAction(client, document);
  const edit = await client.protocol2CodeConverter.asWorkspaceEdit(action?.edit);
  // Compare the versions here, because `asWorkspaceEdit` drops the version that the server has sent.
  // VS Code itself refuses the edits if the file changes after this check.
  if (document.version !== version) {
    warn("Nothing was fixed, because the file has changed. Try again.");
  } else if (!vscode.window.visibleTextEditors.includes(editor)) {
    warn("Nothing was fixed, because you left the file too soon.");
  } else if (action?.disabled) {
    // Add a button, because VS Code cuts a message without one down to one line. That would hide the remedy.
    void vscode.window.showWarningMessage(`Nothing was fixed. ${action.disabled.reason}.`, "OK");
  } else if (!edit) {
    void vscode.window.showInformationMessage("There are no safe fixes in this file. Try a finding's quick fixes.");
  } else if (!(await applyEdits(editor, edit.get(document.uri)))) {
    warn("Nothing was fixed. The file is read-only or has just changed.");
  }
}

/** Applies edits as one undo step, and returns whether that has worked. */
async function applyEdits(editor: vscode.TextEditor, edits: vscode.TextEdit[]): Promise<boolean> {
  const version = editor.document.version;
  // Edit through the editor, because `workspace.applyEdit` would even change a read-only file.
  const isAccepted = await editor.edit((builder) => edits.forEach(({ range, newText }) => builder.replace(range, newText)));
  // Also require a new version, because a read-only editor accepts the edits and then ignores them.
  return isAccepted && editor.document.version !== version;
}

async function requestAction(client: SplatClient, document: vscode.TextDocument): Promise<CodeAction | undefined> {
  const start = { line: 0, character: 0 };
  const params: CodeActionParams = {
    textDocument: client.code2ProtocolConverter.asTextDocumentIdentifier(document),
    range: { start, end: start },
    context: { diagnostics: [], only: ["source.fixAll.splat-ls"] },
  };
  const actions = await client.requestUnlessStopped<CodeAction[] | null>("textDocument/codeAction", params);
  return actions?.[0];
}

/** Shows a warning, without waiting for the user to close it. */
function warn(message: string): void {
  void vscode.window.showWarningMessage(message);
}
