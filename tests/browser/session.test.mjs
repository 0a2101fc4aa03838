/*! What outlives a visit: links, reloads, several tabs, a storage that is full, broken or forbidden, and bugs. */

import assert from "node:assert/strict";
import { EXTENDED } from "./extended.mjs";
import { ALL, firstUnlessAll, journey, openPage, pageTest } from "./harness.mjs";
import { at, button, choose, dialog, eventually, freshScene, scene, section, share, slowTurns, started, step, stored, switchOf, turn } from "./words.mjs";

const RECORD = "lightcone-session-";

const then = journey("links", { permissions: ["clipboard-read", "clipboard-write"] });

then("a shared link opens in a fresh profile at the same turn with the same hash", async ({ page }) => {
  await scene(page, "last-write-wins");
  await step(page, 4);
  await switchOf(page, "The network is reliable").click();
  await step(page, 3);
  const { hash, link, fragment } = await share(page);
  assert.match(hash, /^[0-9a-f]{64}$/);
  assert.ok(link.length < 2_000, `the link has ${link.length} characters`);
  const other = await openPage({ hash: fragment });
  try {
    await at(other.page, await turn(page));
    await eventually.equal(() => other.page.locator(".notice").count(), 0, "nothing is wrong with it");
    const theirs = await share(other.page);
    assert.equal(theirs.hash, hash);
    assert.equal(theirs.fragment, fragment, "the link of the link is the link");
    await eventually.equal(() => switchOf(other.page, "The network is reliable").getAttribute("aria-checked"), "false");
    await step(page, 2);
    await step(other.page, 2);
    assert.equal((await share(other.page)).hash, (await share(page)).hash, "they go on alike");
    assert.deepEqual(other.problems, []);
  } finally {
    await other.close();
  }
});

then("the link is copied", async ({ page }) => {
  await button(page, "Share").click();
  const sheet = dialog(page, /^Share: /);
  const link = await sheet.getByRole("textbox", { name: "Link" }).inputValue();
  await sheet.getByRole("button", { name: "Copy link" }).click();
  await sheet.getByText("Copied.").waitFor();
  await eventually.equal(() => page.evaluate(() => navigator.clipboard.readText()), link);
  await page.keyboard.press("Escape");
});

then("a link that is pasted into the address opens, and what was there can be brought back", async ({ page }) => {
  await scene(page, "crossed-letters");
  await step(page, 3);
  const { fragment } = await share(page);
  await step(page, 2);
  await page.evaluate((fragment) => (location.hash = fragment), fragment);
  await at(page, 3);
  await button(page, "Restore").click();
  await at(page, 5);
});

then("stepping leaves the address alone, and a reload brings back the session and not the link", async ({ page }) => {
  await freshScene(page, "crossed-letters");
  await step(page, 2);
  const { fragment } = await share(page);
  await page.evaluate((fragment) => (location.hash = fragment), fragment);
  await at(page, 2);
  await step(page, 2);
  assert.ok(page.url().endsWith(fragment));
  await page.reload();
  await at(page, 4);
});

for (const [what, hash, says] of firstUnlessAll([
  ["that was cut", (whole) => whole.slice(0, -9), /damaged/],
  ["with a wrong character", (whole) => `${whole.slice(0, 20)}!${whole.slice(21)}`, /invalid characters/],
  ["of a newer version", (whole) => whole.replace("#v2:", "#v9:"), /newer/],
  ["that is none", () => "#what_is_this", /not a Lightcone link/],
])) {
  then(`a link ${what} is refused, and the session stays`, async ({ page }) => {
    await freshScene(page, "crossed-letters");
    await step(page, 3);
    const { hash: before, fragment } = await share(page);
    await page.evaluate((fragment) => (location.hash = fragment), hash(fragment));
    const sheet = dialog(page, "This link can't be opened");
    await eventually.match(() => sheet.locator(".quote").first().innerText(), says);
    await sheet.getByRole("button", { name: "Keep my session" }).click();
    await eventually.equal(() => sheet.count(), 0);
    await eventually.equal(() => turn(page), 3);
    assert.equal((await share(page)).hash, before);
  });
}

// The journey of links reloads a session too.
if (EXTENDED) pageTest("a reload loses nothing: scene, branches, dials and turn", async ({ page }) => {
  await scene(page, "crossed-letters");
  await switchOf(page, "The network is reliable").click();
  await step(page, 4);
  await button(page, "Step back").click();
  await switchOf(page, "The network is reliable").click();
  const before = await share(page);
  await page.reload();
  await at(page, 3);
  assert.deepEqual(await share(page), before);
  await page.keyboard.press("i");
  await page.getByRole("radio", { name: "History" }).check();
  // Flipped back, it is the run that it was.
  await eventually.equal(() => page.locator(".history .branch").count(), 2);
});

