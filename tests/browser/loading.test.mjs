/*! What a visitor sees while the program is on its way, and when it does not come. */

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { ALL, DIST, IS_RELEASE, firstUnlessAll, pageTest } from "./harness.mjs";
import { tab } from "./lab.mjs";
import { button, eventually, started, status, until } from "./words.mjs";

const MODULE = /\/lightcone-[0-9a-f]+\.wasm/;
const SCRIPT = /\/lightcone-[0-9a-f]+\.js/;

/** A page whose program is kept back until `go` is called. */
async function held(context, another, options = {}) {
  let go;
  const gate = new Promise((open) => { go = open; });
  await context.route(MODULE, async (route) => { await gate; await route.continue(); });
  return { page: await another({ waitFor: "#boot-says", ...options }), go };
}

const says = (page) => page.locator("#boot-says").innerText();

/** Waits for a sentence on why there is no program. */
async function reason(page) {
  await page.locator("#boot-again").waitFor();
  return says(page);
}

const settings = { fresh: true, waitFor: null, expectProblems: true };

if (ALL) pageTest("a key that is pressed while the program loads is kept and done", settings, async ({ context, another }) => {
  const { page, go } = await held(context, another);
  await eventually.equal(() => says(page), "Loading…");
  await page.keyboard.press(".");
  await eventually.equal(() => says(page), "Loading; your key is kept.");
  go();
  await started(page);
  await until(async () => /step 1\b/.test(await status(page)), "the step that was asked for");
});

const BLANK = { ...settings, guided: true, html: "<!doctype html><title>before</title>" };
const middle = ({ x, y, width, height }) => [x + width / 2, y + height / 2];

for (const viewport of firstUnlessAll([{ width: 1440, height: 900 }, { width: 360, height: 740 }])) {
  const name = `the first picture stands where the program draws it, and a switch clicked in it is flipped, at ${viewport.width} px`;
  pageTest(name, { ...BLANK, viewport }, async ({ context, another, note }) => {
    const { page, go } = await held(context, another);
    const pic = await page.locator("#boot .play-world").boundingBox();
    const headline = async (within) => (await page.locator(`${within} .play-dare:visible > :is(h2, p)`).allTextContents()).join();
    const dare = await headline("#boot");
    const places = (await Promise.all((await page.locator("#boot .switch").all()).map((row) => row.boundingBox()))).map(middle);
    await page.evaluate(() => {
      globalThis.shift = 0;
      new PerformanceObserver((list) => { for (const { value } of list.getEntries()) globalThis.shift += value; }).observe({ type: "layout-shift", buffered: true });
    });
    go();
    await page.locator("#boot").waitFor({ state: "detached" });
    assert.equal(await headline("main"), dare);
    const there = await page.locator("main .play-world").boundingBox();
    for (const side of ["x", "y", "width", "height"]) assert.ok(Math.abs(there[side] - pic[side]) <= 2, JSON.stringify([pic, there]));
    const picks = await Promise.all((await page.getByRole("switch").all()).map((pick) => pick.boundingBox()));
    assert.equal(picks.length, 8);
    for (const [x, y] of picks.map(middle)) {
      assert.ok(places.some((place) => Math.hypot(place[0] - x, place[1] - y) <= 6), JSON.stringify([x, y, places]));
    }
    const shift = await page.evaluate(() => globalThis.shift);
    note(`layout shift ${shift}`);
    assert.ok(shift < 0.05, `${shift}`);

    const late = await held(await freshened(context), another);
    const [x, y] = picks.map(middle)[0];
    await late.page.mouse.click(x, y);
    await eventually.equal(() => says(late.page), "Loading; your click is kept.");
    late.go();
    await late.page.getByRole("switch", { name: "The network is reliable", checked: false }).waitFor();
  });
}

/** The profile of a new visitor again. */
async function freshened(context) {
  await context.unroute(MODULE);
  // A page stores its session as it is left, so the storage is cleared after that, in the same tab.
  for (const page of context.pages().slice(1)) {
    await page.goto(new URL("icon.svg", page.url()).href);
    await page.evaluate(() => { localStorage.clear(); sessionStorage.clear(); });
    await page.close();
  }
  return context;
}

pageTest("a module that the server has not got is told, and comes when asked for again", BLANK, async ({ context, another }) => {
  await context.route(MODULE, (route) => route.fulfill({ status: 404, body: "no" }));
  const page = await another({ waitFor: null });
  assert.match(await reason(page), /answers 404 for \/course\/.*\.wasm/);
  await context.unroute(MODULE);
  await button(page, "Try again").click();
  await started(page);
});

