/** @file Reads `glossary.md` with its synonyms and places. The glossary's page below `learn/` is made from this too. */

/**
 * @typedef {object} Entry
 * @property {string[]} forms the term, then the other forms that lessons use
 * @property {string[]} synonyms
 * @property {string} meaning
 * @property {string[]} places where it is taught, as `LESSON`, `LESSON/STEP` or `step/PUZZLE`, beside the steps that set it in italics
 * @property {string} section the heading below which it stands, or nothing
 */

/** @param {string} text */
const list = (text) => text.split(", ").map((item) => item.replace(/^[*\s]+|[*\s]+$/g, "")).filter(Boolean);

/**
 * Reads the lines `- **term**, other form: Meaning.`, each with any lines `- Also: synonyms` and `- See: places` indented below it.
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
 * Whether a lesson explains this entry where it sets these terms in italics.
 *
 * @param {Entry} entry
 * @param {string[]} terms
 */
export const isAmong = (entry, terms) =>
  terms.some((term) => entry.forms.some((form) => [form, `${form}s`].some((it) => it.toLowerCase() === term.toLowerCase())));
