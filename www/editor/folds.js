/** @file Folds lines that did not run, so that all executed lines are visible at once. */

import { codeFolding, foldEffect, unfoldAll } from "@codemirror/language";

/** The editor extension that this module requires. A fold opens when tapped or when the caret enters it. */
export const folding = codeFolding({ placeholderText: "⋯" });

/**
 * Folds the gaps between `lines`, longest first, until all of `lines` fit in the viewport.
 *
 * @param {import("@codemirror/view").EditorView} view
 * @param {number[]} lines Ascending, and at least one.
 * @returns {boolean} Whether the lines fit.
 */
export function foldBetween(view, lines) {
  const { doc } = view.state;
  const room = Math.floor(view.scrollDOM.clientHeight / view.defaultLineHeight);
  const gaps = lines.slice(1).map((next, index) => ({ first: lines[index] + 1, last: next - 1 }));
  gaps.sort((one, other) => other.last - other.first - (one.last - one.first));
  let height = lines[lines.length - 1] - lines[0] + 1;
  const folds = [];
  for (const { first, last } of gaps) {
    // A fold's placeholder occupies a line, so folding a single line saves nothing.
    if (height <= room || last <= first) break;
    folds.push({ from: doc.line(first).from, to: doc.line(last).to });
    height -= last - first;
  }
  // CodeMirror requires folds in document order.
  view.dispatch({ effects: folds.sort((one, other) => one.from - other.from).map((fold) => foldEffect.of(fold)) });
  return height <= room;
}

/**
 * Opens all folds. While the learner types, the caret's line stays where it is on screen.
 *
 * @param {import("@codemirror/view").EditorView} view
 */
export function unfold(view) {
  const caretTop = () => view.lineBlockAt(view.state.selection.main.head).top;
  const offset = view.hasFocus ? caretTop() - view.scrollDOM.scrollTop : null;
  if (unfoldAll(view) && offset !== null) view.scrollDOM.scrollTop = caretTop() - offset;
}
