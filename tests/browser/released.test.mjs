/*! Tests backward compatibility in the browser: the JavaScript API, messages to a host page, URLs and stored data.
 *
 * The fixtures are those of `tests/released`, and are frozen. See `docs/reference/compatibility.md`.
 */

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { strFromU8, unzipSync } from "fflate";
import { code } from "./editor.mjs";
import { EXTENDED } from "./extended.mjs";
import { answer, openHandIn, savedBackup, savedHandIn } from "./hand-in.mjs";
import { ALL, BLANK, CLI, DIST, journey, pageTest } from "./harness.mjs";
import * as sketch from "./sketch.mjs";
import { MOUNT } from "./serve.mjs";
import { at, button, choice, eventually, section, share, started, until } from "./words.mjs";

const fixture = (name) => readFileSync(new URL(`../released/data/${name}`, import.meta.url), "utf8");
const lines = (name) => fixture(name).split("\n").filter((line) => line && !line.startsWith("//"));

/** Returns the `nth` link or session of a fixture, with its expected turn and short trace hash. */
function stored(name, nth) {
  const [, text, turn, hash] = /^(\S+) .*? turn (\d+) .*? hash (\w+)/.exec(lines(name)[nth]);
  return { text, turn: Number(turn), hash };
}

/** Returns options for a page whose local storage contains only `items`. Their keys omit the `lightcone-` prefix. */
function profile(items, more = {}) {
  // The blank page with which a tab starts has no storage.
  const before = `if (location.protocol === "http:")
    for (const [name, value] of ${JSON.stringify(Object.entries(items))}) localStorage["lightcone-" + name] ??= value;`;
  return { guided: true, reducedMotion: "reduce", before, ...more };
}

const record = (session) => ({ "session-00000000000000aa": `1760000000000\nclosed\n\n${session.text}` });

async function expectState(page, { turn, hash }) {
  await at(page, turn);
  assert.equal((await share(page)).hash.slice(0, hash.length), hash);
}

/** Asserts deep equality, except that objects in `now` may have additional fields. */
function assertContains(now, released, path) {
  if (released === null || typeof released !== "object") return assert.equal(now, released, path);
  assert.equal(Array.isArray(released) ? now?.length : typeof now, released.length ?? "object", path);
  for (const [name, value] of Object.entries(released)) assertContains(now[name], value, `${path}.${name}`);
}

