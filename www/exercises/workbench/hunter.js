// Runs the deep checks once the quick ones pass. It has sandboxes of its own, so that the quick checks never wait for it.

import { Checker } from "./checker.js";
import { isExtra, mayRun } from "../engine.js";

/** @import { Check, Exercise, Verdict } from "../engine.js" */

/** How long a run of older code may go on, in milliseconds. Stopping it means starting Python again. */
const OUTDATED_MS = 1500;
/** How many verdicts are kept for code that may come back, as after Undo. */
const KEPT_MAX = 60;

export class Hunter {
  checker = new Checker();
  /** @type {"idle" | "hunting" | "paused" | "over"} */
  state = "idle";
  /** Increases with each start and stop, so that an outdated search can end. */
  turn = 0;
  /** The name of the check in progress, and its runs so far. */
  check = "";
  runs = 0;
  /** Whether that check has found a failing run, and makes it smaller. */
  isShrinking = false;
  /** How far the whole search has come, from 0 to 1. */
  share = 0;
  /** The check in progress. @type {Promise<Verdict | null>} */
  checking = Promise.resolve(null);
  /** By check and code. A verdict depends on nothing else. @type {Map<string, Verdict>} */
  kept = new Map();

  /** @param {import("./grader.js").Grader} grader gets the verdicts @param {() => void} onProgress */
  constructor(grader, onProgress) {
    this.grader = grader;
    this.onProgress = onProgress;
  }

  get isBusy() {
    return this.state === "hunting";
  }

  /** The sandbox for the current code. */
  get sandbox() {
    return this.checker.sandboxes[this.grader.given?.language ?? "javascript"];
  }

  /** The deep checks that can run. Those that count come first, and among them one that the earlier code has failed. @param {Exercise} exercise */
  openChecks(exercise) {
    const { grader } = this;
    const rankOf = (/** @type {Check} */ check) =>
      (isExtra(exercise, check) ? 2 : 0) + (grader.verdictOf(check.name)?.failure ? 0 : 1);
    return exercise.checks
      .filter(
        (check) => check.deep && grader.isPending(check.name) && mayRun(exercise, check, grader.verdicts),
      )
      .sort((a, b) => rankOf(a) - rankOf(b));
  }

  /** Runs the deep checks that have no verdict on the grader's code yet. */
  async start() {
    const { grader } = this;
    if (!grader.given) return;
    const { exercise, language, code } = grader.given;
    const checks = this.openChecks(exercise);
    const turn = ++this.turn;
    const isWanted = () => turn === this.turn;
    Object.assign(this, { state: checks.length > 0 ? "hunting" : "over", share: 0 });
    for (const [place, check] of checks.entries()) {
      /** @param {{ done: number, total: number, runs: number, phase: string }} progress */
      const onProgress = ({ done, total, runs, phase }) => {
        if (!isWanted()) return;
        const share = Math.max(this.share, (place + Math.min(1, done / total)) / checks.length);
        Object.assign(this, { check: check.name, runs, share, isShrinking: phase === "shrinking" });
        this.onProgress();
      };
      onProgress({ done: 0, total: 1, runs: 0, phase: "searching" });
      await this.checking;
      if (!isWanted()) return;
      const key = JSON.stringify([exercise.id, check, language, code]);
      const known = this.kept.get(key);
      this.checking = known
        ? Promise.resolve(known)
        : this.checker.run({ exercise, check, language, code }, isWanted, { onProgress });
      const verdict = await this.checking;
      if (!isWanted() || !verdict) return;
      // A check that could not finish may finish the next time.
      if (!verdict.failure?.unfinished) this.kept.set(key, verdict);
      if (this.kept.size > KEPT_MAX) this.kept.delete([...this.kept.keys()][0]);
      if (place === checks.length - 1) this.state = "over";
      grader.add(verdict);
    }
  }

  /** Ends the search until `start` is called. */
  pause() {
    this.stop();
    this.state = "paused";
    this.onProgress();
  }

  /** Ends the search, because the code has changed. */
  stop() {
    if (this.isBusy) {
      const timer = setTimeout(() => this.checker.busySandbox?.stop(), OUTDATED_MS);
      void this.checking.then(() => clearTimeout(timer));
    }
    this.turn++;
    this.state = "idle";
  }
}
