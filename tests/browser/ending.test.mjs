/*! Tests a solved puzzle in a short frame, and sharing it. `tests/system/endings.rs` tests the picture's invariants. */

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { journey, pageTest } from "./harness.mjs";
import { button, copied, eventually } from "./words.mjs";

const FRAME = { width: 760, height: 460 };
const WON = { guided: true, query: "?embed", hash: "#step/oven/d0.1.1-d0.1.0", waitFor: ".game-sheet .harm", viewport: FRAME };

pageTest("a solved puzzle fits a short frame, and offers a picture and a link to the unsolved puzzle", WON, async ({ page, expectAccessible }) => {
  await eventually.ok(async () => {
    const [cards, bar] = await Promise.all([".game-front", ".game-bar"].map((it) => page.locator(it).boundingBox()));
    return cards.y + cards.height <= bar.y + 1 && bar.y + bar.height <= FRAME.height;
  }, "the cards and the bar are in sight");
  await button(page, "Challenge a friend").click();
  await page.getByRole("img", { name: /leave the oven on.*The oven stays on.*2 moves/ }).waitFor();
  await eventually.match(() => page.getByLabel("Link to the unsolved puzzle").inputValue(), /\/#step\/oven$/);
  await expectAccessible({ include: "dialog[open]" });
  const [file] = await Promise.all([page.waitForEvent("download"), button(page, "Download the picture").click()]);
  assert.equal((await readFile(await file.path())).toString("latin1", 1, 4), "PNG");
});

const then = journey("a puzzle", { guided: true, hash: WON.hash, waitFor: WON.waitFor, permissions: ["clipboard-read", "clipboard-write"] });

then("Share names the puzzle, and copies its link, the game and a frame without the moves", async ({ page }) => {
  for (const [name, text] of [["Copy link", /\/#step\/oven$/], ["Copy HTML", /\?embed#step\/oven" title="The oven"/]]) {
    await button(page, "Share or embed").click();
    assert.equal(await page.getByRole("dialog", { name: "Share: The oven" }).getByLabel("Link to this game").inputValue(), page.url());
    assert.match(await copied(page, name), text);
  }
});

then("the scroll hint has its own line below the rules, at desktop and phone widths", { hash: "#step/orders", waitFor: ".game:not(.is-won) .game-rules li" }, async ({ page }) => {
  for (const width of [1440, 390]) {
    await page.setViewportSize({ width, height: 500 });
    const room = () => page.locator(".game-text:is(.has-above, .has-below)").evaluate((text) => {
      const cue = getComputedStyle(text.parentElement, "::after");
      if (!/[▾▴]/.test(cue.content)) return -1;
      const below = [...text.closest(".game").querySelectorAll(".game-more, .game-stage")].map((it) => it.getBoundingClientRect().top - text.getBoundingClientRect().bottom);
      return Math.min(...below.filter((gap) => gap >= 0)) - parseFloat(cue.height);
    });
    await eventually.ok(async () => (await room()) >= 0, `a cue covers a rule at ${width} px`);
  }
});
