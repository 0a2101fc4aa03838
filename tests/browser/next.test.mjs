/*! Tests the UI that leads to the next activity on the learning path. `tests/system/next.rs` follows the whole path. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { code } from "./editor.mjs";
import { EXTENDED } from "./extended.mjs";
import { journey, pageTest } from "./harness.mjs";
import { galleryButton } from "./lab.mjs";
import { ENDING } from "./syllabus.mjs";
import { started } from "./waiting.mjs";
import { button, choice, eventually, settled, toLab } from "./words.mjs";

async function winByHints(page) {
  await page.locator(".game:not(.is-won) .game-front .node-card").first().waitFor();
  await settled(page);
  if (await page.locator(".game-undo[hidden]").count()) await button(page, "Your turn").click();
  while (!(await page.locator(".game.is-won").count())) {
    const hinted = page.locator(".game .is-hinted");
    await ((await hinted.count()) ? hinted : page.locator(".game-hint")).dispatchEvent("click");
    await settled(page);
  }
}

pageTest("the learning path leads from a summary through a puzzle, and a later visit resumes it", { guided: true, hash: "#thruster/summary" }, async ({ page, another, expectAccessible }) => {
  // Jumping to the summary completes no task.
  await page.getByText(/You have completed 0 of the \d+ tasks/).waitFor();
  await eventually.equal(() => button(page, "Hand in").count(), 0);
  await button(page, "Next").click();
  await winByHints(page);
  await button(page, /^Up next: Code review/).click();
  await page.waitForURL(/#code-review\//);
  await page.evaluate(() => (location.hash = "#telemetry/ask-perth"));
  await page.getByRole("heading", { name: /What tells them apart/ }).waitFor();
  const bare = page.url().split("#")[0];
  await page.goto(bare);
  await page.locator(".play-world[role=img]").waitFor();

  await page.getByRole("link", { name: "Course", exact: true }).click();
  // The front page has the same sentence, and stays until the map has loaded.
  await page.locator(".up-next").getByText(/^Up next: Timeouts and silence, step \d of/).waitFor();
  await expectAccessible({ include: ".up-next" });
  await button(page, "Continue").click();
  await page.getByText(/^The nodes in this lesson: .*\(satellite\)/).waitFor();

  await toLab(page);
  await galleryButton(page).waitFor();
  await page.goto(bare);
  await started(page);
  await galleryButton(page).waitFor();
  await (await another({})).locator(".play-world[role=img]").waitFor();
});

const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
const go = (page, hash) => page.evaluate((hash) => (location.hash = hash), hash);
/** Locates the visible primary buttons, excluding the stage's play button. */
const filled = (page) => page.locator(".primary:visible:not(.guided-stage *)");

/** The puzzles that the test marks as won to save time: those of *Going further*, and at the small size all but the first. */
const WON = ["deposit", "photo", "cache", "vote", "commit", ...(EXTENDED ? [] : ["door", "chat"])];

/** Returns the learning path after the dares as `[kind, id]` pairs. Each part is followed by its closing page. */
function path() {
  const lines = read("src/course/lesson/syllabus/module/path.txt").split("\n").filter((line) => /^(part|puzzle|problem|lesson|lab|exercise)\b/.test(line) && !WON.some((id) => line === `puzzle ${id}`));
  const [[, first], ...things] = lines.map((line) => line.split(" "));
  let part = first;
  return things.map(([kind, id]) => {
    if (kind !== "part") return [kind, id];
    const ended = part === "project" ? "ending" : part;
    part = id;
    return ["course", ended];
  });
}

/** Runs in the page, and completes the tasks that the walk along the path passes over. */
function completeModule() {
  for (const key of Object.keys(localStorage)) {
    if (key.startsWith("lightcone-progress-")) localStorage[key] = localStorage[key].replaceAll(/[\w-]+[+!]?/g, (step) => step.replace(/[+!]?$/, "+"));
    if (key.startsWith("lightcone-record-")) localStorage.removeItem(key);
  }
  Object.assign(localStorage, { "lightcone-rescues": "1 2 3 4 5 6 7 8", "lightcone-practised-construct": "1" });
}