/** Returns a map from the name of each exported declaration to its members, each a list of tokens. */
function declarations(source) {
  const blocks = source.replace(/\/\*[^]*?\*\//g, "").split(/^export /m).slice(1);
  const tokens = (member) => member.match(/"[^"]*"|\w+|\?|\[\]/g) ?? [];
  const members = (block) => block.replace(/^[^{=(]*[{=]/, "").split(block.startsWith("type") ? "\n" : /[;\n]/).map(tokens);
  return new Map(blocks.map((block) => [/^(default |\w+ )+?\w+/.exec(block)[0], members(block).filter((it) => it.length)]));
}

test("lightcone.d.ts declares every released member", () => {
  const now = declarations(readFileSync(join(DIST, "lightcone.d.ts"), "utf8"));
  const released = declarations(fixture("a87a7fd8/declarations.txt"));
  assert.ok(released.has("class Lightcone"));
  // A member may gain parameters, fields and alternatives.
  const covers = (member, tokens) => member[0] === tokens[0] && member.reduce((at, it) => at + (it === tokens[at]), 0) === tokens.length;
  for (const [name, members] of released) {
    for (const tokens of members) assert.ok(now.get(name)?.some((member) => covers(member, tokens)), `${name}: ${tokens.join(" ")}`);
  }
});

/**
 * Runs in the page. Exercises every member of `Lightcone` and every act. Display text in the result is replaced by its type
 * name.
 */
async function useClass({ acts, links }) {
  const { default: init, Lightcone } = await import(new URL("lightcone.js", globalThis.location.href).href);
  await init();
  const WORDING = ["effect", "ended", "label", "number", "says", "title"];
  const stepToMessage = (run) => {
    while (run.inFlight().length === 0 && run.step() > 0);
  };
  const run = new Lightcone("thruster", "3", { "thruster.commands": 1 });
  const seen = { taken: [run.step(), run.step(3)] };
  run.stepBack();
  run.stepBack(1);
  seen.back = run.turn;
  run.seek(1);
  stepToMessage(run);
  seen.inFlight = run.inFlight();
  run.act({ act: "duplicate", message: seen.inFlight[0] });
  run.step(1000);
  const { turn, trueNs, traceHash, ended } = run;
  Object.assign(seen, { turn, trueNs, traceHash, ended, nodes: run.nodes() });
  seen.claims = Object.fromEntries(run.claims().map((claim) => [claim.id, claim]));
  Object.assign(seen, { events: run.events(), messages: run.messages(), later: [run.events(5)[0].id, run.messages(1)[0].id] });
  seen.scene = Lightcone.scenes().find(({ id }) => id === "thruster");
  seen.isSvg = run.svg().includes("<svg");
  seen.ofLinks = [run.link, "#thruster/2", ...links].map((link) => new Lightcone(link).traceHash);
  run.free();
  const FIRST = { restart: "crash", resume: "pause", heal: "cut", join: "partition" };
  seen.acts = {};
  for (const act of acts) {
    const other = new Lightcone("thruster", 3);
    if (act.act !== "choose-script") stepToMessage(other);
    if (FIRST[act.act]) other.act({ ...act, act: FIRST[act.act] });
    const changed = { "choose-timer": { node: 0 }, wait: { until_ns: other.trueNs + 1000 } }[act.act];
    other.act({ ...act, message: other.inFlight()[0], ...changed });
    other.step(10);
    seen.acts[act.act] = other.traceHash;
  }
  return JSON.parse(JSON.stringify(seen, (name, value) => (WORDING.includes(name) ? typeof value : value)));
}

const COURSE = `<!doctype html><meta charset="utf-8"><title>Week 3</title><link rel="icon" href="data:,"><main>Week 3</main>`;

const HOST = `${COURSE}<script>told = []; addEventListener("message", ({ data }) => told.push(data.lightcone));</script>
<iframe src="${MOUNT}?embed#thruster/2" width="760" height="460"></iframe>`;

pageTest("a frame sends the released messages to its host page", { html: HOST, reducedMotion: "reduce" }, async ({ page }) => {
  const last = () => page.evaluate(() => globalThis.told.at(-1));
  await until(last, "a first message", 30_000);
  assertContains(await last(), { ready: true, lesson: "thruster", step: 2, id: "retry", answered: null }, "asked");
  assert.equal(typeof (await last()).height, "number");
  const frame = page.frameLocator("iframe");
  await choice(frame, 1).click();
  await until(async () => (await last()).answered, "a message with the answer", 30_000);
  assertContains(await last(), { ready: true, lesson: "thruster", step: 2, answered: { choice: 1, right: true } }, "answered");
});

const RECORDED = stored("a87a7fd8/links.txt", 0);

const then = journey("a released link", { hash: `#thruster/3/${RECORDED.text.slice(1)}` });

then("a step URL that includes a recorded run opens that run in the Lab", async ({ page }) => {
  await expectState(page, RECORDED);
});

then("the JavaScript API returns the same results as the release", async ({ page }) => {
  const acts = lines("a87a7fd8/tape.txt").slice(1).map((row) => JSON.parse(row));
  const links = ["a3efe764", "a87a7fd8"].map((release) => stored(`${release}/links.txt`, 2).text);
  assertContains(await page.evaluate(useClass, { acts, links }), JSON.parse(fixture("a87a7fd8/script.json")), "script");
});

then("the JavaScript API reports when a link's run has changed", async ({ page }) => {
  const links = [lines("a3efe764/changed-links.txt")[0], stored("a3efe764/links.txt", 5).text, "thruster"];
  const differs = await page.evaluate(async (links) => {
    const { Lightcone } = await import(new URL("lightcone.js", globalThis.location.href).href);
    return links.map((link) => new Lightcone(link).linkDiffers);
  }, links);
  assert.deepEqual(differs, [true, false, false]);
});

const SESSION = stored("a87a7fd8/sessions.txt", 2);

pageTest("a stored session and theme open", profile({ ...record(SESSION), form: "lab", theme: "dark" }), async ({ page }) => {
  await expectState(page, SESSION);
  await eventually.equal(() => page.locator("html").getAttribute("data-theme"), "dark");
});

/** A session stored for the first link in `links.txt`. The key contains the link's FNV-1a hash. */
const OF_LINK = { "link-dc2a361c0f0453a9": `001760000000000\n${stored("a87a7fd8/sessions.txt", 4).text}` };

pageTest("a link leads to the work that was stored for it", profile(OF_LINK, { hash: stored("a87a7fd8/links.txt", 0).text }), async ({ page }) => {
  await expectState(page, stored("a87a7fd8/sessions.txt", 4));
});

const GUIDED = { ...record(stored("a87a7fd8/sessions.txt", 0)), "steps-thruster": "2/7 0! 1" };

pageTest("stored progress opens its step and keeps its answers", profile(GUIDED), async ({ page }) => {
  await page.waitForURL(/#thruster\/keys$/);
  await choice(page, 0).click();
  await page.waitForFunction(() => globalThis.localStorage["lightcone-progress-thruster"]?.startsWith("silence! retry+ >keys+ key-window "));
  await eventually.equal(() => page.evaluate(() => globalThis.localStorage["lightcone-steps-thruster"]), GUIDED["steps-thruster"]);
});

pageTest("old progress is converted at start-up, also on a screen without a session", profile({ "steps-thruster": "2/4 0! 1", "lesson-herd": "1=1" }, { hash: "#draw" }), async ({ page }) => {
  assert.deepEqual(await page.evaluate(() => ["thruster", "herd"].map((id) => localStorage[`lightcone-progress-${id}`])), ["1! 2+ >3 4", ">1+ 2 3 4"]);
});

const WRITTEN = { "write-lamport": fixture("inputs/wrong-clock.txt"), "write-lamport-before": "// mine", "solved-vector": "yes" };

pageTest("stored exercise code and solved marks are restored", profile(WRITTEN, { hash: "#write=lamport" }), async ({ page }) => {
  await until(async () => (await code(page).text()) === WRITTEN["write-lamport"], "the stored text", 30_000);
  await button(page, "✓ The vector clock").waitFor();
  await button(page, "Restore my code").click();
  await eventually.equal(() => code(page).text(), "// mine");
});

pageTest("released links to exercise code and to a figure still open", BLANK, async ({ another }) => {
  for (const [name, read] of [["exercise-links.txt", (page) => code(page).text()], ["figure-links.txt", sketch.source]]) {
    const [file, hash] = lines(`a87a7fd8/${name}`)[0].split(" ");
    const page = await another({ hash });
    if (read === sketch.source) await sketch.openSource(page);
    await until(async () => (await read(page)) === fixture(`a87a7fd8/${file}`), file, 30_000);
  }
});

const FIGURE = fixture("a87a7fd8/figures/02.txt");

pageTest("a stored figure opens", profile({ figure: FIGURE, form: "lab" }), async ({ page }) => {
  await section(page, "Draw").click();
  await sketch.openSource(page);
  await eventually.equal(() => sketch.source(page), FIGURE);
});

/** A first-release session of `cascade`, whose default load has since changed. */
const FIRST_SESSION = stored("a3efe764/sessions.txt", 5);

// `tests/released` restores every release's sessions.
if (EXTENDED) pageTest("a session of the first release opens where it was left, also after a reload", profile(record(FIRST_SESSION)), async ({ page }) => {
  await expectState(page, FIRST_SESSION);
  await page.reload();
  await expectState(page, FIRST_SESSION);
});

const FIRST_PROGRESS = { ...record(FIRST_SESSION), "lesson-thruster": "1=0 3=2 2.0" };

// The test of the conversion at start-up has this format too.
if (EXTENDED) pageTest("lesson progress stored by the first release is migrated", profile(FIRST_PROGRESS, { hash: "#thruster/2" }), async ({ page }) => {
  await page.locator(".guided").waitFor();
  await page.waitForFunction(() => globalThis.localStorage["lightcone-progress-thruster"]?.startsWith("silence! >retry keys+ key-window "));
});

/**
 * Returns the local storage items written by a release, without the `lightcone-` key prefix.
 * @param {string} release
 */
function storage(release) {
  const items = Object.entries(JSON.parse(fixture(`${release}/local-storage.txt`)));
  return Object.fromEntries(items.map(([name, value]) => [name.replace("lightcone-", ""), value]));
}

const STORED = storage("9f2a4489");
const HAND_IN = fixture("9f2a4489/page.hand-in.txt");

/** Saves a hand-in from a page or frame and returns its text. */
const handIn = async (page) => (await savedHandIn(await openHandIn(page))).text;

/** Asserts that a hand-in has the same steps, marks and evidence for a lesson as the released one. The current step may differ. */
function assertHasLesson(text, release, id) {
  const released = fixture(`${release}/page.hand-in.txt`);
  const steps = (whole) => new RegExp(`^lesson ${id}\n(- .*\n)+`, "m").exec(whole)?.[0].replaceAll("- >", "- ");
  assert.ok(steps(released), id);
  assert.equal(steps(text), steps(released));
}

const withStored = journey("release 9f2a4489", profile(STORED, { hash: "#course" }));

withStored("dropped lessons open, and their progress and evidence are handed in", async ({ page }) => {
  // Open the lesson by its title, since its id `lab` may clash with a built-in route.
  await page.getByRole("link", { name: /The first lab.*done/ }).click();
  await page.getByRole("heading", { name: "Could Bob's doubt have caused Carol's order?" }).waitFor();
  const text = await handIn(page);
  for (const id of ["counter", "rumour", "week-1"]) assertHasLesson(text, "9f2a4489", id);
  assert.match(text, /^name Ada Lovelace$/m);
  assert.ok(text.includes(HAND_IN.slice(HAND_IN.indexOf("\nprogram "), HAND_IN.lastIndexOf("end\n"))), text);
  await page.keyboard.press("Escape");
});

withStored("stored sandbox programs and a released sandbox link still open", async ({ page }) => {
  const drafts = Object.keys(STORED).filter((name) => name.startsWith("program-"));
  const texts = drafts.map((name) => STORED[name].split("\n").slice(2).join("\n"));
  assert.equal(texts.length, 3);
  const shows = (text) => until(async () => (await code(page).text()) === text, text);
  const [hash, file, link] = lines("9f2a4489/program-links.txt")[0].split(" ");
  await page.evaluate((link) => (location.hash = link), link);
  await shows(fixture(`9f2a4489/${file}`));
  await button(page, "Share").click();
  await until(async () => hash.startsWith((await page.locator("#trace-hash").innerText()).replaceAll(" ", "") || "none"), hash);
  await page.keyboard.press("Escape");
  for (const text of texts) {
    await button(page, "Your programs").click();
    await page.getByRole("menuitem", { name: /^\/\/ (.*)/.exec(text)[1] }).click();
    await shows(text);
  }
});

const TITLE = "Week 3: Q&A, größer";

pageTest("a course's draft, first answers and a challenge's programs open, and are handed in", profile(storage("448f7403"), { hash: "#teach" }), async ({ page }) => {
  await eventually.equal(() => page.getByLabel("Course title").inputValue(), TITLE);
  await eventually.deepEqual(() => page.locator(".maker-order b").allTextContents(), ["Causes", "Who could have known?", "Code", "Ticket numbers"]);
  await page.evaluate(() => (location.hash = "#tickets"));
  const [typed] = /^text .*\n(\|.*\n)+/m.exec(fixture("448f7403/page.hand-in.txt"));
  await eventually.equal(() => code(page).text(), typed.replace(/^text .*\n|^\| ?/gm, "").trimEnd());
  await page.locator(".challenge-best").getByText("0.0 messages").waitFor();
  const text = await handIn(page);
  for (const id of ["rumour", "tickets"]) assertHasLesson(text, "448f7403", id);
  assert.match(text, /^number 1815$/m);
  assert.ok(text.includes(typed), text);
});

pageTest("a course's link opens its title, parts and lessons", { guided: true, query: lines("448f7403/course-link.txt")[0] }, async ({ page }) => {
  for (const name of [TITLE, "Retries & locks", "Code"]) await page.getByRole("heading", { name }).first().waitFor();
  const tiles = () => page.locator("main a.tile").evaluateAll((all) => all.map((tile) => tile.hash));
  await eventually.deepEqual(tiles, ["#thruster", "#ghost", "#challenge-ids"]);
});

test("released guide URLs resolve to an existing guide and section", () => {
  const moved = new Map(readFileSync(join(DIST, "guides/moved.txt"), "utf8").split("\n").map((line) => line.split(" ")));
  const addresses = ["448f7403", "d223fa9d", "9f7210a0", "2acc4a78", "60d23731", "e12f675f", "684979f7"].flatMap((release) => lines(`${release}/addresses.txt`)).filter((address) => address.startsWith("#teach/guide/"));
  assert.ok(addresses.length > 0);
  for (const address of addresses) {
    const place = address.replace("#teach/guide/", "");
    const [name, section] = (moved.get(place) ?? place).split("/");
    const file = join(DIST, `guides/${name}.md`);
    assert.ok(existsSync(file) && (!section || readFileSync(file, "utf8").includes(`{#${section}}`)), address);
  }
});

if (ALL) test("pack writes a released course in all three forms", (t) => {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-released-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const [html, scorm, zip] = ["course.html", "scorm.zip", "site.zip"].map((name) => join(folder, name));
  const course = fileURLToPath(new URL("../released/data/448f7403/course", import.meta.url));
  execFileSync(CLI, ["pack", "--lessons", course, "--site", DIST, "--html", html, "--scorm", scorm, "--zip", zip], { stdio: "pipe" });
  assert.ok(readFileSync(html, "utf8").includes('"lessons/tickets.md"'));
  for (const [archive, entry] of [[scorm, "imsmanifest.xml"], [zip, "index.html"]]) {
    const files = unzipSync(readFileSync(archive));
    assert.ok(entry in files, entry);
    assert.ok(strFromU8(files["course.txt"]).includes(`title: ${TITLE}\n`));
    assert.equal(strFromU8(files["lessons/tickets.md"]), fixture("448f7403/course/tickets.md"));
  }
});

/**
 * Stored work on two former steps: the correct answer to a step that moved to the released edition of `constellation`, and the
 * run that solved a retired goal.
 */
const GONE = {
  "name": "Ada",
  "progress-clock-sync": ">count hearsay+ crash+ summary",
  "evidence-clock-sync/hearsay": "run acts=AQIDAAEAAA",
  "evidence-clock-sync/crash": "answer 1",
};

pageTest("a moved step keeps its old URLs and its answer, and work on a retired step is preserved", profile(GONE, { hash: "#clock-sync/crash", released: ["d223fa9d/constellation"] }), async ({ page, another }) => {
  const go = (hash) => page.evaluate((hash) => (location.hash = hash), hash);
  const expectMoved = async (tab) => {
    await tab.waitForURL(/#constellation\/crash$/);
    await tab.getByRole("button", { name: /^Step 2 of \d+, done: Orion crashes/ }).and(tab.locator("[aria-current=step]")).waitFor();
  };
  const openFormerLesson = async () => {
    await go("#clock-sync/count");
    await page.getByRole("heading", { name: /^Vega's counter is 3/ }).waitFor();
  };
  await expectMoved(page);
  const numbered = await another({ hash: "#clock-sync/5" });
  await expectMoved(numbered);
  await numbered.close();
  for (const hash of ["#clock-sync/crash", "#clock-sync/5"]) {
    await openFormerLesson();
    await go(hash);
    await expectMoved(page);
  }

  // Answering makes the page rewrite the lesson's progress.
  await openFormerLesson();
  await answer(page, "6");
  const item = (name) => page.evaluate((name) => localStorage[`lightcone-${name}`], name);
  await eventually.match(() => item("progress-clock-sync"), /^>count\+ .* \| .*hearsay\+/);
  // Check before reloading, because the init script would restore a lost item.
  assert.equal(await item("evidence-clock-sync/hearsay"), GONE["evidence-clock-sync/hearsay"]);
  await page.reload();
  await started(page);
  await page.locator("#step-heading").waitFor();
  const text = await handIn(page);
  assert.match(text, /^lesson clock-sync\n(- .*\n)*- hearsay\+ run acts=AQIDAAEAAA$/m);
  assert.match(text, /^lesson constellation\n(- .*\n)*- >?crash\+ answer 1$/m);
  assert.match(await item("progress-clock-sync"), /^>count\+ .* \| .*hearsay\+/);
  assert.equal(await item("evidence-clock-sync/hearsay"), GONE["evidence-clock-sync/hearsay"]);
});

/** Serves local files as part of the site. `files` maps paths on the site to paths relative to this module. */
async function beside(context, files) {
  for (const [place, path] of Object.entries(files)) {
    const isWanted = (url) => decodeURIComponent(url.pathname) === MOUNT + place;
    await context.route(isWanted, (route) => route.fulfill({ path: fileURLToPath(new URL(path, import.meta.url)) }));
  }
}

/**
 * Returns the files of a release's course in the format that `beside` takes.
 * @param {string} release
 */
function teachersFiles(release) {
  const folder = `../released/data/${release}/course/`;
  const names = readdirSync(new URL(folder, import.meta.url));
  return Object.fromEntries(names.map((name) => [name.endsWith(".md") ? `lessons/${name}` : name, folder + name]));
}

pageTest("solved problems, an earlier edition's work, a drawn figure and a dare open, and are saved again", profile(storage("d223fa9d"), BLANK), async ({ context, another }) => {
  await beside(context, teachersFiles("d223fa9d"));
  const page = await another({ hash: "#problems/personal" });
  const go = (hash) => page.evaluate((hash) => (location.hash = hash), hash);
  await page.locator(".problem.is-right").waitFor();
  const text = (await savedBackup(await openHandIn(page))).text.replaceAll("- >", "- ").split("\n");
  const released = lines("d223fa9d/page.hand-in.txt").slice(1).map((line) => line.replace("- >", "- "));
  assert.deepEqual(released.filter((line) => !text.includes(line)), []);
  await page.keyboard.press("Escape");

  await go("#practice");
  for (const kind of ["lamport", "construct"]) await page.locator(`a[href^="#practice/${kind}/"]`).getByText("1 solved").waitFor();
  await page.locator('a[href="#practice/construct/2"]').waitFor();

  await go("#draw");
  await sketch.openSource(page);
  await eventually.equal(() => sketch.source(page), fixture("d223fa9d/figures/drawn.txt"));
  // A comment in the figure's source selects black and white.
  await eventually.equal(() => page.locator(".sketch .lane-name rect").first().getAttribute("fill"), "var(--panel)");
  const [file, link] = lines("d223fa9d/figure-links.txt").at(-1).split(" ");
  await go(link);
  await eventually.equal(() => sketch.source(page), fixture(`d223fa9d/${file}`));

  await go(lines("d223fa9d/play-links.txt")[0].split(" ")[0]);
  await eventually.match(() => page.locator(".order[aria-current=true]").textContent(), /paid, no goods/);
  await page.getByText(/^Task 2 of/).waitFor();
});

pageTest("the stored ladder, day challenge score, exams, unfinished work and figures load and are saved again", profile(storage("9f7210a0"), BLANK), async ({ context, another }) => {
  await beside(context, teachersFiles("9f7210a0"));
  const page = await another({ hash: "#step/oven" });
  const go = (hash) => page.evaluate((hash) => (location.hash = hash), hash);
  const moves = () => page.locator(".game-event").count();
  for (const name of [/^The oven, bug found in the fewest moves, fixed$/, /^The payment, bug found$/]) await page.getByRole("link", { name }).waitFor();
  await eventually.equal(moves, 2);
  const text = (await savedBackup(await openHandIn(page))).text.replaceAll("- >", "- ").split("\n");
  const released = lines("9f7210a0/page.hand-in.txt").slice(1).map((line) => line.replace("- >", "- "));
  assert.deepEqual(released.filter((line) => !text.includes(line)), []);
  await page.keyboard.press("Escape");

  await go("#puzzles-messages/chat");
  await page.getByRole("heading", { name: /chat/ }).waitFor();
  await eventually.equal(moves, 1);
  for (const [hash, typed] of [["#practice-lamport-set-2/medium", "8"], ["#practice/lamport/8/small", "9"]]) {
    await go(hash);
    await eventually.equal(() => page.locator(".problem-fields input").first().inputValue(), typed);
  }
  await page.getByText("2 solved · 2 right on the first try").waitFor();

  await go("#practice/exam/9/small/lamport,cut");
  await page.getByRole("heading", { name: "1 of 2 right" }).waitFor();
  await go("#practice/exam");
  await page.getByRole("link", { name: /Mock exam 7/ }).click();
  await eventually.equal(() => page.getByRole("textbox", { name: /entry in the vector timestamp of/ }).first().inputValue(), "9");

  await go("#draw");
  await sketch.openSource(page);
  const figures = Object.entries(storage("9f7210a0")).filter(([name]) => name.startsWith("figure-")).map(([, stored]) => stored.split("\n").slice(2).join("\n"));
  assert.equal(figures.length, 2);
  await eventually.equal(() => sketch.source(page), figures[1]);
  await button(page, "Your diagrams").click();
  await page.getByRole("menuitem").last().click();
  await eventually.equal(() => sketch.source(page), figures[0]);

  await go("#play/day:12");
  await button(page, "Skip to end").click();
  await eventually.deepEqual(async () => (await page.locator(".play-ending li b").allTextContents()).slice(2), ["26", "12"]);
});

pageTest("stored puzzle rounds, a custom fix and a classroom exam load, and the backup can be saved again", profile(storage("2acc4a78"), BLANK), async ({ context, another }) => {
  await beside(context, teachersFiles("2acc4a78"));
  const page = await another({ hash: "#course" });
  const go = (hash) => page.evaluate((hash) => (location.hash = hash), hash);
  const text = (await savedBackup(await openHandIn(page))).text.replaceAll("- >", "- ").split("\n");
  const released = lines("2acc4a78/page.hand-in.txt").slice(1).map((line) => line.replace("- >", "- "));
  assert.deepEqual(released.filter((line) => !text.includes(line)), []);
  await page.keyboard.press("Escape");

  await go("#teach/exam/1/key");
  await eventually.equal(() => page.locator(".paper-answer").count(), lines("2acc4a78/room-problems.txt").length);
  await go("#teach/exam");
  await eventually.equal(() => page.getByLabel("Points for Raft logs").inputValue(), "7");

  await go(lines("2acc4a78/fixes.txt").find((line) => /^#step\/deposit\/.* editor$/.test(line)).split(" ")[0]);
  await eventually.equal(() => code(page).text(), fixture("2acc4a78/programs/deposit-holds.txt"));
  await page.getByRole("link", { name: /, bug found in the fewest moves, bug found in the proposed patch, fixed$/ }).waitFor();
});

const MODULE = { query: lines("e12f675f/course-links.txt")[0] };

pageTest("a link with a module marker counts the stored records and exercises, and saves them again", profile(storage("e12f675f"), MODULE), async ({ page }) => {
  await page.getByText(/\b29 of 97\b/).first().waitFor();
  const text = (await savedBackup(await openHandIn(page))).text.replaceAll("- >", "- ").split("\n");
  const released = lines("e12f675f/page.hand-in.txt").slice(1).map((line) => line.replace("- >", "- "));
  // A lesson that the learner has not begun counts in its newest edition.
  const isExpected = (line) => !line.startsWith("edition ") || released.includes(`lesson ${line.split(" ")[1]}`);
  assert.deepEqual(released.filter((line) => isExpected(line) && !text.includes(line)), []);
});

const RUNS = lines("684979f7/protocol-links.txt").map((line) => line.split(" "));

pageTest("a stored run of a protocol resumes, and shared runs of protocols and drawings open", profile(storage("684979f7"), { hash: "#home/two-phase-commit" }), async ({ page }) => {
  const expectRun = async (id, hash) => {
    await page.waitForURL(new RegExp(`#home/${id}`));
    await eventually.equal(async () => (await share(page)).hash, hash);
  };
  await expectRun(...lines("684979f7/visited-protocols.txt")[0].split(" "));
  // Native tests open every link. The page must find a program for Paxos, and decode the plan of a drawing.
  for (const id of ["paxos", "drawing"]) {
    const [, hash, link] = RUNS.find(([protocol]) => protocol === id);
    await page.evaluate((link) => (location.hash = link), link);
    await expectRun(id, hash);
  }
});

pageTest("an embedded puzzle reports its id to the host page", profile(storage("2acc4a78"), { html: HOST.replace("#thruster/2", "#step/deposit") }), async ({ page }) => {
  await until(() => page.evaluate(() => globalThis.told.at(-1)?.puzzle), "the puzzle's id");
  assertContains(await page.evaluate(() => globalThis.told.at(-1)), { ready: true, screen: "step", puzzle: "deposit", done: true }, "won");
});

const LAUNCH_FILES = Object.fromEntries(readdirSync(new URL("../../www/scorm", import.meta.url)).map((name) => [name, `../../www/scorm/${name}`]));
const PLATFORM = `${COURSE}<iframe width="1300" height="800"></iframe>`;

const RUMOUR = "Could Bob's doubt have caused Carol's order?";

/** For each release's SCORM record, the heading at which it resumes and the scores that the release reported. */
const RECORDS = {
  "9f2a4489": { heading: RUMOUR, scores: ["counter 100", "rumour 100", "week-1 0"] },
  "448f7403": { heading: RUMOUR, scores: ["rumour 100", "tickets 100"] },
  "d223fa9d": { heading: "Stamp your own figure.", scores: ["aids 100", "batch 100", "beats 50", "challenge-ids 100", "crossed-letters 0", "fallacies 100", "practice-lamport 33.33", "problems 75"] },
  "9f7210a0": { heading: "Leave the old price in the shop.", scores: ["practice-lamport-set-2 33.33", "prices 100", "puzzles-messages 20"] },
  "60d23731": { heading: /PACELC/, scores: ["clock-sync 100", "fallacies 100", "five-outcomes 80", "puzzle-oven-fix 100", "telemetry 100"] },
  "e12f675f": {
    heading: /PACELC/,
    scores: [
      "exercise_lamport 100", "exercise_replica 100", "exercise_vector 100", "fallacies 100", "five-outcomes 100",
      "ghost 100", "lab_debris 100", "problem_construct 100", "puzzle_chat 100", "puzzle_door 100", "puzzle_oven 100",
    ],
  },
  // In the small size, only native tests read this record.
  ...(ALL && {
    "684979f7": {
      heading: /PACELC/,
      scores: [
        "constellation 100", "exercise_lamport 100", "exercise_replica 100", "exercise_vector 100", "fallacies 100",
        "five-outcomes 100", "ghost 100", "lab_debris 100", "problem_construct 100", "puzzle_chat 100", "puzzle_door 100",
        "puzzle_oven 100",
      ],
    },
  }),
};

/** The releases whose records the small size resumes: the oldest, and the first with a module's records and code. */
const SAMPLE_RECORDS = ["9f2a4489", "e12f675f"];

for (const [release, { heading, scores }] of Object.entries(RECORDS).filter(([release]) => EXTENDED || SAMPLE_RECORDS.includes(release))) {
  pageTest(`a SCORM record from release ${release} resumes a teacher's course`, { guided: true, html: PLATFORM, reducedMotion: "reduce" }, async ({ page, context }) => {
    await beside(context, { ...teachersFiles(release), ...LAUNCH_FILES });
    await page.addScriptTag({ content: readFileSync(new URL("node_modules/scorm-again/dist/scorm12.js", import.meta.url), "utf8") });
    const launch = ([record, address]) => {
      globalThis.API = new globalThis.Scorm12API({ logLevel: 5 });
      globalThis.API.loadFromJSON(record, "cmi");
      document.querySelector("iframe").src = address;
    };
    await page.evaluate(launch, [JSON.parse(fixture(`${release}/scorm.json`)), `${MOUNT}scorm.html`]);
    const course = page.frameLocator("iframe").frameLocator("iframe");
    await course.getByRole("heading", { name: heading }).waitFor();
    const objectives = () => page.evaluate(() => globalThis.API.cmi.objectives.childArray.map(({ id, score }) => `${id} ${score.raw}`));
    await until(async () => (await objectives()).sort().join() === scores.join(), "the released scores");
    const text = await handIn(course);
    // An objective such as `puzzle_oven` is not a lesson.
    for (const score of scores.filter((it) => !it.includes("_"))) assertHasLesson(text, release, score.split(" ")[0]);
  });
}

const TRANSLATED = { guided: true, html: COURSE, reducedMotion: "reduce", expectProblems: true };

pageTest("a released catalogue translates the page", TRANSLATED, async ({ context, another, problems }) => {
  await beside(context, { "languages/qps/words.txt": "../released/data/9f2a4489/translation.txt" });
  const page = await another({ query: "?lang=qps", hash: "#course" });
  await page.locator(".site-header > button.icon").last().click();
  // Check one string from the page's catalogue, shown in the header menu, and one that is compiled in.
  for (const name of ["top.lab", "scene.herd"]) {
    const text = lines("9f2a4489/translation.txt").find((line) => line.startsWith(`${name}: `)).split(": ")[1];
    await page.getByText(new RegExp(`${text}(?!\\d)`)).first().waitFor();
  }
  // The page requests other translation files that this fixture lacks, so ignore those 404 errors.
  assert.deepEqual(problems.filter((it) => !/^status 404: .*\/languages\/|^console error: .* 404/.test(it)), []);
});
