/*! Tests the challenge ladder: the links to it, and that programs and scores survive a reload and a hand-in. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { code } from "./editor.mjs";
import { EXTENDED } from "./extended.mjs";
import { openHandIn, restore, saved } from "./hand-in.mjs";
import { journey, pageTest } from "./harness.mjs";
import { button, eventually, fromExercises, settled } from "./words.mjs";

const RIGHT = readFileSync(new URL("../challenges/ids/right.txt", import.meta.url), "utf8");
const UNFINISHED = `${RIGHT}fn unfinished(`;

/** @param {import("playwright-core").Page} page */
const ids = (page) => page.locator(".rung", { hasText: "Unique ids" });

const then = journey("challenges", { guided: true, hash: "#crdts/summary" });

then("a lesson leads to its challenge, and the header to all seven", async ({ page, expectAccessible }) => {
  await page.locator(".to-challenge").getByRole("link", { name: "A replicated counter" }).click();
  await page.getByRole("heading", { name: "Keep one total on three nodes." }).waitFor();
  await fromExercises(page, "Challenges");
  await eventually.equal(() => page.locator(".rung").count(), 7);
  await eventually.equal(() => page.evaluate(() => location.hash), "#challenges");
  if (EXTENDED) await expectAccessible();
  await page.setViewportSize({ width: 360, height: 740 });
  await eventually.ok(() => page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), "nothing reaches out of the window");
  await page.locator(".rung", { hasText: "A replicated counter" }).getByRole("link", { name: "CRDTs" }).click();
  await eventually.match(() => page.evaluate(() => location.hash), /^#crdts\//);
  await page.locator(".guided-stage:not(.is-stale)").waitFor();
  await settled(page);
});

then("the best program and the current draft survive a reload, and a hand-in restores both", { hash: "#challenge-ids", waitFor: ".workload", viewport: { width: 1440, height: 900 } }, async ({ page }) => {
  await page.locator("#step-heading").waitFor();
  await code(page).fill(RIGHT);
  await button(page, "Submit").click();
  await page.locator(".challenge-best").getByText("0.0 messages").waitFor({ timeout: 120_000 });
  await code(page).fill(UNFINISHED);
  await page.reload();
  await eventually.equal(() => code(page).text(), UNFINISHED);
  const sheet = await openHandIn(page);
  await sheet.getByLabel("Your name").fill("Ada");
  const { text } = await saved(sheet.locator("form button.primary"));
  assert.match(text, /^- >solve\+ run score=0\/10 par=met bytes=0 text=/m);

  await page.evaluate(() => {
    history.replaceState(null, "", "#challenges");
    addEventListener("pagehide", () => [localStorage, sessionStorage].forEach((storage) => storage.clear()));
  });
  await page.reload();
  await ids(page).getByText("about 15 min").waitFor();
  await restore(page, text);
  await page.keyboard.press("Escape");
  // `sandbox.test.mjs` grades programs in the page.
  if (EXTENDED) {
    const results = await openHandIn(page);
    await results.getByLabel(/^Choose hand-in files/).setInputFiles({ name: "ada.hand-in.txt", mimeType: "text/plain", buffer: Buffer.from(text) });
    await page.locator(".lesson-points > summary").click({ timeout: 300_000 });
    await page.locator(".grades summary", { hasText: "ada.hand-in.txt" }).click();
    await eventually.match(() => results.textContent(), /challenge-ids\/solve: passed, 0\.0 messages per call, median latency 10 ms \(earns no point/);
    await page.keyboard.press("Escape");
  }
  await ids(page).getByText("Target met").waitFor();
  await ids(page).getByRole("link", { name: /^Improve/ }).click();
  await eventually.equal(() => code(page).text(), UNFINISHED);
  await button(page, "Open best program").click();
  await eventually.equal(() => code(page).text(), RIGHT);
});

const LAST = { guided: true, query: "?lessons=thruster,challenge-ids", hash: "#challenge-ids", viewport: { width: 1366, height: 650 } };

pageTest("the points summary does not cover the editor when an assignment ends with a challenge", LAST, async ({ page, screenshot }) => {
  await page.locator("#step-heading").waitFor();
  await code(page).fill(RIGHT);
  await button(page, "Submit").click();
  await page.getByText(/^Points that you have not earned yet: /).click({ timeout: 120_000 });
  for (const viewport of [LAST.viewport, { width: 1024, height: 730 }]) {
    await page.setViewportSize(viewport);
    await screenshot(`last-challenge-${viewport.width}`);
    await eventually.ok(() => page.evaluate(() => {
      const [editor, verdict, onward] = [".program-text", ".program-verdict", ".onward"].map((name) => document.querySelector(name).getBoundingClientRect());
      return editor.bottom <= verdict.top && verdict.bottom <= onward.top && onward.bottom <= innerHeight;
    }), "the editor, the verdict and the way on stand below one another");
  }
});
