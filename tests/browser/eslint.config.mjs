/*! ESLint's recommended rules for all JavaScript of the repository, except the files listed here.
 *
 * Patterns are relative to the repository's root, where `cargo xtask test --only javascript` runs ESLint.
 */

import js from "@eslint/js";
import globals from "globals";

// These files predate the lint. Add none.
const UNLINTED_TESTS = [
  "access", "all-lessons", "compare", "course", "exports", "frames", "guided", "hands", "harness", "judge",
  "lessons", "loading", "logs", "looks", "matrix", "measures", "mishaps", "orders", "page", "pictures",
  "presets", "script", "session", "smoke", "switches", "ways", "worlds", "write",
];
const UNLINTED_HELPERS = ["harness", "lines", "serve", "solutions", "waits", "words"];

export default [
  {
    ignores: [
      "**/target/",
      "www/my-course/",
      "www/start.js",
      ...UNLINTED_TESTS.map((name) => `tests/browser/${name}.test.mjs`),
      ...UNLINTED_HELPERS.map((name) => `tests/browser/${name}.mjs`),
    ],
  },
  js.configs.recommended,
  // Tests need the browser's globals too, for the functions that they run in the page.
  { ignores: ["xtask/**"], languageOptions: { globals: globals.browser } },
  { ignores: ["www/**"], languageOptions: { globals: globals.nodeBuiltin } },
];
