/*! Tests the search on the course map: its results, excerpts and links. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { DIST, journey, pageTest } from "./harness.mjs";
import { eventually } from "./waiting.mjs";

const MAP = { guided: true, hash: "#course", waitFor: ".module", viewport: { width: 390, height: 664 } };

/** @param {string} name */
const text = (name) => readFileSync(join(DIST, name), "utf8");

/** The queries in `search.txt`. For each, one of `places` must be among the first two results. */
const EXPECTED = readFileSync(new URL("search.txt", import.meta.url), "utf8").split("\n").filter((line) => /^\w/.test(line)).flatMap((line) => {
  const [places, queries] = line.split(/: (.*)/);
  return queries.split(" | ").map((query) => ({ query, places: places.split(" ") }));
});

/** Every word form and synonym in the glossary, with its main term and the locations that its entry refers to. */
const NAMES = text("glossary.md").split(/^- (?=\*)/m).slice(1).flatMap((entry) => {
  const row = (pattern) => pattern.exec(entry)?.[1].replaceAll("*", "").split(", ") ?? [];
  const [forms, places] = [row(/^(.*?): /), row(/- See: (.*)/)];
  return [...forms, ...row(/- Also: (.*)/)].map((name) => ({ name, term: forms[0], places }));
});

/** A glossary term that appears only in an earlier edition of a lesson. */
const UNTAUGHT = "fractured read";

/** Types a query, and waits until all lessons are searched. */
async function search(page, query) {
  await page.getByRole("searchbox").fill(query);
  await page.locator("course-search").getByText(/^(Results: \d+\.|Nothing was found\..*different term\.)( (The course|Showing).*)?$/).waitFor();
}

/** Returns the definitions, links and text that the page shows for each query. */
const results = (page, queries) =>
  page.locator("course-search").evaluate((element, queries) => {
    const links = (within, selector) => [...within.querySelectorAll(selector)].map((link) => link.getAttribute("href").slice(1));
    return queries.map((query) => {
      element.setAttribute("data-query", query);
      const terms = [...element.querySelectorAll("dt")].map((term) => term.textContent);
      const firsts = [...element.querySelectorAll("section > ul > li:nth-child(-n + 2)")].flatMap((item) => links(item, "a"));
      return { terms, firsts, all: links(element, "section:not(.found-sections) a"), says: element.textContent };
    });
  }, queries);

const then = journey("the search", MAP);

then("the search script is requested again after a failure, and starts with its dependencies' licences", { expectProblems: true }, async ({ page, context }) => {
  await context.route("**/search.js*", (route) => route.abort(), { times: 1 });
  await page.getByRole("searchbox").fill("leas");
  await page.getByText(/^The search could not be loaded/).waitFor();
  await search(page, "lease");
  const [notice] = text("search.js").split("*/");
  for (const words of ["minisearch", "stemmer", "Permission is hereby granted"]) assert.ok(notice.includes(words), words);
});

then("every glossary name finds its definition and lesson, and each query in search.txt finds an expected result", async ({ page }) => {
  await search(page, "clock");
  const [corrected, plural, short, contracted] = await results(page, ["sheding", "vector clocks", "CA", "why isn't a timeout enough"]);
  assert.match(corrected.says, /Showing results for “sh\w+ding”/);
  assert.doesNotMatch(plural.says + contracted.says, /Showing results|does not mention/);
  assert.ok(!short.terms.includes("compare-and-set"));
  const failed = [];
  assert.ok(NAMES.length > 500 && EXPECTED.length > 150);
  for (const [nth, { terms, all }] of (await results(page, NAMES.map(({ name }) => name))).entries()) {
    const { name, term, places } = NAMES[nth];
    if (terms[0] !== term) failed.push(`${name}: defines ${terms}`);
    if ((all.length === 0 && term !== UNTAUGHT) || (places.length > 0 && !all.includes(places[0]))) failed.push(`${name}: leads to ${all}`);
  }
  for (const [nth, { firsts }] of (await results(page, EXPECTED.map(({ query }) => query))).entries()) {
    const { query, places } = EXPECTED[nth];
    if (!firsts.some((found) => places.some((place) => `${found}/`.startsWith(`${place}/`)))) failed.push(`${query}: ${firsts}`);
  }
  for (const place of new Set(NAMES.flatMap(({ places }) => places))) {
    const [lesson, step] = place.split("/");
    const file = lesson === "step" ? ["messages", "data", "leaders", "agreement"].map((set) => text(`lessons/puzzles-${set}.md`)).join() : text(`lessons/${lesson}.md`);
    if (step && !file.includes(`{#${step}}`)) failed.push(`the glossary names ${place}, which is no step`);
  }
  assert.deepEqual(failed, []);

  const [all, ofExam, kind] = await results(page, ["exam questions", "mock exam", "orphan"]);
  const practice = ({ all }) => all.filter((link) => /^(practice|exam)\b/.test(link));
  assert.deepEqual([all, ofExam, kind].map((found) => practice(found).length), [12, 1, 1]);
});

