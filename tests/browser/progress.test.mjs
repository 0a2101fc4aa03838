/*! Tests that a learner loses no progress to a double tap, a reload or a second tab, and gains none from another view. */

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { CLI, journey, pageTest } from "./harness.mjs";
import { FINGER, middle } from "./player.mjs";
import { outOfSight } from "./sight.mjs";
import { started } from "./waiting.mjs";
import { button, eventually, settled } from "./words.mjs";

const PHONE = { guided: true, touch: true, viewport: { width: 390, height: 664 } };

const stored = (page, key) => page.evaluate((key) => localStorage[`lightcone-${key}`], key);

pageTest("a double tap on Next advances once", { ...PHONE, beats: true, hash: "#stopwatch/ping" }, async ({ page }) => {
  const shown = () => page.locator(".beat-dots > .is-shown").count();
  const next = await middle(page.locator(".beat-next"));
  await Promise.all([FINGER.tap(page, next), FINGER.tap(page, next)]);
  await settled(page);
  assert.equal(await shown(), 2);
  await button(page, "Skip").press("Enter");

  await page.evaluate(() => (location.hash = "#five-outcomes/fallacy"));
  await page.getByText("Final test: your first answer is recorded").or(page.locator(".beat-next")).first().waitFor();
  if (await shown()) await button(page, "Skip").press("Enter");
  // Safari reports both taps as first clicks.
  await page.locator(".step-ways .skips").evaluate((next) => {
    for (let taps = 0; taps < 2; taps += 1) next.dispatchEvent(new MouseEvent("click", { bubbles: true, detail: 1, clientX: 1, clientY: 300 }));
  });
  await page.waitForURL(/#five-outcomes\/clock$/);
});

const then = journey("with a mouse", { guided: true });

then("a double click on Next advances once, but every key press advances", { hash: "#five-outcomes/fallacy" }, async ({ page }) => {
  await button(page, "Next").dblclick({ delay: 90 });
  await settled(page);
  assert.match(page.url(), /#five-outcomes\/clock$/);
  for (const step of [/stamps$/, /pacelc$/]) {
    await button(page, "Next").press("Enter");
    await page.waitForURL(step);
  }
});

then("Share offers only the step's address until the question is answered", { hash: "#five-outcomes/fallacy", waitFor: '#step-heading:has-text("Which fallacy")' }, async ({ page }) => {
  const shared = async () => {
    await button(page, "More").click();
    await page.getByRole("menuitem", { name: "Share" }).click();
    await page.getByLabel("Link to this step").waitFor();
    const texts = await page.locator("#share textarea").evaluateAll((all) => all.map((it) => it.value));
    await page.keyboard.press("Escape");
    return texts.flatMap((text) => text.match(/#[^"\s]+/g) ?? []);
  };
  await page.locator("button.answer").first().waitFor();
  assert.deepEqual(await shared(), ["#five-outcomes/fallacy", "#five-outcomes/fallacy"]);
  await button(page, "The network is homogeneous").click();
  await page.locator(".said.is-right").waitFor();
  assert.match((await shared())[0], /^#v2:/);
});

then("a question that hides something offers no other view, and a lecture that opens one records it", { hash: "#constellation/who-knew", waitFor: '#step-heading:has-text("Vega has seen debris")' }, async ({ page }) => {
  await page.locator("button.answer").first().waitFor();
  await page.keyboard.press("t");
  await settled(page);
  assert.equal(await page.locator(".stage-switches button:visible").count(), 0);
  await page.evaluate(() => (location.hash = "#constellation/who-knew/show"));
  await button(page, "Diagram").waitFor();
  assert.equal(await stored(page, "first-constellation/who-knew"), undefined);
  await page.keyboard.press("t");
  await eventually.equal(() => stored(page, "first-constellation/who-knew"), "shown");
});

then("a practice problem whose answer was shown does not count after a reload", { hash: "#practice/lamport/22/small", waitFor: ".problem .lane" }, async ({ page }) => {
  await button(page, "Answer").click();
  await page.reload();
  await started(page);
  await solveLamport(page, 22);
  assert.equal(await stored(page, "practised-lamport"), undefined);
  await page.getByText(/^You have seen the answer to this problem/).waitFor();
});

pageTest("a wrong answer in a second tab leaves a completed question completed", { guided: true, isolated: true, hash: "#stopwatch/ping" }, async ({ page, another }) => {
  const other = await another({ hash: "#stopwatch/ping" });
  await other.getByText("Your first answer will be recorded").waitFor();
  await page.locator("button.answer", { hasText: "970" }).click();
  await page.locator(".said.is-right").waitFor();
  const records = () => Promise.all(["progress-stopwatch", "evidence-stopwatch/ping", "first-stopwatch/ping"].map((key) => stored(page, key)));
  const completed = await records();
  assert.match(completed[0], /ping\+/);
  await other.getByText("Your first answer is already recorded").waitFor();
  await other.locator("button.answer", { hasText: /^30/ }).click();
  await other.locator(".said").waitFor();
  await settled(other);
  assert.deepEqual(await records(), completed);
});

/** Types the right answer to the small Lamport problem with this seed, and has it checked. */
async function solveLamport(page, seed) {
  const { answer } = JSON.parse(spawnSync(CLI, ["practice", "lamport", "--seed", `${seed}`, "--size", "small", "--json"], { encoding: "utf8" }).stdout);
  await settled(page);
  for (const [event, stamp] of Object.entries(answer)) await page.getByRole("textbox", { name: `Timestamp of ${event}` }).press(`${stamp}`);
  await button(page, "Check").click();
  await page.locator(".problem.is-right").waitFor();
}

pageTest("a solved practice problem reopens with its verdict, also in another tab", { hash: "#practice/lamport/23/small", waitFor: ".problem" }, async ({ page, another }) => {
  await solveLamport(page, 23);
  await page.reload();
  for (const tab of [page, await another({ hash: "#practice/lamport/23/small", waitFor: ".problem" })]) {
    await tab.locator(".problem.is-right").waitFor();
    await tab.getByText("1 solved · 1 right on the first try").waitFor();
  }
});

const onPhone = journey("on a phone", PHONE);

onPhone("a hint and the explanation of a goal scroll into view", { hash: "#fallacies/long-wait" }, async ({ page }) => {
  const hidden = async (selector) => JSON.stringify(await outOfSight(page, [selector]));
  await page.getByRole("switch", { name: "Latency is zero" }).tap();
  await button(page, "Give me a hint").tap();
  await eventually.equal(() => hidden(".hints .hint"), "[]");
  await page.getByRole("switch", { name: "Bandwidth is infinite" }).tap();
  await page.getByText("Goal reached").first().waitFor();
  await eventually.equal(() => page.evaluate(() => scrollY), 0);
});

onPhone("a reload keeps a task's switches", { hash: "#fallacies/wasted-bill", waitFor: '#step-heading:has-text("Make a message cost money")' }, async ({ page }) => {
  const toggle = page.locator(".flips").getByRole("switch").first();
  await toggle.tap();
  await eventually.equal(() => toggle.getAttribute("aria-checked"), "false");
  await page.reload();
  await started(page);
  await eventually.equal(() => toggle.getAttribute("aria-checked"), "false");
});
