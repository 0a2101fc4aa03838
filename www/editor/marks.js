/** @file Marks errors, highlighted lines and executed lines in the editor, and scrolls to given lines. */

import { setDiagnostics } from "@codemirror/lint";
import { EditorSelection, StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView } from "@codemirror/view";
import { foldBetween, folding, unfold } from "./folds.js";

/** @typedef {{ line: number, column: number, what: string, help: string }} Mistake Column 0 marks only the line. */

/** Number of context lines kept visible above a scroll target, if space allows. */
const LINES_ABOVE = 2;

/** Matches a reference in an error's help text to another unsupported feature that the program uses. */
const ALSO = /(?:`([^`]+)` )?\(line (\d+)\)/g;

/**
 * Creates a state field that gives lines a CSS class and tracks them across edits, and an effect that sets the lines.
 *
 * @param {string} name
 */
function lineClass(name) {
  /** @type {import("@codemirror/state").StateEffectType<number[]>} */
  const set = StateEffect.define();
  const mark = Decoration.line({ class: name });
  const field = StateField.define({
    create: () => Decoration.none,
    update(marks, { changes, effects, newDoc }) {
      const lines = effects.find((effect) => effect.is(set))?.value;
      if (!lines) return marks.map(changes);
      const present = [...new Set(/** @type {number[]} */ (lines))].filter((line) => line >= 1 && line <= newDoc.lines);
      return Decoration.set(present.map((line) => mark.range(newDoc.line(line).from)), true);
    },
    provide: (field) => EditorView.decorations.from(field),
  });
  return { set, field };
}

const [marked, failed, ran] = ["marked", "failed", "ran"].map(lineClass);

/** @type {import("@codemirror/state").StateEffectType<import("@codemirror/view").DecorationSet>} */
const setSkipped = StateEffect.define();

/** The skipped parts of executed lines, such as the body of a one-line `if`. */
const skippedParts = StateField.define({
  create: () => Decoration.none,
  update: (parts, { changes, effects }) => effects.find((effect) => effect.is(setSkipped))?.value ?? parts.map(changes),
  provide: (field) => EditorView.decorations.from(field),
});

/** Adds the editor class `has-run`, which dims the lines that did not run. */
const dimming = EditorView.editorAttributes.from(ran.field, (lines) => ({ class: lines.size > 0 ? "has-run" : "" }));

/**
 * Maps each scroll target requested by `scrollToLines` to the lines that it should reveal.
 *
 * @type {WeakMap<import("@codemirror/state").SelectionRange, number[]>}
 */
const wanted = new WeakMap();

/**
 * Returns the line to put at the top so that as many of `lines` as possible are visible. The first wins a tie.
 *
 * @param {import("@codemirror/view").BlockInfo[]} lines Ascending.
 * @param {number} room Viewport height in pixels.
 */
function bestTop(lines, room) {
  const counts = lines.map(({ top }) => lines.filter((line) => top <= line.top && line.bottom <= top + room).length);
  return lines[counts.indexOf(Math.max(...counts))];
}

/** Replaces CodeMirror's scrolling, which would also move the window. Scrolls past deep indentation if the line is too wide. */
const scrolling = EditorView.scrollHandler.of((view, range) => {
  const lines = wanted.get(range);
  if (!lines) return false;
  const { scrollDOM, contentDOM, defaultLineHeight, defaultCharacterWidth, state: { doc } } = view;
  const blocks = lines.map((line) => view.lineBlockAt(doc.line(Math.min(line, doc.lines)).from));
  const first = bestTop(blocks, scrollDOM.clientHeight);
  const spare = scrollDOM.clientHeight - (blocks[blocks.length - 1].bottom - first.top);
  const { text } = doc.lineAt(first.from);
  const fits = contentDOM.offsetLeft + (text.length + 2) * defaultCharacterWidth <= scrollDOM.clientWidth;
  scrollDOM.scrollTop = view.documentPadding.top + first.top - Math.min(Math.max(spare, 0), LINES_ABOVE * defaultLineHeight);
  const indentation = (text.length - text.trimStart().length) * defaultCharacterWidth;
  scrollDOM.scrollLeft = fits || indentation < scrollDOM.clientWidth / 4 ? 0 : indentation;
  return true;
});

/** The editor extensions that this module's functions require. */
export const marks = [marked.field, failed.field, ran.field, skippedParts, dimming, folding, scrolling];

/**
 * @param {EditorView} view
 * @param {[number, number][]} ranges First and last lines.
 */
export function markLines(view, ranges) {
  const all = Array.from({ length: view.state.doc.lines }, (_, index) => index + 1);
  view.dispatch({ effects: marked.set.of(all.filter((line) => ranges.some(([first, last]) => first <= line && line <= last))) });
}

/**
 * Marks each error's line and underlines the offending word, which shows the message on hover.
 *
 * @param {EditorView} view
 * @param {Mistake[]} reported
 */
export function markMistakes(view, reported) {
  const { state } = view;
  const mistakes = reported.flatMap((mistake) => [mistake, ...namedBy(mistake, state.doc)]);
  const placed = mistakes.filter(({ line, column }) => line >= 1 && line <= state.doc.lines && column >= 1);
  const diagnostics = placed.map(({ line, column, what, help }) => {
    const { text, from: start, to: end } = state.doc.line(line);
    const from = offsetOf(state.doc.line(line), column);
    const to = Math.min(end, from + (/^(\w+|.)/u.exec(text.slice(from - start))?.[0].length ?? 0));
    return { from, to, severity: /** @type {const} */ ("error"), message: `${what}\n${help}`.trim().replaceAll("`", "") };
  });
  view.dispatch(setDiagnostics(state, diagnostics), { effects: failed.set.of(mistakes.map(({ line }) => line)) });
}

