/*! Tests hand-in files: saving one, restoring it in another browser, and grading dropped files. */

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { unzipSync } from "fflate";
import { code } from "./editor.mjs";
import { EXTENDED } from "./extended.mjs";
import { answer, openHandIn, restore, saved, savedBackup, savedHandIn } from "./hand-in.mjs";
import { ALL, CLI, journey, openPage, pageTest } from "./harness.mjs";
import * as sketch from "./sketch.mjs";
import { GAP } from "./solutions.mjs";
import { button, dialog, eventually, settled, until } from "./words.mjs";

const at = (hash, more = {}) => ({ guided: true, hash, reducedMotion: "reduce", ...more });
/** Page options that store a learner's name, so that points are shown. */
const NAMED = { before: () => location.protocol === "http:" && (localStorage["lightcone-name"] ??= "Ada") };
const go = (page, hash) => page.evaluate((hash) => (location.hash = hash), hash);

/** Returns the output of `lightcone grade` for `files`, which maps file names to contents. */
function grade(files, options = ["--csv"]) {
  const cwd = mkdtempSync(join(tmpdir(), "lightcone-grade-"));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  const { stdout } = spawnSync(CLI, ["grade", ...options, ...Object.keys(files)], { cwd, encoding: "utf8" });
  rmSync(cwd, { recursive: true });
  return stdout;
}

/** Opens the exercise on Lamport's clock, and returns its editor. */
async function editor(page) {
  await go(page, "#write=lamport");
  await dialog(page, "Rust exercises").getByText("Not written yet.").waitFor();
  return code(page);
}

/** Closes the exercise and waits for the URL to change, so that a reload does not reopen it. */
async function closeEditor(page) {
  await button(dialog(page, "Rust exercises"), "Close").click();
  await page.waitForFunction(() => !location.hash.startsWith("#write="));
}

async function save(page, name) {
  const sheet = await openHandIn(page);
  await sheet.getByLabel("Your name").fill(name);
  return savedHandIn(sheet);
}

pageTest("answers, goals and code are saved, graded, and merged with the work in another browser", at("#thruster/silence"), async ({ page, expectAccessible, screenshot }) => {
  await answer(page, "The ground can't tell");
  await go(page, "#crossed-letters/write-later");
  await page.locator(".controls input").press("End");
  await page.getByText("Goal reached").waitFor();
  await go(page, "#fallacies/long-wait");
  await button(page, "Give me a hint").click();
  while (await button(page, "Another hint").count()) await button(page, "Another hint").click();
  await page.getByText("If you view a solution, this step will not count as solved.").waitFor();
  await button(page, "Show a solution").click();
  await page.getByText(/earns no point in your hand-in/).waitFor();
  await screenshot("hand-in-shown");
  const clock = await editor(page);
  await clock.fill((await clock.text()).replace(GAP, "self.time += 1; self.time").replace(GAP, "self.time = self.time.max(seen) + 1; self.time"));
  await button(page, "✓ Lamport's clock").waitFor();
  await button(page, "Start over").click();
  await closeEditor(page);
  await page.reload();
  const file = await save(page, "Ada Lovelace");
  await expectAccessible({ include: "#hand-in" });
  await screenshot("hand-in");
  assert.equal(file.name, "Ada-Lovelace.hand-in.txt");
  assert.match(grade({ "a.txt": file.text }), /\n"a.txt","Ada Lovelace",2,\d+,1,1,1,0,1,0,,/);

  const other = await openPage(at("#thruster/retry", { viewport: { width: 390, height: 844 } }));
  await answer(other.page, "It burns again");
  await (await editor(other.page)).fill("// written here");
  await closeEditor(other.page);
  const sheet = await restore(other.page, file.text);
  await other.screenshot("hand-in-restored-phone");
  await button(sheet, "Compare with the code in the file").click();
  await eventually.match(() => code(other.page).text(), /self\.time\.max\(seen\)/);
  await closeEditor(other.page);
  await other.page.reload();
  await go(other.page, "#write=lamport");
  await button(other.page, "Other versions").waitFor();
  await closeEditor(other.page);
  const both = await save(other.page, "Ada Lovelace");
  assert.match(both.text, /\ndraft\n\| \/\/ written here\n/);
  assert.match(grade({ "a.txt": both.text }), /\n"a.txt","Ada Lovelace",3,\d+,2,1,1,0,1,0,,/);
  assert.deepEqual(other.problems, []);
  await other.close();
});

