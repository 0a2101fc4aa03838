/*! Tests the front page, the course map, lecture mode, and a lesson step that runs a different scene. */

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { EXTENDED, firstUnlessExtended } from "./extended.mjs";
import { BLANK, journey, pageTest } from "./harness.mjs";
import { outOfSight } from "./sight.mjs";
import { shownScene, tab } from "./lab.mjs";
import { at, button, choice, eventually, section, settled, step, toLab, until } from "./words.mjs";

const LESSONS = readdirSync(new URL("../../www/lessons", import.meta.url)).filter((file) => !/^(challenge-|practice-|puzzles-|five-outcomes)/.test(file)).length;

const visitor = (more = {}) => ({ guided: true, ...more });
const link = (page, name) => page.getByRole("link", { name });
const front = (page) => page.locator("main").getByRole("heading", { name: /^See why/ });

for (const [colorScheme, viewport] of firstUnlessExtended([["dark", { width: 390, height: 664 }], ["light", { width: 1366, height: 657 }]])) {
  pageTest(`the front page leads into the course, ${colorScheme}`, visitor({ colorScheme, viewport }), async ({ page, expectAccessible }) => {
    await page.locator("#boot").waitFor({ state: "detached" });
    if (EXTENDED) await expectAccessible();
    assert.deepEqual(await outOfSight(page, [".play-pitch .to-course", ".play-pitch .to-draw", ".play-pitch .to-protocols"]), []);
    assert.match(await page.locator(".to-protocols").innerText(), /Raft and other protocols/);
    const destinations = await page.locator('main a[href^="#"]').evaluateAll((all) => all.map((it) => it.getAttribute("href")));
    assert.deepEqual(destinations, ["#draw", "#home/raft", "#course", "#step", "#practice", "#teach"], "one invitation for each destination");
    const heights = await page.locator(".play-pitch a").evaluateAll((all) => all.map((it) => it.getBoundingClientRect().height));
    assert.ok(heights.every((height) => height < 36), `no link takes three lines: ${heights}`);
    await link(page, "Open the course").click();
    await eventually.equal(() => page.locator(".module .is-core").first().getAttribute("href"), "#fallacies");
    await page.getByText(/three parts and a project\. It takes about \d+ minutes/).waitFor();
    // The extra entry is the module's ending, which `LESSONS` does not count.
    await eventually.equal(() => page.locator(":is(.module, .further, .parts) .topic:not(.is-played)").count(), LESSONS + 1);
    await eventually.deepEqual(() => page.locator(".incident:has(svg) b").allTextContents(), ["The silent satellite", "The lost update", "Partition in Antarctica", "Constellation Clock Sync"]);
    const openParts = () => page.locator(".module details").evaluateAll((all) => all.map((it) => it.hasAttribute("open")));
    if (viewport.width < 700) {
      // Only the current part starts open, and a part's title folds or unfolds it.
      assert.deepEqual(await openParts(), [true, false, false, false]);
      await page.locator(".module h2").nth(1).click();
      assert.deepEqual(await openParts(), [true, true, false, false]);
      for (const nth of [1, 0]) await page.locator(".module h2").nth(nth).click();
    }
    await eventually.ok(() => page.locator(".outcome").evaluateAll((all) => all.length === 5 && all.every((it) => it.getBoundingClientRect().bottom <= innerHeight)), "the outcomes are on the first screen");
    if (EXTENDED) await expectAccessible();
    await eventually.ok(() => page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), "nothing reaches out of the window");
    if (viewport.width < 700) await page.locator(".module summary").first().click();
    await page.locator(".topic", { hasText: "Retries and idempotency" }).click();
    await choice(page, 2).click();
    await page.locator(".said.is-right").waitFor();
    await eventually.doesNotMatch(async () => (await page.locator(".guided-main").textContent()) + (await page.title()), /A retried command runs twice/);
    await page.goBack();
    await page.locator(".topic", { hasText: "Retries and idempotency" }).getByText(/^1 of \d+$/).waitFor({ state: "attached" });
    await page.goBack();
    await front(page).waitFor();
  });
}

const then = journey("the front page and the map", visitor({ hash: "#course", released: ["ghost"] }));

