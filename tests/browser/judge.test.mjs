/*! The judge answers in the page, where `usize` has 32 bits and the stack is small, as it does natively. */

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { CLI, pageTest } from "./harness.mjs";
import { EXERCISES, judgeAll, solutions } from "./solutions.mjs";

for (const exercise of EXERCISES) {
  pageTest(`every wrong solution of ${exercise} is answered as on the command line`, { guided: true }, async ({ page }) => {
    const all = await page.evaluate(judgeAll, solutions(exercise, "wrong"));
    assert.ok(all.length >= 20);
    for (const { title, text, verdict } of all) {
      const { stdout } = spawnSync(CLI, ["judge", "-", "--exercise", exercise, "--json"], { input: text, encoding: "utf8" });
      const native = JSON.parse(stdout);
      assert.deepEqual([verdict.broken?.claim, verdict.broken?.why], [native.claim, native.why], title);
    }
  });
}
