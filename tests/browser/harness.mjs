/*! What the browser tests stand on: a server, a browser, and eyes for what goes wrong.
 *
 * A test is `pageTest(name, options?, async (open) => …)`. It gets the built page, newly loaded and with empty storage, and
 * fails not only when an assertion does, but also when the page logs an error, breaks its content policy, asks
 * another host for anything, or cannot load something of its own. Knows the browser and the built files; must not
 * know the page's content.
 */

import assert from "node:assert/strict";
import { appendFileSync, mkdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import { after, test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";
import { serveReleased } from "./released-lessons.mjs";
import { ReusedProfile } from "./reuse.mjs";
import { MOUNT, launch, serve } from "./serve.mjs";
import { settled, skipBeats, started } from "./waiting.mjs";

export { firstContentfulPaint } from "./serve.mjs";

const ROOT = resolve(fileURLToPath(import.meta.url), "../../..");
/** The built page. */
export const DIST = process.env.LIGHTCONE_DIST ?? join(ROOT, "target/dist");
/** The native program, as the native tests build it. */
export const CLI = process.env.LIGHTCONE_CLI ?? join(ROOT, "target/debug/lightcone");
/** The folder of the downloads that `cargo xtask dist` makes of that page. */
export const DOWNLOADS = process.env.LIGHTCONE_DOWNLOADS ?? join(ROOT, "target/downloads");
const SCREENSHOTS = join(ROOT, "target/screenshots");

/** Whether the full size runs, as with `cargo xtask test --all`. `if (ALL) pageTest(…)` leaves a test out of the small size. */
export const ALL = process.env.LIGHTCONE_ALL === "1";

/** Whether the page is the release build. CI's own build has the same chunks, but skips the costly optimisations. */
export const IS_RELEASE = !DIST.endsWith("dist-ci");

/** A list of cases in the full size, and its first `count` in the small one. */
export const firstUnlessAll = (cases, count = 1) => (ALL ? cases : cases.slice(0, count));

const AXE = createRequire(import.meta.url).resolve("axe-core/axe.min.js");

/** A pinned list, not axe's default run, which leaves `target-size` out. */
const WCAG_22_AA = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"];

/** Options for a test that sets up routes first, and then opens the built page with `another`. */
export const BLANK = { html: "<!doctype html><link rel=icon href=data:,>", waitFor: null };

const isFresh = (options) => options.fresh || options.file || options.origin;

/**
 * Registers a test of the built page.
 *
 * Options are those of `openPage`; `expectProblems: true` for a test that looks at `open.problems` itself; `isolated: true`
 * for a profile of its own, in which each tab has its own process; and `fresh: true` for the same at a higher cost, in a browser
 * with its default settings. Otherwise a test gets the tab of the one before, as `reuse.mjs` has cleaned it.
 */
export function pageTest(name, ...rest) {
  const [options, body] = rest.length === 2 ? rest : [{}, rest[0]];
  register(name, options, body, () => load(options), (open, hasPassed) => open.close(hasPassed));
}

/** Closes the page of the journey in progress, if any. */
let endJourney = async () => {};

/**
 * Starts a journey: named steps that use one page in turn, which saves loading it for each. Returns the function that
 * registers a step, as `then(name, where?, body)`. `options` are those of `pageTest`.
 *
 * A step gets the page as the one before left it. `where` changes the `viewport`, `colorScheme` or `reducedMotion`, and
 * follows a link to `hash` without a load. With `hash`, give `waitFor` a selector that matches only once that route shows.
 *
 * After a failure, the steps are skipped until one has a `hash` or is marked `alone`. That one gets a new page.
 */
export function journey(title, options = {}) {
  let [shared, isBroken] = [undefined, false];
  const end = async (hasPassed = true) => {
    const open = shared;
    shared = undefined;
    if (open?.context.browser().isConnected()) await open.close(hasPassed);
  };
  // The browser outlives the file if other files run in the same process.
  after(() => end());
  return (name, ...rest) => {
    const [where, body] = rest.length === 2 ? rest : [{}, rest[0]];
    const all = { ...options, ...where };
    const acquire = async () => {
      if (shared) return { ...shared, arrive: () => moveTo(shared.page, where) };
      if (isBroken && where.hash === undefined && !where.alone) return undefined;
      isBroken = true;
      shared = await load(all);
      endJourney = end;
      return shared;
    };
    register(`${title}: ${name}`, all, body, acquire, async (_open, hasPassed) => {
      isBroken = !hasPassed;
      // The step has checked its problems itself.
      if (all.expectProblems) shared.problems.length = 0;
      if (!hasPassed) await end(false);
    });
  };
}

async function load(options) {
  await endJourney();
  return (isFresh(options) || options.isolated ? openPage : reusePage)(options);
}

/** Applies a step's `where` to a page that is already open. */
async function moveTo(page, { viewport, colorScheme, reducedMotion, hash, waitFor }) {
  if (viewport) await page.setViewportSize(viewport);
  if (colorScheme || reducedMotion) await page.emulateMedia({ colorScheme, reducedMotion });
  if (hash !== undefined) await settled(page).then(() => follow(page, hash));
  if (waitFor) await page.waitForSelector(waitFor);
  await settled(page);
}

/** Follows a link to `hash` within the page, and waits until the page has been told. */
export function follow(page, hash) {
  return page.evaluate((hash) => {
    if (location.hash === hash) throw new Error(`the page is already at ${hash}, so that the step would not start afresh`);
    return new Promise((done) => {
      addEventListener("hashchange", () => done(), { once: true });
      location.hash = hash;
    });
  }, hash);
}

/** The name of the test in progress. */
let testName;

function register(name, options, body, acquire, release) {
  test(name, { timeout: 600_000 }, async (t) => {
    testName = name;
    const open = await acquire();
    if (!open) return t.skip("an earlier step of its journey failed");
    let hasPassed = false;
    try {
      await open.arrive?.();
      await body({ ...open, t, note: (text) => t.diagnostic(text) });
      if (!options.expectProblems) {
        await open.settle();
        assert.deepEqual(open.problems, [], "the page had problems although every assertion held");
      }
      hasPassed = true;
    } catch (error) {
      // An assertion often fails because of what the page complained about: show both.
      for (const problem of open.problems) t.diagnostic(`problem: ${problem}`);
      await screenshot(open.context.pages().at(-1), `failed-${name.replaceAll(/[^a-z0-9]+/gi, "-")}`).catch(() => {});
      throw error;
    } finally {
      await release(open, hasPassed);
    }
  });
}

/**
 * Opens the built page in a fresh profile and waits until it has drawn itself.
 *
 * @param {object} options
 *   `hash`: the URL's fragment, with its `#`; `query`: its query, with its `?`; `waitFor`: a selector that says the
 *   page is there (default `main`, null not to wait); `viewport`: `{ width, height }` (default 1440 × 900);
 *   `colorScheme`: "light" (default) or "dark"; `reducedMotion`: "reduce" (default) or "no-preference";
 *   `forcedColors`: "active"; `touch`: true; `beats`: true to see the beats of a step, which are otherwise skipped;
 *   `prefetches`: true to let the page prefetch, as it does with `fresh`, `file` or `origin`;
 *   `calm`: true to find the Lab's *Tools* closed, as a visitor does;
 *   `guided`: true for the form that a first visitor finds, instead of the Lab; `permissions`: such as `["clipboard-read"]`; `html`: a page to test instead of the built one; `before`: a function
 *   that runs in each page before anything of it does; `file`: the path of an HTML file to open instead, for which every
 *   request is a problem; `origin`: another server of the test, which has the page at its root;
 *   `released`: the lessons, as `ID` or `RELEASE/ID`, whose released files are served in place of the present ones.
 * @returns `page` (Playwright's), `url`, `problems` (an array that fills), `context`, `another(options)` for a second
 *   tab of the same profile, `allow(origin)` for a second server of the test, `settle()`, `screenshot(name)`,
 *   `expectAccessible(where)`, `close()`. `screenshot` saves a picture only if the variable `LIGHTCONE_SCREENSHOTS` is set;
 *   a test that fails always leaves one.
 */
export async function openPage(options = {}) {
  const profile = await newProfile(options);
  await prepare(profile.context, options);
  return open(profile, await profile.context.newPage(), options, () => profile.context.close());
}

/** The profiles that no test is using, with and without a touch screen, which a profile cannot change. */
const idle = new Map();

/** Like `openPage`, in the profile and the tab of an earlier test. `close(true)` leaves them to a later one. */
export async function reusePage(options) {
  const touch = options.touch ?? false;
  const kept = idle.get(touch);
  idle.delete(touch);
  const profile = kept ?? (await newProfile({ touch }));
  const site = await theServer();
  profile.reused ??= await ReusedProfile.of(profile.context, site.origin + site.also(BLANK.html));
  profile.problems = [];
  const undo = await prepare(profile.context, options);
  return open(profile, await profile.reused.begin(), options, async (hasPassed) => {
    // A page that had problems may still report one.
    const isFit = hasPassed && (await profile.reused.end(undo, { keepsTab: !options.expectProblems }).catch(() => false));
    if (isFit) idle.set(touch, profile);
    else await profile.context.close();
  });
}

const screenOf = (options) => options.viewport ?? { width: 1440, height: 900 };

const mediaOf = (options) => ({
  colorScheme: options.colorScheme ?? "light",
  reducedMotion: options.reducedMotion ?? "reduce",
  forcedColors: options.forcedColors ?? "none",
});

async function newProfile(options) {
  const server = options.origin ? { origin: options.origin } : await theServer();
  const context = await (await theBrowser(options)).newContext({ viewport: screenOf(options), ...mediaOf(options), hasTouch: options.touch ?? false });
  // All files run at once, so a limit only ends a test that has failed.
  context.setDefaultTimeout(60_000);
  const file = options.file && pathToFileURL(options.file).href;
  const profile = { context, server, file, problems: [], origins: [server.origin] };
  const isOfSite = (url) => (file ? url.split(/[?#]/)[0] === file : profile.origins.some((origin) => url.startsWith(`${origin}/`)));
  await watch(context, isOfSite, (problem) => profile.problems.push(problem));
  context.on("request", countLoad);
  await context.addInitScript(countFrames);
  return profile;
}

/** Records a load of the page in a tab or a frame, for the limit in `tests/budget.txt`. The tests' own small pages are free. */
function countLoad(request) {
  const log = process.env.LIGHTCONE_PAGE_LOADS;
  if (log && request.isNavigationRequest() && !request.url().includes("/extra/")) appendFileSync(log, `${testName}\n`);
}

/** Gives a profile the routes, scripts and permissions of a test. Returns a function that takes back the last two. */
async function prepare(context, options) {
  await serveReleased(context, options.released ?? []);
  const scripts = [];
  const prefetches = options.prefetches || isFresh(options);
  for (const script of [!options.beats && skipBeats, !options.guided && openLab, !options.calm && openTools, !prefetches && saveData, options.before]) {
    if (script) scripts.push(await context.addInitScript(script));
  }
  if (options.permissions) await context.grantPermissions(options.permissions);
  return () => Promise.all([...scripts.map((script) => script.dispose()), options.permissions && context.clearPermissions()]);
}

async function open(profile, page, options, close) {
  const { context, server, file, problems } = profile;
  profile.origins = [server.origin];
  const visit = async (page, visited) => {
    await Promise.all([page.setViewportSize(screenOf(options)), page.emulateMedia({ media: null, contrast: "no-preference", ...mediaOf(options) })]);
    const path = visited.html === undefined ? (options.origin ? "/" : MOUNT) : server.also(visited.html);
    const url = `${file ?? server.origin + path}${visited.query ?? ""}${visited.hash ?? ""}`;
    await page.goto(url);
    const drawn = visited.waitFor === undefined ? "main" : visited.waitFor;
    if (drawn !== null) {
      await (drawn === "main" ? started(page) : page.waitForSelector(drawn)).catch((error) => {
        throw new Error(`the page never showed \`${drawn}\`; problems: ${JSON.stringify(problems)}`, { cause: error });
      });
      // The application renders two frames before it removes the loading screen, which queues and replays keys until then.
      if (drawn !== "main" && !drawn.startsWith("#boot")) await page.locator("#boot").waitFor({ state: "detached" });
    }
    return page;
  };
  await visit(page, options);
  return {
    page,
    context,
    problems,
    url: page.url(),
    another: async (visited) => visit(await context.newPage(), visited),
    allow: (origin) => profile.origins.push(origin),
    settle: () => settle(context),
    screenshot: async (name, of = page) => process.env.LIGHTCONE_SCREENSHOTS && screenshot(of, name),
    expectAccessible: (where = {}) => expectAccessible(where.page ?? page, where),
    close,
  };
}

/** Runs in a page: counts the animation frames that were requested and have not come, for `settled`. */
function countFrames() {
  const [request, cancel, pending] = [requestAnimationFrame, cancelAnimationFrame, new Set()];
  Object.defineProperty(globalThis, "framesRequested", { get: () => pending.size, configurable: true });
  globalThis.requestAnimationFrame = (then) => {
    const id = request((time) => {
      pending.delete(id);
      then(time);
    });
    pending.add(id);
    return id;
  };
  globalThis.cancelAnimationFrame = (id) => {
    pending.delete(id);
    cancel(id);
  };
}

/**
 * Runs in a page: turns on data-saver mode, so that it loads only what the test uses. On a slow machine, a prefetch would
 * start in most tests, and could precede their routes.
 */
export function saveData() {
  // In a tab that a link opens, this runs twice on the same navigator.
  Object.defineProperty(navigator, "connection", { value: { saveData: true }, configurable: true });
}

/** Runs in a page: it opens as the Lab, unless the test has chosen since. */
function openLab() {
  try {
    localStorage["lightcone-form"] ??= "lab";
    sessionStorage["lightcone-in-lab"] ??= "yes";
  } catch {
    // Storage is refused in this page, and the test is about that.
  }
}

/** Runs in a page: the Lab has its tools open, unless the test has closed them since. */
function openTools() {
  try {
    sessionStorage["lightcone-tools"] ??= "yes";
  } catch {
    // Storage is refused in this page, and the test is about that.
  }
}

/** Fails with every violation of WCAG 2.2 AA that axe can find, optionally only inside `include`. */
export async function expectAccessible(page, { include, exclude } = {}) {
  // Through the debugger's channel, which the page's content policy does not bind.
  if (!(await page.evaluate(() => "axe" in globalThis))) await page.evaluate(readFileSync(AXE, "utf8"));
  const violations = await page.evaluate(
    async ({ tags, include, exclude }) => {
      const where = { include: include ? [include] : [["html"]], exclude: exclude ? [exclude] : [] };
      // Preloading serves only an experimental rule and one on audio. Only a violation needs its element's selector.
      const scan = (selectors) => globalThis.axe.run(where, { runOnly: { type: "tag", values: tags }, resultTypes: ["violations"], preload: false, selectors });
      const first = await scan(false);
      const again = first.violations.length > 0 ? await scan(true) : first;
      const found = again.violations.length > 0 ? again : first;
      return found.violations.flatMap((rule) =>
        rule.nodes.map((node) => `${rule.id}: ${rule.help}: ${node.target?.join(" ")}: ${node.failureSummary}`),
      );
    },
    { tags: WCAG_22_AA, include, exclude },
  );
  assert.deepEqual(violations, [], "axe found violations of WCAG 2.2 AA");
}

/** Saves a picture below `target/screenshots`, for people, and returns its path. */
export async function screenshot(page, name) {
  mkdirSync(SCREENSHOTS, { recursive: true });
  const path = join(SCREENSHOTS, `${name}.png`);
  await page.screenshot({ path });
  return path;
}

/** Collects everything that a page of this profile should not do. */
async function watch(context, isOfSite, report) {
  // The browser resolves no name, so the request fails. A route would send every request through this process.
  context.on("request", (request) => {
    const url = request.url();
    if (!isOfSite(url) && !/^(data|blob|about):/.test(url)) report(`request to another host: ${url}`);
  });
  context.on("console", (message) => {
    if (message.type() === "error") report(`console error: ${message.text()}`);
  });
  context.on("weberror", (error) => report(`uncaught error: ${error.error()}`));
  context.on("response", (response) => {
    if (response.status() >= 400) report(`status ${response.status()}: ${response.url()}`);
  });
  // Besides the console's word, since a violation inside a caught promise may leave none.
  await context.exposeBinding("lightconePolicyViolated", (_source, text) => {
    report(`content policy violated: ${text}`);
  });
  await context.addInitScript(() => {
    document.addEventListener("securitypolicyviolation", (event) => {
      globalThis.lightconePolicyViolated(`${event.effectiveDirective} by ${event.blockedURI} ${event.sample}`);
    });
  });
}

/** Lets what the pages have started come to its end, so that a late complaint belongs to the right test. */
async function settle(context) {
  for (const page of context.pages()) {
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done, 50))));
  }
}

let server;
const browsers = {};

/** One server for all tests of a process. */
function theServer() {
  server ??= serve(DIST);
  return server;
}

/**
 * V8 optimises only the hottest WebAssembly, because a page lives too briefly to repay more.
 * Maglev stays on, because the loader's checksum loop is about three times as slow without it.
 * V8 ignores all flags behind one that it does not know, so they are in the order of their gain.
 */
const V8_FLAGS = "--js-flags=--wasm-tiering-budget=400000000 --no-opt --no-wasm-inlining --single-threaded-gc";

/** The flags of a browser in which the tabs of a profile share a process, and with it their compiled WebAssembly. */
export const THRIFTY = ["--process-per-site", V8_FLAGS];

function theBrowser({ fresh, isolated }) {
  if (fresh) return (browsers.plain ??= launch());
  return isolated ? (browsers.isolating ??= launch([V8_FLAGS])) : (browsers.thrifty ??= launch(THRIFTY));
}

after(async () => {
  for (const browser of Object.values(browsers)) await (await browser).close();
  await (await server)?.close();
});
