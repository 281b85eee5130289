/**
 * Keeps the last text that the user has typed in this tab, for the menu of examples.
 *
 * The text is kept apart from the browser's history, because the history drops entries.
 * For example, picking an example after Back drops every entry that Forward led to.
 *
 * Each edit by the user makes the editor's text *typed*. Pasting and deleting count too.
 * An example or a link's text isn't typed, so showing one doesn't replace the kept text.
 */

import { invertedEffects } from "@codemirror/commands";
import { type Extension, StateEffect, StateField } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import { readStored, writeStored } from "./tabStorage";

const KEY = "splat-ls typed text";

const setTyped = StateEffect.define<boolean>();
const isTyped = StateField.define<boolean>({
  create: () => false,
  update(wasTyped, transaction) {
    // The last effect wins, because one Undo can revert several edits, and reverts the oldest edit last.
    const effect = transaction.effects.filter((candidate) => candidate.is(setTyped)).at(-1);
    if (effect !== undefined) {
      return effect.value;
    }
    // A fix isn't typing, because trying an example's fix mustn't replace the user's own code.
    if (!transaction.docChanged || transaction.isUserEvent("input.fix")) {
      return wasTyped;
    }
    return true;
  },
});

/** Undo and Redo restore `isTyped` along with the text, because both can lead to an example or to typed text. */
const restoreOnUndo = invertedEffects.of(({ docChanged, startState }) => {
  return docChanged ? [setTyped.of(startState.field(isTyped))] : [];
});

export class TypedText {
  /** The copy for a storage that's full or blocked. */
  #inMemory: string | undefined;

  /** The last typed text, or undefined if the user hasn't typed yet. */
  get text(): string | undefined {
    return readStored(KEY) ?? this.#inMemory;
  }

  /** Returns the extension that follows the editor's text. */
  extension(): Extension {
    const listener = EditorView.updateListener.of(({ state, docChanged }) => {
      if (docChanged && state.field(isTyped)) {
        this.#keep(state.doc.toString());
      }
    });
    return [isTyped.init(({ doc }) => doc.toString() === this.text), restoreOnUndo, listener];
  }

  /** Returns the effect for a transaction in which the page shows `text`. Without the effect, `text` counts as typed. */
  shownByPage(text: string): StateEffect<boolean> {
    return setTyped.of(text === this.text);
  }

  #keep(text: string): void {
    // A blank text doesn't replace the kept text, because a blank text has nothing to restore.
    if (text.trim() !== "") {
      this.#inMemory = text;
      writeStored(KEY, text);
    }
  }
}
