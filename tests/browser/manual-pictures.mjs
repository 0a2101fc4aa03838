/*! Implements `cargo xtask manual-pictures`, which captures the manual's screenshots as `docs/pictures/NAME.webp`. */

import { readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { code } from "./editor.mjs";
import { INSTRUMENT_PICTURES } from "./instrument-pictures.mjs";
import { tapLastDot } from "./lab.mjs";
import { recordPlayground } from "./readme-animation.mjs";
import { MOUNT, launch, serve } from "./serve.mjs";
import { button, skipBeats, started } from "./words.mjs";

/** @typedef {import("playwright-core").Page} Page */

const inRepository = (/** @type {string} */ path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));

/** The screenshot size. `www/style/guide.css` reserves space with this aspect ratio. */
const VIEWPORT = { width: 1280, height: 800 };

/** A partial translation for the `languages` screenshot. */
const GERMAN = `top.step: Rätsel
top.draw: Zeichnen
top.course: Kurs
top.practice: Übungen
map.title: Der Kurs
map.core: Der Hauptweg
term.fallacies: Die acht Irrtümer
term.thruster: Wiederholung und Idempotenz
`;

/** Runs the checkout example, and loses the bank's reply. @param {Page} page */
async function losePayment(page) {
  await button(page, "Examples").click();
  await page.getByRole("menuitem", { name: "Paste Mermaid or PlantUML…" }).click();
  const guide = readFileSync(inRepository("docs/guide/running-a-diagram.md"), "utf8");
  await code(page).fill(guide.split("```")[1].replace("text\n", ""));
  await button(page, "Run").click();
  await page.locator(".finding").first().waitFor();
  await button(page, "“paid” from Bank to Shop").press("Enter");
  await page.getByRole("menuitem", { name: "Lose" }).click();
  // A focused message shows its keys.
  await page.locator(".of-message:focus").blur();
}

/** Enters an example in the sandbox, and searches for a failing run.
 * @param {Page} page @param {string} example @param {RegExp} loaded @param {RegExp} failure */
async function breakProgram(page, example, loaded, failure) {
  await code(page).fill(readFileSync(inRepository(example), "utf8"));
  await page.getByText(loaded).first().waitFor();
  await button(page, "Find a bug").click();
  await page.getByText(failure).first().waitFor();
}

