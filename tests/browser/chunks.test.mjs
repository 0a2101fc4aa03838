/*! Tests code splitting in the release build: what each screen loads, and slow, missing or outdated chunks. */

import assert from "node:assert/strict";
import { readFileSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { EXTENDED, firstUnlessExtended } from "./extended.mjs";
import { BLANK, DIST, IS_RELEASE, pageTest } from "./harness.mjs";
import { chooseScene, shownScene, tools } from "./lab.mjs";
import { MOUNT } from "./serve.mjs";
import { settled } from "./waiting.mjs";
import { grid, mouse } from "./sketch.mjs";
import { button, eventually, section, started } from "./words.mjs";

const VISITOR = { ...BLANK, guided: true, calm: true };
const FILES = readdirSync(DIST).filter((name) => name.endsWith(".wasm"));
const RUN = ".is-protocol .lab-verdicts li";
const MAIN = /\/lightcone-\w+\.wasm/;
const ONLY_LESSONS = /\/chunk-extras-lessons-\w+\.wasm/;
const ONLY_PANELS = /\/chunk-extras-panels-\w+\.wasm/;
const ONLY_LAB = /\/chunk-extras-lab-language-panels-\w+\.wasm/;

const source = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");

/** The download size limits in KB for this build, by address. */
const LIMITS = Object.fromEntries(
  [...source("xtask/src/page/limits.txt").matchAll(/^(#\S+) +(\d+) +(\d+)$/gm)].map(([, address, release, ci]) => [address, Number(IS_RELEASE ? release : ci)]),
);

const PROTOCOLS = readdirSync(new URL("../../src/course/protocols/catalogue", import.meta.url)).map((id) => `#home/${id}`);

const chunksOf = (point) => FILES.filter((name) => name.startsWith("chunk-") && name.split("-").includes(point));
const card = (page) => page.locator(".loading-card");
const drawn = (page) => page.locator(".sketch :is(.event, .arrow) title").allTextContents();

/** Delays responses to requests that match `pattern` until the returned function is called. */
async function hold(context, pattern) {
  const { promise: released, resolve: release } = Promise.withResolvers();
  await context.route(pattern, (route) => released.then(() => route.fallback()).catch(() => {}));
  return release;
}

/** Opens Draw, draws a message, and returns the page with the names of what is drawn. */
async function withDrawing(another) {
  const page = await another({ hash: "#draw" });
  await button(page, "Clear").click();
  await eventually.deepEqual(() => drawn(page), []);
  const at = await grid(page);
  await mouse(page).drag(at(0, 1), at(1, 5));
  await eventually.equal(async () => (await drawn(page)).length, 3);
  return [page, await drawn(page)];
}

pageTest("a screen requests all its modules before the main module arrives, and none of another screen's", VISITOR, async ({ context, page, url }) => {
  const judge = FILES.filter((name) => name.startsWith("judge-"));
  for (const [hash, wanted, shown] of [
    ["", chunksOf("play"), "main .play-world"],
    // Like the front page, Draw needs only the chunks of one split point.
    ...(EXTENDED ? [["#draw", chunksOf("draw"), ".sketch"]] : []),
    ["#step", [...chunksOf("step"), ...judge, "puzzles-messages.md"], ".game-caption"],
    ["#thruster", [...chunksOf("lessons"), "thruster.md"], ".answer"],
    ["#teach", chunksOf("extras"), ".teach-guides a"],
    ["#home/paxos", chunksOf("lab"), RUN],
  ]) {
    assert.ok(wanted.length > 0, hash);
    await page.goto(url);
    const asked = [];
    const note = (request) => asked.push(new URL(request.url()).pathname.split("/").at(-1));
    page.on("request", note);
    const release = await hold(context, MAIN);
    await page.goto(new URL(`/course/week-3/lightcone/${hash}`, url).href, { waitUntil: "commit" });
    await eventually.deepEqual(() => wanted.filter((name) => !asked.includes(name)), [], hash);
    release();
    await page.locator(shown).first().waitFor();
    page.off("request", note);
    await context.unroute(MAIN);
    const counted = asked.filter((name) => wanted.includes(name) || /^(chunk|judge)-.*wasm$/.test(name));
    assert.deepEqual(counted.sort(), wanted.sort(), `${hash} loads each once`);
  }
});

// The build checks every route's files against the same limits.
for (const [hash, shown, limit = LIMITS[hash]] of firstUnlessExtended([
  ["#play", "main .play-world"],
  ["#draw", ".sketch .event"],
  ["#step", ".game-target"],
  ["#thruster", ".answer"],
  ["#lab", ".is-debris", LIMITS["#home/debris"]],
  ["#home/debris", ".is-debris"],
  ...PROTOCOLS.map((hash) => [hash, RUN, LIMITS["#home/PROTOCOL"]]),
])) {
  pageTest(`the files that the browser requests for ${hash} are within its download size limit`, VISITOR, async ({ context, another, note }) => {
    const files = new Set();
    const record = (request) => files.add(new URL(request.url()).pathname.slice(MOUNT.length) || "index.html");
    context.on("request", record);
    const page = await another({ hash });
    await page.locator(shown).first().waitFor();
    await page.waitForLoadState("networkidle");
    await settled(page);
    context.off("request", record);
    const size = [...files].reduce((sum, file) => sum + statSync(join(DIST, IS_RELEASE ? `${file}.br` : file)).size, 0) / 1000;
    note(`${size} of ${limit} KB`);
    assert.ok(size <= limit, `${size} KB: ${[...files].join(" ")}`);
  });
}

// The small size retries the chunks of the lessons, the panels and the Lab.
if (EXTENDED) pageTest("an exercise opens when its failed chunk has been retried", { ...VISITOR, expectProblems: true }, async ({ context, another }) => {
  await context.route(/\/chunk-extras-\w+\.wasm/, (route) => route.fulfill({ status: 503, body: "no" }));
  const page = await another({ hash: "#course" });
  await page.locator('.course-extras a[href="#write=causal"]').click();
  await eventually.match(() => card(page).innerText(), /^Could not load this part of Lightcone\. .* 503 /);
  await context.unroute(/\/chunk-extras-\w+\.wasm/);
  await button(page, "Try again").click();
  await page.locator("#write .write").waitFor();
});

// `network.test.mjs` opens every screen after the prefetch.
if (EXTENDED) pageTest("remaining modules are prefetched when idle, so other screens open without further module downloads", { guided: true, prefetches: true }, async ({ context, page }) => {
  const loaded = () => page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name.split("/").at(-1)));
  const rest = FILES.filter((name) => /^(chunk|judge)-/.test(name));
  await eventually.deepEqual(() => loaded().then((names) => rest.filter((name) => !names.includes(name))), []);
  await context.route(/\.wasm/, (route) => route.abort());
  for (const [name, shown] of [["Puzzles", ".game-caption"], ["Draw", ".sketch"], ["Lab", ".is-debris"], ["Course", ".course main"], ["Teach", ".teach-guides"]]) {
    await section(page, name).click();
    await page.locator(shown).waitFor();
  }
});

pageTest("a slow chunk shows a labelled progress bar, and does not override a later navigation", VISITOR, async ({ context, another, expectAccessible }) => {
  const release = await hold(context, ONLY_LESSONS);
  const page = await another({});
  await section(page, "Course").click();
  await card(page).filter({ hasText: "Loading the lessons…" }).getByRole("progressbar").waitFor();
  await expectAccessible({ page, include: ".loading-card" });
  await section(page, "Draw").click();
  await page.locator(".sketch").waitFor();
  release();
  await page.evaluate(() => globalThis.lightconeLoader.load("lessons"));
  assert.deepEqual([new URL(page.url()).hash, await page.locator(".sketch").count(), await card(page).count()], ["#draw", 1, 0]);
  await page.goBack();
  await page.locator(".course main").waitFor();
});

pageTest("a failed chunk can be retried without losing work", { ...VISITOR, expectProblems: true }, async ({ context, another }) => {
  await context.route(ONLY_LESSONS, (route) => route.fulfill({ status: 503, body: "no" }));
  const [page, figure] = await withDrawing(another);
  await section(page, "Course").click();
  await eventually.match(() => card(page).innerText(), /^Could not load the lessons\. .* 503 /);
  await context.unroute(ONLY_LESSONS);
  // Some servers return the index page for any missing file.
  await context.route(ONLY_LESSONS, (route) => route.fulfill({ contentType: "text/html", body: "<!doctype html>" }));
  await button(page, "Try again").click();
  await eventually.match(() => card(page).innerText(), /incomplete or damaged/);
  await context.unroute(ONLY_LESSONS);
  await button(page, "Try again").click();
  await page.locator(".course main").waitFor();
  await page.goBack();
  await page.locator(".sketch").waitFor();
  assert.deepEqual([await drawn(page), await card(page).count()], [figure, 0]);
});

pageTest("a tab opened before a deployment shows a notice, reloads to the requested screen and keeps its work", { ...VISITOR, expectProblems: true }, async ({ context, another }) => {
  await context.route(ONLY_LESSONS, (route) => route.fulfill({ status: 404, body: "no" }));
  const [page, figure] = await withDrawing(another);
  const newer = readFileSync(join(DIST, "index.html"), "utf8").replace(/(lightcone-build" content=")\w+/, "$1new");
  await context.route(/lightcone\/$/, (route) => route.fulfill({ contentType: "text/html", body: newer }));
  await section(page, "Course").click();
  await card(page).getByText("Lightcone has been updated").waitFor();
  await context.unroute(ONLY_LESSONS);
  await page.locator(".course main").waitFor();
  assert.equal(await page.locator("meta[name=lightcone-build]").getAttribute("content"), "new");
  await section(page, "Draw").click();
  await eventually.deepEqual(() => drawn(page), figure);
});

pageTest("puzzles and lessons work when the server does not send the application/wasm type", VISITOR, async ({ context, another }) => {
  await context.route(/\.wasm/, (route) => route.fulfill({ contentType: "application/octet-stream", path: join(DIST, route.request().url().split("/").at(-1)) }));
  const page = await another({ hash: "#step" });
  await page.locator(".game-caption").waitFor();
  await page.evaluate(() => (location.hash = "#thruster"));
  await page.locator(".answer").first().waitFor();
});

pageTest("a puzzle that has just loaded does not overwrite the address of the next screen", VISITOR, async ({ context, another }) => {
  const release = await hold(context, /\/judge-\w+\.wasm/);
  const page = await another({ hash: "#step" });
  await started(page);
  const releaseDraw = await hold(context, /\/chunk-draw-\w+\.wasm/);
  await section(page, "Draw").click();
  release();
  await page.locator(".game-caption").waitFor();
  assert.equal(new URL(page.url()).hash, "#draw");
  releaseDraw();
  await page.locator(".sketch").waitFor();
});

pageTest("using the class before init() throws an error that mentions init(), and the front page keeps working", { guided: true }, async ({ page }) => {
  const [refusals, turns] = await page.evaluate(async () => {
    const { default: init, Lightcone } = await import(new URL("lightcone.js", location.href).href);
    const early = await Promise.allSettled([async () => new Lightcone("crossed-letters"), async () => Lightcone.scenes()].map((call) => call()));
    await init();
    return [early.map(({ reason }) => String(reason)), new Lightcone("crossed-letters").step(4)];
  });
  for (const refusal of refusals) assert.match(refusal, /^Error: .*init\(\)/);
  assert.equal(turns, 4);
  await section(page, "Draw").click();
  await page.locator(".sketch").waitFor();
});

/** Refuses the chunks that match `pattern`, does `act`, expects the error for `what`, and then retries successfully. */
async function withRetry(context, page, pattern, what, act) {
  await context.route(pattern, (route) => route.fulfill({ status: 503, body: "no" }));
  // A key can reach the page before the route does, but a script cannot.
  await settled(page);
  const acted = act();
  await eventually.match(() => card(page).innerText(), new RegExp(`^Could not load ${what}\\. .* 503 `));
  await context.unroute(pattern);
  await button(page, "Try again").click();
  await acted;
}

const THRIFTY = { ...VISITOR, expectProblems: true };
const goTo = (page, hash) => page.evaluate((hash) => (location.hash = hash), hash);

async function toLessonView(page) {
  await tools(page);
  await button(page, "Lesson view").click();
}

async function chooseView(page, name) {
  await button(page, "View").click();
  await page.getByRole("menuitemradio", { name }).click();
}

for (const [way, pattern, what, act, shown] of firstUnlessExtended([
  ["a lesson's address", ONLY_LESSONS, "the lessons", (page) => goTo(page, "#herd"), ".guided .answer"],
  ["the rule panel", ONLY_PANELS, "this view", (page) => button(page, "Rule").click(), ".rule-code"],
  ["a lesson's address in the Lab", ONLY_LESSONS, "the lessons", (page) => goTo(page, "#herd/1/lab"), ".scene[data-id=herd]"],
  ["the gallery's list", ONLY_LESSONS, "the lessons", (page) => chooseScene(page, "herd"), ".scene[data-id=herd]"],
  ["the button to the lesson", ONLY_LESSONS, "the lessons", toLessonView, ".guided #step-heading"],
  ["the palette", ONLY_LESSONS, "the lessons", (page) => page.keyboard.press("Control+k"), "#palette[open] input"],
  ["an instrument", ONLY_PANELS, "this view", (page) => chooseView(page, "Lesson picture"), ".instrument-twin td"],
  ["the inspector", ONLY_PANELS, "this view", (page) => page.keyboard.press("i"), ".inspector-body"],
  ["an address with the rule panel", ONLY_PANELS, "this view", (page) => goTo(page, "#home/raft/rule"), ".rule-code"],
], 2)) {
  pageTest(`from a protocol, ${way} waits for its code, and a failed download can be retried`, THRIFTY, async ({ context, another }) => {
    const page = await another({ hash: "#home/raft", waitFor: RUN });
    await withRetry(context, page, pattern, what, () => act(page));
    await page.locator(shown).first().waitFor({ state: "attached" });
  });
}

pageTest("a step's headline gives the node's reason as soon as the rules have arrived", VISITOR, async ({ context, another }) => {
  const release = await hold(context, ONLY_PANELS);
  const page = await another({ hash: "#home/two-phase-commit", waitFor: RUN });
  const headline = () => page.locator(".stage-caption").innerText();
  await button(page, "Step back").click();
  await page.locator(".rule-panel").waitFor();
  const plain = await headline();
  release();
  await page.locator(".rule-code").waitFor();
  await eventually.ok(async () => (await headline()) !== plain);
});

pageTest("running a drawing downloads the Lab, but not the lessons", VISITOR, async ({ another }) => {
  const page = await another({ hash: "#draw" });
  await button(page, "Run").click();
  await page.locator(".is-drawing").waitFor();
  await settled(page);
  const loaded = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name).join(" "));
  assert.match(loaded, ONLY_LAB);
  assert.doesNotMatch(loaded, ONLY_LESSONS);
});

