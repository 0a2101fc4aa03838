// Tests that dragging a timeout indicator (`fuse`) updates the outcome, in comparison runs and on plain lanes.
import { EXTENDED } from "./extended.mjs";
import { BLANK, firstUnlessAll, pageTest } from "./harness.mjs";
import { eventually } from "./waiting.mjs";

const LANES = `# Own

## Look {#look}

\`\`\`run
set: thruster.commands = 1; thruster.backoff = 0 s; thruster.lost = nothing; latency.distance = 8
window: 0.8 s to 4 s
until: the end
controls: thruster.timeout
fuse: "timeout" at G turns thruster.timeout
outcome: burn|burns = count "burned" at S; should be = 1
\`\`\`
`;

/**
 * Drags the timeout handle back by the fraction `share` of the picture's length.
 *
 * @param {import("playwright-core").Page} page
 * @param {number} share
 */
async function shorten(page, share) {
  const tip = page.locator(".instrument-handle:visible");
  await tip.hover();
  const [grip, room] = [await tip.boundingBox(), await page.locator(".stage-sky").boundingBox()];
  const [x, y] = [grip.x + grip.width / 2, grip.y + grip.height / 2];
  const isVertical = (await tip.getAttribute("aria-orientation")) === "vertical";
  await page.mouse.down();
  await page.mouse.move(isVertical ? x : x - share * room.width, isVertical ? y - share * room.height : y, { steps: 4 });
  await page.mouse.up();
}

for (const [width, height] of firstUnlessAll([[390, 844], [1440, 900]])) {
  const options = { guided: true, viewport: { width, height } };

  pageTest(`choosing an option and dragging the timeout solves both comparison runs, at ${width} px`, { ...options, hash: "#thruster/on-target", released: ["2acc4a78/thruster"] }, async ({ page, expectAccessible }) => {
    const text = () => page.locator(".instrument-twin caption").textContent();
    await page.locator(".controls").getByText("say “done”").click();
    await eventually.match(text, /command is lost: 2 burns ✓.*answer is lost: 3 burns ✕/);
    await shorten(page, 0.22);
    await page.getByRole("heading", { name: "On target in both worlds." }).waitFor();
    await eventually.match(text, /command is lost: 2 burns ✓.*answer is lost: 2 burns ✓/);
    await expectAccessible({ include: ".guided-stage" });
  });

  if (EXTENDED) pageTest(`dragging a timeout below the round-trip time on plain lanes causes a second burn, at ${width} px`, { ...options, ...BLANK }, async ({ context, another }) => {
    await context.route(/lessons\/thruster\.md/, (route) => route.fulfill({ body: LANES }));
    const page = await another({ hash: "#thruster/look" });
    const text = () => page.locator(".stage-outcomes > p").textContent();
    await eventually.equal(text, "1 burn ✓");
    await shorten(page, 0.12);
    await eventually.equal(text, "2 burns ✕");
  });
}
