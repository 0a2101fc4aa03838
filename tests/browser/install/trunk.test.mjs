/*! Tests the page served by `trunk serve` at `LIGHTCONE_ORIGIN`. Unlike the other servers, trunk responds to a request for a
 * missing file with the page itself. Without that variable, tests the development page in `LIGHTCONE_DIST`.
 */

import { readFileSync } from "node:fs";
import { code } from "../editor.mjs";
import { pageTest } from "../harness.mjs";
import { button, eventually } from "../words.mjs";

const TRUNK = { origin: process.env.LIGHTCONE_ORIGIN, guided: true };

pageTest("a lesson opens at the step named in the URL", { ...TRUNK, hash: "#thruster/retry" }, async ({ page }) => {
  await eventually.match(() => page.locator("#step-heading").innerText(), /\w/);
  await page.locator(".pic canvas").first().waitFor();
  await eventually.equal(() => new URL(page.url()).hash, "#thruster/retry");
});

pageTest("a challenge loads its editor and judges a submission", { ...TRUNK, hash: "#challenge-ids" }, async ({ page }) => {
  await code(page).fill(readFileSync(new URL("../../challenges/ids/right.txt", import.meta.url), "utf8"));
  await button(page, "Submit").click();
  await page.locator(".challenge-best").getByText("0.0 messages").waitFor({ timeout: 120_000 });
});
