/*! Tests the chapters' live figures: dragging, playback, the keyboard, touch, print, and that they save nothing. */

import assert from "node:assert/strict";
import { follow, journey, pageTest } from "./harness.mjs";
import { button, eventually, settled, stored } from "./words.mjs";

const LAPTOP = { guided: true, viewport: { width: 1366, height: 657 } };
const PHONE = { guided: true, viewport: { width: 390, height: 664 }, touch: true };

const CLOCK = '#last-write-wins/lost-write "two-clocks.ahead"';
const GUARDS = '#vendor/both-leave "handles"';

/**
 * Opens a chapter that has one figure for each link target. Returns the page and the figures. A page downloads each chapter once,
 * so other targets need another `id`.
 */
async function openChapter({ context, page }, { viewport }, targets, id = "time") {
  const body = ["# Title", "## Figures {#figures}", ...targets.map((target) => `![Caption](${target})`), "Text. ".repeat(900)].join("\n\n");
  await context.route(`**/chapters/${id}.md*`, (route) => route.fulfill({ body }));
  // Coming from another screen resets the figures and the reader's place.
  await page.evaluate(() => (location.hash = "#practice"));
  await page.locator(".practice-kinds").waitFor();
  await page.setViewportSize(viewport);
  await follow(page, `#course/${id}/read`);
  await page.locator('.chapter article[aria-busy="false"]').waitFor();
  return [page, ...(await page.locator("figure").all())];
}

const shown = (figure) => Promise.all([".chapter-picture > svg", "canvas"].map((it) => figure.locator(it).isVisible()));
const pixels = (figure) => figure.locator("canvas").evaluate((canvas) => canvas.toDataURL());
const time = (figure) => figure.getByRole("slider", { name: "Time" });
const storage = (page) => page.evaluate(() => JSON.stringify({ ...localStorage }));

async function middle(element) {
  await element.evaluate((it) => it.scrollIntoView({ block: "center" }));
  const { x, y, width, height } = await element.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

const then = journey("live figures", { ...LAPTOP, hash: "#practice" });

then("dragging changes a figure, Reset and print show the still, and nothing is saved or moved", async (open) => {
  const [page, clock, guards] = await openChapter(open, LAPTOP, [CLOCK, GUARDS]);
  await stored(page);
  const height = () => page.evaluate(() => document.documentElement.scrollHeight);
  const before = [await storage(page), await height(), page.url()];
  const drag = async (figure, by) => {
    const { x, y } = await middle(figure.locator(".instrument-handle"));
    await page.mouse.move(x, y);
    await page.mouse.down();
    await page.mouse.move(x + by, y, { steps: 4 });
    await page.mouse.up();
  };
  const value = clock.locator(".figure-control output");
  assert.deepEqual([await shown(clock), await value.textContent()], [[true, false], "40 ms"]);
  await drag(clock, 300);
  await eventually.equal(() => value.textContent(), "0");
  assert.deepEqual(await shown(clock), [false, true]);
  await eventually.match(() => clock.getByRole("status").textContent(), /Valve closed/);
  await clock.getByRole("slider", { name: /clock offset/ }).first().press("End");
  await eventually.match(() => clock.getByRole("status").textContent(), /Tank overflows/);
  await drag(guards, -200);
  await eventually.match(() => guards.getByRole("status").textContent(), /the door is guarded/);

  const light = await pixels(clock);
  await page.emulateMedia({ colorScheme: "dark" });
  await eventually.ok(async () => (await pixels(clock)) !== light);
  await page.emulateMedia({ media: "print" });
  assert.deepEqual([await shown(clock), await button(clock, "Reset").isVisible()], [[true, false], false]);
  await page.emulateMedia({ media: "screen" });

  await button(clock, "Reset").click();
  await eventually.deepEqual(async () => [await shown(clock), await value.textContent()], [[true, false], "40 ms"]);
  await stored(page);
  assert.deepEqual([await storage(page), await height(), page.url()], before);
});

then("figures work by keyboard, and only one plays, while it is in the window", { alone: true }, async (open) => {
  const tall = { ...LAPTOP, viewport: { width: 1366, height: 1500 } };
  const targets = [GUARDS, '#ghost/keep-it-out "ghost.remedy: none, tokens-at-writes"', "#crossed-letters/find-concurrent", '#ghost/wakes-up "ghost.unknown"'];
  const [page, guards, ghost, letters, unknown] = await openChapter(open, tall, targets, "networks");
  assert.deepEqual([await unknown.getByRole("button").allTextContents(), await unknown.getByRole("slider").count()], [["Play", "Reset"], 1]);

  await letters.getByRole("application").press("ArrowRight");
  await eventually.match(() => letters.getByRole("status").textContent(), /Alice/);
  await guards.locator(".instrument-handle").press("Home");
  await eventually.match(() => guards.getByRole("status").textContent(), /the door is guarded/);
  await button(ghost, "no fix").press("Enter");
  await eventually.match(() => ghost.getByRole("status").textContent(), /An addition is lost/);
  await time(guards).press("Home");
  await eventually.equal(() => time(guards).getAttribute("aria-valuetext"), "0.000 s");

  await button(guards, "Play").press("Enter");
  await eventually.notEqual(() => time(guards).inputValue(), "0");
  await button(ghost, "Play").press("Enter");
  await button(guards, "Play").waitFor();
  await eventually.notEqual(() => time(ghost).inputValue(), "100");
  await page.evaluate(() => scrollTo(0, document.documentElement.scrollHeight));
  await button(ghost, "Play").waitFor();
  for (const figure of [guards, ghost]) assert.notEqual(await time(figure).inputValue(), "100");
});

then("a double click on Play plays to the end, and a reload keeps the reader's place", { alone: true }, async (open) => {
  const [page, , guards] = await openChapter(open, LAPTOP, [CLOCK, GUARDS]);
  await middle(guards);
  await button(guards, "Play").dblclick();
  await eventually.equal(() => time(guards).inputValue(), "100");
  assert.deepEqual(await shown(guards), [false, true]);
  const top = () => guards.evaluate((it) => Math.round(it.getBoundingClientRect().top));
  const before = await top();
  await page.reload();
  await page.locator('.chapter article[aria-busy="false"]').waitFor();
  await eventually.equal(top, before);
});

then("a figure keeps its value after Back, and a link to the chapter resets it", { alone: true }, async (open) => {
  const [page, clock] = await openChapter(open, LAPTOP, [CLOCK, GUARDS]);
  const slider = clock.locator(".figure-control input");
  const initial = await slider.inputValue();
  await slider.press("Home");
  await eventually.deepEqual(() => shown(clock), [false, true]);
  const changed = await slider.inputValue();
  assert.notEqual(changed, initial);
  for (const [comeBack, value] of [[() => page.goBack(), changed], [() => page.evaluate(() => (location.hash = "#course/time/read")), initial]]) {
    await clock.getByRole("link").click();
    await page.locator("#step-heading").waitFor();
    await comeBack();
    await eventually.equal(() => slider.inputValue(), value);
  }
});

then("a change replays the run unless motion is reduced, and Reset returns to the first frame", { alone: true }, async (open) => {
  const [page, ghost, guards] = await openChapter(open, LAPTOP, ['#ghost/keep-it-out "ghost.remedy: none, tokens-at-writes; first 5s"', GUARDS], "agreement");
  const state = async () => [await time(ghost).getAttribute("aria-valuetext"), await shown(ghost)];
  assert.deepEqual(await state(), ["5.000 s", [false, true]]);
  await button(ghost, "no fix").click();
  assert.deepEqual([await time(ghost).inputValue(), await button(ghost, "Pause").count()], ["100", 0]);
  await button(ghost, "Reset").click();
  await eventually.deepEqual(state, ["5.000 s", [false, true]]);

  await page.emulateMedia({ reducedMotion: "no-preference" });
  await button(ghost, "no fix").click();
  await button(ghost, "Pause").waitFor();
  await eventually.match(() => ghost.getByRole("status").textContent(), /An addition is lost/);
  const { x, y } = await middle(guards.locator(".instrument-handle"));
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x - 200, y, { steps: 4 });
  await page.mouse.up();
  await button(guards, "Pause").waitFor();
  await eventually.match(() => guards.getByRole("status").textContent(), /the door is guarded/);
});

