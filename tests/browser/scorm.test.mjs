/*! Tests the SCORM package against the `scorm-again` runtime: the data it reports, and resuming in another browser. */

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, afterEach, test } from "node:test";
import { deflateRawSync, inflateRawSync } from "node:zlib";
import { code } from "./editor.mjs";
import { EXTENDED } from "./extended.mjs";
import { answer, restore } from "./hand-in.mjs";
import { ALL, DIST, THRIFTY, saveData } from "./harness.mjs";
import { hold } from "./reuse.mjs";
import { MOUNT, launch, serve } from "./serve.mjs";
import { eventually, skipBeats, switchOf, until } from "./words.mjs";

const source = (path) => new URL(path, import.meta.url);
const WHOLE_COURSE = readFileSync(source("../golden/whole-course.hand-in.txt"), "utf8");
const POINTS = WHOLE_COURSE.match(/^- \S+ (answer|run)/gm).length;
const LAUNCH = /href="([^"]+)"/.exec(readFileSync(source("../../www/scorm/imsmanifest.xml"), "utf8"))[1];
const LONG = 300_000;
const STARTERS = readFileSync(source("../../src/app/logic/hand_in/format/scorm_packing/starters-v2.txt"));

/** Decodes a platform's record to the text of a hand-in. */
const unpacked = ({ suspend_data }) => String(inflateRawSync(Buffer.from(suspend_data.split("~")[1], "base64url"), { dictionary: STARTERS }));

/** Copies the site as a package has it, without the lessons' pages and the compressed copies. */
const copySite = (to) => cpSync(DIST, to, { recursive: true, filter: (path) => path !== join(DIST, "learn") && !/\.(br|gz)$/.test(path) });

const folder = mkdtempSync(join(tmpdir(), "lightcone-scorm-"));
copySite(folder);
cpSync(source("../../www/scorm"), folder, { recursive: true });
writeFileSync(join(folder, "platform.html"), '<!doctype html><title>Platform</title><link rel="icon" href="icon.svg"><iframe width="1200" height="520"></iframe>');

/** Adds a package whose course is `homework.md`, with one question. Returns its launch page. */
function homework(name, list = "homework.md") {
  const at = join(folder, name);
  copySite(at);
  cpSync(source("../../www/scorm"), at, { recursive: true });
  mkdirSync(join(at, "lessons"), { recursive: true });
  const question = "## Ready? {#ready}\n\n- **Quite so**\n- Not at all\n\n```run\nuntil: 1 ms\n```\n";
  writeFileSync(join(at, "lessons/homework.md"), `# ${name}\n\nscene: thruster\n\n${question}`);
  writeFileSync(join(at, "course.txt"), list);
  return `${name}/${LAUNCH}`;
}

const [WEEK_1, WEEK_2, FAULTY] = [homework("week-1"), homework("week-2"), homework("faulty", "homework.md\nabsent.md")];
const browser = await launch(THRIFTY);
const servers = [];
after(async () => {
  await browser.close();
  await Promise.all(servers.map((server) => server.close()));
  rmSync(folder, { recursive: true });
});

const newContext = () => browser.newContext({ reducedMotion: "reduce" });
const shared = await newContext();

/**
 * Returns what stands for a learner's browser: the site on a port of its own, whose storage is therefore empty. Unlike
 * contexts, ports share a process, so the WebAssembly is compiled only once.
 */
async function newProfile(context = shared) {
  const server = await serve(folder);
  servers.push(server);
  return { origin: server.origin, newPage: () => context.newPage() };
}

/** A tab that keeps the shared process and its compiled modules alive. */
const holder = await shared.newPage();
await holder.goto(`${(await newProfile()).origin}${MOUNT}platform.html`);
await holder.evaluate(hold, readdirSync(DIST).filter((name) => /^(lightcone|chunk|judge)-.*\.wasm$/.test(name)));

afterEach(() => Promise.all([...shared.pages(), ...browser.contexts()].filter((it) => it !== holder && it !== shared).map((it) => it.close())));

