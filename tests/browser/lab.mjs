/*! Helpers that open panels of the Lab. Each has no effect if its panel is already open. */

import { settled } from "./waiting.mjs";

/** Shows the tools: points of view, axes, search, table, measures, pace. */
export async function tools(page) {
  const toggle = page.getByRole("button", { name: "Tools", exact: true });
  if ((await toggle.getAttribute("aria-expanded")) === "false") await toggle.click();
}

/** Shows a tab beside the stage. */
export const tab = (page, name) => page.getByRole("tab", { name, exact: true }).click();

/** Expands the hazards and the dials of all broken assumptions. */
export async function unfold(page) {
  await tab(page, "Switches");
  const folded = page.locator(".switches details:not([open]) > summary");
  while ((await folded.count()) > 0) await folded.first().click();
}

/** Switches the stage to the view `name`, either "World" or "Lanes". Returns whether the view changed. */
export async function stage(page, name) {
  const toggle = page.locator(".to-world");
  const differs = (await toggle.innerText()) === name;
  if (differs) await toggle.click();
  await page.getByRole("region", { name: name === "World" ? "Network" : "Space-time diagram", exact: true }).waitFor();
  await settled(page);
  return differs;
}
