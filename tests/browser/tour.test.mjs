/*! Follows the Lab's steps in the README, "Getting started" and the tour, and checks what those pages promise. */

import assert from "node:assert/strict";
import { EXTENDED } from "./extended.mjs";
import { journey } from "./harness.mjs";
import { tapLastDot } from "./lab.mjs";
import { button, eventually, switchOf } from "./words.mjs";

/** @typedef {import("playwright-core").Page} Page */

const LAPTOP = { guided: true, calm: true, viewport: { width: 1366, height: 657 }, hash: "#home/two-phase-commit" };

/** @param {Page} page @param {RegExp} text */
const headlineSays = (page, text) => eventually.match(() => page.locator(".stage-caption").innerText(), text);

/** @param {Page} page @param {RegExp} text */
const ruleSays = (page, text) => eventually.match(() => page.getByRole("region", { name: "Rule" }).innerText(), text);

/** Checks the panel's title, and that a highlighted line matches `line`. @param {Page} page @param {RegExp} title @param {RegExp} line */
async function showsRule(page, title, line) {
  await ruleSays(page, title);
  await eventually.match(async () => (await page.locator(".rule-code .is-taken").allInnerTexts()).join("\n"), line);
}

/** Chooses a scenario, and steps to its key event `last`. @param {Page} page @param {string} name @param {number} last */
async function playScenario(page, name, last) {
  for (let nth = 1; nth <= last; nth++) {
    await button(page, nth === 1 ? name : "Step").click();
    await page.getByText(`key event ${nth} of`).first().waitFor();
  }
}

/** @param {Page} page */
async function startPredicting(page) {
  await button(page, "Rule").click();
  await page.getByRole("switch", { name: "Predict" }).click();
  await ruleSays(page, /^What does Vega do\?/);
}

const then = journey("the first steps", LAPTOP);

then("the README's experiment strikes out a rule, compares the two runs, and finds a failure", { hash: "#home/paxos" }, async ({ page }) => {
  await button(page, "What if…").click();
  await page.getByRole("menuitem", { name: "Adopt a reported value" }).click();
  await headlineSays(page, /so Rome is chosen/);
  for (const headline of [/breaks that rule, and proposes Oslo/, /they accept Oslo too/, /^Agreement is violated/]) {
    await button(page, "Step").click();
    await headlineSays(page, headline);
  }
  await button(page, "Compare").click();
  await eventually.match(() => page.locator(".pin-title").first().innerText(), /Healthy run\s+All properties hold/);

  await button(page, "What if…").click();
  await page.getByRole("menuitem", { name: "Store the accepted value" }).click();
  await button(page, "Menu of Agreement").click();
  await page.getByRole("menuitem", { name: "Find a failure" }).click();
  assert.match(await page.locator("[data-search=found]").innerText(), /^Found a small run that violates Agreement/);
  await headlineSays(page, /^Agreement is violated/);
});

then("a restarted coordinator ends the wait, and Predict then asks a question", { hash: `${LAPTOP.hash}/healthy`, waitFor: 'h1:text-is("Two-phase commit")' }, async ({ page }) => {
  await playScenario(page, "Coordinator crashes", 3);
  await showsRule(page, /^Orion's timer expires/, /keep waiting/);
  await button(page, "Step").click();
  await headlineSays(page, /^Termination is blocked/);
  await button(page, "Node actions").click();
  await page.getByRole("menuitem", { name: "Restart Coordinator" }).click();
  await headlineSays(page, /found its decision on disk.*commits/);
  await startPredicting(page);
});

then("“Getting started” shows the rule of Orion's vote", { hash: "#home/raft/healthy", waitFor: 'h1:text-is("Raft")' }, async ({ page }) => {
  await playScenario(page, "Leader crashes", 3);
  await showsRule(page, /^Orion receives RequestVote/, /grant/);
});

const onTour = journey("the tour", LAPTOP);

// The small size has these controls in `playground.test.mjs`, `predict.test.mjs` and `compose.test.mjs`.
if (EXTENDED) onTour("the tour explains a violation by its rule, and marks a wrong prediction", async ({ page }) => {
  const policy = page.getByRole("combobox", { name: "If no decision arrives" });
  await switchOf(page, "The network is reliable").click();
  await headlineSays(page, /resent its decision/);
  await policy.selectOption({ label: "Abort alone" });
  await headlineSays(page, /^Agreement is violated/);
  await tapLastDot(page, "Vega");
  await showsRule(page, /^Vega's timer expires/, /abort.*unsafe/);
  // The dot is at the diagram's right edge, so a centred menu would cover the panel's title.
  const [menu, panel] = [await page.getByRole("menu").boundingBox(), await page.locator(".rule-panel").boundingBox()];
  assert.ok(menu && panel && menu.x + menu.width <= panel.x);

  await playScenario(page, "Coordinator crashes", 3);
  await button(page, "Step").click();
  await headlineSays(page, /^Termination is blocked/);
  await startPredicting(page);
  await page.getByRole("button", { name: "Votes no" }).click();
  await ruleSays(page, /This test ruled out your answer/);
});

if (EXTENDED) onTour("the tour composes two runs of Paxos, in which the order of messages decides the value", { hash: "#home/paxos/healthy", waitFor: 'h1:text-is("Paxos")' }, async ({ page }) => {
  const choose = async (/** @type {string} */ node, /** @type {string} */ name, /** @type {RegExp} */ headline) => {
    await button(page, `Actions for ${node}…`).click();
    await page.getByRole("menuitem", { name }).first().click();
    await headlineSays(page, headline);
  };
  const proposeBoth = async () => {
    await button(page, "Empty run").click();
    await choose("Ann", "Propose Rome", /^Ann wants Rome/);
    await choose("Bo", "Propose Oslo", /^Bo wants Oslo/);
  };
  await proposeBoth();
  await choose("Vega", "Receive “Prepare 2” from Bo", /^Vega promises ballot 2/);
  await choose("Vega", "Receive “Prepare 1” from Ann", /^Vega refuses ballot 1/);
  await button(page, "Run").click();
  await headlineSays(page, /Oslo is chosen\. All properties hold/);

  await proposeBoth();
  for (const node of ["Vega", "Lyra"]) await choose(node, "Receive “Prepare 1”", new RegExp(`^${node} promises ballot 1`));
  for (const headline of [/^Ann waits/, /^Ann has a majority/]) await choose("Ann", "Receive “Promise 1”", headline);
  for (const node of ["Vega", "Lyra"]) await choose(node, "Receive “Accept 1", new RegExp(`^${node} accepts`));
  await button(page, "Run").click();
  await headlineSays(page, /Rome is chosen\. All properties hold/);
});
