/*! Links the chunks of the release page to its main module. The build puts it in front of wasm-bindgen's script. */

/** @typedef {Record<string, WebAssembly.Module>} Chunks Compiled chunks by their names. */

/** @type {Map<string, Promise<unknown>>} */
const chunkInstances = new Map();
/** @type {Set<string>} */
const linkedPoints = new Set();
/** @type {WebAssembly.Table} */
let functionTable;

/**
 * Instantiates those chunks of a split point that no other point has brought.
 *
 * @param {string} point
 * @param {Chunks} chunks
 * @param {WebAssembly.Exports} main the exports of the main module
 */
export async function __link(point, chunks, main) {
  functionTable = /** @type {WebAssembly.Table} */ (main.__indirect_function_table);
  const instance = (/** @type {string} */ name) => {
    if (!chunkInstances.has(name)) {
      const made = WebAssembly.instantiate(chunks[name], { __wasm_split: main });
      made.catch(() => chunkInstances.delete(name));
      chunkInstances.set(name, made);
    }
    return chunkInstances.get(name);
  };
  await Promise.all(Object.keys(chunks).map(instance));
  linkedPoints.add(point);
}

/**
 * Starts the module for its class, whose code is in the session's chunks.
 *
 * @param {(options: { module_or_path: WebAssembly.Module }) => Promise<WebAssembly.Exports>} load wasm-bindgen's initialiser
 * @param {() => Promise<BufferSource>[]} read the main module and those chunks. The npm package has them inside the module
 */
export async function __startClass(load, read) {
  const [main, ...files] = await Promise.all(linkedPoints.has("session") ? [] : read());
  const module = main && (await WebAssembly.compile(main));
  const exports = await load({ module_or_path: module });
  if (module) {
    const chunks = [...files, ...WebAssembly.Module.customSections(module, "chunk")];
    const compiled = await Promise.all(chunks.map((chunk) => WebAssembly.compile(chunk)));
    await __link("session", Object.fromEntries(compiled.entries()), exports);
  }
  return exports;
}

/** For `src/web/kit/split.rs`, which imports it by this name. @param {string} point */
export const __isLinked = (point) => linkedPoints.has(point);

/** The imports `__wasm_split_load_POINT`. Each answers at once whether its point is linked, so split functions need not wait. */
export const __loaders = new Proxy({}, {
  get: (_, name) => (/** @type {number} */ callback, /** @type {number} */ data) =>
    functionTable.get(callback)(data, linkedPoints.has(String(name).slice("__wasm_split_load_".length))),
});
