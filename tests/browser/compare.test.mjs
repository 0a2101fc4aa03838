/*! Two runs compared, lanes moved by hand and by keys, marks that survive a link, and two events held together.
 *
 * What is painted cannot be read here; what is said of it can. Must not know pixels, but for the names of lanes.
 */

import assert from "node:assert/strict";
import { EXTENDED } from "./extended.mjs";
import { ALL, firstUnlessAll, journey, pageTest } from "./harness.mjs";
import { tools } from "./lab.mjs";
import { button, choose, dialog, eventually, names, scene, settled, share, started, status, step, until } from "./words.mjs";

const diagram = (page) => page.getByRole("region", { name: "Space-time diagram" });
const inspector = (page) => page.getByRole("region", { name: "Inspector" });
const picture = (page, name = "Events and messages") => page.getByRole("group", { name, exact: true });

/** The first scene twice: as it is, and with Alice's letter dropped, which is where the page stands. */
async function twoBranches(page) {
  await scene(page, "crossed-letters");
  await step(page, 8);
  await page.getByRole("slider", { name: "Time slider" }).fill("2");
  await settled(page);
  await choose(page, /letter.*from Alice to Bob/, "Lose");
  await step(page, 6);
  if (!(await inspector(page).isVisible())) await page.keyboard.press("i");
  await page.getByRole("radio", { name: "History" }).check();
  await settled(page);
}

async function compare(page) {
  await button(inspector(page), "Compare with branch 1: Original run").click();
  await settled(page);
}

const then = journey("comparisons");

then("two branches stand one below the other, and what is chosen in one is in both", async ({ page, expectAccessible, screenshot }) => {
  await twoBranches(page);
  await compare(page);
  await eventually.match(() => status(page), /The runs are the same up to step 2\. What happens next in this run: .*\. What happens next in branch 1: Bob · 2 receives “letter” from Alice/);
  const other = picture(page, "Events and messages of the run “branch 1”");
  await until(async () => (await other.getByRole("img").count()) > 4, "the names of the other picture");
  const said = await names(other.getByRole("img"));
  assert.ok(said.some((name) => /Bob · 2 receives “letter”.*only in branch 1$/.test(name)), said.join("\n"));
  assert.ok(!said.some((name) => /Alice · 1 .*only in/.test(name)));
  const differences = inspector(page).getByRole("list", { name: "Differences" });
  const rows = differences.getByRole("listitem");
  await eventually.equal(() => rows.count(), 4);
  await rows.filter({ hasText: "only in branch 1" }).first().getByRole("button").click();
  await eventually.match(() => status(page), /only in branch 1\.$/);
  // By keys alone: into the other picture, to its first event, which happened in both.
  await other.focus();
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("ArrowDown");
  for (let n = 0; n < 6; n += 1) await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("Enter");
  await settled(page);
  await eventually.equal(() => diagram(page).locator(".pane-head.second b").innerText(), "Alice · 1");
  await expectAccessible({ include: ".lab-stage, .inspector" });
  await screenshot("compared");
  await page.getByRole("slider", { name: "Time slider" }).fill("2");
  await settled(page);
  await until(async () => /are the same so far/.test(await diagram(page).locator(".beside-head").last().innerText()), "the same");
  await button(diagram(page), "Stop comparing").click();
  await settled(page);
  await eventually.equal(() => other.count(), 0);
  await eventually.match(() => status(page), /The comparison is closed/);
});

for (const colorScheme of firstUnlessAll(["dark", "light"])) {
  then(`comparing at 360 pixels, ${colorScheme}`, { viewport: { width: 360, height: 800 }, colorScheme }, async ({ page, expectAccessible }) => {
    await step(page, 6);
    await page.getByRole("radio", { name: "History" }).check();
    await compare(page);
    await settled(page);
    const places = await Promise.all(
      ["Events and messages", "Events and messages of the run “branch 1”"].map((name) => picture(page, name).boundingBox()),
    );
    assert.ok(places.every((place) => place.height >= 200 && place.x >= 0 && place.x + place.width <= 361), JSON.stringify(places));
    assert.ok(places[1].y >= places[0].y + places[0].height, "one below the other");
    const wide = await page.evaluate(() => document.documentElement.scrollWidth);
    assert.ok(wide <= 360, `${wide} pixels`);
    if (EXTENDED) await expectAccessible();
    await button(diagram(page), "Stop comparing").click();
  });
}

const WIDE = { alone: true, viewport: { width: 1440, height: 900 }, colorScheme: "light" };

/** Starts the first scene again, and takes some turns. */
async function replay(page, turns) {
  await scene(page, "crossed-letters");
  await button(page, "Reset").click();
  await step(page, turns);
}