// The first test restores from the dialog, and `tests/system/hand_in/backup.rs` checks the starter code.
if (EXTENDED) pageTest("a dropped hand-in is restored after one question, replaces starter code, and leads on", at("#home"), async ({ page, expectAccessible }) => {
  const solution = spawnSync(CLI, ["exercise", "lamport", "--solution"], { encoding: "utf8" }).stdout;
  const text = `lightcone-hand-in 1\nname <b>Ada\nlesson thruster\n- >silence+ answer 3\n- retry\nprogram lamport solved\npassed\n${solution.replaceAll(/^/gm, "| ")}\nend\n`;
  const drop = (text) => page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "ada.hand-in.txt"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, text);
  await (await editor(page)).fill("x");
  await button(page, "Start over").click();
  await closeEditor(page);
  await go(page, "#home");
  await page.getByText("Task 1 of 8").waitFor();

  const sheet = dialog(page, "Restore saved work");
  await drop(text.slice(0, -5));
  await sheet.getByText(/^Nothing was restored: the file is incomplete/).waitFor();
  await drop(text);
  await sheet.getByText("Restore the work of <b>Ada in this browser?").waitFor();
  await expectAccessible({ include: "#hand-in" });
  await button(sheet, "Cancel").click();
  await dialog(page, "Hand in").waitFor();
  assert.equal(await page.evaluate(() => localStorage["lightcone-progress-thruster"]), undefined);
  await drop(text);
  await button(sheet, "Restore").dblclick();
  await sheet.getByText("Your work is restored.").waitFor();
  assert.equal(await button(sheet, "Compare with the code in the file").count(), 0);
  await page.keyboard.press("Escape");
  await button(page.locator(".play-dare"), "Continue").waitFor();
  await go(page, "#write=lamport");
  await eventually.equal(async () => (await code(page).text()).trim(), solution.trim());
  await closeEditor(page);

  await drop(text);
  await button(sheet, "Grade this file instead").click();
  await dialog(page, "Grading report").getByRole("rowheader", { name: "<b>Ada" }).waitFor({ timeout: 300_000 });
});

/** Returns the profile's local storage entries, excluding settings and sessions. */
const work = (page) => page.evaluate(() => Object.entries(localStorage).filter(([key]) => !/^lightcone-(session-|theme|form|step-of|restored-)/.test(key)).sort());

