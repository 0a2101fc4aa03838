/*! The Lab as a newcomer finds it: little in sight, the rest one click away, and nothing said that the run denies. */

import assert from "node:assert/strict";
import { ALL, pageTest } from "./harness.mjs";
import { tab, tools, unfold } from "./lab.mjs";
import { button, controls, eventually, scene, step, switchOf, turn, until } from "./words.mjs";

for (const [width, height, colorScheme] of [[1440, 900, "light"], [390, 844, "dark"]]) {
  pageTest(`the Lab opens calm at ${width} px`, { viewport: { width, height }, colorScheme }, async ({ page, expectAccessible }) => {
    await scene(page, "fallacies");
    await eventually.equal(() => page.getByRole("switch").count(), 8);
    await eventually.ok(async () => (await controls(page)) <= 32, `${await controls(page)} controls`);
    const box = await page.locator(".lab-stage").boundingBox();
    assert.ok((box.width * box.height) / (width * height) > 0.6, JSON.stringify(box));
    await switchOf(page, "The network is reliable").click();
    const dials = page.getByRole("group", { name: "Dials of: The network is reliable" });
    await eventually.equal(() => dials.getByRole("slider").count(), 1);
    await expectAccessible();
    await unfold(page);
    await eventually.ok(async () => (await dials.getByRole("slider").count()) > 4);
    await tools(page);
    await expectAccessible();
    await tab(page, "Lesson");
    await eventually.equal(() => page.getByRole("switch").count(), 0, "the lesson does not list them again");
  });
}

if (ALL) pageTest("to start keeps the switches, and reset does not", async ({ page }) => {
  const reliable = switchOf(page, "The network is reliable");
  await reliable.click();
  await step(page, 2);
  await button(page, "To start").click();
  await eventually.deepEqual(async () => [await turn(page), await reliable.getAttribute("aria-checked")], [0, "false"]);
  await button(page, "Reset").click();
  await until(async () => (await reliable.getAttribute("aria-checked")) === "true", "the switch is on again");
});

if (ALL) pageTest("the adversary can begin at turn 0", async ({ page }) => {
  await tools(page);
  await button(page, "Adversary").click();
  await button(page, "Let it happen").click();
  await eventually.equal(() => turn(page), 1);
  await page.getByRole("list", { name: "What may happen next" }).waitFor();
});

pageTest("a switch that the scene contradicts says so", async ({ page }) => {
  await scene(page, "traitor");
  const lies = switchOf(page, "Nodes don't lie");
  await eventually.equal(() => lies.getAttribute("aria-checked"), "true");
  await page.locator(`#${await lies.getAttribute("aria-describedby")}`).getByText(/^But .+ lies in this run\.$/).waitFor();
});

pageTest("a lesson's text goes with its run, and comes back with it", async ({ page }) => {
  await scene(page, "thruster");
  await tab(page, "Lesson");
  const lesson = page.getByRole("region", { name: "Lesson" });
  const question = lesson.getByRole("heading", { name: /\?$/ });
  await question.waitFor();
  await tab(page, "Switches");
  await switchOf(page, "The network is reliable").click();
  await tab(page, "Lesson");
  await lesson.getByText("no longer describes it").waitFor();
  await eventually.equal(() => question.count(), 0);
  await button(page, "Back to the lesson's run").click();
  await question.waitFor();
});

pageTest("the matrix opens on the rows of the scene", async ({ page }) => {
  await scene(page, "delivery");
  await tab(page, "Setup");
  await button(page, "Fault matrix…").click();
  await page.getByText(/^The first 3 rows belong to /).waitFor();
  await eventually.match(() => page.getByRole("rowheader").filter({ hasText: ":" }).first().innerText(), /^At most once/);
});
