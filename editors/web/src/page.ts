/** The playground: an editor, the panel beside it, a menu of examples, and a button that copies a link. */

import { isolateHistory, redo, redoDepth, undo, undoDepth } from "@codemirror/commands";
import { EditorView, type ViewUpdate } from "@codemirror/view";
import { Copies } from "./copies";
import { type LabeledCopy, labelCopies } from "./copyLabels";
import { createEditor, withOwnUndoHistory } from "./editor";
import { panel } from "./panel";
import { SavedText } from "./savedText";

interface Example {
  name: string;
  text: string;
}

/** The build puts them in. The first one is shown at the start. */
declare const EXAMPLES: [Example, ...Example[]];
const EXAMPLE_TEXTS = EXAMPLES.map(({ text }) => text);
/** The menu folds the older copies away, so that the examples stay in view. */
const UNFOLDED_COPIES = 3;

const find = (selector: string): HTMLElement => document.querySelector<HTMLElement>(selector)!;
const status = find("#status");
const notice = find("#notice");
const copy = find("#copy");
const notCopied = find("#not-copied");
const linkField = find("#not-copied input") as HTMLInputElement;
const menu = find("#examples");
const copiesGroup = find("#copies");
const undoButton = find("#undo") as HTMLButtonElement;
const redoButton = find("#redo") as HTMLButtonElement;

// Read the text before creating the editor, so that "Undo" can't replace a link's text with the first example.
const saved = await SavedText.open({
  defaultText: EXAMPLES[0].text,
  onNotice: (message) => (notice.textContent = message),
  onNavigation: (text) => withOwnUndoHistory(view, () => show(text)),
});
const copies = new Copies(EXAMPLE_TEXTS);
const worker = new Worker(new URL("worker.js", import.meta.url), { type: "module" });
const view = createEditor(find("#editor"), saved.text, worker, [
  panel(find("aside"), find("#action-message"), find("#here"), find("#all")),
  EditorView.updateListener.of(afterUpdate),
  copies.extension(),
]);
addEventListener("pagehide", () => copies.keep(view.state.doc.toString()));

function show(text: string): void {
  view.dispatch({
    changes: { from: 0, to: view.state.doc.length, insert: text },
    selection: { anchor: 0 },
    scrollIntoView: true,
    annotations: isolateHistory.of("full"),
  });
}

function afterUpdate({ state, docChanged }: ViewUpdate): void {
  undoButton.disabled = undoDepth(state) === 0;
  redoButton.disabled = redoDepth(state) === 0;
  if (docChanged) {
    notCopied.hidden = true;
    saved.update(state.doc.toString());
  }
}

undoButton.addEventListener("click", () => undo(view));
redoButton.addEventListener("click", () => redo(view));

// ------------------------------------------------------------------------------------- the server

worker.addEventListener("message", ({ data }) => {
  if (typeof data === "string") {
    status.textContent = "";
  } else {
    stopped(data.error);
  }
});
worker.addEventListener("error", () => stopped("its files can't be loaded"));

function stopped(reason: string): void {
  const cause = reason.trim().split("\n").at(-1);
  const isPossible = "WebAssembly" in globalThis;
  const why = isPossible ? `The server has stopped: ${cause}.` : "This browser has no WebAssembly, so the server can't run.";
  const again = document.createElement("button");
  again.textContent = "Try again";
  again.addEventListener("click", () => saved.saveLink().then(() => location.reload()));
  status.replaceChildren(`${why} Your text is still here. `, again);
}

// -------------------------------------------------------------------------------------- the link

copy.addEventListener("click", async () => {
  const pendingLink = saved.saveLink();
  const isCopied = await writeToClipboard(pendingLink);
  const link = await pendingLink;
  if (link === undefined) {
    notice.scrollIntoView();
  } else if (isCopied) {
    copy.textContent = "Copied";
    setTimeout(() => (copy.textContent = "Copy link"), 2000);
  } else {
    notCopied.hidden = false;
    linkField.value = link;
    linkField.focus();
    linkField.select();
  }
});

/**
 * Returns whether the link was copied. Without a link, the clipboard keeps its contents.
 *
 * Call this before a click's handler awaits anything, because Safari refuses a later write.
 */
async function writeToClipboard(pendingLink: Promise<string | undefined>): Promise<boolean> {
  const contents = pendingLink.then((link) => {
    if (link === undefined) {
      throw new Error("The text is too large for a link.");
    }
    return new Blob([link], { type: "text/plain" });
  });
  try {
    await navigator.clipboard.write([new ClipboardItem({ "text/plain": contents })]);
    return true;
  } catch {
    return false;
  }
}

// ---------------------------------------------------------------------------------- the examples

for (const { name, text } of EXAMPLES) {
  const button = document.createElement("button");
  button.textContent = name;
  button.addEventListener("click", () => {
    menu.hidePopover();
    void showInNewEntry(text);
  });
  menu.append(button);
}

menu.addEventListener("beforetoggle", ({ newState }) => {
  if (newState === "open") {
    listCopies();
  } else {
    // Scroll back before the menu closes, because a closed menu can't scroll, and reopens at its old position.
    menu.scrollTo(0, 0);
  }
});

function listCopies(): void {
  const buttons = labelCopies(copies.texts, EXAMPLE_TEXTS).map(restoreButton);
  copiesGroup.hidden = buttons.length === 0;
  copiesGroup.replaceChildren(find("#copies legend"), ...buttons.slice(0, UNFOLDED_COPIES));
  const older = buttons.slice(UNFOLDED_COPIES);
  if (older.length > 0) {
    const summary = element("summary", `${older.length} older`);
    copiesGroup.append(element("details", summary, ...older));
  }
}

function restoreButton({ text, size, line }: LabeledCopy): HTMLElement {
  const button = element("button", size, element("code", line));
  button.addEventListener("click", () => restore(text));
  return button;
}

function element(name: string, ...children: (Node | string)[]): HTMLElement {
  const created = document.createElement(name);
  created.append(...children);
  return created;
}

async function restore(text: string): Promise<void> {
  menu.hidePopover();
  // Make `text` the newest copy first, because the copy of the editor's text may push out the oldest one.
  copies.keep(text);
  if (text !== saved.text) {
    await showInNewEntry(text);
  }
}

async function showInNewEntry(text: string): Promise<void> {
  view.contentDOM.blur(); // The cursor only goes to the text's finding if the editor has no focus.
  await saved.addEntry();
  show(text);
}

// Close the menu when Tab leaves it, because the menu would cover the element that gets the focus.
// Listen for the key instead of `focusout`, because a click also moves the focus.
// For example, a click on "Examples" would close the menu, and then open the menu again.
document.addEventListener("keydown", ({ key }) => {
  if (key === "Tab" && menu.matches(":popover-open")) {
    requestAnimationFrame(closeMenuUnlessFocused); // The focus only moves after `keydown`.
  }
});

function closeMenuUnlessFocused(): void {
  if (!menu.contains(document.activeElement)) {
    menu.hidePopover();
  }
}
