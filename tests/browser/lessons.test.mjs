/*! A lesson beside its scene in the Lab: its steps, the dials of the scene, and what the run says of the claims. */

import { pageTest } from "./harness.mjs";
import { tab } from "./lab.mjs";
import { button, eventually, scene, status, until } from "./words.mjs";

pageTest("two dials that are turned one right after the other both count", async ({ page }) => {
  await tab(page, "Setup");
  await scene(page, "delivery");
  const dial = (name) => page.getByRole("combobox", { name, exact: true });
  await dial("Policy").selectOption("transactions");
  await dial("Crash").selectOption("the broker");
  await until(async () => /Crash: the broker/.test(await status(page)), "the second was said");
  const chosen = (name) => dial(name).evaluate((it) => it.selectedOptions[0].innerText);
  await eventually.deepEqual(async () => [await chosen("Policy"), await chosen("Crash")], ["transactions", "the broker"]);
});

pageTest("the claims are shown when one wants to know, or when all has been answered", async ({ page, expectAccessible }) => {
  await tab(page, "Lesson");
  await scene(page, "thruster");
  const lesson = page.getByRole("region", { name: "Lesson" });
  await lesson.locator(".answer").first().waitFor();
  await eventually.equal(() => page.locator(".claims").count(), 0);
  await expectAccessible();
  await button(page, "Show them").click();
  await eventually.ok(async () => (await page.locator(".claims li").count()) > 2);
  await expectAccessible();
});

pageTest("clocks are tried unasked where the lesson is about them, and elsewhere when asked", async ({ page }) => {
  await tab(page, "Lesson");
  const card = page.getByRole("heading", { name: "How often each clock was wrong" });
  await scene(page, "heartbeats");
  await button(page, "Try the clocks on this run").waitFor();
  await eventually.equal(() => card.count(), 0);
  await button(page, "Try the clocks on this run").click();
  await card.waitFor();
  await scene(page, "crossed-letters");
  await card.waitFor();
});