/** Launches the package for a learner, from the platform's record of an earlier session. */
async function attend(profile, id, record = { core: {} }, launchPage = LAUNCH) {
  const page = await profile.newPage();
  await page.addInitScript(skipBeats);
  await page.addInitScript(saveData);
  const problems = [];
  page.on("request", (request) => {
    if (request.method() !== "GET" || !request.url().startsWith(`${profile.origin}/`)) problems.push(request.url());
  });
  page.on("pageerror", (error) => problems.push(String(error)));
  await page.goto(`${profile.origin}${MOUNT}platform.html`);
  await page.addScriptTag({ content: readFileSync(source("node_modules/scorm-again/dist/scorm12.js"), "utf8") });
  await page.evaluate(([id, { core, suspend_data, objectives }, launch]) => {
    const api = (globalThis.API = new globalThis.Scorm12API({ autocommit: false, logLevel: 5 }));
    const { lesson_location, lesson_status, lesson_mode, score } = core;
    const kept = { core: { student_id: id, student_name: "Lovelace, Ada", lesson_location, lesson_status, lesson_mode, score }, suspend_data, objectives };
    api.loadFromJSON(JSON.parse(JSON.stringify(kept)), "cmi");
    globalThis.refused = [];
    for (const name of ["LMSInitialize", "LMSGetValue", "LMSSetValue", "LMSCommit", "LMSFinish"]) {
      const call = api[name].bind(api);
      api[name] = (...args) => {
        const result = call(...args);
        if (api.LMSGetLastError() !== "0") globalThis.refused.push(`${name}(${args}): ${api.LMSGetLastError()}`);
        if (name === "LMSCommit") globalThis.record = JSON.parse(JSON.stringify(api.renderCMIToJSONObject().cmi));
        if (name === "LMSFinish") globalThis.isFinished = true;
        return result;
      };
    }
    document.querySelector("iframe").src = launch;
  }, [id, record, launchPage]);
  const launcher = page.frameLocator("iframe");
  await launcher.frameLocator("iframe").locator("main").waitFor({ timeout: LONG });
  const committed = () => page.evaluate(() => globalThis.record);
  return {
    page,
    launcher,
    course: page.frames()[2],
    reported: (holds, what) => until(async () => holds((await committed()) ?? { core: { score: {} } }), what, LONG),
    /** Waits for two more reports that include scores, which are available once the lessons have been counted. */
    async settled() {
      await launcher.locator("iframe").evaluate((frame) => new Promise((done) => {
        const { lightconeLms: lms } = frame;
        const { report } = lms;
        const nudge = setInterval(() => frame.contentWindow.dispatchEvent(new Event("blur")), 200);
        let count = 0;
        lms.report = (packed, scores, grade) => {
          report(packed, scores, grade);
          if (scores !== "" && ++count === 2) done(clearInterval(nudge));
        };
      }), null, { timeout: LONG });
    },
    notices: () => launcher.locator("body > [role]:not([hidden])").evaluateAll((all) => all.map((it) => it.id)),
    async leave() {
      await page.evaluate(() => (document.querySelector("iframe").src = "about:blank"));
      await page.waitForFunction(() => globalThis.isFinished);
      assert.deepEqual([...problems, ...(await page.evaluate(() => globalThis.refused))], []);
      return committed();
    },
  };
}

const scoreOf = (points, total = POINTS) => ({ core }) => core.score.raw !== "" && Math.abs(core.score.raw - (100 * points) / total) < 0.01;

test("a task on an algorithm is scored and resumes, with no text in the record", async () => {
  const launchPage = homework("algorithms", readFileSync(source("../golden/algorithm-course.txt"), "utf8"));
  const first = await attend(await newProfile(), "ada", undefined, launchPage);
  await first.course.locator("a.tile").first().click();
  await first.course.getByRole("button", { name: /\bVote\b/ }).and(first.course.locator(".of-message")).first().press("Enter");
  await first.course.getByRole("menuitem", { name: "Duplicate" }).click();
  await first.reported(scoreOf(1, 3), "one point");
  const record = await first.leave();
  assert.ok(unpacked(record).length < 1000, unpacked(record));
  const second = await attend(await newProfile(), "ada", record, launchPage);
  await second.course.getByText(/^Solved\./).first().waitFor();
  await second.leave();
});

