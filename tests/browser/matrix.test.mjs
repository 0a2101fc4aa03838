/*! The fault matrix: it fills while the page is used, stops and goes on, survives its workers, and opens a failing run. */

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ALL, BLANK, CLI, DIST, firstUnlessAll, journey, pageTest } from "./harness.mjs";
import { shownScene, tab, unfold } from "./lab.mjs";
import { button, eventually, settled, step, switchOf, turn, until } from "./words.mjs";

const grid = (page) => page.getByRole("grid", { name: "The fault matrix" });
const cells = (page) => grid(page).getByRole("gridcell");
const progress = (page) => page.locator("#matrix-progress").innerText();

/** How many runs have been counted, as the page says it. */
async function counted(page) {
  const found = /^([\d,]+) of /.exec(await progress(page));
  return found ? Number(found[1].replaceAll(",", "")) : 0;
}

/** How many cells have a figure. */
const filled = (page) => page.locator("[role=grid] td[data-level]:not([data-level=unknown])").count();

async function open(page) {
  await tab(page, "Setup");
  await button(page, "Fault matrix…").click();
  await cells(page).first().waitFor();
  await page.getByRole("button", { name: /^(Start|Resume)$/ }).click();
}

const ROWS = firstUnlessAll(["retry", "generals", "replicas", "calls-answered", "keys", "lww", "delivery-least"], 3);

/** In the small size, the pages that are opened from here on have only `ROWS`. */
async function shorten(context) {
  if (ALL) return;
  const lines = readFileSync(join(DIST, "matrix.txt"), "utf8").split("\n").filter((line) => ROWS.includes(line.split(" ")[0]));
  await context.route(/matrix\.txt/, (route) => route.fulfill({ body: lines.join("\n") }));
}

/** Runs in a page: presses Stop at the workers' 20th and 40th task. A click from outside could come after a short count's end. */
function stopEarly() {
  const { postMessage } = Worker.prototype;
  let tasks = 0;
  Worker.prototype.postMessage = function (...message) {
    const stop = () => [...document.querySelectorAll("dialog[open] button")].find((it) => it.textContent === "Stop").click();
    // A worker's first message starts it.
    if (this.isStarted && [20, 40].includes(++tasks)) queueMicrotask(stop);
    this.isStarted = true;
    return postMessage.apply(this, message);
  };
}

pageTest("stopping keeps what was counted, going on counts the rest once, and the program counts the same", BLANK, async ({ context, another, note }) => {
  await shorten(context);
  await context.addInitScript(stopEarly);
  const page = await another({});
  await open(page);
  await eventually.match(() => progress(page), /stopped/);
  // Fewer runs start the count anew.
  await page.getByRole("combobox", { name: "Runs per cell" }).selectOption("100");
  await eventually.equal(() => counted(page), 0);
  await page.keyboard.press("Escape");
  await grid(page).waitFor({ state: "detached" });
  await open(page);
  await eventually.match(() => progress(page), /stopped early, and the results so far are kept/);
  await until(async () => page.workers().length === 0, "the workers go");
  const before = await counted(page);
  assert.ok(before > 0, "some runs were counted");
  await page.waitForTimeout(400);
  await eventually.equal(() => counted(page), before);
  await page.keyboard.press("Escape");
  await grid(page).waitFor({ state: "detached" });
  await open(page);
  await until(async () => (await counted(page)) > before, "it goes on when it is resumed");
  await until(async () => / in \d+ (s|min)$/.test(await progress(page)), "the end", 400_000);
  const all = await cells(page).count();
  await eventually.equal(() => counted(page), all * 100);
  await until(async () => page.workers().length === 0, "the workers go home");
  await eventually.ok(() => button(page, "Resume").isDisabled());

  // The program counts the same: what its cells are called tells all figures.
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Save as SVG").click()]);
  const called = (path) => [...readFileSync(path, "utf8").matchAll(/<title>(.*, from 100 runs)<\/title>/g)].map(([, name]) => name);
  const ofPage = called(await download.path());
  assert.equal(ofPage.length, all, "a name for each cell");
  const file = join(mkdtempSync(join(tmpdir(), "lightcone-")), "matrix.svg");
  execFileSync(CLI, ["matrix", "--seeds", "0..100", ...ROWS.flatMap((row) => ["--row", row]), "--svg", file]);
  const ofProgram = called(file);
  const { faults } = JSON.parse(execFileSync(CLI, ["list", "--json"], { encoding: "utf8" }));
  assert.equal(ofProgram.length, ROWS.length * faults.length);
  const chance = ofProgram.filter((name) => !/: the property holds in (100|0) % of runs/.test(name));
  assert.ok(chance.length > (ALL ? 10 : 4), `chance decides in ${chance.length} cells`);
  assert.deepEqual(ofProgram.filter((name) => !ofPage.includes(name)), [], "figures that are not the page's");
  note(`${ofProgram.length} cells are as the program counts them`);
});

