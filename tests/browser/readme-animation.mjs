/*! Records the README's animation for `cargo xtask manual-pictures`: striking out a rule of Paxos and finding a failure,
 * and then drawing a diagram, running it and flipping a switch.
 *
 * Each frame is a screenshot with a fixed duration, so the result does not depend on the machine's speed.
 */

import gifenc from "gifenc";
import { PNG } from "pngjs";
import { grid } from "./sketch.mjs";
import { button, settled, switchOf } from "./words.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("playwright-core").Locator} Locator */
/** @typedef {[x: number, y: number]} Point */
/** @typedef {{ pixels: Uint8Array, milliseconds: number }} Frame A screenshot in RGBA, and how long it is shown. */

const VIEWPORT = { width: 1280, height: 680 };

/** The duration of a frame while the pointer moves, in milliseconds. */
const MOTION_FRAME = 50;

/** The palette index that leaves a pixel of the previous frame visible. */
const TRANSPARENT = 255;

/** The messages to draw, each from one [lane, column] to another: a request passes from P through Q to R, and is answered. */
const MESSAGES = [
  [[0, 1], [1, 3]],
  [[1, 4], [2, 6]],
  [[2, 8], [1, 10]],
  [[1, 11], [0, 13]],
];

/** Adds an arrow that follows the mouse, because screenshots omit the real pointer. Runs in the page. */
function showPointer() {
  const pointer = document.createElement("div");
  pointer.popover = "manual";
  pointer.style.cssText = "inset: auto; padding: 0; border: 0; background: none; translate: -20px -20px; pointer-events: none";
  pointer.innerHTML = `<svg width="60" height="60" viewBox="-20 -20 60 60">
    <circle r="18" fill="#f5a623" opacity="0"/>
    <path d="M0 0v26l7-6 5 11 5-2-5-11h9z" fill="#111" stroke="#fff" stroke-width="2" stroke-linejoin="round"/>
  </svg>`;
  document.body.append(pointer);
  const follow = (/** @type {PointerEvent} */ event) => {
    // Only a popover that opened later lies above a dialog.
    pointer.hidePopover();
    pointer.showPopover();
    Object.assign(pointer.style, { left: `${event.clientX}px`, top: `${event.clientY}px` });
    pointer.querySelector("circle")?.setAttribute("opacity", event.buttons ? "0.5" : "0");
  };
  for (const type of /** @type {const} */ (["pointermove", "pointerdown", "pointerup"])) addEventListener(type, follow, true);
}

/** Moves the mouse, and collects the frames that show it. */
class Recorder {
  /** @type {Frame[]} */
  frames = [];

  /** @param {Page} page @param {Point} position The pointer's current position. */
  constructor(page, position) {
    this.page = page;
    this.position = position;
  }

  /** Captures a frame. @param {number} milliseconds */
  async show(milliseconds) {
    this.frames.push({ pixels: PNG.sync.read(await this.page.screenshot()).data, milliseconds });
  }

  /** Moves the pointer, slowing down at both ends. @param {Point} target @param {number} steps */
  async move([x, y], steps) {
    const [startX, startY] = this.position;
    for (let step = 1; step <= steps; step++) {
      const share = (1 - Math.cos((Math.PI * step) / steps)) / 2;
      await this.page.mouse.move(startX + share * (x - startX), startY + share * (y - startY));
      await this.show(MOTION_FRAME);
    }
    this.position = [x, y];
  }

  /** @param {Point} from @param {Point} to */
  async drag(from, to) {
    await this.move(from, 4);
    await this.page.mouse.down();
    await this.show(100);
    await this.move(to, 9);
    await this.page.mouse.up();
    await this.show(300);
  }

  /** Clicks `control`, waits for `result` to appear, and shows it.
   * @param {Locator} control @param {Locator} result @param {number} milliseconds */
  async click(control, result, milliseconds) {
    const box = await control.boundingBox();
    if (!box) throw new Error(`${control} is not visible`);
    // Point at the left end, so that the pointer does not hide the label.
    const target = /** @type {Point} */ ([box.x + 20, box.y + box.height * 0.65]);
    if (String(target) !== String(this.position)) await this.move(target, 12);
    await this.show(300);
    await this.page.mouse.down();
    await this.show(250);
    await this.page.mouse.up();
    await result.waitFor();
    // Let the canvas catch up with the text.
    await this.page.waitForTimeout(1_500);
    await this.show(milliseconds);
  }
}

