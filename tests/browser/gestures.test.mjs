/*! Tests gestures at a human pace with animation enabled. A drag is one slow stroke. Taps are aimed in advance and come 0.4 s
 * apart.
 *
 * The full suite solves every goal that needs a drag or several taps, by mouse and by touch.
 */

import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";
import { firstUnlessExtended } from "./extended.mjs";
import { perform } from "./hand.mjs";
import { ALL, journey } from "./harness.mjs";
import { FINGER, MOUSE, isSolved, middle, quantity, set, steps } from "./player.mjs";
import { PHONE } from "./sight.mjs";
import { LESSONS } from "./syllabus.mjs";
import { eventually, settled } from "./words.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("playwright-core").Locator} Locator */
/** @typedef {{ x: number, y: number }} Point */
/** @typedef {{ isFinger: boolean, down(at: Point): Promise<unknown>, move(at: Point): Promise<unknown>, up(): Promise<unknown> }} Pointer */

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
/** The time between two taps, in milliseconds. */
const GAP = 400;
/** Maximum distance that a drag moves between two checks of the page, in pixels. */
const STRIDE = 10;
/** The goals tested without `--all`, keyed by viewport width. */
const SAMPLE = { 390: ["real-causes/wreck-the-file", "ghost/raise-the-fence"], 1440: ["heartbeats/healthy"] };

/**
 * Runs in the page. Defers timers longer than `gap` until after the last tap, however slow the machine is. Also speeds up the
 * clock so that playback takes its maximum step in each frame, which saves frames and moves targets further.
 * @param {number} gap
 */
function setClocks(gap) {
  const now = performance.now.bind(performance);
  performance.now = () => 6 * now();
  const start = setTimeout;
  const setTimeoutBehindTaps = (then, millis, ...rest) => {
    const fire = () => (millis > gap && globalThis.isTapping ? start(fire, 50) : then(...rest));
    return start(fire, millis);
  };
  Object.assign(globalThis, { setTimeout: setTimeoutBehindTaps });
}

/** @param {Page} page @param {boolean} isFinger @returns {Promise<Pointer>} */
async function pointerOf(page, isFinger) {
  const move = ({ x, y }) => page.mouse.move(x, y);
  if (!isFinger) return { isFinger, down: (at) => move(at).then(() => page.mouse.down()), move, up: () => page.mouse.up() };
  const session = await page.context().newCDPSession(page);
  const touch = (type, ...touchPoints) => session.send("Input.dispatchTouchEvent", { type, touchPoints });
  return { isFinger, down: (at) => touch("touchStart", at), move: (at) => touch("touchMove", at), up: () => touch("touchEnd") };
}

/** Waits until no tap is pending and playback has stopped. @param {Page} page */
const still = (page) => eventually.ok(() => page.evaluate(() => !globalThis.framesRequested && !document.querySelector(".tap-mark")), "the run comes to rest");

/** @param {Page} page @param {string} address */
async function open(page, address) {
  await page.evaluate((address) => (location.hash = address), `#${address}`);
  const [lesson, id] = address.split("/");
  const place = steps(ROOT, lesson).findIndex((step) => step.id === id);
  await page.locator(`.guided-stage:not(.is-stale)`).waitFor();
  await page.waitForFunction((lesson) => localStorage[`lightcone-progress-${lesson}`], lesson);
  await page.locator(`.steps button:nth-child(${place + 1})[aria-current=step]`).waitFor({ state: "attached" });
  await settled(page);
  // An earlier test on this page may have solved the goal.
  if (await page.locator(".reached").count()) await page.getByRole("button", { name: "Start this step again" }).click().then(() => settled(page));
  await still(page);
}

/**
 * Taps each point in order, slipping slightly as a real hand does. Asserts that no target moves before it is tapped.
 * @param {Page} page
 * @param {Pointer} pointer
 * @param {Point[]} places
 * @param {Locator[]} targets
 */
async function taps(page, pointer, places, targets = []) {
  const boxes = () => Promise.all(targets.map((target) => target.evaluateAll((all) => all.map((it) => it.getBoundingClientRect().toJSON()))));
  const aimed = await boxes();
  await page.evaluate(() => (globalThis.isTapping = true));
  for (const [nth, at] of places.entries()) {
    if (nth > 0) {
      await settled(page);
      assert.deepEqual((await boxes()).slice(nth), aimed.slice(nth), "a target has moved after a tap");
      await page.waitForTimeout(GAP);
    }
    await pointer.down(at);
    await Promise.all([pointer.move({ x: at.x + 1, y: at.y }), pointer.up()]);
  }
  await settled(page);
  await page.evaluate(() => (globalThis.isTapping = false));
  await still(page);
}

