/*! The built-in lessons, as the repository lists them. */

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { settled } from "./words.mjs";

const source = (path) => new URL(`../../${path}`, import.meta.url);

/** The ids of the course's lessons, which the challenges and problem sets are not among. */
export const LESSONS = readdirSync(source("www/lessons")).map((file) => file.replace(/\.md$/, "")).filter((id) => !/^(challenge-|practice-|puzzles-|five-outcomes$)/.test(id));

const SYLLABUS = readFileSync(source("src/course/lesson/syllabus.rs"), "utf8");

const listed = (name) => new RegExp(`const ${name}: &str = "([^"]+)"`).exec(SYLLABUS)?.[1].split(/[\s\\]+/) ?? assert.fail(`the syllabus has no list ${name}`);

/** The ids of the module's lessons, of its ending, of *Going further*, and of all these. */
export const CORE = listed("MODULE");
export const ENDING = "five-outcomes";
export const FURTHER = listed("FURTHER");
export const PATH_LESSONS = [...CORE, ENDING, ...FURTHER];

/** Opens a lesson by its address in a page that has started. The page adds a step to the address once the text is there. */
export async function openLesson(page, id) {
  await page.evaluate((id) => (location.hash = `#${id}`), id);
  await page.waitForFunction((id) => location.hash.startsWith(`#${id}/`), id);
  await page.locator("#step-heading").waitFor();
  await settled(page);
}