test("progress, score and location are reported, resume in another browser, and do not leak to the next learner", async () => {
  const profile = await newProfile();
  // Each launch loads every lesson to count its points, so the small size uses two lessons, worth 5 and 6 points.
  const [launchPage, total, link] = EXTENDED ? [LAUNCH, POINTS, "a.topic"] : [homework("short", "thruster\nbatch"), 11, "a.tile"];
  const first = await attend(profile, "ada", undefined, launchPage);
  await first.course.locator(`${link}[href='#thruster']`).click();
  await answer(first.course, "The ground can't tell");
  await first.course.locator(".next").click();
  await first.reported((record) => scoreOf(1, total)(record) && record.core.lesson_location === "#thruster/retry", "one point and the place");
  const record = await first.leave();
  assert.deepEqual([record.core.lesson_status, record.core.exit], ["incomplete", "suspend"]);
  assert.deepEqual(Object.values(record.objectives).map(({ id, status }) => [id, status]), [["thruster", "incomplete"]]);

  const second = await attend(await newProfile(), "ada", record, launchPage);
  await answer(second.course, "It burns again");
  await second.reported(scoreOf(2, total), "both points");
  assert.equal(Object.keys((await second.leave()).objectives).length, 1);

  const next = await attend(profile, "bob", undefined, launchPage);
  await next.settled();
  await next.reported(({ core }) => core.score.raw === "", "no score for another learner in the same browser");
  assert.deepEqual(await next.notices(), []);
  await next.page.evaluate(() => (globalThis.API.LMSCommit = () => "false"));
  await next.course.locator(`${link}[href='#thruster']`).click();
  await next.launcher.getByText(/has not stored your latest progress/).waitFor();
});

if (ALL) test("each round of a single puzzle is scored, and the next is resumed in another browser", async () => {
  const launchPage = homework("puzzle", "puzzle-oven-fix");
  const first = await attend(await newProfile(), "ada", undefined, launchPage);
  await first.course.getByRole("link", { name: /The oven Break it/ }).click();
  for (const move of ["d0.1.1", "d0.1.0"]) await first.course.locator(`[data-move="${move}"][aria-disabled="false"]`).click();
  await first.course.locator(".next.primary").click();
  await first.reported(({ core }) => Number(core.score.raw) === 50 && core.lesson_location.endsWith("/fix"), "one round of two");

  const second = await attend(await newProfile(), "ada", await first.leave(), launchPage);
  for (const name of ["leave", "highest", "Test the fix"]) await second.course.getByRole("button", { name, exact: true }).click();
  await second.reported(({ core }) => Number(core.score.raw) === 100, "both rounds");
  assert.equal((await second.leave()).core.lesson_status, "completed");
});

test("a package with a module marker scores a puzzle, a rescue and an exercise, and keeps them in an empty browser", async () => {
  // The tasks are two puzzles, eight in the Lab, three exercises and the added lesson's question.
  const launchPage = homework("module", "module: 2 networks project\nhomework.md");
  const hasTasks = (/** @type {number} */ n) => ({ core }) => Math.abs(core.score.raw - (100 * n) / 14) < 0.01;
  const first = await attend(await newProfile(), "ada", { core: { lesson_location: "#step/oven" } }, launchPage);
  for (const move of ["d0.1.1", "d0.1.0"]) await first.course.locator(`[data-move="${move}"][aria-disabled="false"]`).click();
  await first.reported(hasTasks(1), "the puzzle");

  await first.course.evaluate(() => (location.hash = "#home/debris"));
  await switchOf(first.course, "Latency is zero").click();
  for (const key of ["ArrowDown", "ArrowDown", "Shift+ArrowRight", "Shift+ArrowRight", "Enter", "Enter"]) await first.course.locator(".debris-picture").press(key);
  await first.reported(hasTasks(2), "the rescue");

  await first.course.evaluate(() => (location.hash = "#write=lamport"));
  await first.course.getByText("Not written yet.").waitFor();
  await code(first.course).fill(readFileSync(source("../../src/judge/exercises/lamport/solution.txt"), "utf8"));
  await first.reported(hasTasks(3), "the exercise");

  const second = await attend(await newProfile(), "ada", { core: {}, suspend_data: (await first.leave()).suspend_data }, launchPage);
  await second.reported(hasTasks(3), "the same score");
  await second.course.getByText("Module tasks completed: 3 of 13").waitFor();
  await second.course.evaluate(() => (location.hash = "#home/debris"));
  await eventually.equal(() => second.course.locator(".debris-tick:not([hidden])").count(), 1);
  assert.deepEqual([await second.notices(), (await second.leave()).core.lesson_status], [[], "incomplete"]);
});

