/*! Tests that no UI state leaks from one screen into the next. `tests/system/lessons/leftovers.rs` covers the model's state. */

import assert from "node:assert/strict";
import { code } from "./editor.mjs";
import { journey } from "./harness.mjs";
import { button, eventually, started } from "./words.mjs";

/** @typedef {import("playwright-core").Page} Page */

/** @param {Page} page @param {string} hash */
const go = (page, hash) => page.evaluate((hash) => (location.hash = hash), hash);

/** Waits until the screen reader's table has the events of exactly these nodes. @param {Page} page @param {string[]} names */
function lists(page, ...names) {
  const rows = () => page.locator(".events tbody th").allTextContents();
  return eventually.deepEqual(async () => [...new Set((await rows()).map((row) => row.split(" · ")[0]))].sort(), names);
}

/** Returns whether the editor's last marked line is scrolled into view. @param {Page} page */
const showsMark = (page) =>
  code(page).box.evaluate((box) => {
    const [mark, frame] = [[...box.querySelectorAll(".marked")].at(-1), box.closest(".cm-scroller")].map((it) => it?.getBoundingClientRect());
    return Boolean(mark && frame && mark.top >= frame.top - 1 && mark.bottom <= frame.bottom + 1);
  });

const then = journey("leftovers", { guided: true, calm: true, hash: "#sandbox", released: ["d223fa9d/constellation"], before: countListeners });

then("the sandbox, a lesson step and the cluster show no state from the previous screen", async ({ page }) => {
  const [verdict, table] = [page.getByRole("status", { name: "Result of checking the program" }), page.locator(".events:not(.visually-hidden)")];
  await lists(page, "Client", "Server");
  await code(page).fill(`${await code(page).text()}\nfn (`);
  await verdict.getByText("your last error-free version of the program").waitFor();
  await go(page, "#constellation/stamp-notes");
  await lists(page, "Lyra", "Orion", "Vega");
  await go(page, "#sandbox");
  await verdict.getByText("your last error-free version of the program").waitFor();
  await lists(page, "Client", "Server");

  await go(page, "#constellation/stamp-notes");
  await lists(page, "Lyra", "Orion", "Vega");
  await code(page).fill(`${await code(page).text()}\n// mine`);
  await page.reload();
  await started(page);
  await eventually.ok(() => showsMark(page));
  await code(page).box.evaluate((box) => box.closest(".cm-scroller")?.scrollTo(0, 10_000));
  await eventually.equal(() => showsMark(page), false);
  await button(page, "Start over").click();
  await eventually.doesNotMatch(() => code(page).text(), /mine/);
  await eventually.ok(() => showsMark(page));
  // The sandbox has not run any program since the reload.
  await go(page, "#sandbox");
  await verdict.getByText("is never closed").waitFor();
  await lists(page);
  assert.doesNotMatch(await verdict.innerText(), /last error-free version|last valid version/);

  await go(page, "#crossed-letters/cross-again");
  await lists(page, "Alice", "Bob");
  for (const leave of [() => page.keyboard.press("Escape"), () => button(page, "Close the table").click(), () => go(page, "#raft/summary")]) {
    await page.keyboard.press("t");
    await table.waitFor();
    await leave();
    await table.waitFor({ state: "detached" });
  }
  await lists(page, "Alice", "Bob", "Lyra", "Orion", "Vega");

  await page.emulateMedia({ reducedMotion: "no-preference" });
  await go(page, "#cluster");
  await page.getByRole("heading", { name: "Raft cluster" }).waitFor();
  await eventually.doesNotMatch(() => page.locator(".events").textContent(), /Alice|Bob/);
});

then("returning to a screen adds no listener to the window, the document or a media query", { hash: "#course", waitFor: ".module", reducedMotion: "reduce" }, async ({ page }) => {
  const tour = async () => {
    for (const [hash, shown] of [["#home/raft", ".properties"], ["#cluster", ".cluster-controls"], ["#play", ".play-world"], ["#draw", "main.draw"], ["#thruster/retry", "#step-heading"]]) {
      await go(page, hash);
      await page.locator(shown).first().waitFor();
    }
  };
  const count = () => page.evaluate(() => Reflect.get(globalThis, "listenerCount"));
  await tour();
  await tour();
  const before = await count();
  await tour();
  await eventually.equal(count, before);
});

/** Runs in the page. Counts the listeners of the targets that outlive a screen. */
function countListeners() {
  for (const [name, change] of /** @type {const} */ ([["addEventListener", 1], ["removeEventListener", -1]])) {
    const original = EventTarget.prototype[name];
    EventTarget.prototype[name] = function (...parts) {
      if (this === window || this === document || this instanceof MediaQueryList) {
        Reflect.set(globalThis, "listenerCount", (Reflect.get(globalThis, "listenerCount") ?? 0) + change);
      }
      return original.apply(this, parts);
    };
  }
}
