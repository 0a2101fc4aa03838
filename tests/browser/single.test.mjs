/*! Tests the single-file build, opened from an otherwise empty folder. A request for any other resource fails the test. */

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after } from "node:test";
import { code } from "./editor.mjs";
import { answer, openHandIn, saved } from "./hand-in.mjs";
import { ALL, CLI, DOWNLOADS, journey, pageTest } from "./harness.mjs";
import { tab } from "./lab.mjs";
import { GAP } from "./solutions.mjs";
import { at, button, dialog, scene, share, step, until } from "./words.mjs";

const folder = mkdtempSync(join(tmpdir(), "lightcone stick "));
const file = join(folder, "week 3.html");
copyFileSync(join(DOWNLOADS, "lightcone.html"), file);
after(() => rmSync(folder, { recursive: true }));

const then = journey("the single file", { file, guided: true });

then("a lesson step is played, and is still there after a reload", async ({ page, screenshot }) => {
  await screenshot("single-front");
  await page.evaluate(() => (location.hash = "#thruster/start"));
  const lesson = readFileSync(new URL("../../www/lessons/thruster.md", import.meta.url), "utf8");
  const [, right] = /^- \*\*(.+)\*\*$/m.exec(lesson);
  await page.locator(".answers").getByText(right, { exact: true }).click();
  await page.locator(".said").getByText(/Right/).waitFor();
  const first = page.url();
  await page.getByRole("button", { name: /^Next/ }).first().click();
  await until(() => page.url() !== first, "the next step in the address");
  const heading = await page.locator("#step-heading").innerText();
  await page.reload();
  await until(async () => (await page.locator("#step-heading").innerText()) === heading, "the same step");
});

then("search and chapters work, and the course map does not link to the notes, which the file omits", { hash: "#course", waitFor: ".module" }, async ({ page }) => {
  await page.getByRole("link", { name: "Practice problems" }).waitFor();
  assert.equal(await page.locator('a[href*="learn/"]').count(), 0);
  await page.getByRole("searchbox").fill("GC pause");
  await page.locator('.found-lessons a[href="#ghost/wakes-up"]').waitFor();
  await page.getByRole("searchbox").fill("vector clocks");
  await page.locator(".found-sections a").first().click();
  await page.locator(".chapter-picture svg").first().waitFor();
});

then("a puzzle gives a hint and accepts the suggested move", { hash: "#step/oven", waitFor: ".game-target" }, async ({ page }) => {
  await button(page, "Hint").click({ clickCount: 2 });
  await page.locator(".game-target.is-hinted").click();
  await page.getByText("1 move · target: 2").waitFor();
});

then("a custom fix is checked for counterexamples", { hash: "#step/commit/d1.0.0-d1.2.0-d0.1.0-d2.1.0-d1.0.1-t2/own" }, async ({ page }) => {
  await page.locator("code-editor .cm-content").waitFor();
  await button(page, "Test the fix").click();
  await page.getByText("The network broke your fix.").waitFor();
});

then("an exercise is judged", { hash: "#write=lamport" }, async ({ page }) => {
  const sheet = dialog(page, "Rust exercises");
  await sheet.getByText("Not written yet.").waitFor();
  const given = await code(sheet).text();
  await code(sheet).fill(given.replace(GAP, "self.time += 1; self.time").replace(GAP, "self.time = self.time.max(seen) + 1; self.time"));
  await sheet.getByText(/^Done. Your code passed every test/).waitFor();
});

if (ALL) pageTest("editing a sandbox program updates its run", { file, hash: "#sandbox" }, async ({ page }) => {
  await page.getByText("No assertion failed in this run.").waitFor();
  const [, program] = /^```program\n([^]*?)^```$/m.exec(readFileSync(new URL("../../examples/counter.md", import.meta.url), "utf8"));
  await code(page).fill(program.replace("self.count += 1", "self.count += 2"));
  await page.locator(".program-verdict").getByText(/counted twice/).waitFor();
});

if (ALL) pageTest("a log is read", { file }, async ({ page }) => {
  await button(page, "Open").click();
  await page.getByRole("menuitem", { name: "Open a log…" }).click();
  const sheet = dialog(page, "Open a log");
  const buffer = Buffer.from('alice {"alice":1}\nasks\nbob {"bob":1, "alice":1}\nanswers\n');
  await sheet.locator("input[type=file]").setInputFiles({ name: "letters.log", mimeType: "text/plain", buffer });
  await button(sheet, "Open").click();
  await page.getByRole("status", { name: "What happened" }).getByText(/letters\.log\. It has 2 events on 2 hosts, and 0 errors/).waitFor();
});

