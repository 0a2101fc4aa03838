/*! Tests the free-play Raft cluster and a goal with manual controls, using mouse, touch and keyboard. */

import assert from "node:assert/strict";
import { EXTENDED } from "./extended.mjs";
import { handControls, perform } from "./hand.mjs";
import { ALL, journey, pageTest } from "./harness.mjs";
import { FINGER, MOUSE, isSolved, middle } from "./player.mjs";
import { eventually, until } from "./words.mjs";

const target = (page, name) => page.locator(".stage-targets").getByRole("button", { name });
const row = (page, name) => page.locator(".instrument").getByRole("button", { name });
const large = (page, name) => page.getByRole("group", { name: "Cluster actions" }).getByRole("button", { name, exact: true });
const entry = (page, name) => page.getByRole("menuitem", { name, exact: true });
const seconds = async (page) => Number(await page.getByRole("spinbutton", { name: "Simulated time to go to, in seconds" }).inputValue());

const SOLUTION = [
  "at 0.5 s partition S1, S2",
  "at 0.5 s write at S1",
  "at 1 s timeout S4",
  "at 1.1 s write at S4",
  "at 1.2 s crash S2",
  "at 1.2 s heal",
];
const GOAL = `# Adversary

scene: raft

## Have an entry overwritten {#overwrite}

\`\`\`run
set: raft.elections = by-hand; at 0.1 s timeout S1
asked at: 0.5 s
without: idle heartbeat, alive
by hand: write, timeout, crash, cut
until: "overwrites index 1" at S1
hint: Partition Vega.
solved by: ${SOLUTION.join("; ")}
\`\`\`
`;

