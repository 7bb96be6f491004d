// The build that `./build.sh serve` serves. Rust is compiled twice: first without optimisation (the profile `draft`), so that a
// change shows soon, and then with optimisation (`quick`) in the background. The optimised modules replace the draft.
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { Chunks } from "./chunks.js";
import { DraftModules } from "./draft-modules.js";
import { compileModules, packageOf, wrapModules } from "./modules.js";
import { target } from "./needs.js";
import { Rebuilds } from "./rebuilds.js";
import { Steps, causeOf, say } from "./run.js";
import { hashPage, hashRust } from "./sources.js";

export const PAGE = join(target, "serve", "page");
/** Chunks of earlier builds. */
const CHUNKS = join(target, "serve", "chunks");
/** Holds the hash of the Rust sources of the optimised modules. */
const OPTIMISED = join(target, "serve", "optimised");

/** @typedef {import("./run.js").Step} Step */
/** The result of a compilation, with the hash of its sources. @typedef {{ profile: "draft" | "quick", rust: string }} Modules */

export class LiveBuild {
  #chunks = new Chunks(CHUNKS);
  #drafts = new DraftModules();
  #optimiser = new Rebuilds(() => this.#optimise().then(() => true));
  /** The modules for the next page. @type {Modules} */
  #compiled = { profile: "draft", rust: "" };
  /** The modules of the page that is served. @type {Modules | undefined} */
  #served;
  #pages;
  #onOptimised;

  /** @param {import("./open-pages.js").Pages} pages @param {() => void} onOptimised must lead to a call of `publish` */
  constructor(pages, onOptimised) {
    this.#pages = pages;
    this.#onOptimised = onOptimised;
  }

  /**
   * Compiles the Rust sources. If an earlier server has optimised the same sources, the first call uses its modules.
   * A later call returns false if the sources changed while it ran. Pages are not notified of that outdated build.
   * @param {Step} step
   */
  async compile(step) {
    const rust = hashRust();
    if (this.#compiled.profile === "quick" && this.#compiled.rust === rust) return true;
    const isOptimised = !this.#served && existsSync(OPTIMISED) && readFileSync(OPTIMISED, "utf8") === rust;
    const profile = isOptimised ? "quick" : "draft";
    await compileModules(step, profile);
    if (this.#served && hashRust() !== rust) return false;
    this.#compiled = { profile, rust };
    return true;
  }

  /** Makes the page and notifies the open ones. @param {Step} [step] only the first call needs one */
  async publish(step) {
    const modules = this.#compiled;
    const isOptimised = modules.profile === "quick";
    const isNew = modules !== this.#served;
    // The worker for learners' code includes the JavaScript of the module `custom`.
    if (isNew && !isOptimised) await this.#drafts.read("custom");
    if (step && isOptimised) await wrapModules(step, "quick");
    const page = hashPage();
    const { makePage, stopBundler } = await import("./page.js");
    const how = { fresh: true, hasModules: isOptimised };
    const hashes = await makePage(PAGE, packageOf(modules.profile), how).catch(async (error) => {
      // A failure of the first build ends the server.
      if (!this.#served) await stopBundler();
      throw error;
    });
    this.#served = modules;
    this.#pages.built(
      { "style.css": hashes["style.css"], page, rust: modules.rust },
      { isDraft: !isOptimised },
    );
    this.#chunks.keep(PAGE);
    if (isNew && !isOptimised) setImmediate(() => this.#optimiser.request());
  }

  /** Whether the page that is served has the optimised modules. */
  get isOptimised() {
    return this.#served?.profile === "quick";
  }

  /** Call this after the first build. */
  startOptimiser() {
    void this.#optimiser.start();
  }

  /**
   * Responds to a request for a file that is not in the folder of the page.
   * @param {import("node:http").IncomingMessage} request @param {import("node:http").ServerResponse} response
   */
  respond(request, response) {
    const isDraft = this.#served?.profile === "draft";
    return (isDraft && this.#drafts.respond(request, response)) || this.#chunks.respond(request, response);
  }

  /** A save does not stop the compiler, whose work speeds up its next run. But the modules of that run are never served. */
  async #optimise() {
    const draft = this.#compiled;
    const isCurrent = () => this.#compiled === draft && hashRust() === draft.rust;
    if (draft.profile === "quick" || !isCurrent()) return;
    rmSync(OPTIMISED, { force: true });
    try {
      await new Steps(1, { isBackground: true }).take("Optimising in the background", async (step) => {
        await compileModules(step, "quick");
        if (isCurrent()) await wrapModules(step, "quick");
      });
    } catch (error) {
      if (isCurrent()) say(`${causeOf(error)}\nThe server keeps serving the unoptimised modules.`);
      return;
    }
    if (!isCurrent()) return;
    mkdirSync(dirname(OPTIMISED), { recursive: true });
    writeFileSync(OPTIMISED, draft.rust);
    this.#compiled = { profile: "quick", rust: draft.rust };
    this.#onOptimised();
  }
}
