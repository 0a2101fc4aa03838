/*! Times a control by the longest frame or the download that follows its use. */

/**
 * Runs in a page: presses a button or chooses `value` in a menu, and gives the milliseconds of the longest of the next ten frames.
 * @param {HTMLButtonElement | HTMLSelectElement} control
 * @param {string | undefined} value
 * @returns {Promise<number>}
 */
export async function longestFrameAfter(control, value) {
  const times = [performance.now()];
  if (value === undefined) control.click();
  else {
    control.value = value;
    for (const event of ["input", "change"]) control.dispatchEvent(new Event(event, { bubbles: true }));
  }
  while (times.length <= 10) {
    await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
    times.push(performance.now());
  }
  return Math.max(...times.slice(1).map((time, nth) => time - times[nth]));
}

/**
 * Lets the page settle, and gives the milliseconds that pressing `control` takes, with `name`.
 * @param {import("playwright-core").Locator} control
 * @param {string} name
 * @returns {Promise<[number, string]>}
 */
export async function timePress(control, name) {
  await control.page().waitForTimeout(700);
  return [await control.first().evaluate(longestFrameAfter), name];
}

/**
 * Runs in a page: presses a button, and gives the milliseconds until its file is ready to download.
 * @param {HTMLButtonElement} control
 * @returns {Promise<number>}
 */
export function timeDownload(control) {
  const from = performance.now();
  return new Promise((done) => {
    HTMLAnchorElement.prototype.click = () => done(performance.now() - from);
    control.click();
  });
}
