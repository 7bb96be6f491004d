// Finds the time of the next notable event, so that playback can skip idle time. It advances a second simulation a
// little in each frame, so the displayed run does not reveal its future.

import { RunCopy } from "./copy.js";

/** How far to look ahead, and the size of each step, in virtual milliseconds. */
const LOOKAHEAD_MS = 1500;
const STEP_MS = 5;
/** The time budget for each frame, in real milliseconds. */
const FRAME_BUDGET_MS = 3;
/** The extra time to simulate before a message can be classified as a heartbeat, in virtual milliseconds. */
const MARGIN_MS = 40;
/** The width of a bin, and the layout of the simulator's list of bins: see `bins` in docs/reference/scenario.md. */
const BIN_MS = 2;
const HEAD = 4;
const COUNT = 2 ** 24;
/** The flag for a fired timer, which is not a notable event. */
const TIMER = 4;

export class Ahead {
  /** @param {Player} player */
  constructor(player) {
    this.player = player;
    this.copy = new RunCopy(player);
    /** The known idle interval: nothing happens between `from` and `next`. */
    this.from = this.next = 0;
  }

  /** Returns the idle time from now on, in virtual milliseconds, or 0 if it is not known yet. */
  idle() {
    const { now, goesOn, until } = this.player;
    if (this.copy.sync() !== Infinity) this.from = this.next = 0;
    const sim = this.copy.simulation;
    const end = goesOn ? Infinity : until;
    const started = performance.now();
    while (
      sim.end_ms < Math.min(now + LOOKAHEAD_MS, end + MARGIN_MS) &&
      performance.now() - started < FRAME_BUDGET_MS
    )
      sim.advance_ms(STEP_MS);
    if (now < this.from || now >= this.next) this.look(sim, now, end);
    return this.next - now;
  }

  /** @param {Simulation} sim @param {number} now @param {number} end of the scenario */
  look(sim, now, end) {
    this.from = this.next = now;
    const count = Math.floor((sim.end_ms - MARGIN_MS - now) / BIN_MS);
    if (count <= 0) return;
    const data = sim.bins(now, BIN_MS, count, true);
    const lanes = data[0] + data[1];
    const at = data
      .subarray(HEAD, HEAD + count * lanes)
      .findIndex((part) => (Math.floor(part / COUNT) & ~TIMER) !== 0);
    if (at >= 0) this.next = now + Math.floor(at / lanes) * BIN_MS;
    else if (sim.end_ms >= end) this.next = end;
  }
}
