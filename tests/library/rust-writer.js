// Writes the types and generics of rustdoc's JSON as Rust code that compiles outside the crate.

/** Thrown for a type that has no public path. */
export class Unnameable extends Error {}

/** Returns the name and the contents of an enum's value in JSON. @param {any} value @returns {[string, any]} */
export const variantOf = (value) =>
  typeof value === "string" ? [value, undefined] : Object.entries(value)[0];

/** The types of dependencies that are not public at their crate's root, by their private path. */
const FOREIGN = {
  "axum_core::response::Response": "axum::response::Response",
  "bytes::bytes::Bytes": "axum::body::Bytes",
  "clap_builder::builder::arg::Arg": "clap::Arg",
  "clap_builder::builder::command::Command": "clap::Command",
  "clap_builder::parser::matches::arg_matches::ArgMatches": "clap::ArgMatches",
  "http::header::map::HeaderMap": "axum::http::HeaderMap",
  "http::uri::Uri": "axum::http::Uri",
};

/** The manual hides these items of `synod::base`, so rustdoc has no path for them. Public items name them. */
const HIDDEN = /(?:^|::)(Details|FactInfo|FactTable|Kinds|Named|OptionInfo|OptionTable|Setting)$/;

/** Returns the public path of a dependency's item. Rustdoc gives the private one. @param {string[]} path */
function foreignPath(path) {
  const [crate, module, name] = [path[0], path[1], path.at(-1)];
  if (["core", "alloc", "std"].includes(crate)) return `std::${module}::${name}`;
  if (crate === "serde_core") return `serde::${module}::${name}`;
  return FOREIGN[path.join("::")] ?? `${crate}::${name}`;
}

export class RustWriter {
  /**
   * @param {(id: number) => string | undefined} nameOf returns the public path of an item of the listed crates
   * @param {Record<number, { crate_id: number, path: string[] }>} paths where each item is defined
   * @param {string} self the type that replaces `Self`
   * @param {string[]} [ownTypes] associated types of `Self` that a type parameter such as `TheName` replaces
   */
  constructor(nameOf, paths, self, ownTypes = []) {
    this.nameOf = nameOf;
    this.paths = paths;
    this.self = self;
    this.ownTypes = ownTypes;
  }

  /** @param {any} type @param {boolean} [isResult] leaves `impl Trait` to inference @returns {string} */
  type(type, isResult = false) {
    const [kind, it] = variantOf(type);
    const inner = (/** @type {any} */ part) => this.type(part, isResult);
    switch (kind) {
      case "primitive":
        return it;
      case "generic":
        return it === "Self" ? this.self : it;
      case "resolved_path":
        return this.path(it, isResult);
      case "tuple":
        return `(${it.map((/** @type {any} */ part) => `${inner(part)},`).join(" ")})`;
      case "slice":
        return `[${inner(it)}]`;
      case "array":
        return `[${inner(it.type)}; ${it.len}]`;
      case "borrowed_ref":
        return `&${it.lifetime ?? ""} ${it.is_mutable ? "mut " : ""}${inner(it.type)}`;
      case "impl_trait":
        return isResult ? "_" : `(impl ${this.bounds(it)})`;
      case "dyn_trait": {
        const traits = it.traits.map((/** @type {any} */ bound) => this.path(bound.trait));
        return `(dyn ${[...traits, it.lifetime].filter(Boolean).join(" + ")})`;
      }
      case "function_pointer": {
        const inputs = it.sig.inputs.map((/** @type {[string, any]} */ [, input]) => input);
        return `fn${this.args({ parenthesized: { inputs, output: it.sig.output } })}`;
      }
      case "qualified_path":
        if (it.self_type.generic === "Self" && this.ownTypes.includes(it.name)) return `The${it.name}`;
        return `<${inner(it.self_type)} as ${this.path(it.trait)}>::${it.name}${this.args(it.args)}`;
      default:
        throw new Error(`Unknown kind of type: ${kind}`);
    }
  }

  /** @param {any} path @param {boolean} [isResult] */
  path({ id, args, path }, isResult) {
    const defined = this.paths[id];
    const isForeign = defined?.crate_id > 0 && !defined.path[0].startsWith("synod");
    const hidden = HIDDEN.exec(path)?.[1];
    const name = isForeign
      ? foreignPath(defined.path)
      : (this.nameOf(id) ?? (hidden && `synod::base::${hidden}`));
    if (!name) throw new Unnameable(`${path} has no public path`);
    return name + this.args(args, isResult);
  }

  /** @param {any} args @param {boolean} [isResult] @returns {string} */
  args(args, isResult) {
    if (!args) return "";
    const type = (/** @type {any} */ part) => this.type(part, isResult);
    if (args.parenthesized) {
      const { inputs, output } = args.parenthesized;
      return `(${inputs.map(type).join(", ")})${output ? ` -> ${type(output)}` : ""}`;
    }
    const { args: plain, constraints } = args.angle_bracketed;
    const all = [
      ...plain.map((/** @type {any} */ arg) => arg.lifetime ?? arg.const?.expr ?? type(arg.type)),
      ...constraints.map((/** @type {any} */ { name, binding }) =>
        binding.equality
          ? `${name} = ${type(binding.equality.type)}`
          : `${name}: ${this.bounds(binding.constraint)}`,
      ),
    ];
    return all.length > 0 ? `<${all.join(", ")}>` : "";
  }

  /** @param {any[]} bounds @returns {string} */
  bounds(bounds) {
    const write = (/** @type {any} */ { outlives, trait_bound: it }) =>
      outlives ?? `${it.modifier === "maybe" ? "?" : ""}${this.path(it.trait)}`;
    return bounds.map(write).join(" + ");
  }

  /** Returns the names of the parameters that a turbofish takes. @param {any} generics */
  typeNames({ params }) {
    const named = params.filter((/** @type {any} */ { kind }) => !kind.lifetime && !kind.type?.is_synthetic);
    return named.map((/** @type {any} */ { name }) => name).join(", ");
  }

  /**
   * Returns the head of a function that has all the given generics.
   * @param {string} name @param {any[]} generics @param {string} [parameters] @param {string} [predicate] one more
   * @param {string} [output]
   */
  head(name, generics, parameters = "", predicate = "", output = "()") {
    const { declared, clause } = this.generics(generics, predicate);
    return `fn ${name}<${declared}>(${parameters})${output === "()" ? "" : ` -> ${output}`}${clause}`;
  }

  /** Returns the parameters and the where clause of all the given generics. @param {any[]} generics @param {string} predicate one more */
  generics(generics, predicate) {
    const all = generics.flatMap(({ params }) => params).filter(({ kind }) => !kind.type?.is_synthetic);
    const lifetimesFirst = all.toSorted((a, b) => Number(!a.kind.lifetime) - Number(!b.kind.lifetime));
    const declared = lifetimesFirst.map(({ name, kind }) => {
      if (kind.const) return `const ${name}: ${this.type(kind.const.type)}`;
      const bounds = kind.lifetime ? kind.lifetime.outlives.join(" + ") : this.bounds(kind.type.bounds);
      return bounds ? `${name}: ${bounds}` : name;
    });
    const predicates = generics
      .flatMap(({ where_predicates }) => where_predicates)
      .map(({ bound_predicate: it }) => `${this.type(it.type)}: ${this.bounds(it.bounds)}`);
    const clause = [...predicates, predicate].filter(Boolean).join(", ");
    return { declared: declared.join(", "), clause: clause && ` where ${clause}` };
  }
}
