/*! Smoke tests in Firefox: a lesson step can be answered, a figure keeps its size, trace hashes match the native program's, and
 * the single-file build starts its workers.
 *
 * Playwright drives only its own patched Firefox, so Puppeteer drives the system's, over WebDriver BiDi.
 */

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { appendFileSync, readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import puppeteer from "puppeteer-core";
import { ALL, CLI, DIST, DOWNLOADS, screenshot } from "./harness.mjs";
import { MOUNT, serve } from "./serve.mjs";
import { skipBeats } from "./waiting.mjs";

/** Preferences that disable telemetry, updates and other background requests, beyond those that Puppeteer disables. */
const PREFERENCES = {
  "app.normandy.enabled": false,
  "app.update.auto": false,
  "browser.newtabpage.enabled": false,
  "browser.region.network.url": "",
  "browser.region.update.enabled": false,
  "browser.safebrowsing.provider.mozilla.updateURL": "",
  "datareporting.healthreport.uploadEnabled": false,
  "datareporting.usage.uploadEnabled": false,
  "dom.push.connection.enabled": false,
  "extensions.systemAddon.update.enabled": false,
  "media.gmp-manager.updateEnabled": false,
  "network.captive-portal-service.enabled": false,
  "network.connectivity-service.enabled": false,
  "services.settings.server": "data:,#remote-settings-dummy/v1",
  "toolkit.telemetry.enabled": false,
  // DNS and proxies are disabled, so any remaining request cannot leave the machine.
  "network.dns.disabled": true,
  "network.proxy.type": 0,
  "network.trr.mode": 5,
};

/** Timeout in milliseconds. It is generous because test files run concurrently; only a failing test should reach it. */
const MAX_WAIT = 120_000;

let server;
let browser;

before(async () => {
  server = await serve(DIST);
  browser = await puppeteer.launch({
    browser: "firefox",
    executablePath: process.env.FIREFOX ?? "/usr/bin/firefox-esr",
    extraPrefsFirefox: PREFERENCES,
    // Without this variable a release of Firefox ignores `services.settings.server`.
    env: { ...process.env, MOZ_REMOTE_SETTINGS_DEVTOOLS: "1" },
    defaultViewport: { width: 1440, height: 900 },
    timeout: MAX_WAIT,
  });
});

after(async () => {
  await browser?.close();
  await server?.close();
});

/**
 * Registers a test that opens `hash` on the site, or in the single-file build if its URL `file` is given. The test also fails
 * on a script error, a failed request or a request to another host.
 */
function firefoxTest(name, hash, body, file) {
  test(name, { timeout: 600_000 }, async (t) => {
    t.diagnostic(await browser.version());
    const page = await browser.newPage();
    page.setDefaultTimeout(MAX_WAIT);
    await page.evaluateOnNewDocument(skipBeats);
    const problems = [];
    page.on("pageerror", (error) => problems.push(`uncaught error: ${error.message}`));
    page.on("console", (message) => message.type() === "error" && problems.push(`console error: ${message.text()}`));
    page.on("response", (response) => response.status() >= 400 && problems.push(`status ${response.status()}: ${response.url()}`));
    page.on("request", (request) => {
      const isOwn = request.url().startsWith(file ?? `${server.origin}/`) || /^(data|blob|about):/.test(request.url());
      if (!isOwn) problems.push(`request to another host: ${request.url()}`);
    });
    try {
      const url = `${file ?? server.origin + MOUNT}${hash}`;
      await page.goto(url);
      await page.waitForSelector("#boot", { hidden: true });
      if (process.env.LIGHTCONE_PAGE_LOADS) appendFileSync(process.env.LIGHTCONE_PAGE_LOADS, `${url}\n`);
      await body(page);
      await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done, 50))));
      assert.deepEqual(problems, []);
    } catch (error) {
      for (const problem of problems) t.diagnostic(`problem: ${problem}`);
      await screenshot(page, `failed-firefox-${name.replaceAll(/\W+/g, "-")}`).catch(() => {});
      throw error;
    } finally {
      await page.close();
    }
  });
}

