/** @file Styles for the editor and code excerpts. Colours use the page's design tokens, so they follow its theme. */

import { rustLanguage } from "@codemirror/lang-rust";
import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { EditorView } from "@codemirror/view";
import { highlightCode, tagHighlighter, tags } from "@lezer/highlight";

/** The syntax tags highlighted with each colour token. */
const COLOURS = Object.entries({
  accent: [tags.keyword, tags.bool],
  past: [tags.typeName, tags.namespace],
  green: [tags.number, tags.string, tags.character],
  future: [tags.macroName],
  dim: [tags.comment],
});

const BORDER = "1px solid var(--edge)";

/**
 * Returns the style of a highlighted line: a bar on the left and a tinted background.
 *
 * @param {string} token
 */
const band = (token) => ({ boxShadow: `inset 3px 0 var(--${token})`, backgroundColor: `color-mix(in srgb, var(--${token}) 12%, transparent)` });

// `--wrap` and `--keys` come from the page's style sheet, as do the font and the height.
const theme = EditorView.theme({
  "&": { flex: "1 1 auto", minHeight: "0", color: "var(--ink)" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { flex: "1 1 auto", overflow: "auto", fontFamily: "inherit", lineHeight: "inherit" },
  ".cm-content": { flexShrink: "1", padding: "10px 0", whiteSpace: "var(--wrap, pre)", overflowWrap: "anywhere", caretColor: "var(--ink)" },
  ".cm-gutters": { border: "none", backgroundColor: "var(--sunk)", color: "var(--dim)" },
  ".cm-lineNumbers .cm-gutterElement": { paddingRight: "6px" },
  ".cm-activeLine": { backgroundColor: "transparent" },
  "&.cm-focused:not(.has-run) .cm-activeLine:not(.marked):not(.failed)": { backgroundColor: "color-mix(in srgb, var(--ink) 5%, transparent)" },
  ".cm-line.marked, .cm-line.ran": band("accent"),
  // Dim with grey, because reduced opacity would take the contrast below 4.5:1.
  "&.has-run .cm-line:not(.ran), &.has-run .cm-line:not(.ran) span, .skipped, .skipped span": { color: "color-mix(in srgb, var(--edge) 85%, var(--dim))" },
  ".skipped": { paddingBlock: "2px", backgroundColor: "var(--sunk)", textDecoration: "line-through" },
  "&.has-run .cm-line.failed:not(.ran)": { backgroundColor: "transparent" },
  ".cm-line.failed": band("lost"),
  ".cm-foldPlaceholder": { display: "inline-block", margin: "0", padding: "0 30ch 0 4ch", border: "none", borderRadius: "0", backgroundColor: "transparent" },
  ".cm-lintRange-error": { backgroundImage: "none", textDecoration: "underline wavy var(--lost)", textUnderlineOffset: ".25em" },
  ".cm-diagnostic-error": { maxWidth: "60ch", borderLeft: "3px solid var(--lost)", fontFamily: "var(--sans)" },
  ".cm-specialChar": { color: "var(--lost)" },
  "&.cm-focused .cm-matchingBracket": { backgroundColor: "var(--tint-past)", outline: BORDER },
  ".cm-searchMatch": { backgroundColor: "var(--tint-future)" },
  ".cm-searchMatch-selected": { backgroundColor: "var(--tint-future)", outline: "2px solid var(--future)" },
  ".cm-panels": { zIndex: "auto", borderColor: "var(--line)", backgroundColor: "var(--panel)", color: "var(--ink)", fontFamily: "var(--sans)" },
  ".symbol-keys": { display: "var(--keys, flex)", gap: "3px", padding: "3px", overflowX: "auto", scrollbarWidth: "none" },
  ".symbol-keys button": { flex: "1 0 28px", height: "36px", padding: "0", border: BORDER, borderRadius: "6px", background: "var(--raise)", color: "inherit", font: "1rem var(--mono)", touchAction: "manipulation" },
  ".cm-panel.cm-search": { paddingRight: "30px" },
  ".cm-panel.cm-search label": { display: "inline-flex", alignItems: "center", minHeight: "24px", fontSize: "inherit" },
  ".cm-panel.cm-search [name=close]": { width: "24px", height: "24px", color: "inherit" },
  ".cm-textfield, .cm-button, .cm-button:active": { minHeight: "24px", border: BORDER, borderRadius: "6px", background: "var(--raise)", color: "inherit", font: "inherit" },
  ".cm-textfield::placeholder": { color: "var(--dim)" },
  ".cm-tooltip": { border: BORDER, borderRadius: "6px", backgroundColor: "var(--float)", color: "var(--ink)" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul": { maxHeight: "22em", fontFamily: "inherit" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li": { padding: "3px 8px", lineHeight: "18px" },
  ".cm-tooltip-autocomplete ul li[aria-selected]": { background: "var(--accent)", color: "var(--on)" },
  ".cm-completionDetail": { marginLeft: "0", fontStyle: "normal" },
  ".cm-tooltip.cm-completionInfo": { fontFamily: "var(--sans)" },
});

/** The editor's theme and syntax highlighting. */
export const look = [theme, syntaxHighlighting(HighlightStyle.define(COLOURS.map(([token, tag]) => ({ tag, color: `var(--${token})` }))))];

const tokens = tagHighlighter(COLOURS.map(([token, tag]) => ({ tag, class: token })));

/** The `code-excerpt` element, which applies Rust syntax highlighting to its content. */
export class CodeExcerpt extends HTMLElement {
  connectedCallback() {
    const text = this.textContent ?? "";
    this.replaceChildren();
    /** @type {(code: string, classes: string) => void} */
    const put = (code, classes) => {
      const span = this.appendChild(Object.assign(document.createElement("span"), { textContent: code }));
      if (classes) span.style.color = `var(--${classes.split(" ").at(-1)})`;
    };
    highlightCode(text, rustLanguage.parser.parse(text), tokens, put, () => this.append("\n"));
  }
}
