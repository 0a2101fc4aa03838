/*! Speeds up npm's `wasm-opt`: `node --import ./dense-table.mjs wasm-opt …`.
 *
 * Its Emscripten runtime looks up most C++ calls in an array that it fills sparsely, which V8 turns into a hash table.
 * Allocating the array in advance makes each lookup an index. A version without that array runs unchanged.
 */

import { registerHooks } from "node:module";

/** More than the entries of the function table. */
const LENGTH = 100_000;

registerHooks({
  load(url, context, nextLoad) {
    const loaded = nextLoad(url, context);
    if (!url.endsWith("/wasm-opt")) return loaded;
    const source = String(loaded.source).replace("wasmTableMirror=[]", `wasmTableMirror=Array(${LENGTH}).fill(null)`);
    return { ...loaded, source };
  },
});
