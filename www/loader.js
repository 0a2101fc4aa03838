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
 * @property {Record<string, number>} checksums the Adler-32 checksum of each module and chunk. A development build lacks some
 * @property {Record<string, string[]>} texts the text files that a route needs, keyed by its first segment
 * @property {string[]} lessons the ids of the built-in lessons
 */
/** @typedef {{ __link: typeof import("./linker.js").__link, initSync: () => WebAssembly.Exports }} Program */
/**
 * @typedef {object} Wait A wait for downloads.
 * @property {string} what a key of `NAMES`
 * @property {string[]} names the awaited files
 * @property {number} since the time at which the wait began, or its card was last dismissed
 * @property {boolean} hasBar whether a progress bar is shown before the downloads stall
 */
/**
 * @typedef {object} Failure A failed load, which waits for a retry.
 * @property {string} what a key of `NAMES`
 * @property {string} why the reason, as a sentence
 * @property {number} turn the value of `dismissals` when the load began
 * @property {(value?: unknown) => void} resume
 */

(() => {
  const { main, judge, chunks, sizes, checksums, texts, lessons } = /** @type {Manifest} */ (JSON.parse('$MANIFEST'));
  const build = document.querySelector("meta[name=lightcone-build]")?.getAttribute("content");

  /** The names that cards give to the split points, the judge module and other files. @type {Record<string, string>} */
  const NAMES = { play: "the playground", draw: "Draw", step: "the puzzles", lab: "the Lab", panels: "this view", language: "the language", lessons: "the lessons", extras: "this part of Lightcone", judge: "the interpreter", page: "this page" };
  /** The split point that an address needs first, by its first segment. Any other needs the lessons. */
  const POINTS = new Map([["play", "play"], ["draw", "draw"], ["figure", "draw"], ["step", "step"], ["home", "lab"], ["lab", "lab"]]);
  /**
   * Delays in milliseconds: before showing progress, from the first screen to prefetching, from the update notice to
   * the reload, and from the last received byte to the offer of a retry.
   */
  const [LONG_WAIT, IDLE_AFTER, RELOAD_AFTER, STALLED_AFTER] = [500, 2000, 3000, 6000];

  /** @type {Map<string, Promise<WebAssembly.Module>>} */
  const compiling = new Map();
  /** @type {Map<string, WebAssembly.Module>} */
  const compiled = new Map();
  /** Bytes received so far for each requested module. @type {Map<string, number>} */
  const received = new Map();
  /** The requests in progress, with their files' names. @type {Map<AbortController, string>} */
  const requests = new Map();
  /** The time of the last received byte or retry. Requests share the connection, so one may pause while another proceeds. */
  let lastProgress = 0;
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

  /**
   * Calls `request`, and calls it again if the user retries before it has ended.
   *
   * @template T
   * @param {string} name the requested file
   * @param {(signal: AbortSignal) => Promise<T>} request
   * @returns {Promise<T>}
   */
  function restartable(name, request) {
    return new Promise((done, fail) => {
      const own = new AbortController();
      requests.set(own, name);
      own.signal.onabort = () => {
        requests.delete(own);
        done(restartable(name, request));
      };
      request(own.signal).then(done, fail).finally(() => requests.delete(own));
    });
  }

  /**
   * Continues an Adler-32 checksum over `bytes`.
   *
   * Every module passes through this loop, partly before the browser has optimised it. The sums are reduced once per
   * block, which is short enough that they stay small integers (31 bits), and so allocate nothing.
   *
   * @param {number} checksum
   * @param {Uint8Array} bytes
   */
  function adler32(checksum, bytes) {
    let sum = checksum & 0xffff;
    let sumOfSums = checksum >>> 16;
    for (let at = 0; at < bytes.length; ) {
      for (const end = Math.min(at + 2048, bytes.length); at < end; at++) sumOfSums += sum += bytes[at];
      sum %= 65521;
      sumOfSums %= 65521;
    }
    return sumOfSums * 65536 + sum;
  }

  /**
   * Reads a response to its end, and returns whether it has the file's checksum, if any.
   *
   * No platform call fits: `crypto.subtle` is missing on HTTP sites, and the `integrity` option of `fetch` withholds
   * the body until it ends, which hides both progress and stalls. Adler-32 is the shortest standard checksum to write.
   *
   * @param {string} name
   * @param {Response} answer
   */
  async function read(name, answer) {
    const reader = answer.body?.getReader();
    const isChecked = name in checksums;
    let checksum = 1;
    for (let piece, bytes = 0; (piece = (await reader?.read())?.value); ) {
      received.set(name, (bytes += piece.length));
      lastProgress = performance.now();
      if (isChecked) checksum = adler32(checksum, piece);
    }
    return !isChecked || checksum === checksums[name];
  }

  /**
   * Downloads a module and checks it. Returns its compilation, which may still be in progress.
   *
   * @param {string} name
   * @param {AbortSignal} signal
   * @returns {Promise<{ module: Promise<WebAssembly.Module> }>}
   */
  async function download(name, signal) {
    // Bypass the cache on a retry, because it may hold the failed response.
    const isRetry = received.has(name);
    received.set(name, 0);
    const answer = await came(`./${name}`, { signal, cache: isRetry ? "reload" : "default" });
    const copy = answer.clone();
    const canStream = answer.headers.get("Content-Type") === "application/wasm";
    const module = canStream ? WebAssembly.compileStreaming(answer) : answer.arrayBuffer().then(WebAssembly.compile);
    module.catch(() => {});
    const isIntact = await read(name, copy).catch((cause) => {
      throw new Error(`The download of ${name} was interrupted.`, { cause });
    });
    if (isIntact) return { module };
    if (!isRetry) return download(name, signal);
    throw new Error(`The program's file ${name} came incomplete or damaged.`);
  }

  /** @param {string} name */
  async function compile(name) {
    const { module } = await restartable(name, (signal) => download(name, signal));
    return module.catch((cause) => {
      throw new Error(`This browser cannot compile the program's file ${name} (${cause}).`, { cause });
    });
  }

  /**
   * Fetches a text file, and returns the response once its body has ended. Revalidates any cached copy, because
   * teachers can edit the files without rebuilding the site.
   *
   * @param {string} address
   */
  const fetchText = (address) =>
    restartable(address, async (signal) => {
      const answer = await fetch(address, { signal, cache: "no-cache" });
      // The caller meets the same error when it reads the body.
      await read(address, answer.clone()).catch(() => {});
      return answer;
    });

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

  /** @type {Set<Wait>} */
  const waits = new Set();
  /** @type {Set<Failure>} */
  const failures = new Set();
  /** Counts dismissals, so that an error is shown only if the user is still waiting for that attempt. */
  let dismissals = 0;
  /** Whether the update notice is due. */
  let isOutdated = false;
  const bar = el("progress", {});
  /** @type {HTMLElement | undefined} */
  let card;
  /** @type {ReturnType<typeof setInterval> | undefined} */
  let ticks;

  /** @param {string} label @param {() => void} onclick */
  const button = (label, onclick) => el("button", { type: "button", onclick }, label);

  /** Returns the role, the text and the controls of the most urgent card, if any is due. @returns {[string, string, HTMLElement] | undefined} */
  function dueCard() {
    if (isOutdated) return ["alert", "Lightcone has been updated since this tab was opened. Your work stays when it reloads.", button("Reload", () => location.reload())];
    const again = button("Try again", () => retry());
    const failure = [...failures].find(({ turn }) => turn === dismissals);
    if (failure) return ["alert", `Could not load ${NAMES[failure.what]}. ${failure.why}`, again];
    const [now, requested] = [performance.now(), [...requests.values()]];
    const stalled = [...waits].find(({ names, since }) => now - Math.max(since, lastProgress) > STALLED_AFTER && names.some((name) => requested.includes(name)));
    if (stalled) return ["alert", `Still loading ${NAMES[stalled.what]}. The server is not responding.`, again];
    const wait = [...waits].find(({ hasBar, since }) => hasBar && now - since > LONG_WAIT);
    if (!wait) return undefined;
    const sum = (/** @type {(name: string) => number} */ of) => wait.names.reduce((all, name) => all + of(name), 0);
    const says = `Loading ${NAMES[wait.what]}…`;
    Object.assign(bar, { max: sum((name) => sizes[name]) || 1, value: sum((name) => received.get(name) ?? 0), ariaLabel: says });
    return ["status", says, bar];
  }

  /** Shows the card that is due, and keeps it up to date while anything is awaited. */
  function update() {
    const due = dueCard();
    if (due?.[1] !== card?.firstChild?.textContent) {
      card?.remove();
      card = due && el("div", { className: "loading-card", role: due[0] }, el("p", {}, due[1]), due[2]);
    }
    // A modal dialog would cover a card placed outside it.
    const parent = card && (document.querySelector("dialog[open]") ?? document.body);
    if (card && card.parentNode !== parent) parent?.append(card);
    if (card || waits.size > 0) {
      ticks ??= setInterval(update, 100);
    } else {
      clearInterval(ticks);
      ticks = undefined;
    }
  }

  /**
   * Waits for `work`, and offers a retry if the downloads of the named files stall.
   *
   * @template T
   * @param {string} what a key of `NAMES`
   * @param {string[]} names
   * @param {Promise<T>} work
   */
  function watched(what, names, work, hasBar = false) {
    const wait = { what, names, since: performance.now(), hasBar };
    waits.add(wait);
    update();
    return work.finally(() => {
      waits.delete(wait);
      update();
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
    return watched(what, lacking, Promise.all(names.map(moduleOf)), lacking.length > 0);
  }

  /**
   * Shows an update notice and reloads if the server has a new build. Called after failures that a new deployment could
   * have caused. Reloads automatically only once per build, since a cache may serve the old page again.
   */
  async function checkBuild() {
    const turn = dismissals;
    const page = await fetch(location.pathname, { cache: "reload" }).then((answer) => answer.text()).catch(() => "");
    const served = /<meta name="lightcone-build" content="(\w+)"/.exec(page)?.[1];
    if (!served || served === build || turn !== dismissals) return;
    isOutdated = true;
    update();
    setTimeout(() => {
      if (turn !== dismissals || history.state?.reloadedFor === served) return;
      history.replaceState({ ...history.state, reloadedFor: served }, "");
      location.reload();
    }, RELOAD_AFTER);
  }

  /**
   * Shows why something failed to load, and resolves when it should be tried again.
   *
   * @param {string} what a key of `NAMES`
   * @param {string} why
   */
  function offerRetry(what, why, turn = dismissals) {
    if (turn === dismissals) checkBuild();
    return new Promise((resume) => {
      failures.add({ what, why, turn, resume });
      update();
    });
  }

  /** Resumes the failed loads that `isWanted` selects. @param {(failure: Failure) => boolean} isWanted */
  function resume(isWanted) {
    for (const failure of [...failures].filter(isWanted)) {
      failures.delete(failure);
      failure.resume();
    }
    update();
  }

  /** Repeats the loads that the user is waiting for. Requests in progress start again too, since they may share the fault. */
  function retry() {
    lastProgress = performance.now();
    for (const request of [...requests.keys()]) request.abort();
    resume(({ turn }) => turn === dismissals);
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
    retry,
    offerRetry,
    isThrifty: () => isThrifty,

    /**
     * Requests everything that the current URL needs. Returns the main module once it and the first screen's chunks are compiled.
     *
     * @param {boolean} isFront whether the address leads to the front page
     * @param {boolean} isEmbedded
     */
    async begin(isFront, isEmbedded) {
      const [name] = location.hash.slice(1).split(/[/=]/);
      const point = isFront ? "play" : POINTS.get(name) ?? "lessons";
      const own = Object.hasOwn(texts, name) ? texts[name] : lessons.includes(name) ? [`lessons/${name}.md`] : [];
      const hasExtras = /^#(teach|sandbox|write|practice\/exam|course\/\w+\/read)([/=]|$)/.test(location.hash);
      const modules = awaited(point, [...new Set([main, ...chunksOf(point), ...(hasExtras ? chunksOf("extras") : [])])]);
      if (point === "step") moduleOf(judge);
      for (const address of ["course.txt", ...own].map((text) => `${text}?${build}`)) {
        const answer = fetchText(address);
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

    /** Loads and links a split point, as often as the user retries. @param {string} point */
    async load(point) {
      for (;;) {
        const turn = dismissals;
        try {
          await awaited(point, chunksOf(point));
          await program.__link(point, compiledChunks(point), program.initSync());
          return resume(({ what }) => what === point);
        } catch (why) {
          await offerRetry(point, /** @type {Error} */ (why).message, turn);
        }
      }
    },

    /** Hides the card. It returns if a download remains stalled, because the next screen may need that file too. */
    dismiss() {
      dismissals += 1;
      isOutdated = false;
      for (const wait of waits) Object.assign(wait, { since: performance.now(), hasBar: false });
      update();
    },

    /** Repeats the failed loads whose errors were dismissed. */
    resumeDismissed: () => resume(({ turn }) => turn !== dismissals),

    chunks: compiledChunks,

    async judge() {
      const modules = awaited("judge", [judge]);
      modules.catch(checkBuild);
      return (await modules)[0];
    },

    checkBuild,

    /** Returns the response for a text file, without ever showing a card. */
    prefetchText: fetchText,

    /** Returns the response for a text file that the user is waiting for. @param {string} address */
    text(address) {
      const answer = earlyTexts.get(address) ?? fetchText(address);
      earlyTexts.delete(address);
      return watched("page", [address], answer);
    },

    /**
     * Calls `request`, and again if it stalls and the user retries.
     *
     * @template T
     * @param {string} name
     * @param {(signal: AbortSignal) => Promise<T>} request
     */
    watch: (name, request) => watched("page", [name], restartable(name, request)),
  };
  Object.assign(globalThis, { lightconeLoader });
})();
