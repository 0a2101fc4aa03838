/*! Tests the world view in the Lab and in a lesson: tapping a chip, a card's menu, the text alternative and export. */

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { EXTENDED } from "./extended.mjs";
import { firstUnlessAll, journey, pageTest } from "./harness.mjs";
import { stage } from "./lab.mjs";
import { button, scene, step } from "./words.mjs";

const world = (page) => page.getByRole("group", { name: "Nodes and packets" });

const then = journey("the world view", { touch: true });

for (const [width, height, colorScheme] of firstUnlessAll([[390, 844, "dark"], [1440, 900, "light"]])) {
  (width === 390 ? then : pageTest)(`tapping a message in the world view offers to lose it, at ${width} px`, { viewport: { width, height }, colorScheme, touch: true }, async ({ page, expectAccessible }) => {
    await scene(page, "crossed-letters");
    await stage(page, "Network map");
    await step(page);
    await expectAccessible({ include: "main" });
    await world(page).getByRole("button", { name: /letter.*from Alice to Bob.*travelling/ }).tap();
    await page.getByRole("menuitem", { name: "Lose", exact: true }).tap();
    await world(page).getByRole("button", { name: /letter.*from Alice to Bob.*lost/ }).waitFor();
    await world(page).getByRole("button", { name: /^Bob/ }).tap();
    await page.getByRole("menuitem", { name: "Crash" }).tap();
    await world(page).getByRole("button", { name: /^Bob.*down/ }).waitFor();
  });
}

then("Export saves the world view while that view is shown", { viewport: { width: 1440, height: 900 } }, async ({ page }) => {
  await scene(page, "thruster");
  const exported = async () => {
    await button(page, "Export").click();
    const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("menuitem", { name: "Diagram as SVG" }).click()]);
    return readFile(await file.path(), "utf8");
  };
  await stage(page, "Network map");
  assert.match(await exported(), /<title>Network<\/title>[^]*node-card[^]*Vega/);
  await stage(page, "Diagram");
  assert.doesNotMatch(await exported(), /<title>Network</);
});

pageTest("in a lecture the world view shows only what the step's node knows", { guided: true, hash: "#thruster/1/show", released: ["thruster"] }, async ({ page, expectAccessible }) => {
  await button(page, "Network map").click();
  await world(page).getByRole("button", { name: /^Vega.*burns: \?.*not visible in this view/ }).waitFor();
  if (EXTENDED) await expectAccessible();
});
