/** Keeps the old idioms that aren't converted automatically. They aren't findings, so they get no underline. */

import type { LSPPlugin } from "@codemirror/lsp-client";
import { StateEffect, StateField } from "@codemirror/state";
import type * as lsp from "vscode-languageserver-protocol";
import type { Range } from "./range";

export interface StayingIdiom extends Range {
  /** A clause that can follow "because". */
  reason: string;
}

/** The server's diagnostics, with the field that python/playground.py adds. That field is null during typing. */
export interface Published extends lsp.PublishDiagnosticsParams {
  stayingIdioms: { range: lsp.Range; reason: string }[] | null;
}

const setIdioms = StateEffect.define<StayingIdiom[]>();

export const stayingIdioms = StateField.define<StayingIdiom[]>({
  create: () => [],
  update(idioms, { changes, effects }) {
    const effect = effects.find((each) => each.is(setIdioms));
    if (effect) {
      return effect.value;
    }
    // Drop an edited idiom until the next check, because its reason may no longer hold.
    const untouched = idioms.filter(({ from, to }) => !changes.touchesRange(from, to));
    return untouched.map(({ from, to, reason }) => ({ from: changes.mapPos(from), to: changes.mapPos(to), reason }));
  },
});

/** Returns the effects that replace the editor's idioms with the published ones. */
export function updateStayingIdioms(plugin: LSPPlugin, published: Published): StateEffect<StayingIdiom[]>[] {
  if (published.stayingIdioms === null) {
    return [];
  }
  const idioms = published.stayingIdioms.map(({ range, reason }) => ({
    from: plugin.fromPosition(range.start),
    to: plugin.fromPosition(range.end),
    reason,
  }));
  return [setIdioms.of(idioms)];
}
