/*! Tests the problems and puzzles that teachers assign: as lesson steps, personalised, printed, or created from a figure. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { code } from "./editor.mjs";
import { EXTENDED } from "./extended.mjs";
import { openHandIn, restore, saved, savedHandIn } from "./hand-in.mjs";
import { journey, pageTest } from "./harness.mjs";
import { MOUSE, middle, stamp } from "./player.mjs";
import { button, dialog, eventually, started } from "./words.mjs";

/** @typedef {import("playwright-core").Page} Page */

/** @param {string} hash */
const at = (hash, waitFor = ".problem .lane") => ({ guided: true, hash, waitFor });

/** @param {Page} page @param {string} name */
const spot = (page, name) => middle(page.locator(".problem svg").getByText(name, { exact: true }).first());

/** @param {Page} page */
async function expectRight(page) {
  await button(page, "Check").click();
  await page.locator(".reached").waitFor();
}

const then = journey("problems", { guided: true });

then("the problems of crossed-letters are solved by taps and drags", at("#crossed-letters/find-concurrent"), async ({ page, expectAccessible }) => {
  await MOUSE.tap(page, await spot(page, "b"));
  await page.locator(".problem [aria-live]", { hasText: /^Selected: b\b/ }).waitFor({ state: "attached" });
  await button(page, "Check").click();
  await page.locator(".problem.is-wrong").waitFor();
  await page.getByText("If you view a solution, this step will not count as solved.").waitFor();
  await expectAccessible({ include: ".step-problem" });
  await MOUSE.tap(page, await spot(page, "f"));
  await expectRight(page);
  await page.locator(".next").click();
  await page.locator(".draw-stage .lane").first().waitFor();
  const lanes = [await spot(page, "a"), await spot(page, "b"), await spot(page, "Carol")];
  const column = lanes[1].x - lanes[0].x;
  for (const nth of [1, 2]) {
    const x = lanes[0].x + 2 * nth * column;
    await MOUSE.drag(page, { x, y: lanes[nth].y }, { x: x + column, y: lanes[(nth + 1) % 3].y });
    await eventually.equal(() => page.locator(".problem .arrow").count(), nth + 1);
  }
  await expectRight(page);
  await page.reload();
  await page.locator(".problem.is-right").waitFor();
  await spot(page, "Carol");
});

then("a problem set can be added to a course with a set number, and prints in variants with answer keys", at("#teach", ".maker-formats"), async ({ page }) => {
  await page.getByRole("checkbox", { name: /^Problems: vector clocks/ }).check();
  await page.getByLabel("Problem set for Problems: vector clocks").selectOption("Set 2");
  await page.locator(".maker-formats button").first().click();
  await eventually.match(() => page.locator(".maker-status input").inputValue(), /lessons=practice-vector-set-2#/);
  await eventually.match(() => page.locator(".maker-length").textContent(), /Points that a learner can earn: 3\./);
  await page.locator('a[href="#teach/worksheet/practice-vector"]').click();
  await page.getByLabel("Variants").selectOption("3");
  await eventually.equal(() => page.locator(".paper figure").count(), 9);
  assert.deepEqual(await page.locator(".paper-running").allTextContents(), [..."AABBCC"].map((letter) => `Variant ${letter}Name`));
  assert.equal(await page.locator(".paper figure").evaluateAll(hiddenArrows), 0);
  await page.locator('a[href="#teach/key/practice-vector"]').click();
  await eventually.equal(async () => new Set(await page.locator(".paper-answer:not(:empty)").allTextContents()).size, 9);
  await page.locator(".paper-bar button:enabled").waitFor();
});

then("lecture mode asks for no name, and shows the solution before the next problem", at("#practice-arrows/small/show", ".step-problem .lane"), async ({ page }) => {
  await page.keyboard.press("PageDown");
  await page.locator(".problem.is-right .arrow").first().waitFor();
  await page.keyboard.press("PageDown");
  await page.waitForURL(/medium/);
  await eventually.equal(() => page.locator(".problem .arrow").count(), 0);
});

then("a figure becomes a lesson file, which opens as a problem", at("#draw", "main.draw .sketch .lane"), async ({ page, expectAccessible }) => {
  await button(page.getByRole("main"), "More").click();
  await page.getByRole("menuitem", { name: "Make a problem" }).click();
  const sheet = dialog(page, "Make a problem");
  await sheet.getByRole("button", { name: /snapshot/i }).click();
  await sheet.getByText(/with the label .marker/).waitFor();
  await sheet.getByRole("button", { name: /^Vector/ }).click();
  await expectAccessible({ include: "dialog[open]" });
  const file = await saved(button(sheet, "Download the lesson"));
  await page.keyboard.press("Escape");
  await page.evaluate(({ name, text }) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], name));
    document.dispatchEvent(new DragEvent("drop", { dataTransfer }));
  }, file);
  await page.locator(".step-problem").getByRole("textbox", { name: /entry in the vector timestamp of/ }).first().waitFor();
});

