/*! What a learner sees without scrolling, in the windows that an ordinary laptop and phone leave to a page. */

/** @typedef {import("playwright-core").Page} Page */

export const LAPTOP = { width: 1366, height: 657 };
export const PHONE = { width: 390, height: 664 };

/**
 * Runs in a page: what is wrong with the elements of these selectors. Each of `needed` must match one that is displayed.
 *
 * @param {{ needed: string[], optional: string[] }} selectors
 */
function inspect({ needed, optional }) {
  /** Rounding and borders may cost so many pixels. */
  const SLACK = 1.5;
  const box = (/** @type {Element} */ it) => it.getBoundingClientRect();
  const isShown = (/** @type {Element} */ it) => it.checkVisibility({ visibilityProperty: true }) && box(it).width > 1 && box(it).height > 1;
  const all = (/** @type {string} */ selector) => [...document.querySelectorAll(selector)].filter(isShown);
  const name = (/** @type {Element} */ it) => `${it.id || it.classList[0] || it.localName} "${(it.ariaLabel ?? it.textContent).trim().slice(0, 30)}"`;
  const covers = [...document.querySelectorAll("main :not(svg *, .pic *)")].filter((it) => /fixed|sticky/.test(getComputedStyle(it).position) && isShown(it));

  /** @param {Element} element */
  function fault(element) {
    const own = box(element);
    const beyond = ({ top, right, bottom, left }) => Math.max(top - own.top, own.right - right, own.bottom - bottom, left - own.left);
    const outside = beyond({ top: 0, right: innerWidth, bottom: innerHeight, left: 0 });
    if (outside > SLACK) return `is ${Math.round(outside)} px out of the window`;
    for (const cover of covers.filter((it) => !it.contains(element) && !element.contains(it))) {
      const { top, right, bottom, left } = box(cover);
      const depth = Math.min(own.bottom, bottom) - Math.max(own.top, top);
      if (depth > SLACK && Math.min(own.right, right) - Math.max(own.left, left) > SLACK) return `is ${Math.round(depth)} px under ${cover.classList[0]}`;
    }
    for (let around = element; around !== document.body && getComputedStyle(around).position !== "fixed"; ) {
      around = around.parentElement;
      const { overflowY, display } = getComputedStyle(around);
      const cut = overflowY === "visible" || display === "contents" ? 0 : beyond(box(around));
      if (cut > SLACK) return `is cut by ${Math.round(cut)} px in ${around.classList[0]}`;
    }
    const hidden = element.localName === "p" && getComputedStyle(element).overflowY !== "visible" ? element.scrollHeight - element.clientHeight : 0;
    return hidden > 4 ? `has no room for ${hidden} px of its text` : undefined;
  }

  const missing = needed.filter((selector) => all(selector).length === 0).map((selector) => `${selector} is not shown`);
  const faults = all([...needed, ...optional].join(", ")).map((it) => [name(it), fault(it)]);
  return [...missing, ...faults.filter(([, what]) => what).map((parts) => parts.join(" "))];
}

/**
 * What is missing, outside the window, under a bar that sticks to it, or cut by a box that scrolls. Nothing is scrolled.
 *
 * @param {Page} page
 * @param {string[]} needed
 * @param {string[]} optional what must be in sight only if the page has it
 * @returns {Promise<string[]>}
 */
export const outOfSight = (page, needed, optional = []) => page.evaluate(inspect, { needed, optional });

const PICTURE = ".guided-stage :is(.pic, .step-figure, .board-place, .sketch)";
const TOLD = [".step > :is(.said, .reached, .prose:not(:has(.fold)))", ".stage-caption:not(.is-unused, .is-repeated)", ".of-card", ".instrument-target[data-node]"];
const CONTROLS = [".answer", ".answers .primary", ".controls", ".flips .switch", ".hand .row", ".offer", ".program-excerpt", ".instrument-handle", ".pick", ".problem-actions .primary"];

/**
 * What a lesson's step keeps out of sight of a learner who never scrolls. While it asks that is its text, picture and
 * controls; once answered, its text, picture and Next.
 *
 * @param {Page} page
 * @param {boolean} isAnswered
 */
export async function stepOutOfSight(page, isAnswered) {
  // Playwright scrolls to whatever it presses.
  await page.evaluate(() => [document.scrollingElement, ...document.querySelectorAll(".step, .step-problem")].forEach((it) => it.scrollTo(0, 0)));
  return outOfSight(page, ["#step-heading", PICTURE], [...TOLD, ...(isAnswered ? [".next"] : CONTROLS)]);
}
