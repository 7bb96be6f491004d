// The user's changes to a player's run, with undo and redo. Each change leaves a run that depends only on the past and
// on the change, never on what was seen or simulated ahead.

import { formatCount } from "../../lib/format.js";
import { mainAction } from "../clients.js";
import { without } from "./branches.js";
import { seekExactly, simulateAt } from "./places.js";
import { entriesOf, entryCount } from "./local-requests.js";
import { Queue } from "./queue.js";
import { replay } from "./replay.js";
import {
  SCRIPT_MAX,
  gestureAt,
  isByUser,
  isScripted,
  itemsFrom,
  patchScript,
  resumed,
  scriptOf,
  withItems,
} from "./script.js";
import { simulating, workFor } from "./slices.js";
import { branchName } from "../words/gestures.js";
import { differingSettings } from "../words/settings.js";

/** @import { Item } from "./script.js" */
/** @import { Place, Player } from "./player.js" */
/** @import { Change, RunSettings, Switches } from "./types" */

/**
 * A change, and all that it has replaced.
 * @typedef {Pick<Player, "place" | "acted" | "until" | "goesOn" | "shownTo"> & { change: Change, before: Branch }} Edit
 */

/** How many changes keep all that they have replaced. Older gestures are undone from the script. */
const EDITS_MAX = 100;
/** In a link or a file, a changed run lasts this long after its last entry, in virtual milliseconds. */
const AFTERMATH_MS = 10_000;

/**
 * Whether the script goes on after the user's first gesture. It does if it has only requests left, because a fault often
 * shows only in them. Scripted faults would look like consequences of the gesture, and scripted requests would hide the
 * user's own.
 * @param {Item[]} later
 * @param {Action[]} actions
 */
const isOnlyWorkload = (later, actions) =>
  later.length > 0 &&
  later.every(({ entry }) => entry.do === "request") &&
  actions.every((action) => action.do !== "request");

export class Edits {
  /** @type {Edit[]} */
  done = [];
  /** @type {Edit[]} */
  undone = [];
  /** @type {import("./types").Planner | null} */
  planner = null;
  /** What `replaying` has made for the change that follows it. @type {import("./replay.js").Replayed | void} */
  replayed = undefined;

  /** @param {Player} player */
  constructor(player) {
    this.player = player;
    this.queue = new Queue(player);
  }

  /** The player shows another run. */
  clear() {
    [this.done, this.undone] = [[], []];
  }

  /**
   * Makes a change now. Throws if it is impossible, and leaves the run as it was.
   * @param {Change} change
   * @returns {{ cut: boolean, leftOut: number }} whether the old run remains as a branch; how many gestures do not fit a replay
   */
  make(change) {
    const outcome = this.perform(change);
    this.undone = [];
    this.player.changed();
    return outcome;
  }

  /** @param {Change} change */
  perform(change) {
    const { player } = this;
    const { place, acted, until, goesOn, shownTo } = player;
    player.remember();
    const edit = { change, before: { ...player.branch }, place, acted, until, goesOn, shownTo };
    const outcome = { cut: false, leftOut: 0 };
    try {
      player.attempt(() => {
        // Stepping and seeking may have left different timers that do nothing at this very time.
        seekExactly(player.simulation, place);
        if ("settings" in change) outcome.leftOut = this.replayWith(change.settings, edit.before);
        else if ("keepsScript" in change) this.keepScript(change.keepsScript);
        else outcome.cut = this.changeFuture(edit);
        // An arrival at a paused node has no event. If one is due now, a link or Back would show it, so it happens at once.
        seekExactly(player.simulation, player.place);
      });
    } catch (error) {
      this.replayed = undefined;
      if (!player.dead && player.branch.scenario !== edit.before.scenario) this.revert(edit);
      throw error;
    }
    this.touch();
    this.done = [...this.done.slice(1 - EDITS_MAX), edit];
    return outcome;
  }

  /** Acts or sets switches. What the user did later is gone, but not the requests that wait. Returns whether the old run remains as a branch. @param {Edit} edit */
  changeFuture({ change, before, place, shownTo }) {
    const { player } = this;
    const asked = "actions" in change ? change.actions : [];
    const isQueued = "isQueued" in change;
    const actions = isQueued ? [] : asked;
    const { waiting } = this.queue;
    const count = this.apply(actions);
    const from = player.simulation.progress().played;
    const later = itemsFrom(before, from - count).filter((item) => !isByUser(item));
    if (!before.touched && isOnlyWorkload(later, actions)) player.branch.keepsScript = true;
    this.setFuture(later, actions, "switches" in change ? change.switches : undefined);
    const joining = (isQueued ? asked : []).map((action) => ({
      action,
      client: this.queue.clientOf(action),
      since_ms: place.now,
    }));
    this.queue.plan([...waiting, ...joining]);
    const action = mainAction(actions);
    if (action)
      player.acted = { action, actions, now: place.now, before: place.position, position: player.position };
    player.shownTo = 0;
    // Keep the old future only if the user has seen some of it.
    const isSeen = shownTo > player.position;
    if (isSeen)
      this.fork(
        before,
        asked.length > 0
          ? branchName(asked, player.opWords, player.gestureWords)
          : "You changed the switches",
      );
    return isSeen;
  }

