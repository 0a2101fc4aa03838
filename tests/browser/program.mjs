/*! Starts `lightcone serve` for a test. */

import { spawn } from "node:child_process";
import { createInterface } from "node:readline";

/**
 * Runs `serve` on a free port until the test ends.
 *
 * @param {import("node:test").TestContext} t
 * @param {string} program
 * @param {string} cwd
 * @param {string[]} options
 * @returns {Promise<string>} the origin that the program prints
 */
export async function startServing(t, program, cwd, ...options) {
  const server = spawn(program, ["serve", "--port", "0", ...options], { cwd, stdio: ["ignore", "pipe", "inherit"] });
  t.after(() => server.kill());
  for await (const line of createInterface(server.stdout)) {
    const origin = /http:\/\/127\.0\.0\.1:\d+/.exec(line);
    if (origin) return origin[0];
  }
  throw new Error("`lightcone serve` ended without naming an address");
}
