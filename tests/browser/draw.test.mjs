/*! The view "Draw": its address, and strokes by mouse, touch and keys that stay where they were put. */

import assert from "node:assert/strict";
import { ALL, pageTest } from "./harness.mjs";
import { button, dialog, eventually, until } from "./words.mjs";

const DRAW = { guided: true, hash: "#draw", waitFor: ".sketch .lane" };
const PHONE = { ...DRAW, viewport: { width: 390, height: 844 }, touch: true };

const text = (page) => page.getByRole("textbox", { name: "The figure, line by line" }).inputValue();

/** The middles of the events' marks on the screen, in a fixed order. */
const marks = (page) =>
  page.locator(".sketch .event").evaluateAll((all) => {
    const middle = ({ x, y, width, height }) => [Math.round(x + width / 2), Math.round(y + height / 2)];
    return all.map((mark) => middle(mark.getBoundingClientRect())).sort(([x, y], [u, v]) => x - u || y - v);
  });

/** Waits for so many marks, and gives them. */
async function drawn(page, count) {
  await until(async () => (await marks(page)).length === count, `${count} events are drawn`);
  return marks(page);
}

/** Empties the lanes, and gives the place on the screen of a lane's tick. A lane of 0.5 is halfway between two. */
async function emptyLanes(page) {
  await page.locator("#boot").waitFor({ state: "detached" });
  await button(page, "Empty lanes").click();
  await drawn(page, 0);
  await page.locator(".draw-caption").scrollIntoViewIfNeeded();
  const box = await page.locator(".sketch").boundingBox();
  const path = await page.locator(".sketch-grid path").getAttribute("d");
  const ticks = [...path.matchAll(/M([\d.]+),([\d.]+)l(\d+),(\d+)/g)].map(([, x, y, u, v]) => [box.x + +x + u / 2, box.y + +y + v / 2]);
  const perLane = ticks.length / 3;
  return (lane, instant) => [0, 1].map((axis) => ticks[instant][axis] + lane * (ticks[perLane][axis] - ticks[0][axis]));
}

async function drag(page, from, to) {
  await page.mouse.move(...from);
  await page.mouse.down();
  await page.mouse.move(...to, { steps: 4 });
  await page.mouse.up();
}

function assertAt(found, places) {
  for (const [x, y] of places) {
    assert.ok(found.some(([u, v]) => Math.hypot(u - x, v - y) <= 2), `no mark at ${x}, ${y}: ${JSON.stringify(found)}`);
  }
}

pageTest("events stay where they were put: after strokes, undo, a reload and a link", { ...DRAW, permissions: ["clipboard-read", "clipboard-write"] }, async ({ page, another, expectAccessible, screenshot }) => {
  await screenshot("draw");
  await expectAccessible();
  const stage = await page.locator(".draw-stage").boundingBox();
  assert.ok(stage.width * stage.height > 0.6 * 1440 * 900, "the stage has most of the window");
  const at = await emptyLanes(page);
  await page.mouse.click(...at(1, 4));
  assertAt(await drawn(page, 1), [at(1, 4)]);
  // This message passes through that event.
  await drag(page, at(0, 2), at(2, 6));
  const three = await drawn(page, 3);
  assertAt(three, [at(1, 4), at(0, 2), at(2, 6)]);
  await drag(page, at(2, 9), at(1, 14));
  assertAt(await drawn(page, 5), [...three, at(2, 9), at(1, 14)]);
  await page.mouse.click(...at(1, 4));
  await page.mouse.click(...at(2, 6));
  await page.locator(".draw-caption").getByText(/are concurrent/).waitFor();
  await screenshot("draw-chosen");
  await button(page, "Undo").click();
  assert.deepEqual(await drawn(page, 3), three);
  await page.reload();
  assert.deepEqual(await drawn(page, 3), three);

  await page.locator("#boot").waitFor({ state: "detached" });
  await button(page, "Copy a link to this source").click();
  await page.getByText("The link is copied.").waitFor();
  const { hash } = new URL(await page.evaluate(() => navigator.clipboard.readText()));
  await button(page, "Empty lanes").click();
  const linked = await another({ ...DRAW, hash });
  assert.deepEqual(await drawn(linked, 3), three);
  await linked.reload();
  assert.deepEqual(await drawn(linked, 3), three);
});

