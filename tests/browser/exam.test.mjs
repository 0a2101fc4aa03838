/*! Tests mock exams, printed exams and links to Practice. `tests/system/exam.rs` tests URLs, marking and search terms. */

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { EXTENDED } from "./extended.mjs";
import { CLI, journey, pageTest } from "./harness.mjs";
import { button, eventually } from "./words.mjs";

/** @typedef {import("playwright-core").Page} Page */

/** @param {Page} page @param {string} hash */
const go = (page, hash) => page.evaluate((hash) => (location.hash = hash), hash);

/** @param {Page} page @param {string | RegExp} name */
const link = (page, name) => page.getByRole("main").getByRole("link", { name });

const EXAM = { guided: true, hash: "#practice/exam/7/small/lamport,vector,cut", waitFor: ".problem .lane" };

const then = journey("exams", EXAM);

then("an exam survives a reload, syncs with a second tab, is marked when finished, and prints with its answer key", async ({ page, another, expectAccessible }) => {
  const { answer } = JSON.parse(execFileSync(CLI, ["practice", "lamport", "--seed", "7", "--size", "small", "--json"], { encoding: "utf8" }));
  for (const [event, stamp] of Object.entries(answer)) await page.getByRole("textbox", { name: `Timestamp of ${event}` }).press(`${stamp}`);
  await page.keyboard.press("Enter");
  await button(page, "1. Lamport clocks, answered").waitFor();
  await eventually.deepEqual(() => page.locator(".problem-actions button").allTextContents(), ["Clear", "Next"]);
  await eventually.equal(() => button(page, "Print with answers").count(), 0);
  await eventually.match(() => page.locator(".problem-caption").textContent(), /^Type each/);
  if (EXTENDED) await expectAccessible();
  await button(page, "Next").click();
  await page.getByRole("textbox", { name: /'s entry in the vector timestamp of/ }).first().waitFor();
  await page.reload();

  const second = await another({ hash: EXAM.hash, waitFor: EXAM.waitFor });
  await button(second, "1. Lamport clocks, answered").waitFor();
  await button(second, "2. Vector clocks").click();
  await second.getByRole("textbox", { name: /'s entry in the vector timestamp of/ }).first().press("9");
  await eventually.equal(() => page.getByRole("textbox", { name: /'s entry in the vector timestamp of/ }).first().inputValue(), "9");
  await button(second, "Finish").click();
  await eventually.deepEqual(() => second.locator(".exam-end .row button").allTextContents(), ["3. Consistent cuts"]);
  await button(second, "Mark my answers").click();
  await second.getByRole("heading", { name: "1 of 3 right" }).waitFor();
  await second.close();

  await page.getByRole("heading", { name: "1 of 3 right" }).waitFor();
  await eventually.deepEqual(() => page.locator(".exam-repeat a").allTextContents(), ["Vector clocks", "Consistent cuts"]);
  await page.locator(".problem.is-wrong").getByRole("table", { name: "Calculation" }).waitFor();
  await page.locator(".problem-caption", { hasText: /^Answer: / }).waitFor();
  await page.locator("summary", { hasText: "1. Lamport clocks" }).click();
  const [event, stamp] = Object.entries(answer)[0];
  await eventually.equal(() => page.locator(".exam-right .problem.is-right").getByRole("textbox", { name: `Timestamp of ${event}` }).inputValue(), `${stamp}`);
  await expectAccessible();

  await page.emulateMedia({ media: "print" });
  await eventually.deepEqual(() => Promise.all([".paper svg", ".paper-answer", ".problem"].map((it) => page.locator(`${it}:visible`).count())), [6, 3, 0]);
  await page.emulateMedia({ media: "screen" });

  await go(page, "#practice");
  await link(page, /^Lamport clocks.*1 solved · 1 right on the first try$/).waitFor();
  await link(page, /^Mock exam/).click();
  await link(page, "Your result in Mock exam 7").click();
  page.once("dialog", (question) => question.accept());
  await button(page, "Clear answers and retake").click();
  await button(page, "1. Lamport clocks").waitFor();
});

then("a problem that is left blank is not recorded as a mistake", { hash: "#practice/exam/8/small/construct", waitFor: ".problem .lane" }, async ({ page }) => {
  await button(page, "Finish").click();
  await button(page, "Mark my answers").click();
  await page.getByRole("heading", { name: "0 of 1 right" }).waitFor();
  const tries = await page.evaluate(() => ["lamport", "vector", "construct"].map((kind) => localStorage[`lightcone-tried-${kind}`]?.[0]));
  assert.deepEqual(tries, ["+", "-", undefined]);
});

then("a paper exam prints without its seeds, has a separate answer key, and can be restored from its file", { hash: "#teach", waitFor: ".to-exam" }, async ({ page, expectAccessible }) => {
  const printed = async () => {
    await page.getByRole("button", { name: "Print", disabled: false }).waitFor();
    await page.emulateMedia({ media: "print" });
    const text = await page.locator("body").innerText();
    assert.equal(await page.evaluate(() => getComputedStyle(document.body).page), "exam", "other pages have room for the browser's footer");
    await page.emulateMedia({ media: "screen" });
    return text;
  };
  await link(page, /^Printed exam/).click();
  await page.getByLabel("Title", { exact: true }).fill("Final <b>");
  await page.getByRole("checkbox", { name: "Consistency models" }).uncheck();
  await page.getByLabel("Points for Raft logs").fill("7");
  await page.getByText("Problems: 3 · Points: 27 · Variants: 2").waitFor();
  if (EXTENDED) await expectAccessible();
  await page.reload();
  await button(page, "Make the exam").click();
  const sheets = await printed();
  assert.match(page.url(), /#teach\/exam\/1$/);
  assert.match(sheets, /Variant A\s+Page 1 of \d\s+Name\s+Final <b>\s+Points: _+ \/ 27\s[^]*\/ 7\s[^]*Variant B\s+Page 1 of/);
  assert.doesNotMatch(sheets + (await page.title()), /Mock|Key|Answer key|Possible winners|http|#|[\da-f]{8}/);
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Save as a file").click()]);
  const buffer = readFileSync(await download.path());
  const seeds = [...buffer.toString().matchAll(/^seed: (\w+)$/gm)].map(([, hex]) => BigInt(`0x${hex}`));
  assert.equal(new Set(seeds.map((seed) => seed >> 32n)).size, 2);

  await page.evaluate(() => localStorage.removeItem("lightcone-room-exam-1"));
  await link(page, "Answer key").click();
  await page.getByText("This browser does not have this exam.").waitFor();
  await link(page, "Your exams").click();
  await page.getByLabel("Open a saved exam").setInputFiles({ name: "renamed.txt", mimeType: "text/plain", buffer });
  assert.equal(await printed(), sheets);
  await link(page, "Answer key").click();
  for (const [variant, seed] of seeds.entries()) {
    const [, key] = execFileSync(CLI, ["practice", "vector", "--seed", `${seed}`, "--key"], { encoding: "utf8" }).split("Key: ");
    await page.locator(".paper").nth(variant).getByText(key.trim()).waitFor();
  }

  for (const keeps of [true, false]) {
    await link(page, "Your exams").click();
    await page.getByLabel("Points for Raft logs").fill("9");
    await page.getByLabel(/^Reuse the problems/).setChecked(keeps);
    await button(page, "Make the exam").click();
    assert.equal((await printed()) === sheets.replace(/\/ (2?)7\b/g, (_, tens) => `/ ${tens}9`), keeps);
  }
});

pageTest("an exam warns that its key can be lost, saves its file on the first Print, and prints page numbers, name lines and answer boxes", { guided: true, hash: "#teach/exam" }, async ({ page }) => {
  const files = [];
  const print = async () => {
    await page.evaluate(() => void (globalThis.print = () => (document.body.dataset.printed = "yes")));
    await button(page, "Print").click();
    await page.locator("[data-printed]").waitFor();
  };
  const make = async (title, start = print) => {
    await page.getByLabel("Title", { exact: true }).fill(title);
    await button(page, "Make the exam").click();
    await start();
  };
  page.on("download", (file) => files.push(file));
  await make("Final");
  await eventually.equal(() => files.length, 1);
  assert.equal(readFileSync(await files[0].path(), "utf8"), await page.evaluate(() => localStorage["lightcone-room-exam-1"]));
  await page.reload();
  await print();
  await link(page, "Your exams").click();
  await page.getByLabel(/^With each problem, print the rule/).uncheck();
  await page.getByRole("checkbox", { name: /^The final lesson's \d+ questions/ }).check();
  // Printing from the browser's menu saves the file too.
  await make("Resit", async () => {
    await button(page, "Print").click({ trial: true });
    await page.evaluate(() => ["beforeprint", "afterprint"].forEach((name) => dispatchEvent(new Event(name))));
  });
  await eventually.deepEqual(() => files.map((file) => file.suggestedFilename()), ["Final-exam.txt", "Resit-exam.txt"]);

  const warning = page.getByText(/you could lose the answer key/);
  await warning.waitFor();
  await page.emulateMedia({ media: "print" });
  await warning.waitFor({ state: "hidden" });
  const margins = await page.locator(".room-page").evaluateAll((all) => all.flatMap((it) => {
    const [whole, first, last] = [it, it.firstElementChild, it.lastElementChild].map((part) => part.getBoundingClientRect());
    return [first.top - whole.top, whole.bottom - last.bottom].map((pixels) => Math.round((pixels * 25.4) / 96));
  }));
  assert.deepEqual([...new Set(margins)], [9], "in millimetres");

  const text = await page.locator(".paper").first().innerText();
  assert.match(text, /\/ 50\s[^]*Sends and receives count as events[^]*Linearizable\s+Yes\s+No[^]*8\. Place this store on the PACELC/);
  assert.doesNotMatch(text, /takes the (entry-wise )?maximum|refuses to vote|✓/);
  const box = await page.locator(".paper-stamps i").first().boundingBox();
  assert.ok(Math.min(box.width, box.height) >= (8 * 96) / 25.4, "a box has at least 8 mm");
  const heads = await page.locator(".room-page > .paper-running").allInnerTexts();
  assert.ok(heads.every((head) => /^Variant [AB]\s+Page \d of \d\s+Name$/.test(head)), heads.join());
  const pdf = await page.pdf({ format: "Letter" });
  assert.equal(pdf.toString("latin1").match(/\/Type \/Page\b/g).length, heads.length, "no page overflows to one without a head");
});

const MAP = { guided: true, hash: "#course", waitFor: ".module", viewport: { width: 390, height: 844 }, touch: true };

pageTest("the map, its search, a recap and a summary lead to Practice, and an exam is chosen on a phone", MAP, async ({ page, expectAccessible }) => {
  await link(page, "Practice problems").waitFor();
  await page.getByRole("searchbox").fill("orphan");
  await page.locator('.found-practice a[href^="#practice/cut/"]').waitFor();
  await page.getByRole("searchbox").fill("mock exam");
  await eventually.equal(() => page.locator(".found-practice a").count(), 1);
  await link(page, /^Mock exam/).click();
  await button(page, "Untick all").click();
  await eventually.ok(() => button(page, "Start exam").isDisabled());
  for (const name of ["Snapshots", "Happens-before", "Large"]) await page.getByLabel(name).check();
  if (EXTENDED) await expectAccessible();
  await button(page, "Start exam").click();
  await page.waitForURL(/#practice\/exam\/\d+\/large\/relation,snapshot$/);
  await button(page, "2. Snapshots").waitFor();

  await go(page, "#practice/exam/7/<b>cuts");
  await page.getByRole("alert").getByText("“<b>cuts” is neither a size nor a problem type").waitFor();

  await go(page, "#two-questions/summary");
  await page.locator('.say .to-drills a[href^="#practice/history/"]').waitFor();
  await go(page, "#in-doubt/summary");
  await link(page, "All or nothing").click();
  await page.waitForURL(/#step\/commit/);
  await go(page, "#course/time");
  await link(page, "Mock exam").waitFor();
  await page.locator(".to-drills").getByRole("link", { name: "Consistent cuts" }).click();
  await page.getByRole("heading", { name: "Is this cut consistent?" }).waitFor();
});
