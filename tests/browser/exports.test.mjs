/*! An exported picture follows the display options, but not the window or the zoom, and other programs can read the
 * other files.
 */

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { EXTENDED } from "./extended.mjs";
import { ALL, firstUnlessAll, journey, pageTest } from "./harness.mjs";
import { tools } from "./lab.mjs";
import { button, choose, dialog, eventually, scene, settled, step } from "./words.mjs";

/** Runs in each page before anything else: every canvas remembers the texts and circles that it shows. */
function remember() {
  const { clearRect, fillText, arc } = CanvasRenderingContext2D.prototype;
  Object.assign(CanvasRenderingContext2D.prototype, {
    clearRect(...at) {
      this.canvas.shown = { texts: [], circles: 0 };
      return clearRect.apply(this, at);
    },
    fillText(text, x, y) {
      this.canvas.shown?.texts.push(`${text} at ${x.toFixed(1)} ${y.toFixed(1)}`);
      return fillText.call(this, text, x, y);
    },
    arc(...circle) {
      if (this.canvas.shown) this.canvas.shown.circles += 1;
      return arc.apply(this, circle);
    },
  });
  const { toDataURL } = HTMLCanvasElement.prototype;
  HTMLCanvasElement.prototype.toDataURL = function (...then) {
    globalThis.poster = { ...this.shown, width: this.width, height: this.height };
    return toDataURL.apply(this, then);
  };
}

/** The file that an item of the export menu gives. */
async function exported(page, item) {
  await button(page, "Export").click();
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("menuitem", { name: item }).click()]);
  return readFile(await download.path());
}

/** What the diagram's canvases show, from the top. */
async function painted(page) {
  await settled(page);
  await settled(page);
  const all = await page.locator("canvas.space-time-picture").evaluateAll((all) => all.map((one) => one.shown));
  return all.filter(Boolean);
}

/** The texts of an exported picture and how many circles it has. */
async function read(page, svg) {
  return page.evaluate((svg) => {
    const picture = new DOMParser().parseFromString(svg, "image/svg+xml").documentElement;
    if (picture.tagName !== "svg") throw new Error(picture.textContent);
    const texts = [...picture.querySelectorAll("text")].map((text) => {
      const [x, y] = ["x", "y"].map((side) => Number(text.getAttribute(side)).toFixed(1));
      return `${text.textContent} at ${x} ${y}`;
    });
    const [width, height] = ["width", "height"].map((side) => Number(picture.getAttribute(side)));
    const paper = picture.querySelector(":scope > rect").getAttribute("fill");
    return { texts, circles: picture.querySelectorAll("circle").length, width, height, paper };
  }, svg);
}

/** The words without where they stand. */
const words = (texts) => texts.map((text) => text.replace(/ at \S+ \S+$/, "")).sort();

/** Exports the SVG file, and fails unless the PNG file shows the same. */
async function expectSame(page, what) {
  const svg = await read(page, (await exported(page, "Diagram as SVG")).toString());
  assert.ok(svg.texts.length > 5, `${what}: ${svg.texts.length} texts`);
  const png = await exported(page, "Diagram as PNG");
  const poster = await page.evaluate(() => globalThis.poster);
  assert.deepEqual([png.readUInt32BE(16), png.readUInt32BE(20)], [poster.width, poster.height]);
  assert.deepEqual([poster.width, poster.height], [Math.round(2 * svg.width), Math.round(2 * svg.height)], what);
  assert.deepEqual([words(poster.texts), poster.circles], [words(svg.texts), svg.circles], what);
  return svg;
}

async function arrange(page, ...names) {
  await tools(page);
  await button(page, "Display…").click();
  const lanes = dialog(page, "Display options");
  for (const name of names) {
    await lanes.getByRole("checkbox", { name, exact: true }).click();
    await settled(page);
  }
  await page.keyboard.press("Escape");
  await settled(page);
}

for (const colorScheme of firstUnlessAll(["dark", "light"])) {
  pageTest(`a picture follows the display options, but not the zoom or the window, ${colorScheme}`, { colorScheme, before: remember }, async ({ page }) => {
    await tools(page);
    await scene(page, "telemetry");
    await step(page, 30);
    const whole = await expectSame(page, "the whole run");
    const papers = await page.evaluate((paper) => {
      // A canvas writes every colour in one way.
      const canvas = document.createElement("canvas").getContext("2d");
      const panel = getComputedStyle(document.documentElement).getPropertyValue("--panel").trim();
      return [paper, panel].map((colour) => Object.assign(canvas, { fillStyle: colour }).fillStyle);
    }, whole.paper);
    assert.equal(papers[0], papers[1], "the paper is the page's");
    await button(page, "Zoom in").click();
    await page.setViewportSize({ width: 1000, height: 600 });
    assert.deepEqual(await expectSame(page, "zoomed in a smaller window"), whole);
    await button(page, "Fit").click();
    await arrange(page, "Collapse idle periods", "Vertical time axis");
    const down = await expectSame(page, "folded, with time running down");
    assert.notDeepEqual(down.texts, whole.texts);
    if (EXTENDED) {
      await arrange(page, "Collapse idle periods", "Vertical time axis", "Group by name", "Merge local events");
      const grouped = await expectSame(page, "lanes in groups");
      assert.notDeepEqual(grouped.texts, whole.texts);
      await page.getByRole("combobox", { name: "View as" }).selectOption({ index: 1 });
      const seen = await expectSame(page, "as a node saw it");
      assert.notDeepEqual(seen.texts, grouped.texts);
    }
  });
}

