/*! What a hand can do to a run, from the page: switches and dials in the middle of it, and every menu. */

import assert from "node:assert/strict";
import { ALL, journey, pageTest } from "./harness.mjs";
import { stage, tab, tools } from "./lab.mjs";
import { at, button, choose, dialog, eventually, names, scene, settled, share, slowTurns, status, step, switchOf, turn, turnUp, until } from "./words.mjs";

const map = (page) => page.getByRole("group", { name: "Nodes and packets" });
const picture = (page) => page.getByRole("group", { name: "Events and messages" });
const rows = (page) => page.getByRole("table", { name: "Events" }).locator("tbody tr");

/** Opens a scene in its default state, and takes some turns. */
async function play(page, id, turns) {
  await scene(page, id);
  await button(page, "Reset").click();
  await step(page, turns);
  await at(page, turns);
}

/** Goes to the end of the run. */
async function toEnd(page) {
  await button(page, "Go to end").click();
  await button(page, "Run").waitFor();
  await settled(page);
}

if (ALL) pageTest("to the end, and the same by its key, is the run in full", async ({ page }) => {
  await play(page, "crossed-letters", 1);
  await toEnd(page);
  const { hash } = await share(page);
  await eventually.match(() => status(page), /ends|no more events to simulate/i);
  await page.keyboard.press("r");
  await eventually.equal(() => turn(page), 0);
  await page.keyboard.press("e");
  await until(async () => (await turn(page)) > 4, "the end");
  assert.equal((await share(page)).hash, hash);
});

if (ALL) pageTest("a switch and a dial in the middle of a run change what comes after", async ({ page }) => {
  await play(page, "crossed-letters", 2);
  await toEnd(page);
  const whole = await share(page);
  const arrived = (await rows(page).allInnerTexts()).filter((row) => /receives/.test(row)).length;
  assert.ok(arrived >= 3, `${arrived} letters arrived`);
  await page.getByRole("slider", { name: "Time slider" }).fill("2");
  await at(page, 2);
  await switchOf(page, "The network is reliable").click();
  await turnUp(page, "Settings for: The network is reliable", "Packet loss probability");
  await eventually.equal(() => turn(page), 2, "the run stands where it stood");
  await toEnd(page);
  const changed = await share(page);
  assert.notEqual(changed.hash, whole.hash);
  await eventually.ok(async () => (await rows(page).allInnerTexts()).filter((row) => /receives/.test(row)).length < arrived);
  const lost = picture(page).getByRole("img", { name: /lost: the network is not reliable/ });
  await lost.first().waitFor({ state: "attached" });
  // A switch is a setting of the whole run, so going back does not flip it.
  await page.getByRole("slider", { name: "Time slider" }).fill("2");
  await at(page, 2);
  await eventually.equal(() => switchOf(page, "The network is reliable").getAttribute("aria-checked"), "false");
});

const then = journey("by hand");

then("a packet is dropped by keys alone, and the focus stays on the map", { alone: true }, async ({ page }) => {
  await stage(page, "Network map");
  await play(page, "crossed-letters", 1);
  await map(page).locator("[tabindex='0']").focus();
  const focused = () => page.evaluate(() => document.activeElement.getAttribute("aria-label") ?? document.activeElement.textContent);
  await eventually.match(focused, /^Alice/);
  await page.keyboard.press("ArrowRight");
  await until(async () => /letter.*from Alice to Bob/.test(await focused()), "the letter is next");
  await page.keyboard.press("Shift+Enter");
  await until(async () => (await focused()) === "Deliver now", "its menu");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await until(async () => /is lost/.test(await status(page)), "it is lost");
  await eventually.equal(() => map(page).locator(".packet").count(), 0);
  await until(() => page.evaluate(() => document.activeElement.closest(".network-map") !== null), "the focus on the map");
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("Enter");
  await page.getByRole("menu", { name: "Node Alice" }).waitFor();
  await page.keyboard.press("Escape");
});