if (ALL) pageTest("a message that is let go between two lanes is lost on its way to the next", DRAW, async ({ page }) => {
  const at = await emptyLanes(page);
  await drag(page, at(1, 1), at(0.55, 4));
  await drawn(page, 1);
  await drag(page, at(1, 6), at(1.45, 8));
  await drawn(page, 2);
  await eventually.match(() => text(page), /bob -x alice after 3: m1\n.*bob -x carol after 2: m2/s);
  await drag(page, at(0, 9), at(1, 7));
  await page.locator(".draw-caption").getByText(/can't arrive before/).waitFor();
});

pageTest("on a phone time runs down, and fingers and keys draw", PHONE, async ({ page, context, expectAccessible, screenshot }) => {
  await screenshot("draw-phone");
  await expectAccessible();
  await eventually.ok(() => page.getByRole("main", { name: "Draw" }).evaluate((view) => view.scrollWidth <= view.clientWidth));
  const at = await emptyLanes(page);
  assert.ok(at(0, 5)[1] > at(0, 1)[1] + 100);
  await page.touchscreen.tap(...at(2, 1));
  await drawn(page, 1);
  const finger = await context.newCDPSession(page);
  for (const [type, ...points] of [["touchStart", at(0, 2)], ["touchMove", at(0.5, 4)], ["touchMove", at(1, 6)], ["touchEnd"]]) {
    await finger.send("Input.dispatchTouchEvent", { type, touchPoints: points.map(([x, y]) => ({ x, y })) });
  }
  await drawn(page, 3);
  await page.getByRole("radio", { name: "Message", exact: true }).tap();
  await page.touchscreen.tap(...at(2, 7));
  await page.touchscreen.tap(...at(1, 9));
  await drawn(page, 5);
  for (const key of ["ArrowDown", "m", "ArrowLeft", "ArrowDown", "m"]) await page.locator(".sketch").press(key);
  assertAt(await drawn(page, 7), [at(2, 1), at(0, 2), at(1, 6), at(2, 7), at(1, 9), at(1, 10), at(0, 11)]);
});

if (ALL) pageTest("a figure that is opened as a run keeps its stamps", DRAW, async ({ page }) => {
  await page.locator("#boot").waitFor({ state: "detached" });
  await page.getByRole("main", { name: "Draw" }).getByRole("combobox", { name: "Stamps" }).selectOption("lamport");
  await page.evaluate(() => {
    const { fillText } = CanvasRenderingContext2D.prototype;
    globalThis.written = new Set();
    CanvasRenderingContext2D.prototype.fillText = function (words, ...where) {
      globalThis.written.add(words);
      return fillText.call(this, words, ...where);
    };
  });
  await page.getByRole("textbox", { name: "The figure, line by line" }).fill("a does\n".repeat(6) + "a -> b +2");
  await drawn(page, 8);
  await button(page, "Open as a run").click();
  await until(() => page.evaluate(() => globalThis.written.has("8")), "the arrival's Lamport stamp is painted");
  assert.doesNotMatch(page.url(), /#draw/);
});

pageTest("the view has an address, and the browser's Back and Close leave it", { guided: true, hash: "#thruster/2" }, async ({ page }) => {
  const view = page.getByRole("main", { name: "Draw" });
  await page.evaluate(() => (location.hash = "#draw"));
  await view.waitFor();
  await button(view, "Open a log").click();
  await dialog(page, "Open a log").waitFor();
  await page.keyboard.press("Escape");
  await view.waitFor();
  assert.match(page.url(), /#draw$/);
  await page.goBack();
  await view.waitFor({ state: "hidden" });
  assert.match(page.url(), /#thruster\/retry$/);
  await page.goForward();
  await button(view, "Close").click();
  await until(() => /#thruster\/retry$/.test(page.url()), "the lesson's address is back");
});
