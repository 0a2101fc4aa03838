/*! Tests the page offline, after a failed request, with a stale cache, and in data-saver mode. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { firstUnlessExtended } from "./extended.mjs";
import { BLANK, DIST, pageTest } from "./harness.mjs";
import { MOUNT, serve } from "./serve.mjs";
import { button, eventually, section, started } from "./words.mjs";

const VISITOR = { ...BLANK, guided: true, expectProblems: true };

/**
 * Each screen's URL fragment, and a selector that matches once it has loaded. `#paxos` needs the interpreter, and
 * `#crossed-letters` needs the log reader.
 */
const SCREENS = [
  ["#step", ".game-target"],
  ["#draw", ".sketch .event"],
  ["#step/free/thruster", ".game-caption"],
  ["#paxos", "#step-heading"],
  ["#course", ".module"],
  ["#course/time/read", '.chapter [aria-busy="false"]'],
  ["#constellation", "#step-heading"],
  ["#write=vector", "#write .task span"],
  ["#crossed-letters", ".answer"],
  ["#practice/lamport/7", ".problem .lane"],
  ["#sandbox", ".cm-editor"],
  ["#challenges", 'main a[href^="#challenge-cas"]'],
  ["#teach", "body:has(course-maker input) .teach-guides a"],
  ["#teach/exam", ".room form"],
  ["#home/debris", "main.bench :is(canvas, svg):visible"],
  ["#play", "main .play-world"],
];

/** Runs in the page. Suspends the 2 s and 10 s prefetch timers until `elapse()` is called. */
function holdDelays() {
  const [set, held] = [setTimeout, []];
  globalThis.setTimeout = (then, delay, ...rest) => ([2000, 10_000].includes(delay) ? -held.push(then) : set(then, delay, ...rest));
  globalThis.elapse = () => {
    globalThis.setTimeout = set;
    held.forEach((then) => then());
  };
}

/** Returns the URLs of all loaded resources, separated by spaces. @param {import("playwright-core").Page} page */
const loaded = (page) => page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name).join(" "));

for (const start of firstUnlessExtended(["#course", "#home"])) pageTest(`once ${start} has finished loading, every screen opens with the server gone`, { ...VISITOR, prefetches: true, before: holdDelays }, async ({ page, context, allow, problems, t }) => {
  const server = await serve(DIST);
  t.after(server.close);
  allow(server.origin);
  await page.goto(server.origin + MOUNT + start);
  await started(page);
  await page.evaluate(() => globalThis.elapse());
  // This is the last file that `src/web/shell/prefetch.rs` fetches.
  await eventually.match(() => loaded(page), /guides\/index\.md/);
  await page.waitForFunction(() => customElements.get("code-editor") && customElements.get("course-maker"));
  assert.deepEqual(problems, []);
  await server.close();
  await context.setOffline(true);

  const failed = [];
  context.on("requestfailed", (request) => failed.push(new URL(request.url()).pathname.slice(MOUNT.length)));
  for (const [hash, shown] of SCREENS) {
    await page.evaluate((hash) => (location.hash = hash), hash);
    await page.locator(shown).first().waitFor();
    assert.doesNotMatch(await page.locator("body").innerText(), /not (be )?(down)?load/, hash);
  }
  // Some failures are expected: the page checks for a custom lesson named like a screen, and packing needs the server.
  assert.deepEqual(failed.filter((file) => file !== "pack.json" && !/^lessons\/(step|practice|challenges|lab|play)\.md/.test(file)), []);

  await page.evaluate(() => (location.hash = "#write=replica"));
  await page.getByText("Not written yet.").waitFor();
  await Promise.all([page.waitForEvent("download"), page.locator(".cargo-download button").click()]);

  // Verifying a fix normally starts a worker.
  await page.evaluate(() => (location.hash = "#constellation/rising-stamps"));
  await page.locator(".offers").getByText("let stamp = self.highest + 1;").click();
  await page.waitForFunction(() => localStorage["lightcone-evidence-constellation/rising-stamps"]);
});

pageTest("nothing is prefetched in data-saver mode", { guided: true, prefetches: true, before: `(${holdDelays})(); Object.defineProperty(navigator, "connection", { value: { saveData: true } });` }, async ({ page }) => {
  await page.evaluate(() => globalThis.elapse());
  await page.evaluate(() => (location.hash = "#draw"));
  await page.locator(".sketch").waitFor();
  await page.evaluate(() => fetch("icon.svg").then((answer) => answer.text()));
  assert.doesNotMatch(await loaded(page), /lessons\/fallacies|judge|chunk-step-\w+\.wasm/);
});

pageTest("the Lab loads its lesson and the interpreter only when the Lesson tab is opened", { guided: true, calm: true, prefetches: true, before: holdDelays }, async ({ page }) => {
  await section(page, "Lab").click();
  await page.waitForURL(/#home\/debris/);
  await page.locator(".is-debris").waitFor();
  await page.evaluate(() => fetch("icon.svg").then((answer) => answer.text()));
  assert.doesNotMatch(await loaded(page), /constellation|judge|reader/);
  await page.locator(".tools-toggle").click();
  await page.locator("#tab-lesson").click();
  await eventually.match(() => loaded(page), /constellation.*judge/);
});

pageTest("a cached page reloads automatically if a deployment has removed its modules", VISITOR, async ({ context, another }) => {
  const stale = readFileSync(join(DIST, "index.html"), "utf8").replace(/(lightcone-build" content=")\w+/, "$1old");
  let loads = 0;
  await context.route(/lightcone\/\?embed/, (route) => (loads++ ? route.fallback() : route.fulfill({ contentType: "text/html", body: stale })));
  await context.route(/\.wasm/, (route) => (loads > 1 ? route.fallback() : route.fulfill({ status: 404, body: "no" })));
  const page = await another({ query: "?embed", hash: "#draw", waitFor: ".sketch" });
  assert.deepEqual([loads, await page.locator(".loading-card").count()], [2, 0]);
});

pageTest("a failed request does not open a different puzzle, and Try again opens the requested one", VISITOR, async ({ context, another }) => {
  for (const [hash, file, times] of firstUnlessExtended([["#step/oven", /\/judge\.js/, 1], ["#step", /\/puzzles-messages\.md/, undefined]])) {
    await context.route(file, (route) => route.fulfill({ status: 404, body: "no" }), { times });
    const page = await another({ hash });
    await page.locator(".puzzles-waiting").getByText(/^The puzzles did not load/).waitFor();
    assert.equal(new URL(page.url()).hash, hash);
    await context.unroute(file);
    await button(page, "Try again").click();
    await page.locator(".game-place", { hasText: /^Puzzle 1 of 9.*The oven/ }).waitFor();
    await page.close();
  }
});