then("a scenario steps through its captions, and its link opens the chosen one in the Lab", { alone: true, reducedMotion: "reduce" }, async (open) => {
  const [page, paxos] = await openChapter(open, LAPTOP, ['#home/paxos/scenario=bo-adopts-rome "scenarios: bo-adopts-rome, promises-ignored"'], "consensus");
  const narration = () => paxos.locator(".figure-narration").textContent();
  assert.match(await narration(), /Then she crashes/);
  await button(paxos, "Next").click();
  await eventually.match(narration, /Rome is now chosen/);
  await button(paxos, "Promises ignored").click();
  await eventually.match(narration, /so Rome is chosen/);
  await paxos.getByRole("link", { name: "Open it in the Lab" }).click();
  await eventually.match(() => page.locator(".stage-headline").innerText(), /A majority has accepted Rome in ballot 1/);
  assert.equal(new URL(page.url()).hash, "#home/paxos/scenario=promises-ignored");
});

const hideScrollEnd = () => addEventListener("scrollend", (event) => event.stopImmediatePropagation(), true);

pageTest("a reload keeps the reader's place in a browser without the scrollend event", { ...LAPTOP, hash: "#practice", before: hideScrollEnd }, async (open) => {
  const [page] = await openChapter(open, LAPTOP, [CLOCK]);
  await page.evaluate(() => scrollTo(0, 321));
  await eventually.match(() => page.evaluate(() => JSON.stringify(history.state)), / 321/);
  await page.reload();
  await eventually.equal(() => page.evaluate(() => scrollY), 321);
});

pageTest("a vertical swipe over a figure scrolls the page, and a horizontal one drags its handle", { ...PHONE, hash: "#practice" }, async (open) => {
  const [page, clock, letters] = await openChapter(open, PHONE, [CLOCK, "#crossed-letters/which-first"]);
  const session = await open.context.newCDPSession(page);
  const touch = (type, ...touchPoints) => session.send("Input.dispatchTouchEvent", { type, touchPoints });
  const swipe = async ({ x, y }, right, down) => {
    await touch("touchStart", { x, y });
    for (let step = 1; step <= 5; step += 1) await touch("touchMove", { x: x + (right * step) / 5, y: y + (down * step) / 5 });
    await touch("touchEnd");
    await settled(page);
  };
  await swipe(await middle(clock.locator(".instrument-handle")), 100, 0);
  await eventually.deepEqual(() => shown(clock), [false, true]);
  await button(clock, "Reset").click();
  for (const [figure, part] of [[clock, ".instrument-handle"], [clock, ".figure-control input"], [letters, ".figure-transport input"], [letters, ".figure-events"]]) {
    const from = await middle(figure.locator(part));
    const top = await page.evaluate(() => scrollY);
    await swipe(from, 15, -120);
    await eventually.ok(async () => (await page.evaluate(() => scrollY)) > top);
    assert.deepEqual(await shown(figure), [true, false]);
  }
});
