/*! Tests navigation between manual mode and the Lab, the puzzle ladder and the sandbox. `tests/system/free_play.rs` tests the
 * logic.
 */

import { journey } from "./harness.mjs";
import { shownScene, tools } from "./lab.mjs";
import { button, eventually, scene, status } from "./words.mjs";

/** @typedef {import("playwright-core").Page} Page */

/** @param {Page} page @param {RegExp} caption */
const says = (page, caption) => eventually.match(() => page.locator(".game-caption").textContent(), caption);

/** @param {Page} page @param {RegExp} name */
const tap = (page, name) => page.getByRole("button", { name }).first().click();

const then = journey("manual mode");

then("manual mode opens from the Lab and the sandbox, and its state survives a reload", async ({ page, expectAccessible }) => {
  await scene(page, "herd");
  await button(page, "Manual mode").dispatchEvent("click");
  await eventually.match(() => status(page), /up to 5 nodes, but this one has 13/);
  await scene(page, "crossed-letters");
  await button(page, "Manual mode").click();
  await tap(page, /^Run the next scripted event/);
  await says(page, /^Scripted event/);
  await tap(page, /^Run the next scripted event/);
  await tap(page, /^Deliver .* from Bob to Alice$/);
  await says(page, /^Alice gets/);
  await button(page, "Back to the Lab").click();
  await eventually.equal(() => shownScene(page), "crossed-letters");
  await eventually.doesNotMatch(() => page.url(), /#step/);

  await page.evaluate(() => (location.hash = "#sandbox"));
  await page.getByRole("status", { name: "Result of checking the program" }).filter({ hasText: "No assertion failed" }).waitFor();
  await button(page, "Manual mode").click();
  await tap(page, /^Fire the timer/);
  await tap(page, /^Deliver .* to Server$/);
  await says(page, /^Server gets/);
  await page.getByRole("listitem").filter({ hasText: /^Line \d+: assert!.*added twice/ }).waitFor();
  await button(page, "Fault limit").click();
  await page.getByRole("combobox", { name: "Lost messages" }).selectOption("1");
  await expectAccessible();
  await button(page, "Set fault limit").click();
  await button(page, "Lose 1 left").waitFor();
  await page.reload();
  await button(page, "Lose 1 left").waitFor();
  await button(page, "Deliver remaining messages").click();
  await says(page, /^The program failed/);
  await page.getByRole("link", { name: "Manual mode" }).click();
  await page.getByRole("link", { name: /^Your sandbox program/ }).waitFor();
  await expectAccessible();
});

then("a protocol's tools do not offer manual mode", { hash: "#home/paxos", waitFor: ".properties" }, async ({ page }) => {
  await tools(page);
  await button(page, "Run until…").waitFor();
  await eventually.equal(() => button(page, "Manual mode").count(), 0);
});
