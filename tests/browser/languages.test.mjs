/*! Tests translations hosted with the site: language selection and fallback to English. A pseudo-language detects untranslated
 * strings.
 */

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { code } from "./editor.mjs";
import { ALL, BLANK, CLI, DIST, pageTest } from "./harness.mjs";
import { MOUSE, play, steps } from "./player.mjs";
import { button, eventually, fromHeaderMenu, settled } from "./words.mjs";

/** @param {string} place */
const built = (place) => readFileSync(join(DIST, place), "utf8");

/**
 * Replaces each Latin letter outside braces with a Cyrillic one.
 * @param {string} text
 */
const pseudo = (text) => text.replace(/\{[^}]*\}|[a-z]/gi, (it) => (it.length > 1 ? it : String.fromCharCode(it.charCodeAt(0) + 0x3cf)));

const PSEUDO_WORDS = built("languages/en/words.txt").replace(/^([^#\n].*?: )(.*)$/gm, (_, name, text) => name + pseudo(text));

/**
 * Translates a lesson into the pseudo-language, following the manual's rules for translators.
 * @param {string} lesson
 */
function pseudoLesson(lesson) {
  const block = (text) =>
    (text.startsWith("```beats") ? text.replace(/^[^`\s].*/gm, pseudo) : text)
      .replace(/^((?:hint|miss|button|caption if [^:]*|twin[^:]*): )(.*)$/gm, (_, key, rest) => key + pseudo(rest))
      .replace(/(^(?:ring|harm|tally|outcome[^:]*): |; (?:good|bad|too few) = )([^=;\n]*)/gm, (_, key, words) => key + pseudo(words));
  return lesson.replaceAll("\n", "\0").replace(/```.*?```|\{[^}]*\}|[^`{]+/g, (part) => {
    const text = part.replaceAll("\0", "\n");
    return part.startsWith("```") ? block(text) : part.startsWith("{") ? text : pseudo(text);
  });
}

/**
 * Serves `files`, which maps paths to contents, as if they were in the site's folder.
 * @param {import("playwright-core").BrowserContext} context
 * @param {Record<string, string>} files
 */
async function put(context, files) {
  for (const [place, body] of Object.entries(files)) {
    await context.route((url) => url.pathname.endsWith(`/lightcone/${place}`), (route) => route.fulfill({ body, contentType: "text/html" }));
  }
}

/** Returns `problems` without the 404 errors for missing translation files. */
const unexpected = (problems) => problems.filter((it) => !/^status 404: .*\/languages\/|^console error: .* 404/.test(it));

const START = { guided: true, expectProblems: true };

pageTest("a partial translation falls back to English and cannot inject scripts", START, async ({ page, context, another, problems }) => {
  await eventually.deepEqual(() => page.evaluate(() => performance.getEntriesByType("resource").filter((it) => it.name.includes("languages/"))), []);
  const attack = '<img src="x" onerror="globalThis.attacked = true">';
  await put(context, {
    "languages/de/words.txt": `\ufefftop.course: Kurs\r\ntop.lab: Labor {x}\r\nlesson.said: ${attack} Gesagt: {what}\r\n`,
    "languages/de/lessons/thruster.md": built("lessons/thruster.md").replace(/^# .*/, "# Zwei Zündungen").replace(/^## /m, `## Auf Deutsch ${attack} `),
    "languages/de/recaps/time.md": `# Rückblick\n\n[Klick](javascript:alert(1)) ![Bild](x.png) ${attack}`,
  });
  const german = await another({ query: "?lang=de", hash: "#thruster" });
  await eventually.equal(() => german.locator("html").getAttribute("lang"), "de");
  await german.getByRole("heading", { name: `Auf Deutsch ${attack}` }).waitFor();
  await german.getByText("Zwei Zündungen").waitFor();
  await eventually.equal(() => german.title(), "Zwei Zündungen – Lightcone");
  const top = await german.locator(".site-header").textContent();
  assert.match(top, /Kurs/);
  assert.doesNotMatch(top, /Labor/);
  await german.locator("button.answer").first().click();
  await german.getByText(/img src.* Gesagt: /).waitFor();
  await eventually.equal(() => german.locator("img").count(), 0);

  await german.evaluate(() => (location.hash = "#course/time"));
  await german.getByText("Klick Bild").waitFor();
  await eventually.equal(() => german.locator("img, a[href^=javascript]").count(), 0);

  await german.evaluate(() => (location.hash = "#ghost"));
  await german.locator("button.answer").first().waitFor();
  const heading = /^## ([\w ]+)/m.exec(built("lessons/ghost.md"))[1];
  await german.getByRole("heading", { name: heading }).waitFor();
  assert.deepEqual(unexpected(problems), []);
});

pageTest("a site can set a default language, and a missing language is reported", { ...START, ...BLANK }, async ({ context, another, problems }) => {
  await put(context, { "": built("index.html").replace('<html lang="en">', '<html lang="de">'), "languages/de/words.txt": "front.title: Lernen" });
  for (const [query, lang, text] of [
    ["", "de", "Lernen"],
    ["?lang=en", "en", /^front\.title: (.*)/m.exec(built("words/en.txt"))[1]],
    ["?lang=fr", "en", "This page is shown in English because the translation could not be used: languages/fr/words.txt could not be loaded"],
    ["?lang=../x", "en", "must consist of letters, digits and hyphens"],
  ]) {
    const page = await another({ query, hash: "#home" });
    await page.locator(".forms").getByText(text).first().waitFor();
    await eventually.equal(() => page.locator("html").getAttribute("lang"), lang);
    await page.close();
  }
  assert.deepEqual(unexpected(problems), []);
});

test("the site's catalogue is the one that lint expects", (t) => {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-language-"));
  t.after(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "words.txt"), PSEUDO_WORDS);
  const { status, stdout } = spawnSync(CLI, ["lint", folder], { encoding: "utf8" });
  assert.match(stdout, /words\.txt: no problems/);
  assert.equal(status, 0);
});

/** Runs in the page. Records every string drawn on a canvas in `globalThis.written`. */
function watchCanvas() {
  const { fillText } = CanvasRenderingContext2D.prototype;
  globalThis.written = new Set();
  CanvasRenderingContext2D.prototype.fillText = function (text, ...place) {
    globalThis.written.add(text);
    return fillText.call(this, text, ...place);
  };
}

/** Runs in the page. Returns the text of all elements and canvases, excluding code and key names. */
function allTexts() {
  const texts = [document.title, ...globalThis.written];
  for (const element of document.querySelectorAll("body *:not(script, style, pre, pre *, code, code *, kbd, textarea)")) {
    texts.push(...["aria-label", "aria-valuetext", "title", "placeholder"].map((name) => element.getAttribute(name) ?? ""));
    texts.push(...[...element.childNodes].filter((node) => node.nodeType === Node.TEXT_NODE).map((node) => node.data));
  }
  return texts;
}

/** Words that are never translated: the product name, Roman numerals, file formats and units. */
const SAME = new Set(["Lightcone", "II", "III", "IV", "SVG", "CSV", "ms", "ns", "kB", "MB", "ppm", "kg"]);

/** The example search query, which is not translated because its keywords are identifiers. */
const SEARCH_EXAMPLE = "kind:receive node:G2 label:ack";

pageTest("no untranslated English appears on the main screens", { ...START, ...BLANK, before: watchCanvas }, async ({ context, another, problems }) => {
  await put(context, {
    "languages/qps/words.txt": PSEUDO_WORDS,
    "languages/qps/lessons/thruster.md": pseudoLesson(built("lessons/thruster.md")),
  });
  const page = await another({ query: "?lang=qps", hash: "#home" });
  const escaped = new Map();
  const look = async (screen, selector) => {
    await page.locator(selector).first().waitFor();
    await settled(page);
    for (const text of await page.evaluate(allTexts)) {
      if (text !== SEARCH_EXAMPLE && text.match(/[a-z]{2,}/gi)?.some((word) => !SAME.has(word)) && !escaped.has(text)) escaped.set(text, screen);
    }
  };
  const go = (hash) => page.evaluate((to) => (location.hash = to), hash);
  const click = (name) => button(page, pseudo(name)).first().click();

  await page.locator("#boot").waitFor({ state: "detached" });
  await look("front", ".play-invitation");
  await page.getByRole("switch").nth(1).click();
  await look("defences", ".play-defences .switch");
  await page.locator(".order").first().click();
  await look("order", ".play-event");
  await go("#course");
  await look("course", ".topic");
  await go("#thruster");
  await look("question", "button.answer");
  await page.locator("button.answer").first().click();
  await look("answer", ".said");
  await fromHeaderMenu(page, pseudo("Lab"));
  await look("Lab", ".to-world");
  await click("Tools");
  await look("Lab without tools", ".stage-effect");
  await click("Tools");
  for (const tab of await page.getByRole("tab").all()) {
    await tab.click();
    await look("tabs", ".to-world");
  }
  await page.locator(".to-world").click();
  await look("world", ".to-world");
  await page.locator(".to-diagram").click();
  for (const [screen, key] of [["inspector", "i"], ["table", "t"], ["measures", "g"], ["help", "?"]]) {
    await page.keyboard.press(key);
    await look(screen, screen === "help" ? "dialog[open]" : ".to-world");
  }
  await page.keyboard.press("Escape");
  await page.keyboard.press("Control+k");
  await look("palette", "dialog[open]");
  await page.keyboard.press("Escape");
  await go("#write=lamport");
  await click("Show a hint");
  await look("exercise", "dialog[open] .cm-content");

  const written = await page.evaluate(() => [...globalThis.written]);
  assert.ok(written.includes(pseudo("Vega")), "the canvas was not watched");
  assert.equal(escaped.size, 0, ["English has escaped:", ...[...escaped].map(([text, screen]) => `${screen}: ${text}`)].join("\n"));
  assert.deepEqual(unexpected(problems), []);
});

/** @param {string} catalogue */
const lines = (catalogue) => [...catalogue.matchAll(/^([^#\n].*?): (.*)$/gm)].map(([, name, text]) => ({ name, text }));

/** Lessons that together cover every kind of step. */
const KINDS = ["thruster", "fallacies", "crossed-letters", "ghost", "raft", "clock-sync", "gossip"];

for (const lesson of process.env.LIGHTCONE_LESSONS?.split(",") ?? (ALL ? KINDS : KINDS.slice(0, 1))) {
  pageTest(`\`words ${lesson}\` lists every string that the page shows in that lesson`, { ...START, ...BLANK, before: watchCanvas }, async ({ context, another }) => {
    // Tag each string with a zero-width character that encodes its index.
    const [all, first] = [lines(built("languages/en/words.txt")), 0xe1000];
    await put(context, { "languages/qps/words.txt": all.map(({ name, text }, nth) => `${name}: ${text}${String.fromCodePoint(first + nth)}`).join("\n") });
    const [page, shown] = [await another({ query: "?lang=qps", hash: `#${lesson}` }), new Map()];
    const look = async () => {
      await settled(page);
      for (const letter of (await page.evaluate(visibleTexts)).join("")) {
        const line = all[letter.codePointAt(0) - first];
        if (line) shown.set(line.text, line.name);
      }
    };
    for (const [nth, step] of steps(join(import.meta.dirname, "../.."), lesson).entries()) {
      await page.evaluate((to) => (location.hash = to), `#${lesson}/${step.id}`);
      await page.locator(`.steps button:nth-child(${nth + 1})[aria-current=step]`).waitFor({ state: "attached" });
      // Discard the text of the initial scene, which is drawn until the lesson has loaded.
      if (nth === 0) await page.evaluate(() => globalThis.written.clear());
      await look();
      if (step.mend) await editWrongly(page, look);
      const hint = page.locator(".hints:not([hidden]) button");
      if (!step.isGoal) await play(page, MOUSE, step);
      // Click through the hints. The last click shows the solution.
      else for (let left = 6; left > 0 && (await hint.count()); left--) await hint.last().click().then(look);
      await look();
    }
    const lanes = page.locator(".to-instrument:visible");
    if (await lanes.count()) await lanes.first().click().then(look);
    await page.keyboard.press("t").then(look);
    for (const opener of await page.locator(".site-header > button.icon").all()) {
      await opener.click().then(look);
      await page.keyboard.press("Escape");
    }
    const printed = lines(spawnSync(CLI, ["words", lesson], { encoding: "utf8" }).stdout);
    const lacking = [...shown].filter(([text]) => !printed.some((line) => line.text === text)).map(([, name]) => name);
    assert.deepEqual(lacking, [], "add these to src/cli/words/page.rs, or let play.rs find them");
    assert.ok(printed.length < 3 * shown.size, `one way through the lesson shows ${shown.size} of ${printed.length} lines`);
  });
}

/**
 * Opens the editor's search panel and then types invalid code, calling `look` after each action.
 *
 * @param {import("playwright-core").Page} page
 * @param {() => Promise<void>} look
 */
async function editWrongly(page, look) {
  const editor = code(page.locator(".program:has(textarea:not([readonly]))"));
  await editor.press("ControlOrMeta+f").then(look);
  await page.keyboard.press("Escape");
  await editor.type("oops");
  await eventually.ok(async () => (await editor.wrong()).length > 0);
  await look();
}

/** Runs in the page. Returns the text of the canvases and visible elements. */
function visibleTexts() {
  const elements = [...document.querySelectorAll("body *")].filter((it) => (it.closest("select, svg") ?? it).checkVisibility());
  const own = (it) => [...it.childNodes].filter((node) => node.nodeType === Node.TEXT_NODE).map((node) => node.data);
  const texts = elements.flatMap((it) => [...own(it), ...["aria-label", "aria-valuetext", "title"].map((name) => it.getAttribute(name) ?? "")]);
  return [document.title, ...globalThis.written, ...texts];
}
