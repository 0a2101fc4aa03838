/*! Tests the `history` and `cut` instruments. Dragging changes the view; the point is earned by answering the question. */

import { firstUnlessExtended } from "./extended.mjs";
import { journey } from "./harness.mjs";
import { FINGER, MOUSE, middle } from "./player.mjs";
import { eventually } from "./waiting.mjs";

async function drag(page, hand, slider, share) {
  await slider.scrollIntoViewIfNeeded();
  const [from, { width }] = [await middle(slider), await page.locator(".instrument").boundingBox()];
  await hand.drag(page, from, { ...from, x: from.x + share * width });
}

for (const [width, height, hand] of firstUnlessExtended([[390, 844, FINGER], [1440, 900, MOUSE]])) {
  const then = journey("instruments", { guided: true, viewport: { width, height }, touch: hand === FINGER });

  then(`a dragged write contradicts one read or the other, at ${width} px`, { hash: "#promises/find-an-order" }, async ({ page, screenshot }) => {
    const history = page.getByRole("group", { name: "History", exact: true });
    const wrong = () => history.getByRole("row", { name: /contradicts the stored value/ }).textContent();
    await eventually.match(wrong, /reads 0/);
    await drag(page, hand, history.getByRole("slider", { name: "Linearization point: Alice writes 1" }), 0.55);
    await eventually.match(wrong, /reads 1/);
    await eventually.doesNotMatch(() => history.textContent(), /No order/);
    await page.locator(".answer", { hasText: "There is no such order" }).click();
    await eventually.match(() => history.textContent(), /No order of the operations gives every read the value that it returned/);
    await screenshot(`history-${width}`);
  });

  then(`dragging a cut makes it consistent and corrects the sum, at ${width} px`, { hash: "#audit/mend-the-cut", waitFor: 'role=group[name="Cut"]' }, async ({ page, screenshot }) => {
    const cut = page.getByRole("group", { name: "Cut", exact: true });
    const sum = () => cut.getByRole("row", { name: /^Sum/ }).textContent();
    await eventually.match(sum, /inconsistent cut330 kg/);
    await drag(page, hand, cut.getByRole("slider", { name: "Position of the cut at Kourou" }), 0.2);
    await eventually.match(sum, /Sumconsistent cut300 kg/);
    await screenshot(`cut-${width}`);
  });
}
