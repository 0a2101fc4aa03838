/*! Tests the code editor: key bindings, completion, the reference panel, the divider and the `textarea` fallback. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { code } from "./editor.mjs";
import { BLANK, DIST, pageTest, journey } from "./harness.mjs";
import { button, eventually, fromExercises } from "./words.mjs";

/** @typedef {import("playwright-core").Page} Page */

const SANDBOX = { guided: true, hash: "#sandbox" };
const SKELETON = readFileSync(new URL("../../src/web/session/code/sandbox/skeleton.txt", import.meta.url), "utf8");
const HELD = "No assertion failed in this run.";

/** @param {Page} page @param {string | RegExp} words */
const says = (page, words) => page.locator(".program-verdict").filter({ hasText: words }).waitFor();
/** @param {Page} page @param {string} text */
const holds = (page, text) => eventually.equal(() => code(page).text(), text);

const sandboxTest = journey("the sandbox's editor", { ...SANDBOX, released: ["d223fa9d/ntp"] });

sandboxTest("typing over a selection applies no inline style", async ({ page }) => {
  const editor = code(page);
  await editor.box.waitFor();
  // The development page has no policy. The harness reports each violation.
  await page.evaluate(() => document.head.append(Object.assign(document.createElement("meta"), { httpEquiv: "Content-Security-Policy", content: "style-src 'self'" })));
  const text = "// one\nfn a() {}\nfn b() {}";
  for (const [from, to, typed, expected] of [[0, text.length, "x", "x"], [3, 18, "x", "// xn b() {}"], [3, 6, "(", text.replace("one", "(one)")]]) {
    await editor.fill(text);
    await editor.select(from, to);
    await page.keyboard.type(typed);
    await holds(page, expected);
  }
});

sandboxTest("keys indent, close brackets, comment and undo without triggering page shortcuts", async ({ page }) => {
  const editor = code(page);
  await editor.fill("a\nbö😀\nc\nd");
  await editor.select(3, 8);
  await page.keyboard.press("Tab");
  await holds(page, "a\n    bö😀\n    c\nd");
  await page.keyboard.press("ControlOrMeta+/");
  await holds(page, "a\n    // bö😀\n    // c\nd");
  // Edits in quick succession would be undone together.
  await editor.select(0);
  await page.keyboard.press("Shift+Tab");
  await holds(page, "a\n// bö😀\n// c\nd");
  await page.keyboard.press("ControlOrMeta+z");
  await holds(page, "a\n    // bö😀\n    // c\nd");

  await editor.fill("fn a() ");
  await editor.type("{\nif b {\nrite(u, g)?;");
  await holds(page, "fn a() {\n    if b {\n        rite(u, g)?;\n    }\n}");
  await editor.fill("a\n}");
  await editor.select(0, 1);
  await page.keyboard.type("b {");
  await holds(page, "b {\n}");
  assert.equal(await page.locator("dialog[open]").count(), 0);
});

sandboxTest("Escape followed by Tab leaves the editor, and Tab moves past it until it is used", async ({ page }) => {
  const hasFocus = () => page.evaluate(() => document.activeElement.localName === "code-editor");
  await code(page).fill("a");
  await code(page).select(0);
  for (const [key, isInside] of [["Escape", true], ["Tab", false], ["Shift+Tab", true], ["Shift+Tab", false]]) {
    await page.keyboard.press(key);
    assert.equal(await hasFocus(), isInside, key);
  }
  await holds(page, "a");
});

sandboxTest("search and replace works, and typing in its fields does not trigger page shortcuts", async ({ page, expectAccessible }) => {
  await code(page).fill("tire tire");
  await code(page).press("ControlOrMeta+f");
  await page.keyboard.type("tire");
  await page.getByRole("textbox", { name: "Replace with" }).pressSequentially("true?");
  await expectAccessible({ include: "code-editor" });
  await button(page, "Replace all").click();
  await holds(page, "true? true?");
  await page.keyboard.press("Escape");
});

sandboxTest("New creates a skeleton that runs, and undo does not restore the previous program", async ({ page }) => {
  await code(page).fill("// Mine");
  await button(page, "New").click();
  await says(page, HELD);
  await code(page).press("ControlOrMeta+z");
  assert.equal(await code(page).text(), SKELETON);
  assert.equal(await page.locator(".program-verdict .warns").count(), 0);
});

sandboxTest("several errors are marked at once, including those mentioned in help text", async ({ page }) => {
  await code(page).fill("😀 one\nfine\n😀 two\nthree");
  await says(page, "Line 1:");
  const mistakes = [{ line: 1, column: 3, what: "", help: "`two` (line 3), `gone` (line 99)" }, { line: 4, column: 0, what: "", help: "" }];
  await page.locator("code-editor").evaluate((editor, json) => (editor.dataset.mistakes = json), JSON.stringify(mistakes));
  assert.deepEqual([await code(page).lines("failed"), await code(page).wrong()], [[1, 3, 4], ["one", "two"]]);
});

