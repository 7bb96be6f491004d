// What the notes of a lock manager's driver say about the leader with the latest term.

/** @typedef {import("../../judge/rules/steps.js").Step} Step */
/** @typedef {import("../../judge/rules/steps.js").Json} Json */

/** A leader that commits nothing for so long, though entries wait, is in trouble. */
const STALL_MS = 200;
/** A log that has been busy for so long without trouble may never be idle. */
const BUSY_MS = 300;

export class Leader {
  node = -1;
  term = 0;
  /** Whether it takes requests. A crash does not show here until the node restarts. */
  serves = false;
  /** Whether it has committed an entry of its own term. */
  isCurrent = false;
  /** Whether it has answered a call that went through its log. Until then, a design may leave its locks out of date. */
  hasServed = false;
  /** Whether it has shown holders that fit. */
  isConfirmed = false;
  /** When it was elected, and how many entries it had from earlier leaders. */
  elected = { at_ms: 0, length: 0 };
  commit = 0;
  length = 0;
  /** @type {Map<string, string>} */
  holders = new Map();
  /** The step and the note that last changed the holder of each lock. @type {Map<string, { step: Step, note: number, from?: string }>} */
  changes = new Map();
  /** The step and the note that last gave a lock to an owner, by `[lock, owner]` as JSON. @type {Map<string, { step: Step, note: number }>} */
  grants = new Map();
  /** Since when it has led without trouble. */
  steady_ms = 0;
  /** When its log last waited too long for a commit. */
  stalled_ms = -1;
  /** When it last committed, or had nothing to commit. */
  progress_ms = 0;
  idle_ms = 0;

  get isIdle() {
    return this.commit >= this.length;
  }

  /** Whether its locks show only what is committed, even in a design that decides first. @param {number} now_ms */
  isQuiet(now_ms) {
    return this.isIdle || now_ms - Math.max(this.idle_ms, this.steady_ms) > BUSY_MS;
  }

  /** Call this before the step's notes. @param {Step} step */
  take({ node, kind, at_ms }) {
    if (kind === "start" && node === this.node) this.serves = false;
    if (this.isIdle) this.progress_ms = this.idle_ms = at_ms;
    if (at_ms - this.progress_ms > STALL_MS) this.steady_ms = this.stalled_ms = at_ms;
  }

  /** Returns the leader after a note about a node's Raft. @param {Step} step @param {Json} note @returns {Leader} */
  after(step, note) {
    const { node, at_ms } = step;
    if (note.leads && note.term > this.term) {
      const times = { steady_ms: at_ms, progress_ms: at_ms, idle_ms: at_ms };
      // The supplied Raft has added an empty entry already.
      const elected = { at_ms, length: note.length - Number(!note.is_own) };
      return Object.assign(new Leader(), { node, term: note.term, elected }, times).after(step, note);
    }
    if (node !== this.node) return this;
    if (note.commit > this.commit) this.progress_ms = at_ms;
    this.serves = note.leads && note.term === this.term && note.serves;
    return Object.assign(this, { isCurrent: note.is_current, commit: note.commit, length: note.length });
  }

  /** @param {Step} step @param {Json} note */
  show(step, note) {
    const holders = new Map(Object.entries(note.holders));
    for (const lock of new Set([...holders.keys(), ...this.holders.keys()]))
      if (holders.get(lock) !== this.holders.get(lock)) {
        this.changes.set(lock, { step, note: note.note, from: this.holders.get(lock) });
        this.grants.set(JSON.stringify([lock, holders.get(lock)]), { step, note: note.note });
      }
    this.holders = holders;
  }
}
