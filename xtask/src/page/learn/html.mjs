/*! Renders the static, script-free lesson pages, glossary and index. `src/pack/previews.rs` later adds Open Graph tags from
 * each page's title and description, and fills in the URL of its link to the index.
 */

import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { sections, terms } from "./glossary.mjs";
import { escape, image, link } from "./markup.mjs";
import { notes } from "./notes.mjs";

/** @typedef {import("./lessons.mjs").Lesson} Lesson */
/** @typedef {import("./glossary.mjs").Placed} Placed */

const STYLE = readFileSync(new URL("style.css", import.meta.url), "utf8");
const POLICY = `default-src 'none'; style-src 'self' 'sha256-${createHash("sha256").update(STYLE).digest("base64")}'; img-src 'self'; base-uri 'none'; form-action 'none'`;

/**
 * Returns the desktop and phone sizes of a lesson's picture. Problems and puzzles have few events and need less space.
 *
 * @param {string} id
 */
export const sizes = (id) => [/^(practice|puzzles|lab)-/.test(id) ? [660, 400] : [790, 604], [356, 520]];

/** The lesson that teaches each kind of problem. The problem's page cites that lesson's sources. */
const TAUGHT_IN = {
  lamport: "clock-sync",
  vector: "clock-sync",
  arrows: "clock-sync",
  relation: "crossed-letters",
  construct: "crossed-letters",
  cut: "audit",
  snapshot: "audit",
  delivery: "answer-first",
  broadcast: "answer-first",
  holdback: "answer-first",
  history: "promises",
  "raft-logs": "raft-commit",
};

/** Approximate length at which search engines and chat apps truncate a description. */
const DESCRIPTION = 200;

/**
 * Returns the rows of a lesson's summary card as HTML values, keyed by label.
 *
 * @param {Lesson} lesson
 * @returns {Record<string, string[]>}
 */
