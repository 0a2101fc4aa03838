/*! The ways between lessons, forms and links, and each kind of state at every width, light and dark. */

import assert from "node:assert/strict";
import { EXTENDED, firstUnlessExtended } from "./extended.mjs";
import { ALL, firstUnlessAll, journey, pageTest } from "./harness.mjs";
import * as sketch from "./sketch.mjs";
import { tab } from "./lab.mjs";
import { FINGER, middle } from "./player.mjs";
import { button, choice, eventually, scene, section, status, switchOf, toLab, until } from "./words.mjs";

const lesson = (hash, more = {}) => ({ guided: true, hash, ...more });
const go = (page, hash) => page.evaluate((to) => (location.hash = to), hash);

async function fromMenu(page, name) {
  await button(page, "More").click();
  await page.getByRole("menuitem", { name }).click();
}

for (const [nth, [width, height]] of firstUnlessExtended([[360, 740], [1440, 900], [1024, 768], [768, 1024]]).entries()) {
  for (const colorScheme of firstUnlessAll(nth % 2 ? ["dark", "light"] : ["light", "dark"])) {
    const options = lesson("#thruster/1", { viewport: { width, height }, colorScheme });
    pageTest(`question, answer, drawer and map keep their measures at ${width} px, ${colorScheme}`, options, async ({ page, expectAccessible }) => {
      const look = async (state) => {
        const picture = await page.locator(".pic").boundingBox();
        const share = (picture.width * picture.height) / (width * height);
        assert.ok(share >= 0.45, `${state}: the picture has ${share} of the screen`);
        // `access.test.mjs` runs axe on a question, and `guided.test.mjs` on an answered step.
        if (EXTENDED) await expectAccessible();
        else if (state === "with the drawer") await expectAccessible({ include: "#assume" });
        return picture;
      };
      await page.locator("#boot").waitFor({ state: "detached" });
      await page.locator(".answer").first().waitFor();
      await look("asked");
      await page.locator(".answer").first().click();
      await page.locator(".said").waitFor();
      await look("answered");
      await fromMenu(page, "Assumptions");
      await switchOf(page, "Latency is zero").click();
      const [picture, drawer] = [await look("with the drawer"), await page.locator("#assume").boundingBox()];
      assert.ok(picture.x + picture.width <= drawer.x || picture.y + picture.height <= drawer.y, "the drawer covers nothing of it");
      await page.keyboard.press("Escape");
      await page.getByRole("link", { name: "Course", exact: true }).click();
      await page.locator(".module").waitFor();
      // `access.test.mjs` runs axe on the map in the dark theme.
      if (EXTENDED) await expectAccessible();
    });
  }
}

function refuseStorage() {
  for (const name of ["localStorage", "sessionStorage"]) {
    Object.defineProperty(globalThis, name, { get() { throw new DOMException("refused", "SecurityError"); } });
  }
}

const inFrame = journey("embedded", { guided: true, released: ["fallacies"], query: "?embed", viewport: { width: 760, height: 460 }, before: refuseStorage });

inFrame("an embedded step with switches has Step and the way to the whole page", { hash: "#fallacies/pay-twice" }, async ({ page, expectAccessible }) => {
  await switchOf(page, "Latency is zero").waitFor();
  if (EXTENDED) await expectAccessible();
  await eventually.ok(() => button(page, "Step").isVisible());
  await eventually.ok(() => page.getByRole("link", { name: "Open in Lightcone" }).isVisible());
});

inFrame("an embedded step is answered where storage is refused", { hash: "#thruster/1", waitFor: '#step-heading:has-text("The ground hears nothing")' }, async ({ page }) => {
  await choice(page, 2).click();
  await page.locator(".said.is-right").waitFor();
});

const then = journey("a lesson", lesson("#audit/forge-fuel", { released: ["d223fa9d/audit"] }));

then("a lesson with a tally can be left for one with fewer nodes", async ({ page }) => {
  await page.locator(".tally").waitFor();
  await go(page, "#thruster/1");
  await page.getByRole("heading", { name: /The ground hears nothing/ }).waitFor();
});

then("the window can be resized after a change of form", async ({ page }) => {
  await toLab(page);
  await button(page, "Lesson view").waitFor();
  await page.setViewportSize({ width: 1300, height: 800 });
  await button(page, "Lesson view").click();
  await page.locator("#step-heading").waitFor();
});

then("a mistyped address leaves the guided form as it was", { expectProblems: true }, async ({ page, problems }) => {
  await page.locator(".answer").first().waitFor();
  await go(page, "#thrustr");
  await button(page, "Keep my session").click();
  await page.locator("#step-heading").waitFor();
  assert.equal(await button(page, "Lesson view").count(), 0);
  // The name could be that of a teacher's own lesson, so the page looks for its file.
  assert.deepEqual(problems.filter((it) => !/^status 404: .*\/lessons\/thrustr\.md|^console error: .* 404/.test(it)), []);
});

