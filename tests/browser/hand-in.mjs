/*! Helpers shared by the hand-in and SCORM tests. A `page` argument may also be a frame. */

import { readFileSync } from "node:fs";
import { button, dialog } from "./words.mjs";

/** Opens "Hand in" from the menu of a lesson or of the course map. */
export async function openHandIn(page) {
  await button(page, "More").click();
  await page.getByRole("menuitem", { name: "Hand in" }).click();
  return dialog(page, /^(Hand in|Restore saved work|Grading report)$/);
}

/** Restores progress from the hand-in `text` through the "Hand in" dialog, and returns the dialog. */
export async function restore(page, text) {
  const sheet = await openHandIn(page);
  await sheet.getByLabel(/^Choose a file that you saved/).setInputFiles({ name: "ada.hand-in.txt", mimeType: "text/plain", buffer: Buffer.from(text) });
  await button(sheet, "Restore").click();
  await sheet.getByText("Your work is restored.").waitFor({ timeout: 300_000 });
  return sheet;
}

/** Clicks `control` and returns the name and contents of the downloaded file. */
export async function saved(control) {
  const [download] = await Promise.all([control.page().waitForEvent("download"), control.click()]);
  return { name: download.suggestedFilename(), text: readFileSync(await download.path(), "utf8") };
}

/** Saves the hand-in from the open dialog `sheet`, and declines an assignment's request for a missing student number. */
export async function savedHandIn(sheet) {
  const save = button(sheet, "Save the file");
  await save.waitFor();
  const isAsked = await sheet.getByLabel("Student number", { exact: true }).evaluateAll((inputs) => inputs.some((input) => input.value === ""));
  if (isAsked) await save.click();
  return saved(isAsked ? button(sheet, "Save without a number") : save);
}

/**
 * Saves a backup from the open dialog.
 * @param {import("playwright-core").Locator} sheet
 */
export const savedBackup = (sheet) => saved(button(sheet, "Save a backup"));

/** Clicks the answer labelled `words` and waits for the feedback. */
export async function answer(page, words) {
  await button(page, words).click();
  await page.locator(".said").waitFor();
}
