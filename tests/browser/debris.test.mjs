/*! Tests the Lab's first scene with mouse, touch and keyboard. `tests/system/debris.rs` tests its rules and captions. */

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { EXTENDED } from "./extended.mjs";
import { CLI, journey, pageTest } from "./harness.mjs";
import { stored } from "./waiting.mjs";
import { button, eventually, settled, switchOf } from "./words.mjs";

const LAPTOP = { hash: "#home/debris", guided: true, calm: true, waitFor: ".debris-sheet svg", viewport: { width: 1366, height: 657 } };
const PHONE = { ...LAPTOP, viewport: { width: 390, height: 664 }, touch: true, colorScheme: "dark" };

const says = (page, pattern) => eventually.match(() => page.locator(".debris-caption").innerText(), pattern);
const ticks = (page) => page.locator(".debris-tick:not([hidden])").count();

/** Returns the screen position on a lane at time `at`, in seconds. */
const point = (page, lane, at) =>
  page.evaluate(([lane, at]) => {
    const box = document.querySelectorAll(".debris-sheet .lane line")[lane].getBoundingClientRect();
    return { x: box.x + (box.width * at) / 9, y: box.y + box.height / 2 };
  }, [lane, at]);

pageTest("enabling a fault shrinks the cone, drawing a message saves Draco, and both survive a reload", { ...LAPTOP, reducedMotion: "no-preference" }, async ({ page, expectAccessible }) => {
  const cone = () => page.evaluate(() => document.querySelector(".debris-sheet .cone path").getAttribute("d"));
  const whole = await cone();
  // Control the animation clock, so that a slow machine cannot skip the intermediate frame.
  await page.evaluate(() => {
    const start = performance.now();
    performance.now = () => start + (globalThis.passed ?? 0);
  });
  await switchOf(page, "The network is reliable").click();
  await says(page, /Draco is hit/);
  const seen = [whole];
  for (const passed of [450, 2000]) {
    await page.evaluate((passed) => (globalThis.passed = passed), passed);
    await eventually.ok(async () => !seen.includes(await cone()));
    seen.push(await cone());
  }
  await page.evaluate(() => delete performance.now);
  const [from, to] = [await point(page, 1, 5), await point(page, 2, 5.5)];
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 3 });
  await says(page, /from Lyra to Orion at 5.0/);
  await page.mouse.up();
  await page.getByRole("link", { name: "Lesson on retries" }).waitFor();
  const controls = await page.locator("main :is(button, input, select, a[href], summary):visible").count();
  assert.ok(controls <= 24, `${controls} controls`);
  assert.ok(await page.evaluate(() => document.documentElement.scrollHeight <= innerHeight));
  if (EXTENDED) await expectAccessible();
  await stored(page);
  await page.reload();
  await says(page, /Your message delivers the warning/);
  await eventually.equal(() => ticks(page), 1);
  await button(page, "Tools").click();
  await page.locator(".claims .holds").getByText("Draco receives the warning").waitFor();
  await button(page, "Tools").click();
  await button(page, "Next task").click();
  await says(page, /after the debris hits/);
  for (const key of ["ArrowDown", "ArrowDown", "Shift+ArrowRight", "Shift+ArrowRight", "Enter", "Enter"]) await page.keyboard.press(key);
  await eventually.equal(() => ticks(page), 2);
});

pageTest("touch input draws messages by dragging or with two taps, and moves the partition, while the picture stays visible", PHONE, async ({ page, context, expectAccessible }) => {
  const session = await context.newCDPSession(page);
  const swipe = async (from, to) => {
    for (const [type, ...touchPoints] of [["touchStart", from], ["touchMove", to], ["touchEnd"]]) await session.send("Input.dispatchTouchEvent", { type, touchPoints });
  };
  await switchOf(page, "Transport cost is zero").tap();
  await says(page, /Draco is hit/);
  const [words, picture] = await Promise.all([".debris-caption > div", ".debris-picture"].map((it) => page.locator(it).boundingBox()));
  assert.ok(words.y > 0 && words.y + words.height <= picture.y && picture.width >= 374, JSON.stringify([words, picture]));
  for (const { x, y } of [await point(page, 2, 5), await point(page, 3, 5)]) await page.touchscreen.tap(x, y);
  await says(page, /Orion had not been warned yet/);
  await swipe(await point(page, 2, 7.5), await point(page, 3, 7.5));
  await eventually.equal(() => ticks(page), 1);
  await button(page, "Reset").click();
  await button(page, "Partition").click();
  await says(page, /Lyra's warning cannot reach Orion because of the partition/);
  const [above, below] = [await point(page, 1, 4.4), await point(page, 2, 4.4)];
  const wall = { x: above.x, y: (above.y + below.y) / 2 };
  await swipe(wall, { x: (await point(page, 2, 7)).x, y: wall.y + below.y - above.y });
  await says(page, /Orion's warning cannot reach Draco because of the partition/);
  if (EXTENDED) await expectAccessible();
  await button(page, "Vector").click();
  await settled(page);
  assert.ok((await page.locator(".debris-caption").boundingBox()).y >= 0, "the picture stays above the card");
  await session.detach();
});

const then = journey("the clock test", LAPTOP);

then("the clock test pauses, resumes, matches the counts of the manual's command, and opens a counterexample", async ({ page, expectAccessible }) => {
  await page.evaluate(() => {
    const stop = new MutationObserver(() => {
      if (!(document.querySelector(".harness progress")?.value > 0)) return;
      document.querySelector(".harness-progress button").click();
      stop.disconnect();
    });
    stop.observe(document.body, { subtree: true, attributes: true });
  });
  await button(page, "Test the clocks").click();
  await page.getByText("Rule holds so far").first().waitFor();
  await button(page, "Continue").click();
  await button(page, "Run again").waitFor();
  const [, command] = readFileSync(new URL("../../docs/reference/lab.md", import.meta.url), "utf8").match(/^\$ lightcone (sweep .*)/m);
  const { claims } = JSON.parse(execFileSync(CLI, [...command.split(" "), "--json"], { encoding: "utf8" }));
  const cells = await page.locator(".harness td > b").allInnerTexts();
  assert.deepEqual(cells.map((it) => Number(it.match(/\d+$/) ?? 0)), claims.slice(1).map((it) => it.broken));
  await expectAccessible({ include: ".harness" });
  await button(page, "Show the first failure").last().click();
  await says(page, /A's timestamp is lower .* yet A did not happen before B/);
  await button(page, "Back to your run").click();
  await says(page, /warns Draco in time to dodge/);
  await page.emulateMedia({ media: "print" });
  // A printer does not wait for the picture to be laid out again, so measure it in the same task.
  const fits = await page.locator(".debris-picture").evaluate((box) => {
    box.style.inlineSize = "400px";
    return box.querySelector("svg").getBoundingClientRect().width <= 400;
  });
  assert.ok(fits, "the printed picture is scaled to its box");
  assert.equal(await page.locator(".slot:not(.is-open):visible").count(), 0);
  await page.locator(".debris-picture").evaluate((box) => box.style.removeProperty("inline-size"));
  await page.emulateMedia({ media: "screen" });
});

then("the clock test starts without the Lab's attacker, and has its own switch for one", { alone: true }, async ({ page }) => {
  await switchOf(page, "The network is secure").click();
  await says(page, /an attacker's false timestamp/);
  await button(page, "Test the clocks").click();
  await page.getByText("Only vector clocks satisfy both rules").waitFor();
  await page.locator(".harness-attacker .switch").click();
  await page.getByText("every clock breaks both rules").waitFor();
});
