/*! Tests the learning aids: hints, the glossary, the summary card, recaps, and URLs that name a step by id. */

import assert from "node:assert/strict";
import { EXTENDED } from "./extended.mjs";
import { journey } from "./harness.mjs";
import { button, eventually, settled } from "./words.mjs";

const at = (hash, more = {}) => ({ guided: true, hash, ...more });
const PHONE = { viewport: { width: 390, height: 844 }, touch: true };
const unfoldCard = (page) => page.getByText("Assumptions and sources").click();

const then = journey("learning aids", at("#code-reading/summary", { released: ["fallacies"] }));

then("a lesson's summary card shows its claim and expands to show its sources, and a part ends with its recap", async ({ page, expectAccessible }) => {
  await page.locator(".moral").waitFor();
  await eventually.deepEqual(() => page.locator(".summary dt:visible").allInnerTexts(), ["Key idea"]);
  await unfoldCard(page);
  await eventually.deepEqual(() => page.locator(".summary dt").allInnerTexts(), ["Key idea", "Assumptions", "Our model", "Sources"]);
  await eventually.match(() => page.locator(".summary a").last().getAttribute("href"), /^https?:/);
  await button(page, "Next").click();
  await page.waitForURL(/#course\/networks$/);
  await page.reload();
  await page.getByRole("heading", { name: "Recap: The unreliable network" }).waitFor();
  await page.getByText(/^Part 1 of the course ends here/).waitFor();
  await page.locator(".recap-card").nth(3).scrollIntoViewIfNeeded();
  const card = (name) => page.locator(".recap-card", { hasText: name });
  await card("Retries and idempotency").locator("svg").waitFor();
  await card("Retries and idempotency").getByText("Answer", { exact: true }).click();
  await card("Retries and idempotency").locator("details p").waitFor();
  await eventually.equal(() => card("Cascading failure").locator("svg").count(), 0, "a card far below the window waits");
  await card("Cascading failure").scrollIntoViewIfNeeded();
  await card("Cascading failure").locator("svg").waitFor();
  if (EXTENDED) await expectAccessible();
  await page.getByRole("link", { name: "Course", exact: true }).click();
  await page.getByRole("link", { name: "Recap: Clocks, ordering and causality" }).click();
  // A part that is not finished leads to the open task, and the jump to the summary left these open.
  await page.getByRole("button", { name: /Reading network code, step 1 of/ }).click();
  await page.waitForURL(/#code-reading\/(?!summary)/);
  await page.locator(".answer").first().waitFor();
  await page.locator(".guided-stage:not(.is-stale)").waitFor();
  await settled(page);
});

then("a goal gives its hints one by one, and then a solution", { hash: "#fallacies/pay-twice", waitFor: '#step-heading:has-text("Make Ann pay twice")' }, async ({ page, expectAccessible }) => {
  await button(page, "Give me a hint").waitFor();
  await eventually.equal(() => page.locator(".hint").count(), 0);
  await button(page, "Give me a hint").click();
  await page.locator(".hint").waitFor();
  await expectAccessible({ include: ".hints" });
  while (await button(page, "Another hint").count()) await button(page, "Another hint").click();
  await eventually.equal(() => page.locator(".next").count(), 0);
  await button(page, "Show a solution").click();
  await page.locator(".flips [role=switch][aria-checked=false]").waitFor();
  await page.locator(".next").click();
  await eventually.equal(() => page.locator(".hint").count(), 0);
});

then("a term is explained on hover and on focus, until Escape", { hash: "#thruster/summary", waitFor: '#step-heading:has-text("Retries and idempotency")' }, async ({ page, expectAccessible }) => {
  const [term, tooltip] = [page.locator(".term", { hasText: /^idempoten/i }).first(), page.getByRole("tooltip")];
  await unfoldCard(page);
  await term.hover();
  await eventually.equal(() => tooltip.innerText(), await term.getAttribute("data-meaning"));
  await page.locator("#step-heading").hover();
  await tooltip.waitFor({ state: "hidden" });
  await term.focus();
  await tooltip.waitFor();
  await expectAccessible({ include: ".summary, [role=tooltip]" });
  await page.keyboard.press("Escape");
  await tooltip.waitFor({ state: "hidden" });
});

then("a step number from an earlier release redirects to the step's id", { hash: "#thruster/2", waitFor: ".answer" }, async ({ page }) => {
  await page.waitForURL(/#thruster\/retry$/);
  await page.evaluate(() => (location.hash = "#thruster/7"));
  await page.waitForURL(/#thruster\/summary$/);
  await page.locator(".summary.is-claim").waitFor({ state: "attached" });
});

// A reused tab has a mouse pointer, which would leave a term again after each tap.
const thenOnPhone = journey("learning aids on a phone", at("#thruster/summary", { ...PHONE, isolated: true }));

thenOnPhone("on a phone a tap explains a term inside the window", async ({ page }) => {
  await page.getByText("Assumptions and sources").tap();
  await page.locator(".term").last().tap();
  await page.getByRole("tooltip").waitFor();
  const { x, y, width, height } = await page.getByRole("tooltip").boundingBox();
  assert.ok(x >= 0 && y >= 0 && x + width <= 390 && y + height <= 844, `${x} ${y} ${width} ${height}`);
});

thenOnPhone("on a phone a program's verdict appears between the picture and the code", { hash: "#zab/highest-zxid", waitFor: ".program-verdict" }, async ({ page }) => {
  await page.locator(".program-verdict", { hasText: "the orders differ" }).waitFor();
  const top = async (part) => (await page.locator(part).boundingBox()).y;
  await eventually.ok(async () => (await top(".pic")) < (await top(".program-verdict")) && (await top(".program-verdict")) < (await top(".program-text")));
});
