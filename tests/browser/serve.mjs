/*! A browser and a static server for it, as simple as the hosts of course pages.
 *
 * Used by the tests and by whoever else opens the built page. Must not know the page's content.
 */

import { existsSync, readFileSync } from "node:fs";
import { createHash } from "node:crypto";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { extname, join, normalize } from "node:path";
import { gzipSync } from "node:zlib";

// Before an `import`, Node would scan the whole package for its exports.
const { chromium } = createRequire(import.meta.url)("playwright-core");

/** The page lives below a path like this one, because course sites put it there: its own URLs must be relative. */
export const MOUNT = "/course/week-3/lightcone/";

const FLAGS = [
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  "--no-proxy-server",
  "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost",
];

/** A browser without a window, which asks nobody for anything and reaches no other host. */
export function launch(flags = []) {
  return chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium", args: [...FLAGS, ...flags] });
}

/**
 * A static server on localhost, as simple as the hosts of course pages: no headers but the type. With `compresses` it
 * sends the build's `.br` or `.gz` copy by `Accept-Encoding`, and gzips a file that has none.
 */
export async function serve(folder, { compresses = false } = {}) {
  if (!existsSync(join(folder, "index.html"))) {
    throw new Error(`there is no page in ${folder}: run \`cargo xtask build\` first`);
  }
  const extra = new Map();
  const kept = new Map();
  const zipped = (content) => {
    const key = createHash("sha1").update(content).digest("hex");
    if (!kept.has(key)) kept.set(key, gzipSync(content, { level: 9 }));
    return kept.get(key);
  };
  const listener = createServer((request, response) => {
    const path = decodeURIComponent(new URL(request.url, "http://localhost").pathname);
    const type = { "Content-Type": TYPES[extname(path)] ?? "text/html; charset=utf-8" };
    if (extra.has(path)) return response.writeHead(200, type).end(extra.get(path));
    const inside = normalize(path).startsWith(MOUNT) ? path.replace(/\/$/, "/index.html").slice(MOUNT.length) : null;
    try {
      if (inside === null) throw new Error("not below the mount");
      const content = readFileSync(join(folder, inside));
      const accepted = compresses ? encodings(request) : [];
      const send = (encoding, body) => response.writeHead(200, { ...type, "Content-Encoding": encoding }).end(body);
      const [brotli, gzip] = ["br", "gz"].map((extension) => join(folder, `${inside}.${extension}`));
      if (accepted.includes("br") && existsSync(brotli)) send("br", readFileSync(brotli));
      else if (accepted.includes("gzip")) send("gzip", existsSync(gzip) ? readFileSync(gzip) : zipped(content));
      else response.writeHead(200, type).end(content);
    } catch {
      response.writeHead(404, { "Content-Type": "text/plain" }).end(`no ${path}`);
    }
  });
  await new Promise((listening) => listener.listen(0, "127.0.0.1", listening));
  return {
    origin: `http://127.0.0.1:${listener.address().port}`,
    also(html) {
      const path = `/extra/${extra.size}.html`;
      extra.set(path, html);
      return path;
    },
    close: () => new Promise((closed) => {
      listener.closeAllConnections();
      listener.close(closed);
    }),
  };
}

/** The content encodings that a request accepts. */
function encodings(request) {
  const items = (request.headers["accept-encoding"] ?? "").split(",");
  return items.filter((item) => !/;\s*q=0(\.0*)?\s*$/.test(item)).map((item) => item.split(";")[0].trim());
}

/** Milliseconds from navigation to the first picture, by the browser's own measure. */
export async function firstContentfulPaint(page) {
  return page.evaluate(
    () =>
      new Promise((done) => {
        new PerformanceObserver((list) => {
          const paint = list.getEntriesByName("first-contentful-paint")[0];
          if (paint) done(paint.startTime);
        }).observe({ type: "paint", buffered: true });
      }),
  );
}

const TYPES = {
  ".css": "text/css; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".md": "text/markdown; charset=utf-8",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".wasm": "application/wasm",
  ".woff2": "font/woff2",
};