function summary(lesson) {
  const card = lesson.steps.map(({ text }) => /<dl class="summary\b[^>]*>(.*)<\/dl>/s.exec(text)?.[1]).findLast(Boolean) ?? "";
  const rows = card.split("<dt>").slice(1).map((row) => row.split("</dt>"));
  return Object.fromEntries(rows.map(([label, values]) => [label, [...values.matchAll(/<dd>(.*?)<\/dd>/gs)].map(([, value]) => value)]));
}

/**
 * Extracts the first sentences of some HTML for use as an attribute value.
 *
 * @param {string} html
 */
function description(html) {
  const sentences = html.replace(/<[^>]*>/g, "").replace(/\s+/g, " ").replaceAll('"', "&quot;").trim().split(/(?<=[.?!]) /);
  const first = (count) => sentences.slice(0, count).join(" ");
  return first(Math.max(1, sentences.findLastIndex((_, nth) => first(nth + 1).length <= DESCRIPTION) + 1));
}

/**
 * Returns the content that depends on the kind of page: the Lab, a lesson, the ending, a challenge, a kind of problem, a
 * puzzle or a puzzle set. `group` and `kind` are plain text, and the other texts are HTML.
 *
 * @param {Lesson} lesson
 */
export function about(lesson) {
  const { id, minutes, steps, puzzle } = lesson;
  const title = escape(lesson.title);
  if (lesson.lab) {
    return {
      group: "The Lab",
      kind: "Lab · step, draw and toggle",
      subtitle: "Four satellites, eight fallacies and three clocks in one picture.",
      claim: "Vega sees debris that is heading for Draco. Switch a fallacy off, watch the light cone of the warning shrink, and draw the one message that saves Draco. Then find out which clock could have told.",
      caption: `With latency: ${escape(lesson.lab.caption)}`,
      way: ["home/debris", "Open the Lab"],
      after: ["fallacies", "clock-sync"],
    };
  }
  if (puzzle) {
    // Omit the puzzle's sources and lesson, which would reveal the bug.
    return {
      group: "Puzzles",
      kind: "Puzzle · you are the network",
      subtitle: "Break a small protocol, and then fix it.",
      claim: `<b>${puzzle.goal}</b> ${puzzle.text.replace(/<\/?p>/g, " ")}`,
      caption: "Here nothing goes wrong. Find a run in which it does.",
      way: [`step/${puzzle.id}`, "Play the puzzle"],
      after: [],
    };
  }
  if (lesson.rule) {
    const kind = id.slice("practice-".length);
    if (!TAUGHT_IN[kind]) throw new Error(`xtask/src/page/learn/html.mjs: add the kind ${kind} to TAUGHT_IN`);
    return {
      group: "Exercises",
      kind: "Exercise · marked automatically",
      subtitle: "Generated exam questions, as many as you like. Each mistake is explained in the picture.",
      // Each `construct` task has a different rule, so use a general description.
      claim: kind === "construct" ? "Draw a run that has a given property. Any such run is right." : escape(lesson.rule),
      caption: `Solved: ${escape(lesson.task)}`,
      way: [`practice/${kind}`, "Solve a problem"],
      after: [TAUGHT_IN[kind]],
    };
  }
  if (lesson.bugs.length === steps.length) {
    const linked = ({ name, text }) => [/<a href="http[^>]*>/.exec(text) ?? []].flat().map((link) => `${link}${name}</a>`);
    return {
      group: "Puzzles",
      kind: `${steps.length} ${steps.length === 1 ? "puzzle" : "puzzles"} · ${minutes} min`,
      subtitle: "Each puzzle is a small protocol with a known bug. Break it, and choose the fix that holds.",
      claim: `You are the network, and choose the order in which messages arrive. ${steps[0].heading}`,
      caption: "The first puzzle, solved.",
      way: [`step/${steps[0].id}`, "Play the puzzles"],
      after: [],
      sources: lesson.bugs.flatMap(linked),
    };
  }
  if (id === "five-outcomes") {
    return {
      group: "Lessons",
      kind: `The final test · ${minutes} min`,
      subtitle: title,
      claim: "A new case for each outcome of the module: a fallacy in code, the choice of a clock, vector stamps, PACELC, and a vendor's claim.",
      way: [id, "Answer the questions"],
      after: ["code-review", "stopwatch", "clock-sync", "two-questions", "vendor"],
    };
  }
  // A teacher may have removed the summary card.
  const claim = summary(lesson)["Key idea"]?.[0] ?? (steps[0].text.replace(/<\/?p>/g, " ") || steps[0].heading);
  if (lesson.after.length > 0) {
    return { group: "Challenges", kind: `Challenge in Rust · ${minutes} min`, subtitle: title, claim: `${steps[0].heading} ${claim}`, way: [id, "Take the challenge"], after: lesson.after };
  }
  return { group: "Lessons", kind: `Interactive lesson · ${minutes} min`, subtitle: title, claim, way: [id, "Start the lesson"], after: [] };
}

/** @param {string} title @param {string} tag @param {string[]} items */
const list = (title, tag, items = []) =>
  items.length > 0 ? `<section><h2>${title}</h2><${tag}>${items.map((item) => `<li>${item}</li>`).join("\n")}</${tag}></section>` : "";

/**
 * Returns a section with the rows of the key idea that follow its first row, which opens the page.
 *
 * @param {string[]} rows
 */
function details(rows = []) {
  const blocks = rows.slice(1).map((row) => (/^<[ou]l\b/.test(row) ? row : `<p>${row}</p>`));
  return blocks.length > 0 ? `<section><h2>The key idea in detail</h2>${blocks.join("\n")}</section>` : "";
}

/**
 * @param {Lesson} lesson with a picture for each of `sizes`
 * @param {Lesson[]} all
 * @param {Placed[]} entries the glossary entries
 * @param {string} sheet the name of the site's style sheet
 * @param {Record<string, string>} words the site's UI strings
 */
export function page(lesson, all, entries, sheet, words) {
  const { kind, subtitle, claim, caption, way, after, sources: own } = about(lesson);
  const before = after.map((id) => all.find((it) => it.id === id));
  const card = summary(lesson);
  const sources = own ?? card.Sources ?? [...new Set(before.flatMap((it) => summary(it).Sources ?? []))];
  const [wide, tall] = lesson.pictures;
  const pictures = wide === tall ? image(wide, "is-only", lesson.term) : image(wide, "is-wide", lesson.term) + image(tall, "is-tall", lesson.term);
  const main = `<main class="learn">
<div class="learn-lead">
<p class="learn-kind">${escape(kind)}</p>
<h1>${escape(lesson.term)}</h1>
<p class="muted">${subtitle}</p>
<p class="learn-claim">${claim}</p>
<a class="learn-way" href="#${way[0]}">${way[1]} →</a>
</div>
<figure>${pictures}${caption ? `<figcaption>${caption}</figcaption>` : ""}</figure>
${notes(lesson, lesson.bugs.length > 0 ? "step" : lesson.id)}
${terms(lesson, entries)}
<div class="learn-more">
${list("Rules", "ol", lesson.puzzle?.rules)}
${list(lesson.lab ? "Lessons" : "Learn it first", "ul", before.map((it) => link(it.id, escape(it.term))))}
<div>${details(card["Key idea"])}${Object.entries(card).filter(([label]) => !["Key idea", "Sources"].includes(label)).map(([label, values]) => list(label, "ul", values)).join("")}</div>
${list("Sources", "ul", sources)}
</div>
</main>`;
  const part = lesson.puzzle ?? lesson.lab;
  const partOf = part ? `<meta name="lightcone-part-of" content="${part.lesson}">` : "";
  return whole({ site: "../../", title: lesson.term, claim, mark: partOf + madeFrom(lesson.file), main, foot: toList(words) }, sheet, words);
}

/**
 * Returns a tag with the source file's hash, which lets the packer remove a page whose source was edited.
 * @param {Buffer} file
 */
const madeFrom = (file) => `<meta name="lightcone-lesson" content="${createHash("sha256").update(file).digest("hex").slice(0, 16)}">`;

/** @param {Record<string, string>} words */
const toList = (words) => ` <a data-learn hidden>${escape(words["front.overview"])}</a>`;

/** Description of the glossary page. */
const GLOSSARY = "The terms of distributed systems, each with its meaning, its other names, and the lessons that teach it.";

/**
 * @param {Placed[]} entries
 * @param {Buffer} file the glossary's source
 * @param {string} sheet the name of the site's style sheet
 * @param {Record<string, string>} words the site's UI strings
 */
export function glossary(entries, file, sheet, words) {
  const title = words["ways.glossary"];
  const main = `<main class="learn learn-list">
<div class="learn-lead"><h1>${escape(title)}</h1><p class="learn-claim">${GLOSSARY}</p></div>
${sections(entries)}
</main>`;
  const mark = `<meta name="lightcone-source" content="glossary.md">${madeFrom(file)}`;
  return whole({ site: "../../", title, claim: GLOSSARY, mark, main, foot: toList(words) }, sheet, words);
}

/**
 * Renders the index of all pages. When the packer removes a lesson's page, it also removes that lesson's line here.
 *
 * @param {Lesson[]} all
 * @param {string} sheet the name of the site's style sheet
 * @param {Record<string, string>} words the site's UI strings
 */
export function index(all, sheet, words) {
  /** @type {Record<string, string[]>} */
  const groups = { "To look up": [`<li class="learn-entry"><a href="glossary/">${escape(words["ways.glossary"])}</a><p>${GLOSSARY}</p></li>\n`] };
  groups["The module"] = [
    ["course", "The course map", "Three parts with their lessons, puzzles and chapters, and then the project."],
    ["home/debris", "The project in the Lab", "Eight tasks on four satellites, one for each fallacy of distributed computing."],
    ["write=lamport", "The project in Rust", "Implement a Lamport clock, a vector clock, and a replica that keeps concurrent writes."],
  ].map(([to, name, says]) => `<li class="learn-entry">${link(to, name)}<p>${says}</p></li>\n`);
  for (const lesson of all) {
    const { group, claim } = about(lesson);
    (groups[group] ??= []).push(`<li class="learn-entry"><a href="${lesson.id}/">${escape(lesson.term)}</a><p>${description(claim)}</p></li>\n`);
  }
  const title = words["front.overview"];
  const claim = "What goes wrong in distributed systems, and what helps. A lesson's page has its notes with their pictures and answers, and leads into the simulator.";
  const main = `<main class="learn learn-list">
<div class="learn-lead"><h1>${escape(title)}</h1><p class="learn-claim">${claim}</p></div>
${Object.entries(groups).map(([group, entries]) => `<section class="learn-group"><h2>${group}</h2><ul>\n${entries.join("")}</ul></section>`).join("\n")}
</main>`;
  return whole({ site: "../", title, claim, mark: '<meta name="lightcone-lessons">', main, foot: "" }, sheet, words);
}

/**
 * Renders a complete page, including its head, header and footer.
 *
 * @param {{ site: string, title: string, claim: string, mark: string, main: string, foot: string }} parts `site` is the site's relative
 *   URL, `title` is plain text, and the rest is HTML. The packer identifies the page by `mark`.
 * @param {string} sheet
 * @param {Record<string, string>} words
 */
function whole({ site, title, claim, mark, main, foot }, sheet, words) {
  const body = `<header class="site-header">
<a class="to-front" href="${site}"><span class="brand"><svg width="24" height="24" viewBox="0 0 24 24" aria-hidden="true"><path class="past" d="M1 2v20l11-10z"/><path d="M23 2v20L12 12z"/></svg>Lightcone</span></a>
<nav class="sections">${link("course", escape(words["top.course"]))}${link("practice", escape(words["practise.title"]))}</nav>
</header>
${main}
<footer class="learn-foot">${link("home", "Lightcone")}: ${escape(words["front.pitch"])}${foot}</footer>`;
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${escape(title)} · Lightcone</title>
<meta name="description" content="${description(claim)}">
${mark}
<link rel="icon" href="${site}icon.svg" type="image/svg+xml">
<link rel="stylesheet" href="${site}${sheet}">
<style>${STYLE}</style>
</head>
<body>
${body.replaceAll(' href="#', ` href="${site}#`)}
</body>
</html>
`;
}
