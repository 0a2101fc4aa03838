/*! Tests the controls around a protocol's picture: scenarios, the headline, the inspector, the views and the exports. */

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { EXTENDED, firstUnlessExtended } from "./extended.mjs";
import { journey, pageTest } from "./harness.mjs";
import { outOfSight } from "./sight.mjs";
import { button, eventually, settled } from "./words.mjs";

const LAPTOP = { guided: true, calm: true, hash: "#home/two-phase-commit", waitFor: ".properties", viewport: { width: 1366, height: 657 } };
const PHONE = { ...LAPTOP, touch: true, viewport: { width: 390, height: 664 } };

const headline = (page) => page.locator(".stage-caption").innerText();
const details = (page) => page.locator(".stage-effect").innerText();
const colour = (locator) => locator.evaluate((it) => getComputedStyle(it).color);

async function box(page, selector) {
  await settled(page);
  return page.locator(selector).boundingBox();
}

const then = journey("protocols", LAPTOP);

then("Ctrl+Z undoes, a remark stays clear of the rule panel, and a phone held sideways shows the caption with Step", { hash: "#home/raft" }, async ({ page }) => {
  const healthy = await headline(page);
  await button(page, "Two of five crash").click();
  await eventually.match(() => details(page), /key event 1 of/);
  await page.getByRole("combobox", { name: "Timestamps" }).selectOption("vector");
  await page.keyboard.press("PageDown");
  await page.keyboard.press("PageDown");
  await page.locator(".clock-remark:not(:empty)").waitFor();
  const [remark, panel] = [await box(page, ".clock-remark"), await box(page, ".rule-panel")];
  assert.ok(remark.y + remark.height <= panel.y, JSON.stringify([remark, panel]));
  await button(page, "Close the rule").click();

  for (const viewport of [{ width: 932, height: 400 }, { width: 750, height: 342 }]) {
    await page.setViewportSize(viewport);
    for (const top of [0, 130]) {
      await page.evaluate((top) => scrollTo(0, top), top);
      for (const selector of [".stage-caption", ".transport .primary"]) {
        const { y, height } = await box(page, selector);
        assert.ok(y >= 0 && y + height <= viewport.height, `${selector} at ${top} in ${viewport.width}`);
      }
    }
  }

  await page.keyboard.press("Control+z");
  await eventually.equal(() => headline(page), healthy);
});

for (const [name, options] of firstUnlessExtended([["laptop", LAPTOP], ["phone", PHONE]])) {
  (name === "laptop" ? then : pageTest)(`on a ${name}, a scenario steps through its captions to an amber verdict, and the picture stays in place`, options, async ({ page, expectAccessible }) => {
    await eventually.match(() => details(page), /^A coordinator collects votes/);
    assert.deepEqual(await outOfSight(page, [".stage-headline", ".pane-body", ".lab-scenarios", ".to-empty", "#what-if", "#node-actions"]), []);
    const { height } = await box(page, ".pane-body");
    assert.ok(height >= 375, `${height}`);

    const scenario = page.locator(".scenario-row > button", { hasText: "Coordinator crashes" });
    // The rule panel would open on a laptop, and take some of the picture's width.
    for (const isOpen of [true, false]) {
      await button(page, "Rule").click();
      await eventually.equal(() => button(page, "Rule").getAttribute("aria-pressed"), String(isOpen));
    }
    if (name === "phone") await button(page, "Scenarios").click();
    await (name === "phone" ? page.getByRole("menuitemradio", { name: "Coordinator crashes" }) : scenario).click();
    await eventually.match(() => details(page), /key event 1 of 3/);
    const picture = await box(page, ".pane-body");
    // On a phone, the lanes get the space that a scenario's shorter texts leave.
    assert.equal(Math.round(picture.height - height), name === "phone" ? 28 : 0);
    for (const nth of [1, 2, 3]) {
      await eventually.match(() => details(page), new RegExp(`key event ${nth} of 3`));
      assert.equal(await scenario.getAttribute("aria-current"), "true");
      assert.deepEqual(await box(page, ".pane-body"), picture);
      assert.ok(await page.locator(".stage-headline").evaluate((it) => it.scrollHeight <= it.clientHeight), await headline(page));
      await eventually.match(() => page.locator(".properties .open").innerText(), /^Termination\s+not yet/);
      await button(page, "Step").click();
    }
    await eventually.match(() => page.locator(".properties li").first().innerText(), /^Termination\s+blocked/);
    assert.equal(await page.locator(".properties .broken").count(), 0);
    assert.equal(await colour(page.locator(".stage-caption")), await colour(page.locator(".blocked > .claim-head")));
    assert.deepEqual(await box(page, ".pane-body"), picture);
    if (EXTENDED) await expectAccessible();

    await button(page, "Undo").click();
    await eventually.equal(() => scenario.getAttribute("aria-current"), "false");
  });
}

