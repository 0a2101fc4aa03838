/*! Tests that the URL takes precedence over open or stored state, and that a reload restores the current screen. */

import assert from "node:assert/strict";
import { code } from "./editor.mjs";
import { EXTENDED } from "./extended.mjs";
import { BLANK, journey, pageTest } from "./harness.mjs";
import { chooseScene, galleryButton, nodeAction, shownScene, tools } from "./lab.mjs";
import { eventually, fromExercises, fromHeaderMenu, section, share, switchOf, toLab } from "./words.mjs";

const go = (page, hash) => page.evaluate((to) => (location.hash = to), hash);
const address = (page, hash) => page.waitForFunction((wanted) => location.hash === wanted, hash);
const button = (page, name) => page.getByRole("button", { name, exact: true });

pageTest("after a visit to the Lab, a lesson's address opens its question", { guided: true, hash: "#thruster/retry" }, async ({ page, another }) => {
  await toLab(page);
  await address(page, "#thruster/retry/lab");
  await page.reload();
  await galleryButton(page).waitFor();
  await page.close();

  const next = await another({ hash: "#raft/commit" });
  await next.locator(".guided #step-heading").waitFor();
  await address(next, "#raft/commit");

  await go(next, "#cluster");
  await next.locator(".step.cluster").waitFor();
  await toLab(next);
  await address(next, "#cluster/play/lab");
  await go(next, "#raft/commit");
  await next.locator(".guided .step:not(.cluster) #step-heading").waitFor();
});

const then = journey("addresses", { guided: true, hash: "#lab", released: ["d223fa9d/ntp"] });

