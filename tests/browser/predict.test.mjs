/*! Tests Predict's input and layout in the page. Native tests check where it asks, and that nothing reveals the answer. */

import assert from "node:assert/strict";
import { EXTENDED } from "./extended.mjs";
import { journey, pageTest } from "./harness.mjs";
import { button, eventually, settled, started, switchOf } from "./words.mjs";

const LAPTOP = { guided: true, calm: true, hash: "#home/paxos/rule", viewport: { width: 1366, height: 657 } };
const PRESENT = { ...LAPTOP, hash: "#home/paxos/predict/show" };
const PHONE = { ...LAPTOP, hash: "#home/paxos/predict", viewport: { width: 390, height: 664 }, touch: true };

/** @typedef {import("playwright-core").Page} Page */

/** @param {Page} page */
const panel = (page) => page.getByRole("region", { name: "Rule", exact: true });
/** @param {Page} page */
const choices = (page) => page.getByRole("group", { name: "Possible answers" }).getByRole("button");
/** @param {Page} page */
const feedback = (page) => page.locator(".predict-feedback");
/** @param {Page} page */
const question = (page) => panel(page).getByRole("heading", { name: "What does Vega do?" });

/**
 * Waits until input no longer counts as the second half of a double tap.
 * @param {Page} page
 */
const ready = (page) => page.locator(".is-settling").first().waitFor({ state: "detached" });

/**
 * Presses a key twice, without letting any time pass in between.
 * @param {Page} page
 * @param {string} key
 */
async function pressTwice(page, key) {
  await ready(page);
  await page.evaluate((key) => {
    for (let press = 0; press < 2; press += 1) document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, cancelable: true }));
  }, key);
  await settled(page);
}

const then = journey("on a laptop", LAPTOP);

then("Predict asks, shows a plain rule on request, marks a mistake, and survives a reload", async ({ page, expectAccessible }) => {
  await switchOf(page, "Predict").click();
  await question(page).waitFor();
  assert.equal(await page.locator(".rule-code").count(), 0);
  await button(page, "Show the rule").click();
  assert.match(await page.locator(".rule-code").innerText(), /^on Prepare/);
  assert.equal(await page.locator(".rule-code :is(.is-taken, .is-failed, .rule-test)").count(), 0);
  if (EXTENDED) await expectAccessible();

  await eventually.match(() => page.evaluate(() => location.hash), /\/v2:.*\/predict$/);
  await page.reload();
  await started(page);
  await question(page).waitFor();
  await button(page, "Step").dblclick({ force: true });
  await choices(page).filter({ hasText: "Refuses" }).click();
  assert.match(await feedback(page).innerText(), /^Not “Refuses.*”, because “.+” is (true|false): .+\.$/);
  assert.equal(await page.locator("[data-deciding]").count(), 1);
  await expectAccessible({ include: ".rule-panel" });

  await button(page, "Step back").click();
  await question(page).waitFor();
  const right = (await choices(page).allInnerTexts()).findIndex((text) => text.includes("no value"));
  await pressTwice(page, String(right + 1));
  assert.match(await feedback(page).innerText(), /^Right/);
  assert.equal(await page.locator("[data-deciding]").count(), 0);
});

then("a clicker reveals the answer and goes back, and a double press skips nothing", { hash: PRESENT.hash, waitFor: ".present-bar" }, async ({ page }) => {
  await question(page).waitFor();
  await pressTwice(page, "PageDown");
  assert.match(await feedback(page).innerText(), /^Answer: Promises/);
  await page.keyboard.press("PageUp");
  await question(page).waitFor();

  await page.keyboard.press("PageUp");
  await question(page).waitFor({ state: "detached" });
  await pressTwice(page, "PageDown");
  assert.ok(await question(page).isVisible());
});

then("the picture marks a question that has the same time as the step before it", { hash: LAPTOP.hash, waitFor: ".site-header" }, async ({ page }) => {
  const marker = page.getByText("The current question asks what will happen next");
  await switchOf(page, "Predict").click();
  await switchOf(page, "Latency is zero").click();
  await question(page).waitFor();
  await button(page, "Step back").click();
  await marker.waitFor({ state: "detached" });
  await button(page, "Step").click();
  await question(page).waitFor();
  await marker.waitFor({ state: "attached" });
});

pageTest("a phone shows every choice with the picture and Step, and ignores the second half of a double tap", PHONE, async ({ page }) => {
  await question(page).waitFor();
  await ready(page);
  for (const part of [...(await choices(page).all()), button(page, "Step")]) {
    const isOnTop = await part.evaluate((it) => {
      const { x, y, width, height } = it.getBoundingClientRect();
      return it.contains(document.elementFromPoint(x + width / 2, y + height - 4));
    });
    assert.ok(isOnTop, await part.innerText());
  }
  const isBlocked = await choices(page).last().evaluate(async (it) => {
    const { x, y } = it.getBoundingClientRect();
    it.click();
    await Promise.resolve();
    return !document.elementFromPoint(x + 20, y + 10).closest(".bench");
  });
  assert.ok(isBlocked);
  await feedback(page).waitFor();
});
