/*! Tests the grading report's exports: the gradebook, and the files that import grades into Canvas and Moodle. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { saved } from "./hand-in.mjs";
import { journey, pageTest } from "./harness.mjs";
import { button, dialog, eventually } from "./words.mjs";

const TEACH = { guided: true, hash: "#teach", reducedMotion: "reduce" };
const COURSE = { ...TEACH, query: "?title=C&lessons=thruster" };

/**
 * Returns a hand-in with one of five points.
 * @param {string} name
 * @param {number} number
 * @param {string} [more] Text that follows the lesson's ID in its `edition` line.
 */
const work = (name, number, more = "") => `lightcone-hand-in 4\nname ${name}\nnumber ${number}\ncourse C\nedition thruster${more}\nlesson thruster\n- silence+ answer 3\nend\n`;

/**
 * Drops files on the open dialog, or else on the page.
 * @param {import("playwright-core").Page} page
 * @param {Record<string, string>} files The contents by file name.
 */
async function drop(page, files) {
  await page.getByLabel("Choose lesson files to check").waitFor({ state: "attached" });
  await page.evaluate((files) => {
    const dataTransfer = new DataTransfer();
    for (const [name, text] of Object.entries(files)) dataTransfer.items.add(new File([text], name));
    (document.querySelector("dialog[open]") ?? document.body).dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, files);
}

/** @param {import("playwright-core").Page} page */
const importFile = async (page) => (await saved(button(page, "Save the import file"))).text;

pageTest("a late batch for Moodle has only the new grades that the teacher confirmed", COURSE, async ({ page, expectAccessible }) => {
  await drop(page, { "ada.txt": work("Ada Lee", 1), "bob.txt": work("Bob Miller", 2), "cy.txt": work("Cy Roe", 3, " 00000000") });
  const grades = () => page.locator(".grades .of-grade").allTextContents();
  await page.getByText(/^Cy Roe, 3 gets no grade, because the student had another edition/).waitFor({ timeout: 300_000 });
  assert.deepEqual(await grades(), ["20.00", "20.00", "–"]);

  const headings = "First name,Last name,ID number,Assignment: Week 3 (Real)\n";
  await drop(page, { "export.csv": `${headings}Ada,Lee,1,-\nRobert,Miller,2,-\nCy,Roe,3,-\nDi,Wu,4,18.00\n` });
  await dialog(page, "Grading report").getByText("export.csv").waitFor();
  await page.getByLabel("Column for the grades").selectOption("Assignment: Week 3 (Real)");
  await page.getByText(/give its maximum grade/).waitFor();
  await page.getByLabel("Its maximum grade in Moodle").pressSequentially("20");
  await page.getByText(/\(maximum 20\): 1\. Existing entries kept: 1\./).waitFor();
  assert.equal(await importFile(page), `${headings}Ada,Lee,1,4.00\n`);
  await page.getByLabel("Confirm that the hand-in bob.txt (Bob Miller, 2) belongs to Robert Miller, 2").check();
  await page.getByLabel(/^Grade the whole class against this edition/).check();
  await eventually.deepEqual(grades, ["20.00", "20.00", "20.00"]);
  await expectAccessible({ include: "#hand-in" });

  await page.keyboard.press("Escape");
  await button(page, "Show the last grading report").click();
  assert.equal(await importFile(page), `${headings}Ada,Lee,1,4.00\nRobert,Miller,2,4.00\nCy,Roe,3,4.00\n`);

  // The next batch must not be compared with an export from before the first import.
  page.once("dialog", (asked) => asked.accept());
  await drop(page, { "eve.txt": work("Eve", 5), "fay.txt": work("Fay", 6) });
  await page.getByText(/Earlier files that are not included: 3\./).waitFor();
  assert.equal(await button(page, "Save the import file").count(), 0);
  await button(page, "Include the earlier files").click();
  await eventually.deepEqual(grades, ["20.00", "20.00", "20.00", "20.00", "20.00"]);
  assert.equal(await importFile(page), `${headings}Ada,Lee,1,4.00\nRobert,Miller,2,4.00\nCy,Roe,3,4.00\n`);
  await page.getByLabel(/does not belong to Robert Miller/).check();
  await page.getByText(/you have rejected the match/).waitFor();
});

const then = journey("exports for a course", COURSE);

then("a roster's assignment, number column and code page are chosen in the report", async ({ page }) => {
  await drop(page, { "7.txt": work("Łukasz Nowak", 7), "8.txt": work("Ada", 8), "class.csv": "PK\x03\x04xl/workbook.xml" });
  await page.getByText(/it is a spreadsheet workbook/).waitFor({ timeout: 300_000 });
  const head = "Student,ID,SIS User ID,Section,Quiz (1)\n    Points Possible,,,,20.00\n";
  const buffer = Buffer.from(`${head}\xa3ukasz,7,,A,\nAda,8,,A,EX\n`, "latin1");
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), button(page, "Choose the export").click()]);
  await chooser.setFiles({ name: "class.csv", mimeType: "text/csv", buffer });
  await page.getByText(/it is not in UTF-8/).waitFor();
  await page.getByLabel("Code page of the file").selectOption("windows-1250: Łukasz");
  await page.getByText(/the hand-in 7\.txt .* is in the column “ID”/).first().waitFor();
  await page.getByLabel("Column with the student numbers").selectOption("ID");
  await page.getByLabel("Column for the grades").selectOption("Quiz (1)");
  await page.getByText(/^Ada, 8 keeps the existing entry “EX”/).waitFor();
  assert.deepEqual(await saved(button(page, "Save the import file")), { name: "class-graded.csv", text: `${head}Łukasz,7,,A,4.00\n` });
  await page.setViewportSize({ width: 390, height: 664 });
  await eventually.ok(() => page.locator("#hand-in .sheet-body").evaluate((body) => body.scrollWidth <= body.clientWidth));
});

