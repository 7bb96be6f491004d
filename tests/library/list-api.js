// Turns rustdoc's JSON of a release's crates into Rust code that uses each public item with its types, one item a line.
// A later version keeps the API if that code still compiles. docs/internals/testing.md has the command.
import { readFileSync } from "node:fs";
import { RustWriter, Unnameable, variantOf } from "./rust-writer.js";

const crates = process.argv.slice(2).map((file) => JSON.parse(readFileSync(file, "utf8")));

/** Traits that the compiler implements, and that stable Rust cannot name or that users do not rely on. */
const UNCHECKED = /^(StructuralPartialEq|TrivialClone|Freeze|Unpin|UnsafeUnpin|(Ref)?UnwindSafe)$/;

/** @type {string[]} */
const lines = [];
/** The first public path of each item of all crates, by the path of its definition. @type {Map<string, string>} */
const publicPaths = new Map();
/** The crate that is being listed. Its `names` have the first public path of each of its items, by id. */
let { index, paths, names } = crates[0];

const definitionOf = (/** @type {number} */ id) => paths[id]?.path.join("::");
const nameOf = (/** @type {number} */ id) => names.get(id) ?? publicPaths.get(definitionOf(id));
/** @param {string} [self] @param {string[]} [ownTypes] */
const writerFor = (self = "", ownTypes = []) => new RustWriter(nameOf, paths, self, ownTypes);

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
    const definition = definitionOf(use?.id ?? item.id);
    if (definition && !publicPaths.has(definition)) publicPaths.set(definition, path);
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
    const [prefix, suffix] = it.header.is_async ? ["async ", ".await"] : ["", ""];
    const head = writer.head("f", [...outer, it.generics], parameters);
    return `${prefix}${head} { let _: ${output} = ${call}${suffix}; }`;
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
function addTrait(trait, path) {
  const { generics, is_dyn_compatible } = trait;
  const items = trait.items.map((/** @type {number} */ id) => index[id]);
  const bound = `${path}<${generics.params.map((/** @type {any} */ it) => it.name).join(", ")}>`;
  const self = { params: [typeParameter(`This: ${bound}`)], where_predicates: [] };
  for (const item of items)
    addUse(item, `<This as ${bound}>::${item.name}`, writerFor("This"), [generics, self]);
  const isForAll = trait.implementations.some((/** @type {number} */ id) => index[id].inner.impl.for.generic);
  if (!isForAll) add(`An implementation of ${path}`, () => implementation(trait, items, bound));
  if (is_dyn_compatible && !items.some(({ inner }) => inner.assoc_type))
    add(`dyn ${path}`, () => `${writerFor().head("f", [generics], `_: &dyn ${bound}`)} {}`);
}

const typeParameter = (/** @type {string} */ name) => ({ name, kind: { type: { bounds: [] } } });

/**
 * Implements a trait with only its required items, for any types that have the released bounds. A new required item, a new
 * supertrait or a stricter bound breaks this code.
 * @param {any} trait @param {any[]} items @param {string} bound the trait with its parameters
 */
function implementation({ generics, bounds }, items, bound) {
  const types = items.filter(({ inner }) => inner.assoc_type);
  const parameters = [...types.map(({ name }) => `The${name}`), "Any"];
  const probe = `Probe<${parameters.join(", ")}>`;
  const writer = writerFor(
    probe,
    types.map(({ name }) => name),
  );
  const predicates = [
    `${probe}: ${writer.bounds(bounds)}`,
    ...types.map(({ name, inner }) => `The${name}: ${writer.bounds(inner.assoc_type.bounds)}`),
  ];
  const own = { params: parameters.map(typeParameter), where_predicates: [] };
  const { declared, clause } = writer.generics([generics, own], predicates.join(", "));
  const body = items
    .map((item) => requiredItem(item, writer))
    .filter(Boolean)
    .join(" ");
  return `struct ${probe}(${parameters.join(", ")}); impl<${declared}> ${bound} for ${probe}${clause} { ${body} }`;
}

/** Returns the code of a trait's item, or nothing if the trait provides it. @param {any} item @param {RustWriter} writer */
function requiredItem({ name, inner }, writer) {
  const [kind, it] = variantOf(inner);
  if (kind === "assoc_type") return `type ${name} = The${name};`;
  if (kind === "assoc_const") return it.value ? "" : `const ${name}: ${writer.type(it.type)} = panic!();`;
  if (it.has_body) return "";
  const inputs = /** @type {[string, any][]} */ (it.sig.inputs);
  const parameters = inputs.map(([name, type]) => `${name === "self" ? name : "_"}: ${writer.type(type)}`);
  const output = it.sig.output ? writer.type(it.sig.output) : "()";
  return `${writer.head(name, [it.generics], parameters.join(", "), "", output)} { panic!() }`;
}

/** Lists the items of the current crate. Returns each type that users must write as its alias, with that alias. */
function addItems() {
  const [impls, aliases] = [new Map(), new Map()];
  for (const [id, path] of names) {
    const item = index[id];
    const [kind, it] = variantOf(item.inner);
    if (kind === "function" || kind === "constant") addUse(item, path, writerFor(), []);
    if (kind === "struct" || kind === "enum") addType(item, path);
    if (kind === "trait") addTrait(it, path);
    if (kind === "type_alias") addAlias(it, path, aliases);
    for (const impl of it.impls ?? it.implementations ?? []) impls.set(impl, path);
  }
  for (const [id, path] of impls) addImpl(index[id].inner.impl, path);
  return aliases;
}

/** @param {any} alias @param {string} path @param {Map<string, string>} aliases */
function addAlias({ type }, path, aliases) {
  // A type such as `Invalid<VALUE>` names a private constant.
  if (type.resolved_path?.args?.angle_bracketed.args.some((/** @type {any} */ arg) => arg.const))
    aliases.set(writerFor().type(type), path);
}

for (const crate of crates) {
  ({ index, paths, names } = Object.assign(crate, { names: new Map() }));
  walk(index[crate.root], index[crate.root].name);
}
const aliases = crates.flatMap((crate) => {
  ({ index, paths, names } = crate);
  return [...addItems()];
});
const code = ["#![allow(warnings)]", ...lines].join("\n");
console.log(aliases.reduce((all, [type, alias]) => all.replaceAll(type, alias), code));
