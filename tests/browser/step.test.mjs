/*! Tests puzzles on the Step screen: touch and keyboard input, rounds, custom fixes, URLs and stars. `tests/system/games.rs`
 * and `duels.rs` test the logic.
 */

import assert from "node:assert/strict";
import { code } from "./editor.mjs";
import { EXTENDED } from "./extended.mjs";
import { pageTest } from "./harness.mjs";
import { button, eventually } from "./words.mjs";

const PHONE = { viewport: { width: 390, height: 844 }, touch: true };

/** @typedef {import("playwright-core").Page} Page */

/** @param {string} hash */
const opening = (hash) => ({ guided: true, hash, waitFor: ".game-front .node-card" });

/** @param {Page} page @param {RegExp} caption */
const says = (page, caption) => eventually.match(() => page.locator(".game-caption").textContent(), caption);

/** @param {Page} page */
const focused = (page) => page.evaluate(() => document.activeElement.getAttribute("aria-label") ?? document.activeElement.textContent);

pageTest("on a phone a tap loses a message, a win survives a reload, and a hint forfeits the star", { ...opening("#step/twice"), ...PHONE, colorScheme: "dark" }, async ({ page, expectAccessible }) => {
  await says(page, /^First, watch a normal run/);
  await button(page, "Your turn").tap();
  await page.getByRole("button", { name: /^Deliver .* to Bank$/ }).tap();
  await page.locator(".game-rules .is-lit").first().waitFor();
  await button(page, "Lose 1 left").tap();
  await page.getByRole("button", { name: /^Lose .* to Ann$/ }).tap();
  await says(page, /to Ann is lost/);
  await button(page, "Undo").tap();
  await button(page, "Lose 1 left").waitFor();
  await page.getByRole("button", { name: /^Fire the timer/ }).tap();
  await button(page, "Hint").tap();
  await says(page, /^Hint/);
  assert.equal(await page.locator(".is-hinted").count(), 0);
  await button(page, "Hint").tap();
  await page.locator(".game-target.is-hinted").tap();
  await says(page, /^You found the bug/);
  await page.reload();
  await says(page, /^You found the bug/);
  await eventually.equal(() => page.getByRole("list", { name: "The moves so far" }).getByRole("button").count(), 3);
  const edges = () => page.evaluate(() => [".game-front", ".game-bar"].map((it) => document.querySelector(it).getBoundingClientRect()));
  await eventually.ok(async () => {
    const [cards, bar] = await edges();
    return cards.bottom <= bar.top + 1 && bar.bottom <= PHONE.viewport.height;
  }, "the cards stand above the bar, and both are in sight");
  await page.locator(".game-undelivered").getByText("Not yet delivered: “Done”").waitFor();
  assert.equal(await page.locator(".game-star").count(), 0);
  if (EXTENDED) await expectAccessible();
  await button(page, "See a proposed patch").tap();
  await button(page, "Your turn: break the fix").tap();
  await page.getByRole("heading", { name: "Leave the bill unpaid." }).waitFor();
  await page.evaluate(() => (location.hash = "#step/chat/d0.1.0-d1.2.0-d0.2.0-d1.0.0"));
  await button(page, "Choose a fix").tap();
  await page.getByRole("menuitem", { name: /^A phone buffers a reply/ }).tap();
  await page.locator(".game-cure.is-sound").waitFor();
});

pageTest("the first puzzle is won and fixed by keyboard with animation enabled, and its run opens in the Lab", { ...opening("#step/nowhere"), reducedMotion: "no-preference" }, async ({ page, expectAccessible }) => {
  await page.getByRole("alert").getByText(/puzzle “nowhere” does not exist/).waitFor();
  await page.locator("h1:focus").waitFor();
  await page.locator(".game-target").first().focus();
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await page.locator(".game-flight").waitFor({ state: "attached" });
  await eventually.match(() => page.url(), /#step\/oven\/d[\d.]+$/);
  await eventually.equal(() => page.locator(".game-target:focus").count(), 1);
  await page.keyboard.press("Enter");
  await eventually.equal(() => focused(page), "Now fix it");
  await page.getByRole("link", { name: "The oven, bug found in the fewest moves" }).waitFor();
  assert.equal(await page.locator(".game-bug").isVisible(), false);
  await page.keyboard.press("Enter");
  await eventually.equal(() => focused(page), "Fill in the blanks");
  await page.keyboard.press("Enter");
  await page.locator(".duel-slot button:focus").waitFor();
  for (const name of ["leave", "highest", "Test the fix"]) await button(page, name).press("Enter");
  await says(page, /^The oven now ends up off, .* No run breaks this fix/);
  await page.locator(".game-history .good").waitFor();
  await eventually.equal(() => focused(page), "Next puzzle");
  await page.getByRole("heading", { name: "Reordering" }).waitFor();
  await page.getByRole("link", { name: "The oven, bug found in the fewest moves, fixed" }).waitFor();
  await page.locator(".game-rules .is-changed").first().waitFor();
  await button(page, "Program").click();
  await page.locator(".game-program .is-lit").first().waitFor();
  await page.locator(".game-event").first().click();
  await page.locator(".game-history .cone").first().waitFor();
  await page.getByLabel("Type of timestamps to show").selectOption("Vector clocks");
  await page.locator(".game-history .stamp").first().waitFor();
  await page.evaluate(() => Promise.all(document.getAnimations().map((it) => it.finished)));
  if (EXTENDED) await expectAccessible();
  await button(page, "Break it").click();
  await button(page, "Open in the Lab").click();
  await page.getByRole("button", { name: "Tools" }).waitFor();
  await eventually.doesNotMatch(() => page.locator("body").innerText(), /The link|Opening the link|Opened the run|line \d+:/);
  await page.goBack();
  await says(page, /^You found the bug/);
});

const FRAME = { width: 760, height: 460 };

pageTest("in a short iframe custom fixes are rejected, refuted or proved, and the draft survives a reload", { ...opening("#step/commit/d1.0.0-d1.2.0-d0.1.0-d2.1.0-d1.0.1-t2/fix"), query: "?embed", viewport: FRAME }, async ({ page, another, expectAccessible }) => {
  await button(page, "Write my own fix").click();
  const given = await code(page).text();
  const cure = (line) => given.replace("self.state = State::Aborted;", line);
  const attempt = async (text, caption) => {
    await code(page).fill(text);
    await button(page, "Test the fix").click();
    await says(page, caption);
    const { y, height } = await page.locator(".game-bar .primary:visible").boundingBox();
    assert.ok(y + height + (await page.evaluate(() => scrollY)) <= FRAME.height, "the button is in sight");
  };
  await attempt(cure("self.stat = 1;"), /^The program was not run/);
  await page.getByRole("alert").getByText(/^Line 28: /).waitFor();
  await attempt(cure("self.state = State::Committed;"), /has aborted it/);
  await eventually.match(() => page.locator("code-editor").getAttribute("data-ran"), /\b28\b/);
  await attempt(given.replace("votes == 2", "votes == 3"), /^Safe, but/);
  await page.locator(".duel-checks .is-missed").waitFor();
  await expectAccessible({ include: ".duel-checks, code-editor" });
  await attempt(cure(""), /^The two banks now always reach the same decision/);
  await eventually.match(() => page.url(), /\/own\./);
  const { hash } = new URL(page.url());
  await code(page).fill(cure("// later"));
  await eventually.match(() => page.url(), /\/own$/);
  await page.reload();
  await eventually.equal(() => code(page).text(), cure("// later"));
  const other = await another({ hash });
  await says(other, /^The two banks now always reach the same decision/);
  assert.equal(await code(other).text(), cure(""));
});