pageTest("from a lesson, the Lab waits for its code", THRIFTY, async ({ context, another }) => {
  const page = await another({ hash: "#thruster", waitFor: ".answer" });
  await withRetry(context, page, ONLY_LAB, "the Lab", () => goTo(page, "#home/raft"));
  await page.locator(RUN).first().waitFor();
});

pageTest("a stored session whose scene is not among the Lab's is restored, not set aside", VISITOR, async ({ another }) => {
  const page = await another({ hash: "#home/raft", waitFor: RUN });
  await chooseScene(page, "herd");
  await page.evaluate(() => history.replaceState(history.state, "", "#lab"));
  await page.reload();
  await started(page);
  assert.deepEqual([await shownScene(page), await button(page, "Download backup").count()], ["herd", 0]);
});

pageTest("a script in the Lab adds only the missing chunks, and its link to another scene opens from a protocol's address", VISITOR, async ({ another }) => {
  const first = await another({ hash: "#home/raft", waitFor: RUN });
  const [link, instances] = await first.evaluate(async () => {
    const { instantiate } = WebAssembly;
    let count = 0;
    WebAssembly.instantiate = (...all) => {
      count += 1;
      return instantiate(...all);
    };
    const { default: init, Lightcone } = await import(new URL("lightcone.js", location.href).href);
    await init();
    return [new Lightcone("herd").link.split("#").at(-1), count];
  });
  // Instantiating one of the Lab's chunks again would reset its data.
  assert.equal(instances, chunksOf("lessons").filter((name) => !chunksOf("lab").includes(name)).length);
  await first.close();
  const page = await another({ hash: `#home/raft/${link}` });
  await eventually.equal(() => shownScene(page), "herd");
});

pageTest("Try again replaces a request that is still pending", THRIFTY, async ({ context, another }) => {
  const page = await another({ hash: "#draw", waitFor: ".sketch" });
  const pending = chunksOf("lessons").find((name) => !ONLY_LESSONS.test(`/${name}`) && !chunksOf("draw").includes(name));
  let requests = 0;
  await context.route(`**/${pending}`, (route) => requests++ && route.fallback());
  await context.route(ONLY_LESSONS, (route) => route.abort(), { times: 1 });
  await section(page, "Course").click();
  await eventually.match(() => card(page).innerText(), /^Could not load the lessons\. The server does not answer/);
  await button(page, "Try again").click();
  await page.locator(".course main").waitFor();
});
