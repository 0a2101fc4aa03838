// Finds what the crate `lightcone` exports, in rustdoc's JSON of all its packages (format 57, Rust 1.95).

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** Ids differ between crates, so an item is identified by its kind and the path of its definition. */
export const keyOf = (crate, id) => `${crate.paths[id]?.kind} ${crate.paths[id]?.path.join("::")}`;

/** Splits a rustdoc enum value into its variant name and payload. */
export const tagged = (value) => (typeof value === "string" ? [value] : Object.entries(value)[0]);

const hasDoc = (item, word) => item.attrs.some(({ other }) => new RegExp(`^#\\[doc\\(.*\\b${word}\\b`).test(other));

/** Whether an item has `#[doc(hidden)]`. */
export const isHidden = (item) => hasDoc(item, "hidden");

const NAMESPACES = { constant: "value", function: "value", static: "value", macro: "macro" };

/** Returns a name qualified by its namespace, since a local name shadows a glob import only within one namespace. */
const slotOf = ({ name, item }) => `${NAMESPACES[tagged(item.inner)[0]] ?? "type"} ${name}`;

/** Returns whether `one` is the better path: non-deprecated first, then shorter, then alphabetically earlier. */
function isPreferred(one, other) {
  const order = one.isDeprecated - other.isDeprecated || one.path.length - other.path.length;
  return order ? order < 0 : one.path.join() < other.path.join();
}

/**
 * @typedef {object} Export
 * @property {object} crate the JSON of the package that defines the item
 * @property {object} item
 * @property {string[]} path without `lightcone`
 * @property {boolean} isDeprecated whether any segment of the path is deprecated
 */

/**
 * @param {string} directory holds a JSON file for each package, with hidden items
 * @param {{ withHidden: boolean }} options whether to include paths through `#[doc(hidden)]` items
 * @returns {{ all: Export[], preferred: Map<string, Export> }} every path, and one path for each item by its key
 */
export function readFacade(directory, { withHidden }) {
  const files = readdirSync(directory).filter((name) => name.endsWith(".json"));
  const crates = new Map(files.map((name) => [name, JSON.parse(readFileSync(join(directory, name), "utf8"))]));
  const definitions = new Map();
  for (const crate of crates.values()) {
    for (const item of Object.values(crate.index)) {
      if (item.crate_id === 0 && crate.paths[item.id]) definitions.set(keyOf(crate, item.id), { crate, item });
    }
  }

  function namesIn({ crate, item: module }) {
    const [own, globbed] = [[], []];
    for (const member of module.inner.module.items.map((id) => crate.index[id])) {
      const use = member.inner.use;
      const local = use ? crate.index[use.id] : member;
      const found = local?.crate_id === 0 ? { crate, item: local } : definitions.get(keyOf(crate, use.id));
      if (!found || (use?.is_glob && !found.item.inner.module)) throw new Error(`cannot follow the re-export of ${use.source}`);
      // As in rustdoc, `#[doc(inline)]` shows a hidden item under the name of its re-export.
      const hidden = isHidden(member) || (isHidden(found.item) && !hasDoc(member, "inline"));
      const isDeprecated = Boolean(member.deprecation ?? found.item.deprecation);
      if (use?.is_glob) globbed.push(...namesIn(found).map((it) => ({ ...it, hidden: hidden || it.hidden })));
      else own.push({ ...found, name: use?.name ?? member.name, hidden, isDeprecated });
    }
    return [...new Map([...globbed, ...own].map((it) => [slotOf(it), it])).values()];
  }

  const [all, preferred] = [[], new Map()];
  function collect(module) {
    for (const { crate, item, name, hidden, isDeprecated } of namesIn(module)) {
      if (hidden && !withHidden) continue;
      const found = { crate, item, path: [...module.path, name], isDeprecated: module.isDeprecated || isDeprecated };
      const key = keyOf(crate, item.id);
      all.push(found);
      if (!preferred.has(key) || isPreferred(found, preferred.get(key))) preferred.set(key, found);
      if (item.inner.module) collect(found);
    }
  }
  const root = crates.get("lightcone.json");
  collect({ crate: root, item: root.index[root.root], path: [], isDeprecated: false });
  return { all, preferred };
}
