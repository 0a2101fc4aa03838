/*! Serves lessons as they were released, so that a test of a mechanism outlasts edits of the course. */

import { fileURLToPath } from "node:url";

const FOLDER = new URL("../../www/editions/9f2a4489/", import.meta.url);

/**
 * Gives a profile's pages the released files of these lessons in place of the present ones.
 *
 * @param {import("playwright-core").BrowserContext} context
 * @param {string[]} ids
 */
export async function serveReleased(context, ids) {
  for (const id of ids) {
    const path = fileURLToPath(new URL(`${id}.md`, FOLDER));
    await context.route((url) => url.pathname.endsWith(`/lessons/${id}.md`), (route) => route.fulfill({ path }));
  }
}
