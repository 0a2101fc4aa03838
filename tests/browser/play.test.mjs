/*! Tests the playground's mouse, touch and keyboard input, its URLs, and when it plays. Its logic is tested natively. */

import assert from "node:assert/strict";
import { EXTENDED } from "./extended.mjs";
import { pageTest } from "./harness.mjs";
import { shownScene } from "./lab.mjs";
import { button, copied, dialog, eventually, section, settled, started, until } from "./words.mjs";

const PLAY = { guided: true, hash: "#play" };
/** Returns the options for a learner who has completed the dares `met`. A tab's blank page has no storage. */
const after = (met) => ({ ...PLAY, before: `if (location.protocol === "http:") localStorage["lightcone-dares"] ??= "${met}";` });
const row = (page, name) => page.getByRole("switch", { name, exact: true });
const sentence = (page) => page.locator(".play-caption [role=status]").innerText();
const time = async (page) => Number(await page.locator(".play-bar > input").inputValue());
const hurry = (page) => page.getByRole("combobox", { name: "Speed multiplier" }).selectOption("4×");
const controls = (page) => page.locator(".play-bar > :is(button, input, select):visible").count();

async function fromMenu(page, name) {
  await button(page, "Options for this run").click();
  await page.getByRole("menuitem", { name }).click();
}

/**
 * Returns the labels of the switches and playback controls that extend outside the viewport, and whether the page overflows by
 * more than the links below the fold.
 */
const overflow = (page) =>
  page.evaluate(() => {
    const outside = [...document.querySelectorAll("[role=switch], .play-bar > *")].filter((control) => {
      const { right, bottom } = control.getBoundingClientRect();
      return right > innerWidth || bottom > innerHeight;
    });
    const { scrollWidth, scrollHeight } = document.documentElement;
    const ways = document.querySelector(".play-ways").offsetHeight;
    return [outside.map((control) => control.textContent), scrollWidth > innerWidth || scrollHeight > innerHeight + ways];
  });

pageTest("the front page is running, and a retry makes Ann pay twice", { guided: true, reducedMotion: "no-preference" }, async ({ page, expectAccessible }) => {
  const before = await time(page);
  await until(async () => (await time(page)) > before, "time passes");
  assert.equal(await page.getByRole("switch").count(), 8);
  assert.deepEqual([await controls(page), await page.locator("main .primary:visible").count()], [4, 0]);
  const stage = await page.locator(".play-world").boundingBox();
  await row(page, "Latency is zero").click();
  await button(page, "Reset").waitFor();
  assert.deepEqual(await page.locator(".play-world").boundingBox(), stage);
  await button(page, "Pause").click();
  await hurry(page);
  await button(page, "Play").click();
  await page.locator(".order[data-outcome=late]").first().waitFor();
  assert.equal(await page.getByRole("button", { name: /^Rerun with/ }).count(), 0, "the first failure names no cure");
  await row(page, "Retry").click();
  await eventually.match(() => sentence(page), /paid twice/);
  await page.getByText(/^Without “Retry”, none of these \d+ orders would end up “paid twice”/).waitFor();
  await button(page, "Why?").click();
  await button(page, "Play").waitFor();
  assert.equal(await page.getByRole("button", { name: /^Bank receives “charge”/ }).count(), 2);
  await page.getByText(/^Scroll to see/).waitFor();
  const nameAt = async (left) => {
    const scrolled = await page.locator(".play-lanes-viewport").evaluate((lanes, to) => (lanes.scrollTo(to, 0), lanes.scrollLeft), left);
    assert.equal(scrolled, left);
    return (await page.locator(".play-names").getByText("Bank").boundingBox()).x;
  };
  assert.equal(await nameAt(50), await nameAt(0), "the lanes' names do not scroll");
  await page.getByRole("button", { name: /Ann sends “buy again”/ }).click();
  await page.getByText(/Blue events could have caused/).waitFor();
  await expectAccessible({ include: "main" });
  await page.getByRole("link", { name: /^Lesson:/ }).click();
  await page.locator("#step-heading").waitFor();
  await section(page, "Lightcone").click();
  await button(page, "Rerun with “Idempotency key”").click();
  await eventually.match(() => page.locator(".order[aria-current=true]").textContent(), /on time|late/);

  await button(page, "← Back to the shop").click();
  await button(page, "Pause").waitFor();
  const hide = (value) => page.evaluate((hidden) => {
    Object.defineProperty(document, "hidden", { value: hidden, configurable: true });
    document.dispatchEvent(new Event("visibilitychange"));
  }, value);
  await hide(true);
  await eventually.equal(() => page.evaluate(() => globalThis.framesRequested), 0, "a hidden tab asks for no frame");
  const hidden = await time(page);
  await hide(false);
  await until(async () => (await time(page)) > hidden, "it goes on");
});