/** Each screenshot's URL and optional setup function. @type {Record<string, [string, ((page: Page) => Promise<unknown>)?]>} */
const PICTURES = {
  playground: ["#home/paxos/rule", async (page) => writeFileSync(inRepository("docs/pictures/playground.gif"), await recordPlayground(page))],
  play: ["?embed#play", async (page) => {
    for (const name of ["The network is reliable", "Retry"]) await page.getByRole("switch", { name }).click();
    await button(page, "Play").click();
    await page.getByRole("status").getByText(/paid twice/).first().waitFor();
  }],
  step: ["#step/twice/d0.1.0-t0-d0.1.1", (page) => page.locator(".game .primary:visible").first().waitFor()],
  "step-oven": ["#step/oven", (page) => page.locator(".game").getByText("Turn off").first().waitFor()],
  draw: ["#draw", (page) => page.locator(".sketch .event").nth(3).click({ force: true })],
  "drawing-lost": ["#draw", losePayment],
  "drawing-retried": ["#draw", async (page) => {
    await losePayment(page);
    await page.getByRole("combobox", { name: "Retries" }).selectOption({ index: 1 });
  }],
  lab: ["#home/debris", (page) => page.getByRole("switch").first().click()],
  "lab-protocol": ["#home/two-phase-commit", (page) => page.getByRole("switch").first().click()],
  "lab-rule": ["#home/two-phase-commit", async (page) => {
    await page.getByRole("switch").first().click();
    await page.getByRole("combobox", { name: "If no decision arrives" }).selectOption({ label: "Abort alone" });
    await page.locator(".stage-caption", { hasText: /^Agreement is violated/ }).waitFor();
    await tapLastDot(page, "Vega");
    await page.getByRole("heading", { name: "Vega's timer expires" }).waitFor();
  }],
  "lab-tools": ["#home/two-phase-commit", (page) => button(page, "Tools").click()],
  "lab-embedded": ["?embed#home/debris"],
  lesson: ["#thruster"],
  "own-lesson": ["#teach", async (page) => {
    await page.getByLabel("Choose lesson files to check").setInputFiles(inRepository("examples/retries.md"));
    await page.evaluate(() => (location.hash = "#retries"));
    await page.getByRole("button", { name: /Twice/ }).click();
    await page.getByText(/Vega burned 2 times/).first().waitFor();
  }],
  practice: ["#practice/raft-logs/21"],
  "practice-vector": ["#practice/vector/7/small"],
  raft: ["#raft/summary"],
  sandbox: ["#sandbox", (page) => breakProgram(page, "examples/lock.txt", /^Lock's timer/, /2 nodes hold the lock/)],
  "sandbox-counter": ["#sandbox", (page) => breakProgram(page, "examples/increment.txt", /^Client's timer/, /counted twice(?!")/)],
  challenges: ["#challenges"],
  exercises: ["#write=lamport", async (page) => {
    await page.locator(".cm-content").getByText("struct").first().waitFor();
    await code(page).fill(readFileSync(inRepository("examples/lamport-wrong.txt"), "utf8"));
    await page.keyboard.press("ControlOrMeta+Enter");
    await page.locator("dialog[open] [aria-busy=false] :is(svg, canvas)").first().waitFor();
  }],
  teaching: ["#teach", async (page) => {
    for (const id of ["fallacies", "thruster"]) await page.locator(`input[value=${id}]`).check();
    await page.evaluate(() => scrollTo(0, 0));
  }],
  grading: ["#teach", async (page) => {
    await page.getByLabel("Choose lesson files to check").setInputFiles(inRepository("examples/module.zip"));
    await page.getByRole("button", { name: /CSV/ }).first().waitFor();
  }],
  publishing: ["?title=Week+3&lessons=thruster,puzzle-twice-break,puzzle-cache-fix,practice-vector#course", (page) => page.getByText(/0 of \d+/).first().waitFor()],
  install: ["#course"],
  languages: ["?lang=de#course"],
  ...INSTRUMENT_PICTURES,
};

const { values, positionals } = parseArgs({ allowPositionals: true, options: { page: { type: "string", default: inRepository("target/dist") } } });
const unknown = positionals.find((name) => !Object.hasOwn(PICTURES, name));
if (unknown) {
  console.error(`there is no picture "${unknown}". There are: ${Object.keys(PICTURES).join(", ")}`);
  process.exit(1);
}
const site = await serve(values.page);
const browser = await launch();
try {
  for (const name of positionals.length ? positionals : Object.keys(PICTURES)) {
    const [address, act] = PICTURES[name];
    const page = await browser.newPage({ viewport: VIEWPORT, reducedMotion: "reduce" });
    page.setDefaultTimeout(120_000);
    await page.addInitScript(skipBeats);
    await page.route("**/languages/de/words.txt*", (route) => route.fulfill({ body: GERMAN }));
    await page.goto(site.origin + MOUNT + address);
    await started(page);
    await act?.(page);
    // The README's animation needs no screenshot.
    if (name === "playground") {
      console.log("docs/pictures/playground.gif");
      await page.close();
      continue;
    }
    await page.mouse.move(0, 0);
    await page.waitForLoadState("networkidle");
    await page.waitForTimeout(1_500);
    // Playwright's screenshot API does not support WebP.
    const session = await page.context().newCDPSession(page);
    const { data } = await session.send("Page.captureScreenshot", { format: "webp", quality: 70 });
    writeFileSync(inRepository(`docs/pictures/${name}.webp`), data, "base64");
    console.log(`docs/pictures/${name}.webp`);
    await page.close();
  }
} finally {
  await Promise.all([browser.close(), site.close()]);
}
