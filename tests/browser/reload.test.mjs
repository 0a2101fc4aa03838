/*! Tests live reload in `lightcone serve --lessons`. With a release build, the page's Content Security Policy applies. */

import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { ALL, CLI, DIST, openPage } from "./harness.mjs";
import { startServing } from "./program.mjs";

test("saving a lesson reloads it automatically at the current step", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-lessons-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const lesson = readFileSync(join(DIST, "lessons/crossed-letters.md"), "utf8");
  const save = (heading) => writeFileSync(join(folder, "crossed-letters.md"), lesson.replace("Let Bob write later.", heading));
  save("A first draft");
  const origin = await startServing(t, CLI, folder, "--site", DIST, "--lessons", ".");
  const { page, problems, close } = await openPage({ origin, guided: true, hash: "#crossed-letters/write-later" });
  t.after(close);
  await page.getByRole("heading", { name: "A first draft" }).waitFor();
  save("A second draft");
  await page.getByRole("heading", { name: "A second draft" }).waitFor();
  assert.deepEqual(problems, []);
});

if (ALL) test("a new file in the folder joins the course, whatever its name", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-lessons-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const origin = await startServing(t, CLI, folder, "--site", DIST, "--lessons", ".");
  const { page, close } = await openPage({ origin, guided: true, hash: "#course" });
  t.after(close);
  const lesson = readFileSync(join(DIST, "lessons/crossed-letters.md"), "utf8");
  writeFileSync(join(folder, "Week 3.md"), lesson.replace(/^# .*/, "# Our third week\n\nscene: crossed-letters"));
  await page.getByRole("link", { name: /Our third week/ }).first().click();
  await page.getByRole("heading", { name: "Which letter came first?" }).waitFor();
});