pageTest("the playground starts paused with reduced motion, saves a dare completed by keyboard, and shares its run by link", { ...PLAY, permissions: ["clipboard-read", "clipboard-write"] }, async ({ page, another }) => {
  await button(page, "Play").waitFor();
  await until(async () => {
    await page.keyboard.press(".");
    await settled(page);
    return /sends “goods”/.test(await sentence(page));
  }, "the goods are on their way");
  await button(page, "Lose it").press("Enter");
  await hurry(page);
  await button(page, "Play").press("Space");
  await page.getByText("Task 1 done").waitFor();
  assert.deepEqual(await page.locator("main .primary:visible").allTextContents(), ["Next task"]);
  await page.getByRole("button", { name: /paid, no goods/ }).press("Enter");
  assert.deepEqual(await page.locator("main .primary:visible").allTextContents(), ["Next task"], "an open order adds no filled button");
  await button(page, "Share").click();
  const { hash } = new URL(await copied(page));
  const shared = await another({ hash });
  await eventually.equal(() => sentence(shared), await sentence(page));
  await shared.getByText("Task 2 of 8").waitFor();
  await button(shared, "Rerun with…").click();
  await shared.getByRole("menuitem", { name: "Sign" }).click();
  await row(shared, "Sign").and(shared.locator("[aria-checked=true]")).waitFor();
  await shared.keyboard.press("Escape");
  await shared.locator(".play-world").waitFor();
  await button(shared, "Task 2 of 8").click();
  await shared.getByRole("menuitem", { name: "1. Make Ann pay for goods that never come. ✓" }).waitFor();
  await shared.getByRole("menuitem", { name: /^8\./ }).click();
  await button(shared, "Start").waitFor();
  await fromMenu(shared, "Open in the Lab");
  await eventually.equal(() => shownScene(shared), "shop");
  await page.evaluate((damaged) => (location.hash = damaged), hash.slice(0, -6));
  await dialog(page, "This link can't be opened").waitFor();
});

