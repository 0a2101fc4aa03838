/*! The pieces of HTML that all pages below `learn/` share. */

/** @param {string} text */
export const escape = (text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;").replaceAll('"', "&quot;");

/**
 * A link into the site. Other lessons open there, since a teacher's course may lack their pages.
 *
 * @param {string} address
 * @param {string} html
 */
export const link = (address, html) => `<a href="#${address}">${html}</a>`;

/**
 * A picture that is one image to a screen reader, and whose title and description stay.
 *
 * @param {string} svg
 * @param {string} name its class
 * @param {string} label for an emblem, which has none
 */
export const image = (svg, name, label) =>
  svg
    .replace(/ role="graphics-symbol img"><title>[^<]*<\/title>/g, ">")
    .replace(/role="graphics-document document" aria-label="([^"]*)"/, (_, own) => `class="${name}" role="img" aria-label="${own || escape(label)}"`);
