/*! Every lesson, played to its end through its own buttons, on a phone and on a laptop. The small size plays only a
 * sample, each lesson in one window. The path's lessons must also fit both windows without scrolling, and the module's must fit
 * the phone after every answer.
 *
 * Each goal is solved by hand, with a finger on the phone. What each step's picture holds is checked natively; here nothing
 * of the page may lie on that picture.
 */

import assert from "node:assert/strict";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { EXTENDED, sampleOfLessons } from "./extended.mjs";
import { ALL, pageTest, journey } from "./harness.mjs";
import { FINGER, MOUSE, isSolved, play, stamp, steps, win } from "./player.mjs";
import { LAPTOP, PHONE, stepOutOfSight } from "./sight.mjs";
import { CORE, ENDING, LESSONS, PATH_LESSONS, openLesson } from "./syllabus.mjs";
import { MAX_CONTROLS, controls, eventually, pictureShare } from "./words.mjs";

const ROOT = resolve(fileURLToPath(import.meta.url), "../../..");
const OTHERS = LESSONS.filter((id) => !PATH_LESSONS.includes(id));
const SAMPLE = sampleOfLessons();
/** The sampled lessons for the phone. Only those of the path are written to fit it, and every third is left to the laptop. */
const ON_PHONE = SAMPLE.filter((id) => PATH_LESSONS.includes(id)).filter((_, nth) => nth % 3 < 2);
/** The windows, each with its lessons. */
const PASSES = EXTENDED
  ? [
      [{ width: 360, height: 740 }, OTHERS],
      [PHONE, PATH_LESSONS],
      [LAPTOP, [...PATH_LESSONS, ...OTHERS.filter((id) => ALL || SAMPLE.includes(id))]],
    ]
  : [
      [PHONE, ON_PHONE],
      [LAPTOP, SAMPLE.filter((id) => !ON_PHONE.includes(id))],
    ];

/** Points of the picture on which something else lies, or which are out of sight. */
const covered = (page) =>
  page.evaluate(() => {
    // On a phone the window scrolls, and the stage stands below the prose.
    document.querySelector(".guided-stage").scrollIntoView({ block: "nearest" });
    const { left, top, width, height } = document.querySelector(".pic").getBoundingClientRect();
    // Something else stands in the picture's place.
    if (width === 0) return [];
    const places = [0.04, 0.2, 0.4, 0.6, 0.8, 0.96];
    const points = places.flatMap((x) => places.map((y) => [left + x * width, top + y * height]));
    const isFree = ([x, y]) => document.elementFromPoint(x, y)?.closest(".pic") != null;
    return points.filter((point) => !isFree(point)).map((point) => point.map(Math.round).join(", "));
  });

/** The answers that need scrolling. */
const belowFirstScreen = (page) =>
  page.locator(".answer").evaluateAll((all) => all.filter((answer) => answer.getBoundingClientRect().bottom > innerHeight).map((answer) => answer.textContent));

/** Runs in a page: each canvas keeps the boxes of the texts that were last painted on it, by the browser's own measure. */
function watchTexts() {
  const painter = CanvasRenderingContext2D.prototype;
  const { clearRect, fillText } = painter;
  painter.clearRect = function (...where) {
    this.canvas.texts = [];
    this.canvas.paints = (this.canvas.paints ?? 0) + 1;
    return clearRect.apply(this, where);
  };
  painter.fillText = function (text, x, y) {
    const [size, onto] = [this.measureText(text), this.getTransform()];
    // A pixel less on each side: letters may touch.
    const from = onto.transformPoint({ x: x - size.actualBoundingBoxLeft + 1, y: y - size.actualBoundingBoxAscent + 1 });
    const to = onto.transformPoint({ x: x + size.actualBoundingBoxRight - 1, y: y + size.actualBoundingBoxDescent - 1 });
    this.canvas.texts?.push({ text, from, to });
    return fillText.call(this, text, x, y);
  };
}

/** The painted texts that reach out of the picture or lie on another. */
const unreadable = (page) =>
  page.locator(".pic canvas").first().evaluate(async (canvas) => {
    await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
    if (!canvas.checkVisibility()) return [];
    if (!canvas.texts?.length) return ["no text was painted"];
    return canvas.texts.flatMap(({ text, from, to }, nth) => {
      if (from.x < 0 || from.y < 0 || to.x > canvas.width || to.y > canvas.height) return `"${text}" is cut off`;
      const below = canvas.texts.slice(0, nth).filter((it) => from.x < it.to.x && it.from.x < to.x && from.y < it.to.y && it.from.y < to.y);
      return below.map((it) => `"${text}" lies on "${it.text}"`);
    });
  });

/** What moves by itself: running animations, and a picture that keeps being painted. One late repaint is no motion. */
const moving = (page) =>
  page.evaluate(async () => {
    const frames = () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
    const paints = () => document.querySelector(".pic canvas")?.paints;
    const isRepainted = async () => {
      const before = paints();
      await frames();
      return paints() !== before;
    };
    await frames();
    const isMoving = (await isRepainted()) && (await isRepainted());
    const running = document.getAnimations().filter((it) => it.playState === "running");
    return [...running.map((it) => it.animationName ?? it.transitionProperty), ...(isMoving ? ["the picture"] : [])];
  });

