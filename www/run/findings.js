// What a player has found in the recorded events of its run: marks, violations, and the verdict on the clients' history.

import { responseEvent } from "./places.js";
import { describeBlamed } from "./stale-read.js";

/** The code of a violation's mark. */
const VIOLATION = 9;

/** The last value of `histories` that any run has used. */
let histories = 0;

export class Findings {
  /** Identifies the recorded events: it changes when they are replaced, and is unique among all runs. */
  histories = ++histories;
  /** @type {number[]} triples: event, time, code */
  marks = [];
  /** The number of events whose marks have been read. */
  marked = 0;
  /** @type {Violation[]} */
  violations = [];
  /** The position up to which the clients' history has been checked. */
  judgedTo = 0;
  /** Whether the checked history is linearizable; null if the protocol does not guarantee that. @type {boolean | null} */
  linear = null;
  /** The clients whose last request had no response at the last check. @type {{ client: number, call_ms: number }[]} */
  waiting = [];
  /** Notes from the last check about anything that the run skipped or could not check. @type {string[]} */
  notes = [];
  /** The linearizability violation, if the check found one. @type {Violation | null} */
  historyViolation = null;

  /** Reads the marks and violations of the events that are new. @param {Simulation} sim */
  readMarks(sim) {
    const fresh = sim.marks(this.marked);
    for (const part of fresh) this.marks.push(part);
    this.marked = sim.length;
    if (!fresh.some((code, k) => k % 3 === 2 && code === VIOLATION)) return;
    this.violations = sim.violations();
    this.addHistoryViolation();
  }

  /**
   * Takes the report on the run so far. More operations cannot repair a violation of linearizability, so this records
   * only one, at the response that completes it. Returns whether the verdict or the notes have changed.
   * @param {Simulation} sim
   * @param {import("../types.js").Report} report
   */
  readReport(sim, report) {
    const isNew = this.linear !== report.linearizable || this.notes.length !== report.notes.length;
    this.judgedTo = sim.position;
    this.notes = report.notes;
    this.linear = report.linearizable;
    // Use only each client's last request: a client may have given up on an earlier one.
    const last = new Map(report.history.map((asked) => [asked.client, asked]));
    this.waiting = [...last.values()].filter(({ return_ms }) => return_ms === null);
    if (report.linearizable !== false || report.blamed === null) return isNew;
    const { client, return_ms: at_ms } = report.history[report.blamed];
    if (at_ms === null) return isNew;
    this.historyViolation = {
      event: responseEvent(sim, client, at_ms),
      at_ms,
      invariant: "linearizability",
      nodes: [],
      ...describeBlamed(report.history, report.history[report.blamed], report.blame ?? ""),
    };
    this.marks.push(this.historyViolation.event, at_ms, VIOLATION);
    this.addHistoryViolation();
    return true;
  }

  addHistoryViolation() {
    if (!this.historyViolation) return;
    this.violations = [...this.violations, this.historyViolation].sort((a, b) => a.event - b.event);
  }
}
