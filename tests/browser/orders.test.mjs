/*! The search for a counterexample, as a learner finds it in a lesson and in the Lab. */

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { EXTENDED } from "./extended.mjs";
import { ALL, BLANK, CLI, firstUnlessAll, journey, pageTest } from "./harness.mjs";
import { tab } from "./lab.mjs";
import { button, eventually, scene, until } from "./words.mjs";

const LESSON = `# Bugs

scene: raft

## Elect two leaders {#find}

Switch off a rule.

~~~run
until: 0.2 s
controls: raft.bug
search: any
finds: raft.bug = volatile-vote
shows: election-safety breaks
~~~

A server has voted twice.

## Which rule guards what? {#board}

~~~run
until: 0.2 s
searches: raft.bug
~~~
`;

/**
 * Opens a step of the lesson above, as a file beside the site.
 * @param {import("playwright-core").Page} page
 * @param {string} step
 */
async function openStep(page, step) {
  await page.route(/\/lessons\/bugs\.md/, (route) => route.fulfill({ body: LESSON.replaceAll("~~~", "```") }));
  await page.evaluate((step) => (location.hash = `#bugs/${step}`), step);
}

/** The result of each search, by bug, since several tests need the same one. */
const counterexamples = {};

/**
 * The counterexample that the command line finds for a bug.
 * @param {string} bug
 * @returns {{ says: string, turns: number, link: string, narration: { text: string }[] }}
 */
const expected = (bug) => (counterexamples[bug] ??= JSON.parse(spawnSync(CLI, ["search", "raft", "--dial", `raft.bug=${bug}`, "--json"], { encoding: "utf8" }).stdout).counterexample);

/**
 * Waits until the caption says a sentence, whole and in sight.
 * @param {import("playwright-core").Page} page
 * @param {{ text: string }} sentence
 */
async function told(page, { text }) {
  const caption = page.locator(".stage-caption");
  await until(async () => (await caption.textContent()) === text, text);
  await eventually.ok(() => caption.evaluate((it) => it.scrollHeight <= it.clientHeight && it.getBoundingClientRect().top >= 0), text);
}

if (ALL) pageTest("in the Lab the search stands below the lesson", { released: ["d223fa9d/promises"] }, async ({ page }) => {
  await tab(page, "Lesson");
  await scene(page, "promises");
  await button(page, "Search all orderings").click();
  await page.getByText(/^The shortest counterexample takes \d+ steps\./).waitFor();
  await button(page, "Show the counterexample").click();
  await page.getByRole("status").filter({ hasText: "reads 0" }).first().waitFor({ state: "attached" });
});

pageTest("a search shows its progress, and Stop ends its worker", async ({ page }) => {
  await scene(page, "raft");
  await tab(page, "Lesson");
  await button(page, "Find a bug").click();
  await page.getByText(/^Searched [\d,]+ states \(limit: [\d,]+\)$/).waitFor();
  assert.equal(page.workers().length, 1);
  await button(page, "Stop").click();
  await button(page, "Find a bug").waitFor();
  await until(() => page.workers().length === 0, "no worker");
});

const then = journey("in a lesson", { guided: true, released: ["ghost"] });

then("a search whose worker does not load says so, and can be tried again", { hash: "#ghost/5", expectProblems: true }, async ({ page, context }) => {
  await context.route(/crew\.js/, (route) => route.abort(), { times: 1 });
  await button(page, "Search all orderings").click();
  await page.getByText("The background search did not start").waitFor();
  await button(page, "Search all orderings").click();
  await page.getByText(/^The search covered all/).waitFor();
});

then("all orders are searched for one that breaks a claim, and the shortest is shown", async ({ page, expectAccessible }) => {
  const search = button(page, "Search all orderings");
  await page.getByText(/^The search covered all \d+ states, and found no counterexample\.$/).waitFor();
  await page.getByRole("combobox", { name: "Fix" }).selectOption({ label: "tokens on writes" });
  await search.click();
  await page.getByText("The shortest counterexample takes 19 steps.").waitFor();
  await button(page, "Show the counterexample").click();
  await page.getByRole("status").filter({ hasText: "stores 2" }).first().waitFor({ state: "attached" });
  if (EXTENDED) await expectAccessible();
});

then("a search that cannot check the selected programs says so, and is not offered", async ({ page }) => {
  const body = "# Own\n\nscene: answer-first\n\n## Search {#it}\n\nTry it.\n\n```run\nset: protocol.recovery = on\nsearch: causes-first\nuntil: the end\n```\n";
  await page.route(/\/lessons\/own\.md/, (route) => route.fulfill({ body }));
  await page.evaluate(() => (location.hash = "#own/it"));
  await page.getByText("The search cannot check the programs").waitFor();
  assert.equal(await button(page, "Search all orderings").count(), 0);
});

for (const viewport of firstUnlessAll([{ width: 390, height: 844 }, { width: 1440, height: 900 }])) {
  (viewport.width === 390 ? then : pageTest)(`a bug is found in a worker and told sentence by sentence at ${viewport.width} px`, { guided: true, viewport, reducedMotion: "no-preference" }, async ({ page, expectAccessible }) => {
    const { turns, narration } = expected("volatile-vote");
    await openStep(page, "find");
    const bug = page.getByRole("combobox", { name: "Bug" });
    await bug.selectOption({ label: "vote not persisted" });
    await button(page, "Find a bug").click();
    await page.getByText(`The shortest counterexample found takes ${turns} steps.`).waitFor();
    await page.getByText("A server has voted twice.").waitFor();
    for (const sentence of narration.slice(0, -1)) {
      await told(page, sentence);
      await button(page, "Next sentence").click();
    }
    await told(page, narration.at(-1));
    await expectAccessible({ include: ".orders" });
    await button(page, "Previous sentence").click();
    await told(page, narration.at(-2));
    await button(page.locator(".orders"), narration[1].text).click();
    await told(page, narration[1]);

    await bug.selectOption({ label: "none" });
    await page.getByText("Switch off a rule.").waitFor();
    await eventually.equal(() => button(page, "Next sentence").count(), 0);
  });
}

then("a board is filled by searches, and a row opens its counterexample", { viewport: { width: 1440, height: 900 }, reducedMotion: "reduce" }, async ({ page, expectAccessible }) => {
  const { says, turns, narration } = expected("volatile-vote");
  await openStep(page, "board");
  await button(page, "Search all rows").click();
  const found = page.getByRole("row", { name: /^vote not persisted/ }).getByRole("button", { name: says });
  await found.getByText(`Show the shortest counterexample found (${turns} steps)`).waitFor();
  await button(page, "Stop").click();
  await until(() => !page.workers().some((worker) => worker.url().includes("crew.js")), "no worker");
  await expectAccessible({ include: "table" });
  await found.click();
  await told(page, narration[0]);
  await page.getByRole("button", { name: "Back to the table" }).click();
  await found.waitFor();
});

pageTest("the link of a counterexample brings its narration", BLANK, async ({ another }) => {
  const { link, narration } = expected("no-log-check");
  const page = await another({ hash: link });
  await told(page, narration.at(-1));
  await button(page, `${narration.length} of ${narration.length}`).click();
  await button(page.locator("#narration"), narration[0].text).click();
  await told(page, narration[0]);
});
