/*! Tests the in-page help for lesson authors: the guides under Teach, and the Lab's "Names to use in lesson files" list. */

import assert from "node:assert/strict";
import { EXTENDED } from "./extended.mjs";
import { journey, pageTest } from "./harness.mjs";
import { tab } from "./lab.mjs";
import { eventually, scene } from "./words.mjs";

pageTest("a guide loads on demand from Teach, and its links scroll to their sections", { guided: true, prefetches: true }, async ({ page, expectAccessible }) => {
  const fetched = () => page.evaluate(() => performance.getEntriesByType("resource").flatMap((it) => /guides\/(\w+)/.exec(it.name)?.[1] ?? []));
  await page.evaluate(() => (location.hash = "#teach"));
  const link = page.locator(".teach-guides").getByRole("link", { name: "Writing lessons" });
  await link.waitFor();
  await eventually.deepEqual(fetched, ["index"]);
  await link.click();
  await page.getByRole("heading", { level: 1, name: "Writing lessons" }).waitFor();
  if (EXTENDED) await expectAccessible();

  await page.locator("article").getByRole("link", { name: "messages to a host page" }).first().click();
  const top = (name) => page.getByRole("heading", { name, exact: true }).evaluate((it) => it.getBoundingClientRect().top);
  await eventually.ok(async () => Math.abs(await top("Messages from a frame")) < 80);
  assert.equal(new URL(page.url()).hash, "#teach/guide/frames/messages-from-a-frame");
  await page.reload();
  await eventually.ok(async () => Math.abs(await top("Messages from a frame")) < 80);
  await page.goBack();
  await page.getByRole("heading", { level: 1, name: "Writing lessons" }).waitFor();

  await page.evaluate(() => (location.hash = "#teach"));
  await page.getByRole("link", { name: "notices of its libraries" }).click();
  await page.locator("article pre", { hasText: "package_name: rawzip" }).waitFor();
});

const then = journey("guides");

then("the Lab lists a scene's identifiers in lesson syntax", async ({ page, expectAccessible }) => {
  await tab(page, "Setup");
  await scene(page, "addresses");
  await page.getByText("Names to use in lesson files").click();
  const names = page.locator(".names");
  await eventually.match(() => names.innerText(), /scene: addresses.*Carol C.*send "lookup" at.*addresses\.ttl = 5 s/s);
  // `access.test.mjs` checks the rest of the Lab.
  await expectAccessible(EXTENDED ? {} : { include: ".names" });
  await scene(page, "thruster");
  await eventually.match(() => names.innerText(), /scene: thruster.*Vega S/s);
});

then("Help links to the Lab's guide, and the URL of a moved section redirects", { alone: true }, async ({ page }) => {
  const guide = (name) => page.getByRole("heading", { level: 1, name }).waitFor();
  await page.keyboard.press("?");
  await page.getByRole("link", { name: "Guide to the Lab" }).click();
  await guide("The Lab");
  await eventually.equal(() => page.locator(".guide-picture").first().evaluate((it) => it.naturalWidth), 1280);
  await eventually.equal(() => page.locator("dialog[open]").count(), 0);
  await page.evaluate(() => (location.hash = "#teach/guide/lessons/acts"));
  await guide("The run block");
  await eventually.equal(() => page.evaluate(() => document.activeElement.textContent), "Actions");
  await page.goBack();
  await guide("The Lab");
});

then("a guide lists all pages of the manual, and shows pictures between its sections", { hash: "#teach/guide/concepts", waitFor: 'h1:has-text("Concepts")' }, async ({ page }) => {
  await page.getByText("All pages", { exact: true }).click();
  await page.locator(".guide-pages").getByRole("link", { name: "Instruments" }).click();
  await page.getByRole("heading", { level: 1, name: "Instruments" }).waitFor();
  await eventually.ok(() => page.locator("article h2 ~ .guide-picture").last().evaluate((it) => it.naturalWidth > 0));
});
