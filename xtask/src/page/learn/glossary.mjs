/*! Renders glossary entries as HTML, for the glossary page and for each lesson's notes. */

import { isAmong } from "../../../../www/search/glossary.js";
import { readLesson } from "../../../../www/search/lesson.js";
import { escape, link } from "./markup.mjs";

/** @typedef {import("./lessons.mjs").Lesson} Lesson */
/** @typedef {import("../../../../www/search/glossary.js").Entry} Entry */
/** @typedef {Entry & { taught: { lesson: Lesson, address: string }[] }} Placed with one address in each lesson or puzzle that teaches it */

/**
 * Finds where each entry is taught: the locations that it lists, and the steps that italicise it.
 *
 * @param {Entry[]} entries
 * @param {Lesson[]} all
 * @returns {Placed[]}
 */
export function placed(entries, all) {
  const lessons = all.filter(({ puzzle, lab }) => !puzzle && !lab);
  const places = lessons.flatMap((lesson) => {
    const steps = readLesson(String(lesson.file)).steps.map(({ id, terms, puzzle }) =>
      puzzle ? { lesson: { ...lesson, term: `Puzzle: ${puzzle}` }, address: `step/${id}`, terms: [] } : { lesson, address: `${lesson.id}/${id}`, terms },
    );
    return [{ lesson, address: lesson.id, terms: [] }, ...steps];
  });
  return entries.map((entry) => {
    // A teacher may have removed a listed step.
    const named = entry.places.flatMap((place) => places.filter(({ address }) => address === place));
    const taught = [...named, ...places.filter(({ terms }) => isAmong(entry, terms))];
    return { ...entry, taught: taught.filter(({ lesson }, nth) => taught.findIndex((it) => it.lesson === lesson) === nth) };
  });
}

/** @param {Entry} entry @param {string} [more] */
const definition = ({ forms, meaning }, more = "") => `<div><dt>${escape(forms[0])}</dt><dd>${escape(meaning)}${more}</dd></div>\n`;

/** Renders the definitions of the terms that a lesson teaches. @param {Lesson} lesson @param {Placed[]} entries */
export function terms(lesson, entries) {
  const own = entries.filter(({ section, taught }) => !section && taught.some((it) => it.lesson === lesson));
  return own.length > 0 ? `<section class="learn-terms"><h2>Terms</h2><dl>${own.map((it) => definition(it)).join("")}</dl></section>` : "";
}

/**
 * Renders a row of navigation links, the entries grouped by initial, and then the glossary's named sections.
 * @param {Placed[]} entries
 */
export function sections(entries) {
  const name = ({ forms }) => forms[0].replace("φ", "phi").toUpperCase();
  const sorted = entries.filter(({ section }) => !section).sort((one, other) => name(one).localeCompare(name(other), "en"));
  /** @type {Map<string, string>} */
  const groups = new Map();
  for (const entry of [...sorted, ...entries.filter(({ section }) => section)]) {
    const also = entry.synonyms.length > 0 ? `<small>Also: ${escape(entry.synonyms.join(", "))}</small>` : "";
    const links = entry.taught.map(({ lesson, address }) => link(address, escape(lesson.term))).join(" · ");
    const title = entry.section || name(entry)[0];
    groups.set(title, (groups.get(title) ?? "") + definition(entry, also + (links && `<small>Taught in: ${links}</small>`)));
  }
  const titles = [...groups.keys()];
  // `./` keeps a link on this page, since a bare fragment leads into the site.
  const row = titles.map((title, nth) => `<a href="./#part-${nth}">${escape(title)}</a>`).join("");
  const section = (title, nth) => `<section class="learn-terms" id="part-${nth}"><h2>${escape(title)}</h2><dl>\n${groups.get(title)}</dl></section>`;
  return `<nav class="learn-initials" aria-label="Initials">${row}</nav>\n${titles.map(section).join("\n")}`;
}