/**
 * Drags `grip` in one stroke. After each move, `way` returns the direction of the destination: 1, -1, or 0 once reached.
 * @param {Pointer} pointer
 * @param {Locator} grip
 * @param {"x" | "y"} axis
 * @param {() => Promise<number>} way
 */
async function stroke(pointer, grip, axis, way) {
  const [page, at] = [grip.page(), await middle(grip)];
  const end = page.viewportSize()[axis === "x" ? "width" : "height"];
  await pointer.down(at);
  for (let stride = STRIDE, last = 0, side = await way(); side !== 0 && stride >= 0.25 && at[axis] > 0 && at[axis] < end; side = await way()) {
    if (side === -last) stride /= 2;
    last = side;
    at[axis] += side * stride;
    await pointer.move(at);
    await settled(page);
    await still(page);
  }
  await pointer.up();
  await settled(page);
  await still(page);
}

/** Returns the time axis of the space-time diagram. @param {Page} page */
const timeAxis = async (page) => ((await page.locator(".pic.is-downwards").count()) ? "y" : "x");

/** @param {Locator} handle */
const axisOf = async (handle) => ((await handle.getAttribute("aria-orientation")) === "vertical" ? "y" : "x");

/**
 * Drags a dial's handle to `value`, or to its other option if `value` is not numeric.
 * @param {Pointer} pointer
 * @param {Locator} handle
 * @param {"x" | "y"} axis
 * @param {string} value
 */
async function dragTo(pointer, handle, axis, value) {
  const read = () => handle.evaluate((it) => ({ now: Number(it.ariaValueNow), text: it.ariaValueText }));
  // Use arrow keys to find the direction in which the value increases. Reduced motion avoids a replay.
  await handle.page().emulateMedia({ reducedMotion: "reduce" });
  await settled(handle.page());
  const first = await read();
  const press = (key) => handle.press(key).then(() => settled(handle.page())).then(() => still(handle.page())).then(read);
  const right = await press("ArrowRight");
  const probed = right.now === first.now ? await press("ArrowLeft") : right;
  const rises = Math.sign(probed.now - first.now) * (probed === right ? 1 : -1);
  await press(probed === right ? "ArrowLeft" : "ArrowRight");
  await handle.page().emulateMedia({ reducedMotion: "no-preference" });
  await stroke(pointer, handle, axis, async () => {
    if (await isSolved(handle.page(), 0)) return 0;
    const { now, text } = await read();
    return rises * (/\d/.test(value) ? Math.sign(quantity(value) - quantity(text)) : Number(now === first.now));
  });
}

/** Solves a goal, using the handles and messages in its picture where possible. @param {Page} page @param {Pointer} pointer */
async function solve(page, pointer, step) {
  for (const [name, value] of step.settings) {
    const handle = page.locator(`[data-dial="${name}"]:visible`).first();
    if (await handle.count()) await dragTo(pointer, handle, await axisOf(handle), value);
    else if (name === step.dragged) await dragTo(pointer, page.locator(".pick.drag"), await timeAxis(page), value);
    else await set(page, pointer.isFinger ? FINGER : MOUSE, step, [name, value]).then(() => settled(page)).then(() => still(page));
  }
  await perform(page, pointer.isFinger, step.moves);
  const tapped = ({ verb, message }) => page.locator(verb === "tap" ? `#${message}, [data-message=${message}]` : `[data-delays=${message}]`).first();
  const onwards = async () => Number(!(await isSolved(page, 0)));
  for (const acts = [...step.acts]; acts.length; ) {
    // Some messages are sent only after an earlier act, so aim only at those that already exist.
    const [targets, places] = [[], []];
    while (acts.length && (await tapped(acts[0]).count())) targets.push(tapped(acts.shift()));
    for (const target of targets) places.push(await middle(target));
    if (places.length) {
      await taps(page, pointer, places, targets);
      continue;
    }
    const { message } = acts.shift();
    const handle = page.locator(`[data-arrival=${message}]`);
    if (await handle.count()) await stroke(pointer, handle, await axisOf(handle), onwards);
    else await stroke(pointer, page.locator(`#${message}`).locator("xpath=preceding-sibling::*[1][@class='of-arrival']"), await timeAxis(page), onwards);
  }
}

/** Returns whether a goal needs several taps or may need a drag. Goals with a `mend` block are solved by typing. */
const takesGesture = ({ step, address }) =>
  step.mend === undefined &&
  (Object.values(SAMPLE).flat().includes(address) ||
    step.acts.length + step.moves.length > 1 ||
    step.acts.some((act) => act.verb === "drag") ||
    step.settings.some(([, value]) => /\d/.test(value)));

// Puzzles are excluded because no time passes on their board.
const GOALS = LESSONS.filter((lesson) => !lesson.startsWith("puzzles-")).flatMap((lesson) => steps(ROOT, lesson).map((step) => ({ step, address: `${lesson}/${step.id}` })));