for (const [width, height, pointer] of [[1440, 900, MOUSE], [390, 844, FINGER]]) {
  const isFinger = pointer === FINGER;
  const at = (hash) => ({ guided: true, hash, viewport: { width, height }, touch: isFinger });
  const tap = async (locator) => {
    await locator.scrollIntoViewIfNeeded();
    await pointer.tap(locator.page(), await middle(locator));
  };

  const then = journey("the cluster", at("#cluster"));

  if (EXTENDED || isFinger) then(`a message's details show its fields and let the user drop it, at ${width} px`, async ({ page }) => {
    await tap(large(page, "Write"));
    await handControls(page, isFinger).goTo(0.21);
    await tap(row(page, /^“x=11” from Vega to Draco/));
    await row(page, /to Draco, term 1, prevLogIndex 0/).waitFor();
    await tap(row(page, "Lose this message"));
    await handControls(page, isFinger).goTo(0.25);
    await row(page, /^Orion.*log: x=11/).waitFor();
    await row(page, /^Draco.*log: none/).waitFor();
    await tap(large(page, "Time out all"));
    await row(page, /^Cygnus: candidate, term 2/).waitFor();
    await tap(page.getByRole("button", { name: "Start again", exact: true }));
    await row(page, /^Vega: leader/).waitFor();
  });

  if (ALL || isFinger) then(`an isolated leader's entry is overwritten, and the link shows it, at ${width} px`, { hash: "#course", waitFor: ".module" }, async ({ page, expectAccessible }) => {
    await page.getByRole("link", { name: /^Raft cluster/ }).click();
    const hand = handControls(page, isFinger);
    await row(page, /^Vega: leader/).waitFor();
    await tap(large(page, "Partition leader"));
    await tap(large(page, "Write"));
    await row(page, /^Vega.*x=11 from term 1, not known to be committed/).waitFor();
    await tap(row(page, /^Draco/));
    await tap(entry(page, "Time out"));
    await tap(large(page, "Write"));
    await row(page, /^Draco: leader.*x=21 from term 2, committed/).waitFor();
    await tap(large(page, "Heal all"));
    await hand.goTo(1);
    const overwritten = /^Vega.*x=11 from term 1, overwritten, x=21 from term 2, committed/;
    await row(page, overwritten).waitFor();
    await eventually.equal(() => page.evaluate(() => document.documentElement.scrollWidth), width);
    await expectAccessible({ include: ".instrument" });

    await page.getByRole("button", { name: "Share", exact: true }).click();
    const link = await page.getByRole("textbox", { name: "Link", exact: true }).inputValue();
    await page.goto("about:blank");
    await page.goto(link);
    await page.getByRole("heading", { name: "Raft cluster" }).waitFor();
    await row(page, overwritten).waitFor();

    // Intervening at an earlier time discards the later acts.
    await hand.goTo(0.19);
    await tap(large(page, "Crash leader"));
    await row(page, /^Vega: crashed/).waitFor();
    await tap(page.getByRole("button", { name: "Logs", exact: true }));
    await row(page, /^Vega, crashed, disk kept, voted for itself/).waitFor();
    await hand.goTo(3);
    await tap(row(page, /^Vega/));
    await tap(entry(page, "Restart"));
    await row(page, /^Vega, follower.*log: none/).waitFor();
  });

  if (ALL || !isFinger) pageTest(`a one-way cut and a lost message each stop an entry from reaching one follower, at ${width} px`, at("#cluster"), async ({ page }) => {
    const hand = handControls(page, isFinger);
    await page.getByRole("button", { name: "Diagram", exact: true }).click();
    await tap(large(page, "More"));
    await hand.link("S1", "S4", { cuts: true, oneWay: true });
    await page.getByRole("button", { name: "to Draco", exact: true, pressed: true }).waitFor();
    await tap(large(page, "Write"));
    await target(page, /^Lyra.*log: x=11/).waitFor();
    await target(page, /^Draco.*log: none/).waitFor();
    await target(page, /^“x=11” from Vega to Lyra$/).press("Enter");
    await page.getByRole("menuitem", { name: "Lose", exact: true }).press("Enter");
    await target(page, /^Lyra.*log: none/).waitFor();
    await page.reload();
    await row(page, /^Orion.*log: x=11/).waitFor();
    await row(page, /^Lyra.*log: none/).waitFor();
  });

  if (ALL) pageTest(`a goal can be solved with the manual controls at ${width} px`, at("#course"), async ({ page }) => {
    await page.route(/lessons\/adversary\.md/, (route) => route.fulfill({ body: GOAL }));
    await page.evaluate(() => (location.hash = "#adversary"));
    await page.locator(".hand select").waitFor();
    assert.equal(await isSolved(page), false);
    await perform(page, isFinger, SOLUTION);
    assert.ok(await isSolved(page, 600));
    await target(page, /^Vega.*x=11 from term 1, overwritten/).waitFor();
  });
}

pageTest("the cluster starts running and can be controlled by keyboard, including in the network map", { guided: true, hash: "#cluster", reducedMotion: "no-preference" }, async ({ page }) => {
  const button = (name) => page.getByRole("button", { name, exact: true });
  await row(page, /^“heartbeat” from Vega/).first().waitFor();
  await until(async () => (await seconds(page)) > 0.4, "time passes");
  await large(page, "Write").press("Enter");
  await row(page, /^Cygnus.*x=11 from term 1, committed/).waitFor();
  await button("Pause").press("Enter");

  await button("Diagram").press("Enter");
  const heartbeats = () => target(page, /^“heartbeat”/).count();
  // Later there are so many heartbeats that only some have a button.
  await handControls(page, false).goTo(1);
  const hidden = await heartbeats();
  await page.locator(".cluster-settings > summary").press("Enter");
  await page.getByRole("switch", { name: "Show heartbeats in the diagram" }).press("Enter");
  await until(async () => (await heartbeats()) > hidden, "the heartbeats are drawn");

  await button("Network map").press("Enter");
  await page.locator("#node-2").click();
  await entry(page, "Crash").press("Enter");
  await page.locator("#node-2.crashed").waitFor();
});
