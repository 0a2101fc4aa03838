/*! Tests the way from Draw to the Lab and back. Native tests check the runs and their sentences. */

import assert from "node:assert/strict";
import { code } from "./editor.mjs";
import { journey } from "./harness.mjs";
import { outOfSight } from "./sight.mjs";
import { choose, finger, openSource, source } from "./sketch.mjs";
import { button, eventually, share, started, stored, switchOf } from "./words.mjs";

const LAPTOP = { guided: true, calm: true, viewport: { width: 1366, height: 657 } };
const PHONE = { ...LAPTOP, touch: true, viewport: { width: 390, height: 664 } };

const CHECKOUT = `sequenceDiagram
Browser->>Shop: checkout
Shop->>Bank: <i>charge</i>
Bank->>Bank: debit card
Bank-->>Shop: paid
Shop-)Mail: receipt
Shop-->>Browser: confirmed
`;

const differences = (page) => page.locator(".drawing-differences").innerText();

const ESSAY = "Ask for the seat map of the northern hall, with the prices of this evening's show";
const TALL = `${CHECKOUT}${"Browser->>Shop: ask again\nShop-->>Browser: not yet\n".repeat(8)}Browser->>Shop: ${ESSAY}\n`;

/** Pastes and runs a diagram that is taller than its box. Returns a function that reads the box's scroll offsets. */
async function runTall(page) {
  await openSource(page);
  await code(page).fill(TALL);
  await button(page, "Run").click();
  await page.locator(".lane-names text").first().waitFor();
  return () => page.locator(".pane-body").evaluate((box) => ({ left: box.scrollLeft, top: box.scrollTop }));
}

const then = journey("a drawing on a laptop", { ...LAPTOP, hash: "#draw" });

then("a tall diagram scrolls under its lane names, gives a whole label on a tap, and follows the steps", async ({ page }) => {
  const offsets = await runTall(page);
  const names = await page.locator(".lane-names").boundingBox();
  await page.locator(".pane-body").hover();
  await page.mouse.wheel(0, 5000);
  await eventually.equal(async () => (await offsets()).top > 500, true);
  assert.deepEqual(await page.locator(".lane-names").boundingBox(), names);
  await page.getByRole("button", { name: /^“Ask for the seat map/ }).click();
  await page.locator(".menu-title").getByText(ESSAY).waitFor();
  await page.keyboard.press("Escape");
  await page.locator("#transport button").first().click();
  await eventually.equal(async () => (await offsets()).top, 0);
});

then("a pasted checkout charges twice with retries, and survives a reload, a link and editing", { hash: "#home", waitFor: ".play-pitch" }, async ({ page, another, expectAccessible }) => {
  await page.getByRole("link", { name: "Run your own diagram" }).click();
  await choose(page, "Examples", "Paste Mermaid or PlantUML…");
  await code(page).fill(CHECKOUT);
  await button(page, "Run").click();
  await button(page, "“paid” from Bank to Shop").press("Enter");
  await page.getByRole("menuitem", { name: "Lose" }).click();
  await eventually.match(() => differences(page), /“paid” was lost, so Shop never sent “receipt”\./);
  await page.getByRole("combobox", { name: "Retries" }).selectOption({ index: 1 });
  await eventually.match(() => differences(page), /“<i>charge<\/i>” again.*“debit card” happened twice/);
  assert.deepEqual(await outOfSight(page, [".drawing-differences button", ".drawing-command"]), []);
  await expectAccessible();

  const { fragment } = await share(page);
  const other = await another({ hash: fragment });
  // The run is also that of a question in the review, so it reopens with that question's premise.
  const repetition = (it) => it.locator(".stage-headline > .stage-caption", { hasText: "Bank received “<i>charge</i>” twice" }).waitFor();
  await repetition(other);
  await eventually.match(() => differences(other), /loses “paid”, so Shop sends “<i>charge<\/i>” again/);
  await other.close();
  await stored(page);
  await page.reload();
  await started(page);
  await repetition(page);

  await button(page, "Edit drawing").click();
  await openSource(page);
  assert.equal(await source(page), CHECKOUT);
  await code(page).fill("a: x\n".repeat(201));
  await button(page, "Run").click();
  await page.getByText(/201 events, but only drawings with up to 200/).waitFor();
  await page.waitForTimeout(600); // A second click on Run within this time counts as a double click.
  await code(page).fill("a -> b: hello\nb -> a: hi");
  await button(page, "Run").click();
  assert.equal(await page.getByRole("combobox", { name: "Retries" }).inputValue(), "1");
});

const thenOnPhone = journey("a drawing on a phone", { ...PHONE, hash: "#draw" });

thenOnPhone("a finger scrolls a tall diagram both ways, even from an arrowhead", async ({ page }) => {
  const offsets = await runTall(page);
  const { x, y, width, height } = await page.locator(".of-arrival").first().boundingBox();
  const start = [x + width / 2, y + height / 2];
  await (await finger(page)).drag(start, [start[0] - 80, start[1] - 80]);
  await eventually.equal(async () => Object.values(await offsets()).every((offset) => offset > 20), true);
  assert.doesNotMatch(await page.locator(".stage-headline").innerText(), /delayed/);
});

thenOnPhone("on a phone, an example runs and shows a switch together with its effect", { hash: "#home", waitFor: ".play-pitch" }, async ({ page }) => {
  assert.deepEqual(await outOfSight(page, [".play-pitch .to-draw"]), []);
  await page.getByRole("link", { name: "Run your own diagram" }).tap();
  await choose(page, "Examples", "Webhook race condition");
  await button(page, "Run").tap();
  await switchOf(page, "No extra latency").tap();
  assert.equal(await switchOf(page, "Latency is zero").count(), 0);
  await eventually.match(() => differences(page), /was delayed by .*, so .* before/);
  assert.deepEqual(await outOfSight(page, [".drawing-differences", ".pane-body"]), []);
  const before = await page.locator(".stage-caption").innerText() + (await differences(page));
  await button(page, "Another outcome").tap();
  await eventually.match(() => differences(page), /random seed \d+/);
  assert.notEqual(await page.locator(".stage-caption").innerText() + (await differences(page)), before);
});
