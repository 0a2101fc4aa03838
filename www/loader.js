/*! Fetches and compiles the page's modules, and shows progress and errors. Inlined in the page before `start.js`.
 *
 * Its Rust counterpart is `src/web/kit/loader.rs`.
 */

/**
 * @typedef {object} Manifest The build's output files: see `xtask/src/page/loader.rs`.
 * @property {string} main the name of the main module
 * @property {string} judge the name of the judge module, which contains the interpreter
 * @property {Record<string, string[]>} chunks the names of each split point's chunks
 * @property {Record<string, number>} sizes the size of each module and chunk, in bytes
 * @property {Record<string, string[]>} texts the text files that a route needs, keyed by its first segment
 * @property {string[]} lessons the ids of the built-in lessons
 * @property {string[]} interpreted the ids of the protocols that need the interpreter
 */
/** @typedef {{ __link: typeof import("./linker.js").__link, initSync: () => WebAssembly.Exports }} Program */

(() => {
  const { main, judge, chunks, sizes, texts, lessons, interpreted } = /** @type {Manifest} */ (JSON.parse('$MANIFEST'));
  const build = document.querySelector("meta[name=lightcone-build]")?.getAttribute("content");

  /** Progress bar labels for the split points and the judge module. @type {Record<string, string>} */
  const NAMES = { play: "the playground", draw: "Draw", step: "the puzzles", lab: "the Lab", panels: "this view", lessons: "the lessons", extras: "this part of Lightcone", judge: "the interpreter" };
  /** The split point that an address needs first, by its first segment. Any other needs the lessons. */
  const POINTS = new Map([["play", "play"], ["draw", "draw"], ["figure", "draw"], ["step", "step"], ["home", "lab"], ["lab", "lab"]]);
  /**
   * Delays in milliseconds: before showing progress, from the first screen to prefetching, and from the update notice to
   * the reload.
   */
  const [LONG_WAIT, IDLE_AFTER, RELOAD_AFTER] = [500, 2000, 3000];

  /** @type {Map<string, Promise<WebAssembly.Module>>} */
  const compiling = new Map();
  /** @type {Map<string, WebAssembly.Module>} */
  const compiled = new Map();
  /** Bytes received so far for each requested module. @type {Map<string, number>} */
  const received = new Map();
  /** @type {Map<string, Promise<Response>>} */
  const earlyTexts = new Map();
  /** @type {Program} */
  let program;

  /**
   * Fetches a file. On failure, throws an error with a message for the user.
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
    // Bypass the cache on a retry, because it may hold the failed response.
    const options = received.has(name) ? { cache: /** @type {const} */ ("reload") } : undefined;
    received.set(name, 0);
    const answer = await came(`./${name}`, options);
    count(name, answer.clone()).catch(() => {});
    try {
      const canStream = answer.headers.get("Content-Type") === "application/wasm";
      return await (canStream ? WebAssembly.compileStreaming(answer) : WebAssembly.compile(await answer.arrayBuffer()));
    } catch (cause) {
      throw new Error(`The program's file ${name} came incomplete or damaged, or this browser cannot compile it (${cause}).`, { cause });
    }
  }

  /** Returns a compiled module, fetching it on first use or after a failed attempt. @param {string} name */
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

  /** Removes the status card, or cancels it if it has not appeared yet. */
  let dismiss = () => {};

  /**
   * Shows a status card after a delay, replacing any other. Returns a function that dismisses it.
   *
   * @param {number} delay
   * @param {HTMLElement} card
   * @param {() => void} [tick] called periodically to update the card
   */
  function show(delay, card, tick = () => {}) {
    dismiss();
    card.classList.add("loading-card");
    const ticks = setInterval(tick, 100);
    const timer = setTimeout(() => {
      tick();
      // A modal dialog would cover a card placed outside it.
      (document.querySelector("dialog[open]") ?? document.body).append(card);
    }, delay);
    return (dismiss = () => {
      clearTimeout(timer);
      clearInterval(ticks);
      card.remove();
    });
  }

  /**
   * Waits for the named modules to compile and returns them. Shows a progress bar if the wait is long.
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

  /** Returns the server's current build id if it differs from this page's. */
  async function newerBuild() {
    const page = await fetch(location.pathname, { cache: "reload" }).then((answer) => answer.text()).catch(() => "");
    const served = /<meta name="lightcone-build" content="(\w+)"/.exec(page)?.[1];
    return served === build ? undefined : served;
  }

  /**
   * Shows an update notice and reloads. Reloads automatically only once per build, since a cache may serve the old page
   * again.
   * @param {string} served
   */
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

  /** Reloads if the server has a new build. Called after failures that a new deployment could have caused. */
  async function checkBuild() {
    const served = await newerBuild();
    if (served) reload(served);
  }

  /** Pending `load` calls, as pairs of split point and resolver. @type {[string, (value?: unknown) => void][]} */
  let waiting = [];
  /** Counts dismissals, so that an error is shown only if the user is still waiting for that attempt. */
  let dismissals = 0;
  /** Why the split points that the user is waiting for have failed to load. @type {Map<string, string>} */
  const failed = new Map();

  /** @param {string} point */
  async function attempt(point) {
    const own = dismissals;
    if (failed.delete(point)) dismiss();
    try {
      await awaited(point, chunksOf(point));
      await program.__link(point, compiledChunks(point), program.initSync());
      waiting.filter(([of]) => of === point).forEach(([, done]) => done());
      waiting = waiting.filter(([of]) => of !== point);
    } catch (why) {
      const served = await newerBuild();
      if (own !== dismissals) return;
      if (served) return reload(served);
      failed.set(point, `Could not load ${NAMES[point]}. ${/** @type {Error} */ (why).message}`);
    }
    // Even after a success, since this attempt's progress bar may have replaced another's error.
    const [says] = failed.values();
    if (says) show(0, el("div", { role: "alert" }, el("p", {}, says), el("button", { type: "button", onclick: retry }, "Try again")));
  }

  function retry() {
    for (const point of [...failed.keys()]) attempt(point);
  }
  addEventListener("online", retry);

  /** Whether prefetching is disabled. */
  let isThrifty = true;
  /** Whether to prefetch the judge module. Few lessons need it, but the front page and the course map lead to screens that do. */
  let wantsJudge = false;

  /** Prefetches the remaining modules one at a time. Returns whether they include the judge module. */
  async function rest() {
    const whenIdle = globalThis.requestIdleCallback ?? setTimeout;
    await new Promise((done) => whenIdle(done));
    const points = ["play", "step", "draw", "lab", "lessons", "extras"];
    for (const name of [...points.flatMap(chunksOf), ...(wantsJudge ? [judge] : [])]) await moduleOf(name);
    return wantsJudge;
  }

  const lightconeLoader = {
    came,
    rest,
    isThrifty: () => isThrifty,

    /**
     * Requests everything that the current URL needs. Returns the main module once it and the first screen's chunks are compiled.
     *
     * @param {boolean} isFront whether the address leads to the front page
     * @param {boolean} isEmbedded
     */
    async begin(isFront, isEmbedded) {
      const [name, protocol] = location.hash.slice(1).split(/[/=]/);
      const point = isFront ? "play" : POINTS.get(name) ?? "lessons";
      const own = Object.hasOwn(texts, name) ? texts[name] : lessons.includes(name) ? [`lessons/${name}.md`] : [];
      const hasExtras = /^#(teach|sandbox|write|practice\/exam|course\/\w+\/read)([/=]|$)/.test(location.hash);
      const modules = awaited(point, [...new Set([main, ...chunksOf(point), ...(hasExtras ? chunksOf("extras") : [])])]);
      if (point === "step" || (point === "lab" && interpreted.includes(protocol))) moduleOf(judge);
      for (const address of ["course.txt", ...own].map((text) => `${text}?${build}`)) {
        const answer = fetch(address, { cache: "no-cache" });
        earlyTexts.set(address, answer);
        answer.catch(() => earlyTexts.delete(address));
      }
      const [module] = await modules;
      // Embedded pages do not prefetch, because their host page may contain many frames.
      isThrifty = isEmbedded || location.protocol === "file:" || Reflect.get(navigator, "connection")?.saveData;
      wantsJudge = !["lab", "lessons"].includes(point) || name === "course";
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
      dismissals += 1;
      failed.clear();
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
