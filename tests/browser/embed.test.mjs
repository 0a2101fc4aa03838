/*! Tests every screen embedded in a scrolling cross-origin host page, using the manual's iframe and resize script.
 *
 * The tests share one page and change the frame's fragment. A full run adds two steps of every lesson, on a second page.
 */

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { EXTENDED } from "./extended.mjs";
import { ALL, BLANK, CLI, journey } from "./harness.mjs";
import { MOUNT } from "./serve.mjs";
import { button, eventually, settled, started } from "./words.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("playwright-core").Frame} Frame */
/** @typedef {{ page: Page, frame: Frame, touch: import("playwright-core").CDPSession }} Host */

/** @param {string} path */
const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
const [FRAME, SCRIPT] = [/^<iframe[^]*?<\/iframe>$/m, /^<script>[^]*?<\/script>$/m].map((html) => html.exec(read("docs/reference/frames.md"))[0]);

const [PHONE, WIDE] = [{ width: 390, height: 844 }, { width: 792, height: 844 }];

/** Offset of the frame from the top of the host page, in pixels. Initially only its edge is visible. */
const ABOVE = 800;

/** Each layout's address, its `screen`, and its main button. */
const SCREENS = [
  ["thruster/retry", "lesson", "Next"],
  ["clock-sync/stamp-vectors", "lesson", "Check"],
  ["play", "play", "Play"],
  ["draw", "draw", "Export"],
  ["practice/vector/7/small", "practice", "Check"],
  ["sandbox", "sandbox", "Step"],
  ["challenge-register/solve", "lesson", "Submit"],
];

/**
 * Further layouts: an instrument, a chart, a board, a table of searches, programs to read and to fix, manual controls, and
 * a drawing problem.
 */
const MORE_SCREENS = [
  ...["audit/noon", "circuit/utilisation", "models/table", "raft-bugs/board", "chain/failover", "crdts/merge", "constellation/crash"].map((step) => [step, "lesson", "Next"]),
  ["practice/construct/1", "practice", "Check"],
];

/** The layouts that are tested in a wide frame even at the small size. */
const WIDE_SAMPLE = ["thruster/retry", "sandbox"];
/** Returns whether this size tests a layout. The small size has the first layout of each screen. */
const isTested = ([, screen], nth) => EXTENDED || SCREENS.findIndex((it) => it[1] === screen) === nth;

const RELEASED = ["models", "chain", "crdts", "constellation"].map((id) => `d223fa9d/${id}`);

const PICTURES = ".play-world, .sketch, .step-figure, .guided-stage > .pic, .board-place, .step-puzzle .game-picture";

const HOST = { ...BLANK, guided: true, touch: true, viewport: PHONE };
const [withReleased, withPresent] = [journey("released lessons", { ...HOST, released: RELEASED }), journey("present lessons", HOST)];

/** @type {Host | undefined} */
let shared;

/** @param {string} name @param {(host: Host) => Promise<void>} body */
function hostTest(name, body, sharedTest = withReleased) {
  sharedTest(name, async ({ page, context, url, allow }) => {
    if (shared?.page !== page) {
      const site = new URL(url).origin.replace("127.0.0.1", "localhost");
      allow(site);
      await page.setContent(`${BLANK.html}<meta name="viewport" content="width=device-width">
        <script>addEventListener("message", ({ data }) => (told = data.lightcone)); told = {}</script>${SCRIPT}<style id="fixed"></style>
        <body style="margin: ${ABOVE}px 16px 2000px">${FRAME.replace("https://your.host/lightcone/", site + MOUNT).replace(/#[^"]*/, "#draw")}`);
      const frame = page.frames()[1];
      await started(frame);
      assert.equal(await frame.evaluate(() => document.hasFocus()), false, "the frame leaves the focus to its host");
      shared = { page, frame, touch: await context.newCDPSession(page) };
    }
    await body(shared);
  });
}

/** Returns the frame's last message. @param {Host} host */
const told = ({ page }) => page.evaluate(() => globalThis.told);

/** @param {Host} host */
const scrolled = ({ page }) => page.evaluate(() => scrollY);

/** @param {Host} host @param {number} top */
const scroll = ({ page }, top) => page.evaluate((top) => scrollTo(0, top), top);

/**
 * Forces the frame's height. Without `height`, returns control to the resize script.
 * @param {Host} host
 * @param {number} [height]
 */