then("Tools keeps its place, and the scenarios fold into a menu in its narrow column", async ({ page, expectAccessible }) => {
  const place = await box(page, ".tools-toggle");
  assert.equal(await button(page, "Scenarios").count(), 0);
  await button(page, "Tools").click();
  assert.deepEqual(await box(page, ".tools-toggle"), place);
  await button(page, "Scenarios").click();
  if (EXTENDED) await expectAccessible({ include: "[role=menu]" });
  await page.getByRole("menuitemradio", { name: "Coordinator crashes" }).click();
  await eventually.match(() => details(page), /key event 1 of 3/);

  await page.getByRole("tab", { name: "Setup" }).click();
  await page.getByRole("combobox", { name: "If a vote is missing" }).waitFor();
  assert.equal(await page.getByRole("combobox", { name: "If no decision arrives" }).count(), 1);
  await button(page, "Tools").click();
  await button(page, "Reset").click();
});

then("the menu takes the focus when the scenarios' row no longer fits", async ({ page }) => {
  await button(page, "Ask a peer").focus();
  await page.setViewportSize({ width: 920, height: 657 });
  await eventually.ok(() => button(page, "Scenarios").evaluate((it) => it === document.activeElement));
});

then("a selected dot is described under the headline, and the inspector leaves the properties visible", { viewport: LAPTOP.viewport }, async ({ page }) => {
  const [verdict, picture] = [await headline(page), await box(page, ".pane-body")];
  await page.getByRole("combobox", { name: "Timestamps" }).selectOption("lamport");
  await page.getByRole("group", { name: "Events and messages" }).press("Enter");
  await page.locator(".event-stop").press("ArrowLeft");
  await page.locator(".event-stop").press("Enter");
  await eventually.match(() => details(page), /Its timestamp is \d+\./);
  // The rules load on demand.
  await eventually.equal(async () => (await headline(page)) !== verdict, true);
  const { y, height } = await box(page, ".pane-body");
  assert.deepEqual([y, height], [picture.y, picture.height]);
  assert.equal(await page.locator(".inspector:visible").count(), 0);
  await page.getByRole("menuitem", { name: "Crash here" }).press("Escape");
  await page.keyboard.press("i");
  await page.locator(".inspector-title").waitFor();
  assert.deepEqual(await outOfSight(page, [".properties li", ".lab-settings select", ".transport"]), []);
  await page.getByRole("combobox", { name: "Orion's vote" }).selectOption({ label: "No" });
  await eventually.match(() => details(page), /Orion's vote/);
  await page.keyboard.press("i");
  await button(page, "Reset").click();
});

then("Share exports the same picture in any window, and View shows the routine events", async ({ page }) => {
  const exported = async (format) => {
    await button(page, "Share").click();
    const [file] = await Promise.all([page.waitForEvent("download"), button(page, `Download ${format}`).click()]);
    await page.keyboard.press("Escape");
    return readFile(await file.path());
  };
  const svg = await exported("SVG");
  await page.setViewportSize(PHONE.viewport);
  await settled(page);
  assert.ok(svg.equals(await exported("SVG")));
  assert.equal((await exported("PNG")).readUInt32BE(16), 2400);

  await button(page, "View").click();
  await page.getByRole("menuitemcheckbox", { name: "Show heartbeats & disk writes", checked: false }).click();
  assert.ok((await exported("SVG")).length > svg.length);
});

pageTest("playback stops at a harmless violation, which is not red, and Continue plays the rest", { ...PHONE, hash: "#home/lease/scenario=fencing" }, async ({ page, expectAccessible }) => {
  for (const nth of [1, 2, 3, 4]) {
    await eventually.match(() => details(page), new RegExp(`key event ${nth} of 4`));
    await button(page, "Step").click();
  }
  await eventually.match(() => page.locator(".properties .harmless").innerText(), /^Single holder\s+violated, but harmless/);
  assert.match(await headline(page), /^Fencing worked/);
  assert.equal(await page.locator(".properties .broken, .stage-caption.is-failure").count(), 0);
  assert.ok(await page.locator(".transport").evaluate((it) => it.scrollWidth <= it.clientWidth));
  if (EXTENDED) await expectAccessible();

  await button(page, "Continue").click();
  await button(page, "Run").waitFor();
  assert.equal(await button(page, "Step").getAttribute("aria-disabled"), "true");
});
