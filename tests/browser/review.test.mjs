/*! Tests the panels beside an imported diagram. Native tests check the findings and their runs. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { code } from "./editor.mjs";
import { pageTest } from "./harness.mjs";
import { outOfSight } from "./sight.mjs";
import { choose } from "./sketch.mjs";
import { button, eventually, started, stored } from "./words.mjs";

const LAPTOP = { guided: true, calm: true, hash: "#draw", viewport: { width: 1366, height: 657 } };
const PHONE = { ...LAPTOP, touch: true, viewport: { width: 390, height: 664 } };
const TICKETS = readFileSync(new URL("../../examples/tickets.mmd", import.meta.url), "utf8");

const headline = (page) => page.locator(".stage-headline > .stage-caption").innerText();
const finding = (page, name) => page.locator(".findings").getByRole("button", { name });

async function run(page, text) {
  await choose(page, "Examples", "Paste Mermaid or PlantUML…");
  await code(page).fill(text);
  await button(page, "Run").click();
  await page.locator(".findings").waitFor();
}

pageTest("a finding plays with one tap, and the list follows the branch", LAPTOP, async ({ page, expectAccessible }) => {
  await run(page, TICKETS);
  await finding(page, /“charge the card” can happen twice/).click();
  await eventually.match(() => headline(page), /“charge the card” happened twice at Bank/);
  assert.deepEqual(await outOfSight(page, [".finding", ".finding-advice:not([hidden]) a", ".diagram-assumptions .switch", ".lab-settings select"]), []);
  await expectAccessible();
  await finding(page, "Try with duplicate detection").click();
  await eventually.match(() => headline(page), /The defences worked/);

  await stored(page);
  await page.reload();
  await started(page);
  await finding(page, "Try without duplicate detection").waitFor();

  const guess = page.getByRole("switch", { name: "Desk waits until “book seat 14” is handled" });
  await guess.click();
  await eventually.match(() => guess.getAttribute("aria-checked"), /false/);
  await button(page, "Reset").click();
  await page.getByRole("combobox", { name: "Branch choice 1" }).selectOption({ label: "sold out" });
  await finding(page, "“POST /tickets”").and(page.locator(".is-folded > *")).waitFor();
  assert.equal(await page.locator(".finding").count(), 1);
  assert.equal(await guess.count(), 0);
});

pageTest("on a phone, the list is folded above the diagram, and a finding shows its run", PHONE, async ({ page }) => {
  await run(page, TICKETS);
  assert.deepEqual(await outOfSight(page, [".findings-toggle", ".stage-headline", ".transport"]), []);
  await finding(page, "What can go wrong? (3)").tap();
  await finding(page, /Desk can stop halfway/).tap();
  await eventually.match(() => headline(page), /“book seat 14” never happened at Seats/);
  await eventually.match(async () => JSON.stringify(await outOfSight(page, [".stage-headline"])), /^\[\]$/);
});
