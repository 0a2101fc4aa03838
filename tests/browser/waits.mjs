/*! Times what a visitor of the built page waits for: a large log, the judge, the picture after a change or a tap, and the next frame.
 *
 *     node waits.mjs FOLDER…
 *
 * Several pages take turns, so that a busy machine is as busy for each. `ONLY=judge,taps` leaves the other parts out, and
 * `VISITS=1` shortens them. Prints rows for `docs/development/performance.md`.
 */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { listFolder } from "./folders.mjs";
import { longestFrameAfter, timeDownload, timePress } from "./frame-times.mjs";
import { code } from "./editor.mjs";
import { tab, unfold } from "./lab.mjs";
import { PROTOCOL_IDS } from "./protocols.mjs";
import { MOUNT, launch, serve } from "./serve.mjs";
import { openSource } from "./sketch.mjs";
import { jaeger, otlp, zipkin } from "./span-logs.mjs";
import { EXERCISES, judgeAll, solutions } from "./solutions.mjs";
import { button, changeAndTime, scene, skipBeats, switchOf, toLab, watchPaints } from "./words.mjs";

const ROOT = resolve(fileURLToPath(import.meta.url), "../../..");
const LESSON = "#thruster/2";
const EVENTS = 1_000_000;
const VISITS = Number(process.env.VISITS ?? 5);

const folders = process.argv.slice(2);
const servers = await Promise.all(folders.map((folder) => serve(folder)));
const browser = await launch();
try {
  print("what", ...folders, "bar");
  for (const part of [spans, judge, changes, taps, drawings, reviews, exports, rules, tasks, debris, handles, playing, searches, keys, sandbox, submissions, million, frames]) {
    if (!process.env.ONLY || process.env.ONLY.split(",").includes(part.name)) await part();
  }
} finally {
  await browser.close();
  await Promise.all(servers.map((server) => server.close()));
}

/** Calls `work` with each page in a fresh profile, and gives what it gave. */
async function visitAll({ hash = "", before, reducedMotion = "reduce" }, work) {
  const all = [];
  for (const server of servers) {
    const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, reducedMotion });
    await context.addInitScript(skipBeats);
    await context.addInitScript(() => (sessionStorage["lightcone-tools"] ??= "yes"));
    if (before) await context.addInitScript(before);
    const page = await context.newPage();
    await page.goto(`${server.origin}${MOUNT}${hash}`);
    await page.locator("#boot").waitFor({ state: "detached" });
    all.push(await work(page));
    await context.close();
  }
  return all;
}

/** From a lesson to the Lab's dialog for logs. */
async function toLogDialog(page) {
  await toLab(page);
  await button(page, "Open").click();
  await page.getByRole("menuitem", { name: "Open a log…" }).click();
}

/** The first file of a visit, from its choice to the frame after its picture. */
async function spans() {
  for (const format of [otlp, jaeger, zipkin]) await openSpans(format);
}

async function openSpans(format) {
  const folder = mkdtempSync(join(tmpdir(), "spans-"));
  const file = join(folder, "spans.json");
  writeFileSync(file, JSON.stringify(format()));
  const visits = [];
  for (let visit = 0; visit < VISITS; visit++) {
    const times = await visitAll({ hash: LESSON, before: watchPaints }, async (page) => {
      await toLogDialog(page);
      // As long as a quick hand takes to find a file.
      await page.waitForTimeout(1_000);
      const took = page.evaluate(async () => {
        await new Promise((chosen) => addEventListener("submit", chosen, true));
        const from = performance.now();
        const isShown = () => document.querySelector(".is-log") && globalThis.painted.at(-1) > from;
        while (!isShown()) await new Promise((later) => setTimeout(later, 5));
        await new Promise(requestAnimationFrame);
        return performance.now() - from;
      });
      await page.locator("input[type=file]").setInputFiles(file);
      await page.locator("dialog[open] [type=submit]").click();
      return [[await took, `visit ${visit + 1}`]];
    });
    visits.push(times);
  }
  rmSync(folder, { recursive: true });
  report(`100,000 spans (${format.name}), the first file of a visit`, visits, 1_000);
}

/** Every solution that the judge's own tests know, each in a worker that has judged nothing but the given text. */
async function judge() {
  for (const [kind, bar] of [["wrong", 200], ["endless", 500], ["right", 2_000]]) {
    const all = [];
    for (const exercise of EXERCISES) {
      const asked = { ...solutions(exercise, kind), isCold: true };
      all.push(await visitAll({}, async (page) => (await page.evaluate(judgeAll, asked)).map(({ took, title }) => [took, `${exercise}: ${title}`])));
    }
    report(`the judge, ${kind} solutions`, all, bar);
  }
}