  /** Carries out the actions of a gesture. Returns how many entries they add to the script. @param {Action[]} actions */
  apply(actions) {
    const { player } = this;
    const { simulation: sim, branch, position } = player;
    if (scriptOf(branch).length + entryCount(actions) > SCRIPT_MAX)
      throw new Error(`A run can have at most ${formatCount(SCRIPT_MAX)} actions`);
    const from = sim.progress().played;
    let [count, isCut] = [0, false];
    try {
      for (const action of entriesOf(actions, player)) {
        isCut = player.attempt(() => sim.apply(action)) || isCut;
        count++;
      }
    } finally {
      if (count > 0 && !player.dead) {
        /** @type {Item[]} */
        const own = (sim.script(from, from + count) ?? []).map((entry, k) => ({
          entry,
          origin: k ? "gesture" : "user",
        }));
        Object.assign(branch, withItems(branch, from, [...own, ...(isCut ? [] : itemsFrom(branch, from))]));
        if (isCut) player.forgetFrom(position);
      }
    }
    return count;
  }

  /**
   * Decides what follows now: the user's entries, the script unless it is stopped, and new traffic and random faults.
   * @param {Item[]} later what was to follow
   * @param {Action[]} [actions] what the user has just done
   * @param {Switches} [switches] if they change
   */
  setFuture(later, actions = [], switches = undefined) {
    const { player, planner } = this;
    const { branch, place, simulation: sim } = player;
    const scripted = later.filter(isScripted);
    const planned = planner?.begin(player, later, actions, switches);
    const kept = later.filter((item) => isByUser(item) || (branch.keepsScript && isScripted(item)));
    const future = withItems(branch, sim.progress().played, [...kept, ...(planned?.items ?? [])]);
    this.install({ ...future, plan: planned?.plan }, place);
    if (branch.keepsScript || scripted.length === 0) return;
    const entries = [...scripted.map(({ entry }) => entry), ...resumed(branch.stopped, place.now)];
    branch.stopped = { entries: entries.sort((a, b) => a.at_ms - b.at_ms), since_ms: place.now };
  }

  /** @param {boolean} isOn */
  keepScript(isOn) {
    const { branch, now, simulation: sim } = this.player;
    const entries = isOn ? resumed(branch.stopped, now) : [];
    /** @type {Item[]} */
    const later = [
      ...itemsFrom(branch, sim.progress().played),
      ...entries.map((entry) => /** @type {Item} */ ({ entry, origin: "script" })),
    ];
    // A new scenario object marks the branch as changed, so that a failure reverts it.
    Object.assign(
      branch,
      { keepsScript: isOn, scenario: { ...branch.scenario } },
      isOn && { stopped: undefined },
    );
    this.setFuture(later);
  }

  /** The long part of a change of settings. That change must follow at once. @param {RunSettings} settings */
  *replaying(settings) {
    this.replayed = yield* replay(this.player, settings);
  }

  /** The same for `undo`. */
  *undoing() {
    const edit = this.done.at(-1);
    if (edit && "settings" in edit.change) yield* simulating(edit.before.scenario, edit.place.now);
  }

  /** The same for `redo`. */
  *redoing() {
    const edit = this.undone.at(-1);
    if (!edit || !("settings" in edit.change)) return;
    this.player.pause();
    this.player.seekPlace(edit.place);
    yield* this.replaying(edit.change.settings);
  }

  /**
   * Returns how many gestures do not fit the new run. The old run remains as a branch, so that the two can be compared.
   * @param {RunSettings} settings
   * @param {Branch} before
   */
  replayWith(settings, before) {
    const { player } = this;
    if (!this.replayed) workFor(this.replaying(settings), Infinity);
    const { sim, origins, leftOut } = /** @type {import("./replay.js").Replayed} */ (this.replayed);
    this.replayed = undefined;
    Object.assign(player.branch, { scenario: sim.scenario(), origins, end_ms: sim.end_ms });
    // Both runs must get the rest of a ready scenario's script.
    if (!before.touched || !before.origins) player.branch.keepsScript = true;
    player.put(sim);
    this.setFuture(itemsFrom(player.branch, sim.progress().played));
    const [, changes] = differingSettings(player.info, [before.scenario, player.scenario]);
    if (changes.length > 0) this.fork(before, changes.join(", "), 0);
    return leftOut;
  }

  /**
   * The current run becomes a new branch, and its branch gets its old run back.
   * @param {Branch} before
   * @param {string} name
   * @param {number} [fork_ms] up to when the two runs are the same
   */
  fork(before, name, fork_ms = this.player.now) {
    const { player } = this;
    const { branch, now } = player;
    player.branches = player.branches.map((each) => (each === branch ? { ...before } : each));
    // A change of settings has no entry, and a switch has none of the user.
    const forkedBy = player.acted?.now === fork_ms ? branch.origins?.lastIndexOf("user") : undefined;
    player.begin({ ...branch, name, forkedBy, fork_ms, end_ms: now, parent: before.id });
  }

