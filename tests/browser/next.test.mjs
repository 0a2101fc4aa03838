/*! The wiring of the next thing. `tests/system/next.rs` follows the whole path. */

import { pageTest } from "./harness.mjs";
import { started } from "./waiting.mjs";
import { button, eventually, toLab } from "./words.mjs";

pageTest("the next thing leads from a summary through a puzzle, and a later visit goes on from there", { guided: true, hash: "#fallacies/summary" }, async ({ page, another, expectAccessible }) => {
  await page.getByText("You have done 1 of the 23 things").waitFor();
  await eventually.equal(() => button(page, "Hand in").count(), 0);
  await button(page, "Next").click();
  await button(page, "Your turn").click();
  await button(page, "Hint").click();
  while (!(await page.locator(".game-cure").count())) {
    await button(page, "Hint").click();
    await page.locator(".game .is-hinted").click();
  }
  await button(page, /^Up next: Retries and idempotency/).click();
  await page.locator(".answer").first().waitFor();
  await page.evaluate(() => (location.hash = "#thruster/keys"));
  await page.getByRole("heading", { name: /^How should Vega answer/ }).waitFor();
  const bare = page.url().split("#")[0];
  await page.goto(bare);
  await page.locator(".play-world[role=img]").waitFor();

  await page.getByRole("link", { name: "Course", exact: true }).click();
  await page.getByText(/^Up next: Retries and idempotency, step 3 of/).waitFor();
  await expectAccessible({ include: ".up-next" });
  await button(page, "Continue").click();
  await page.getByText(/^Who is who: .*Vega \(satellite\)/).waitFor();

  await toLab(page);
  await page.getByRole("combobox", { name: "Scene" }).waitFor();
  await page.goto(bare);
  await started(page);
  await page.getByRole("combobox", { name: "Scene" }).waitFor();
  await (await another({})).locator(".play-world[role=img]").waitFor();
});