/** Every control that a step of a lesson shows from its beginning, changed twice. */
async function changes() {
  const lessons = join(ROOT, "www/lessons");
  const all = [];
  for (const file of listFolder(lessons)) {
    const steps = readFileSync(join(lessons, file), "utf8").split(/^## /m).slice(1);
    for (const step of steps) {
      if (!/^(controls|flip): /m.test(step)) continue;
      const hash = `#${file.replace(/\.md$/, "")}/${/\{#([\w-]+)\}/.exec(step)[1]}`;
      const times = await visitAll({ hash, before: watchPaints }, async (page) => {
        const times = [];
        for (const control of await page.locator(":is(.controls, .flips) :is(select, input, [role=switch])").all()) {
          for (let nth = 0; nth < 2; nth++) {
            await page.waitForTimeout(250);
            const took = await control.evaluate(changeAndTime);
            if (took !== null) times.push([took, hash]);
          }
        }
        return times;
      });
      all.push(times);
    }
  }
  report("a dial or switch of a lesson, to its picture", all, 100);
}

/** Runs in a page: notes the middle of the last long rising line that was painted: a command's arrow. One answer is lost already. */
function watchMessage() {
  const { moveTo, lineTo } = CanvasRenderingContext2D.prototype;
  let from = [0, 0];
  CanvasRenderingContext2D.prototype.moveTo = function (...at) {
    from = at;
    return moveTo.apply(this, at);
  };
  CanvasRenderingContext2D.prototype.lineTo = function (x, y) {
    const at = this.getTransform().transformPoint({ x: (from[0] + x) / 2, y: (from[1] + y) / 2 });
    if (x - from[0] > 2 && from[1] - y > 50) globalThis.message = { canvas: this.canvas, at };
    from = [x, y];
    return lineTo.call(this, x, y);
  };
}

/** From the end of the tap that loses a message to the next picture, with the run at its end in the Lab. */
async function taps() {
  const visits = [];
  for (let visit = 0; visit < VISITS; visit++) {
    const times = await visitAll({ hash: LESSON, before: `(${watchPaints})(); (${watchMessage})();` }, async (page) => {
      await toLab(page);
      await page.keyboard.press("e");
      await page.waitForTimeout(1_000);
      const place = await page.evaluate(() => {
        const { canvas, at } = globalThis.message;
        const { x, y, width } = canvas.getBoundingClientRect();
        addEventListener("pointerup", () => (globalThis.tapped = performance.now()), true);
        return [x + (at.x * width) / canvas.width, y + (at.y * width) / canvas.width];
      });
      await page.mouse.click(...place);
      await page.getByRole("menuitem", { name: "Lose", exact: true }).click({ delay: 100 });
      const took = await page.waitForFunction(() => globalThis.painted.find((at) => at > globalThis.tapped) - globalThis.tapped);
      return [[await took.jsonValue(), `visit ${visit + 1}`]];
    });
    visits.push(times);
  }
  report("a tap on a message, to its picture", visits, 100);
}

/** The largest sequence diagrams in the Lab, with retries: each change and each pointer move, to the end of its frame. */
async function drawings() {
  const folder = join(ROOT, "tests/system/playground/downward/crowded");
  for (const name of listFolder(folder)) {
    const visits = [];
    for (let visit = 0; visit < VISITS; visit++) {
      visits.push(await visitAll({ hash: "#draw" }, (page) => changeDrawing(page, readFileSync(join(folder, name), "utf8"))));
    }
    report(`${name}, a change`, visits.map((pages) => pages.map((it) => it.changes)), 200);
    report(`${name}, a pointer move`, visits.map((pages) => pages.map((it) => it.moves)), 17);
  }
}

/**
 * Runs a sequence diagram, and gives the milliseconds of each change and of each pointer move, with their names.
 * @param {import("playwright-core").Page} page
 * @param {string} source
 * @returns {Promise<{ changes: [number, string][], moves: [number, string][] }>}
 */
async function changeDrawing(page, source) {
  await openSource(page);
  await code(page).fill(source);
  await button(page, "Run").click();
  const menu = (name) => page.getByRole("combobox", { name });
  const steps = [
    ["loss", switchOf(page, "The network is reliable")],
    ["latency", switchOf(page, "No extra latency")],
    ["retries", menu("Retries"), "1"],
    ["another outcome", button(page, "Another outcome")],
    ["vectors", menu("Timestamps"), "vector"],
    ["step back", button(page, "Step back")],
  ];
  const changes = [];
  for (const [name, control, value] of steps) {
    await page.waitForTimeout(1_000);
    changes.push([await control.evaluate(longestFrameAfter, value), name]);
  }
  const moves = await page.getByRole("group", { name: "Events and messages" }).evaluate(async (picture) => {
    const times = [];
    const { x, y, width, height } = picture.closest(".pane-body").getBoundingClientRect();
    for (let nth = 0; nth < 100; nth++) {
      await new Promise(requestAnimationFrame);
      const from = performance.now();
      const at = { clientX: x + (width * ((7 * nth) % 100)) / 100, clientY: y + (height * nth) / 100 };
      picture.dispatchEvent(new PointerEvent("pointermove", { ...at, pointerType: "mouse", bubbles: true }));
      await new Promise((done) => setTimeout(done));
      times.push([performance.now() - from, `move ${nth + 1}`]);
    }
    return times;
  });
  return { changes, moves };
}

/** Each protocol under loss: the first step that needs its rules, a later step, and choosing a defence. */
async function rules() {
  const visits = [];
  for (const id of PROTOCOL_IDS) {
    visits.push(await visitAll({ hash: `#home/${id}/rule` }, async (page) => {
      const time = async (control, value) => {
        await page.waitForTimeout(500);
        return [await control.evaluate(longestFrameAfter, value), id];
      };
      const flip = await time(switchOf(page, "The network is reliable"));
      const defence = await time(page.locator(".defence select"), "2");
      return { changes: [flip, defence], steps: [await time(button(page, "Step back")), await time(button(page, "Step back"))] };
    }));
  }
  report("a step, to its rule", visits.map((pages) => pages.map((it) => it.steps)), 100);
  report("a flip or a defence", visits.map((pages) => pages.map((it) => it.changes)), 200);
}

/** Each protocol: pinning a run and changing it, setting it as a task, and adding and removing a fault in the built-in task. */
async function tasks() {
  const visits = [];
  for (const id of PROTOCOL_IDS) {
    visits.push(await visitAll({ hash: `#home/${id}`, before: () => (sessionStorage["lightcone-tools"] = "no") }, async (page) => {
      const scenarios = page.locator(".scenario-row button");
      // The row folds into a menu if it does not fit.
      await scenarios.first().dispatchEvent("click");
      const pins = [await timePress(button(page, "Pin this run"), id), await timePress(scenarios.nth(1), id)];
      await button(page, "Unpin").click();
      await scenarios.first().dispatchEvent("click");
      await button(page, "Share").click();
      const forms = [await timePress(button(page, "Set as task"), id)];
      await page.keyboard.press("Escape");
      await page.locator(".to-task").dispatchEvent("click");
      await page.getByText(/^Faults: 0/).waitFor();
      await page.locator(".of-message").first().press("Enter");
      await page.waitForTimeout(300);
      const lose = page.getByRole("menuitem", { name: "Lose" });
      if ((await lose.count()) === 0) return { pins, forms, faults: [] };
      return { pins, forms, faults: [await timePress(lose, id), await timePress(button(page, /^Remove: /), id)] };
    }));
  }
  report("pinning a run, or changing it", visits.map((pages) => pages.map((it) => it.pins)), 200);
  report("opening Set as task", visits.map((pages) => pages.map((it) => it.forms)), 200);
  report("adding or removing a task's loss", visits.map((pages) => pages.map((it) => it.faults)), 200);
}

/** A small diagram and the largest ones in the Lab: from the press of an export's button to the start of its download. */
async function exports() {
  const folder = join(ROOT, "tests/system/playground/downward/crowded");
  for (const path of [join(ROOT, "examples/tickets.mmd"), ...listFolder(folder).map((name) => join(folder, name))]) {
    const visit = await visitAll({ hash: "#draw", before: () => sessionStorage.removeItem("lightcone-tools") }, async (page) => {
      await openSource(page);
      await code(page).fill(readFileSync(path, "utf8"));
      await button(page, "Run").click();
      const times = [];
      for (const format of ["SVG", "PNG"]) {
        await button(page, "Share").click();
        await page.waitForTimeout(1_000);
        times.push([await page.getByRole("button", { name: format }).evaluate(timeDownload), format]);
        await page.keyboard.press("Escape");
      }
      return times;
    });
    report(`${basename(path)}, an export`, [visit], 200);
  }
}

/** A small diagram and the largest ones: playing a question, answering it and unfolding the others. */
async function reviews() {
  const folder = join(ROOT, "tests/system/playground/downward/crowded");
  for (const path of [join(ROOT, "examples/tickets.mmd"), ...listFolder(folder).map((name) => join(folder, name))]) {
    const visit = await visitAll({ hash: "#draw", before: () => sessionStorage.removeItem("lightcone-tools") }, async (page) => {
      await openSource(page);
      await code(page).fill(readFileSync(path, "utf8"));
      await button(page, "Run").click();
      return [
        await timePress(page.locator("button.finding"), "playing"),
        await timePress(button(page, "It is handled"), "answering"),
        await timePress(button(page, /^More questions/), "unfolding"),
      ];
    });
    report(`${basename(path)}, the review`, [visit], 200);
  }
}

/** The Lab's first scene: from each flip to the end of its first frame, and the harness. */
async function debris() {
  const visits = [];
  const measure = async () => {
    const time = async (control, isDone = () => true) => {
      await new Promise((done) => setTimeout(done, 1_000));
      const start = performance.now();
      control.click();
      do await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
      while (!isDone());
      return [performance.now() - start, control.textContent];
    };
    const times = [];
    for (const control of [...document.querySelectorAll(".switch")].slice(0, 8)) times.push(await time(control));
    const isCounted = () => document.querySelector(".harness progress")?.position === 1;
    return [times, [await time(document.querySelector(".debris-card > button"), isCounted)]];
  };
  for (let visit = 0; visit < VISITS; visit++) {
    visits.push(await visitAll({ hash: "#home/debris", reducedMotion: "no-preference" }, (page) => page.evaluate(measure)));
  }
  report("a flip, to its first frame", visits.map((pages) => pages.map((it) => it[0])), 50);
  report("the harness", visits.map((pages) => pages.map((it) => it[1])), 2_000);
}

/** Every handle that a step shows from its beginning: from each move of a dragging pointer to the next picture. */
async function handles() {
  const lessons = join(ROOT, "www/lessons");
  const all = [];
  for (const file of listFolder(lessons)) {
    for (const step of readFileSync(join(lessons, file), "utf8").split(/^## /m).slice(1)) {
      if (!/^picture: (?!lanes|world|logs)/m.test(step)) continue;
      const hash = `#${file.replace(/\.md$/, "")}/${/\{#([\w-]+)\}/.exec(step)[1]}`;
      all.push(await visitAll({ hash, before: watchPaints }, async (page) => (await drag(page)).map((took) => [took, hash])));
    }
  }
  report("a dragged handle, to its picture", all, 50);
}

/**
 * Drags the first handle to and fro, and gives the milliseconds of each move that changed its value.
 * @param {import("playwright-core").Page} page
 * @returns {Promise<number[]>}
 */
async function drag(page) {
  await page.waitForTimeout(500);
  const [handle] = await page.locator(".instrument-handle").all();
  const box = await handle?.boundingBox();
  if (!box) return [];
  const [x, y, times] = [box.x + box.width / 2, box.y + box.height / 2, []];
  await page.evaluate(() => addEventListener("pointermove", () => (globalThis.moved = performance.now()), true));
  await page.mouse.move(x, y);
  await page.mouse.down();
  for (const by of [30, 60, 30, -30, -60, -30]) {
    const before = await handle.getAttribute("aria-valuenow");
    await page.mouse.move(x + by, y + by);
    await page.waitForTimeout(300);
    if (!(await handle.count())) break;
    if ((await handle.getAttribute("aria-valuenow")) === before) continue;
    times.push(await page.evaluate(() => globalThis.painted.find((at) => at > globalThis.moved) - globalThis.moved));
  }
  return times.filter(Number.isFinite);
}

/** Frames a second from the click on a lesson's first answer to its verdict. */
async function playing() {
  for (const lesson of ["thruster", "antarctica", "herd", "raft-commit"]) {
    const [, answer] = /^- \*\*(.+)\*\*$/m.exec(readFileSync(join(ROOT, `www/lessons/${lesson}.md`), "utf8"));
    const cells = await visitAll({ hash: `#${lesson}/start`, reducedMotion: "no-preference" }, async (page) => {
      await page.evaluate(() => {
        const frame = (time) => {
          globalThis.shown.push(time);
          if (!document.querySelector(".said")) requestAnimationFrame(frame);
        };
        addEventListener("click", () => (globalThis.shown = [performance.now()]), true);
        addEventListener("click", () => requestAnimationFrame(frame), { capture: true, once: true });
      });
      await page.locator(".answers").getByText(answer, { exact: true }).click();
      // Older builds want the answer confirmed.
      if (await button(page, "Commit").isVisible()) await button(page, "Commit").click();
      await page.locator(".said").waitFor();
      const times = await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => done(globalThis.shown))));
      const gaps = times.slice(1).map((time, nth) => time - times[nth]);
      return `${Math.round((1_000 * gaps.length) / (times.at(-1) - times[0]))}; ${gaps.length} frames, the longest ${Math.round(Math.max(...gaps))} ms`;
    });
    print(`frames a second while ${lesson} plays`, ...cells, "60");
  }
}

