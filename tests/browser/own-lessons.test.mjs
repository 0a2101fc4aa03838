/*! Tests custom lessons, either dropped on the page or hosted with the site and a course list. */

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { EXTENDED } from "./extended.mjs";
import { answer, openHandIn, savedHandIn } from "./hand-in.mjs";
import { BLANK, CLI, journey, pageTest } from "./harness.mjs";
import { MOUNT } from "./serve.mjs";
import { button, dialog, eventually, started, until } from "./words.mjs";

const GUIDED = { guided: true };
const HOSTED = { ...GUIDED, ...BLANK };
const sample = (name) => readFileSync(new URL(`../../examples/${name}`, import.meta.url), "utf8");
const RETRIES = sample("retries.md");
const heading = (page, name) => page.getByRole("heading", { name }).waitFor();
const address = (page, hash) => until(() => new URL(page.url()).hash === hash, `the address ${hash}`);
const utf16 = (text) => Buffer.from(`\ufeff${text.replaceAll("\n", "\r\n")}`, "utf16le");

function drop(page, name, content) {
  return page.evaluate(
    ([name, bytes]) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([new Uint8Array(bytes)], name));
      document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
    },
    [name, [...Buffer.from(content)]],
  );
}

/** Serves `files` as part of the site and opens the page at `hash`. The test must start with `HOSTED`. */
async function host({ page, context }, files, hash) {
  for (const [name, body] of Object.entries(files)) {
    await context.route((url) => decodeURIComponent(url.pathname).endsWith(`/${name}`), (route) => route.fulfill({ body }));
  }
  await page.goto(new URL(MOUNT + hash, page.url()).href);
}

const then = journey("dropped files", GUIDED);

then("the manual's example lesson can be dropped, played, reloaded and removed", async ({ page, expectAccessible }) => {
  await drop(page, "Übung 3.md.txt", utf16(RETRIES));
  await page.getByText("Übung 3.md.txt: no problems").waitFor();
  await button(page, "Twice").click();
  await page.getByText("Vega burned 2 times").waitFor();
  await button(page, "Next").click();
  await address(page, "#%C3%BCbung-3/mend");
  await page.reload();
  await heading(page, "Make Vega burn only once");
  await page.locator(".controls select").selectOption({ index: 1 });
  await page.getByText("Goal reached").waitFor();
  await button(page, "Next").click();
  await heading(page, "What to take along");
  await button(page, "Next").click();
  await page.getByRole("link", { name: /Why retries need keys.*done/ }).waitFor();
  if (EXTENDED) await expectAccessible();
  page.once("dialog", (question) => question.accept());
  await button(page, "Remove Why retries need keys").click();
  await page.getByRole("heading", { name: "Your lessons" }).waitFor({ state: "detached" });
  await eventually.deepEqual(() => page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes("own-lesson"))), []);
});

then("a dropped file gets the same lint report as in the CLI, and its HTML is escaped", async ({ page, expectAccessible }) => {
  const markup = "<img src=x onerror=alert(1)>";
  const text = RETRIES.replace("- Once", "- **Once**").replace("**Twice**", "Twice").replace("Kourou commands", markup).replace("need keys", markup);
  const folder = mkdtempSync(join(tmpdir(), "lightcone-own-"));
  writeFileSync(join(folder, "wrong.md"), text);
  const printed = spawnSync(CLI, ["lint", "wrong.md"], { cwd: folder, encoding: "utf8" }).stdout.trim().split("\n");
  rmSync(folder, { recursive: true });
  await drop(page, "wrong.md", text);
  const report = dialog(page, "Lesson file check");
  await report.getByText("line 9: error: the run shows answer 2").waitFor();
  const rows = (await report.getByRole("listitem").allInnerTexts()).map((row) => `wrong.md, ${row}`);
  await eventually.deepEqual(async () => [...rows, await report.locator("h3").innerText()], printed);
  await expectAccessible({ include: "dialog[open]" });
  await button(report, "Open the lesson").click();
  await page.getByText(`${markup} one burn`).waitFor();
  await eventually.equal(() => page.locator("img").count(), 0);

  // A file that cannot be parsed leaves the lesson unchanged, and a corrected file replaces it.
  await drop(page, "wrong.md", RETRIES.replace("until: decide", "till: decide"));
  await report.getByText("The lesson was not opened").waitFor();
  await page.keyboard.press("Escape");
  await page.getByText(`${markup} one burn`).waitFor();
  page.once("dialog", (asked) => asked.accept());
  await drop(page, "wrong.md", RETRIES);
  await page.getByText("Kourou commands one burn").waitFor();
});

