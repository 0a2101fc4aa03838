/*! Tests the rule panel on a laptop, on a phone, in Present and in a frame. Native tests check which step it explains. */

import assert from "node:assert/strict";
import { EXTENDED } from "./extended.mjs";
import { BLANK, journey, pageTest } from "./harness.mjs";
import { dotOf } from "./lab.mjs";
import { MOUNT } from "./serve.mjs";
import { outOfSight } from "./sight.mjs";
import { button, eventually, settled, started } from "./words.mjs";

/** @typedef {import("playwright-core").Page} Page */

const RAFT = "#home/raft/scenario=leader-crashes";
const LAPTOP = { guided: true, calm: true, hash: "#home/two-phase-commit", waitFor: ".properties", viewport: { width: 1366, height: 657 } };
const PHONE = { ...LAPTOP, touch: true, viewport: { width: 390, height: 664 } };

const panel = (page) => page.getByRole("region", { name: "Rule", exact: true });
const title = (page) => panel(page).getByRole("heading", { level: 2 }).innerText();
const headline = (page) => page.locator(".stage-caption").innerText();
const details = (page) => page.locator(".stage-effect").innerText();
const hasCards = async (page) => (await page.locator(".of-card").count()) > 0;

/**
 * Steps from the first key event of `RAFT` to Orion's vote, whose handler has seven lines and four variables.
 *
 * @param {Page | import("playwright-core").Frame} page
 */
async function stepToVote(page) {
  for (const nth of [1, 2]) {
    await eventually.match(() => details(page), new RegExp(`key event ${nth} of 4`));
    await button(page, "Step").click();
  }
  await eventually.equal(() => title(page), "Orion receives RequestVote");
}

const then = journey("on a laptop", LAPTOP);

then("a step opens the panel in place of the cards, and a screen reader gets its facts", { hash: RAFT }, async ({ page, expectAccessible }) => {
  await eventually.ok(() => hasCards(page));
  assert.equal(await panel(page).count(), 0);
  await stepToVote(page);
  await settled(page);
  assert.equal(await hasCards(page), false);
  assert.deepEqual(await outOfSight(page, [".rule-code:not(.rule-called) > li", ".rule-state > div", ".rule-controls > button", ".transport"]), []);
  assert.match(await page.locator(".rule-called").innerText(), /^procedure adoptTerm.+save term, votedFor/s);
  assert.deepEqual((await page.locator(".rule-test").allInnerTexts()).slice(0, 2), ["yes: 2 > 1", "no: 2 ≥ 2"]);
  const spoken = await panel(page).ariaSnapshot();
  for (const fact of [/Taken, because 2 > 1: if msgTerm > term/, /Not taken, because 2 ≥ 2: if msgTerm < term/, /Vega becomes Lyra/, /follower unchanged/]) {
    assert.match(spoken, fact);
  }
  await expectAccessible({ include: ".rule-panel" });
  await page.emulateMedia({ colorScheme: "dark" });
  if (EXTENDED) await expectAccessible();

  await button(page, "All rules").click();
  assert.deepEqual(await panel(page).getByRole("heading", { level: 3 }).allInnerTexts(), ["Server", "Client"]);
  if (EXTENDED) await expectAccessible({ include: ".rule-panel" });
  await button(page, "This step").click();
  await eventually.equal(() => title(page), "Orion receives RequestVote");

  await page.keyboard.press("e");
  await panel(page).waitFor({ state: "detached" });
  await eventually.ok(() => hasCards(page));
});

then("the address carries the panel, and a closed panel stays closed after a reload", { hash: RAFT }, async ({ page, another }) => {
  await stepToVote(page);
  await eventually.match(() => page.url(), /v2:.+\/rule$/);
  // The address follows a step after a short delay, so it may still be that of the step before.
  await eventually.equal(async () => {
    const other = await another({ hash: new URL(page.url()).hash, waitFor: ".rule-code" });
    const shown = await title(other);
    await other.close();
    return shown;
  }, "Orion receives RequestVote");

  await button(page, "Close the rule").click();
  assert.ok(await button(page, "Rule").evaluate((it) => it === document.activeElement));
  await eventually.ok(() => !page.url().endsWith("/rule"));
  await page.reload();
  await started(page);
  await button(page, "Step").click();
  await eventually.match(() => details(page), /key event 4 of 4/);
  assert.equal(await panel(page).count(), 0);
  await button(page, "Rule").click();
  await panel(page).waitFor();
  assert.equal(await button(page, "Rule").getAttribute("aria-pressed"), "true");
});