if (ALL) pageTest("a script that the server has not got is told, and comes when asked for again", settings, async ({ context, another }) => {
  await context.route(SCRIPT, (route) => route.fulfill({ status: 404, body: "no" }));
  const page = await another({ waitFor: null });
  assert.match(await reason(page), /answers 404 for \/course\/.*\.js/);
  await context.unroute(SCRIPT);
  await button(page, "Try again").click();
  await started(page);
});

if (ALL) pageTest("without network it says so, and loads by itself when there is one", settings, async ({ context, another }) => {
  const { page, go } = await held(context, another);
  await context.route(MODULE, (route) => route.abort());
  await context.setOffline(true);
  go();
  await page.evaluate(() => document.getElementById("boot-again").click());
  await until(async () => (await says(page)).startsWith("There is no network"), "the reason");
  await context.unroute(MODULE);
  await context.setOffline(false);
  await started(page);
});

if (ALL) pageTest("a policy that forbids WebAssembly is named", settings, async ({ context, another }) => {
  await context.route(/lightcone\/$/, async (route) => {
    const answer = await route.fetch();
    await route.fulfill({ response: answer, headers: { ...answer.headers(), "content-security-policy": "script-src 'self' 'unsafe-inline'" } });
  });
  const page = await another({ waitFor: null });
  assert.match(await reason(page), /policy of this site \(“script-src”\) forbids/);
});

if (ALL) pageTest("a browser without WebAssembly is told what it lacks", { ...settings, before: () => { delete globalThis.WebAssembly; } }, async ({ page }) => {
  assert.match(await reason(page), /has no WebAssembly/);
});

if (ALL) pageTest("opened as a file the page says what it needs, in pictures as large as those of the served page", { ...settings, guided: true, hash: "#home" }, async ({ context, page, url }) => {
  await context.unrouteAll();
  await page.goto(pathToFileURL(join(DIST, "index.html")).href + "#home");
  assert.match(await reason(page), /opened as a file.*python3 -m http\.server/);
  const sizes = () => page.locator("#boot svg >> visible=true").evaluateAll((all) => all.map((it) => [it.clientWidth, it.clientHeight]));
  const asFile = await sizes();
  await context.route(MODULE, () => {});
  await page.goto(url);
  const served = await sizes();
  assert.equal(served.length, 2, "the logo and the first picture");
  assert.deepEqual(asFile, served);
});

const FRAME = '<!doctype html><title>course</title><iframe sandbox="allow-scripts" src="/course/week-3/lightcone/" width="800" height="500"></iframe>';

if (ALL) pageTest("in a frame without an origin it says what the frame needs", { ...settings, html: FRAME }, async ({ page }) => {
  const boot = page.frameLocator("iframe").locator("#boot-says");
  await until(async () => /without an origin.*allow-same-origin/.test(await boot.innerText()), "the reason");
});

if (ALL) pageTest("a script of the workers that does not come ends in a sentence and few requests", { fresh: true, expectProblems: true }, async ({ page, context }) => {
  let asked = 0;
  await context.route(/\/crew\.js/, (route) => { asked += 1; return route.fulfill({ status: 404, body: "no" }); });
  await tab(page, "Setup");
  await button(page, "Fault matrix…").click();
  await button(page, "Start").click();
  await page.getByText("their script could not be loaded").waitFor();
  const cores = await page.evaluate(() => navigator.hardwareConcurrency);
  await page.waitForTimeout(1_000);
  assert.ok(asked <= cores + 4, `${asked} requests`);
});

test("what is shipped asks for nothing in a way that blocks, and carries nothing for debuggers", () => {
  const files = readdirSync(DIST);
  for (const name of files.filter((name) => name.endsWith(".js"))) {
    assert.doesNotMatch(readFileSync(join(DIST, name), "utf8"), /XMLHttpRequest/, name);
  }
  // CI's page is not shipped. It skips wasm-opt, which removes these sections.
  if (!IS_RELEASE) return;
  for (const name of files.filter((name) => name.endsWith(".wasm"))) {
    const module = new WebAssembly.Module(readFileSync(join(DIST, name)));
    const sections = ["name", "linking", "producers", "reloc.CODE", "reloc.DATA", ".debug_info", ".debug_line", ".debug_str"];
    const found = sections.filter((section) => WebAssembly.Module.customSections(module, section).length > 0);
    assert.deepEqual(found, [], name);
  }
});
