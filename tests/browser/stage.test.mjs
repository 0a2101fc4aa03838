/*! Tests losing messages, delaying messages and crashing a node on a lesson's stage, by mouse, touch and keyboard. */

import { ALL, journey } from "./harness.mjs";
import { FINGER, MOUSE, middle } from "./player.mjs";
import { eventually, turn, until } from "./words.mjs";

const targets = (page) => page.locator(".stage-targets");
const card = (page, says) => targets(page).getByRole("button", { name: says });
const goods = (page, verb) => targets(page).getByRole("button", { name: `${verb} “goods 2” from Shop to Ann`, exact: true });
/** Locates the drag handle at the head of the "goods 2" arrow. It has no accessible name, and precedes the message's button. */
const arrival = (page) => goods(page, "Lose").locator("xpath=preceding-sibling::*[1][@class='of-arrival']");

async function expectLost(page) {
  await page.locator(".stage-caption", { hasText: "Ann gets no goods." }).waitFor();
  await card(page, /^Ann.* has: 1, 3, 4\./).waitFor();
}

async function expectDelivered(page) {
  await card(page, /^Ann.* has: 1, 2, 3, 4\./).waitFor();
  await eventually.doesNotMatch(() => page.locator(".stage-caption").innerText(), /gets no goods/);
}

// On a phone the time axis is vertical.
for (const [width, height, hand, axis, later, earlier] of [[1440, 900, MOUSE, "x", "ArrowRight", "ArrowLeft"], [390, 844, FINGER, "y", "ArrowDown", "ArrowUp"]]) {
  const then = journey("a stage", { guided: true, hash: "#fallacies/2", released: ["fallacies", "thruster"], viewport: { width, height }, touch: hand === FINGER });
  const tap = async (locator) => hand.tap(locator.page(), await middle(locator));
  const arrives = async (page) => (await middle(arrival(page)))[axis];

  if (ALL || hand === FINGER) then(`a tap loses a message, and a second brings it back, at ${width} px`, async ({ page }) => {
    await expectDelivered(page);
    // Tap the scissors icon at the left end of the button.
    const { y } = await middle(goods(page, "Lose"));
    await hand.tap(page, { x: (await goods(page, "Lose").boundingBox()).x + 4, y });
    await expectLost(page);
    await tap(goods(page, "Restore"));
    await expectDelivered(page);
  });

  if (ALL || hand === MOUSE) then(`a message can be lost, restored and delayed by keyboard, at ${width} px`, async ({ page }) => {
    await expectDelivered(page);
    await goods(page, "Lose").press("Enter");
    await expectLost(page);
    // The focus has stayed on the message.
    await page.keyboard.press("Enter");
    await expectDelivered(page);
    const due = await arrives(page);
    await page.keyboard.press(`Shift+${later}`);
    await until(async () => (await arrives(page)) > due + 2, "it arrives later");
    await page.keyboard.press(`Shift+${earlier}`);
    await until(async () => Math.abs((await arrives(page)) - due) < 1, "the delay is taken back");
  });

  if (ALL || hand === FINGER) then(`dragging an arrival delays its message, at ${width} px`, async ({ page }) => {
    await expectDelivered(page);
    const from = await middle(arrival(page));
    const to = { ...from, [axis]: from[axis] + 40 };
    // On a phone the feedback on a failed attempt shrinks the picture, so compare positions relative to the picture.
    const [picture, length] = [() => page.locator(".pic").boundingBox(), axis === "y" ? "height" : "width"];
    const before = await picture();
    const inPicture = (at, box) => ((at - box[axis]) / box[length]) * before[length];
    await hand.drag(page, from, to);
    await until(async () => Math.abs(inPicture(await arrives(page), await picture()) - inPicture(to[axis], before)) < 6, "it arrives where it was let go");
    await expectDelivered(page);
  });

  if (ALL || hand === MOUSE) then(`a card counts the burns, and its menu crashes the node at an earlier turn, at ${width} px`, { hash: "#thruster/2", waitFor: '#step-heading:has-text("The retry is on its way")' }, async ({ page }) => {
    await card(page, /^Vega.* burns: 1\./).waitFor();
    await tap(page.getByRole("button", { name: "It burns again" }));
    await card(page, /^Vega.* burns: 2\./).waitFor();
    await page.locator(".said").waitFor();
    const end = await turn(page);
    const timeline = page.getByRole("slider", { name: "Time slider" });
    const { x, y, width: length, height: thickness } = await timeline.boundingBox();
    await hand.tap(page, { x: x + 0.55 * length, y: y + thickness / 2 });
    await until(async () => (await turn(page)) < end, "an earlier turn");
    await tap(card(page, /^Vega.* burns: 1\./));
    await tap(page.getByRole("menuitem", { name: "Crash", exact: true }));
    await card(page, /^Vega.*\bdown\b/i).waitFor();
  });
}
