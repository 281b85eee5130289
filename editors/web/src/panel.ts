/** Explains the expression at the cursor or the mouse, offers other ways to write it, and lists the findings and the idioms that stay. */

import { type Diagnostic, forEachDiagnostic, setDiagnosticsEffect } from "@codemirror/lint";
import { LSPPlugin } from "@codemirror/lsp-client";
import { type Extension, StateEffect, StateField, type Text as Doc } from "@codemirror/state";
import { Decoration, EditorView, type Tooltip, hoverTooltip } from "@codemirror/view";
import { highlightCode } from "@lezer/highlight";
import type { CodeAction, Hover, MarkupContent } from "vscode-languageserver-protocol";
import { applyEdits } from "./editor";
import { isChecked } from "./findings";
import { colors, hcl } from "./hcl";
import { patchChildren } from "./patch";
import type { Range } from "./range";
import { type StayingIdiom, stayingIdioms } from "./stayingIdioms";

const NOTHING_HERE = "Move the cursor to a splat to see what it means, or to any expression to see its value.";
const SHOWN_ENTRIES = 100;
const DOUBLE_CLICK_MILLISECONDS = 500;
const DOUBLE_CLICK_PIXELS = 30;
/** The server's command for an action's message, which is the command's only argument. */
const SHOW_MESSAGE = "splat-ls.showMessage";

