/*! Takes the README's picture, `docs/stage.png`: the playground when a retry has made Ann pay twice. */

import { fileURLToPath } from "node:url";
import { MOUNT, launch, serve } from "./serve.mjs";

const inRepository = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));

const [site, browser] = await Promise.all([serve(process.env.LIGHTCONE_DIST ?? inRepository("target/dist")), launch()]);
try {
  const page = await browser.newPage({ viewport: { width: 1340, height: 800 }, reducedMotion: "reduce" });
  await page.goto(`${site.origin}${MOUNT}?embed#play`);
  await page.locator("#boot").waitFor({ state: "detached" });
  for (const name of ["The network is reliable", "Retry"]) await page.getByRole("switch", { name }).click();
  await page.getByRole("button", { name: "Play" }).click();
  await page.getByRole("status").getByText(/paid twice/).waitFor({ timeout: 120_000 });
  await page.waitForTimeout(700);
  await page.evaluate(() => new Promise((painted) => requestAnimationFrame(() => requestAnimationFrame(painted))));
  await page.screenshot({ path: inRepository("docs/stage.png") });
} finally {
  await Promise.all([browser.close(), site.close()]);
}