pageTest("restoring the ladder, dares, practice, exams and figures into an empty profile also updates the current screen", at("#play"), async ({ page, screenshot }) => {
  await until(async () => {
    await page.keyboard.press(".");
    await settled(page);
    return /sends “goods”/.test(await page.locator(".play-caption [role=status]").innerText());
  }, "the goods are on their way");
  await button(page, "Lose it").click();
  await page.getByRole("combobox", { name: "Speed multiplier" }).selectOption("4×");
  await button(page, "Play").click();
  await page.getByText("Task 1 done").waitFor();

  await go(page, "#practice/lamport/7/small");
  const key = JSON.parse(spawnSync(CLI, ["practice", "lamport", "--seed", "7", "--size", "small", "--json"], { encoding: "utf8" }).stdout).answer;
  for (const [event, stamp] of Object.entries(key)) await page.getByRole("textbox", { name: `Timestamp of ${event}` }).press(`${stamp}`);
  await button(page, "Check").click();
  await page.locator(".problem.is-right").waitFor();

  const exam = "#practice/exam/7/small/vector,cut";
  const vector = (page) => page.getByRole("textbox", { name: /'s entry in the vector timestamp of event / }).first();
  await go(page, exam);
  await vector(page).press("9");

  await go(page, "#draw");
  await button(page, "Clear").click();
  await eventually.equal(() => page.locator(".sketch .arrow").count(), 0);
  const spot = await sketch.grid(page);
  await sketch.mouse(page).drag(spot(0, 1), spot(1, 5));
  await eventually.equal(() => page.locator(".sketch .arrow").count(), 1);

  await go(page, "#step/oven");
  for (const move of ["d0.1.1", "d0.1.0"]) await page.locator(`[data-move="${move}"][aria-disabled="false"]`).click();
  for (const name of ["Now fix it", "leave", "highest", "Test the fix"]) await button(page, name).first().click();
  const cured = (page) => page.getByRole("link", { name: "The oven, bug found in the fewest moves, fixed" });
  await cured(page).waitFor();
  const handedIn = await save(page, "Ada");
  assert.deepEqual(handedIn.text.match(/^item .*/gm), ["item practised-lamport", "item puzzle-oven", "item puzzle-oven/moves"]);
  const { name, text } = await savedBackup(dialog(page, "Hand in"));
  assert.equal(name, "Ada.backup.txt");
  assert.equal(grade({ "a.txt": handedIn.text }), grade({ "a.txt": text }));
  await screenshot("backup");

  const other = await openPage(at("#play"));
  await other.page.getByText("Task 1 of 8").waitFor();
  await go(other.page, "#draw");
  await other.page.locator(".sketch .arrow").nth(1).waitFor({ state: "attached" });
  await go(other.page, "#step");
  await other.page.getByRole("heading", { name: /oven/ }).waitFor();
  await restore(other.page, text);
  await other.page.keyboard.press("Escape");
  await cured(other.page).waitFor();
  await other.screenshot("backup-restored");
  assert.deepEqual(await work(other.page), await work(page));
  await go(other.page, "#play");
  await other.page.getByText("Task 2 of 8").waitFor();
  await go(other.page, "#draw");
  await eventually.equal(() => other.page.locator(".sketch .arrow").count(), 1);
  await go(other.page, "#practice");
  await other.page.getByRole("link", { name: /^Lamport clocks.*1 solved · 1 right on the first try$/ }).waitFor();
  await go(other.page, exam);
  await eventually.equal(() => vector(other.page).inputValue(), "9");
  await (await restore(other.page, text.slice(0, -5))).getByText(/^The last part of the file could not be read: it is damaged/).waitFor();
  assert.deepEqual(other.problems, []);
  await other.close();
});

pageTest("Next after a wrong answer earns the point even while the run is still playing", at("#thruster/silence", { ...NAMED, reducedMotion: "no-preference" }), async ({ page }) => {
  await page.locator(".answer:not([aria-disabled])", { hasText: "Vega did not burn" }).waitFor();
  // No animation frame runs between the two clicks, so the run cannot finish first.
  const hadResult = await button(page, "Vega did not burn").evaluate(async (wrong) => {
    wrong.click();
    for (let nth = 0; nth < 100; nth++) await null;
    const hadResult = document.querySelector(".right-answer") !== null;
    document.querySelector(".step-ways > button:last-child").click();
    return hadResult;
  });
  assert.equal(hadResult, false);
  await page.locator(".right-answer").waitFor();
  await go(page, "#course");
  await page.reload();
  await page.getByText(/^Module tasks completed: 1 of/).waitFor();
});

pageTest("the learner sees earned and missing points, and the first answer survives a reload", at("#thruster/silence", NAMED), async ({ page, expectAccessible }) => {
  await answer(page, "Vega did not burn");
  await go(page, "#thruster/summary");
  const points = page.locator("main .points");
  await points.getByText("Lesson points: 0 of 5").waitFor();
  await points.getByText("Points that you have not earned yet: 5").click();
  await points.locator("li li").filter({ hasText: "wrong answer" }).getByRole("link").click();
  await button(page, "Vega did not burn").waitFor();
  await page.waitForURL(/#thruster\/silence$/);
  await page.reload();
  await answer(page, "The ground can't tell");
  await go(page, "#course");
  await points.getByText(/^Module tasks completed: 1 of/).waitFor();
  await eventually.equal(() => points.locator("li li a[href^='#thruster/']").count(), 4);
  await expectAccessible({ include: ".points" });
  await button(points, "Hand in").click();
  const sheet = dialog(page, /^(Hand in|Grading report)$/);
  await sheet.getByText("Your points in all lessons").click();
  const [, all] = /1 of (\d+)/.exec(await sheet.getByText(/^Your points: 1 of/).innerText());
  await sheet.getByLabel("Your name").fill("Ada");
  await sheet.getByLabel("Student number").fill("1815");
  const { text } = await saved(button(sheet, "Save the file"));
  await sheet.getByText("The file has been downloaded.").waitFor();
  assert.match(text, /^- >?silence\+ answer 3 first 1$/m);
  assert.match(grade({ "a.txt": text }), new RegExp(`\n"a.txt","Ada",1,${all},.*,1815,0,0,,,0,2,1,`));
});

const EARLIER = readFileSync(new URL("../released/data/9f2a4489/whole-course.hand-in.txt", import.meta.url), "utf8");
const WEEK = { query: "?title=Week+3&lessons=fallacies,batch" };

const thenInAssignment = journey("an assignment", at("#teach/key/fallacies", WEEK));

thenInAssignment("an assignment has a worksheet but no answer key", async ({ page }) => {
  await page.getByText("its answer key is not available here.").waitFor();
  await eventually.equal(() => page.locator(".paper section, a[href^='#teach/key']").count(), 0);
  await go(page, "#teach");
  await page.getByRole("link", { name: /^Worksheet: Paxos/ }).waitFor();
  await eventually.equal(() => page.locator("a[href^='#teach/key']").count(), 0);
});

thenInAssignment("an assignment asks for the student number before it saves", { hash: "#course", waitFor: "a.tile" }, async ({ page }) => {
  const sheet = await openHandIn(page);
  let downloads = 0;
  page.on("download", () => downloads++);
  await sheet.getByLabel("Your name").fill("Ada");
  await button(sheet, "Save the file").dblclick();
  await sheet.getByText(/^Enter your student number/).waitFor();
  await sheet.getByLabel("Student number", { exact: true }).fill("1815");
  await button(sheet, "Save without a number").waitFor({ state: "hidden" });
  assert.match((await saved(button(sheet, "Save the file"))).text, /\nnumber 1815\n/);
  assert.equal(downloads, 1);
  await page.keyboard.press("Escape");
  await page.locator("#hand-in[open]").waitFor({ state: "detached" });
});

thenInAssignment("an assignment's and a task's hand-in omit diagrams, and a backup has the work outside the course", { alone: true }, async ({ page }) => {
  await go(page, "#course");
  await restore(page, "lightcone-hand-in 4\nname Ada\nnumber 1\nlesson thruster\n- silence+ answer 3\nend\nlightcone-backup 1\nitem figure-1\n| 1\n| draw\n| P [private]\nbackup-end\n");
  for (const [hash, shown] of [["#course", /^Your points: 0 of/], ["#task-paxos-oslo", /^Faults: 0/]]) {
    await page.keyboard.press("Escape");
    await go(page, hash);
    await page.locator("main").getByText(shown).first().waitFor();
    const sheet = await openHandIn(page);
    const { text } = await savedHandIn(sheet);
    assert.deepEqual([/private/.test(text), /lesson thruster/.test(text)], [false, hash !== "#course"]);
    assert.match((await savedBackup(sheet)).text, /lesson thruster[^]*P \[private\]/);
  }
  await page.keyboard.press("Escape");
  await page.locator("#hand-in[open]").waitFor({ state: "detached" });
});

thenInAssignment("work on earlier editions keeps full marks, and its hand-in is graded against its own course", { hash: "#course", waitFor: "a.tile" }, async ({ page, another, screenshot }) => {
  await restore(page, `lightcone-hand-in 1\nname Ada\n${EARLIER.match(/^lesson (fallacies|batch)\n(- .*\n)+/gm).join("")}end\n`);
  await page.keyboard.press("Escape");
  for (const [id, points] of [["fallacies", 6], ["batch", 11]]) {
    await go(page, `#${id}/summary`);
    await page.locator("main .points").getByText(`points: ${points} of ${points}`).waitFor();
  }
  await go(page, "#course");
  await page.reload();
  await page.getByText("Your points: 11 of 11").waitFor();
  await eventually.equal(() => page.locator("a.tile[data-passed]").count(), 2);
  await screenshot("earlier-edition");
  const { text } = await save(page, "Bob");

  await page.evaluate(() => (localStorage["lightcone-made-course"] = "title: Week 4\nthruster"));
  const teacher = await another(at("#teach"));
  await teacher.getByText(/ Points that a learner can earn: \d+\./).waitFor();
  await teacher.getByLabel("Choose lesson files to check").setInputFiles({ name: "b.txt", mimeType: "text/plain", buffer: Buffer.from(text) });
  const csv = (await saved(button(teacher, "Save as CSV"))).text;
  assert.match(csv, /"Bob",11,11,.*,"Week 3",.*restored from a hand-in by Ada/);
  assert.equal(csv, grade({ "b.txt": text }));
  await teacher.getByRole("button", { name: /^Grade all hand-ins against “Week 4”/ }).click();
  await teacher.getByText(/^the learner handed in this work for “Week 3”/).waitFor();
});

// `tests/system/hand_in/editions.rs` checks this credit.
if (EXTENDED) pageTest("a wrong answer earns its point only if an earlier release forced that answer", { ...NAMED, guided: true, hash: "#crossed-letters/which-first" }, async ({ page }) => {
  await answer(page, "Bob's");
  await go(page, "#course");
  await page.reload();
  await page.getByText(/^Module tasks completed: 0 of/).waitFor();
  // Without this key, the storage looks as if an earlier release had written it.
  await page.evaluate(() => localStorage.removeItem("lightcone-unforced"));
  for (let visit = 0; visit < 2; visit++) {
    await page.reload();
    await page.getByText(/^Module tasks completed: 1 of/).waitFor();
  }
});

const thenSaving = journey("saving", at("#course"));

thenSaving("a backup needs no name, and restoring another student's file leaves the name and number alone", async ({ page }) => {
  const sheet = await openHandIn(page);
  const unnamed = await savedBackup(sheet);
  assert.equal(unnamed.name, "lightcone.backup.txt");
  await sheet.getByLabel("Your name").fill("Other Person");
  for (const text of [unnamed.text, "lightcone-hand-in 4\nname Ada\nnumber 007\nend\n"]) {
    await page.keyboard.press("Escape");
    await restore(page, text);
  }
  assert.deepEqual(await page.evaluate(() => [localStorage["lightcone-name"], localStorage["lightcone-student-number"] ?? ""]), ["Other Person", ""]);
  await page.keyboard.press("Escape");
  await page.locator("#hand-in[open]").waitFor({ state: "detached" });
});

thenSaving("a double click saves the hand-in once", { hash: "#thruster/silence", waitFor: ".answer" }, async ({ page }) => {
  const sheet = await openHandIn(page);
  const names = [];
  const note = (download) => names.push(download.suggestedFilename());
  page.on("download", note);
  await sheet.getByLabel("Your name").fill("Ada");
  await button(sheet, "Save the file").dblclick();
  await eventually.ok(() => names.length > 0);
  // A later download shows that no second copy is still on its way.
  await sheet.getByLabel("Your name").fill("Bo");
  await button(sheet, "Save the file").click();
  await eventually.deepEqual(() => names, ["Ada.hand-in.txt", "Bo.hand-in.txt"]);
  page.off("download", note);
  await page.keyboard.press("Escape");
  await page.locator("#hand-in[open]").waitFor({ state: "detached" });
});

thenSaving("when storage is full, the page offers a backup that contains the learner's name and work", async ({ page }) => {
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await answer(page, "The ground can't tell");
  await page.getByRole("alert").getByText(/storage is full/).waitFor();
  await (await editor(page)).fill("// written here");
  await page.locator("#write").getByText(/storage is full/).waitFor();
  await closeEditor(page);
  await button(page.locator(".notice"), "Save a backup").click();
  await page.getByLabel("Your name").fill("Ada");
  await page.getByLabel("Student number").fill("1815");
  assert.match((await savedBackup(dialog(page, "Hand in"))).text, /\nname Ada\nnumber 1815\n[^]*silence\+ answer 3[^]*written here/);
});

const thenGrading = journey("grading", at("#course"));

thenGrading("the two pickers for grading line up", { viewport: { width: 1366, height: 657 } }, async ({ page }) => {
  const pickers = (await openHandIn(page)).locator(".choosers input");
  await eventually.ok(async () => {
    const [files, folder] = await Promise.all([0, 1].map((nth) => pickers.nth(nth).boundingBox()));
    return Math.abs(files.y - folder.y) < 1 && files.x < folder.x;
  });
  await page.keyboard.press("Escape");
  await page.locator("#hand-in[open]").waitFor({ state: "detached" });
});

thenGrading("grading shows a count and can be cancelled", { hash: "#teach", waitFor: ".teach table" }, async ({ page }) => {
  const { promise: gate, resolve: resume } = Promise.withResolvers();
  await page.route(/lessons\/vendor\.md/, (route) => gate.then(() => route.continue()));
  const file = { name: "a.txt", mimeType: "text/plain", buffer: Buffer.from("lightcone-hand-in 3\nname Ada\ncourse C\nedition thruster\nedition vendor\nend\n") };
  await page.getByLabel("Choose lesson files to check").setInputFiles(file);
  await page.getByText("Stage 1 of 3: checking lesson 2 of 2…").waitFor();
  await button(page, "Cancel").click();
  resume();
  await page.getByText("Grading was cancelled.").waitFor();
  await page.getByLabel(/^Choose hand-in files/).setInputFiles(file);
  await page.getByRole("row", { name: /Ada/ }).waitFor();
  await page.keyboard.press("Escape");
  await page.locator("#hand-in[open]").waitFor({ state: "detached" });
});

thenGrading("dropped files are graded as on the command line, and leave the teacher's progress alone", { hash: "#course", waitFor: ".module" }, async ({ page, expectAccessible, screenshot }) => {
  const solution = spawnSync(CLI, ["exercise", "lamport", "--solution"], { encoding: "utf8" }).stdout.replaceAll(/^/gm, "| ");
  const text = (name, lines) => `lightcone-hand-in 1\nname ${name}\nlesson thruster\n${lines}\nend\n`;
  const files = {
    "ada.hand-in.txt": text("Ada", `- silence+ answer 3\n- retry+\nprogram lamport\ndraft\n${solution}`),
    "renamed (1).txt": text("=<b>Eve</b>", "- silence+ answer 1\n- key-window+ run\nprogram lamport solved\npassed\n| fn f() {}"),
    "cut.hand-in.txt": text("Bob", "- silence+ answer 3").slice(0, -5),
  };
  await page.evaluate((files) => {
    const dataTransfer = new DataTransfer();
    for (const [name, text] of Object.entries(files)) dataTransfer.items.add(new File([text], name));
    document.querySelector("main").dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, files);
  await page.locator(".module-grades").getByText(/^the file is incomplete/).waitFor({ timeout: 300_000 });
  await page.getByRole("rowheader", { name: "=<b>Eve</b>" }).waitFor();
  await page.getByText("Lesson points", { exact: true }).click();
  const rows = dialog(page, "Grading report").locator(".grades tbody tr");
  await eventually.deepEqual(async () => (await rows.nth(0).locator("td").allInnerTexts()).slice(1), ["1", "1", "1"]);
  await eventually.equal(() => rows.nth(1).locator("b").innerText(), "=<b>Eve</b>");
  await rows.nth(1).locator("summary").click();
  await rows.nth(1).getByText("thruster/key-window: the run does not reach the goal").waitFor();
  await eventually.match(() => rows.nth(2).innerText(), /cut\.hand-in\.txt\s+the file is incomplete/);
  if (EXTENDED) await expectAccessible({ include: "#hand-in" });
  await screenshot("hand-in-grades");
  assert.equal((await saved(button(page, "Save as CSV"))).text, grade(files));
  await eventually.deepEqual(() => page.evaluate(() => Object.keys(localStorage).filter((key) => /thruster|lamport/.test(key))), []);
  await page.keyboard.press("Escape");
  await page.locator("#hand-in[open]").waitFor({ state: "detached" });
});

const CLASS = readFileSync(new URL("../../examples/class.zip", import.meta.url));

thenGrading("a zip is graded as on the command line, and one without hand-ins is treated as a log", { hash: "#teach", waitFor: ".teach table" }, async ({ page, expectAccessible }) => {
  const choose = (name, buffer) => page.getByLabel("Choose lesson files to check").setInputFiles({ name, mimeType: "application/zip", buffer });
  await choose("class.zip", CLASS);
  const questions = dialog(page, "Grading report").locator(".answered > summary b");
  await questions.first().waitFor({ timeout: 300_000 });
  assert.deepEqual(await questions.allInnerTexts(), ["3 wrong, 1 with no recorded first answer", "1 wrong, 2 right, 1 with no recorded first answer", "2 right"]);
  await expectAccessible({ include: EXTENDED ? "#hand-in" : ".answered" });
  assert.equal((await saved(button(page, "Save as CSV"))).text, grade({ "class.zip": CLASS }));
  await page.keyboard.press("Escape");
  await choose("logs.zip", Buffer.from("UEsDBBQAAAAIAAAAIVwHoerdBAAAAAIAAAAFAAAAYS50eHRL5AIAUEsBAhQDFAAAAAgAAAAhXAeh6t0EAAAAAgAAAAUAAAAAAAAAAAAAAIABAAAAAGEudHh0UEsFBgAAAAABAAEAMwAAACcAAAAAAA==", "base64"));
  await page.getByText(/it is an archive \(zip\); unpack it/).waitFor();
  await page.keyboard.press("Escape");
});

thenGrading("the report leads with the module, tells three students apart and agrees with the command line", { alone: true }, async ({ page, expectAccessible, screenshot }) => {
  await go(page, "#teach");
  const zipped = unzipSync(readFileSync(new URL("../../examples/module.zip", import.meta.url)));
  const files = Object.fromEntries(["Ada", "Gus", "Hal"].map((name) => [`${name}.txt`, Buffer.from(zipped[`${name}.hand-in.txt`]).toString()]));
  // Hal submits Ada's rescue from one fault as a rescue from another, and claims a second without evidence.
  const [, rescue] = /^record lab\/latency (.*)$/m.exec(files["Ada.txt"]);
  files["Hal.txt"] = files["Hal.txt"].replace("\nend\n", `\nrecord lab/reliable ${rescue}\nrecord lab/topology solved\nend\n`);
  await page.getByLabel("Choose lesson files to check").setInputFiles(Object.entries(files).map(([name, text]) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) })));
  const [ada, gus, hal] = [0, 1, 2].map((nth) => page.locator(".module-grades tbody").nth(nth));
  await ada.getByText(/^Task details: the grader verified all tasks as done/).waitFor({ timeout: 300_000 });
  await eventually.deepEqual(() => page.locator("td[data-label='Exercises passed']").allTextContents(), ["3 of 3", "3 of 3", "0 of 3"]);
  await eventually.deepEqual(() => page.locator("td[data-label='Outcomes met']").allInnerTexts(), ["5 of 5", "1 of 5", "0 of 5\n5 not answered"]);
  await eventually.equal(() => gus.getByRole("img", { name: "not met" }).count(), 4);
  await eventually.equal(() => page.locator(".grades").isVisible(), false);
  await hal.getByText(/^Task details: \d+ not done, 1 that the grader could not verify, 1 rejected/).click();
  await hal.getByText(/^“The network is reliable”: rejected/).waitFor();
  await expectAccessible({ include: "#hand-in" });
  await screenshot("module-report");
  assert.match((await saved(button(page, "Save the module’s marks"))).text, /^name,student:number,module:edition,module:tasks,.*\n"Ada",,2,(\d+),\1,/);
  assert.equal((await saved(button(page, "Save as CSV"))).text, grade(files));
  await ada.getByText(/^Task details:/).click();
  await ada.getByText(/lamport: the learner's code at the time it passed/).click();
  await ada.getByText("struct Lamport").waitFor();

  const grades = () => page.locator(".of-grade").allTextContents();
  await eventually.deepEqual(async () => (await grades()).slice(0, 2), ["100.00", "91.51"]);
  const weight = page.locator("#hand-in").getByLabel("Exercises", { exact: true });
  await weight.fill("");
  await page.getByText(/^Check the weights/).waitFor();
  await weight.fill("0");
  await page.keyboard.press("Escape");
  await button(page, "Show the last grading report").click();
  await eventually.deepEqual(async () => (await grades()).slice(0, 2), ["100.00", "85.85"]);
  assert.equal((await saved(button(page, "Save the gradebook"))).text, grade(files, ["--gradebook", "--weights=50,10,0"]));
  await page.getByLabel(/^Or make a file/).setInputFiles({ name: "class.csv", mimeType: "text/csv", buffer: Buffer.from("First name;ID number\r\nAda;1\r\n") });
  await page.getByText(/^the hand-in Ada\.txt \(Ada\), with grade 100\.00, was not matched to the roster: no student number/).waitFor();
  assert.ok(await button(page, "Save the import file").isDisabled());
  await page.setViewportSize({ width: 390, height: 664 });
  await eventually.ok(() => page.locator("#hand-in").evaluate((sheet) => sheet.scrollWidth <= sheet.clientWidth));
});

if (ALL) pageTest("a folder is graded, whether it is chosen or dropped", at("#teach"), async ({ page }) => {
  const folder = join(mkdtempSync(join(tmpdir(), "lightcone-folder-")), "class");
  const text = "lightcone-hand-in 1\nname Ada\nlesson thruster\n- silence+ answer 3\nend\n";
  for (const [inner, name, content] of [["b", "a.hand-in.txt", text], ["a", "a.hand-in.txt", text], ["a", "._a.hand-in.txt", ""], ["c", "notes.md", "# Notes"]]) {
    mkdirSync(join(folder, inner), { recursive: true });
    writeFileSync(join(folder, inner, name), content);
  }
  const drop = async () => {
    const session = await page.context().newCDPSession(page);
    for (const type of ["dragEnter", "dragOver", "drop"]) {
      await session.send("Input.dispatchDragEvent", { type, x: 200, y: 200, data: { items: [], files: [folder], dragOperationsMask: 1 } });
    }
  };
  for (const give of [() => page.getByLabel("Or grade a whole folder").setInputFiles(folder), drop]) {
    await give();
    await dialog(page, "Grading report").getByText("Files skipped because they are not hand-ins: 1").waitFor({ timeout: 300_000 });
    assert.deepEqual(await page.locator(".grades summary").allTextContents(), ["class/a/a.hand-in.txt", "class/b/a.hand-in.txt"]);
    await page.keyboard.press("Escape");
    await page.locator(".grades").waitFor({ state: "detached" });
  }
  rmSync(join(folder, ".."), { recursive: true });
});
