/*! Tests the debugger's buttons, shortcuts and line highlighting, and that the editor stays visible. */

import { readFileSync } from "node:fs";
import { code } from "./editor.mjs";
import { firstUnlessExtended } from "./extended.mjs";
import { journey } from "./harness.mjs";
import { button, eventually, until } from "./words.mjs";

/** @typedef {import("playwright-core").Page} Page */

const [, COUNTER] = /^```program\n([^]*?)^```$/m.exec(readFileSync(new URL("../../examples/counter.md", import.meta.url), "utf8"));

/** @param {Page} page */
const panel = (page) => page.getByRole("region", { name: "Debugger" });
/** @param {Page} page @param {RegExp} words */
const shows = (page, words) => eventually.match(() => panel(page).innerText(), words);
/** Returns which of the two branches of `message` are highlighted as executed. @param {Page} page */
const branches = async (page) => (await code(page).lines("ran")).filter((line) => line === 22 || line === 24);

/** Waits until the picture, the panel and an executed line are all visible and unobscured. @param {Page} page */
async function expectInSight(page) {
  const isAnyOnTop = (elements) =>
    elements.some((element) => {
      const { x, y, height } = element.getBoundingClientRect();
      return element.contains(element.getRootNode().elementFromPoint(x + 150, y + height / 2));
    });
  for (const part of [".pic", ".debugger", ".cm-line.ran"]) await until(() => page.locator(part).evaluateAll(isAnyOnTop), `${part} in sight`);
}

const then = journey("the debugger", { guided: true, released: ["d223fa9d/chain"] });
const SANDBOX = { hash: "#sandbox", waitFor: ".sandbox .cm-content" };

/** Replaces the sandbox's program with the skeleton, so that a wait for the counter's card cannot match an earlier run. @param {Page} page */
async function startNew(page) {
  await button(page, "New").click();
  await page.getByRole("button", { name: /^Server.*count/ }).waitFor({ state: "detached" });
}

for (const viewport of firstUnlessExtended([{ width: 390, height: 844 }, { width: 1440, height: 900 }])) {
  then(`a counterexample is stepped through at ${viewport.width} px`, { ...SANDBOX, viewport }, async ({ page, expectAccessible }) => {
    await startNew(page);
    await code(page).fill(COUNTER);
    await page.getByRole("button", { name: /^Server.*count/ }).waitFor();
    await button(page, "Find a bug").click();
    await page.locator(".narration-controls").waitFor();
    await button(page, "Step through the code").click();
    await shows(page, /always.*counted twice/);
    await panel(page).getByRole("button", { name: "count 2" }).click();
    await shows(page, /Server receives from Client: Add\(1\)[^]*1 → 2[^]*Sends to Client.*: Counted/);
    await eventually.deepEqual(() => branches(page), [24]);
    await expectInSight(page);
    await expectAccessible({ include: ".debugger, .orders" });
    await page.keyboard.press("<");
    await shows(page, /0 → 1/);
    await button(page, "Next event at Server").click();
    await shows(page, /1 → 2/);
    await page.keyboard.press(".");
    await shows(page, /counted twice/);

    await code(page).select(0, 0);
    await code(page).paste("mistake\n");
    await shows(page, /No lines are highlighted/);
    await eventually.equal(() => page.locator(".cm-line.ran, .has-run").count(), 0);
    await code(page).fill(`// Moved down\n${COUNTER}`);
    await eventually.deepEqual(() => code(page).lines("ran"), [30, 31]);
    await panel(page).getByRole("button", { name: /^Close/ }).click();
    await panel(page).waitFor({ state: "detached" });
    await page.locator(".orders .is-story > li > button").last().click();
    await eventually.deepEqual(() => code(page).lines("ran"), [30, 31]);
    await expectInSight(page);
  });

  then(`Inspect unfolds a lesson's program at ${viewport.width} px`, { hash: "#chain", waitFor: ".of-card[aria-label^=R2]", viewport }, async ({ page }) => {
    await page.locator(".of-card[aria-label^=R2]").click();
    await page.getByRole("menuitem", { name: "Inspect" }).click();
    await expectInSight(page);
    await page.keyboard.press("Escape");
    await page.locator(".program-text").waitFor({ state: "hidden" });
  });
}

then("selecting an event in the picture highlights the branch that it executed", { ...SANDBOX, viewport: { width: 1440, height: 900 } }, async ({ page }) => {
  await startNew(page);
  await code(page).fill(COUNTER);
  await page.getByRole("button", { name: /^Server.*count/ }).waitFor();
  await page.locator(".pic [aria-describedby=picture-says]").focus();
  await page.keyboard.press("ArrowLeft");
  await page.locator("#event-stop:focus").waitFor();
  await page.keyboard.press("Enter");
  await shows(page, /Client receives from Server: Counted[^]*Cancels the timer: ask/);
  await eventually.deepEqual(() => branches(page), [22]);
  for (const key of ",<") await page.keyboard.press(key);
  await shows(page, /Server starts/);
  await eventually.match(async () => (await page.locator(".cm-line.ran .skipped").allTextContents()).join(""), /^[{ ]*net\.timer\("ask", 50\)/);
});

then("on a phone, folding makes a distant match arm and its helper visible together", { viewport: { width: 390, height: 844 } }, async ({ page, expectAccessible }) => {
  const filler = "// More\n".repeat(20);
  await code(page).fill(`// nodes: Ada, Bo
enum Message { Ping }
#[derive(Default)]
struct Node { pings: u8 }
impl Node {
fn count(&mut self) { self.pings += 1; }
fn start(&mut self, net: &mut Net) { if net.me == 0 { net.send(1, Message::Ping); } }
${filler}fn message(&mut self, _from: usize, message: Message, _net: &mut Net) {
match message {
${filler}Message::Ping => self.count(),
} } }`);
  await page.getByRole("button", { name: /^Bo.*pings/ }).click();
  await page.getByRole("menuitem", { name: "Inspect" }).click();
  const inSight = () =>
    page.locator(".cm-line.ran").evaluateAll((lines) => {
      const editor = lines[0]?.closest(".cm-scroller").getBoundingClientRect();
      return lines.filter((line) => editor.top <= line.getBoundingClientRect().top && line.getBoundingClientRect().bottom <= editor.bottom).length;
    });
  await eventually.deepEqual(() => code(page).lines("ran"), [6, 28, 29, 50]);
  await eventually.equal(inSight, 4);
  await expectAccessible({ include: "code-editor" });
  const folds = page.locator(".cm-foldPlaceholder");
  await folds.last().click();
  await eventually.equal(() => folds.count(), 1);
  await panel(page).getByRole("button", { name: /^Close/ }).click();
  await eventually.equal(() => folds.count(), 0);
});

then("an arrow of a challenge's history opens its handler", { hash: "#challenge-counter", waitFor: ".workload", viewport: { width: 1440, height: 900 } }, async ({ page }) => {
  await code(page).fill(readFileSync(new URL("../challenges/counter/wrong-max-of-sums.txt", import.meta.url), "utf8"));
  await button(page, "Submit").click();
  await page.getByText(/fails run 1\. That run is replayed/).waitFor();
  await page.getByRole("button", { name: /^N0 gets “Sums/ }).click();
  await shows(page, /N0 receives from N1: Sums[^]*\[-7, 0, 0\] → \[0, 0, 0\]/);
  await expectInSight(page);
});
