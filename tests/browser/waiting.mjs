/*! Waiting for the page: for its start, its next drawing, its storage, and for a value. */

import assert from "node:assert/strict";

/**
 * Waits until the page has drawn what was sent. One frame may ask for another: a dial's value is sent in the first, and the
 * table follows in the second. A run that plays always asks for one, so the wait is bounded.
 */
export async function settled(page) {
  await page.evaluate(async () => {
    for (let frames = 0; frames < 4; frames += 1) {
      await new Promise((done) => requestAnimationFrame(() => setTimeout(done, 0)));
      if (!globalThis.framesRequested) return;
    }
  });
}

/** Waits until the program has replaced the first picture. Until then, keys and clicks are queued and repeats dropped. */
export async function started(page) {
  await page.waitForFunction(() => document.querySelector("main") && !document.querySelector("#boot"));
}

/** Waits until the session is stored, 500 ms after a change. The timer is the page's, so it fires after that one under any load. */
export async function stored(page) {
  await settled(page);
  await page.evaluate(() => new Promise((done) => setTimeout(done, 600)));
}

/** Makes an assertion that reads its value again until it holds, and fails with the last value. */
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

/** The assertions of `eventually`, with another time limit. */
export const within = (millis) =>
  Object.fromEntries(["ok", "equal", "notEqual", "deepEqual", "match", "doesNotMatch"].map((name) => [name, waiting(assert[name], millis)]));

/**
 * Node's assertions for values on the page, which may be drawn some frames after an action:
 * `await eventually.equal(() => rows.count(), 2)`. The function must only read. To assert that something does not appear,
 * first wait for something that the action does show.
 */
export const eventually = within(60_000);

/** Waits until something holds. The limit only ends a test that has failed: it must suit a busy machine. */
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
