/*! An address wins over whatever was open or remembered, and a reload comes back to what was on screen. */

import assert from "node:assert/strict";
import { pageTest } from "./harness.mjs";

const go = (page, hash) => page.evaluate((to) => (location.hash = to), hash);
const address = (page, hash) => page.waitForFunction((wanted) => location.hash === wanted, hash);
const button = (page, name) => page.getByRole("button", { name, exact: true });
const lab = (page) => page.getByRole("combobox", { name: "Scene" });
const code = (page) => page.locator("textarea.code");
const codeHas = (page, text) => page.waitForFunction((text) => document.querySelector("textarea.code")?.value.includes(text), text);

pageTest("after a visit to the Lab, a lesson's address opens its question", { guided: true, hash: "#thruster/retry" }, async ({ page, another }) => {
  await button(page, "Lab").click();
  await address(page, "#thruster/retry/lab");
  await page.reload();
  await lab(page).waitFor();
  await page.close();

  const next = await another({ hash: "#raft/commit" });
  await next.locator(".guided #step-heading").waitFor();
  await address(next, "#raft/commit");

  await go(next, "#cluster");
  await next.locator(".step.cluster").waitFor();
  await button(next, "Lab").click();
  await address(next, "#cluster/play/lab");
  await go(next, "#raft/commit");
  await next.locator(".guided .step:not(.cluster) #step-heading").waitFor();
});

pageTest("#lab opens the Lab", { guided: true, hash: "#lab", expectProblems: true }, async ({ page, problems }) => {
  await lab(page).waitFor();
  await page.waitForFunction(() => /^#[a-z-]+\/[a-z-]+\/lab$/.test(location.hash));
  // The page looks for a teacher's lab.md first.
  assert.deepEqual(problems.filter((problem) => !problem.includes("404")), []);
});

pageTest("an exercise has an address while it is open, and gives way to the next one", { guided: true, hash: "#thruster/retry" }, async ({ page }) => {
  const exercise = page.locator("dialog[open] .write");
  await page.locator("#step-heading").waitFor();
  await go(page, "#write=lamport");
  await exercise.waitFor();
  await page.keyboard.press("Escape");
  await address(page, "#thruster/retry");

  await go(page, "#write=lamport");
  await exercise.waitFor();
  await page.reload();
  await exercise.waitFor();
  await address(page, "#write=lamport");
  await go(page, "#ghost/power-off");
  await exercise.waitFor({ state: "detached" });
  await page.waitForFunction(() => location.hash === "#ghost/power-off" && /lease|fenc/i.test(document.title));
});

pageTest("the sandbox opens on its own text after a lesson's program, and Tab keeps a selection", { guided: true, hash: "#ntp" }, async ({ page }) => {
  await button(page, "Whole program").click();
  await codeHas(page, "offset");
  await page.getByRole("link", { name: "Sandbox", exact: true }).click();
  await address(page, "#sandbox");
  await page.waitForFunction(() => document.querySelector(".sandbox textarea.code")?.value.includes("offset") === false);

  await code(page).fill("a\nbö😀\n\nc\nd");
  await code(page).evaluate((area) => area.setSelectionRange(3, area.value.indexOf("d")));
  await page.keyboard.press("Tab");
  assert.equal(await code(page).inputValue(), "a\n    bö😀\n\n    c\nd");
  await page.keyboard.press("Tab");
  assert.equal(await code(page).inputValue(), "a\n        bö😀\n\n        c\nd");
});

function storeLessons() {
  if (location.protocol === "about:" || localStorage["lightcone-form"]) return;
  localStorage["lightcone-form"] = "guided";
  for (const id of ["sandbox", "lab"]) {
    localStorage[`lightcone-own-lesson-${id}`] = `# Mine\n\nscene: thruster\n\n## About ${id} {#first}\n\nText.\n`;
  }
}

pageTest("a teacher's sandbox.md and lab.md both open", { guided: true, hash: "#lab", before: storeLessons }, async ({ page }) => {
  await page.getByRole("heading", { name: "About lab" }).waitFor();
  await go(page, "#sandbox-lesson");
  await page.getByRole("heading", { name: "About sandbox" }).waitFor();
  const stored = await page.evaluate(() => Object.keys(localStorage).filter((name) => name.includes("own-lesson")).sort());
  assert.deepEqual(stored, ["lightcone-own-lesson-lab", "lightcone-own-lesson-sandbox-lesson"]);
});
