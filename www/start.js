// Loads the page's program. It stands in the page itself, so that it runs with the first bytes: it keeps what is clicked
// or typed until the program is there, and says in the page why it does not come.
(() => {
  const says = document.getElementById("boot-says");
  const again = document.getElementById("boot-again");
  // Shown by the style after a while, for browsers in which this script does not run.
  document.getElementById("boot-late").remove();

  // A task's link that ends in its note was cut off, which the program reports.
  const isBare = !location.hash && !/[?&]note-[^&]*$/.test(location.search);
  if (isBare && document.querySelector("meta[name=lightcone-course]")) history.replaceState(null, "", "#course");

  // The front page is hidden until it is known to be what the program will show: see `opens_front` in `src/web/shell/next.rs`.
  const resumes = () => {
    try {
      if (parent === self && "lightcone-last-lesson" in localStorage) return Boolean(sessionStorage["lightcone-in-lab"]);
      return localStorage["lightcone-form"] === "lab" || Object.keys(localStorage).some((name) => name.startsWith("lightcone-session-"));
    } catch {
      return false;
    }
  };
  const isEmbedded = new URLSearchParams(location.search).has("embed") || (parent !== self && innerHeight < 560 && window.name !== "lightcone-whole");
  const isFront = ["#home", "#play"].includes(location.hash) || !(location.hash || isEmbedded || resumes());
  if (isFront && !isEmbedded) document.getElementById("boot").classList.add("is-wanted");

  let kept = [];
  const keep = (event) => {
    if (event.target === again || event.target.closest?.(".loading-card") || event.ctrlKey || event.metaKey || event.altKey || event.key === "Tab") return;
    event.preventDefault();
    const last = kept.at(-1);
    // Who clicks twice for want of an answer means one click.
    if (last?.type === event.type && last.clientX === event.clientX && last.clientY === event.clientY && last.key === event.key) return;
    kept.push(event);
    if (!says.dataset.failed) says.textContent = event.type === "click" ? "Loading; your click is kept." : "Loading; your key is kept.";
  };
  const KINDS = ["click", "keydown"];
  for (const kind of KINDS) addEventListener(kind, keep, true);

  // The program tells when the page stands. What was kept is done then, at the same place.
  document.addEventListener("lightcone:ready", async () => {
    for (const kind of KINDS) removeEventListener(kind, keep, true);
    for (const { type, clientX, clientY, key, code, shiftKey } of kept) {
      if (type === "keydown") {
        (document.activeElement ?? document.body).dispatchEvent(new KeyboardEvent(type, { key, code, shiftKey, bubbles: true, cancelable: true }));
      } else {
        const at = { clientX, clientY, bubbles: true, cancelable: true, button: 0, pointerId: 1, isPrimary: true, view: window };
        const target = document.elementFromPoint(clientX, clientY);
        for (const kind of ["pointerdown", "pointerup"]) target?.dispatchEvent(new PointerEvent(kind, at));
        target?.dispatchEvent(new MouseEvent("click", at));
      }
      // What one does may change what the next one meets.
      await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
    }
    kept = [];
  }, { once: true });

  let forbidden = "";
  document.addEventListener("securitypolicyviolation", ({ effectiveDirective, disposition }) => {
    if (disposition === "enforce") forbidden = effectiveDirective;
  });

  // Set by the single HTML file, which holds the program's script and answers `fetch` itself.
  const inlined = globalThis.lightconeProgram;

  // Why nothing can come, as far as that is known before anything is asked for.
  const obstacle = () => {
    if (!inlined && location.protocol === "file:") return "This page was opened as a file, and browsers load its program from a web server only. Any will do: run “python3 -m http.server” in this folder, and open http://localhost:8000. Without a server, use the download “lightcone.html”.";
    if (!inlined && self.origin === "null") return "This page stands in a frame without an origin of its own, to which browsers give no program. Open it in a tab, or add “allow-same-origin” to the frame's “sandbox”.";
    if (typeof WebAssembly !== "object") return "This browser has no WebAssembly, or it is switched off. The page needs it.";
  };

  const { came, watch } = lightconeLoader;
  let tries = 0;
  const importScript = (signal) => {
    // A browser may remember that a script did not come, so that it is asked for by another name.
    const name = "./$SCRIPT" + (tries++ ? `?${tries}` : "");
    return import(name).catch(async (why) => {
      // The browser does not say why a script cannot be had; asking for it as a file does.
      await came(name, { signal });
      throw why;
    });
  };
  let wordsCache = "default";
  const fetchWords = (signal) => {
    const build = document.querySelector("meta[name=lightcone-build]").content;
    const answer = came(`words/en.txt?${build}`, { signal, cache: wordsCache });
    wordsCache = "reload";
    return answer.then((answer) => answer.text());
  };
  const load = async () => {
    delete says.dataset.failed;
    again.hidden = true;
    forbidden = "";
    says.textContent = kept.length ? "Loading; what you did is kept." : "Loading…";
    lightconeLoader.retry();
    try {
      const why = obstacle();
      if (why) throw new Error(why);
      const [script, words] = [inlined ?? watch("script", importScript), watch("words", fetchWords)];
      const [program, module, texts] = await Promise.all([script, lightconeLoader.begin(isFront, isEmbedded), words]);
      document.getElementById("boot").dataset.words = texts;
      lightconeLoader.use(program);
      await program.default({ module_or_path: module });
    } catch (why) {
      if (!document.getElementById("boot")) throw why;
      lightconeLoader.dismiss();
      // What a policy forbids is told a moment later.
      await new Promise((done) => setTimeout(done));
      says.textContent = forbidden
        ? `A policy of this site (“${forbidden}”) forbids what the page needs to load its program.`
        : why.message;
      says.dataset.failed = "yes";
      again.hidden = false;
      if (!forbidden && !obstacle()) lightconeLoader.checkBuild();
    }
  };

  again.addEventListener("click", load);
  addEventListener("online", () => says.dataset.failed && load());
  load();
})();
