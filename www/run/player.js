// Controls a run: time, speed, branches and the user's actions. It draws nothing.

import { Ahead } from "./ahead.js";
import { Frame } from "./stage/frame.js";
import { freeName, isWorkedOn, without } from "./branches.js";
import { LONG_WAIT_MS } from "./clients.js";
import { actionWords } from "../lib/format.js";
import { responseEvent, seekToPosition } from "./places.js";
import { withSimulation, simulate, errorKind } from "../wasm/simulator.js";
import { staleRead } from "./stale-read.js";

/**
 * A run that the user can return to: a scenario and how far it has run.
 * @typedef {object} Branch
 * @property {number} id
 * @property {string} name
 * @property {Scenario} scenario
 * @property {number} fork_ms the time at which it diverged from its parent
 * @property {number} end_ms how far it has run
 * @property {number | null} parent
 * @property {boolean} touched whether the user has changed this run
 */

/**
 * The player's callbacks.
 * @typedef {object} Listener
 * @property {() => void} onChange the page must redraw
 * @property {() => void} onJump the player has jumped to another time or run
 * @property {(kind: "budget" | "panic" | "refused", error: unknown) => void} onTrouble
 * @property {(name: string) => void} onForgotten there were too many branches, so the player deleted this one
 */

export const SPEED_MIN = 1 / 1000;
export const SPEED_MAX = 10;
/** The maximum real time that one frame counts, so that playback does not jump after the tab was hidden. */
const FRAME_MS_MAX = 50;
/** The playback duration of a run that was simulated in advance, in real milliseconds. */
const AHEAD_PLAYS_MS = 15_000;
const BRANCHES_MAX = 24;
/**
 * At `speed` or slower, playback skips idle time that would take more than `max_ms` of real time. It resumes `lead_ms`
 * before the next event.
 */
const IDLE = { speed: 1 / 10, max_ms: 1600, lead_ms: 500 };
/** Times that differ by less than this count as equal, in virtual milliseconds. */
const SAME_MS = 0.0005;
/** During playback, checking the clients' history uses at most this share of real time. */
const JUDGE_SHARE = 1 / 40;
const JUDGE_MS = 250;

/** The code of a violation's mark. */
const VIOLATION = 9;

/** The last value of `histories` that any player has used. */
let histories = 0;

export class Player {
  /** @param {ProtocolInfo} info @param {Listener} listener */
  constructor(info, listener) {
    this.info = info;
    this.listener = listener;
    this.frameReader = new Frame(info.glance, info.roles, info.conducts);
    /** @type {Simulation | null} */
    this.sim = null;
    this.playing = false;
    this.speed = 1 / 30;
    /** The speed for runs that do not set their own. */
    this.usual = this.speed;
    /** @type {Float64Array | undefined} a buffer that each frame overwrites */
    this.numbers = undefined;
    this.lastTick = 0;
    /** The remaining pause for reading a headline, in real milliseconds. */
    this.held = 0;
    /** Increases with each change that a panel may have to draw. */
    this.version = 0;
    /** @type {Branch[]} */
    this.branches = [];
    this.current = 0;
    this.nextBranch = 0;
    /** The scenario's end time, and whether the user has continued past it. */
    this.until = Infinity;
    this.goesOn = false;
    /** Whether playback skips idle time and stops at a violation. Pages that show a single run turn this on. */
    this.narrates = false;
    /** A factor on the speed, for fast-forward through repeated steps. */
    this.fastForward = 1;
    /** Playback does not pass this time in one frame, because a step waits there. */
    this.stop_ms = Infinity;
    /**
     * The user's last action, its time, and the positions before and after it.
     * @type {{ action: Action, now: number, before: number, position: number } | null}
     */
    this.acted = null;
    this.ahead = new Ahead();
    /** The length and the end time of the last skipped interval. */
    this.skipped = { ms: 0, to: -1 };
    /** How many events have been shown. */
    this.shownTo = 0;
    /** The simulator's error message after a panic, or "". */
    this.dead = "";
    this.forgetMarks();
  }

