/*! Tries every action that `src/web/kit/replacing.rs` lists, and checks that the user's work has a way back. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { code } from "./editor.mjs";
import { journey, pageTest } from "./harness.mjs";
import { choose, openSource, source } from "./sketch.mjs";
import { button, dialog, eventually, settled } from "./words.mjs";

const LESSON = "# Ours\n\nscene: thruster\n\n## Ready? {#ready}\n\n- **Yes**\n- No\n\n```run\nuntil: 1 ms\n```\n";
const HAND_IN = "lightcone-hand-in 1\nname Ada\nlesson homework\n- ready+ answer 1\nend\n";
const TASK = "task-paxos-11800h1rqh549qfe6";
const DIAGRAM = { "figure-1": "1\ndraw\ntitle Mine\nA -> B: first" };
const EXAM = "#practice/exam/5/small/lamport,cut";

/** Returns the options for a page at `hash`, whose storage has `items` at first. */
function at(hash, items = {}) {
  const before = `if (location.protocol === "http:" && !localStorage.seeded)
    for (const [name, value] of ${JSON.stringify(Object.entries(items))}) localStorage["lightcone-" + name] = localStorage.seeded = value;`;
  return { guided: true, calm: true, hash, before, viewport: { width: 1366, height: 657 } };
}

const teach = (course) => at("#teach", { "made-course": course });
const work = (page) => page.evaluate(() => Object.entries(localStorage).filter(([name]) => /own-|made-course|exam-|figure-/.test(name)).sort());
const menuNames = async (page) => (await page.getByRole("menuitem").allTextContents()).map((name) => name.split(" · ")[0]);
const stamp = (page) => page.getByRole("textbox", { name: /^Timestamp of/ }).and(page.locator(":read-write")).first();

/** Drops `files` on *Teach*, once its scripts have loaded. */
async function drop(page, files) {
  await page.locator(".maker-title").waitFor();
  await dropAnywhere(page, files);
}

/** Drops `files`, which maps names to contents, on the open dialog or else on the page. */
async function dropAnywhere(page, files) {
  await page.evaluate((files) => {
    const dataTransfer = new DataTransfer();
    for (const [name, text] of Object.entries(files)) dataTransfer.items.add(new File([text], name));
    // A question would block this call.
    setTimeout(() => (document.querySelector("dialog[open]") ?? document.body).dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true })));
  }, files);
}

/** Checks that `act` asks `question`, and changes the stored work only if the user agrees. */
async function asks(page, question, act) {
  const before = await work(page);
  for (const reply of ["dismiss", "accept"]) {
    assert.deepEqual(await work(page), before);
    const asked = page.waitForEvent("dialog").then((it) => it[reply]().then(() => it.message()));
    assert.match((await Promise.all([asked, act()]))[0], question);
    await settled(page);
  }
  await eventually.notEqual(async () => String(await work(page)), String(before));
}

/** Presses a button of *Make a course*, once its script has loaded, and checks that it asks. */
async function makerAsks(page, question, name) {
  await page.locator(".maker-title").waitFor();
  await asks(page, question, () => button(page, name).click());
}

async function chooseVersion(page) {
  await button(page, "Other versions").click();
  await page.getByRole("menuitem").first().click();
}

async function withLesson(page) {
  await drop(page, { "homework.md": LESSON });
  await page.getByRole("checkbox", { name: /^Ours/, checked: true }).waitFor();
  await dialog(page, "Lesson file check").waitFor();
  await page.keyboard.press("Escape");
}

