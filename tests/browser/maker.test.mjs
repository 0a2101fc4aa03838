/*! Tests "Make a course": the draft, its link, and its downloads as learners and graders use them. */

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after } from "node:test";
import { strFromU8, unzipSync } from "fflate";
import { EXTENDED } from "./extended.mjs";
import { answer, openHandIn, saved, savedHandIn } from "./hand-in.mjs";
import { ALL, BLANK, CLI, DIST, journey, openPage, pageTest } from "./harness.mjs";
import { button, dialog, eventually } from "./words.mjs";

const TEACH = { guided: true, hash: "#teach" };
const TITLE = `Q&A #3: </script></title><img src=x> "$&" ../ü`;
const OWN = "# Ours </script>\n\nscene: thruster\n\n## Ready? {#ready}\n\n- **Quite so**\n- Not at all\n\n```run\nuntil: 1 ms\n```\n";
const LONG = 300_000;

const folder = mkdtempSync(join(tmpdir(), "lightcone-maker-"));
after(() => rmSync(folder, { recursive: true }));

const order = (page) => page.locator(".maker-order b").allTextContents();
const tiles = (page) => page.locator("main a.tile").evaluateAll((all) => all.map((tile) => decodeURIComponent(tile.hash)));
const format = (page, name) => page.getByRole("button", { name: new RegExp(`^${name}`) });
const title = (page) => page.getByLabel("Course title");

/** Uploads `files`, which maps file names to contents. */
const add = (page, files) =>
  page.getByLabel(/^Add your own lesson files/).setInputFiles(Object.entries(files).map(([name, text]) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) })));

/** Downloads the course in the format `name` and returns the file's path. */
async function download(page, name) {
  const [file] = await Promise.all([page.waitForEvent("download", { timeout: LONG }), format(page, name).click()]);
  const path = join(folder, file.suggestedFilename());
  await file.saveAs(path);
  return path;
}

/** Uploads two lessons and a course list that names one of them, then closes the report of the lessons' warnings. */
async function addCourse(page) {
  await add(page, { "Übung <1>.md": OWN, "exam.md": OWN.replace("Ours", "Secret"), "course (1).txt": `title: ${TITLE}\r\n[A & B]\r\nÜbung 1.md` });
  await button(dialog(page, "Lesson file check"), "Close").last().click();
  await eventually.deepEqual(() => order(page), ["A & B", "Ours </script>"]);
}

/** Discards the draft. */
async function startAgain(page) {
  await Promise.all([page.waitForEvent("dialog").then((question) => question.accept()), button(page, "Start again").click()]);
  await eventually.deepEqual(() => order(page), []);
}

pageTest("selected lessons can be reordered and are saved, and the course link shows and hands in only those lessons", TEACH, async ({ page, expectAccessible }) => {
  await title(page).fill(TITLE);
  for (const name of [/^Paxos/, /^Leases and fencing/, /^Retries and idempotency/]) await page.getByRole("checkbox", { name }).check();
  await button(page, "Move up: Retries and idempotency").click();
  await button(page, "Remove: Paxos").click();
  await page.evaluate(() => Object.assign(localStorage, { "lightcone-progress-herd": ">restart+", "lightcone-progress-ghost": ">a+ b", "lightcone-write-lamport": "a", "lightcone-write-lease": "b" }));
  await page.reload();
  await eventually.deepEqual(() => order(page), ["Retries and idempotency", "Leases and fencing tokens"]);
  await eventually.equal(() => page.getByRole("checkbox", { checked: true }).count(), 2);
  await format(page, "Link").click();
  if (EXTENDED) await expectAccessible();
  const length = /^2 lessons, about \d+ minutes/.exec(await page.locator(".maker-length").innerText())[0];

  await page.goto(await page.getByRole("textbox", { name: "Link" }).inputValue());
  await page.getByRole("heading", { name: TITLE, level: 1 }).waitFor();
  await page.getByText(length).waitFor();
  await eventually.deepEqual(() => tiles(page), ["#thruster", "#ghost/b"]);
  await eventually.equal(() => page.locator("main a[href^='#write'], img").count(), 0);
  await expectAccessible({ include: "main" });
  const sheet = await openHandIn(page);
  await sheet.getByLabel("Your name").fill("Ada");
  const { name, text } = await savedHandIn(sheet);
  assert.equal(name, "Ada-Q-A-3-script-title-img-src-x-ü.hand-in.txt");
  // The lesson on leases leads to the exercise `lease`.
  assert.deepEqual(text.match(/^(lesson|program) .*/gm), ["lesson ghost", "program lease"]);
});

