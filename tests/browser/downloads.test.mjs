/*! Tests that a failed, stalled or damaged download keeps the address and the run, and can be retried. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { code } from "./editor.mjs";
import { EXTENDED, firstUnlessExtended } from "./extended.mjs";
import { BLANK, DIST, follow, journey, pageTest } from "./harness.mjs";
import { openSource } from "./sketch.mjs";
import { button, eventually, started } from "./words.mjs";

const VISITOR = { ...BLANK, guided: true, calm: true, expectProblems: true };
const RUN = ".is-protocol .lab-verdicts li";
const JUDGE = /\/judge-\w+\.wasm/;

/** The address of a run of an earlier release's Paxos, which needs the interpreter. */
const [FORMER] = /(?<=^two-chosen-one-learned ).+/m.exec(readFileSync(new URL("../system/playground/verdicts/addresses.txt", import.meta.url), "utf8"));

const card = (page) => page.locator(".loading-card");
const hashOf = (page) => new URL(page.url()).hash;
const title = (page) => page.locator(".scene h1").innerText();
const goTo = (page, hash) => page.evaluate((hash) => (location.hash = hash), hash);
const refuse = (route) => route.fulfill({ status: 503, body: "no" });

/** Waits for the card to show `text`, repairs the server and presses *Try again*. */
async function retry(context, page, pattern, text) {
  await card(page).getByText(text).waitFor();
  await context.unroute(pattern);
  await button(page, "Try again").click();
}

for (const file of firstUnlessExtended([/\/judge\.js/, JUDGE])) {
  pageTest(`a protocol keeps its address and its run if ${file} fails after a reload`, VISITOR, async ({ context, another }) => {
    const page = await another({ hash: FORMER, waitFor: RUN });
    const reliable = page.getByRole("switch", { name: "The network is reliable" });
    const before = hashOf(page);
    await reliable.click();
    await eventually.equal(() => hashOf(page) === before, false);
    const address = hashOf(page);
    await context.route(file, refuse);
    await page.reload();
    await card(page).getByText("Could not load the interpreter").waitFor();
    assert.equal(hashOf(page), address);

    // The stored session must hold the run too.
    await page.evaluate(() => history.replaceState(history.state, "", "#lab"));
    await page.reload();
    await retry(context, page, file, "Could not load the interpreter");
    await page.locator(RUN).first().waitFor();
    assert.match(await title(page), /Paxos/);
    assert.equal(await reliable.isChecked(), false);
  });
}

pageTest("a requested protocol waits for a retry, and the open one stays usable", VISITOR, async ({ context, another }) => {
  await context.route(JUDGE, refuse);
  const page = await another({ hash: "#home/raft", waitFor: RUN });
  await goTo(page, FORMER);
  await card(page).getByText("Could not load the interpreter").waitFor();
  assert.deepEqual([hashOf(page), await page.locator("dialog[open], .bench[inert]").count()], [FORMER, 0]);
  await retry(context, page, JUDGE, "Could not load");
  await eventually.match(() => title(page), /Paxos/);
  assert.deepEqual([hashOf(page).split("/v2:")[0], await card(page).count()], ["#home/paxos", 0]);
});