/** The paragraphs of a hover other than its sentence and its notes, which may be missing. */
const CODE_BLOCK = /^(`{3,})terraform\n(.*)\n\1$/;
const RESULT = /^(?<label>Type|Type by default|Value|By default|As written[^:]*):(?: (`+)(?!`)( ?)(?<line>.*)\3\2|\n(`{3,})terraform\n(?<lines>.*)\n\5| (?<words>.*))$/s;
/** The words before a repair. They include its warnings and its place, as in "Probably meant (sorted by key), instead of `x[*]`". */
const REPAIR_LABEL = /Probably meant(?: \([^()]*\))?(?:, .*)?(?=:$)/;
/** The end of a sentence that introduces code. The playground has headings for that. */
const LEAD_IN = /\. (?:It means|Probably meant.*):$/;
/** The warnings at the end of a fix's title, as in "Use `x` (sorted by key)". */
const WARNINGS = /(?<=`) \([^()]*\)$/;

/** The code that the panel explains has a background. */
const explain = StateEffect.define<Range | undefined>();
const explained = StateField.define({
  create: () => Decoration.none,
  update(marks, { changes, effects }) {
    const effect = effects.find((each) => each.is(explain));
    const range = effect?.value as Range | undefined;
    return effect ? Decoration.set(range ? Decoration.mark({ class: "explained" }).range(range.from, range.to) : []) : marks.map(changes);
  },
  provide: (field) => EditorView.decorations.from(field),
});

/** The text that an action has produced, and the action's message. */
interface Outcome {
  doc: Doc;
  message: string;
}

const setOutcome = StateEffect.define<Outcome>();
const lastOutcome = StateField.define<Outcome | undefined>({
  create: () => undefined,
  update: (outcome, { effects }) => effects.find((effect) => effect.is(setOutcome))?.value ?? outcome,
});

type Children = (Node | string)[];

/** Keeps `warning` up to date with the last action, `here` with the cursor, and `all` with the findings. They scroll in `side`. */
export function panel(side: HTMLElement, warning: HTMLElement, here: HTMLElement, all: HTMLElement): Extension {
  let isAsking = false;
  let isOutdated = false;

  async function update(view: EditorView): Promise<void> {
    isOutdated = true;
    while (isOutdated && !isAsking) {
      isOutdated = false;
      isAsking = true;
      const { head } = view.state.selection.main;
      const [meaning, actions] = await Promise.all([askMeaning(view, head), askActions(view, head)]);
      isAsking = false;
      if (!isOutdated) {
        view.dispatch({ effects: explain.of(meaning.range) });
        const parts = [...messages(view, head), ...explanation(meaning, view, head, actions)];
        patchChildren(here, parts.length > 0 ? parts : [new Text(NOTHING_HERE)]);
        patchChildren(all, [...list(view)]);
      }
    }
  }

  const listener = EditorView.updateListener.of(({ view, docChanged, selectionSet, transactions }) => {
    const hasFindings = transactions.some(({ effects }) => effects.some((effect) => effect.is(setDiagnosticsEffect)));
    // Scroll up to `here` after an edit or a move of the cursor, because the user may have scrolled down to a fix.
    // Don't scroll for new findings, because they can arrive while the user reads the list.
    if (docChanged || selectionSet) {
      side.scrollTo(0, 0);
    }
    // Remove the verdict on the old text at once, because the server's answers can take seconds.
    if (docChanged) {
      patchChildren(all, [...list(view)]);
    }
    if (docChanged || selectionSet || hasFindings) {
      void update(view);
    }
    patchChildren(warning, actionMessage(view));
  });
  ignoreSecondClicks(side);
  return [explained, lastOutcome, listener, hoverTooltip(tooltip)];
}

/**
 * Ignores the second click of a double click or a double tap, if that click lands in `side`.
 *
 * The first click changes the panel, so the second would press a button that the user hasn't seen.
 * For example, "Convert to a for expression" takes the place of a fix that has just been applied.
 */
function ignoreSecondClicks(side: HTMLElement): void {
  let previous: MouseEvent | undefined;
  const onClick = (click: MouseEvent): void => {
    if (previous && isDoubleClick(previous, click) && side.contains(click.target as Node)) {
      click.stopPropagation();
    }
    previous = click;
  };
  // Listen to the whole page, because the first click can close the menu of examples, which covers the panel.
  document.addEventListener("click", onClick, { capture: true });
  // A key between two clicks makes them separate. That includes a key that presses a button.
  document.addEventListener("keydown", () => (previous = undefined), { capture: true });
}

function isDoubleClick(first: MouseEvent, second: MouseEvent): boolean {
  const distance = Math.hypot(second.clientX - first.clientX, second.clientY - first.clientY);
  return second.timeStamp - first.timeStamp < DOUBLE_CLICK_MILLISECONDS && distance < DOUBLE_CLICK_PIXELS;
}

async function tooltip(view: EditorView, position: number): Promise<Tooltip | null> {
  if (matchMedia("(hover: none)").matches) {
    return null;
  }
  const parts = [...messages(view, position), ...explanation(await askMeaning(view, position), view, position)];
  return parts.length > 0 ? { pos: position, above: true, create: () => ({ dom: element("div", "explanation", ...parts) }) } : null;
}

// ---------------------------------------------------------------------------------- the questions

/** A hover. `code` does the same as the expression, and `repair` is what was probably meant. */
interface Meaning {
  range?: Range;
  sentence?: string;
  notes?: string[];
  code?: string;
  repair?: { label: string; code: string };
  results?: { label: string; text: string }[];
}

async function askMeaning(view: EditorView, offset: number): Promise<Meaning> {
  const plugin = LSPPlugin.get(view)!;
  const { doc } = view.state; // By the time of the answer, the text may no longer have its lines.
  const params = { textDocument: { uri: plugin.uri }, position: plugin.toPosition(offset) };
  const hover = await plugin.client.request<object, Hover | null>("textDocument/hover", params);
  if (!hover) {
    return {};
  }
  const parts = (hover.contents as MarkupContent).value.split("\n\n");
  const [sentence, ...laterText] = parts.filter((part) => !CODE_BLOCK.test(part) && !RESULT.test(part));
  const notes = laterText.filter((part) => !REPAIR_LABEL.test(part));
  const blocks = parts.flatMap((part) => CODE_BLOCK.exec(part)?.[2] ?? []);
  const [repairLabel] = parts.flatMap((part) => REPAIR_LABEL.exec(part)?.[0] ?? []);
  const repair = repairLabel ? { label: repairLabel, code: blocks.pop()! } : undefined;
  const results = parts.flatMap((part) => {
    const found = RESULT.exec(part)?.groups;
    return found ? [{ label: found.label!, text: found.line ?? found.lines ?? found.words! }] : [];
  });
  const { start, end } = hover.range!;
  return { range: { from: plugin.fromPosition(start, doc), to: plugin.fromPosition(end, doc) }, sentence, notes, code: blocks[0], repair, results };
}

function askActions(view: EditorView, offset: number): Promise<CodeAction[]> {
  const { client, uri, toPosition } = LSPPlugin.get(view)!;
  const position = toPosition(offset, view.state.doc);
  const range = { start: position, end: position };
  return client.request("textDocument/codeAction", { textDocument: { uri }, range, context: { diagnostics: [] } });
}

function findings(view: EditorView): Diagnostic[] {
  const found: Diagnostic[] = [];
  forEachDiagnostic(view.state, (diagnostic, from, to) => found.push({ ...diagnostic, from, to }));
  return found;
}

function findingsAt(view: EditorView, position: number): Diagnostic[] {
  return findings(view).filter(({ from, to }) => from <= position && position <= to);
}

function stayingIdiomsAt(view: EditorView, position: number): StayingIdiom[] {
  return view.state.field(stayingIdioms).filter(({ from, to }) => from <= position && position <= to);
}

/** Returns the smallest range that contains all of `ranges`, or undefined if there are none. */
function spanning(ranges: Range[]): Range | undefined {
  if (ranges.length === 0) {
    return undefined;
  }
  return { from: Math.min(...ranges.map(({ from }) => from)), to: Math.max(...ranges.map(({ to }) => to)) };
}

// ------------------------------------------------------------------------------------- the answers

/**
 * Returns the last action's message, or nothing if the editor has another text than the action has produced.
 *
 * The message is about that text. For example, Undo removes the message, and Redo brings the message back.
 */
function actionMessage({ state }: EditorView): HTMLElement[] {
  const outcome = state.field(lastOutcome);
  if (!outcome?.message || !outcome.doc.eq(state.doc)) {
    return [];
  }
  return [element("p", "", element("strong", "", "Warning:"), " ", ...inline(outcome.message))];
}

function* messages(view: EditorView, position: number): Generator<HTMLElement> {
  for (const { severity, message, source } of findingsAt(view, position)) {
    yield element("p", `finding ${severity}`, ...inline(withoutReplacement(message)), element("small", "", source!));
  }
  for (const { reason } of stayingIdiomsAt(view, position)) {
    yield element("p", "", ...inline(`This old idiom isn't converted automatically, because ${reason}`));
  }
}

