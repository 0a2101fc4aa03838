/*! Helpers that choose the Lab's scene and open its panels. Opening a panel that is already open has no effect. */

import { settled } from "./waiting.mjs";

/** Locates the button that opens the gallery. */
export const galleryButton = (page) => page.locator(".to-gallery");

/** Returns the id of the scene or lesson that the Lab shows. */
export const shownScene = (page) => page.locator(".scene").getAttribute("data-id");

/** The scenes that the gallery's list omits, and the palette offers. */
const REPEATED_SCENES = ["thruster", "failover", "answer-first", "audit", "ghost", "two-questions", "in-doubt", "raft", "debris", "shop", "switches"];

/** Unfolds the open gallery's list of other simulations, and waits for it to load. */
async function unfoldList(page) {
  await page.locator(".gallery-others").evaluate((list) => (list.open = true));
  await page.locator(".gallery-others button").first().waitFor();
}

/** Returns the ids that `chooseScene` can open, beginning with the gallery's list. */
export async function offeredScenes(page) {
  await galleryButton(page).click();
  await unfoldList(page);
  const ids = await page.locator(".gallery-others button").evaluateAll((all) => all.map((it) => it.value));
  await page.keyboard.press("Escape");
  await page.locator(".gallery-others").waitFor({ state: "detached" });
  return [...ids, ...REPEATED_SCENES];
}

/** Chooses from the gallery's list of simulations, or else from the palette, without moving the pointer. */
export async function chooseScene(page, id) {
  if (REPEATED_SCENES.includes(id)) {
    await page.keyboard.press("Control+k");
    await page.locator("#palette[open]").getByRole("textbox", { name: /^Search/ }).fill(id);
    await page.locator(`#palette [value="${id}"]`).dispatchEvent("click");
  } else {
    await galleryButton(page).dispatchEvent("click");
    await unfoldList(page);
    await page.locator(`.gallery-others [value="${id}"]`).dispatchEvent("click");
  }
  await page.locator(`.scene[data-id="${id}"][aria-busy=false]`).waitFor();
}

/** Shows the tools: points of view, axes, search, table, measures, pace. */
export async function tools(page) {
  const toggle = page.getByRole("button", { name: "Tools", exact: true });
  if ((await toggle.getAttribute("aria-expanded")) === "false") await toggle.click();
}

/** Chooses `item` from the menu of `node`, by way of the button below the picture. */
export async function nodeAction(page, node, item) {
  await page.getByRole("button", { name: "Node actions", exact: true }).press("Enter");
  await page.getByRole("menu", { name: "Node actions" }).getByRole("menuitem", { name: node, exact: true }).press("Enter");
  await page.getByRole("menuitem", { name: item, exact: true }).press("Enter");
}

/** Returns the middle of the "first" or the "last" dot on the lane of `node`. Only the focused dot has an element. */
export async function dotOf(page, node, end) {
  const stop = page.locator(".event-stop");
  const middle = async (locator) => {
    await settled(page);
    const { x, y, width, height } = await locator.boundingBox();
    return [x + width / 2, y + height / 2];
  };
  await page.getByRole("group", { name: "Events and messages" }).press("ArrowLeft");
  const [, lane] = await middle(page.getByRole("button", { name: `Actions for ${node}…` }));
  for (let [, y] = await middle(stop); Math.abs(y - lane) > 2; [, y] = await middle(stop)) {
    await stop.press(y > lane ? "ArrowUp" : "ArrowDown");
  }
  // A dot can have several events, so a key may leave the focus in place.
  for (let press = 0; press < 16; press += 1) await page.keyboard.press(end === "first" ? "ArrowLeft" : "ArrowRight");
  const dot = await middle(stop);
  await stop.blur();
  return dot;
}

/** Taps the last dot on the lane of `node` in a protocol. */
export async function tapLastDot(page, node) {
  await page.mouse.click(...(await dotOf(page, node, "last")));
}

/** Shows a tab beside the stage. */
export const tab = (page, name) => page.getByRole("tab", { name, exact: true }).click();

/** Expands the hazards and the dials of all broken assumptions. */
export async function unfold(page) {
  await tab(page, "Switches");
  const folded = page.locator(".switches details:not([open]) > summary");
  while ((await folded.count()) > 0) await folded.first().click();
}

/** Switches the stage to "Network map" or "Diagram". Returns whether the view changed. */
export async function stage(page, name) {
  const toggle = page.locator(name === "Network map" ? ".to-world" : ".to-diagram");
  const differs = (await toggle.getAttribute("aria-pressed")) === "false";
  if (differs) await toggle.click();
  await page.getByRole("region", { name: name === "Network map" ? "Network" : "Space-time diagram", exact: true }).waitFor();
  await settled(page);
  return differs;
}
