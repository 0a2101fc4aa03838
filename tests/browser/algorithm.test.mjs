/*! Tests the Lab's editor of algorithms. Native tests check the runs and their sentences. */

import assert from "node:assert/strict";
import { code } from "./editor.mjs";
import { openHandIn, saved, savedHandIn } from "./hand-in.mjs";
import { journey, openPage, pageTest } from "./harness.mjs";
import { outOfSight } from "./sight.mjs";
import { button, dialog, eventually, settled } from "./words.mjs";

const LAPTOP = { guided: true, calm: true, viewport: { width: 1366, height: 657 } };
const PHONE = { ...LAPTOP, touch: true, viewport: { width: 390, height: 664 } };

const headline = (page) => page.locator(".stage-caption").innerText();
const status = (page) => page.locator(".editor-status").innerText();

async function replace(page, old, words) {
  const editor = code(page);
  const start = (await editor.text()).indexOf(old);
  assert.ok(start >= 0, old);
  await editor.select(start, start + old.length);
  await editor.paste(words);
}

const then = journey("an algorithm is edited", { ...LAPTOP, hash: "#home/algorithm/edit", waitFor: ".rule-editor" });

then("an error is marked, the last run stays, and a reload keeps the text", async ({ page, expectAccessible }) => {
  await replace(page, "when holder = none", "when holder == none");
  await eventually.match(() => status(page), /^Line 24: .*write `=` to compare/);
  assert.equal(await headline(page), "All properties hold.");
  await expectAccessible({ include: ".rule-panel" });
  await page.reload();
  await eventually.match(() => status(page), /^Line 24: /);
});

then("the run follows an edit, which a link carries and one tap restores", async ({ page, another }) => {
  const before = page.url();
  await replace(page, "holder == none and", " ");
  await eventually.match(() => headline(page), /^Mutual exclusion is violated: Ann and Bo have state = inside/);
  await eventually.deepEqual(() => code(page).lines("marked"), [24]);
  await eventually.match(() => headline(page), /Restoring the edited lines prevents this outcome/);
  await eventually.equal(() => page.locator(".message-count").textContent(), "Messages sent: 6");
  await button(page, "Compare").click();
  await page.getByText("Original text").first().waitFor();
  await button(page, "Unpin").click();
  await eventually.ok(() => page.url() !== before);

  const other = await another({ hash: new URL(page.url()).hash, waitFor: ".rule-editor" });
  assert.equal(await code(other).text(), await code(page).text());
  await other.close();
  const frame = await another({ query: "?embed", hash: new URL(page.url()).hash.replace("/edit", "") });
  await eventually.match(() => headline(frame), /^Mutual exclusion is violated/);
  await frame.close();

  await button(page, "Restore changed lines").dblclick();
  await eventually.equal(() => headline(page), "All properties hold.");
});

then("What if… finds the rules that matter, and opens the run of one", async ({ page }) => {
  await button(page, "What if…").click();
  await page.getByRole("menuitem", { name: "Server without “holder = none”: violates Mutual exclusion" }).click();
  await eventually.match(() => headline(page), /Restoring the rule prevents this outcome/);
});

then("a text that replaces another leaves it among the drafts", async ({ page }) => {
  await replace(page, "Lock server", "Mine");
  await code(page).fill("title: Next\nrole Node: A\n  var n = 0\n");
  await button(page, "File").click();
  await page.getByRole("menuitem", { name: /^Next/ }).waitFor();
  await page.getByRole("menuitem", { name: /^Mine/ }).click();
  await eventually.match(() => code(page).text(), /^title: Mine$/m);
});

async function lose(page, label) {
  await page.getByRole("button", { name: label }).and(page.locator(".of-message")).first().press("Enter");
  await page.getByRole("menuitem", { name: "Lose" }).click();
}

