/*! Tests Draw: editing with mouse, touch and keyboard, exports and URLs. */

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { code } from "./editor.mjs";
import { EXTENDED, firstUnlessExtended } from "./extended.mjs";
import { ALL, journey, pageTest } from "./harness.mjs";
import { choose, finger, grid, mouse, openSource, source } from "./sketch.mjs";
import { button, copied, dialog, eventually, until } from "./words.mjs";

const DRAW = { guided: true, hash: "#draw", waitFor: ".sketch .lane" };
const PHONE = { ...DRAW, viewport: { width: 390, height: 844 }, touch: true };

/** Waits until the events and arrows have these names. */
function shows(page, ...names) {
  const shown = async () => (await page.locator(".sketch :is(.event, .arrow) title").allTextContents()).sort().join("; ");
  return eventually.equal(shown, names.sort().join("; "));
}

async function clear(page) {
  await page.locator("#boot").waitFor({ state: "detached" });
  await button(page, "Clear").click();
  await shows(page);
  return grid(page);
}

async function type(page, text) {
  await page.locator(".draw-actions input:focus").waitFor();
  await page.keyboard.type(`${text}\n`);
}

const then = journey("drawing", { ...DRAW, permissions: ["clipboard-read", "clipboard-write"] });

for (const [device, register, options] of firstUnlessExtended([[finger, pageTest, PHONE], [mouse, then, {}]])) {
  register(`a ${device.name} can draw, move, rename and delete, and timestamps update during a drag`, options, async ({ page, expectAccessible }) => {
    const [at, { tap, drag }] = [await clear(page), await device(page)];
    const message = ["a on P, 1 0 0", "Message from a to b"];
    await drag(at(0, 1), at(1, 5));
    await tap(at(1, 2));
    await shows(page, ...message, "c on Q, 0 1 0", "b on Q, 1 2 0");
    await drag(at(1, 2), at(1, 8), () => shows(page, ...message, "b on Q, 1 1 0", "c on Q, 1 2 0"));
    await drag(at(2, 9), at(0, 6));
    await page.getByText(/must arrive after it is sent/).waitFor();
    await tap(at(1, 8));
    if (EXTENDED || device === finger) await expectAccessible(EXTENDED ? {} : { include: ".draw-actions" });
    await button(page, "Rename").click();
    await type(page, "<z>");
    await drag(at(0.75, 4), at(2, 6));
    await tap(at(1, 8));
    await button(page, "Delete").click();
    await shows(page, ...message, "b on R, 1 0 1");
    for (const name of ["Undo", "Undo", "Redo"]) await button(page, name).click();
    await page.reload();
    await shows(page, ...message, "b on R, 1 0 1", "<z> on Q, 0 1 0");
    await page.locator("#boot").waitFor({ state: "detached" });
    for (const [lane, column, action] of [[0.4, 2, "Mark as lost"], [0, 1, "Crash"], [0, 2, "Restart"]]) {
      // Measure the grid again, because a label widens the columns on a phone.
      await tap((await grid(page))(lane, column));
      await button(page, action).click();
      await button(page, action).waitFor({ state: "hidden" });
    }
    await shows(page, "a on P, 1 0 0", "Message from a, lost on its way to R", "b on P, crashes, 2 0 0", "c on P, restarts, 3 0 0", "<z> on Q, 0 1 0");
  });
}

then("the keyboard can draw, move, label and drop a message", { alone: true }, async ({ page }) => {
  await clear(page);
  const press = async (keys) => {
    for (const key of keys.split(" ")) await page.locator(".sketch").press(key);
  };
  await press("m ArrowDown ArrowRight ArrowRight m g ArrowDown Enter a l");
  await type(page, "hi");
  await shows(page, "a on P, 1 0 0", "b on R, 1 0 1", "Message from a to b: hi");
  await press("x");
  await shows(page, "a on P, 1 0 0", "Message from a, lost on its way to R: hi");
  await press("Control+z Delete");
  await shows(page, "a on P, 1 0 0", "b on R, 0 0 1");
});

