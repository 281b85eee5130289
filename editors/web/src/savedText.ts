/**
 * Saves the editor's text in the browser's history, so that a reload, Back and Forward bring the text back.
 *
 * Each entry of the history has its own text, in two places:
 *
 * - The *draft* is in `sessionStorage`, and is written after each edit.
 * - The *link* is in the address, and is written after a pause, because browsers limit how often an address can change.
 *
 * The draft wins over the link, and stays after the link is written, because the address can still lose that link.
 * For example, Firefox reloads the address that the page had when the reload began.
 */

import { linkTo, textIn } from "./link";
import { readStored, removeStored, writeStored } from "./tabStorage";

/** Browsers drop a long address. For example, a reload in Chromium loses an address of over 2 MB. */
const MAX_LINK_LENGTH = 1_000_000;
const PAUSE_MILLISECONDS = 300;

/** An entry of the browser's history. */
interface Entry {
  /** The entry's `history.state`, which is also the key of its draft. */
  id: string;
  text: string;
  /** The link that the entry was opened with, if it's damaged, and the part of its text that can be read. */
  damaged?: { link: string; text: string };
}

interface Options {
  /** The text for an address without a link. */
  defaultText: string;
  /** Takes a message about the link, or "" if there's none. */
  onNotice: (notice: string) => void;
  /** Takes the text of the entry that the user has moved to, for example with Back. */
  onNavigation: (text: string) => void;
}

export class SavedText {
  /** The entry whose text is in the editor. Just after Back, that's still the entry that the user has left. */
  #entry: Entry;
  #options: Options;
  #timer: ReturnType<typeof setTimeout> | undefined;

  static async open(options: Options): Promise<SavedText> {
    return new SavedText(await readEntry(options.defaultText), options);
  }

  private constructor(entry: Entry, options: Options) {
    this.#entry = entry;
    this.#options = options;
    this.#enter(entry);
    addEventListener("popstate", () => this.#followHistory());
  }

  get text(): string {
    return this.#entry.text;
  }

  /** Saves an edited text: as a draft at once, and as a link after a pause. */
  update(text: string): void {
    this.#entry = { ...this.#entry, text };
    if (!writeStored(this.#entry.id, text)) {
      removeStored(this.#entry.id); // The older draft would win over the newer link.
    }
    this.#options.onNotice(damageNotice(this.#entry));
    this.#saveLinkSoon();
  }

  /** Writes the link now. Returns the whole address, or undefined if the text is too large for a link. */
  async saveLink(): Promise<string | undefined> {
    const entry = this.#entry;
    // Keep a damaged link for as long as its text is shown, so that the notice is still there after a reload.
    const link = entry.text === entry.damaged?.text ? entry.damaged.link : await linkTo(entry.text);
    if (link.length > MAX_LINK_LENGTH) {
      this.#options.onNotice("This text is too large for a link. Keep a copy of it elsewhere.");
      return undefined;
    }
    // The user may have typed or pressed Back during the compression.
    if (this.#entry === entry && history.state === entry.id) {
      history.replaceState(entry.id, "", link);
    }
    return new URL(link, location.href).href;
  }

  /** Adds an entry to the history for the next edits, so that Back leads to the present text. */
  async addEntry(): Promise<void> {
    await this.saveLink();
    history.pushState(null, "");
    this.#entry = { ...this.#entry, id: identifyEntry() };
  }

  async #followHistory(): Promise<void> {
    this.#enter(await readEntry(this.#options.defaultText));
    this.#options.onNavigation(this.text);
  }

  #enter(entry: Entry): void {
    this.#entry = entry;
    this.#options.onNotice(damageNotice(entry));
    if (readStored(entry.id) !== undefined) {
      this.#saveLinkSoon(); // The address may be older than the draft.
    }
  }

  #saveLinkSoon(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.saveLink(), PAUSE_MILLISECONDS);
  }
}

/** Reads the current entry of the history. */
async function readEntry(defaultText: string): Promise<Entry> {
  const id = identifyEntry();
  const link = location.hash;
  const { text, isWhole } = link === "" ? { text: defaultText, isWhole: true } : await textIn(link);
  if (history.state !== id) {
    return readEntry(defaultText); // The user has moved to another entry during the decompression.
  }
  const damaged = isWhole ? undefined : { link, text };
  return { id, text: readStored(id) ?? text, damaged };
}

/** Returns the ID of the current entry. Gives the entry an ID first if it has none. */
function identifyEntry(): string {
  if (history.state === null) {
    history.replaceState(`splat-ls ${Math.random()}`, "");
  }
  return history.state;
}

function damageNotice({ text, damaged }: Entry): string {
  if (text !== damaged?.text) {
    return "";
  }
  if (text === "") {
    return "This link is broken, so its text can't be shown.";
  }
  return "This link was cut off. The end of the text is missing.";
}
