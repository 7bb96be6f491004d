// The wasm modules of `./build.sh serve`. Rust is compiled twice: first without optimisation (the profile `draft`), so that a
// change shows soon, and then with optimisation (`quick`) in the background. The optimised modules replace the draft.
// The draft comes in parts. The user waits only for the open page's module, whose library has only its own features.
import { createHash } from "node:crypto";
import { EventEmitter, once } from "node:events";
import { existsSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, sep } from "node:path";
import * as modules from "./modules.js";
import { target } from "./needs.js";
import { Steps, causeOf, say, seconds } from "./run.js";
import { betweenTests } from "./tests-first.js";

const RUST_FOLDERS = ["src", "crates"];
const MANIFESTS = ["Cargo.toml", "Cargo.lock"];
export const RUST_SOURCES = [...RUST_FOLDERS, ...MANIFESTS];
/** Holds the hash of the Rust sources of the optimised modules. */
const OPTIMISED = join(target, "serve", "optimised");
/** An editor writes a file in several steps, which are one change. */
const SETTLE_MS = 60;

/** Editors' hidden lock and backup files are not sources. @param {string} path from the top of the checkout */
export const isRustSource = (path) =>
  RUST_SOURCES.includes(path.split(sep)[0]) && /(^|[\\/])(\w[^\\/]*\.rs|Cargo\.(toml|lock))$/.test(path);

/** @typedef {{ compiled: [], optimised: [], status: [] }} ModuleEvents */

/**
 * Events: `compiled` when the open page's module has changed, `optimised` when the optimised modules replace the draft, and
 * `status` when `status` or the served modules have changed.
 * @extends {EventEmitter<ModuleEvents>}
 */
export class LiveModules extends EventEmitter {
  /** Why the latest sources do not compile, or empty. */
  error = "";
  /** The module of the page that the user has looked at last. */
  open = modules.FIRST_MODULES[0];
  isOptimised = false;
  /** The hash of the sources that were compiled last, with or without an error. A new object outdates the background's work. */
  #latest = { sources: "" };
  /** The hash of the sources that last compiled without an error. */
  #served = "";
  /** For each module that has a draft, whether no later change is served. @type {Map<string, boolean>} */
  #isFresh = new Map();
  /** The modules that pages wait for. @type {Set<string>} */
  #awaited = new Set();
  /** The modules that wasm-bindgen prepares for a page. @type {Set<string>} */
  #preparing = new Set();
  /** The step that compiles the other modules' drafts. @type {import("./run.js").Step | undefined} */
  #completing;
  /** Each kind of job waits for the one before it. */
  #compiling = Promise.resolve();
  #optimising = Promise.resolve();
  /** @type {Map<string, Promise<unknown>>} */
  #wrapping = new Map();
  /** @type {NodeJS.Timeout | undefined} */
  #settling;

