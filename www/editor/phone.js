/** @file Editor extensions for a small touch screen: a row of symbol keys, indented wrapping and room for the keyboard. */

import { Decoration, EditorView, ViewPlugin, showPanel } from "@codemirror/view";

/** The symbols that Rust needs most and that an on-screen keyboard keeps on its other pages. */
const SYMBOLS = "()[]{};&.=<>|+_:!,-*";

/** How much further than its line's own indentation a wrapped part is indented, in characters. */
const HANGING = 2;

/** Maximum indentation of a wrapped part, in characters, so that deeply nested code keeps some room. */
const MAX_INDENT = 14;

/**
 * Inserts `symbol` as if it were typed, so that brackets are closed and skipped as usual.
 *
 * @param {EditorView} view
 * @param {string} symbol
 */
function type(view, symbol) {
  const { from, to } = view.state.selection.main;
  const insert = () => view.state.update(view.state.replaceSelection(symbol), { userEvent: "input.type", scrollIntoView: true });
  const isHandled = view.state.facet(EditorView.inputHandler).some((handle) => handle(view, from, to, symbol, insert));
  if (!isHandled) view.dispatch(insert());
  view.focus();
}

/**
 * Returns a row of keys below the code.
 *
 * @param {string} label The row's accessible name.
 */
function symbolKeys(label) {
  return showPanel.of((view) => {
    const dom = Object.assign(document.createElement("div"), { className: "symbol-keys", role: "group", ariaLabel: label });
    for (const symbol of SYMBOLS) {
      const key = dom.appendChild(Object.assign(document.createElement("button"), { type: "button", textContent: symbol }));
      key.addEventListener("click", () => type(view, symbol));
    }
    // Moving the focus to a key would close the on-screen keyboard.
    dom.addEventListener("mousedown", (event) => event.preventDefault());
    return { dom };
  });
}

/** Indents the wrapped parts of each line, so that wrapping does not hide the code's structure. */
export const indentedWrapping = EditorView.decorations.compute(["doc"], ({ doc }) => {
  const lines = Array.from({ length: doc.lines }, (_, index) => doc.line(index + 1));
  return Decoration.set(lines.map(({ from, text }) => {
    const indent = Math.min(text.length - text.trimStart().length + HANGING, MAX_INDENT);
    return Decoration.line({ attributes: { style: `padding-left: calc(${indent}ch + 6px); text-indent: -${indent}ch` } }).range(from);
  }));
});

/**
 * Tells the enclosing dialog which part of the window the on-screen keyboard leaves free, and keeps the caret in view when
 * the editor shrinks. CSS alone cannot do this, because the keyboard does not change the size of the layout viewport.
 */
const aboveKeyboard = ViewPlugin.define((view) => {
  const dialog = /** @type {ShadowRoot} */ (view.root).host.closest("dialog");
  const fit = () => {
    // Pinch zoom shrinks the visual viewport too, but must not change the layout.
    if (!visualViewport || visualViewport.scale > 1.01) return;
    dialog?.style.setProperty("--visible-height", `${visualViewport.height}px`);
    dialog?.style.setProperty("--visible-top", `${visualViewport.offsetTop}px`);
  };
  let height = 0;
  const resizes = new ResizeObserver(([{ contentRect }]) => {
    if (view.hasFocus && contentRect.height < height) view.dispatch({ effects: EditorView.scrollIntoView(view.state.selection.main.head) });
    height = contentRect.height;
  });
  resizes.observe(view.dom);
  for (const name of ["resize", "scroll"]) visualViewport?.addEventListener(name, fit);
  fit();
  return {
    destroy() {
      resizes.disconnect();
      for (const name of ["resize", "scroll"]) visualViewport?.removeEventListener(name, fit);
      for (const name of ["--visible-height", "--visible-top"]) dialog?.style.removeProperty(name);
    },
  };
});

/**
 * Returns the extensions that fit an exercise's editor to a phone.
 *
 * @param {string} keysLabel The accessible name of the row of symbol keys, which only touch screens get.
 * @returns {import("@codemirror/state").Extension}
 */
export function forPhones(keysLabel) {
  return [indentedWrapping, aboveKeyboard, matchMedia("(pointer: coarse)").matches ? symbolKeys(keysLabel) : []];
}
