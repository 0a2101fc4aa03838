/*! The guided form: what a first visitor meets, and the measures that it keeps at every width. */

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { EXTENDED } from "./extended.mjs";
import { firstUnlessAll, follow, journey, pageTest } from "./harness.mjs";
import { galleryButton, shownScene } from "./lab.mjs";
import * as sketch from "./sketch.mjs";
import { LESSONS, openLesson } from "./syllabus.mjs";
import { MAX_CONTROLS, button, changeAndTime, choice, controls, eventually, fromHeaderMenu, names, pictureShare, section, settled, toLab, until, watchPaints } from "./words.mjs";

const OPENING = { guided: true, hash: "#crossed-letters" };
const WIDTHS = { 360: 740, 768: 1024, 1024: 768, 1440: 900 };

/** Answers the present question with its nth answer, and waits until the run has spoken. */
async function answer(page, nth) {
  await choice(page, nth).click();
  await page.locator(".said").waitFor();
}

for (const [width, height] of firstUnlessAll(Object.entries(WIDTHS))) {
  const viewport = { width: Number(width), height };
  pageTest(`a first visitor sees a cone after one click, at ${width} px`, { ...OPENING, viewport, touch: width < 700, reducedMotion: "no-preference" }, async ({ page, expectAccessible, note }) => {
    const heading = page.getByRole("heading", { level: 1 });
    await page.getByRole("heading", { name: "Which letter came first?" }).waitFor();
    const letter = button(page, "Nobody there can tell");
    await letter.waitFor();
    await eventually.ok(async () => (await controls(page)) <= MAX_CONTROLS, `${await controls(page)} controls`);
    if (EXTENDED) await expectAccessible();
    await letter.click();
    await page.getByRole("heading", { name: /^Neither Alice nor Bob/ }).waitFor();
    note(`the picture has ${Math.round(100 * (await pictureShare(page)))} % of the screen`);
    await eventually.ok(async () => (await pictureShare(page)) >= 0.45, `the picture has ${await pictureShare(page)} of the screen`);
    await eventually.ok(async () => (await controls(page)) <= MAX_CONTROLS, `${await controls(page)} controls`);
    await expectAccessible();
    await page.locator(".next").click();
    await eventually.equal(() => heading.innerText(), "Let Bob write later.");
    // By keys, as by hand.
    const his = page.getByRole("slider", { name: /Bob sends/ });
    await his.focus();
    for (let pressed = 0; pressed < 40 && !/may have caused/.test(await heading.innerText()); pressed += 1) {
      await page.keyboard.press(width < 700 ? "ArrowDown" : "ArrowRight");
      await settled(page);
    }
    await page.getByRole("heading", { name: "Now Alice's letter may have caused Bob's.", exact: true }).waitFor();
  });
}

pageTest("an answer comes within twelve seconds, and nothing gives it away before", { guided: true, hash: "#thruster", reducedMotion: "no-preference" }, async ({ page, expectAccessible }) => {
  await page.locator(".answer").first().waitFor();
  await eventually.equal(() => page.getByText(/Two worlds|answer is lost/).count(), 0);
  await eventually.equal(() => page.locator(".claims").count(), 0);
  await page.locator(".answer:not([aria-disabled])").first().waitFor();
  // Playback goes by the page's clock alone, which from here on moves only when the test says so.
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 60_000);
  await choice(page, 2).click();
  await eventually.equal(() => page.locator(".said").count(), 0, "the run is played before it is told");
  await page.clock.runFor(12_000);
  await eventually.equal(() => page.locator(".said").count(), 1);
  await page.clock.resume();
  await page.locator(".said").getByText("Right.", { exact: true }).waitFor();
  await until(() => page.evaluate(() => document.activeElement.id === "step-heading"), "the focus is not lost with the answers");
  await eventually.match(() => page.locator(".guided-bar .status").textContent(), /Right\. Kourou can't tell/, "the verdict is heard");
  if (EXTENDED) await expectAccessible();
});

