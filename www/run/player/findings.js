// What a player has found in the recorded events of its run: marks, violations, and the verdict on the clients' history.

import { responseEvent } from "./places.js";
import { describeBlamed } from "../stale-read.js";

/** The code of a violation's mark. */
const VIOLATION = 9;

/** How many earlier values of `histories` a run remembers. */
const SHARED_MAX = 32;

/** The last value of `histories` that any run has used. */
let histories = 0;

export class Findings {
  /** Identifies the recorded events: it changes when they are replaced, and is unique among all runs. */
  histories = ++histories;
  /** For earlier values of `histories`: how many events have stayed the same. @type {Map<number, number>} */
  shared = new Map();
  /** @type {number[]} triples: event, time, code */
  marks = [];
  /** The number of events whose marks have been read. */
  marked = 0;
  /** @type {Violation[]} */
  violations = [];
  /** The position up to which the clients' history has been checked. */
  judgedTo = 0;
  /** How many entries had been played by then, and how many responses the clients had. */
  played = -1;
  responses = -1;
  /** Whether the checked history is linearizable; null if the protocol does not guarantee that. @type {boolean | null} */
  linear = null;
  /** The clients whose last request had no response at the last check. @type {{ client: number, call_ms: number }[]} */
  waiting = [];
  /** Notes from the last check about anything that the run skipped or could not check. @type {string[]} */
  notes = [];
  /** Those of them that name a check which could not be made. @type {string[]} */
  checkNotes = [];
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
   * Returns the findings that remain when the events from `event` on are replaced.
   * @param {number} event
   * @param {Simulation} sim
   */
  before(event, sim) {
    const kept = new Findings();
    const earlier = [...this.shared, /** @type {const} */ ([this.histories, event])].slice(-SHARED_MAX);
    kept.shared = new Map(earlier.map(([histories, count]) => [histories, Math.min(count, event)]));
    kept.marks = this.marks.filter((_, k) => this.marks[k - (k % 3)] < event);
    kept.marked = Math.min(this.marked, event);
    kept.violations = this.violations.filter((violation) => violation.event < event);
    if (this.historyViolation && this.historyViolation.event < event)
      Object.assign(kept, { historyViolation: this.historyViolation, linear: false });
    // Each prefix of a linearizable history is linearizable.
    if (this.linear === true && this.judgedTo <= event)
      Object.assign(kept, { linear: true, responses: this.responses });
    else if (this.linear === true && sim.position <= event)
      Object.assign(kept, { linear: true, responses: sim.progress().responses });
    return kept;
  }

  /** Judges the run up to now. Returns whether the verdict or the notes have changed. @param {Simulation} sim */
  judge(sim) {
    const { linear, notes } = this;
    const { played, responses } = sim.progress();
    this.judgedTo = sim.position;
    this.waiting = sim.clients().flatMap(({ id: client, waiting }) => {
      const last =
        waiting ??
        sim
          .requests(client)
          .slice(-1)
          .find(({ status }) => status === "gave_up");
      return last ? [{ client, call_ms: last.call_ms }] : [];
    });
    if (played === this.played && responses === this.responses) return false;
    // Only a response can violate linearizability.
    if (responses !== this.responses) this.readCheck(sim, sim.check_history());
    [this.played, this.responses] = [played, responses];
    this.notes = [sim.earlier_rules() ?? [], this.checkNotes, sim.script_notes()].flat();
    return linear !== this.linear || notes.length !== this.notes.length;
  }

  /**
   * More operations cannot repair a violation of linearizability, so this records only one, at the response that
   * completes it.
   * @param {Simulation} sim
   * @param {ReturnType<Simulation["check_history"]>} report
   */
  readCheck(sim, report) {
    this.checkNotes = report.notes;
    this.linear = report.linearizable;
    if (report.linearizable !== false || report.blamed === null) return;
    const { client, return_ms: at_ms } = report.history[report.blamed];
    if (at_ms === null) return;
    this.historyViolation = {
      event: responseEvent(sim, client, at_ms),
      at_ms,
      invariant: "linearizability",
      nodes: [],
      ...describeBlamed(report.history, report.history[report.blamed], report.blame ?? ""),
    };
    this.marks.push(this.historyViolation.event, at_ms, VIOLATION);
    this.addHistoryViolation();
  }

  addHistoryViolation() {
    if (!this.historyViolation) return;
    this.violations = [...this.violations, this.historyViolation].sort((a, b) => a.event - b.event);
  }
}
