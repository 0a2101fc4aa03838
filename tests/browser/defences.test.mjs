/*! Tests the row of defences in the page. Native tests check the defences and their sentences. */

import assert from "node:assert/strict";
import { EXTENDED } from "./extended.mjs";
import { journey, pageTest } from "./harness.mjs";
import { outOfSight } from "./sight.mjs";
import { button, eventually, settled, switchOf } from "./words.mjs";

const LAPTOP = { guided: true, calm: true, hash: "#home/request-retry", viewport: { width: 1366, height: 657 } };
const PHONE = { ...LAPTOP, hash: "#home/paxos", viewport: { width: 390, height: 664 }, touch: true };

/**
 * Returns the row under a switch.
 * @param {import("playwright-core").Page} page
 * @param {string} assumption
 */
const row = (page, assumption) => page.getByRole("group", { name: `Defence for when this is false: ${assumption}` });

const then = journey("defences", LAPTOP);

then("a reload that began just before the address was updated keeps the change", async ({ page }) => {
  const menu = row(page, "The network is secure").getByRole("combobox");
  await switchOf(page, "The network is secure").click();
  await eventually.match(() => page.url(), /v2:/);
  const outdated = page.url();
  await menu.selectOption({ label: "Tag and counter" });
  await eventually.ok(() => page.url() !== outdated);
  await page.evaluate((url) => history.replaceState(history.state, "", url), outdated);
  await page.reload();
  await eventually.equal(() => menu.inputValue(), "2");
});

then("a counter stops the replay that a tag lets through, and outlasts a reload", { alone: true }, async ({ page, expectAccessible }) => {
  await button(page, "Reset").click();
  const sentence = () => page.locator(".stage-effect").innerText();
  const menu = row(page, "The network is secure").getByRole("combobox");
  await switchOf(page, "The network is secure").click();
  await menu.selectOption({ label: "Tag (MAC)" });
  await eventually.match(sentence, /“At most once” still fails/);
  await menu.selectOption({ label: "Tag and counter" });
  await eventually.match(sentence, /“At most once” now holds/);
  await expectAccessible({ include: ".switches" });

  await page.reload();
  await eventually.match(sentence, /^Tag and counter: /);
  await button(page, "Undo").click();
  await eventually.equal(() => menu.inputValue(), "1");
  await switchOf(page, "The network is secure").click();
  await menu.waitFor({ state: "detached" });
});

then("a defence under every switch leaves the properties and the buttons in view", { hash: "#home/raft", waitFor: 'h1:text-is("Raft")', viewport: { width: 1366, height: 800 } }, async ({ page }) => {
  for (const assumption of await page.locator(".switches").getByRole("switch").all()) {
    if (await assumption.isChecked()) await assumption.click();
  }
  await eventually.ok(async () => (await page.locator(".switches .has-defence").count()) >= 5);
  for (const height of [800, 657]) {
    await page.setViewportSize({ width: 1366, height });
    await settled(page);
    assert.deepEqual(await outOfSight(page, [".properties li:first-child .claim-head"]), [], `${height} px`);
    for (const name of ["Share", "Present", "Tools"]) await button(page, name).click({ trial: true });
  }
});

pageTest("a slow reload keeps a change that several updates of the address have followed", LAPTOP, async ({ page }) => {
  const outdated = page.url();
  const names = ["The network is secure", "The network is reliable"];
  for (const name of names) {
    const before = page.url();
    await switchOf(page, name).click();
    await eventually.notEqual(() => page.url(), before);
  }
  await page.evaluate((url) => history.replaceState(history.state, "", url), outdated);
  await page.reload();
  for (const name of names) await eventually.equal(() => switchOf(page, name).isChecked(), false, name);
});

if (EXTENDED) pageTest("three rows fit a phone, and a remedy links to the page that teaches it", PHONE, async ({ page, expectAccessible }) => {
  for (const name of ["The network is reliable", "Topology doesn't change", "Transport cost is zero"]) {
    await switchOf(page, name).tap();
    const box = await row(page, name).boundingBox();
    assert.ok(box && box.x >= 0 && box.x + box.width <= 390, name);
  }
  if (EXTENDED) await expectAccessible();
  await row(page, "Transport cost is zero").getByRole("link", { name: "Batch requests" }).tap();
  await page.getByRole("heading", { name: "What a defence costs" }).waitFor();
});
