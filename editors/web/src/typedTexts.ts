/**
 * Keeps the last few texts that the user has typed in this tab, for the menu of examples.
 *
 * The texts are kept apart from the browser's history, because the history drops entries.
 * For example, picking an example after Back drops every entry that Forward led to.
 *
 * A *session* begins with the first edit of an example or a link's text, or with an edit that replaces the whole text.
 * Pasting and deleting are edits too. Each edit updates the session's kept text.
 *
 * Undo never shortens or replaces a kept text. So a session gets a second kept text if Undo leads too far from the first.
 */

import { invertedEffects } from "@codemirror/commands";
import { type ChangeSet, type Extension, StateEffect, StateField } from "@codemirror/state";
import { EditorView, type ViewUpdate } from "@codemirror/view";
import { readStored, removeStored, writeStored } from "./tabStorage";

/** Holds a JSON array of `KeptText`, newest first. */
const KEY = "splat-ls typed texts v2";
/** Holds the single plain text that version 0.20.0 kept. */
const V1_KEY = "splat-ls typed text";
const MAX_SESSIONS = 5;
const MAX_TEXTS_PER_SESSION = 2;

interface KeptText {
  session: number;
  text: string;
}

const setSession = StateEffect.define<number | null>();

/** The session of the editor's text, or null if the text isn't typed. */
const sessionField = StateField.define<number | null>({
  create: () => null,
  update(session, transaction) {
    // The last effect wins, because one Undo can revert several edits, and reverts the oldest edit last.
    const effect = transaction.effects.filter((candidate) => candidate.is(setSession)).at(-1);
    if (effect !== undefined) {
      return effect.value;
    }
    // A fix begins no session, because trying the examples' fixes mustn't push out the user's own code.
    if (!transaction.docChanged || transaction.isUserEvent("input.fix")) {
      return session;
    }
    if (transaction.newDoc.toString().trim() === "") {
      return null; // A blank text has nothing to restore.
    }
    if (session === null || retainedLength(transaction.changes) === 0) {
      return Math.random();
    }
    return session;
  },
});

/** Undo and Redo restore the session along with the text, because both can lead to an example or to another session. */
const restoreOnUndo = invertedEffects.of(({ docChanged, startState }) => {
  return docChanged ? [setSession.of(startState.field(sessionField))] : [];
});

export class TypedTexts {
  /** The kept texts, while the storage is full or blocked. */
  #unsaved: KeptText[] | undefined;

  /** The typed texts, newest first and without duplicates. */
  get texts(): string[] {
    return [...new Set(this.#read().map(({ text }) => text))];
  }

  /** Returns the extension that follows the editor's text. */
  extension(): Extension {
    return [
      sessionField.init(({ doc }) => this.#sessionOf(doc.toString())),
      restoreOnUndo,
      EditorView.updateListener.of((update) => this.#follow(update)),
    ];
  }

  /** Returns the effect for a transaction in which the page shows `text`. Without the effect, `text` counts as typed. */
  shownByPage(text: string): StateEffect<number | null> {
    return setSession.of(this.#sessionOf(text));
  }

  #sessionOf(text: string): number | null {
    return this.#read().find((kept) => kept.text === text)?.session ?? null;
  }

  #follow({ docChanged, state, startState, changes, transactions }: ViewUpdate): void {
    const session = state.field(sessionField);
    if (!docChanged || session === null) {
      return;
    }
    const edit = { session, oldText: startState.doc.toString(), text: state.doc.toString(), changes };
    // Only Undo, Redo and `shownByPage` set the session with an effect.
    const isRevisit = transactions.some(({ effects }) => effects.some((effect) => effect.is(setSession)));
    this.#write(isRevisit ? afterRevisit(this.#read(), edit) : afterTyping(this.#read(), edit));
  }

  #read(): KeptText[] {
    if (this.#unsaved !== undefined) {
      return this.#unsaved;
    }
    const stored = readStored(KEY);
    if (stored !== undefined) {
      return JSON.parse(stored);
    }
    const text = readStored(V1_KEY);
    return text === undefined ? [] : [{ session: 0, text }];
  }

  #write(keptTexts: KeptText[]): void {
    if (writeStored(KEY, JSON.stringify(keptTexts))) {
      this.#unsaved = undefined;
      removeStored(V1_KEY);
    } else {
      this.#unsaved = keptTexts;
    }
  }
}

interface Edit extends KeptText {
  oldText: string;
  changes: ChangeSet;
}

function afterTyping(keptTexts: KeptText[], { session, oldText, text }: Edit): KeptText[] {
  const ofSession = keptTexts.filter((kept) => kept.session === session);
  // Typing after Undo only overwrites a kept text if Undo took back a typo, because Redo is no longer possible.
  // For example, a pasted block stays in the menu if the user undoes the paste and types a space.
  const continued =
    ofSession.find((kept) => kept.text === oldText) ?? ofSession.find((kept) => lacksAtMostOneWord(oldText, kept.text));
  const others = keptTexts.filter((kept) => kept !== continued);
  return withinLimits([{ session, text }, ...others]);
}

/** Keeps a text that Undo or Redo has brought back, such as lines that were deleted by mistake. */
function afterRevisit(keptTexts: KeptText[], { session, oldText, text, changes }: Edit): KeptText[] {
  const newest = keptTexts.find((kept) => kept.session === session);
  if (keptTexts.some((kept) => kept.text === text)) {
    return keptTexts;
  }
  // A shorter text only counts if it has got back several words, because each step of Undo would add an entry otherwise.
  // For example, Undo brings back the lines that a longer paste has replaced.
  const regainsWords = !lacksAtMostOneWord(oldText, text);
  if (newest !== undefined && text.length <= newest.text.length && (!regainsWords || newest.text.includes(text))) {
    return keptTexts;
  }
  const extendsNewest = oldText === newest?.text && retainedLength(changes) === oldText.length;
  const others = extendsNewest ? keptTexts.filter((kept) => kept !== newest) : keptTexts;
  return [{ session, text }, ...others];
}

/** Limits each session separately, so that a session with many uses of Undo can't push out the others. */
function withinLimits(keptTexts: KeptText[]): KeptText[] {
  const counts = new Map<number, number>();
  return keptTexts.filter(({ session }) => {
    const count = counts.get(session) ?? 0;
    if (count === 0 && counts.size === MAX_SESSIONS) {
      return false;
    }
    counts.set(session, count + 1);
    return count < MAX_TEXTS_PER_SESSION;
  });
}

/** Returns whether `text` has all of `original`, except for one word at most. */
function lacksAtMostOneWord(text: string, original: string): boolean {
  const start = commonPrefixLength(text, original);
  let end = original.length;
  for (let textEnd = text.length; textEnd > start && end > start && text[textEnd - 1] === original[end - 1]; textEnd--) {
    end--;
  }
  return !/\s/.test(original.slice(start, end).trim());
}

export function commonPrefixLength(first: string, second: string): number {
  let length = 0;
  while (length < first.length && first[length] === second[length]) {
    length++;
  }
  return length;
}

/** Returns how many characters of the old text `changes` leaves in place. */
function retainedLength(changes: ChangeSet): number {
  let retained = 0;
  changes.iterGaps((_oldStart, _newStart, length) => (retained += length));
  return retained;
}
