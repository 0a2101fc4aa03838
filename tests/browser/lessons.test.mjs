/*! A lesson beside its scene in the Lab: its steps and the dials of the scene. */

import { journey } from "./harness.mjs";
import { tab } from "./lab.mjs";
import { button, eventually, scene, status, until } from "./words.mjs";

const then = journey("a lesson in the Lab");

then("two dials that are turned one right after the other both count", async ({ page }) => {
  await tab(page, "Setup");
  await scene(page, "delivery");
  const dial = (name) => page.getByRole("combobox", { name, exact: true });
  await dial("Delivery guarantee").selectOption("transactions");
  await dial("Node that crashes").selectOption("the broker");
  await until(async () => /Node that crashes: the broker/.test(await status(page)), "the second was said");
  const chosen = (name) => dial(name).evaluate((it) => it.selectedOptions[0].innerText);
  await eventually.deepEqual(async () => [await chosen("Delivery guarantee"), await chosen("Node that crashes")], ["transactions", "the broker"]);
});

then("clocks are tried unasked where the lesson is about them, and elsewhere when asked", { alone: true }, async ({ page }) => {
  await tab(page, "Lesson");
  const card = page.getByRole("heading", { name: "How often each clock was wrong" });
  await scene(page, "heartbeats");
  await button(page, "Compare clocks on this run").waitFor();
  await eventually.equal(() => card.count(), 0);
  await button(page, "Compare clocks on this run").click();
  await card.waitFor();
  await scene(page, "crossed-letters");
  await card.waitFor();
});