  /** Clears everything that was derived from the recorded events, after they have changed. */
  forgetMarks() {
    /** @type {number[]} triples: event, time, code */
    this.marks = [];
    /** The number of events whose marks have been read. @type {number} */
    this.marked = 0;
    /** @type {Violation[]} */
    this.violations = [];
    /**
     * Identifies the recorded events: it changes when they are replaced, and is unique among all runs.
     * @type {number}
     */
    this.histories = ++histories;
    /** The position up to which the clients' history has been checked. @type {number} */
    this.judgedTo = 0;
    /** The earliest real time for the next check. @type {number} */
    this.judgeAt = 0;
    /**
     * Whether the checked history is linearizable; null if the protocol does not guarantee that.
     * @type {boolean | null}
     */
    this.linear = null;
    /**
     * The clients whose last request had no response at the last check.
     * @type {{ client: number, call_ms: number }[]}
     */
    this.waiting = [];
    /** Notes from the last check about anything that the run skipped or could not check. @type {string[]} */
    this.notes = [];
    /** The linearizability violation, if the check found one. @type {Violation | null} */
    this.historyViolation = null;
  }

  /** Whether playback is at the scenario's end, and the user has not continued past it. */
  get isOver() {
    return !this.goesOn && this.now >= this.until;
  }

  /** Whether playback is exactly at the time of the first violation. */
  get isBroken() {
    const { violationNow: first } = this;
    return first !== null && this.now - first.at_ms < SAME_MS;
  }

  /** @returns {Simulation} */
  get simulation() {
    if (!this.sim) throw new Error("no run is loaded");
    return this.sim;
  }
  get now() {
    return this.simulation.now_ms;
  }
  get end() {
    return this.simulation.end_ms;
  }
  get position() {
    return this.simulation.position;
  }
  get length() {
    return this.simulation.length;
  }
  get branch() {
    return /** @type {Branch} */ (this.branches.find((b) => b.id === this.current));
  }
  /** The run's scenario, including the user's actions. */
  get scenario() {
    return this.branch.scenario;
  }

  /** The scenario and the current position, for a link. */
  get moment() {
    const { scenario, position, now: now_ms } = this;
    return { scenario, position, now_ms };
  }

  /** Whether the user has changed the current run. */
  get touched() {
    return this.branch.touched;
  }

  /**
   * Loads a scenario. If the scenario is invalid, throws and keeps the current run. Other branches remain. The current
   * run remains as a branch if the user has changed it or a related branch.
   * @param {Scenario} scenario
   * @param {{ at_ms?: number, position?: number, keep?: boolean, ahead_ms?: number }} [how] `keep`: always keep the
   *   current run; `ahead_ms`: first simulate up to this time, to find future marks
   * @returns {{ exact: boolean }} whether the requested event happens at the requested time
   */
  load(scenario, { at_ms = 0, position, keep = false, ahead_ms = 0 } = {}) {
    let exact = true;
    const next = this.attempt(() => {
      const sim = simulate(this.info.name, scenario);
      try {
        if (at_ms > 0) sim.seek_ms(at_ms);
        if (position !== undefined) exact = seekToPosition(sim, position, at_ms);
      } catch (error) {
        if (errorKind(error) !== "panic") sim.free();
        throw error;
      }
      return sim;
    });
    if (this.sim) {
      this.remember();
      if (!keep && !isWorkedOn(this.branches, this.current))
        this.branches = without(this.branches, this.current);
    }
    this.open(next, ahead_ms);
    return { exact };
  }

  /** Makes a simulation the current run, as a new branch. @param {Simulation} next @param {number} [ahead_ms] as for `load` */
  open(next, ahead_ms = 0) {
    const full = next.scenario();
    const name = full.title || "First run";
    this.begin({ name, scenario: full, fork_ms: 0, end_ms: next.end_ms, parent: null, touched: false });
    this.put(next);
    if (ahead_ms > 0) this.lookAhead(ahead_ms);
    this.speed = ahead_ms > 0 ? clampSpeed(ahead_ms / AHEAD_PLAYS_MS) : this.usual;
    this.until = full.until_ms && full.until_ms > this.now ? full.until_ms : Infinity;
    this.changed();
  }

