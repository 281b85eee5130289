/** Keeps texts in `sessionStorage`, which belongs to one tab and survives a reload. */

export function readStored(key: string): string | undefined {
  return tabStorage()?.getItem(key) ?? undefined;
}

/** Returns false if the storage is full or blocked. An older text under `key` then stays. */
export function writeStored(key: string, text: string): boolean {
  const storage = tabStorage();
  try {
    storage?.setItem(key, text);
    return storage !== undefined;
  } catch {
    return false;
  }
}

export function removeStored(key: string): void {
  tabStorage()?.removeItem(key);
}

/** Returns undefined if the user has blocked site data, or has turned the storage off. */
function tabStorage(): Storage | undefined {
  try {
    return sessionStorage ?? undefined; // Despite its type, `sessionStorage` is null where it's turned off.
  } catch {
    return undefined;
  }
}
