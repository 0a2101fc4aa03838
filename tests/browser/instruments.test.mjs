/*! Tests an instrument's handles (by mouse, touch and keyboard), its text alternative and its export. */

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { firstUnlessExtended } from "./extended.mjs";
import { pageTest } from "./harness.mjs";
import { tools } from "./lab.mjs";
import { FINGER, MOUSE, isSolved, middle } from "./player.mjs";
import { eventually, toLab } from "./words.mjs";

const GOAL = { guided: true, hash: "#last-write-wins/drag-clock" };
const clocks = (page) => page.getByRole("group", { name: "Clocks", exact: true });
const ruler = (page) => clocks(page).getByRole("slider", { name: "Kourou's clock offset" });
const outcome = (page) => clocks(page).getByRole("row", { name: /^Svalbard/ }).textContent();

for (const [width, height, hand] of firstUnlessExtended([[390, 844, FINGER], [1440, 900, MOUSE]])) {
  const options = { ...GOAL, viewport: { width, height }, touch: hand === FINGER };
  pageTest(`dragging a clock's ruler causes the later write to be lost, at ${width} px`, options, async ({ page, expectAccessible, screenshot }) => {
    await eventually.match(() => outcome(page), /kept/);
    await expectAccessible({ include: ".instrument" });
    await ruler(page).scrollIntoViewIfNeeded();
    const from = await middle(ruler(page));
    // The ruler is 100 ms long.
    await hand.drag(page, from, { ...from, x: from.x - 0.4 * (await ruler(page).boundingBox()).width });
    await eventually.equal(() => ruler(page).getAttribute("aria-valuetext"), "40 ms");
    await eventually.match(() => outcome(page), /lost/);
    await eventually.ok(() => isSolved(page));
    await screenshot(`clocks-${width}`);
  });
}

pageTest("the keyboard moves a ruler, and the exported SVG contains the instrument", GOAL, async ({ page }) => {
  await ruler(page).focus();
  for (const [key, value] of [["PageUp", "10 ms"], ["PageUp", "20 ms"], ["ArrowLeft", "22 ms"]]) {
    await eventually.match(() => outcome(page), /kept/);
    await page.keyboard.press(key);
    await eventually.equal(() => ruler(page).getAttribute("aria-valuetext"), value);
  }
  await eventually.ok(() => isSolved(page));
  await toLab(page);
  await tools(page);
  await ruler(page).waitFor();
  await page.getByRole("button", { name: "Export", exact: true }).click();
  const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("menuitem", { name: "Diagram as SVG" }).click()]);
  assert.match(await readFile(await file.path(), "utf8"), /22 ms ahead[^]*timestamp 162[^]*timestamp 160/);
});
