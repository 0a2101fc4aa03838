/*! Arranging the diagram, cutting a run and searching it: by mouse, by keys alone, and with what axe has to say.
 *
 * What is painted cannot be read here; what is said of it can. Must not know pixels, but for the handle of a cut.
 */

import assert from "node:assert/strict";
import { ALL, journey, pageTest } from "./harness.mjs";
import { tools } from "./lab.mjs";
import { button, dialog, eventually, scene, settled, share, started, status, step } from "./words.mjs";

/** Opens one of the diagram's popovers. */
async function open(page, name) {
  await tools(page);
  await button(page, `${name}…`).click();
  const popover = dialog(page, { Display: "Display options", "Show cut": "Cut through the diagram" }[name] ?? name);
  await popover.waitFor();
  return popover;
}

const selectedName = (page) =>
  page.getByRole("region", { name: "Space-time diagram" }).locator(".pane-head.second b").innerText();

const then = journey("the diagram's tools");

then("a search counts its matches and goes from one to the next", async ({ page, expectAccessible }) => {
  await scene(page, "telemetry");
  await step(page, 30);
  const search = await open(page, "Search");
  const box = search.getByRole("searchbox", { name: "Search the events" });
  await box.fill("kind:receive");
  await settled(page);
  const says = search.locator("span.muted");
  const count = Number(/^(\d+) events? match/.exec(await says.innerText())[1]);
  assert.ok(count > 1, `${count} receives`);
  await box.press("Enter");
  await settled(page);
  await eventually.equal(() => says.innerText(), `Match 1 of ${count}.`);
  const first = await selectedName(page);
  await button(search, "Next match").click();
  await settled(page);
  await eventually.equal(() => says.innerText(), `Match 2 of ${count}.`);
  await eventually.notEqual(() => selectedName(page), first);
  await box.press("Shift+Enter");
  await settled(page);
  await eventually.equal(() => selectedName(page), first);
  await button(search, "Request and reply").click();
  await settled(page);
  await eventually.equal(() => box.inputValue(), "shape:request-reply");
  await box.fill("knid:receive");
  await settled(page);
  await eventually.match(() => says.innerText(), /no search field "knid"/);
  await eventually.equal(() => box.getAttribute("aria-invalid"), "true");
  await expectAccessible({ include: ":popover-open" });
  await page.keyboard.press("Escape");
});

then("a cut is made, broken and mended by keys alone", async ({ page, expectAccessible }) => {
  await scene(page, "crossed-letters");
  await step(page, 4);
  await page.getByRole("group", { name: "Events and messages" }).focus();
  await page.keyboard.press("ArrowRight");
  await settled(page);
  await page.keyboard.press("c");
  await eventually.match(() => status(page), /The cut is consistent\. It includes \d+ events?,/);
  const cut = await open(page, "Show cut");
  const fields = cut.getByRole("spinbutton");
  await eventually.equal(() => fields.count(), 2, "one for each lane");
  const [alice, bob] = [fields.nth(0), fields.nth(1)];
  // Bob has received what Alice, with nothing inside, has not sent.
  await alice.fill("0");
  await alice.press("Tab");
  await bob.fill("99");
  await bob.press("Tab");
  await settled(page);
  await eventually.match(() => cut.locator("p").innerText(), /^The cut is inconsistent: .* is received inside the cut but sent outside it\.$/);
  await button(cut, "Extend to a consistent cut").click();
  await settled(page);
  await eventually.match(() => cut.locator("p").innerText(), /^The cut is consistent/);
  await expectAccessible({ include: ":popover-open" });
  await page.keyboard.press("Escape");
  const { fragment } = await share(page);
  await page.goto(page.url().split("#")[0] + fragment);
  await page.reload();
  await started(page);
  const again = await open(page, "Show cut");
  await eventually.match(() => again.locator("p").innerText(), /^The cut is consistent/, "the link has the cut");
});

if (ALL) pageTest("an arrangement is taken back and made again", async ({ page, expectAccessible }) => {
  await scene(page, "telemetry");
  await step(page, 12);
  const lanes = await open(page, "Display");
  const down = lanes.getByRole("checkbox", { name: "Vertical time axis" });
  const fold = lanes.getByRole("checkbox", { name: "Collapse idle periods" });
  await eventually.ok(() => button(lanes, "Undo view change").isDisabled());
  await down.check();
  await fold.check();
  await settled(page);
  await button(lanes, "Undo view change").click();
  await settled(page);
  await eventually.deepEqual(async () => [await down.isChecked(), await fold.isChecked()], [true, false]);
  await button(lanes, "Undo view change").click();
  await settled(page);
  await eventually.deepEqual(async () => [await down.isChecked(), await fold.isChecked()], [false, false]);
  await button(lanes, "Redo view change").click();
  await settled(page);
  await eventually.ok(() => down.isChecked());
  for (const name of ["Merge local events", "Group by name"]) {
    await lanes.getByRole("checkbox", { name }).check();
    await settled(page);
  }
  await expectAccessible();
});

if (ALL) pageTest("the arrows lead where they point when time runs down", async ({ page }) => {
  await scene(page, "crossed-letters");
  await step(page, 4);
  const lanes = await open(page, "Display");
  await lanes.getByRole("checkbox", { name: "Vertical time axis" }).check();
  await page.keyboard.press("Escape");
  await page.getByRole("group", { name: "Events and messages" }).focus();
  await page.keyboard.press("ArrowUp");
  await settled(page);
  const focused = () => page.evaluate(() => document.activeElement.getAttribute("aria-label"));
  await page.keyboard.press("ArrowUp");
  await settled(page);
  const before = await focused();
  await page.keyboard.press("ArrowDown");
  await settled(page);
  const after = await focused();
  const own = (name) => Number(/· (\d+)/.exec(name)[1]);
  assert.equal(before.split(" ·")[0], after.split(" ·")[0], "the same lane");
  assert.equal(own(after), own(before) + 1, `${before} then ${after}`);
});