then("a result does not reveal answers, opens its step, and is restored by Back", async ({ page, expectAccessible }) => {
  await search(page, "2PC blocking");
  await expectAccessible({ include: "course-search" });
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  const hidden = [
    ["No satellite knows the outcome, so 2PC blocks", "in-doubt/trap"],
    ["Aborting after a yes vote is unsafe", "in-doubt/impatient"],
    ["Lyra would have flown into Orion", "in-doubt/votes"],
    ["Why Raft needs each of its rules", "raft-bugs/summary"],
    ["The forgotten vote", "step/vote"],
  ];
  for (const [nth, { all, says }] of (await results(page, hidden.map(([answer]) => answer))).entries()) {
    assert.ok(all.includes(hidden[nth][1]) && !says.includes(hidden[nth][0]), says);
  }
  await search(page, "2pc blocks");
  await page.getByRole("link", { name: /Keep the satellites from learning/ }).click();
  await page.waitForURL(/#in-doubt\/trap/);
  await page.getByRole("heading", { name: /Keep the satellites from learning/ }).waitFor();
  await page.goBack();
  await page.locator("course-search dt", { hasText: "two-phase commit" }).waitFor();
  for (const reloads of [false, true]) {
    await page.goForward();
    if (reloads) await page.reload();
    await page.getByRole("heading", { name: /Keep the satellites from learning/ }).waitFor();
    await page.goBack();
    await eventually.equal(() => page.getByRole("searchbox").inputValue(), "2pc blocks");
  }
  await page.getByRole("searchbox").fill("");
  await page.locator(".module").waitFor();
  await eventually.equal(() => page.locator("course-search").isVisible(), false);
});

then("the Rust exercises are found, and a link to the map clears the query", async ({ page }) => {
  await search(page, "Rust exercise");
  const wanted = { "Rust exercise": "replica", "Lamport's clock": "lamport", "vector clock exercise": "vector", "leader election in Rust": "elector", "replica exercise": "replica" };
  for (const [nth, { all }] of (await results(page, Object.keys(wanted))).entries()) {
    assert.ok(all.includes(`write=${Object.values(wanted)[nth]}`), `${Object.keys(wanted)[nth]}: ${all}`);
  }
  await search(page, "Lamport's clock");
  await page.locator('.found-exercises a[href="#write=lamport"]').click();
  await page.getByText("Not written yet.").waitFor();
  await page.evaluate(() => (location.hash = "#draw"));
  await page.locator("main.draw").waitFor();
  await page.evaluate(() => (location.hash = "#course"));
  await page.locator(".module").waitFor();
});

/** Runs in the page. Stores a lesson as if its file had been dropped. */
function storeLesson() {
  const lesson = "# Mine\n\nscene: thruster\n\n## Who <img src=x> waits?\n\nThe quokkas do.\n\n```run\nuntil: 1 s\n```\n";
  // The blank page with which a tab starts has no storage.
  if (location.protocol === "http:") localStorage.setItem("lightcone-own-lesson-mine", lesson);
}

pageTest("a dropped lesson is searchable, and its HTML is escaped", { ...MAP, before: storeLesson }, async ({ page }) => {
  await search(page, "Quokka zebra");
  await page.getByText("The course does not mention “zebra”.").waitFor();
  assert.equal(await page.getByRole("link", { name: "Step 1 Who <img src=x> waits?" }).getAttribute("href"), "#mine/1");
});