/**
 * Returns an error for each additional source location mentioned in an error's help text.
 *
 * @param {Mistake} mistake
 * @param {import("@codemirror/state").Text} doc
 * @returns {Mistake[]}
 */
function namedBy({ help }, doc) {
  return [...help.matchAll(ALSO)].map(([, name, number]) => {
    const line = Number(number);
    const text = line >= 1 && line <= doc.lines ? doc.line(line).text : "";
    const at = name ? text.indexOf(name) : -1;
    return { line, column: at < 0 ? 0 : [...text.slice(0, at)].length + 1, what: help, help: "" };
  });
}

/**
 * @param {EditorView} view
 * @param {{ lines: number[], skipped: [line: number, from: number, to: number][] }} run
 */
export function markRun(view, { lines, skipped }) {
  const { doc } = view.state;
  const present = skipped.filter(([line]) => line >= 1 && line <= doc.lines);
  const spans = present.map(([line, ...columns]) => columns.map((column) => offsetOf(doc.line(line), column)));
  const parts = spans.filter(([from, to]) => from < to).map(([from, to]) => Decoration.mark({ class: "skipped" }).range(from, to));
  view.dispatch({ effects: [ran.set.of(lines), setSkipped.of(Decoration.set(parts, true))] });
  if (lines.length === 0) unfold(view);
}

/**
 * Converts a column, counted in characters, to a CodeMirror offset, counted in UTF-16 code units.
 *
 * @param {import("@codemirror/state").Line} line
 * @param {number} column
 */
function offsetOf({ from, text }, column) {
  return from + [...text].slice(0, column - 1).join("").length;
}

/**
 * Scrolls to `lines`. If they were all executed, also reveals the other executed lines, provided that folding makes them fit.
 *
 * @param {EditorView} view
 * @param {number[]} lines Ascending, and at least one.
 */
export function scrollToLines(view, lines) {
  const { doc } = view.state;
  const present = lines.map((line) => Math.min(Math.max(line, 1), doc.lines));
  /** @type {number[]} */
  const tinted = [];
  view.state.field(ran.field).between(0, doc.length, (from) => void tinted.push(doc.lineAt(from).number));
  unfold(view);
  const allFit = present.every((line) => tinted.includes(line)) && foldBetween(view, tinted);
  const range = EditorSelection.cursor(doc.line(present[0]).from);
  wanted.set(range, allFit ? tinted : present);
  view.dispatch({ effects: EditorView.scrollIntoView(range) });
}