pageTest("a dropped file becomes a task, whose link, course and grader carry its text", { ...LAPTOP, hash: "#home/algorithm/edit", waitFor: ".rule-editor" }, async ({ page, t }) => {
  const text = (await code(page).text()).replace("Lock server", "From my slide");
  await page.locator(".editor-tools input[type=file]").setInputFiles({ name: "slide.algo", mimeType: "text/plain", buffer: Buffer.from(text) });
  await eventually.equal(() => code(page).text(), text);
  await button(page, "File").click();
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("menuitem", { name: "Download" }).click()]);
  assert.equal(download.suggestedFilename(), "from-my-slide.algo");

  await lose(page, /Grant/);
  await button(page, "Share").click();
  await button(page, "Set as task").click();
  const form = dialog(page, "Set as task");
  const link = await form.getByRole("textbox", { name: /^Link for students/ }).inputValue();
  await button(form, "Add to course").click();
  await form.getByRole("link", { name: "Open Teach" }).click();
  await page.getByRole("checkbox", { name: /^Block Progress \(From my slide\)/, checked: true }).waitFor();
  await page.getByRole("button", { name: /^Link/ }).click();
  const course = new URL(await page.getByRole("textbox", { name: "Link" }).inputValue());
  assert.equal(course.hash, "#course" + link.slice(link.indexOf("/text=")));

  const student = await openPage({ ...PHONE, hash: new URL(link).hash });
  t.after(student.close);
  await student.page.getByText("Faults: 0, target 1").waitFor();
  await student.page.reload();
  await lose(student.page, /Request/);
  await student.page.getByText(/^Solved\./).first().waitFor();
  await button(student.page, "Rule").click();
  await student.page.locator(".rule-sheet").waitFor();
  assert.equal(await student.page.getByRole("button", { name: /^(Edit|What if)/ }).count(), 0);
  const sheet = await openHandIn(student.page);
  await sheet.getByLabel("Your name").fill("Ada");
  const handIn = await savedHandIn(sheet);
  assert.deepEqual(student.problems, []);

  const grader = await openPage({ ...LAPTOP, hash: "#teach", waitFor: ".teach-guides" });
  t.after(grader.close);
  await grader.page.getByLabel(/hand-ins/i).and(grader.page.locator("input[type=file]")).first().setInputFiles({ name: handIn.name, mimeType: "text/plain", buffer: Buffer.from(handIn.text) });
  await grader.page.getByText(/the grader has no algorithm that matches/).first().waitFor();
  await grader.page.locator(".task-link input").fill(link);
  await button(grader.page, "Grade against this task").click();
  assert.match((await saved(button(grader.page, "Save the gradebook"))).text, /"Ada",100\.00,/);
  await grader.page.goto(course.href);
  await grader.page.locator("a.tile", { hasText: "Block Progress" }).waitFor();
});

pageTest("editing and What if… work without the server", { ...LAPTOP, prefetches: true, hash: "#home/paxos/rule", waitFor: ".rule-panel" }, async ({ page, context, problems }) => {
  await page.evaluate(() => globalThis.lightconeLoader.rest());
  await page.waitForFunction(() => performance.getEntriesByType("resource").some(({ name }) => name.includes("/editor")));
  await page.waitForLoadState("networkidle");
  await context.setOffline(true);
  await button(page, "Edit").click();
  await page.locator(".rule-editor").waitFor();
  await replace(page, "if highest ≠ none: value ← highest[2]", "skip");
  await eventually.match(() => headline(page), /^Agreement is violated/);
  await button(page, "Restore changed lines").click();
  await button(page, "What if…").click();
  await page.getByRole("menuitem", { name: /violates Agreement/ }).first().waitFor();
  // The prefetching of lessons may still have been under way.
  problems.splice(0, Infinity, ...problems.filter((problem) => !/ERR_INTERNET_DISCONNECTED/.test(problem)));
});

pageTest("Edit opens Paxos as a text on a phone", { ...PHONE, hash: "#home/paxos/rule", waitFor: ".rule-panel" }, async ({ page }) => {
  await button(page, "Edit").tap();
  await eventually.match(() => status(page), /Its run starts afresh/);
  assert.match(await code(page).text(), /^role Acceptor: /m);
  await settled(page);
  assert.deepEqual(await outOfSight(page, [".editor-status", ".to-editor"]), []);
});
