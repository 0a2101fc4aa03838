/*! How long the built page takes on slow lines: to its first picture, to the answer of a click that is made at once, and until
 * each other screen takes clicks.
 *
 * `node lines.mjs FOLDER…` visits the page of each folder in a fresh profile, through a server that compresses, and prints
 * a row for each line: the median of the visits, in seconds since the visit began.
 */

import { firstContentfulPaint, launch, MOUNT, serve } from "./serve.mjs";

/** In Mbit/s, each with 40 ms of latency. */
const LINES = process.env.MEGABITS?.split(",").map(Number) ?? [20, 5, 2];
/** The other screens, each with what a visitor clicks first. */
const SCREENS = { "#draw": ".sketch .lane", "#step": ".game-target", "#thruster": "main button" };
const VISITS = Number(process.env.VISITS ?? 3);

const browser = await launch();
const heads = ["line", "page", "first picture", "answer of a click made at once", ...Object.keys(SCREENS)];
console.log(`| ${heads.join(" | ")} |\n|${"---|".repeat(heads.length)}`);
for (const megabits of LINES) {
  for (const folder of process.argv.slice(2)) {
    const server = await serve(folder, { compresses: true });
    const visits = [];
    for (let nth = 0; nth < VISITS; nth++) visits.push(await once(server, megabits));
    const median = (nth) => visits.map((visit) => visit[nth]).sort((a, b) => a - b)[(VISITS - 1) >> 1] / 1000;
    console.log(`| ${megabits} Mbit/s | ${folder} | ${visits[0].map((_, nth) => `${median(nth).toFixed(1)} s`).join(" | ")} |`);
    await server.close();
  }
}
await browser.close();

async function visit(server, megabits, hash) {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
  const page = await context.newPage();
  const session = await context.newCDPSession(page);
  const bytes = (megabits * 1e6) / 8;
  await session.send("Network.enable");
  await session.send("Network.emulateNetworkConditions", { offline: false, latency: 40, downloadThroughput: bytes, uploadThroughput: bytes });
  await page.goto(`${server.origin}${MOUNT}${hash}`, { waitUntil: "commit" });
  return page;
}

async function once(server, megabits) {
  const page = await visit(server, megabits, "");
  await page.waitForSelector("#boot .play-world svg");
  const picture = await firstContentfulPaint(page);
  await page.locator("#boot .switch").first().click({ force: true });
  await page.waitForFunction(() => document.querySelector("main.has-defences"));
  const times = [picture, await page.evaluate(() => performance.now())];
  await page.context().close();
  for (const [hash, control] of Object.entries(SCREENS)) {
    const page = await visit(server, megabits, hash);
    const isReady = (control) => !document.querySelector("#boot") && document.querySelector(control) && performance.now();
    times.push(await (await page.waitForFunction(isReady, control)).jsonValue());
    await page.context().close();
  }
  return times;
}
