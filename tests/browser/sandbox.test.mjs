/*! Tests the sandbox and lessons with a program: editing, errors, limits, links, loading, and that the user's code is never
 * lost.
 */

import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { deflateRawSync } from "node:zlib";
import { code } from "./editor.mjs";
import { EXTENDED, firstUnlessExtended } from "./extended.mjs";
import { saved } from "./hand-in.mjs";
import { ALL, CLI, firstUnlessAll, journey, pageTest } from "./harness.mjs";
import { mend } from "./player.mjs";
import { button, eventually, fromExercises, settled, until } from "./words.mjs";

/** @typedef {import("playwright-core").Page} Page */

const LESSON = readFileSync(new URL("../../examples/counter.md", import.meta.url), "utf8");
const [, COUNTER] = /^```program\n([^]*?)^```$/m.exec(LESSON);
const HELD = "No assertion failed in this run.";
const SANDBOX = { guided: true, hash: "#sandbox", reducedMotion: "reduce" };

/** Returns the counter program with the request handling on line 24 replaced by `code`. @param {string} code */
const counting = (code) => COUNTER.replace("self.count += 1;", code);
/** @param {Page} page @param {string | RegExp} words */
const says = (page, words) => page.getByRole("status", { name: "Result of checking the program" }).filter({ hasText: words }).waitFor();
/** @param {Page} page @param {string} text */
const holds = (page, text) => until(async () => (await code(page).text()) === text, "the text in the editor");

/** Returns the fragment of the run's share link and its trace hash. @param {Page} page */
async function shared(page) {
  await button(page, "Share").click();
  const [link, hash] = [await page.getByRole("textbox", { name: "Link", exact: true }).inputValue(), await page.locator("#trace-hash").innerText()];
  await page.keyboard.press("Escape");
  return { fragment: new URL(link).hash, hash };
}

/** Chooses from one of the sandbox's menus. @param {Page} page @param {string} menu @param {RegExp} name */
async function choose(page, menu, name) {
  await button(page, menu).click();
  await page.getByRole("menuitem", { name }).first().click();
}

/** @param {Page} page @param {string} text */
const drop = (page, text) =>
  page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "counter.md"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, text);

const then = journey("the sandbox", SANDBOX);

then("editing the program updates the run, and the last run stays while the program has an error", { hash: "#course" }, async ({ page, expectAccessible }) => {
  await fromExercises(page, "Sandbox");
  await says(page, HELD);
  if (EXTENDED) await expectAccessible();
  await code(page).fill(counting("self.count += 2;"));
  await says(page, /Line 30:.*counted twice/);
  await eventually.deepEqual(() => code(page).lines("failed"), [30]);
  const { hash } = await shared(page);

  await code(page).fill(counting("self.cuont += 1;"));
  await says(page, /Line 24:.*cuont/);
  await eventually.deepEqual(() => code(page).wrong(), ["cuont"]);
  await says(page, "The diagram still shows your last error-free version");
  if (EXTENDED) await expectAccessible();

  await code(page).fill(COUNTER);
  await says(page, HELD);
  assert.notEqual((await shared(page)).hash, hash);
});

then("a link to a program with an error opens that text and its error", async ({ page, another }) => {
  await says(page, HELD);
  for (const [text, error] of firstUnlessExtended([[counting("self.cuont += 1;"), /Line 24:.*cuont/], [`// ends: soon\n${COUNTER}`, /Line 1:.*ends/]])) {
    await code(page).fill(text);
    await says(page, error);
    await button(page, "Share").click();
    const link = await page.getByRole("textbox", { name: "Link", exact: true }).inputValue();
    await page.keyboard.press("Escape");
    const other = await another({ hash: new URL(link).hash });
    await holds(other, text);
    await says(other, error);
    assert.equal(await other.getByText("last error-free version").count(), 0);
    await other.reload();
    await holds(other, text);
    await says(other, error);
    await other.close();
  }
});

then("the Lab says that a claim without its function is not checked", async ({ page }) => {
  await code(page).fill(readFileSync(new URL("../../examples/lock.txt", import.meta.url), "utf8"));
  await says(page, HELD);
  await page.evaluate(() => (location.hash = "#sandbox/lab"));
  const claim = (name) => page.locator(".claims li", { hasText: name }).textContent();
  await eventually.match(() => claim("at_end"), /^Not checked/);
  await eventually.match(() => claim("always"), /^Holds/);
});

