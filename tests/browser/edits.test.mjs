/*! Tests the menus of a protocol's dots, messages and lane names, and the tools that ask for a tap. Native tests check the runs. */

import assert from "node:assert/strict";
import { pageTest } from "./harness.mjs";
import { addFault, tools } from "./lab.mjs";
import { button, eventually, settled } from "./words.mjs";

const LAPTOP = { guided: true, calm: true, viewport: { width: 1366, height: 657 }, hash: "#home/two-phase-commit" };
const PHONE = { ...LAPTOP, touch: true, viewport: { width: 390, height: 664 } };

const item = (page, name) => page.getByRole("menuitem", { name });
const sentence = (page) => page.locator(".stage-effect").innerText();

/** Chooses the tool `name`, and returns the middle of the ring around the first dot, which is the coordinator's. */
async function firstRing(page, name) {
  await addFault(page, name);
  await settled(page);
  const { x, y, width, height } = await page.locator(".of-dot").first().boundingBox();
  return [x + width / 2, y + height / 2];
}

pageTest("a dot offers a crash and a clock change, and a repair has a button only while it applies", LAPTOP, async ({ page, expectAccessible }) => {
  const dot = await firstRing(page, "Crash");
  await page.keyboard.press("Escape");
  await page.locator(".of-dot").first().waitFor({ state: "detached" });
  await page.mouse.click(...dot);
  await item(page, "Set clock…").waitFor();
  await expectAccessible();
  assert.equal(await button(page, "Restart Coordinator").count(), 0);
  await item(page, "Crash here").click();
  await eventually.match(() => sentence(page), /You crashed Coordinator at /);
  await button(page, "Restart Coordinator").click();
  await button(page, "Restart Coordinator").waitFor({ state: "detached" });

  await button(page, "Reset").click();
  await settled(page);
  await page.mouse.click(...dot);
  await item(page, "Set clock…").click();
  await page.getByRole("textbox", { name: "Clock offset" }).fill("-40");
  await page.getByRole("combobox", { name: "From" }).selectOption("the start");
  await button(page, "Set").click();
  await eventually.match(() => sentence(page), /Coordinator's wall clock 40 ms behind/);

  await button(page, "Reset").click();
  await settled(page);
  // An earlier click here would count as the second half of a double tap.
  await page.waitForTimeout(700);
  await page.mouse.click(...dot);
  await item(page, "Set clock…").click();
  await eventually.equal(() => page.getByRole("combobox", { name: "From" }).inputValue(), "this event");
});

pageTest("a lane's name opens its node's menu, by pointer and by keyboard", LAPTOP, async ({ page, expectAccessible }) => {
  await button(page, "Actions for Coordinator…").click();
  await page.getByRole("menu", { name: "Node Coordinator" }).waitFor();
  await expectAccessible();
  await item(page, /^Crash$/).click();
  await button(page, "Actions for Coordinator…").press("Enter");
  await item(page, /^Restart$/).press("Enter");
  await eventually.match(() => sentence(page), /You restarted Coordinator/);
  assert.ok(await button(page, "Actions for Coordinator…").evaluate((it) => it === document.activeElement));
});

pageTest("a protocol's menus offer Details only with the tools", LAPTOP, async ({ page }) => {
  const hasDetails = async () => {
    await page.locator(".of-message").first().press("Enter");
    await item(page, "Duplicate").waitFor();
    const count = await item(page, "Details").count();
    await page.keyboard.press("Escape");
    return count > 0;
  };
  assert.equal(await hasDetails(), false);
  await tools(page);
  await settled(page);
  assert.equal(await hasDetails(), true);
});

pageTest("on a phone, Partition asks for a tap, and a message can be duplicated", PHONE, async ({ page }) => {
  const dot = await firstRing(page, "Partition");
  await page.getByText("Tap an event to partition its node there").waitFor();
  await page.touchscreen.tap(...dot);
  await item(page, "Partition off Coordinator and Vega").tap();
  await button(page, /^Reconnect Coordinator and Vega/).waitFor();
  await button(page, "Undo").tap();
  await page.locator(".of-message").first().press("Enter");
  await item(page, "Duplicate").tap();
  await eventually.match(() => sentence(page), /You duplicated /);
});

pageTest("in a low window, Crash scrolls its prompt into view", { ...LAPTOP, query: "?embed", viewport: { width: 900, height: 540 } }, async ({ page }) => {
  const top = async () => (await page.locator(".pane-body").boundingBox()).y;
  await button(page, "Add fault").evaluate((it) => it.scrollIntoView());
  assert.ok((await top()) < 0);
  await addFault(page, "Crash");
  await eventually.ok(async () => (await page.locator(".tool-prompt").boundingBox()).y > -1);
});
