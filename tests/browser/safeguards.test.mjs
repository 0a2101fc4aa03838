/*! Tests the controls that strike out a protocol's rules. Native tests check the runs and their sentences. */

import assert from "node:assert/strict";
import { journey, pageTest } from "./harness.mjs";
import { outOfSight } from "./sight.mjs";
import { button, eventually, settled } from "./words.mjs";

const LAPTOP = { guided: true, calm: true, hash: "#home/lease", waitFor: ".properties", viewport: { width: 1366, height: 657 } };
const PHONE = { ...LAPTOP, touch: true, viewport: { width: 390, height: 664 } };

const headline = (page) => page.locator(".stage-caption").innerText();

const then = journey("with a finger", PHONE);

then("two taps on a phone show why a rule exists, and a third compares the runs", async ({ page, another, expectAccessible }) => {
  await button(page, "What if…").tap();
  await page.getByRole("menuitem", { name: "Store the holder" }).tap();
  await eventually.match(() => headline(page), /With the rule intact, it would have stored the holder/);
  await settled(page);
  assert.deepEqual(await outOfSight(page, [".struck-rule", ".struck-why", ".stage-caption"]), []);
  await expectAccessible({ include: ".struck-rule, .struck-why" });
  await eventually.match(() => page.url(), /#home\/lease\/scenario=without-save-holder$/);

  const other = await another({ hash: new URL(page.url()).hash, waitFor: ".struck-why" });
  await button(other, "Compare").click();
  await eventually.match(() => other.locator(".pin-title").first().innerText(), /With “Store the holder”/);
  await other.close();
});

then("a rule that is struck on a phone stays in view", { hash: "#home/raft/rule", waitFor: 'h1:text-is("Raft")' }, async ({ page }) => {
  const words = page.locator("[data-safeguard='check-heartbeats']");
  await words.tap();
  await eventually.equal(() => words.getAttribute("aria-pressed"), "true");
  const top = async (/** @type {string} */ selector) => (await page.locator(selector).boundingBox())?.y ?? NaN;
  await eventually.ok(async () => (await top("[data-safeguard='check-heartbeats']")) >= (await top(".rule-body")));
});

then("a phone shows the whole of a long first difference", { hash: "#home/raft/scenario=without-own-term", waitFor: ".struck-why" }, async ({ page }) => {
  await button(page, "Compare").tap();
  const sentence = page.locator(".pin-difference > span", { hasText: /itsTerm = term” fails above\.$/ });
  await sentence.waitFor();
  await settled(page);
  assert.ok(await sentence.evaluate((it) => it.scrollHeight <= it.clientHeight + 4));
  assert.deepEqual(await outOfSight(page, [".pin-difference > span"]), []);
  await button(page, "Unpin").tap();
});

const ALL_STRUCK = "#home/raft/v2:A7WbO2WQTU7DMBCFE0CiQo1aioTYcAEkRzR_bc_BCdxk0kQ4nsietPQ8bNhyC46Fk2K3EbPz9z49j8a_Ubwk33uetQoJcxShALmjahq_nmfSS-G22033KDjVApjA3XSguahBkr5GCfMBlJ0QTPAtCH2F8m5gEhm211iW9lmA9tPZ8MAWlOlEqf3lVBNXFL4tQ9O_WP6bwOUEqvE31o-sH0VRHMdJkqRpmmVZ4PKxH__5vd27WbZardebTeDysZ-M94nsBC4f--nJj-IkzVam107g8pP_dKipws5csYL8nVVg0i1w6i_34DJzmloTyPxo8L3FgmtifY2BCwtRFEwAL0AZOndUAtsjgWGPZyaOzFSXos6H_872QdpeZysuC2wY1Q2Y5-V2ClpTVMsCPi6303zv_nTbdS0jZAUfqFN7y37ovXjfXz-fE-9W8KZFRZ7n_QI";

then("many struck rules leave room for every lane in a laptop's window", { hash: ALL_STRUCK, waitFor: ".struck-rule ~ .struck-rule", viewport: LAPTOP.viewport }, async ({ page }) => {
  assert.equal(await page.locator(".struck-rule").count(), 13);
  const [lastLane, transport] = await Promise.all([button(page, "Actions for Alice…"), page.locator(".transport")].map((it) => it.boundingBox()));
  assert.ok(lastLane.y + lastLane.height <= transport.y, JSON.stringify({ lastLane, transport }));
  assert.deepEqual(await outOfSight(page, [".transport"]), []);
});

pageTest("the keyboard strikes a rule in the panel, and the chip of its link restores it", { ...LAPTOP, hash: "#home/lease/rule" }, async ({ page, another, expectAccessible }) => {
  await button(page, "All rules").click();
  const words = page.locator("[data-safeguard='own-release']");
  await words.press("Space");
  await eventually.equal(() => words.getAttribute("aria-pressed"), "true");
  assert.equal(await words.evaluate((it) => it === document.activeElement), true);
  await expectAccessible({ include: ".rule-panel" });
  await eventually.match(() => page.url(), /v2:.+\/rule$/);

  const other = await another({ hash: new URL(page.url()).hash.replace(/\/rule$/, ""), waitFor: ".struck-rule" });
  await button(other, "Struck out: Ignore an old release Restore").click();
  await other.locator(".struck-rule").waitFor({ state: "detached" });
});
