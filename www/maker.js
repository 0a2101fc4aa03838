// Defines `course-maker`, the "Make a course" panel. Its Rust counterpart is `src/web/session/teach/maker.rs`.
// This is a classic script without imports, so that it also works in a site built without Node.
//
// | In or near the element | Means |
// |---|---|
// | `data-words` | UI strings, as lines of `name: text` |
// | `data-list` | the course as a `course.txt` of title, module marker, parts, ids, notes and texts. After a change the element sends the event `listed` |
// | `data-module` | JSON: for each edition of the module, its parts as rows of id, title, `extras` and the lessons' ids |
// | the event `replaced` | the page has changed `data-list` to another version of the draft |
// | the events `replace-course`, `clear-course`, `keep-only-lessons` | the element is about to discard the teacher's work, unless the page cancels the event |
// | a child `data` | a custom lesson: `value` is the id, and the content is the lesson's source |
// | `input[data-term]` in its parent | a lesson's checkbox: `value` is the id, and `data-term` the name |
// | `data-note` of a checkbox's row | the note that a Lab task had when it left the draft |
// | `data-text` of a checkbox's row | the packed algorithm of a Lab task |
// | `button[data-course]` in its parent | a preset course in the `data-list` format; a click makes it the draft |
// | a `select` in a checkbox's row | a puzzle's level: each option has a lesson id and `data-minutes` |

/** @typedef {"html" | "scorm" | "zip"} Format */
/** @typedef {{ files: string[], page: string, single: object | null }} Kit The site's `pack.json`: see `src/pack/kit.rs`. */
/** @typedef {{ id: string, heading: string, extras: string, lessons: string[] }} ModulePart `extras` names the activities that are not lessons. */

