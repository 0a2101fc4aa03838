/*! Tests the release build's static pages under `learn/`, their meta tags and images, and the link to them in Share. */

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { strFromU8, unzipSync } from "fflate";
import { EXTENDED, firstUnlessExtended } from "./extended.mjs";
import { BLANK, DIST, IS_RELEASE, pageTest } from "./harness.mjs";
import { MOUNT } from "./serve.mjs";
import { eventually, started } from "./waiting.mjs";

const LESSONS = readdirSync(new URL("../../www/lessons", import.meta.url)).map((name) => name.replace(/\.md$/, ""));
const PUZZLES = ["oven", "twice", "door", "handshake", "deposit", "cache", "vote", "commit", "orders"];
const IDS = ["lab-debris", ...LESSONS, ...PUZZLES.map((id) => `step-${id}`)];
const PAGES = [...IDS, "glossary"].sort();

/** @param {string} name */
const text = (name) => readFileSync(join(DIST, name), "utf8");

/** @param {string} html @param {string} name */
const tag = (html, name) => new RegExp(`<meta (?:name|property)="${name}" content="([^"]*)">`).exec(html)?.[1];

/** Strips HTML or Markdown down to the letters and digits of its text. @param {string} text */
const letters = (text) => text.replace(/<[^>]*>|&\w+;|\]\([^)]*\)|[^\p{L}\p{N}]/gu, "");

/** Returns the sorted ids of the pages linked from the `learn/` index. @param {string} html */
const listed = (html) => [...html.matchAll(/<a href="([\w-]+)\/">/g)].map(([, id]) => id).sort();

test("the front page's HTML and each lesson page link to the learn/ index", () => {
  assert.match(text("index.html"), /<a data-learn href="learn\/">\w/);
  assert.deepEqual(listed(text("learn/index.html")), PAGES);
  assert.doesNotMatch(text("learn/index.html"), /<script| style=|undefined/);
  for (const id of IDS) assert.match(text(`learn/${id}/index.html`), /<a data-learn href="\.\.\/">\w/, id);
});

pageTest("the learn/ index is reachable from the front page and a lesson page, fits desktop and phone, and is accessible", { guided: true }, async ({ page, url, expectAccessible }) => {
  const follow = async (name, address) => {
    await page.getByRole("link", { name, exact: true }).click();
    await page.waitForURL(new URL(MOUNT + address, url).href);
  };
  await follow("Lesson notes", "learn/");
  await follow("Retries and idempotency", "learn/thruster/");
  await follow("Lesson notes", "learn/");
  for (const width of firstUnlessExtended([390, 1440])) {
    await page.setViewportSize({ width, height: 800 });
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width);
    await expectAccessible();
  }
});

test("every lesson has a page with its claim and sources, tags, and a picture of its own", () => {
  assert.deepEqual(tag(text("index.html"), "lightcone-learn").split(" ").sort(), PAGES);
  const seen = new Set();
  for (const folder of ["", "learn/", ...IDS.map((id) => `learn/${id}/`)]) {
    const page = text(`${folder}index.html`);
    const png = readFileSync(join(DIST, folder, tag(page, "og:image")));
    assert.deepEqual([png.toString("latin1", 1, 4), png.readUInt32BE(16), png.readUInt32BE(20)], ["PNG", 1200, 630], folder);
    assert.match(tag(page, "og:description"), /^\S.{38,298}[.?]$/, folder);
    for (const own of [tag(page, "og:title"), tag(page, "og:description"), /<figure>.*?<\/figure>/s.exec(page)?.[0] ?? `no figure in ${folder}`]) {
      assert.ok(!seen.has(own), `${folder} repeats ${own.slice(0, 80)}`);
      seen.add(own);
    }
  }
  for (const id of LESSONS) {
    const [page, lesson] = [text(`learn/${id}/index.html`), text(`lessons/${id}.md`)];
    assert.doesNotMatch(page, /<script| style=|undefined/, id);
    assert.match(page, /Content-Security-Policy" content="default-src 'none'; style-src 'self' 'sha256-[^']+'; img-src 'self';/, id);
    for (const picture of page.match(/<svg xmlns.*?<\/svg>/gs)) {
      assert.match(picture, /^<svg[^>]* role="img" aria-label="[^"]/, id);
      assert.ok(picture.match(/<(path|line|rect|circle|text) /g).length >= 6, `${id} has a blank picture`);
    }
    for (const [, row] of lesson.matchAll(/^(?:claim|source): (?:\d+\. )?(.*)$/gm)) {
      assert.ok(letters(page.slice(page.indexOf("<main")).replace(/<figure.*?<\/figure>/gs, "")).includes(letters(row.replace(/\]\(\S*\)/g, ""))), `${id} lacks ${row}`);
    }
    assert.match(page, /<h2>Sources<\/h2><ul><li>./, id);
  }
});

