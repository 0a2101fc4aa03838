/*! Checks what a learner can see without scrolling in typical laptop and phone viewports. */

/** @typedef {import("playwright-core").Page} Page */

export const LAPTOP = { width: 1366, height: 657 };
export const PHONE = { width: 390, height: 664 };

/**
 * Runs in the page. Returns the visibility problems of the matching elements. Each selector in `needed` must match a displayed
 * element.
 *
 * @param {{ needed: string[], optional: string[] }} selectors
 */
function inspect({ needed, optional }) {
  /** Tolerance for rounding and borders, in pixels. */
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
 * Describes the elements that are missing, outside the viewport, covered by a sticky bar or clipped by a scroll container. Does
 * not scroll.
 *
 * @param {Page} page
 * @param {string[]} needed
 * @param {string[]} optional selectors that are checked only if they match a displayed element
 * @returns {Promise<string[]>}
 */
export const outOfSight = (page, needed, optional = []) => page.evaluate(inspect, { needed, optional });

/** Runs in the page. Describes each visible part of the explanation that breaks off, and each that scrolls. */
function brokenSentences() {
  const parts = [...document.querySelectorAll(":is(.lead, .said) > .run-in")].filter((it) => it.textContent.trim() && it.checkVisibility());
  const unfinished = parts.map((it) => it.textContent.trim()).filter((text) => !/[.!?][”’)]*$/.test(text));
  const scrolling = [...document.querySelectorAll(".explanation, .lead")].filter((it) => it.scrollHeight - it.clientHeight > 6);
  return [...unfinished.map((text) => `"…${text.slice(-30)}" is no whole sentence`), ...scrolling.map(() => "the explanation is cut off")];
}

const PICTURE = ".guided-stage :is(.pic, .step-figure, .board-place, .sketch)";
const TOLD = [".step > :is(.said, .reached, .explanation, .is-claim, .prose:not(:has(.summary)))", ".repair", ".stage-caption:not(.is-unused, .is-repeated)", ".of-card", ".instrument-target[data-node]"];
const CONTROLS = [".answer", ".answers .primary", ".controls", ".flips .switch", ".hand .row", ".offer", ".program-excerpt", ".instrument-handle", ".pick", ".problem-actions .primary"];

/**
 * Describes the parts of a lesson step that are not visible without scrolling. Checks the text and picture, plus the controls
 * before the step is answered or the Next button afterwards. The visible part of an explanation must end in a
 * whole sentence.
 *
 * @param {Page} page
 * @param {boolean} isAnswered
 */
export async function stepOutOfSight(page, isAnswered) {
  // Reset the scroll positions, because Playwright scrolls to whatever it clicks.
  await page.evaluate(() => [document.scrollingElement, ...document.querySelectorAll(".step, .step-problem")].forEach((it) => it.scrollTo(0, 0)));
  const faults = await outOfSight(page, ["#step-heading", PICTURE], [...TOLD, ...(isAnswered ? [".next"] : CONTROLS)]);
  return [...faults, ...(await page.evaluate(brokenSentences))];
}
