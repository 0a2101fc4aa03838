/*! The judge answers in the page, where `usize` has 32 bits and the stack is small, as it does natively. */

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { EXTENDED } from "./extended.mjs";
import { CLI, firstUnlessAll, journey } from "./harness.mjs";
import { EXERCISES, judgeAll, solutions } from "./solutions.mjs";

const judgeTest = journey("the judge", { guided: true });

for (const exercise of EXERCISES) {
  judgeTest(`wrong solutions of ${exercise} are answered as on the command line`, async ({ page }) => {
    const wrong = solutions(exercise, "wrong");
    assert.ok(wrong.texts.length >= 20);
    const texts = firstUnlessAll(wrong.texts, EXTENDED ? 5 : 2);
    const all = await page.evaluate(judgeAll, { ...wrong, texts });
    assert.equal(all.length, texts.length);
    for (const { title, text, verdict } of all) {
      const { stdout } = spawnSync(CLI, ["judge", "-", "--exercise", exercise, "--json"], { input: text, encoding: "utf8" });
      const native = JSON.parse(stdout);
      assert.deepEqual([verdict.broken?.claim, verdict.broken?.why], [native.claim, native.why], title);
    }
  });
}