then("a double click on an export saves one file", { alone: true, viewport: { width: 1440, height: 900 } }, async ({ page }) => {
  await page.keyboard.press("Escape");
  await page.locator(".grades").waitFor({ state: "detached" });
  await drop(page, { "ada.txt": work("Ada", 1), "class.csv": "First name,ID number\nAda,1\n" });
  /** @type {string[]} */
  const names = [];
  /** @param {import("playwright-core").Download} download */
  const note = (download) => names.push(download.suggestedFilename());
  page.on("download", note);
  for (const label of ["Save the gradebook", "Save the import file", "Save as CSV"]) await button(page, label).dblclick({ timeout: 300_000 });
  // A later download shows that no second copy is still on its way.
  await button(page, "Save the gradebook").click();
  await eventually.deepEqual(() => names, ["gradebook.csv", "class-graded.csv", "grades.csv", "gradebook.csv"]);
  page.off("download", note);
});

pageTest("without the teacher's course nothing is exported, and hidden weights block nothing", TEACH, async ({ page }) => {
  await drop(page, { "ada.txt": work("Ada", 1).replace("end\n", "module 2 networks\nend\n") });
  await page.getByLabel("Tasks", { exact: true }).fill("-1", { timeout: 300_000 });
  await page.getByText(/^Check the weights/).waitFor();
  await page.keyboard.press("Escape");
  await drop(page, { "bo.txt": work("Bo", 2) });
  await page.getByText(/^The grades cannot be exported yet: your course is needed, because bo\.txt/).waitFor();
  assert.ok(await button(page, "Save the gradebook").isDisabled());
  assert.deepEqual(await page.locator(".grades .of-grade").allTextContents(), ["20.00"]);
  assert.equal(await page.getByText(/^Check the weights/).count(), 0);
});

const thenInTeach = journey("batches", TEACH);

thenInTeach("a late batch keeps the weights after a reload, and the course of the files that it includes", async ({ page }) => {
  const ofModule = { "ada.txt": work("Ada", 1).replace("end\n", "module 2 networks\nend\n") };
  const tasks = page.getByLabel("Tasks", { exact: true });
  await drop(page, ofModule);
  await tasks.fill("60", { timeout: 300_000 });
  await page.reload();
  await drop(page, ofModule);
  assert.equal(await tasks.inputValue({ timeout: 300_000 }), "60");

  await page.reload();
  await drop(page, { "bo.txt": work("Bo", 2), "course.txt": "title: C\nthruster\n" });
  await page.getByText("bo.txt").first().waitFor({ timeout: 300_000 });
  await drop(page, { "cy.txt": work("Cy", 3) });
  await page.getByText(/^The grades cannot be exported yet/).waitFor();
  await button(page, "Include the earlier files").click();
  await eventually.equal(() => page.locator(".grades .of-grade").count(), 2);
  assert.ok(await button(page, "Save the gradebook").isEnabled());
});

thenInTeach("tasks on interpreted protocols are graded, and the report opens a student's run", { alone: true }, async ({ page }) => {
  await page.keyboard.press("Escape");
  await page.locator(".grades").waitFor({ state: "detached" });
  /** @param {string} name */
  const fixture = (name) => readFileSync(new URL(`../system/hand_in/protocol_tasks/${name}`, import.meta.url), "utf8");
  await drop(page, { "ada.txt": fixture("ada.hand-in.txt"), "course.txt": fixture("course/course.txt"), "homework.md": fixture("course/homework.md") });
  await page.locator(".grades .of-grade", { hasText: "100.00" }).waitFor({ timeout: 300_000 });
  await page.locator("summary", { hasText: "ada.txt" }).click();
  const [lab] = await Promise.all([page.context().waitForEvent("page"), page.getByRole("link", { name: /Stop a rumour.*faults: 1, target: 1/ }).click()]);
  await lab.getByText(/^Eventual delivery is blocked/).first().waitFor();
});
