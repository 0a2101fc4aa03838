/*! The pictures and what a hand does in them: by mouse, by keys alone, and as a screen reader hears them.
 *
 * What is painted on the canvas cannot be read here; its names can, and they come from the same picture. Must not know
 * pixels.
 */

import assert from "node:assert/strict";
import { EXTENDED } from "./extended.mjs";
import { ALL, firstUnlessAll, journey, pageTest } from "./harness.mjs";
import { stage, tools } from "./lab.mjs";
import { middle } from "./player.mjs";
import { eventually, names, settled, until, freshScene as openScene, step as stepByButton } from "./words.mjs";

/** The parts of the page, by the names that people are told. */
function parts(page) {
  const diagram = page.getByRole("region", { name: "Space-time diagram" });
  const network = page.getByRole("region", { name: "Network" });
  return {
    diagram,
    network,
    picture: diagram.getByRole("group", { name: "Events and messages" }),
    map: network.getByRole("group", { name: "Nodes and packets" }),
    inspector: page.getByRole("region", { name: "Inspector" }),
    table: page.getByRole("table", { name: "Events" }),
    status: page.getByRole("status", { name: "What happened" }),
    scene: (id) => openScene(page, id),
    async step(times) {
      for (let n = 0; n < times; n++) await page.keyboard.press(".");
    },
  };
}

/** Opens a scene afresh and takes some turns. */
async function play(page, scene, turns) {
  const found = parts(page);
  await found.scene(scene);
  // The page draws after each key press, so a long run takes all but its last turn in one batch.
  const batched = turns >= 20 ? turns - 1 : 0;
  if (batched > 0) await stepByButton(page, batched);
  await page.locator("body").click({ position: { x: 2, y: 2 } });
  await found.step(turns - batched);
  await until(async () => new RegExp(`^step ${turns} `).test(await found.status.innerText()), `turn ${turns}`);
  return found;
}

/** How many events the picture says that it shows. */
async function shown(picture) {
  const says = await picture.locator("#picture-says").innerText();
  return Number(/(\d+) events?/.exec(says)[1]);
}

const then = journey("pictures in the Lab");

then("a letter is dropped with the mouse, and drawn up to where it was lost", async ({ page, expectAccessible }) => {
  await stage(page, "Network map");
  const { network, picture, status, step } = await play(page, "crossed-letters", 1);
  await network.getByRole("button", { name: /letter.*from Alice to Bob/ }).click({ button: "right" });
  const menu = page.getByRole("menu", { name: "Packet" });
  await eventually.deepEqual(() => menu.getByRole("menuitem").allInnerTexts(), [
    "Let other messages overtake this one", "Deliver now", "Lose", "Duplicate", "Delay…", "Inspect",
  ]);
  await expectAccessible({ include: "[role=menu]" });
  await menu.getByRole("menuitem", { name: "Lose" }).click();
  await network.getByRole("button", { name: /letter.*from Alice to Bob.*lost/ }).waitFor();
  await eventually.equal(() => network.getByRole("button", { name: /letter.*from Alice to Bob.*travelling/ }).count(), 0);
  await stage(page, "Diagram");
  await picture.getByRole("img", { name: /letter.*from Alice to Bob.*lost/ }).waitFor({ state: "attached" });
  await eventually.match(() => status.innerText(), /is lost/);
  await step(4);
  await eventually.ok(async () => !(await names(picture.getByRole("img"))).some((name) => /Bob · .* receives “letter”/.test(name)));
});

then("Escape closes a menu and gives the focus back", async ({ page }) => {
  await stage(page, "Network map");
  const { network } = await play(page, "crossed-letters", 1);
  await network.getByRole("button", { name: /^Alice/ }).focus();
  await page.keyboard.press("Enter");
  await page.getByRole("menu", { name: "Node Alice" }).waitFor();
  await until(() => page.evaluate(() => document.activeElement.textContent === "Crash"), "focus in the menu");
  await page.keyboard.press("Escape");
  await until(() => page.evaluate(() => document.activeElement.id === "node-0"), "focus on the node again");
  await stage(page, "Diagram");
});

