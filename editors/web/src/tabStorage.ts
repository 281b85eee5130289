/** Keeps texts in `sessionStorage`, which belongs to one tab and survives a reload. */

export function readStored(key: string): string | undefined {
  return tabStorage()?.getItem(key) ?? undefined;
}

/** The caller needs a second copy of `text`, because the storage can be full or blocked. */
export function writeStored(key: string, text: string): void {
  const storage = tabStorage();
  try {
    storage?.setItem(key, text);
  } catch {
    // The storage is full. Remove the older text, because that text would win over the caller's newer copy.
    storage?.removeItem(key);
  }
}

/** Returns undefined if the user has blocked site data. */
function tabStorage(): Storage | undefined {
  try {
    return sessionStorage;
  } catch {
    return undefined;
  }
}