pageTest("two tabs keep a session each, and a reload of each brings back its own", { isolated: true }, async ({ page, another, settle }) => {
  await scene(page, "crossed-letters");
  await step(page, 2);
  const second = await another({});
  await second.getByText("Lightcone is also open in another tab.").waitFor();
  await eventually.equal(() => turn(second), 0, "the new tab does not take the other's session");
  await scene(second, "crossed-letters");
  await step(second, 4);
  await settle();
  await page.reload();
  await at(page, 2);
  await second.reload();
  await at(second, 4);
});

pageTest("a new tab takes up the session of one that was closed", { isolated: true }, async ({ page, another, settle }) => {
  await scene(page, "crossed-letters");
  await step(page, 3);
  await settle();
  await page.close();
  const second = await another({});
  await at(second, 3);
});

pageTest("what cannot be read is set aside, and said", async ({ page }) => {
  await step(page, 2);
  await stored(page);
  await page.addInitScript((prefix) => {
    for (const name of Object.keys(localStorage).filter((name) => name.startsWith(prefix))) {
      if (!sessionStorage.getItem("broken")) localStorage.setItem(name, "1\nopen\n\nlightcone-session-1:damaged");
    }
    sessionStorage.setItem("broken", "yes");
  }, RECORD);
  await page.reload();
  const notice = page.locator(".notice").filter({ hasText: "could not be read" });
  await notice.waitFor();
  await eventually.equal(() => turn(page), 0);
  const aside = await page.evaluate(() => Object.entries(localStorage).find(([name]) => name.startsWith("lightcone-set-aside-")));
  assert.match(aside[1], /damaged/);
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    notice.getByRole("button", { name: "Download backup" }).click(),
  ]);
  assert.match(download.suggestedFilename(), /^lightcone/);
  await notice.getByRole("button", { name: "Dismiss" }).click();
  await eventually.equal(() => notice.count(), 0);
});

pageTest("a storage that is full is said, and the session goes on", async ({ page }) => {
  await page.evaluate(() => {
    const refuse = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
    Storage.prototype.setItem = refuse;
  });
  await step(page, 2);
  await page.getByText("Your browser's storage is full").waitFor();
  await step(page);
  await eventually.equal(() => turn(page), 3);
  await stored(page);
  await page.reload();
  await at(page, 3);
});

/** A browser that lets the page store nothing, and does not even let it ask. */
function forbidStorage() {
  for (const name of ["localStorage", "sessionStorage"]) {
    Object.defineProperty(globalThis, name, {
      get() {
        throw new DOMException("The request was denied.", "SecurityError");
      },
    });
  }
}

pageTest("a browser that forbids all storage is said, and everything else works", { before: forbidStorage }, async ({ page }) => {
  await page.getByText("Your browser does not let this page store anything").waitFor();
  await section(page, "Lab").click();
  await scene(page, "crossed-letters");
  await step(page, 3);
  await button(page, "Step back").click();
  await switchOf(page, "The network is reliable").click();
  const { hash, fragment } = await share(page);
  // The first test in this file also opens a shared link in a fresh profile.
  if (EXTENDED) {
    const other = await openPage({ hash: fragment });
    try {
      await at(other.page, await turn(page));
      assert.equal((await share(other.page)).hash, hash);
    } finally {
      await other.close();
    }
  }
  await stored(page);
  await page.reload();
  await started(page);
  assert.equal((await share(page)).hash, hash, "a reload finds the session, and the form that was shown");
  await page.evaluate(() => (location.hash = "#draw"));
  await page.getByText(/does not let this page store anything.*Use “Export” to save/).waitFor();
  assert.equal(await page.evaluate(() => history.state["lightcone-form"]), "lab", "the settings follow to a new entry of the history");
});

if (ALL) pageTest("a link that stands far away is gone to in slices, and can be given up", async ({ page }) => {
  await scene(page, "telemetry");
  await page.keyboard.press("e");
  await page.waitForFunction(() => /ends/.test(document.querySelector(".status").textContent));
  const { hash, fragment } = await share(page);
  const far = await turn(page);
  assert.ok(far > 4_000, `turn ${far}`);
  await scene(page, "crossed-letters");
  await page.evaluate(slowTurns);
  await page.evaluate((fragment) => (location.hash = fragment), fragment);
  await page.getByText(`Running to step ${far}.`).waitFor();
  await page.keyboard.press("Space");
  await button(page, "Run").waitFor();
  const given = await turn(page);
  assert.ok(given < far, `it was there at ${given}`);
  const other = await openPage({ hash: fragment });
  try {
    await at(other.page, far);
    assert.equal((await share(other.page)).hash, hash);
  } finally {
    await other.close();
  }
});

