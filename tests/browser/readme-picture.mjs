/*! Takes the README's picture, `docs/stage.png`: the stage on which the lesson on Raft ends. */

import { fileURLToPath } from "node:url";
import { MOUNT, launch, serve } from "./serve.mjs";

const inRepository = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));

const [site, browser] = await Promise.all([serve(process.env.LIGHTCONE_DIST ?? inRepository("target/dist")), launch()]);
try {
  const page = await browser.newPage({ viewport: { width: 1340, height: 720 }, colorScheme: "dark", reducedMotion: "reduce" });
  await page.goto(`${site.origin}${MOUNT}#raft/summary`);
  await page.locator(".moral").waitFor();
  await page.locator(".stage-caption:not(:empty)").waitFor();
  await page.evaluate(() => new Promise((painted) => requestAnimationFrame(() => requestAnimationFrame(painted))));
  await page.locator(".guided-stage").screenshot({ path: inRepository("docs/stage.png") });
} finally {
  await Promise.all([browser.close(), site.close()]);
}
