/*! Renders a link preview as a PNG: a title beside a picture. Fonts come from npm packages, so the output is the same on
 * every machine.
 */

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { escape } from "./markup.mjs";

const ROOT = new URL("../../../../", import.meta.url);
const require = createRequire(new URL("tests/browser/package.json", ROOT));
const { Resvg, renderAsync } = require("@resvg/resvg-js");

/** Image size in pixels. Must match the tags written by `src/pack/previews.rs`. */
const [WIDTH, HEIGHT] = [1200, 630];
/** The width of the title's column, and its margin. */
const [COLUMN, MARGIN] = [392, 40];

/** Arimo has the same metrics as Arial, which label layout assumes. DejaVu provides the symbols. */
const FONT = {
  loadSystemFonts: false,
  sansSerifFamily: "Arimo",
  serifFamily: "Gelasio",
  fontFiles: [
    "@expo-google-fonts/arimo/400Regular/Arimo_400Regular.ttf",
    "@expo-google-fonts/arimo/700Bold/Arimo_700Bold.ttf",
    "@expo-google-fonts/gelasio/400Regular_Italic/Gelasio_400Regular_Italic.ttf",
    "@expo-google-fonts/gelasio/700Bold/Gelasio_700Bold.ttf",
    "dejavu-fonts-ttf/ttf/DejaVuSans.ttf",
    "dejavu-fonts-ttf/ttf/DejaVuSansMono.ttf",
  ].map((file) => require.resolve(file)),
};

/** Dark theme colours, keyed by CSS custom property. resvg cannot resolve custom properties itself. */
const COLOURS = new Map(
  [...readFileSync(new URL("www/style/tokens.css", ROOT), "utf8").matchAll(/(--[\w-]+): +light-dark\(#\w+, (#\w+)\)/g)]
    .map(([, name, dark]) => [name, dark])
    // Let the first declaration win; later ones are high-contrast overrides.
    .reverse(),
);

/** @param {string} body */
function document(body) {
  const coloured = body.replace(/var\((--[\w-]+)\)/g, (_, name) => {
    if (!COLOURS.has(name)) throw new Error(`www/style/tokens.css has no colour ${name}`);
    return COLOURS.get(name);
  });
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${HEIGHT}">${coloured}</svg>`;
}

/** @param {string} text @param {number} size @param {number} y */
const heading = (text, size, y) =>
  `<text x="${MARGIN}" y="${y}" font-family="Gelasio" font-weight="700" font-size="${size}" fill="var(--ink)">${escape(text)}</text>`;

/**
 * Renders a title wrapped to fit the column, centred between the logo and the footer.
 *
 * @param {string} title
 */
function titleLines(title) {
  const lines = [];
  for (const word of title.split(/(?<=[ –-])/)) {
    const line = lines.at(-1);
    if (line && (line + word).trim().length <= (line.length > 2 ? 13 : 16)) lines.push(lines.pop() + word);
    else lines.push(word);
  }
  const widest = new Resvg(document(lines.map((line) => heading(line, 100, 100)).join("")), { font: FONT }).getBBox().width;
  const size = Math.min(60, Math.floor((100 * (COLUMN - 1.8 * MARGIN)) / widest));
  const top = HEIGHT / 2 - (lines.length / 2 - 0.75) * 1.15 * size;
  return lines.map((line, nth) => heading(line, size, top + nth * 1.15 * size)).join("");
}

/**
 * @param {string} title
 * @param {string} foot one short line
 * @param {string} picture SVG in the colours of the page
 * @returns {Promise<Buffer>}
 */
export async function card(title, foot, picture) {
  const box = `x="${COLUMN + 8}" y="12" width="${WIDTH - COLUMN - 16}" height="${HEIGHT - 24}"`;
  // Arimo lacks "✕", so resvg would render the whole label in the wider DejaVu.
  const placed = picture.replace(/ width="[\d.]+" height="[\d.]+"/, ` ${box}`).replaceAll("✕", "×");
  const svg = document(`
    <rect width="${WIDTH}" height="${HEIGHT}" fill="var(--sunk)"/>
    ${placed}
    <rect width="${COLUMN}" height="${HEIGHT}" fill="var(--raise)"/>
    <g transform="translate(${MARGIN} 42) scale(1.5)"><path d="M1 2v20l11-10z" fill="#4aa8ff"/><path d="M23 2v20L12 12z" fill="#ffb638"/></g>
    <g transform="translate(48)">${heading("Lightcone", 32, 71)}</g>
    ${titleLines(title)}
    <text x="${MARGIN}" y="${HEIGHT - 46}" font-family="Arimo" font-size="26" fill="var(--accent)">${escape(foot)}</text>`);
  return (await renderAsync(svg, { font: FONT, logLevel: "error" })).asPng();
}