for (const [width, height] of [[390, 844], [1440, 900]]) {
  const isFinger = width < 700;
  const before = { content: `(${setClocks})(${GAP})` };
  const test = journey(`${width} px`, { guided: true, hash: "#course", viewport: { width, height }, touch: isFinger, reducedMotion: "no-preference", before });

  for (const { step, address } of GOALS.filter((it) => (ALL ? takesGesture(it) : SAMPLE[width].includes(it.address)))) {
    test(`${address} is solved at a human pace at ${width} px`, async ({ page }) => {
      await open(page, address);
      await eventually.ok(async () => !(await isSolved(page, 0)), "the goal is open");
      await solve(page, await pointerOf(page, isFinger), step);
      await eventually.ok(() => isSolved(page), "the goal is reached");
      await page.locator(".next").waitFor();
    });
  }

  if (ALL || !isFinger) test(`a second tap on the same spot restores a lost message even if its label has moved, at ${width} px`, async ({ page }) => {
    await open(page, "code-review/weak-line");
    const [pointer, label] = [await pointerOf(page, isFinger), page.locator(".of-message[aria-label*='buy 1']").first()];
    const spot = await middle(label);
    await taps(page, pointer, [spot]);
    await eventually.match(() => label.getAttribute("aria-label"), /^Restore/);
    assert.ok(Math.abs((await middle(label)).y - spot.y) > 12, "the label has left the spot");
    await taps(page, pointer, [spot]);
    await eventually.match(() => label.getAttribute("aria-label"), /^Lose/);
  });

  if (isFinger) test("feedback on a first tap moves neither the picture nor the other targets", async ({ page }) => {
    await page.setViewportSize(PHONE);
    for (const [address, first, others] of firstUnlessExtended([
      ["antarctica/elect-in-time", "[data-node=S2]", "[data-node=S3], [data-node=S4], [data-node=S5]"],
      ["telemetry/alarm", ".of-message[aria-label*='frame 4']", ".of-message[aria-label*='frame 5']"],
      ["two-questions/cut-off", "[data-message=message-3-1-2-0]", "[data-message=message-3-2-0-0], [data-message=message-2-3-0-0]"],
    ])) {
      await open(page, address);
      const places = () => page.locator(`.pic, .hints .link, ${others}`).evaluateAll((all) => all.map((it) => it.getBoundingClientRect()).flatMap(({ x, y, bottom }) => [x, y, bottom]));
      const before = await places();
      await taps(page, await pointerOf(page, isFinger), [await middle(page.locator(first))]);
      await page.locator(".miss p").waitFor();
      const after = await places();
      assert.ok(before.length > 6 && before.every((at, nth) => Math.abs(at - after[nth]) <= 3), `${address}: ${before} became ${after}`);
    }
    await page.setViewportSize({ width, height });
  });

  if (isFinger) test("feedback on a failed attempt covers no control", async ({ page }) => {
    await open(page, "ghost/raise-the-fence");
    await page.getByText("give up", { exact: true }).click();
    await page.locator(".miss p").waitFor();
    await page.evaluate(() => scrollTo(0, 0));
    const [controls, miss] = [await page.locator(".controls").boundingBox(), await page.locator(".miss").boundingBox()];
    assert.ok(controls.y + controls.height <= miss.y);
  });

  if (isFinger) test("feedback on a failed drag neither moves the picture nor hides the instructions", async ({ page }) => {
    for (const step of firstUnlessExtended(["cascade/trade-off", "cascade/bulkhead"])) {
      await open(page, step);
      const before = await page.locator(".guided-stage").boundingBox();
      await page.locator(".instrument-handle").first().press("ArrowLeft");
      await page.locator(".miss p").waitFor();
      assert.ok(Math.abs((await page.locator(".guided-stage").boundingBox()).y - before.y) < 1, step);
      assert.ok(await page.locator(".is-above .prose").isVisible(), step);
    }
  });

  if (ALL || !isFinger) test(`playback pauses while the pointer is held down on the picture, at ${width} px`, async ({ page }) => {
    await page.evaluate(() => (location.hash = "#cluster"));
    await page.locator(".instrument-target[data-node=S5]").waitFor();
    const [pointer, canvas] = [await pointerOf(page, isFinger), page.locator(".instrument canvas")];
    const moves = () =>
      canvas.evaluate(async (/** @type {HTMLCanvasElement} */ it) => {
        const before = it.toDataURL();
        for (let frames = 0; frames < 20; frames++) await new Promise(requestAnimationFrame);
        return it.toDataURL() !== before;
      });
    await eventually.ok(moves);
    await pointer.down(await middle(page.locator(".stage-sky > .stage-caption")));
    await settled(page);
    assert.ok(!(await moves()));
    await pointer.up();
    await eventually.ok(moves);
  });
}
