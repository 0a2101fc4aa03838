/*! Helpers that wait for the page to start, render, save its session or show a value. */

import assert from "node:assert/strict";

/**
 * Waits until the page has rendered all pending input. One animation frame may request another: for example, a dial's value is
 * sent in the first and the table updates in the second. Playback always requests another, so the wait is bounded.
 */
export async function settled(page) {
  await page.evaluate(async () => {
    for (let frames = 0; frames < 4; frames += 1) {
      await new Promise((done) => requestAnimationFrame(() => setTimeout(done, 0)));
      if (!globalThis.framesRequested) return;
    }
  });
}

/** Waits until the application has replaced the loading screen. Until then, keys and clicks are queued and repeats dropped. */
export async function started(page) {
  await page.waitForFunction(() => document.querySelector("main") && !document.querySelector("#boot"));
}

/**
 * Waits until the session is saved, 500 ms after a change. The wait uses a timer in the page, so it ends after the save timer
 * fires under any load.
 */
export async function stored(page) {
  await settled(page);
  await page.evaluate(() => new Promise((done) => setTimeout(done, 600)));
}

/** Wraps an assertion so that it polls a value until it passes. After `millis`, it fails with the last value. */
const waiting = (check, millis) => async (read, ...expected) => {
  for (const end = Date.now() + millis; ; ) {
    try {
      return check(await read(), ...expected);
    } catch (error) {
      if (Date.now() >= end) throw error;
    }
    await new Promise((later) => setTimeout(later, 50));
  }
};

/** Returns the assertions of `eventually` with a timeout of `millis`. */
export const within = (millis) =>
  Object.fromEntries(["ok", "equal", "notEqual", "deepEqual", "match", "doesNotMatch"].map((name) => [name, waiting(assert[name], millis)]));

/**
 * Polling versions of Node's assertions, for values that may be rendered several frames after an action: `await
 * eventually.equal(() => rows.count(), 2)`. The callback must have no side effects. To assert that something does not appear,
 * first wait for something that the action does show.
 */
export const eventually = within(60_000);

/**
 * Polls until `holds` returns a truthy value. The timeout must be long enough that only a failing test reaches it, even on a
 * busy machine.
 */
export async function until(holds, what, millis = 60_000) {
  for (let tried = 0; tried < millis / 50; tried += 1) {
    if (await holds()) return;
    await new Promise((later) => setTimeout(later, 50));
  }
  throw new Error(`it never came to this: ${what}`);
}

/** Runs in a page: presses Skip whenever a step opens with beats. */
export function skipBeats() {
  const buttons = document.getElementsByClassName("beat-skip");
  const skip = () => buttons[0]?.dispatchEvent(new MouseEvent("click"));
  new MutationObserver(skip).observe(document, { childList: true, subtree: true });
  skip();
}
