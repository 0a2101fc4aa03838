/*! Tests composing a run by hand on a phone. Native tests check the menus' entries and the order of the deliveries. */

import assert from "node:assert/strict";
import { journey } from "./harness.mjs";
import { outOfSight } from "./sight.mjs";
import { button, eventually } from "./words.mjs";

const PHONE = { guided: true, calm: true, touch: true, hash: "#home/causal-broadcast", waitFor: ".properties", viewport: { width: 390, height: 664 } };

const then = journey("composing", PHONE);

then("two commands in an empty run are concurrent, and a reload keeps the chosen delivery", async ({ page }) => {
  const openMenu = (node) => button(page, `Actions for ${node}…`).tap();
  const item = (name) => page.getByRole("menuitem", { name });
  const reports = (text) => eventually.match(() => page.locator(".stage-effect").innerText(), text);
  assert.deepEqual(await outOfSight(page, [".transport", ".to-empty", "#what-if"]), []);
  await button(page, "Empty run").tap();
  for (const [node, command] of [["Kourou", "Broadcast target 1"], ["Svalbard", "Broadcast target 2"]]) {
    await openMenu(node);
    await item(command).tap();
    await reports(new RegExp(`You gave ${node} the command “${command}”`));
  }
  await openMenu("Vega");
  await eventually.equal(() => item(/^Receive/).count(), 2);
  const before = page.url();
  await item(/^Receive .* from Svalbard/).tap();
  await reports(/^You delivered/);
  await eventually.ok(() => page.url() !== before);

  await page.reload();
  await openMenu("Vega");
  await item(/^Receive .* from Kourou/).waitFor();
  assert.equal(await item(/^Receive/).count(), 1);
  assert.equal(await button(page, "Empty run").getAttribute("aria-current"), "true");
  await page.keyboard.press("Escape");
  await button(page, "Reset").tap();
  await reports(/^The run is empty again/);
  await button(page, "Reset").tap();
  await eventually.notEqual(() => button(page, "Empty run").getAttribute("aria-current"), "true");
});

then("the diagram comes back once the nodes of a partition are chosen on the map", { alone: true }, async ({ page }) => {
  const map = page.getByRole("region", { name: "Network", exact: true });
  await button(page, "Actions for Kourou…").tap();
  await page.getByRole("menuitem", { name: "Partition…" }).tap();
  await page.getByRole("menuitem", { name: "Choose the nodes…" }).tap();
  await map.waitFor();
  await page.locator(".mode-bar .primary").tap();
  await map.waitFor({ state: "hidden" });
  await eventually.match(() => page.locator(".stage-effect").innerText(), /Kourou/);
});