/** From the click on each row of the board of Raft's bugs to its counterexample. */
async function searches() {
  const visits = await visitAll({ hash: "#raft-bugs/board" }, async (page) => {
    const rows = page.getByRole("row").filter({ has: page.getByRole("button") });
    await rows.first().waitFor();
    const times = [];
    // The first row is Raft without a bug.
    for (const row of (await rows.all()).slice(1)) {
      const begun = performance.now();
      await row.getByRole("button").click();
      await row.getByText("shortest counterexample found").waitFor();
      times.push(Math.round(performance.now() - begun));
    }
    return times.join(", ");
  });
  print("each of Raft's bugs, from Search to its counterexample (ms)", ...visits, "10000");
}

/** Programs of lessons in the sandbox: from the last key to the picture of the new run, as the page's own clock has it. */
async function keys() {
  for (const lesson of ["paxos", "zab", "chain"]) {
    const times = await visitAll({ hash: "#sandbox", before: watchPaints }, async (page) => {
      await code(page).fill(`${programOf(lesson)}// `);
      await page.evaluate(() => addEventListener("keydown", () => (globalThis.pressed = performance.now()), true));
      const times = [];
      for (let nth = 1; nth <= VISITS; nth++) {
        await page.waitForTimeout(2_000);
        await page.keyboard.press("a");
        const took = await page.waitForFunction(() => globalThis.painted.find((at) => at > globalThis.pressed + 50) - globalThis.pressed, null, { polling: 500 });
        times.push([await took.jsonValue(), `key ${nth}`]);
      }
      return times;
    });
    report(`the program of ${lesson}, from the last key to its run`, [times], 300);
  }
}

