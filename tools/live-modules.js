// The wasm modules of `./build.sh serve`. Rust is compiled twice: first without optimisation (the profile `draft`), so that a
// change shows soon, and then with optimisation (`quick`) in the background. The optimised modules replace the draft.
// The first draft comes in two parts, so that the first page waits only for its own modules.
import { createHash } from "node:crypto";
import { EventEmitter, once } from "node:events";
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, sep } from "node:path";
import {
  FIRST_MODULES,
  changedModules,
  compileModules,
  moduleNames,
  packageOf,
  wrapModules,
} from "./modules.js";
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

/** @typedef {{ complete: [], compiled: [], optimised: [], status: [] }} ModuleEvents */

/**
 * Events: `complete` when no module is missing any more,
 * `compiled` when changed modules are served, `optimised` when the optimised ones replace them, and `status` when
 * `status` has changed.
 * @extends {EventEmitter<ModuleEvents>}
 */
export class LiveModules extends EventEmitter {
  /** Why the latest sources do not compile, or empty. */
  error = "";
  /** The modules that are served, with the hash of their sources. @type {{ profile: "draft" | "quick", sources: string }} */
  #served = { profile: "draft", sources: "" };
  /** The hash of the sources that have caused `error`. */
  #failed = "";
  /** The modules that have not been compiled yet. @type {string[]} */
  #missing = [];
  /** Whether a page has requested one of them. */
  #isAwaited = false;
  /** Each kind of job waits for the one before it. */
  #compiling = Promise.resolve();
  #optimising = Promise.resolve();
  /** @type {Map<string, Promise<unknown>>} */
  #wrapping = new Map();
  /** @type {NodeJS.Timeout | undefined} */
  #settling;

  /** What the open pages show. */
  get status() {
    return { error: this.error, isAwaited: this.#isAwaited };
  }

  get isOptimised() {
    return this.#served.profile === "quick";
  }

  /** Compiles for the first time. Uses the optimised modules of an earlier server if they have the same sources. @param {import("./run.js").Step} step */
  async compileFirst(step) {
    const sources = hashSources();
    const profile = existsSync(OPTIMISED) && readFileSync(OPTIMISED, "utf8") === sources ? "quick" : "draft";
    const names = profile === "draft" ? FIRST_MODULES : moduleNames;
    await compileModules(step, profile, names);
    this.#missing = moduleNames.filter((name) => !names.includes(name));
    this.#served = { profile, sources };
  }

  /** Compiles again if the sources have changed, or if modules are missing. */
  update() {
    clearTimeout(this.#settling);
    this.#settling = setTimeout(
      () => (this.#compiling = this.#compiling.then(() => this.#compile())),
      SETTLE_MS,
    );
  }

  /**
   * Returns the folder with a module's files. wasm-bindgen takes seconds for a draft, and a page needs only one or two modules.
   * So it runs when a page first requests the module.
   * @param {string} name
   */
  folderOf(name) {
    const wrap = async () => {
      if (this.#missing.includes(name)) {
        this.#isAwaited = true;
        this.emit("status");
        await once(this, "complete");
      }
      const { profile } = this.#served;
      if (changedModules(profile, [name]).length > 0)
        await new Steps(1).take(`Preparing the module “${name}”`, (step) =>
          wrapModules(step, profile, [name]),
        );
      return packageOf(profile);
    };
    const job = (this.#wrapping.get(name) ?? Promise.resolve()).then(wrap, wrap);
    this.#wrapping.set(name, job);
    return job;
  }

  async #compile() {
    const sources = hashSources();
    const hasChanged = sources !== (this.error ? this.#failed : this.#served.sources);
    if (!hasChanged && (this.error || this.#missing.length === 0)) return;
    const what = hasChanged ? "Compiling the protocols" : "Compiling the modules of the other pages";
    const started = performance.now();
    try {
      await new Steps(1).take(what, (step) => compileModules(step, "draft"));
    } catch (error) {
      this.#failed = sources;
      this.#setError(causeOf(error));
      return say(`${this.error}\nThe server keeps serving the last good modules.`);
    }
    // After a save during the compilation, the draft may mix two versions. The next job replaces it.
    const isCurrent = hashSources() === sources;
    if (!isCurrent && !this.isOptimised) this.#served = { profile: "draft", sources: "" };
    if (!isCurrent) return this.update();
    this.#served = { profile: "draft", sources };
    this.#missing = [];
    this.#isAwaited = false;
    this.#setError("");
    this.emit("complete");
    if (hasChanged) {
      this.emit("compiled");
      say(`Rust: built in ${seconds(performance.now() - started)}`);
    }
    this.#optimising = this.#optimising.then(() => this.#optimise());
  }

  /** @param {string} error */
  #setError(error) {
    this.error = error;
    this.emit("status");
  }

  /** A save does not stop the compiler, whose work speeds up its next run. But the modules of that run are never served. */
  async #optimise() {
    const draft = this.#served;
    const isCurrent = () => this.#served === draft && hashSources() === draft.sources;
    if (this.isOptimised || !isCurrent()) return;
    rmSync(OPTIMISED, { force: true });
    try {
      await betweenTests("Optimising in the background", async (step) => {
        if (isCurrent()) await compileModules(step, "quick");
        if (isCurrent()) await wrapModules(step, "quick");
      });
    } catch (error) {
      if (isCurrent()) say(`${causeOf(error)}\nThe server keeps serving the unoptimised modules.`);
      return;
    }
    if (!isCurrent()) return;
    mkdirSync(dirname(OPTIMISED), { recursive: true });
    writeFileSync(OPTIMISED, draft.sources);
    this.#served = { profile: "quick", sources: draft.sources };
    this.emit("optimised");
  }
}

/** Returns a hash of the Rust sources and manifests. */
function hashSources() {
  const hash = createHash("sha256");
  for (const path of [...MANIFESTS, ...RUST_FOLDERS.flatMap(sourcesIn)].sort())
    hash.update(`${path}\0`).update(contentOf(path)).update("\0");
  return hash.digest("hex");
}

/** @param {string} folder @returns {string[]} */
const sourcesIn = (folder) =>
  readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    return entry.isDirectory() ? sourcesIn(path) : [path].filter(isRustSource);
  });

/** While an editor saves a file, it can be missing. The watcher then reports it again. @param {string} path */
function contentOf(path) {
  try {
    return readFileSync(path);
  } catch {
    return "";
  }
}