/** Yields what an expression means, and buttons for the actions. */
function* explanation(meaning: Meaning, view: EditorView, position: number, actions: CodeAction[] = []): Generator<HTMLElement> {
  const found = findingsAt(view, position);
  const hasMistake = found.some(({ severity }) => severity === "error" || severity === "warning");
  const isWrong = hasMistake || showsMistake(meaning);
  const menu = menuOf(actions, isWrong);
  const expression = spanning(meaning.range ? [meaning.range, ...found] : found);
  const hasFixes = menu.fixes.length > 0;
  const shown = { findingTexts: found.map(({ message }) => withoutReplacement(message)), hasMistake, hasFixes };

  // Keep the note on a fixable idiom in a tooltip, because a tooltip has no button that shows the modern form.
  const fixableIdioms = hasFixes ? found.filter(({ source }) => source === "legacy-idiom") : [];
  const idioms = [...fixableIdioms, ...stayingIdiomsAt(view, position)];
  if (idioms.length === 0) {
    yield* facts(meaning, shown);
    yield* sections(view, menu, expression).flat();
    return;
  }
  // Put an idiom's first buttons before the facts, because a quoted `count` can fill the panel of a phone.
  const [firstSection = [], ...laterSections] = sections(view, withWarningOnce(menu), expression);
  yield* firstSection;
  yield* facts(withoutIdiomNote(meaning, idioms), shown);
  yield* laterSections.flat();
}

/** Returns whether the hover's code does the same as the expression, instead of showing a mistake. */
function isSame({ sentence = "", repair }: Meaning): boolean {
  return repair === undefined && !sentence.endsWith(":");
}

function showsMistake(meaning: Meaning): boolean {
  return !isSame(meaning) || (meaning.sentence ?? "").startsWith("Fails");
}

/**
 * Drops the note on an idiom, because the panel already shows that idiom's reason, or its modern form on a button.
 *
 * Only a hover that starts with the idiom has such a note, which comes last. For example, the hover of `join` does.
 */
