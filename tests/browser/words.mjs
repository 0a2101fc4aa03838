/*! The words of the browser tests: what a person would say they do, by the names that the design gives. */

import { chooseScene, shownScene, stage, tools } from "./lab.mjs";
import { settled } from "./waiting.mjs";

export * from "./waiting.mjs";

/** The button of this name. */
export const button = (page, name) => page.getByRole("button", { name, exact: true });

/** Locates an answer by its zero-based index in the lesson file, wherever the step's `order` displays it. */
export const choice = (page, index) => page.locator(`.answer[value="${index}"]`);

/** The switch of an assumption. */
export const switchOf = (page, name) => page.getByRole("switch", { name, exact: true });

/** The open dialog with this title. */
export const dialog = (page, name) => page.getByRole("dialog", { name, exact: true });

/** The scenes that only a link opens. */
export const LEGACY_SCENES = ["delivery", "real-causes", "vendor"];

async function sceneByLink(page, id) {
  await page.evaluate(async (id) => {
    const { Lightcone } = await import(new URL("lightcone.js", location.href).href);
    location.hash = new Lightcone(id).link.replace("#", "#lab/");
  }, id);
  await page.waitForFunction((id) => document.querySelector(".scene")?.dataset.id === id, id);
  await settled(page);
}

/** Opens a scene by its id, and stands where it was left or else at its start. */
export async function scene(page, id) {
  await tools(page);
  const isOpen = (await shownScene(page)) === id;
  if (!isOpen && LEGACY_SCENES.includes(id)) return sceneByLink(page, id);
  if (!isOpen) await chooseScene(page, id);
  // A click would take the focus.
  if (!isOpen && !/as you left/.test(await status(page))) await button(page, "Go to start").dispatchEvent("click");
  await settled(page);
}

/** Opens a scene at its start, without the changes of an earlier visit. */
export async function freshScene(page, id) {
  await scene(page, id);
  await button(page, "Reset").dispatchEvent("click");
  await at(page, 0);
}

/** Takes turns. Only the last is a click of the mouse, since the page would draw after each. */
export async function step(page, times = 1) {
  const press = (it, times) => {
    for (let taken = 0; taken < times; taken += 1) it.click();
  };
  if (times > 1) await button(page, "Step").and(page.locator(":enabled")).evaluate(press, times - 1);
  if (times > 0) await button(page, "Step").click();
  await settled(page);
}

/** The sentence that says what happened, with its place. */
export async function status(page) {
  await settled(page);
  return page.getByRole("status", { name: "What happened" }).innerText();
}

/** The number of the turn at which the session stands. */
export async function turn(page) {
  return Number(/^step (\d+) /.exec(await status(page))[1]);
}

/** Waits until the session stands at a turn. */
export async function at(page, turn) {
  const marker = page.getByRole("status", { name: "What happened" }).getByText(new RegExp(`^step ${turn} `));
  await marker.waitFor();
}

/** Presses a button of the open dialog Share, closes it, and returns what is on the clipboard. */
export async function copied(page, name = "Copy link") {
  const sheet = dialog(page, /^Share: /);
  await button(sheet, name).click();
  await sheet.getByText("Copied.").waitFor();
  await page.keyboard.press("Escape");
  await sheet.waitFor({ state: "hidden" });
  return page.evaluate(() => navigator.clipboard.readText());
}

/** The hash of all that happened, as the share dialog shows it, and the link beside it. */
export async function share(page) {
  await settled(page);
  await button(page.getByRole("main"), "Share").click();
  const sheet = dialog(page, /^Share: /);
  const hash = await sheet.locator("#trace-hash").getAttribute("title");
  const link = await sheet.getByRole("textbox", { name: "Link", exact: true }).inputValue();
  await page.keyboard.press("Escape");
  return { hash, link, fragment: link.slice(link.indexOf("#")) };
}

/** Runs in a page: its clock gains 10 ms at each reading, as if every turn took longer than a frame may. Counts frames. */
export function slowTurns() {
  let now = performance.now();
  performance.now = () => (now += 10);
  globalThis.frameCount = 0;
  const frame = () => {
    globalThis.frameCount += 1;
    requestAnimationFrame(frame);
  };
  requestAnimationFrame(frame);
}

/** The names of elements, as they are read aloud. */
export const names = (locator) => locator.evaluateAll((all) => all.map((one) => one.getAttribute("aria-label")));