then("dropped files are read in UTF-16, and refused with the remedy in a code page", async ({ page }) => {
  const log = 'Käufer {"Käufer":1}\nsends\nBank {"Bank":1,"Käufer":1}\nreads\n';
  for (const [name, text] of [
    ["own.md", "# Eins\nKäufer\n"],
    ["pay.mmd", "sequenceDiagram\n\nKäufer->>Bank: pay\n"],
    ["pay.log", `\n\n\n${log}`],
    ["own.hand-in.txt", `${sample("../tests/golden/whole-course.hand-in.txt").split("\n")[0]}\n\n\n\nname: Jürgen\n`],
  ]) {
    await drop(page, name, Buffer.from(text, "latin1"));
    const line = text.slice(0, text.search(/[äü]/)).split("\n").length;
    await page.getByText(new RegExp(`line ${line} is not valid UTF-8.*save it as UTF-8`, "i")).first().waitFor();
    await page.keyboard.press("Escape");
  }
  await drop(page, "pay.log", utf16(log).swap16());
  await eventually.match(() => page.getByRole("region", { name: "Log", exact: true }).locator("dl").innerText(), /Events\s+2\s/);
});

pageTest("a hosted lesson with a figure opens by URL and reports its id to a host page", HOSTED, async (open) => {
  const { page, another } = open;
  await host(open, { "lessons/rumour.md": sample("rumour.md") }, "#rumour");
  const figure = page.locator(".step-figure svg");
  await figure.locator("text", { hasText: "doubts" }).waitFor();
  const before = await figure.locator("text").count();
  await button(page, "No").click();
  await page.getByText("Alice's 2 messages").waitFor();
  await eventually.ok(async () => (await figure.locator("text").count()) > before, "the stamps come with the answer");
  await address(page, "#rumour/cause");
  await eventually.equal(() => page.locator(".guided-bar button:visible").count(), 0);
  await open.expectAccessible({ include: ".step-figure" });
  const frame = `<iframe src="${page.url().replace("#", "?embed#")}" width="760" height="460"></iframe>`;
  const listen = `<script>onmessage = ({ data }) => { document.title = data.lightcone.lesson + "/" + data.lightcone.id; }</script>`;
  const around = await another({ html: `<!doctype html>${listen}<main>${frame}</main>` });
  await until(async () => (await around.title()) === "rumour/cause", "the lesson's id");
});

pageTest("the course map, search, durations and Next follow course.txt", HOSTED, async (open) => {
  const { page } = open;
  const files = { "course.txt": utf16("[Week 1]\nWeek 1.md\nghost\n"), "lessons/Week 1.md": utf16(RETRIES.replace("need", "würden")) };
  await host(open, files, "#home");
  // The loading screen has the same link.
  await started(page);
  await page.getByRole("link", { name: /^Open the course/ }).click();
  await page.getByText(/2 lessons, about \d+ minutes/).waitFor();
  await heading(page, "Week 1");
  const lessons = page.locator(".parts a");
  await eventually.deepEqual(() => lessons.evaluateAll((all) => all.map((one) => one.hash)), ["#week-1", "#ghost"]);
  await eventually.match(() => lessons.first().innerText(), /Why retries würden keys\s+5 min/);
  await page.getByRole("searchbox").fill("idempot");
  await page.locator('.found-lessons a[href^="#week-1/"]').first().waitFor();
  assert.deepEqual(await page.locator("course-search :is(h3, b)").allInnerTexts(), ["Why retries würden keys"]);
  await page.getByRole("searchbox").fill("");
  await lessons.first().click();
  for (const name of [/How often/, /Make Vega/, /take along/]) {
    await heading(page, name);
    await button(page, "Next").click();
  }
  await until(() => page.url().includes("#ghost/"), "the next lesson of the list");
});