  /** Simulates up to `ms` to find marks and violations, then returns to the current position. @param {number} ms */
  lookAhead(ms) {
    const { now, position } = this;
    this.guard(() => this.simulation.seek_ms(Math.max(now, ms)));
    this.readMarks();
    this.judge(0);
    this.guard(() => this.simulation.seek_ms(now));
    // Several events can have the same time.
    if (this.position !== position) this.guard(() => this.simulation.seek_event(position - 1));
    this.shownTo = this.length;
    this.jumped();
  }

  /** Restores the branches that were saved before a reload. @param {Branch[]} kept */
  adopt(kept) {
    this.branches = kept;
    this.nextBranch = Math.max(-1, ...kept.map((branch) => branch.id)) + 1;
  }

  /** @param {Simulation} next */
  put(next) {
    if (this.sim && !this.dead) this.sim.free();
    this.sim = next;
    next.onUpdate?.((corrected) => {
      if (corrected) this.forgetMarks();
      this.changed();
    });
    this.dead = "";
    this.acted = null;
    this.shownTo = 0;
    this.forgetMarks();
    this.jumped();
  }

  /** Holds virtual time for a while, without leaving the playing state. @param {number} ms in real time */
  hold(ms) {
    this.held = ms;
    this.changed();
  }

  /** Starts playback. At the scenario's end, it continues past the end. */
  play() {
    this.held = 0;
    this.goesOn ||= this.isOver;
    // Do not catch up on the real time that passed during the pause.
    this.lastTick = performance.now();
    this.playing = true;
    this.changed();
  }

  pause() {
    this.playing = false;
    this.held = 0;
    this.changed();
  }

  /** Toggles playback. If playback is waiting for a key, it continues. */
  toggle() {
    if (this.held === Infinity) this.hold(0);
    else if (this.playing) this.pause();
    else this.play();
  }

  /** @param {number} speed */
  setSpeed(speed) {
    this.speed = this.usual = clampSpeed(speed);
    this.changed();
  }

  /**
   * Advances virtual time to follow real time, and returns the current frame.
   * @param {number} realNow
   * @returns {Frame}
   */
  tick(realNow) {
    const passed = Math.min(FRAME_MS_MAX, Math.max(0, realNow - this.lastTick));
    this.lastTick = realNow;
    if (this.held > 0) {
      this.held -= passed;
      if (this.held <= 0) this.hold(0);
    } else if (this.playing && !this.dead) {
      this.advance(passed);
    }
    return this.frame();
  }

  /**
   * Advances playback. Stops at the first violation and at the scenario's end.
   * @param {number} passed in real milliseconds
   */
  advance(passed) {
    const { position, speed } = this;
    const rest = Math.max(0, Math.min(this.stop_ms, this.goesOn ? Infinity : this.until) - this.now);
    this.guard(() => {
      const idle = !this.narrates || speed > IDLE.speed ? 0 : this.ahead.idle(this);
      const over = idle > IDLE.max_ms * speed ? Math.min(idle - IDLE.lead_ms * speed, rest) : 0;
      this.simulation.advance_ms(over || Math.min(passed * speed * this.fastForward, rest));
      if (over > 0) this.skipped = { ms: over, to: this.now };
    });
    if (this.dead) return;
    if (this.length !== this.marked) this.readMarks();
    const [first] = this.violations;
    if (this.narrates && first && first.event >= position && first.event < this.position)
      this.seekEvent(first.event);
    else if (this.isOver) this.finish();
  }

  /** Stops at the scenario's end, or at a stale response that came after the last check of the history. */
  finish() {
    this.judgeAt = 0;
    if (this.narrates) this.judge(0);
    this.pause();
  }

  /** @returns {Frame} */
  frame() {
    if (this.dead) return this.frameReader;
    const seen = this.frameReader.version;
    this.guard(() =>
      this.frameReader.read((this.numbers = this.simulation.frame(this.numbers)), this.scenario.script),
    );
    if (this.frameReader.version !== seen) this.version++;
    this.shownTo = Math.max(this.shownTo, this.position);
    if (this.length !== this.marked) this.readMarks();
    return this.frameReader;
  }