test("a weighted grade is reported, and code that does not fit is announced before leaving and on returning", async () => {
  const launchPage = homework("weighted", "module: 2 project\nfive-outcomes");
  const path = join(folder, launchPage);
  writeFileSync(path, readFileSync(path, "utf8").replace('weights" content="', "$&50,10,40"));
  const first = await attend(await newProfile(), "ada", { core: { lesson_location: "#five-outcomes/clock" } }, launchPage);
  await answer(first.course, "Instant, since NTP can't set it");
  // One of 16 tasks, one of 5 questions and none of the exercises: 50 / 16 + 10 / 5.
  await first.reported(({ core }) => Number(core.score.raw) === 5.13, "the weighted grade");
  await first.course.evaluate(() => (location.hash = "#write=lamport"));
  await first.course.getByText("Not written yet.").waitFor();
  await code(first.course).fill(`// ${randomBytes(4000).toString("hex")}`);
  await eventually.deepEqual(first.notices, ["too-long"]);
  await first.settled();

  const second = await attend(await newProfile(), "ada", { core: {}, suspend_data: (await first.leave()).suspend_data }, launchPage);
  await eventually.deepEqual(second.notices, ["elsewhere"]);
});

// `tests/system/hand_in.rs` checks that the whole course fits, and `tests/released/hand_ins.rs` resumes it.
if (EXTENDED) test("the whole course is completed, and resumed from 4,096 characters", async (t) => {
  const first = await attend(await newProfile(), "ada");
  await first.course.locator("a.topic[href='#thruster']").click();
  await answer(first.course, "The ground can't tell");
  await first.reported(scoreOf(1), "one point of the whole course");
  await first.course.evaluate(() => (location.hash = "#course"));
  await first.course.locator(".course-main").waitFor();
  await restore(first.course, WHOLE_COURSE);
  await first.reported(scoreOf(POINTS), "all points");
  const record = await first.leave();
  t.diagnostic(`suspend_data has ${record.suspend_data.length} characters`);
  assert.ok(record.suspend_data.length <= 4096);
  assert.equal(record.core.lesson_status, "completed");

  // Omit the stored score, so that it has to be recomputed from the resumed progress.
  const second = await attend(await newProfile(), "ada", { core: { lesson_location: "#course" }, suspend_data: record.suspend_data });
  await second.reported(scoreOf(POINTS), "all points again");
  await eventually.equal(() => second.course.locator("a.topic[data-passed]").count(), WHOLE_COURSE.match(/^lesson /gm).length);
  assert.equal((await second.leave()).core.lesson_status, "completed");
});

test("a lesson that was finished in an earlier edition stays completed when it is opened", async () => {
  const suspend_data = readFileSync(source("../released/data/9f2a4489/whole-course.suspend-data.txt"), "utf8").trim();
  const session = await attend(await newProfile(), "ada", { core: { lesson_location: "#fallacies/break" }, suspend_data }, homework("earlier", "fallacies\nbatch"));
  await session.course.locator("#step-heading").waitFor();
  await session.settled();
  const { core, objectives } = await session.leave();
  assert.deepEqual([core.lesson_status, core.score.raw], ["completed", "100"]);
  assert.deepEqual(Object.values(objectives).map(({ status }) => status), ["completed", "completed"]);
});

// `tests/system/hand_in/editions.rs` checks which lessons count.
if (EXTENDED) test("newly added lessons do not reduce full marks or undo completion, even after one is started", async () => {
  const released = readFileSync(source("../released/data/9f2a4489/whole-course.suspend-data.txt"), "utf8").trim();
  const work = String(inflateRawSync(Buffer.from(released, "base64url"))).replace("which-first+ answer 3", "which-first! answer 1");
  const session = await attend(await newProfile(), "ada", { core: {}, suspend_data: deflateRawSync(work, { level: 9 }).toString("base64url") });
  await session.course.getByText(/^Your points: (\d+) of \1$/).waitFor({ timeout: LONG });
  const [answered] = /^- \S+ answer.*/m.exec(WHOLE_COURSE.split("lesson pbft")[1]);
  await restore(session.course, `lightcone-hand-in 2\nname Ada\nlesson pbft\n${answered}\nend\n`);
  await session.settled();
  const { core } = await session.leave();
  assert.deepEqual([core.lesson_status, core.score.raw], ["completed", "100"]);
});