sandboxTest("completion offers the documented net API and the program's own fields, methods and variants", async ({ page }) => {
  const text = SKELETON.replace("heard: usize,", "heard: usize, disk: Disk,").replace("Hello,", "Hello, Ask { term: u64 },") + "#[derive(Default)]\nstruct Disk { term: u64 }\n";
  const at = text.indexOf("match message");
  const offered = () => page.locator(".cm-completionLabel").allTextContents();
  const type = async (keys) => {
    await code(page).fill(text);
    await code(page).select(at, at);
    await page.keyboard.type(keys);
  };
  for (const [keys, names] of [
    ["self.", ["heard", "disk", "start", "message", "timer"]],
    ["self.disk.", ["term"]],
    ["Message::", ["Hello", "Ask"]],
    ["net.sen", ["send", "send_all", "send_others"]],
  ]) {
    await type(keys);
    await eventually.deepEqual(offered, names, keys);
  }
  await page.getByRole("option", { name: "send_others(message)" }).click();
  await holds(page, text.replace("match message", "net.send_others$&"));
});

sandboxTest("the reference panel shows the manual's tables, and stays open during typing", async ({ page, expectAccessible }) => {
  await button(page, "What can I write?").click();
  const reference = page.getByRole("complementary", { name: "What can I write?" });
  for (const name of ["random(n)", "// ends: 5 s"]) await reference.getByRole("cell", { name, exact: true }).waitFor();
  await code(page).box.click();
  await code(page).fill(SKELETON);
  await says(page, HELD);
  await expectAccessible({ include: "aside, [role=complementary]" });
  await reference.press("Escape");
  await reference.waitFor({ state: "hidden" });
});

sandboxTest("the divider moves by mouse and keyboard, and its position survives a reload", async ({ page }) => {
  const divider = page.getByRole("separator", { name: "Width of the editor" });
  const width = async () => (await page.locator(".program-text").boundingBox()).width;
  const isNear = (wanted) => eventually.ok(async () => Math.abs((await width()) - wanted) < 2, `${wanted} px`);
  const [usual, { x, y }] = [await width(), await divider.boundingBox()];
  await page.mouse.move(x + 10, y + 100);
  await page.mouse.down();
  await page.mouse.move(x + 210, y + 100);
  await page.mouse.up();
  await isNear(usual + 200);
  await divider.press("Home");
  await divider.press("ArrowRight");
  await isNear(0.27 * 1440);
  await page.reload();
  await isNear(0.27 * 1440);
  await divider.dblclick();
  await isNear(usual);
});

sandboxTest("an excerpt is syntax-highlighted and not parsed as HTML", { hash: "#ntp", waitFor: ".excerpt" }, async ({ page }) => {
  await page.locator(".excerpt span[style]").first().waitFor();
  const made = await page.evaluate(() => {
    const excerpt = document.body.appendChild(Object.assign(document.createElement("code-excerpt"), { textContent: "let a = 1;\n<b>" }));
    return [excerpt.textContent, excerpt.querySelector("b"), excerpt.firstChild.style.color];
  });
  assert.deepEqual(made, ["let a = 1;\n<b>", null, "var(--accent)"]);
});

const asMac = () => Object.defineProperty(navigator, "platform", { value: "MacIntel" });

pageTest("on a Mac both Cmd+Enter and Ctrl+Enter run the program", { ...SANDBOX, before: asMac }, async ({ page }) => {
  await code(page).fill("a");
  const editor = page.locator("code-editor");
  await editor.evaluate((it) => it.addEventListener("run", () => (it.runs = (it.runs ?? 0) + 1)));
  for (const [nth, key] of ["Meta+Enter", "Control+Enter"].entries()) {
    await code(page).press(key);
    assert.equal(await editor.evaluate((it) => it.runs), nth + 1, key);
  }
  assert.equal(await code(page).text(), "a");
});

pageTest("the textarea works before the editor loads, and the editor keeps its text and caret", BLANK, async ({ context, another }) => {
  const { promise: isWanted, resolve: deliver } = Promise.withResolvers();
  await context.route(/editor\.js/, (route) => isWanted.then(() => route.continue()));
  const page = await another({ hash: "#course" });
  await fromExercises(page, "Sandbox");
  const field = page.locator(".program textarea");
  await field.fill(SKELETON.replace("< nodes.len()", "< 1"));
  await says(page, "greeted twice");
  await button(page, "New").click();
  await eventually.equal(() => field.inputValue(), SKELETON);
  // Set the caret directly, because the shortcut for the start of a `textarea` differs on a Mac.
  await field.focus();
  await field.evaluate((it) => it.setSelectionRange(0, 0));
  await page.keyboard.type("// a");
  deliver();
  await code(page).box.waitFor();
  await page.keyboard.type("b");
  await holds(page, `// ab${SKELETON}`);
});

test("the editor bundle starts with the licence of each bundled package", () => {
  const [notice] = readFileSync(join(DIST, "editor.js"), "utf8").split("*/");
  const { dependencies } = JSON.parse(readFileSync(new URL("../../www/editor/package.json", import.meta.url), "utf8"));
  for (const words of [...Object.keys(dependencies), "style-mod", "Permission is hereby granted"]) assert.ok(notice.includes(words), words);
});
