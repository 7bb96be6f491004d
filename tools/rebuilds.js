// Decides when `./build.sh serve` rebuilds: one build at a time, and no saved file is forgotten.

export class Rebuilds {
  /** The files that were saved since the last good build began. @type {Set<string>} */
  #saved = new Set();
  #isDue = false;
  #isBusy = true;
  #build;

  /** It builds nothing before `start`. @param {(paths: string[]) => Promise<boolean>} build returns whether it succeeded */
  constructor(build) {
    this.#build = build;
  }

  /** @param {string} path */
  add(path) {
    this.#saved.add(path);
    this.#isDue = true;
  }

  /** Builds again although no file was saved. */
  request() {
    this.#isDue = true;
    return this.run();
  }

  /** Call this after the first build. It builds what was saved in the meantime. */
  start() {
    this.#isBusy = false;
    return this.run();
  }

  /** Builds until every saved file has been tried. */
  async run() {
    if (this.#isBusy) return;
    this.#isBusy = true;
    while (this.#isDue) {
      const paths = [...this.#saved];
      [this.#saved, this.#isDue] = [new Set(), false];
      // Otherwise, saving another file would hide the error.
      if (!(await this.#build(paths))) for (const path of paths) this.#saved.add(path);
    }
    this.#isBusy = false;
  }
}
