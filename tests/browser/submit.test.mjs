/*! Tests Submit in the sandbox: its workers produce the same verdict and score as the CLI, and can be stopped. */

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { code } from "./editor.mjs";
import { EXTENDED, firstUnlessExtended } from "./extended.mjs";
import { CLI, pageTest } from "./harness.mjs";
import { button, eventually } from "./words.mjs";

/** @typedef {import("playwright-core").Page} Page */

const SANDBOX = { guided: true, hash: "#sandbox" };

/** @param {string} name */
const path = (name) => fileURLToPath(new URL(`../challenges/${name}.txt`, import.meta.url));
/** @param {string} name */
const text = (name) => readFileSync(path(name), "utf8");
/** Returns the output of `lightcone judge` as a single line. @param {string} name */
const judged = (name) => spawnSync(CLI, ["judge", path(name)], { encoding: "utf8" }).stdout.replace(/\s+/g, " ");
/** @param {Page} page @param {string | RegExp} words */
const says = (page, words) => page.getByRole("status", { name: "Result of checking the program" }).filter({ hasText: words }).waitFor();

pageTest("an incorrect program fails and the fixed one passes, as on the command line", SANDBOX, async ({ page, expectAccessible }) => {
  await code(page).fill(text("once/wrong-table-in-memory"));
  await says(page, "Your program passes run 1");
  await eventually.match(() => page.locator(".workload").innerText(), /Correctness rule\.[^]*Deposit\(u64\)/);
  await button(page, "Submit").click();
  await says(page, /fails run \d+/);
  const sentence = await page.locator(".stage-caption.is-failure").innerText();
  assert.ok(judged("once/wrong-table-in-memory").includes(sentence), sentence);
  if (EXTENDED) await expectAccessible();

  await code(page).fill(text("once/right"));
  await says(page, /edited program passes run \d+/);
  await code(page).press("Control+Enter");
  await says(page, "passes all 150 runs");
  const [messages, time, bytes] = await page.locator(".figures b").allInnerTexts();
  assert.ok(judged("once/right").includes(`${messages} messages per call, median latency ${time}, mean traffic ${bytes} bytes`), `${messages}, ${time}`);
  await expectAccessible({ include: ".workload, .figures, .program-verdict" });
  await button(page, "Search longer").click();
  await says(page, "passes all 300 runs");
  await eventually.match(() => page.locator(".stage-caption").innerText(), /answers correctly throughout this run, despite .*crash/);
  await button(page, "Run without faults").click();
  await eventually.match(() => page.locator(".stage-caption").innerText(), /Run 1 has no faults/);
});

pageTest("Stop terminates the workers, and the editor autocompletes the workload's identifiers", SANDBOX, async ({ page }) => {
  const right = text("register/right");
  await code(page).fill(right);
  await says(page, "Your program passes run 1");
  const workers = page.workers().length;
  await button(page, "Submit").click();
  await page.getByText(/^[1-9]\d* of 650 runs passed/).waitFor();
  await button(page, "Stop").click();
  await says(page, "Your program passes run 1");
  await eventually.equal(async () => page.workers().length, workers);

  const at = right.indexOf("match message");
  for (const [keys, names] of firstUnlessExtended([["net.ans", ["answer"]], ["Request::", ["Write", "Read"]], ["Answer::", ["Done", "Value"]]], 2)) {
    await code(page).fill(right);
    await code(page).select(at, at);
    await page.keyboard.type(keys);
    await eventually.deepEqual(() => page.locator(".cm-completionLabel").allTextContents(), names, keys);
  }
});