  /** What the open pages show. */
  get status() {
    const progress = this.#awaited.size > 0 ? this.#completing?.progress : undefined;
    return { error: this.error, isAwaited: this.#awaited.size + this.#preparing.size > 0, progress };
  }

  /** Whether each module that a page can get was compiled from the files as they are now. */
  matchesSources = () => !this.error && hashSources() === this.#served;

  /** Compiles for the first time. Uses the optimised modules of an earlier server if they have the same sources. @param {import("./run.js").Step} step */
  async compileFirst(step) {
    this.#served = hashSources();
    this.#latest = { sources: this.#served };
    this.isOptimised = existsSync(OPTIMISED) && readFileSync(OPTIMISED, "utf8") === this.#latest.sources;
    if (this.isOptimised) return modules.compileModules(step, "quick");
    await modules.compileDrafts(step, modules.FIRST_MODULES);
    for (const name of modules.FIRST_MODULES) this.#isFresh.set(name, true);
  }

  /** Compiles again if the sources have changed. */
  update() {
    clearTimeout(this.#settling);
    this.#settling = setTimeout(
      () => (this.#compiling = this.#compiling.then(() => this.#compileOpen())),
      SETTLE_MS,
    );
  }

  /**
   * Returns the folder with a module's files. wasm-bindgen takes seconds for a draft, and a page needs only one or two modules.
   * So it runs when a page first requests the module.
   * @param {string} name
   */
  folderOf(name) {
    this.open = name;
    const wrap = async () => {
      while (this.#isMissing(name) && !(this.error && this.#isFresh.has(name))) {
        this.#awaited.add(name);
        await once(this, "status");
      }
      this.#awaited.delete(name);
      const profile = this.isOptimised ? "quick" : "draft";
      if (modules.changedModules(profile, [name]).length > 0) {
        this.#preparing.add(name);
        await new Steps(1)
          .take(`Preparing the module “${name}”`, (step) => modules.wrapModules(step, profile, [name]))
          .finally(() => this.#preparing.delete(name));
      }
      return modules.packageOf(profile);
    };
    const job = (this.#wrapping.get(name) ?? Promise.resolve()).then(wrap, wrap);
    this.#wrapping.set(name, job);
    return job;
  }

  #isMissing = (/** @type {string} */ name) => !this.isOptimised && !this.#isFresh.get(name);

  /** Returns a test of whether the sources are still those that were compiled last. After a save, Cargo may mix two versions. */
  #watchSources(latest = this.#latest) {
    return () => this.#latest === latest && hashSources() === latest.sources;
  }

  async #compileOpen() {
    const sources = hashSources();
    if (sources === this.#latest.sources) return;
    this.#latest = { sources };
    this.#completing?.interrupt();
    const isCurrent = this.#watchSources();
    const name = this.open;
    const started = performance.now();
    try {
      await new Steps(1).take(`Compiling the module “${name}”`, (step) =>
        modules.compileModules(step, "draft", [name]),
      );
    } catch (error) {
      return this.#fail(error);
    }
    if (!isCurrent()) return this.update();
    await modules.keepDrafts([name]);
    for (const other of this.#isFresh.keys()) this.#isFresh.set(other, false);
    this.#isFresh.set(name, true);
    this.isOptimised = false;
    this.error = "";
    this.#served = sources;
    this.emit("status");
    this.emit("compiled");
    say(`Rust: built in ${seconds(performance.now() - started)}`);
    void this.complete();
  }

  /** Compiles the missing drafts in the background, and then optimises. Modules that a page waits for go first. */
  async complete() {
    const isCurrent = this.#watchSources();
    const compileNext = async (/** @type {import("./run.js").Step} */ step) => {
      if (!isCurrent()) return;
      this.#completing = step;
      const name = [...this.#awaited, ...modules.DRAFT_GROUPS.flat()].find(this.#isMissing) ?? "";
      const group = modules.DRAFT_GROUPS.find((names) => names.includes(name)) ?? [];
      await modules.compileModules(step, "draft", group);
      if (!isCurrent()) return;
      // A page may be loading a module that is not missing, and its two files must match.
      await modules.keepDrafts(group.filter(this.#isMissing));
      for (const each of group) this.#isFresh.set(each, true);
      this.emit("status");
    };
    try {
      while (isCurrent() && modules.moduleNames.some(this.#isMissing))
        await betweenTests("Compiling the modules of other pages", compileNext, () => this.#awaited.size > 0);
      this.#optimising = this.#optimising.then(() => this.#optimise(isCurrent));
    } catch (error) {
      if (isCurrent()) this.#fail(error);
    }
  }

  /** @param {unknown} error */
  #fail(error) {
    this.error = causeOf(error);
    this.emit("status");
    say(`${this.error}\nThe server keeps serving the last good modules.`);
  }

  /**
   * A save does not stop the compiler, whose work speeds up its next run. But the modules of that run are never served.
   * @param {() => boolean} isCurrent
   */
  async #optimise(isCurrent) {
    if (this.isOptimised || !isCurrent()) return;
    rmSync(OPTIMISED, { force: true });
    try {
      await betweenTests("Optimising in the background", async (step) => {
        if (isCurrent()) await modules.compileModules(step, "quick");
        if (isCurrent()) await modules.wrapModules(step, "quick");
      });
    } catch (error) {
      if (isCurrent()) say(`${causeOf(error)}\nThe server keeps serving the unoptimised modules.`);
      return;
    }
    if (!isCurrent()) return;
    mkdirSync(dirname(OPTIMISED), { recursive: true });
    writeFileSync(OPTIMISED, this.#latest.sources);
    this.isOptimised = true;
    this.emit("optimised");
  }
}

/** Returns a hash of the Rust sources and manifests. */
function hashSources() {
  const hash = createHash("sha256");
  for (const path of [...MANIFESTS, ...globSync(`{${RUST_FOLDERS}}/**/*.rs`).filter(isRustSource)].sort())
    hash.update(`${path}\0`).update(contentOf(path)).update("\0");
  return hash.digest("hex");
}

/** While an editor saves a file, it can be missing. The watcher then reports it again. @param {string} path */
function contentOf(path) {
  try {
    return readFileSync(path);
  } catch {
    return "";
  }
}
