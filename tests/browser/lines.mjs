/*! How long the built page takes on slow lines: to its first picture, and to the answer of a click that is made at once.
 *
 * `node lines.mjs FOLDER…` visits the page of each folder in a fresh profile, through a server that compresses, and prints
 * a row for each line: the median of the visits, in seconds since the visit began.
 */

import { firstContentfulPaint, launch, MOUNT, serve } from "./serve.mjs";

/** In Mbit/s, each with 40 ms of latency. */
const LINES = [20, 5, 2];
const VISITS = Number(process.env.VISITS ?? 3);

const browser = await launch();
console.log("| line | page | first picture | answer of a click made at once |\n|---|---|---|---|");
for (const megabits of LINES) {
  for (const folder of process.argv.slice(2)) {
    const server = await serve(folder, { compresses: true });
    const visits = [];
    for (let visit = 0; visit < VISITS; visit++) visits.push(await once(server, megabits));
    const median = (nth) => visits.map((visit) => visit[nth]).sort((a, b) => a - b)[(VISITS - 1) >> 1] / 1000;
    console.log(`| ${megabits} Mbit/s | ${folder} | ${median(0).toFixed(1)} s | ${median(1).toFixed(1)} s |`);
    await server.close();
  }
}
await browser.close();

async function once(server, megabits) {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
  const page = await context.newPage();
  const session = await context.newCDPSession(page);
  const bytes = (megabits * 1e6) / 8;
  await session.send("Network.enable");
  await session.send("Network.emulateNetworkConditions", { offline: false, latency: 40, downloadThroughput: bytes, uploadThroughput: bytes });
  await page.goto(`${server.origin}${MOUNT}`, { waitUntil: "commit" });
  await page.waitForSelector("#boot .play-world svg");
  const picture = await firstContentfulPaint(page);
  await page.locator("#boot .switch").first().click({ force: true });
  await page.waitForFunction(() => document.querySelector("main.has-defences"));
  const answer = await page.evaluate(() => performance.now());
  await context.close();
  return [picture, answer];
}