/** The first version of a released lesson's program. */
function programOf(lesson) {
  return /^```program\n([^]*?)^```$/m.exec(readFileSync(join(ROOT, `www/editions/d223fa9d/${lesson}.md`), "utf8"))[1];
}

/** Each known bug in the sandbox: from Find a bug to a counterexample. */
async function sandbox() {
  const folder = join(ROOT, "tests/system/sandbox/bugs");
  for (const name of listFolder(folder).filter((name) => name.endsWith("-bug.txt"))) {
    const visits = await visitAll({ hash: "#sandbox" }, async (page) => {
      const verdict = page.getByRole("status", { name: "Result of checking the program" });
      await code(page).fill(programOf("paxos").replace("<= 1", "<= 0"));
      await verdict.getByText("two values").waitFor();
      await code(page).fill(readFileSync(join(folder, name), "utf8"));
      await verdict.getByText("No assertion failed").waitFor();
      const begun = performance.now();
      await button(page, "Find a bug").click();
      await page.locator(".orders .is-story").waitFor({ timeout: 120_000 });
      return Math.round(performance.now() - begun);
    });
    print(`${name}, from Find a bug to a counterexample (ms)`, ...visits, "10000");
  }
}

/** Each text of `tests/challenges` that has a workload: from Submit to its verdict. */
async function submissions() {
  const folder = join(ROOT, "tests/challenges");
  const names = listFolder(folder, { recursive: true }).map(String).filter((name) => name.endsWith(".txt")).sort();
  for (const [kind, verdict, bar] of [["wrong", /fails run/, 2_000], ["right", /passes all/, 15_000]]) {
    const all = [];
    for (const name of names.filter((name) => name.includes(`/${kind}`))) {
      const text = readFileSync(join(folder, name), "utf8");
      if (!text.includes("// workload:")) continue;
      const times = await visitAll({ hash: "#sandbox" }, async (page) => {
        const status = page.getByRole("status", { name: "Result of checking the program" });
        await code(page).fill(text);
        await status.getByText("run 1").waitFor();
        const took = page.evaluate(async () => {
          await new Promise((pressed) => addEventListener("click", pressed, true));
          const from = performance.now();
          for (const isRunning of [true, false]) {
            while (Boolean(document.querySelector(".submit progress")) !== isRunning) await new Promise((later) => setTimeout(later, 2));
          }
          await new Promise(requestAnimationFrame);
          return performance.now() - from;
        });
        await button(page, "Submit").click();
        const time = await took;
        await status.getByText(verdict).waitFor();
        return [[time, name]];
      });
      all.push(times);
    }
    report(`a ${kind} text, from Submit to its verdict`, all, bar);
  }
}