then("an infinite loop and a message flood each stop the run and report the line", { hash: "#sandbox", waitFor: ".cm-editor" }, async ({ page }) => {
  await code(page).fill(counting("loop {}"));
  await says(page, /Line 24:.*steps/);
  await code(page).fill(counting("net.send_all(Message::Add(1)); net.send_all(Message::Add(1));"));
  await says(page, /Line 2\d:.*(events|messages)/);
  await code(page).fill(COUNTER);
  await says(page, HELD);
});

then("the download compiles", async ({ page, t }) => {
  await code(page).fill(COUNTER);
  const { text } = await saved(button(page, "Download"));
  assert.ok(text.includes(COUNTER));
  const folder = mkdtempSync(join(tmpdir(), "lightcone-"));
  t.after(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "protocol.rs"), text);
  execFileSync("rustc", ["--edition=2024", "--emit=metadata", "protocol.rs"], { cwd: folder, stdio: "pipe" });
});

then("Find a bug finds a counterexample, and the fixed program passes", async ({ page }) => {
  await code(page).fill(COUNTER);
  await choose(page, "Your programs", /^A counter/);
  await says(page, HELD);
  await button(page, "Find a bug").click();
  await button(page, "Find a bug").waitFor({ state: "detached" });
  await button(page, "Run without these faults").waitFor();
  await button(page, "Show the counterexample").waitFor({ state: "hidden" });
  await page.locator(".orders > [role=status]:focus").waitFor();
  await button(page, "Run without these faults").click();
  await says(page, HELD);
  await button(page, "Show the counterexample").click();
  await says(page, /Line 30:.*counted twice/);
  const sentences = page.locator(".orders .is-story > li > button");
  await eventually.match(() => sentences.last().innerText(), /line 30: .*counted twice/);
  await sentences.first().click();
  const first = await sentences.first().innerText();
  await eventually.equal(() => page.locator(".stage-caption").innerText(), first);
  await code(page).fill(counting("self.count += ;"));
  await eventually.ok(() => button(page, "Find a bug").isDisabled());
  await code(page).fill(`${COUNTER}// x`);
  await says(page, /Line 30:.*counted twice/);
  await eventually.ok(() => button(page, "Find a bug").isEnabled());
  await button(page, "Run without these faults").click();
  await says(page, HELD);
  await code(page).fill(counting("self.count = number;"));
  await says(page, HELD);
});