if (ALL) pageTest("a worker that is killed is said, and its runs are counted again", { expectProblems: true }, async ({ page }) => {
  await open(page);
  await until(async () => page.workers().length > 0, "workers");
  await page.getByRole("combobox", { name: "Runs per cell" }).selectOption("100");
  await until(async () => (await counted(page)) > 100, "some runs");
  // One fails aloud, and one goes without a word.
  await page.workers()[0].evaluate(() => setTimeout(() => { throw new Error("killed by the test"); }));
  const said = page.getByRole("status").filter({ hasText: /stopped\. (Its|Their) runs will be repeated/ });
  await said.waitFor();
  await page.workers().at(-1).evaluate(() => close());
  await until(async () => / in \d+ (s|min)$/.test(await progress(page)), "the end all the same", 400_000);
  const all = await cells(page).count();
  await eventually.equal(() => counted(page), all * 100);
  await eventually.match(() => said.innerText(), /^(A background worker|2 background workers) stopped/);
});

pageTest("a cell tells its claim and opens its smallest failing run, and the session comes back", BLANK, async ({ context, another, screenshot }) => {
  await shorten(context);
  const page = await another({});
  await step(page, 3);
  await open(page);
  const row = grid(page).getByRole("row", { name: /^Retry without a key/ });
  const cell = row.getByRole("gridcell").first();
  await until(async () => /part|most/.test(await cell.getAttribute("data-level")), "a run that burns twice");
  await cell.click();
  const details = page.getByRole("region", { name: "Selected cell" });
  const text = await details.innerText();
  for (const part of [/No command fires the thruster twice/, /The network is reliable/, /95 % confidence interval/, /it is violated in/]) assert.match(text, part);
  await screenshot("matrix-cell", page);
  await button(page, "Open the smallest failing run").click();
  await grid(page).waitFor({ state: "detached" });
  await settled(page);
  await eventually.equal(() => shownScene(page), "thruster");
  await eventually.ok(async () => (await turn(page)) > 0);
  await unfold(page);
  await eventually.equal(() => switchOf(page, "The network is reliable").getAttribute("aria-checked"), "false");
  await eventually.equal(() => switchOf(page, "Nodes don't crash").getAttribute("aria-checked"), "true");
  const found = page.getByRole("status").filter({ hasText: /^The (run (still )?fails|failing run has) / });
  await eventually.match(() => found.innerText(), /one (injected fault|of its [\d,]+ injected faults)\. If that fault is removed, the property holds/);
  const broken = page.locator(".claims .broken").getByText("No command fires the thruster twice.");
  await broken.first().waitFor();
  await screenshot("matrix-smallest", page);
  await button(page, "Restore").click();
  await settled(page);
  await eventually.equal(() => shownScene(page), "crossed-letters");
  await eventually.equal(() => turn(page), 3);
  await eventually.equal(() => found.count(), 0, "what was found goes with its run");
});

const then = journey("the whole matrix");