then("an answer enables Assumptions in a menu that was built before it", async ({ page }) => {
  await page.locator(".answer").first().click();
  await page.locator(".said").waitFor();
  await fromMenu(page, "Assumptions");
  await page.locator("#assume").waitFor();
  await page.keyboard.press("Escape");
});

then("a run is drawn by keys, and a quiz asks about it", async ({ page, expectAccessible }) => {
  await section(page, "Draw").click();
  const example = page.locator(".sketch .event").first();
  await example.waitFor();
  await button(page, "Clear").click();
  await example.waitFor({ state: "detached" });
  const picture = () => page.locator(".sketch-picture").innerHTML();
  for (const keys of [["m", "ArrowDown", "ArrowRight", "m"], ["ArrowRight", "Enter"], ["ArrowUp", "Enter"]]) {
    const before = await picture();
    for (const key of keys) await page.locator(".sketch").press(key);
    await until(async () => (await picture()) !== before, `${keys} draw something`);
  }
  const drawn = await picture();
  await page.reload();
  await eventually.equal(() => picture(), drawn, "what was drawn outlives a reload");
  await sketch.choose(page, "More", "Inspect as a log");
  await page.getByText(/4 events/).first().waitFor();
  await page.getByRole("button", { name: /^Ask me/ }).click();
  await page.locator(".quiz-answers button").first().click();
  await page.locator(".quiz-answers .is-right").waitFor();
  await expectAccessible({ include: ".quiz-answers" });
  await button(page, "Share").click();
  await button(page.getByRole("main", { name: "Draw" }), "Share").waitFor();
});

const inLab = journey("the Lab", { hash: "#thruster/1/lab" });

inLab("the Lab's address names no lesson that was left", async ({ page }) => {
  await scene(page, "calls");
  await until(() => page.url().includes("#calls/"), "the address follows");
});

inLab("the Lab offers to change a run from now on", async ({ page }) => {
  await tab(page, "Setup");
  await page.getByRole("checkbox", { name: /from now on/ }).check();
  await until(async () => /apply only to the rest of the run/.test(await status(page)), "it is said");
});

const answered = journey("an answered step", lesson("#thruster/1"));

answered("the drawer says why a switch makes no difference", async ({ page }) => {
  await page.locator(".answer").first().click();
  await page.locator(".said").waitFor();
  await fromMenu(page, "Assumptions");
  await switchOf(page, "Nodes don't lie").click();
  await until(() => page.locator("#assume").getByText(/makes no difference/).isVisible(), "it is said");
  await page.keyboard.press("Escape");
});

answered("Back leads from a shared run to the guided lesson", async ({ page }) => {
  await fromMenu(page, "Share");
  const link = await page.locator("dialog[open] textarea").first().inputValue();
  await page.keyboard.press("Escape");
  await go(page, new URL(link).hash);
  await button(page, "Lesson view").waitFor();
  await page.goBack();
  await button(page, "Lesson view").waitFor({ state: "detached" });
  await page.locator("#step-heading").waitFor();
});

if (ALL) pageTest("a flip that loses no message is named in the picture too", lesson("#fallacies/pay-twice", { released: ["fallacies"] }), async ({ page }) => {
  for (const [assumption, word] of [
    ["Latency is zero", "delayed"],
    ["Bandwidth is infinite", "low bandwidth"],
    ["The network is secure", "replayed"],
    ["Transport cost is zero", "CPU delay"],
    ["The network is homogeneous", "slow link"],
  ]) {
    const named = page.locator(`.pic [aria-label="${word}"]`);
    await switchOf(page, assumption).click();
    await until(async () => (await named.count()) === 1, `"${word}" is there`);
    await switchOf(page, assumption).click();
    await until(async () => (await named.count()) === 0, `"${word}" is gone`);
  }
});

const inReleased = journey("released lessons", { guided: true, released: ["thruster", "ghost"] });

inReleased("Back, the bar and the browser's history lead to a step as it was left", { hash: "#thruster/2" }, async ({ page, expectAccessible, screenshot }) => {
  const at = (step) => page.waitForURL(new RegExp(`#thruster/${step}$`));
  await page.locator(".answer").first().click();
  await page.locator(".next").click();
  await at("keys");
  await button(page, "Back").click();
  await at("retry");
  await page.locator(".said:not(.is-right) .right-answer").waitFor();
  await eventually.match(() => page.evaluate(() => localStorage["lightcone-progress-thruster"]), / >retry\+ /, "Next has recorded the right answer");
  if (EXTENDED) await expectAccessible();
  await screenshot("resumed");
  await page.getByRole("button", { name: /^Step 2 of 8, done: The retry/ }).press("ArrowLeft");
  await page.keyboard.press("Enter");
  await at("silence");
  await eventually.ok(() => button(page, "Back").isDisabled());
  await page.getByRole("button", { name: /^Step 7 of 8: / }).click();
  await at("condition");
  for (const [way, step, heading] of [["goBack", "silence", /Did the satellite burn/], ["goBack", "retry", /Vega gained twice the speed/], ["goForward", "silence", /Did the satellite burn/], ["goBack", "retry", /Vega gained twice the speed/]]) {
    await page[way]();
    await at(step);
    await page.getByRole("heading", { name: heading }).waitFor();
  }
  await button(page, "Start this step again").click();
  await page.locator(".said").waitFor({ state: "detached" });
});

