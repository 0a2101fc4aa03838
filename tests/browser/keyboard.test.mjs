/*! Tests that a keyboard user sees how to delay a message, and keeps the focus in lessons. */

import assert from "node:assert/strict";
import { EXTENDED } from "./extended.mjs";
import { journey } from "./harness.mjs";
import { button, dialog, eventually } from "./words.mjs";

/** @typedef {import("playwright-core").Page} Page */

/** Returns the ID of the focused element, or else its tag. @param {Page} page */
const focused = (page) => page.evaluate(() => document.activeElement?.id || document.activeElement?.localName);

const then = journey("the keyboard", { guided: true, hash: "#crossed-letters/cross-again" });

then("a focused message shows the keys that delay it, its menu can delay it, and Help lists the keys", async ({ page, expectAccessible }) => {
  const [keys, letter] = [page.locator("#message-keys"), button(page, /from Alice to Bob/)];
  await letter.waitFor();
  assert.equal(await keys.isVisible(), false);
  await page.keyboard.press("Tab");
  await letter.focus();
  await keys.getByText("Shift+Right delays this message").waitFor();
  if (EXTENDED) await expectAccessible({ include: ".guided-stage" });
  await page.keyboard.press("Enter");
  await page.getByRole("menuitem", { name: "Delay…" }).press("Enter");
  await page.getByRole("textbox", { name: "Delay by" }).fill("65");
  await page.keyboard.press("Enter");
  await page.locator(".reached").waitFor();
  await page.keyboard.press("?");
  await dialog(page, "Help").getByRole("row", { name: /Shift \+ →.*Delay the message/ }).waitFor();
  await page.keyboard.press("Escape");
});

then("the focus goes to the heading of a lesson that the map opens", { hash: "#course", waitFor: ".module" }, async ({ page }) => {
  await page.locator('.module a[href="#thruster"]').press("Enter");
  await eventually.equal(() => focused(page), "step-heading");
});

then("the focus stays on a message while it is lost and the goal is reached", { hash: "#clock-sync/later-but-lower", waitFor: '#step-heading:has-text("a lower timestamp")', reducedMotion: "no-preference" }, async ({ page }) => {
  const toLyra = page.locator('.of-message[aria-label*="to Lyra"]');
  await page.keyboard.press("Tab");
  for (const nth of [0, 1]) {
    await toLyra.nth(nth).press("Enter");
    await (nth === 0 ? button(page, /^Restore/) : page.locator(".reached")).waitFor();
    await eventually.match(() => focused(page), /^(message-|step-heading)/);
  }
});