/** Turns a dial as far as it goes, by keys, and waits until the run has its value. */
export async function turnUp(page, group, dial) {
  const slider = page.getByRole("group", { name: group }).getByRole("slider", { name: dial, exact: true });
  await slider.focus();
  await slider.press("End");
  const says = `${dial}: ${await slider.getAttribute("aria-valuetext")}.`;
  await page.getByRole("status", { name: "What happened" }).getByText(says).waitFor();
}

/** Opens the menu of a thing in the world view and chooses from it. The stage then shows what it showed before. */
export async function choose(page, thing, item) {
  const wasLanes = await stage(page, "Network map");
  const map = page.getByRole("group", { name: "Nodes and packets" });
  await map.getByRole("button", { name: thing }).first().click({ button: "right" });
  await page.getByRole("menu").getByRole("menuitem", { name: item, exact: true }).click();
  if (wasLanes) await stage(page, "Diagram");
  await settled(page);
}

/** Runs in a page: notes each time something is painted, so that what a click leads to can be measured. */
export function watchPaints() {
  const { clearRect } = CanvasRenderingContext2D.prototype;
  globalThis.painted = [];
  CanvasRenderingContext2D.prototype.clearRect = function (...where) {
    globalThis.painted.push(performance.now());
    return clearRect.apply(this, where);
  };
}

/**
 * Runs in a page whose paints are watched: changes a control, and gives the milliseconds to the first picture after the
 * status has told of the change. The pictures before it are still those of the former run. `null` if none is painted.
 */
export async function changeAndTime(control) {
  let told = Infinity;
  const status = new MutationObserver(() => (told = Math.min(told, performance.now())));
  status.observe(document.querySelector("[aria-label='What happened']"), { subtree: true, childList: true, characterData: true });
  const from = performance.now();
  if (control.localName === "select") control.selectedIndex = (control.selectedIndex + 1) % control.length;
  if (control.localName === "input") control.value = control.value === control.max ? control.min : control.max;
  if (control.localName === "button") control.click();
  else for (const event of ["input", "change"]) control.dispatchEvent(new Event(event, { bubbles: true }));
  const shown = () => globalThis.painted.find((at) => at >= told);
  while (!shown() && performance.now() < from + 3_000) await new Promise(requestAnimationFrame);
  status.disconnect();
  // Where the step says the same as before, the last picture counts.
  const at = shown() ?? globalThis.painted.findLast((at) => at > from);
  return at ? at - from : null;
}

/** How much of the screen the picture has, with the table that is a part of it in some steps. */
export const pictureShare = (page) =>
  page.evaluate(() => {
    const boxes = [...document.querySelectorAll(".pic, .board-place, .step-problem")].map((it) => it.getBoundingClientRect());
    return boxes.reduce((sum, { width, height }) => sum + width * height, 0) / (innerWidth * innerHeight);
  });

/** The most controls that a step may offer: eight switches, the drawer of assumptions and Next. */
export const MAX_CONTROLS = 10;

/** The step's controls that can be seen. Header, picture, transport, Back and the progress bar are the same in every step, and are left out. */
export const controls = (page) =>
  page.evaluate(
    () =>
      [...document.querySelectorAll("button, input, select, a[href], summary")].filter((it) => {
        const { width, height, top, left } = it.getBoundingClientRect();
        const isSeen = it.checkVisibility({ visibilityProperty: true, opacityProperty: true });
        return isSeen && width > 2 && height > 2 && top < innerHeight && left < innerWidth && top >= 0 && !it.closest(".pic, .sketch, .board table, .site-header, .guided-bar, .steps, .back");
      }).length,
  );

/** A link of the header, such as "Course". A phone has at most the first five. */
export const section = (page, name) => page.getByRole("banner").getByRole("link", { name, exact: true });

/** Chooses from the header's menu, in any language. */
export async function fromHeaderMenu(page, name) {
  await page.locator(".site-header > button.icon").last().click();
  await page.getByRole("menuitem", { name, exact: true }).click();
}

/** Takes a lesson's run into the Lab, by the header's menu. */
export const toLab = (page) => fromHeaderMenu(page, "Lab");

/** Opens "Sandbox", "Challenges" or "Rust exercises" by way of the header's Practice entry. */
export async function fromExercises(page, name) {
  await page.locator(".sections").waitFor();
  await settled(page);
  const entry = section(page, "Practice");
  await ((await entry.isVisible()) ? entry.click() : fromHeaderMenu(page, "Practice"));
  await page.locator(".practice-code a", { hasText: name }).click();
}