then("#lab opens the debris scene, the shop scene survives a reload, and another scene sets its step's URL", async ({ page }) => {
  await address(page, "#home/debris");
  for (const arrive of [() => chooseScene(page, "shop"), () => page.reload()]) {
    await arrive();
    // Wait for the lesson to load, since it could switch to another scene.
    await page.locator(".panel.lesson #step-heading").waitFor({ state: "attached" });
    await eventually.equal(() => shownScene(page), "shop");
    await address(page, "#lab");
  }
  await chooseScene(page, "thruster");
  await page.waitForFunction(() => /^#[a-z-]+\/[a-z-]+\/lab$/.test(location.hash));
});

const ACCEPTOR = { hash: "#paxos/mend-acceptor", waitFor: '.guided #step-heading:has-text("Fix the acceptor")' };
const RETRY = { hash: "#thruster/retry", waitFor: '#step-heading:has-text("The retry is on its way")' };

then("the header's Lab has a lecture mode, and leads back to the earlier run after a reload", ACCEPTOR, async ({ page }) => {
  const harm = page.locator(".stage-caption", { hasText: "Two cities are chosen" });
  await harm.waitFor();
  await toLab(page);
  await address(page, "#paxos/mend-acceptor/lab");
  await section(page, "Lab").click();
  await page.locator(".debris-picture").waitFor();
  await fromHeaderMenu(page, "Lecture mode");
  await page.getByRole("banner").waitFor({ state: "hidden" });
  await page.reload();
  await page.locator("#boot").waitFor({ state: "detached" });
  await address(page, "#home/debris/show");
  const caption = () => page.locator(".debris-caption").innerText();
  await page.keyboard.press("PageUp");
  await eventually.match(caption, /Event 11\sof 12/);
  await page.keyboard.press("PageDown");
  await eventually.match(caption, /Event 12\sof 12/);
  await page.keyboard.press("Escape");
  await address(page, "#home/debris");
  await button(page, "Back to your earlier run").click();
  await address(page, "#paxos/mend-acceptor/lab");
  await harm.waitFor();
});

then("the Lab offers no earlier run that another lesson has replaced", ACCEPTOR, async ({ page }) => {
  await page.locator(".stage-caption", { hasText: "Two cities are chosen" }).waitFor();
  await toLab(page);
  await address(page, "#paxos/mend-acceptor/lab");
  await section(page, "Lab").click();
  await button(page, "Back to your earlier run").waitFor();
  await go(page, "#constellation/summary");
  await page.locator(".guided #step-heading").waitFor();
  await section(page, "Lab").click();
  await page.locator(".debris-picture").waitFor();
  await eventually.equal(() => button(page, "Back to your earlier run").count(), 0);
});

then("an open exercise has its own URL, and closes on navigation", RETRY, async ({ page }) => {
  const exercise = page.locator("dialog[open] .write");
  await page.locator("#step-heading").waitFor();
  await go(page, "#write=lamport");
  await exercise.waitFor();
  await page.keyboard.press("Escape");
  await address(page, "#thruster/retry");

  await go(page, "#write=lamport");
  await exercise.waitFor();
  await page.reload();
  await exercise.waitFor();
  await address(page, "#write=lamport");
  await go(page, "#ghost/power-off");
  await exercise.waitFor({ state: "detached" });
  await page.waitForFunction(() => location.hash === "#ghost/power-off" && /lease|fenc/i.test(document.title));
});

then("the sandbox opens with its own program after a lesson's program was shown", { hash: "#ntp", waitFor: 'button:text-is("Whole program")' }, async ({ page }) => {
  await button(page, "Whole program").click();
  await eventually.match(() => code(page).text(), /offset/);
  await fromExercises(page, "Sandbox");
  await address(page, "#sandbox");
  await eventually.doesNotMatch(() => code(page.locator(".sandbox")).text(), /offset/);
});

/**
 * Delays the response for a lesson's file until `release` is called.
 * @param {import("playwright-core").BrowserContext} context
 * @param {string} id
 */
async function holdLesson(context, id) {
  const file = new RegExp(`lessons/${id}\\.md`);
  const { promise: gate, resolve: release } = Promise.withResolvers();
  await context.route(file, (route) => gate.then(() => route.continue()));
  return { requested: context.waitForEvent("request", (request) => file.test(request.url())), release };
}

then("a new address closes the menu, and hides the old picture while its lesson loads", RETRY, async ({ page, context }) => {
  const { requested, release } = await holdLesson(context, "gossip");
  const picture = page.locator(".guided-stage canvas").first();
  await picture.waitFor();
  await button(page.getByRole("banner"), "More").click();
  await page.getByRole("menu").waitFor();
  await go(page, "#gossip");
  await requested;
  await page.getByRole("menu").waitFor({ state: "hidden" });
  await picture.waitFor({ state: "hidden" });
  release();
  await picture.waitFor();
});

then("manual mode in the Lab continues from a lesson's program", ACCEPTOR, async ({ page }) => {
  await page.locator(".stage-caption", { hasText: "Two cities are chosen" }).waitFor();
  await toLab(page);
  await tools(page);
  await page.getByRole("button", { name: "Manual mode" }).click();
  await page.locator(".game.is-won").waitFor();
});

pageTest("an address that changes while the page starts is opened", { ...BLANK, guided: true }, async ({ context, another }) => {
  const { requested, release } = await holdLesson(context, "thruster");
  const page = await another({ hash: "#thruster/retry", waitFor: null });
  await requested;
  await go(page, "#raft/two-leaders");
  release();
  await page.getByRole("heading", { name: /Two leaders, two writes/ }).waitFor();
  await address(page, "#raft/two-leaders");
});

pageTest("an embedded puzzle continues in the Lab in a new tab", { guided: true, hash: "?embed#step/oven" }, async ({ page }) => {
  const [lab] = await Promise.all([page.waitForEvent("popup"), page.getByRole("button", { name: "Open in the Lab" }).click()]);
  await lab.locator(".lab-stage").getByRole("button", { name: /^Oven/ }).first().waitFor();
  await eventually.doesNotMatch(() => lab.locator("body").innerText(), /The link|Opening the link|Opened the run|Show the link|assertion in/);
  await lab.close();
});

// The next test has Back and a reload, and `present.test.mjs` a shared link.
if (EXTENDED) pageTest("a protocol's run survives a reload, Back and a shared link", { guided: true, calm: true, hash: "#home/crdt" }, async ({ page, another }) => {
  const title = (tab, name) => tab.getByRole("heading", { level: 1, name }).waitFor();
  await switchOf(page, "The network is reliable").click();
  await nodeAction(page, "Bo", /^Add/);
  const { hash, fragment } = await share(page);
  await go(page, "#home/raft");
  await title(page, "Raft");
  await page.reload();
  await title(page, "Raft");
  await page.goBack();
  await title(page, "CRDT");
  await eventually.equal(async () => (await share(page)).hash, hash);
  await button(page, "Reset").click();

  const other = await another({ hash: fragment });
  await address(other, fragment);
  await eventually.equal(async () => (await share(other)).hash, hash);
  await go(other, "#home/rafts");
  await other.getByRole("dialog").getByText(/no protocol "rafts"/).waitFor();
});

/** Runs in the page. Keeps the interval between two updates of the address from ending. */
function holdAddress() {
  const { setTimeout } = globalThis;
  globalThis.setTimeout = (then, millis, ...rest) => setTimeout(then, millis === 500 ? 600_000 : millis, ...rest);
}

pageTest("Back and a reload keep an action that the address does not show yet", { guided: true, calm: true, hash: "#home/crdt", before: holdAddress }, async ({ page }) => {
  const shown = async () => (await share(page)).fragment;
  const away = async (leave) => {
    await leave();
    await button(page, "Actions for Bo…").waitFor({ state: "detached" });
    await page.goBack();
  };
  for (const leaveAndReturn of [() => page.reload(), () => away(() => section(page, "Course").click()), () => away(() => go(page, "#home/raft"))]) {
    await nodeAction(page, "Bo", /^Add/);
    await nodeAction(page, "Bo", /^Add/);
    const latest = await shown();
    assert.notEqual(new URL(page.url()).hash, latest);
    await leaveAndReturn();
    await address(page, latest);
    await page.locator("#boot").waitFor({ state: "detached" });
    assert.equal(await shown(), latest);
  }
});
