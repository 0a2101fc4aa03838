/*! Tests questions whose answers are table cells: display, keyboard input and printing. */

import { journey } from "./harness.mjs";
import { button, eventually } from "./words.mjs";

const HEADINGS = ["Else: low latency", "Else: consistent", "Partition: available", "Partition: consistent"];

const then = journey("an answer matrix", { guided: true, hash: "#two-questions/place" });

then("a matrix cell can be chosen with the keyboard, and the correct cell is marked", async ({ page, expectAccessible }) => {
  await button(page, "PA/EL").waitFor();
  await eventually.deepEqual(() => page.locator(".answer-matrix th").allInnerTexts(), HEADINGS);
  await expectAccessible({ include: ".answer-matrix" });
  await button(page, "PA/EL").focus();
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await page.locator(".said.is-right").waitFor();
  await eventually.match(() => page.locator(".matrix-result .is-right").innerText(), /PA\/EC/);
  await expectAccessible({ include: ".matrix-result" });
});

then("a matrix is empty on the worksheet, and has one tick in the key", { hash: "#teach/worksheet/two-questions", waitFor: ".paper-box" }, async ({ page }) => {
  const boxes = () => page.locator(".answer-matrix .paper-box").allTextContents();
  await eventually.deepEqual(boxes, ["", "", "", ""]);
  await eventually.deepEqual(() => page.locator(".answer-matrix th").allInnerTexts(), HEADINGS);
  await page.getByRole("link", { name: "Answer key", exact: true }).click();
  await eventually.deepEqual(boxes, ["", "✓", "", ""]);
});
