/*! The package's entry point for Node, where `fetch` cannot read local files. */

import { readFile } from "node:fs/promises";
import load, { __startClass } from "./bindings.js";

export * from "./lightcone.js";

/** @returns {Promise<unknown>} */
export default async function start() {
  return __startClass(load, () => [readFile(new URL("./lightcone.wasm", import.meta.url))]);
}
