/** @file Reads a query: mends its words, and finds the glossary's terms in it. */

import SearchableMap from "minisearch/SearchableMap";
import { isFiller, stem, stems, words } from "./words.js";

/** @typedef {import("./glossary.js").Entry} Entry */
/** @typedef {{ entry: Entry, text: string, key: string[] }} Name a form or synonym, with the stems that a query needs for it */

/** Words that people add to a name or leave out. */
const OPTIONAL = stems("problem algorithm protocol theorem pattern property");

/** @param {string[]} all stems */
function keyOf(all) {
  const needed = all.filter((it) => !OPTIONAL.includes(it));
  return [...new Set(needed.length > 0 ? needed : all)];
}

/** @param {string[]} some @param {string[]} all */
const isWithin = (some, all) => some.every((it) => all.includes(it));

/** @param {string[]} all */
const shortest = (all) => all.sort((one, other) => one.length - other.length)[0];

export class Vocabulary {
  /** @type {Name[]} */
  #names = [];
  /** The words of the glossary's names. @type {SearchableMap<true>} */
  #named = new SearchableMap();
  /** All other words. @type {SearchableMap<true>} */
  #others = new SearchableMap();
  /** The words of each name, by the name without its spaces. @type {Map<string, string[]>} */
  #joined = new Map();
  /** @type {Set<string>} */
  #stems = new Set();

  /** @param {Entry[]} entries @param {Set<string>} others the words of all that is searched */
  constructor(entries, others) {
    for (const entry of entries) {
      for (const text of [...entry.forms, ...entry.synonyms]) {
        const own = words(text);
        if (stems(text).length > 0) this.#names.push({ entry, text: own.join(" "), key: keyOf(stems(text)) });
        this.#joined.set(own.join(""), own);
        for (const word of own) this.#named.set(word, true);
      }
    }
    for (const word of others) this.#others.set(word, true);
    for (const word of [...this.#named.keys(), ...others]) this.#stems.add(stem(word));
  }

  /**
   * The known words that a typed one stands for: itself, a name written as one word, a completion, or a term with a typing error.
   *
   * @param {string} word
   * @returns {string[]}
   */
  #mend(word) {
    if (this.#stems.has(stem(word))) return [word];
    const joined = this.#joined.get(word) ?? this.#joined.get(word.replace(/s$/, ""));
    if (joined || /^\d/.test(word)) return joined ?? [];
    const near = [...this.#named.fuzzyGet(word, word.length > 6 ? 2 : Number(word.length > 4))].filter(([it]) => it[0] === word[0]);
    const swapped = [...word].map((letter, at) => word.slice(0, at) + (word[at + 1] ?? "") + letter + word.slice(at + 2));
    const found =
      shortest([...this.#named.atPrefix(word).keys()]) ??
      shortest([...this.#others.atPrefix(word).keys()]) ??
      swapped.find((it) => this.#named.has(it)) ??
      near.sort(([, [, one]], [, [, other]]) => one - other)[0]?.[0];
    return found ? [found] : [];
  }

  /**
   * A query's words. Two that a term writes as one, such as "time out", are joined.
   *
   * @param {string} query
   */
  #words(query) {
    /** @type {string[]} */
    const all = [];
    for (const word of words(query)) {
      const last = all.at(-1);
      const both = `${last}${word}`;
      if (last && !isFiller(last) && [both, both.replace(/s$/, "")].some((it) => it !== last && this.#named.has(it))) all[all.length - 1] = both;
      else all.push(word);
    }
    return all;
  }

  /**
   * What a query asks for: the entries that it names, each with the stems that do so; the entries whose names it only begins; its
   * other stems; and the words that occur nowhere.
   *
   * @param {string} query
   */
  read(query) {
    const typed = this.#words(query).filter((word) => !isFiller(word));
    const mended = typed.map((word) => this.#mend(word));
    const unknown = typed.filter((_, nth) => mended[nth].length === 0);
    const all = [...new Set(mended.flat().filter((word) => !isFiller(word)).map(stem))];
    const text = words(query).join(" ");
    /** @param {Name} name */
    const isTyped = (name) => Number(name.text === text) + Number(` ${text} `.includes(` ${name.text} `));
    const whole = this.#names.filter((name) => isWithin(name.key, all));
    whole.sort((one, other) => other.key.length - one.key.length || isTyped(other) - isTyped(one));
    /** @type {Name[]} */
    const named = [];
    for (const name of whole) {
      // "Clock skew" hides "skew", but a name of two entries shows both.
      const isShared = named.some((it) => it.text === name.text);
      if (isShared || !isWithin(name.key, named.flatMap((it) => it.key))) named.push(name);
    }
    const rest = all.filter((it) => !named.some(({ key }) => key.includes(it)) && !(named.length > 0 && OPTIONAL.includes(it)));
    const longer = rest.length > 0 && unknown.length === 0 ? this.#names.filter(({ key }) => isWithin(keyOf(all), key)) : [];
    const begun = [...new Set(longer.sort((one, other) => one.key.length - other.key.length).map(({ entry }) => entry))];
    return { named: named.filter(({ entry }, nth) => named.findIndex((it) => it.entry === entry) === nth), begun, rest, unknown };
  }
}