  /** Marks the run as changed. It then has no end. */
  touch() {
    const { player } = this;
    const { branch, now } = player;
    const last = branch.keepsScript
      ? scriptOf(branch)[branch.origins?.lastIndexOf("script") ?? -1]
      : undefined;
    const end = Math.ceil(Math.max(now, last?.at_ms ?? 0)) + AFTERMATH_MS;
    branch.scenario = { ...branch.scenario, until_ms: Math.max(branch.scenario.until_ms ?? 0, end) };
    branch.touched = true;
    player.endAt(Infinity);
  }

  /** Gives the branch and its simulation another script, and goes to a place. @param {Partial<Branch> & { scenario: Scenario }} fields @param {Place} place */
  install(fields, place) {
    const { player } = this;
    const { simulation: sim, branch, length } = player;
    patchScript(sim, scriptOf(branch), fields.scenario.script ?? []);
    Object.assign(branch, fields);
    if (sim.length < length) player.forgetFrom(sim.length);
    if (sim.position !== place.position || sim.now_ms !== place.now) seekExactly(sim, place);
  }

  /** Makes sure that traffic and random faults are planned for some time after `ms`. @param {number} ms */
  planAhead(ms) {
    const { player, planner } = this;
    const more = player.branch.plan && planner?.extend(player, ms);
    if (!more) return;
    const from = player.simulation.progress().played;
    const items = [...itemsFrom(player.branch, from), ...more.items];
    this.install({ ...withItems(player.branch, from, items), plan: more.plan }, player.place);
  }

  /** The last change, if it is a gesture and the user has seen nothing that follows it. Otherwise null. */
  get open() {
    const { acted, position, now, shownTo } = this.player;
    const change = this.done.at(-1)?.change;
    const isThere = acted?.position === position && acted.now === now && shownTo <= position;
    return isThere && change && "actions" in change && change.actions === acted.actions ? change : null;
  }

  /** Takes back the open gesture, and does something in its place. If that throws, the gesture stays. @param {() => unknown} act */
  amend(act) {
    const { player } = this;
    const edit = this.open && this.done.pop();
    if (!edit) throw new Error("Your last action can no longer be changed");
    player.attempt(() => this.revert(edit));
    try {
      act();
    } catch (error) {
      if (!player.dead) this.perform(edit.change);
      throw error;
    } finally {
      player.changed();
    }
  }

  /** The change that `undo` would undo, or null. @returns {Change | null} */
  get last() {
    const { branch } = this.player;
    const actions = () => gestureAt(branch, branch.origins?.lastIndexOf("user") ?? -1);
    return this.done.at(-1)?.change ?? (branch.origins?.includes("user") ? { actions: actions() } : null);
  }

  undo() {
    const { player, last: change } = this;
    if (!change) return;
    player.pause();
    player.guard(() => {
      const edit = this.done.pop();
      if (edit) this.revert(edit);
      this.undone.push(edit ?? this.removeGesture(change));
    });
    player.jumped();
  }

  redo() {
    const { player } = this;
    const edit = this.undone.pop();
    if (!edit) return;
    player.pause();
    player.seekPlace(edit.place);
    player.guard(() => this.perform(edit.change));
    player.jumped();
  }

  /** Returns to the run and the place before a change. @param {Edit} edit */
  revert({ change, before, place, acted, until, goesOn, shownTo }) {
    const { player } = this;
    const { current } = player;
    const { draft } = player.branch;
    if ("settings" in change)
      player.put(simulateAt(player.info.name, before.scenario, place.now, place.position).sim);
    else this.install({ scenario: before.scenario }, place);
    // A branch that the change has begun goes, unless the user has deleted its parent.
    const id = player.branches.some((each) => each.id === before.id) ? before.id : current;
    if (id !== current) player.branches = without(player.branches, current);
    player.branches = player.branches.map((each) =>
      each.id === id
        ? { ...before, id, draft, name: each.name, parent: each.parent, fork_ms: each.fork_ms }
        : each,
    );
    Object.assign(player, { current: id, acted, until, goesOn, shownTo });
  }

  /** Takes the user's last gesture out of the script, when no edit remembers it. @param {Change} change @returns {Edit} */
  removeGesture(change) {
    const { player } = this;
    const { branch, simulation: sim, until, goesOn } = player;
    const first = branch.origins?.lastIndexOf("user") ?? 0;
    const now = scriptOf(branch)[first].at_ms;
    if (sim.event_of_entry(first) === undefined) sim.seek_ms(now);
    const place = { position: sim.event_of_entry(first) ?? 0, now };
    const later = itemsFrom(branch, first).filter((item) => !isByUser(item));
    this.install(withItems(branch, first, later), place);
    this.setFuture(later);
    Object.assign(player, { acted: null, shownTo: 0 });
    branch.end_ms = now;
    return { change, before: branch, place, acted: null, until, goesOn, shownTo: 0 };
  }
}