pageTest("a single primary button leads along the whole learning path, and the ending grades the first answers", { guided: true, hash: "#course", viewport: { width: 1366, height: 657 } }, async ({ page, expectAccessible }) => {
  const press = async (where) => {
    await eventually.equal(() => filled(page).count(), 1, where);
    await filled(page).click();
  };
  const upNext = button(page, /^Up next/);
  await page.evaluate((won) => won.forEach((id) => (localStorage[`lightcone-puzzle-${id}`] = "9")), WON);
  await page.locator(".module .is-played", { hasText: "a puzzle" }).first().click();
  let hasEnded = false;
  for (const [kind, id] of path()) {
    const hash = { lesson: `#${id}/`, puzzle: `#step/${id}`, problem: `#practice/${id}/`, course: `#course/${id}`, exercise: `#write=${id}`, lab: "#home/debris" }[kind];
    await eventually.ok(() => new URL(page.url()).hash.startsWith(hash), `the button leads to ${hash}`);
    // The lessons of *Going further* lead on like those before them.
    if (!EXTENDED && hasEnded) break;
    hasEnded = id === "ending";
    if (id === ENDING) {
      // Answer the first question incorrectly and the rest correctly.
      for (const [nth, step] of read(`www/lessons/${id}.md`).split(/^## /m).slice(1).entries()) {
        await page.waitForURL(new RegExp(`/${/\{#([\w-]+)\}/.exec(step)[1]}$`));
        const answers = step.replace(/^```[^]*?^```$/gm, "").match(/^- .*/gm);
        await choice(page, answers.findIndex((answer) => answer.startsWith("- **") === nth > 0)).click();
        await page.locator(".said").waitFor();
        const before = page.url();
        while (page.url() === before) await press(id).then(() => settled(page));
      }
    } else if (kind === "lesson") {
      const steps = read(`www/lessons/${id}.md`).split(/^## /m);
      for (const step of steps.slice(0, -1).filter((step) => /^```write$/m.test(step))) {
        await go(page, `#${id}/${/\{#([\w-]+)\}/.exec(step)[1]}`);
        await settled(page);
        assert.equal(await filled(page).getByText("Open the Rust exercise").count(), 0, id);
      }
      await go(page, `#${id}/summary`);
      await page.locator(".how-far .share-bar").waitFor({ state: "attached" });
      await press(id);
    } else if (kind === "exercise") {
      await page.getByText("Not written yet.").waitFor();
      await code(page).fill(read(`src/judge/exercises/${id}/solution.txt`));
      await page.locator("#write .primary").click();
    } else if (kind === "lab") {
      await upNext.waitFor();
      await button(page, "Test the clocks").click();
      await page.locator(".harness .primary").click();
    } else if (kind === "course") {
      if (id === "ending") {
        await page.getByText("You answered 4 of the 5").waitFor();
        await button(page, /^Up next: The eight fallacies, step 1 of/).waitFor();
        await page.evaluate(completeModule);
        await page.reload();
        await eventually.equal(() => page.locator(".ending-outcomes .is-met").count(), 4);
        await eventually.match(() => page.getByRole("link", { name: /^Revisit/ }).getAttribute("href"), /^#fallacies\/wasted-bill$/);
        await button(page, "Going further").waitFor();
        if (EXTENDED) await expectAccessible();
      } else await page.getByText(/^Part \d of the course ends here/).waitFor();
      await press(id);
    } else {
      if (kind === "puzzle") await winByHints(page);
      // Use "Up next", because the primary button starts a puzzle's next round or checks a problem's answer.
      await upNext.click();
    }
  }
});

pageTest("the ending's URL redirects to its unanswered questions, and Continue returns to the steps that were passed over", { guided: true, hash: "#gossip/summary" }, async ({ page }) => {
  await page.locator(".how-far").getByText(/^You have completed 1 of the \d+ steps in this lesson/).waitFor({ state: "attached" });
  await go(page, "#home");
  await page.getByText(/^Up next: Reliable broadcast, gossip, step 1 of/).waitFor();
  await button(page, "Continue").waitFor();
  await go(page, "#course/ending");
  await page.waitForURL(/#five-outcomes\/fallacy$/);
  await page.goBack();
  await button(page, "Continue").waitFor();
});

const then = journey("the map", { guided: true });

then("a wrong answer before a break stays open in the step bar, the map and the recap, and Continue returns to it", { hash: "#code-reading" }, async ({ page, expectAccessible }) => {
  const [, first] = read("www/lessons/code-reading.md").split(/^## /m);
  const [, step] = /\{#([\w-]+)\}/.exec(first);
  const answers = first.replace(/^```[^]*?^```$/gm, "").match(/^- .*/gm);
  const answerWrongly = async () => {
    await choice(page, answers.findIndex((answer) => !answer.startsWith("- **"))).click();
    await page.locator(".said:not(.is-right)").waitFor();
  };
  await answerWrongly();
  await go(page, "#code-reading/summary");
  await button(page, /^Step 1 of \d: /).waitFor();
  await button(page, "Next").click();
  await page.getByText(/^Tasks not completed in this part: /).click();
  await eventually.equal(() => page.locator(".open-tasks").getByRole("link", { name: "Reading network code" }).getAttribute("href"), `#code-reading/${step}`);
  if (EXTENDED) await expectAccessible({ include: "main" });
  await go(page, "#course");
  await page.reload();
  await eventually.equal(() => page.locator(".module a", { hasText: "Reading network code" }).getAttribute("href"), `#code-reading/${step}`);
  await button(page, "Continue").click();
  await page.waitForURL(new RegExp(`#code-reading/${step}$`));
  await answerWrongly();
  await button(page, "Next").click();
  await button(page, /^Step 1 of \d, done: /).waitFor();
});

then("a warm-up's row opens that task, even after it is done", { hash: "#course", waitFor: ".module" }, async ({ page }) => {
  await page.evaluate(() => (localStorage["lightcone-dares"] = "pay-for-nothing pay-twice"));
  for (const n of [1, 2]) {
    await page.getByRole("link", { name: `Warm-up task ${n}` }).click();
    await page.getByText(`Task ${n} done`).waitFor();
    await page.goBack();
  }
});