const AT_QUESTION = { core: { lesson_location: "#homework/ready" } };
const result = ({ core }) => [core.lesson_status, core.score.raw];
const hasScore = (score) => ({ core }) => core.score.raw === score;

/** Runs a session in which the learner chooses the answer `words`, and returns the platform's record. */
async function answered(profile, words, record = AT_QUESTION) {
  const session = await attend(profile, "ada", record, WEEK_1);
  await answer(session.course, words);
  await session.settled();
  return session.leave();
}

// `tests/system/hand_in/first_answers.rs` checks the merging of first answers.
if (EXTENDED) test("a first answer stays in the record when the learner corrects it in another browser", async () => {
  const wrong = await answered(await newProfile(), "Not at all");
  const right = await answered(await newProfile(), "Quite so", { ...AT_QUESTION, suspend_data: wrong.suspend_data });
  assert.deepEqual(result(right), ["completed", "100"]);
  assert.match(unpacked(right), /^- >ready\+ answer 1 first 2$/m);
});

/** Runs a session in which the learner does nothing. Returns the status, the score and the ids of any notices. */
async function opened(profile, record, launchPage = WEEK_1) {
  const session = await attend(profile, "ada", record, launchPage);
  await session.settled();
  const notices = await session.notices();
  return [...result(await session.leave()), ...notices];
}

/** Accepts the offer to restore locally stored work, waits for full marks, and returns the platform's record. */
async function restored(profile, record) {
  const session = await attend(profile, "ada", record, WEEK_1);
  await session.launcher.getByRole("button", { name: "Restore it" }).click({ timeout: LONG });
  await session.reported(hasScore("100"), "the restored point");
  return session.leave();
}

test("work is scoped to its package and attempt, and a deleted attempt is restored only on request", async () => {
  const profile = await newProfile();
  const record = await answered(profile, "Quite so");
  assert.deepEqual(result(record), ["completed", "100"]);
  assert.deepEqual(await opened(profile, AT_QUESTION, WEEK_2), ["incomplete", ""]);
  assert.deepEqual(await opened(profile, record), ["completed", "100"]);
  assert.deepEqual(await opened(profile, AT_QUESTION), ["incomplete", "", "unsent"]);
  assert.deepEqual(await opened(profile, await restored(profile, AT_QUESTION)), ["completed", "100"]);
});

test("a wrong answer does not complete the course, and review mode warns, saves a correction locally and offers it later", async () => {
  const profile = await newProfile();
  const wrong = await answered(profile, "Not at all");
  assert.deepEqual(result(wrong), ["incomplete", "0"]);
  const review = await attend(profile, "ada", { ...wrong, core: { ...wrong.core, lesson_mode: "review" } }, WEEK_1);
  await review.launcher.getByText(/^Nothing that you do now is recorded/).waitFor();
  await answer(review.course, "Quite so");
  await review.settled();
  assert.equal(await review.leave(), undefined);
  // Launch twice, because the first launch replaces the locally stored work with the platform's record.
  assert.deepEqual(await opened(profile, wrong), ["incomplete", "0", "unsent"]);
  assert.deepEqual(await opened(profile, wrong), ["incomplete", "0", "unsent"]);
  assert.deepEqual(result(await restored(profile, wrong)), ["completed", "100"]);
});

test("an unfinished task resumes in the same browser", async () => {
  const [profile, launchPage] = [await newProfile(), homework("task", "task-paxos-oslo")];
  const first = await attend(profile, "ada", undefined, launchPage);
  await first.course.evaluate(() => (location.hash = "#task-paxos-oslo"));
  await first.course.getByRole("button", { name: /^“Accept .* from Ann to Vega/ }).and(first.course.locator(".of-message")).first().press("Enter");
  await first.course.getByRole("menuitem", { name: "Lose" }).click();
  await first.course.getByText("Faults: 1, target 2").waitFor();
  const second = await attend(profile, "ada", await first.leave(), launchPage);
  await second.course.getByText("Faults: 1, target 2").waitFor();
  assert.deepEqual(await second.notices(), []);
});

