/** Labels each copy in the menu with its size, and with a line that sets the copy apart. */

export interface LabeledCopy {
  text: string;
  size: string;
  line: string;
}

/** The number of characters that fit in a line of the menu, even on a phone. */
const VISIBLE_LENGTH = 30;
/** The number of characters that a shortened line shows before its difference. */
const CONTEXT_LENGTH = 16;

export function labelCopies(copies: string[], examples: string[]): LabeledCopy[] {
  const textsByLine = countTextsByLine([...copies, ...examples]);
  const allLines = [...textsByLine.keys()];
  return copies.map((text) => ({
    text,
    size: sizeOf(text),
    line: excerpt(rarestLine(text, textsByLine), allLines),
  }));
}

function sizeOf(text: string): string {
  const count = text.trim().split("\n").length;
  return count === 1 ? "1 line" : `${count} lines`;
}

/** Returns how many of `texts` have each line. */
function countTextsByLine(texts: string[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const line of texts.flatMap(distinctLines)) {
    counts.set(line, (counts.get(line) ?? 0) + 1);
  }
  return counts;
}

/**
 * Returns the first of the lines of `text` that the fewest texts have.
 *
 * A common line identifies nothing. For example, many texts start with `locals {`.
 */
function rarestLine(text: string, textsByLine: Map<string, number>): string {
  const lines = distinctLines(text);
  lines.sort((first, second) => textsByLine.get(first)! - textsByLine.get(second)!);
  return lines[0]!; // No copy is blank.
}

/** Cuts off the start of `line`, if the menu would otherwise hide where `line` differs from a similar line. */
function excerpt(line: string, allLines: string[]): string {
  const otherLines = allLines.filter((other) => other !== line);
  const sharedLength = otherLines.reduce((longest, other) => Math.max(longest, commonPrefixLength(line, other)), 0);
  if (sharedLength < VISIBLE_LENGTH) {
    return line;
  }
  // Count code points, because a cut between two code units can split an emoji.
  const context = [...line.slice(0, sharedLength)].slice(-CONTEXT_LENGTH).join("");
  return `…${context}${line.slice(sharedLength)}`;
}

/** Returns the lines that aren't blank, each once, with single spaces and without indentation. */
function distinctLines(text: string): string[] {
  const lines = text.split("\n").map((line) => line.trim().replace(/\s+/g, " "));
  return [...new Set(lines)].filter((line) => line !== "");
}

function commonPrefixLength(first: string, second: string): number {
  let length = 0;
  while (length < first.length && first[length] === second[length]) {
    length++;
  }
  return length;
}
