/*! Tests "Set as task", from the teacher's run to a student's grade. Native tests check the tasks and their ids. */

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { openHandIn, savedHandIn } from "./hand-in.mjs";
import { CLI, openPage, pageTest } from "./harness.mjs";
import { button, dialog, eventually } from "./words.mjs";

const LAB = { guided: true, calm: true, hash: "#home/request-retry/scenario=lost-reply" };
const NOTE = "Why <b>twice</b> & *not* 50% #1?";

pageTest("a run becomes a task of a course, which a student solves in another browser for one point", LAB, async ({ page, expectAccessible, t }) => {
  await button(page, "Share").click();
  await button(page, "Set as task").click();
  const form = dialog(page, "Set as task");
  await form.getByLabel(/^Target/).fill("0");
  await form.getByText("Enter a target from 1 to 99.").waitFor();
  await form.getByLabel(/^Target/).fill("1");
  await form.getByLabel(/^Your own sentence/).fill(NOTE);
  await button(form, "Add to course").click();
  await expectAccessible({ include: "dialog[open]" });
  await form.getByRole("link", { name: "Open Teach" }).click();
  await page.getByRole("checkbox", { name: /^Violate At most once/, checked: true }).waitFor();
  await page.locator(".maker-length", { hasText: /^One activity, about/ }).waitFor();
  await page.getByLabel("Course title").fill("Week 5");
  await page.getByRole("button", { name: /^Link/ }).click();
  const { search: query, hash } = new URL(await page.getByRole("textbox", { name: "Link" }).inputValue());

  const student = await openPage({ guided: true, calm: true, query, hash });
  t.after(student.close);
  await student.page.locator("a.tile").click();
  await student.page.getByText("Faults: 0, target 1").waitFor();
  await student.page.getByText(NOTE).waitFor();
  await student.page.getByRole("button", { name: /done 2/ }).and(student.page.locator(".of-message")).press("Enter");
  await student.page.getByRole("menuitem", { name: "Lose" }).click();
  await student.page.getByText(/^Solved\./).first().waitFor();
  const sheet = await openHandIn(student.page);
  await sheet.getByLabel("Your name").fill("Ada");
  const { name, text } = await savedHandIn(sheet);
  assert.deepEqual(student.problems, []);

  const folder = mkdtempSync(join(tmpdir(), "lightcone-task-"));
  t.after(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, name), text);
  assert.match(execFileSync(CLI, ["grade", join(folder, name), "--csv"], { encoding: "utf8" }), /"Ada",1,1,/);
});

pageTest("a struck rule and the teacher's sentence reach the student, and the sentence outlasts the dialog", { ...LAB, hash: "#home/paxos/scenario=without-majority" }, async ({ page }) => {
  const form = dialog(page, "Set as task");
  const note = form.getByLabel(/^Your own sentence/);
  const open = async () => {
    await button(page, "Share").click();
    await button(page, "Set as task").click();
  };
  await open();
  await note.fill("x".repeat(201));
  await form.getByText(/^Your sentence has 201 characters/).waitFor();
  await note.fill(NOTE);
  await page.keyboard.press("Escape");
  await open();
  assert.equal(await note.inputValue(), NOTE);
  await page.goto(await form.getByRole("textbox", { name: /^Link for students/ }).inputValue());
  await page.getByText(NOTE).waitFor();
  await page.reload();
  await page.getByText(NOTE).waitFor();
  await page.getByRole("heading", { name: "Violate Agreement without “Wait for a majority of promises”" }).waitFor();
  await page.locator(".struck-rule s").waitFor();
  assert.equal(await page.getByRole("button", { name: /^(Show why|What if|Restore)/ }).count(), 0);
});

pageTest("a setting that the task refuses returns to its value", { ...LAB, hash: "#home/two-phase-commit/scenario=ask-a-peer" }, async ({ page }) => {
  await button(page, "Share").click();
  await button(page, "Set as task").click();
  await page.goto(await page.getByRole("textbox", { name: /^Link for students/ }).inputValue());
  await page.reload();
  await page.getByText(/^You may /).first().waitFor();
  const vote = page.getByRole("combobox", { name: "Orion's vote" });
  const before = await vote.inputValue();
  await vote.selectOption({ label: "No" });
  await page.getByText(/^That change is not allowed/).first().waitFor();
  await eventually.equal(() => vote.inputValue(), before);
});