test("a reload of the course's frame keeps the session's work", async () => {
  const session = await attend(await newProfile(), "ada", AT_QUESTION, WEEK_1);
  await answer(session.course, "Not at all");
  await session.reported(hasScore("0"), "the wrong answer");
  await session.course.locator(".next").click();
  await session.reported(hasScore("100"), "the point");
  await Promise.all([session.course.waitForNavigation(), session.course.evaluate(() => location.reload())]);
  await session.settled();
  assert.deepEqual([await session.notices(), result(await session.leave())], [[], ["completed", "100"]]);
});

test("a record without an attempt id resumes fully, and local work without one is restored only on request", async () => {
  const handIn = "lightcone-hand-in 1\nname Ada\nlesson homework\n- >ready+ answer 1\nprogram lamport\ndraft\n| // mine\nend\n";
  const session = await attend(await newProfile(), "ada", { core: {}, suspend_data: deflateRawSync(handIn).toString("base64url") }, WEEK_1);
  await session.reported(hasScore("100"), "the point");
  assert.equal(unpacked(await session.leave()), handIn.replace("hand-in 1", "hand-in 4").replace("Ada", "Lovelace, Ada"));

  const profile = await newProfile();
  const page = await profile.newPage();
  await page.goto(`${profile.origin}${MOUNT}platform.html`);
  await page.evaluate(() => {
    localStorage.setItem("lightcone-lms/ada/progress-homework", ">ready+");
    localStorage.setItem("lightcone-lms/ada/evidence-homework/ready", "answer 1");
  });
  assert.deepEqual(await opened(profile, AT_QUESTION), ["incomplete", "", "unsent"]);
  await restored(profile, AT_QUESTION);
});

test("UnsentCode keeps the code that it replaces", async () => {
  const handIn = "lightcone-hand-in 1\nname Ada\nprogram lamport\ndraft\n| // sent\nend\n";
  const profile = await newProfile();
  const first = await attend(profile, "ada", { core: {}, suspend_data: deflateRawSync(handIn).toString("base64url") }, WEEK_1);
  await first.settled();
  const record = await first.leave();
  await first.page.evaluate(() => (localStorage[Object.keys(localStorage).find((key) => key.endsWith("write-lamport"))] = "// unsent"));
  const { page, launcher } = await attend(profile, "ada", record, WEEK_1);
  await launcher.getByRole("button", { name: "Restore it" }).click({ timeout: LONG });
  const stored = (pattern) => page.evaluate((pattern) => Object.keys(localStorage).filter((key) => key.match(pattern)).map((key) => localStorage[key].trim()), pattern);
  await until(async () => String(await stored("write-lamport$")) === "// unsent", "the unsent code", LONG);
  assert.ok((await stored("version-write-lamport/")).includes("// sent"));
});

test("an unreadable record is not overwritten, and a lesson that fails to load is reported", async () => {
  const damaged = { core: { lesson_status: "incomplete", score: { raw: "80" } }, suspend_data: "cut off" };
  assert.deepEqual(await opened(await newProfile(), damaged), ["incomplete", "80", "unreadable"]);
  const session = await attend(await newProfile(), "ada", AT_QUESTION, FAULTY);
  await session.launcher.getByText(/^A lesson could not be loaded/).waitFor({ timeout: LONG });
});

if (ALL) test("without a platform the course opens, and says that nothing is reported", async () => {
  const profile = await newProfile();
  const page = await profile.newPage();
  await page.goto(`${profile.origin}${MOUNT}${LAUNCH}`);
  await page.getByText(/^No learning platform was found/).waitFor();
  await page.frameLocator("iframe").getByRole("heading", { name: "The course" }).waitFor({ timeout: LONG });
});

/**
 * Launches only the launch page, on a platform that behaves like Moodle: it sends each changed value once, whether or
 * not the request arrives, and reports success without a network. With `isBeacon`, it also does so if the server is down.
 */