if (ALL) pageTest("Escape leaves the choice of a group", async ({ page }) => {
  await stage(page, "Network map");
  const { network, map } = await play(page, "crossed-letters", 1);
  await map.locator("[tabindex='0']").focus();
  await page.keyboard.press("p");
  await network.getByRole("group", { name: "Partition" }).waitFor();
  await page.keyboard.press("Escape");
  await network.getByRole("button", { name: "Partition…" }).waitFor();
});

then("an event is selected by keys, and everything counts the same", async ({ page, expectAccessible }) => {
  const { diagram, picture, inspector, table } = await play(page, "clock-sync", 30);
  await tools(page);
  await diagram.getByRole("button", { name: "Fit", exact: true }).click();
  await picture.focus();
  await page.keyboard.press("ArrowLeft");
  await until(() => page.evaluate(() => document.activeElement.id === "event-stop"), "focus on an event");
  const tip = page.getByRole("tooltip");
  await tip.getByText("wall clock").waitFor();
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("Enter");
  const says = diagram.getByText(/events before it: \d+, after it: \d+/);
  await says.waitFor();
  const name = await diagram.locator(".pane-head.second b").innerText();
  const [past, future, concurrent] = (await says.innerText()).match(/\d+/g).map(Number);
  assert.ok(past > 0 && concurrent > 0, `${past} before, ${future} after, ${concurrent} beside`);
  await inspector.getByRole("heading", { level: 2, name: new RegExp(`^${name}`) }).waitFor();
  const focused = await page.evaluate(() => document.activeElement.getAttribute("aria-label"));
  assert.ok(focused.startsWith(name) && focused.endsWith("selected"), focused);
  await settled(page);
  const relations = await table.locator(".rel").allTextContents();
  const count = (what) => relations.filter((text) => text === what).length;
  assert.equal(count("happened before"), past);
  assert.equal(count("happened after"), future);
  assert.equal(count("concurrent"), concurrent);
  // A mark that several events share says what each of them is.
  const heard = (await names(picture.getByRole("img"))).join("\n");
  assert.equal(heard.split("in the causal past of the selected event").length - 1, past);
  await page.keyboard.press("Escape");
  await eventually.ok(() => tip.isHidden(), "Escape sends the tip away");
  if (EXTENDED) await expectAccessible();
});

then("the pointer shows the stamps and selects", async ({ page }) => {
  const { picture, inspector, diagram } = await play(page, "crossed-letters", 3);
  const box = await picture.boundingBox();
  // Somewhere along Alice's lane there is her first event.
  const tip = page.getByRole("tooltip");
  // Far cheaper than a search by role.
  const hasTip = () => document.getElementById("event-tip")?.checkVisibility();
  const at = async () => {
    for (let y = 0.2; y < 0.9; y += 0.02) {
      for (let x = 0.1; x < 0.6; x += 0.02) {
        await page.mouse.move(box.x + box.width * x, box.y + box.height * y);
        if ((await page.evaluate(hasTip)) && (await tip.isVisible())) return { x: box.x + box.width * x, y: box.y + box.height * y };
      }
    }
    return assert.fail("no event was found");
  };
  const place = await at();
  const name = (await tip.getByRole("heading").innerText()).split(":")[0];
  await page.mouse.click(place.x, place.y);
  await inspector.getByRole("heading", { level: 2, name: new RegExp(`^${name}`) }).waitFor();
  await eventually.equal(() => diagram.locator(".pane-head.second b").innerText(), name);
});