async function fix({ page, frame }, height) {
  await page.evaluate((css) => (document.getElementById("fixed").textContent = css), height ? `iframe { height: ${height}px !important }` : "");
  if (height) await eventually.equal(() => frame.evaluate(() => innerHeight), height);
}

/** Navigates the frame to `address`, and waits for its message and picture. @param {Host} host @param {string} address */
async function open(host, address) {
  await host.frame.evaluate((address) => location.replace(`#${address}`), address);
  const place = ({ screen, lesson, id, problem, puzzle }) => (screen === "lesson" ? `${lesson}/${id}` : [screen, problem, puzzle].filter(Boolean).join("/"));
  await eventually.equal(async () => place(await told(host)), address.replace(/\/show$/, ""));
  await host.frame.locator(".program-verdict > p:not([class])").waitFor({ state: "detached" });
  await settled(host.frame);
}

/**
 * Returns the layout problems: a picture too short to read, a hidden main button, or horizontal overflow.
 * @param {Host} host
 * @param {string} name
 */
async function faults({ page, frame }, name) {
  const least = name === "Play" ? 110 : 220;
  const found = await button(frame, name).evaluate((main, [pictures, least]) => {
    const { left, top, width, bottom } = main.getBoundingClientRect();
    const picture = [...document.querySelectorAll(pictures)].filter((it) => it.checkVisibility()).map((it) => it.getBoundingClientRect());
    return [
      ![top + 3, bottom - 3].every((y) => main.contains(document.elementFromPoint(left + width / 2, y))) && "the main button is out of sight",
      !picture.some((it) => Math.min(it.bottom, innerHeight) - it.top >= least) && `the picture has ${picture.map((it) => it.height)} px`,
      document.documentElement.scrollWidth > innerWidth && "the frame scrolls sideways",
    ];
  }, [PICTURES, least]);
  return [...found, await page.evaluate(() => document.documentElement.scrollWidth > innerWidth && "the host scrolls sideways")].filter(Boolean);
}

/**
 * Makes the frame far too tall, then waits for the resize script to shrink it to the height that it requests.
 * @param {Host} host
 * @param {string} what
 */
async function follow(host, what) {
  const { page, frame } = host;
  await fix(host, 2500);
  await settled(frame);
  await eventually.ok(async () => (await told(host)).height < 2000, `${what} does not ask for what it has`);
  await fix(host);
  const gap = async () => {
    await settled(frame);
    return (await frame.evaluate(() => innerHeight)) - (await page.evaluate(() => globalThis.told.height));
  };
  await eventually.equal(gap, 0, `${what} settles`);
}

/** Lists the elements in the frame that scroll vertically, excluding editors. @param {Host} host */
const scrolling = ({ frame }) =>
  frame.evaluate(() =>
    [...document.querySelectorAll("html, .say, .step, .program, .step-problem, .board-place, .sketch")]
      .filter((it) => it.scrollHeight > it.clientHeight + 1 && (it.localName === "html" || getComputedStyle(it).overflowY === "auto"))
      .map((it) => it.className || it.localName),
  );

/**
 * Performs a touch drag from an element's centre. The events have explicit timestamps, so that a busy machine cannot turn
 * a swipe into a long press.
 *
 * @param {Host} host @param {import("playwright-core").Locator} from @param {[number, number]} by
 * @param {number} rest Seconds before the finger moves.
 */
async function slide({ frame, touch }, from, [across, down], rest = 0) {
  // The timestamps are two seconds in the past, and any from before the page loaded would be clamped to 0.
  await frame.waitForFunction(() => performance.now() > 2500);
  // An element has no bounding box while it is being re-rendered.
  let box;
  await eventually.equal(async () => (box = await from.boundingBox()) !== null, true);
  const [{ x, y, width, height }, start] = [box, Date.now() / 1000 - 2];
  const send = (type, after, share) =>
    touch.send("Input.dispatchTouchEvent", {
      type,
      timestamp: start + after,
      touchPoints: share === undefined ? [] : [{ x: x + width / 2 + share * across, y: y + height / 2 + share * down }],
    });
  await send("touchStart", 0, 0);
  for (const share of [0.25, 0.5, 1]) await send("touchMove", rest + share / 10, share);
  // Pause before lifting the finger to avoid momentum scrolling.
  await send("touchEnd", rest + 1);
}

/**
 * Swipes up from an element, and asserts that the host scrolls while the frame's content is unchanged.
 * @param {Host} host
 * @param {import("playwright-core").Locator} from
 * @param {string} what
 */
