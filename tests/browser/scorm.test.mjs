/*! The SCORM package in a platform whose runtime is `scorm-again`: what it reports, and resuming in another browser. */

import assert from "node:assert/strict";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { answer, restore } from "./hand-in.mjs";
import { ALL, DIST } from "./harness.mjs";
import { MOUNT, launch, serve } from "./serve.mjs";
import { eventually, until } from "./words.mjs";

const source = (path) => new URL(path, import.meta.url);
const WHOLE_COURSE = readFileSync(source("../golden/whole-course.hand-in.txt"), "utf8");
const POINTS = WHOLE_COURSE.match(/^- \S+ (answer|run)/gm).length;
const LAUNCH = /href="([^"]+)"/.exec(readFileSync(source("../../www/scorm/imsmanifest.xml"), "utf8"))[1];
const LONG = 300_000;

const folder = mkdtempSync(join(tmpdir(), "lightcone-scorm-"));
cpSync(DIST, folder, { recursive: true });
cpSync(source("../../www/scorm"), folder, { recursive: true });
writeFileSync(join(folder, "platform.html"), '<!doctype html><title>Platform</title><link rel="icon" href="icon.svg"><iframe width="1200" height="520"></iframe>');
const [server, browser] = await Promise.all([serve(folder), launch()]);
after(async () => {
  await browser.close();
  await server.close();
  rmSync(folder, { recursive: true });
});

const newProfile = () => browser.newContext({ reducedMotion: "reduce" });

/** Launches the package for a learner, from the platform's record of an earlier session. */
async function attend(profile, id, record = { core: {} }) {
  const page = await profile.newPage();
  const problems = [];
  page.on("request", (request) => {
    if (request.method() !== "GET" || !request.url().startsWith(server.origin)) problems.push(request.url());
  });
  page.on("pageerror", (error) => problems.push(String(error)));
  await page.goto(`${server.origin}${MOUNT}platform.html`);
  await page.addScriptTag({ content: readFileSync(source("node_modules/scorm-again/dist/scorm12.js"), "utf8") });
  await page.evaluate(([id, { core, suspend_data, objectives }, launch]) => {
    const api = (globalThis.API = new globalThis.Scorm12API({ autocommit: false, logLevel: 5 }));
    const { lesson_location, lesson_status, score } = core;
    const kept = { core: { student_id: id, student_name: "Lovelace, Ada", lesson_location, lesson_status, score }, suspend_data, objectives };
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
  }, [id, record, LAUNCH]);
  const launcher = page.frameLocator("iframe");
  await launcher.frameLocator("iframe").locator("main").waitFor({ timeout: LONG });
  const committed = () => page.evaluate(() => globalThis.record);
  return {
    page,
    launcher,
    course: page.frames()[2],
    reported: (holds, what) => until(async () => holds((await committed()) ?? { core: { score: {} } }), what, LONG),
    async leave() {
      await page.evaluate(() => (document.querySelector("iframe").src = "about:blank"));
      await page.waitForFunction(() => globalThis.isFinished);
      assert.deepEqual([...problems, ...(await page.evaluate(() => globalThis.refused))], []);
      return committed();
    },
  };
}

const scoreOf = (points) => ({ core }) => core.score.raw !== "" && Math.abs(core.score.raw - (100 * points) / POINTS) < 0.01;

test("progress, score and place are reported, resumed in another browser, and kept from the next learner", async () => {
  const profile = await newProfile();
  const first = await attend(profile, "ada");
  await first.course.locator("a.tile[href='#thruster']").click();
  await answer(first.course, "The ground can't tell");
  await first.course.locator(".next").click();
  await first.reported((record) => scoreOf(1)(record) && record.core.lesson_location === "#thruster/retry", "one point and the place");
  const record = await first.leave();
  assert.deepEqual([record.core.lesson_status, record.core.exit], ["incomplete", "suspend"]);
  assert.deepEqual(Object.values(record.objectives).map(({ id, status }) => [id, status]), [["thruster", "incomplete"]]);

  const second = await attend(await newProfile(), "ada", record);
  await answer(second.course, "It burns again");
  await second.reported(scoreOf(2), "both points");
  assert.equal(Object.keys((await second.leave()).objectives).length, 1);

  const next = await attend(profile, "bob");
  await next.reported(scoreOf(0), "no points for another learner in the same browser");
  await next.page.evaluate(() => (globalThis.API.LMSCommit = () => "false"));
  await next.course.locator("a.tile[href='#thruster']").click();
  await next.launcher.getByText(/has not stored your latest progress/).waitFor();
});

test("the whole course is completed, and resumed from 4,096 characters", async (t) => {
  const first = await attend(await newProfile(), "ada");
  await restore(first.course, WHOLE_COURSE);
  await first.reported(scoreOf(POINTS), "all points");
  const record = await first.leave();
  t.diagnostic(`suspend_data has ${record.suspend_data.length} characters`);
  assert.ok(record.suspend_data.length <= 4096);
  assert.equal(record.core.lesson_status, "completed");

  // Without the stored score, so that it must follow from the resumed progress.
  const second = await attend(await newProfile(), "ada", { core: { lesson_location: "#course" }, suspend_data: record.suspend_data });
  await second.reported(scoreOf(POINTS), "all points again");
  await eventually.equal(() => second.course.locator(".parts a.topic[data-passed]").count(), WHOLE_COURSE.match(/^lesson /gm).length);
  assert.equal((await second.leave()).core.lesson_status, "completed");
});

if (ALL) test("without a platform the course opens, and says that nothing is reported", async () => {
  const page = await (await newProfile()).newPage();
  await page.goto(`${server.origin}${MOUNT}${LAUNCH}`);
  await page.getByText(/^No learning platform was found/).waitFor();
  await page.frameLocator("iframe").getByRole("heading", { name: "The course" }).waitFor({ timeout: LONG });
});
