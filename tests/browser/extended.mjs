/*! Selects the cases that only `cargo xtask ci --only extended` and `cargo xtask test --all` run. */

import { readFileSync } from "node:fs";
import { ALL } from "./harness.mjs";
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

/**
 * Returns the kinds of picture and of fenced block that a lesson uses.
 * @param {string} id
 * @returns {string[]}
 */
function kindsIn(id) {
  const text = readFileSync(new URL(`../../www/lessons/${id}.md`, import.meta.url), "utf8");
  return [...new Set(text.match(/(?<=^ *)picture: [\w-]+|^```\w+/gm))];
}

/**
 * Returns the lessons off the path to play in the browser. An extended run plays all of them. Other runs play just enough to
 * show every kind of picture and block that the path lacks.
 * @returns {string[]}
 */
export function lessonsOffPath() {
  const all = LESSONS.filter((id) => !PATH_LESSONS.includes(id));
  if (EXTENDED) return all;
  const covered = new Set(PATH_LESSONS.flatMap(kindsIn));
  const missing = (/** @type {string} */ id) => kindsIn(id).filter((kind) => !covered.has(kind));
  const chosen = [];
  for (const id of all.sort((one, other) => missing(other).length - missing(one).length)) {
    if (missing(id).length > 0) chosen.push(id);
    for (const kind of kindsIn(id)) covered.add(kind);
  }
  return chosen;
}
