/** Labels a typed text in the menu: a title, and the lines that set the text apart from the examples and the other texts. */

import { commonPrefixLength } from "./typedTexts";

export interface Example {
  name: string;
  text: string;
}

const MAX_LINES = 2;
/** The number of characters that fit in a line of the menu. */
const VISIBLE_LENGTH = 32;

export function typedLabel(text: string, typedTexts: string[], examples: Example[]): HTMLElement[] {
  const lines = linesOf(text);
  const otherLines = typedTexts.filter((other) => other !== text).flatMap(linesOf);
  const example = editedExample(text, examples);
  if (example === undefined) {
    const count = text.trim().split("\n").length;
    const title = element("span", `Your code, ${count} ${count === 1 ? "line" : "lines"}`);
    // Lines that an example has too come last, because such lines identify nothing. For example, `locals {`.
    const exampleLines = examples.flatMap((candidate) => linesOf(candidate.text));
    return [title, ...excerpts("code", unseenFirst(lines, exampleLines), otherLines)];
  }

  const title = element("span", `${example.name}, edited`);
  const exampleLines = linesOf(example.text);
  const added = without(lines, exampleLines);
  if (added.length > 0) {
    return [title, ...excerpts("code", added, [...exampleLines, ...otherLines])];
  }
  return [title, ...excerpts("del", without(exampleLines, lines), [])];
}

/** Returns the example that's most like `text`, if the two have over half of their words in common. */
function editedExample(text: string, examples: Example[]): Example | undefined {
  const words = wordsOf(text);
  let best: Example | undefined;
  let bestShare = 0.5;
  for (const example of examples) {
    const exampleWords = wordsOf(example.text);
    const common = [...exampleWords].filter((word) => words.has(word)).length;
    const share = common / (words.size + exampleWords.size - common);
    if (share > bestShare) {
      best = example;
      bestShare = share;
    }
  }
  return best;
}

function wordsOf(text: string): Set<string> {
  return new Set(text.match(/\w+/g));
}

function excerpts(tag: "code" | "del", lines: string[], otherLines: string[]): HTMLElement[] {
  const shown = unseenFirst(lines, otherLines).slice(0, MAX_LINES);
  return shown.map((line) => element(tag, excerpt(line, otherLines)));
}

/** Cuts off the start of a long line, if the menu would otherwise hide where the line differs from a similar one. */
function excerpt(line: string, otherLines: string[]): string {
  const shared = otherLines.reduce((longest, other) => Math.max(longest, commonPrefixLength(line, other)), 0);
  const start = shared - VISIBLE_LENGTH / 2;
  if (line.length <= VISIBLE_LENGTH || shared === line.length || start <= 0) {
    return line;
  }
  return `…${line.slice(start)}`;
}

/** Returns the lines that aren't blank, with single spaces and without indentation. */
function linesOf(text: string): string[] {
  const lines = text.split("\n").map((line) => line.trim().replace(/\s+/g, " "));
  return lines.filter((line) => line !== "");
}

function without(lines: string[], unwanted: string[]): string[] {
  const excluded = new Set(unwanted);
  return lines.filter((line) => !excluded.has(line));
}

function unseenFirst(lines: string[], seen: string[]): string[] {
  return [...new Set([...without(lines, seen), ...lines])];
}

function element(tag: string, text: string): HTMLElement {
  const created = document.createElement(tag);
  created.textContent = text;
  return created;
}