const then = journey("a draft", TEACH);

// `replacing.test.mjs` checks the questions of these two steps.
if (EXTENDED) then("Start again asks before it discards the draft", async ({ page }) => {
  await title(page).fill("Week 3");
  await page.getByRole("checkbox", { name: /^Paxos/ }).check();
  for (const [reply, left] of [["dismiss", ["Paxos"]], ["accept", []]]) {
    await Promise.all([page.waitForEvent("dialog").then((question) => question[reply]()), button(page, "Start again").click()]);
    await eventually.deepEqual(() => order(page), left);
  }
});

/** Uploads `files`, and gives `reply` to the question that must follow. Returns the question. */
async function addAsked(page, files, reply) {
  const replied = page.waitForEvent("dialog").then((question) => question[reply]().then(() => question.message()));
  return (await Promise.all([replied, add(page, files)]))[0];
}

const RETRIES = readFileSync(new URL("../../examples/retries.md", import.meta.url), "utf8");
const titled = (name) => RETRIES.replace(/^# .*/, `# ${name}`);

if (EXTENDED) then("a dropped file replaces a built-in lesson, an own lesson or the draft only after confirmation", async ({ page }) => {
  const raft = "Raft: a replicated log";
  await page.getByRole("checkbox", { name: new RegExp(`^${raft}`) }).check();
  assert.match(await addAsked(page, { "raft.md": titled("Mine") }, "dismiss"), new RegExp(`built-in lesson “${raft}”`));
  await page.getByText("raft.md was not added.").waitFor();
  await eventually.deepEqual(() => order(page), [raft]);

  await addAsked(page, { "raft.md": titled("Mine") }, "accept");
  await eventually.deepEqual(() => order(page), ["Mine"]);
  await eventually.equal(() => page.getByRole("checkbox", { checked: true }).count(), 1);
  await eventually.match(() => format(page, "Link").innerText(), /put “Website as a zip” on a web server/);
  assert.match((await saved(button(page, "Save course.txt"))).text, /\nraft\.md\n$/);

  assert.match(await addAsked(page, { "Raft.md": titled("Other") }, "dismiss"), /your lesson “Mine”/);
  await addAsked(page, { "course.txt": "paxos" }, "dismiss");
  await page.getByText("course.txt was not opened").waitFor();
  await page.reload();
  await eventually.deepEqual(() => order(page), ["Mine"]);
  await addAsked(page, { "course.txt": "paxos" }, "accept");
  await eventually.deepEqual(() => order(page), ["Paxos"]);
});

const withOwn = journey("own lessons", TEACH);

withOwn("lessons and a course list that are dropped with hand-ins serve only that report", async ({ page }) => {
  await title(page).fill("Consensus");
  await add(page, { "homework.md": titled("This week") });
  await eventually.deepEqual(() => order(page), ["This week"]);
  const stored = () => page.evaluate(() => Object.entries(localStorage).filter(([name]) => /own-lesson|made-course/.test(name)).sort());
  const before = await stored();
  const handIn = { "ada.hand-in.txt": "lightcone-hand-in 1\nname Ada\nlesson homework\n- ready+ answer 1\nlesson extra\n- ready+ answer 1\nend\n" };
  const lessons = { "homework.md": OWN, "extra.md": OWN };
  for (const [files, marks] of [[lessons, /"Ada",2,2,/], [{ ...lessons, "course.txt": "title: Last week\nextra.md" }, /"Ada",1,1,/], [{}, /"Ada",0,2,/]]) {
    await add(page, { ...handIn, ...files });
    assert.match((await saved(button(dialog(page, "Grading report"), "Save as CSV"))).text, marks);
    await page.keyboard.press("Escape");
    assert.deepEqual(await stored(), before);
  }
  await startAgain(page);
});

withOwn("the offer to grade against the draft counts dropped lessons apart", async ({ page }) => {
  const files = { "ada.hand-in.txt": "lightcone-hand-in 4\nname Ada\ncourse Week 3\nedition thruster\nedition extra\nlesson extra\n- ready+ answer 1\nend\n", "extra.md": OWN };
  const offer = async () => {
    await add(page, files);
    const label = await dialog(page, "Grading report").getByRole("button", { name: /^Grade all hand-ins/ }).innerText();
    await page.keyboard.press("Escape");
    return label;
  };
  assert.equal(await offer(), "Grade all hand-ins against the dropped lesson files (1)");
  await title(page).fill("Week 4");
  await page.getByRole("checkbox", { name: /^Paxos/ }).check();
  assert.equal(await offer(), "Grade all hand-ins against “Week 4” (lessons: 1) and the dropped lesson files (1)");
  await startAgain(page);
});

// Packing a course is slow.
if (EXTENDED) withOwn("a course without a title does not take the file name of the whole app", async ({ page }) => {
  await page.getByRole("checkbox", { name: /^Paxos/ }).check();
  assert.match(await download(page, "SCORM package"), /\/lightcone-course-scorm\.zip$/);
  await startAgain(page);
});

withOwn("a course list and custom lessons produce the same SCORM package as the CLI, and its hand-ins are graded", async ({ page }) => {
  await addCourse(page);
  await eventually.ok(() => format(page, "Link").isDisabled());
  const files = unzipSync(readFileSync(await download(page, "SCORM package")));
  assert.equal(strFromU8(files["course.txt"]), `title: ${TITLE}\n[A & B]\nübung-1\n`);
  assert.equal(strFromU8(files["lessons/übung-1.md"]), OWN);
  assert.ok(!("lessons/exam.md" in files));
  const titles = await page.evaluate((text) => [...new DOMParser().parseFromString(text, "application/xml").querySelectorAll("title")].map((it) => it.textContent), strFromU8(files["imsmanifest.xml"]));
  assert.deepEqual(titles, [TITLE, TITLE]);

  const own = join(folder, "own");
  mkdirSync(own);
  writeFileSync(join(own, "course.txt"), (await saved(button(page, "Save course.txt"))).text);
  writeFileSync(join(own, "Übung 1.md"), OWN);
  execFileSync(CLI, ["pack", "--lessons", own, "--site", DIST, "--scorm", join(folder, "own.zip")], { stdio: "pipe" });
  const ofProgram = unzipSync(readFileSync(join(folder, "own.zip")));
  assert.deepEqual(Object.keys(ofProgram), Object.keys(files));
  assert.deepEqual(Object.keys(files).filter((name) => Buffer.compare(files[name], ofProgram[name]) !== 0), []);

  await add(page, { "ada.hand-in.txt": "lightcone-hand-in 1\nname Ada\nlesson übung-1\n- ready+ answer 1\nend\n" });
  const csv = await saved(button(dialog(page, "Grading report"), "Save as CSV"));
  assert.match(csv.text, /"Ada",1,1,/);
  assert.doesNotMatch(csv.text, /program:/);
});

pageTest("a missing lesson disables the downloads, and a site built without Node marks the unavailable format", { ...BLANK, guided: true }, async ({ context, another }) => {
  const kit = JSON.parse(readFileSync(join(DIST, "pack.json"), "utf8"));
  await context.route(/\/pack\.json/, (route) => route.fulfill({ json: { ...kit, single: null } }));
  const page = await another(TEACH);
  await add(page, { "course.txt": "ghost\nabsent.md" });
  await page.getByText("This lesson’s file is missing. Drop the file here").waitFor();
  await eventually.equal(() => page.locator(".maker-formats button:enabled").count(), 0);
  await button(page, "Remove: absent").click();
  await eventually.deepEqual(() => page.locator(".maker-formats button:disabled").allTextContents(), ["One HTML file not available on this site, because Node.js was missing when the site was built"]);
});

if (ALL) pageTest("a course's single-file build opens at the course map, plays a lesson and can export another single file", TEACH, async ({ page, t }) => {
  await addCourse(page);
  const first = await openPage({ file: await download(page, "One HTML file"), guided: true });
  t.after(first.close);
  await first.page.getByRole("heading", { name: TITLE, level: 1 }).waitFor();
  await eventually.deepEqual(() => tiles(first.page), ["#übung-1"]);
  await first.page.locator("a.tile").click();
  await answer(first.page, "Quite so");

  await first.page.evaluate(() => (location.hash = "#teach"));
  await title(first.page).fill("Week 4");
  await first.page.getByRole("checkbox", { name: /^Paxos/ }).check();
  await first.page.getByRole("checkbox", { name: /^Ours/ }).check();
  const second = await openPage({ file: await download(first.page, "One HTML file"), guided: true });
  t.after(second.close);
  await second.page.getByRole("heading", { name: "Week 4", level: 1 }).waitFor();
  await eventually.deepEqual(() => tiles(second.page), ["#paxos", "#übung-1"]);
  assert.deepEqual([...first.problems, ...second.problems], []);
});

// `replacing.test.mjs` checks the question, and the next test opens a ready course's link.
if (EXTENDED) pageTest("a preset course replaces an edited draft only after confirmation, and its link opens", TEACH, async ({ page }) => {
  await page.getByRole("checkbox", { name: /^Paxos/ }).check();
  page.once("dialog", (asked) => asked.dismiss());
  await button(page, "The project").click();
  await eventually.deepEqual(() => order(page), ["Paxos"]);
  page.once("dialog", (asked) => asked.accept());
  await button(page, "The project").click();
  await eventually.deepEqual(() => order(page), ["The project", "Clocks on four satellites", "The final test"]);
  await button(page, "Distributed systems fundamentals").click();
  const summary = await page.locator(".maker-length", { hasText: /^This course has 16 lessons and 10 other activities/ }).innerText();
  const [, length, tasks] = /^(.*?\.) Graded tasks from the module: (\d+)/.exec(summary);
  await format(page, "Link").click();
  await page.goto(await page.getByRole("textbox", { name: "Link" }).inputValue());
  await page.getByText(length).waitFor();
  await page.locator(".points", { hasText: `0 of ${tasks}` }).waitFor();
  const counts = () => Promise.all([".module .topic", ".incident", ".module .to-chapter", ".outcome", ".tile, .further"].map((it) => page.locator(it).count()));
  await eventually.deepEqual(counts, [26, 4, 3, 5, 0]);
});

pageTest("an edited ready course keeps its marker, and its map completes no skipped or unverified task", TEACH, async ({ page, expectAccessible }) => {
  await button(page, "Distributed systems fundamentals").click();
  for (const name of ["The unreliable network", "Clocks, ordering and causality", "CAP, PACELC and consistency", "Clocks on four satellites"]) await button(page, `Remove: ${name}`).click();
  for (const name of [/^Paxos/, /^Clocks on four satellites/]) await page.getByRole("checkbox", { name }).check();
  await page.reload();
  await eventually.deepEqual(() => order(page), ["The project", "Clocks on four satellites", "The final test", "Added lessons", "Paxos"]);
  await page.getByText(/^This part of the module also includes: Eight tasks in the Lab.*a Rust exercise$/).waitFor();
  await format(page, "Link").click();
  const link = await page.getByRole("textbox", { name: "Link" }).inputValue();
  assert.match(link, /&module=2,project&/);
  page.once("dialog", (asked) => asked.accept());
  await button(page, "Keep only the lessons").click();
  await button(page, "Move up: The final test").click();
  assert.doesNotMatch(await page.locator("course-maker").getAttribute("data-list"), /^module:/m);

  await page.evaluate(() => Object.assign(localStorage, { "lightcone-rescues": "reliable", "lightcone-skipped-lamport": "yes", "lightcone-shown-vector": "yes", "lightcone-write-vector": "a" }));
  await page.goto(link);
  await eventually.deepEqual(() => page.locator(".module .is-played .state").allTextContents(), ["tasks to redo: 1", "skipped", "used help: no credit", "15 min"]);
  await page.getByText(/Solve those tasks again to get credit/).waitFor();
  await eventually.deepEqual(() => tiles(page), ["#paxos"]);
  if (EXTENDED) await expectAccessible();
  await button(page, "Continue").click();
  await page.waitForURL(/module=2,project.*#home\/debris/);
  await page.reload();
  await button(page, /^Up next: Clocks on four satellites/).waitFor();
});