then("More lessons is collapsed by default, and search finds a lesson in it", async ({ page }) => {
  const shown = () => page.locator(".shelf a:visible").count();
  await page.getByText("More lessons").waitFor();
  await eventually.equal(shown, 0);
  await page.getByText("More lessons").click();
  await eventually.equal(shown, 7);
  await page.getByText("More lessons").click();
  await page.getByRole("searchbox").fill("chaos engineering");
  await page.locator(".found-lessons").getByRole("link", { name: /^Chaos engineering/ }).click();
  await page.waitForURL(/#chaos-day\//);
  await page.locator(".guided-stage:not(.is-stale)").waitFor();
  await settled(page);
});

then("the front page links to Puzzles, Draw, Raft, Practice and Teach, and #home/switches still opens its scene", { hash: "#home", waitFor: ".play-pitch" }, async ({ page }) => {
  await page.locator("#boot").waitFor({ state: "detached" });
  for (const [name, address] of [["Solve a puzzle", /#step/], ["Run your own diagram", /#draw$/], ["Run Raft and other protocols", /#home\/raft/], ["Test yourself", /#practice$/], ["For teachers", /#teach$/]]) {
    await page.evaluate(() => (location.hash = "#home"));
    await link(page, name).click();
    await page.waitForURL(address);
  }
  await page.evaluate(() => (location.hash = "#home/switches"));
  await eventually.equal(() => shownScene(page), "switches");
});

then("on a phone, each link beside the front page's title takes one line", { hash: "#home", waitFor: ".play-pitch" }, async ({ page }) => {
  const before = page.viewportSize();
  await page.setViewportSize({ width: 390, height: 664 });
  await settled(page);
  const lines = await page.locator(".play-pitch > a").evaluateAll((links) => links.map((link) => {
    const text = new Range();
    text.selectNodeContents(link);
    return new Set([...text.getClientRects()].map(({ top }) => top)).size;
  }));
  assert.deepEqual(lines, [1, 1, 1]);
  assert.deepEqual(await outOfSight(page, [".play-pitch > h1", ".play-pitch > a"]), []);
  await page.setViewportSize(before);
  await section(page, "Course").click();
});

then("lecture mode is controlled by keyboard, and Escape exits it", { hash: "#home", waitFor: ".play-pitch" }, async ({ page, expectAccessible }) => {
  await page.locator("#boot").waitFor({ state: "detached" });
  await section(page, "Teach").click();
  await link(page, "Try lecture mode").click();
  await page.locator(".is-lecture #step-heading").waitFor({ state: "attached" });
  await eventually.ok(async () => (await page.locator(".pic").boundingBox()).width > 1000);
  if (EXTENDED) await expectAccessible();
  const turn = async () => Number(await page.getByRole("slider", { name: "Time slider" }).inputValue());
  const asked = await turn();
  await page.keyboard.press(".");
  await until(async () => (await turn()) === asked + 1, "a turn is taken");
  await page.keyboard.press("ArrowRight");
  await page.locator(".ballot > .is-right").waitFor();
  await page.locator(".next").waitFor({ state: "attached" });
  await page.keyboard.press("ArrowRight");
  await page.waitForURL(/#thruster\/keys\/show$/);
  await page.keyboard.press("ArrowLeft");
  await page.waitForURL(/#thruster\/retry\/show$/);
  await page.keyboard.press("PageDown");
  await page.locator(".ballot > .is-right").waitFor();
  await page.keyboard.press("PageDown");
  await page.waitForURL(/#thruster\/keys\/show$/);
  await page.keyboard.press("PageUp");
  await page.waitForURL(/#thruster\/retry\/show$/);
  await page.keyboard.press("Escape");
  await page.waitForURL(/#thruster\/retry$/);
  await button(page, "More").click();
  await page.getByRole("menuitem", { name: "Lecture mode" }).click();
  await page.waitForURL(/#thruster\/retry\/show$/);
});

then("the user can leave a lesson for the course map while its table is being computed", { hash: "#ghost/3", waitFor: '#step-heading:has-text("Which remedy works")' }, async ({ page }) => {
  await page.locator(".answer").first().click();
  await page.locator(".board progress").waitFor();
  await page.getByRole("link", { name: "Course", exact: true }).click();
  await until(async () => page.workers().length === 0, "the workers have ended");
  // Wait for the table's timer, which fires once more.
  await page.waitForTimeout(1000);
  await page.locator(".incident").first().click();
  await page.locator("#step-heading").waitFor();
});

const TWO_SCENES = readFileSync(new URL("../system/course/two-scenes.md", import.meta.url), "utf8");
const HOST = `<!doctype html><link rel="icon" href="data:,"><main>Week 3</main>
<script>addEventListener("message", ({ data }) => (globalThis.told = data.lightcone));</script>`;

// `tests/system/course.rs` plays and restores this lesson.
if (EXTENDED) pageTest("a step that runs a different scene still belongs to its own lesson", visitor({ html: HOST }), async ({ page: host, context, another }) => {
  await context.route(/lessons\/thruster\.md/, (route) => route.fulfill({ body: TWO_SCENES }));
  const page = await another({ hash: "#thruster/1" });
  const question = page.getByRole("heading", { name: "Does Bob read the letter?" });
  await button(page, "Next").click();
  await button(page, "Yes").click();
  await page.getByRole("heading", { name: "Letters read by Bob: 1." }).waitFor();
  const address = page.url();
  assert.match(address, /#thruster\/2$/);
  await eventually.deepEqual(() => page.evaluate(() => [localStorage["lightcone-progress-thruster"], localStorage["lightcone-progress-crossed-letters"] ?? null]), ["1+ >2+ 3 4", null]);
  await page.reload();
  await question.waitFor();
  // A URL without a fragment resumes a session stored by an earlier release.
  await page.evaluate(() => localStorage.removeItem("lightcone-last-lesson"));
  await page.goto(address.split("#")[0]);
  await question.waitFor();
  await toLab(page);
  await page.getByRole("tab", { name: "Lesson", exact: true }).waitFor();
  await page.reload();
  await tab(page, "Lesson");
  await question.waitFor();
  await eventually.equal(() => shownScene(page), "crossed-letters");
  await host.evaluate((src) => document.body.append(Object.assign(document.createElement("iframe"), { src })), address.replace("#", "?embed#"));
  await until(() => host.evaluate(() => globalThis.told?.lesson === "thruster" && globalThis.told.step === 2), "the host is told the lesson");
});

pageTest("search finds a lesson by an italic term before the lesson file has loaded", visitor({ waitFor: null, html: "<!doctype html><link rel=icon href=data:,>" }), async ({ context, another }) => {
  await context.route("**/lessons/**", () => {});
  const page = await another({ hash: "#course" });
  await page.locator("#boot").waitFor({ state: "detached" });
  await page.getByRole("searchbox").fill("BULKHEAD");
  await page.getByText("Not all lessons are loaded yet.").waitFor();
  await eventually.deepEqual(() => page.locator(".found-lessons a").allInnerTexts(), ["Cascading failure"]);
  await page.getByRole("searchbox").fill("zebra");
  await page.getByText(/^Nothing was found/).waitFor();
});

/** Runs in the page. Postpones the autosave timer, so that the session is saved only when the page is left. */
function storeLate() {
  const set = setTimeout;
  globalThis.setTimeout = (then, millis, ...rest) => set(then, millis === 500 ? 600_000 : millis, ...rest);
}

pageTest("visiting the front page does not change the Lab's session", { hash: "#thruster/start/lab", reducedMotion: "no-preference", before: storeLate }, async ({ page }) => {
  await step(page, 3);
  await page.evaluate(() => (location.hash = "#home"));
  await page.locator(".play-faults .switch").first().click();
  await page.keyboard.press(".");
  await page.reload();
  await page.locator("#boot").waitFor({ state: "detached" });
  await front(page).waitFor();
  await page.evaluate(() => (location.hash = "#lab"));
  await page.waitForURL(/#thruster\/silence\/lab$/);
  await at(page, 3);
});

pageTest("a lesson's address does not show the front page while the program loads", visitor(BLANK), async ({ context, another }) => {
  await context.route(/\.wasm/, () => {});
  for (const [hash, isShown] of [["#thruster/2", false], ["#home", true]]) {
    const page = await another({ hash, waitFor: "#boot-says" });
    await eventually.equal(() => page.locator("#boot h1").isVisible(), isShown, hash);
  }
});
