/** @file Takes a lesson's Markdown apart into the texts of its steps. It runs nothing, and accepts any text. */

/**
 * @typedef {object} Step
 * @property {string} id its own, or its number
 * @property {string} heading as plain text. Of a step, only this and `puzzle` may be quoted: the rest may hold its answer
 * @property {string} puzzle its puzzle's title, or nothing
 * @property {boolean} isSummary whether it has the closing card; its heading is then an answer too
 * @property {string} result the heading that replaces the first
 * @property {string} prose all sentences for the learner
 * @property {string} code the other lines of its blocks
 * @property {string[]} terms what it sets in italics
 */

/** The keys of a block whose values are sentences. */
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
