// `synod grade FILE --watch`: grades a file on each save. It polls, because that also sees a save that replaces the file,
// and works on shared and remote folders.
import { statSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { textOf } from "../engine.js";
import { gradeRound } from "./round.js";
import { readSources, shownPath } from "./source.js";

/** @typedef {import("../grader/pool.js").Grader} Grader */
/** @typedef {import("./source.js").Source} Source */

const POLL_MS = 100;
/** A cancelled round gets this long to end. Then the spare grader takes over. */
const CANCEL_MS = 200;

/** Changes when a file is saved, and when a file comes or goes beside it. @param {string} path */
function stampOf(path) {
  try {
    const { ino, size, mtimeMs, ctimeMs } = statSync(path);
    return `${ino} ${size} ${mtimeMs} ${ctimeMs}`;
  } catch {
    return "missing";
  }
}

export class Watcher {
  #cancel = new AbortController();
  /** @type {Promise<unknown>} */
  #round = Promise.resolve();
  /** A second grader that has started its Python. A long run or an endless loop can keep the first one busy. @type {Promise<Grader> | null} */
  #spare = null;
  #grader;
  /** The code of the latest round, or why it could not be read. */
  #graded = "";
  #isBusy = false;

  /**
   * @param {string} path @param {import("./source.js").Course} course @param {import("./round.js").Settings} settings
   * @param {() => Grader} newGrader
   */
  constructor(path, course, settings, newGrader) {
    this.path = path;
    this.course = course;
    this.settings = settings;
    this.newGrader = newGrader;
    this.#grader = this.newGrader();
    /** A file stays watched once the work has used it, so that its return counts as a save. */
    this.files = new Set([resolve(path)]);
  }

  /** Watches until the process ends. */
  async run() {
    /** @type {Map<string, string>} */
    let seen = new Map();
    let isPending = true;
    for (;;) {
      const stamps = new Map(
        [...this.files].flatMap((file) => [file, dirname(file)]).map((path) => [path, stampOf(path)]),
      );
      const changed = [...stamps.keys()].filter(
        (path) => seen.size > 0 && stamps.get(path) !== seen.get(path),
      );
      // An editor may save in several steps, so the files have to stand still for one interval.
      if (changed.length > 0) isPending = true;
      else if (isPending) {
        isPending = false;
        await this.#look();
      }
      seen = stamps;
      await pause(POLL_MS);
    }
  }

  /** Starts a round if the work has changed. */
  async #look() {
    const { terminal } = this.settings;
    /** @type {Source[] | Error} */
    let sources;
    try {
      sources = readSources(this.path, this.course);
      for (const file of sources.flatMap(({ paths }) => paths)) this.files.add(file);
    } catch (error) {
      sources = /** @type {Error} */ (error);
    }
    const text =
      sources instanceof Error
        ? sources.message
        : JSON.stringify(sources.map((it) => [it.exercise.id, it.code]));
    if (text === this.#graded) return;
    this.#cancel.abort();
    if (this.#graded) terminal.newPage();
    this.#graded = text;
    terminal.print([["soft", `${new Date().toTimeString().slice(0, 8)}  ${shownPath(this.path)}`]]);
    await this.#freeGrader();
    this.#cancel = new AbortController();
    this.#round = this.#grade(sources, this.#cancel.signal);
  }

  async #freeGrader() {
    await Promise.race([this.#round, pause(CANCEL_MS)]);
    if (!this.#isBusy) return;
    if (!this.#spare) return void (await this.#round);
    this.#grader.stop();
    [this.#grader, this.#spare] = [await this.#spare, null];
  }

  /** @param {Source[] | Error} sources @param {AbortSignal} signal */
  async #grade(sources, signal) {
    const { terminal } = this.settings;
    const grader = this.#grader;
    this.#isBusy = true;
    try {
      if (sources instanceof Error) throw sources;
      const onVerdict = () => void (this.#spare ??= this.#warm(sources[0]));
      await gradeRound(grader, sources, this.settings, { signal, onVerdict });
    } catch (error) {
      if (!signal.aborted) terminal.print([["bad", /** @type {Error} */ (error).message]]);
    }
    if (grader === this.#grader) this.#isBusy = false;
    if (!signal.aborted) terminal.print([], [["soft", "Waiting for the next save. Ctrl+C ends this."]]);
  }

  /** @param {Source} source */
  async #warm({ work }) {
    const grader = this.newGrader();
    const code = textOf(work.exercise.source[work.language], "starter");
    await grader.grade({ ...work, code }, { only: [work.exercise.checks[0].name] }).catch(() => {});
    return grader;
  }
}
