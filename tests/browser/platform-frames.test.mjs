/*! Tests iframes as learning platforms create them: with a `sandbox` attribute, or without a teacher's script on the host page. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { openHandIn, saved } from "./hand-in.mjs";
import { BLANK, pageTest, journey } from "./harness.mjs";
import { MOUNT } from "./serve.mjs";
import { choose } from "./sketch.mjs";
import { button, eventually, started, stored } from "./words.mjs";

const [DOCUMENTED] = /sandbox="[^"]+"/.exec(readFileSync(new URL("../../docs/reference/frames.md", import.meta.url), "utf8"));

const HOST = { ...BLANK, guided: true };

/** A cross-site frame prevents reuse of the profile, so tests that need only a new frame share one host page. */
const hostTest = journey("a platform", HOST);

/**
 * Embeds `address` in a cross-site host page and returns the frame. The host records all messages in `told`.
 *
 * @param {{ page: import("playwright-core").Page, url: string, allow: (origin: string) => void }} open
 * @param {string} address
 * @param {string} attributes
 */
async function framed({ page, url, allow }, address, attributes = "") {
  const site = new URL(url).origin.replace("127.0.0.1", "localhost");
  allow(site);
  await page.setContent(`${BLANK.html}<script>told = []; onmessage = ({ data }) => told.push(data)</script>
    <iframe src="${site}${MOUNT}${address}" width="1200" height="800" ${attributes}></iframe>`);
  const frame = page.frames()[1];
  await started(frame);
  return frame;
}

hostTest("a frame with the documented sandbox attribute can save a hand-in, save a figure and print", async (open) => {
  const frame = await framed(open, "#course", DOCUMENTED);
  const sheet = await openHandIn(frame);
  await sheet.getByLabel("Your name").fill("Ada Lovelace");
  const file = await saved(button(sheet, "Save the file"));
  assert.equal(file.name, "Ada-Lovelace.hand-in.txt");
  assert.match(file.text, /Ada Lovelace/);
  await open.page.keyboard.press("Escape");

  await frame.evaluate(() => location.replace("#draw"));
  const [figure] = await Promise.all([open.page.waitForEvent("download"), choose(frame, "Export", "Download SVG")]);
  assert.equal(figure.suggestedFilename(), "figure.svg");

  await frame.evaluate(() => {
    addEventListener("beforeprint", () => (globalThis.isPrinted = true));
    location.replace("#teach/worksheet/thruster");
  });
  await button(frame, "Print").click();
  await eventually.ok(() => frame.evaluate(() => globalThis.isPrinted));
});

pageTest("a frame with the documented sandbox attribute opens the full page in an unsandboxed tab", HOST, async (open) => {
  const frame = await framed(open, "?embed#thruster/retry", DOCUMENTED);
  const [tab] = await Promise.all([open.context.waitForEvent("page"), frame.getByRole("link", { name: "Open in Lightcone" }).click()]);
  await started(tab);
  // Every sandbox forbids this assignment.
  assert.equal(await tab.evaluate(() => (document.domain = location.hostname)), "localhost");
});

pageTest("without allow-forms a form still checks its fields, and Enter submits it", HOST, async (open) => {
  const sheet = await openHandIn(await framed(open, "#course", 'sandbox="allow-scripts allow-same-origin allow-downloads"'));
  const names = [];
  open.page.on("download", (file) => names.push(file.suggestedFilename()));
  await button(sheet, "Save the file").click();
  await sheet.locator("input:invalid:focus").fill("Ada");
  await open.page.keyboard.press("Enter");
  await eventually.deepEqual(() => names, ["Ada.hand-in.txt"]);
});

hostTest("messages to the host include Canvas's resize request only with ?embed", async (open) => {
  for (const query of ["?embed", ""]) {
    await framed(open, `${query}#thruster/retry`);
    await open.page.waitForFunction(() => globalThis.told.length > 0);
    for (const { lightcone, ...rest } of await open.page.evaluate(() => globalThis.told)) {
      assert.ok(lightcone.height > 100);
      assert.deepEqual(rest, query ? { subject: "lti.frameResize", height: lightcone.height } : {});
    }
  }
});

hostTest("a framed Lab does not inherit the run of a frame with another address", async (open) => {
  const first = await framed(open, "?embed&example#home/debris");
  await first.getByRole("switch", { checked: true }).first().click();
  const off = (frame) => frame.getByRole("switch", { checked: false }).count();
  await eventually.equal(() => off(first), 1);
  await first.goto("about:blank");
  const second = await framed(open, "?embed#home/debris");
  await second.getByRole("switch").first().waitFor();
  assert.equal(await off(second), 0);
});

pageTest("frames with the same address keep their own runs, also when the host page changes", HOST, async ({ page }) => {
  // The frames have the host's origin, because the test browser blocks storage in cross-site frames.
  const lab = `<iframe src="${MOUNT}?embed#home/debris" width="600" height="600"></iframe>`;
  const labs = () => page.frames().filter((frame) => frame.url().includes("?embed"));
  const load = async (html) => {
    for (const frame of labs()) await stored(frame).then(() => frame.goto("about:blank"));
    await page.setContent(BLANK.html + html);
    for (const frame of labs()) await started(frame).then(() => frame.getByRole("switch").first().waitFor());
  };
  const turnOff = (nth) => labs()[nth].getByRole("switch", { checked: true }).first().click();
  const off = async () => (await Promise.all(labs().map((frame) => frame.getByRole("switch", { checked: false }).count()))).join();

  await load(lab + lab);
  for (const nth of [0, 1, 1]) await turnOff(nth);
  await eventually.equal(off, "1,2");
  await load(lab + lab);
  await eventually.equal(off, "1,2");
  // A new browser tab starts without session storage.
  await labs()[0].evaluate(() => sessionStorage.clear());
  await load(lab + lab);
  await eventually.equal(off, "1,2");
  await load("<iframe></iframe>".repeat(2) + lab);
  await eventually.match(off, /^[12]$/);
  await load(lab.replace("?embed", "?embed&week3"));
  assert.equal(await off(), "0");
});
