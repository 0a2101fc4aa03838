// Tests the `queue` instrument in two lesson steps: a congested link, and a draggable queue limit.
import { EXTENDED } from "./extended.mjs";
import { firstUnlessAll, journey } from "./harness.mjs";
import { eventually } from "./waiting.mjs";

for (const [width, height] of firstUnlessAll([[1440, 900], [390, 844]])) {
  const then = journey("a queue", { guided: true, viewport: { width, height } });

  then(`early retries congest the link with duplicates, at ${width} px`, { hash: "#fallacies/impatient" }, async ({ page, screenshot }) => {
    await page.getByRole("button", { name: "Later", exact: true }).click();
    await page.getByRole("heading", { name: "The shop has sent 9 deliveries, yet Ann still waits." }).waitFor();
    await eventually.match(() => page.locator(".instrument-twin").textContent(), /4 of 4 ✓.*2 of 4 ✕.*waiting for the link from [^:]*: 4\..*5 of 9 messages are copies/);
    await page.locator(".instrument").scrollIntoViewIfNeeded();
    await screenshot(`queue-link-${width}`);
  });

  then(`dragging the queue's limit reaches the goal, at ${width} px`, { hash: "#cascade/limit", waitFor: ".instrument-handle" }, async ({ page, expectAccessible, screenshot }) => {
    const handle = page.locator(".instrument-handle");
    await eventually.equal(() => handle.getAttribute("aria-valuenow"), "18");
    await handle.scrollIntoViewIfNeeded();
    await screenshot(`queue-limit-${width}`);
    const [grip, room] = [await handle.boundingBox(), await page.locator(".instrument").boundingBox()];
    const [x, y] = [grip.x + grip.width / 2, grip.y + 15];
    await page.mouse.move(x, y);
    await page.mouse.down();
    await page.mouse.move(x + 0.45 * room.width, y, { steps: 8 });
    await page.mouse.up();
    await page.getByRole("heading", { name: "A shorter queue serves more clients." }).waitFor();
    await eventually.match(() => page.locator(".instrument-twin").textContent(), /[3-5] on-time answers per second/);
    if (EXTENDED) await expectAccessible({ include: ".pic" });
  });
}