async function swipe(host, from, what) {
  const state = () => host.frame.evaluate(() => [location.hash, document.querySelector(".guided-stage, main:not(.guided-main)").textContent, document.querySelector(".sketch-picture")?.innerHTML]);
  await scroll(host, ABOVE);
  await settled(host.page);
  const before = await state();
  await slide(host, from, [12, -80]);
  await eventually.ok(async () => (await scrolled(host)) > ABOVE, `a swipe over ${what} scrolls the host`);
  await settled(host.frame);
  assert.deepEqual(await state(), before, `a swipe over ${what} changes nothing`);
}

hostTest("a dialog offers the manual's frame and script, and neither it nor its menu scrolls the host", async (host) => {
  const { frame } = host;
  // Playwright's own click would scroll.
  await button(frame, "Export").dispatchEvent("click");
  await frame.getByRole("menuitem", { name: "Share or embed" }).dispatchEvent("click");
  const offered = await frame.getByLabel("HTML to paste into your page").inputValue();
  const rest = (html) => html.replace(/src=".*?" title=".*?"/, "");
  assert.match(offered, /src="http:\/\/localhost:\d+\/[^"]*\/\?embed#[^"]{20,}" title="Space-time diagram"/);
  assert.equal(rest(offered), rest(FRAME));
  assert.equal(await frame.getByLabel("Optional script").inputValue(), SCRIPT);
  await frame.locator(".share-field > button:focus").waitFor();
  await button(frame, "Close").dispatchEvent("click");
  await frame.getByRole("dialog").waitFor({ state: "hidden" });
  assert.equal(await scrolled(host), 0);
});

hostTest("in an embedded figure a click selects, a swipe scrolls, and a sideways move or long press drags", async (host) => {
  const { page, frame } = host;
  await open(host, "draw");
  await follow(host, "Draw");
  const event = frame.locator(".sketch .event circle").first();
  await swipe(host, event, "an event");
  await scroll(host, ABOVE);
  for (const [by, rest] of [[[110, 50], 0], [[0, 60], 0.5]]) {
    await slide(host, frame.locator(".sketch .event circle").last(), [-by[0], by[1]], rest);
    await eventually.equal(() => button(frame, "Undo").getAttribute("aria-disabled"), "false", `a drag by ${by}`);
    await button(frame, "Undo").dispatchEvent("click");
    await eventually.equal(() => button(frame, "Undo").getAttribute("aria-disabled"), "true");
  }
  assert.equal(await scrolled(host), ABOVE);

  // Most of the figure is below the window's edge.
  await scroll(host, 200);
  // Undo re-renders the figure, and a replaced element has no bounding box.
  let box;
  await eventually.equal(async () => (box = await event.boundingBox()) !== null, true);
  const { x, y, width, height } = box;
  await page.mouse.click(x + width / 2, y + height / 2);
  await button(frame, "Rename").dispatchEvent("click");
  await frame.locator(".draw-actions input:focus").waitFor();
  await page.keyboard.press("Escape");
  await frame.locator(".sketch:focus").waitFor();
  assert.equal(await scrolled(host), 200);
});

for (const [address, screen, main] of ALL ? [...SCREENS, ...MORE_SCREENS] : SCREENS.filter(isTested)) {
  hostTest(`${address} fits a short frame, reports a stable height, and lets a swipe scroll the host`, async (host) => {
    await scroll(host, 0);
    await open(host, address);
    assert.deepEqual([(await told(host)).ready, (await told(host)).screen, await scrolled(host)], [true, screen, 0]);
    await scroll(host, ABOVE);
    for (const viewport of EXTENDED || WIDE_SAMPLE.includes(address) ? [WIDE, PHONE] : [PHONE]) {
      const what = `${address} at ${viewport.width}`;
      await host.page.setViewportSize(viewport);
      await fix(host, 460);
      await eventually.deepEqual(() => faults(host, main), []);
      await follow(host, what);
      await eventually.deepEqual(() => scrolling(host), []);
    }
    await swipe(host, host.frame.locator(PICTURES).filter({ visible: true }).first(), address);
    if (screen === "play") {
      // Unlike the swipe, a tap at the same position drops a message, which reveals the Defend button.
      await host.frame.locator(".play-world").tap();
      await host.frame.getByRole("button", { name: /^Defend the shop/ }).waitFor();
    } else if (screen === "sandbox") {
      const head = host.frame.locator(".of-arrival").first();
      const targets = () => host.frame.locator(".stage-targets").innerHTML();
      const before = await targets();
      await swipe(host, head, "an arrowhead");
      assert.equal(await targets(), before);
      await scroll(host, ABOVE);
      await slide(host, head, [0, 60], 0.5);
      await eventually.notEqual(targets, before, "after a rest the finger delays the message");
      assert.equal(await scrolled(host), ABOVE);
    }
  });
}

