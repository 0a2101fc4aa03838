/*! Tests that the dares and puzzles on the learning path keep their essential elements visible on a laptop and a phone.
 *
 * Clicks are dispatched inside the page, so that the test never scrolls. `all-lessons.test.mjs` covers the lessons.
 */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { firstUnlessExtended } from "./extended.mjs";
import { pageTest } from "./harness.mjs";
import { LAPTOP, PHONE, outOfSight } from "./sight.mjs";
import { settled } from "./waiting.mjs";

/** @typedef {import("playwright-core").Page} Page */

const PATH = readFileSync(new URL("../../src/course/lesson/syllabus/module/path.txt", import.meta.url), "utf8");
const PUZZLES = [...PATH.matchAll(/^puzzle (\S+)$/gm)].map(([, id]) => id);

/** Waits for a button that matches `selector`, and clicks the first match. @param {Page} page @param {string} selector */
async function press(page, selector) {
  await page.locator(selector).first().dispatchEvent("click");
  await settled(page);
}

/** Steps the shop simulation by keyboard until its caption matches `sentence`. @param {Page} page @param {RegExp} sentence */
async function stepUntil(page, sentence) {
  for (let nth = 0; !sentence.test(await page.locator(".play-caption [role=status]").innerText()); nth++) {
    assert.ok(nth < 100, `the shop never says ${sentence}`);
    await page.keyboard.press(".");
    await settled(page);
  }
}

/** Completes the first two dares and returns the layout problems found. @param {Page} page @returns {Promise<string[]>} */
async function playDares(page) {
  /** @type {string[]} */
  const missed = [];
  const look = async (/** @type {string} */ when, /** @type {string[]} */ ...needed) => {
    const stage = [":is(.play-world, .has-order .play-lanes)", ".play-caption [role=status]", ".play-bar > button"];
    missed.push(...(await outOfSight(page, [...stage, ...needed], [".switch", ".play-tiles"])).map((what) => `${when}: ${what}`));
  };
  const flip = (/** @type {string} */ name) => press(page, `[role=switch][aria-label="${name}"]`);
  const finish = async (/** @type {string} */ dare) => {
    await page.getByRole("combobox", { name: "Speed multiplier" }).evaluate((/** @type {HTMLSelectElement} */ speed) => {
      speed.selectedIndex = speed.length - 1;
      speed.dispatchEvent(new Event("change", { bubbles: true }));
    });
    await page.getByRole("button", { name: "Play", exact: true }).dispatchEvent("click");
    await page.locator(".play-dare.is-met").waitFor({ state: "attached" });
    // There may be no Pause button: a dare that opens an order has already paused the shop.
    await page.getByRole("button", { name: "Pause", exact: true }).evaluateAll((all) => all.forEach((/** @type {HTMLElement} */ pause) => pause.click()));
    await settled(page);
    await look(`${dare}, met`, ".play-dare.is-met > .primary");
  };

  await look("pay-for-nothing", ".play-dare > p", ".play-faults .switch");
  await stepUntil(page, /sends “goods”/);
  await press(page, "button:text-is('Lose it')");
  await finish("pay-for-nothing");

  await press(page, ".play-dare.is-met > .primary");
  await look("pay-twice", ".play-dare > p", ".switch");
  await flip("Latency is zero");
  await press(page, ".play-tabs > :last-child");
  const places = () => page.locator(".play-defences .switch").evaluateAll((all) => all.map((it) => it.getBoundingClientRect().top).join());
  const before = await places();
  await flip("Retry");
  if ((await places()) !== before) missed.push("pay-twice: the timeout has moved the defences");
  await look("pay-twice, defences", ".play-dare > p", ".play-defences .switch small", ".play-timeout input");
  await finish("pay-twice");
  await look("pay-twice, the second charge", ".play-event[aria-label='Bank receives “charge”']:nth-last-child(1 of [aria-label='Bank receives “charge”'])");
  return missed;
}

/**
 * Wins a puzzle by following its hints, opens its next round, and returns the layout problems found.
 * @param {Page} page
 * @param {string} id
 * @returns {Promise<string[]>}
 */
async function playPuzzle(page, id) {
  /** @type {string[]} */
  const missed = [];
  const look = async (/** @type {string} */ when, /** @type {string[]} */ ...needed) => {
    const board = [".game-head h1", ".game-caption", ".game-front", ".game-bar"];
    missed.push(...(await outOfSight(page, [...board, ...needed], [".game-target", ".game-sheet .harm"])).map((what) => `${id}, ${when}: ${what}`));
  };
  // Mark the previous puzzle, which stays on screen until the new one has loaded.
  await page.evaluate((id) => {
    document.querySelector(".game")?.setAttribute("data-left", "");
    location.hash = `#step/${id}`;
  }, id);
  await page.locator(".game:not([data-left]) .game-front .node-card").first().waitFor();
  await settled(page);
  await look("opened", ".game-text > .game-prose");
  // Skip the introductory fault-free run.
  if (await page.locator(".game-undo[hidden]").count()) await press(page, ".game-bar .primary:visible");
  // A laptop has room for all rules.
  const isLaptop = page.viewportSize().width > 900;
  await look("asked", isLaptop ? ".game-rules li" : ".game-rules li:first-child");
  while (!(await page.locator(".game.is-won").count())) {
    if (!(await page.locator(".is-hinted").count())) {
      await press(page, ".game-hint");
      continue;
    }
    await press(page, ".is-hinted");
    if (!(await page.locator(".game.is-won").count())) await look("under way");
  }
  await look("won", ".game-bar .primary");
  await press(page, ".game-bar .primary:visible");
  const task = isLaptop ? [".game-cures", ".duel-patch", ".game-rules .is-lit"] : [];
  missed.push(...(await outOfSight(page, [".game-head h1"], task)).map((what) => `${id}, next round: ${what}`));
  return missed;
}

for (const viewport of firstUnlessExtended([LAPTOP, PHONE])) {
  pageTest(`the path's dares and puzzles fit a window of ${viewport.width} × ${viewport.height}`, { guided: true, hash: "#play", viewport, touch: viewport === PHONE }, async ({ page }) => {
    assert.equal(PATH.match(/^dare /gm).length, 2, "the path has other dares than those that are played here");
    const missed = await playDares(page);
    for (const id of firstUnlessExtended(PUZZLES)) missed.push(...(await playPuzzle(page, id)));
    assert.deepEqual(missed, []);
  });
}