then("exported files and links preserve the black-and-white setting", { alone: true }, async ({ page, another }) => {
  await mouse(page).tap((await clear(page))(1, 3));
  await choose(page, "Export", "In black and white");
  const saved = async (item) => {
    const [download] = await Promise.all([page.waitForEvent("download"), choose(page, "Export", item)]);
    return readFile(await download.path(), "latin1");
  };
  const file = await saved("Download SVG");
  assert.deepEqual(new Set(file.match(/#[\da-f]{6}/g)), new Set(["#000000", "#ffffff"]));
  const event = await page.locator(".sketch .event title").textContent();
  assert.ok(file.includes(`<title>${event}</title>`), "the file has the event");
  assert.equal((await saved("Download PNG")).slice(1, 4), "PNG");
  await choose(page, "Export", "Share or embed");
  const { hash } = new URL(await copied(page));
  await clear(page);
  const linked = await another({ ...DRAW, hash });
  await shows(linked, "a on Q, 0 1 0");
  assert.equal(await linked.locator(".lane-name rect").first().getAttribute("fill"), "var(--panel)");
  await linked.close();
});

then("Draw has its own URL, and both the browser's Back button and Leave Draw exit it", { hash: "#thruster/2", waitFor: "#step-heading" }, async ({ page }) => {
  await page.waitForURL(/#thruster\/retry$/);
  const view = page.getByRole("main", { name: "Draw" });
  await page.evaluate(() => (location.hash = "#draw"));
  await view.waitFor();
  await choose(page, "More", "Open a log");
  await dialog(page, "Open a log").waitFor();
  await page.keyboard.press("Escape");
  await view.waitFor();
  assert.match(page.url(), /#draw$/);
  await button(page, "Share").click();
  assert.match(await page.getByRole("textbox", { name: "Link" }).inputValue(), /#figure=/);
  await page.keyboard.press("Escape");
  await page.goBack();
  await view.waitFor({ state: "hidden" });
  assert.match(page.url(), /#thruster\/retry$/);
  await page.goForward();
  await choose(page, "More", "Leave Draw");
  await until(() => /#thruster\/retry$/.test(page.url()), "the lesson's address is back");
});

then("timestamped log lines are drawn as messages", { hash: "#draw", waitFor: ".sketch .lane" }, async ({ page }) => {
  await (await openSource(page)).fill("10:00:01.100 a -> b: INVITE\n10:00:01.200 b -> a: OK");
  await eventually.equal(() => page.locator(".sketch .arrow").count(), 2);
});

/** Pastes `text` outside any input field or, if `name` is given, drops it as a file with that name. */
function give(page, text, name) {
  return page.evaluate(([text, name]) => {
    const data = new DataTransfer();
    if (name) data.items.add(new File([text], name));
    else data.setData("text/plain", text);
    const event = name ? new DragEvent("drop", { dataTransfer: data }) : new ClipboardEvent("paste", { clipboardData: data });
    document.dispatchEvent(event);
  }, [text, name]);
}

const thenImport = journey("importing", DRAW);

thenImport("pasted sentences and a dropped log are drawn and saved, but text that nothing reads is not", async ({ page }) => {
  const [events, report] = [page.locator(".sketch .event"), page.locator(".draw-report")];
  const sentences = "P1 sends message m1 to P2\nP2 receives m1\nP2 sends message m2 to P1\nP1 receives m2";
  const log = 'a {"a":1}\nasks\nb {"a":1, "b":1}\nhears\nb {"a":1, "b":2}\nworks\n';
  await page.locator("#boot").waitFor({ state: "detached" });
  await give(page, sentences);
  await eventually.equal(() => events.count(), 4);
  await give(page, log, "run.log");
  await eventually.equal(() => events.count(), 3);
  await give(page, "Dear all,\nsee you on Monday.");
  await page.locator("#figure-mistakes .quote").first().waitFor();
  await eventually.deepEqual(() => saved(page), [sentences, log].toSorted());
  await button(page, "Undo").click();
  await eventually.match(() => report.innerText(), /Imported as a log \(ShiViz/);
});

thenImport("a text over 1 MiB is refused with a message, and the figure stays", { alone: true }, async ({ page }) => {
  await page.locator("#boot").waitFor({ state: "detached" });
  const notice = () => page.locator(".draw-notice").textContent();
  for (const name of [undefined, "large.mmd"]) {
    await give(page, `A -> B: ${name ? "drop" : "paste"}`);
    await eventually.equal(notice, "");
    await give(page, `sequenceDiagram\n${"A->>B: ask\n".repeat(110_000)}`, name);
    await eventually.match(notice, /larger than 1 MiB/);
    await eventually.equal(() => page.locator(".sketch .event").count(), 2);
  }
});

thenImport("pasted and dropped diagrams are drawn and saved, and a history can be checked for consistency", { alone: true }, async ({ page, expectAccessible }) => {
  const [events, report] = [page.locator(".sketch .event"), page.locator(".draw-report")];
  const mermaid = "sequenceDiagram\nloop <i id=x> daily\nA->>B: ask\nend";
  await page.locator("#boot").waitFor({ state: "detached" });
  await give(page, mermaid);
  await eventually.match(() => report.innerText(), /Imported from Mermaid.*is drawn once/s);
  await page.reload();
  await page.locator("#boot").waitFor({ state: "detached" });
  await eventually.equal(() => events.count(), 2);
  await give(page, "sequenceDiagram\nA=>B");
  await eventually.match(() => report.innerText(), /^line 2/);
  await button(page, "Undo").click();
  await eventually.equal(() => source(page), mermaid);
  await give(page, `\`\`\`mermaid\n${mermaid}\n\`\`\`\n\`\`\`plantuml\nA -> B ++: ask\nreturn answer\n\`\`\``, "notes.md");
  await report.getByRole("combobox").selectOption("1");
  await eventually.equal(() => events.count(), 4);
  await page.reload();
  await page.locator("#boot").waitFor({ state: "detached" });
  await eventually.equal(() => report.getByRole("combobox").inputValue(), "1");
  await expectAccessible({ include: ".draw-report" });
  await give(page, "A: W(x)1 from 0 to 3\nB: R(x)0 from 4 to 5");
  await button(page, "Check consistency").click();
  await eventually.match(() => page.locator(".log-levels").innerText(), /Linearizable\s+✗.*Sequential\s+✓/s);
});

thenImport("a chosen branch survives a reload, a link and a run", { hash: "#draw", waitFor: ".sketch .lane" }, async ({ page, another }) => {
  const text = "sequenceDiagram\nA->>B: ask\nalt cached\nB-->>A: old\nelse not cached\nB->>C: read\nopt audited\nC->>C: log\nend\nend\n";
  const menu = (of) => of.getByRole("combobox", { name: "Branch of the block on line 3" });
  await page.locator("#boot").waitFor({ state: "detached" });
  await give(page, text);
  await eventually.equal(() => page.locator(".draw-branches select").count(), 2);
  await menu(page).selectOption({ label: "cached" });
  await eventually.equal(() => page.locator(".sketch .event").count(), 4);
  await page.reload();
  await eventually.equal(() => menu(page).inputValue(), "0");
  await button(page, "Share").click();
  const link = dialog(page, /^Share: /).getByRole("textbox", { name: "Link", exact: true });
  const other = await another({ hash: new URL(await link.inputValue()).hash });
  await eventually.equal(() => menu(other).inputValue(), "0");
  await button(other, "Run").click();
  await button(other, "Edit drawing").click();
  await eventually.equal(() => menu(other).inputValue(), "0");
  await openSource(other);
  assert.equal(await source(other), text);

  // A branch that is chosen in the Lab is saved too.
  await page.keyboard.press("Escape");
  await button(page, "Run").click();
  await page.locator(".diagram-assumptions select").first().selectOption({ label: "not cached" });
  await page.evaluate(() => (location.hash = "#draw"));
  await eventually.equal(() => menu(page).inputValue(), "1");
  await page.reload();
  await eventually.equal(() => menu(page).inputValue(), "1");
});

/** Returns the sorted texts of the saved diagrams, without duplicates. */
const saved = (page) => page.evaluate(() => {
  const drafts = Object.entries(localStorage).filter(([key]) => key.startsWith("lightcone-figure-"));
  return [...new Set(drafts.map(([, stored]) => stored.split("\n").slice(2).join("\n")))].sort();
});

pageTest("no figure is lost to a second tab, a link, Clear or a full storage", DRAW, async ({ page, another }) => {
  const count = (tab, what, n) => eventually.equal(() => tab.locator(`.sketch .${what}`).count(), n);
  const other = await another(DRAW);
  await button(page, "+ Lane").click();
  await button(other, "+ Lane").dblclick();
  await count(other, "lane", 5);
  await other.close();
  await page.evaluate(() => (location.hash = "#practice/lamport/9"));
  // Draw would show the answer, so it is offered only afterwards.
  await button(page, "Answer").waitFor();
  assert.equal(await button(page, "Open in the diagram editor").count(), 0);
  await button(page, "Answer").click();
  await button(page, "Open in the diagram editor").click();
  await button(page, "+ Cut").click();
  await clear(page);
  await button(page, "+ Lane").click();
  await button(page, "Your diagrams").click();
  const names = async () => (await page.getByRole("menuitem").allTextContents()).slice(1).map((name) => name.replace(/ · [^·]*$/, ""));
  await eventually.deepEqual(names, ["Diagram with lanes P, Q, R, S (events: 0)", "Diagram with lanes P, Q, R (events: 10)", "Diagram with lanes P, Q, R, S, T (events: 9)", "Diagram with lanes P, Q, R, S (events: 9)"]);
  await page.getByRole("menuitem").last().click();
  await count(page, "event", 9);

  await page.evaluate(() => {
    localStorage.filler = "";
    for (let size = 1 << 23; size > 0; size >>= 1) {
      try {
        localStorage.filler += "x".repeat(size);
      } catch {
        // A smaller piece may fit.
      }
    }
  });
  await button(page, "+ Lane").dblclick();
  const notice = page.getByRole("alert").getByText(/storage is full.*Use “Export” to save the diagram/);
  await notice.waitFor();
  await page.reload();
  await count(page, "lane", 6);
  await notice.waitFor();
  await page.evaluate(() => localStorage.removeItem("filler"));
  await button(page, "+ Lane").click();
  await eventually.ok(() => page.evaluate(() => Object.values(localStorage).some((text) => text.includes("P, Q, R, S, T, U, V"))));
});

pageTest("a paste into the text edits a diagram with a few lines, and never replaces it with another", PHONE, async ({ page }) => {
  const [own, editor] = ["lanes P, Q\nP -> Q: one\nQ -> P: two", code(page)];
  const mermaid = (label) => `sequenceDiagram\nA->>B: ${label}\n`;
  const expected = [`${own}\nP -> Q: three`];
  const keeps = async (...more) => {
    expected.push(...more);
    await eventually.deepEqual(() => saved(page), expected.toSorted());
  };
  await openSource(page);
  await editor.fill(own);
  await editor.paste("\nP -> Q: three");
  await keeps();
  await editor.paste(mermaid("appended"));
  await keeps(mermaid("appended"));
  await eventually.equal(() => editor.text(), mermaid("appended"));
  await editor.fill(mermaid("selected"));
  await keeps(mermaid("selected"));
  // A phone's keyboard inserts the clipboard without a paste event.
  await editor.select(0);
  await editor.press("Backspace");
  await page.keyboard.insertText(mermaid("erased"));
  await keeps(mermaid("erased"));
  await button(page, "Undo").click();
  await editor.fill("flowchart TD\nA --> B");
  await page.locator(".draw-report .is-bad").waitFor();
  await page.reload();
  await page.locator(".draw-report .is-bad").waitFor();
  await keeps();
});

pageTest("a saved diagram can be renamed and deleted", DRAW, async ({ page, expectAccessible }) => {
  const [first, second] = ["A -> B: first", "C -> D: second"];
  const sheet = dialog(page, "Your diagrams");
  const row = (nth) => sheet.getByRole("listitem").nth(nth);
  await page.locator("#boot").waitFor({ state: "detached" });
  await give(page, first);
  await eventually.deepEqual(() => saved(page), [first]);
  await give(page, second);
  await choose(page, "Your diagrams", "Rename or delete…");
  await row(0).getByRole("textbox").fill("<b>Week 3");
  page.once("dialog", (asked) => asked.accept());
  await button(row(1), "Delete").dblclick();
  await row(1).getByText("Deleted").waitFor();
  assert.equal((await saved(page)).length, 1);
  await expectAccessible({ include: "dialog[open]" });
  await page.keyboard.press("Escape");
  await button(page, "+ Lane").click();
  await page.reload();
  await page.locator("#boot").waitFor({ state: "detached" });
  await button(page, "Your diagrams").click();
  const names = async () => (await page.getByRole("menuitem").allTextContents()).slice(1).map((name) => name.split(" · ")[0]);
  await eventually.deepEqual(names, ["<b>Week 3"]);
  await page.keyboard.press("Escape");
  await openSource(page);
  assert.doesNotMatch(await source(page), /Week/);
});

if (ALL) pageTest("a figure opened as a run keeps its Lamport timestamps", DRAW, async ({ page }) => {
  await page.locator("#boot").waitFor({ state: "detached" });
  await choose(page, "Timestamps", "Lamport");
  await page.evaluate(() => {
    const { fillText } = CanvasRenderingContext2D.prototype;
    globalThis.written = new Set();
    CanvasRenderingContext2D.prototype.fillText = function (words, ...where) {
      globalThis.written.add(words);
      return fillText.call(this, words, ...where);
    };
  });
  await (await openSource(page)).fill("a does\n".repeat(6) + "a -> b +2");
  await eventually.equal(() => page.locator(".sketch .event").count(), 8);
  await choose(page, "More", "Inspect as a log");
  await until(() => page.evaluate(() => globalThis.written.has("8")), "the arrival's Lamport stamp is painted");
  await eventually.doesNotMatch(() => page.url(), /#draw/);
});
