/*! Tests commands from a host page to its iframe, using `examples/frame` on a separate server. */

import assert from "node:assert/strict";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ALL, BLANK, pageTest } from "./harness.mjs";
import { MOUNT, serve } from "./serve.mjs";
import { until } from "./words.mjs";

/** Opens the example from another origin, after inserting the site's URL as the example's comment instructs. */
async function example({ page, allow, url, t }) {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-host-"));
  cpSync(new URL("../../examples/frame", import.meta.url), folder, { recursive: true });
  const file = join(folder, "index.html");
  writeFileSync(file, readFileSync(file, "utf8").replace("http://127.0.0.1:8080/", new URL(MOUNT, url).href));
  const server = await serve(folder);
  t.after(() => server.close().then(() => rmSync(folder, { recursive: true })));
  assert.notEqual(server.origin, new URL(url).origin);
  allow(server.origin);
  await page.goto(server.origin + MOUNT);
  const at = (text) => page.getByRole("status").getByText(text, { exact: true }).waitFor();
  await at("thruster/silence");
  const send = (...commands) => page.evaluate((all) => all.forEach((lightcone) => frames[0].postMessage({ lightcone }, "*")), commands);
  return { at, send, frame: page.frameLocator("iframe"), press: (name) => page.getByRole("button", { name }).click() };
}

const options = { ...BLANK, guided: true };

pageTest("the example opens a lesson, steps, and sets a switch", options, async (open) => {
  const { at, press, frame, send } = await example(open);
  await press("Forward");
  await at("thruster/retry");
  await press("Back");
  await at("thruster/silence");
  await press("Fallacies");
  await at("fallacies/double-charge");
  await frame.getByRole("heading", { name: "Make Ann pay twice, and get nothing." }).waitFor();
  await press("Let an attacker in");
  await frame.locator(".stage-caption", { hasText: "Ann paid twice." }).waitFor();

  // The last two commands arrive before the lesson has loaded.
  await send({ open: "#herd" }, { step: 1 }, { step: "summary" });
  await at("herd/summary");
  await send({ open: "timeouts/start/show" });
  await frame.locator(".is-lecture").waitFor();

  await open.page.evaluate(() => addEventListener("message", ({ data }) => (document.title = data.lightcone.screen)));
  await send({ open: "home/debris" }, { set: { latency: "broken" } });
  await frame.locator(".is-framed .debris-caption", { hasText: "Draco is hit." }).waitFor();
  await until(async () => (await open.page.title()) === "lab", "the host is told of the Lab");
  await send({ open: "home/crdt" }, { set: { reliable: "broken", "reliable.loss": "100%" } });
  await frame.locator(".is-framed .stage-caption", { hasText: "Convergence is blocked" }).waitFor();
});

if (ALL) pageTest("a frame opened with a shared-run link can still open a lesson", options, async (open) => {
  const { at, send, frame } = await example(open);
  const link = readFileSync(new URL("../golden/links.txt", import.meta.url), "utf8").match(/#v2:\S+/)[0];
  await open.page.locator("iframe").evaluate((frame, src) => (frame.src = src), `${new URL(MOUNT, open.url)}?embed=1${link}`);
  await frame.locator(".say > h1").waitFor();
  await send({ open: "thruster/keys" });
  await at("thruster/keys");
  await frame.getByRole("heading", { name: /^How should Vega answer/ }).waitFor();
});

pageTest("a frame notifies its host when every step is done", { ...options, released: ["thruster"] }, async (open) => {
  const { at, send, frame } = await example(open);
  await send({ open: "thruster/start/show" });
  await frame.locator(".is-lecture").click({ position: { x: 4, y: 4 } });
  const ids = ["silence", "retry", "keys", "key-window", "write-order", "overwrite", "condition"];
  for (const id of ids) {
    await at(`thruster/${id}`);
    await open.page.keyboard.press("PageDown");
    await frame.locator(".next").waitFor({ state: "attached" });
    await open.page.keyboard.press("PageDown");
  }
  await at("thruster/summary: the lesson is done");
});

pageTest("an invalid command returns an error and changes nothing, and only the parent's commands are accepted", { ...options, released: ["fallacies"] }, async (open) => {
  const { page } = open;
  const { at, send, frame } = await example(open);
  await send({ open: "fallacies/pay-twice" });
  await at("fallacies/pay-twice");
  for (const [command, error] of [
    [null, /Send one of the commands “open”, “step” or “set”/],
    [{ open: "The Moon" }, /no lesson “The Moon”/],
    [{ open: "thruster", step: 2 }, /Send one of the commands/],
    [{ step: 99 }, /no step “99”.*pay-twice/],
    [{ open: "fallacies/luck" }, /no step “luck”/],
    [{ set: "secure" }, /The “set” command needs an object/],
    [{ set: { secure: true } }, /`held` or `broken`/],
    [{ set: { secure: "broken", luck: "held" } }, /"luck"/],
    [{ set: { secure: "broken", "fallacies.timeout": "soon" } }, /"soon"/],
  ]) {
    await send(command);
    await until(async () => error.test(await page.getByRole("alert").textContent()), `${JSON.stringify(command)} is refused`);
  }
  await frame.getByRole("heading", { name: "Make Ann pay twice." }).waitFor();

  // If the sibling frame's command were accepted, the host's command would step back from the summary instead.
  await page.evaluate(() => document.body.append(document.createElement("iframe")));
  await page.frames().at(-1).evaluate(() => parent.frames[0].postMessage({ lightcone: { step: "summary" } }, "*"));
  await send({ step: "-1" });
  await at("fallacies/delay");
});
