/*! Tests that content stays visible in lecture mode and in a 760 × 450 iframe, either embedded or in the SCORM launch page.
 *
 * Without `--all`, only a sample of lessons is tested. `tests/system/lessons/frames.rs` checks the cards of every step.
 */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { firstUnlessExtended } from "./extended.mjs";
import { ALL, BLANK, pageTest } from "./harness.mjs";
import { MOUNT } from "./serve.mjs";
import { CORE } from "./syllabus.mjs";
import { eventually, settled } from "./waiting.mjs";

const source = (path) => new URL(`../../${path}`, import.meta.url);

/**
 * The lessons to test. The small size has lanes with cards, and the extended size adds logs. The full suite adds the core module, the other
 * instruments, a chart and a program.
 */
const LESSONS = ALL ? [...CORE, "audit", "cascade", "chaos-day", "chain"] : ["thruster", "raft"];
/** A released edition of `chain`, used because the current edition shows no code. */
const released = ["d223fa9d/chain"];

/** Returns the id, the number of answers and the card row labels of each step of a lesson. */
function steps(lesson) {
  return readFileSync(source(`www/${lesson === "chain" ? "editions/d223fa9d" : "lessons"}/${lesson}.md`), "utf8").split(/^## /m).slice(1).map((written) => {
    const step = written.replace(/^```beats\n[^]*?^```$/m, "");
    const cards = /^(picture|chart|board|searches): (?!lanes)/m.test(step) ? "" : (/^cards: (.*)$/m.exec(step)?.[1] ?? "");
    const rows = cards.split(";").flatMap((card) => card.trim().split(" ").slice(1).join(" ").split(", ")).filter(Boolean);
    return { id: /\{#([\w-]+)\}/.exec(step)[1], answers: step.replace(/^```beats[^]*?^```$/m, "").split("```")[0].match(/^- /gm)?.length ?? 0, rows, isPuzzle: /^```puzzle$/m.test(step) };
  });
}

/** Runs in the page. Records the strings drawn on each canvas since it was cleared: in `texts` if they fit, otherwise in `cut`. */
function watchTexts() {
  const painter = CanvasRenderingContext2D.prototype;
  const { clearRect, fillText } = painter;
  painter.clearRect = function (...where) {
    Object.assign(this.canvas, { texts: [], cut: [] });
    return clearRect.apply(this, where);
  };
  painter.fillText = function (text, x, y) {
    const [size, onto] = [this.measureText(text), this.getTransform()];
    const from = onto.transformPoint({ x: x - size.actualBoundingBoxLeft + 1, y: y - size.actualBoundingBoxAscent + 1 });
    const to = onto.transformPoint({ x: x + size.actualBoundingBoxRight - 1, y: y + size.actualBoundingBoxDescent - 1 });
    const isInside = from.x >= 0 && from.y >= 0 && to.x <= this.canvas.width && to.y <= this.canvas.height;
    this.canvas[isInside ? "texts" : "cut"]?.push(text);
    return fillText.call(this, text, x, y);
  };
}

/** Returns the text of matching elements that are clipped or covered, and any strings that overflow a canvas. */
const outOfSight = (frame, selector) =>
  frame.evaluate((selector) => {
    const isSeen = (it) => {
      const { left, top, width, bottom } = it.getBoundingClientRect();
      return [top + 3, bottom - 3].every((y) => it.contains(document.elementFromPoint(left + width / 2, y)));
    };
    const shown = (selector) => [...document.querySelectorAll(selector)].filter((it) => it.checkVisibility());
    const hidden = shown(selector).filter((it) => !isSeen(it)).map((it) => it.textContent.slice(0, 40));
    return [...hidden, ...shown(".pic canvas").flatMap((it) => it.cut ?? [])];
  }, selector);

async function open(frame, address, place) {
  await frame.evaluate((hash) => (location.hash = hash), `#${address}`);
  await frame.locator(`.steps button:nth-child(${place + 1})[aria-current=step]`).waitFor({ state: "attached" });
  await settled(frame);
}

pageTest("lecture mode shows lettered answers before the run and the conclusion after it", { guided: true, hash: "#thruster/retry/show", viewport: { width: 1280, height: 720 } }, async ({ page, expectAccessible }) => {
  const text = () => page.locator(".say").innerText();
  await eventually.match(text, /What will Vega do\?[^]*It burns again/);
  const offered = await page.locator(".answer").allInnerTexts();
  await eventually.doesNotMatch(() => page.locator("main").innerText(), /twice|two burns|✓/);
  const looks = await page.locator(".answer").evaluateAll((all) =>
    all.map((it) => [getComputedStyle(it, "::before").content, parseFloat(getComputedStyle(it).fontSize) >= innerHeight / 30]),
  );
  assert.deepEqual(looks, Array(2).fill(["counter(answer, upper-alpha)", true]));
  const stage = await page.locator(".guided-stage").boundingBox();
  assert.ok(stage.width * stage.height > (1280 * 720 * 2) / 3);
  await page.keyboard.press("PageDown");
  await eventually.match(text, /wrecks the other[^]*at-least-once/);
  await eventually.match(() => page.locator(".ballot > .is-right").innerText(), /It burns again\s+✓/);
  assert.deepEqual(await page.locator(".ballot > li > span").allInnerTexts(), offered, "each answer keeps its letter");
  assert.deepEqual(await page.locator(".guided-stage").boundingBox(), stage);
  await expectAccessible({ include: ".ballot" });
  // Two of these answers are also drawn as rings in the picture.
  await open(page, "crossed-letters/which-first/show", 0);
  await eventually.equal(() => page.locator(".answer").count(), steps("crossed-letters")[0].answers);
});

if (ALL) {
  pageTest("a lecture's text needs no scrolling", { guided: true, hash: "#thruster/show", released, viewport: { width: 1024, height: 768 } }, async ({ page }) => {
    for (const lesson of LESSONS) {
      for (const [place, { id, answers, isPuzzle }] of steps(lesson).entries()) {
        const isWhole = () => eventually.deepEqual(() => outOfSight(page, ".step > :is(h1, .prose, .explanation), .answer, .ballot li, .advance"), [], `${lesson}/${id}`);
        if (isPuzzle) {
          // In a lecture, a puzzle has no list of steps.
          await page.evaluate((hash) => (location.hash = hash), `#${lesson}/${id}/show`);
          await page.locator(".step-puzzle").waitFor();
          await eventually.deepEqual(() => outOfSight(page, ".step-puzzle :is(h1, li)"), [], `${lesson}/${id}`);
          continue;
        }
        await open(page, `${lesson}/${id}/show`, place);
        await isWhole();
        if (answers === 0) continue;
        await page.keyboard.press("PageDown");
        await page.locator(".ballot > .is-right").waitFor();
        await isWhole();
      }
    }
  });
}

for (const [name, address] of [["an embedded frame", "?embed#thruster"], ["the SCORM launch page", "scorm.html"]]) {
  pageTest(`at 760 × 450, ${name} keeps Next, the answers and the card rows visible`, { ...BLANK, guided: true, released, before: watchTexts }, async ({ context, another }) => {
    await context.route(/\/scorm\.(html|css|js)$/, (route) => route.fulfill({ path: source(`www/scorm/${route.request().url().split("/").at(-1)}`).pathname }));
    // Stub the SCORM API so that every call succeeds.
    const platform = `API = new Proxy({}, { get: (_, name) => () => ({ LMSGetValue: "", LMSGetLastError: "0" })[name] ?? "true" })`;
    const html = `${BLANK.html}<script>${platform}</script><iframe src="${MOUNT}${address}" width="760" height="450" frameborder="0"></iframe>`;
    const page = await another({ html, waitFor: null });
    const isScorm = address === "scorm.html";
    await eventually.equal(() => page.frames().length, isScorm ? 3 : 2);
    const frame = page.frames().at(-1);
    await frame.locator("main").waitFor();
    await frame.locator("#boot").waitFor({ state: "detached" });
    assert.equal(await frame.evaluate(() => innerHeight), 450);
    // Both frames have the same size, and the launch page also has to fit the Course link.
    for (const lesson of firstUnlessExtended(LESSONS)) {
      for (const [place, { id, answers, rows }] of firstUnlessExtended(steps(lesson), isScorm ? 3 : 1).entries()) {
        const at = `${lesson}/${id}`;
        const isWhole = async () => {
          await eventually.deepEqual(() => outOfSight(frame, ".step-ways > button, #step-heading, .answer, .tally dd, .stage-caption:not(.is-repeated), .hand button"), [], at);
          const painted = () => frame.locator(".pic canvas").first().evaluate((it) => it.texts);
          await eventually.deepEqual(async () => ((texts) => rows.filter((row) => !texts.includes(row)))(await painted()), [], at);
        };
        await open(frame, at, place);
        assert.ok(await frame.getByRole("button", { name: "Next", exact: true }).isVisible(), at);
        assert.equal(await frame.getByRole("link", { name: "Course", exact: true }).isVisible(), isScorm, at);
        await isWhole();
        if (answers === 0 || (await frame.locator(".answer").count()) === 0) continue;
        await frame.locator(".answer").first().click();
        await frame.locator(".next").waitFor();
        await isWhole();
      }
    }
  });
}

pageTest("at 760 × 450, a challenge shows a dozen lines of its editor with Submit and Next", { guided: true, query: "?embed", hash: "#challenge-register", viewport: { width: 760, height: 450 } }, async ({ page }) => {
  await page.locator(".cm-line").first().waitFor();
  assert.deepEqual(await outOfSight(page, "#step-heading, .submit > button, .step-ways > button"), []);
  await page.locator(".program-text").evaluate((editor) => editor.scrollIntoView({ block: "nearest" }));
  await eventually.deepEqual(() => outOfSight(page, ".program-text, .submit > button, .step-ways > button"), []);
  assert.ok((await page.locator(".program-text").boundingBox()).height > 12 * (await page.locator(".cm-line").first().boundingBox()).height);
});
