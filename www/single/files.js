/*! Replaces `fetch` and `Worker` in the single-file HTML export, so that they load the embedded files. */

/** @typedef {Record<string, string>} Packed Files by their path in the site, gzipped and in Base64. */
/** @typedef {[string, string[]]} PackedWorker A classic script, and the files that it fetches. */

/**
 * Makes `fetch` serve the given files. This function's source is copied into workers, so it must be self-contained.
 *
 * @param {Packed} files
 */
function serve(files) {
  globalThis.fetch = async (address) => {
    const path = decodeURIComponent(new URL(String(address), "file:///").pathname.slice(1));
    if (!Object.hasOwn(files, path)) return new Response(null, { status: 404 });
    const text = atob(files[path]);
    const bytes = new Uint8Array(text.length);
    for (let at = 0; at < text.length; at++) bytes[at] = text.charCodeAt(at);
    const body = new Response(bytes).body?.pipeThrough(new DecompressionStream("gzip"));
    const type = path.endsWith(".wasm") ? "application/wasm" : "text/plain; charset=utf-8";
    return new Response(body, { headers: { "Content-Type": type } });
  };
}

const block = /** @type {HTMLElement} */ (document.getElementById("files"));
/** @type {{ files: Packed, workers: Record<string, PackedWorker> }} */
const { files, workers } = JSON.parse(block.textContent ?? "");
block.remove();
serve(files);

/** @type {Map<string, string>} */
const blobs = new Map();

/**
 * Returns the URL of a blob that contains a worker's script and files.
 *
 * @param {string} path
 */
function blobOf(path) {
  let address = blobs.get(path);
  if (address === undefined) {
    const [script, names] = workers[path];
    const own = JSON.stringify(Object.fromEntries(names.map((name) => [name, files[name]])));
    address = URL.createObjectURL(new Blob([`(${serve})(${own});\n`, script], { type: "text/javascript" }));
    blobs.set(path, address);
  }
  return address;
}

globalThis.Worker = class extends Worker {
  /**
   * @param {string | URL} address
   * @param {WorkerOptions} [options]
   */
  constructor(address, options) {
    super(blobOf(new URL(address, "file:///").pathname.slice(1)), { ...options, type: "classic" });
  }
};

export {};