/** Encodes a looping GIF. To keep it small, each frame stores only the pixels that have changed.
 * @param {Frame[]} frames @returns {Uint8Array} */
function encode(frames) {
  const gif = gifenc.GIFEncoder();
  // The long frames are the results of the actions, and so contain all the colours that matter.
  const stills = Buffer.concat(frames.filter((frame) => frame.milliseconds > 200).map((frame) => frame.pixels));
  const colours = gifenc.quantize(stills, TRANSPARENT);
  const palette = Array.from({ length: TRANSPARENT + 1 }, (_, index) => colours[index] ?? [0, 0, 0]);
  /** The palette index of each RGBA value. gifenc's `applyPalette` rounds colours, which turns gradients into stripes.
   * @type {Map<number, number>} */
  const nearest = new Map();
  /** @type {Uint8Array | undefined} */
  let previous;
  for (const { pixels, milliseconds } of frames) {
    const indices = Uint8Array.from(new Uint32Array(Uint8Array.from(pixels).buffer), (colour, at) => {
      if (!nearest.has(colour)) nearest.set(colour, gifenc.nearestColorIndex(colours, pixels.subarray(4 * at, 4 * at + 3)));
      return nearest.get(colour) ?? 0;
    });
    const changes = indices.map((index, at) => (index === previous?.[at] ? TRANSPARENT : index));
    gif.writeFrame(changes, VIEWPORT.width, VIEWPORT.height, {
      palette: previous ? undefined : palette,
      delay: milliseconds,
      transparent: Boolean(previous),
      transparentIndex: TRANSPARENT,
      dispose: 1, // Keep this frame behind the next one.
    });
    previous = indices;
  }
  gif.finish();
  return gif.bytes();
}

/** Strikes out the rule that a proposer waits for a majority, and searches for a run that then fails. @param {Recorder} recorder */
async function breakPaxos(recorder) {
  const { page } = recorder;
  const find = page.getByRole("menuitem", { name: "Find a failure" });
  await recorder.show(2_500);
  await recorder.click(page.locator("[data-safeguard=majority]"), page.locator(".struck-rule"), 2_500);
  await recorder.click(button(page, "Menu of Agreement"), find, 600);
  await recorder.click(find, page.locator("[data-search=found]"), 8_000);
}

/** Draws and runs a diagram, and loses one of its messages. @param {Recorder} recorder */
async function breakDrawing(recorder) {
  const { page } = recorder;
  await page.getByRole("link", { name: "Draw", exact: true }).click();
  await button(page, "Clear").click();
  await page.mouse.move(...recorder.position);
  await page.waitForTimeout(1_500);
  await recorder.show(700);
  for (const [from, to] of MESSAGES) {
    // Measure the grid each time, because timestamps can move the lanes.
    const at = await grid(page);
    await recorder.drag(at(...from), at(...to));
  }
  const reliable = switchOf(page, "The network is reliable");
  await recorder.click(button(page, "Run"), reliable, 1_800);
  await recorder.click(reliable, page.locator(".drawing-differences").getByText(/lost/).first(), 3_500);
}

/** Records the animation in a page that shows Paxos with its rule panel, and returns it as a GIF. @param {Page} page */
export async function recordPlayground(page) {
  await page.setViewportSize(VIEWPORT);
  // Go back from the end of the healthy run to Bo's first promise. The page ignores keys once the pointer's popover is open.
  await page.locator(".rule-code").first().waitFor();
  for (let step = 0; step < 8; step++) {
    await page.keyboard.press(",");
    await settled(page);
  }
  await page.locator(".stage-caption", { hasText: /^Bo waits.*promises/ }).waitFor();
  await page.waitForTimeout(1_500);
  await page.evaluate(showPointer);
  const recorder = new Recorder(page, [640, 130]);
  await page.mouse.move(...recorder.position);
  await breakPaxos(recorder);
  await breakDrawing(recorder);
  return encode(recorder.frames);
}
