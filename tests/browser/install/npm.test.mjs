/*! Installs the npm tarball into a project outside the checkout, and tests it with Node, two bundlers and tsc. */

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { DOWNLOADS } from "../harness.mjs";
import { MOUNT, launch, serve } from "../serve.mjs";

const VITE = "vite@8.4.6";
const TSC = fileURLToPath(new URL("../node_modules/typescript/bin/tsc", import.meta.url));

/** The native program's trace hash for the `thruster` scene. */
const [, HASH] = /\b([0-9a-f]{64})$/m.exec(readFileSync(new URL("../../golden/thruster.txt", import.meta.url), "utf8"));

/** A sample script that uses the package and reports its results. */
const SCRIPT = `
import init, { Lightcone } from "lightcone";
init().then(() => {
  const run = new Lightcone("thruster");
  run.step(1e6);
  let refusal;
  try { new Lightcone("no-such-scene"); } catch (why) { refusal = why.message; }
  const seen = { hash: run.traceHash, svg: run.svg(), again: new Lightcone(run.link).traceHash, refusal };
  globalThis.seen = seen;
  if (!globalThis.document) console.log(JSON.stringify(seen));
});
`;

const project = mkdtempSync(join(tmpdir(), "lightcone-npm-"));
const write = (name, text) => writeFileSync(join(project, name), text);
const attempt = (program, ...words) => spawnSync(program, words, { cwd: project, encoding: "utf8" });

/** Runs a program in the project, and returns what it printed. */
function run(program, ...words) {
  const { status, stdout, stderr, error } = attempt(program, ...words);
  assert.equal(status, 0, `${program} ${words.join(" ")}: ${error ?? ""}${stdout}${stderr}`);
  return stdout;
}

/** @param {{ hash: string, svg: string, again: string, refusal: string }} seen */
function expectNativeRun({ hash, svg, again, refusal }) {
  assert.deepEqual([hash, again], [HASH, HASH]);
  assert.match(svg, /<svg[^]*<\/svg>/);
  assert.match(refusal, /no-such-scene/);
}

/** Opens the bundled page in the project's `folder` and returns the results of `SCRIPT`. */
async function seenInPage(folder) {
  const [server, browser] = [await serve(join(project, folder)), await launch()];
  try {
    const page = await browser.newPage();
    const failed = new Promise((_, fail) => page.on("pageerror", fail));
    const seen = page.goto(server.origin + MOUNT).then(() => page.waitForFunction(() => globalThis.seen, null, { timeout: 120_000 }));
    return await (await Promise.race([seen, failed])).jsonValue();
  } finally {
    await browser.close();
    await server.close();
  }
}

before(() => {
  write("package.json", '{ "private": true, "type": "module" }');
  write("main.js", SCRIPT);
  write("index.html", '<!doctype html><script type="module" src="./main.js"></script>');
  run("npm", "install", "--ignore-scripts", "--no-audit", "--no-fund", join(DOWNLOADS, "lightcone-npm.tgz"), VITE);
});

after(() => rmSync(project, { recursive: true }));

test("the class runs in Node", () => {
  expectNativeRun(JSON.parse(run(process.execPath, "main.js")));
});

test("the class runs in a page that Vite built", async () => {
  run(process.execPath, "node_modules/vite/bin/vite.js", "build", "--base=./", "--outDir=by-vite");
  expectNativeRun(await seenInPage("by-vite"));
});

test("the class runs in a page that esbuild built, with the module copied beside it", async () => {
  await build({ absWorkingDir: project, entryPoints: ["main.js"], bundle: true, format: "esm", outdir: "by-esbuild" });
  copyFileSync(join(project, "index.html"), join(project, "by-esbuild/index.html"));
  copyFileSync(join(project, "node_modules/lightcone/lightcone.wasm"), join(project, "by-esbuild/lightcone.wasm"));
  expectNativeRun(await seenInPage("by-esbuild"));
});

for (const [module, resolution] of [["nodenext", "nodenext"], ["esnext", "bundler"]]) {
  test(`tsc accepts the types and rejects an invalid act, with ${resolution} module resolution`, () => {
    const opening = 'import init, { Lightcone, type EventRow } from "lightcone";\nawait init();\nconst run = new Lightcone("thruster", 7);\n';
    write("right.ts", `${opening}run.act({ act: "drop", message: run.inFlight()[0] });\nexport const events: EventRow[] = run.events();\n`);
    write("wrong.ts", `${opening}run.act({ act: "explode", node: 1 });\n`);
    const compilerOptions = { strict: true, noEmit: true, target: "es2022", module, moduleResolution: resolution, types: [] };
    write("tsconfig.json", JSON.stringify({ compilerOptions, files: ["right.ts", "wrong.ts"] }));
    const { stdout } = attempt(process.execPath, TSC);
    const errors = stdout.split("\n").filter((line) => line.includes("error TS"));
    assert.equal(errors.length, 1, stdout);
    assert.match(errors[0], /^wrong\.ts\(4,.*"explode"/);
  });
}