const then = journey("lessons", { guided: true, hash: "#thruster/2" });

then("each lesson is an entry of the history, and a step can be written by hand", async ({ page }) => {
  const heading = page.getByRole("heading", { level: 1 });
  await page.getByRole("heading", { name: /The retry is on its way/ }).waitFor();
  await page.getByRole("link", { name: "Course", exact: true }).click();
  await page.getByRole("link", { name: /^Happens-before/ }).click();
  await page.getByRole("heading", { name: "Which letter came first?" }).waitFor();
  assert.match(page.url(), /#crossed-letters\/which-first$/);
  await page.goBack();
  await page.getByRole("heading", { name: "The course" }).waitFor();
  await page.goBack();
  await until(async () => /The retry is on its way/.test(await heading.innerText()), "the lesson before is back");
  assert.match(page.url(), /#thruster\/retry$/);
});

then("a drawn figure that was opened as a run leads back to the lesson", { hash: "#crossed-letters", waitFor: '#step-heading:has-text("Which letter came first")' }, async ({ page }) => {
  const draw = async () => {
    await section(page, "Draw").click();
    await sketch.choose(page, "More", "Inspect as a log");
    await button(page, "Back to the simulation").waitFor();
  };
  await draw();
  await button(page, "Lesson view").click();
  await page.getByRole("heading", { name: "Which letter came first?" }).waitFor();
  // Both ways out: the picture of the Lab is gone before its last change is settled.
  await draw();
  await button(page, "Back to the simulation").click();
  await button(page, "Lesson view").click();
  await page.getByRole("heading", { name: "Which letter came first?" }).waitFor();
});

then("the Lab shows the same run, also in a later tab", async ({ page, another }) => {
  await button(page, "Nobody there can tell").click({ force: true });
  await page.getByRole("heading", { name: /^Neither Alice nor Bob/ }).waitFor();
  await toLab(page);
  await galleryButton(page).waitFor();
  await eventually.match(() => page.locator(".pane-head.second").innerText(), /Selected Alice/);
  const later = await another({ hash: "#lab" });
  await galleryButton(later).waitFor();
  await button(page, "Lesson view").click();
  await page.getByRole("heading", { name: /^Neither Alice nor Bob/ }).waitFor();
  await later.close();
});

const firstAnswer = (page, step) => page.evaluate((step) => localStorage[`lightcone-first-stopwatch/${step}`], step);

then("playback stops at a question, and passing it in the Lab or a lecture costs the first try", { hash: "#stopwatch/ping", waitFor: '#step-heading:has-text("What will Kourou measure")' }, async ({ page }) => {
  await page.getByText("Your first answer will be recorded").waitFor();
  const timeline = page.getByRole("slider", { name: "Time slider" });
  const asked = await timeline.getAttribute("max");
  for (const key of [".", "e", "Space"]) await page.keyboard.press(key);
  await page.locator(".caveat", { hasText: "Answer the question" }).waitFor();
  await eventually.equal(() => timeline.inputValue(), asked);
  assert.equal(await firstAnswer(page, "ping"), undefined);

  await page.evaluate(() => (location.hash = "#stopwatch/ping/lab"));
  await page.getByText(/If you play this run/).waitFor();
  await button(page, "Step").click();
  await button(page, "Go to the question").click();
  await page.getByText("Not a first try: you saw the result").waitFor();
  assert.equal(await firstAnswer(page, "ping"), "shown");

  await page.evaluate(() => (location.hash = "#stopwatch/two-rulers/show"));
  await page.locator(".is-lecture").getByText("Your first answer will be recorded").waitFor();
  await button(page, "Run").click();
  await eventually.equal(() => firstAnswer(page, "two-rulers"), "shown");
});

then("assumptions are flipped in the drawer, and the run follows", { hash: "#thruster/silence", waitFor: '#step-heading:has-text("The ground hears nothing")' }, async ({ page, expectAccessible }) => {
  await page.locator(".answer").first().waitFor();
  const open = button(page, "Change the assumptions");
  assert.equal(await open.count(), 0, "another run could reveal the answer");
  await page.locator(".answer").first().click();
  await open.click();
  await page.getByRole("switch").first().waitFor();
  await page.getByRole("switch", { name: "The network is reliable" }).click();
  await expectAccessible({ include: "dialog[open], [role=dialog]" });
  await page.keyboard.press("Escape");
  await open.click();
  await page.getByRole("switch", { name: "The network is reliable", checked: false }).waitFor();
  await page.keyboard.press("Escape");
});

then("Share offers a link, a frame and the picture", { hash: "#thruster/2", waitFor: '#step-heading:has-text("The retry is on its way")' }, async ({ page }) => {
  await answer(page, 1);
  await button(page, "More").click();
  await page.getByRole("menuitem", { name: "Share" }).click();
  await eventually.match(() => page.getByLabel("Link to this step").inputValue(), /#thruster\/retry$/);
  const [file] = await Promise.all([page.waitForEvent("download"), button(page, "Download SVG").click()]);
  assert.match(readFileSync(await file.path(), "utf8"), /<svg[^]*>✕ past its orbit</);
  const frame = await page.getByLabel("HTML to paste into your page").inputValue();
  assert.match(frame, / title="Retries and idempotency"/);
  await page.route("**/course.html", (route) => route.fulfill({ contentType: "text/html", body: frame }));
  await page.goto(new URL("course.html", page.url()).href);
  await page.frameLocator("iframe").getByRole("heading", { name: /The retry is on its way/ }).waitFor();
});

pageTest("a short embedded frame says that the first try is recorded", { guided: true, query: "?embed", hash: "#stopwatch/ping", viewport: { width: 760, height: 400 } }, async ({ page }) => {
  await page.getByText("Your first answer will be recorded").waitFor();
});

// Playing the three runs in real time is slow, so the small size reduces motion.
for (const [width, height] of firstUnlessAll([[1440, 900], [360, 740]])) {
  pageTest(`a rate is shown as a chart, and counts on cards and below the lanes, at ${width} px`, { guided: true, hash: "#cascade/second-backend", released: ["cascade", "fallacies", "thruster"], viewport: { width, height }, reducedMotion: width < 700 || !EXTENDED ? "reduce" : "no-preference" }, async ({ page, expectAccessible }) => {
    const chart = page.getByRole("img", { name: /^Response times/ });
    await chart.waitFor();
    const tall = async (of) => (await of.boundingBox()).height;
    await eventually.ok(async () => (await tall(chart)) > 0.55 * (await tall(page.locator(".pic"))), "it is the picture");
    await answer(page, 1);
    await chart.getByText("Backend 2 slow").waitFor();
    await expectAccessible({ include: ".pic" });
    await page.evaluate(() => (location.hash = "#thruster/1"));
    await page.getByRole("button", { name: /^Vega.* burns: \?/ }).waitFor();
    await answer(page, 2);
    await page.getByRole("button", { name: /^Vega.* burns: 1\./ }).waitFor();
    await page.evaluate(() => (location.hash = "#fallacies/retries"));
    await page.locator(".tally", { hasText: /^asked/ }).waitFor();
    const counted = async () => Number(/^asked\s+(\d+)$/.exec(await page.locator(".tally").innerText())[1]);
    const before = await counted();
    await answer(page, 2);
    await until(async () => (await counted()) > Math.max(before, 4), "her retries have been counted");
    if (EXTENDED) await expectAccessible();
  });
}

const thenReleased = journey("released lessons", {
  guided: true,
  hash: "#fallacies/retries",
  released: ["fallacies", "telemetry", "batch", "undecided", "d223fa9d/two-generals"],
  before: watchPaints,
});

thenReleased("whoever answers wrongly sees that answer tried, and then the right one", async ({ page }) => {
  await answer(page, 1);
  const held = (name) => page.getByRole("switch", { name, exact: true }).getAttribute("aria-checked");
  await eventually.deepEqual(async () => [await held("There is one administrator"), await held("The network is reliable")], ["false", "true"]);
  await eventually.match(() => page.locator(".step").innerText(), /Not quite\.\s+The bank blocks the network for a while.*\s+Right answer: None of the eight\./);
  assert.equal(await page.locator(".answer").count(), 0);
  await page.locator(".next").click();
  await page.getByText(/Ann asked \d+ times for four things/).waitFor();
  const [red, green] = await page.locator(".said.is-right strong").evaluate((answer) => getComputedStyle(answer).color.match(/\d+/g).map(Number));
  assert.ok(green > red, "the right answer is not red");
});

thenReleased("a try that misses is told what came of it", { hash: "#fallacies/break-again", waitFor: '#step-heading:has-text("retries against her")' }, async ({ page }) => {
  const flip = (name) => page.getByRole("switch", { name, exact: true }).click();
  const miss = page.locator(".miss");
  await flip("The network is reliable");
  await miss.getByText(/^The shop sent goods \d+ times, and Ann has 4 of her four\. Try another pair\.$/).waitFor();
  await flip("The network is reliable");
  await until(async () => (await miss.innerText()) === "", "what was tried is taken back");
  await flip("Latency is zero");
  await flip("Bandwidth is infinite");
  await page.getByRole("heading", { name: "8 deliveries sent, and Ann is still waiting." }).waitFor();
  await eventually.equal(() => miss.innerText(), "");
});

thenReleased("a last step that is opened by its address shows what was found in the step before", { hash: "#batch/summary", waitFor: '#step-heading:has-text("Batching")' }, async ({ page }) => {
  await page.getByRole("heading", { name: "Batching and pipelining" }).waitFor();
  const says = page.getByRole("status", { name: "What happened" });
  await until(async () => /^step [1-9]/.test(await says.innerText()), "the run stands where it was found");
});

thenReleased("only the capture of the last messenger makes one general attack alone", { hash: "#two-generals/capture", waitFor: '#step-heading:has-text("Make one general")' }, async ({ page }) => {
  const messenger = (what, nth) => page.getByRole("button", { name: new RegExp(`^${what} “${nth}: `) });
  await messenger("Lose", 3).click();
  await page.locator(".miss").getByText(/still decide alike/).waitFor();
  await messenger("Restore", 3).click();
  await messenger("Lose", 5).click();
  await page.getByRole("heading", { name: "Whoever sent the last messenger attacks alone." }).waitFor();
});

for (const viewport of firstUnlessAll([{ width: 360, height: 740 }, { width: 1440, height: 900 }])) {
  thenReleased(`two delays by hand keep the vote undecided, at ${viewport.width} px`, { hash: "#undecided/adversary", waitFor: '#step-heading:has-text("Keep them undecided")', viewport }, async ({ page }) => {
    for (const lane of [2, 1]) {
      await page.locator(".pic button", { hasText: /^next sender: / }).nth(lane).click();
      await button(page, "Deliver the messages").click();
    }
    await page.locator(".next").waitFor();
    await fromHeaderMenu(page, "Start this step again");
    await follow(page, "#practice");
    await page.locator(".practice-kinds").waitFor();
  });
}

for (const [hash, changed] of firstUnlessAll([["#fallacies/pay-twice", ".flips [role=switch]"], ["#two-generals/capture", ".controls input"], ["#telemetry/both-stations", ".controls :is(select, [aria-pressed=false])"]])) {
  thenReleased(`what is changed is seen in the picture, measured at ${hash}`, { hash, waitFor: changed, viewport: { width: 1440, height: 900 } }, async ({ page, note }) => {
    await page.locator(changed).first().waitFor();
    await settled(page);
    const took = [];
    const shown = async () => (await names(page.locator(".pic [aria-label]"))).join();
    for (let nth = 0; nth < (EXTENDED ? 6 : 2); nth += 1) {
      const before = await shown();
      const millis = await page.locator(changed).first().evaluate(changeAndTime);
      assert.notEqual(millis, null, "the picture is painted anew");
      await until(async () => (await shown()) !== before, `change ${nth + 1} shows other events`);
      took.push(Math.round(millis));
    }
    note(`from the change to the picture, in ms: ${took.join(", ")}`);
    await follow(page, "#practice");
    await page.locator(".practice-kinds").waitFor();
  });
}

const PHONE = { guided: true, viewport: { width: 360, height: 740 }, touch: true };

/** Runs in a page: notes where on the screen each text was last painted. */
function watchPlaces() {
  const { fillText } = CanvasRenderingContext2D.prototype;
  globalThis.places = {};
  CanvasRenderingContext2D.prototype.fillText = function (text, x, y) {
    const [size, box] = [this.measureText(text), this.canvas.getBoundingClientRect()];
    const at = this.getTransform().transformPoint({ x: x + (size.actualBoundingBoxRight - size.actualBoundingBoxLeft) / 2, y: y - 3 });
    globalThis.places[text] = [box.x + (at.x * box.width) / this.canvas.width, box.y + (at.y * box.height) / this.canvas.height];
    return fillText.call(this, text, x, y);
  };
}

const thenOnPhone = journey("lessons on a phone", { ...PHONE, ...OPENING, released: ["telemetry"], before: { content: `(${watchPlaces})(); (${watchInk})()` } });

thenOnPhone("a tap on a letter's name picks that letter", async ({ page }) => {
  await until(() => page.evaluate(() => globalThis.places.letter && !document.querySelector("#boot")), "the letters are painted");
  await page.touchscreen.tap(...(await page.evaluate(() => globalThis.places.letter)));
  await eventually.match(() => page.locator(".stage-caption").innerText(), /sends “letter”[^]*amber/i);
});

thenOnPhone("what is dragged stays in the picture, by hand and by its dial", { hash: "#crossed-letters/2", waitFor: '#step-heading:has-text("Let Bob write later")' }, async ({ page }) => {
  const letter = page.getByRole("slider", { name: /Bob sends/ });
  const isInside = async () => {
    const [own, all] = [await letter.boundingBox(), await page.locator(".pic").boundingBox()];
    return own !== null && own.y + own.height / 2 > all.y && own.y + own.height / 2 < all.y + all.height;
  };
  await letter.waitFor();
  const from = await letter.boundingBox();
  const x = from.x + from.width / 2;
  await page.mouse.move(x, from.y + from.height / 2);
  await page.mouse.down();
  await page.mouse.move(x, 735, { steps: 8 });
  await page.mouse.up();
  await until(async () => (await letter.boundingBox())?.y > from.y + 40, "it follows the hand");
  await eventually.ok(isInside, "the hand has left the picture, and not the letter");
  await page.locator(".controls input").press("End");
  await settled(page);
  await eventually.ok(isInside, "the dial is at its end, and the letter in the picture");
});

/** Runs in a page: each canvas keeps the colour and the box of every text in its last painting. */
function watchInk() {
  const painter = CanvasRenderingContext2D.prototype;
  const { clearRect, fillText } = painter;
  painter.clearRect = function (...where) {
    this.canvas.texts = [];
    return clearRect.apply(this, where);
  };
  painter.fillText = function (text, x, y) {
    const [size, onto] = [this.measureText(text), this.getTransform()];
    const from = onto.transformPoint({ x: x - size.actualBoundingBoxLeft, y: y - size.actualBoundingBoxAscent });
    const to = onto.transformPoint({ x: x + size.actualBoundingBoxRight, y });
    this.canvas.texts?.push({ text, colour: this.fillStyle, box: [from.x, from.y, to.x - from.x, to.y - from.y] });
    return fillText.call(this, text, x, y);
  };
}

thenOnPhone("the fog over what a node cannot see is labelled once, above the fog", { hash: "#telemetry/second-opinion/show", waitFor: ".is-lecture .answer" }, async ({ page }) => {
  const says = "Hawaii cannot see this";
  // Only a lecture offers another picture before the answer, and on a phone the answers take the place of its bar.
  await page.setViewportSize({ width: 1440, height: 900 });
  await button(page, "Diagram").click();
  await page.setViewportSize(PHONE.viewport);
  await settled(page);
  await page.getByRole("img", { name: says }).waitFor({ state: "attached" });
  const hasOwnColour = await page.locator("canvas.space-time-picture").evaluate((canvas, says) => {
    const isInked = ({ colour, box }) => {
      const ink = colour.match(/\w\w/g).map((pair) => parseInt(pair, 16));
      const { data } = canvas.getContext("2d").getImageData(...box);
      return data.some((_, at) => at % 4 === 0 && data[at + 3] > 200 && ink.every((part, nth) => Math.abs(data[at + nth] - part) < 30));
    };
    return canvas.texts.filter(({ text }) => text === says).map(isInked);
  }, says);
  assert.deepEqual(hasOwnColour, [true]);
});

for (const [width, height] of firstUnlessAll(Object.entries(WIDTHS))) {
  pageTest(`a lesson that is opened by its address does not shift, at ${width} px`, { guided: true, hash: "#thruster/2", viewport: { width: Number(width), height } }, async ({ page }) => {
    await page.locator(".answer").first().waitFor();
    const shift = await page.evaluate(async () => {
      await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
      const observer = new PerformanceObserver(() => {});
      observer.observe({ type: "layout-shift", buffered: true });
      return observer.takeRecords().reduce((sum, { value }) => sum + value, 0);
    });
    assert.ok(shift < 0.05, `the layout shifted by ${shift}`);
  });
}

// `network.test.mjs` opens lessons after the prefetch, with the server gone.
if (EXTENDED) pageTest("once the page has rested, it has every lesson's text and opens lessons without fetching one", { ...OPENING, prefetches: true }, async ({ page, context }) => {
  const fetched = () => page.evaluate(() => performance.getEntriesByType("resource").map((it) => new URL(it.name).pathname));
  const files = readdirSync(new URL("../../www/lessons", import.meta.url));
  const missing = (paths) => files.filter((name) => !paths.some((path) => path.endsWith(`/lessons/${name}`)));
  await eventually.deepEqual(async () => missing(await fetched()), []);
  // The harness fails the test for the console's error about an aborted request.
  await context.route("**/lessons/**", (route) => route.abort());
  for (const id of firstUnlessAll(LESSONS, 3)) await openLesson(page, id);
});

pageTest("the Lab's palette finds scenes, switches, dials, nodes and events", async ({ page, expectAccessible }) => {
  const palette = page.getByRole("dialog", { name: "Command palette" });
  const type = async (words) => {
    await page.keyboard.press("Control+k");
    await palette.getByRole("textbox").fill(words);
  };
  const choose = async (words, ...keys) => {
    await type(words);
    for (const key of [...keys, "Enter"]) await page.keyboard.press(key);
    await page.locator("#palette .found").waitFor({ state: "detached" });
  };
  await choose("command TWICE");
  await until(async () => (await shownScene(page)) === "thruster", "the scene is open");
  await button(page, "Go to end").click();
  await page.locator(".space-time-picture [aria-label*='burned 2']").first().waitFor({ state: "attached" });
  await choose("burned 2", "ArrowDown");
  await page.locator(".pane-head.second").getByText(/Selected /).waitFor({ state: "attached" });
  await choose("reliable");
  await page.getByRole("switch", { name: "The network is reliable", checked: false }).waitFor();
  await type("reliable.loss");
  await page.keyboard.press("Enter");
  await page.keyboard.press("End");
  await page.locator(".switches .dial", { hasText: "100 %" }).first().waitFor({ state: "attached" });
  await palette.getByRole("textbox").fill("no such thing");
  await palette.getByText(/^Nothing matches your search/).waitFor();
  await palette.getByRole("textbox").fill("kou");
  await expectAccessible({ include: "#palette" });
  await button(palette, "Kourou").click();
  await page.locator(".inspector").getByRole("heading", { name: /Kourou/ }).first().waitFor();
});