// The small size drops such files.
if (EXTENDED) pageTest("a hosted lesson or course list in a code page is refused with the remedy", HOSTED, async (open) => {
  const { page } = open;
  const latin = (text) => Buffer.from(text, "latin1");
  await host(open, { "course.txt": latin("[Übung]\nghost\n"), "lessons/own.md": latin(RETRIES.replace("need", "würden")) }, "#own");
  await page.getByText(/own\.md could not be loaded: line 1 is not valid UTF-8.*save it as UTF-8/).waitFor();
  await page.getByText(/course\.txt could not be loaded: line 1 is not valid UTF-8/).waitFor({ state: "attached" });
});

pageTest("a lesson URL finds a file saved as .md.txt, and a URL without a file shows an error", { ...HOSTED, expectProblems: true }, async (open) => {
  const { page, problems } = open;
  await host(open, { "lessons/retries.md.txt": RETRIES }, "#retries/mend");
  await heading(page, "Make Vega burn only once");
  await page.evaluate(() => (location.hash = "#nowhere"));
  await dialog(page, "This link can't be opened").waitFor();
  assert.deepEqual(problems.filter((problem) => !problem.includes("404")), []);
});

const homework = (right) => `# Homework\n\nscene: thruster\n\n## Ready? {#ready}\n\n${["Yes", "No"].map((it) => (it === right ? `- **${it}**` : `- ${it}`)).join("\n")}\n\n\`\`\`run\nuntil: 1 ms\n\`\`\`\n`;

/** Serves a copy of the site at `/name/`, whose course is the lesson `id` with the right answer `right`. */
async function publish(context, name, id, right) {
  const files = { "course.txt": `title: ${name}\n${id}.md\nghost`, [`lessons/${id}.md`]: homework(right) };
  await context.route((url) => url.pathname.startsWith(`/${name}/`), async (route) => {
    const url = new URL(route.request().url());
    const file = url.pathname.slice(name.length + 2);
    await route.fulfill(file in files ? { body: files[file] } : { response: await route.fetch({ url: url.origin + MOUNT + file }) });
  });
}

/** Opens `address` on the test's host, and returns the steps in the hand-in of the course there. */
async function stepsAt(page, address) {
  await page.goto(new URL(address, page.url()).href);
  await started(page);
  const sheet = await openHandIn(page);
  await sheet.getByLabel("Your name").fill("Ada");
  const { text } = await savedHandIn(sheet);
  await page.keyboard.press("Escape");
  return text.match(/^(lesson|-) .*/gm) ?? [];
}

// `tests/system/sites.rs` checks that sites keep separate work, and `sandbox.test.mjs` that the page uses its site's keys.
for (const id of EXTENDED ? ["raft", "homework"] : []) {
  pageTest(`two courses on one host keep separate answers in their own ${id}.md`, HOSTED, async ({ page, context }) => {
    await Promise.all([publish(context, "one", id, "Yes"), publish(context, "two", id, "No")]);
    for (const [name, right] of [["one", "Yes"], ["two", "No"]]) {
      assert.deepEqual(await stepsAt(page, `/${name}/#course`), []);
      await page.locator(`a.tile[href="#${id}"]`).click();
      await answer(page, right);
    }
    assert.deepEqual(await stepsAt(page, "/one/index.html#course"), [`lesson ${id}`, "- >ready+ answer 1 first 1"]);
    assert.deepEqual(await stepsAt(page, "/two/#course"), [`lesson ${id}`, "- >ready+ answer 2 first 2"]);
  });
}

pageTest("a dropped file and the built-in lesson that it replaces keep separate progress", { ...GUIDED, hash: "#thruster" }, async ({ page }) => {
  await answer(page, "The ground can't tell");
  const builtIn = () => page.evaluate(() => localStorage["lightcone-progress-thruster"]);
  await eventually.match(builtIn, />silence\+/);
  const before = await builtIn();
  await drop(page, "thruster.md", homework("Yes"));
  await button(dialog(page, "Lesson file check"), "Open the lesson").click();
  await page.getByText(/thruster\.md replaces the built-in lesson “Retries and idempotency”/).waitFor();
  await answer(page, "Yes");
  assert.deepEqual(await stepsAt(page, `${MOUNT}index.html#course`), ["lesson thruster", "- >ready+ answer 1 first 1"]);
  page.once("dialog", (question) => question.accept());
  await button(page, "Remove Homework").click();
  await page.getByRole("heading", { name: "Your lessons" }).waitFor({ state: "detached" });
  assert.equal(await builtIn(), before);
  assert.match((await stepsAt(page, `${MOUNT}#course`))[1], /^- >silence\+ answer/);
});
