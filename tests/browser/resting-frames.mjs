/*! Drives a lesson step through every state in which it waits for the learner. Requires reduced motion. */

import { MOUSE, set, stamp, win } from "./player.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {ReturnType<typeof import("./player.mjs").steps>[number] & { place: number, text: string }} Step */

/** Waits until the DOM has been unchanged for several frames. @param {Page} page */
const rest = (page) =>
  page.evaluate(async () => {
    let quiet = 0;
    const observer = new MutationObserver(() => (quiet = 0));
    observer.observe(document.body, { subtree: true, childList: true, characterData: true, attributes: true });
    for (let frames = 0; frames < 600 && quiet < 6; frames++) {
      await new Promise(requestAnimationFrame);
      const isBusy = document.querySelector(".answer:disabled") || /Loading the interpreter…|Running the lesson…/.test(document.body.innerText);
      quiet = isBusy ? 0 : quiet + 1;
    }
    observer.disconnect();
  });

/** Runs in the page. Returns whether all runs of the step's table have finished. */
const isCounted = () => [...document.querySelectorAll(".board progress")].every((bar) => bar.position === 1);

/**
 * Clicks a button if it exists, and returns whether it did. Does not move the pointer, so no hover style appears.
 * @param {import("playwright-core").Locator} button
 */
async function press(button) {
  const isThere = await button.evaluateAll(([first]) => (first?.click(), first !== undefined));
  if (isThere) await rest(button.page());
  return isThere;
}

/** @param {Page} page */
async function startAgain(page) {
  await press(page.locator(".site-header > button.icon").last());
  await press(page.getByRole("menuitem", { name: "Start this step again" }));
  await press(page.locator(".beat-skip"));
}

/**
 * Calls `take` at each beat, the question, each answer and the solved goal.
 *
 * @param {Page} page
 * @param {string} lesson
 * @param {Step} step
 * @param {(name: string) => Promise<void>} take
 * @param {boolean} isBrief whether to skip beats and wrong answers
 */
export async function playStep(page, lesson, step, take, isBrief) {
  // Go through the course map, so that elements of the previous step are not mistaken for this step's.
  await page.evaluate(() => (location.hash = "#course"));
  await page.locator(".course-main").waitFor();
  await page.evaluate((hash) => (location.hash = hash), `#${lesson}/${step.id}`);
  await page.locator(`.steps button:nth-child(${step.place + 1})[aria-current=step], .beat-next`).first().waitFor({ state: "attached" });
  if (step.win) await page.locator(".game-front .node-card").first().waitFor();
  await rest(page);
  if (isBrief) await press(page.locator(".beat-skip"));
  else await press(page.locator("button", { hasText: "Watch the introduction again" }));
  for (let nth = 1; await page.locator(".beat-next").count(); nth++) {
    await take(`beat ${nth}`);
    await press(page.locator(".beat-next"));
  }
  if (/^board:/m.test(step.text)) await page.waitForFunction(isCounted, null, { timeout: 300_000 });
  await take(/^```summary$/m.test(step.text) ? "summary" : "asked");

  if (/^quiz:/m.test(step.text)) return playQuiz(page, take);
  if (/^search(es)?:/m.test(step.text)) return search(page, step, take);
  // Prefer the answer list: when there is one, clicking a ring in the picture only selects its event.
  const choices = page.locator((await page.locator(".answer").count()) ? ".answer" : ".pick:not(.drag)");
  const count = await choices.count();
  if (step.win || step.stamps || step.isGoal) {
    if (step.win) await win(page, step.win);
    else if (step.stamps) await stamp(page, step.stamps);
    else await showSolution(page);
    await page.mouse.move(0, 0);
    await rest(page);
    return take("solved");
  }
  if (step.isProblem && (await press(page.locator("main button", { hasText: "Show a solution" })))) return take("solution");
  if (count === 0 && step.hasRun && (await press(page.locator(".answers .primary")))) return take("run");
  for (let nth = 0; nth < count; nth++) {
    if (nth > 0) await startAgain(page);
    await press(choices.nth(nth));
    await page.locator(".said").waitFor();
    await rest(page);
    const isRight = (await page.locator(".said.is-right").count()) > 0;
    if (isRight || !isBrief) await take(`answer ${nth + 1} (${isRight ? "right" : "wrong"})`);
    if (isRight && isBrief) return;
  }
}

/** Gives the first answer to each generated question. @param {Page} page @param {(name: string) => Promise<void>} take */
async function playQuiz(page, take) {
  const [onward, answers] = [page.locator(".quiz .row button"), page.locator(".quiz-answers button")];
  for (let nth = 1; (await press(onward)) && (await answers.count()); nth++) {
    await take(`quiz ${nth}`);
    await press(answers);
    await take(`quiz ${nth}, answered`);
  }
}

/** Runs a step's search, or its table of searches. @param {Page} page @param {Step} step @param {(name: string) => Promise<void>} take */
async function search(page, step, take) {
  const [, dial, value] = /^finds: (\S+) = (\S+)$/m.exec(step.text) ?? [];
  if (step.controls.includes(dial)) await set(page, MOUSE, step, [dial, value]);
  await rest(page);
  await press(page.locator(".orders-row button, .search-board .primary"));
  await page.getByRole("button", { name: /^(Stop|Cancel)/ }).waitFor({ state: "hidden", timeout: 300_000 });
  await rest(page);
  await take("searched");
}

/** Asks for each hint of a goal, and then for its solution. @param {Page} page */
async function showSolution(page) {
  const more = page.locator(".hints > button");
  while (/hint/i.test(await more.innerText())) await press(more);
  await press(more);
  await page.locator(".hints[hidden]").waitFor({ state: "attached" });
}
