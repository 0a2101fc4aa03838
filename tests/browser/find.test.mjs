/*! Tests the controls of "Find a failure". Native tests check the runs that it finds, and its sentences. */

import assert from "node:assert/strict";
import { pageTest } from "./harness.mjs";
import { outOfSight } from "./sight.mjs";
import { button, eventually, settled } from "./words.mjs";

const PHONE = { guided: true, calm: true, touch: true, hash: "#home/paxos", waitFor: ".properties", viewport: { width: 390, height: 664 } };

pageTest("a search can be cancelled, and its result is one undo step", PHONE, async ({ page, expectAccessible }) => {
  const choose = async (/** @type {string} */ name) => {
    await button(page, "What if…").press("Enter");
    await page.getByRole("menuitem", { name }).press("Enter");
  };
  await button(page, "Menu of Agreement").tap();
  await page.getByRole("menuitem", { name: "Find a failure" }).tap();
  await eventually.match(() => page.locator("[data-search=running]").innerText(), /[1-9][\d,]* of at most/);
  await page.keyboard.press("Escape");
  await page.locator("[data-search]").waitFor({ state: "detached" });

  await choose("Store the accepted value");
  await eventually.match(() => page.url(), /scenario=without-save-accepted$/);
  await choose("Find a failure");
  assert.match(await page.locator("[data-search=found]").innerText(), /violates Agreement.*were left out\.\s+.*crashes at/s);
  await settled(page);
  assert.deepEqual(await outOfSight(page, ["[data-search]", ".stage-caption"]), []);
  await button(page, "Compare").waitFor();
  // The tap on the property has scrolled some controls partly under the sticky stage.
  await page.evaluate(() => scrollTo(0, 0));
  await expectAccessible({ include: "[data-search]" });

  await button(page, "Undo").click();
  await page.locator("[data-search]").waitFor({ state: "detached" });
  await eventually.match(() => page.url(), /scenario=without-save-accepted$/);
});
