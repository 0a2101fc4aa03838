/*! Tests the Lab's default layout: few controls are visible, the rest are one click away, and no text contradicts the run. */

import assert from "node:assert/strict";
import { EXTENDED, firstUnlessExtended } from "./extended.mjs";
import { ALL, journey, pageTest } from "./harness.mjs";
import { chooseScene, nodeAction, stage, tab, unfold } from "./lab.mjs";
import { button, eventually, scene, settled, step, switchOf, turn, until } from "./words.mjs";

/** Runs in the page. Returns the name and bounds of each visible control below the header, excluding those in the picture. */
const labControls = () =>
  [...document.querySelectorAll("main :is(button, input, select, a[href], summary)")]
    .filter((it) => it.checkVisibility() && !it.closest(".pane-body, .world-body, .stage-effect"))
    .map((it) => ({ name: it.ariaLabel ?? it.textContent, isAside: !!it.closest(".lab-aside, .lab-looks"), ...it.getBoundingClientRect().toJSON() }));

for (const [width, height, colorScheme] of firstUnlessExtended([[1366, 657, "light"], [390, 664, "dark"]])) {
  const options = { calm: true, viewport: { width, height }, colorScheme, touch: width < 600 };
  pageTest(`the Lab shows at most 29 controls, which fit ${width} × ${height} and do not move`, options, async ({ page, expectAccessible }) => {
    const press = (control) => (options.touch ? control.tap() : control.click());
    const fixed = async () => {
      await settled(page);
      const all = await page.evaluate(labControls);
      assert.ok(all.length <= 29, `${all.map((it) => it.name)}`);
      const outside = all.filter((it) => it.right > width || (it.bottom > height && !it.isAside));
      // On a phone, the last row of switches scrolls up to the picture.
      assert.deepEqual(outside.map((it) => it.name), options.touch ? ["Transport cost is zero", "The network is homogeneous"] : []);
      return all.filter((it) => !it.isAside);
    };
    const before = await fixed();
    const secure = switchOf(page, "The network is secure");
    for (const id of EXTENDED ? ["shop", "constellation", "clock-sync"] : ["clock-sync"]) {
      await chooseScene(page, id);
      await press(secure);
      await page.locator(".stage-effect").getByText(/^(“The network is secure” is off|An attacker .+)\. ./).waitFor();
      assert.deepEqual(await fixed(), before, id);
    }
    await page.locator(".claims .broken").getByText("A has a lower vector timestamp than B").waitFor();
    assert.ok((await page.locator(".stage-sky").boundingBox()).height >= 369);
    assert.ok(options.touch || (await page.evaluate(() => document.documentElement.scrollHeight <= innerHeight)));
    if (EXTENDED) await expectAccessible();
    await press(button(page, "Undo"));
    await eventually.equal(() => secure.getAttribute("aria-checked"), "true");
    await nodeAction(page, "Draco", "Partition…");
    await page.getByRole("menuitem", { name: "Partition off Draco", exact: true }).press("Enter");
    await page.locator(".claims .broken").getByText("has every note").waitFor();
    await page.getByRole("group", { name: "Events and messages" }).press("Enter");
    await page.locator(".event-stop").press("Enter");
    await page.locator(".inspector-title").waitFor();
    assert.deepEqual(await fixed(), before, "with the inspector");
  });
}

for (const [width, height, colorScheme] of firstUnlessExtended([[1440, 900, "light"], [390, 844, "dark"]])) {
  pageTest(`the tools show a switch's dials at ${width} px`, { calm: true, viewport: { width, height }, colorScheme }, async ({ page, expectAccessible }) => {
    await scene(page, "fallacies");
    await eventually.equal(() => page.getByRole("switch").count(), 8);
    const boxes = await Promise.all([".lab-stage", ".lab-aside", ".lab-looks"].map((part) => page.locator(part).boundingBox()));
    const [stage, claims, views] = boxes.map((box) => (box.width * box.height) / (width * height));
    assert.ok(stage > 0.5 && stage + claims + views > 0.65, JSON.stringify(boxes));
    const places = () => page.getByRole("switch").evaluateAll((all) => all.map((row) => Math.round(row.getBoundingClientRect().top + scrollY)));
    const before = await places();
    await switchOf(page, "The network is reliable").click();
    const dials = page.getByRole("group", { name: "Settings for: The network is reliable" });
    await eventually.equal(() => dials.getByRole("slider").count(), 1);
    assert.deepEqual(await places(), before, "a flip moves no switch");
    if (EXTENDED) await expectAccessible();
    await unfold(page);
    await eventually.ok(async () => (await dials.getByRole("slider").count()) > 4);
    await expectAccessible({ include: ".switches" });
    await tab(page, "Lesson");
    await eventually.equal(() => page.getByRole("switch").count(), 0, "the lesson does not list them again");
  });
}

