/*! The page without a mouse, without sight, without room, and in the colours that the system asks for. */

import assert from "node:assert/strict";
import { EXTENDED, firstUnlessExtended } from "./extended.mjs";
import { ALL, pageTest } from "./harness.mjs";
import { offeredScenes, tab, tools } from "./lab.mjs";
import { LEGACY_SCENES, at, button, dialog, eventually, scene, settled, started, step, turn } from "./words.mjs";

const SCENES = ["telemetry", "last-write-wins", "crossed-letters", "clock-sync"];

for (const [half, colorScheme] of firstUnlessExtended(["light", "dark"]).entries()) {
  const which = ALL ? "half of all scenes" : "two scenes";
  pageTest(`axe finds nothing on ${which} or in the Lab's dialogs, ${colorScheme}`, { colorScheme }, async ({ page, expectAccessible, screenshot }) => {
    const listed = await offeredScenes(page);
    assert.deepEqual(SCENES.filter((id) => !listed.includes(id)), SCENES.filter((id) => LEGACY_SCENES.includes(id)));
    // The themes share the scenes. The full size has those of `SCENES` in both.
    const own = (ids) => ids.filter((_, nth) => nth % 2 === half);
    for (const id of ALL ? new Set([...own(listed), ...SCENES]) : own(SCENES)) {
      await scene(page, id);
      await expectAccessible();
      await step(page, 6);
      await expectAccessible();
      await screenshot(`${id}-${colorScheme}`);
    }
    await tools(page);
    for (const [open, name] of [["Share", /^Share: /], ["Help", "Help"], ["Run until…", "Run until"]]) {
      await button(page, open).click();
      await dialog(page, name).waitFor();
      await expectAccessible();
      await page.keyboard.press("Escape");
    }
    for (const shows of ["History", "Details"]) {
      if (!(await page.getByRole("region", { name: "Inspector" }).isVisible())) await page.keyboard.press("i");
      await page.getByRole("radio", { name: shows }).check();
      await expectAccessible();
    }
  });
}

pageTest("axe finds nothing on a narrow page, tab by tab", { viewport: { width: 360, height: 740 } }, async (open) => {
  for (const name of ["Switches", "Setup", "Lesson"]) {
    await open.page.getByRole("tab", { name }).click();
    await open.expectAccessible();
    await open.screenshot(`narrow-${name.toLowerCase()}`);
  }
});

pageTest("a narrow page has tabs that the arrows move, and nothing to scroll sideways", { viewport: { width: 360, height: 740 } }, async ({ page }) => {
  const tabOf = (name) => page.getByRole("tab", { name });
  await tabOf("Switches").focus();
  await page.keyboard.press("ArrowRight");
  await eventually.equal(() => tabOf("Setup").getAttribute("aria-selected"), "true");
  await eventually.ok(() => page.getByRole("tabpanel", { name: "Setup" }).isVisible());
  await eventually.ok(async () => !(await page.getByRole("region", { name: "Assumptions" }).isVisible()));
  await page.keyboard.press("End");
  await eventually.equal(() => tabOf("Lesson").getAttribute("aria-selected"), "true");
  await tools(page);
  for (const id of EXTENDED ? SCENES : ["clock-sync"]) {
    await scene(page, id);
    for (const name of ["Switches", "Setup", "Lesson"]) {
      await tabOf(name).click();
      const over = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
      assert.ok(over <= 0, `${name} of ${id} is ${over} px too wide`);
    }
  }
  await eventually.ok(() => page.getByRole("combobox", { name: "Timestamps" }).isVisible());
});