then("the table is walked in time and along causes", async ({ page, expectAccessible }) => {
  const { table, inspector } = await play(page, "crossed-letters", 5);
  await page.keyboard.press("t");
  const focused = () => page.evaluate(() => document.activeElement.textContent);
  await table.getByRole("button", { name: "Bob · 2", exact: true }).first().focus();
  await page.keyboard.press("Enter");
  await inspector.getByRole("heading", { level: 2, name: /^Bob · 2 receives “letter” from Alice/ }).waitFor();
  const row = table.getByRole("row", { name: /^Bob · 2/ });
  await eventually.match(() => row.innerText(), /selected/);
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("ArrowRight");
  await eventually.equal(focused, "Alice · 1", "the send is its second cause");
  await page.keyboard.press("Enter");
  await until(async () => (await focused()) === "Alice · 1", "focus on the cause's own row");
  await eventually.equal(() => page.evaluate(() => document.activeElement.getAttribute("aria-current")), "true");
  await page.keyboard.press("ArrowDown");
  await until(async () => (await focused()) === "Bob · 1", "the next event in time");
  await page.keyboard.press("End");
  await page.keyboard.press("Home");
  await until(async () => (await focused()) === "Alice · 1", "the first event");
  await expectAccessible({ include: "table" });
  await page.keyboard.press("t");
});

then("keys zoom, pan and fit", async ({ page }) => {
  const { picture, diagram } = await play(page, "clock-sync", 40);
  await picture.focus();
  await page.keyboard.press("0");
  await until(async () => (await shown(picture)) > 40, "the whole run");
  const all = await shown(picture);
  for (let n = 0; n < 4; n++) await page.keyboard.press("+");
  await until(async () => (await shown(picture)) < all, "less of it");
  const some = await picture.locator("#picture-says").innerText();
  for (let n = 0; n < 8; n++) await page.keyboard.press("Shift+ArrowRight");
  await until(async () => (await picture.locator("#picture-says").innerText()) !== some, "another part of it");
  await page.keyboard.press("-");
  await tools(page);
  await diagram.getByRole("button", { name: "Fit" }).click();
  await until(async () => (await shown(picture)) === all, "all of it again");
  await diagram.getByRole("button", { name: "Zoom in" }).click();
  await until(async () => (await shown(picture)) < all, "less by the button");
  const follow = diagram.getByRole("button", { name: "Follow" });
  await eventually.equal(() => follow.getAttribute("aria-pressed"), "false");
  await follow.click();
  await eventually.equal(() => follow.getAttribute("aria-pressed"), "true");
});

if (ALL) pageTest("a message that a fault has lost carries the fault's name", async ({ page }) => {
  const found = parts(page);
  await found.scene("crossed-letters");
  await page.getByRole("switch", { name: "The network is reliable" }).click();
  await page.getByRole("slider", { name: /loss/i }).first().focus();
  await page.keyboard.press("End");
  await settled(page);
  await page.locator("body").click({ position: { x: 2, y: 2 } });
  await found.step(4);
  const lost = found.picture.getByRole("img", { name: /from (Alice|Bob) to (Alice|Bob); lost: the network is not reliable/ });
  await lost.first().waitFor({ state: "attached" });
});

then("the lanes are chosen, and what a mark is", async ({ page, expectAccessible }) => {
  const { diagram, picture } = await play(page, "clock-sync", 20);
  await tools(page);
  await diagram.getByRole("button", { name: "Display…" }).click();
  const chooser = page.getByRole("dialog", { name: "Display options" });
  await chooser.getByRole("checkbox", { name: "Lyra", exact: true }).uncheck();
  await until(async () => /^3 lanes/.test(await picture.locator("#picture-says").innerText()), "three lanes");
  await expectAccessible({ include: ":popover-open" });
  await chooser.getByRole("button", { name: "Show all" }).click();
  await until(async () => /^4 lanes/.test(await picture.locator("#picture-says").innerText()), "four lanes");
  await page.keyboard.press("Escape");
});

then("every part of the map is of SVG", async ({ page }) => {
  await stage(page, "Network map");
  const { map } = await play(page, "telemetry", 3);
  const wrong = await map.evaluate((map) =>
    [...map.querySelectorAll("*")].filter((one) => one.namespaceURI !== "http://www.w3.org/2000/svg").length,
  );
  assert.equal(wrong, 0);
  await eventually.ok(async () => (await map.locator(".node").count()) >= 60);
});