(() => {
  if (customElements.get("course-maker")) return;

  const UNTITLED = "Lightcone";
  const TITLE = "title: ";
  const MODULE = "module: ";
  const NOTE = "note: ";
  const TEXT = "text: ";
  /** The length of the end of a task's id that names its note in a link. See `src/app/logic/address/task_link/note.rs`. */
  const CHECKSUM = 6;
  const ENDINGS = { html: ".html", scorm: "-scorm.zip", zip: "-site.zip" };
  /** Number of variants offered for each problem set: one for each week of a term. */
  const SETS = 15;
  /** The components of the module's grade, with their default weights. See `src/app/logic/hand_in/weights.rs`. */
  const WEIGHTS = { tasks: 50, first: 10, exercises: 40 };
  const MAX_WEIGHT = 1000;
  const BUILD = `?${document.querySelector("meta[name=lightcone-build]")?.getAttribute("content") ?? ""}`;

  /**
   * @template {keyof HTMLElementTagNameMap} Tag
   * @param {Tag} tag
   * @param {Record<string, unknown>} properties
   * @param {(Node | string)[]} children
   */
  function el(tag, properties = {}, ...children) {
    const element = Object.assign(document.createElement(tag), properties);
    element.append(...children);
    return element;
  }

  /** @param {string} line */
  const isPart = (line) => line.startsWith("[");

  /**
   * Strips the variant suffix from a problem set's id. Other ids are unchanged. See `src/app/logic/hand_in/grading/problem_set_copies.rs`.
   * @param {string} id
   */
  const firstSet = (id) => id.replace(/^(practice-[a-z-]+)-set-([2-9]|[1-9]\d)$/, "$1");

  /** Returns the puzzle level selector in a checkbox's row. @param {HTMLInputElement | undefined} box */
  const levelsOf = (box) => box?.closest("li")?.querySelector("select");

  /** Returns the level selector's option for lesson `id`. @param {HTMLInputElement | undefined} box @param {string} id */
  const levelOf = (box, id) => Array.from(levelsOf(box)?.options ?? []).find(({ value }) => value === id);

  /** Returns whether a checkbox represents lesson `id`. @param {HTMLInputElement} box @param {string} id */
  const standsFor = (box, id) => box.value === firstSet(id) || levelOf(box, id) !== undefined;

  /** Selects a puzzle level, and updates the duration and links in its row. @param {HTMLOptionElement} level */
  function showLevel(level) {
    const row = level.closest("li");
    level.selected = true;
    row?.querySelector("small")?.replaceChildren(level.dataset.minutes ?? "");
    row?.querySelectorAll("a").forEach((link) => link.setAttribute("href", link.hash.replace(/puzzle-[a-z-]+/, level.value)));
  }

  /**
   * Fetches a site file, or returns `undefined` on failure. Unexpected HTML counts as a failure, because some servers
   * return the index page for any missing file.
   * @param {string} name
   */
  async function fetchFile(name) {
    const answer = await fetch(name.split("/").map(encodeURIComponent).join("/") + BUILD, { cache: "no-cache" }).catch(() => undefined);
    if (!answer?.ok) return undefined;
    const bytes = new Uint8Array(await answer.arrayBuffer());
    return /^\s*<(!doctype|html)/i.test(new TextDecoder().decode(bytes.subarray(0, 40))) && !name.endsWith(".html") ? undefined : bytes;
  }

  /**
   * Builds a download in the `packer` worker.
   * @param {unknown[]} request
   * @param {string} absent the error message if the worker does not start
   * @returns {Promise<Uint8Array<ArrayBuffer>>}
   */
  function packed(request, absent) {
    const worker = new Worker(`./packer.js${BUILD}`, { type: "module" });
    return new Promise((done, failed) => {
      let isReady = false;
      worker.onerror = (event) => {
        event.preventDefault();
        failed(new Error(isReady ? event.message : absent));
      };
      worker.onmessage = () => {
        isReady = true;
        worker.onmessage = ({ data }) => (typeof data === "string" ? failed(new Error(data)) : done(data));
        worker.postMessage(request);
      };
    }).finally(() => worker.terminate());
  }

  /** @param {string} name @param {BlobPart} content */
  function save(name, content) {
    const href = URL.createObjectURL(new Blob([content], { type: "application/octet-stream" }));
    el("a", { href, download: name }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60_000);
  }

  class CourseMaker extends HTMLElement {
    /** @type {Map<string, string>} */
    #words = new Map();
    /** The ids of the lessons and the `[titles]` of the parts, in order. @type {string[]} */
    #lines = [];
    /** The teacher's sentences, by task id. @type {Map<string, string>} */
    #notes = new Map();
    /** The packed algorithms, by task id. See `src/app/logic/address/task_link/texts.rs`. @type {Map<string, string>} */
    #texts = new Map();
    /** The edition in the course's module marker. */
    #edition = "";
    /** The parts of the module that the course includes. Empty if it has no marker. @type {ModulePart[]} */
    #parts = [];
    /** The number of leading lines whose order the module determines. */
    #fixed = 0;
    /** @type {Kit | undefined} */
    #kit;
    #isPacking = false;
    /** The ids of the built-in lessons that custom ones replace. @type {Set<string>} */
    #replacing = new Set();
    #title = el("input", { maxLength: 200, className: "maker-title", oninput: () => this.#changed() });
    #order = el("ol", { className: "maker-order" });
    #moduleNote = el("p", { className: "maker-module" });
    #formats = el("div", { className: "maker-formats" });
    #isWeighted = el("input", { type: "checkbox" });
    #weights = Object.values(WEIGHTS).map((value) => el("input", { type: "number", min: 0, max: MAX_WEIGHT, required: true, value }));
    #scoring = el("details", { className: "maker-scoring" });
    #status = el("div", { className: "maker-status", role: "status" });
    #foot = el("div", { className: "maker-foot" });

    connectedCallback() {
      if (this.#words.size > 0) return;
      for (const line of this.dataset.words?.split("\n") ?? []) {
        const at = line.indexOf(": ");
        this.#words.set(line.slice("maker.".length, at), line.slice(at + 2));
      }
      // A custom lesson's row comes first, and any later row with its id is a built-in lesson that it replaces.
      for (const { value } of this.querySelectorAll("data")) {
        for (const box of this.#boxes().filter((box) => box.value === value).slice(1)) {
          box.closest("li")?.remove();
          this.#replacing.add(value);
        }
      }
      this.#read(this.dataset.list);
      this.addEventListener("replaced", () => {
        this.#read(this.dataset.list);
        this.#changed();
      });
      Object.assign(this.#title, { placeholder: this.#say("title-hint"), ariaLabel: this.#say("title") });
      this.#foot.append(
        el("button", { className: "link", onclick: () => save("course.txt", this.#savedList()) }, this.#say("save-list")),
        el("button", { className: "link", onclick: () => this.#clear() }, this.#say("clear")),
      );
      this.#moduleNote.append(this.#say("module-order"), " ", el("button", { className: "link", onclick: () => this.#keepOnlyLessons() }, this.#say("lessons-only")));
      this.prepend(this.#title, this.#order, this.#moduleNote);
      const fields = Object.keys(WEIGHTS).map((name, index) => el("label", {}, this.#say(`weight-${name}`), this.#weights[index]));
      for (const field of this.#weights) field.oninput = () => (this.#isWeighted.checked = true);
      this.#scoring.append(el("summary", {}, this.#say("scoring")), el("label", {}, this.#isWeighted, this.#say("weighted")), el("div", {}, ...fields));
      this.append(this.#formats, this.#scoring, this.#status, this.#foot);
      this.parentElement?.addEventListener("change", ({ target }) => {
        const box = this.#boxes().find((box) => box === target || levelsOf(box) === target);
        // Choosing a puzzle's level also ticks its checkbox.
        if (box) this.#tick(box, box.checked || box !== target);
      });
      const ready = [.../** @type {NodeListOf<HTMLElement>} */ (this.parentElement?.querySelectorAll("button[data-course]") ?? [])];
      const lists = ready.map(({ dataset }) => dataset.course);
      for (const button of ready) button.onclick = () => this.#replace(button.dataset.course, lists);
      this.#show();
      this.#loadKit().then(() => this.#showFormats(), () => {});
    }

    /** @param {string | undefined} list */
    #read(list) {
      const [title, ...lines] = list?.trimEnd().split("\n") ?? [""];
      const marker = lines[0]?.startsWith(MODULE) ? lines.shift() : undefined;
      const [edition, ...ids] = marker?.slice(MODULE.length).split(" ") ?? [""];
      /** @type {string[][]} */
      const parts = JSON.parse(this.dataset.module ?? "[]")[Number(edition) - 1] ?? [];
      this.#edition = edition;
      this.#parts = parts.filter(([id]) => ids.includes(id)).map(([id, name, extras, ...lessons]) => ({ id, heading: `[${name}]`, extras, lessons }));
      [this.#lines, this.#title.value] = [[], title.slice(TITLE.length)];
      for (const line of lines) {
        const above = this.#lines.at(-1) ?? "";
        if (line.startsWith(NOTE)) {
          this.#notes.set(above, line.slice(NOTE.length));
        } else if (line.startsWith(TEXT)) {
          this.#texts.set(above, line.slice(TEXT.length));
        } else {
          this.#lines.push(line);
          this.#notes.set(line, "");
        }
      }
      this.#arrange();
    }

    /** Puts the lines into the order that learners follow: the module's parts, and then the added lessons. */
    #arrange() {
      this.#fixed = 0;
      if (this.#parts.length === 0) return;
      const lines = this.#lines;
      const addedHeading = `[${this.#say("added")}]`;
      const fixed = this.#parts.flatMap(({ heading, lessons }) => [heading, ...lessons.filter((id) => lines.includes(id))]);
      // The module's headings replace any that the teacher has put above its lessons.
      const added = lines.filter((line, index) => line !== addedHeading && !fixed.includes(line) && !(isPart(line) && fixed.includes(lines[index + 1])));
      if (added.length > 0 && !isPart(added[0])) fixed.push(addedHeading);
      [this.#lines, this.#fixed] = [[...fixed, ...added], fixed.length];
    }

    /** Returns the edition and the part ids of the module marker. */
    #marker() {
      return [this.#edition, ...this.#parts.map(({ id }) => id)];
    }

    /** Lets the page ask the teacher, and returns whether they agree. @param {string} action */
    #isPermitted(action) {
      return this.dispatchEvent(new Event(action, { cancelable: true }));
    }

    #keepOnlyLessons() {
      if (!this.#isPermitted("keep-only-lessons")) return;
      this.#parts = [];
      this.#changed();
      this.#title.focus();
    }

    /**
     * Replaces the draft with a preset course. Asks first if that would discard the teacher's own work.
     * @param {string | undefined} list
     * @param {(string | undefined)[]} ready
     */
    #replace(list, ready) {
      const isOwn = (this.#lines.length > 0 || this.#title.value !== "") && !ready.includes(this.#list(this.#title.value));
      if (isOwn && !this.#isPermitted("replace-course")) return;
      this.#read(list);
      this.#changed();
      this.#title.focus();
    }

    /** @param {string} name @param {Record<string, string>} parts */
    #say(name, parts = {}) {
      return (this.#words.get(name) ?? name).replace(/\{(\w+)\}/g, (whole, key) => parts[key] ?? whole);
    }

    #name() {
      return this.#title.value.trim() || UNTITLED;
    }

    /** @param {string} title */
    #list(title) {
      const marker = this.#parts.length > 0 ? [MODULE + this.#marker().join(" ")] : [];
      const lines = this.#lines.flatMap((line) => [line, NOTE + this.#note(line), TEXT + this.#text(line)]).filter((line) => line !== NOTE && line !== TEXT);
      return [TITLE + title, ...marker, ...lines, ""].join("\n");
    }

    /** @param {string} id */
    #note(id) {
      return this.#notes.get(id) ?? this.#box(id)?.closest("li")?.dataset.note ?? "";
    }

    /** @param {string} id */
    #text(id) {
      return this.#box(id)?.closest("li")?.dataset.text || (this.#texts.get(id) ?? "");
    }

    /** Returns the list as a file. It names a replacement by its file, so that a site keeps its progress apart. */
    #savedList() {
      return this.#list(this.#name()).replace(/^.+$/gm, (line) => (this.#replacing.has(line) ? `${line}.md` : line));
    }

    #ids() {
      return this.#lines.filter((line) => !isPart(line));
    }

    #boxes() {
      return [.../** @type {NodeListOf<HTMLInputElement>} */ (this.parentElement?.querySelectorAll("input[data-term]") ?? [])];
    }

    /** Returns the id and source of each selected custom lesson. */
    #ownLessons() {
      const own = [...this.querySelectorAll("data")].filter(({ value }) => this.#lines.includes(value));
      return own.map((lesson) => [lesson.value, lesson.textContent]);
    }

    /** @param {string} id */
    #box(id) {
      return this.#boxes().find((box) => standsFor(box, id));
    }

    /** @param {string} id */
    #term(id) {
      return this.#box(id)?.dataset.term;
    }

    /** @param {HTMLInputElement} box @param {boolean} isTicked */
    #tick(box, isTicked) {
      const place = this.#lines.findIndex((line) => standsFor(box, line));
      this.#lines = this.#lines.filter((line) => !standsFor(box, line));
      if (isTicked) this.#lines.splice(place < 0 ? this.#lines.length : place, 0, levelsOf(box)?.value ?? box.value);
      this.#changed();
      if (place < 0 && standsFor(box, this.#lines.at(-1) ?? "")) this.#order.scrollTop = this.#order.scrollHeight;
    }

    #changed() {
      this.#arrange();
      this.dataset.list = this.#list(this.#title.value);
      this.dispatchEvent(new Event("listed"));
      if (!this.#isPacking) this.#status.replaceChildren();
      this.#show();
    }

    #clear() {
      if (!this.#isPermitted("clear-course")) return;
      this.#read(undefined);
      this.#changed();
      this.#title.focus();
    }

    #show() {
      for (const box of this.#boxes()) {
        const line = this.#lines.find((line) => standsFor(box, line));
        const level = levelOf(box, line ?? "");
        box.checked = line !== undefined;
        if (level) showLevel(level);
      }
      const rows = this.#lines.map((line, place) => this.#row(line, place));
      const hint = this.#ids().length > 0 ? [] : [el("li", { className: "is-empty" }, this.#say(this.#parts.length > 0 ? "needs-lesson" : "empty"))];
      this.#order.replaceChildren(...rows, ...hint);
      this.#moduleNote.hidden = this.#parts.length === 0;
      this.#scoring.hidden = this.#parts.length === 0;
      this.#foot.hidden = rows.length === 0;
      this.#showFormats();
    }

    /** @param {string} line @param {number} place */
    #row(line, place) {
      const term = isPart(line) ? line.slice(1, -1) : this.#term(line);
      const lesson = term ?? line;
      const part = this.#parts.find(({ heading }) => heading === line);
      /** @param {string} name @param {string} sign @param {number} [to] the row's new index; omit to remove it */
      const control = (name, sign, to) => {
        const onclick = () => {
          this.#lines.splice(place, 1);
          if (to !== undefined) this.#lines.splice(to, 0, line);
          if (part) {
            this.#parts = this.#parts.filter((other) => other !== part);
            this.#lines = this.#lines.filter((id) => !part.lessons.includes(id));
          }
          this.#changed();
          // The rows were recreated, so restore the focus.
          const row = this.#order.children[Math.min(to ?? place, this.#lines.length - 1)];
          const next = row?.querySelector(`.is-${name}:enabled`) ?? row?.querySelector("button:enabled") ?? this.#title;
          /** @type {HTMLElement} */ (next).focus();
        };
        const disabled = to === this.#fixed - 1 || to === this.#lines.length;
        return el("button", { className: `quiet icon is-${name}`, ariaLabel: this.#say(name, { lesson }), disabled, onclick }, sign);
      };
      const name = el("span", {}, el("b", {}, lesson));
      if (term === undefined) name.append(el("small", { className: "field-error" }, this.#say("missing")));
      if (this.#note(line)) name.append(el("small", {}, this.#note(line)));
      const level = levelOf(this.#box(line), line);
      if (level) name.append(el("small", {}, level.text));
      if (this.#box(line)?.closest(".problem-sets")) name.append(this.#setChooser(line, place, lesson));
      if (part?.extras) name.append(el("small", {}, part.extras));
      const isFixed = place < this.#fixed;
      const controls = isFixed ? [] : [control("up", "↑", place - 1), control("down", "↓", place + 1)];
      // The heading of the added lessons disappears with the last of them.
      if (!isFixed || !isPart(line) || part) controls.push(control("remove", "✕"));
      return el("li", { className: isPart(line) ? "is-part" : "" }, name, ...controls);
    }

    /** @param {string} line @param {number} place @param {string} lesson */
    #setChooser(line, place, lesson) {
      const first = firstSet(line);
      const ids = new Set([first, ...Array.from({ length: SETS - 1 }, (_, nth) => `${first}-set-${nth + 2}`), line]);
      const option = (/** @type {string} */ value) =>
        el("option", { value, selected: value === line, disabled: value !== line && this.#lines.includes(value) }, this.#say("set", { n: /\d+$/.exec(value)?.[0] ?? "1" }));
      const onchange = () => {
        this.#lines[place] = select.value;
        this.#changed();
        this.#order.children[place]?.querySelector("select")?.focus();
      };
      const select = el("select", { ariaLabel: this.#say("set-of", { lesson }), onchange }, ...[...ids].map(option));
      return el("small", { className: "maker-set" }, select, this.#say("set-says"));
    }

    #showFormats() {
      const ids = this.#ids();
      const isReady = ids.length > 0 && ids.every((id) => this.#term(id) !== undefined);
      const noLink = location.protocol === "file:" ? "link-file" : this.#ownLessons().length > 0 ? "link-own" : undefined;
      const obstacles = { link: noLink, html: this.#kit?.single === null ? "html-absent" : undefined, scorm: undefined, zip: undefined };
      /** @type {(Format | "link")[]} */
      const formats = ["link", "html", "scorm", "zip"];
      // Reuse the buttons to preserve the focus.
      formats.forEach((format, place) => {
        const onclick = () => (format === "link" ? this.#share() : this.#pack(format));
        const button = /** @type {HTMLButtonElement} */ (this.#formats.children[place] ?? this.#formats.appendChild(el("button", { onclick })));
        button.disabled = !isReady || obstacles[format] !== undefined;
        button.replaceChildren(el("b", {}, this.#say(format)), " ", el("small", {}, this.#say(obstacles[format] ?? `${format}-says`)));
      });
    }

    async #share() {
      /** @type {string[][]} */
      const pairs = [["title", this.#name()]];
      if (this.#parts.length > 0) pairs.push(["module", this.#marker().join(",")]);
      for (const line of this.#lines) {
        const last = pairs[pairs.length - 1];
        if (isPart(line)) pairs.push(["part", line.slice(1, -1)]);
        else if (last[0] === "lessons") last[1] += `,${line}`;
        else pairs.push(["lessons", line]);
      }
      for (const id of this.#ids()) if (this.#note(id)) pairs.push([`note-${id.slice(-CHECKSUM)}`, this.#note(id)]);
      const language = new URLSearchParams(location.search).get("lang");
      if (language) pairs.push(["lang", language]);
      const texts = [...new Set(this.#ids().map((id) => this.#text(id)))].filter(Boolean).map((text) => `/text=${text}`);
      const href = `${location.origin}${location.pathname}?${String(new URLSearchParams(pairs)).replaceAll("%2C", ",")}#course${texts.join("")}`;
      const field = el("input", { value: href, readOnly: true, ariaLabel: this.#say("link"), onfocus: () => field.select() });
      const open = el("a", { href, target: "_blank" }, this.#say("link-open"));
      const note = el("p", {}, /^(localhost|127\.|\[::1\])/.test(location.hostname) ? this.#say("link-local") : "");
      this.#status.replaceChildren(field, open, note);
      field.focus();
      // Without a clipboard the link stays selected in its field.
      await navigator.clipboard?.writeText(href).then(() => note.prepend(this.#say("link-copied"), " "), () => {});
    }

    /** @param {string} file */
    async #needed(file) {
      const bytes = await fetchFile(file);
      if (!bytes) throw new Error(this.#say("no-file", { file }));
      return bytes;
    }

    /** @returns {Promise<Kit>} */
    async #loadKit() {
      return (this.#kit ??= JSON.parse(new TextDecoder().decode(await this.#needed("pack.json"))));
    }

    /**
     * Fetches the name and content of each site file, including those of the current translation.
     * @param {Format} format
     */
    async #site(format) {
      const { files: listed, page } = await this.#loadKit();
      // Only the zip format includes the static lesson pages, and they are optional.
      const files = listed.filter((name) => !name.startsWith("learn/"));
      const pages = format === "zip" ? listed.filter((name) => name.startsWith("learn/")) : [];
      const language = document.documentElement.lang;
      // Translations are added after the build, so their files may be missing from `pack.json`.
      const texts = language === "en" ? [] : ["words.txt", ...files.filter((name) => /^(?!editions\/|examples\/|languages\/|words\/).*\.(md|txt)$/.test(name))];
      const translated = texts.map((name) => `languages/${language}/${name}`).filter((name) => !files.includes(name));
      const index = new TextEncoder().encode(page.replace(/<html lang="en"/, () => `<html lang="${language}"`));
      const all = await Promise.all([
        ...files.map(async (name) => [name, name === "index.html" ? index : await this.#needed(name)]),
        ...[...translated, ...pages].map(async (name) => [name, await fetchFile(name)]),
      ]);
      return all.filter(([, content]) => content !== undefined);
    }

    /** Returns the weights of a SCORM package's grade, or `undefined` if it reports the completed tasks. */
    #chosenWeights() {
      if (this.#scoring.hidden || !this.#isWeighted.checked) return undefined;
      const weights = this.#weights.map((field) => field.valueAsNumber);
      if (this.#weights.every((field) => field.checkValidity()) && weights.some((weight) => weight > 0)) return weights;
      this.#scoring.open = true;
      throw new Error(this.#say("bad-weights", { max: String(MAX_WEIGHT) }));
    }

    /** @param {Format} format */
    async #pack(format) {
      if (this.#isPacking) return;
      this.#isPacking = true;
      const title = this.#name();
      const stem = [...(title.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu)?.join("-") ?? "course")].slice(0, 60).join("");
      // The downloads of the whole app are called `lightcone.html` and so on.
      const file = (stem === "lightcone" ? "lightcone-course" : stem) + ENDINGS[format];
      const course = [format, title, this.#list(title), this.#ownLessons()];
      this.#status.replaceChildren(el("p", {}, this.#say("packing", { file })), el("progress", { ariaHidden: "true" }));
      try {
        const weights = format === "scorm" ? this.#chosenWeights() : undefined;
        const content = await packed([...course, await this.#site(format), weights], this.#say("no-file", { file: "packer.js" }));
        save(file, content);
        this.#status.replaceChildren(el("p", {}, this.#say("saved", { file, size: (content.length / 1e6).toFixed(1) })));
      } catch (error) {
        const why = error instanceof Error ? error.message : String(error);
        this.#status.replaceChildren(el("p", { className: "field-error" }, this.#say("failed", { why })));
      }
      this.#isPacking = false;
    }
  }

  customElements.define("course-maker", CourseMaker);
})();
