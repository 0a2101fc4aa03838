/*! Presets, and the switches by their names: what is set is said, changes the run, and is taken back in one step. */

import assert from "node:assert/strict";
import { firstUnlessAll, journey, pageTest } from "./harness.mjs";
import { tab } from "./lab.mjs";
import { at, button, dialog, eventually, scene, settled, share, status, step, switchOf, until } from "./words.mjs";

/** Opens the list of presets and waits for their stories. */
async function presets(page) {
  await tab(page, "Setup");
  await button(page, "Real incidents…").click();
  const sheet = dialog(page, "Real incidents");
  await sheet.getByRole("region", { name: "A faulty network card" }).waitFor();
  return sheet;
}

const then = journey("presets");

for (const colorScheme of firstUnlessAll(["dark", "light"])) {
  then(`presets tell their stories, ${colorScheme}`, { colorScheme }, async ({ page, expectAccessible }) => {
    const sheet = await presets(page);
    const stories = await sheet.getByRole("region").count();
    assert.ok(stories >= 12, `${stories} stories`);
    await sheet.getByText("A relay satellite in high orbit").waitFor();
    await expectAccessible({ include: "dialog[open]" });
    await page.keyboard.press("Escape");
    await sheet.waitFor({ state: "hidden" });
    await eventually.ok(() => button(page, "Real incidents…").evaluate((it) => it === document.activeElement), "the focus is where it was");
  });
}

for (const turns of firstUnlessAll([3, 0])) {
  (turns > 0 ? then : pageTest)(`a preset is set, said and taken back after turn ${turns}`, async ({ page }) => {
    await scene(page, "crossed-letters");
    if (turns > 0) await step(page, turns);
    await at(page, turns);
    const before = (await share(page)).link;
    const sheet = await presets(page);
    await button(sheet, "Apply: Oversized buffers").click();
    await sheet.waitFor({ state: "hidden" });
    const held = async () => {
      await tab(page, "Switches");
      return switchOf(page, "Bandwidth is infinite").getAttribute("aria-checked");
    };
    await until(async () => (await held()) === "false", "the assumption is dropped");
    await eventually.match(() => status(page), /Oversized buffers.*“Bandwidth is infinite”.*Link capacity 256 kbit\/s/);
    const again = await presets(page);
    await again.getByRole("region", { name: "Oversized buffers" }).getByText("applied").waitFor();
    await page.keyboard.press("Escape");
    assert.notEqual((await share(page)).link, before);
    if (turns === 0) {
      await button(page, "Step back").click();
    } else {
      // It made another run, and the one before is kept.
      await page.keyboard.press("i");
      await page.getByRole("radio", { name: "History" }).check();
      await page.getByRole("region", { name: "Inspector" }).locator(".history .branch").first().click();
    }
    await until(async () => (await held()) === "true", "the assumption is held again");
    await settled(page);
    await at(page, turns);
  });
}