for (const reducedMotion of ["no-preference", "reduce"]) {
  const does = reducedMotion === "reduce" ? "stand between turns if motion is reduced" : "move between turns";
  then(`packets ${does}`, { reducedMotion }, async ({ page }) => {
    await stage(page, "Network map");
    const { network, status } = await play(page, "crossed-letters", 2);
    await tools(page);
    await page.getByRole("combobox", { name: "Speed", exact: true }).selectOption({ label: "10 ms per real second" });
    const packet = network.locator(".packet").first();
    if (reducedMotion !== "reduce") await page.clock.install();
    await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 60_000);
    await page.getByRole("button", { name: "Run", exact: true }).click();
    await page.clock.runFor(200);
    const before = await packet.getAttribute("transform");
    await page.clock.runFor(800);
    const after = await packet.getAttribute("transform");
    await page.getByRole("button", { name: "Pause", exact: true }).click();
    await page.clock.resume();
    await eventually.match(() => status.innerText(), /^step 2 /, "no turn was taken meanwhile");
    assert.equal(before === after, reducedMotion === "reduce", `${before} and then ${after}`);
  });
}

for (const viewport of firstUnlessAll([{ width: 360, height: 740 }, { width: 768, height: 1024 }])) {
  if (EXTENDED) pageTest(`pictures and inspector are accessible at ${viewport.width} px`, { viewport, touch: true }, async (open) => {
    const { page, expectAccessible } = open;
    const { picture } = await play(page, "clock-sync", 25);
    for (const shown of ["Network map", "Diagram"]) {
      await stage(page, shown);
      await expectAccessible();
    }
    await picture.focus();
    await page.keyboard.press("ArrowLeft");
    await page.keyboard.press("Enter");
    await page.getByRole("region", { name: "Inspector" }).getByRole("heading", { name: "Caused by" }).waitFor();
    await expectAccessible();
    const sideways = await page.evaluate(() => document.documentElement.scrollWidth > innerWidth);
    assert.ok(!sideways, "the page scrolls sideways");
  });
}

const inLesson = journey("a lesson's picture", { guided: true, released: ["d223fa9d/answer-first"] });

inLesson("a lesson is printed with its whole picture", { hash: "#thruster/keys" }, async ({ page }) => {
  await page.locator(".answer").first().waitFor();
  await page.emulateMedia({ media: "print" });
  await settled(page);
  const [paper, picture] = await Promise.all([".pic", "canvas.space-time-picture"].map((name) => page.locator(name).first().boundingBox()));
  assert.ok(picture.height > 100 && picture.x + picture.width <= paper.x + paper.width + 1, "it is as wide as the paper");
  assert.ok(picture.y + picture.height <= paper.y + paper.height + 1, "and nothing of it is cut off below");
  await page.emulateMedia({ media: "screen" });
});

inLesson("the camera stands still while an arrival is dragged, and fits the run again when it is let go", { hash: "#answer-first/wrong-target", waitFor: '#step-heading:has-text("Will Vega point at the right target?")' }, async ({ page }) => {
  await page.locator(".answer").first().click();
  const grips = page.locator(".of-arrival");
  await grips.first().waitFor();
  await settled(page);
  const place = async (message) => middle(page.locator(`[id^="message-"][aria-label*="${message}"]`).first().locator("xpath=preceding-sibling::*[1][@class='of-arrival']"));
  const [still, moved] = ["from Kourou to Svalbard", "from Svalbard to Kourou"];
  const [before, from] = [await place(still), await place(moved)];
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(from.x + 60, from.y, { steps: 4 });
  await settled(page);
  assert.ok(Math.abs((await place(still)).x - before.x) < 1, "the other arrival has not moved");
  await page.mouse.up();
  await until(async () => (await place(still)).x < before.x - 2, "the scale has eased out");
});
