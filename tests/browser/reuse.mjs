/*! Keeps a profile and its tab for the next test, unless the last one left something that cannot be undone.
 *
 * A fresh profile has a new process, which compiles the page's WebAssembly again.
 */

/** @typedef {import("playwright-core").BrowserContext} Context */
/** @typedef {import("playwright-core").Page} Page */

/** The methods of a page whose effects end with its document, or are set anew for each test. Any other costs the tab. */
const KEEP_TAB =
  /^(goto|reload|goBack|goForward|evaluate.*|addScriptTag|locator|getBy.*|frameLocator|waitFor.*|url|title|frames|mainFrame|opener|workers|context|isClosed|screenshot|viewportSize|setViewportSize|emulateMedia)$/;

/** The methods of a profile that leave nothing, or only tabs, which are closed. */
const KEEP_BOTH = /^(browser|pages|newPage|isClosed|waitForEvent)$/;

/** The methods of a profile that cost only the tab. Any other costs the profile. */
const KEEP_PROFILE = /^(route|unroute|unrouteAll|newCDPSession)$/;

/** The storage of an origin that a script cannot clear in one call. */
const OTHER_STORAGE = "cookies,indexeddb,cache_storage,service_workers,file_systems";

/**
 * Calls `notice` with the name of each public method that is called on one of Playwright's objects.
 *
 * @param {object} target
 * @param {(name: string) => void} notice
 */
function spy(target, notice) {
  const methods = Object.getPrototypeOf(target);
  for (const name of Object.getOwnPropertyNames(methods).filter((name) => !/^(_|constructor$)/.test(name))) {
    target[name] = (...args) => {
      notice(name);
      return methods[name].apply(target, args);
    };
  }
}

/** @param {Page | Context} emitter */
const listeners = (emitter) => emitter.eventNames().reduce((sum, name) => sum + emitter.listenerCount(name), 0);

export class ReusedProfile {
  #blank;
  /** A tab that no test sees. It keeps the process alive, and holds the modules that were loaded. */
  #holder;
  #modules = new Set();
  #tab;
  /** What the present test has made unfit for the next: "tab", "profile", or both. */
  #spent = new Set();
  #listenersBefore;

  /**
   * @param {Context} context
   * @param {string} blank The address of an empty page of the site's origin.
   */
  static async of(context, blank) {
    const profile = new ReusedProfile();
    profile.context = context;
    profile.#blank = blank;
    profile.#holder = await context.newPage();
    await profile.#holder.goto(blank);
    context.on("response", (response) => response.ok() && response.url().endsWith(".wasm") && profile.#modules.add(response.url()));
    const pages = context.pages.bind(context);
    spy(context, (name) => KEEP_BOTH.test(name) || profile.#spent.add(KEEP_PROFILE.test(name) ? "tab" : "profile"));
    spy(context.clock, () => profile.#spent.add("profile"));
    context.pages = () => pages().filter((page) => page !== profile.#holder);
    context.on("page", (page) => profile.#watch(page));
    return profile;
  }

  /** @param {Page} page */
  #watch(page) {
    spy(page, (name) => KEEP_TAB.test(name) || this.#spent.add("tab"));
    for (const device of [page.mouse, page.keyboard]) spy(device, (name) => name === "down" && this.#spent.add("tab"));
    // A tab that is closed may still be storing its session.
    page.on("close", () => this.#spent.add("profile"));
    page.on("framenavigated", (frame) => {
      const url = new URL(frame.url() || "about:blank");
      if (url.protocol !== "about:" && url.origin !== new URL(this.#blank).origin) this.#spent.add("profile");
    });
  }

  /** The tab, on an empty page, without history, storage or a pointer. What is done from here on counts as the test's. */
  async begin() {
    if (!this.#tab) {
      const page = await this.context.newPage();
      this.#tab = { page, session: await this.context.newCDPSession(page) };
    } else {
      await this.#tab.session.send("Page.resetNavigationHistory");
    }
    await this.#tab.page.mouse.move(-1, -1);
    this.#spent.clear();
    this.#listenersBefore = [this.context, this.#tab.page].map(listeners);
    return this.#tab.page;
  }

  /**
   * Ends a test that has passed, and says whether the profile can serve another.
   *
   * @param {() => Promise<unknown>} undo Takes back what was set up before `begin`.
   * @param {{ keepsTab: boolean }} options
   */
  async end(undo, { keepsTab }) {
    const { page: tab, session } = this.#tab;
    const [ofContext, ofTab] = this.#listenersBefore;
    if (this.#spent.has("profile") || listeners(this.context) !== ofContext) return false;
    const isTabFit = keepsTab && !this.#spent.has("tab") && listeners(tab) === ofTab;

    await undo();
    // A page stores its session as it is left, so all are left before the storage is cleared.
    const pages = this.context.pages();
    await Promise.all(pages.map((page) => page.goto(this.#blank)));
    await this.context.unrouteAll({ behavior: "ignoreErrors" });
    await this.#holder.evaluate(hold, [...this.#modules]);
    await session.send("Storage.clearDataForOrigin", { origin: new URL(this.#blank).origin, storageTypes: OTHER_STORAGE });
    await Promise.all(pages.filter((page) => page !== tab || !isTabFit).map((page) => page.close()));
    if (!isTabFit) this.#tab = undefined;
    return (isTabFit ? tab : this.#holder).evaluate(clear);
  }
}

/**
 * Runs in a page: keeps these modules. V8 shares the code of equal modules within a process, for as long as one of them lives.
 *
 * @param {string[]} addresses
 */
async function hold(addresses) {
  const held = (globalThis.held ??= {});
  for (const address of addresses) held[address] ??= await WebAssembly.compileStreaming(fetch(address));
}

/** Runs in a page: clears the storage, and says whether the locks of the pages that were left are released. */
async function clear() {
  window.name = "";
  sessionStorage.clear();
  localStorage.clear();
  for (let tries = 0; tries < 50; tries += 1) {
    if ((await navigator.locks.query()).held.length === 0) return true;
    await new Promise((later) => setTimeout(later, 20));
  }
  return false;
}
