/*! Tests the Step screen's puzzle ladder and final summary by touch and keyboard. `tests/system/puzzle_ladder.rs` tests the
 * logic.
 */

import assert from "node:assert/strict";
import { pageTest } from "./harness.mjs";
import { button, eventually } from "./words.mjs";

const OVEN = { guided: true, hash: "#step", waitFor: ".game-target" };

/** @typedef {import("playwright-core").Page} Page */

/** @param {Page} page @param {string} name */
const link = (page, name) => page.getByRole("navigation", { name: "All puzzles" }).getByRole("link", { name, exact: true });

/** @param {Page} page @param {string} round */
const isAt = (page, round) => page.locator('[aria-current="step"]', { hasText: round }).waitFor();

pageTest("on a phone a win is marked on the ladder and reveals the bug's name, and the puzzle resumes at its next round", { ...OVEN, viewport: { width: 390, height: 844 }, touch: true, colorScheme: "dark" }, async ({ page, expectAccessible }) => {
  for (const move of ["d0.1.1", "d0.1.0"]) await page.locator(`[data-move="${move}"][aria-disabled="false"]`).tap();
  await page.getByRole("button", { name: /^Puzzle 1 of 9/ }).tap();
  await link(page, "The oven, bug found in the fewest moves").waitFor();
  await link(page, "Bugs found").tap();
  await page.getByRole("heading", { name: "You have found 1 of 9 bugs, and fixed 0." }).waitFor();
  assert.deepEqual(await page.locator(".puzzles-end li b").allTextContents(), ["Reordering", ...Array(8).fill("Not found yet")]);
  assert.match(await page.locator(".puzzles-end .primary").textContent(), /The payment/);
  await expectAccessible({ include: ".puzzles-end" });
  await page.getByRole("link", { name: /^The oven/ }).tap();
  await isAt(page, "Fix it");
});

pageTest("the side levels expand by keyboard, and a won puzzle resumes at the patch round, whose win is marked on the ladder", OVEN, async ({ page, expectAccessible }) => {
  await button(page, "Optional puzzles").press("Enter");
  await link(page, "The group chat").waitFor();
  await expectAccessible({ include: ".puzzles-ladder" });
  await link(page, "The group chat").press("Escape");
  await link(page, "The group chat").waitFor({ state: "hidden" });
  assert.equal(await page.locator(":focus").textContent(), "Optional puzzles");

  await page.evaluate(() => {
    localStorage.setItem("lightcone-puzzle-twice", "3+hint");
    localStorage.setItem("lightcone-puzzle-twice/moves", "d0.1.0-t0-d0.1.1");
  });
  await link(page, "The payment").press("Enter");
  await isAt(page, "Break the patch");
  await button(page, "Start again").click();
  await page.getByRole("button", { name: /^Lose/ }).click();
  await page.getByRole("button", { name: /^Lose .* to Bank$/ }).click();
  await link(page, "The payment, bug found, bug found in the proposed patch").waitFor();
  await button(page, "Next puzzle").click();
  await eventually.match(() => page.url(), /#step\/door/);
});

const ASSIGNED = { guided: true, query: "?title=Week+3&lessons=puzzle-oven-fix", hash: "#course" };

/** Runs in the page. Counts the requests for persistent storage, and refuses them. */
function countPersists() {
  globalThis.persists = 0;
  StorageManager.prototype.persist = () => Promise.reject(new Error(`refusal ${++globalThis.persists}`));
}

pageTest("an assigned puzzle counts when it is solved on the puzzle screen, which asks once for persistent storage", { ...ASSIGNED, before: countPersists }, async ({ page }) => {
  const persists = () => page.evaluate(() => globalThis.persists);
  await page.getByText("Your points: 0 of 2").waitFor();
  await page.evaluate(() => (location.hash = "#step/oven"));
  await page.locator('[data-move="d0.1.1"][aria-disabled="false"]').click();
  assert.equal(await persists(), 0);
  await page.locator('[data-move="d0.1.0"][aria-disabled="false"]').click();
  await eventually.equal(persists, 1);
  await page.evaluate(() => (location.hash = "#course"));
  await page.getByText("Your points: 1 of 2").waitFor();
  assert.equal(await persists(), 1);

  // After this reload, the puzzle screen runs without a session.
  await page.evaluate(() => (location.hash = "#step/oven"));
  await isAt(page, "Fix it");
  await page.reload();
  for (const name of ["leave", "highest", "Test the fix"]) await button(page, name).click();
  await link(page, "The oven, bug found in the fewest moves, fixed").waitFor();
  await page.evaluate(() => (location.hash = "#course"));
  await page.getByText("Your points: 2 of 2").waitFor();
});
