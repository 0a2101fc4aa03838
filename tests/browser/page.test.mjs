/*! The page as a learner and a teacher use it: the names that guides rely on, stepping, switches, dials, menus. */

import assert from "node:assert/strict";
import { EXTENDED, firstUnlessExtended } from "./extended.mjs";
import { ALL, journey, pageTest } from "./harness.mjs";
import { offeredScenes, shownScene, stage, tab, tools, unfold } from "./lab.mjs";
import { at, button, dialog, eventually, freshScene, scene, status, step, switchOf, turn } from "./words.mjs";

const then = journey("the Lab");

then("everything that the design names has its name", async ({ page }) => {
  await tools(page);
  for (const name of ["Protocols", "Step", "Step back", "Run", "Reset", "Share", "Export", "Help"]) {
    await button(page, name).waitFor();
  }
  for (const name of ["View as", "Timestamps"]) {
    await eventually.equal(() => page.getByRole("combobox", { name, exact: true }).count(), 1, name);
  }
  await tab(page, "Lesson");
  await stage(page, "Network map");
  await stage(page, "Diagram");
  await eventually.equal(() => page.getByRole("region", { name: "Lesson", exact: true }).count(), 1);
  await eventually.equal(() => page.getByRole("slider", { name: "Time slider", exact: true }).count(), 1);
  await eventually.equal(() => page.getByRole("table", { name: "Events", exact: true }).count(), 1);
  await eventually.equal(() => page.getByRole("status", { name: "What happened", exact: true }).count(), 1);
  await page.keyboard.press("i");
  await eventually.equal(() => page.getByRole("region", { name: "Inspector", exact: true }).count(), 1);
  await page.keyboard.press("i");
  await tab(page, "Switches");
});

then("step, step back, reset and the timeline go where they say", async ({ page }) => {
  await scene(page, "crossed-letters");
  await eventually.equal(() => turn(page), 0);
  for (const expected of [1, 2, 3]) {
    await step(page);
    await eventually.equal(() => turn(page), expected);
  }
  const there = await status(page);
  await button(page, "Step back").click();
  await eventually.equal(() => turn(page), 2);
  await step(page);
  await eventually.equal(() => status(page), there, "the same turn has happened again");
  const timeline = page.getByRole("slider", { name: "Time slider" });
  await eventually.match(() => timeline.getAttribute("aria-valuetext"), /^step 3 of 6, /);
  await timeline.fill("1");
  await eventually.equal(() => turn(page), 1);
  await button(page, "Reset").click();
  await eventually.equal(() => turn(page), 0);
});

then("a switch and a dial change the run, and the switch says what it lets in", async ({ page }) => {
  await scene(page, "crossed-letters");
  const reliable = switchOf(page, "The network is reliable");
  await eventually.equal(() => reliable.getAttribute("aria-checked"), "true");
  await reliable.click();
  await eventually.equal(() => reliable.getAttribute("aria-checked"), "false");
  const says = page.locator(`#${await reliable.getAttribute("aria-describedby")}`);
  await eventually.match(() => says.innerText(), /^packets can be lost, duplicated/i);
  const dials = page.getByRole("group", { name: "Settings for: The network is reliable" });
  const loss = dials.getByRole("slider").first();
  await loss.fill(await loss.getAttribute("max"));
  await eventually.equal(() => loss.getAttribute("aria-valuetext"), "100 %");
  const before = await turn(page);
  await step(page);
  await eventually.equal(() => turn(page), before + 1, "a step waits for no dial");
  await eventually.equal(() => loss.getAttribute("aria-valuetext"), "100 %", "the run has the dial's value");
  await reliable.click();
  await eventually.equal(() => dials.count(), 0);
});

then("more about an assumption shows the four parts of its text", async ({ page }) => {
  await unfold(page);
  await page.getByRole("button", { name: "More about: Latency is zero" }).click();
  const about = dialog(page, "Latency is zero");
  const headings = about.getByRole("heading", { level: 3 });
  await headings.nth(3).waitFor();
  await eventually.deepEqual(() => headings.allInnerTexts(), ["What it does", "The assumption it breaks", "What to look for", "Sources"]);
  await page.keyboard.press("Escape");
  await eventually.equal(() => about.count(), 0);
  await eventually.equal(
    () => page.evaluate(() => document.activeElement.getAttribute("aria-label")),
    "More about: Latency is zero",
    "the focus is where it was",
  );
});