then("the matrix fills in workers while the page paints its progress", async ({ page, screenshot, expectAccessible }) => {
  // The counts that a frame has shown. A count that held up the page would show none between its start and its end.
  await page.evaluate(() => {
    globalThis.shown = new Set();
    const frame = () => {
      const found = /^([\d,]+) of ([\d,]+) runs/.exec(document.querySelector("#matrix-progress")?.textContent);
      if (found && found[1] !== "0" && found[1] !== found[2]) globalThis.shown.add(found[1]);
      requestAnimationFrame(frame);
    };
    requestAnimationFrame(frame);
  });
  await open(page);
  const all = await cells(page).count();
  assert.ok(all >= 240, `${all} cells`);
  await until(async () => (await filled(page)) === all, "a figure in every cell");
  const texts = await cells(page).allInnerTexts();
  assert.ok(texts.every((text) => /^\d+(\.\d)? %$/.test(text)), texts.find((text) => !/^\d+(\.\d)? %$/.test(text)));
  assert.ok(texts.includes("100 %") && texts.some((text) => text !== "100 %"));
  const workers = page.workers().length;
  assert.equal(workers, await page.evaluate(() => Math.min(navigator.hardwareConcurrency, 16)), "all cores are used");
  await until(() => page.evaluate(() => globalThis.shown.size >= 10), "frames show ten counts on the way");
  // An estimate needs some time to go by.
  await until(async () => /of [\d,]+ runs; about \d+ (s|min) remaining/.test(await progress(page)), "an estimate");
  await screenshot("matrix");
  await button(page, "Stop").click();
  await expectAccessible({ include: "dialog[open]" });
  await page.keyboard.press("Escape");
  await grid(page).waitFor({ state: "detached" });
});

then("keys walk through the cells, and pairs are counted on demand", async ({ page }) => {
  await open(page);
  await button(page, "Stop").click();
  await cells(page).first().focus();
  const at = () => page.evaluate(() => document.activeElement.dataset.cell);
  for (const [key, place] of [
    ["ArrowRight", "0-1"], ["ArrowDown", "1-1"], ["End", "1-11"], ["ArrowRight", "1-11"], ["Home", "1-0"],
    ["ArrowUp", "0-0"], ["ArrowUp", "0-0"],
  ]) {
    await page.keyboard.press(key);
    await eventually.equal(at, place, key);
  }
  await eventually.equal(() => grid(page).locator("td[tabindex='0']").count(), 1, "one stop for the Tab key");
  await page.keyboard.press("Enter");
  await page.getByRole("region", { name: "Selected cell" }).getByRole("heading").waitFor();
  await page.getByRole("combobox", { name: "Assumptions to turn off" }).selectOption("crashes");
  await until(async () => (await grid(page).getByRole("columnheader").count()) === 11, "a column for each other assumption");
  await eventually.match(() => grid(page).getByRole("columnheader").first().innerText(), /^crashes \+ reliable$/);
  await button(page, "Start").click();
  await until(async () => (await counted(page)) > 0, "pairs are counted");
  await button(page, "Stop").click();
  await page.getByRole("combobox", { name: "Assumptions to turn off" }).selectOption({ index: 0 });
  await page.keyboard.press("Escape");
  await grid(page).waitFor({ state: "detached" });
});

for (const [width, colorScheme] of firstUnlessAll([[360, "dark"], [768, "light"], [1440, "dark"]])) {
  then(`the matrix fits a window of ${width} px`, { viewport: { width, height: 800 }, colorScheme }, async ({ page, screenshot }) => {
    await open(page);
    await until(async () => (await filled(page)) > 40, "figures");
    await button(page, "Stop").click();
    await cells(page).nth(3).click();
    const overflow = await page.evaluate(() => {
      const dialog = document.querySelector("dialog[open]");
      return [dialog.scrollWidth - dialog.clientWidth, document.documentElement.scrollWidth - innerWidth];
    });
    assert.ok(overflow.every((pixels) => pixels <= 1), `${overflow}`);
    await screenshot(`matrix-${width}-${colorScheme}`);
    await page.keyboard.press("Escape");
    await grid(page).waitFor({ state: "detached" });
  });
}
