/*! Tests that an answer in the Lab reaches the diagram saved in Draw. Native tests check the comments themselves. */

import assert from "node:assert/strict";
import { code } from "./editor.mjs";
import { journey, openPage, pageTest } from "./harness.mjs";
import { choose, source } from "./sketch.mjs";
import { button, eventually } from "./words.mjs";

const LAPTOP = { guided: true, calm: true, hash: "#draw", viewport: { width: 1366, height: 657 } };
const DOCUMENT = "# Orders\n\n```mermaid\nsequenceDiagram\nShop->>Bank: charge\nShop->>Stock: reserve\n```\n\nMore text.\n";
const ANSWERED = DOCUMENT.replace("reserve\n", "reserve\n%% lightcone: does not wait for: Shop -> Bank: charge\n");

/** Returns the texts of the saved diagrams that mention the shop. */
const drafts = (page) =>
  page.evaluate(() =>
    Object.values(localStorage)
      .filter((value) => /^\d+\ndraw\n# Orders/.test(value))
      .map((value) => value.split("\n").slice(2).join("\n")),
  );

const figures = (page) => page.evaluate(() => Object.entries(localStorage).filter(([key]) => key.startsWith("lightcone-figure-")).map(([, value]) => value));

const then = journey("answers", LAPTOP);

then("editing a diagram that was opened from the menu makes no copy", async ({ page }) => {
  await button(page, "+ Lane").click();
  await button(page, "Clear").click();
  await button(page, "+ Lane").click();
  await eventually.equal(async () => (await figures(page)).length, 2);
  const before = String((await figures(page)).sort());
  await button(page, "Your diagrams").click();
  await page.getByRole("menuitem").last().click();
  await button(page, "+ Cut").click();
  await eventually.notEqual(async () => String((await figures(page)).sort()), before);
  assert.equal((await figures(page)).length, 2);
});

then("a correction is saved in the document, and an edit of the picture keeps it and the review", { alone: true }, async ({ page }) => {
  await choose(page, "Examples", "Paste Mermaid or PlantUML…");
  await code(page).fill(DOCUMENT);
  await button(page, "Run").click();
  const guess = page.getByRole("switch", { name: "Shop waits until “charge” is handled" });
  await guess.click();
  await eventually.match(async () => (await drafts(page)).join(), /does not wait for/);
  assert.deepEqual(await drafts(page), [ANSWERED]);

  await page.goBack();
  await eventually.match(() => source(page), /does not wait for/);
  assert.equal(await source(page), ANSWERED);
  await page.getByRole("button", { name: /Lane$/ }).click();
  await eventually.match(() => source(page), /^# sequence diagram/);
  await button(page, "Run").click();
  await page.locator(".finding").first().waitFor();
  assert.equal(await guess.getAttribute("aria-checked"), "false");
});

const question = (page, label) => page.locator(".findings").getByRole("button", { name: `If “${label}” is sent again` });

async function handle(page, label) {
  await question(page, label).click();
  await page.locator(".findings").getByRole("button", { name: "It is handled", exact: true, pressed: false }).click();
}

async function run(page) {
  await choose(page, "Examples", "Paste Mermaid or PlantUML…");
  await code(page).fill(DOCUMENT.replace("reserve\n", "reserve\nShop->>Mail: confirm\n"));
  await button(page, "Run").click();
  await question(page, "charge").waitFor();
}

then("the answers to a shared diagram are saved as one diagram", { hash: "#draw", waitFor: ".sketch .lane" }, async ({ page, t }) => {
  await run(page);
  await eventually.match(() => page.url(), /#home\/drawing\/./);
  const recipient = await openPage({ ...LAPTOP, hash: new URL(page.url()).hash });
  t.after(recipient.close);
  for (const label of ["charge", "reserve"]) await handle(recipient.page, label);
  await eventually.deepEqual(async () => (await figures(recipient.page)).map((it) => it.match(/handled/g).length), [2]);
  await button(recipient.page, "Edit drawing").click();
  await recipient.page.locator(".sketch .lane").first().waitFor();
  assert.equal((await figures(recipient.page)).length, 1);
});

pageTest("answers from two tabs end up in one diagram, which either tab goes on editing", { ...LAPTOP, isolated: true }, async ({ page, another }) => {
  await run(page);
  const other = await another({ hash: "#draw" });
  await button(other, "Run").click();
  await question(other, "reserve").waitFor();
  await handle(page, "charge");
  await eventually.match(async () => (await drafts(other)).join(), /handled/);
  await handle(other, "reserve");
  await eventually.match(async () => (await drafts(page)).join(), /handled.*charge\n.*handled.*reserve/);
  await button(page, "Edit drawing").click();
  await eventually.match(() => source(page), /handled.*reserve\n```/);
  await code(page).box.press("ControlOrMeta+End");
  await page.keyboard.type("x");
  await eventually.match(async () => (await drafts(page)).join(), /More text.\nx/);
  assert.equal((await drafts(page)).length, 1);
});
