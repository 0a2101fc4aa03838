/*! Tests that a learner can carry on: in a second tab, with the keyboard, and after a wrong move or a wrong address. */

import assert from "node:assert/strict";
import { code } from "./editor.mjs";
import { journey, pageTest } from "./harness.mjs";
import { solutions } from "./solutions.mjs";
import { button, eventually, settled } from "./words.mjs";

/** @typedef {import("playwright-core").Page} Page */

const LETTERS = { guided: true, hash: "#crossed-letters/cross-again" };

/** @param {Page} page @param {string} key */
const stored = (page, key) => page.evaluate((key) => localStorage[`lightcone-${key}`], key);

/** Chooses an item from the menu of Alice's letter. @param {Page} page @param {string} name */
async function choose(page, name) {
  await button(page, /from Alice to Bob/).press("Enter");
  await page.getByRole("menuitem", { name }).press("Enter");
}

/** Sets the delay of Alice's letter, and returns the value that the dialog offered. @param {Page} page @param {string} millis */
async function delay(page, millis) {
  await choose(page, "Delay…");
  const field = page.getByRole("textbox", { name: "Delay by" });
  const offered = await field.inputValue();
  await field.fill(millis);
  await field.press("Enter");
  await settled(page);
  return offered;
}

const then = journey("carrying on", LETTERS);

then("a delay can be changed and removed, and Tab leads from the solved picture to Next", async ({ page }) => {
  assert.equal(await delay(page, "20"), "250");
  await button(page, "Start this step again").waitFor();
  assert.equal(await delay(page, "25"), "20");
  assert.equal(await page.locator(".reached").count(), 0, "the delays do not add up");
  await choose(page, "Remove delay");
  await button(page, "Start this step again").waitFor({ state: "detached" });
  assert.equal(await delay(page, "250"), "250");
  await page.locator(".reached").waitFor();
  await page.keyboard.press("Tab");
  await page.locator(".step-ways .next:focus").waitFor();
});

then("Tab after a digit does not skip a box of a timestamp", { hash: "#clock-sync/stamp-vectors", waitFor: ".problem-fields input" }, async ({ page }) => {
  const boxes = page.locator(".problem-fields input");
  await boxes.first().focus();
  for (const key of ["1", "Tab", "2", "ArrowRight", "3", "4", "Tab", "Tab", "5"]) await page.keyboard.press(key);
  await eventually.deepEqual(() => Promise.all([0, 1, 2, 3, 4, 5].map((nth) => boxes.nth(nth).inputValue())), ["1", "2", "3", "4", "", "5"]);
});

then("a blank drawing problem of a mock exam keeps its solution hidden, and a wrong address opens Practice", { hash: "#practice/exam/1/small/construct", waitFor: ".exam-tabs" }, async ({ page }) => {
  await button(page, "Finish").click();
  await button(page, "Mark my answers").click();
  await page.getByRole("heading", { name: "0 of 1 right" }).waitFor();
  await settled(page);
  assert.deepEqual([await stored(page, "revealed-construct"), await stored(page, "record-problem/construct")], [undefined, undefined]);
  await page.evaluate(() => (location.hash = "#practice/nope"));
  await page.locator(".practice-kinds").waitFor();
});

then("a friend's solution of a puzzle is not called the visitor's", { hash: "#step/chat/d0.1.0-d1.2.0-d0.2.0-d1.0.0", waitFor: ".game-caption" }, async ({ page }) => {
  await eventually.match(() => page.locator(".game-caption").textContent(), /^This shared run shows the bug/);
});

then("a course list that is dropped with a hand-in asks for its missing lesson file", { hash: "#teach", waitFor: ".teach" }, async ({ page, problems }) => {
  await page.evaluate(() => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File(["title: Week\nweek-3.md\n"], "course.txt"));
    dataTransfer.items.add(new File(["lightcone-hand-in 4\nname Ada\nlesson week-3\n- >one+ answer 1\nend\n"], "ada.hand-in.txt"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  });
  await page.getByText(/the file of the lesson week-3 is missing\. Drop it/).waitFor();
  assert.deepEqual(problems.splice(0).filter((it) => !/404/.test(it)), []);
});

then("an exercise that is closed straight after right code was pasted counts", { hash: "#write=lamport", waitFor: ".write" }, async ({ page }) => {
  await page.getByText("Not written yet.").waitFor();
  // Stop the timer that would check the code after a pause.
  await page.evaluate(() => {
    const later = setTimeout;
    Object.assign(window, { setTimeout: (/** @type {() => void} */ then, /** @type {number} */ ms) => (ms === 200 ? 0 : later(then, ms)) });
  });
  const [, text] = solutions("lamport", "right").texts[0];
  await code(page).fill(text);
  await page.locator("dialog[open]").getByRole("button", { name: "Close" }).first().click();
  await eventually.equal(() => stored(page, "passed-lamport"), text);
});

pageTest("an open step, front page and map follow what another tab solves", LETTERS, async ({ page, another }) => {
  const front = await another({ hash: "#home", waitFor: "main.play-main" });
  const map = await another({ hash: "#course", waitFor: ".module" });
  for (const tab of [front, map]) await tab.getByText(/^Up next: .*step 3 of/).waitFor();
  const second = await another(LETTERS);
  await delay(second, "65");
  await page.locator(".reached").waitFor();
  await page.locator(".steps .is-done[aria-current]").waitFor();
  assert.equal(await page.getByText(/earns no point/).count(), 0);
  for (const tab of [front, map]) await tab.getByText(/^Up next: .*step 4 of/).waitFor();
});

const LINKED = { guided: true, query: "?title=Week&lessons=thruster,task-paxos-oslo,timeouts", hash: "#thruster/summary" };

pageTest("in a course link, the focus follows Next into a Lab task and out of it, and a summary counts as no task", LINKED, async ({ page }) => {
  await button(page, "Next").press("Enter");
  await page.locator(".task-goal #step-heading:focus").waitFor();
  for (const [nth, to] of ["Vega", "Lyra"].entries()) {
    await button(page, new RegExp(`^“Accept .* from Ann to ${to}`)).and(page.locator(".of-message")).first().press("Enter");
    await page.getByRole("menuitem", { name: "Lose" }).press("Enter");
    await page.getByText(`Faults: ${nth + 1}, target 2`).waitFor();
  }
  await page.getByText(/^Solved\./).waitFor();
  await page.keyboard.press("Tab");
  await page.locator(".task-ways .next:focus").waitFor();
  await page.evaluate(() => (location.hash = "#course"));
  await eventually.equal(() => page.locator(".tile .state").first().textContent(), "0 of 5");
});