then("marks that were switched are in the link, and are taken back", WIDE, async ({ page }) => {
  await replay(page, 4);
  const open = async () => {
    await tools(page);
    await button(page, "Display…").click();
    const popover = dialog(page, "Display options");
    await popover.waitFor();
    return popover;
  };
  const words = (popover) => popover.getByRole("checkbox", { name: "Message labels" });
  const stamps = (popover) => popover.getByRole("checkbox", { name: "Timestamps" });
  const popover = await open();
  await words(popover).check();
  await stamps(popover).uncheck();
  await page.keyboard.press("Escape");
  const { fragment } = await share(page);
  await page.goto(page.url().split("#")[0] + fragment);
  await page.reload();
  await started(page);
  const again = await open();
  await eventually.deepEqual(async () => [await words(again).isChecked(), await stamps(again).isChecked()], [true, false]);
  await words(again).uncheck();
  await settled(page);
  await button(again, "Undo view change").click();
  await settled(page);
  await eventually.ok(() => words(again).isChecked());
  await page.keyboard.press("Escape");
});

pageTest("two events are held together, by keys and by hand, with the chain that proves it", async ({ page, expectAccessible }) => {
  await scene(page, "crossed-letters");
  await step(page, 8);
  await picture(page).focus();
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("Enter");
  for (let n = 0; n < 6; n += 1) await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("Shift+Enter");
  await eventually.match(() => status(page), /could have caused .*steps? connects them|are concurrent/);
  await settled(page);
  await eventually.match(() => inspector(page).innerText(), /Compared with/);
  if (EXTENDED) await expectAccessible({ include: ".inspector" });
  await button(inspector(page), "Clear comparison").click();
  await settled(page);
  await eventually.doesNotMatch(() => inspector(page).innerText(), /Compared with/);
});

/** The lanes that are read aloud, from the top. */
async function lanes(page) {
  const popover = dialog(page, "Display options");
  return (await status(page)).match(/^.* (\S+)'s lane is now in position (\d+) of (\d+)\./)?.slice(1) ?? [await popover.count()];
}

pageTest("a lane is dragged by its name, moved by keys, and hidden by its menu", async ({ page, expectAccessible }) => {
  await replay(page, 4);
  // A lane's name stands at the left edge, level with its card.
  const nameOf = async (name) => {
    await settled(page);
    const box = await picture(page).getByRole("button", { name: new RegExp(`^${name}\\b`) }).boundingBox();
    return [(await picture(page).boundingBox()).x + 30, box.y + box.height / 2];
  };
  const above = async () => ((await nameOf("Alice"))[1] < (await nameOf("Bob"))[1] ? "Alice" : "Bob");
  await eventually.equal(above, "Bob");
  const [upper, lower] = [await nameOf("Bob"), await nameOf("Alice")];
  await page.mouse.move(...upper);
  await page.mouse.down();
  await page.mouse.move(...lower, { steps: 8 });
  await page.mouse.up();
  await eventually.deepEqual(() => lanes(page), ["Bob", "2", "2"]);
  await eventually.equal(above, "Alice");
  await picture(page).focus();
  await page.keyboard.press("z");
  await eventually.equal(above, "Bob", "one step back");
  await picture(page).focus();
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("Shift+ArrowUp");
  const moved = await lanes(page);
  assert.equal(moved.length, 3, "a key moves a lane too");
  await page.keyboard.press("l");
  const menu = page.getByRole("menu", { name: /^Lane of / });
  await menu.waitFor();
  if (EXTENDED) await expectAccessible({ include: "[role=menu]" });
  await menu.getByRole("menuitem", { name: "Hide this lane" }).click();
  await eventually.match(() => status(page), /is hidden\./);
  await page.keyboard.press("t");
  await settled(page);
  await eventually.match(() => page.locator(".events-more").innerText(), /Events not listed because their nodes are hidden: \d+/);
});

if (ALL) pageTest("the run of another seed is compared, and a text that is none is refused beside its box", async ({ page, expectAccessible }) => {
  await scene(page, "crossed-letters");
  await step(page, 4);
  await page.keyboard.press("i");
  await page.getByRole("radio", { name: "History" }).check();
  const box = page.getByRole("textbox", { name: "Compare with another run (enter a seed or a link)" });
  await box.fill("seven");
  await box.press("Enter");
  await settled(page);
  await eventually.match(() => inspector(page).locator(".compare-refused").innerText(), /neither a seed \(a whole number\)/);
  await box.fill("8");
  await box.press("Enter");
  await settled(page);
  await picture(page, "Events and messages of the run “seed 8”").waitFor();
  await expectAccessible();
});
