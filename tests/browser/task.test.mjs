/*! Tests solving a task on a protocol from its link. Native tests check the rules, and what the task locks. */

import assert from "node:assert/strict";
import { EXTENDED } from "./extended.mjs";
import { saved, savedHandIn } from "./hand-in.mjs";
import { pageTest } from "./harness.mjs";
import { button, dialog, eventually } from "./words.mjs";

const TASK = "task-paxos-oslo";
const LAPTOP = { guided: true, calm: true, viewport: { width: 1366, height: 657 }, hash: `#${TASK}`, waitFor: ".task-goal" };

pageTest("a task's faults survive a reload, and its solution is handed in and graded against its link", LAPTOP, async ({ page, expectAccessible }) => {
  const counted = (n) => page.getByText(`Faults: ${n}, target 2`).waitFor();
  const lose = async (name, n) => {
    await page.getByRole("button", { name }).and(page.locator(".of-message")).first().press("Enter");
    await page.getByRole("menuitem", { name: "Lose" }).click();
    await counted(n);
  };
  await counted(0);
  assert.equal(await page.getByRole("switch", { name: /reliable/ }).count(), 0);
  assert.ok(await page.locator(".lab-settings select").first().isDisabled());
  await lose(/^“Accept .* from Ann to Vega/, 1);
  await page.reload();
  await counted(1);
  await lose(/^“Accept .* from Ann to Lyra/, 2);
  await page.getByText(/^Solved\./).waitFor();
  await expectAccessible({ include: "main" });

  await button(page, /^Remove: Lose .* Vega$/).click();
  await page.getByText("You keep the point").waitFor();
  await eventually.match(() => page.url(), new RegExp(`#${TASK}/solve$`));
  await button(page, "Hand in").click();
  const sheet = dialog(page, "Hand in");
  await sheet.getByLabel("Your name").fill("Ada");
  await sheet.getByText(/^You are handing in the task “.*\(Paxos.*\)”/).waitFor();
  await sheet.getByText("Your points: 1 of 1").waitFor();
  const { name, text } = await savedHandIn(sheet);
  assert.match(text, new RegExp(`\ncourse .+\nedition ${TASK} [\\w-]+\nlesson [^]*run .*acts=`));

  const link = page.url();
  await page.keyboard.press("Escape");
  await page.evaluate(() => (location.hash = "#teach"));
  await page.getByRole("heading", { name: "Host it yourself" }).waitFor();
  await page.evaluate(([name, text]) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], name));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, [name, text]);
  await button(page, "Save the gradebook").and(page.locator(":disabled")).waitFor();
  const field = page.getByLabel("Link to the task that you assigned");
  await field.fill(link.replace("oslo", "osl"));
  await field.press("Enter");
  await page.getByText(/this is not a whole link to a task/).waitFor();
  await field.fill(link);
  await button(page, "Grade against this task").click();
  assert.match((await saved(button(page, "Save the gradebook"))).text, /"Ada",100\.00,/);
});

pageTest("unfinished work survives its tab, and two tabs keep both attempts", { ...LAPTOP, hash: `#${TASK}).` }, async ({ page, another }) => {
  const counted = (tab, n) => tab.getByText(`Faults: ${n}, target 2`).waitFor();
  const lose = async (tab, name) => {
    await tab.getByRole("button", { name }).and(tab.locator(".of-message")).first().press("Enter");
    await tab.getByRole("menuitem", { name: "Lose" }).click();
  };
  const newTab = () => another(LAPTOP);
  await counted(page, 0);
  const closed = await newTab();
  await lose(closed, /^“Accept .* from Ann to Vega/);
  await counted(closed, 1);
  await closed.close();
  const reopened = await newTab();
  await counted(reopened, 1);
  await reopened.close();

  await lose(page, /^“Accept .* from Ann to Lyra/);
  await button(page, /^Remove: Lose .* Lyra$/).waitFor();
  for (const receiver of ["Vega", "Lyra"]) {
    await button(page, "Other versions").click();
    await page.getByRole("menuitem", { name: /^Version from / }).first().click();
    await button(page, new RegExp(`^Remove: Lose .* ${receiver}$`)).waitFor();
  }

  const timestamps = page.getByRole("combobox", { name: /Timestamps/ });
  await timestamps.selectOption("vector");
  await page.reload();
  await counted(page, 1);
  await eventually.equal(() => timestamps.inputValue(), "vector");
});

pageTest("the second tap of a double tap on a menu's item does not reach the diagram", { ...LAPTOP, touch: true, viewport: { width: 390, height: 664 } }, async ({ page }) => {
  await page.getByRole("button", { name: /^“Accept .* from Ann to Vega/ }).and(page.locator(".of-message")).first().press("Enter");
  const lose = page.getByRole("menuitem", { name: "Lose" });
  await lose.waitFor();
  // Both taps get their timestamps before either is sent, so that a slow machine cannot separate them.
  const reachesDiagram = await lose.evaluate((item) => {
    const { x, y } = item.getBoundingClientRect();
    const init = { bubbles: true, cancelable: true, pointerType: "touch", detail: 1, clientX: x + 5, clientY: y + 5 };
    const tap = () => ["pointerdown", "pointerup", "click"].map((name) => new PointerEvent(name, init));
    const [first, second] = [tap(), tap()];
    for (const event of first) item.dispatchEvent(event);
    const [, up, click] = second.map((event) => document.body.dispatchEvent(event));
    return { up, click };
  });
  assert.deepEqual(reachesDiagram, { up: false, click: false });
  await page.getByText("Faults: 1, target 2").waitFor();
});

// Native tests check which addresses count as cut off.
if (EXTENDED) pageTest("a link that is cut off in the teacher's sentence is reported", { guided: true, query: "?note-xd59hd=Why+does+Rome", expectProblems: true }, async ({ page, problems }) => {
  await page.getByText(/This task’s link is mistyped or cut off/).first().waitFor();
  assert.equal(new URL(page.url()).search, "");
  // The page first looks for a teacher's lesson that is called `task`.
  assert.deepEqual(problems.filter((it) => !it.includes("404")), []);
});
