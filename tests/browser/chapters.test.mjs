/*! Tests the chapters' page: its layout, its figures, the way back to a position, printing, and the links to it. */

import assert from "node:assert/strict";
import { EXTENDED, firstUnlessExtended } from "./extended.mjs";
import { follow, journey } from "./harness.mjs";
import { button, eventually } from "./words.mjs";

const PHONE = { guided: true, viewport: { width: 390, height: 664 } };
const LAPTOP = { guided: true, viewport: { width: 1366, height: 657 } };
const DRAWN = '.chapter article[aria-busy="false"]';

const top = (element) => element.evaluate((it) => Math.round(it.getBoundingClientRect().top));

const then = journey("chapters", { ...PHONE, hash: "#practice" });

/** Opens a chapter by way of another screen, so that nothing of the chapter before it is left. */
async function openChapter(page, id) {
  await page.evaluate(() => (location.hash = "#practice"));
  await page.locator(".practice-kinds").waitFor();
  await follow(page, `#course/${id}/read`);
}

for (const id of firstUnlessExtended(["time", "networks", "agreement", "broadcast", "consensus"])) {
  then(`the chapter ${id} fits a phone, and prints with all its figures and with its answers last`, { alone: true }, async ({ page, expectAccessible }) => {
    await openChapter(page, id);
    await page.evaluate(() => {
      globalThis.print = () => {
        const count = (selector) => document.querySelectorAll(`.chapter article ${selector}`).length;
        globalThis.printed = [count("figure") > 0, count(".chapter-picture:not(:has(svg))"), count("math") > 0, document.documentElement.scrollWidth];
      };
    });
    await button(page, "Print").click();
    await page.locator(DRAWN).waitFor();
    await eventually.deepEqual(() => page.evaluate(() => globalThis.printed), [true, 0, true, 390]);
    await expectAccessible({ exclude: `.chapter-picture svg *${EXTENDED ? "" : ", .chapter article > section:nth-of-type(n + 3)"}` });
    const folded = page.locator(".chapter article details:visible");
    const listed = page.locator(".printed-answers > div > ol > li:visible");
    const answers = await folded.count();
    assert.deepEqual([answers > 0, await listed.count()], [true, 0]);
    await page.emulateMedia({ media: "print" });
    assert.deepEqual([await folded.count(), await listed.count()], [0, answers]);
    await page.emulateMedia({ media: "screen" });
  });
}

for (const id of firstUnlessExtended(["consensus", "broadcast", "networks", "time", "agreement"])) {
  then(`every figure of the chapter ${id} is at most 420 pixels tall on a laptop, with its controls and caption`, { ...LAPTOP, alone: true }, async ({ page }) => {
    await openChapter(page, id);
    await page.locator(DRAWN).waitFor();
    const figures = await page.locator("figure").evaluateAll((all) => all.map((it) => [it.offsetHeight, it.querySelectorAll(".chapter-picture > svg").length]));
    assert.ok(figures.length > 0 && figures.every(([height, pictures]) => height <= 420 && pictures === 1), figures.join(" "));
  });
}

then("the last lesson of a part offers its chapter beside Next, and the chapter defines terms in place", { hash: "#thruster/summary", waitFor: ".to-notes", ...PHONE }, async ({ page }) => {
  const offer = page.locator(".onward .to-chapter");
  await page.locator(".to-notes .to-chapter").waitFor();
  assert.equal(await offer.count(), 0);
  await page.evaluate(() => (location.hash = "#code-reading/summary"));
  await offer.click();
  await page.getByRole("heading", { level: 1, name: "The unreliable network" }).waitFor();
  await page.locator(DRAWN).waitFor();
  const term = page.locator(".chapter .term").first();
  await term.focus();
  await eventually.equal(() => page.locator("#chapter-term:visible").textContent(), await term.getAttribute("data-meaning"));
});

then("a caption opens its step, Back returns to the same place, and a link starts at its section", { hash: "#thruster/summary", waitFor: ".to-notes" }, async ({ page }) => {
  await page.locator(".to-notes .to-chapter").click();
  const figure = page.locator('figcaption > a[href^="#thruster/"]').first();
  const heading = page.locator('.chapter section:has(figcaption > a[href^="#thruster/"]) h2').first();
  await eventually.equal(() => top(heading), 20);
  await figure.evaluate((it) => scrollBy(0, it.getBoundingClientRect().top - 100));
  const [before, step] = [await top(figure), await figure.getAttribute("href")];
  await figure.click();
  await page.locator("#step-heading").waitFor();
  assert.equal(new URL(page.url()).hash, step);
  await page.goBack();
  await page.locator(DRAWN).waitFor();
  await eventually.equal(() => top(figure), before);
  await page.getByRole("link", { name: "Back to the course" }).click();
  await page.locator(".module").waitFor();
  await page.evaluate(() => (location.hash = "#course/networks/read/thruster"));
  await eventually.equal(() => top(heading), 20);
});

then("a reload keeps the unfolded answers", { ...LAPTOP, alone: true }, async ({ page }) => {
  await openChapter(page, "time");
  await page.locator(DRAWN).waitFor();
  const answer = page.locator(".chapter article details").nth(1);
  await answer.locator("summary").click();
  await eventually.match(() => page.evaluate(() => JSON.stringify(history.state)), /-\+/);
  const before = await top(answer);
  await page.reload();
  await page.locator(DRAWN).waitFor();
  await eventually.deepEqual(async () => [await answer.getAttribute("open"), await top(answer)], ["", before]);
  assert.equal(await page.locator(".chapter article details[open]").count(), 1);
});

then("the map, a recap and the search lead to the chapters, but a course with a title does not", { hash: "#course/time", waitFor: ".recap", ...LAPTOP }, async ({ page, url }) => {
  await page.locator('.recap a[href="#course/time/read"]').waitFor();
  await page.evaluate(() => (location.hash = "#course"));
  await eventually.equal(() => page.locator(".module .to-chapter:visible").count(), 3);
  await page.getByRole("searchbox").fill("vector clocks");
  await page.locator('.found-sections a[href^="#course/time/read/"]').first().click();
  await page.locator(".chapter h2:focus", { hasText: /vector/i }).waitFor();
  await page.goto(new URL("?title=Homework&lessons=thruster#course", url).href);
  await page.locator(".is-listed").waitFor();
  assert.equal(await page.locator(".to-chapter").count(), 0);
});
