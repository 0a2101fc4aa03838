/*! `node main.mjs SITE OUT` generates the static pages in OUT/learn from the built site in SITE. */

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { readGlossary } from "../../../../www/search/glossary.js";
import { card } from "./card.mjs";
import { placed } from "./glossary.mjs";
import { about, glossary, index, page, sizes } from "./html.mjs";
import { hashed, readLessons } from "./lessons.mjs";

/** The lesson whose picture, a light cone, is the preview image for the whole site. */
const FRONT = "crossed-letters";

const [site, out] = process.argv.slice(2);

/** @param {string} name @param {string | Buffer} content */
function write(name, content) {
  const path = join(out, "learn", name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
}

try {
  const lines = readFileSync(join(site, "words/en.txt"), "utf8").matchAll(/^(.+?): (.*)$/gm);
  const words = Object.fromEntries([...lines].map(([, name, text]) => [name, text]));
  const lessons = await readLessons(site, sizes);
  const [cone] = lessons.find(({ id }) => id === FRONT).pictures;
  write("picture.png", await card(words["front.title"], "A free course in a simulator", cone));
  const sheet = hashed(site, "style", "css");
  write("index.html", index(lessons, sheet, words));
  const file = readFileSync(join(site, "glossary.md"));
  const entries = placed(readGlossary(String(file)), lessons);
  write("glossary/index.html", glossary(entries, file, sheet, words));
  for (const lesson of lessons) {
    write(`${lesson.id}/index.html`, page(lesson, lessons, entries, sheet, words));
    write(`${lesson.id}/picture.png`, await card(lesson.term, about(lesson).kind, lesson.pictures[0]));
  }
} catch (error) {
  // Omit the stack trace: the scripts are loaded from data URLs, so it would contain their entire source.
  console.error(`error: ${error.message}`);
  process.exitCode = 1;
}
