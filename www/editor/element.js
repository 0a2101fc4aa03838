/**
 * @file The `code-editor` element, which shows CodeMirror in place of its child `textarea`. Its Rust counterpart is
 * `src/web/kit/code_field.rs`.
 *
 * The `textarea` holds the source code. The page sets its value and dispatches `change` on it; an edit in CodeMirror sets
 * its value and dispatches `input`, whose `data` is the inserted text if the edit changed a single range.
 * Ctrl+Enter sends `run` to the element. Lines and columns count from 1.
 *
 * | Attribute | Holds |
 * |---|---|
 * | `data-mistakes` | JSON: errors with their source locations |
 * | `data-exercise` | no value; if present, the editor gets the extensions of `phone.js` |
 * | `data-marked` | JSON: the first and last line of each highlighted range |
 * | `data-plain` | no value; if present, the text is not treated as Rust |
 * | `data-pseudocode` | no value; if present, the text is an algorithm in pseudocode |
 * | `data-ran` | JSON: the `lines` that ran, and their `skipped` parts; if any ran, the rest is dimmed |
 * | `data-scroll` | JSON: the lines to scroll to, each time that it is set |
 * | `data-reference` | Markdown, whose tables give completions |
 * | `data-types` | the types that a workload appends to the program, also used for completion |
 * | `data-words` | the editor's UI strings, as lines of `name: text` |
 *
 * CodeMirror is mounted in a shadow root, where it uses an adopted style sheet. Elsewhere it would add a `style` element,
 * which the Content Security Policy blocks.
 */

import { indentLess, indentMore } from "@codemirror/commands";
import { rust } from "@codemirror/lang-rust";
import { EditorState } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";
import { completion } from "./completion.js";
import { markLines, markMistakes, markRun, scrollToLines } from "./marks.js";
import { forPhones } from "./phone.js";
import { pseudocode } from "./pseudocode.js";
import { setup } from "./setup.js";

/** The `code-editor` custom element. */
export class CodeEditor extends HTMLElement {
  static observedAttributes = ["data-mistakes", "data-marked", "data-ran", "data-scroll"];

  /** @type {EditorView | undefined} */
  view;

  /** Whether Tab indents. False until the editor is used and after Escape, so that keyboard users can tab past it. */
  #indents = false;

  constructor() {
    super();
    this.addEventListener("pointerdown", () => (this.#indents = !this.#field.readOnly));
    this.addEventListener("keydown", (event) => {
      if (event.key !== "Escape" || !(this.#indents || event.defaultPrevented)) return;
      this.#indents = false;
      // Consume this Escape, so that only a second one closes the enclosing dialog.
      event.preventDefault();
    });
  }

  get #field() {
    return /** @type {HTMLTextAreaElement} */ (this.firstElementChild);
  }

  connectedCallback() {
    const field = this.#field;
    // This script may load while the learner is typing, so preserve the focus and selection.
    const [isFocused, anchor, head] = [field.matches(":focus"), field.selectionStart, field.selectionEnd];
    const root = this.shadowRoot ?? this.attachShadow({ mode: "open" });
    this.view = new EditorView({ state: this.#state(), parent: root, root });
    CodeEditor.observedAttributes.forEach((name) => this.attributeChangedCallback(name));
    if (isFocused) {
      this.view.dispatch({ selection: { anchor, head }, scrollIntoView: true });
      this.view.focus();
    }
    field.addEventListener("change", this.#load);
  }

  disconnectedCallback() {
    this.view?.destroy();
    this.view = undefined;
  }

  /** @param {string} name */
  attributeChangedCallback(name) {
    const [view, value] = [this.view, this.getAttribute(name)];
    if (!view || value === null) return;
    if (name === "data-mistakes") markMistakes(view, JSON.parse(value));
    else if (name === "data-marked") markLines(view, JSON.parse(value));
    else if (name === "data-ran") markRun(view, JSON.parse(value));
    else scrollToLines(view, JSON.parse(value));
  }

  /** Loads text set by the page. Resets the undo history, or undo would write the previous program into the new one's draft. */
  #load = () => {
    if (this.view?.state.doc.toString() === this.#field.value) return;
    this.view?.setState(this.#state());
    ["data-mistakes", "data-marked", "data-ran"].forEach((name) => this.attributeChangedCallback(name));
  };

  #language() {
    if (this.hasAttribute("data-pseudocode")) return pseudocode();
    return this.hasAttribute("data-plain") ? [] : [rust(), completion(this.dataset)];
  }

  #state() {
    const field = this.#field;
    const words = Object.fromEntries((this.dataset.words ?? "").split("\n").map((line) => line.split(/: (.*)/)));
    const keys = keymap.of([
      { key: "Tab", run: (view) => this.#indents && indentMore(view), shift: (view) => this.#indents && indentLess(view) },
      // On a Mac `Mod` is Cmd, but the button's tooltip says Ctrl, so bind both.
      ...["Mod-Enter", "Ctrl-Enter"].map((key) => ({ key, run: () => this.dispatchEvent(new Event("run")) })),
    ]);
    const edits = EditorView.updateListener.of(({ changes, docChanged, state, transactions }) => {
      // The browser may also move the caret, for example when the focus returns.
      const hasMoved = transactions.some((it) => it.isUserEvent("select"));
      this.#indents ||= !field.readOnly && (docChanged || hasMoved);
      if (!docChanged) return;
      field.value = state.doc.toString();
      /** @type {string[]} */
      const inserted = [];
      changes.iterChanges((_from, _to, _newFrom, _newTo, text) => inserted.push(text.toString()));
      field.dispatchEvent(new InputEvent("input", { data: inserted.length === 1 ? inserted[0] : "" }));
    });
    const extensions = [
      this.#language(),
      this.hasAttribute("data-exercise") ? forPhones(words.symbols) : [],
      keys,
      edits,
      setup({ label: field.getAttribute("aria-label") ?? "", words, isReadOnly: field.readOnly }),
    ];
    return EditorState.create({ doc: field.value, extensions });
  }
}
