/*! Code of the learner's own: the editor, the judge's answers, and texts that links bring. */

import assert from "node:assert/strict";
import { code as editor } from "./editor.mjs";
import { EXTENDED } from "./extended.mjs";
import { journey, pageTest } from "./harness.mjs";
import { GAP } from "./solutions.mjs";
import { button, copied, dialog, eventually } from "./words.mjs";

const TITLE = "Rust exercises";

/** Opens the exercises from the Lab's menu, unless they are open. */
async function write(page) {
  const sheet = dialog(page, TITLE);
  if (!(await sheet.isVisible())) {
    await button(page, "Open").click();
    await page.getByRole("menuitem", { name: TITLE }).click();
  }
  await sheet.waitFor();
  return { sheet, code: editor(sheet), says: sheet.getByRole("status").first() };
}

/** Puts a text into the editor, and waits for the answer. */
async function answer({ code, says }, text, expected) {
  await code.fill(text);
  await says.getByText(expected).waitFor();
}

const then = journey("the exercises");

then("a clock is written, and what is wrong is answered by the smallest run", async ({ page, expectAccessible, screenshot }) => {
  const open = await write(page);
  await open.says.getByText("Not written yet.").waitFor();
  const given = await open.code.text();
  const filled = (merge) => given.replace(GAP, "self.time += 1;\n        self.time").replace(GAP, merge);

  await answer(open, filled("self.time = self.time.max(seen);\n        self.time"), /^The sending of S1's message to S2 has timestamp 1/);
  await open.sheet.locator("figure svg").waitFor();
  await expectAccessible({ include: "#write" });
  await screenshot("write-broken");

  await answer(open, filled("self.tiem = seen;\n        self.time"), /^Line 17: no field tiem/);
  await eventually.deepEqual(() => open.code.wrong(), ["tiem"]);

  await answer(open, filled("loop {}"), /still running after 100000 steps/);

  await answer(open, filled("self.time = self.time.max(seen) + 1;\n        self.time"), /^Done. Your code passed every test.* always had the smaller timestamp/);
  await button(open.sheet, "✓ Lamport's clock").waitFor();
  await button(open.sheet, "Next: The vector clock").waitFor();
  await button(open.sheet, "Start over").click();
});

then("output stands beside its event, a panic names its line, and tests are run", async ({ page, expectAccessible }) => {
  const open = await write(page);
  await open.says.getByText("Not written yet.").waitFor();
  const given = await open.code.text();
  const filled = (merge) => given.replace(GAP, "self.time += 1; self.time").replace(GAP, merge);
  const event = (words) => open.sheet.getByRole("listitem").filter({ hasText: words }).first();

  await answer(open, filled('println!("<b>{seen}"); vec![1][seen as usize]'), /^Line 16: .*index out of bounds/);
  await eventually.equal(() => event("S2 gets a message from S1").locator("samp").innerText(), "<b>1");

  const tests = "#[test] fn one() { assert_eq!(Lamport::default().tick(), 7); }\n#[test] fn two() { std::thread::yield_now(); }";
  await answer(open, filled("self.time = dbg!(seen).max(self.time) + 5; self.time") + tests, /^Done/);
  await eventually.match(() => event("Orion gets a message from Lyra").innerText(), /· 6\s*\[line 16\] seen = 1$/);
  await open.sheet.getByText(/failed: line 19: assertion/).waitFor();
  await open.sheet.getByText(/was not run: line 20/).waitFor();
  if (EXTENDED) await expectAccessible({ include: "#write" });
});

then("two hints come before a solution, whose run has four satellites and a partition", async ({ page, screenshot }) => {
  const open = await write(page);
  await button(open.sheet, "Causal delivery").click();
  await open.sheet.getByText(/^Each node broadcasts messages called notes/).first().waitFor();
  for (const [name, hint] of [["Show a hint", "Hint 1."], ["Show another hint", "Hint 2."]]) {
    await eventually.equal(() => button(open.sheet, "Show a solution").count(), 0);
    await eventually.equal(() => open.sheet.getByText(hint).count(), 0);
    await button(open.sheet, name).click();
    await open.sheet.getByText(hint).waitFor();
  }
  await open.sheet.getByText(/this exercise will not count when you hand in your work/).waitFor();
  const given = await open.code.text();
  await button(open.sheet, "Show a solution").dblclick();
  await button(open.sheet, "Yes, show it").dispatchEvent("click", { detail: 2 });
  await button(open.sheet, "Keep trying").click();
  assert.equal(await open.code.text(), given, "a double click reveals nothing");
  await button(open.sheet, "Show a solution").click();
  await button(open.sheet, "Yes, show it").click();
  await open.says.getByText(/^Done/).waitFor();
  // Each count of a vector is a text of its own.
  const drawn = (await open.sheet.locator("figure svg text").allTextContents()).join(" ");
  for (const word of ["Vega", "Lyra", "Orion", "Draco", "partition", "buffered", "discarded", "delivered", "1 1 0 0"]) {
    assert.ok(drawn.includes(word), `${word} is not among ${drawn}`);
  }
  await screenshot("write-kept");
  await open.code.press("ControlOrMeta+End");
  const task = await open.sheet.locator(".task").boundingBox();
  assert.ok(task.y > 60, `at the end of the text the task stands at ${task.y}`);
});

then("Escape first lets Tab leave the editor, and only then closes the dialog", async ({ page }) => {
  const { code, says, sheet } = await write(page);
  await button(sheet, "The vector clock").click();
  await says.getByText("Not written yet.").waitFor();
  await code.fill("a");
  await code.press("Escape");
  await page.keyboard.press("Tab");
  await sheet.locator("button:focus").waitFor();
  assert.equal(await code.text(), "a");
  // A caret that the user has not moved is no use of the editor.
  await code.select(0, 0);
  await code.press("Escape");
  await sheet.waitFor({ state: "hidden" });
});

const withOwn = journey("own code", { permissions: ["clipboard-read", "clipboard-write"] });

withOwn("the text outlives the page, and starting over can be taken back", async ({ page }) => {
  const open = await write(page);
  await open.says.getByText("Not written yet.").waitFor();
  const given = await open.code.text();
  await answer(open, `${given}\n// mine`, "Not written yet.");
  await button(open.sheet, "Start over").click();
  await eventually.equal(() => open.code.text(), given);
  await button(open.sheet, "Restore my code").click();
  await eventually.match(() => open.code.text(), /mine$/);
  // A solution never costs the learner's own text, whatever is looked at meanwhile.
  for (const name of ["Show a hint", "Show another hint", "Show a solution", "Yes, show it"]) await button(open.sheet, name).click();
  await open.says.getByText(/^Done/).waitFor();
  await button(open.sheet, "The vector clock").click();
  await open.says.getByText("Not written yet.").waitFor();
  await button(open.sheet, "Lamport's clock").click();
  await button(open.sheet, "Restore my code").click();
  await eventually.match(() => open.code.text(), /mine$/);
  await page.reload();
  await open.says.getByText("Not written yet.").waitFor();
  await eventually.match(() => open.code.text(), /mine$/);
});

withOwn("a link brings a text beside one's own", async ({ page, another, url }) => {
  const open = await write(page);
  await open.says.getByText("Not written yet.").waitFor();
  await open.code.fill(`${await open.code.text()}\n// to be sent`);
  await button(open.sheet, "Share this code").click();
  const link = await copied(page);
  await open.code.fill("// my own");

  const other = await another({ hash: new URL(link, url).hash });
  const sheet = dialog(other, TITLE);
  const code = editor(sheet);
  await sheet.getByText("Not written yet.").waitFor();
  await eventually.match(() => code.text(), /to be sent$/);
  await button(sheet, "My code").click();
  await eventually.equal(() => code.text(), "// my own");
});

const byAddress = journey("by address");

byAddress("the passing version can be restored after an edit and a reload, and the edit is kept", { hash: "#write=lamport" }, async ({ page }) => {
  const open = { code: editor(page), says: dialog(page, TITLE).getByRole("status").first() };
  const restore = button(page, "Restore passing version");
  await open.says.getByText("Not written yet.").waitFor();
  const passing = (await open.code.text()).replace(GAP, "self.time += 1; self.time").replace(GAP, "self.time = self.time.max(seen) + 1; self.time");
  await answer(open, passing, /^Done/);
  assert.equal(await restore.count(), 0);
  await answer(open, "// emptied", "“Start over” brings that back");
  await page.reload();
  await page.locator("#boot").waitFor({ state: "detached" });
  await restore.dblclick();
  await open.says.getByText(/^Done/).waitFor();
  assert.equal(await open.code.text(), passing);
  await button(page, "Restore my code").click();
  await eventually.equal(() => open.code.text(), "// emptied");
});

byAddress("hints leave the editor its height, and can be closed", { hash: "#write=replica", viewport: { width: 1366, height: 657 } }, async ({ page, expectAccessible }) => {
  const height = async () => (await page.locator("#write code-editor").boundingBox()).height;
  await page.getByText("Not written yet.").waitFor();
  await editor(page).box.waitFor();
  const before = await height();
  for (const name of ["Show a hint", "Show another hint"]) await button(page, name).click();
  await page.getByText("Hint 2.").waitFor();
  assert.equal(await height(), before);
  if (EXTENDED) await expectAccessible({ include: "#write" });
  await button(page, "Hide the hints").click();
  await page.getByText("Hint 2.").waitFor({ state: "hidden" });
  await page.keyboard.press("Enter");
  await page.getByText("Hint 2.").waitFor();
});

const PHONE = { guided: true, touch: true, viewport: { width: 360, height: 740 } };

const onPhone = journey("on a phone", PHONE);

onPhone("on a phone the open exercise's tab is in view", { hash: "#write=replica" }, async ({ page }) => {
  const tab = page.locator(".write-choice [aria-pressed=true]");
  const isInView = () => tab.evaluate((it) => it.getBoundingClientRect().left >= 0 && it.getBoundingClientRect().right <= innerWidth);
  await eventually.equal(isInView, true);
  await page.evaluate(() => (location.hash = "#write=lamport"));
  await eventually.match(() => tab.innerText(), /Lamport/);
  await eventually.equal(isInView, true);
});

onPhone("on a phone the task folds away, lines wrap, keys type symbols and the verdict stays below the code", { hash: "#write=lease" }, async ({ page, expectAccessible }) => {
  const [code, task, frame] = [editor(page), page.locator("#write .task"), page.locator("#write code-editor")];
  await eventually.match(code.text, /^\/\/ exercise: lease/);
  await page.getByText("Not written yet.").waitFor();
  assert.ok(await frame.evaluate((it) => parseFloat(getComputedStyle(it).fontSize) >= 14));
  await frame.tap();
  await task.waitFor({ state: "hidden" });
  await code.press("ControlOrMeta+End");
  for (const key of "(&);") await page.getByRole("group", { name: "Symbols" }).getByRole("button", { name: key, exact: true }).tap();
  await code.type(` // ${"long ".repeat(15)}`);
  assert.match(await code.text(), /\n\(&\); \/\/ long/, "the keys leave the focus in the editor");
  await page.getByText(/^Line \d+: /).waitFor();
  assert.ok(await code.box.evaluate(({ parentElement: it }) => it.scrollWidth <= it.clientWidth), "nothing scrolls sideways");

  // The shorter window stands in for an on-screen keyboard.
  for (const height of [740, 360]) {
    await page.setViewportSize({ ...PHONE.viewport, height });
    await eventually.ok(async () => {
      const [line, keys, verdict] = await Promise.all([".cm-activeLine", ".symbol-keys", ".verdict"].map((it) => page.locator(it).boundingBox()));
      return line.y > 0 && line.y + line.height <= keys.y + 2 && keys.y + keys.height <= verdict.y && verdict.y + 40 <= height;
    }, `the edited line, the keys and the verdict are in view at ${height} px`);
  }
  await page.locator('.answer[aria-busy="false"]').waitFor({ state: "attached" });
  await button(page, "The task").tap();
  await task.waitFor();
  if (EXTENDED) await expectAccessible({ include: "#write" });
});

pageTest("an older tab keeps the code that another tab has written", { hash: "#write=lamport", isolated: true }, async ({ page, another }) => {
  const other = await another({ hash: "#write=lamport" });
  for (const tab of [page, other]) await tab.getByText("Not written yet.").waitFor();
  await editor(other).fill("// second tab");
  await other.close();
  await page.waitForFunction(() => localStorage["lightcone-write-lamport"] === "// second tab");
  await editor(page).fill("// first tab");
  await page.getByText("Both versions are kept.").waitFor();
  await page.reload();
  for (const text of ["// second tab", "// first tab"]) {
    await button(page, "Other versions").click();
    await page.getByRole("menuitem").click();
    await eventually.equal(() => editor(page).text(), text);
  }
});
