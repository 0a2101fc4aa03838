/*! Tests a protocol's address and Present in the page. Native tests check that an address reproduces each run. */

import assert from "node:assert/strict";
import { follow, journey, pageTest } from "./harness.mjs";
import { button, dialog, eventually, section, settled, share, started, switchOf, turn } from "./words.mjs";

const COMMIT = { guided: true, calm: true, hash: "#home/two-phase-commit", viewport: { width: 1366, height: 657 } };
const PROJECTOR = { ...COMMIT, viewport: { width: 1920, height: 1080 } };
const TITLE = "<b>Commit/abort?</b> 50% #1";

const fragment = (page) => page.evaluate(() => location.hash);
const pictureScale = (page) => page.locator("canvas.space-time-picture").evaluate((it) => it.getBoundingClientRect().width / it.clientWidth);

pageTest("the address carries the run, step, view and title to a second tab and through a reload", COMMIT, async ({ page, another }) => {
  const entries = await page.evaluate(() => history.length);
  await switchOf(page, "The network is reliable").click();
  await page.keyboard.press("PageUp");
  await button(page, "Share").click();
  await dialog(page, /^Share: /).getByRole("textbox", { name: /^Title or question/ }).fill(TITLE);
  await page.keyboard.press("Escape");
  const shared = await share(page);
  assert.match(shared.fragment, /^#home\/two-phase-commit\/v2:.+\/title=/);
  await eventually.equal(() => fragment(page), shared.fragment);
  assert.equal(await page.evaluate(() => history.length), entries);

  const other = await another({ hash: `${shared.fragment}/view=map` });
  await other.getByRole("region", { name: "Network", exact: true }).waitFor();
  assert.equal(await other.locator(".stage-title").innerText(), TITLE);
  assert.ok((await other.title()).startsWith(TITLE));
  assert.equal((await share(other)).hash, shared.hash);
  await button(other, "Reset").click();
  await eventually.match(() => fragment(other), /^#home\/two-phase-commit\/view=map$/);

  await page.reload();
  await started(page);
  assert.deepEqual(await share(page), shared);

  await page.evaluate(() => (location.hash = "#home/raft/view=mop"));
  await page.getByRole("dialog").getByText(/unexpected part "view=mop"/).waitFor();
  await page.keyboard.press("Escape");
  await eventually.equal(() => fragment(page), shared.fragment);

  await section(page, "Draw").click();
  await section(page, "Lab").click();
  await eventually.equal(() => fragment(page), shared.fragment);
});

const then = journey("two-phase commit", COMMIT);

then("Present has labels for the back row, steps with a remote, and survives a reload", { viewport: PROJECTOR.viewport }, async ({ page, expectAccessible }) => {
  await button(page, "Present").click();
  await eventually.equal(() => fragment(page), "#home/two-phase-commit/healthy/show");
  await page.reload();
  await started(page);
  await settled(page);
  assert.ok(12 * (await pictureScale(page)) >= 0.025 * 1080, "the smallest labels have 12 px");
  assert.equal(await page.getByRole("switch").count(), 0);
  await expectAccessible();

  const end = await turn(page);
  await page.keyboard.press("PageUp");
  await page.keyboard.press("PageUp");
  await eventually.ok(async () => (await turn(page)) < end);
  for (const isFull of [true, false]) {
    await button(page, "Full screen").click();
    await eventually.equal(() => page.evaluate(() => document.fullscreenElement !== null), isFull);
  }
  await button(page, "Controls").click();
  const setting = page.locator(".lab-settings select").first();
  const value = await setting.inputValue();
  await setting.press("PageDown");
  await setting.press("PageDown");
  await eventually.equal(() => fragment(page), "#home/two-phase-commit/healthy/show");
  assert.equal(await setting.inputValue(), value);

  await page.keyboard.press("Escape");
  await page.getByRole("banner").waitFor();
  await eventually.equal(() => fragment(page), "#home/two-phase-commit/healthy");
});

const LONG_TITLE = "Why does nobody decide? ".repeat(5).trim();
const PHONE = { viewport: { width: 390, height: 664 }, hash: `${COMMIT.hash}/scenario=coordinator-crashes/title=${encodeURIComponent(LONG_TITLE)}/show` };

then("a long title leaves room for every caption on a phone", PHONE, async ({ page }) => {
  await page.getByRole("heading", { name: LONG_TITLE }).waitFor();
  for (let step = 0; step < 4; step += 1) {
    await settled(page);
    assert.ok(await page.locator(".stage-headline").evaluate((it) => it.scrollHeight <= it.clientHeight), `step ${step}`);
    await page.keyboard.press("PageDown");
  }
});

then("a title on a laptop takes nothing from the picture or the headline", { hash: "#home/paxos/healthy", waitFor: 'h1:text-is("Paxos")', viewport: COMMIT.viewport }, async ({ page }) => {
  const sizes = async (address, isTitled) => {
    await follow(page, `#home/paxos/scenario=bo-adopts-rome${address}`);
    await page.getByRole("heading", { name: "Is Rome chosen?" }).waitFor({ state: isTitled ? "visible" : "hidden" });
    await page.getByRole("banner").waitFor({ state: address.endsWith("/show") ? "hidden" : "visible" });
    await settled(page);
    const { height } = await page.locator("canvas.space-time-picture").boundingBox();
    return { height, font: await page.locator(".stage-headline > .stage-caption").evaluate((it) => getComputedStyle(it).fontSize) };
  };
  const title = `/title=${encodeURIComponent("Is Rome chosen?")}`;
  assert.deepEqual(await sizes(title, true), await sizes("", false));
  assert.equal((await sizes(`${title}/show`, true)).font, (await sizes("/show", false)).font);
});

then("Undo returns from a shared address after a reload", { hash: `${COMMIT.hash}/healthy`, waitFor: ".site-header", viewport: COMMIT.viewport }, async ({ page }) => {
  await switchOf(page, "The network is reliable").click();
  const own = await share(page);
  await page.evaluate((hash) => (location.hash = hash), `${COMMIT.hash}/scenario=abort-alone/title=Why`);
  await page.getByRole("heading", { name: "Why" }).waitFor();
  await page.reload();
  await started(page);
  await button(page, "Undo").click();
  await page.getByRole("heading", { name: "Why" }).waitFor({ state: "hidden" });
  assert.equal((await share(page)).hash, own.hash);
});

then("a script opens the addresses of protocols and drawings", async ({ page }) => {
  // The step before has changed the run.
  const { hash, link } = await share(page);
  const seen = await page.evaluate(async (link) => {
    const { default: init, Lightcone } = await import(new URL("lightcone.js", location.href).href);
    await init();
    const open = (address) => {
      try {
        return new Lightcone(address).traceHash;
      } catch (error) {
        return error.message;
      }
    };
    return [link, "#home/drawing", "#home/two-phase-commit/scenario=coordinator-crashes", "#home/paxos", "#home/rafts"].map(open);
  }, link);
  assert.equal(seen[0], hash);
  for (const opened of seen.slice(1, 4)) assert.match(opened, /^[0-9a-f]{64}$/);
  assert.match(seen[4], /no protocol "rafts"/);
});

then("a drawing grows with a large window", { hash: "#home/drawing", waitFor: '.scene h1:not(:text-is("Two-phase commit"))', viewport: PROJECTOR.viewport }, async ({ page }) => {
  await eventually.ok(async () => (await pictureScale(page)) > 1.25);
  await page.setViewportSize(COMMIT.viewport);
  await eventually.ok(async () => (await pictureScale(page)) < 1.01);
});

pageTest("an embedded scenario keeps the address that its host chose", { ...COMMIT, query: "?embed", hash: `${COMMIT.hash}/scenario=coordinator-crashes/title=Why` }, async ({ page, url }) => {
  await page.getByRole("heading", { name: "Why" }).waitFor();
  await settled(page);
  const first = await turn(page);
  await button(page, "Step").click();
  await eventually.ok(async () => (await turn(page)) > first);
  assert.equal(page.url(), url);
});