if (ALL) pageTest("a letter is delivered now, in one step back and forth", async ({ page }) => {
  await stage(page, "Network map");
  await play(page, "crossed-letters", 2);
  const before = await share(page);
  await choose(page, /letter.*from Alice to Bob/, "Deliver now");
  await eventually.equal(() => turn(page), 3);
  await eventually.match(() => status(page), /Bob receives “letter”/);
  const after = await share(page);
  await button(page, "Step back").click();
  assert.equal((await share(page)).hash, before.hash);
  await eventually.equal(() => map(page).getByRole("button", { name: /letter.*from Alice to Bob/ }).count(), 1);
  await button(page, "Step").click();
  assert.equal((await share(page)).hash, after.hash);
});

if (ALL) pageTest("a letter is duplicated, and both copies arrive", async ({ page }) => {
  await stage(page, "Network map");
  await play(page, "crossed-letters", 1);
  await choose(page, /letter.*from Alice to Bob/, "Duplicate");
  await eventually.equal(() => map(page).getByRole("button", { name: /letter.*from Alice to Bob/ }).count(), 2);
  await toEnd(page);
  await stage(page, "Diagram");
  await eventually.equal(() => rows(page).filter({ hasText: "Bob receives “letter”" }).count(), 2);
});

then("a letter is held back for a time that is asked for", { alone: true }, async ({ page, expectAccessible }) => {
  await stage(page, "Network map");
  await play(page, "crossed-letters", 1);
  await choose(page, /letter.*from Alice to Bob/, "Delay…");
  const ask = page.getByRole("dialog", { name: /^Delay / });
  await ask.waitFor();
  await expectAccessible({ include: "dialog[open]" });
  await ask.getByRole("textbox", { name: "Delay by" }).fill("soon");
  await ask.getByRole("button", { name: "Delay", exact: true }).click();
  await ask.getByText(/soon/).waitFor();
  await ask.getByRole("textbox", { name: "Delay by" }).fill("25");
  await ask.getByRole("button", { name: "Delay", exact: true }).click();
  await eventually.equal(() => ask.count(), 0);
  await eventually.match(() => status(page), /is delayed by 25 ms/);
  await toEnd(page);
  await stage(page, "Diagram");
  await eventually.match(() => rows(page).filter({ hasText: "receives “letter”" }).first().innerText(), /Alice receives/, "what was sent later came first");
});

if (ALL) pageTest("a node crashes and starts again from its menu, and is badged meanwhile", async ({ page }) => {
  await stage(page, "Network map");
  await play(page, "crossed-letters", 1);
  await choose(page, /^Bob/, "Crash");
  await eventually.match(() => status(page), /Bob has crashed/);
  await map(page).locator(".node.crashed").waitFor();
  await map(page).getByRole("button", { name: /^Bob/ }).click();
  const menu = page.getByRole("menu", { name: "Node Bob" });
  await menu.getByText("down").waitFor();
  await eventually.equal(() => menu.getByRole("menuitem", { name: "Crash" }).count(), 0);
  await menu.getByRole("menuitem", { name: "Restart" }).click();
  await toEnd(page);
  await eventually.equal(() => map(page).locator(".node.crashed").count(), 0);
  await stage(page, "Diagram");
  await eventually.ok(async () => (await rows(page).allInnerTexts()).some((row) => /Bob restarts/.test(row)));
});

