// Which branches and lines of a learner's code a run reaches. python/coverage.py watches Python, and marks.js JavaScript.

import { splitLibrary } from "../code/library.js";

/** @param {Set<number>} numbers */
const sorted = (numbers) => [...numbers].sort((a, b) => a - b);

let count = 0;

/** The coverage of one run. It depends only on the code and on the run. */
export class Coverage {
  /** Tells this run from all others in the process. */
  key = ++count;
  /** A number stands for one side of a decision, or for a line. @type {Set<number>} */
  branches = new Set();
  /** @type {Set<number>} */
  lines = new Set();
  /** @type {Set<number>} */
  runnable = new Set();

  /** @param {string} code the code to watch, with or without its library */
  constructor(code) {
    this.code = splitLibrary(code).own;
  }

  /** @param {string} code a node's */
  watches(code) {
    return code === this.code || splitLibrary(code).own === this.code;
  }

  /** @param {number} branch @param {number} line 0 if the branch begins no line */
  reach(branch, line) {
    this.branches.add(branch);
    if (line > 0) this.lines.add(line);
  }

  /** @param {number[]} lines */
  addRunnable(lines) {
    for (const line of lines) if (line > 0) this.runnable.add(line);
  }

  reached() {
    return { branches: sorted(this.branches), lines: sorted(this.lines) };
  }

  runnableLines() {
    return sorted(this.runnable);
  }
}