/** Runs in the page. Returns the number of colours on the largest canvas and a checksum of its pixels. */
function paint() {
  const area = (canvas) => canvas.clientWidth * canvas.clientHeight;
  const [canvas] = [...document.querySelectorAll("canvas")].sort((a, b) => area(b) - area(a));
  const pixels = new Uint32Array(canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height).data.buffer);
  return { colours: new Set(pixels).size, checksum: pixels.reduce((sum, pixel) => (Math.imul(sum, 31) + pixel) | 0, 0) };
}

firefoxTest("a lesson step is played to its answer", "#thruster/1", async (page) => {
  const lesson = readFileSync(new URL("../../www/lessons/thruster.md", import.meta.url), "utf8");
  const [, answer] = /^- \*\*(.+)\*\*$/m.exec(lesson);
  const right = await page.waitForSelector(`.answers ::-p-text(${JSON.stringify(answer)})`, { visible: true });
  const asked = await page.evaluate(paint);
  assert.ok(asked.colours > 20, `the canvas has ${asked.colours} colours`);
  assert.equal(await page.$(".said"), null);

  await page.waitForSelector(".answer:not([aria-disabled])");
  await right.click();
  const verdict = await page.waitForSelector(".said", { visible: true });
  assert.match(await verdict.evaluate((it) => it.innerText), /Right/);
  const answered = await page.evaluate(paint);
  assert.ok(answered.colours > 20, `the canvas has ${answered.colours} colours`);
  assert.notEqual(answered.checksum, asked.checksum, "the answer's run is painted");
});

/** Runs in the page. Returns the figure's distinct sizes over ten frames, marking those that overflow its container. */
async function figureSizes() {
  const [box, sizes] = [document.querySelector(".sketch"), []];
  for (let frame = 0; frame < 15; frame++) {
    await new Promise(requestAnimationFrame);
    const [figure, room] = [box.querySelector("svg"), box].map((it) => it.getBoundingClientRect());
    sizes.push(`${figure.width} × ${figure.height}${figure.width > room.width || figure.height > room.height ? " overflows" : ""}`);
  }
  return [...new Set(sizes.slice(-10))];
}

// This test needs scrollbars that take up layout space, as they do in headless Firefox.
firefoxTest("a figure keeps its size in a container with fractional dimensions", "#practice/vector/3", async (page) => {
  await page.waitForSelector(".sketch .lane");
  assert.match((await page.evaluate(figureSizes)).join(", "), /^\d+ × \d+$/);
  await page.$eval(".sketch", (box) => (box.style.cssText += "; flex: none; width: 900.75px; height: 600.5px"));
  assert.deepEqual(await page.evaluate(figureSizes), ["900 × 600"]);
});

if (ALL) firefoxTest("trace hashes match the native program's", "", async (page) => {
  // These scenes cover timers and retries, drifting clocks, and random delays.
  for (const scene of ["thruster", "clock-sync", "herd"]) {
    const [, native] = /^trace hash ([0-9a-f]{64})$/m.exec(execFileSync(CLI, ["run", scene], { encoding: "utf8" }));
    const inFirefox = await page.evaluate(async (scene) => {
      const { default: init, Lightcone } = await import(new URL("lightcone.js", location.href).href);
      await init();
      const run = new Lightcone(scene);
      run.step(1e6);
      return run.traceHash;
    }, scene);
    assert.equal(inFirefox, native, scene);
  }
});

const SINGLE = pathToFileURL(`${DOWNLOADS}/lightcone.html`).href;

/** Clicks the button or tab with this text. */
const press = (page, text) => page.locator(`button::-p-text(${JSON.stringify(text)})`).click();

if (ALL) firefoxTest("the single-file build judges an exercise, computes the fault matrix and creates a share link", "#write=lamport", async (page) => {
  await page.waitForSelector("::-p-text(Not written yet.)");
  await page.keyboard.press("Escape");
  await page.evaluate(() => (location.hash = "#thruster/start"));
  await page.waitForSelector(".answers");
  await press(page, "⋯");
  await press(page, "Lab");
  await press(page, "Share");
  const link = await page.waitForSelector("dialog[open] textarea");
  assert.match(await link.evaluate((it) => it.value), /^lightcone\.html#v2:/);
  await page.keyboard.press("Escape");
  await press(page, "Tools");
  await press(page, "Setup");
  await press(page, "Fault matrix…");
  await page.waitForSelector("td[data-level]");
  await press(page, "Start");
  await page.waitForSelector("td[data-level]:not([data-level=unknown])");
  await press(page, "Stop");
}, SINGLE);
