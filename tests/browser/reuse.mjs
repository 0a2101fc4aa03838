/*! Reuses a browser profile and its tab for the next test, unless the previous test made changes that cannot be undone.
 *
 * This saves time, because a fresh profile starts a new process that recompiles the page's WebAssembly.
 */

/** @typedef {import("playwright-core").BrowserContext} Context */
/** @typedef {import("playwright-core").Page} Page */

/** Page methods whose effects end with the document or are reset for each test. Any other method prevents reuse of the tab. */
const KEEP_TAB =
  /^(goto|reload|goBack|goForward|evaluate.*|addScriptTag|locator|getBy.*|frameLocator|waitFor.*|url|title|frames|mainFrame|opener|workers|context|isClosed|screenshot|viewportSize|setViewportSize|emulateMedia)$/;

/** Context methods that have no lasting effect, apart from opening tabs that are closed after the test. */
const KEEP_BOTH = /^(browser|pages|newPage|isClosed|waitForEvent)$/;

/** Context methods that prevent reuse of the tab only. A method in neither list prevents reuse of the profile. */
const KEEP_PROFILE = /^(route|unroute|unrouteAll|newCDPSession)$/;

/** The storage types that a page script cannot clear in one call. */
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
  /** A tab hidden from tests, which keeps the process and its compiled Wasm modules alive. */
  #holder;
  #modules = new Set();
  #tab;
  /** The resources that the current test has made unsafe to reuse: "tab", "profile", or both. */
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
    // A tab that is closed may still be storing its session, unless it has left the page first.
    const close = page.close;
    page.close = async () => {
      if (page !== this.#tab?.page && page.url() !== this.#blank) await page.goto(this.#blank).catch(() => {});
      await close();
    };
    page.on("close", () => (page === this.#tab?.page || page.url() !== this.#blank) && this.#spent.add("profile"));
    page.on("framenavigated", (frame) => {
      const url = new URL(frame.url() || "about:blank");
      if (url.protocol !== "about:" && url.origin !== new URL(this.#blank).origin) this.#spent.add("profile");
    });
  }

  /** Returns the tab on a blank page, with history, storage and pointer reset. Later calls are attributed to the test. */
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
   * Cleans up after a passing test, and returns whether the profile can be reused.
   *
   * @param {() => Promise<unknown>} undo Reverts the setup done before `begin`.
   * @param {{ keepsTab: boolean }} options
   */
  async end(undo, { keepsTab }) {
    const { page: tab, session } = this.#tab;
    const [ofContext, ofTab] = this.#listenersBefore;
    if (this.#spent.has("profile") || listeners(this.context) !== ofContext) return false;
    const isTabFit = keepsTab && !this.#spent.has("tab") && listeners(tab) === ofTab;

    await undo();
    // A page saves its session on unload, so navigate every page away before clearing the storage.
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
 * Runs in the page. Compiles and retains the given Wasm modules. V8 shares compiled code between identical modules in a process
 * as long as one of them is alive.
 *
 * @param {string[]} addresses
 */
export async function hold(addresses) {
  const held = (globalThis.held ??= {});
  for (const address of addresses) held[address] ??= await WebAssembly.compileStreaming(fetch(address));
}

/** Runs in the page. Clears the storage once the unloaded pages have released their locks, and returns whether they did. */
async function clear() {
  window.name = "";
  for (let tries = 0; tries < 50; tries += 1) {
    if ((await navigator.locks.query()).held.length === 0) {
      // Until then, a page may still save its session.
      sessionStorage.clear();
      localStorage.clear();
      return true;
    }
    await new Promise((later) => setTimeout(later, 20));
  }
  return false;
}
