/*! Tests that the release build's `.br` and `.gz` files match the originals, and that the page runs from them. */

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join, sep } from "node:path";
import { test } from "node:test";
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import { ALL, BLANK, DIST, pageTest } from "./harness.mjs";
import { MOUNT, serve } from "./serve.mjs";

/** Lists the files in a folder recursively. */
const filesIn = (folder) =>
  readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => !entry.isDirectory()).map((entry) => join(entry.parentPath, entry.name));

test("every file but the lessons' pages has a brotli and a gzip copy of the same content", () => {
  const files = filesIn(DIST).filter((file) => !/\.(br|gz)$/.test(file) && !file.startsWith(join(DIST, "learn", sep)));
  assert.ok(files.some((file) => file.endsWith(".wasm")));
  for (const file of files) {
    const content = readFileSync(file);
    assert.ok(brotliDecompressSync(readFileSync(`${file}.br`)).equals(content), `${file}.br`);
    assert.ok(gunzipSync(readFileSync(`${file}.gz`)).equals(content), `${file}.gz`);
  }
});

if (ALL) test("the server sends the best copy that the client accepts", async (t) => {
  const server = await serve(DIST, { compresses: true });
  t.after(server.close);
  const page = readFileSync(join(DIST, "index.html"), "utf8");
  for (const [accepted, encoding] of [["gzip, br", "br"], ["br;q=0, gzip", "gzip"], ["identity", null]]) {
    const answer = await fetch(server.origin + MOUNT, { headers: { "Accept-Encoding": accepted } });
    assert.equal(answer.headers.get("Content-Encoding"), encoding, accepted);
    assert.equal(await answer.text(), page, accepted);
  }
});

pageTest("the page starts from its brotli copies", { ...BLANK, fresh: true }, async ({ context, t }) => {
  const server = await serve(DIST, { compresses: true });
  t.after(server.close);
  // Use a new browser context, because the harness's context blocks other origins.
  const page = await context.browser().newPage();
  const module = page.waitForResponse(/\/lightcone-[0-9a-f]+\.wasm/);
  await page.goto(server.origin + MOUNT);
  assert.equal((await module).headers()["content-encoding"], "br");
  await page.waitForSelector("main");
  await page.close();
});
