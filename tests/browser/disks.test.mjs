/*! Tests the "Edit disk…" dialog. Native tests check what it accepts, and what becomes of the disks. */

import assert from "node:assert/strict";
import { pageTest } from "./harness.mjs";
import { nodeAction } from "./lab.mjs";
import { dialog } from "./words.mjs";

pageTest("a malformed log keeps the form, and the corrected disks survive a reload", { guided: true, calm: true, hash: "#home/raft" }, async ({ page, expectAccessible }) => {
  await nodeAction(page, "Vega (leader)", "Edit disk…");
  const form = dialog(page, "Disks at the start of the run");
  const [vega, lyra] = ["Vega", "Lyra"].map((node) => form.getByRole("textbox", { name: `Log of ${node}` }));
  await vega.fill("2 1");
  await lyra.fill("1 x");
  await lyra.press("Enter");
  await form.getByText(/“x” is not a term/).waitFor();
  await expectAccessible({ include: "dialog[open]" });
  assert.equal(await vega.inputValue(), "2 1");
  await lyra.fill("1");
  await lyra.press("Enter");
  const note = page.getByText(/^From a state that you set\. It is impossible\./);
  await note.waitFor();
  await page.reload();
  await note.waitFor();
});
