// Finds the files that a Python file imports, so that they can become one text with it (bundle.js).

import { joinFiles, splitFiles } from "./bundle.js";
import { classesIn } from "./classes.js";
import { withoutStrings } from "./python-text.js";

/** @typedef {import("./bundle.js").SourceFile} SourceFile */
/** `module` keeps the dots of a relative import. @typedef {{ module: string, names: string[], alias: string }} Import */

const IMPORT =
  /(?:^|[;:])[ \t]*(?:from\b([\p{ID_Continue}. \t]{1,200}?)\b)?import\b[ \t]*(\([^)]*|[^;\n]*)/gmu;
/** The runtime has this module itself. The file of that name serves editors and plain Python. */
const SUPPLIED = "synod";
/** No real module's name has more parts. */
const PARTS_MAX = 20;
const RAFT_MODULE = /raft|consensus|(?<!\d)0?2$/i;

/** @param {string} code @returns {Import[]} */
function importsIn(code) {
  const statements = withoutStrings(code).replaceAll("\\\n", " ").matchAll(IMPORT);
  return [...statements].flatMap(([, from, list]) => {
    const items = list.split(",").map((item) => item.replace("(", "").trim().split(/\s+/));
    const named = items.filter(([name]) => name);
    if (from) return [{ module: from.replaceAll(/\s/g, ""), names: named.map(([name]) => name), alias: "" }];
    return named.map(([module, , alias = module]) => ({ module, names: [], alias }));
  });
}

/** The path by which code imports a file: `a/b` for `a/b.py` and for `a/b/__init__.py`. @param {string} name */
const pathOf = (name) => name.replace(/\.[^./]*$/, "").replace(/(^|\/)__init__$/, "");

/** The module that `from module import name` loads if there is such a file. @param {string} module @param {string} name */
const innerOf = (module, name) => `${module}${module.endsWith(".") ? "" : "."}${name}`;

/** The files that can import each other. Of two with one path, the first counts. @template {SourceFile} T */
export class Modules {
  /** @type {Map<string, T>} */
  #byPath = new Map();
  /** By each end of their paths. @type {Map<string, T>} */
  #byEnd = new Map();
  /** What each file imports itself. @type {Map<T, T[]>} */
  #imports = new Map();

  /** @param {T[]} files */
  constructor(files) {
    for (const file of files.toReversed()) {
      const parts = pathOf(file.name).split("/");
      if (parts.at(-1) === SUPPLIED) continue;
      this.#byPath.set(parts.join("/"), file);
      for (let start = 1; start < parts.length; start++) this.#byEnd.set(parts.slice(start).join("/"), file);
    }
  }

  /**
   * Follows the rule of `Work._locate` in runtime/python/work.py. Students run their code from all kinds of folders, so a module is
   * sought from the importer's folder upwards, then below any folder, and then without its first packages.
   * @param {string} module
   * @param {string} importer the name of a file
   */
  find(module, importer) {
    const level = module.search(/[^.]|$/);
    const parts = module.slice(level).split(".", PARTS_MAX).filter(Boolean);
    const folder = importer.split("/").slice(0, -Math.max(1, level));
    if (parts.length === 0) return this.#byPath.get(folder.join("/"));
    for (let start = 0; start < parts.length; start++) {
      const rest = parts.slice(start).join("/");
      for (let depth = folder.length; depth >= 0; depth--) {
        const found = this.#byPath.get([...folder.slice(0, depth), rest].join("/"));
        if (found) return found;
      }
      if (this.#byEnd.has(rest)) return this.#byEnd.get(rest);
    }
    return undefined;
  }

  /** Returns `main`, and then the files that it imports, directly or through others. @param {T} main */
  importedBy(main) {
    const found = new Set([main]);
    for (const file of found) {
      const direct =
        this.#imports.get(file) ?? importsIn(file.code).flatMap((it) => this.#filesOf(it, file.name));
      this.#imports.set(file, direct);
      for (const each of direct) found.add(each);
    }
    return [...found];
  }

  /** A package's `__init__.py` counts only if it may have a name that the code wants. @param {Import} given @param {string} importer */
  #filesOf({ module, names }, importer) {
    const parts = module.split(".", PARTS_MAX);
    if (parts[0] === SUPPLIED) return [];
    const find = (/** @type {string} */ name) => this.find(name, importer);
    if (names.length === 0) return parts.flatMap((_, last) => find(parts.slice(0, last + 1).join(".")) ?? []);
    const own = find(module);
    const isPackage = !own || own.name.endsWith("__init__.py");
    return names.flatMap((name) => (isPackage && find(innerOf(module, name))) || own || []);
  }
}

/** Returns `main`, and then those of `files` that it imports. @template {SourceFile} T @param {T} main @param {T[]} files */
export const importedBy = (main, files) => new Modules([main, ...files]).importedBy(main);

/** The name under which a lock manager imports a Raft that is not among its files, or null. @param {string} code */
export function missingRaft(code) {
  if (!classesIn(code).includes("DistributedLockManager")) return null;
  const { files } = splitFiles(code);
  if (files.some((file) => classesIn(file.code).includes("RaftNode"))) return null;
  const modules = new Modules(files);
  for (const file of files)
    for (const { module, names, alias } of importsIn(file.code)) {
      if (module === SUPPLIED) continue;
      const owner = [alias, ...names].find((name) => name && file.code.includes(`${name}.RaftNode`));
      const wanted = owner && !alias ? innerOf(module, owner) : module;
      const isRaft = owner || names.includes("RaftNode") || (names.includes("*") && RAFT_MODULE.test(module));
      if (isRaft && !modules.find(wanted, file.name)) return wanted.replace(/^\.+/, "") || null;
    }
  return null;
}

/**
 * Appends the learner's Raft to a lock manager that imports one. Any other code stays as it is.
 * @param {string} code
 * @param {string} raft Python code that defines `RaftNode`; it can have further files too
 */
export function withRaft(code, raft) {
  const module = missingRaft(code);
  if (!module || !classesIn(raft).includes("RaftNode")) return code;
  const { files, className } = splitFiles(code);
  const [main, ...others] = splitFiles(raft).files;
  const added = others.filter(({ name }) => !files.some((file) => file.name === name));
  return joinFiles(
    [...files, { name: `${module.replaceAll(".", "/")}.py`, code: main.code }, ...added],
    className,
  );
}
