/*! Fetches and compiles the page's modules, and shows long waits and failures. It stands in the page, before `start.js`.
 *
 * `src/web/kit/loader.rs` is the other end.
 */

/**
 * @typedef {object} Manifest What the build has made: see `xtask/src/page/loader.rs`.
 * @property {string} main the name of the main module
 * @property {string} judge that of the judge's module
 * @property {Record<string, string[]>} chunks those of each split point's chunks
 * @property {Record<string, number>} sizes of all these, in bytes
 * @property {Record<string, string[]>} texts those that an address needs, by its first part
 * @property {string[]} lessons the ids of the built-in lessons
 */
/** @typedef {{ __link: typeof import("./linker.js").__link, initSync: () => WebAssembly.Exports }} Program */

(() => {
  const { main, judge, chunks, sizes, texts, lessons } = /** @type {Manifest} */ (JSON.parse('$MANIFEST'));
  const build = document.querySelector("meta[name=lightcone-build]")?.getAttribute("content");

  /** What the progress bar calls each split point, and the judge. @type {Record<string, string>} */
  const NAMES = { play: "the playground", draw: "Draw", step: "Step", session: "the lessons and the Lab", judge: "the interpreter" };
  /** In milliseconds: a shorter wait is not shown; the rest is fetched after the first screen; a notice is read before a reload. */
  const [LONG_WAIT, IDLE_AFTER, RELOAD_AFTER] = [500, 2000, 3000];

  /** @type {Map<string, Promise<WebAssembly.Module>>} */
  const compiling = new Map();
  /** @type {Map<string, WebAssembly.Module>} */
  const compiled = new Map();
  /** The bytes that have come of each module that was ever asked for. @type {Map<string, number>} */
  const received = new Map();
  /** @type {Map<string, Promise<Response>>} */
  const earlyTexts = new Map();
  /** @type {Program} */
  let program;

  /**
   * A file that came, or an error that says in a sentence why it did not.
   *
   * @param {string} file
   * @param {RequestInit} [options]
   */
  async function came(file, options) {
    const answer = await fetch(file, options).catch(() => {
      throw new Error(navigator.onLine ? "The server does not answer, so that the program cannot be loaded." : "There is no network, so that the program cannot be loaded.");
    });
    if (answer.ok) return answer;
    throw new Error(`The server has not got the program: it answers ${answer.status} for ${new URL(file, location.href).pathname}.`);
  }

  /** @param {string} name @param {Response} answer */
  async function count(name, answer) {
    const reader = answer.body?.getReader();
    for (let piece, bytes = 0; (piece = (await reader?.read())?.value); ) received.set(name, (bytes += piece.length));
  }

  /** @param {string} name */
  async function compile(name) {
    // A cache may have kept the failure of the last try.
    const options = received.has(name) ? { cache: /** @type {const} */ ("reload") } : undefined;
    received.set(name, 0);
    const answer = await came(`./${name}`, options);
    count(name, answer.clone()).catch(() => {});
    try {
      const canStream = answer.headers.get("Content-Type") === "application/wasm";
      return await (canStream ? WebAssembly.compileStreaming(answer) : WebAssembly.compile(await answer.arrayBuffer()));
    } catch (cause) {
      throw new Error(`The program's file ${name} came incomplete or damaged, or this browser cannot compile it.`, { cause });
    }
  }

  /** A compiled module. It is fetched once, and again only after a failure. @param {string} name */
  function moduleOf(name) {
    let module = compiling.get(name);
    if (!module) {
      compiling.set(name, (module = compile(name)));
      module.then((done) => compiled.set(name, done), () => compiling.delete(name));
    }
    return module;
  }

  /** @param {string} point */
  const chunksOf = (point) => chunks[point] ?? [];

  /** @param {string} point */
  const compiledChunks = (point) =>
    /** @type {Record<string, WebAssembly.Module>} */ (Object.fromEntries(chunksOf(point).map((name) => [name, compiled.get(name)])));

  /**
   * @template {keyof HTMLElementTagNameMap} Tag
   * @param {Tag} tag
   * @param {Record<string, unknown>} properties
   * @param {(Node | string)[]} children
   */
  function el(tag, properties, ...children) {
    const element = Object.assign(document.createElement(tag), properties);
    element.append(...children);
    return element;
  }

  /** Ends what the card shows, or is about to show. */
  let dismiss = () => {};

  /**
   * Shows the card after a delay, in place of any other. Returns what ends it.
   *
   * @param {number} delay
   * @param {HTMLElement} card
   * @param {() => void} [tick] is called while it is shown
   */
  function show(delay, card, tick = () => {}) {
    dismiss();
    card.classList.add("loading-card");
    const ticks = setInterval(tick, 100);
    const timer = setTimeout(() => {
      tick();
      // A modal dialog covers all that is outside it.
      (document.querySelector("dialog[open]") ?? document.body).append(card);
    }, delay);
    return (dismiss = () => {
      clearTimeout(timer);
      clearInterval(ticks);
      card.remove();
    });
  }

  /**
   * The compiled modules of these names. If they take long, a progress bar says what comes.
   *
   * @param {string} what a key of `NAMES`
   * @param {string[]} names
   */
  function awaited(what, names) {
    const lacking = names.filter((name) => !compiled.has(name));
    const sum = (/** @type {(name: string) => number} */ of) => lacking.reduce((all, name) => all + of(name), 0);
    const says = `Loading ${NAMES[what]}…`;
    const bar = el("progress", { max: sum((name) => sizes[name]) || 1, ariaLabel: says });
    const card = el("div", { role: "status" }, el("p", {}, says), bar);
    const end = lacking.length > 0 ? show(LONG_WAIT, card, () => (bar.value = sum((name) => received.get(name) ?? 0))) : undefined;
    return Promise.all(names.map(moduleOf)).finally(end);
  }

  /** The build that the server has now, if that is another than this page's. */
  async function newerBuild() {
    const page = await fetch(location.pathname, { cache: "reload" }).then((answer) => answer.text()).catch(() => "");
    const served = /<meta name="lightcone-build" content="(\w+)"/.exec(page)?.[1];
    return served === build ? undefined : served;
  }

  /** Says that the site has changed, and reloads: by itself only once, since a cache may give the old page again. @param {string} served */
  function reload(served) {
    const again = el("button", { type: "button", onclick: () => location.reload() }, "Reload");
    const card = el("div", { role: "alert" }, el("p", {}, "Lightcone has been updated since this tab was opened. Your work stays when it reloads."), again);
    show(0, card);
    setTimeout(() => {
      if (!card.isConnected || history.state?.reloadedFor === served) return;
      history.replaceState({ ...history.state, reloadedFor: served }, "");
      location.reload();
    }, RELOAD_AFTER);
  }

  /** After a failure that a new deployment would explain. */
  async function checkBuild() {
    const served = await newerBuild();
    if (served) reload(served);
  }

  /** The calls of `load` that wait, by their split points. @type {[string, (value?: unknown) => void][]} */
  let waiting = [];
  /** Counts the tries and dismissals, so that a failure is shown only to a visitor who still waits. */
  let latest = 0;

  /** @param {string} point */
  async function attempt(point) {
    const own = ++latest;
    try {
      await awaited(point, chunksOf(point));
      await program.__link(point, compiledChunks(point), program.initSync());
      waiting.filter(([of]) => of === point).forEach(([, done]) => done());
      waiting = waiting.filter(([of]) => of !== point);
    } catch (why) {
      const served = await newerBuild();
      if (own !== latest) return;
      if (served) return reload(served);
      const retry = () => {
        removeEventListener("online", whenOnline);
        dismiss();
        attempt(point);
      };
      const whenOnline = () => own === latest && retry();
      addEventListener("online", whenOnline, { once: true });
      const says = `Could not load ${NAMES[point]}. ${/** @type {Error} */ (why).message}`;
      show(0, el("div", { role: "alert" }, el("p", {}, says), el("button", { type: "button", onclick: retry }, "Try again")));
    }
  }

  /** Whether nothing is fetched before it is needed. */
  let isThrifty = true;
  /** Few lessons need the judge, but it is on the way from the front page to Step. */
  let wantsJudge = false;

  /** Fetches what the first screen did not need, one module after the other. Returns whether that includes the judge. */
  async function rest() {
    const whenIdle = globalThis.requestIdleCallback ?? setTimeout;
    await new Promise((done) => whenIdle(done));
    const points = ["play", "step", "draw", "session"];
    for (const name of [...points.flatMap(chunksOf), ...(wantsJudge ? [judge] : [])]) await moduleOf(name);
    return wantsJudge;
  }

  const lightconeLoader = {
    came,
    rest,
    isThrifty: () => isThrifty,

    /**
     * Asks for all that the address needs, and returns the main module when that and the first screen's chunks are there.
     *
     * @param {boolean} isFront whether the address leads to the front page
     * @param {boolean} isEmbedded
     */
    async begin(isFront, isEmbedded) {
      const [name] = location.hash.slice(1).split(/[/=]/);
      const point = isFront ? "play" : name === "figure" ? "draw" : ["play", "draw", "step"].includes(name) ? name : "session";
      const own = Object.hasOwn(texts, name) ? texts[name] : lessons.includes(name) ? [`lessons/${name}.md`] : [];
      const modules = awaited(point, [main, ...chunksOf(point)]);
      if (point === "step") moduleOf(judge);
      for (const address of ["course.txt", ...own].map((text) => `${text}?${build}`)) {
        const answer = fetch(address, { cache: "no-cache" });
        earlyTexts.set(address, answer);
        answer.catch(() => earlyTexts.delete(address));
      }
      const [module] = await modules;
      // A course page may have many frames.
      isThrifty = isEmbedded || location.protocol === "file:" || Reflect.get(navigator, "connection")?.saveData;
      wantsJudge = point !== "session";
      const later = () => setTimeout(() => rest().catch(() => {}), IDLE_AFTER);
      if (!isThrifty) document.addEventListener("lightcone:ready", later, { once: true });
      return module;
    },

    /** @param {Program} script the main module's script */
    use: (script) => (program = script),

    /** @param {string} point */
    load: (point) =>
      new Promise((done) => {
        waiting.push([point, done]);
        attempt(point);
      }),

    dismiss() {
      latest += 1;
      dismiss();
    },

    chunks: compiledChunks,

    async judge() {
      const modules = awaited("judge", [judge]);
      modules.catch(checkBuild);
      return (await modules)[0];
    },

    checkBuild,

    /** @param {string} address */
    early(address) {
      const answer = earlyTexts.get(address);
      earlyTexts.delete(address);
      return answer;
    },
  };
  Object.assign(globalThis, { lightconeLoader });
})();
