// Controls a run: time, speed, branches and the user's actions. It draws nothing. Other files read its fields, and
// change them only through its methods.

import { Ahead } from "./ahead.js";
import { Findings } from "./findings.js";
import { Frame } from "./stage/frame.js";
import { freeName, isWorkedOn, without } from "./branches.js";
import { LONG_WAIT_MS } from "./clients.js";
import { actionWords } from "../lib/format.js";
import { simulateAt } from "./places.js";
import { withSimulation, simulate, errorKind } from "../wasm/simulator.js";

/** A moment of a run. Several events can have the same time. @typedef {{ position: number, now: number }} Place */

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
export const SAME_MS = 0.0005;
/** During playback, checking the clients' history uses at most this share of real time. */
const JUDGE_SHARE = 1 / 40;
const JUDGE_MS = 250;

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
    /** Whether playback skips idle time and stops at a violation. */
    this.narrates = false;
    /** The factor on the speed that `hurry` has set, and the factor of the last frame. */
    this.haste = this.fastForward = 1;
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
    this.findings = new Findings();
    /** The earliest real time for the next check of the clients' history. */
    this.judgeAt = 0;
  }

  /** Clears everything that was derived from the recorded events, after they have changed. */
  forgetMarks() {
    this.findings = new Findings();
    this.judgeAt = 0;
  }

  get histories() {
    return this.findings.histories;
  }
  get marks() {
    return this.findings.marks;
  }
  get violations() {
    return this.findings.violations;
  }
  get historyViolation() {
    return this.findings.historyViolation;
  }
  get linear() {
    return this.findings.linear;
  }
  get waiting() {
    return this.findings.waiting;
  }
  get notes() {
    return this.findings.notes;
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
  /** @returns {Place} */
  get place() {
    return { position: this.position, now: this.now };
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
    const { sim: next, exact } = this.attempt(() => simulateAt(this.info.name, scenario, at_ms, position));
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

  /** Frees the run. */
  close() {
    this.pause();
    this.sim?.free();
    this.sim = null;
  }

  /** Restores the user's changes in a run that has come from elsewhere. @param {boolean} touched @param {Player["acted"]} [acted] */
  restoreChanges(touched, acted = null) {
    this.branch.touched = touched;
    this.acted = acted;
  }

  /** From now on, playback skips idle time and stops at a violation. */
  narrate() {
    this.narrates = true;
  }

  /** Sets the time at which playback stops. @param {number} ms */
  endAt(ms) {
    this.until = ms;
    this.goesOn = false;
  }

  /** Speeds up playback through routine work. @param {number} factor */
  hurry(factor) {
    this.haste = factor;
  }

  /** Plays or waits as another player does, which sets the time. @param {{ playing: boolean, held: number }} other */
  follow({ playing, held }) {
    const isNew = playing !== this.playing || held > 0 !== this.held > 0;
    [this.playing, this.held] = [playing, held];
    if (isNew) this.changed();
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

  /** Advances virtual time to follow real time, and returns the current frame. @param {number} realNow */
  tick(realNow) {
    this.playTo({ now: Infinity }, realNow);
    return this.frameReader;
  }

  /**
   * Plays one frame, but not past a place. Returns whether playback has arrived there.
   * @param {Pick<Place, "now">} place
   * @param {number} realNow
   * @param {number} [speed] for this frame only
   */
  playTo(place, realNow, speed = this.speed * this.haste) {
    const passed = Math.min(FRAME_MS_MAX, Math.max(0, realNow - this.lastTick));
    this.lastTick = realNow;
    this.fastForward = speed / this.speed;
    if (this.held > 0) {
      this.held -= passed;
      if (this.held <= 0) this.hold(0);
    } else if (this.playing && !this.dead) {
      this.advance(passed * speed, place.now);
    }
    this.frame();
    return !this.dead && this.now > place.now - SAME_MS;
  }

  /**
   * Advances playback. Stops at the first violation and at the scenario's end.
   * @param {number} ms how far, in virtual time
   * @param {number} stop_ms a time that it does not pass
   */
  advance(ms, stop_ms) {
    const { position, speed } = this;
    const rest = Math.max(0, Math.min(stop_ms, this.goesOn ? Infinity : this.until) - this.now);
    this.guard(() => {
      const idle = !this.narrates || speed > IDLE.speed ? 0 : this.ahead.idle(this);
      const over = idle > IDLE.max_ms * speed ? Math.min(idle - IDLE.lead_ms * speed, rest) : 0;
      this.simulation.advance_ms(over || Math.min(ms, rest));
      if (over > 0) this.skipped = { ms: over, to: this.now };
    });
    if (this.dead) return;
    this.readMarks();
    const [first] = this.violations;
    if (this.narrates && first && first.event >= position && first.event < this.position)
      this.seekEvent(first.event);
    else if (this.isOver) this.finish();
  }

  /** Stops at the scenario's end, or at a stale response that came after the last check of the history. */
  finish() {
    if (this.narrates) this.judgeNow();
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
    this.readMarks();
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

  /** Seeks to an exact moment. Playback goes on if it plays. @param {Place} place */
  seekPlace({ position, now }) {
    this.guard(() => {
      this.simulation.seek_ms(now);
      if (this.position !== position && position > 0) this.simulation.seek_event(position - 1);
    });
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
    if (this.dead || this.length === this.findings.marked) return;
    if (this.length < this.findings.marked) this.forgetMarks();
    this.guard(() => this.findings.readMarks(this.simulation));
  }

  /** Checks the clients' history so far for linearizability. During playback, it does so only now and then. @param {number} realNow */
  judge(realNow) {
    if (this.dead || this.historyViolation || this.position <= this.findings.judgedTo) return;
    if (this.playing && realNow < this.judgeAt) return;
    const started = performance.now();
    const report = this.guard(() => this.simulation.report());
    if (!report) return;
    this.judgeAt = realNow + Math.max(JUDGE_MS, (performance.now() - started) / JUDGE_SHARE);
    if (this.findings.readReport(this.simulation, report)) this.version++;
    const [first] = this.violations;
    if (this.narrates && this.playing && first === this.findings.historyViolation)
      this.seekEvent(first.event);
  }

  /** Reads the frame, and checks the clients' history at once. The simulator watches only the invariants. */
  judgeNow() {
    this.judgeAt = 0;
    this.frame();
    this.judge(0);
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