if (ALL) pageTest("the fault matrix is computed in workers", { file }, async ({ page }) => {
  await tab(page, "Setup");
  await button(page, "Fault matrix…").click();
  await button(page, "Start").click();
  await page.locator("td[data-level]:not([data-level=unknown])").nth(5).waitFor();
  assert.ok(page.workers().length > 0);
  await button(page, "Stop").click();
});

if (ALL) pageTest("a bug in Raft is found in a worker and narrated", { file }, async ({ page }) => {
  await scene(page, "raft");
  await tab(page, "Setup");
  await page.getByRole("combobox", { name: "Bug" }).selectOption({ label: "vote not persisted" });
  await tab(page, "Lesson");
  await button(page, "Find a bug").click();
  await page.getByText(/^The shortest counterexample found takes/).waitFor();
  await button(page, "Next sentence").click();
  await page.locator(".stage-caption").getByText(/votes for/).waitFor();
});

const permissions = ["clipboard-read", "clipboard-write"];
if (ALL) pageTest("a share link omits the local folder, and opens when pasted into the page", { file, permissions }, async ({ page, another, screenshot }) => {
  await step(page, 3);
  const { link, fragment, hash } = await share(page);
  assert.match(link, /^week%203\.html#v2:/);
  const replayed = (link) => execFileSync(CLI, ["run", "--link", link], { encoding: "utf8" });
  assert.equal(replayed(link), replayed(fragment));
  await page.getByRole("button", { name: "Share" }).click();
  await page.getByText("from a copy of that file, then paste the link anywhere").waitFor();
  await screenshot("single-share");
  await button(page, "Copy link").click();
  await page.getByText("Copied.").waitFor();

  const other = await another({ hash: "#thruster/start" });
  await other.locator("#step-heading").waitFor({ state: "attached" });
  await other.keyboard.press("ControlOrMeta+V");
  await at(other, 3);
  assert.equal((await share(other)).hash, hash);

  await other.evaluate(() => navigator.clipboard.writeText("https://school.example/lightcone/#draw"));
  await other.keyboard.press("ControlOrMeta+V");
  await until(() => other.url().endsWith("#draw"), "the link of a site is opened in the file");
});

if (ALL) pageTest("the Content Security Policy allows no external source and is enforced", { file, expectProblems: true }, async ({ page, problems }) => {
  const policy = await page.locator("meta[http-equiv=Content-Security-Policy]").getAttribute("content");
  assert.match(policy, /^default-src 'none'/);
  assert.doesNotMatch(policy, /'self'|unsafe-inline|'unsafe-eval'|https?:|file:|\*|script-src[^;]*(blob|data):/);
  assert.deepEqual(problems, []);
  await page.evaluate(() => document.body.append(Object.assign(new Image(), { src: "beside.png" })));
  await until(() => problems.some((problem) => problem.includes("content policy violated: img-src")), "a violation");
});

if (ALL) pageTest("these tests notice a request for a neighbouring file", { file, expectProblems: true }, async ({ page, problems }) => {
  await page.goto(new URL("beside.html", page.url()).href).catch(() => {});
  assert.ok(problems.some((problem) => /^request to .*beside\.html$/.test(problem)), JSON.stringify(problems));
});

if (ALL) pageTest("a dropped lesson with a figure is played, and a hand-in is saved", { file, guided: true, hash: "#course" }, async ({ page }) => {
  await page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "rumour.md"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, readFileSync(new URL("../../examples/rumour.md", import.meta.url), "utf8"));
  await page.locator(".step-figure svg text", { hasText: "doubts" }).waitFor();
  await answer(page, "No");
  const sheet = await openHandIn(page);
  await sheet.getByLabel("Your name").fill("Ada");
  assert.match((await saved(button(sheet, "Save the file"))).text, /^lesson rumour$/m);
});

then("the playground runs", { hash: "#play", waitFor: ".play-world", reducedMotion: "no-preference" }, async ({ page }) => {
  await page.getByRole("switch", { name: "Latency is zero" }).click();
  await page.getByRole("button", { name: /^Order \d+: late/ }).first().waitFor();
});

then("the Lab's first scene runs, and so does its harness", { hash: "#home/debris", waitFor: ".is-debris", reducedMotion: "reduce" }, async ({ page }) => {
  await page.getByRole("switch").first().click();
  await page.locator(".debris-sheet .burst").waitFor();
  await button(page, "Test the clocks").click();
  await button(page, "Show the first failure").first().waitFor();
});
