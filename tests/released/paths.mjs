// Prints the paths of the crate `lightcone` that are not `#[doc(hidden)]`, sorted and one per line. Methods, fields and
// variants are listed only under their type's preferred path. `xtask/src/checks/facade.rs` compares the output with the
// golden list.
//
//     node tests/released/paths.mjs DIRECTORY_WITH_THE_JSON

import process from "node:process";
import { isHidden, readFacade, tagged } from "./facade.mjs";

/** Yields the paths of an item's fields, variants and associated items. */
function* membersOf(crate, item, path) {
  const visible = (ids) => (ids ?? []).map((id) => crate.index[id]).filter((it) => it && !isHidden(it));
  const [kind, it] = tagged(item.inner);
  if (kind === "struct" || kind === "variant") {
    const [, shape] = tagged(it.kind);
    for (const { name } of visible(shape?.fields ?? shape)) yield `${path}.${name}`;
  }
  const inherent = visible(it.impls).filter(({ inner }) => !inner.impl.trait);
  const members = kind === "trait" ? it.items : [...(it.variants ?? []), ...inherent.flatMap(({ inner }) => inner.impl.items)];
  for (const member of visible(members)) {
    yield `${path}::${member.name}`;
    yield* membersOf(crate, member, `${path}::${member.name}`);
  }
}

const { all, preferred } = readFacade(process.argv[2], { withHidden: false });
const members = [...preferred.values()].flatMap(({ crate, item, path }) => [...membersOf(crate, item, path.join("::"))]);
const paths = new Set([...all.map(({ path }) => path.join("::")), ...members]);
process.stdout.write([...paths].sort().map((path) => `${path}\n`).join(""));
