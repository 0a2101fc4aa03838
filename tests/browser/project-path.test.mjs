/*! Tests the way through the project's exercises to the ending. `next.test.mjs` takes it with correct solutions. */

import assert from "node:assert/strict";
import { code } from "./editor.mjs";
import { EXTENDED, firstUnlessExtended } from "./extended.mjs";
import { BLANK, journey, pageTest } from "./harness.mjs";
import { LAPTOP, PHONE } from "./sight.mjs";
import { GAP } from "./solutions.mjs";
import { button, choice, dialog, eventually, started } from "./words.mjs";

const PROJECT = ["lamport", "vector", "replica"];

const go = (page, hash) => page.evaluate((hash) => (location.hash = hash), hash);

/** Waits until an exercise shows its unfinished code. */
async function opened(page, id) {
  await page.waitForURL(new RegExp(`#write=${id}$`));
  await page.waitForFunction((id) => document.querySelector("#write textarea")?.value.startsWith(`// exercise: ${id}`), id);
  await page.getByText("Not written yet.").waitFor();
}

/** Asserts that the top and bottom of an element are in the window and uncovered. */
const inView = (locator) => eventually.ok(() => locator.evaluate((it) => {
  const { left, top, bottom } = it.getBoundingClientRect();
  return [top + 2, bottom - 2].every((y) => it.contains(it.getRootNode().elementFromPoint(left + 20, y)));
}), `${locator} is in view`);

/** Runs in the page. Returns whether a `textarea` shows the first line that matches `pattern`. */
function showsLine(field, pattern) {
  const { lineHeight, paddingTop } = getComputedStyle(field);
  const { left, top } = field.getBoundingClientRect();
  const line = field.value.split("\n").findIndex((text) => pattern.test(text));
  const y = top + parseFloat(paddingTop) + (line + 0.5) * parseFloat(lineHeight) - field.scrollTop;
  return document.elementFromPoint(left + 20, y) === field;
}

/** The fields that each exercise's code declares. */
const FIELDS = { lamport: [/time: u64/], vector: [/me: usize,$/, /clock: Vec/], replica: [/value: u64/, /versions: Vec/] };

for (const isPlain of firstUnlessExtended([false, true])) {
  pageTest(`the task, Skip and the first gap or the fields are in view in ${isPlain ? "the plain field" : "CodeMirror"}`, { ...BLANK, guided: true }, async ({ context, another }) => {
    if (isPlain) await context.route(/\/editor\.js/, (route) => route.fulfill({ contentType: "text/javascript", body: "" }));
    const page = await another({ hash: "#write=lamport" });
    for (const viewport of [LAPTOP, PHONE]) {
      await page.setViewportSize(viewport);
      // The sample reverses the order on the phone, so that each exercise is opened after the resize.
      const sample = viewport === PHONE ? PROJECT.toReversed() : PROJECT.slice(0, 1);
      for (const id of EXTENDED ? PROJECT : sample) {
        await go(page, `#write=${id}`);
        await opened(page, id);
        await inView(page.locator("#write .task"));
        await inView(button(page, "Skip for now"));
        for (const line of viewport === PHONE ? FIELDS[id] : [GAP]) {
          if (isPlain) await eventually.ok(() => page.locator("#write textarea").evaluate(showsLine, line), id);
          else await inView(page.locator(".cm-line", { hasText: line }).first());
        }
      }
    }
    await page.keyboard.press("Escape");
    await page.waitForURL(/#home\/debris$/);
  });
}

const then = journey("closing an exercise", { guided: true });

then("an exercise returns to the lesson that linked to it, but the path opens it over the Lab", { hash: "#constellation/summary" }, async ({ page }) => {
  await button(page, "Next").click();
  await opened(page, "lamport");
  await page.locator(".is-debris").waitFor();
  await page.goBack();
  await page.getByRole("link", { name: "in Rust" }).click();
  await opened(page, "lamport");
  await page.reload();
  await started(page);
  await opened(page, "lamport");
  await page.keyboard.press("Escape");
  await page.waitForURL(/#constellation\/summary$/);
});

then("an exercise that the map opened returns to the map, also after a reload", { hash: "#course", waitFor: ".module" }, async ({ page }) => {
  for (const reloads of [false, true]) {
    await page.locator('.module a[href="#write=lamport"]').click();
    await opened(page, "lamport");
    if (reloads) await page.reload().then(() => started(page)).then(() => opened(page, "lamport"));
    await button(dialog(page, "Rust exercises"), "Close").click();
    await eventually.match(() => page.url(), /#course$/);
    await page.locator(".module").waitFor();
  }
});

const MARKED = { guided: true, calm: true, viewport: PHONE, query: "?title=Project&module=2,project&lessons=five-outcomes", hash: "#write=lamport" };

pageTest("skipped and revealed exercises lead on to Hand in, and do not count", MARKED, async ({ page, expectAccessible }) => {
  await opened(page, "lamport");
  await code(page).fill((await code(page).text()).replace(GAP, "1").replace(GAP, "seen"));
  await button(page, "Show the failing run").click();
  await inView(page.locator("#write .figure-picture"));
  await button(page, "Skip for now").dblclick();
  await opened(page, "vector");
  for (const name of ["Show a hint", "Show another hint", "Show a solution", "Yes, show it"]) await button(page, name).click();
  await page.getByText("does not count as completed").waitFor();
  await button(page, /^Next: /).click();
  await opened(page, "replica");
  await code(page).fill("// unfinished");
  await button(page, "Skip for now").click();
  await page.waitForURL(/#five-outcomes\//);
  await go(page, "#course");
  await button(page, "Continue").click();
  await page.waitForURL(/#five-outcomes\//);
  assert.equal(await page.evaluate(() => localStorage["lightcone-write-replica"]), "// unfinished");

  await inView(page.getByText("Final test: your first answer is recorded"));
  await go(page, "#five-outcomes/stamps");
  await page.locator('.steps > :nth-child(3)[aria-current="step"]').waitFor({ state: "attached" });
  await choice(page, 2).click();
  await page.locator(".said.is-right").waitFor();
  await go(page, "#five-outcomes/claim");
  await page.locator('.steps > :last-child[aria-current="step"]').waitFor({ state: "attached" });
  await choice(page, 1).click();
  await inView(button(page, "Hand in"));
  await go(page, "#course/ending");
  await page.getByText("Module tasks completed: 1 of 16").waitFor();
  await page.locator(".ending-outcomes li:not(.is-met)").getByRole("link", { name: "Right answer. Now finish the Rust exercise" }).waitFor();
  await page.getByText("Rust exercises passed: 0 of 3").waitFor();
  await page.getByRole("link", { name: "Revisit the question" }).waitFor();
  await inView(button(page, "Hand in"));
  if (EXTENDED) await expectAccessible();
  await button(page, "Hand in").click();
  await dialog(page, "Hand in").waitFor();
});

const ONE_PART = { guided: true, viewport: PHONE, query: "?title=Clocks&module=2,time&lessons=stopwatch,clock-sync", hash: "#course/time" };

pageTest("the last recap of a shorter course offers Hand in, and shows only assigned lessons", ONE_PART, async ({ page }) => {
  await eventually.equal(() => page.locator(".recap-card").count(), 2);
  await page.getByText(/^Module tasks completed: 0 of/).waitFor();
  await inView(button(page, "Hand in"));
  assert.doesNotMatch(await page.locator("main").innerText(), /Beyond the module/);
  await go(page, "#course/ending");
  await page.waitForURL(/#course$/);
});
