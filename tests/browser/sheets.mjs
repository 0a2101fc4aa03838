/*! Implements `cargo xtask sheets`, which makes contact sheets for lesson authors. Each frame is a screenshot of a state in
 * which a lesson waits for the learner. Also prints the elements that are not fully visible in each frame.
 */

import { mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { steps } from "./player.mjs";
import { playStep } from "./resting-frames.mjs";
import { MOUNT, launch, serve } from "./serve.mjs";
import { LAPTOP, PHONE, stepOutOfSight } from "./sight.mjs";
import { ENDING, LESSONS } from "./syllabus.mjs";
import { started } from "./waiting.mjs";

/** @typedef {{ name: string, words: string, image: Buffer }} Frame */

const ROOT = fileURLToPath(new URL("../..", import.meta.url));

/** Layouts keyed by viewport width: the viewport height, columns and frames per sheet, and frame width in pixels. */
const LAYOUTS = {
  1366: { height: LAPTOP.height, columns: 2, frames: 6, cell: 840 },
  1440: { height: 900, columns: 2, frames: 4, cell: 840 },
  390: { height: PHONE.height, columns: 4, frames: 8, cell: 390 },
};

const KNOWN = [...LESSONS, ENDING];

/** Parses the command line. Returns the options and the steps of each selected lesson. */
function readArguments() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      page: { type: "string", default: join(ROOT, "target/dist") },
      out: { type: "string", default: join(ROOT, "target/sheets") },
      width: { type: "string", default: "1366" },
      brief: { type: "boolean", default: false },
    },
  });
  if (!Object.hasOwn(LAYOUTS, values.width)) throw new Error("--width is 1366, 1440 or 390");
  const chosen = (positionals.length ? positionals : KNOWN).map((name) => {
    const [lesson, id] = name.split("/");
    if (!KNOWN.includes(lesson)) throw new Error(`there is no lesson "${lesson}". There are: ${KNOWN.join(", ")}`);
    const texts = readFileSync(join(ROOT, `www/lessons/${lesson}.md`), "utf8").split(/^## /m).slice(1);
    const all = steps(ROOT, lesson).map((step, place) => ({ ...step, place, text: texts[place] }));
    const some = all.filter((step) => !id || step.id === id);
    if (!some.length) throw new Error(`${lesson} has no step "${id}". It has: ${all.map((step) => step.id).join(", ")}`);
    return { lesson, steps: some, stem: `${name.replace("/", ".")}-${values.width}` };
  });
  return { ...values, layout: LAYOUTS[values.width], chosen };
}

/** Runs in a page: lays out one sheet. @param {{ cells: { title: string, source: string }[], columns: number, cell: number }} sheet */
async function layOut({ cells, columns, cell }) {
  document.body.style.cssText = `margin: 0; display: inline-grid; grid-template-columns: repeat(${columns}, ${cell}px); gap: 6px; background: #222; color: #fff; font: 16px/24px sans-serif`;
  document.body.replaceChildren();
  for (const { title, source } of cells) {
    const image = Object.assign(new Image(cell), { src: source });
    document.body.appendChild(document.createElement("div")).append(title, image);
    await image.decode();
  }
}

/**
 * Replaces one lesson's output files: the contact sheets, the full-size frames and a transcript of their text.
 *
 * @param {import("playwright-core").Page} blank
 * @param {ReturnType<typeof readArguments>} options
 * @param {string} stem
 * @param {Frame[]} frames
 */
async function write(blank, { out, layout }, stem, frames) {
  for (const folder of [out, join(out, "frames")]) {
    mkdirSync(folder, { recursive: true });
    for (const file of readdirSync(folder)) if (file.startsWith(`${stem}-`)) rmSync(join(folder, file));
  }
  frames.forEach(({ image }, nth) => writeFileSync(join(out, "frames", `${stem}-${nth + 1}.jpg`), image));
  const all = frames.map(({ name, image }, nth) => ({ title: `${nth + 1}. ${name}`, source: `data:image/jpeg;base64,${image.toString("base64")}` }));
  const count = Math.ceil(all.length / layout.frames);
  for (let nth = 0; nth < count; nth++) {
    await blank.evaluate(layOut, { ...layout, cells: all.slice(nth * layout.frames, (nth + 1) * layout.frames) });
    await blank.screenshot({ path: join(out, `${stem}-${nth + 1}.jpg`), fullPage: true });
  }
  writeFileSync(join(out, `${stem}.txt`), frames.map(({ words }, nth) => `${all[nth].title}\n${words}\n`).join("\n"));
  console.log(`${join(out, stem)}: ${frames.length} frames on ${count} sheets`);
}

/** @param {ReturnType<typeof readArguments>} options */
async function main(options) {
  const site = await serve(options.page);
  const browser = await launch();
  try {
    const isPhone = options.width === "390";
    const blank = await browser.newPage();
    const page = await browser.newPage({ viewport: { width: Number(options.width), height: options.layout.height }, hasTouch: isPhone, reducedMotion: "reduce" });
    page.setDefaultTimeout(120_000);
    await page.goto(`${site.origin}${MOUNT}#course`);
    await started(page);
    for (const { lesson, steps, stem } of options.chosen) {
      /** @type {Frame[]} */
      const frames = [];
      for (const step of steps) {
        const take = async (/** @type {string} */ name) => {
          const words = await page.evaluate(() => document.querySelector("main").innerText.replace(/\s+/g, " "));
          const faults = step.win ? [] : await stepOutOfSight(page, !/^(asked|quiz \d+)$/.test(name));
          for (const fault of faults) console.log(`${lesson}/${step.id}, ${name}: ${fault}`);
          frames.push({ name: `${lesson}/${step.id}, ${name}`, words, image: await page.screenshot({ type: "jpeg" }) });
        };
        await playStep(page, lesson, step, take, options.brief).catch((error) => {
          console.error(`${lesson}/${step.id} was not played to its end: ${error.message}`);
          process.exitCode = 1;
          return take("NOT PLAYED TO ITS END");
        });
      }
      await write(blank, options, stem, frames);
    }
  } finally {
    await Promise.all([browser.close(), site.close()]);
  }
}

try {
  await main(readArguments());
} catch (error) {
  console.error(error.message);
  process.exitCode = 1;
}
