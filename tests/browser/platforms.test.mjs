/*! Tests platform differences: keyboard layouts, forced colours, scrolling on focus, and canvas size limits. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { code } from "./editor.mjs";
import { journey, pageTest } from "./harness.mjs";
import { choose, grid, mouse, openSource } from "./sketch.mjs";
import { button, eventually, scene, settled, status, step } from "./words.mjs";

const DRAW = { guided: true, hash: "#draw", waitFor: ".sketch .lane" };

/** Dispatches a `keydown` event as a keyboard layout or input method would. Returns whether the page handled it. */
const send = (locator, key) =>
  locator.evaluate((it, key) => !it.dispatchEvent(new KeyboardEvent("keydown", { ...key, bubbles: true, cancelable: true })), key);

const then = journey("Draw", DRAW);

then("Draw accepts Ctrl+Z on a Russian layout, ignores keys during IME composition, and reports a failed PNG export", async ({ page }) => {
  await page.locator("#boot").waitFor({ state: "detached" });
  await button(page, "Clear").click();
  const events = () => page.locator(".sketch .event").count();
  await eventually.equal(events, 0);
  const place = (await grid(page))(1, 3);
  await mouse(page).tap(place);
  await eventually.equal(events, 1);
  await send(page.locator(".sketch"), { key: "я", code: "KeyZ", ctrlKey: true });
  await eventually.equal(events, 0);
  await send(page.locator(".sketch"), { key: "н", code: "KeyY", ctrlKey: true });
  await eventually.equal(events, 1);

  await mouse(page).tap(place);
  await button(page, "Rename").click();
  const field = page.locator(".draw-actions input:focus");
  await field.fill("名");
  for (const key of [{ key: "Enter", keyCode: 229 }, { key: "Escape", isComposing: true }]) assert.equal(await send(field, key), false, key.key);
  assert.equal(await send(field, { key: "Enter", keyCode: 13 }), true);

  await page.evaluate(() => {
    const { toDataURL } = HTMLCanvasElement.prototype;
    HTMLCanvasElement.prototype.toDataURL = () => "data:,";
    globalThis.mendExport = () => (HTMLCanvasElement.prototype.toDataURL = toDataURL);
  });
  await choose(page, "Export", "Download PNG");
  await page.getByText("too large for a PNG").waitFor();
  await page.evaluate(() => globalThis.mendExport());
});

then("a press on a figure scrolls nothing in a browser that ignores preventScroll", async ({ page }) => {
  const place = (await grid(page))(1, 3);
  await page.evaluate(() => {
    const { focus } = HTMLElement.prototype;
    document.body.style.minHeight = "300vh";
    HTMLElement.prototype.focus = function () {
      focus.call(this);
      this.scrollIntoView();
      globalThis.scrolledByFocus = scrollY;
    };
  });
  await mouse(page).tap(place);
  await eventually.ok(() => page.evaluate(() => globalThis.scrolledByFocus > 0));
  assert.equal(await page.evaluate(() => scrollY), 0);
});

then("the PNG of a large figure stays within Safari's canvas size limit", async ({ page }) => {
  await openSource(page);
  await code(page).fill(Array.from({ length: 60 }, (_, n) => `n${n % 12} -> n${(n + 1) % 12}: the message number ${n}`).join("\n"));
  await eventually.equal(() => page.locator(".sketch .lane").count(), 12);
  const [download] = await Promise.all([page.waitForEvent("download"), choose(page, "Export", "Download PNG")]);
  const png = readFileSync(await download.path());
  const area = png.readUInt32BE(16) * png.readUInt32BE(20);
  assert.ok(area > 16e6 && area <= 4096 * 4096, `${area} pixels`);
});

pageTest("the Lab's shortcuts accept a bracket typed with Option, but not a letter", async ({ page }) => {
  await scene(page, "crossed-letters");
  await step(page, 4);
  const diagram = page.getByRole("group", { name: "Events and messages" });
  await diagram.focus();
  await page.keyboard.press("ArrowRight");
  await settled(page);
  assert.equal(await send(page.locator(":focus"), { key: "c", code: "KeyC", altKey: true }), false);
  await page.keyboard.press("c");
  await eventually.match(() => status(page), /The cut is consistent/);
  assert.equal(await send(page.locator(":focus"), { key: "]", code: "Digit6", altKey: true }), true);
});

const FORCED = { guided: true, hash: "#practice/vector/7", waitFor: ".problem .lane", forcedColors: "active" };

pageTest("Practice accepts non-ASCII digits, shows digits and choices correctly in forced colours, and offers embed code", FORCED, async ({ page }) => {
  const style = (locator, name) => locator.evaluate((it, name) => getComputedStyle(it)[name], name);
  const fields = page.locator(".problem-fields input");
  await fields.first().focus();
  for (const digit of ["２", "٣", "۴"]) await page.keyboard.insertText(digit);
  await eventually.deepEqual(() => fields.evaluateAll((all) => all.slice(0, 3).map((it) => it.value)), ["2", "3", "4"]);
  assert.equal(await style(fields.first(), "color"), "rgba(0, 0, 0, 0)");

  await page.evaluate(() => (location.hash = "#practice/delivery/7"));
  const choices = page.locator(".problem-questions button");
  await choices.first().click();
  await page.mouse.move(0, 0);
  await eventually.equal(() => choices.first().getAttribute("aria-pressed"), "true");
  await eventually.ok(async () => (await style(choices.first(), "backgroundColor")) !== (await style(choices.nth(1), "backgroundColor")));

  await button(page, "Share or embed").click();
  await eventually.match(() => page.getByLabel("HTML to paste into your page").inputValue(), /\?embed#practice\/delivery\/7"/);
});