test("lesson notes include each step's answer, explanation and picture, and the glossary page includes every term", () => {
  for (const id of LESSONS.filter((id) => !id.startsWith("practice-"))) {
    const [notes, steps] = [text(`learn/${id}/index.html`).split('<li class="note">').slice(1), text(`lessons/${id}.md`).split(/^## /m).slice(1)];
    assert.equal(notes.length, steps.length, id);
    // A challenge has no solution to show.
    for (const [nth, step] of id.startsWith("challenge-") ? [] : steps.entries()) {
      const prose = step.replace(/^```[^]*?^```/gm, "");
      for (const [, said] of [...prose.matchAll(/^(?:###|- \*\*)([^{\n]*)$/gm)]) assert.ok(letters(notes[nth]).includes(letters(said)), `${id} lacks ${said}`);
      if (/^```(run|puzzle)/m.test(step)) assert.match(notes[nth], /<figure class="note-picture"><svg/, `${id}, step ${nth + 1}`);
    }
  }
  const page = letters(text("learn/glossary/index.html"));
  for (const [, meaning] of text("glossary.md").matchAll(/^- \*.*?: (.*)$/gm)) assert.ok(page.includes(letters(meaning)), meaning);
});

pageTest("the map and a summary lead to the notes and the glossary, but not in a course with a title", { guided: true, hash: "#course", waitFor: ".module" }, async ({ page, url }) => {
  const pages = () => page.locator('a[href*="learn/"]').evaluateAll((links) => links.map((link) => link.pathname.replace(/.*learn/, "")));
  for (const [address, shown, expected] of [
    ["#course", ".module", ["/", "/glossary/"]],
    ["#thruster/summary", ".fold", ["/thruster/", "/glossary/"]],
    ["?title=Homework&lessons=thruster#thruster/summary", ".fold", []],
    ["?title=Homework&lessons=thruster#course", ".is-listed", []],
  ]) {
    await page.goto(new URL(MOUNT + address, url).href);
    await page.locator(shown).waitFor();
    await eventually.deepEqual(pages, expected);
  }
});

test("a main puzzle's page shows its rules and a run without revealing the failure or the bug's name", () => {
  for (const id of PUZZLES) {
    const page = text(`learn/step-${id}/index.html`);
    const [, bug] = /^### (.*)$/m.exec(text(`lessons/${tag(page, "lightcone-part-of")}.md`).split(`{#${id}}`)[1]);
    assert.ok(page.includes(`href="../../#step/${id}"`) && !letters(page).includes(letters(bug)), id);
    assert.match(page, /<figure><svg[^]*<h2>Rules<\/h2><ol><li>./, id);
    assert.doesNotMatch(page, /<script| style=|undefined|class="harm/, id);
  }
});

if (IS_RELEASE) test("the main Wasm module and script do not include the learn/ page generator", () => {
  const [module, script] = ["wasm", "js"].map((ending) => readdirSync(DIST).find((name) => new RegExp(`^lightcone-\\w+\\.${ending}$`).test(name)));
  assert.ok(!readFileSync(join(DIST, module)).includes("learn_lesson"));
  assert.doesNotMatch(text(script), /learn_(start|ids|lesson|lab)/);
});

pageTest("each kind of learn/ page fits desktop and phone, is accessible, and links to the site", BLANK, async ({ page, url, expectAccessible }) => {
  for (const [id, title, address, colorScheme] of firstUnlessExtended([
    ["thruster", /^Retries and idempotency$/, "#thruster", "light"],
    ["challenge-ids", /ids/i, "#challenge-ids", "light"],
    ["lab-debris", /^Constellation Clock Sync$/, "#home/debris", "dark"],
    ["practice-vector", /vector clocks/, "#practice/vector", "dark"],
  ])) {
    await page.emulateMedia({ colorScheme });
    await page.goto(new URL(`${MOUNT}learn/${id}/`, url).href);
    assert.match(await page.locator("h1").textContent(), title);
    assert.equal(await page.locator(".learn-way").evaluate((way) => way.href), new URL(MOUNT + address, url).href);
    for (const width of firstUnlessExtended([390, 1440])) {
      await page.setViewportSize({ width, height: 800 });
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width, id);
      assert.ok((await page.getByRole("figure").first().getByRole("img").boundingBox()).width > 340, id);
      await expectAccessible();
    }
  }
});

pageTest("Share offers the page of a lesson, until a dropped file replaces that lesson", { ...BLANK, guided: true }, async ({ page, url }) => {
  const address = new URL(`${MOUNT}learn/thruster/`, url).href;
  const offered = page.getByLabel("Link to the whole lesson");
  const share = async () => {
    await started(page);
    // The lesson's page has the answers, so it is not offered at an open question.
    await page.locator(".answer:not([aria-disabled])").first().click();
    await page.locator(".said").waitFor();
    await page.getByRole("button", { name: "More", exact: true }).click();
    await page.getByRole("menuitem", { name: "Share" }).click();
    await eventually.match(() => page.getByLabel("Link to this step").inputValue(), /#thruster\/retry$/);
  };
  await page.goto(address);
  await page.getByRole("link", { name: "What will Vega do?" }).click();
  await share();
  assert.equal(await offered.inputValue(), address);

  await page.evaluate((lesson) => localStorage.setItem("lightcone-own-lesson-thruster", lesson), text("lessons/thruster.md").replace("A retried command", "My command"));
  await page.reload();
  await share();
  assert.equal(await offered.count(), 0);
});

// `maker.test.mjs` packs a course in the page, and `publish.test.mjs` checks a packed site's pages.
if (EXTENDED) pageTest("a custom course's site zip has its title in the meta tags and omits the pages of replaced lessons", { guided: true, hash: "#teach" }, async ({ page }) => {
  const files = { "course.txt": 'title: "Week" 3\nghost\nthruster\n', "thruster.md": text("lessons/thruster.md").replace("A retried command", "My command") };
  page.once("dialog", (question) => question.accept());
  await page.getByLabel(/^Add your own lesson files/).setInputFiles(Object.entries(files).map(([name, text]) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) })));
  await eventually.equal(() => page.locator(".maker-order b").count(), 2);
  const [download] = await Promise.all([page.waitForEvent("download", { timeout: 300_000 }), page.getByRole("button", { name: /^Website as a zip/ }).click()]);
  const zip = unzipSync(readFileSync(await download.path()), { filter: ({ name }) => /^(index\.html|learn\/(index\.html|ghost\/|thruster\/))/.test(name) });
  assert.deepEqual(Object.keys(zip), ["index.html", "learn/ghost/index.html", "learn/ghost/picture.png", "learn/index.html"]);
  assert.deepEqual(listed(strFromU8(zip["learn/index.html"])), PAGES.filter((id) => id !== "thruster"));
  const front = strFromU8(zip["index.html"]);
  assert.deepEqual([tag(front, "og:title"), tag(front, "og:image")], ["&quot;Week&quot; 3", "learn/picture.png"]);
  assert.deepEqual(tag(front, "lightcone-learn").split(" ").sort(), PAGES.filter((id) => id !== "thruster"));
});