hostTest("a puzzle reports done once its first round is won, but not for a win in its address", async (host) => {
  const { frame } = host;
  await frame.evaluate(() => location.replace("#step/twice/d0.1.0-t0-d0.1.1"));
  await frame.locator(".game.is-won").waitFor();
  await eventually.equal(async () => (await told(host)).puzzle, "twice");
  assert.equal((await told(host)).done, false);
  await frame.evaluate(() => location.replace("#step/oven/d0.1.1"));
  await frame.getByRole("button", { name: /^Deliver.*Turn on/ }).dispatchEvent("click");
  await eventually.equal(async () => (await told(host)).done, true);
  for (const [id, done] of [["door", false], ["oven", true]]) {
    await open(host, `step/${id}`);
    assert.equal((await told(host)).done, done, id);
  }
});

hostTest("a problem reports done, and its fields scroll only the frame", async (host) => {
  const { frame } = host;
  const { answer } = JSON.parse(execFileSync(CLI, ["practice", "lamport", "--seed", "7", "--json"], { encoding: "utf8" }));
  await fix(host, 460);
  await scroll(host, 0);
  await open(host, "practice/lamport/7");
  assert.deepEqual(Object.keys(await told(host)), ["ready", "height", "screen", "problem", "done"]);
  const enter = async (stampOf) => {
    await frame.evaluate((stamps) => {
      for (const [event, stamp] of stamps) {
        const field = document.querySelector(`.problem-fields input[aria-label$=" ${event}"]`);
        field.value = stamp;
        field.dispatchEvent(new InputEvent("input", { data: stamp, bubbles: true }));
      }
    }, Object.entries(answer).map(([event, stamp]) => [event, stampOf(stamp)]));
    await button(frame, "Check").dispatchEvent("click");
  };
  await enter((stamp) => String(stamp < 4 ? stamp : 1));
  await frame.locator(".problem.is-wrong").waitFor();
  await eventually.ok(() => frame.evaluate(() => scrollY > 0), "the frame scrolls to the mistake");
  assert.equal((await told(host)).done, false);
  await enter(String);
  await eventually.equal(async () => (await told(host)).done, true);
  assert.equal(await scrolled(host), 0);
  await open(host, "practice/lamport/8");
  assert.equal((await told(host)).done, false);
  await open(host, "practice/lamport/7");
  await eventually.equal(async () => (await told(host)).done, true);
});

hostTest("the frame resizes when a section is expanded and collapsed", async (host) => {
  await scroll(host, ABOVE);
  await open(host, "thruster/summary");
  await follow(host, "the summary");
  const height = () => host.frame.evaluate(() => innerHeight);
  const [closed, fold] = [await height(), host.frame.locator(".fold > summary")];
  await fold.tap();
  await eventually.ok(async () => (await height()) > closed + 100);
  await fold.tap();
  await eventually.equal(height, closed);
});

if (ALL) {
  hostTest("the frame's height stabilises in lecture mode", async (host) => {
    await open(host, "thruster/retry/show");
    await follow(host, "a lecture");
  });

  for (const file of readdirSync(new URL("../../www/lessons", import.meta.url))) {
    const [lesson, ids] = [file.replace(".md", ""), [...read(`www/lessons/${file}`).matchAll(/^## .*\{#([\w-]+)\}/gm)].map(([, id]) => id)];
    hostTest(`two steps of ${lesson} keep their picture and main button visible in a short frame`, async (host) => {
      await scroll(host, ABOVE);
      await fix(host, 460);
      for (const id of new Set([ids[0], ids[ids.length >> 1]])) {
        await open(host, `${lesson}/${id}`);
        const [isProblem, isChallenge] = [await button(host.frame, "Check").isVisible(), lesson.startsWith("challenge-")];
        for (const viewport of [WIDE, PHONE]) {
          await host.page.setViewportSize(viewport);
          await eventually.deepEqual(async () => [id, viewport.width, await faults(host, isProblem ? "Check" : isChallenge ? "Submit" : "Next")], [id, viewport.width, []]);
        }
      }
    }, withPresent);
  }
}