/** The time of each frame while a log of a million events is zoomed into and panned. */
async function million() {
  const folder = mkdtempSync(join(tmpdir(), "million-"));
  const file = join(folder, "million.ndjson");
  const line = (nth) => {
    const message = nth >> 1;
    const node = nth % 2 ? (message + 1 + (message % 7)) % 8 : message % 8;
    return JSON.stringify({ Node: `n${node}`, Type: nth % 2 ? "recv" : "send", MessageID: `m${message}`, text: "ping" });
  };
  writeFileSync(file, Array.from({ length: EVENTS }, (_, nth) => line(nth)).join("\n"));
  const times = await visitAll({ hash: LESSON, before: watchPaints }, async (page) => {
    await toLogDialog(page);
    await page.locator("input[type=file]").setInputFiles(file);
    await page.locator("dialog[open] [type=submit]").click();
    await page.locator("[aria-label='What happened']").filter({ hasText: `${EVENTS} events` }).waitFor({ state: "attached", timeout: 600_000 });
    return page.getByRole("group", { name: "Events and messages" }).evaluate(async (picture) => {
      const { x, y, width, height } = picture.getBoundingClientRect();
      const [times, paints] = [[], globalThis.painted.length];
      for (let frame = 0; frame < 100; frame++) {
        const [what, turn] = frame < 60 ? ["zooming", { deltaY: -40, ctrlKey: true }] : ["panning", { deltaX: 30 }];
        const from = performance.now();
        picture.dispatchEvent(new WheelEvent("wheel", { ...turn, clientX: x + width / 2, clientY: y + height / 2, cancelable: true }));
        await new Promise(requestAnimationFrame);
        times.push([performance.now() - from, what]);
      }
      if (globalThis.painted.length < paints + 50) throw new Error("the picture did not follow the wheel");
      return times;
    });
  });
  rmSync(folder, { recursive: true });
  report("a frame of a log of a million events, zoomed and panned", [times], 100);
}

