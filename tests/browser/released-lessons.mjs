/*! Serves lessons as they were released, so that edits to the course do not break tests of the page's features. */

import { fileURLToPath } from "node:url";

const FOLDER = new URL("../../www/editions/", import.meta.url);

/**
 * Serves the released editions of the named lessons to `context` instead of the current ones.
 *
 * @param {import("playwright-core").BrowserContext} context
 * @param {string[]} names Each is `RELEASE/ID`, or an id for the release `9f2a4489`.
 */
export async function serveReleased(context, names) {
  for (const name of names) {
    const [id, release = "9f2a4489"] = name.split("/").reverse();
    const path = fileURLToPath(new URL(`${release}/${id}.md`, FOLDER));
    await context.route((url) => url.pathname.endsWith(`/lessons/${id}.md`), (route) => route.fulfill({ path }));
  }
}
