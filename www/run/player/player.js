// Controls a run: time, speed and the user's actions. It draws nothing, and has no words: a guide (run/story) has those.
//
// A run is a scenario, and the simulator can seek to any event of it. So a player keeps no states, only a *place*: the
// number of events that have happened, and the time. Several events can have the same time, so neither is enough alone.
//
// The work is divided among these files:
//
//     loaded-run.js   the base class: the simulation, its branches, and what is known about them
//     player.js       time: `play`, `pause` and `tick` let it pass, and the `seek…` and `step…` methods jump
//     edits.js        `act` and `apply` write the user's action into the script, so that it can be undone and shared
//     findings.js     the violations so far. Linearizability has no event, so `judge` checks it now and then
//
// In each frame, the page has its guide call `playTo`. That turns the real time since the last frame into virtual time,
// and advances the simulator, but not past the guide's next stop, a violation or the scenario's end. Then `frame` reads
// the few numbers that a picture needs.
//
// An action at the end of what was shown extends the run. One in the past would change what the user has seen, so the
// old future remains as a branch.
//
// A player calls no page. It increases `version` and tells its `listener`, and the page draws in its next frame. Calls
// into the simulator go through `guard`, which reports a failure to the listener, or `attempt`, which throws. After a
// panic the player is `dead`.

import { LONG_WAIT_MS, connection, isConnection } from "../clients.js";
import { Edits } from "./edits.js";
import { LoadedRun } from "./loaded-run.js";
import { STEADY } from "./pace.js";
import { seekExactly, simulateAt } from "./places.js";
import { receivedFields } from "./shared.js";
import { restoreSnapshot, snapshotOf } from "./snapshot.js";

/** @typedef {import("./loaded-run.js").Listener} Listener */
/** A moment of a run. Several events can have the same time. @typedef {{ position: number, now: number }} Place */

/**
 * @typedef {object} Opening
 * @property {boolean} [keep] always keep the current run as a branch
 * @property {number} [ahead_ms] first simulate up to this time, to find future marks
 * @property {Partial<Branch>} [fields] of the new branch
 * @property {SharedPlay} [play] set if the run has come from somebody's free play
 */

const SPEED_MIN = 1 / 1000;
const SPEED_MAX = 10;
/** The maximum real time that one frame counts, so that playback does not jump after the tab was hidden. */
const FRAME_MS_MAX = 50;
/** The playback duration of a run that was simulated in advance, in real milliseconds. */
const AHEAD_PLAYS_MS = 15_000;
/** Times that differ by less than this count as equal, in virtual milliseconds. */
export const SAME_MS = 0.0005;
/** During playback, checking the clients' history uses at most this share of real time. */
const JUDGE_SHARE = 1 / 40;
const JUDGE_MS = 250;

