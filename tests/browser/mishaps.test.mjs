/*! What must not cost anybody their work or their patience: frames side by side, exercises by link, files that do not
 *  come, dials at their ends, texts half written, and scripts with natural mistakes. */

import assert from "node:assert/strict";
import { EXTENDED, firstUnlessExtended } from "./extended.mjs";
import { ALL, firstUnlessAll, follow, journey, pageTest } from "./harness.mjs";
import * as sketch from "./sketch.mjs";
import { galleryButton, tab, unfold } from "./lab.mjs";
import { MOUNT } from "./serve.mjs";
import { at, button, copied, dialog, eventually, scene, section, share, slowTurns, started, step, stored, switchOf, turn, until } from "./words.mjs";

/** A link to a scene after so many steps. */
async function linkTo(page, id, steps) {
  await scene(page, id);
  await step(page, steps);
  return (await share(page)).fragment;
}

// `platform-frames.test.mjs` checks that frames keep their own runs.
if (EXTENDED) pageTest("scenes in several frames of one page each keep their own work over a reload", async ({ page, another }) => {
  const links = [];
  for (const [id, steps] of [["crossed-letters", 1], ["thruster", 2], ["calls", 3]]) links.push(await linkTo(page, id, steps));
  const frames = links.map((link) => `<iframe src="${MOUNT}?embed${link}" width="760" height="460"></iframe>`).join("");
  const course = await another({ html: `<!doctype html><meta charset="utf-8"><title>Week 3</title><main>${frames}</main>` });
  const says = (nth) => course.frameLocator("iframe").nth(nth).getByRole("status", { name: "What happened" });
  const stands = async (turns) => {
    for (const [nth, turn] of turns.slice(0, links.length).entries()) await until(async () => new RegExp(`^step ${turn} `).test(await says(nth).innerText()), `frame ${nth} at turn ${turn}`);
  };
  await stands([1, 2, 3]);
  for (const nth of links.keys()) await course.frameLocator("iframe").nth(nth).getByRole("button", { name: "Step", exact: true }).click();
  await stands([2, 3, 4]);
  await Promise.all(course.frames().map(stored));
  await course.reload();
  await stands([2, 3, 4]);
  await eventually.equal(() => course.frameLocator("iframe").first().getByText("open in another tab").count(), 0);
  // A tab that is opened from a frame is the only one that a person would count.
  await page.goto("about:blank");
  const whole = await another({});
  await whole.waitForTimeout(1500);
  await eventually.equal(() => whole.getByText("open in another tab").count(), 0);
});

pageTest("who opens somebody's run is not asked the lesson's first question before they begin", async ({ page, another }) => {
  const opened = await another({ hash: await linkTo(page, "thruster", 4) });
  await tab(opened, "Lesson");
  const lesson = opened.getByRole("region", { name: "Lesson", exact: true });
  await lesson.getByText("You are viewing a run that someone has shared").waitFor();
  await eventually.equal(() => lesson.locator(".answer").count(), 0);
  await lesson.getByRole("button", { name: "Start the lesson" }).click();
  await lesson.locator(".answer").first().waitFor();
});

if (ALL) pageTest("who opens a shared game sees its score", async ({ page, another }) => {
  const opened = await another({ hash: await linkTo(page, "undecided", 0) });
  await tab(opened, "Lesson");
  await opened.getByRole("region", { name: "Lesson", exact: true }).getByText("Round 1 is bivalent: the decision can still be 0 or 1.").waitFor();
});

pageTest("who was never here plays on in a shared game without the Lab", { guided: true, released: ["undecided"], hash: "#undecided/adversary", permissions: ["clipboard-read", "clipboard-write"], reducedMotion: "no-preference" }, async ({ page, another }) => {
  await button(page, "Deliver the messages").click();
  const score = page.getByText(/^Round \d+: /).first();
  await score.waitFor();
  await button(page, "Share this game").click();
  const link = await copied(page);
  const opened = await another({ hash: link.slice(link.indexOf("#")) });
  await opened.getByText(await score.innerText()).waitFor();
  await button(opened, "Deliver the messages").waitFor();
  await eventually.equal(() => button(opened, "Lesson view").count(), 0);
});

const then = journey("in the Lab");

then("exercises that are opened by link one after the other are found as they were left", async ({ page }) => {
  const [first, second] = [await linkTo(page, "crossed-letters", 1), await linkTo(page, "thruster", 2)];
  const go = (link) => page.evaluate((link) => (location.hash = link), link);
  await go(first);
  await at(page, 1);
  await step(page, 3);
  await go(second);
  await at(page, 2);
  await step(page, 3);
  await stored(page);
  await go(first);
  await at(page, 4);
  await button(page, "Restart the linked run").click();
  await at(page, 1);
  await go(second);
  await at(page, 5);
});

then("a script's natural mistakes are said, and change nothing", async ({ page }) => {
  const seen = await page.evaluate(async () => {
    const { Lightcone } = await import(new URL("lightcone.js", location.href).href);
    const run = new Lightcone("crossed-letters", 7);
    const says = (attempt) => {
      try {
        attempt();
        return "no error";
      } catch (error) {
        return error.message;
      }
    };
    run.step(2);
    return [says(() => run.seek(99_999)), says(() => run.step(-1)), says(() => run.seek(1.5)), says(() => new Lightcone(42)), run.turn, run.svg().slice(0, 4)];
  });
  assert.match(seen[0], /\S/);
  assert.match(seen[1], /-1 is not a number of turns/);
  assert.match(seen[2], /1\.5 is not a number of turns/);
  assert.match(seen[3], /id of a scene/);
  assert.deepEqual(seen.slice(4), [2, "<svg"]);
});

