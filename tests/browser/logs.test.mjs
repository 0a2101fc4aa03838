/*! Logs from elsewhere on the page: dropped, chosen and pasted; their errors, their executions, and the way back. */

import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { EXTENDED } from "./extended.mjs";
import { ALL, firstUnlessAll, journey, pageTest } from "./harness.mjs";
import * as sketch from "./sketch.mjs";
import { shownScene, tab, tools } from "./lab.mjs";
import { button, dialog, eventually, section, settled, status, step, turn, until } from "./words.mjs";

/** Alice asks Bob, who answers. */
const GOOD = 'alice {"alice":1}\nasks\nbob {"bob":1, "alice":1}\nanswers\nalice {"alice":2, "bob":1}\nhears\n';
/** Line 4 counts no further, and the first line is no event. */
const BAD = 'started at nine\nalice {"alice":1}\nbegins\nalice {"alice":1}\ngoes on\nbob {"bob":1}\nelsewhere\n';

/** Drops a file anywhere, as slowly as a hand. */
async function drop(page, name, text) {
  await page.evaluate(
    async ([name, text]) => {
      const data = new DataTransfer();
      data.items.add(new File([text], name));
      for (const kind of ["dragenter", "dragover", "drop"]) {
        const event = new DragEvent(kind, { dataTransfer: data, bubbles: true, cancelable: true });
        document.querySelector("main").dispatchEvent(event);
        await new Promise((done) => setTimeout(done, 100));
      }
    },
    [name, text],
  );
}

const log = (page) => page.getByRole("region", { name: "Log", exact: true });
const rows = (page) => page.getByRole("table", { name: "Events" }).locator("tbody tr");

async function openDialog(page) {
  await button(page, "Open").click();
  await page.getByRole("menuitem", { name: "Open a log…" }).click();
  const sheet = dialog(page, "Open a log");
  await sheet.waitFor();
  return sheet;
}

const then = journey("logs");

then("a file that is dropped takes the place of the run, and the session comes back", async ({ page, expectAccessible, screenshot }) => {
  await step(page, 3);
  const scene = await shownScene(page);
  const firstAxis = () => page.locator("label:has(> [name=axis])").first().textContent();
  assert.equal(await firstAxis(), "True time");
  await drop(page, "letters.log", GOOD);
  await log(page).getByRole("heading", { name: "letters.log" }).waitFor();
  await eventually.match(() => status(page), /letters\.log\. It has 3 events on 2 hosts, and 0 errors/);
  await log(page).getByText("Causally ordered pairs").waitFor();
  const facts = await log(page).locator("dl").innerText();
  assert.match(facts, /Events\s+3\s+Hosts\s+2\s+Arrows\s+2\s+Causally ordered pairs\s+3\s+Concurrent pairs\s+0\s+Longest causal chain\s+3/);
  for (const name of ["Step", "Run", "Share"]) await eventually.ok(() => button(page, name).isDisabled(), name);
  await eventually.ok(() => page.getByRole("slider", { name: "Time slider" }).isDisabled());
  await tab(page, "Switches");
  await eventually.equal(() => page.getByRole("switch", { name: "Latency is zero" }).count(), 0);
  await eventually.equal(() => page.locator(".scene h1").innerText(), "letters.log");
  await page.getByRole("region", { name: "Assumptions" }).getByText("has no settings to change").waitFor();
  await tab(page, "Log");
  await eventually.match(() => page.title(), /^letters\.log/);
  await page.keyboard.press(".");
  await eventually.match(() => status(page), /cannot be run/);
  await expectAccessible();
  await screenshot("log-good");
  // The table, the search and the inspector speak of the log.
  await tools(page);
  assert.equal(await firstAxis(), "Order", "the log has no times");
  await button(page, "Table").click();
  await eventually.equal(() => rows(page).count(), 3);
  await eventually.match(() => rows(page).last().innerText(), /alice receives “hears” from bob/);
  await button(page, "Table").click();
  await log(page).getByRole("button", { name: "Back to the simulation" }).click();
  await eventually.equal(() => shownScene(page), scene);
  await eventually.equal(() => turn(page), 3);
  await step(page);
  await eventually.equal(() => turn(page), 4);
});

then("errors are named with their lines and lead to their events", { alone: true }, async ({ page, expectAccessible, screenshot }) => {
  await drop(page, "bad.log", BAD);
  await log(page).getByRole("heading", { name: "1 error" }).waitFor();
  const error = log(page).getByRole("listitem").filter({ hasText: "non-monotone" });
  await eventually.match(() => error.innerText(), /^line 4 non-monotone: .*2/);
  await error.getByRole("button", { name: "line 4" }).click();
  await eventually.match(() => status(page), /alice · 2: alice has a local event “goes on”/);
  await log(page).getByText("1 line is not part of any event").click();
  await log(page).getByText("line 1", { exact: true }).waitFor();
  await expectAccessible({ include: "[role=tabpanel]" });
  await screenshot("log-bad");
});

