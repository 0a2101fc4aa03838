/*! Runs the commands of the Pages workflow on a clone. A stub `cargo` copies prebuilt files instead of compiling. */

import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { unzipSync } from "fflate";
import { load } from "js-yaml";
import { EXTENDED } from "./extended.mjs";
import { BLANK, CLI, DIST, pageTest } from "./harness.mjs";
import { MOUNT, serve } from "./serve.mjs";
import { eventually } from "./waiting.mjs";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const LESSON = readFileSync(join(ROOT, "examples/retries.md"), "utf8");
const WRONG = LESSON.replace("until: decide", "till: decide");
const BASE = "https://teacher.example/spring";
const { jobs } = load(readFileSync(join(ROOT, ".github/workflows/pages.yml"), "utf8"));

const desk = mkdtempSync(join(tmpdir(), "lightcone-fork-"));
after(() => rmSync(desk, { recursive: true }));
const [fork, calls] = [join(desk, "fork"), join(desk, "cargo-calls")];

/** @param {string[]} words */
const git = (...words) => execFileSync("git", words, { cwd: fork, stdio: "pipe" });

/**
 * Writes files into the clone, deletes those whose content is `null`, and stages the changes.
 *
 * @param {Record<string, string | null>} files
 */
function upload(files) {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(fork, name)), { recursive: true });
    if (text === null) rmSync(join(fork, name), { recursive: true, force: true });
    else writeFileSync(join(fork, name), text);
  }
  git("add", "--all", "www");
}

mkdirSync(fork);
git("init", "--quiet");
// Copy the folders that the workflow reads from the working tree, since the sources may not be a Git repository.
for (const folder of [".github", "www"]) cpSync(join(ROOT, folder), join(fork, folder), { recursive: true, filter: (path) => !path.endsWith("node_modules") });
upload({ "www/my-course": null, "www/my-course/README.md": "Not a lesson.", "www/course.txt": "" });
writeFileSync(
  join(desk, "cargo"),
  `#!/bin/sh
  echo "$*" >> "$CALLS"
  case "$*" in
    "xtask dist --out "*" npm") mkdir -p "$4" && : > "$4/lightcone-npm.tgz" && cp -R "$DIST" target/dist ;;
    "build --locked --profile program --bin lightcone") mkdir target/program && cp "$CLI" target/program/lightcone ;;
    *) exit 1 ;;
  esac`,
  { mode: 0o755 },
);

/** A copy of the built site without its large files, so that packing is fast. */
const light = join(desk, "light");
cpSync(DIST, light, { recursive: true, filter: (path) => !/\.(wasm|br|gz)$|(?<!(ghost|learn).picture)\.png$/.test(path) });

/** Returns the cache folder for `key`. @param {string} key */
const cached = (key) => join(desk, `cache-${key}`);

/**
 * Runs the `build` job on a fresh checkout, with stubs for its actions.
 *
 * @param {string} built the site folder that the stub `cargo` copies as its output
 * @returns {{ site?: string, log: string, compiled: boolean }} `site` is the folder that is uploaded
 */
function runWorkflow(built) {
  [join(fork, "target"), calls].forEach((path) => rmSync(path, { recursive: true, force: true }));
  const outputs = { "pages.base_url": BASE };
  const filled = (text) => text.replace(/\$\{\{ steps\.(\w+)\.outputs\.(\w+) \}\}/, (_, step, name) => outputs[`${step}.${name}`]);
  const result = { log: "" };
  for (const step of jobs.build.steps) {
    if (step.if) {
      const [, id, name] = /^steps\.(\w+)\.outputs\.([\w-]+) != 'true'$/.exec(step.if);
      if (outputs[`${id}.${name}`] === "true") continue;
    }
    const action = step.uses?.split("@")[0];
    const [path, key] = [join(fork, step.with?.path ?? ""), filled(step.with?.key ?? "")];
    if (action === "actions/cache/restore" && existsSync(cached(key))) {
      cpSync(cached(key), path, { recursive: true });
      outputs[`${step.id}.cache-hit`] = "true";
    }
    if (action === "actions/cache/save") cpSync(path, cached(key), { recursive: true });
    if (action === "actions/upload-pages-artifact") result.site = path;
    if (!step.run) continue;
    const output = join(desk, "output");
    writeFileSync(output, "");
    const own = Object.fromEntries(Object.entries(step.env ?? {}).map(([name, value]) => [name, filled(value)]));
    const env = { ...process.env, ...own, PATH: desk + delimiter + process.env.PATH, GITHUB_OUTPUT: output, CALLS: calls, DIST: built, CLI };
    // Node passes a socket as stdin, so without `--norc` bash reads `.bashrc`, which may put the real cargo first in PATH.
    const { status, stdout, stderr } = spawnSync("bash", ["--norc", "-e", "-c", step.run], { cwd: fork, env, encoding: "utf8" });
    result.log += stdout + stderr;
    if (status !== 0) break;
    for (const [, name, value] of readFileSync(output, "utf8").matchAll(/^(\w+)=(.*)$/gm)) outputs[`${step.id}.${name}`] = value;
  }
  return { ...result, compiled: existsSync(calls) };
}