if (ALL) pageTest("a switch after going back makes another run, and the old one is still there", async ({ page }) => {
  await scene(page, "crossed-letters");
  await step(page, 4);
  await button(page, "Step back").click();
  await button(page, "Step back").click();
  await switchOf(page, "The network is reliable").click();
  await page.keyboard.press("i");
  await page.getByRole("radio", { name: "History" }).check();
  const branches = page.getByRole("region", { name: "Inspector" }).locator(".history .branch");
  await eventually.equal(() => branches.count(), 2);
  await eventually.match(() => branches.nth(1).innerText(), /step 2/);
  await eventually.equal(() => branches.nth(1).getAttribute("aria-current"), "true");
  await branches.nth(0).click();
  await eventually.equal(() => switchOf(page, "The network is reliable").getAttribute("aria-checked"), "true");
  await eventually.equal(() => turn(page), 4);
});

then("run until stops at the condition, and says what is wrong with one that makes no sense", async ({ page }) => {
  await tools(page);
  await freshScene(page, "crossed-letters");
  await button(page, "Run until…").click();
  const form = page.getByRole("dialog", { name: "Run until" });
  await form.getByRole("textbox", { name: "Lamport timestamp" }).fill("many");
  await form.getByRole("button", { name: "Run", exact: true }).click();
  await eventually.match(() => form.getByRole("alert").innerText(), /“many” is not a timestamp/);
  await form.getByRole("textbox", { name: "Lamport timestamp" }).fill("3");
  await form.getByRole("button", { name: "Run", exact: true }).click();
  await button(page, "Run").waitFor();
  await eventually.equal(() => form.count(), 0);
  const stamps = await page.getByRole("table", { name: "Events" }).locator("tbody tr").allInnerTexts();
  assert.ok(stamps.at(-1).includes("3"), stamps.at(-1));
  await button(page, "Reset").click();
});

if (ALL) pageTest("a prediction is committed, run, and compared", async ({ page }) => {
  await tab(page, "Lesson");
  await scene(page, "thruster");
  const lesson = page.getByRole("region", { name: "Lesson" });
  await lesson.locator(".answer").first().click();
  await lesson.getByText(/^You said “/).waitFor();
  await eventually.match(() => lesson.innerText(), /Right\.|Not quite/);
});

if (ALL) pageTest("a claim that is broken shows where", async ({ page }) => {
  await tools(page);
  await scene(page, "last-write-wins");
  await button(page, "Run until…").click();
  const form = page.getByRole("dialog", { name: "Run until" });
  await form.getByRole("radio", { name: "a property is violated" }).check();
  await form.getByRole("button", { name: "Run", exact: true }).click();
  await page.getByRole("status", { name: "What happened" }).getByText(/^Violated: /).waitFor();
  const before = await turn(page);
  await button(page, "Reset").click();
  await page.getByRole("slider", { name: "Time slider" }).fill(String(before));
  await page.getByRole("button", { name: /^Show the violation: / }).first().click();
  await eventually.match(() => status(page), /in its causal past/);
});

/** The scenes to open at the small size, besides the gallery's first. `tests/system/lab.rs` opens all of them. */
const SAMPLE = [
  // Scenes with wide or many dials.
  ...firstUnlessExtended(["promises", "shop"]),
  // A scene with its own picture.
  "debris",
  // Scenes whose lessons run programs, which must not replace the scene.
  ...firstUnlessExtended(["code-reading", "six-worlds", "two-generals", "models", "traitor"]),
  // A scene that borrows another scene's lesson, two lessons that only run programs, and the sandbox.
  ...firstUnlessExtended(["firewall", "delivery", "chain", "sandbox"]),
];

