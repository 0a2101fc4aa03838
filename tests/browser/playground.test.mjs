/*! Tests the Lab's protocols in the page: the gallery, the layout, the controls and the links. Native tests check the runs. */

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { EXTENDED } from "./extended.mjs";
import { journey, pageTest } from "./harness.mjs";
import { chooseScene, nodeAction, shownScene, tools, unfold } from "./lab.mjs";
import { button, eventually, settled, switchOf, turn } from "./words.mjs";

const LAPTOP = { guided: true, calm: true, viewport: { width: 1366, height: 657 } };
const PHONE = { ...LAPTOP, touch: true, viewport: { width: 390, height: 664 } };

const title = (page, name) => page.getByRole("heading", { level: 1, name, exact: true });

/** Asserts that the top and the bottom of each element are in the window, and that nothing covers them. */
async function expectInSight(page, selector) {
  await settled(page);
  const seen = await page.locator(selector).evaluateAll((all) =>
    all.map((it) => {
      const { x, width, top, bottom } = it.getBoundingClientRect();
      return [top + 2, bottom - 2].every((y) => it.contains(document.elementFromPoint(x + width / 2, y)));
    }),
  );
  assert.ok(seen.length > 0 && seen.every(Boolean), `${selector}: ${seen}`);
}

pageTest("a protocol from the gallery survives loss, and breaks with one setting", { ...LAPTOP, hash: "#lab" }, async ({ page, expectAccessible }) => {
  await button(page, "Protocols").press("Enter");
  const thumbnails = await readFile(new URL("../../src/web/session/lab/gallery/thumbnails.txt", import.meta.url), "utf8");
  await eventually.equal(() => page.locator(".gallery-cards a:has(.hue-0)").count(), thumbnails.match(/^[a-z]/gm).length);
  // Three rows of five cards fit a laptop's screen.
  await expectInSight(page, ".gallery-cards li:nth-child(-n + 15) a");
  await expectAccessible({ include: "dialog[open]" });
  await page.getByRole("link", { name: /^Two-phase commit/ }).press("Enter");
  await title(page, "Two-phase commit").waitFor();
  await eventually.equal(() => page.locator(".properties .holds").count(), 3);
  assert.equal(await switchOf(page, "Latency is zero").getAttribute("data-normal"), "Messages take time");
  assert.ok((await page.locator(".pane-body").boundingBox()).width > 1050);

  const end = await turn(page);
  await button(page, "Step").press("Enter");
  assert.equal(await turn(page), end, "Step does not restart the run");

  await switchOf(page, "The network is reliable").click();
  await eventually.match(() => page.locator(".stage-caption").innerText(), /resent its decision/);
  await button(page, "Show this event in the diagram").click();
  await expectInSight(page, ".properties li, .protocol-links, .lab-settings select, .lab-commands > button:not(.to-pin), .transport .to-pin");
  if (EXTENDED) await expectAccessible();
  await page.getByRole("combobox", { name: "If no decision arrives" }).selectOption({ index: 2 });
  await eventually.match(() => page.locator(".properties li").first().innerText(), /^Agreement\s+violated/);

  await button(page, "Protocols").click();
  await page.getByText("Other simulations in the course").click();
  await page.locator(".gallery-others [value=herd]").click();
  await eventually.equal(() => shownScene(page), "herd");
});