then("each lesson's program has the same trace in the page as on the command line", async ({ page }) => {
  const folder = mkdtempSync(join(tmpdir(), "programs-"));
  const file = join(folder, "program.rs");
  // The first three use maps, sets, the disk, timer cancellation and wall clocks.
  for (const id of firstUnlessExtended(["zab", "chain", "ntp", "paxos", "crdts", "gossip", "constellation"], 3)) {
    const [, text] = /^```program\n([^]*?)^```$/m.exec(readFileSync(new URL(`../../www/lessons/${id}.md`, import.meta.url), "utf8"));
    writeFileSync(file, text);
    const { stdout } = spawnSync(CLI, ["run", "--program", file, "--assume", "reliable=false"], { encoding: "utf8" });
    await page.evaluate((hash) => (location.hash = hash), /^link (#.+)$/m.exec(stdout)[1]);
    await holds(page, text);
    assert.equal((await shared(page)).hash.replaceAll(" ", ""), /^trace hash (.{16})/m.exec(stdout)[1], id);
  }
  rmSync(folder, { recursive: true });
});

pageTest("a counterexample says how long its list is, if that is not its number of steps, and leaves room for the code", SANDBOX, async ({ page }) => {
  await says(page, /./);
  await eventually.match(() => code(page).text(), /<= nodes\[0\]\.asked/);
  await code(page).fill((await code(page).text()).replace("<= nodes[0].asked", "< 3"));
  await says(page, /Line 43/);
  await button(page, "Find a bug").click();
  await page.getByText(/takes 5 steps\..* The list below tells it in 7 sentences\./).waitFor();
  assert.equal(await page.locator(".orders .is-story > li > button").count(), 7);
  await page.setViewportSize({ width: 1366, height: 657 });
  await settled(page);
  const [editor, line] = await Promise.all([".cm-scroller", ".cm-line"].map((it) => page.locator(`.sandbox ${it}`).first().boundingBox()));
  assert.ok(editor.height >= 10 * line.height, `the story leaves ${editor.height} px for lines of ${line.height} px`);
});

pageTest("Find a bug waits for the interpreter and finds the same counterexample as the CLI", { guided: true, hash: "#thruster", reducedMotion: "reduce" }, async ({ page, context }) => {
  const { promise: pressed, resolve } = Promise.withResolvers();
  await context.route(/judge/, (route) => pressed.then(() => route.continue()));
  await fromExercises(page, "Sandbox");
  await button(page, "Find a bug").click();
  resolve();
  const { narration } = JSON.parse(spawnSync(CLI, ["search", "sandbox", "--json"], { encoding: "utf8" }).stdout).counterexample;
  assert.ok(narration.length > 1);
  await eventually.deepEqual(() => page.locator(".orders .is-story > li > button").allInnerTexts(), narration.map((it) => it.text));
});

if (ALL) pageTest("Search longer resumes where the search stopped", SANDBOX, async ({ page }) => {
  await code(page).fill(counting("self.count = number;"));
  await choose(page, "Your programs", /^A counter/);
  await says(page, HELD);
  await button(page, "Find a bug").click();
  await button(page, "Search longer").waitFor({ timeout: 300_000 });
  assert.match(await page.locator(".orders [role=status]").innerText(), /300,000 states.*but one may still exist/);
  await eventually.match(() => page.locator(".stage-caption").innerText(), /The bug search .* passes the run, despite/);
  await button(page, "Search longer").click();
  const progress = () => page.locator(".orders progress").evaluate((bar) => [bar.value > 300_000, bar.max].join());
  await eventually.equal(progress, "true,600000");
});

pageTest("a link reproduces its run without losing the user's draft", SANDBOX, async ({ page, another }) => {
  const theirs = counting("loop {}");
  await code(page).fill(theirs);
  await says(page, /steps/);
  const { fragment, hash } = await shared(page);
  const fresh = await another({ hash: fragment });
  await says(fresh, /Line 24:.*steps/);
  assert.equal((await shared(fresh)).hash, hash);

  const mine = "// Unfinished\nstruct Node {";
  await code(fresh).fill(mine);
  await fresh.reload();
  await holds(fresh, mine);
  await fresh.evaluate((fragment) => (location.hash = fragment), fragment);
  await holds(fresh, theirs);
  await choose(fresh, "Your programs", /^Unfinished/);
  await holds(fresh, mine);

  const frame = await another({ query: "?embed", hash: fragment });
  await says(frame, /Line 24:.*steps/);
  await eventually.equal(() => code(frame).box.isEditable(), false);
  const refusal = await frame.evaluate(async (link) => {
    const { Lightcone } = await import("./lightcone.js");
    try {
      return new Lightcone(link).traceHash;
    } catch (error) {
      return error.message;
    }
  }, fragment);
  assert.match(refusal, /sandbox.*lightcone run --link/);
});

pageTest("a linked program does not run in the page until the worker has parsed it", SANDBOX, async ({ page, another }) => {
  await code(page).fill(counting("self.count += 2;"));
  await says(page, "counted twice");
  const { fragment, hash } = await shared(page);
  const other = await another({ hash: "#course" });
  await other.evaluate(() => {
    const { postMessage } = Worker.prototype;
    globalThis.release = () => (Worker.prototype.postMessage = postMessage);
    Worker.prototype.postMessage = function (message) {
      if (!(message instanceof Uint8Array && new TextDecoder().decode(message).includes("+= 2"))) postMessage.call(this, message);
    };
    sessionStorage["lightcone-editor-sandbox"] = "\n// Empty";
    location.hash = "#sandbox";
  });
  await says(other, /Message|Node/);
  await other.evaluate((fragment) => (location.hash = fragment), fragment);
  await says(other, "did not compile within 10 seconds");
  await holds(other, counting("self.count += 2;"));
  assert.notEqual((await shared(other)).hash, hash);

  await other.evaluate(() => globalThis.release());
  await button(other, "Try again").click();
  await says(other, "counted twice");
  assert.equal((await shared(other)).hash, hash);
  await eventually.equal(() => other.getByText("The run ends before").count(), 0);
});

pageTest("two tabs keep separate drafts, even after an example is opened", { ...SANDBOX, isolated: true }, async ({ page, another }) => {
  await code(page).fill(`// First\n${COUNTER}`);
  const other = await another(SANDBOX);
  await holds(other, `// First\n${COUNTER}`);
  await code(page).fill(`// Left\n${COUNTER}`);
  await code(other).fill(`// Right\n${COUNTER}`);
  await Promise.all([page.reload(), other.reload()]);
  await holds(page, `// Left\n${COUNTER}`);
  await holds(other, `// Right\n${COUNTER}`);

  await choose(page, "Examples", /^Paxos/);
  await until(async () => !(await code(page).text()).includes("// Left"), "the example");
  await code(page).press("x");
  for (const name of ["Right", "Left"]) {
    await choose(page, "Your programs", new RegExp(`^${name}`));
    await holds(page, `// ${name}\n${COUNTER}`);
  }
});

pageTest("an ordinary lesson loads neither interpreter nor editor, and a failed load is tried again", { guided: true, hash: "#thruster", prefetches: true, expectProblems: true }, async ({ page, context }) => {
  await page.locator(".answer").first().click();
  await page.locator(".next").waitFor();
  const loaded = await page.evaluate(() => performance.getEntriesByType("resource").map((it) => it.name));
  assert.deepEqual([loaded.filter((name) => /judge|editor|reference/.test(name)), page.workers()], [[], []]);

  await context.route(/judge/, (route) => route.abort());
  await fromExercises(page, "Sandbox");
  await says(page, "The Rust interpreter could not be downloaded");
  await context.unroute(/judge/);
  await button(page, "Try again").click();
  await says(page, HELD);
});

for (const viewport of firstUnlessAll([{ width: 390, height: 800 }, { width: 1440, height: 900 }])) {
  pageTest(`the program in a teacher's lesson can be fixed by typing, at ${viewport.width} px`, { ...SANDBOX, hash: "#course", viewport }, async ({ page, expectAccessible }) => {
    await drop(page, LESSON);
    await button(page, "Two").click();
    await says(page, "counted twice");
    await page.locator(".excerpt").waitFor();
    await button(page, "Whole program").click();
    await eventually.deepEqual(async () => [await code(page).lines("marked"), await code(page).box.isEditable()], [[15, 16, 17], false]);
    await page.locator(".next").click();
    await page.getByText("The run updates as you edit").waitFor();
    await until(async () => {
      const [frame, marked] = await Promise.all([".program-text", ".cm-line.marked"].map((it) => page.locator(it).first().boundingBox()));
      return marked && frame.y < marked.y && marked.y < frame.y + frame.height;
    }, "the marked line in sight");

    await code(page).fill(COUNTER.replace(/assert!.*/, ""));
    await page.getByText("You changed code that the lesson uses to check your fix").waitFor();
    await page.reload();
    await page.getByText("You changed code that the lesson uses to check your fix").waitFor();
    await button(page, "Start over").click();
    await holds(page, COUNTER);
    await mend(page, "- self.count += 1;\n+ self.count = number;");
    await page.getByText("The retry changed nothing").waitFor();
    await expectAccessible({ include: ".program" });
    await eventually.ok(() => page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));

    await button(page, "Whole program").click();
    await button(page, "Open in the sandbox").click();
    await says(page, HELD);
    await eventually.ok(async () => page.url().endsWith("#sandbox") && (await code(page).text()).includes("self.count = number;"));
    if (EXTENDED) await expectAccessible();
  });
}

/** An incorrect fix that passes the step's own run but still counts a later retry. */
const LATE_RETRY = counting("if self.count == 0 || net.now > 600 { self.count += 1; }");

/** Opens the goal of the counter's lesson. @param {Page} page */
async function openGoal(page) {
  await drop(page, LESSON);
  await button(page, "Two").click();
  await page.locator(".next").click();
  await page.getByText("The run updates as you edit").waitFor();
}

const atGoal = journey("a goal", { ...SANDBOX, hash: "#course" });

atGoal("a worker searches for a counterexample to a fix, and the page shows it", async ({ page, expectAccessible }) => {
  await openGoal(page);
  await code(page).fill(LATE_RETRY);
  await page.getByText("a search with random faults found a run in which it fails").waitFor();
  await says(page, /Line 30:.*counted twice/);
  await page.locator(".narration-controls").waitFor();
  await holds(page, LATE_RETRY);
  if (EXTENDED) await expectAccessible();
});

atGoal("a goal stays unsolved until the search has checked the fix", { expectProblems: true }, async ({ page, context }) => {
  await context.route(/crew/, (route) => route.abort());
  await code(page).fill(counting("self.count = number;"));
  await says(page, "testing it in other runs did not finish");
  assert.equal(await page.getByText("The retry changed nothing").count(), 0);
  await context.unroute(/crew/);
  await button(page, "Try again").click();
  await page.getByText("The retry changed nothing").waitFor();
});

pageTest("a search that finishes after the user leaves the step credits only a correct fix", { ...SANDBOX, hash: "#course" }, async ({ page, context }) => {
  await openGoal(page);
  const goal = new URL(page.url()).hash.slice(1);
  // The lesson is a teacher's own, so its keys have the site's scope.
  const stored = (name) => page.evaluate((name) => localStorage[`lightcone-site${location.pathname}#${name}`] ?? "", name);
  const leaveDuringSearch = async (program) => {
    const { promise: gate, resolve: release } = Promise.withResolvers();
    await context.route(/crew/, (route) => gate.then(() => route.continue()));
    await code(page).fill(program);
    await says(page, "being tested in more runs, with random faults");
    await page.evaluate(() => (location.hash = "#thruster/retry"));
    await page.locator(".answer").first().waitFor();
    const ended = page.waitForEvent("worker").then((worker) => new Promise((done) => worker.once("close", done)));
    release();
    await ended;
  };
  await leaveDuringSearch(LATE_RETRY);
  assert.equal(await stored(`evidence-${goal}`), "");
  await page.goBack();
  await page.getByText("a search with random faults found a run in which it fails").waitFor();
  await leaveDuringSearch(counting("self.count = number;"));
  await eventually.match(() => stored(`evidence-${goal}`), /^run .*text=/);
  assert.ok((await stored("progress-counter")).includes(`${goal.split("/")[1]}+`));
});

pageTest("grading in the page also searches for counterexamples to a fix", { ...SANDBOX, hash: "#course", released: ["d223fa9d/gossip"] }, async ({ page }) => {
  const [, given] = /^```program\n([^]*?)^```$/m.exec(readFileSync(new URL("../../www/editions/d223fa9d/gossip.md", import.meta.url), "utf8"));
  const course = readFileSync(new URL("../released/data/d223fa9d/whole-course.hand-in.txt", import.meta.url), "utf8");
  const [line] = /^- relay\+ run .*text=/m.exec(course);
  const handIn = (name, relay) => {
    const text = given.replace('net.note("delivers", id);', `$& ${relay}`);
    return [name, `lightcone-hand-in 1\nname ${name}\nlesson gossip\n${line}${deflateRawSync(text).toString("base64url")}\nend\n`];
  };
  // The second program fails only when a node restarts, which happens only in the search.
  const files = [handIn("Ada", "net.send_all(Message::News(id));"), handIn("Bo", "assert!(self.disk.starts == 1); net.send_others(Message::News(id));")];
  await page.evaluate((files) => {
    const dataTransfer = new DataTransfer();
    for (const [name, text] of files) dataTransfer.items.add(new File([text], `${name}.hand-in.txt`));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, files);
  const { text } = await saved(button(page, "Save as CSV"));
  assert.match(text, /,"?Ada"?,1,[^]*,"?Bo"?,0,\d+,0,0,0,0,/);
});

const inLesson = journey("a lesson's editor", SANDBOX);

inLesson("on a phone the editor scrolls to the end of an indented marked line", { hash: "#zab/highest-zxid", viewport: { width: 390, height: 800 } }, async ({ page }) => {
  await says(page, "the orders differ");
  const isInSight = (line) => {
    const range = document.createRange();
    range.selectNodeContents(line);
    return range.toString().endsWith("log.len())") && range.getBoundingClientRect().right <= line.getRootNode().host.getBoundingClientRect().right;
  };
  await until(() => code(page).box.locator(".marked").first().evaluate(isInSight), "the end of the line in sight");
});

inLesson("a lesson's editor shows six lines and the changed line on a laptop", { hash: "#gossip/without-vega", waitFor: '#step-heading:has-text("Get the news to all six")', viewport: { width: 1366, height: 657 } }, async ({ page }) => {
  const changed = page.locator(".cm-line", { hasText: "net.send_others(Message::News);" }).last();
  await page.locator(".offer").last().click();
  await page.locator(".next").waitFor();
  await until(async () => {
    const [frame, line] = [await page.locator(".program-text").boundingBox(), await changed.boundingBox()];
    return frame.height >= 6 * line.height && frame.y <= line.y && line.y + line.height <= frame.y + frame.height;
  }, "six lines and the changed line are in sight");
});
