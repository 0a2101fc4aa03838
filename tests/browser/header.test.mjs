/*! Tests that every screen has the same header and that no route requests a missing file. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { EXTENDED, firstUnlessExtended } from "./extended.mjs";
import { BLANK, journey, pageTest } from "./harness.mjs";
import { shownScene } from "./lab.mjs";
import * as sketch from "./sketch.mjs";
import { button, dialog, eventually, fromExercises, fromHeaderMenu, section } from "./words.mjs";

/** @typedef {import("playwright-core").Page} Page */

const SECTIONS = ["Course", "Lab", "Draw", "Puzzles", "Practice", "Teach"];

/** One entry per kind of route: its fragment, a selector for its content, and the highlighted header section. */
const ADDRESSES = [
  ["#home", "main.play-main", "Lightcone"],
  ["#play", "main.play-main", "Lightcone"],
  ["#course", ".module", "Course"],
  ["#course/time", ".recap-card", "Course"],
  ["#lab", ".lab-stage", "Lab"],
  ["#challenges", ".rung", "Practice"],
  ["#home/switches", ".lab-stage", "Lab"],
  ["#home/debris", ".debris-picture", "Lab"],
  ["#draw", ".sketch .lane", "Draw"],
  ["#practice", ".practice-kinds", "Practice"],
  ["#practice/exam", ".exam-setup", "Practice"],
  ["#step", ".game-caption", "Puzzles"],
  ["#teach", ".teach table", "Teach"],
  ["#teach/worksheet/thruster", ".paper svg", "Teach"],
  ["#teach/guide/teaching", ".guide h2", "Teach"],
  ["#teach/key/thruster", ".paper svg", "Teach"],
  ["#thruster/retry", ".guided .answer", "Course"],
  ["#thruster/retry/lab", ".lab-stage", "Lab"],
  ["#cluster", ".step.cluster", "Course"],
  ["#challenge-ids", ".workload", "Practice"],
  ["#sandbox", ".guided .sandbox", "Practice"],
  ["#sandbox/lab", ".lab-stage", "Lab"],
];

/** @type {(page: Page, hash: string) => Promise<string>} */
const go = (page, hash) => page.evaluate((to) => (location.hash = to), hash);

/**
 * Returns the labels of the header sections that can be tapped at both their left and right edges.
 * @param {Page} page
 */
const inReach = (page) =>
  page.locator(".sections > a").evaluateAll((entries) => {
    scrollTo(0, 0);
    const reached = entries.filter((entry) => {
      const { left, right, top } = entry.getBoundingClientRect();
      return [left + 2, right - 2].every((x) => document.elementFromPoint(x, top + 20) === entry);
    });
    return reached.map((entry) => entry.textContent);
  });

const then = journey("the header", { guided: true, hash: "#thruster/retry" });

then("the header leads to each section, and Back returns through them", async ({ page }) => {
  /** @type {[() => Promise<void>, string, string][]} */
  const visits = [
    [() => section(page, "Draw").click(), "#draw", ".sketch"],
    [() => section(page, "Lab").click(), "#home/debris", ".debris-picture"],
    [() => section(page, "Teach").click(), "#teach", ".teach"],
    [() => section(page, "Puzzles").click(), "#step", ".game-caption"],
    [() => section(page, "Practice").click(), "#practice", ".practice-kinds"],
    [() => page.getByRole("link", { name: /^Challenges/ }).click(), "#challenges", ".ladder"],
    [() => section(page, "Lightcone").click(), "#home", "main.play-main"],
    [() => section(page, "Course").click(), "#course", ".module"],
  ];
  await page.locator(".answer").first().waitFor();
  for (const [visit, hash, shown] of visits) {
    await visit();
    await page.locator(shown).waitFor();
    await eventually.match(() => page.evaluate(() => location.hash), new RegExp(`^${hash}(/|$)`));
  }
  for (const [, , shown] of visits.reverse().slice(1)) {
    await page.goBack();
    await page.locator(shown).waitFor();
  }
});

then("the front page's menu starts with an item", { hash: "#home", waitFor: "main.play-main" }, async ({ page }) => {
  await eventually.equal(() => page.locator(".site-header > .menu").last().evaluate((menu) => menu.firstElementChild.textContent), "Hand in");
});