/** For each variant of `Replacement`, the options and the body of its test. A step of `JOURNEYS` has its `where` as options. */
const CASES = {
  ExerciseCode: [{}, async ({ page }) => {
    await eventually.equal(() => code(page).text(), "// first");
    await button(page, "Start over").click();
    await code(page).fill("// second");
    await button(page, "Restore my code").dblclick();
    await eventually.equal(() => code(page).text(), "// first");
    await page.reload();
    await button(page, "Restore my code").click();
    await eventually.equal(() => code(page).text(), "// second");
  }],
  OtherTab: [{}, async ({ page }) => {
    await page.locator(".maker-title").waitFor();
    await page.evaluate(() => (localStorage["lightcone-made-course"] = "title: Other tab\nraft\n"));
    await page.getByLabel("Course title").fill("This tab");
    await chooseVersion(page);
    await eventually.equal(() => page.getByLabel("Course title").inputValue(), "Other tab");
  }],
  OtherVersion: [at("#write=lamport", { "write-lamport": "// new", "write-lamport-before": "// old" }), async ({ page }) => {
    for (const text of ["// old", "// new"]) {
      await chooseVersion(page);
      await eventually.equal(() => code(page).text(), text);
    }
  }],
  ClearAnswer: [{ hash: "#practice/lamport/7/small", waitFor: ".problem-fields input" }, async ({ page }) => {
    await stamp(page).press("7");
    await button(page, "Clear").click();
    await eventually.equal(() => stamp(page).inputValue(), "");
    await chooseVersion(page);
    await eventually.equal(() => stamp(page).inputValue(), "7");
  }],
  OpenProgram: [{ hash: "#sandbox", waitFor: ".program-verdict" }, async ({ page }) => {
    await eventually.equal(() => code(page).text(), "// Mine");
    await button(page, "Examples").click();
    await page.getByRole("menuitem").first().click();
    await eventually.notEqual(() => code(page).text(), "// Mine");
    await code(page).fill("// Edited example");
    await page.reload();
    await button(page, "Your programs").click();
    await eventually.deepEqual(() => menuNames(page), ["Edited example", "Mine"]);
  }],
  OpenDiagram: [{ hash: "#draw", waitFor: "main.draw" }, async ({ page }) => {
    await choose(page, "Examples", "Group chat");
    await openSource(page);
    await eventually.ok(async () => !(await source(page)).includes("Mine"));
    await code(page).fill("title Edited example\nA -> B: second");
    await page.reload();
    await button(page, "Your diagrams").click();
    await eventually.ok(async () => (await menuNames(page)).includes("Mine"));
  }],
  DeleteDiagram: [at("#draw", DIAGRAM), async ({ page }) => {
    await choose(page, "Your diagrams", "Rename or delete…");
    await asks(page, /^Delete “Mine”/, () => button(dialog(page, "Your diagrams"), "Delete").click());
  }],
  ClearExamAnswer: [{ hash: EXAM, waitFor: 'button:text-is("Finish")' }, async ({ page }) => {
    await stamp(page).press("7");
    await button(page, "1. Lamport clocks, answered").waitFor();
    await asks(page, /^Erase your answer/, () => button(page, "Clear").click());
  }],
  RetakeExam: [{}, async ({ page }) => {
    await button(page, "Finish").click();
    await button(page, "Mark my answers").dblclick();
    await asks(page, /^Erase your answers/, () => button(page, "Clear answers and retake").click());
  }],
  RemoveExam: [{ hash: "#teach/exam", waitFor: ".room" }, async ({ page }) => {
    await button(page, "Remove").waitFor();
    await asks(page, /^Remove “Final”/, () => button(page, "Remove").click());
  }],
  ReplaceLesson: [{}, async ({ page }) => {
    await withLesson(page);
    await asks(page, /your lesson “Ours”/, () => drop(page, { "homework.md": LESSON.replace("Ours", "Newer") }));
    await dialog(page, "Lesson file check").waitFor();
    await page.keyboard.press("Escape");
    await page.evaluate(() => (location.hash = "#course"));
    await page.locator(".maker-title").waitFor({ state: "hidden" });
    await asks(page, /your lesson “Newer”/, () => dropAnywhere(page, { "homework.md": LESSON.replace("Ours", "Newer").replace("Ready", "Set") }));
    await dialog(page, "Lesson file check").waitFor();
    await page.keyboard.press("Escape");
    // This tab has not loaded what another tab has stored since.
    await page.evaluate((text) => {
      const key = Object.keys(localStorage).find((key) => key.endsWith("own-lesson-homework"));
      localStorage[key.replace("homework", "later")] = text;
    }, LESSON.replace("Ours", "Other tab"));
    await asks(page, /your lesson “Other tab”/, () => dropAnywhere(page, { "later.md": LESSON }));
  }],
  ReplaceBuiltInLesson: [{}, ({ page }) => asks(page, /built-in lesson/, () => drop(page, { "raft.md": LESSON }))],
  RemoveLesson: [{}, async ({ page }) => {
    await withLesson(page);
    await makerAsks(page, /^Remove “Ours”/, "Remove Ours");
  }],
  RemoveTask: [teach(`title: \n${TASK}\n`), async ({ page }) => {
    const task = page.locator(`input[value="${TASK}"]`);
    await makerAsks(page, /^Replace the course/, "The project");
    await page.reload();
    await page.locator(".maker-title").waitFor();
    await task.check();
    await asks(page, /you need its link/, () => page.getByRole("listitem").filter({ has: task }).getByRole("button").click());
    assert.equal(await task.count(), 0);
    assert.doesNotMatch(String(await work(page)), /task-paxos/);
  }],
  ReplaceCourse: [{}, async ({ page }) => {
    await makerAsks(page, /^Replace the course/, "The project");
    await asks(page, /^Replace the course/, () => drop(page, { "course.txt": "raft" }));
  }],
  ClearCourse: [{}, ({ page }) => makerAsks(page, /^Discard/, "Start again")],
  KeepOnlyLessons: [{}, async ({ page }) => {
    await page.locator(".maker-title").waitFor();
    await button(page, "The project").click();
    await makerAsks(page, /^Keep only/, "Keep only the lessons");
  }],
  ReplaceReport: [{ ...at("#teach"), query: "?title=C&lessons=thruster" }, async ({ page }) => {
    const handIn = (name) => `lightcone-hand-in 4\nname ${name}\ncourse C\nedition thruster 00000000\nlesson thruster\n- silence+ answer 3\nend\n`;
    const accepted = page.getByLabel(/^Grade the whole class against this edition/);
    await drop(page, { "ada.txt": handIn("Ada") });
    await accepted.check();
    const asked = page.waitForEvent("dialog").then((it) => it.dismiss().then(() => it.message()));
    await drop(page, { "bob.txt": handIn("Bob") });
    assert.match(await asked, /^Grade these files in a new report/);
    await dialog(page, "Grading report").getByRole("row", { name: /Ada/ }).waitFor();
    assert.ok(await accepted.isChecked());
  }],
  LeaveReport: [at("#teach"), async ({ page }) => {
    await drop(page, { "ada.hand-in.txt": HAND_IN, "homework.md": LESSON });
    const report = dialog(page, "Grading report");
    await report.getByRole("row", { name: /Ada/ }).click();
    const asked = page.waitForEvent("dialog").then((it) => it.dismiss().then(() => it.type()));
    await page.evaluate(() => void setTimeout(() => location.reload()));
    assert.equal(await asked, "beforeunload");
    await report.getByRole("row", { name: /Ada/ }).waitFor();
  }],
};

