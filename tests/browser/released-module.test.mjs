/*! Checks that the ready courses, Lab ticks, pasted diagrams and printed exams of release 0.8 still open. The fixtures are frozen. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { firstUnlessExtended } from "./extended.mjs";
import { openHandIn, savedBackup } from "./hand-in.mjs";
import { BLANK, journey, pageTest } from "./harness.mjs";
import * as sketch from "./sketch.mjs";
import { eventually } from "./words.mjs";

/** @typedef {import("playwright-core").Page} Page */

/** @param {string} name */
const fixture = (name) => readFileSync(new URL(`../released/data/60d23731/${name}`, import.meta.url), "utf8");

/** @param {string} name */
const lines = (name) => fixture(name).split("\n").filter((line) => line && !line.startsWith("//"));

/** @param {Page} page @param {string} hash */
const go = (page, hash) => page.evaluate((hash) => (location.hash = hash), hash);

/** Options for a profile that has the storage of the released page. A new tab's blank page has no storage. */
const STORED = {
  guided: true,
  calm: true,
  before: `if (location.protocol === "http:") for (const [key, value] of Object.entries(${fixture("local-storage.txt")})) localStorage[key] ??= value;`,
};

pageTest("the link to each ready course lists its lessons", { guided: true, ...BLANK }, async ({ another }) => {
  // The first link lists the lessons of all the others. `tests/system/marked_courses.rs` parses every link.
  for (const query of firstUnlessExtended(lines("course-links.txt"))) {
    const [page, fields] = [await another({ query }), new URLSearchParams(query.split("#")[0])];
    await page.getByRole("heading", { name: fields.get("title"), level: 1 }).waitFor();
    const tiles = () => page.locator("main a.tile").evaluateAll((all) => all.map((tile) => tile.hash.slice(1)));
    await eventually.deepEqual(tiles, fields.getAll("lessons").flatMap((list) => list.split(",")));
    await page.close();
  }
});

const then = journey("stored data", { ...STORED, query: lines("course-links.txt")[0] });

then("stored work on the ready course is saved again", async ({ page }) => {
  const { text } = await savedBackup(await openHandIn(page));
  // The format's version and the learner's current step may differ.
  const [written, released] = [text, fixture("page.hand-in.txt")].map((file) => file.replaceAll("- >", "- ").split("\n").slice(1));
  // A lesson that the learner has not begun counts in its newest edition.
  const isExpected = (/** @type {string} */ line) => !line.startsWith("edition ") || released.includes(`lesson ${line.split(" ")[1]}`);
  assert.deepEqual(released.filter((line) => isExpected(line) && !written.includes(line)), []);
  await page.keyboard.press("Escape");
});

then("the Lab's stored ticks and a pasted diagram open", { hash: "#home/debris" }, async ({ page }) => {
  await eventually.equal(() => page.locator(".debris-tick:not([hidden])").count(), 8);
  await go(page, "#draw");
  await sketch.openSource(page);
  await eventually.equal(() => sketch.source(page), fixture("diagrams/mermaid.txt"));
});

/**
 * Opens the key of a stored exam, and returns its questions in the format of `room-questions.txt`.
 * @param {Page} page
 * @param {number} number
 * @returns {Promise<string[]>}
 */
async function printedKey(page, number) {
  await go(page, `#teach/exam/${number}/key`);
  await eventually.equal(() => page.locator(".room-question .paper-box[role=img]").count(), lines("room-questions.txt").length);
  return page.locator(".room-question").evaluateAll((all) => all.map((question) => {
    const boxes = [...question.querySelectorAll(".paper-box")];
    const answers = boxes.map((box) => box.parentElement.querySelector("strong, span").textContent.replace(/\s/g, " "));
    return `${boxes.findIndex((box) => box.textContent === "✓") + 1} ${answers.join(" | ")}`;
  }));
}

pageTest("an exam keeps its key after the ending has changed, and a new exam names the new edition", { ...STORED, ...BLANK }, async ({ context, another }) => {
  const ending = readFileSync(new URL("../../www/editions/60d23731/five-outcomes.md", import.meta.url), "utf8");
  const body = ending.replace("- The network is reliable\n", "- An added answer\n- The network is reliable\n");
  await context.route(/\/lessons\/five-outcomes\.md/, (route) => route.fulfill({ body }));
  const page = await another({ hash: "#teach/exam" });
  assert.deepEqual(await printedKey(page, 1), lines("room-questions.txt"));

  /** Makes an exam from the stored draft, and returns the edition that it names. @param {number} number @param {boolean} keepsProblems */
  const make = async (number, keepsProblems) => {
    await go(page, "#teach/exam");
    await page.locator(".room-keep input").last().setChecked(keepsProblems);
    await page.locator(".room form .primary").click();
    await page.waitForURL(new RegExp(`#teach/exam/${number}$`));
    return /^edition: (\w{8})$/m.exec(await page.evaluate((number) => localStorage[`lightcone-room-exam-${number}`], number))[1];
  };
  const oldEdition = await make(2, true);
  assert.deepEqual(await printedKey(page, 2), lines("room-questions.txt"));
  assert.notEqual(await make(3, false), oldEdition);
  assert.match((await printedKey(page, 3))[0], /An added answer/);

  // A site that lacks the exam's edition prints no key, rather than a wrong one.
  await context.route(/\/lessons\/five-outcomes\.md/, (route) => route.fulfill({ body: ending }));
  await page.reload();
  await page.locator(".room-paper [role=status]", { hasText: "different version" }).waitFor();
  assert.equal(await page.locator(".room-question").count(), 0);
});