inReleased("a result says so when its run has been changed since", async ({ page }) => {
  await page.locator(".answer").first().click();
  await page.getByRole("img", { name: "one command, two burns", exact: true }).waitFor({ state: "attached" });
  await fromMenu(page, "Assumptions");
  await page.getByRole("combobox", { name: "Fix" }).selectOption("keys, in one step");
  await page.keyboard.press("Escape");
  await page.getByText("You have changed this run.").waitFor();
});

inReleased("a table says what its headings mean", { hash: "#ghost/3", waitFor: ".board" }, async ({ page, expectAccessible }) => {
  await button(page, "Explain the headings").click();
  const heading = await page.locator(".board thead th").last().innerText();
  await page.locator(".board-key p", { hasText: heading }).getByText(/token.*\.$/).waitFor();
  await expectAccessible({ include: ".board, .board-key" });
  await page.keyboard.press("Escape");
});

inReleased("a cell of a measured table opens its run", async ({ page }) => {
  await page.locator(".answer").first().click();
  await page.locator('.board td[data-level="all"]', { hasText: "✓ yes" }).first().waitFor();
  await page.locator('.board td[data-level="none"] button', { hasText: "✗ no" }).first().click();
  await page.locator('.pic [aria-label="an accepted write is overwritten"]').waitFor({ state: "attached" });
});

pageTest("a phone has question, prose, stage and answers on its first screen, and then Back and Next", lesson("#thruster/retry", { released: ["thruster"], viewport: { width: 390, height: 844 }, touch: true }), async ({ page, expectAccessible, screenshot }) => {
  await page.locator(".answer").first().waitFor();
  const parts = await page.locator("#step-heading, .say .prose, .guided-stage, .answers").evaluateAll((all) => all.map((it) => [it.id || it.className, it.getBoundingClientRect().top]));
  assert.deepEqual(parts.map(([name]) => name), ["step-heading", "prose", "guided-stage", "answers"]);
  assert.deepEqual(parts, parts.toSorted((a, b) => a[1] - b[1]));
  const [stage, answers] = [await page.locator(".stage-room").boundingBox(), await page.locator(".answers").boundingBox()];
  assert.ok(stage.height >= 400 && stage.y + stage.height <= answers.y && answers.y + answers.height <= 845);
  await screenshot("asked");
  await page.locator(".answer").last().click();
  await page.locator(".said").waitFor();
  await eventually.equal(() => page.evaluate(() => scrollY), 0, "the verdict is in sight");
  for (const top of [0, 2000]) {
    await page.evaluate((top) => scrollTo(0, top), top);
    for (const name of ["Back", "Next"]) {
      const { y, height } = await button(page, name).boundingBox();
      assert.ok(y > 0 && y + height <= 844, `${name} is in sight`);
    }
  }
  await screenshot("answered");
  if (EXTENDED) await expectAccessible();
});

if (ALL) pageTest("each of the eight switches has its own colour in the picture", lesson("#fallacies/pay-twice", { released: ["fallacies"] }), async ({ page }) => {
  await switchOf(page, "Latency is zero").waitFor();
  const isPainted = (colour) =>
    page.locator(".pic canvas").first().evaluate((canvas, [red, green, blue]) => {
      const { data } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
      return new Uint32Array(data.buffer).includes(new Uint32Array(Uint8Array.of(red, green, blue, 255).buffer)[0]);
    }, colour.match(/\d+/g));
  const colours = new Set();
  for (const flip of await page.locator(".flips [role=switch]").all()) {
    await flip.click();
    const colour = await page.locator(".let-in-told strong").evaluate((word) => getComputedStyle(word).color);
    await until(() => isPainted(colour), `${colour} is painted`);
    await flip.click();
    await until(async () => !(await isPainted(colour)), `${colour} is gone`);
    colours.add(colour);
  }
  assert.equal(colours.size, 8);
});

const PHONE = { viewport: { width: 390, height: 740 }, touch: true };

pageTest("a finger drags an arrival from its arrowhead, and the reply to a miss is in sight", lesson("#thruster/overtake", PHONE), async ({ page }) => {
  const grip = page.locator("#message-0-1-1-0").locator("xpath=preceding-sibling::*[1][@class='of-arrival']");
  const dot = await middle(grip);
  await page.evaluate(() => scrollTo(0, 0));
  const { y } = await grip.boundingBox().then((box) => ({ y: box.y + box.height / 2 }));
  const head = { x: dot.x - 3, y: y + 15 };
  await FINGER.drag(page, head, { ...head, x: head.x + 50 });
  await eventually.ok(async () => (await grip.boundingBox()).x + (await grip.boundingBox()).width / 2 > dot.x + 34);
  const [miss, ways] = [await page.locator(".miss").boundingBox(), await page.locator(".step-ways").boundingBox()];
  assert.ok(miss.height > 0 && miss.y + miss.height <= ways.y + 1, "the reply stands above Back and Next");
});