const SET = { ...at("#practice-lamport", ".problem-who"), query: "?title=Week+9&lessons=practice-lamport,practice-lamport-set-2" };

pageTest("a personalised problem asks for a name, saves a partial answer, shows a solved example without penalty, and can revert a name change", SET, async ({ page, expectAccessible }) => {
  const [evidence, stamps] = /run for=\w+ is=(\S+)/.exec(readFileSync(new URL("../golden/personal-problems.txt", import.meta.url), "utf8"));
  await page.locator(".problem-who input").first().fill("Ada Lovelace");
  await button(page, "Show my problem").click();
  await page.getByText("Generated for Ada Lovelace.").waitFor();
  const field = page.locator(".problem-fields input").first();
  await field.press("9");
  await button(page, "Check").click();
  await button(page, "Show a solution").click();
  await page.getByText("This is the solution to a similar problem.").waitFor();
  if (EXTENDED) await expectAccessible({ include: ".step-problem" });
  await button(page, "Back to my problem").click();
  await eventually.equal(() => field.inputValue(), "9");
  await page.locator(".skips").click();
  await eventually.equal(() => field.inputValue(), "");
  await page.locator(".back").click();
  await eventually.equal(() => field.inputValue(), "9");
  // Clear the session storage to simulate a new tab.
  await page.evaluate(() => sessionStorage.clear());
  await page.reload();
  await started(page);
  await eventually.equal(() => field.inputValue(), "9");
  await stamp(page, stamps.split(","));
  const sheet = await openHandIn(page);
  assert.ok((await savedHandIn(sheet)).text.includes(evidence));
  const name = sheet.locator("form input").first();
  await name.fill("Bob");
  await sheet.getByText("under another name or student number: 1").waitFor();
  await button(sheet, "Continue as Ada Lovelace").click();
  await eventually.equal(() => name.inputValue(), "Ada Lovelace");
  await name.fill("Bob");
  await page.keyboard.press("Escape");
  await page.locator(".problem:not(.is-right)").waitFor();
  await eventually.equal(() => page.locator(".reached").count(), 0);
  await button(page.locator(".problem-whose"), "Continue as Ada Lovelace").click();
  await page.locator(".problem.is-right").waitFor();

  await page.evaluate(() => (location.hash = "#practice-lamport-set-2"));
  await page.locator(".crumb", { hasText: /, problem set 2$/ }).waitFor();
  await page.locator(".problem:not(.is-right)").waitFor();
  await page.evaluate(() => (location.hash = "#course"));
  await page.getByText("Your points: 1 of 6").waitFor();
  await (await openHandIn(page)).locator("form input").first().fill("Bob");
  await page.keyboard.press("Escape");
  await page.getByRole("main").getByText("Your points: 0 of 6").waitFor();
});