/** @param {string} site @param {string} name */
const read = (site, name) => readFileSync(join(site, name), "utf8");

// These tests depend on their order: each reuses the previous test's clone and cache.

test("the first run builds, waits for no test, and publishes the built-in course with its downloads", () => {
  assert.deepEqual(Object.entries(jobs).map(([name, job]) => [name, job.needs]), [["build", undefined], ["deploy", "build"]]);
  const { site, log, compiled } = runWorkflow(light);
  assert.ok(site && compiled, log);
  assert.equal(read(site, "course.txt"), read(DIST, "course.txt"));
  assert.deepEqual(readdirSync(join(site, "downloads")).sort(), ["lightcone-npm.tgz", "lightcone-scorm.zip", "lightcone-site.zip", "lightcone.html"]);
  assert.ok(read(site, "learn/ghost/index.html").includes(`"og:image" content="${BASE}/learn/ghost/picture.png"`));
});

test("a change to www/course.txt triggers a rebuild, and its custom lessons are linted", () => {
  upload({ "www/my-course": null, "www/course.txt": "mine.md\n", "www/lessons/mine.md": WRONG });
  const { site, log, compiled } = runWorkflow(light);
  assert.deepEqual([site, compiled], [undefined, true], log);
  assert.match(log, /mine\.md, line \d+: error/);
});

test("an error in www/my-course prevents publishing, but the build is still cached", () => {
  upload({ "www/course.txt": "", "www/my-course/course.txt": "title: Spring & <fall>\nthruster\nghost\nweek-1.md\n", "www/my-course/week-1.md": WRONG });
  const { site, log, compiled } = runWorkflow(EXTENDED ? DIST : light);
  assert.deepEqual([site, compiled, existsSync(join(fork, "target/pages"))], [undefined, true, false], log);
  assert.match(log, /week-1\.md, line \d+: error/);
});

pageTest(`a course in www/my-course is published without compiling${EXTENDED ? ", and can be played" : ""}`, { ...BLANK, guided: true }, async ({ page, allow, t }) => {
  upload({ "www/my-course/week-1.md": LESSON, "www/my-course/ghost.md": LESSON.replace(/^# .*/, "# My own ghost") });
  const { site, log, compiled } = runWorkflow(EXTENDED ? DIST : light);
  assert.ok(site && !compiled, log);
  const sitemap = read(site, "sitemap.xml");
  assert.ok(sitemap.includes(`<loc>${BASE}/learn/thruster/</loc>`) && !sitemap.includes("ghost") && !existsSync(join(site, "learn/ghost")));
  const zipped = unzipSync(readFileSync(join(site, "downloads/lightcone-site.zip")), { filter: ({ name }) => /^(index.html|course.txt)$/.test(name) });
  assert.match(new TextDecoder().decode(zipped["course.txt"]), /week-1/);
  assert.doesNotMatch(new TextDecoder().decode(zipped["index.html"]), /teacher\.example/);
  const tag = (name) => new RegExp(`<meta property="og:${name}" content="([^"]*)"`).exec(read(site, "index.html"))?.[1];
  assert.deepEqual([tag("title"), tag("image")], ["Spring &amp; &lt;fall&gt;", `${BASE}/learn/picture.png`]);
  assert.equal(tag("url"), undefined, "a preview of a shared step would lead to it");
  // The light site has no program. `zips.test.mjs` plays a packed site.
  if (!EXTENDED) return;

  const server = await serve(site);
  t.after(server.close);
  allow(server.origin);
  await page.goto(server.origin + MOUNT);
  await page.getByRole("heading", { name: "Spring & <fall>" }).waitFor();
  await eventually.equal(() => page.locator("a.tile").count(), 3);
  await page.locator('a.tile[href="#ghost"]').click();
  await page.locator(".answers").waitFor();
  await page.getByRole("button", { name: "More", exact: true }).click();
  await page.getByRole("menuitem", { name: "Share" }).click();
  await page.getByLabel("Link to this step").waitFor();
  assert.equal(await page.getByLabel("Link to the whole lesson").count(), 0);
  await page.goto("about:blank");
});