then("a pasted log outlives its dialog", async ({ page }) => {
  const open = async () => {
    await button(page, "Open").click();
    await page.getByRole("menuitem", { name: "Open a log…" }).click();
    return page.locator("dialog[open] textarea");
  };
  await (await open()).fill("half a log");
  await page.keyboard.press("Escape");
  const text = await open();
  await eventually.equal(() => text.inputValue(), "half a log");
  await page.keyboard.press("Escape");
});

then("workers that do not come are asked for a few times, and it is said", { expectProblems: true }, async ({ page, context }) => {
  let asked = 0;
  await context.route(/crew\.js/, (route) => {
    asked += 1;
    return route.fulfill({ status: 404, body: "no" });
  });
  await tab(page, "Setup");
  await button(page, "Fault matrix…").click();
  await button(page, "Start").click();
  await page.getByText("their script could not be loaded").waitFor();
  const then = asked;
  await page.waitForTimeout(1_500);
  assert.equal(asked, then, "nobody asks any more");
  assert.ok(asked <= 40, `asked ${asked} times`);
});

const inDraw = journey("in Draw");

inDraw("a reader that does not come is not blamed on the file", { expectProblems: true }, async ({ page, context }) => {
  await context.route(/reader\.js/, (route) => route.fulfill({ status: 404, body: "no" }));
  await section(page, "Draw").click();
  await (await sketch.openSource(page)).fill("a->>b: hello\n{");
  await page.getByText("The log parser could not be loaded").waitFor();
  await eventually.equal(() => page.getByText("out of memory").count(), 0);
  await context.unroute(/reader\.js/);
});

inDraw("a figure that was being written is still there after a reload", async ({ page }) => {
  await page.getByRole("textbox", { name: "Source text of the diagram" }).fill("a -> b: half a thou");
  await page.reload();
  await started(page);
  await sketch.openSource(page);
  await eventually.equal(() => sketch.source(page), "a -> b: half a thou");
});

if (ALL) pageTest("dials at their ends do not freeze the page", async ({ page }) => {
  await scene(page, "telemetry");
  await unfold(page);
  await switchOf(page, "Nodes don't crash").click();
  await unfold(page);
  const sliders = page.getByRole("group", { name: "Nodes don't crash" }).getByRole("slider");
  for (const nth of [0, 1]) {
    await sliders.nth(nth).focus();
    await page.keyboard.press("Home");
  }
  await page.evaluate(slowTurns);
  await page.keyboard.press("e");
  const pressed = await page.evaluate(() => globalThis.frameCount);
  await page.waitForFunction((pressed) => globalThis.frameCount > pressed + 20, pressed);
  // The focus is on a slider, where the space bar does not pause.
  await button(page, "Pause").click();
  await button(page, "Run").waitFor();
  const [turns, frames] = [await turn(page), await page.evaluate(() => globalThis.frameCount)];
  assert.ok(turns > 0 && turns <= frames, `a frame follows each slow turn: ${turns} turns in ${frames} frames`);
});

// A laptop at 400 percent, a small phone, a frame of a course page, and a laptop at 200 percent.
for (const [nth, [width, height]] of firstUnlessExtended([[360, 225], [320, 480], [560, 400], [720, 450]], 2).entries()) {
  for (const guided of firstUnlessAll(nth % 2 ? [true, false] : [false, true])) {
    pageTest(`${guided ? "a lesson" : "the Lab"} can be stepped in a window of ${width}×${height}`, { guided, hash: guided ? "#thruster/1" : "", viewport: { width, height } }, async ({ page }) => {
      const isOnTop = (locator, where) =>
        locator.evaluate((it, where) => {
          const { x, y, width, height } = it.getBoundingClientRect();
          return it.contains(document.elementFromPoint(x + width * where, y + height / 2));
        }, where);
      if (guided) {
        const answer = page.locator(".answer").first();
        await answer.scrollIntoViewIfNeeded();
        await eventually.ok(async () => (await page.locator(".pic").boundingBox()).height >= 150, "the picture can be seen");
        await eventually.ok(() => isOnTop(answer, 0.5), "nothing lies on the answer");
        await answer.click();
        await page.locator(".said").waitFor();
        // The window scrolls where it is this small.
        await button(page, "Step").scrollIntoViewIfNeeded();
      }
      const go = button(page, "Step");
      await go.waitFor();
      await eventually.ok(() => isOnTop(go, 0.5), "the button is in sight, and nothing lies on it");
      if (guided) return;
      await eventually.ok(() => isOnTop(galleryButton(page), 0.9), "nothing lies on the gallery's button");
      await step(page, 2);
      await at(page, 2);
    });
  }
}

const inLesson = journey("in a lesson", { guided: true, hash: "#thruster/1", waitFor: "#step-heading", expectProblems: true });

inLesson("a lesson that was asked for offline comes with the network", async ({ page, context }) => {
  await context.setOffline(true);
  await page.evaluate(() => (location.hash = "#ghost"));
  await page.getByText(/could not be loaded/).waitFor();
  await context.setOffline(false);
  await page.getByRole("heading", { name: /^Kourou wakes up/ }).waitFor();
});

inLesson("a judge that does not come is told as such, and can be asked for again", async ({ page, context }) => {
  await context.route(/judge\.js/, (route) => route.fulfill({ status: 404, body: "no" }));
  await follow(page, "#clock-sync/6");
  await button(page, "Open the Rust exercise").click();
  await page.getByText("The exercises could not be downloaded").waitFor();
  await context.unroute(/judge\.js/);
  await button(page, "Try again").click();
  await page.getByText("Not written yet.").waitFor();
});