pageTest("a session can be run from the keyboard alone", async ({ page }) => {
  // From the top of the page: skip to the buttons, choose a scene, step, go back, run and pause, share.
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await eventually.ok(() => page.evaluate(() => document.activeElement.id === "transport"));
  const focusOn = async (name, role = "button") => {
    for (let presses = 0; presses < 80; presses += 1) {
      await page.keyboard.press("Tab");
      const found = await page.getByRole(role, { name, exact: true }).first().evaluate((it) => it === document.activeElement);
      if (found) return;
    }
    assert.fail(`Tab never comes to ${name}`);
  };
  await focusOn("Step");
  await page.keyboard.press("Enter");
  await page.keyboard.press("Space");
  await eventually.equal(() => turn(page), 2);
  await page.keyboard.press(".");
  await page.keyboard.press(",");
  await eventually.equal(() => turn(page), 2, "keys of a single letter work beside the buttons");
  await focusOn("Share");
  await page.keyboard.press("Enter");
  await dialog(page, /^Share: /).waitFor();
  await page.keyboard.press("Escape");
  await eventually.equal(() => page.evaluate(() => document.activeElement.textContent), "Share", "the focus is where it was");
  await focusOn("The network is reliable", "switch");
  await page.keyboard.press("Space");
  await eventually.equal(() => page.getByRole("switch", { name: "The network is reliable" }).getAttribute("aria-checked"), "false");
  await focusOn("Time slider", "slider");
  await page.keyboard.press("Home");
  await eventually.equal(() => turn(page), 0);
  await page.keyboard.press("End");
  await page.getByRole("status", { name: "What happened" }).getByText(/ends here|no more events to simulate/).waitFor();
});

pageTest("the help sheet lists the keys, and can switch those of a single letter off", async ({ page }) => {
  await page.keyboard.press("?");
  const help = dialog(page, "Help");
  await eventually.deepEqual(() => help.locator("caption").allInnerTexts(), ["Anywhere", "In the Lab", "While Predict asks a question", "On a message in the diagram", "In the diagram", "In the network map", "In lecture mode", "While stepping through a program"]);
  await help.getByRole("table", { name: "Anywhere" }).getByText("Step back", { exact: true }).waitFor();
  await page.keyboard.press(".");
  await help.getByRole("switch", { name: "Enable single-key shortcuts" }).click();
  await page.keyboard.press("Escape");
  await eventually.equal(() => turn(page), 0, "under a dialog keys do nothing");
  await page.keyboard.press(".");
  await eventually.equal(() => turn(page), 0, "they are off");
  await page.reload();
  await started(page);
  await page.keyboard.press(".");
  await settled(page);
  await eventually.equal(() => turn(page), 0, "they are still off");
  await button(page, "Help").click();
  await help.getByRole("switch", { name: "Enable single-key shortcuts" }).click();
  await page.keyboard.press("Escape");
  await page.keyboard.press(".");
  await eventually.equal(() => turn(page), 1);
});

pageTest("keys do nothing while someone types", async ({ page }) => {
  await tab(page, "Setup");
  await page.getByRole("textbox", { name: "Seed" }).focus();
  await page.keyboard.type("1.,r");
  await eventually.equal(() => page.getByRole("textbox", { name: "Seed" }).evaluate((it) => it.value.includes("1.,r")), true);
  await eventually.equal(() => turn(page), 0);
});

pageTest("menus are walked by arrows, and give the focus back", async ({ page }) => {
  await button(page, "Theme").focus();
  await page.keyboard.press("Enter");
  const focused = () => page.evaluate(() => document.activeElement.textContent);
  await eventually.equal(focused, "Match system");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("ArrowDown");
  await eventually.equal(focused, "Dark");
  await page.keyboard.press("ArrowDown");
  await eventually.equal(focused, "Match system");
  await page.keyboard.press("End");
  await page.keyboard.press("Enter");
  await eventually.equal(() => page.locator("html").getAttribute("data-theme"), "dark");
  await eventually.equal(() => page.evaluate(() => document.activeElement.getAttribute("aria-label")), "Theme");
  await page.reload();
  await started(page);
  await eventually.equal(() => page.locator("html").getAttribute("data-theme"), "dark", "the choice is kept");
});

pageTest("the page keeps its shape in forced colours and with motion reduced", { forcedColors: "active", reducedMotion: "reduce" }, async ({ page, expectAccessible }) => {
  await scene(page, "crossed-letters");
  await step(page, 3);
  await at(page, 3);
  await expectAccessible();
});

pageTest("keys lead to nothing that can't be seen", async ({ page }) => {
  await scene(page, "telemetry");
  await button(page, "Go to end").click();
  // So long a run has a table in parts, whose buttons stand with it out of sight.
  await page.locator(".events.visually-hidden .events-more button").first().waitFor({ state: "attached" });
  const hidden = new Set();
  for (let presses = 0; presses < 150; presses += 1) {
    await page.keyboard.press("Tab");
    const name = await page.evaluate(() => {
      const focused = document.activeElement;
      return focused.closest(".visually-hidden") && `${focused.localName} ${focused.textContent}`;
    });
    if (name) hidden.add(name);
  }
  assert.deepEqual([...hidden], []);
});