// `chunks.test.mjs` checks a deployment with a missing chunk.
if (EXTENDED) pageTest("after a deployment, the requested protocol opens", VISITOR, async ({ context, another }) => {
  await context.route(JUDGE, (route) => route.fulfill({ status: 404, body: "no" }));
  const page = await another({ hash: "#home/raft", waitFor: RUN });
  const newer = readFileSync(join(DIST, "index.html"), "utf8").replace(/(lightcone-build" content=")\w+/, "$1new");
  await context.route(/lightcone\/$/, (route) => route.fulfill({ contentType: "text/html", body: newer }));
  await goTo(page, FORMER);
  await card(page).getByText("Lightcone has been updated").waitFor();
  await context.unroute(JUDGE);
  await page.locator(".scene h1", { hasText: "Paxos" }).waitFor();
  assert.match(hashOf(page), /^#home\/paxos\/v2:/);
});

for (const [file, hash, shown] of firstUnlessExtended([
  [JUDGE, FORMER, RUN],
  [/\/lessons\/thruster\.md/, "#thruster", ".answer"],
  [/\/lightcone-\w+\.js$/, "#draw", ".sketch"],
])) {
  pageTest(`a stalled request for ${file} offers a fresh one`, VISITOR, async ({ context, another }) => {
    // Playwright would release the first request if the route expired.
    let requests = 0;
    await context.route(file, (route) => requests++ && route.fallback());
    const page = await another({ hash, waitFor: null });
    await button(page, "Try again").click();
    await page.locator(shown).first().waitFor();
    assert.equal(await card(page).count(), 0);
  });
}

/** Serves the module `file` with one wrong bit. Returns the list of its requests, which fills. */
async function damage(context, file) {
  const requests = [];
  await context.route(file, (route) => {
    requests.push(route.request());
    const body = readFileSync(join(DIST, route.request().url().split("/").at(-1)));
    // A change of this text leaves the module valid.
    body[body.lastIndexOf("overflow")] ^= 1;
    assert.ok(WebAssembly.validate(body));
    return route.fulfill({ contentType: "application/wasm", body });
  });
  return requests;
}

const then = journey("damaged downloads", { guided: true, calm: true, expectProblems: true, hash: "#home/raft", waitFor: RUN });

then("a refused link to another protocol leaves the open one", async ({ page }) => {
  await goTo(page, "#home/lease/v2:AAAA");
  await button(page, "Keep my session").click();
  assert.match(await title(page), /Raft/);
});

then("a module with damaged data is downloaded again, and then reported", { alone: true }, async ({ page, context }) => {
  const requests = await damage(context, JUDGE);
  await goTo(page, FORMER);
  await retry(context, page, JUDGE, "Could not load the interpreter");
  await eventually.match(() => title(page), /Paxos/);
  assert.equal(requests.length, 2);
});

then("a damaged reader is downloaded again, and then reported", { alone: true }, async ({ page, context }) => {
  const requests = await damage(context, /\/reader-\w+\.wasm/);
  await follow(page, "#draw");
  await (await openSource(page)).fill("a->>b: hello\n{");
  await page.getByText("The log parser could not be loaded").waitFor();
  assert.ok(requests.length >= 2);
});

then("a damaged packer is downloaded again, and then reported", { alone: true }, async ({ page, context }) => {
  const requests = await damage(context, /\/packer-\w+\.wasm/);
  await follow(page, "#write=lamport");
  await button(page, "Download as a Cargo project").click();
  await page.getByText("The download could not be prepared").waitFor();
  assert.equal(requests.length, 2);
});

// The small size waits for the interpreter at a protocol's address.
if (EXTENDED) pageTest("a link that holds a program keeps its address until the interpreter arrives", VISITOR, async ({ context, another }) => {
  const first = await another({ hash: "#sandbox" });
  await code(first).fill(`// Linked\n${await code(first).text()}`);
  await button(first, "Share").click();
  const { hash } = new URL(await first.getByRole("textbox", { name: "Link", exact: true }).inputValue());
  await first.evaluate(() => localStorage.clear());
  await first.close();
  await context.route(JUDGE, refuse);
  const page = await another({ hash, waitFor: null });
  await card(page).getByText("Could not load the interpreter").waitFor();
  assert.equal(hashOf(page), hash);
  await retry(context, page, JUDGE, "Could not load");
  await eventually.match(() => code(page).text(), /^\/\/ Linked/);
});

pageTest("a teacher's lesson that the server fails to send is not a broken link", VISITOR, async ({ context, another }) => {
  const file = /\/lessons\/week-3\.md/;
  await context.route(file, refuse);
  const page = await another({ hash: "#week-3", waitFor: null });
  await card(page).getByText("HTTP status 503").waitFor();
  assert.equal(hashOf(page), "#week-3");
  await context.unroute(file);
  const body = "# Homework\n\nscene: thruster\n\n## Ready? {#ready}\n\n- **Yes**\n- No\n\n```run\nuntil: 1 ms\n```\n";
  await context.route(file, (route) => route.fulfill({ body }));
  await button(page, "Try again").click();
  await started(page);
  await page.locator("#step-heading").waitFor();
});

pageTest("a course list that the server fails to send is not replaced by the built-in course", VISITOR, async ({ context, another }) => {
  const file = /\/course\.txt/;
  await context.route(file, refuse);
  const page = await another({ hash: "#course", waitFor: null });
  await card(page).getByText("HTTP status 503").waitFor();
  await context.unroute(file);
  await context.route(file, (route) => route.fulfill({ body: "title: Week 3\nthruster\n" }));
  await button(page, "Try again").click();
  await page.getByRole("heading", { name: "Week 3" }).first().waitFor();
});