/** Runs in the page. Counts the arrows that pass under a timestamp's box. @param {Element[]} figures */
function hiddenArrows(figures) {
  const isHidden = (/** @type {SVGGeometryElement} */ line) => {
    const boxes = [...line.ownerSVGElement.querySelectorAll(".stamp rect")].map((box) => /** @type {SVGGraphicsElement} */ (box).getBBox());
    const points = Array.from({ length: 50 }, (_, nth) => line.getPointAtLength((line.getTotalLength() * nth) / 50));
    return boxes.some(({ x, y, width, height }) => points.some((at) => at.x > x && at.x < x + width && at.y > y && at.y < y + height));
  };
  const lines = figures.flatMap((figure) => [...figure.querySelectorAll(":is(.arrow, .head, .loss) :is(path, line, polyline)")]);
  return lines.length > 0 && figures[0].querySelector(".stamp rect") ? lines.filter(isHidden).length : NaN;
}

const PUZZLES = { ...at("#puzzles-messages", ".game-target"), query: "?title=Week+9&lessons=puzzles-messages" };

pageTest("a puzzle saves an unfinished game and warns before a hint, and can be graded and printed", PUZZLES, async ({ page, expectAccessible }) => {
  /** @param {string} moves */
  const play = async (moves) => {
    for (const move of moves.split("-")) await page.locator(`[data-move="${move}"][aria-disabled="false"]`).click();
  };
  const made = () => page.locator(".game-event").count();
  await play("d0.1.1");
  await button(page.getByRole("banner"), "More").click();
  await page.getByRole("menuitem", { name: "Assumptions" }).waitFor();
  assert.equal(await page.getByRole("menuitem", { name: "Start this step again" }).count(), 0);
  await page.keyboard.press("Escape");
  await page.locator(".skips").click();
  await page.getByRole("heading", { name: /chat/ }).waitFor();
  await page.locator(".back").click();
  await page.getByRole("heading", { name: /oven/ }).waitFor();
  await button(page, "Hint").click();
  await page.getByText("If you use a hint, you get no point for this round of the puzzle.").waitFor();
  await expectAccessible({ include: ".game" });
  await button(page, "Keep trying").click();
  await play("d0.1.0");
  await page.getByText("You found the bug.").waitFor();
  await page.locator(".next.primary").waitFor();

  // Both the use of a hint and the move played must survive a reload.
  await page.locator(".steps button").nth(2).click();
  await page.getByRole("heading", { name: /pay twice/ }).waitFor();
  // Skip the introductory fault-free run.
  await page.locator(".game-bar .primary").click();
  await button(page, "Hint").click();
  await button(page, "Show the hint").click();
  await page.locator(".duel-idea:not(:empty)").waitFor();
  await button(page, "Hint").click();
  await page.locator(".is-hinted").click();
  await eventually.equal(made, 1);
  await page.reload();
  await eventually.equal(made, 1);
  await button(page, "Hint").click();
  for (const moves of [2, 3]) {
    await button(page, "Hint").click();
    await page.locator(".is-hinted").click();
    await eventually.equal(made, moves);
  }
  await page.getByText("so this puzzle earns no point").waitFor();
  await page.locator(".steps button").first().click();
  await page.getByText("You found the bug.").waitFor();

  const sheet = await openHandIn(page);
  await sheet.locator("form input").first().fill("Ada");
  const { text } = await savedHandIn(sheet);
  assert.match(text, /oven\+ run moves=d0\.1\.1-d0\.1\.0\n- chat\n- twice\+ shown\n/);
  // Forge a win for a puzzle whose program this page has not run yet.
  const forged = text.replace("- door", "- door+ run moves=");
  await sheet.getByLabel(/^Choose hand-in files/).setInputFiles({ name: "ada.hand-in.txt", mimeType: "text/plain", buffer: Buffer.from(forged) });
  await page.locator(".grades summary", { hasText: "ada.hand-in.txt" }).click();
  await eventually.match(() => sheet.textContent(), /oven: passed.*twice: the solution was shown.*door: the run does not reach the goal/);
  await page.keyboard.press("Escape");
  await page.evaluate(() => (location.hash = "#teach/worksheet/puzzles-data"));
  await eventually.equal(() => page.locator(".paper figure").count(), 5);
  await page.locator(".paper-bar button:enabled").waitFor();
});

