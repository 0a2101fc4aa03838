/*! Tests Safari behaviour that Chromium can simulate: the missing `contextmenu` event on iOS, and unsupported versions. */

import { journey } from "./harness.mjs";
import { stage } from "./lab.mjs";
import { at, button, eventually, settled } from "./words.mjs";

function withoutContextMenu() {
  const swallow = (event) => {
    event.preventDefault();
    event.stopPropagation();
  };
  addEventListener("contextmenu", swallow, true);
}

const then = journey("Safari", { touch: true, before: withoutContextMenu });

for (const view of ["Diagram", "Network map"]) {
  then(`a long press opens a message's menu without dropping the message: ${view}`, async ({ page, context }) => {
    await stage(page, view);
    for (const turn of [1, 2]) {
      await button(page, "Step").click();
      await at(page, turn);
    }
    await settled(page);
    const { x, y, width, height } = await page.getByRole("button", { name: /letter.*from Alice to Bob/ }).boundingBox();
    const input = await context.newCDPSession(page);
    await input.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [{ x: x + width / 2, y: y + height / 2 }] });
    await page.waitForTimeout(600);
    await input.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
    await settled(page);
    await page.getByRole("menu", { name: "Packet" }).getByRole("menuitem", { name: "Lose" }).waitFor();
    await eventually.equal(() => page.getByRole("button", { name: /letter.*from Alice to Bob.*lost/ }).count(), 0);
    await page.keyboard.press("Escape");
    await button(page, "Reset").click();
    await at(page, 0);
  });
}

then("the unsupported-browser notice appears only in an outdated browser", async ({ page, context, another }) => {
  await eventually.equal(() => page.getByText("Safari 17.5").count(), 0);
  await context.addInitScript(() => delete HTMLElement.prototype.showPopover);
  await (await another({})).getByText("Safari 17.5").waitFor();
});