then("each scene opens with its lesson, its dials fit their panel, and a scene that was left is as it was", async ({ page }) => {
  const scenes = await offeredScenes(page);
  assert.deepEqual(SAMPLE.filter((id) => !scenes.includes(id)), []);
  const wide = [];
  for (const id of EXTENDED ? scenes : scenes.filter((id) => id === scenes[0] || SAMPLE.includes(id))) {
    await tab(page, "Lesson");
    await scene(page, id);
    await page.getByRole("region", { name: "Lesson" }).getByRole("heading", { level: 1 }).waitFor();
    await eventually.equal(() => page.getByRole("region", { name: "Lesson" }).getByText("there is no lesson").count(), 0);
    await step(page, 2);
    await eventually.equal(() => shownScene(page), id, `the lesson has replaced the scene ${id}`);
    await tab(page, "Setup");
    const over = await page.locator(".panel.setup:visible").evaluate((panel) => panel.scrollWidth - panel.clientWidth);
    if (over > 0) wide.push(`${id}: ${over} px`);
  }
  assert.deepEqual(wide, []);
  await scene(page, scenes[0]);
  await eventually.equal(() => turn(page), 2);
  await at(page, 2);
});

then("a node's view hides the rest, and says so", async ({ page }) => {
  await tools(page);
  await freshScene(page, "crossed-letters");
  await step(page, 5);
  await page.getByRole("combobox", { name: "View as" }).selectOption({ label: "Bob: what it saw" });
  await page.locator(".view-note").getByText("You see only Bob's own events").waitFor();
  await eventually.match(() => page.locator(".status b").innerText(), /by Bob's clock$/);
  await button(page, "Back to the view of all nodes").click();
  await eventually.equal(() => page.locator(".view-note").count(), 0);
});

then("the run and the diagram can be taken away as files", async ({ page }) => {
  await freshScene(page, "crossed-letters");
  await step(page, 3);
  for (const [item, name, first] of [
    ["Diagram as SVG", /^crossed-letters-turn-3\.svg$/, /^<svg [^]*Alice[^]*<\/svg>\s*$/i],
    ["Diagram as PNG", /\.png$/, /^\ufffdPNG/],
    ["Run as JSON", /\.json$/, /^\{"format":1,"scene":"crossed-letters"/],
    ["Run as text", /\.txt$/, /Bob[^]*Alice/],
  ]) {
    await button(page, "Export").click();
    const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("menuitem", { name: item }).click()]);
    assert.match(download.suggestedFilename(), name);
    const text = await (await import("node:fs/promises")).readFile(await download.path(), "utf8");
    assert.match(text, first);
  }
});

then("run goes on until it is paused, and to the end if it is not", async ({ page }) => {
  await tools(page);
  await freshScene(page, "crossed-letters");
  // The page's clock stands still, so that the run cannot end between the two clicks.
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 60_000);
  await button(page, "Run").click();
  await page.clock.runFor(100);
  await button(page, "Pause").click();
  await page.clock.resume();
  await button(page, "Run").waitFor();
  const paused = await turn(page);
  await page.waitForTimeout(300);
  await eventually.equal(() => turn(page), paused, "it stands still");
  await page.getByRole("combobox", { name: "Speed", exact: true }).selectOption({ label: "1 s per real second" });
  await button(page, "Run").click();
  await page.waitForFunction(() => /ends|no more events/.test(document.querySelector(".status").textContent));
  await button(page, "Run").waitFor();
  await eventually.ok(async () => (await turn(page)) > paused);
});

then("an invalid seed is refused by name, and a new one starts the run anew", async ({ page }) => {
  await tab(page, "Setup");
  const seed = page.getByRole("textbox", { name: "Seed" });
  await seed.fill("lucky");
  await seed.press("Enter");
  await eventually.equal(() => seed.getAttribute("aria-invalid"), "true");
  await eventually.match(() => page.locator("#seed-error").innerText(), /whole number/);
  await button(page, "New seed").click();
  await eventually.match(() => seed.inputValue(), /^\d+$/);
  await eventually.equal(() => seed.getAttribute("aria-invalid"), null);
  await eventually.equal(() => turn(page), 0);
});
