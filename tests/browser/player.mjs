/*! Plays a lesson step as a learner would, by mouse or touch. Goals are solved from their `solved by` line or `mend` block. */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { code } from "./editor.mjs";
import { perform } from "./hand.mjs";
import { settled } from "./words.mjs";

export const MOUSE = {
  tap: (page, { x, y }) => page.mouse.click(x, y),
  async drag(page, from, to) {
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move(to.x, to.y, { steps: 4 });
    await page.mouse.up();
  },
};

export const FINGER = {
  tap: (page, { x, y }) => page.touchscreen.tap(x, y),
  // Playwright's touchscreen API only supports taps, so drags use the DevTools protocol.
  async drag(page, from, to) {
    const session = await page.context().newCDPSession(page);
    const touch = (type, ...touchPoints) => session.send("Input.dispatchTouchEvent", { type, touchPoints });
    await touch("touchStart", from);
    for (const part of [0.25, 0.5, 0.75, 1]) await touch("touchMove", { x: from.x + part * (to.x - from.x), y: from.y + part * (to.y - from.y) });
    await touch("touchEnd");
    await session.detach();
  },
};

/** Returns an element's centre once the page has settled. On a phone, first scrolls the element and its stage into view. */
export async function middle(locator) {
  await settled(locator.page());
  await locator.evaluate((it) => {
    if (document.querySelector(".is-below")) (it.closest(".pic") ?? it).scrollIntoView({ block: "nearest" });
  });
  const { x, y, width, height } = await locator.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

/** Parses the steps of a lesson in the repository at `root`. The messages that solve a goal come from the golden file. */
export function steps(root, lesson) {
  const read = (file) => readFileSync(join(root, file), "utf8");
  // A lesson that is still being written has no golden file yet.
  const goldenFile = `tests/golden/lessons/${lesson}.txt`;
  const golden = existsSync(join(root, goldenFile)) ? read(goldenFile).split(/^#/m) : [];
  const work = read("tests/golden/whole-course.hand-in.txt").split(`\nlesson ${lesson}\n`)[1];
  const answerOf = (id) => new RegExp(`^- >?${id}\\+ run (?:is|moves)=(.*)$`, "m").exec(work)[1];
  const flips = [];
  return read(`www/lessons/${lesson}.md`).split(/^## /m).slice(1).map((step) => {
    const line = (key) => new RegExp(`^${key}: (.*)$`, "m").exec(step)?.[1];
    const [, id] = /\{#([\w-]+)\}/.exec(step);
    flips.push(...[...step.matchAll(/^flip: ([\w-]+),/gm)].map(([, name]) => name));
    const told = golden.find((part) => part.startsWith(`${id} `)) ?? "";
    const mend = /^```mend\n([^]*?)^```$/m.exec(step)?.[1];
    return {
      id,
      mend,
      offered: /^\[x\] (.*)$/m.exec(step)?.[1],
      hasRun: /^```run$/m.test(step),
      isGoal: line("solved by") !== undefined || mend !== undefined,
      isGame: line("beat") !== undefined,
      isProblem: /^```problem$/m.test(step),
      stamps: /^kind: (lamport|vector)$/m.test(step) ? answerOf(id).split(/[,.]/) : undefined,
      win: /^```puzzle$/m.test(step) ? answerOf(id).split("-") : undefined,
      settings: (line("solved by") ?? "").split(";").filter((set) => set.includes(" = ")).map((set) => set.trim().split(" = ")),
      acts: [...told.matchAll(/^ {2}(tap|drag) (message-[\d-]+)$/gm)].map(([, verb, message]) => ({ verb, message })),
      moves: (line("solved by") ?? "").split(";").map((set) => set.trim()).filter((set) => set.startsWith("at ")),
      controls: (line("controls") ?? "").split(",").map((name) => name.trim()),
      dragged: line("drag")?.split(" turns ")[1],
      flips: [...new Set(flips)],
    };
  });
}

/**
 * Returns whether the goal is solved within `frames` animation frames. The limit is in frames because runs advance per frame,
 * and frames are slower on a busy machine.
 */
export const isSolved = (page, frames = 20) =>
  page.evaluate(async (frames) => {
    const isDone = () => document.querySelector(".hints[hidden]") !== null;
    for (let nth = 0; nth < frames && !isDone(); nth++) await new Promise(requestAnimationFrame);
    return isDone();
  }, frames);

/** Parses a dial's displayed value, such as `1.5 s`, `−4 ms`, `7 %` or `1,000`, into a number. */
export function quantity(text) {
  const [, number, unit] = /(-?[\d.]+)\s*(ns|µs|ms|s|min|ppm|%)?/.exec(text.replace("−", "-").replaceAll(",", "")) ?? [0, 0];
  return Number(number) * ({ ns: 1e-9, µs: 1e-6, ms: 1e-3, min: 60, ppm: 1e-6, "%": 1e-2 }[unit] ?? 1);
}

/** Moves a slider by binary search to the first position that shows at least `value`. */
async function slide(control, value) {
  const input = control.locator("input");
  let [low, high] = await input.evaluate((it) => [Number(it.min), Number(it.max)]);
  while (low < high) {
    const tried = Math.floor((low + high) / 2);
    await input.fill(String(tried));
    await settled(control.page());
    const shown = quantity(await control.locator("output").innerText());
    if (shown === quantity(value)) return;
    [low, high] = shown < quantity(value) ? [tried + 1, high] : [low, tried];
  }
  await input.fill(String(low));
}

/** Returns the label of a fault's switch. @param {string} id */
const assumption = (id) => new RegExp(`^fault\\.${id}: (.*)$`, "m").exec(readFileSync(new URL("../../src/faults/words.txt", import.meta.url), "utf8"))[1];

export async function set(page, hand, { controls, flips, dragged }, [name, value]) {
  if (name === dragged && !controls.includes(name)) return dragOn(page, hand, page.locator(".pick.drag"));
  const control = flips.includes(name) ? page.locator(".flips") : page.locator(".controls > *").nth(controls.indexOf(name));
  if (await control.locator("select").count()) return control.locator("select").selectOption({ label: value });
  if (await control.locator("legend").count()) return control.getByText(value, { exact: true }).or(control.locator(`[value="${value}"]`)).click();
  if (await control.locator("input").count()) return slide(control, value);
  // A step may also show the switches of earlier steps, so its own are found by name.
  const toggle = flips.includes(name) ? control.getByRole("switch", { name: assumption(name) }) : control.locator("[role=switch]").first();
  return hand === FINGER ? toggle.tap() : toggle.click();
}

/** Drags a handle forward in time, in short moves, until the goal is solved or the handle stops moving. */
async function dragOn(page, hand, grip, given) {
  const axis = given ?? ((await page.locator(".pic.is-downwards").count()) ? "y" : "x");
  for (let reached = -Infinity, stalls = 0; !(await isSolved(page, 5)) && (await grip.count()); ) {
    const from = await middle(grip);
    // The previous drag may have caught an overlapping handle. A longer drag gets past it.
    stalls = from[axis] < reached + 2 ? stalls + 1 : 0;
    if (stalls > 1) return;
    reached = from[axis];
    await hand.drag(page, from, { ...from, [axis]: from[axis] + (1 + stalls) * (axis === "y" ? 16 : 28) });
  }
}

/**
 * Applies a diff in the editor by selecting the old lines of each hunk and entering the new ones.
 *
 * @param {import("playwright-core").Page} page
 * @param {string} diff
 */
export async function mend(page, diff) {
  const editor = code(page.locator(".program:has(textarea:not([readonly]))"));
  for (const hunk of diff.trimEnd().split(/\n\s*\n/).map((it) => it.split("\n"))) {
    const old = hunk.filter((it) => !it.startsWith("+")).map((it) => it.replace(/^-/, "").trim());
    const lines = (await editor.text()).split("\n");
    const at = lines.findIndex((_, first) => old.every((it, nth) => lines[first + nth]?.trim() === it));
    if (at < 0) throw new Error(`the editor has no line \`${old[0]}\``);
    const offset = (line) => lines.slice(0, line).reduce((sum, it) => sum + it.length + 1, 0);
    await editor.select(offset(at), offset(at + old.length) - 1);
    const typed = hunk.filter((it) => !it.startsWith("-")).map((it) => it.replace(/^\+ ?/, "")).join("\n");
    await (typed ? editor.paste(typed) : page.keyboard.press("Backspace"));
  }
  // The program runs shortly after the last keystroke.
  await page.locator(".hints[hidden]").waitFor({ state: "attached" });
}

async function solve(page, hand, step) {
  if (step.offered && hand === FINGER) {
    await page.getByRole("button", { name: step.offered, exact: true }).tap();
    return page.locator(".hints[hidden]").waitFor({ state: "attached" });
  }
  if (step.mend) return mend(page, step.mend);
  for (const setting of step.settings) await set(page, hand, step, setting);
  await perform(page, hand === FINGER, step.moves);
  for (const { verb, message } of step.acts) {
    const target = page.locator(`#${message}, [data-message=${message}]`).first();
    const handle = page.locator(".instrument-handle").first();
    const swap = page.locator(`[data-delays=${message}]`);
    if (verb === "tap") await hand.tap(page, await middle(target));
    else if (await swap.count()) await hand.tap(page, await middle(swap));
    else if (await handle.count()) await dragOn(page, hand, handle, "x");
    else await target.waitFor().then(() => dragOn(page, hand, target.locator("xpath=preceding-sibling::*[1][@class='of-arrival']")));
  }
}

/**
 * Types a problem's timestamps and submits them for checking.
 * @param {import("playwright-core").Page} page
 * @param {string[]} stamps
 */
export async function stamp(page, stamps) {
  for (const [nth, entry] of stamps.entries()) await page.locator(".problem-fields input").nth(nth).press(entry);
  await page.locator(".problem-actions .primary").click();
  await page.locator(".reached").waitFor();
}

/** The label of the tool button for each kind of move that needs one, keyed by the move's first letter. */
const TOOLS = { l: /^Lose/, c: /^Copy/, r: /^Restart/ };

/** Wins a puzzle by playing `moves`. @param {import("playwright-core").Page} page @param {string[]} moves */
export async function win(page, moves) {
  await page.locator(".game-front .node-card").first().waitFor();
  await settled(page);
  // Skip the introductory fault-free run.
  if (await page.locator(".game-undo[hidden]").count()) await page.locator(".game-bar .primary:visible").click();
  for (const move of moves) {
    if (move[0] in TOOLS) await page.locator(".game-bar").getByRole("button", { name: TOOLS[move[0]] }).click();
    await page.locator(`[data-move="${move.replace(/^[lc]/, "d")}"][aria-disabled="false"]`).click();
  }
  await page.locator(".next:visible").waitFor();
}

/** Completes a step. For a question, chooses the last answer, and then plays the correct answer's run if it has a separate one. */
export async function play(page, hand, step) {
  const answers = page.locator(".answer");
  const picks = page.locator(".pick:not(.drag)");
  const run = page.locator(".answers .primary");
  if (step.win) return win(page, step.win);
  if (step.isGoal) return solve(page, hand, step);
  if (await answers.count()) {
    await answers.last().click();
    const verdict = await page.locator(".said.is-right, .right-answer").first().innerText();
    if (await answers.count()) throw new Error(`${step.id} asks again`);
    if (!verdict.includes("Press Next")) return;
    await page.locator(".next").click();
    return page.locator(".said.is-right").waitFor();
  }
  if (await picks.count()) return picks.first().click({ force: true });
  if (await run.count()) return run.click();
}
