/**
 * @file Code completion after `.` and `::`, based on the program's own types and the sandbox's API reference.
 *
 * A reference table whose first heading is a name in backticks, such as `net`, lists that name's members. Each code span
 * in the first column is a member, and the second column describes it.
 */

import { acceptCompletion, autocompletion } from "@codemirror/autocomplete";
import { rustLanguage } from "@codemirror/lang-rust";
import { syntaxTree } from "@codemirror/language";
import { keymap } from "@codemirror/view";

/** @typedef {import("@codemirror/autocomplete").Completion} Completion */
/** @typedef {import("@lezer/common").SyntaxNode} SyntaxNode */

/**
 * @param {DOMStringMap} data `reference` is Markdown, and is absent in an exercise. `types` holds a workload's types.
 * @returns {import("@codemirror/state").Extension}
 */
export function completion(data) {
  const override = [(/** @type {import("@codemirror/autocomplete").CompletionContext} */ context) => complete(context, data.reference ?? "", data.types ?? "")];
  return [autocompletion({ override, icons: false }), keymap.of([{ key: "Tab", run: acceptCompletion }])];
}

/**
 * @param {import("@codemirror/autocomplete").CompletionContext} context
 * @param {string} reference
 * @param {string} types
 */
function complete(context, reference, types) {
  const { state, pos } = context;
  const typed = context.matchBefore(/\w+(::|(\.\w+)*\.)\w*/);
  if (!typed || /Comment|String/.test(syntaxTree(state).resolveInner(pos, -1).name)) return null;
  const [owner, ...fields] = typed.text.split(/::|\./);
  const from = pos - (fields.pop() ?? "").length;
  // Blank out the unfinished expression, so that the parser does not treat the following code as part of it.
  const items = new Items(`${types}\n${state.sliceDoc(0, typed.from)}${" ".repeat(typed.text.length)}${state.sliceDoc(pos)}`);
  const type = owner.toLowerCase() === "self" ? items.implementedAt(types.length + 1 + pos) : owner;
  const own = typed.text.includes("::")
    ? [...items.variants(type), ...items.functions(type, false)]
    : items.members(fields.reduce((type, field) => items.typeOf(type, field), type));
  const options = own.length || fields.length ? own : listed(reference, owner, types !== "");
  // Options that match equally well stay in source order.
  return { from, options: options.map((option, nth) => ({ ...option, sortText: String(nth).padStart(4, "0") })), validFor: /^\w*$/ };
}

/**
 * Returns the members that the reference lists for `owner`.
 *
 * @param {string} reference
 * @param {string} owner
 * @param {boolean} hasWorkload Whether to include tables whose second heading mentions a workload.
 * @returns {Completion[]}
 */
function listed(reference, owner, hasWorkload) {
  const tables = reference.split(/\n\s*\n/).filter((block) => block.startsWith(`| \`${owner}\` |`)).map((table) => table.split("\n"));
  return tables.flatMap(([head, , ...rows]) => (hasWorkload || !head.includes("workload") ? rows : [])).flatMap((row) => {
    const [, names = "", meaning = ""] = row.split(/(?<!\\)\|/);
    const info = meaning.trim().replaceAll("`", "");
    return [...names.matchAll(/`(\w+)([^`]*)`/g)].map(([, label, detail]) => ({ label, detail, info }));
  });
}

/** The top-level structs, enums and `impl` blocks of a Rust program. */
class Items {
  /** @param {string} text */
  constructor(text) {
    this.text = text;
    const top = rustLanguage.parser.parse(text).topNode;
    this.all = children(top);
  }

  /** @param {SyntaxNode | null | undefined} node */
  source(node) {
    return node ? this.text.slice(node.from, node.to) : "";
  }

  /**
   * Returns the name of the type that an item declares or implements, without generic parameters.
   *
   * @param {SyntaxNode} item
   */
  nameOf(item) {
    const name = item.getChild("for")?.nextSibling ?? item.getChild("TypeIdentifier") ?? item.getChild("GenericType");
    return this.source(name).split("<")[0];
  }

  /** @param {number} place */
  implementedAt(place) {
    const item = this.all.findLast((item) => item.name === "ImplItem" && item.from <= place);
    return item ? this.nameOf(item) : "";
  }

  /**
   * Returns the `part` nodes in the bodies of a type's `kind` items, such as the variants of an enum.
   *
   * @param {string} type
   * @param {string} kind
   * @param {string} part
   */
  parts(type, kind, part) {
    const items = this.all.filter((item) => item.name === kind && this.nameOf(item) === type);
    return items.flatMap((item) => children(item.lastChild)).filter((node) => node.name === part);
  }

  /**
   * @param {SyntaxNode | null} name
   * @param {number} end End offset of the detail text that follows the name.
   * @returns {Completion}
   */
  option(name, end) {
    return { label: this.source(name), detail: this.text.slice(name?.to ?? end, end).replace(/\s+/g, " ") };
  }

  /** @param {string} type */
  variants(type) {
    return this.parts(type, "EnumItem", "EnumVariant").map((it) => this.option(it.getChild("Identifier"), it.to));
  }

  /** @param {string} type */
  fields(type) {
    return this.parts(type, "StructItem", "FieldDeclaration").map((it) => this.option(it.getChild("FieldIdentifier"), it.to));
  }

  /**
   * @param {string} type
   * @param {boolean} takeSelf
   */
  functions(type, takeSelf) {
    return this.parts(type, "ImplItem", "FunctionItem").flatMap((it) => {
      const parameters = it.getChild("ParamList");
      if (!parameters || Boolean(parameters.getChild("SelfParameter")) !== takeSelf) return [];
      const { label, detail } = this.option(it.getChild("BoundIdentifier"), parameters.to);
      return [{ label, detail: detail?.replace(/&?(mut )?self\b,? ?/, "") }];
    });
  }

  /** @param {string} type */
  members(type) {
    return [...this.fields(type), ...this.functions(type, true)];
  }

  /**
   * @param {string} type
   * @param {string} field
   */
  typeOf(type, field) {
    return /\w+/.exec(this.fields(type).find(({ label }) => label === field)?.detail ?? "")?.[0] ?? "";
  }
}

/**
 * Returns a node's children, stripped of attributes such as `#[derive(Clone)]`.
 *
 * @param {SyntaxNode | null} parent
 */
function children(parent) {
  const all = [];
  for (let node = parent?.firstChild; node; node = node.nextSibling) all.push((node.name === "AttributeItem" && node.lastChild) || node);
  return all;
}
