/*! Tests the Teach page, and printing lessons as worksheets and answer keys. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { EXTENDED } from "./extended.mjs";
import { journey, pageTest } from "./harness.mjs";
import { LAPTOP, PHONE, outOfSight } from "./sight.mjs";
import { eventually } from "./words.mjs";

const link = (page, name) => page.getByRole("link", { name, exact: true });
const whole = (page) => page.getByRole("button", { name: "Print", disabled: false }).waitFor();

const then = journey("Teach", { guided: true });

then("Teach shows the manual's table, and leads to a lecture", async ({ page, expectAccessible }) => {
  await page.locator("#boot").waitFor({ state: "detached" });
  await page.getByRole("banner").getByRole("link", { name: /^Teach/ }).click();
  await page.getByRole("heading", { name: "Host it yourself" }).waitFor();
  const size = page.viewportSize();
  for (const viewport of [PHONE, LAPTOP]) {
    await page.setViewportSize(viewport);
    await eventually.deepEqual(() => outOfSight(page, [".teach-hall h2", ".teach-hall p", ".teach-hall a"]), [], `${viewport.width} px`);
  }
  await page.setViewportSize(size);
  await link(page, "Embed a lesson or the Lab").click();
  await page.getByRole("heading", { level: 1, name: /^Embed/ }).waitFor();
  await page.goBack();
  await page.getByRole("heading", { name: "Host it yourself" }).waitFor();
  const shown = await page.locator("tbody tr").evaluateAll((rows) =>
    rows.map((row) => [row.querySelector("b").textContent, parseInt(row.querySelector("th small:last-child").textContent), [...row.querySelectorAll("input")].map((box) => box.value)]),
  );
  const written = readFileSync(new URL("../golden/planning.txt", import.meta.url), "utf8").trim().split("\n").map((row) => row.split(" | "));
  assert.ok(written.length > 10);
  assert.deepEqual(shown, written.map(([topic, minutes, lessons]) => [topic, Number(minutes), lessons.split(" ")]));
  if (EXTENDED) await expectAccessible();
  await link(page, "Lecture: Retries and idempotency").click();
  await page.waitForURL(/#thruster\/silence\/show$/);
  await page.goBack();
  await link(page, "Course").click();
  await page.getByRole("heading", { name: "The course" }).waitFor();
});

then("print hides no part of a picture, such as the cross of a lost message", { hash: "#teach/key/thruster", waitFor: ".paper" }, async ({ page }) => {
  await whole(page);
  await page.emulateMedia({ media: "print" });
  assert.ok(await page.locator(".paper svg .tip.lost").count());
  const hidden = await page.locator(".paper svg g").evaluateAll((all) => all.filter((it) => !it.checkVisibility()).map((it) => it.classList.value));
  assert.deepEqual(hidden, []);
  await page.emulateMedia({ media: "screen" });
});

then("a challenge's answer key begins with the task and labels the starting program as wrong", { hash: "#teach/key/challenge-once", waitFor: '.paper:has-text("The starting program")' }, async ({ page }) => {
  await whole(page);
  await eventually.match(() => page.locator(".paper").innerText(), /The rule\.[^]*The starting program, which is wrong[^]*impl Node[^]*Outline of a solution/);
});

then("an uploaded lesson is linted, listed, and printed with its figure", { hash: "#teach", waitFor: ".teach-hall" }, async ({ page }) => {
  const chooser = page.getByLabel("Choose lesson files to check or learners’ hand-ins to grade");
  await chooser.setInputFiles({ name: "wrong.md", mimeType: "text/markdown", buffer: Buffer.from("# T\n\n## Why?\n\n- a\n- b\n") });
  await page.getByRole("dialog", { name: "Lesson file check" }).getByText(/a question needs two choices/).waitFor();
  await page.keyboard.press("Escape");
  await chooser.setInputFiles(fileURLToPath(new URL("../../examples/rumour.md", import.meta.url)));
  await link(page, "Worksheet: Who could have known?").click();
  await whole(page);
  await eventually.match(() => page.locator(".paper svg").textContent(), /doubts/);
  await eventually.doesNotMatch(() => page.locator(".paper").innerText(), /concurrent|No chain/);
  await link(page, "Answer key").click();
  await page.getByText("Both follow from Alice's 2 messages.").waitFor();
});

const onPaper = journey("printing", { guided: true, released: ["thruster", "d223fa9d/chain", "ghost"] });

onPaper("a lesson prints as a worksheet without answers and as an answer key", { hash: "#thruster/keys", colorScheme: "dark" }, async ({ page, expectAccessible }) => {
  const progress = () => page.evaluate(() => localStorage["lightcone-progress-thruster"]);
  await page.locator(".answer").first().waitFor();
  const before = await progress();
  await page.getByRole("button", { name: "More" }).click();
  await page.getByRole("menuitem", { name: "Worksheet" }).click();
  await whole(page);
  if (EXTENDED) await expectAccessible();
  const answers = ["Vega burned, but its answer was lost.", "Silence doesn't mean failure", "One solution", "Retrying is safe if", "✓"];
  const printed = async () => {
    await page.emulateMedia({ media: "print" });
    const text = await page.locator("body").innerText();
    await page.emulateMedia({ media: "screen" });
    await eventually.equal(() => page.locator(".paper figure > svg").count(), 7);
    assert.match(text, /Did the satellite burn\?/);
    assert.doesNotMatch(text, /\b(Print|Lab)\b/);
    return answers.filter((answer) => text.includes(answer));
  };
  assert.deepEqual(await printed(), []);
  const pages = (await page.pdf({ format: "A4" })).toString("latin1").match(/\/Type \/Page\b/g).length;
  // Each of the seven pictures has a page of its own, and no blank page follows.
  assert.equal(pages, 7);

  await link(page, "Answer key").click();
  await page.getByText("Retrying is safe if").waitFor();
  await whole(page);
  assert.deepEqual(await printed(), answers);
  await eventually.equal(() => page.locator(".paper-choices strong").first().textContent(), "The ground can't tell");
  assert.ok(before);
  await eventually.equal(progress, before);
});

onPaper("a worksheet includes its program and marks the line to fix", { hash: "#teach/worksheet/chain", waitFor: ".paper-program" }, async ({ page, expectAccessible }) => {
  await whole(page);
  await eventually.match(() => page.locator(".paper-program").innerText(), /enum Message[^]*fn always/);
  const mend = page.locator("section", { hasText: "Confirm a write only when it is safe" });
  await eventually.deepEqual(() => mend.locator("mark code").allInnerTexts(), ["if from == 0 { net.send(0, Done(value)); }"]);
  await eventually.match(() => page.locator("section", { hasText: "Make the confirmed write disappear" }).innerText(), /same moment\.\s[^]*cross out/);
  await expectAccessible({ include: ".paper-program" });
});

onPaper("a table of settings is empty on the worksheet and filled in on the answer key", { hash: "#teach/worksheet/ghost", waitFor: ".paper-board" }, async ({ page }) => {
  const cells = () => page.locator(".paper-board tbody td").allTextContents();
  await whole(page);
  await eventually.deepEqual(async () => [...new Set(await cells())], [""]);
  await link(page, "Answer key").click();
  await page.locator(".paper-board .is-good").first().waitFor();
  await whole(page);
  await eventually.ok(async () => (await cells()).every((cell) => /[✓✗]/.test(cell)));
});

// `hand-in.test.mjs` uploads other hand-ins here, and `tests/system/docs.rs` grades this one.
if (EXTENDED) pageTest("an uploaded hand-in is graded", { guided: true, hash: "#teach" }, async ({ page }) => {
  await page.getByLabel("Choose lesson files to check or learners’ hand-ins to grade").setInputFiles(fileURLToPath(new URL("../../examples/ada.hand-in.txt", import.meta.url)));
  await page.getByRole("dialog", { name: "Grading report" }).getByRole("row", { name: /Ada/ }).waitFor();
});
