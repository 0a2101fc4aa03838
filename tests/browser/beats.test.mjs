/*! Tests beats (a step's introductory sequence) with the manual's example: taps, lecture keys and printing. */

import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";
import { code } from "./editor.mjs";
import { BLANK, firstUnlessAll, journey, pageTest } from "./harness.mjs";
import { button, eventually, settled } from "./words.mjs";

const EXAMPLE = fileURLToPath(new URL("../../examples/beats.md", import.meta.url));

for (const viewport of firstUnlessAll([{ width: 390, height: 844 }, { width: 1440, height: 900 }])) {
  pageTest(`beats lead to their question at ${viewport.width} px`, { ...BLANK, guided: true, beats: true, viewport }, async ({ context, another, expectAccessible }) => {
    await context.route("**/lessons/beats.md*", (route) => route.fulfill({ path: EXAMPLE }));
    const page = await another({ hash: "#beats" });
    const says = (/** @type {RegExp} */ sentence) => page.getByRole("heading", { name: sentence }).waitFor();
    await says(/is a ground station/);
    const picture = await page.locator(".pic").boundingBox();
    await page.locator(".pic").click();
    await button(page, "Next").press("Enter");
    await page.locator(".beat .thing", { hasText: "burn 1" }).waitFor();
    assert.deepEqual(await page.locator(".pic").boundingBox(), picture);
    await expectAccessible({ page });
    await button(page, "Back").click();
    await says(/It steers/);
    await button(page, "Skip").press("Enter");
    await says(/How should Vega/);
    await eventually.equal(() => page.evaluate(() => document.activeElement?.id), "step-heading");
    await button(page, "Watch the introduction again").click();
    await says(/is a ground station/);

    await page.evaluate(() => (location.hash = "#beats/lose/show"));
    await says(/From above/);
    for (const [key, sentence] of [["PageDown", /Its command/], ["PageDown", /Make Kourou/], ["PageUp", /Its command/]]) {
      await page.keyboard.press(key);
      await says(sentence);
    }

    await page.evaluate(() => (location.hash = "#teach/worksheet/beats"));
    await eventually.equal(() => page.locator(".paper-beats svg").count(), 7);
  });
}

const then = journey("Next", { guided: true, beats: true, hash: "#crdts/late-count", viewport: { width: 390, height: 844 } });

then("a double click on the last beat does not skip the step, and the offered fixes do not cover the picture", async ({ page }) => {
  const last = page.locator(".beat-dots > .is-shown:last-child");
  while (!(await last.count())) await page.locator(".beat-next").click();
  // The step's own Next button appears at the same position after the first click.
  await page.locator(".beat-next").dblclick({ delay: 100 });
  await page.getByRole("heading", { name: /Fix the merge/ }).waitFor();
  const [picture, lines] = [await page.locator(".pic").boundingBox(), await page.locator(".offers").boundingBox()];
  assert.ok(picture.y + picture.height <= lines.y, `the picture ends at ${picture.y + picture.height}, and the lines begin at ${lines.y}`);
});

then("a double click on an answer does not skip its explanation", { hash: "#stopwatch/type-for-dates", waitFor: '#step-heading:has-text("Which Rust type")', viewport: { width: 390, height: 664 } }, async ({ page }) => {
  const answer = page.locator("button.answer").last();
  const { width, height } = await answer.boundingBox();
  // Next appears under the right end of the last answer.
  await answer.dblclick({ position: { x: width - 30, y: height / 2 }, delay: 150 });
  await page.getByText(/You said/).first().waitFor();
  assert.match(page.url(), /type-for-dates/);
});

then("Next stays in one place when an introduction ends", { hash: "#raft", waitFor: ".beat-next", viewport: { width: 1366, height: 657 } }, async ({ page }) => {
  const before = await page.locator(".beat-next").boundingBox();
  await button(page, "Skip").click();
  const after = await page.locator(".step-ways > :is(.next, .skips)").boundingBox();
  assert.ok(Math.hypot(after.x - before.x, after.y - before.y) < 10, JSON.stringify([before, after]));

  // An editor widens the text column, which must not move the button.
  await page.evaluate(() => (location.hash = "#paxos/mend-acceptor"));
  await page.getByRole("heading", { name: /asks the servers to accept/ }).waitFor();
  await button(page, "Skip").click();
  await code(page).box.waitFor();
  await eventually.ok(async () => {
    const { x, y } = await page.locator(".step-ways > :is(.next, .skips)").boundingBox();
    return Math.hypot(x - before.x, y - before.y) < 10;
  }, "Next is in the same place below an editor");
});

/** Runs in the page. Nearly stops its clock, so that playback advances only when it is skipped. */
function stopClock() {
  let now = 0;
  performance.now = () => (now += 0.01);
}

const PLAYING = { guided: true, beats: true, viewport: { width: 390, height: 664 }, reducedMotion: "no-preference", before: stopClock };

pageTest("a beat's outcome and a question's answers wait for the picture, and the explanation opens below its lead", { ...PLAYING, hash: "#last-write-wins/lost-write" }, async ({ page, expectAccessible }) => {
  const opacity = () => page.locator(".beat-outcome").evaluate((it) => getComputedStyle(it).opacity);
  const next = () => page.locator(".beat-next").press("Enter");
  while (!(await page.locator(".is-pending").count())) await next();
  const sentence = await page.locator("#step-heading").textContent();
  assert.equal(await opacity(), "0");
  await next();
  await eventually.equal(opacity, "1");
  assert.equal(await page.locator("#step-heading").textContent(), sentence);

  await button(page, "Skip").press("Enter");
  const answer = page.locator(".answer").first();
  await eventually.equal(() => answer.getAttribute("aria-disabled"), "true");
  await answer.dblclick({ force: true });
  await eventually.equal(() => answer.getAttribute("aria-disabled"), null);
  assert.equal(await page.locator(".answer.is-chosen").count(), 0);

  await page.emulateMedia({ reducedMotion: "reduce" });
  await settled(page);
  await answer.press("Enter");
  const [more, card] = [button(page, "Read on"), page.getByRole("group", { name: "Explanation" })];
  const place = await more.boundingBox();
  assert.ok(await card.isHidden());
  await more.click();
  const [own, stage] = [await card.boundingBox(), await page.locator(".guided-stage").boundingBox()];
  assert.deepEqual(await more.boundingBox(), place);
  assert.ok(place.y + place.height <= own.y && own.y + own.height <= stage.y, "the card covers neither the lead nor the picture");
  await expectAccessible({ include: ".say" });
});