then("Practice opens the Rust exercises and the sandbox", { alone: true }, async ({ page }) => {
  await fromExercises(page, "Rust exercises");
  const sheet = dialog(page, "Rust exercises");
  await sheet.getByText("Not written yet.").waitFor();
  await button(sheet, "Close").click();
  await page.waitForURL(/#practice$/);
  await page.getByRole("link", { name: /^Sandbox/ }).click();
  await page.locator(".guided .sandbox").waitFor();
});

// The harness fails a test in which any request is answered with 404.
then("every route shows the header, including on a phone, and causes no 404", { hash: "#challenges", waitFor: ".rung" }, async ({ page, screenshot }) => {
  // At the small size, one route stands for each section. `access.test.mjs` opens the other screens.
  const isFirst = ([, , section], nth) => ADDRESSES.findIndex((it) => it[2] === section) === nth;
  for (const [hash, shown, current] of EXTENDED ? ADDRESSES : ADDRESSES.filter(isFirst)) {
    await go(page, hash);
    await page.locator(shown).first().waitFor();
    await eventually.deepEqual(() => page.locator('.site-header [aria-current="page"]').allTextContents(), [current], hash);
    for (const [width, count] of [[320, 4], [390, 5], [1440, 6]]) {
      // All routes share the header, so one is enough for the middle width.
      if (width === 390 && hash !== "#course" && !EXTENDED) continue;
      await page.setViewportSize({ width, height: 844 });
      await eventually.deepEqual(() => inReach(page), SECTIONS.slice(0, count), `${hash} at ${width} px`);
      await screenshot(`header-${width}${hash.replaceAll(/\W/g, "-")}`);
    }
  }
  await go(page, "#write=lamport");
  await page.locator("dialog[open] .write").waitFor();
  await go(page, "#thruster/retry/show");
  await page.locator(".is-lecture").waitFor();
  assert.deepEqual(await inReach(page), []);
  await go(page, "#course/nowhere");
  await dialog(page, "This link can't be opened").waitFor();
});

const LONG = { "top.course": "Lehrveranstaltung", "top.lab": "Laboratorium", "top.draw": "Zeichenfläche", "top.step": "Knobelaufgaben", "top.practice": "Übungsaufgaben" };

pageTest("entries that do not fit in the header move to its menu, including with longer translations", { guided: true, hash: "#home", expectProblems: true }, async ({ page, context, another }) => {
  const body = Object.entries(LONG).map((line) => line.join(": ")).join("\n");
  await context.route(/languages\/de\/words\.txt/, (route) => route.fulfill({ body }));
  const german = await another({ query: "?lang=de", hash: "#home" });
  /** @type {[Page, string[]][]} */
  const pages = [[page, SECTIONS.slice(0, -1)], [german, Object.values(LONG)]];
  for (const [tab, first] of pages) {
    const offered = async () => {
      // On a phone the menu repeats the header's entries to describe them, so remove duplicates.
      const names = [...new Set([...(await inReach(tab)), ...(await tab.locator(".site-header > .menu [role=menuitem]").allTextContents())])];
      return names.slice(0, names.indexOf("Teach") + 1).join();
    };
    await tab.bringToFront();
    for (const width of EXTENDED ? [1440, 1001, 600, 420, 360, 320] : [1001, 420, 320]) {
      await tab.setViewportSize({ width, height: 844 });
      await eventually.equal(offered, [...first, "Teach"].join(), `at ${width} px`);
      await eventually.ok(() => tab.locator(".site-header").evaluate((it) => it.scrollWidth <= innerWidth && it.clientHeight <= 54), `one row at ${width} px`);
    }
  }
  await page.bringToFront();
  assert.equal(await page.locator(".site-header > .menu [data-about]").count(), SECTIONS.length);
  await fromHeaderMenu(page, "Lab");
  await page.waitForURL(/#home\/debris$/);
  await page.goBack();
  await eventually.ok(() => page.locator(".play-bar").evaluate((it) => it.scrollWidth <= it.clientWidth), "the playground's bar fits");
  await button(page, "Lab").click();
  await eventually.equal(() => shownScene(page), "shop");
  await fromHeaderMenu(page, "Practice");
  await page.locator(".practice-kinds").waitFor();
  await fromExercises(page, "Challenges");
  await page.locator(".ladder").waitFor();
});

pageTest("a custom course has no link to Teach, and an embedded page has no header", { guided: true, query: "?title=Week&lessons=thruster", hash: "#course" }, async ({ page, another }) => {
  await eventually.deepEqual(() => inReach(page), SECTIONS.slice(0, -1));
  const embedded = await another({ query: "?embed", hash: "#draw" });
  await embedded.locator(".sketch").waitFor();
  assert.equal(await embedded.getByRole("banner").count(), 0);
  await sketch.choose(embedded, "More", "Leave Draw");
  await embedded.locator("#step-heading").waitFor();
  assert.equal(await embedded.getByRole("banner").count(), 0);
});

for (const id of firstUnlessExtended(["lab", "practice"])) {
  pageTest(`an unlisted ${id}.md hosted with the site takes precedence over the #${id} route`, { ...BLANK, guided: true }, async ({ context, another }) => {
    const body = readFileSync(new URL("../../examples/retries.md", import.meta.url));
    await context.route(new RegExp(`lessons/${id}\\.md\\?`), (route) => route.fulfill({ body }));
    const page = await another({ hash: `#${id}` });
    await page.locator(".guided #step-heading").waitFor();
    await eventually.match(() => page.evaluate(() => location.hash), new RegExp(`^#${id}/`));
  });
}
