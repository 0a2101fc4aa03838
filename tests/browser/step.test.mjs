/*! The screen Step: a puzzle by touch and by keys, its cures, its address and its stars. `tests/system/games.rs` has the logic. */

import assert from "node:assert/strict";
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

pageTest("on a phone a message is lost by touch, the win outlives a reload, and a hint costs the star", { ...opening("#step/twice"), ...PHONE, colorScheme: "dark" }, async ({ page, expectAccessible }) => {
  await says(page, /^First, a healthy run/);
  await button(page, "Your turn").tap();
  await page.getByRole("button", { name: /^Deliver .* to Bank$/ }).tap();
  await page.locator(".game-rules .is-lit").first().waitFor();
  await button(page, "Lose 1 left").tap();
  await page.getByRole("button", { name: /^Lose .* to Ann$/ }).tap();
  await says(page, /to Ann is lost/);
  await button(page, "Undo").tap();
  await button(page, "Lose 1 left").waitFor();
  await page.getByRole("button", { name: /^Ring the timer/ }).tap();
  await button(page, "Hint").tap();
  await page.locator(".game-target.is-hinted").tap();
  await says(page, /^You found it/);
  await page.reload();
  await says(page, /^You found it/);
  await eventually.equal(() => page.getByRole("list", { name: "The moves so far" }).getByRole("button").count(), 3);
  const edges = () => page.evaluate(() => [".game-front", ".game-bar"].map((it) => document.querySelector(it).getBoundingClientRect()));
  await eventually.ok(async () => {
    const [cards, bar] = await edges();
    return cards.bottom <= bar.top + 1 && bar.bottom <= PHONE.viewport.height;
  }, "the cards stand above the bar, and both are in sight");
  await page.locator(".game-undelivered").getByText("2 still waiting").waitFor();
  assert.equal(await page.locator(".game-star").count(), 0);
  await expectAccessible();
  await page.getByRole("button", { name: /^Ann never sends/ }).tap();
  await button(page, "Find that run").tap();
  await page.getByRole("heading", { name: "Leave the bill unpaid." }).waitFor();
  await page.getByRole("button", { name: /^Puzzle 3 of/ }).tap();
  await page.getByRole("link", { name: /^3 .*, solved$/ }).waitFor();
  await page.getByRole("link", { name: /^1 / }).tap();
  await eventually.match(() => page.url(), /#step\/oven$/);
  await page.getByRole("heading", { name: /oven/ }).waitFor();
  await page.evaluate(() => (location.hash = "#step/twice"));
  await says(page, /^You found it/);
});

pageTest("by keys the first puzzle is won, a cure is judged with motion on, and the Lab gets the run", { ...opening("#step/nowhere"), reducedMotion: "no-preference" }, async ({ page, expectAccessible }) => {
  await page.getByRole("alert").getByText(/no puzzle “nowhere”/).waitFor();
  await page.locator("h1:focus").waitFor();
  await page.locator(".game-target").first().focus();
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await page.locator(".game-flight").waitFor({ state: "attached" });
  await eventually.match(() => page.url(), /#step\/oven\/d[\d.]+$/);
  await eventually.equal(() => page.locator(".game-target:focus").count(), 1);
  await page.keyboard.press("Enter");
  await eventually.equal(() => focused(page), "Choose a cure");
  await page.getByRole("link", { name: /^1 .*, solved at par$/ }).waitFor();
  assert.equal(await page.locator(".game-cure.is-tried").count(), 0);
  assert.equal(await page.locator(".game-bug").isVisible(), false);
  await page.keyboard.press("Enter");
  await page.locator(".game-cure button:focus").waitFor();
  await page.locator(".game-cure button").last().press("Enter");
  await page.locator(".game-cure.is-current.is-tried").waitFor();
  await page.getByRole("heading", { name: "Reordering" }).waitFor();
  await page.getByRole("link", { name: /^1 .*, and cured$/ }).waitFor();
  await page.locator(".game-rules .is-changed").first().waitFor();
  await button(page, "Program").click();
  await page.locator(".game-program .is-lit").first().waitFor();
  await page.locator(".game-event").first().click();
  await page.locator(".game-history .cone").first().waitFor();
  await page.getByLabel("Stamps").selectOption("Vector");
  await page.locator(".game-history .stamp").first().waitFor();
  await page.evaluate(() => Promise.all(document.getAnimations().map((it) => it.finished)));
  await expectAccessible();
  await button(page, "Without cure").click();
  await button(page, "Open in the Lab").click();
  await page.getByRole("button", { name: "Tools" }).waitFor();
  await eventually.doesNotMatch(() => page.locator("body").innerText(), /The link|line \d+:/);
  await page.goBack();
  await says(page, /^You found it/);
});
