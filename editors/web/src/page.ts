/** The playground: an editor, the panel beside it, a menu of examples, and the text in the address. */

import { isolateHistory, redo, redoDepth, undo, undoDepth } from "@codemirror/commands";
import { EditorView } from "@codemirror/view";
import { identifyEntry, readDraft, removeDraft, writeDraft } from "./draft";
import { createEditor } from "./editor";
import { linkTo, textIn } from "./link";
import { panel } from "./panel";

interface Example {
  name: string;
  text: string;
}

/** The build puts them in. The first one is shown at the start. */
declare const EXAMPLES: [Example, ...Example[]];

/** Browsers drop a long address. For example, a reload in Chromium loses an address of over 2 MB. */
const MAX_LINK_LENGTH = 1_000_000;

const find = (selector: string): HTMLElement => document.querySelector<HTMLElement>(selector)!;
const status = find("#status");
const notice = find("#notice");
const copy = find("#copy");
const notCopied = find("#not-copied");
const linkField = find("#not-copied input") as HTMLInputElement;
const menu = find("#examples");
const undoButton = find("#undo") as HTMLButtonElement;
const redoButton = find("#redo") as HTMLButtonElement;

/** The link that was opened last, if it's damaged, and the part of its text that can be read. */
let damaged: { link: string; text: string } | undefined;
let saving: ReturnType<typeof setTimeout> | undefined;

identifyEntry();
// Read the text before creating the editor, so that "Undo" can't replace a link's text with the first example.
const firstText = await savedText();
const worker = new Worker(new URL("worker.js", import.meta.url), { type: "module" });
const view = createEditor(find("#editor"), firstText, worker, [
  panel(find("aside"), find("#here"), find("#all")),
  EditorView.updateListener.of(({ docChanged }) => docChanged && afterEdit()),
]);

function show(text: string): void {
  view.dispatch({
    changes: { from: 0, to: view.state.doc.length, insert: text },
    selection: { anchor: 0 },
    scrollIntoView: true,
    annotations: isolateHistory.of("full"),
  });
}

function afterEdit(): void {
  undoButton.disabled = undoDepth(view.state) === 0;
  redoButton.disabled = redoDepth(view.state) === 0;
  notCopied.hidden = true;
  updateNotice();
  saveSoon();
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
  again.addEventListener("click", () => save().then(() => location.reload()));
  status.replaceChildren(`${why} Your text is still here. `, again);
}

// -------------------------------------------------------------------------------------- the link

/**
 * Saves the text as a draft at once, and in the address after a pause.
 *
 * The address has to wait, because browsers limit how often a page can change it.
 */
function saveSoon(): void {
  clearTimeout(saving);
  saving = setTimeout(save, 300);
  writeDraft(view.state.doc.toString());
}

/** Moves the text from the draft to the address. Returns the link, or undefined if the text is too large for one. */
async function save(): Promise<string | undefined> {
  const entry = history.state;
  const { doc } = view.state;
  const text = doc.toString();
  // Keep a damaged link for as long as its text is shown, so that the notice is still there after a reload.
  const link = text === damaged?.text ? damaged.link : await linkTo(text);
  if (link.length > MAX_LINK_LENGTH) {
    notice.textContent = "This text is too large for a link. Keep a copy of it elsewhere.";
    return undefined;
  }
  // The user may have typed or pressed Back during the compression.
  if (view.state.doc === doc && history.state === entry) {
    history.replaceState(entry, "", link);
    // Keep the draft if the browser has ignored the change, as Chromium does after 200 changes in 10 seconds.
    if (location.hash === link) {
      removeDraft();
    }
  }
  return new URL(link, location.href).href;
}

/** Returns the text of the current entry in the browser's history, and sets `damaged`. */
async function savedText(): Promise<string> {
  const draft = readDraft();
  const link = location.hash;
  const { text, isWhole } = link === "" ? { text: EXAMPLES[0].text, isWhole: true } : await textIn(link);
  damaged = isWhole ? undefined : { link, text };
  return draft ?? text;
}

function updateNotice(): void {
  if (damaged?.text !== view.state.doc.toString()) {
    notice.textContent = "";
  } else if (damaged.text === "") {
    notice.textContent = "This link is broken, so its text can't be shown.";
  } else {
    notice.textContent = "This link was cut off. The end of the text is missing.";
  }
}

updateNotice();
if (readDraft() !== undefined) {
  saveSoon();
}

addEventListener("popstate", async () => {
  clearTimeout(saving); // The editor still has the text of the entry that the user has left.
  identifyEntry();
  const entry = history.state;
  const text = await savedText();
  if (history.state === entry) {
    show(text);
    updateNotice(); // `show` makes no edit if both texts are empty.
  }
});

copy.addEventListener("click", async () => {
  const link = await save();
  if (link === undefined) {
    notice.scrollIntoView();
    return;
  }
  try {
    await navigator.clipboard.writeText(link);
    copy.textContent = "Copied";
    setTimeout(() => (copy.textContent = "Copy link"), 2000);
  } catch {
    notCopied.hidden = false;
    linkField.value = link;
    linkField.focus();
    linkField.select();
  }
});

// ---------------------------------------------------------------------------------- the examples

for (const { name, text } of EXAMPLES) {
  const button = document.createElement("button");
  button.textContent = name;
  button.addEventListener("click", async () => {
    menu.hidePopover();
    view.contentDOM.blur(); // The cursor only goes to the example's finding if the editor has no focus.
    await save();
    history.pushState(null, ""); // The Back button then leads to the user's own text.
    identifyEntry();
    show(text);
  });
  menu.append(button);
}
