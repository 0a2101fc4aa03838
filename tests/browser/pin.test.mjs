/*! Tests a pinned run in the page. Native tests check the names, the first difference and the shared axis. */

import assert from "node:assert/strict";
import { pageTest } from "./harness.mjs";
import { button, eventually } from "./words.mjs";

const LAPTOP = { guided: true, calm: true, hash: "#home/lease", viewport: { width: 1366, height: 657 } };

pageTest("three taps stack two runs, which survive a reload until they are unpinned", LAPTOP, async ({ page, expectAccessible }) => {
  const names = () => page.locator(".pin-title > b").allTextContents();
  await button(page, "Paused holder").click();
  await button(page, "Pin this run").click();
  await page.locator(".scenario-row").getByRole("button", { name: "Fencing tokens" }).click();
  await eventually.deepEqual(names, ["Paused holder", "Fencing tokens"]);
  await page.getByRole("img", { name: /^4 lanes/ }).waitFor();
  await expectAccessible({ include: ".pin-title, .pinned-body" });

  await page.waitForURL(/#home\/lease\/v2:/);
  await page.reload();
  await page.getByText(/^First difference at/).waitFor();
  assert.deepEqual(await names(), ["Paused holder", "Fencing tokens"]);
  await button(page, "Unpin").click();
  await page.locator(".pinned-body").waitFor({ state: "detached" });
});