async function onMoodle() {
  // The clock and the network's state belong to a context.
  const profile = await newProfile(await newContext());
  const page = await profile.newPage();
  await page.route("**/index.html", (route) => route.fulfill({ contentType: "text/html", body: "" }));
  await page.clock.install();
  await page.goto(`${profile.origin}${MOUNT}platform.html`);
  await page.evaluate((launch) => {
    const [values, sent] = [{}, {}];
    const moodle = (globalThis.moodle = { stored: {}, requests: [], isDown: false, isBeacon: false });
    const commit = () => {
      const changed = Object.entries(values).filter(([element, value]) => sent[element] !== value);
      Object.assign(sent, values);
      moodle.requests.push(Object.fromEntries(changed));
      if (!moodle.isDown && navigator.onLine) Object.assign(moodle.stored, Object.fromEntries(changed));
      return String(moodle.isBeacon || !moodle.isDown);
    };
    const set = (element, value) => {
      values[element] = element.includes(".score.") ? Number(value) : value;
      return "true";
    };
    const get = (element) => (element === "cmi.objectives._children" ? "id,score,status" : "");
    globalThis.API = { LMSInitialize: () => "true", LMSGetValue: get, LMSSetValue: set, LMSCommit: commit, LMSFinish: commit };
    moodle.lost = () => Object.keys(values).filter((element) => moodle.stored[element] !== values[element]);
    document.querySelector("iframe").src = launch;
  }, LAUNCH);
  const launcher = page.frameLocator("iframe");
  const report = (work, scores, grade = "") => launcher.locator("iframe").evaluate((frame, args) => frame.lightconeLms.report(...args), [work, scores, grade]);
  return { page, report, warning: launcher.locator("#not-saved") };
}

/** Returns each value of the element `name` that the platform has sent to its server, in order. */
const sentValues = (page, name) => page.evaluate((name) => globalThis.moodle.requests.flatMap((request) => request[`cmi.${name}`] ?? []), name);

/** Asserts that only the results of the half and of the whole homework were ever sent. */
async function assertOnlyTrueResults(page) {
  for (const name of ["core.score.raw", "objectives.0.score.raw"]) assert.deepEqual(await sentValues(page, name), [50, 100]);
  for (const name of ["core.lesson_status", "objectives.0.status"]) assert.deepEqual(await sentValues(page, name), ["incomplete", "completed"]);
}

const setDown = (page, isDown) => page.evaluate((isDown) => (globalThis.moodle.isDown = isDown), isDown);
const OUTAGES = {
  "a server error, and is sent again after a pause": [(page) => setDown(page, true), (page) => setDown(page, false).then(() => page.clock.fastForward(10_000))],
  "a server error, and is sent again on leaving": [(page) => setDown(page, true), (page) => setDown(page, false).then(() => page.evaluate(() => document.querySelector("iframe").setAttribute("src", "about:blank")))],
  "a lost connection, and is sent again on reconnecting": [(page) => page.context().setOffline(true), (page) => page.context().setOffline(false)],
};

for (const [name, [begin, end]] of Object.entries(OUTAGES)) {
  test(`the last answer of a sitting meets ${name}`, async () => {
    const { page, report, warning } = await onMoodle();
    await report("half", "homework 1 2 1 1 0 2");
    await begin(page);
    await report("all", "homework 2 2 2 2 0 2");
    await report("all", "homework 2 2 2 2 0 2");
    await warning.waitFor();
    await end(page);
    await warning.waitFor({ state: "hidden" });
    await eventually.deepEqual(() => page.evaluate(() => globalThis.moodle.lost()), []);
    const stored = await page.evaluate(() => globalThis.moodle.stored);
    assert.deepEqual([stored["cmi.core.score.raw"], stored["cmi.core.lesson_status"], stored["cmi.suspend_data"].split(".")[1]], [100, "completed", "all"]);
    await assertOnlyTrueResults(page);
  });
}

test("leaving sends no value again", async () => {
  const { page, report } = await onMoodle();
  await page.evaluate(() => (globalThis.moodle.isBeacon = true));
  await report("half", "homework 1 2 1 1 0 2");
  await report("all", "homework 2 2 2 2 0 2");
  await page.evaluate(() => document.querySelector("iframe").setAttribute("src", "about:blank"));
  await until(async () => (await sentValues(page, "core.session_time")).length > 0, "the last commit");
  await assertOnlyTrueResults(page);
  assert.deepEqual((await sentValues(page, "suspend_data")).map((data) => data.split(".")[1]), ["half", "all"]);
});

test("a score whose own commit fails is not falsified, and the learner is told how to send it again", async () => {
  const { page, report } = await onMoodle();
  await report("half", "homework 1 2 1 1 0 2");
  await setDown(page, true);
  await report("half", "homework 2 2 2 2 0 2");
  await setDown(page, false);
  await page.clock.fastForward(10_000);
  await page.frameLocator("iframe").getByText(/may have missed your score/).waitFor();
  await assertOnlyTrueResults(page);
});
