/*! Tests the controls that strike out a protocol's rules. Native tests check the runs and their sentences. */

import assert from "node:assert/strict";
import { journey, pageTest } from "./harness.mjs";
import { outOfSight } from "./sight.mjs";
import { button, eventually, settled } from "./words.mjs";

const LAPTOP = { guided: true, calm: true, hash: "#home/lease", waitFor: ".properties", viewport: { width: 1366, height: 657 } };
const PHONE = { ...LAPTOP, touch: true, viewport: { width: 390, height: 664 } };

const headline = (page) => page.locator(".stage-caption").innerText();

const then = journey("on a phone", PHONE);

then("two taps on a phone show why a rule exists, and a third compares the runs", async ({ page, another, expectAccessible }) => {
  await button(page, "What if…").tap();
  await page.getByRole("menuitem", { name: "Store the holder" }).tap();
  await eventually.match(() => headline(page), /With the rule intact, it would have stored the holder/);
  await settled(page);
  assert.deepEqual(await outOfSight(page, [".struck-rule", ".struck-why", ".stage-caption"]), []);
  await expectAccessible({ include: ".struck-rule, .struck-why" });
  await eventually.match(() => page.url(), /#home\/lease\/scenario=without-save-holder$/);

  const other = await another({ hash: new URL(page.url()).hash, waitFor: ".struck-why" });
  await button(other, "Compare").click();
  await eventually.match(() => other.locator(".pin-title").first().innerText(), /With “Store the holder”/);
  await other.close();
});

then("a rule that is struck on a phone stays in view", { hash: "#home/raft/rule", waitFor: 'h1:text-is("Raft")' }, async ({ page }) => {
  const words = page.locator("[data-safeguard='check-heartbeats']");
  await words.tap();
  await eventually.equal(() => words.getAttribute("aria-pressed"), "true");
  const top = async (/** @type {string} */ selector) => (await page.locator(selector).boundingBox())?.y ?? NaN;
  await eventually.ok(async () => (await top("[data-safeguard='check-heartbeats']")) >= (await top(".rule-body")));
});

pageTest("the keyboard strikes a rule in the panel, and the chip of its link restores it", { ...LAPTOP, hash: "#home/lease/rule" }, async ({ page, another, expectAccessible }) => {
  await button(page, "All rules").click();
  const words = page.locator("[data-safeguard='own-release']");
  await words.press("Space");
  await eventually.equal(() => words.getAttribute("aria-pressed"), "true");
  assert.equal(await words.evaluate((it) => it === document.activeElement), true);
  await expectAccessible({ include: ".rule-panel" });
  await eventually.match(() => page.url(), /v2:.+\/rule$/);

  const other = await another({ hash: new URL(page.url()).hash.replace(/\/rule$/, ""), waitFor: ".struck-rule" });
  await button(other, "Struck out: Ignore an old release Restore").click();
  await other.locator(".struck-rule").waitFor({ state: "detached" });
});