function withoutIdiomNote(meaning: Meaning, idioms: Range[]): Meaning {
  const hasNote = idioms.some(({ from }) => from === meaning.range?.from);
  if (!hasNote || showsMistake(meaning)) {
    return meaning;
  }
  // Count the sentence as a paragraph, because the note can be the only text in the hover of `concat(x[*].id, [""])[0]`.
  const [sentence, ...notes] = [meaning.sentence ?? "", ...(meaning.notes ?? [])].slice(0, -1);
  return { ...meaning, sentence, notes };
}

/** What the panel shows besides a hover. */
interface Shown {
  findingTexts: string[];
  hasMistake: boolean;
  hasFixes: boolean;
}

/** Yields the parts of a hover. */
function* facts(meaning: Meaning, { findingTexts, hasMistake, hasFixes }: Shown): Generator<HTMLElement> {
  const { sentence = "", notes = [], code, repair, results = [] } = meaning;
  const newSentences = withoutFindings(sentence, findingTexts);
  if (isSame(meaning) && newSentences !== "") {
    yield element("p", "sentence", ...inline(newSentences));
  } else if (!isSame(meaning) && !hasMistake) {
    // Say what's wrong, because no finding at this position does.
    // For example, the finding of `[for w in x[*].id : w.id]` is at `w.id`, not at `for`.
    yield element("p", "sentence", ...inline(sentence.replace(LEAD_IN, "")));
  }
  for (const note of notes) {
    yield element("p", "", ...inline(note));
  }
  for (const { label, text } of results) {
    yield element("h2", "", label);
    yield element("pre", "", colored(text));
  }
  const isWrong = hasMistake || showsMistake(meaning);
  if (code !== undefined && !(isSame(meaning) && isWrong)) {
    yield element("h2", "", isSame(meaning) ? "The same as" : "It means");
    yield element("pre", "", colored(code));
  }
  // A fix's button shows the repair, too. But next to what a legacy splat means, its `for` shows the difference.
  if (repair !== undefined && (code !== undefined || !hasFixes)) {
    yield element("h2", "", ...inline(repair.label));
    yield element("pre", "", colored(repair.code));
  }
}

/**
 * Drops the messages of findings from a hover's sentences, because the panel shows those findings right above.
 *
 * A reason after a message stays. For example, "Fails when `var.on` is false: `x` has no instances" keeps its second half.
 */
function withoutFindings(sentences: string, findingTexts: string[]): string {
  const kept = sentences.split(". ").flatMap((sentence) => {
    if (findingTexts.includes(sentence)) {
      return [];
    }
    const repeated = findingTexts.find((text) => sentence.startsWith(`${text}: `));
    return repeated ? capitalized(sentence.slice(`${repeated}: `.length)) : sentence;
  });
  return kept.join(". ");
}

interface Menu {
  fixes: CodeAction[];
  rewrites: CodeAction[];
  ignores: CodeAction[];
}

/** Sorts the actions by what they do. A rewrite keeps a mistake, so wrong code gets none. */
function menuOf(actions: CodeAction[], isWrong: boolean): Menu {
  const ignores = actions.filter(({ title }) => title.startsWith("Ignore "));
  const fixes = actions.filter((action) => action.kind === "quickfix" && !ignores.includes(action));
  const rewrites = isWrong ? [] : actions.filter(({ kind }) => kind !== "quickfix");
  return { fixes, rewrites, ignores };
}

/**
 * Puts each rewrite that repeats a fix's warning right below that fix, and labels the rewrite "same warning".
 *
 * For example, "Convert old idioms in this file" has the same warning as the fix that writes `try`.
 */
function withWarningOnce(menu: Menu): Menu {
  const fixes: CodeAction[] = [];
  let rewrites = menu.rewrites;
  for (const fix of menu.fixes) {
    fixes.push(fix);
    const warning = WARNINGS.exec(fix.title)?.[0];
    if (warning !== undefined) {
      const repeating = rewrites.filter(({ title }) => title.endsWith(warning));
      fixes.push(...repeating.map((rewrite) => ({ ...rewrite, title: rewrite.title.replace(warning, " (same warning)") })));
      rewrites = rewrites.filter((rewrite) => !repeating.includes(rewrite));
    }
  }
  return { ...menu, fixes, rewrites };
}