/** What the browser reports when the module traps, as when its memory is full. */
const trap = () => dispatchEvent(new ErrorEvent("error", { error: new WebAssembly.RuntimeError("unreachable"), message: "unreachable" }));

pageTest("a bug leaves a card with a link that repeats what was done, and a reload goes on from there", async ({ page, expectAccessible, screenshot }) => {
  await scene(page, "crossed-letters");
  await step(page, 1);
  await choose(page, /letter.*from Alice to Bob/, "Lose");
  const { hash } = await share(page);
  // At once after the act: nothing of it may be waiting to be stored.
  await switchOf(page, "Latency is zero").evaluate((it) => {
    it.click();
    dispatchEvent(new ErrorEvent("error", { error: new WebAssembly.RuntimeError("unreachable"), message: "unreachable" }));
  });
  const card = dialog(page, "Lightcone stopped because of a bug");
  await card.waitFor();
  await expectAccessible({ include: "dialog[open]" });
  await screenshot("bug");
  await eventually.match(() => card.innerText(), /up to step 1/);
  const link = await card.getByRole("textbox", { name: "Link" }).inputValue();
  const before = await page.locator(".status").innerText();
  await page.keyboard.press("Escape");
  await card.waitFor();
  await page.keyboard.press(".");
  await eventually.equal(() => page.locator(".status").innerText(), before, "the dead module is not called again");
  const other = await openPage({ hash: link.slice(link.indexOf("#")) });
  try {
    await at(other.page, 1);
    await eventually.equal(() => switchOf(other.page, "Latency is zero").getAttribute("aria-checked"), "true", "the last act is in it");
    await switchOf(other.page, "Latency is zero").click();
    assert.equal((await share(other.page)).hash, hash, "and all that was before");
  } finally {
    await other.close();
  }
  await card.getByRole("button", { name: "Reload from the last good step" }).click();
  await page.waitForFunction(() => !document.querySelector("dialog[open]") && document.querySelector("main"));
  await at(page, 1);
  await switchOf(page, "Latency is zero").click();
  assert.equal((await share(page)).hash, hash);
});

pageTest("a trap in the midst of drawing leaves the card too, and nothing is called again", { expectProblems: true }, async ({ page, problems, settle }) => {
  await scene(page, "crossed-letters");
  await step(page, 1);
  await page.evaluate(() => {
    // A module whose one function is `unreachable`: the trap passes through the page's own frames.
    const bytes = [0, 97, 115, 109, 1, 0, 0, 0, 1, 4, 1, 96, 0, 0, 3, 2, 1, 0, 7, 5, 1, 1, 102, 0, 0, 10, 5, 1, 3, 0, 0, 11];
    const { f } = new WebAssembly.Instance(new WebAssembly.Module(new Uint8Array(bytes))).exports;
    globalThis.traps = 0;
    CanvasRenderingContext2D.prototype.stroke = () => { globalThis.traps += 1; f(); };
  });
  await button(page, "Step").click();
  const card = dialog(page, "Lightcone stopped because of a bug");
  await card.getByRole("textbox", { name: "Link" }).waitFor();
  await page.keyboard.press(".");
  await page.setViewportSize({ width: 900, height: 700 });
  await page.waitForTimeout(300);
  await eventually.equal(() => page.evaluate(() => globalThis.traps), 1, "the dead module draws no more");
  await settle();
  assert.deepEqual(problems, ["uncaught error: RuntimeError: unreachable"]);
});

pageTest("a bug that comes straight back sets the session aside", async ({ page }) => {
  await scene(page, "crossed-letters");
  await step(page, 2);
  await stored(page);
  const card = dialog(page, "Lightcone stopped because of a bug");
  await page.evaluate(trap);
  await card.getByRole("button", { name: "Reload from the last good step" }).click();
  await at(page, 2);
  await page.evaluate(trap);
  await card.getByText("Lightcone has failed twice in a row").waitFor();
  await card.getByRole("button", { name: "Reload and start afresh" }).click();
  await at(page, 0);
  await eventually.ok(() => page.evaluate(() => Object.keys(localStorage).some((name) => name.startsWith("lightcone-set-aside-"))));
});
