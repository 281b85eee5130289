/**
 * Keeps copies of the editor's text in this tab, for the menu of examples.
 *
 * The browser's history isn't enough, because the history drops entries.
 * For example, picking an example after Back drops every entry that Forward led to.
 *
 * A copy is made when an edit replaces most of the text, and when the user leaves the page. A copy never changes.
 * Showing another text is an edit like any other, and so are Undo and Redo. Smaller edits are left to Undo.
 */

import type { Extension, Transaction } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import { readStored, writeStored } from "./tabStorage";

/** Holds a JSON array of strings, newest first. */
const COPIES_KEY = "splat-ls typed texts v3";
/** Holds a JSON array of strings, newest first. */
const FIXED_EXAMPLES_KEY = "splat-ls fixed examples v1";
/** Holds the JSON array of `{ session, text }` that version 0.21.0 kept, newest first. */
const V2_KEY = "splat-ls typed texts v2";
/** Holds the single plain text that version 0.20.0 kept. */
const V1_KEY = "splat-ls typed text";

const MAX_TEXTS = 20;
/** A shorter text is a scrap, such as `var.`. */
const MIN_LENGTH = 10;

export class Copies {
  #copies = new StoredTexts(COPIES_KEY);
  /** The texts that fixes alone have made from an example. */
  #fixedExamples = new StoredTexts(FIXED_EXAMPLES_KEY);
  #examples: string[];

  constructor(examples: string[]) {
    this.#examples = examples;
  }

  /** The copies, newest first and without duplicates. */
  get texts(): string[] {
    return newest([...this.#copies.texts, ...textsOfEarlierVersions()]);
  }

  /** Makes `text` the newest copy. Skips examples and scraps, because they would push out the user's own code. */
  keep(text: string): void {
    if (text.trim().length >= MIN_LENGTH && !this.#isExample(text)) {
      this.#copies.add(text);
    }
  }

  /** Returns the extension that keeps the editor's text when an edit replaces most of that text. */
  extension(): Extension {
    return EditorView.updateListener.of(({ transactions }) => {
      for (const transaction of transactions) {
        this.#afterTransaction(transaction);
      }
    });
  }

  #afterTransaction(transaction: Transaction): void {
    const oldDoc = transaction.startState.doc;
    if (replacedLength(transaction) > oldDoc.length / 2) {
      this.keep(oldDoc.toString());
    }
    if (transaction.isUserEvent("input.fix") && this.#isExample(oldDoc.toString())) {
      this.#fixedExamples.add(transaction.newDoc.toString());
    }
  }

  #isExample(text: string): boolean {
    return this.#examples.includes(text) || this.#fixedExamples.texts.includes(text);
  }
}

/** A list of texts in the tab's storage. If the storage is full or blocked, new texts stay in memory. */
class StoredTexts {
  #key: string;
  /** The first text that couldn't be stored, and every later text, newest first. */
  #inMemory: string[] = [];

  constructor(key: string) {
    this.#key = key;
  }

  /** The texts, newest first and without duplicates. */
  get texts(): string[] {
    return newest([...this.#inMemory, ...this.#read()]);
  }

  add(text: string): void {
    // Leave `#inMemory` out of the storage, because one text that doesn't fit would make every later write fail.
    const isStored = writeStored(this.#key, JSON.stringify(newest([text, ...this.#read()])));
    if (!isStored || this.#inMemory.length > 0) {
      this.#inMemory = newest([text, ...this.#inMemory]);
    }
  }

  #read(): string[] {
    return JSON.parse(readStored(this.#key) ?? "[]");
  }
}

/** Returns how many characters of the old text `transaction` removes or types over. */
function replacedLength(transaction: Transaction): number {
  let removed = 0;
  transaction.changes.iterChangedRanges((from, to) => (removed += to - from));
  if (!transaction.isUserEvent("input.type")) {
    return removed;
  }
  // Typing counts as replacing the selection, because a bracket or a quote wraps the selection and removes nothing.
  // For example, selecting `x[*].id` and typing `[` gives `[x[*].id]`.
  const selection = transaction.startState.selection.main;
  return Math.max(removed, selection.to - selection.from);
}

/** Returns the texts that an earlier version kept, if the tab was open when the playground was updated. */
function textsOfEarlierVersions(): string[] {
  const v2Entries: { text: string }[] = JSON.parse(readStored(V2_KEY) ?? "[]");
  const texts = v2Entries.map(({ text }) => text);
  const v1Text = readStored(V1_KEY);
  return v1Text === undefined ? texts : [...texts, v1Text];
}

/** Returns the first `MAX_TEXTS` distinct texts. */
function newest(texts: string[]): string[] {
  return [...new Set(texts)].slice(0, MAX_TEXTS);
}