pageTest("the next activity is offered after the learning path's last dare and on a later visit", after("pay-twice survive-loss"), async ({ page }) => {
  const visit = async (dares) => {
    await page.evaluate((met) => (localStorage["lightcone-dares"] = met), dares);
    await page.reload();
    await started(page);
  };
  await until(async () => {
    await page.keyboard.press(".");
    await settled(page);
    return /sends “goods”/.test(await sentence(page));
  }, "the goods are on their way");
  await button(page, "Lose it").click();
  await hurry(page);
  await button(page, "Play").click();
  await page.locator(".play-dare.is-met .primary", { hasText: /oven/ }).waitFor();
  await visit("pay-for-nothing pay-twice survive-loss");
  await page.locator(".play-dare:visible", { hasText: /Welcome back.*oven/ }).waitFor();
  assert.equal(await page.getByRole("switch").count(), 8);
  await button(page, "Play the shop game").click();
  await page.getByRole("menuitem", { name: /^5\./ }).click();
  await button(page, "Task 5 of 8").waitFor();
  await row(page, "Sign").waitFor();
  await visit("pay-for-nothing pay-twice survive-loss");
  await button(page, "Continue").click();
  await page.waitForURL(/#step\/oven/);
});

pageTest("a newcomer who has broken the shop repairs it under the same fault, and returns to the learning path", after("pay-for-nothing"), async ({ page }) => {
  await button(page, "Task 2 of 8").waitFor();
  for (const name of ["Latency is zero", "Retry"]) await row(page, name).click();
  await button(page, "Play").click();
  await page.locator(".play-dare .primary", { hasText: "Repair the shop" }).click();
  await page.getByText(/^Keep the fault\./).waitFor();
  await button(page, "Skip the repair").waitFor();
  await row(page, "Idempotency key").click();
  await page.getByText(/^With the same fault, order \d+ is now served and paid once/).waitFor();
  await page.locator(".play-dare.is-met .primary", { hasText: /oven/ }).waitFor();
  await page.evaluate(() => (location.hash = "#course"));
  await page.getByText("The warm-up tasks in the shop are not counted.").waitFor();
});

// `path-sight.test.mjs` checks this on a laptop.
if (EXTENDED) pageTest("on a phone, the order that Ann paid twice opens with her retry and the second charge in view", { ...after("pay-for-nothing"), viewport: { width: 390, height: 664 }, touch: true }, async ({ page }) => {
  await row(page, "Latency is zero").tap();
  await page.getByRole("button", { name: /^Defend the shop/ }).tap();
  await row(page, "Retry").tap();
  await hurry(page);
  await button(page, "Play").tap();
  await page.locator(".play-dare.is-met").waitFor();
  const events = [page.getByRole("button", { name: /^Shop receives “buy again”/ }).first(), page.getByRole("button", { name: /^Bank receives “charge”/ }).nth(1)];
  await eventually.ok(async () => {
    const [frame, retry, charge] = await Promise.all([page.locator(".play-lanes-viewport"), ...events].map((it) => it.boundingBox()));
    // The margins hold the lanes' names and the two labels.
    return frame.y + 45 <= retry.y && charge.y + 45 <= frame.y + frame.height;
  }, "both events and their labels are in view");
});

pageTest("the playground fits on a phone, and a tap loses a message", { ...PLAY, viewport: { width: 390, height: 664 }, touch: true, colorScheme: "dark" }, async ({ page, expectAccessible }) => {
  const place = await row(page, "Latency is zero").boundingBox();
  await page.locator(".play-world").tap();
  await page.getByRole("button", { name: /^Defend the shop/ }).waitFor();
  await row(page, "The network is reliable").tap();
  assert.deepEqual(await row(page, "Latency is zero").boundingBox(), place);
  await page.getByRole("button", { name: /^Defend the shop/ }).tap();
  await row(page, "Retry").tap();
  await page.getByRole("slider", { name: /^Retry after/ }).waitFor();
  assert.deepEqual(await overflow(page), [[], false]);
  assert.match(await sentence(page), /Press Play\.$/);
  if (EXTENDED) await expectAccessible();
  await page.locator(".order").first().tap();
  await page.locator(".play-names.is-vertical").getByText("Bank").waitFor();
});

pageTest("the playground fits a projector and an iframe", { ...PLAY, hash: "#play/show" }, async ({ page, url }) => {
  assert.equal(await page.getByRole("banner").count(), 0);
  await page.keyboard.press("ArrowRight");
  await eventually.match(() => sentence(page), /^Order \d+: /);
  await page.keyboard.press("Escape");
  await page.waitForURL(/#play$/);
  await page.goto(url.replace("#play/show", "?embed#play"));
  await started(page);
  await row(page, "The network is secure").click();
  await row(page, "Sign").waitFor();
  for (const [width, height] of [[1024, 768], [800, 500], [700, 380]]) {
    await page.setViewportSize({ width, height });
    await eventually.deepEqual(() => overflow(page), [[], false], `${width} px`);
  }
});

pageTest("a friend's link opens the day challenge, whose final score is saved and can be shared", { ...PLAY, hash: "#play/day:12", viewport: { width: 390, height: 664 }, touch: true }, async ({ page, expectAccessible }) => {
  const scores = async () => (await page.locator(".play-ending li b").allTextContents()).join(" ");
  await page.getByText(/^Beat your friend's score of 12/).waitFor();
  await page.getByText("Proves who sent a message").waitFor();
  for (const name of ["Retry", "Idempotency key", "Sign", "Batch"]) await row(page, name).tap();
  await eventually.match(() => sentence(page), /^You can use only three/);
  await button(page, "Skip to end").tap();
  await eventually.equal(scores, "20 26 20 12");
  assert.match(await sentence(page), /^You beat your friend's score of 12\./);
  assert.equal(await page.locator(".order").count(), 20);
  assert.deepEqual(await overflow(page), [[], false]);
  await expectAccessible({ include: ".play-ending" });
  await page.evaluate(() => {
    navigator.clipboard.writeText = () => Promise.reject(new Error("refused"));
    document.execCommand = () => false;
  });
  await button(page, "Challenge a friend").tap();
  await button(page, "Copy link").tap();
  await page.getByText(/The text is selected/).waitFor();
  assert.match(await page.locator(".share-field textarea:focus").evaluate((field) => field.value.slice(field.selectionStart, field.selectionEnd)), /^http.*#play\/day:20$/);
  await page.reload();
  await row(page, "Batch").tap();
  await button(page, "Skip to end").dblclick();
  await eventually.match(scores, /^1?\d 26 20 12$/);
});