pageTest("a lesson and its protocol link to each other, and a phone shows a control with its effect", { ...PHONE, hash: "#in-doubt/summary" }, async ({ page }) => {
  await page.getByRole("link", { name: "Two-phase commit", exact: true }).tap();
  await switchOf(page, "The network is reliable").tap();
  await page.locator(".stage-effect", { hasText: "lost" }).waitFor();
  await expectInSight(page, ".switches [aria-checked=false]:visible, .stage-effect, .pane-body");
  await switchOf(page, "The network is homogeneous").tap();
  await expectInSight(page, ".assumption:last-child > .switch:visible, .stage-effect, .pane-body");
  await button(page, "View").tap();
  await page.getByRole("menuitemradio", { name: "Lesson picture" }).tap();
  await expectInSight(page, ".lab-views, .stage-effect, .instrument");
  await page.getByRole("link", { name: "Open the lesson" }).tap();
  await page.waitForURL(/#in-doubt\//);
});

pageTest("an embedded protocol has its commands and no gallery", { ...LAPTOP, query: "?embed", hash: "#home/raft" }, async ({ page }) => {
  await title(page, "Raft").waitFor();
  const end = await turn(page);
  await nodeAction(page, "Alice", /^Write/);
  await eventually.ok(async () => (await turn(page)) > end);
  assert.equal(await button(page, "Protocols").count(), 0);
  assert.equal(await page.getByRole("link", { name: "Live Raft cluster" }).getAttribute("target"), "_blank");
});

const then = journey("a protocol", { ...LAPTOP, hash: "#home/two-phase-commit" });

then("selecting a second dot compares the two, and a tap on the background clears both", async ({ page }) => {
  const caption = () => page.locator(".stage-effect").innerText();
  await title(page, "Two-phase commit").waitFor();
  await page.getByRole("group", { name: "Events and messages" }).press("Enter");
  await page.locator(".event-stop").press("ArrowLeft");
  await page.locator(".event-stop").press("Enter");
  await eventually.match(caption, /Tap another dot to compare\.$/);
  await page.getByRole("menuitem", { name: "Crash here" }).press("Escape");
  await page.locator(".event-stop").press("ArrowUp");
  await page.locator(".event-stop").press("Enter");
  await eventually.match(caption, /'s dot \d (happened before|and) .+'s dot \d/);
  await page.locator(".pane-body").click({ position: { x: 4, y: 4 } });
  await eventually.match(caption, /^A coordinator collects votes/);
});

then("Escape clears the selected dot", async ({ page }) => {
  const caption = () => page.locator(".stage-effect").innerText();
  await page.getByRole("group", { name: "Events and messages" }).press("Enter");
  await page.locator(".event-stop").press("Enter");
  await eventually.match(caption, /Tap another dot to compare\.$/);
  await page.getByRole("menuitem", { name: "Crash here" }).press("Escape");
  await eventually.match(async () => (await page.keyboard.press("Escape"), caption()), /^A coordinator collects votes/);
});

then("an export shows the run after Undo, even while the metrics cover the diagram", async ({ page }) => {
  const exported = async () => {
    await button(page, "Export").click();
    const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("menuitem", { name: "Diagram as SVG" }).click()]);
    return readFile(await file.path(), "utf8");
  };
  await title(page, "Two-phase commit").waitFor();
  await tools(page);
  await nodeAction(page, "Coordinator", "Crash");
  await settled(page);
  assert.match(await exported(), /Coordinator[^"]* crashes/);
  await button(page, "Metrics").click();
  await button(page, "Undo").click();
  const svg = await exported();
  assert.match(svg, /Coordinator/);
  assert.doesNotMatch(svg, /crashes|>down</);
  await button(page, "Metrics").click();
});

then("each drag of a slider is one undo step", async ({ page }) => {
  await title(page, "Two-phase commit").waitFor();
  await tools(page);
  await unfold(page);
  const slider = page.locator(".switches input[type=range]:visible").first();
  const values = [await slider.inputValue()];
  for (const shares of [[0.2, 0.3, 0.4], [0.6, 0.7, 0.8]]) {
    await slider.hover();
    const { x, y, width, height } = await slider.boundingBox();
    await page.mouse.down();
    for (const share of shares) {
      await page.mouse.move(x + share * width, y + height / 2);
      await settled(page);
    }
    await page.mouse.up();
    values.push(await slider.inputValue());
  }
  assert.equal(new Set(values).size, 3);
  for (const expected of [values[1], values[0]]) {
    await button(page, "Undo").click();
    await eventually.equal(() => slider.inputValue(), expected);
  }
});

then("the gallery opens the sandbox with its editor in view", { hash: "#home/paxos", waitFor: 'h1:text-is("Paxos")' }, async ({ page }) => {
  assert.equal(await button(page, "Tools").getAttribute("aria-expanded"), "false");
  await chooseScene(page, "sandbox");
  await page.locator(".sandbox .cm-editor").waitFor();
});

then("the arrow keys reach every message of a crowded diagram", { hash: "#home/raft/scenario=two-of-five-crash/all" }, async ({ page }) => {
  // A narrower diagram pages before it has this many messages.
  await page.setViewportSize({ width: 3000, height: 1200 });
  const buttons = page.locator(".of-message");
  await title(page, "Raft").waitFor();
  await page.keyboard.press("e");
  await nodeAction(page, "Alice", /^Write/);
  await page.keyboard.press("e");
  await eventually.equal(() => buttons.count(), 60);
  await buttons.first().focus();
  const reached = new Set();
  for (let press = 0; press < 62; press += 1) {
    reached.add(await page.evaluate(() => document.activeElement?.id));
    await page.keyboard.press("ArrowRight");
  }
  assert.equal(reached.size, 62);
});