/**
 * Gives each answer to the open question in turn, and returns what is then out of sight. Leaves the question open.
 * @param {import("playwright-core").Page} page
 */
async function faultsAfterEachAnswer(page) {
  const faults = [];
  const answers = page.locator(".answer");
  const count = await answers.count();
  for (let nth = 0; nth < count; nth++) {
    await answers.nth(nth).dispatchEvent("click");
    await page.locator(".said").waitFor();
    faults.push(...(await stepOutOfSight(page, true)).map((what) => `answer ${nth + 1}: ${what}`));
    await page.locator(".site-header [role=menuitem]", { hasText: "Start this step again" }).dispatchEvent("click");
    await answers.first().waitFor();
  }
  return faults;
}

for (const [viewport, lessons] of PASSES) {
  const { width } = viewport;
  // Each width has one of the themes, so that no page is opened for a theme alone.
  const colorScheme = width < 700 ? "dark" : "light";
  const options = { guided: true, viewport, colorScheme, touch: width < 700, before: watchTexts };
  // The full size loads each lesson afresh. The small one goes from lesson to lesson by address.
  const sharedTest = journey(`${width} px`, { ...options, hash: "#course" });
  for (const id of lessons) {
    const lessonTest = ALL ? (name, body) => pageTest(name, { ...options, hash: `#${id}` }, body) : sharedTest;
    lessonTest(`${id} is played to its end at ${width} px`, async ({ page, expectAccessible }) => {
      await (ALL ? page.locator("#step-heading").waitFor() : openLesson(page, id));
      const all = steps(ROOT, id);
      await eventually.equal(() => page.locator(".steps button").count(), all.length);
      const missed = [];
      const measure = async (where, isAnswered) => {
        missed.push(...(await unreadable(page)).map((what) => `${where}: ${what}`));
        if (PATH_LESSONS.includes(id)) missed.push(...(await stepOutOfSight(page, isAnswered)).map((what) => `${where}: ${what}`));
        const [points, share, count] = await Promise.all([covered(page), pictureShare(page), controls(page)]);
        if (points.length) missed.push(`${where}: something lies on the picture at ${points.join("; ")}`);
        if (share < 0.45) missed.push(`${where}: the picture has ${share.toFixed(3)} of the screen`);
        if (count > MAX_CONTROLS) missed.push(`${where}: ${count} controls are in sight`);
      };
      for (const [place, step] of all.entries()) {
        const where = step.id;
        await page.locator(`.steps button:nth-child(${place + 1})[aria-current=step]`).waitFor({ state: "attached" });
        missed.push(...(await belowFirstScreen(page)).map((text) => `${where}: "${text}" is below the first screen`));
        // `step.test.mjs` measures a puzzle's board.
        await (step.win ? win(page, step.win) : measure(where, false));
        await eventually.equal(() => new URL(page.url()).hash, `#${id}/${step.id}`);
        if (viewport === PHONE && [...CORE, ENDING].includes(id) && step.hasRun) {
          missed.push(...(await faultsAfterEachAnswer(page)).map((what) => `${where}, ${what}`));
        }
        if (step.stamps) {
          await stamp(page, step.stamps);
          if (PATH_LESSONS.includes(id)) missed.push(...(await stepOutOfSight(page, true)).map((what) => `${where}, answered: ${what}`));
        }
        // A game is won in `guided.test.mjs`. `problem.test.mjs` has problems of taps and drags.
        if (step.hasRun && !step.isGame) {
          if (!(await page.locator(".next").count())) await play(page, width < 700 ? FINGER : MOUSE, step);
          if (step.isGoal) assert.ok(await isSolved(page, 600), `${where} is not solved`);
          await page.locator(".next").waitFor().catch(() => assert.fail(`${where} does not lead on`));
          await measure(`${where}, answered`, true);
        }
        if (place === 0 || (place + 1 === all.length && id === "thruster")) {
          missed.push(...(await moving(page)).map((what) => `${where}: ${what} moves although motion is reduced`));
          if (ALL || (EXTENDED && CORE.includes(id))) await expectAccessible();
        }
        if (place + 1 === all.length) break;
        await page.locator(step.isGame || (step.isProblem && !step.stamps) ? ".skips" : ".next").click();
        // The browser would count the next goal's first tap as the second of a double tap, which follows Next.
        if (width < 700 && step.isGoal && all[place + 1].isGoal) await page.waitForTimeout(400);
      }
      assert.deepEqual(missed, []);
      const stored = await page.evaluate((id) => localStorage[`lightcone-progress-${id}`], id);
      for (const puzzle of all.filter((step) => step.win)) assert.ok(stored.includes(`${puzzle.id}+`), `${puzzle.id} is not won`);
      assert.doesNotMatch(stored, /! /, "Next has recorded the right answer after each wrong one");
    });
  }
}
