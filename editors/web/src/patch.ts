/**
 * Gives `parent` new children, but leaves each old child in place that looks the same as a new one.
 *
 * Replacing such a child would take away its focus, and would cancel a click that has begun on it.
 * A child that stays gets the new child's `onclick`, because buttons with the same title can make different edits.
 */
export function patchChildren(parent: Node, children: readonly Node[]): void {
  const unused = new Set(parent.childNodes);
  const patched = children.map((child) => {
    const old = [...unused].find((candidate) => canStandFor(candidate, child));
    if (old === undefined) {
      return child;
    }
    unused.delete(old);
    if (old instanceof HTMLElement && child instanceof HTMLElement) {
      old.onclick = child.onclick;
      patchChildren(old, [...child.childNodes]);
    }
    return old;
  });
  for (const old of unused) {
    old.remove();
  }
  for (const [index, child] of patched.entries()) {
    const present = parent.childNodes[index] ?? null;
    if (present !== child) {
      parent.insertBefore(child, present);
    }
  }
}

function canStandFor(old: Node, child: Node): boolean {
  // A list of findings or idioms stays even if it has gained or lost an entry, so that the other entries can stay.
  if (old instanceof HTMLOListElement && child instanceof HTMLOListElement) {
    return true;
  }
  return old.isEqualNode(child);
}