  /** Steps forward by one event. After the last event it moves to the scenario's end, and stays there. */
  stepOn() {
    this.pause();
    if (this.isOver) return;
    if (this.step() === false) this.seek(this.last);
  }

  /** The scenario's end time; or the current time, if the run has no end or continues past it. */
  get last() {
    return this.goesOn || this.until === Infinity ? this.now : this.until;
  }

  /** Advances by one step. Returns whether there was a step before the scenario's end, or undefined after an error. */
  step() {
    const moved = this.guard(() => this.simulation.step());
    return moved && (this.goesOn || this.now <= this.until);
  }

  stepBack() {
    this.pause();
    const moved = this.guard(() => this.simulation.step_back());
    this.jumped();
    return moved;
  }

  /** @param {number} ms */
  seek(ms) {
    this.guard(() => this.simulation.seek_ms(Math.max(0, ms)));
    this.jumped();
  }

  /** Pauses, and seeks to just after an event. @param {number} id */
  seekEvent(id) {
    this.pause();
    this.guard(() => this.simulation.seek_event(id));
    this.jumped();
  }

  /**
   * Applies an action at the current time. If that discards later events, the old run remains as a branch. Throws if
   * the action is invalid.
   * @param {Action} action
   * @returns {{ cut: boolean }}
   */
  apply(action) {
    const sim = this.simulation;
    const [now, end, before] = [sim.now_ms, sim.end_ms, sim.position];
    const old = this.scenario;
    const isCut = this.attempt(() => sim.apply(action));
    // Keep the old future only if the user has seen some of it.
    const cut = isCut && this.shownTo > sim.position;
    this.shownTo = 0;
    if (isCut) this.forgetMarks();
    if (cut) {
      this.branch.end_ms = end;
      const name = `${actionWords(action)} at ${now.toFixed(0)} ms`;
      this.begin({ name, scenario: old, fork_ms: now, end_ms: now, parent: this.current, touched: true });
    }
    this.branch.scenario = sim.scenario();
    this.branch.touched = true;
    this.acted = { action, now, before, position: sim.position };
    this.changed();
    return { cut };
  }

  /** Switches to a branch, at the current time or at the branch's end if that is earlier. @param {number} id */
  show(id) {
    const branch = this.branches.find((b) => b.id === id);
    if (!branch || id === this.current) return;
    const now = this.now;
    this.remember();
    const next = this.attempt(() => {
      const sim = simulate(this.info.name, branch.scenario);
      sim.advance_ms(branch.end_ms);
      sim.seek_ms(Math.min(now, branch.end_ms));
      return sim;
    });
    this.current = id;
    this.until = Infinity;
    this.put(next);
    this.shownTo = this.length;
  }

  /**
   * Runs a branch to its end in a separate simulation, and passes that simulation to a function.
   * @template T
   * @param {number} id
   * @param {(sim: Simulation) => T} look
   */
  atEnd(id, look) {
    const { scenario, end_ms } = this.branches.find((branch) => branch.id === id) ?? this.branch;
    return this.attempt(() =>
      withSimulation(this.info.name, scenario, (sim) => {
        sim.advance_ms(end_ms);
        return look(sim);
      }),
    );
  }

  /** @param {number} id */
  forget(id) {
    if (id === this.current) return;
    this.branches = without(this.branches, id);
    this.changed();
  }

  /**
   * Adds a branch and makes it current. If there are too many, deletes the oldest and notifies the listener.
   * @param {Omit<Branch, "id">} branch
   */
  begin(branch) {
    this.current = this.nextBranch++;
    this.branches.push({ ...branch, id: this.current, name: freeName(this.branches, branch.name) });
    while (this.branches.length > BRANCHES_MAX) {
      const oldest = this.branches.find((b) => b.id !== this.current);
      if (!oldest) return;
      this.forget(oldest.id);
      this.listener.onForgotten(oldest.name);
    }
  }

  /** Records in the current branch how far it has run. */
  remember() {
    if (!this.dead) this.branch.end_ms = Math.max(this.branch.end_ms, this.end);
  }