then("a text is pasted, read with expressions, and refused by name", { alone: true }, async ({ page, expectAccessible, screenshot }) => {
  const sheet = await openDialog(page);
  // The check below covers the same dialog with its options expanded.
  if (EXTENDED) await expectAccessible();
  await button(sheet, "Open").click();
  await sheet.getByText("Choose a file, or paste its text.").waitFor();
  await sheet.getByRole("textbox", { name: "Or paste the text" }).fill("== one\n[a] x {\"a\":1}\n== two\n[b] y {\"b\":1}\n");
  await sheet.getByText("Parsing options").click();
  await screenshot("log-dialog");
  await expectAccessible({ include: "dialog[open]" });
  const parser = sheet.getByRole("textbox", { name: "Regular expression for an event" });
  await parser.fill("\\[(?<host>\\w+)\\] (?<event>\\w+)(?= )(?<clock>.*)");
  await button(sheet, "Open").click();
  await sheet.getByText(/looking ahead/).waitFor();
  await parser.fill("\\[(?<host>\\w+)\\] (?<event>\\w+) (?<clock>.*)");
  await sheet.getByRole("textbox", { name: "Regular expression that separates executions" }).fill("^== (?<trace>\\w+)$");
  await button(sheet, "Open").click();
  await log(page).getByRole("heading", { name: "Pasted text" }).waitFor();
  await eventually.match(() => status(page), /Pasted text, one\. It has 1 event on 1 host/);
  // Several executions, chosen from a list.
  const execution = log(page).getByRole("combobox", { name: "Execution to show (this log has 2)" });
  await execution.selectOption({ label: "two" });
  await until(async () => /two\. It has 1 event/.test(await status(page)), "the other execution is shown");
  await eventually.equal(() => execution.inputValue(), "1");
  await tools(page);
  await button(page, "Table").click();
  await eventually.match(() => rows(page).innerText(), /b has a local event “y”/);
  await button(page, "Table").click();
});

then("what is no log is refused with a way out, and can be tried again with an expression", { alone: true }, async ({ page }) => {
  await drop(page, "plain.txt", "one|two|{\"one\":1}\n");
  const sheet = dialog(page, "Open a log");
  await sheet.getByText(/plain\.txt: no event was found/).waitFor();
  await sheet.getByRole("textbox", { name: "Regular expression for an event" }).fill("(?<host>\\w+)\\|(?<event>\\w+)\\|(?<clock>.*)");
  await button(sheet, "Open").click();
  await log(page).getByRole("heading", { name: "plain.txt" }).waitFor();
  await settled(page);
  await eventually.ok(async () => !(await sheet.isVisible()));
});

then("a shape of one's own is looked for", { alone: true }, async ({ page, expectAccessible, screenshot }) => {
  await drop(page, "letters.log", GOOD);
  await log(page).getByRole("heading", { name: "letters.log" }).waitFor();
  await tools(page);
  await button(page, "Search…").click();
  const search = page.getByRole("dialog", { name: "Search" });
  await search.getByText("Custom message pattern").click();
  const shape = search.getByRole("textbox", { name: "Custom message pattern" });
  await shape.fill("x -> y: asks\nx = y");
  await shape.blur();
  await search.getByText(/^line 2, column/).waitFor();
  await shape.fill("x -> y: asks\ny -> x");
  await shape.blur();
  await search.getByText("1 event matches.").waitFor();
  await expectAccessible({ include: "dialog[open], [role=dialog]" });
  await button(search, "Next match").click();
  await eventually.match(() => status(page), /Match 1 of 1\. These events match the search pattern: alice · 1, bob · 1, alice · 2\./);
  await screenshot("drawn-shape");
  await page.keyboard.press("Escape");
});

then("a textbook's history is judged without times", { alone: true }, async ({ page }) => {
  await page.evaluate(() => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File(["A: W(x)1 R(y)0\nB: W(y)1 R(x)0"], "exam.txt"));
    document.dispatchEvent(new DragEvent("drop", { dataTransfer }));
  });
  await page.getByText(/^Linearizability cannot be checked, because this history has no call or response times/).waitFor();
  await eventually.match(() => page.locator("body").innerText(), /Sequential\s+✗ Violated.*\s+Causal\s+✓ The history satisfies/);
});

