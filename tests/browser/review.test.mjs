/*! Tests the panels beside an imported diagram. Native tests check the questions and their runs. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { code } from "./editor.mjs";
import { EXTENDED } from "./extended.mjs";
import { follow, journey, pageTest } from "./harness.mjs";
import { outOfSight } from "./sight.mjs";
import { choose } from "./sketch.mjs";
import { button, eventually, started, stored } from "./words.mjs";

const LAPTOP = { guided: true, calm: true, hash: "#draw", viewport: { width: 1366, height: 657 } };
const PHONE = { ...LAPTOP, touch: true, viewport: { width: 390, height: 664 } };
const DRAW = { hash: "#draw", waitFor: "main.draw" };
const TICKETS = readFileSync(new URL("../../examples/tickets.mmd", import.meta.url), "utf8");

const headline = (page) => page.locator(".stage-headline > .stage-caption").innerText();
const finding = (page, name) => page.locator(".findings").getByRole("button", { name });

async function run(page, text) {
  await choose(page, "Examples", "Paste Mermaid or PlantUML…");
  await code(page).fill(text);
  await button(page, "Run").click();
  await page.locator(".findings").waitFor();
}

const then = journey("on a laptop", LAPTOP);

then("a question plays with one tap and keeps its answer, and the list follows the branch", async ({ page, expectAccessible }) => {
  await run(page, TICKETS);
  await finding(page, /what stops “charge the card” from happening twice/).click();
  await eventually.match(() => headline(page), /“charge the card” happened twice at Bank/);
  assert.deepEqual(await outOfSight(page, [".finding-answers button", ".finding-advice a", ".diagram-assumptions .switch", ".lab-settings select"]), []);
  await expectAccessible({ include: ".findings, .diagram-assumptions" });
  await finding(page, "It is handled").click();
  await page.locator(".finding").nth(3).waitFor();
  await finding(page, "Try with duplicate detection").click();
  await eventually.match(() => headline(page), /The defences worked/);

  await stored(page);
  await page.reload();
  await started(page);
  await finding(page, "Try without duplicate detection").waitFor();
  assert.equal(await page.locator(".finding-answers [aria-pressed=true]").innerText(), "It is handled");

  const guess = page.getByRole("switch", { name: "Desk waits until “book seat 14” is handled" });
  await guess.click();
  await eventually.match(() => guess.getAttribute("aria-checked"), /false/);
  await button(page, "Reset").click();
  await page.getByRole("combobox", { name: "Branch choice 1" }).selectOption({ label: "sold out" });
  await finding(page, "charge the card").first().waitFor({ state: "detached" });
  await finding(page, "If “POST /tickets” is sent again").first().waitFor();
  assert.equal(await guess.count(), 0);
});

then("pasting a diagram again opens the copy with its answers", DRAW, async ({ page }) => {
  const text = TICKETS.replaceAll("Desk", "Counter");
  const question = finding(page, /what stops “charge the card” from happening twice/);
  await run(page, text);
  await question.click();
  await finding(page, "It is handled").click();
  await stored(page);
  await follow(page, "#draw");
  await choose(page, "Examples", "Textbook exercise");
  await choose(page, "Examples", "Paste Mermaid or PlantUML…");
  await code(page).fill(text);
  await eventually.match(() => code(page).text(), /Counter[^]*%% lightcone: .*handled/);
  await button(page, "Run").click();
  await page.locator(".findings").waitFor();
});

then("a tall diagram paints only the part around its window, wherever that is scrolled, and prints whole", DRAW, async ({ page }) => {
  await run(page, readFileSync(new URL("../system/playground/downward/crowded/100-messages.mmd", import.meta.url), "utf8"));
  const box = page.locator(".pane-body.is-scrolling");
  const compare = async (box, fraction) => {
    const canvas = box.querySelector("canvas.space-time-picture");
    const visiblePixels = () => {
      const top = box.getBoundingClientRect().top - canvas.getBoundingClientRect().top;
      return canvas.getContext("2d").getImageData(0, Math.round(top), box.clientWidth, box.clientHeight).data;
    };
    box.scrollTop = fraction * box.scrollHeight;
    await new Promise((scrolled) => requestAnimationFrame(() => setTimeout(scrolled)));
    const [part, partHeight] = [visiblePixels(), canvas.height];
    dispatchEvent(new Event("beforeprint"));
    const whole = visiblePixels();
    const [ink, differences] = [whole.filter((it) => it > 0), whole.filter((it, index) => Math.abs(it - part[index]) > 64)];
    return { isSame: differences.length < ink.length / 100, isPart: partHeight < canvas.height / 2 };
  };
  await box.locator(".lane-names svg").waitFor();
  for (const fraction of [0.5, 1, 0, 0.2]) {
    assert.deepEqual(await box.evaluate(compare, fraction), { isSame: true, isPart: true }, `at ${fraction}`);
  }
});

then("a long explanation is shown whole, and moves no control", DRAW, async ({ page }) => {
  await run(page, TICKETS.replace("POST /tickets", "Place an order with the basket's contents and the delivery address").replaceAll("Desk", "OrderOrchestrationService"));
  const before = await page.locator(".transport").boundingBox();
  await page.locator(".finding").first().click();
  await finding(page, "Try with duplicate detection").click();
  await eventually.match(() => headline(page), /The defences worked/);
  await eventually.equal(() => page.locator(".stage-headline").evaluate((it) => it.scrollHeight > it.clientHeight + 1), false);
  assert.deepEqual(await page.locator(".transport").boundingBox(), before);
});

then("many assumptions keep their height, in a list that scrolls", DRAW, async ({ page }) => {
  const stations = [1, 2, 3, 4, 5, 6].map((n) => `Station ${n}->>Station ${n}: calibrate the sensor array ${n}`);
  await run(page, ["sequenceDiagram", ...stations, "Station 1->>Station 2: done"].join("\n"));
  const overflows = await page.locator(".diagram-assumptions .switch").evaluateAll((all) => all.map((it) => it.scrollHeight > it.clientHeight));
  assert.deepEqual(overflows, Array(6).fill(false));
});

if (EXTENDED) pageTest("on a phone, the list is folded above the diagram, and a question shows its run", PHONE, async ({ page }) => {
  await run(page, TICKETS);
  assert.deepEqual(await outOfSight(page, [".findings-toggle", ".stage-headline", ".transport"]), []);
  await finding(page, "What can go wrong?").tap();
  await finding(page, /If Desk crashes/).tap();
  await eventually.match(() => headline(page), /Desk never sent “book seat 14”/);
  await eventually.match(async () => JSON.stringify(await outOfSight(page, [".stage-headline"])), /^\[\]$/);
  await finding(page, /from happening twice/).tap();
  await eventually.match(() => headline(page), /happened twice/);
  await eventually.deepEqual(() => outOfSight(page, [".finding[aria-expanded=true]", ".finding-answers button", ".stage-headline"]), []);
});
