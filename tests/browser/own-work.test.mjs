/*! Tests that links, other tabs, history entries and lesson files leave the user's own work and place alone. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { deflateRawSync } from "node:zlib";
import { code } from "./editor.mjs";
import { BLANK, follow, journey } from "./harness.mjs";
import { settled, started } from "./waiting.mjs";
import { button, eventually, section } from "./words.mjs";

const then = journey("own work", { guided: true, calm: true });

const SCENARIO = "#home/paxos/scenario=bo-adopts-rome";
const hashOf = (page) => page.evaluate(() => location.hash);
const exercise = (page) => page.locator("dialog[open]");

const LINKED = `#write=lamport.${deflateRawSync("// begun").toString("base64url")}`;

then("edited code from a link survives a reload", { hash: LINKED, waitFor: "dialog[open] .write" }, async ({ page }) => {
  await eventually.equal(() => code(exercise(page)).text(), "// begun");
  await code(exercise(page)).fill("// finished");
  await eventually.equal(() => hashOf(page), "#write=lamport");
  assert.equal(await button(exercise(page), "My code").getAttribute("aria-pressed"), "true");
  await page.reload();
  await started(page);
  await eventually.equal(() => code(exercise(page)).text(), "// finished");
});

then("ticks from another tab appear", { hash: "#home/debris", waitFor: ".debris-sheet svg" }, async ({ page, another }) => {
  const other = await another(BLANK);
  const screens = [
    [undefined, ".debris-sheet svg", { "lightcone-rescues": "reliable" }, page.locator(".debris-tick:not([hidden])")],
    ["#write=lamport", ".write-choice", { "lightcone-solved-vector": "yes" }, page.locator(".write-choice").getByRole("button", { name: /^✓/ })],
    ["#step", ".game-target", { "lightcone-puzzle-twice": "3+hint" }, page.getByRole("link", { name: /^The payment, bug found/ })],
    ["#practice", ".practice-kinds", { "lightcone-practised-lamport": "1/small" }, page.getByRole("link", { name: /^Lamport clocks.*1 solved/ })],
    ["#practice/vector/7", ".problem .lane", { "lightcone-practised-vector": "1/small" }, page.locator(".practice-solved", { hasText: "1 solved" })],
  ];
  for (const [hash, screen, stored, tick] of screens) {
    if (hash) await follow(page, hash);
    await page.locator(screen).first().waitFor();
    await settled(page);
    assert.equal(await tick.count(), 0, screen);
    await other.evaluate((stored) => void Object.assign(localStorage, stored), stored);
    await eventually.equal(() => tick.count(), 1, screen);
  }
  await other.close();
});

then("a history entry reopens its own run", { hash: SCENARIO, waitFor: ".scenario-row [aria-current=true]" }, async ({ page }) => {
  const chosen = page.locator(".scenario-row [aria-current=true]");
  await eventually.equal(() => chosen.textContent(), "Bo adopts Rome");
  await follow(page, "#course");
  await chosen.waitFor({ state: "detached" });
  await follow(page, SCENARIO);
  await button(page, "Duelling proposers").click();
  await eventually.notEqual(() => hashOf(page), SCENARIO);
  await page.goto("about:blank");
  await Promise.all([page.waitForURL(/#home\/paxos/), page.evaluate(() => void setTimeout(() => history.go(-3)))]);
  await started(page);
  assert.equal(await chosen.textContent(), "Bo adopts Rome");
  assert.equal(await hashOf(page), SCENARIO);
});

then("a step that opens before hashchange fires leaves the new address alone", { hash: "#five-outcomes/fallacy", waitFor: '#step-heading:has-text("Which fallacy")' }, async ({ page }) => {
  const seen = await button(page, "Next").evaluate((next) => new Promise((changed) => {
    addEventListener("hashchange", () => changed(location.hash), { once: true });
    location.hash = "#course";
    next.click();
  }));
  assert.equal(seen, "#course");
  await page.locator(".module").first().waitFor();
});

then("Tab leads from a summary's heading to Next", { hash: "#thruster/summary", waitFor: ".moral" }, async ({ page }) => {
  await page.locator("#step-heading").press("Tab");
  assert.equal(await page.locator(".step-ways > .next:focus").count(), 1);
});

then("a lesson file leaves the header's link to Practice alone", { hash: "#teach", waitFor: "course-maker" }, async ({ page }) => {
  const buffer = readFileSync(new URL("../../examples/retries.md", import.meta.url));
  await page.getByLabel("Choose lesson files to check").setInputFiles({ name: "practice.md", mimeType: "text/plain", buffer });
  await eventually.equal(() => section(page, "Practice").getAttribute("href"), "#home/practice");
  await section(page, "Practice").click();
  await page.locator(".practice-kinds").waitFor();
  await follow(page, "#practice");
  await page.waitForURL(/#practice\/how-often$/);
});
