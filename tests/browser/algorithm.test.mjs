/*! Tests the Lab's editor of algorithms. Native tests check the runs and their sentences. */

import assert from "node:assert/strict";
import { code } from "./editor.mjs";
import { journey, pageTest } from "./harness.mjs";
import { outOfSight } from "./sight.mjs";
import { button, eventually, settled } from "./words.mjs";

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
  await eventually.ok(() => page.url() !== before);

  const other = await another({ hash: new URL(page.url()).hash, waitFor: ".rule-editor" });
  assert.equal(await code(other).text(), await code(page).text());
  await other.close();

  await button(page, "Restore changed lines").dblclick();
  await eventually.equal(() => headline(page), "All properties hold.");
});

then("What if… finds the rules that matter, and opens the run of one", async ({ page }) => {
  await button(page, "What if…").click();
  await page.getByRole("menuitem", { name: "Server without “holder = none”: violates Mutual exclusion" }).click();
  await eventually.match(() => headline(page), /Restoring the rule prevents this outcome/);
});

pageTest("Edit opens Paxos as a text on a phone", { ...PHONE, hash: "#home/paxos/rule", waitFor: ".rule-panel" }, async ({ page }) => {
  await button(page, "Edit").tap();
  await eventually.match(() => status(page), /Its run starts afresh/);
  assert.match(await code(page).text(), /^role Acceptor: /m);
  await settled(page);
  assert.deepEqual(await outOfSight(page, [".editor-status", ".to-editor"]), []);
});