then("a node is paused, its clock is set, and it goes on", { alone: true }, async ({ page }) => {
  await stage(page, "Network map");
  await play(page, "crossed-letters", 1);
  await choose(page, /^Bob/, "Pause");
  await map(page).locator(".node.paused").waitFor();
  await choose(page, /^Bob/, "Resume");
  await eventually.equal(() => map(page).locator(".node.paused").count(), 0);
  await choose(page, /^Bob/, "Set clock…");
  const ask = dialog(page, "Set the clock of Bob");
  await ask.getByRole("textbox", { name: "Clock offset" }).fill("-3");
  await ask.getByRole("combobox", { name: "Unit" }).selectOption("s");
  await ask.getByRole("button", { name: "Set", exact: true }).click();
  await eventually.match(() => status(page), /Bob's wall clock is adjusted/);
  await map(page).getByRole("button", { name: /^Bob.*clock is off by −3/ }).waitFor();
});

then("a link is cut and healed from its menu", { alone: true }, async ({ page }) => {
  await stage(page, "Network map");
  await play(page, "clock-sync", 2);
  const link = map(page).getByRole("button", { name: /Vega.*Lyra/ }).first();
  const words = await link.getAttribute("aria-label");
  await link.click();
  const menu = page.getByRole("menu", { name: /^Link \w+ – \w+$/ });
  await menu.getByRole("menuitem", { name: "Partition link", exact: true }).click();
  await eventually.match(() => status(page), /The link between \w+ and \w+ is partitioned/);
  await map(page).locator(".link.cut").first().waitFor({ state: "attached" });
  // The same by keys, from a node: its links, and the one that is cut.
  const [, one, other] = /(Vega).*(Lyra)/.exec(words);
  await map(page).getByRole("button", { name: new RegExp(`^${one}\\b`) }).first().focus();
  await page.keyboard.press("Enter");
  await page.getByRole("menuitem", { name: "Partition…" }).click();
  await page.getByRole("menuitem", { name: "One link…" }).click();
  await page.getByRole("menu", { name: `Links of ${one}` }).getByRole("menuitem", { name: `to ${other}` }).click();
  await page.getByRole("menuitem", { name: "Heal" }).click();
  await eventually.match(() => status(page), /is being healed/);
});

then("nodes of one side are chosen, parted and joined again", { alone: true }, async ({ page, expectAccessible }) => {
  await stage(page, "Network map");
  await play(page, "clock-sync", 2);
  await button(page, "Partition…").click();
  const bar = page.getByRole("group", { name: "Partition" });
  const cut = bar.getByRole("button", { name: "Start partition", exact: true });
  await eventually.ok(() => cut.isDisabled(), "nobody is chosen");
  await map(page).getByRole("button", { name: /^Vega\b/ }).first().click();
  await map(page).getByRole("button", { name: /^Orion\b/ }).first().focus();
  await page.keyboard.press("Enter");
  await bar.getByText("Chosen nodes (2): Vega, Orion").waitFor();
  await eventually.equal(() => map(page).locator(".node[aria-pressed=true]").count(), 2);
  await expectAccessible({ include: ".network-map, .mode-bar" });
  await cut.click();
  await eventually.match(() => status(page), /separates Vega and Orion from the others/);
  await map(page).getByRole("img", { name: /Vega/ }).first().waitFor({ state: "attached" });
  await until(() => page.evaluate(() => document.activeElement.id === "partition"), "the focus back on its button");
  await button(page, "Reconnect Vega, Orion").click();
  await eventually.match(() => status(page), /The partition between .+ and the other nodes is being healed/);
});

if (ALL) pageTest("a node's view hides memory, events and fates that are not its own", async ({ page }) => {
  await tools(page);
  await play(page, "crossed-letters", 2);
  await page.getByRole("combobox", { name: "View as" }).selectOption({ label: "Alice: what it saw" });
  await page.locator(".view-note").getByText("You see only Alice's own events").waitFor();
  const seen = await rows(page).locator("th").allInnerTexts();
  assert.ok(seen.length > 0 && seen.every((name) => name.startsWith("Alice")), seen.join());
  await eventually.ok(async () => (await names(picture(page).getByRole("img"))).every((name) => !/Bob · /.test(name)));
  await stage(page, "Network map");
  await eventually.equal(() => map(page).locator(".packet").count(), 0, "what is on its way is not for her to know");
  await step(page);
  await eventually.match(() => status(page), /by Alice's clock/);
  const inspector = page.getByRole("region", { name: "Inspector" });
  await choose(page, /^Bob/, "Inspect");
  await inspector.getByText("The details are hidden, because Alice cannot see Bob's internal state.").waitFor();
  await eventually.equal(() => inspector.getByText("Memory").count(), 0);
  await choose(page, /^Alice/, "Inspect");
  await inspector.getByRole("heading", { name: "Memory (lost in a crash)" }).waitFor();
  await button(page, "Back to the view of all nodes").click();
  await choose(page, /^Bob/, "Inspect");
  await inspector.getByRole("heading", { name: "Memory (lost in a crash)" }).waitFor();
});

then("a long table is read window by window, and keys lead beyond", { alone: true }, async ({ page }) => {
  await stage(page, "Diagram");
  await play(page, "clock-sync", 0);
  await page.keyboard.press("e");
  await until(async () => /ends/.test(await status(page)), "the end");
  await page.keyboard.press("t");
  const table = page.getByRole("table", { name: "Events" });
  const all = Number(await table.getAttribute("aria-rowcount")) - 1;
  assert.ok(all > 1_000, `${all} events`);
  const place = () => page.locator(".events-more span").innerText();
  await eventually.equal(place, `Events ${all - 99} to ${all} of ${all}`);
  await eventually.equal(() => rows(page).count(), 100);
  const last = Number(await rows(page).last().getAttribute("aria-rowindex"));
  assert.equal(last, all + 1);
  await button(page, "Earlier").click();
  await eventually.equal(place, `Events ${all - 199} to ${all - 100} of ${all}`);
  await rows(page).first().getByRole("button").first().focus();
  await page.keyboard.press("ArrowUp");
  await until(async () => /^Events /.test(await place()) && !(await place()).startsWith(`Events ${all - 199} `), "another window");
  const focused = () => page.evaluate(() => document.activeElement.closest("tr")?.getAttribute("aria-rowindex"));
  await until(async () => Number(await focused()) === all - 199, "the row before");
  await page.keyboard.press("Home");
  await until(async () => (await focused()) === "2", "the first event");
  await eventually.equal(place, `Events 1 to 100 of ${all}`);
  await button(page, "Later").click();
  await eventually.equal(place, `Events 101 to 200 of ${all}`);
  await page.keyboard.press("t");
});

then("the clocks are tried on the run, and the first wrong pair is shown", { alone: true }, async ({ page, expectAccessible }) => {
  await tab(page, "Lesson");
  await play(page, "clock-sync", 40);
  const trial = page.getByRole("table", { name: "How often each clock was wrong" });
  await trial.waitFor();
  await page.getByText("Counted up to step 40.").waitFor();
  const of = async (clock) => (await trial.getByRole("row", { name: new RegExp(`^${clock}`) }).getByRole("cell").allInnerTexts());
  const number = (text) => Number(/^[\d,]+/.exec(text)[0].replaceAll(",", ""));
  const [judged, wrong, untold, invented] = (await of("Lamport")).map(number);
  assert.ok(judged > 100 && wrong === 0 && untold === 0 && invented > 0, `${judged} ${wrong} ${untold} ${invented}`);
  await eventually.deepEqual(async () => (await of("Vector")).map(number), [judged, 0, 0, 0]);
  await eventually.ok(async () => number((await of("Wall"))[1]) > 0);
  await expectAccessible({ include: "[role=tabpanel]" });
  await trial.getByRole("row", { name: /^Wall/ }).getByRole("button").click();
  await page.getByRole("region", { name: "Inspector" }).getByRole("heading", { name: "Caused by" }).waitFor();
  await eventually.ok(async () => (await turn(page)) < 40);
  await tab(page, "Switches");
});

then("a long run on its way to the end can be stopped, and the page answers meanwhile", { alone: true }, async ({ page }) => {
  await scene(page, "telemetry");
  // Another setting discards the recording, whose end would be reached at once.
  await switchOf(page, "The network is reliable").click();
  await page.evaluate(slowTurns);
  await page.keyboard.press("e");
  await settled(page);
  await page.keyboard.press("Space");
  await button(page, "Run").waitFor();
  const paused = await turn(page);
  assert.ok(paused > 0 && paused < 5_000, `stopped at ${paused}`);
  await page.waitForTimeout(300);
  await eventually.equal(() => turn(page), paused);
});