/** Returns a heading and a list of buttons for each part of the menu that has actions. */
function sections(view: EditorView, { fixes, rewrites, ignores }: Menu, expression: Range | undefined): HTMLElement[][] {
  const groups = Object.entries({ "Fix it": fixes, "Rewrite it": rewrites, "Keep it": ignores });
  return groups
    .filter(([, group]) => group.length > 0)
    .map(([heading, group]) => [element("h2", "", heading), buttons(view, group, group === ignores ? undefined : expression)]);
}

/** Returns a button for each action. `expression` is the code that the panel goes on explaining after an action. */
function buttons(view: EditorView, actions: CodeAction[], expression: Range | undefined): HTMLElement {
  const { doc } = view.state;
  const items = actions.map(({ title, edit, command }) => {
    const apply = (): void => {
      if (view.state.doc === doc) { // Otherwise, there are new buttons in a moment.
        applyEdits(view, Object.values(edit!.changes!).flat(), expression);
        const message = command?.command === SHOW_MESSAGE ? String(command.arguments![0]) : "";
        view.dispatch({ effects: setOutcome.of({ doc: view.state.doc, message }) });
      }
    };
    return element("li", "", button(view, apply, ...inline(title.replace(/^Use /, ""))));
  });
  return element("ul", "", ...items);
}

function* list(view: EditorView): Generator<HTMLElement> {
  const found = findings(view);
  yield element("h2", "", isChecked(view.state) ? verdict(found.length) : "Checking…");
  yield* entries(view, found);
  const staying = view.state.field(stayingIdioms);
  if (staying.length > 0) {
    const subject = staying.length === 1 ? "1 old idiom isn't" : `${staying.length} old idioms aren't`;
    yield element("h2", "", `${subject} converted automatically, which is often fine`);
    yield* entries(view, staying.map(({ from, to, reason }) => ({ from, to, severity: "hint", message: capitalized(reason) })));
  }
}

/** Yields a list with a button for each message. A button moves the cursor to the message's code. */
function* entries(view: EditorView, listed: Diagnostic[]): Generator<HTMLElement> {
  const items = listed.slice(0, SHOWN_ENTRIES).map(({ from, severity, message }) => {
    const show = (): void => view.dispatch({ selection: { anchor: from }, effects: EditorView.scrollIntoView(from, { y: "center" }) });
    const line = element("span", "line", `${view.state.doc.lineAt(from).number}`);
    return element("li", severity, button(view, show, line, element("span", "", ...inline(withoutReplacement(message)))));
  });
  yield element("ol", "", ...items);
  if (listed.length > SHOWN_ENTRIES) {
    yield element("p", "", `… and ${listed.length - SHOWN_ENTRIES} more`);
  }
}

function capitalized(clause: string): string {
  return clause.charAt(0).toUpperCase() + clause.slice(1);
}

function verdict(count: number): string {
  if (count === 0) {
    return "No findings";
  }
  return count === 1 ? "1 finding" : `${count} findings`;
}

/** Returns a message without the replacement at its end, which has a button. */
function withoutReplacement(message: string): string {
  return message.replace(/: use `.*$/, "");
}

// ------------------------------------------------------------------------------------ the elements

function button(view: EditorView, act: () => void, ...children: Children): HTMLElement {
  const made = element("button", "", ...children);
  made.onclick = () => {
    act();
    if (matchMedia("(hover: hover)").matches) {
      view.focus(); // On a phone, this would bring up the keyboard.
    }
  };
  return made;
}

/** Returns text with the code between its backticks in color. */
function inline(text: string): Children {
  const parts = text.split(/(?<!`)(`+)(?!`)(.+?)(?<!`)\1(?!`)/); // Text, backticks, code, text…
  return parts.map((part, index) => (index % 3 === 2 ? colored(part) : part)).filter((_, index) => index % 3 !== 1);
}

function colored(code: string): HTMLElement {
  const made = element("code", "");
  const add = (text: string, classes: string): void => made.append(classes ? element("span", classes, text) : text);
  highlightCode(code, hcl.parser.parse(code), colors, add, () => made.append("\n"));
  return made;
}

function element(name: string, classes: string, ...children: Children): HTMLElement {
  const made = document.createElement(name);
  made.className = classes;
  made.append(...children);
  return made;
}