  readMarks() {
    const { length } = this;
    if (length < this.marked) this.forgetMarks();
    this.guard(() => {
      const fresh = this.simulation.marks(this.marked);
      for (const part of fresh) this.marks.push(part);
      this.marked = length;
      if (fresh.some((code, k) => k % 3 === 2 && code === VIOLATION))
        this.violations = this.simulation.violations();
    });
    this.addHistoryViolation();
  }

  /**
   * Checks the clients' history so far for linearizability. More operations cannot repair a violation, so this reports
   * only one, at the response that completes it.
   * @param {number} realNow
   */
  judge(realNow) {
    if (this.dead || this.historyViolation || this.position <= this.judgedTo) return;
    if (this.playing && realNow < this.judgeAt) return;
    const started = performance.now();
    const report = this.guard(() => this.simulation.report());
    if (!report) return;
    this.judgeAt = realNow + Math.max(JUDGE_MS, (performance.now() - started) / JUDGE_SHARE);
    this.judgedTo = this.position;
    if (this.linear !== report.linearizable || this.notes.length !== report.notes.length) this.version++;
    this.notes = report.notes;
    this.linear = report.linearizable;
    // Use only each client's last request: a client may have given up on an earlier one.
    const last = new Map(report.history.map((asked) => [asked.client, asked]));
    this.waiting = [...last.values()].filter(({ return_ms }) => return_ms === null);
    if (report.linearizable !== false || report.blamed === null) return;
    const { client, return_ms: at_ms } = report.history[report.blamed];
    if (at_ms === null) return;
    this.historyViolation = {
      event: responseEvent(this.simulation, client, at_ms),
      at_ms,
      invariant: "linearizability",
      nodes: [],
      text: staleRead(report.history, report.history[report.blamed]) || (report.blame ?? ""),
    };
    this.marks.push(this.historyViolation.event, at_ms, VIOLATION);
    this.addHistoryViolation();
    if (this.narrates && this.playing && this.violations[0] === this.historyViolation)
      this.seekEvent(this.historyViolation.event);
  }

  /** The client that has waited longest for a response to its last request, and for how long. */
  get longestWait() {
    const waits = this.waiting.map(({ client, call_ms }) => ({ client, ms: this.now - call_ms }));
    return waits.reduce((most, next) => (next.ms > most.ms ? next : most), { client: -1, ms: 0 });
  }

  /** Whether the script ends with a request that has had no response for at least LONG_WAIT_MS. */
  get lastIsUnanswered() {
    const last = this.scenario.script?.at(-1);
    if (last?.do !== "request" || this.now - last.at_ms < LONG_WAIT_MS) return false;
    return this.waiting.some(({ call_ms }) => call_ms >= last.at_ms);
  }

  /** Adds the linearizability violation to the list of violations. */
  addHistoryViolation() {
    const { historyViolation } = this;
    if (!historyViolation || this.violations.includes(historyViolation)) return;
    this.violations = [...this.violations, historyViolation].sort((a, b) => a.event - b.event);
    this.version++;
  }

  /** Requests a redraw. */
  changed() {
    this.version++;
    this.listener.onChange();
  }

  jumped() {
    if (!this.dead) {
      if (this.now < this.until) this.goesOn = false;
      this.shownTo = Math.max(this.shownTo, this.position);
    }
    this.changed();
    this.listener.onJump();
  }

  /** The first violation, if it has happened by now. */
  get violationNow() {
    const first = this.violations[0];
    return first && first.event < this.position ? first : null;
  }

  /**
   * Runs work that can fail only if the run is too long or the simulator panics. Reports such an error to the listener.
   * @template T
   * @param {() => T} work
   * @returns {T | undefined}
   */
  guard(work) {
    if (this.dead) return undefined;
    try {
      return this.attempt(work);
    } catch (error) {
      this.pause();
      this.listener.onTrouble(errorKind(error), error);
      return undefined;
    }
  }

  /** @template T @param {() => T} work @returns {T} */
  attempt(work) {
    try {
      return work();
    } catch (error) {
      if (errorKind(error) === "panic") this.dead = String(error);
      throw error;
    }
  }
}

/** @param {number} speed */
const clampSpeed = (speed) => Math.max(SPEED_MIN, Math.min(SPEED_MAX, speed));
