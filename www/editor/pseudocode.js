/** @file Highlighting, indentation and completion for an algorithm in pseudocode. */

import { acceptCompletion, autocompletion, completeAnyWord } from "@codemirror/autocomplete";
import { StreamLanguage, indentService, indentUnit } from "@codemirror/language";
import { keymap } from "@codemirror/view";
import { indentedWrapping } from "./phone.js";

const KEYWORDS = new Set(`role var disk define on when procedure start timer command crash from if elif else for while in
  return skip add remove to send reply set stop announce always eventually sometimes all any and or not mod`.split(/\s+/));

const language = StreamLanguage.define({
  token(stream) {
    if (stream.sol() && stream.match(/(title|version|faults|links|delay|deadline|run|scenario|do|step|expect):.*/)) return "macroName";
    if (stream.match(/#.*/)) return "comment";
    if (stream.match(/["“][^"”]*["”]?/)) return "string";
    if (stream.match(/\d+/)) return "number";
    if (!stream.match(/[\p{L}_][\p{L}\p{N}_]*/u)) {
      stream.next();
      return null;
    }
    const word = stream.current();
    if (KEYWORDS.has(word)) return "keyword";
    if (/^(true|false|none)$/.test(word)) return "bool";
    return /^\p{Lu}/u.test(word) ? "typeName" : null;
  },
  languageData: { commentTokens: { line: "#" } },
});

/** Indents a line like the one above it, or further if that opens a block. */
const indentation = indentService.of((context, position) => {
  const above = context.lineAt(position, -1);
  const opensBlock = /^role\s|:\s*(#.*)?$/.test(above.text);
  return context.lineIndent(position, -1) + (opensBlock ? context.unit : 0);
});

/** @returns {import("@codemirror/state").Extension} */
export function pseudocode() {
  return [
    language,
    indentUnit.of("  "),
    indentation,
    indentedWrapping,
    // Enter ends a line, even if a longer name begins like its last word.
    autocompletion({ override: [completeAnyWord], icons: false, selectOnOpen: false }),
    keymap.of([{ key: "Tab", run: acceptCompletion }]),
  ];
}
