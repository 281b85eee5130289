/**
 * Makes Enter start a new line after a complete name, together with two entries in package.json.
 *
 * By default, Enter accepts the selected completion, even if that changes nothing.
 * Many lines of HCL end in a name, so Enter often wouldn't start a new line.
 * That includes tfvars files, where VS Code suggests the words of the file, such as `true`.
 *
 * `configurationDefaults` sets `editor.acceptSuggestionOnEnter` to "smart".
 * Enter then only accepts a completion that changes the text.
 * All of the extension's defaults are under one key that lists every language.
 * A default under `[terraform]` alone would win over the user's own value under `[terraform][opentofu]`.
 *
 * "smart" wins over the user's general setting, so Enter would accept completions despite the user's "off".
 * To prevent that, `keybindings` makes Enter type a line break while the context key `splatLs.isEnterOff` is true.
 */

import * as vscode from "vscode";

/**
 * Keeps `splatLs.isEnterOff` up to date for the active editor.
 *
 * The key binding can't test `config.editor.acceptSuggestionOnEnter` itself.
 * That value ignores the user's settings for a language, and for one folder of a workspace with several.
 */
export function trackEnterSetting(): vscode.Disposable {
  function update(): void {
    const document = vscode.window.activeTextEditor?.document;
    void vscode.commands.executeCommand("setContext", "splatLs.isEnterOff", document !== undefined && isEnterOff(document));
  }

  update();
  return vscode.Disposable.from(
    vscode.window.onDidChangeActiveTextEditor(update),
    vscode.workspace.onDidChangeConfiguration(update),
    vscode.workspace.onDidOpenTextDocument(update), // This event also fires when a document's language changes.
  );
}

/** Returns whether `editor.acceptSuggestionOnEnter` would be "off" for `document`, without this extension's default. */
function isEnterOff(document: vscode.TextDocument): boolean {
  const setting = vscode.workspace.getConfiguration("editor", document).inspect<string>("acceptSuggestionOnEnter");
  const forLanguage = setting?.workspaceFolderLanguageValue ?? setting?.workspaceLanguageValue ?? setting?.globalLanguageValue;
  const general = setting?.workspaceFolderValue ?? setting?.workspaceValue ?? setting?.globalValue;
  return (forLanguage ?? general) === "off";
}