then("a figure follows what is typed, names its mistakes, and opens as a run", { alone: true }, async ({ page, expectAccessible, screenshot }) => {
  await section(page, "Draw").click();
  const sheet = page.getByRole("main", { name: "Draw" });
  const text = await sketch.openSource(page);
  await sheet.locator("svg title", { hasText: /^a on P/ }).first().waitFor({ state: "attached" });
  if (EXTENDED) await expectAccessible();
  await screenshot("figure");
  await text.fill("lanes a, b\na -> carl: hello");
  const mistake = sheet.getByRole("button", { name: "line 2, column 6" });
  await mistake.waitFor();
  await eventually.match(() => sheet.locator("#figure-mistakes").innerText(), /there is no lane "carl"; choose one of a, b/);
  await eventually.ok(() => sheet.getByText("Inspect as a log", { exact: true }).isDisabled());
  await mistake.click();
  await eventually.equal(() => sheet.locator("code-editor").getAttribute("data-scroll"), "[2]", "the editor goes to the line");
  await screenshot("figure-mistake");
  await sheet.getByText("Diagram syntax").click();
  await sheet.getByRole("heading", { name: "Messages" }).waitFor();
  await expectAccessible({ include: ".draw-source" });
  await text.fill("title Ping\na -> b: ping\nb -> a: pong");
  await sheet.locator("svg title", { hasText: /^Ping/ }).first().waitFor({ state: "attached" });
  const download = page.waitForEvent("download");
  await sketch.choose(page, "Export", "Download SVG");
  assert.equal((await download).suggestedFilename(), "Ping.svg");
  await sketch.choose(page, "More", "Inspect as a log");
  await log(page).getByRole("heading", { name: "Ping" }).waitFor();
  await tools(page);
  await button(page, "Table").click();
  await eventually.equal(() => rows(page).count(), 4);
  await screenshot("figure-as-run");
  // The text is still there for a change.
  await button(page, "Back to Draw").click();
  await eventually.match(() => sketch.source(page), /^title Ping/);
});

/** More than the reader takes in at a time. */
const long = (host) => Array.from({ length: 30_000 }, (_, nth) => `${host} {"${host}":${nth + 1}}\nworks on étape ${nth}\n`).join("");

for (const hasStreams of firstUnlessAll([true, false])) {
  pageTest(`long files come whole, ${hasStreams ? "with" : "without"} streams of bytes`, async ({ page }) => {
    const [worker, sheet] = await Promise.all([page.waitForEvent("worker"), openDialog(page)]);
    if (!hasStreams) await worker.evaluate(() => delete globalThis.ReadableStreamBYOBReader);
    const file = (host) => ({ name: `${host}.log`, mimeType: "text/plain", buffer: Buffer.from(long(host)) });
    await sheet.locator("input[type=file]").setInputFiles(["alice", "bob"].map(file));
    await sheet.locator("[type=submit]").click();
    await log(page).waitFor();
    await eventually.match(() => status(page), /60000 events on 2 hosts, and 0 errors\. The import skipped 0 lines/);
  });
}

if (ALL) pageTest("a file that is gone since it was chosen is named", async ({ page }) => {
  const folder = mkdtempSync(join(tmpdir(), "logs-"));
  const files = ["here.log", "gone.log"].map((name) => join(folder, name));
  for (const file of files) writeFileSync(file, long("alice"));
  const sheet = await openDialog(page);
  await sheet.locator("input[type=file]").setInputFiles(files);
  // The browser remembers the size from here on.
  await sheet.locator("input[type=file]").evaluate((input) => input.files[1].size);
  rmSync(files[1]);
  await sheet.locator("[type=submit]").click();
  await sheet.getByText(/^gone\.log: The browser can't read the file/).waitFor();
  rmSync(folder, { recursive: true });
});

if (ALL) pageTest("a file for which the reader has no room is refused", { expectProblems: true }, async ({ page }) => {
  const sheet = await openDialog(page);
  await sheet.locator("input[type=file]").evaluate((input) => {
    const data = new DataTransfer();
    data.items.add(new File(Array(3_000).fill(new Blob([new Uint8Array(1 << 20)])), "huge.log"));
    input.files = data.files;
  });
  await sheet.locator("[type=submit]").click();
  await sheet.getByText(/^huge\.log: .*out of memory/).waitFor();
});

if (ALL) pageTest("a log on a narrow page", { viewport: { width: 360, height: 740 }, colorScheme: "dark" }, async ({ page, expectAccessible, screenshot }) => {
  await drop(page, "bad.log", BAD);
  await page.getByRole("tab", { name: "Log" }).waitFor();
  await eventually.equal(() => page.getByRole("tab", { name: "Log" }).getAttribute("aria-selected"), "true");
  await log(page).getByRole("heading", { name: "bad.log" }).waitFor();
  await expectAccessible();
  await screenshot("log-narrow");
  const over = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  assert.ok(over <= 0, `${over} px too wide`);
});