if (ALL) pageTest("two runs that are compared are taken away both", { before: remember }, async ({ page }) => {
  await scene(page, "crossed-letters");
  await step(page, 8);
  await page.getByRole("slider", { name: "Time slider" }).fill("2");
  await settled(page);
  await choose(page, /letter.*from Alice to Bob/, "Lose");
  await step(page, 6);
  await page.keyboard.press("i");
  await page.getByRole("radio", { name: "History" }).check();
  await button(page.getByRole("region", { name: "Inspector" }), "Compare with branch 1: Original run").click();
  await settled(page);
  const both = await painted(page);
  assert.equal(both.length, 2);
  const svg = await read(page, (await exported(page, "Diagram as SVG")).toString());
  const count = (word) => words(svg.texts).filter((it) => it === word).length;
  assert.deepEqual(["this run", "branch 1", "Alice", "Bob"].map(count), [1, 1, 2, 2]);
  assert.equal(svg.circles, both.reduce((sum, { circles }) => sum + circles, 0));
});

const then = journey("exports", { before: remember });

then("other programs can read what is taken away of a log", async ({ page }) => {
  await scene(page, "crossed-letters");
  await step(page, 8);
  const log = (await exported(page, "Log for ShiViz")).toString();
  assert.match(log, /^\(\?<host>\\S\*\) \(\?<clock>\{\.\*\}\)\\n\(\?<event>\.\*\)\n\n(\S+ \{.*\}\n.+\n)+$/);
  const events = log.match(/^\S+ \{.*\}$/gm).length;
  await button(page, "Export").click();
  await page.getByRole("menuitem", { name: "Mermaid sequence diagram" }).click();
  await page.getByText(/Mermaid cannot show messages that cross.*SVG/).waitFor();
  // What was written is dropped, and has as many events; its picture is taken away like any other.
  const region = page.getByRole("region", { name: "Log", exact: true });
  const drop = (text, name) =>
    page.evaluate(([text, name]) => {
      const data = new DataTransfer();
      data.items.add(new File([text], name));
      for (const kind of ["dragenter", "dragover", "drop"]) {
        document.body.dispatchEvent(new DragEvent(kind, { dataTransfer: data, bubbles: true, cancelable: true }));
      }
    }, [text, name]);
  await drop(log, "again.log");
  await region.getByText("Causally ordered pairs").waitFor();
  await eventually.match(() => region.locator("dl").innerText(), new RegExp(`Events\\s+${events}\\s`));
  await expectSame(page, "a log");
  // So is what is taken of the log as a run: the same events, hosts and pairs.
  const counts = await region.locator("dl").innerText();
  const record = (await exported(page, "Run as JSON")).toString();
  assert.match(record, /^\{"format":1,"scene":null,"seed":null,"settings":null,"log":\{"name":"again.log"/);
  await drop(record, "record.json");
  await region.getByText("Run of Lightcone").waitFor();
  await region.getByText("Causally ordered pairs").waitFor();
  await eventually.equal(() => region.locator("dl").innerText(), counts);
  await drop('a {"a":1}\nasks\nb {"a":1,"b":1}\nhears\n', "short.log");
  await eventually.match(() => region.locator("dl").innerText(), /Events\s+2\s/);
  assert.match((await exported(page, "Mermaid sequence diagram")).toString(), /^sequenceDiagram\n[^]*n0->>n1: hears\n$/);
});

const NAMES = Array.from({ length: 9 }, (_, nth) => `Payment Gateway ${nth + 1}`);
const WIDE = ["sequenceDiagram", "title Checkout", ...NAMES.slice(1).map((to, nth) => `${NAMES[nth]}->>${to}: pass the order on`)].join("\n");

then("a phone says that more lanes lie to the side, and saves the same files as a laptop", { hash: "#draw", waitFor: ".sketch" }, async ({ page }) => {
  const saved = async (opener, item) => {
    await button(page, opener).click();
    const [download] = await Promise.all([page.waitForEvent("download"), item.click()]);
    await page.keyboard.press("Escape");
    return readFile(await download.path(), "utf8");
  };
  const expectSameOnPhone = async (save) => {
    await page.setViewportSize({ width: 1366, height: 657 });
    const onLaptop = await save();
    for (const text of ["Checkout", ...NAMES]) assert.ok(onLaptop.includes(`>${text}</text>`), text);
    await page.setViewportSize({ width: 390, height: 664 });
    await page.locator(".more-lanes .to-right").click();
    await page.locator(".more-lanes .to-left").waitFor();
    assert.equal(await save(), onLaptop);
  };
  await page.locator(".sketch").waitFor();
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
  }, WIDE);
  await page.locator(".sketch title", { hasText: "Checkout" }).waitFor({ state: "attached" });
  await expectSameOnPhone(() => saved("Export", page.getByRole("menuitem", { name: /SVG/ })));
  await page.setViewportSize({ width: 1366, height: 657 });
  await button(page, "Run").click();
  await button(page, "Edit drawing").waitFor();
  await expectSameOnPhone(() => saved("Share", page.getByRole("button", { name: /SVG/ })));
});
