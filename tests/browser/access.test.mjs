/*! The page without a mouse, without sight, without room, and in the colours that the system asks for.
 *
 * This file scans each whole screen with axe. At the small size, other files scan only the dialogs and panels that they open.
 */

import assert from "node:assert/strict";
import { EXTENDED, firstUnlessExtended } from "./extended.mjs";
import { ALL, journey } from "./harness.mjs";
import { offeredScenes, tab, tools } from "./lab.mjs";
import { LAPTOP, PHONE } from "./sight.mjs";
import { LEGACY_SCENES, at, button, dialog, eventually, scene, settled, started, step, turn } from "./words.mjs";

const SCENES = ["crossed-letters", "last-write-wins", "telemetry", "clock-sync"];
const [NARROW, WIDE] = [{ width: 360, height: 740 }, { width: 1440, height: 900 }];

const then = journey("the Lab");

then("a session can be run from the keyboard alone", async ({ page }) => {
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

then("the help sheet lists the keys, and can switch those of a single letter off", { alone: true }, async ({ page }) => {
  await button(page, "Reset").click();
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

then("keys do nothing while someone types", { alone: true }, async ({ page }) => {
  await button(page, "Reset").click();
  await tab(page, "Setup");
  await page.getByRole("textbox", { name: "Seed" }).focus();
  await page.keyboard.type("1.,r");
  await eventually.equal(() => page.getByRole("textbox", { name: "Seed" }).evaluate((it) => it.value.includes("1.,r")), true);
  await eventually.equal(() => turn(page), 0);
  await tab(page, "Switches");
});

then("keys lead to nothing that can't be seen", { alone: true }, async ({ page }) => {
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
  await button(page, "Reset").click();
});

for (const [half, colorScheme] of firstUnlessExtended(["light", "dark"]).entries()) {
  const which = ALL ? "half of all scenes" : "a sample of scenes";
  then(`axe finds nothing on ${which} or in the Lab's dialogs, ${colorScheme}`, { alone: true, colorScheme }, async ({ page, expectAccessible, screenshot }) => {
    const listed = await offeredScenes(page);
    assert.deepEqual(SCENES.filter((id) => !listed.includes(id)), SCENES.filter((id) => LEGACY_SCENES.includes(id)));
    // The themes share the scenes. The full size has those of `SCENES` in both.
    const own = (ids) => ids.filter((_, nth) => nth % 2 === half);
    for (const id of ALL ? new Set([...own(listed), ...SCENES]) : firstUnlessExtended(own(SCENES))) {
      await scene(page, id);
      await button(page, "Reset").click();
      if (EXTENDED) await expectAccessible();
      await step(page, 6);
      await expectAccessible();
      await screenshot(`${id}-${colorScheme}`);
    }
    await tools(page);
    for (const [open, name] of [["Share", /^Share: /], ["Help", "Help"], ["Run until…", "Run until"]]) {
      await button(page, open).click();
      await dialog(page, name).waitFor();
      await expectAccessible({ include: "dialog[open], [role=dialog]" });
      await page.keyboard.press("Escape");
    }
    for (const shows of ["History", "Details"]) {
      if (!(await page.getByRole("region", { name: "Inspector" }).isVisible())) await page.keyboard.press("i");
      await page.getByRole("radio", { name: shows }).check();
      await expectAccessible({ include: ".inspector" });
    }
    await page.keyboard.press("i");
  });
}

if (EXTENDED) then("axe finds nothing on a narrow page, tab by tab", { alone: true, viewport: NARROW, colorScheme: "light" }, async (open) => {
  for (const name of ["Switches", "Setup", "Lesson"]) {
    await open.page.getByRole("tab", { name }).click();
    await open.expectAccessible(EXTENDED || name === "Switches" ? {} : { include: "[role=tabpanel]" });
    await open.screenshot(`narrow-${name.toLowerCase()}`);
  }
});

then("a narrow page has tabs that the arrows move, and nothing to scroll sideways", { alone: true, viewport: NARROW }, async ({ page }) => {
  await tab(page, "Switches");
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

then("the page keeps its shape in forced colours and with motion reduced", { alone: true, viewport: WIDE }, async ({ page, expectAccessible }) => {
  await page.emulateMedia({ forcedColors: "active" });
  await tab(page, "Switches");
  await scene(page, "crossed-letters");
  await button(page, "Reset").click();
  await step(page, 3);
  await at(page, 3);
  await expectAccessible();
  await page.emulateMedia({ forcedColors: "none" });
});

then("menus are walked by arrows, and give the focus back", { alone: true }, async ({ page }) => {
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

const ON_PHONE = { viewport: PHONE, colorScheme: "dark" };
const ON_LAPTOP = { viewport: LAPTOP, colorScheme: "light" };

/**
 * Each screen's address, a selector that the screen before it does not match, and its window and theme. A chapter is slow to draw,
 * so `chapters.test.mjs` scans the one that it has open.
 */
const SCREENS = [
  ["#home", "main.play-main .play-world", ON_PHONE],
  ["#course", ".module", ON_PHONE],
  ["#crossed-letters/which-first", ".answer", ON_PHONE],
  ["#cluster", ".step.cluster", ON_PHONE],
  ["#draw", ".sketch .lane", ON_PHONE],
  ["#home/raft", ".properties", ON_LAPTOP],
  ["#home/debris", ".debris-sheet svg", ON_LAPTOP],
  ["#course/networks", ".recap-card svg", ON_LAPTOP],
  ["#thruster/summary", ".to-notes", ON_LAPTOP],
  ["#practice", ".practice-kinds", ON_LAPTOP],
  ["#practice/vector/7/small", ".problem .lane", ON_LAPTOP],
  ["#practice/exam", ".exam-setup", ON_LAPTOP],
  ["#practice/exam/7/small/lamport,vector,cut", ".problem .lane", ON_LAPTOP],
  ["#step", ".game-caption", ON_LAPTOP],
  ["#teach", ".teach table", ON_LAPTOP],
  ["#teach/exam", 'button:text-is("Make the exam")', ON_LAPTOP],
  ["#teach/worksheet/thruster", ".paper svg", ON_LAPTOP],
  ["#teach/guide/embedding", ".guide h2", ON_LAPTOP],
  ["#challenges", ".rung", ON_LAPTOP],
  ["#challenge-ids", ".guided:has(.workload) .cm-content", ON_LAPTOP],
  ["#sandbox", ".sandbox .cm-content", ON_LAPTOP],
  ["#thruster/retry/show", ".is-lecture .answer", ON_LAPTOP],
];

const thenScreen = journey("the screens", { guided: true, calm: true });

for (const [hash, waitFor, window] of SCREENS) {
  thenScreen(`axe finds nothing at ${hash}`, { hash, waitFor, ...window }, ({ expectAccessible }) => expectAccessible());
}