if (ALL) pageTest("Go to start preserves the switches, and Reset restores their defaults", async ({ page }) => {
  const reliable = switchOf(page, "The network is reliable");
  await reliable.click();
  await step(page, 2);
  await button(page, "Go to start").click();
  await eventually.deepEqual(async () => [await turn(page), await reliable.getAttribute("aria-checked")], [0, "false"]);
  await button(page, "Reset").click();
  await until(async () => (await reliable.getAttribute("aria-checked")) === "true", "the switch is on again");
});

const then = journey("the Lab's panels", { calm: true });

then("the network map explains that timestamps are drawn in the diagram", async ({ page }) => {
  await chooseScene(page, "telemetry");
  await page.getByRole("combobox", { name: "Timestamps" }).selectOption("lamport");
  await button(page, "Network map").click();
  await page.getByText("To see timestamps, switch to the Diagram view.").waitFor();
  await stage(page, "Diagram");
});

then("a switch shows a note when the scene contradicts it", { alone: true }, async ({ page }) => {
  await scene(page, "traitor");
  const lies = switchOf(page, "Nodes don't lie");
  await eventually.equal(() => lies.getAttribute("aria-checked"), "true");
  await page.locator(`#${await lies.getAttribute("aria-describedby")}`).getByText(/^Exception: .+ lies in this run\.$/).waitFor();
});

then("a lesson's text is hidden when the run changes, and returns when the run is restored", { alone: true }, async ({ page }) => {
  await scene(page, "thruster");
  await tab(page, "Lesson");
  const lesson = page.getByRole("region", { name: "Lesson" });
  const question = lesson.getByRole("heading", { name: /\?$/ });
  await question.waitFor();
  await tab(page, "Switches");
  await switchOf(page, "The network is reliable").click();
  await tab(page, "Lesson");
  await lesson.getByText("no longer describes it").waitFor();
  await eventually.equal(() => question.count(), 0);
  await button(page, "Back to the lesson's run").click();
  await question.waitFor();
});

then("the fault matrix lists the current scene's rows first, and waits to be started", { alone: true }, async ({ page }) => {
  await scene(page, "delivery");
  await tab(page, "Setup");
  await button(page, "Fault matrix…").click();
  await page.getByText(/^The first 3 rows test the current simulation, /).waitFor();
  await eventually.match(() => page.getByRole("rowheader").filter({ hasText: ":" }).first().innerText(), /^At most once/);
  await button(page, "Start").waitFor();
  assert.equal(await page.locator("td[data-level]:not([data-level=unknown])").count(), 0);
});

const thenPlaying = journey("playback", { reducedMotion: "no-preference" });

thenPlaying("a selected scene plays, and clicking a broken claim seeks to the violation", async ({ page, expectAccessible }) => {
  await page.getByRole("combobox", { name: "Speed multiplier" }).selectOption("8×");
  await chooseScene(page, "thruster");
  const claim = page.locator(".claims li", { hasText: "No command fires the thruster twice." });
  await claim.getByText(/^Violated/).waitFor();
  await button(page, "Run").waitFor();
  await expectAccessible({ include: ".claims" });
  const end = await turn(page);
  await claim.click();
  await eventually.ok(async () => (await turn(page)) < end);
  await eventually.equal(() => page.locator(".stage-caption").innerText(), "Vega: one command, two burns.");
  await button(page, "Step back").click();
  await claim.getByText(/^Holds/).waitFor();
  await page.locator(".claims-more").click();
  await page.locator(".claims").getByText("In the end, Vega's state matches").waitFor();
  await page.getByRole("combobox", { name: "Speed multiplier" }).selectOption("¼×");
  await chooseScene(page, "sandbox");
  await button(page, "Pause").waitFor();
});

thenPlaying("the cluster's playback follows the speed setting", { hash: "#cluster", waitFor: ".step.cluster", reducedMotion: "reduce" }, async ({ page }) => {
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 60_000);
  const reached = [];
  for (const speed of ["¼×", "8×"]) {
    await page.getByRole("slider", { name: "Time slider" }).fill("0");
    await page.getByRole("combobox", { name: "Speed multiplier" }).selectOption(speed);
    await button(page, "Run").click();
    await page.clock.runFor(500);
    await button(page, "Pause").click();
    reached.push(Number(await page.locator(".instant input").inputValue()));
  }
  await page.clock.resume();
  assert.ok(reached[0] > 0 && reached[1] > 2 * reached[0], `${reached}`);
});
