/*! Measures Draw's latency from pointer move to rendered frame, while dragging an event with cones and vector timestamps shown.
 *
 *     node draw-bench.mjs FOLDER
 */

import assert from "node:assert/strict";
import { MOUNT, launch, serve } from "./serve.mjs";
import { grid } from "./sketch.mjs";

const MOVES = 60;

/** Returns the source of a figure with `events` events: two spaced apart on P, then messages in a ring. */
function figure(events) {
  const message = (_, nth) => `${"PQR"[nth % 3]} -> ${"QRP"[nth % 3]}`;
  return ["# view: vector", "lanes P, Q, R", "P [a]", "wait 3", "P [b]", ...Array.from({ length: events / 2 - 1 }, message)].join("\n");
}

/**
 * Installs the timing hooks in the page. Chromium delivers pointer moves at the start of a frame, so the measurement
 * excludes waiting for the display.
 */
function instrument(source) {
  localStorage["lightcone-figure"] = source;
  globalThis.moves = [];
  const time = ({ buttons }) => {
    if (!buttons) return;
    const from = performance.now();
    const record = () => globalThis.moves.push([performance.now() - from, document.querySelector(".sketch svg").innerHTML]);
    requestAnimationFrame(() => globalThis.scheduler.postTask(record));
  };
  addEventListener("pointermove", time, true);
}

const [site, browser] = await Promise.all([serve(process.argv[2]), launch()]);
try {
  for (const events of [50, 500]) {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    await page.addInitScript(instrument, figure(events));
    await page.goto(`${site.origin}${MOUNT}#draw`);
    await page.locator(".sketch .event").first().waitFor();
    const at = await grid(page);
    await page.mouse.move(...at(0, 0));
    await page.mouse.down();
    for (let move = 0; move < MOVES; move += 1) {
      await page.mouse.move(...at(0, 1 + (move % 3)));
      await page.waitForFunction((count) => globalThis.moves.length > count, move);
    }
    const moves = await page.evaluate(() => globalThis.moves);
    assert.ok(moves.every(([, picture], nth) => picture !== moves[nth - 1]?.[1]), "each move changes the picture");
    const times = moves.map(([millis]) => millis).sort((one, other) => one - other);
    console.log(`${events} events: median ${times[MOVES / 2].toFixed(1)} ms, slowest ${times.at(-1).toFixed(1)} ms`);
    await page.close();
  }
} finally {
  await Promise.all([browser.close(), site.close()]);
}
