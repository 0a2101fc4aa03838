/*! The package's entry for Node, whose `fetch` reads no files. */

import { readFile } from "node:fs/promises";
import load, { __startClass } from "./bindings.js";

export * from "./lightcone.js";

/** @returns {Promise<unknown>} */
export default async function start() {
  return __startClass(load, () => [readFile(new URL("./lightcone.wasm", import.meta.url))]);
}