const STORED = {
  ...DIAGRAM,
  "write-lamport": "// first",
  "program-1": "1\nsandbox\n// Mine",
  "room-exam-1": "lightcone-exam: 1\ntitle: Final\nsize: medium\nlamport: 10\nseed: 33c5714cb008716d\nend\n",
};

/** Each journey's title and options, and the variants that it tests in order. */
const JOURNEYS = [
  ["stored work", at("#write=lamport", STORED), ["ExerciseCode", "OpenProgram", "OpenDiagram", "ClearAnswer", "ClearExamAnswer", "RetakeExam", "RemoveExam"]],
  ["a draft", teach("title: Only a title\n"), ["ReplaceCourse", "ClearCourse", "KeepOnlyLessons", "OtherTab", "ReplaceBuiltInLesson"]],
  ["own lessons", at("#teach"), ["RemoveLesson", "ReplaceLesson"]],
];

const check = (register, variant) => register(`${variant} keeps the user's work, or asks`, ...CASES[variant]);

for (const [title, options, variants] of JOURNEYS) {
  const then = journey(title, options);
  for (const variant of variants) check(then, variant);
}
for (const variant of Object.keys(CASES)) {
  if (!JOURNEYS.some(([, , variants]) => variants.includes(variant))) check(pageTest, variant);
}

test("every replacement has a test", () => {
  const read = (path) => readFileSync(new URL(path, import.meta.url), "utf8");
  const [list] = /enum Replacement[^]*?\n\}/.exec(read("../../src/web/kit/replacing.rs"));
  // This one needs a learning platform.
  assert.match(read("scorm.test.mjs"), /UnsentCode keeps/);
  assert.deepEqual(list.match(/(?<=^ {4})[A-Z]\w+/gm).sort(), [...Object.keys(CASES), "UnsentCode"].sort());
});

pageTest("a lesson that is dropped on a report grades it again, and leaves the draft alone", teach("title: This week\npaxos\n"), async ({ page }) => {
  await drop(page, { "ada.hand-in.txt": HAND_IN });
  const row = dialog(page, "Grading report").getByRole("row", { name: /Ada/ });
  const [missing, before] = [await row.innerText(), await work(page)];
  await drop(page, { "homework.md": LESSON });
  await eventually.notEqual(() => row.innerText(), missing);
  assert.deepEqual(await work(page), before);
});
