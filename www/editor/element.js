/**
 * @file `code-editor`: CodeMirror in place of the `textarea` that the element holds. `src/web/kit/code_field.rs` is the other side.
 *
 * The `textarea` keeps the text. The page sets its value and sends it `change`; an edit sets its value and sends it `input`.
 * Ctrl+Enter sends `run` to the element. Lines and columns count from 1.
 *
 * | Attribute | Holds |
 * |---|---|
 * | `data-mistakes` | JSON: the places that are wrong |
 * | `data-marked` | JSON: the first and last lines of what is highlighted |
 * | `data-plain` | nothing; with it the text is not treated as Rust |
 * | `data-ran` | JSON: the `lines` that ran, and their `skipped` parts; if any ran, the rest is dimmed |
 * | `data-scroll` | JSON: the lines to scroll to, each time that it is set |
 * | `data-reference` | Markdown, whose tables give completions |
 * | `data-types` | the types that a workload appends to the text, which give completions too |
 * | `data-words` | the editor's texts, as lines of `name: text` |
 *
 * CodeMirror stands in a shadow root, where it adopts its style sheet. The content policy would block its `style` element.
 */

import { indentLess, indentMore } from "@codemirror/commands";
import { rust } from "@codemirror/lang-rust";
import { EditorState } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";
import { completion } from "./completion.js";
import { markLines, markMistakes, markRun, scrollToLines } from "./marks.js";
import { setup } from "./setup.js";

/** The element. */
export class CodeEditor extends HTMLElement {
  static observedAttributes = ["data-mistakes", "data-marked", "data-ran", "data-scroll"];

  /** @type {EditorView | undefined} */
  view;

  /** Whether Tab indents. It does not before the editor is used, or after Escape, so that the keyboard can pass it. */
  #indents = false;

  constructor() {
    super();
    this.addEventListener("pointerdown", () => (this.#indents = !this.#field.readOnly));
    this.addEventListener("keydown", (event) => {
      if (event.key !== "Escape" || !(this.#indents || event.defaultPrevented)) return;
      this.#indents = false;
      // Only the next one closes the dialog around the editor.
      event.preventDefault();
    });
  }

  get #field() {
    return /** @type {HTMLTextAreaElement} */ (this.firstElementChild);
  }

  connectedCallback() {
    const field = this.#field;
    // The script may arrive while the learner types.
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

  /** Takes a text of the page. It has a history of its own, since undo would write the former text into its draft. */
  #load = () => {
    if (this.view?.state.doc.toString() === this.#field.value) return;
    this.view?.setState(this.#state());
    ["data-mistakes", "data-marked", "data-ran"].forEach((name) => this.attributeChangedCallback(name));
  };

  #state() {
    const field = this.#field;
    const words = (this.dataset.words ?? "").split("\n").map((line) => line.split(/: (.*)/));
    const keys = keymap.of([
      { key: "Tab", run: (view) => this.#indents && indentMore(view), shift: (view) => this.#indents && indentLess(view) },
      // On a Mac `Mod` is Cmd, and the button's tip names Ctrl.
      ...["Mod-Enter", "Ctrl-Enter"].map((key) => ({ key, run: () => this.dispatchEvent(new Event("run")) })),
    ]);
    const edits = EditorView.updateListener.of(({ docChanged, selectionSet, state }) => {
      this.#indents ||= !field.readOnly && (docChanged || selectionSet);
      if (!docChanged) return;
      field.value = state.doc.toString();
      field.dispatchEvent(new Event("input"));
    });
    const extensions = [
      this.hasAttribute("data-plain") ? [] : [rust(), completion(this.dataset)],
      keys,
      edits,
      setup({ label: field.getAttribute("aria-label") ?? "", words: Object.fromEntries(words), isReadOnly: field.readOnly }),
    ];
    return EditorState.create({ doc: field.value, extensions });
  }
}
