/*! Tests the site zip and the SCORM package, unpacked as a teacher or a learning platform would. */

import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { unzipSync } from "fflate";
import { BLANK, DOWNLOADS, pageTest } from "./harness.mjs";
import { MOUNT, serve } from "./serve.mjs";
import { skipBeats } from "./waiting.mjs";

/**
 * Unzips a download and returns its files, keyed by name.
 *
 * @param {string} name
 */
const unzip = (name) => unzipSync(readFileSync(join(DOWNLOADS, name)));

pageTest("the unpacked site shows an edited lesson, on a host that prefers compressed copies", BLANK, async ({ context, t }) => {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-site-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const files = unzip("lightcone-site.zip");
  for (const name of ["LICENSE-MIT", "THIRD-PARTY-NOTICES.txt"]) assert.ok(name in files, name);
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  const lesson = join(folder, "lessons/thruster.md");
  writeFileSync(lesson, readFileSync(lesson, "utf8").replace(/^- \*\*.+\*\*$/m, "- **An edited answer**"));

  const server = await serve(folder, { compresses: true });
  t.after(server.close);
  // Use a new profile, because the harness's profile blocks all other origins.
  const page = await context.browser().newPage();
  await page.addInitScript(skipBeats);
  await page.goto(`${server.origin}${MOUNT}#thruster/start`);
  await page.locator(".answers").getByText("An edited answer").waitFor({ timeout: 120_000 });
  await page.close();
});

pageTest("the SCORM manifest lists exactly the package's files, which are a launch page and the site without the lessons' pages", BLANK, async ({ page }) => {
  const { "imsmanifest.xml": manifest, ...files } = unzip("lightcone-scorm.zip");
  const read = await page.evaluate((text) => {
    const xml = new DOMParser().parseFromString(text, "application/xml");
    const addresses = (selector) => [...xml.querySelectorAll(selector)].map((it) => decodeURIComponent(it.getAttribute("href")));
    return { version: xml.querySelector("schemaversion")?.textContent, launch: addresses("resource"), files: addresses("file") };
  }, new TextDecoder().decode(manifest));
  assert.equal(read.version, "1.2");
  assert.deepEqual(read.files.sort(), Object.keys(files).sort());
  assert.deepEqual(read.launch.map((name) => name in files), [true]);
  const site = Object.keys(unzip("lightcone-site.zip")).filter((name) => !/\.(br|gz)$/.test(name));
  assert.deepEqual(site.filter((name) => !(name in files)), site.filter((name) => name.startsWith("learn/")));
});
