// Turns rustdoc's JSON of a release into Rust code that uses each public item with its types, one item a line.
// A later version keeps the API if that code still compiles. docs/internals/testing.md has the command.
import { readFileSync } from "node:fs";
import { RustWriter, Unnameable, variantOf } from "./rust-writer.js";

const { root, index, paths } = JSON.parse(readFileSync(process.argv[2], "utf8"));

/** Traits that the compiler implements, and that stable Rust cannot name or that users do not rely on. */
const UNCHECKED = /^(StructuralPartialEq|TrivialClone|Freeze|Unpin|UnsafeUnpin|(Ref)?UnwindSafe)$/;

/** @type {string[]} */
const lines = [];
/** The first public path of each item, by its id. @type {Map<number, string>} */
const names = new Map();
const writerFor = (self = "") => new RustWriter(names, paths, self);

/** Records the public paths in a module. @param {any} module @param {string} prefix */
function walk(module, prefix) {
  for (const item of module.inner.module.items.map((/** @type {number} */ id) => index[id])) {
    const { use } = item.inner;
    const target = use ? index[use.id] : item;
    if (use?.is_glob) {
      walk(target, prefix);
      continue;
    }
    const path = `${prefix}::${use?.name ?? item.name}`;
    lines.push(`use ${path} as _;`);
    if (target && !names.has(target.id)) names.set(target.id, path);
    if (target?.inner.module) walk(target, path);
  }
}

/** Adds a line, unless it needs a type that has no public path. @param {string} what @param {() => string} write */
function add(what, write) {
  try {
    lines.push(`const _: () = { ${write()} };`);
  } catch (error) {
    if (!(error instanceof Unnameable)) throw error;
    lines.push(`// ${what} is not checked: ${error.message}`);
  }
}

/**
 * Uses a function, a constant or an associated type.
 * @param {any} item @param {string} path @param {RustWriter} writer @param {any[]} outer the generics around it
 */
function addUse(item, path, writer, outer) {
  const [kind, it] = variantOf(item.inner);
  add(path, () => {
    if (kind === "assoc_type") return `${writer.head("f", [...outer, it.generics], `_: &${path}`)} {}`;
    if (kind !== "function")
      return `${writer.head("f", outer)} { let _: ${writer.type(it.type)} = ${path}; }`;
    const inputs = /** @type {[string, any][]} */ (it.sig.inputs);
    const parameters = inputs.map(([, type], k) => `a${k}: ${writer.type(type)}`).join(", ");
    const call = `${path}::<${writer.typeNames(it.generics)}>(${inputs.map((_, k) => `a${k}`).join(", ")})`;
    const output = it.sig.output ? writer.type(it.sig.output, true) : "()";
    return `${writer.head("f", [...outer, it.generics], parameters)} { let _: ${output} = ${call}; }`;
  });
}

/** @param {any} impl @param {string} path of the type or trait that lists it */
function addImpl(impl, path) {
  const { trait, generics, is_synthetic, is_negative, blanket_impl, items } = impl;
  if (blanket_impl || is_negative || (is_synthetic && generics.params.length > 0)) return;
  if (trait && UNCHECKED.test(paths[trait.id].path.at(-1))) return;
  if (!trait) {
    const self = writerFor().type(impl.for);
    for (const item of items.map((/** @type {number} */ id) => index[id]))
      addUse(item, `<${self}>::${item.name}`, writerFor(self), [generics]);
    return;
  }
  add(`An implementation of ${trait.path} at ${path}`, () => {
    const writer = writerFor(writerFor().type(impl.for));
    // A where clause cannot leave out a lifetime.
    const predicate = `${writer.self}: ${writer.path(trait)}`.replaceAll(/'_\b|(?<=&) /g, "'static ");
    const needs = writer.head("needs", [generics], "", predicate);
    return `${needs} {} ${writer.head("f", [generics])} { needs::<${writer.typeNames(generics)}>() }`;
  });
}

/**
 * Reads each public field. If users can build the value, also builds it: a new field would break their code.
 * @param {any} item a struct or a variant @param {string} path @param {RustWriter} writer @param {any} generics
 */
function addFields(item, path, writer, generics) {
  const [shape, it] = variantOf((item.inner.struct ?? item.inner.variant).kind);
  /** @type {(number | null)[]} */
  const ids = shape === "tuple" ? it : (it?.fields ?? []);
  const fields = ids.flatMap((id) => (id === null ? [] : [index[id]]));
  for (const { name, inner } of fields)
    add(`${path}.${name}`, () => {
      const body = `if let ${path} { ${name}: x, .. } = it { let _: &${writer.type(inner.struct_field)} = x; }`;
      return `${writer.head("f", [generics], `it: &${writer.self}`)} { ${body} }`;
    });
  if (ids.includes(null) || it?.has_stripped_fields || isOpen(item)) return;
  const values = fields.map(({ name }) => `${name}: panic!()`).join(", ");
  add(path, () => `${writer.head("f", [generics])} { let _: ${writer.self} = ${path} { ${values} }; }`);
}

const isOpen = (/** @type {any} */ item) => item.attrs.includes("non_exhaustive");

/** @param {any} item @param {string} path */
function addType(item, path) {
  const { generics, variants, has_stripped_variants } = item.inner.struct ?? item.inner.enum;
  const writer = writerFor(`${path}<${generics.params.map((/** @type {any} */ it) => it.name).join(", ")}>`);
  if (!variants) return addFields(item, path, writer, generics);
  for (const id of variants) addFields(index[id], `${path}::${index[id].name}`, writer, generics);
  if (isOpen(item) || has_stripped_variants) return;
  const arms = variants.map((/** @type {number} */ id) => `${path}::${index[id].name} { .. } => {}`);
  add(path, () => `${writer.head("f", [generics], `it: ${writer.self}`)} { match it { ${arms.join(" ")} } }`);
}

/** @param {any} trait @param {string} path */
function addTrait({ generics, items }, path) {
  const bound = `${path}<${generics.params.map((/** @type {any} */ it) => it.name).join(", ")}>`;
  const self = { params: [{ name: `This: ${bound}`, kind: { type: { bounds: [] } } }], where_predicates: [] };
  for (const id of items)
    addUse(index[id], `<This as ${bound}>::${index[id].name}`, writerFor("This"), [generics, self]);
}

walk(index[root], "synod");
const impls = new Map();
for (const [id, path] of names) {
  const item = index[id];
  const [kind, it] = variantOf(item.inner);
  if (kind === "function" || kind === "constant") addUse(item, path, writerFor(), []);
  if (kind === "struct" || kind === "enum") addType(item, path);
  if (kind === "trait") addTrait(it, path);
  for (const impl of it.impls ?? it.implementations ?? []) impls.set(impl, path);
}
for (const [id, path] of impls) addImpl(index[id].inner.impl, path);
let code = ["#![allow(warnings)]", ...lines].join("\n");
// A type such as `Invalid<VALUE>` names a private constant. Users write its alias.
for (const [id, path] of names) {
  const type = index[id].inner.type_alias?.type;
  if (type?.resolved_path?.args?.angle_bracketed.args.some((/** @type {any} */ arg) => arg.const))
    code = code.replaceAll(writerFor().type(type), path);
}
console.log(code);
