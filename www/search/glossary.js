/** @file Parses `glossary.md`, for both the search and the static glossary page in `learn/`. */

/**
 * @typedef {object} Entry
 * @property {string[]} forms the term, then the other forms that lessons use
 * @property {string[]} synonyms
 * @property {string} meaning
 * @property {string[]} places where the term is taught (`LESSON`, `LESSON/STEP` or `step/PUZZLE`), in addition to the
 * steps that italicise it
 * @property {string} section the heading of the entry's section, or an empty string
 */

/** @param {string} text */
const list = (text) => text.split(", ").map((item) => item.replace(/^[*\s]+|[*\s]+$/g, "")).filter(Boolean);

/**
 * Parses entries of the form `- **term**, other form: Meaning.` Each may be followed by the indented lines `- Also:
 * synonyms` and `- See: places`.
 *
 * @param {string} text
 */
export function readGlossary(text) {
  /** @type {Entry[]} */
  const entries = [];
  let section = "";
  for (const line of text.split(/\r\n?|\n/)) {
    const [, forms, meaning] = /^- (\*.+?): (.*)$/.exec(line) ?? [];
    const [, key, values] = /^\s+- (also|see): (.*)$/i.exec(line) ?? [];
    if (line.startsWith("## ")) section = line.slice(3).trim();
    else if (forms && list(forms).length > 0) entries.push({ forms: list(forms), synonyms: [], meaning: meaning.trim(), places: [], section });
    else if (key) entries.at(-1)?.[key.toLowerCase() === "also" ? "synonyms" : "places"].push(...list(values));
  }
  return entries;
}

/**
 * Returns whether any of a step's italicised `terms` is a form of the entry, ignoring case and a plural "s".
 *
 * @param {Entry} entry
 * @param {string[]} terms
 */
export const isAmong = (entry, terms) =>
  terms.some((term) => entry.forms.some((form) => [form, `${form}s`].some((it) => it.toLowerCase() === term.toLowerCase())));
