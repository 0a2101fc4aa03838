/*! Selects the cases that only `cargo xtask ci --only extended` and `cargo xtask test --all` run. */

import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { ALL } from "./harness.mjs";
import { steps } from "./player.mjs";
import { LESSONS, PATH_LESSONS } from "./syllabus.mjs";

/** Whether this run includes the further themes, window sizes and lessons. */
export const EXTENDED = ALL || process.env.LIGHTCONE_EXTENDED === "1";

/**
 * Returns all cases in an extended run, and otherwise the first `count`.
 * @template T
 * @param {T[]} cases
 * @param {number} [count]
 * @returns {T[]}
 */
export const firstUnlessExtended = (cases, count = 1) => (EXTENDED ? cases : cases.slice(0, count));

const ROOT = fileURLToPath(new URL("../..", import.meta.url));

/**
 * Returns the kinds of picture, fenced block and task that a lesson uses.
 * @param {string} id
 * @returns {Set<string>}
 */
function kindsIn(id) {
  const text = readFileSync(`${ROOT}www/lessons/${id}.md`, "utf8");
  const shown = text.match(/(?<=^ *)picture: [\w-]+|^```\w+|^(chart|board|searches|flip|fuse|drag|twin)\b(?=[^:\n]*:)/gm);
  const tasks = steps(ROOT, id).flatMap(({ acts, settings, moves, stamps }) => [
    ...acts.map(({ verb }) => `${verb} a message`),
    settings.length > 0 && "set a dial",
    moves.length > 0 && "act on a node",
    stamps && "type timestamps",
  ]);
  return new Set([...shown, ...tasks.filter(Boolean)]);
}

/**
 * Returns a few lessons that together have every kind of picture, block and task. A tie goes to a lesson of the path.
 * @returns {string[]}
 */
export function sampleOfLessons() {
  const missing = new Map([...PATH_LESSONS, ...LESSONS].map((id) => [id, kindsIn(id)]));
  const chosen = [];
  for (;;) {
    const [id, kinds] = [...missing].reduce((best, other) => (other[1].size > best[1].size ? other : best));
    if (kinds.size === 0) return chosen;
    chosen.push(id);
    for (const [other, own] of missing) missing.set(other, own.difference(kinds));
  }
}
