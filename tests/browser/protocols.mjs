/*! Lists the Lab's protocols. */

import { readFileSync } from "node:fs";

const LIST = readFileSync(new URL("../../src/course/protocols/catalogue.rs", import.meta.url), "utf8");

/** The protocols' IDs, in the gallery's order. */
export const PROTOCOL_IDS = [...LIST.matchAll(/^ {4}"([^"]+)"/gm)].map(([, id]) => id);
