/*! Canaries: the harness can fail. Each made-up page does one thing wrong, and the harness must notice. */

import assert from "node:assert/strict";
import { createServer } from "node:http";
import { test } from "node:test";
import { EXTENDED } from "./extended.mjs";
import { openPage, pageTest, reusePage } from "./harness.mjs";
import { eventually, settled, within } from "./words.mjs";

const POLICY = `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'unsafe-inline'">`;
const page = (body, head = "") =>
  `<!doctype html><html lang="en"><head><meta charset="utf-8"><title>canary</title>
  <link rel="icon" href="data:,">${head}</head><body><main><h1>Canary</h1>${body}</main></body></html>`;

const CANARIES = [
  ["an error in the console", page("<script>console.error('chirp')</script>"), /console error: chirp/],
  ["an uncaught error", page("<script>throw new Error('chirp')</script>"), /uncaught error: .*chirp/],
  ["a rejected promise", page("<script>Promise.reject(new Error('chirp'))</script>"), /uncaught error: .*chirp/],
  ["a request to another host", page("<img alt='' src='http://foreign.invalid/x.png'>"), /another host: http:\/\/foreign/],
  ["a file that is not there", page("<img alt='' src='/nowhere.png'>"), /status 404: .*nowhere/],
  ["an inline style under a policy", page("<p style='color: red'>chirp</p>", POLICY), /content policy violated: style-src/],
];

for (const [what, html, complaint] of CANARIES) {
  pageTest(`the harness notices ${what}`, { html, expectProblems: true }, async ({ problems, settle }) => {
    await settle();
    assert.ok(problems.some((problem) => complaint.test(problem)), JSON.stringify(problems));
  });
}

pageTest("the harness has nothing to say about a good page", { html: page("<p>silence</p>") }, async (open) => {
  await open.expectAccessible();
});

pageTest(
  "axe notices a picture without a name and a target that is too small",
  { html: page("<img src='data:,'><button>a</button><button>b</button>", "<style>button{all:unset;font-size:8px}</style>") },
  async ({ expectAccessible }) => {
    await assert.rejects(expectAccessible(), (error) => {
      assert.match(JSON.stringify(error.actual), /image-alt/);
      assert.match(JSON.stringify(error.actual), /target-size/);
      return true;
    });
  },
);

pageTest("an assertion waits for its value, and fails with the last one that it read", { html: page("<p>early</p>") }, async ({ page }) => {
  const text = () => page.locator("p").innerText();
  await assert.rejects(within(100).equal(text, "late"), { actual: "early", expected: "late" });
  await page.evaluate(() => void setTimeout(() => (document.querySelector("p").textContent = "late"), 200));
  await eventually.equal(text, "late");
});

pageTest("a page has settled only after the frames that its frames ask for", { html: page("") }, async ({ page }) => {
  await page.evaluate(() => {
    const chain = (left) => ((globalThis.left = left) ? requestAnimationFrame(() => chain(left - 1)) : 0);
    chain(3);
  });
  await settled(page);
  assert.equal(await page.evaluate(() => globalThis.left), 0);
});

pageTest("a request to another host is not sent", { html: page(""), expectProblems: true }, async ({ page, problems, t }) => {
  const hosts = [];
  const server = createServer((request, response) => response.setHeader("Connection", "close").end(String(hosts.push(request.headers.host))));
  await new Promise((listening) => server.listen(0, "127.0.0.1", listening));
  t.after(() => server.close());
  // A browser takes any name below `localhost` for this machine.
  const [own, other] = ["127.0.0.1", "other.localhost"].map((name) => `${name}:${server.address().port}`);
  for (const host of [own, other]) await page.evaluate((host) => fetch(`http://${host}/`, { mode: "no-cors" }).then(() => {}, () => {}), host);
  assert.deepEqual(hosts, [own]);
  await eventually.equal(() => problems.filter((problem) => problem.startsWith("request to another host")).length, 2);
});

const PROBE = { html: page("<button>a</button>"), guided: true, calm: true };

/** What a test could find of an earlier one. */
async function traces({ page, context }) {
  const found = await page.evaluate(async () => ({
    stored: [localStorage.length, sessionStorage.length, document.cookie, window.name, (await indexedDB.databases()).length],
    locks: (await navigator.locks.query()).held.length,
    history: [history.length, history.state],
    screen: [innerWidth, innerHeight, navigator.maxTouchPoints],
    media: ["print", "(prefers-color-scheme: dark)", "(prefers-reduced-motion: reduce)", "(forced-colors: active)"].map((it) => matchMedia(it).matches),
    hovered: document.querySelectorAll("button:hover").length,
    globals: [typeof left, typeof bound],
    clipboard: (await navigator.permissions.query({ name: "clipboard-read" })).state,
    isPresent: Date.now() > 1e12,
    network: await fetch(location.href).then((answer) => answer.text()).then((text) => text.includes("Canary"), () => "offline"),
  }));
  await page.evaluate(() => (onmousemove = ({ buttons, shiftKey }) => (globalThis.pressed = [buttons, shiftKey])));
  await page.mouse.move(5, 5);
  const listeners = [page, context].map((it) => it.listenerCount("download"));
  return { ...found, pressed: await page.evaluate(() => globalThis.pressed), tabs: context.pages().length, listeners };
}

