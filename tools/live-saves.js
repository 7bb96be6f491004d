// What `./build.sh serve` does when a file is saved. Rust and the page have a queue each, so a change of JavaScript or CSS
// does not wait for the compiler.
import { Rebuilds } from "./rebuilds.js";
import { Steps, causeOf, say, seconds } from "./run.js";
import { isRust } from "./sources.js";

/** An editor writes a file in several steps; they are one change. */
const SETTLE_MS = 60;

export class Saves {
  #rust = new Rebuilds((paths) => this.#attempt("rust", this.#compile(paths)));
  #page = new Rebuilds((paths) => this.#attempt("page", this.#publish(paths)));
  /** When each file was last saved. @type {Map<string, number>} */
  #times = new Map();
  /** @type {NodeJS.Timeout | undefined} */
  #settling;
  #address = "";
  #build;
  #pages;

  /** It builds nothing before `start`. @param {import("./live-build.js").LiveBuild} build @param {import("./open-pages.js").Pages} pages */
  constructor(build, pages) {
    this.#build = build;
    this.#pages = pages;
  }

  /** @param {string} path a file that was saved */
  add(path) {
    this.#times.set(path, performance.now());
    (isRust(path) ? this.#rust : this.#page).add(path);
    clearTimeout(this.#settling);
    this.#settling = setTimeout(() => Promise.all([this.#rust.run(), this.#page.run()]), SETTLE_MS);
  }

  /** Call this after the first build. @param {string} address where the page is served */
  start(address) {
    this.#address = address;
    return Promise.all([this.#rust.start(), this.#page.start()]);
  }

  /** Makes the page again although no file was saved. */
  remake() {
    void this.#page.request();
  }

  /** @param {string[]} paths */
  async #compile(paths) {
    const isCurrent = await new Steps(1).take("Compiling the protocols", (step) => this.#build.compile(step));
    if (!isCurrent) return paths.forEach((path) => this.#rust.add(path));
    this.#pages.compiled();
    for (const path of paths) this.#page.add(path);
    void this.#page.run();
  }

  /** @param {string[]} paths */
  async #publish(paths) {
    const saved = Math.max(...paths.map((path) => this.#times.get(path) ?? 0));
    const wasOptimised = this.#build.isOptimised;
    await this.#build.publish();
    if (paths.length > 0) say(`${paths.join(", ")}: built in ${seconds(performance.now() - saved)}`);
    if (this.#build.isOptimised && !wasOptimised)
      say(`The optimised build is ready. Reload ${this.#address} to run simulations faster.`);
  }

  /** Reports a failure. Returns whether the work succeeded. @param {import("./open-pages.js").Part} part @param {Promise<void>} work */
  #attempt(part, work) {
    return work.then(
      () => true,
      (error) => {
        say(`${causeOf(error)}\nThe server keeps serving the last good build.`);
        this.#pages.failed(causeOf(error), part);
        return false;
      },
    );
  }
}