then("a double-clicked dot is explained, and can still be compared and crashed", { hash: `${LAPTOP.hash}/healthy`, waitFor: 'h1:text-is("Two-phase commit")' }, async ({ page }) => {
  const verdict = await headline(page);
  await page.mouse.dblclick(...(await dotOf(page, "Vega", "first")));
  await eventually.match(() => title(page), /receives Prepare$/);
  assert.match(await headline(page), /votes yes, because it is able to commit/);
  await eventually.match(() => details(page), /Tap another dot to compare\.$/);

  await page.getByRole("menuitem", { name: "Crash here" }).press("Escape");
  await page.getByRole("group", { name: "Events and messages" }).press("Enter");
  await page.locator(".event-stop").press("ArrowUp");
  await page.locator(".event-stop").press("Enter");
  await eventually.match(() => details(page), /'s dot \d (happened before|and) .+'s dot \d/);
  assert.equal(await headline(page), verdict);
  assert.match(await title(page), /^Coordinator/);
  await page.getByRole("menuitem", { name: "Crash here" }).click();
  await eventually.match(() => details(page), /You crashed Coordinator at /);
  await eventually.ok(() => hasCards(page));
});

then("Present shows the whole rule in large text, but only on request", { hash: `${RAFT}/show`, waitFor: ".present-bar" }, async ({ page }) => {
  await eventually.match(() => details(page), /key event 1 of 4/);
  await page.keyboard.press("PageDown");
  await eventually.match(() => details(page), /key event 2 of 4/);
  assert.equal(await panel(page).count(), 0);
  await page.keyboard.press("PageUp");
  await button(page, "Rule").click();
  await stepToVote(page);
  assert.deepEqual(await outOfSight(page, [".rule-state > div", ".stage-caption", ".present-bar"]), []);
  assert.ok(await page.locator(".rule-body").evaluate((it) => it.scrollHeight <= it.clientHeight));
  assert.ok((await panel(page).evaluate((it) => parseFloat(getComputedStyle(it).fontSize))) >= 0.025 * 657);
});

const onPhone = journey("on a phone", PHONE);

onPhone("a phone shows the path and the changes on request, and keeps its diagram in place", { hash: RAFT }, async ({ page, expectAccessible }) => {
  await button(page, "Rule").tap();
  await panel(page).waitFor();
  await settled(page);
  const picture = await page.locator(".pane-body").boundingBox();
  assert.ok(picture.height >= 235, `${picture.height}`);
  await stepToVote(page);
  assert.deepEqual(await page.locator(".pane-body").boundingBox(), picture);
  assert.deepEqual(await panel(page).locator("dt:visible").allInnerTexts(), ["term", "votedFor"]);
  assert.deepEqual(await outOfSight(page, [".rule-code > .is-taken", ".rule-code > .is-failed", ".rule-state > div", ".transport button"]), []);
  if (EXTENDED) await expectAccessible();
});

onPhone("on a phone, a tapped dot's menu opens the panel", { hash: `${PHONE.hash}/healthy`, waitFor: 'h1:text-is("Two-phase commit")' }, async ({ page }) => {
  await page.touchscreen.tap(...(await dotOf(page, "Vega", "first")));
  await eventually.match(() => headline(page), /votes yes, because it is able to commit/);
  assert.equal(await panel(page).count(), 0);
  await page.getByRole("menuitem", { name: "Show the rule" }).tap();
  await eventually.match(() => title(page), /receives Prepare$/);
});

// The small size checks this layout on a laptop, on a phone and in Present.
if (EXTENDED) pageTest("a frame shows the rule that its address asks for", { ...BLANK, guided: true, calm: true }, async ({ page }) => {
  await page.setContent(`${BLANK.html}<iframe src="${MOUNT}?embed${RAFT}/rule" width="760" height="800"></iframe>`);
  const frame = page.frames()[1];
  await eventually.equal(() => title(frame), "Vega crashes");
  await stepToVote(frame);
  assert.deepEqual(await outOfSight(frame, [".rule-code > .is-taken", ".rule-state > div", ".pane-body", ".transport"]), []);
});