/** Runs in a page: fills each kind of storage, now and again when the page is left. */
async function store() {
  const write = () => (localStorage.left = sessionStorage.left = window.name = document.cookie = "left=1");
  write();
  addEventListener("pagehide", write);
  history.pushState("left", "", "#left");
  await new Promise((done) => (indexedDB.open("left").onsuccess = done));
  await new Promise((held) => navigator.locks.request(`left ${Math.random()}`, () => new Promise(held)));
}

const leave = () => (globalThis.left = true);

/** What a test leaves, what the next one may share with it, how it is left, and the test's options. */
const LEFTOVERS = [
  ["storage, history and a lock", "tab", ({ page }) => page.evaluate(store)],
  ["a size, media and a pointer", "tab", async ({ page }) => {
    await page.setViewportSize({ width: 500, height: 400 });
    await page.emulateMedia({ media: "print", colorScheme: "dark" });
    await page.getByRole("button").hover();
  }],
  ["options", "tab", () => {}, { guided: false, before: leave, permissions: ["clipboard-read"], forcedColors: "active", reducedMotion: "no-preference" }],
  ["a second tab", "tab", async ({ another }) => (await another(PROBE)).evaluate(store)],
  ["a second tab that is closed", "profile", async ({ another }) => {
    const second = await another(PROBE);
    await second.evaluate(store);
    await second.close();
  }],
  ["a profile's route", "profile", ({ context }) => context.route("**", (route) => route.fulfill({ body: "left" }))],
  ["a tab's route", "profile", ({ page }) => page.route("**", (route) => route.fulfill({ body: "left" }))],
  ["a tab's script", "profile", ({ page }) => page.addInitScript(leave)],
  ["a tab's listener", "profile", ({ page }) => void page.on("download", () => {})],
  ["a pressed button", "profile", ({ page }) => page.mouse.down()],
  ["a pressed key", "profile", ({ page }) => page.keyboard.down("Shift")],
  ["a debugger's session", "profile", async ({ page, context }) => (await context.newCDPSession(page)).send("Emulation.setTouchEmulationEnabled", { enabled: true })],
  ["a profile's script", "nothing", ({ context }) => context.addInitScript(leave)],
  ["a profile's listener", "nothing", ({ context }) => void context.on("download", () => {})],
  ["a binding", "nothing", ({ context }) => context.exposeFunction("bound", () => {})],
  ["a permission", "nothing", ({ context }) => context.grantPermissions(["clipboard-read"])],
  ["a clock", "nothing", ({ page }) => page.clock.setFixedTime(0)],
  ["no network", "nothing", ({ context }) => context.setOffline(true)],
  ["a closed tab", "nothing", ({ page }) => page.evaluate(store).then(() => page.close())],
];

let ofFresh;
async function expectNoTraces(open) {
  if (!ofFresh) {
    const fresh = await openPage(PROBE);
    ofFresh = await traces(fresh).finally(fresh.close);
  }
  assert.deepEqual(await traces(open), ofFresh);
}

const shares = (one, other) => (one.page === other.page ? "tab" : one.context === other.context ? "profile" : "nothing");

/** Leftovers that `reuse.mjs` detects in the same way as a route, a pressed button or a profile's script. */
const REPEATED = ["a tab's script", "a pressed key", "a debugger's session", "a binding", "a permission", "a clock", "no network"];

for (const [what, shared, litter, options] of LEFTOVERS.filter(([what]) => EXTENDED || !REPEATED.includes(what))) {
  test(`a test that leaves ${what} shares ${shared === "nothing" ? "" : "its "}${shared} with the next, which finds no trace`, async () => {
    const first = await reusePage({ ...PROBE, ...options });
    await litter(first);
    await first.close(true);
    const second = await reusePage(PROBE);
    await expectNoTraces(second);
    await second.close(true);
    assert.equal(shares(first, second), shared);
  });
}

test("a test that has failed shares nothing with the next", async () => {
  const first = await reusePage(PROBE);
  await first.close(false);
  const second = await reusePage(PROBE);
  await second.close(true);
  assert.equal(shares(first, second), "nothing");
});
