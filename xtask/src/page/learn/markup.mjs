/*! The pieces of HTML that all pages below `learn/` share. */

/** @param {string} text */
export const escape = (text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;").replaceAll('"', "&quot;");

/**
 * Renders a link into the interactive site. Links to other lessons go there, since a teacher's course may lack their
 * static pages.
 *
 * @param {string} address
 * @param {string} html
 */
export const link = (address, html) => `<a href="#${address}">${html}</a>`;

/**
 * Makes an SVG appear to screen readers as a single image, keeping its overall title and description.
 *
 * @param {string} svg
 * @param {string} name its class
 * @param {string} label fallback label for a picture without one, such as an emblem
 */
export const image = (svg, name, label) =>
  svg
    .replace(/ role="graphics-symbol img"><title>[^<]*<\/title>/g, ">")
    .replace(/role="graphics-document document" aria-label="([^"]*)"/, (_, own) => `class="${name}" role="img" aria-label="${own || escape(label)}"`);
