/*! Tests the menus of a protocol's dots, messages and lane names. Native tests check the runs. */

import assert from "node:assert/strict";
import { EXTENDED } from "./extended.mjs";
import { journey } from "./harness.mjs";
import { dotOf, tools } from "./lab.mjs";
import { button, eventually, settled } from "./words.mjs";

const LAPTOP = { guided: true, calm: true, viewport: { width: 1366, height: 657 }, hash: "#home/two-phase-commit" };
const PHONE = { ...LAPTOP, touch: true, viewport: { width: 390, height: 664 } };

const item = (page, name) => page.getByRole("menuitem", { name });
const sentence = (page) => page.locator(".stage-effect").innerText();

const then = journey("menus on a laptop", LAPTOP);

then("a dot offers a crash and a clock change, and a repair is listed only while it applies", async ({ page, expectAccessible }) => {
  const dot = await dotOf(page, "Coordinator", "first");
  await page.mouse.click(...dot);
  await item(page, "Set clock…").waitFor();
  if (EXTENDED) await expectAccessible({ include: "[role=menu]" });
  await item(page, "Crash here").click();
  await eventually.match(() => sentence(page), /You crashed Coordinator at /);
  await button(page, "Node actions").click();
  await item(page, "Restart Coordinator").click();
  await eventually.match(() => sentence(page), /You restarted Coordinator/);
  await button(page, "Node actions").click();
  await item(page, /^Vega$/).waitFor();
  assert.equal(await item(page, "Restart Coordinator").count(), 0);
  await page.keyboard.press("Escape");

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
  await page.keyboard.press("Escape");
});

then("a lane's name opens its node's menu, by pointer and by keyboard", { alone: true }, async ({ page, expectAccessible }) => {
  await button(page, "Actions for Coordinator…").click();
  await page.getByRole("menu", { name: "Node Coordinator" }).waitFor();
  if (EXTENDED) await expectAccessible();
  await item(page, /^Crash$/).click();
  await button(page, "Actions for Coordinator…").press("Enter");
  await item(page, /^Restart$/).press("Enter");
  await eventually.match(() => sentence(page), /You restarted Coordinator/);
  assert.ok(await button(page, "Actions for Coordinator…").evaluate((it) => it === document.activeElement));
});

then("a protocol's menus offer Details only with the tools", { alone: true }, async ({ page }) => {
  await button(page, "Reset").click();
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

const thenOnPhone = journey("menus on a phone", PHONE);

thenOnPhone("on a phone, a dot offers a partition, and a message can be duplicated", async ({ page }) => {
  await page.touchscreen.tap(...(await dotOf(page, "Coordinator", "first")));
  await item(page, "Partition…").press("Enter");
  await item(page, "Partition off Coordinator and Vega").press("Enter");
  await button(page, "Node actions").tap();
  await item(page, "Reconnect Coordinator and Vega").waitFor();
  await page.keyboard.press("Escape");
  await button(page, "Undo").tap();
  await page.locator(".of-message").first().press("Enter");
  await item(page, "Duplicate").tap();
  await eventually.match(() => sentence(page), /You duplicated /);
  await button(page, "Undo").tap();
});

thenOnPhone("on a phone, a double tap does not choose from the menu that it opens", { alone: true }, async ({ page }) => {
  const opener = button(page, "Node actions");
  await opener.evaluate((it) => it.scrollIntoView({ block: "end" }));
  const { x, y, width } = await opener.boundingBox();
  const place = [x + width / 2, y + 4];
  // A loaded machine cannot tap twice in time, so all clicks report the same time.
  await page.evaluate(() => Object.defineProperty(MouseEvent.prototype, "timeStamp", { get: () => 0 }));
  await page.touchscreen.tap(...place);
  await item(page, "Vega").waitFor();
  assert.equal(await page.evaluate((at) => document.elementFromPoint(...at).role, place), "menuitem");
  await page.touchscreen.tap(...place);
  await settled(page);
  assert.equal(await page.getByRole("menu").getAttribute("aria-label"), "Node actions");
  assert.equal((await item(page, "Vega").boundingBox()).height, 44);
});
