/** @file Splits a lesson's Markdown into searchable text for each step. Runs no simulation, and accepts any input. */

/**
 * @typedef {object} Step
 * @property {string} id the explicit id, or else the step number
 * @property {string} heading plain text. Results may show only this and `puzzle`, since other fields may reveal the answer
 * @property {string} puzzle the puzzle's title, or an empty string
 * @property {boolean} isSummary whether the step has the summary card, in which case its heading also reveals an answer
 * @property {string} result the heading that replaces `heading` once the result is shown
 * @property {string} prose all sentences for the learner
 * @property {string} code the lines of fenced blocks that are not prose
 * @property {string[]} terms the italicised terms
 */

/** Matches a `key: value` line of a fenced block whose value is prose. */
const SENTENCE = /^(?:claim|assumes|model|source|hint|miss|otherwise|caption if[^:]*|flip|healthy|rule[ \d]*|idea|story|say|fails|holds|unknown|patch|price|check|goal):(.*)/;

/** @param {string} markdown */
const plain = (markdown) => markdown.replace(/\[([^[\]]*)\]\([^\s()]*\)/g, "$1").replace(/\\(\p{P})|[*`]/gu, "$1").trim();

/** @param {string} markdown */
const italics = (markdown) => [...markdown.matchAll(/(?<![*\w])([*_])([^*_\s][^*_]*)\1(?![*\w])/g)].map(([, , term]) => term.replace(/\s+/g, " "));

/** @param {string} heading @param {number} number @returns {Step} */
function begin(heading, number) {
  const [, text, id] = /^(.*?)(?:\{#([a-z][a-z\d-]*)\})?$/.exec(heading.trim()) ?? [];
  return { id: id ?? String(number), heading: plain(text ?? ""), puzzle: "", isSummary: false, result: "", prose: "", code: "", terms: [] };
}

/** @param {string} text */
export function readLesson(text) {
  /** @type {Step[]} */
  const steps = [];
  let [title, fence, block] = ["", "", ""];
  const lines = text.split(/\r\n?|\n/).map((line) => line.trimEnd());
  for (const [place, line] of lines.entries()) {
    const step = steps.at(-1) ?? begin("", 0);
    const [, marks, name] = /^ {0,3}(`{3,}|~{3,})([^`]*)$/.exec(line) ?? [];
    const [, level, heading] = /^ {0,3}(#+)\s(.*)$/.exec(line) ?? [];
    if (marks && (!fence || (!name && marks.startsWith(fence)))) {
      [fence, block] = fence ? ["", ""] : [marks, name.trim().toLowerCase()];
      step.isSummary ||= block === "summary";
    } else if (fence) {
      const sentence = block === "beats" && /^\S/.test(line) ? line : SENTENCE.exec(line)?.[1];
      if (block === "puzzle" && line.startsWith("title:")) step.puzzle = plain(line.slice("title:".length));
      else if (sentence) step.prose += `${sentence}\n`;
      else step.code += `${line}\n`;
    } else if (level === "#") title ||= plain(heading);
    else if (level === "##") steps.push(begin(heading.replace(/ #+$/, ""), steps.length + 1));
    else if (level) step.result += `${plain(heading)}\n`;
    else if (/^[^\s-]/.test(line) && /^-{2,}$/.test(lines[place + 1] ?? "")) steps.push(begin(line, steps.length + 1));
    else step.prose += `${line}\n`;
  }
  return { title, steps: steps.map((step) => ({ ...step, terms: italics(step.prose), prose: plain(step.prose) })) };
}
