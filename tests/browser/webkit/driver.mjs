/*! A minimal WebDriver client for WebKitGTK. Playwright drives only its own patched WebKit. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";

const MAX_WAIT = 120_000;

/** Polls `get` and returns its first truthy result. Throws after `MAX_WAIT` milliseconds. */
async function until(get, what) {
  for (const end = Date.now() + MAX_WAIT; Date.now() < end; await sleep(250)) {
    const value = await get();
    if (value) return value;
  }
  throw new Error(`never happened: ${what}`);
}

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return port;
}

/** Opens `url` in a new browser, which is closed at the end of the test `t`. */
export async function openInWebKit(t, url) {
  const port = await freePort();
  const driver = spawn("WebKitWebDriver", ["--host=127.0.0.1", `--port=${port}`], { stdio: "ignore" });
  let base = `http://127.0.0.1:${port}`;
  async function request(method, path, body) {
    const { value } = await (await fetch(base + path, { method, body: JSON.stringify(body) })).json();
    if (value?.error) throw new Error(`${value.error}: ${value.message}`);
    return value;
  }
  t.after(async () => {
    await request("DELETE", "").catch(() => {});
    driver.kill();
  });
  await until(() => request("GET", "/status").catch(() => false), "the driver's start");
  base += `/session/${(await request("POST", "/session", { capabilities: {} })).sessionId}`;
  await request("POST", "/url", { url });

  const evaluate = (script, ...args) => request("POST", "/execute/sync", { script: `return (${script})(...arguments)`, args });
  const waitFor = (script, ...args) => until(() => evaluate(script, ...args), `${script} with ${args}`);
  return {
    evaluate,
    waitFor,
    sees: (text) => waitFor((text) => document.body.innerText.includes(text), text),
    async press(text) {
      const find = (text) => [...document.querySelectorAll("button")].find((button) => button.checkVisibility() && button.innerText.includes(text));
      const [id] = Object.values(await waitFor(find, text));
      await request("POST", `/element/${id}/click`, {});
    },
  };
}