/** The longest frame in four seconds of the heaviest work. */
async function frames() {
  const matrix = async (page) => {
    await tab(page, "Setup");
    await button(page, "Fault matrix…").click();
    await button(page, "Start").click();
  };
  const crashes = async (page) => {
    await scene(page, "telemetry");
    await unfold(page);
    await switchOf(page, "Nodes don't crash").click();
    await unfold(page);
    for (const nth of [0, 1]) await page.getByRole("group", { name: "Nodes don't crash" }).getByRole("slider").nth(nth).press("Home");
    await page.keyboard.press("e");
  };
  for (const [what, begin] of [["the matrix is counted", matrix], ["a run with dials at their ends", crashes]]) {
    const times = await visitAll({ hash: LESSON }, async (page) => {
      await toLab(page);
      await begin(page);
      const longest = await page.evaluate(async () => {
        const times = [performance.now()];
        while (times.at(-1) < times[0] + 4_000) times.push(await new Promise(requestAnimationFrame));
        return Math.max(...times.slice(1).map((time, nth) => time - times[nth]));
      });
      return [[longest, what]];
    });
    report(`the longest frame: ${what}`, [times], 1_000);
  }
}

/** One row out of rounds, in each of which every page has a list of milliseconds with names. */
function report(what, rounds, bar) {
  const cells = folders.map((_, page) => {
    const times = rounds.flatMap((round) => round[page]).sort(([a], [b]) => b - a);
    const over = times.filter(([took]) => took > bar).map(([took, name]) => `; ${Math.round(took)} for ${name}`);
    return `median ${Math.round(times[times.length >> 1][0])} ms, slowest of ${times.length} ${Math.round(times[0][0])}${over.join("")}`;
  });
  print(what, ...cells, `at most ${bar} ms`);
}

function print(...cells) {
  console.log(`| ${cells.join(" | ")} |`);
}
