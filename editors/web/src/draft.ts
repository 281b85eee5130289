/** Keeps a text that isn't in the address yet. Each entry in the browser's history has its own draft. */

const storage = tabStorage();

/** Gives the current entry an ID in `history.state`, unless it has one. The ID is the key of the entry's draft. */
export function identifyEntry(): void {
  if (history.state === null) {
    history.replaceState(`splat-ls ${Math.random()}`, "");
  }
}

export function readDraft(): string | undefined {
  return storage?.getItem(history.state) ?? undefined;
}

export function writeDraft(text: string): void {
  storage?.setItem(history.state, text);
}

export function removeDraft(): void {
  storage?.removeItem(history.state);
}

/** Returns undefined if the user has blocked site data. The page then only has the address. */
function tabStorage(): Storage | undefined {
  try {
    return sessionStorage;
  } catch {
    return undefined;
  }
}