pageTest("individual puzzles are assigned, played round by round, handed in and graded", at("#teach", ".maker-formats"), async ({ page }) => {
  await button(page, "Puzzles").click();
  await eventually.ok(async () => (await page.getByLabel("Last round to assign in the puzzle “The oven”").boundingBox()).y < 500);
  await page.getByLabel("Last round to assign in the puzzle “The oven”").selectOption("Assemble the fix");
  await page.getByLabel("Last round to assign in the puzzle “The joint account”").selectOption("Write the fix");
  await eventually.match(() => page.locator(".maker-length").textContent(), /Points that a learner can earn: 5\./);
  await page.locator(".maker-formats button").first().click();
  await page.goto(await page.locator(".maker-status input").inputValue());
  await page.getByRole("link", { name: /The oven Break it · Assemble the fix/ }).click();
  await page.locator(".skips").click();
  await button(page, "Go to that round").click();
  for (const move of ["d0.1.1", "d0.1.0"]) await page.locator(`[data-move="${move}"][aria-disabled="false"]`).click();
  await page.locator(".next.primary").click();
  for (const name of ["leave", "highest", "Test the fix"]) await button(page, name).click();
  await page.getByText("No run breaks this fix.").waitFor();

  // Using hints in the first two rounds does not forfeit the third round's point.
  await restore(page, "lightcone-hand-in 1\nname Ada\nlesson puzzle-deposit-write\n- break+ shown\n- patch+ shown\n- >write\nend\n");
  await page.keyboard.press("Escape");
  await page.evaluate(() => (location.hash = "#puzzle-deposit-write/write"));
  await code(page).fill(readFileSync(new URL("../cures/deposit-honest-store-adds.txt", import.meta.url), "utf8"));
  await page.reload();
  await button(page, "Test the fix").click();
  await page.getByText("Your points: 3 of 5").waitFor();

  const sheet = await openHandIn(page);
  await sheet.locator("form input").first().fill("Ada");
  const { text } = await savedHandIn(sheet);
  const file = (/** @type {string} */ text, /** @type {number} */ nth) => ({ name: `${nth}.hand-in.txt`, mimeType: "text/plain", buffer: Buffer.from(text) });
  await sheet.getByLabel(/^Choose hand-in files/).setInputFiles([text, text.replace("cure=2", "cure=3")].map(file));
  const report = dialog(page, "Grading report");
  await eventually.deepEqual(() => report.locator("td:nth-child(2)").allTextContents(), ["3", "2"]);
  await eventually.match(() => report.locator(".written-cure ins").last().textContent(), /self\.balance \+= balance/);
});

const PHONE = { viewport: { width: 390, height: 844 }, touch: true };

pageTest("on a phone Next is visible after a win, and a double tap does not change the chosen fix", { ...at("#puzzle-oven-break", ".game-picture"), ...PHONE }, async ({ page }) => {
  const next = page.locator(".onward .primary");
  for (const lesson of ["#puzzle-oven-break", "#puzzle-oven-fix"]) {
    await page.evaluate((lesson) => (location.hash = lesson), lesson);
    for (const move of ["d0.1.1", "d0.1.0"]) await page.locator(`[data-move="${move}"][aria-disabled="false"]`).tap();
    await page.getByText("You found the bug.").waitFor();
    await eventually.ok(() => next.evaluate((it) => it.getBoundingClientRect().bottom <= innerHeight));
  }
  await next.tap();
  for (const name of ["leave", "highest"]) await button(page, name).tap();
  // Both clicks have the same coordinates, as when a slot moves under the finger during a double tap.
  await button(page, "Test the fix").evaluate(async (first) => {
    const [one, two] = [1, 2].map(() => new MouseEvent("click", { bubbles: true, detail: 1, clientX: 99, clientY: 700 }));
    first.dispatchEvent(one);
    await new Promise(requestAnimationFrame);
    document.querySelector(".duel-slot [aria-pressed=false]").dispatchEvent(two);
  });
  await page.getByText("No run breaks this fix.").waitFor();
  assert.deepEqual(await page.locator(".duel-slot [aria-pressed=true]").allTextContents(), ["leave", "highest"]);
});
