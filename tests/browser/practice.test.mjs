/*! Tests the Practice screen: typing in the diagram, taps, drags and URLs. The correct answers come from the CLI. */

import { execFileSync } from "node:child_process";
import { EXTENDED } from "./extended.mjs";
import { CLI, journey } from "./harness.mjs";
import { button, eventually, settled, started } from "./words.mjs";

const PHONE = { viewport: { width: 390, height: 844 }, touch: true };

/** @typedef {import("playwright-core").Page} Page */

/** @param {string} path */
const opening = (path) => ({ guided: true, hash: `#practice/${path}`, waitFor: ".problem .lane" });

/** @param {string} kind @param {number} seed */
const problem = (kind, seed) => JSON.parse(execFileSync(CLI, ["practice", kind, "--seed", `${seed}`, "--json"], { encoding: "utf8" }));

/** Presses Check, and waits for the caption. @param {Page} page @param {RegExp} caption */
async function check(page, caption) {
  await button(page, "Check").click();
  await eventually.match(() => page.locator(".problem-caption").textContent(), caption);
}

/**
 * Returns the centre of the event label or lane label `name`.
 * @param {Page} page
 * @param {string} name
 * @returns {Promise<[number, number]>}
 */
async function middle(page, name) {
  await page.locator("#boot").waitFor({ state: "detached" });
  await settled(page);
  return page.evaluate((name) => {
    const { x, y, width, height } = [...document.querySelectorAll(".problem svg text")].find((text) => text.textContent === name).getBoundingClientRect();
    return [x + width / 2, y + height / 2];
  }, name);
}

/** @param {Page} page @param {[number, number]} from @param {[number, number]} to */
async function drag(page, from, to) {
  await page.mouse.move(...from);
  await page.mouse.down();
  await page.mouse.move(...to, { steps: 3 });
  await page.mouse.up();
}

const onPhone = journey("on a phone", { ...opening("vector/7"), ...PHONE });

onPhone("vectors typed on a phone survive a reload, and a wrong one shows the calculation", async ({ page, expectAccessible }) => {
  const { answer, events } = problem("vector", 7);
  const { name, lane } = events[0];
  const field = (event, entry) => page.getByRole("textbox", { name: `${entry}'s entry in the vector timestamp of event ${event}`, exact: true });
  for (const [event, vector] of Object.entries(answer)) {
    // Only one tap: after a scroll, quick taps on two fields can fall on one spot, and count as a double tap.
    await (event === name ? field(event, "P").tap() : field(event, "P").focus());
    await page.keyboard.type(vector.join(""));
  }
  await field(name, lane).press("0");
  await check(page, new RegExp(`^At event ${name}, you did not increment the clock`));
  await eventually.match(() => page.getByRole("table", { name: "Calculation" }).textContent(), /^P's initial clock000.*\?/);
  await expectAccessible(EXTENDED ? {} : { include: ".problem" });
  await page.reload();
  await started(page);
  await field(name, lane).press("1");
  await check(page, /^Right/);
  await eventually.equal(() => page.locator(".practice-solved").textContent(), "1 solved · 1 right after a mistake");
});

onPhone("log and history problems are answered by tapping on a phone, and a mistake is circled", { hash: "#practice/raft-logs/2", waitFor: ".problem .log-stored" }, async ({ page, expectAccessible }) => {
  const part = (name) => page.getByRole("button", { name, exact: true });
  const { given, answer } = problem("raft-logs", 2);
  const entry = (server, index) => part(`S${server + 1}, index ${index}, term ${given.logs[server][index - 1]}`);
  for (const server of answer.can_win) await part(`S${server + 1} can win an election`).tap();
  const [winner, length] = [answer.can_win[0], answer.safe.length];
  for (let index = 1; index <= length + 1; index++) await entry(winner, index).tap();
  await check(page, /can (still )?be lost\. S\d does not have this entry/);
  await page.locator(".problem .ring").first().waitFor();
  await expectAccessible({ include: ".problem" });
  await page.reload();
  await started(page);
  await entry(winner, length + 1).press("Enter");
  await check(page, /^Right/);

  await page.evaluate(() => (location.hash = "#practice/history/2"));
  for (const name of ["Linearizable", "Sequential", "Causal"]) {
    await button(page.getByRole("group", { name }), name === "Linearizable" ? "No" : "Yes").tap();
  }
  const { order } = problem("history", 2).answer;
  for (const operation of order) await page.locator(".problem-sheet button").nth(operation).tap();
  await eventually.equal(() => page.locator(".problem .place text").count(), order.length);
  await check(page, /^Right/);
});

const then = journey("with a mouse", opening("arrows/7"));

then("arrows are drawn by dragging, and earn no credit after the answer has been shown", async ({ page }) => {
  const arrows = () => page.locator(".problem .arrow").count();
  await button(page, "Answer").click();
  await eventually.equal(arrows, 4);
  await button(page, "Answer").click();
  await eventually.equal(arrows, 0);
  for (const [index, { from, to }] of problem("arrows", 7).answer.entries()) {
    await drag(page, await middle(page, from), await middle(page, to));
    await check(page, index < 3 ? /You have drawn no arrow to it/ : /^Right/);
  }
  await button(page, "Undo").click();
  await eventually.equal(arrows, 3);
  await eventually.equal(() => page.locator(".practice-solved .is-full").count(), 0);
});

then("the problem list links to the Draw a run levels, where a drawn run is graded", { hash: "#practice", waitFor: ".practice-kinds" }, async ({ page, expectAccessible }) => {
  await eventually.equal(() => page.locator(".practice-kinds a svg").count(), 11);
  if (EXTENDED) await expectAccessible({ include: ".practice-kinds" });
  await page.getByRole("link", { name: "Draw a run" }).click();
  await page.locator(".problem .lane").first().waitFor();
  const [[x, p], [, q], [, r]] = [await middle(page, "P"), await middle(page, "Q"), await middle(page, "R")];
  await drag(page, [x + 150, p], [x + 300, q]);
  await check(page, /^Your run has only a send and a receive\. Add a third event .*\. Draw a message/);
  await page.mouse.click(x + 200, r);
  await check(page, /^Right/);
  await button(page, "Next").click();
  await eventually.equal(() => page.getByRole("heading", { level: 1 }).textContent(), "Indirect causality");
  await page.goBack();
  await eventually.equal(() => page.locator('.practice-variants [aria-current="true"]').textContent(), "1 ✓");
});