export class Player extends LoadedRun {
  /** @param {ProtocolInfo} info @param {Listener} listener */
  constructor(info, listener) {
    super(info, listener);
    this.playing = false;
    this.speed = STEADY;
    /** The speed for runs that do not set their own. */
    this.usual = this.speed;
    /** @type {Float64Array | undefined} a buffer that each frame overwrites */
    this.numbers = undefined;
    this.lastTick = 0;
    /** How long time still stands still although the run plays, in real milliseconds. */
    this.held = 0;
    /** The scenario's end time, and whether the user has continued past it. */
    this.until = Infinity;
    this.goesOn = false;
    /** Whether playback stops at a violation. */
    this.narrates = false;
    /** The factor on the speed in the last frame. */
    this.haste = 1;
    /**
     * The user's last gesture with its main action, its time, and the positions before and after it.
     * @type {{ action: Action, actions?: Action[], now: number, before: number, position: number } | null}
     */
    this.acted = null;
    this.edits = new Edits(this);
    /** How many events have been shown. */
    this.shownTo = 0;
    /** The earliest real time for the next check of the clients' history. */
    this.judgeAt = 0;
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

  /**
   * Loads a scenario. If the scenario is invalid, throws and keeps the current run. Other branches remain. The current
   * run remains as a branch if the user has changed it or a related branch.
   * @param {Scenario} scenario
   * @param {{ at_ms?: number, position?: number } & Opening} [how]
   * @returns {{ exact: boolean }} whether the requested event happens at the requested time
   */
  load(scenario, { at_ms = 0, position, ...how } = {}) {
    const { sim: next, exact } = this.attempt(() => simulateAt(this.info.name, scenario, at_ms, position));
    this.replace(next, how);
    return { exact };
  }

  /** Like `load`, for a simulation. @param {Simulation} next @param {Opening} how */
  replace(next, { keep = false, ahead_ms = 0, fields, play }) {
    if (this.sim) this.leave(keep);
    this.open(next, ahead_ms, { ...(play && receivedFields(play)), ...fields });
  }

  /** Makes a simulation the current run, as a new branch. @param {Simulation} next @param {number} [ahead_ms] @param {Partial<Branch>} [fields] as for `load` */
  open(next, ahead_ms = 0, fields = {}) {
    const full = next.scenario();
    const name = full.title || "First run";
    this.begin({
      name,
      scenario: full,
      fork_ms: 0,
      end_ms: next.end_ms,
      parent: null,
      touched: false,
      ...fields,
    });
    this.edits.clear();
    this.put(next);
    if (ahead_ms > 0) this.lookAhead(ahead_ms);
    this.speed = ahead_ms > 0 ? clampSpeed(Math.max(STEADY, ahead_ms / AHEAD_PLAYS_MS)) : this.usual;
    const { until_ms = 0 } = full;
    this.until = until_ms > this.now && !this.isOwn && !this.touched ? until_ms : Infinity;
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

  /** @param {Simulation} next */
  put(next) {
    this.setSimulation(next);
    this.acted = null;
    this.shownTo = this.judgeAt = 0;
    this.jumped();
  }

  /** Frees the run. */
  close() {
    this.pause();
    this.edits.queue.copy.free();
    this.setSimulation(null);
  }

  /** Restores the user's changes in a run that has come from elsewhere. @param {boolean} touched @param {Player["acted"]} [acted] @param {SharedPlay} [play] */
  restoreChanges(touched, acted = null, play = undefined) {
    Object.assign(this.branch, { touched }, play && receivedFields(play));
    if (touched) this.endAt(Infinity);
    this.acted = acted;
  }

  /** The current run and place, as data that JSON can hold. */
  snapshot() {
    return snapshotOf(this);
  }

  /** Makes a snapshot the current run, and keeps the old one as a branch. Throws if it is damaged. @param {unknown} snapshot */
  restore(snapshot) {
    restoreSnapshot(this, snapshot, true);
  }

  /** From now on, playback stops at a violation. */
  narrate() {
    this.narrates = true;
  }

  /** Sets the time at which playback stops. @param {number} ms */
  endAt(ms) {
    this.until = ms;
    this.goesOn = false;
  }

  /** Plays or pauses as another player does, which sets the time. @param {{ playing: boolean, haste?: number }} other */
  follow({ playing, haste = 1 }) {
    const isNew = playing !== this.playing;
    [this.playing, this.haste] = [playing, haste];
    if (isNew) this.changed();
  }

  /** Holds virtual time for a while, without leaving the playing state. @param {number} ms in real time */
  hold(ms) {
    this.held = ms;
    this.changed();
  }

  /** Starts playback. At the scenario's end, it continues past the end. */
  play() {
    [this.held, this.haste] = [0, 1];
    this.goesOn ||= this.isOver;
    // Do not catch up on the real time that passed during the pause.
    this.lastTick = performance.now();
    this.playing = true;
    this.changed();
  }

  /** @override */
  pause() {
    this.playing = false;
    this.held = 0;
    this.changed();
  }

  /** @param {number} ms */
  pauseAt(ms) {
    this.pause();
    this.seek(ms);
  }

  toggle() {
    if (this.playing) this.pause();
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
  playTo(place, realNow, speed = this.speed) {
    const passed = Math.min(FRAME_MS_MAX, Math.max(0, realNow - this.lastTick));
    this.lastTick = realNow;
    this.haste = speed / this.speed;
    if (this.held > 0) {
      this.held -= passed;
      if (this.held <= 0) this.hold(0);
    } else if (this.playing && !this.dead && !this.listener.isInterrupted?.()) {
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
    const { position } = this;
    const rest = Math.max(0, Math.min(stop_ms, this.goesOn ? Infinity : this.until) - this.now);
    this.guard(() => this.simulation.advance_ms(Math.min(ms, rest)));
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

  /** @returns {import("../frame.js").Frame} */
  frame() {
    if (this.dead) return this.frameReader;
    const seen = this.frameReader.version;
    this.planAhead();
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
    if (this.isOver) return false;
    const moved = this.step();
    if (moved === false) this.seek(this.last);
    return moved;
  }

  /** The scenario's end time; or the current time, if the run has no end or continues past it. */
  get last() {
    return this.goesOn || this.until === Infinity ? this.now : this.until;
  }

  /** Advances by one step. Returns whether there was a step before the scenario's end, or undefined after an error. */
  step() {
    this.planAhead();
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
    this.planAhead(ms);
    this.guard(() => this.simulation.seek_ms(Math.max(0, ms)));
    this.jumped();
  }

  /** Seeks to an exact moment. Playback goes on if it plays. @param {Place} place */
  seekPlace(place) {
    this.planAhead(place.now);
    this.guard(() => seekExactly(this.simulation, place));
    this.jumped();
  }

  /** Pauses, and seeks to just after an event. @param {number} id */
  seekEvent(id) {
    this.pause();
    this.guard(() => this.simulation.seek_event(id));
    this.jumped();
  }

  /** Makes sure that traffic and random faults are in the script for some time after `ms`. @param {number} [ms] */
  planAhead(ms) {
    if (this.branch.plan) this.guard(() => this.edits.planAhead(ms ?? this.now));
  }

  /**
   * Applies an action at the current time. The first one stops the scenario's script, unless it is a fault and the script
   * has only requests left: see `keepScript`. If the user has seen later events, the old run remains as a branch. Throws
   * if the action is invalid.
   * @param {Action} action
   * @returns {{ cut: boolean }} whether the old run remains as a branch
   */
  apply(action) {
    return { cut: this.edits.make({ actions: [action] }).cut };
  }

  /**
   * Like `apply`, for one gesture: all of its actions happen or none, and one undo takes them back. It first connects
   * the clients that they name, if those do not exist. A request waits for the open one of its client.
   * @param {Action | Action[]} gesture
   */
  act(gesture) {
    const actions = [gesture].flat();
    if (actions.length === 0) return { cut: false };
    if (this.attempt(() => this.edits.queue.takes(actions)))
      return { cut: this.edits.make({ actions, isQueued: true }).cut };
    let { length: count } = this.clients;
    const connected = actions.flatMap((action) => {
      const client = ("client" in action ? action.client : null) ?? -1;
      if (client < count) return [action];
      count = client + 1;
      return isConnection(action) ? [action] : [connection(client), action];
    });
    return { cut: this.edits.make({ actions: connected }).cut };
  }

  /** The requests that wait for an earlier one of their client. */
  get queued() {
    return this.edits.queue.waiting;
  }

  /** Replaces the gesture `edits.open` by another, or by none. So a typed word grows as one action. @param {Action[]} gesture */
  amend(gesture) {
    this.edits.amend(() => this.act(gesture));
  }

  /** Connects a new client, and returns its number. */
  addClient() {
    const client = this.freeClient;
    this.act(connection(client));
    return client;
  }

  /** Lets the scenario's script go on from where it has stopped, or stops it. @param {boolean} isOn */
  keepScript(isOn) {
    if (isOn !== Boolean(this.branch.keepsScript)) this.edits.make({ keepsScript: isOn });
  }

  /**
   * Plays the script again under other settings, up to the current time. Throws if they are invalid.
   * @param {import("./types").RunSettings} settings
   * @returns {{ leftOut: number }} how many gestures fit the new run only in part, or not at all
   */
  replayWith(settings) {
    return { leftOut: this.edits.make({ settings }).leftOut };
  }

  /** The changes that `undo` and `redo` would take back and make; null if there is none. */
  get undoChange() {
    return this.sim && !this.dead ? this.edits.last : null;
  }
  get redoChange() {
    return this.edits.undone.at(-1)?.change ?? null;
  }
  get canUndo() {
    return this.undoChange !== null;
  }
  get canRedo() {
    return this.redoChange !== null;
  }

  /** Takes back the last change, and pauses at its place. */
  undo() {
    if (this.canUndo) this.edits.undo();
  }

  redo() {
    this.edits.redo();
  }

  /** Switches to a branch, at the current time or at the branch's end if that is earlier. @param {number} id */
  show(id) {
    const branch = this.branches.find((b) => b.id === id);
    if (!branch || id === this.current) return;
    const now = this.now;
    this.remember();
    const next = this.attempt(() => {
      const { sim } = simulateAt(this.info.name, branch.scenario, branch.end_ms);
      sim.seek_ms(Math.min(now, branch.end_ms));
      return sim;
    });
    this.select(id);
    this.edits.clear();
    this.until = Infinity;
    this.put(next);
    this.shownTo = this.length;
  }

  /** Checks the clients' history so far for linearizability. During playback, it does so only now and then. @param {number} realNow */
  judge(realNow) {
    if (this.dead || this.historyViolation || this.position <= this.findings.judgedTo) return;
    if (this.playing && realNow < this.judgeAt) return;
    const started = performance.now();
    const isNew = this.guard(() => this.findings.judge(this.simulation));
    if (isNew === undefined) return;
    this.judgeAt = realNow + Math.max(JUDGE_MS, (performance.now() - started) / JUDGE_SHARE);
    if (isNew) this.version++;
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
    // Nobody waits for the requests that have set a cluster up.
    const since = this.isCluster ? (this.scenario.open_ms ?? 0) : 0;
    const open = this.waiting.filter(({ call_ms }) => call_ms >= since);
    const waits = open.map(({ client, call_ms }) => ({ client, ms: this.now - call_ms }));
    return waits.reduce((most, next) => (next.ms > most.ms ? next : most), { client: -1, ms: 0 });
  }

  /** Whether the script ends with a request that has had no response for at least LONG_WAIT_MS. */
  get lastIsUnanswered() {
    const last = this.scenario.script?.at(-1);
    if (last?.do !== "request" || this.now - last.at_ms < LONG_WAIT_MS) return false;
    return this.waiting.some(({ call_ms }) => call_ms >= last.at_ms);
  }

  jumped() {
    if (!this.dead) {
      if (this.now < this.until) this.goesOn = false;
      this.shownTo = Math.max(this.shownTo, this.position);
    }
    this.changed();
    this.listener.onJump();
  }
}

/** @param {number} speed */
const clampSpeed = (speed) => Math.max(SPEED_MIN, Math.min(SPEED_MAX, speed));
