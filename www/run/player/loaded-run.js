// The part of a player that knows nothing of playback: the simulation, its branches, and what is known about them.

import { memoizeLast } from "../../lib/memo.js";
import { errorKind, withSimulation } from "../../wasm/simulator.js";
import { freeName, isWorkedOn, without } from "./branches.js";
import { Findings } from "./findings.js";
import { playOf } from "./shared.js";
import { actionIn, actorOf, gestureAt, isScripted, itemsFrom, resumed, scriptOf } from "./script.js";
import { plannedWords } from "../words/script-words.js";
import { Frame } from "../frame.js";

/** @import { Place } from "./player.js" */
/** @import { ClientSummary } from "../../types" */
/** @import { RemainingScript } from "../words/types" */

/**
 * The player's callbacks.
 * @typedef {object} Listener
 * @property {() => void} onChange the page must redraw
 * @property {() => void} onJump the player has jumped to another time or run
 * @property {(kind: "budget" | "panic" | "refused", error: unknown) => void} onTrouble
 * @property {(name: string, isKept: boolean) => void} onForgotten there were too many branches, so this one has left the list
 * @property {() => boolean} [isInterrupted] time stands still while it returns true, such as while a menu is open
 * @property {() => void} [onFull] the next branch will push the oldest one out
 */

/** The own cluster can have this many branches, and so can all other runs together. */
const BRANCHES_MAX = 24;
/** How many entries `remainingScript` puts into words. */
const LISTED_MAX = 50;

export class LoadedRun {
  /** @param {ProtocolInfo} info @param {Listener} listener */
  constructor(info, listener) {
    this.info = info;
    this.listener = listener;
    /** More functions to call after each change. @type {Set<() => void>} */
    this.watchers = new Set();
    /** They store the branches. @type {import("./types").Keeper[]} */
    this.keepers = [];
    this.frameReader = new Frame(info.glance, info.roles, info.conducts);
    /** @type {Simulation | null} */
    this.sim = null;
    /** Increases with each change that a panel may have to draw. */
    this.version = 0;
    /** Increases whenever all recorded events are replaced. */
    this.runs = 0;
    /** @type {Branch[]} */
    this.branches = [];
    this.current = 0;
    this.nextBranch = 0;
    /** The simulator's error message after a panic, or "". */
    this.dead = "";
    this.findings = new Findings();
    /** @type {(options: ProtocolOptions) => (op: unknown) => string} */
    this.wordsFor = () => () => "";
    /** The system's own words for a gesture. @type {import("../words/gestures.js").GestureWords | undefined} */
    this.gestureWords = undefined;
    /** What the run's lesson needs of a picture. run/picture/uses.js writes and reads it. @type {unknown} */
    this.uses = undefined;
    this.memos = { clients: memoizeLast(), namedClients: memoizeLast() };
  }

  /** Frees the old simulation, and takes another. @param {Simulation | null} next */
  setSimulation(next) {
    if (!this.dead) this.sim?.free();
    this.sim = next;
    if (!next) return;
    next.onUpdate?.((corrected) => {
      if (corrected) this.forgetMarks();
      this.changed();
    });
    this.dead = "";
    this.forgetMarks();
  }

  /** Clears everything that was derived from the recorded events, after they have changed. */
  forgetMarks() {
    this.runs++;
    this.findings = new Findings();
  }

  /** The same if only the events from `event` on have changed. @param {number} event */
  forgetFrom(event) {
    this.findings = this.findings.before(event, this.simulation);
  }

  /** How many of the first events are the same as when `histories` had an earlier value. @param {number} histories */
  sharedEvents(histories) {
    return histories === this.histories ? Infinity : (this.findings.shared.get(histories) ?? 0);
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
  get unchecked() {
    return this.findings.checkNotes;
  }
  get notes() {
    return this.findings.notes;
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
    const play = playOf(this.branch);
    return { scenario, position, now_ms, ...(play && { play }) };
  }

  /** Whether the user has changed the current run. */
  get touched() {
    return this.branch.touched;
  }

  /** Sets the words for requests in the names of branches and in the remaining script. @param {LoadedRun["wordsFor"]} wordsFor @param {LoadedRun["gestureWords"]} [gestureWords] */
  nameRequests(wordsFor, gestureWords) {
    this.gestureWords = gestureWords;
    this.wordsFor = wordsFor;
  }

  /** Puts an operation of the current run into words, such as "write x = 42", or returns "". */
  get opWords() {
    return this.wordsFor(this.scenario.options ?? {});
  }

  /** Whether the current run is the user's own cluster. */
  get isOwn() {
    return this.sim !== null && this.branch?.isOwn === true;
  }

  /** Whether it is that, or somebody else's own cluster. */
  get isCluster() {
    return this.isOwn || this.branch?.shared?.cluster === true;
  }

  /** Whether its picture has the clients' cards, also where the user cannot act. */
  get hasCards() {
    return this.isOwn || this.branch?.shared?.cards === true;
  }

  /** Whether traffic and random faults are on. @returns {import("./types").Switches} */
  get switches() {
    const { traffic = false, faults = false } = this.branch.plan ?? {};
    return { traffic, faults };
  }

  /** Who has made an action event; null for other events. @param {Pick<TraceEvent, "entry">} event */
  originOf({ entry }) {
    if (entry === undefined) return null;
    return actorOf(this.branch.origins?.[entry] ?? "script");
  }

  /** The actions of the user's gesture that begins with an event; none if none does. @param {Pick<TraceEvent, "entry">} event */
  gestureOf({ entry = -1 }) {
    return gestureAt(this.branch, entry);
  }

  /** The next entry that the run will play, if any. @returns {ScriptEntry | undefined} */
  get nextEntry() {
    return scriptOf(this.branch)[this.simulation.progress().played];
  }

  /** What the scenario's script would still do. @returns {RemainingScript} */
  get remainingScript() {
    const { branch, now, opWords, simulation: sim } = this;
    const later = itemsFrom(branch, sim.progress().played).filter(isScripted);
    const all = [...later.map(({ entry }) => entry), ...resumed(branch.stopped, now)];
    const entries = all.slice(0, LISTED_MAX).map((entry) => {
      const action = actionIn(entry);
      return { action, in_ms: entry.at_ms - now, text: plannedWords(action, opWords) };
    });
    const clients = branch.scenario.clients?.count ?? 0;
    return { isOn: branch.keepsScript === true, count: all.length, entries, clients };
  }

  /** The clients at this moment. */
  get clients() {
    const { histories, position, simulation: sim } = this;
    // The replay of a recording can only be watched.
    const read = () => sim.clients?.() ?? [];
    return /** @type {ClientSummary[]} */ (this.memos.clients(`${histories} ${position}`, read));
  }

  /** A client's last requests, oldest first. @param {number} client */
  requestsOf(client) {
    return this.simulation.requests(client);
  }

  /** The number of a new client. Neither the run nor its script uses it. */
  get freeClient() {
    const { scenario, stopped, plan } = this.branch;
    const named = this.memos.namedClients(scenario, () =>
      [...(scenario.script ?? []), ...(stopped?.entries ?? [])].reduce(
        (count, entry) => Math.max(count, (("client" in entry ? entry.client : null) ?? -1) + 1),
        0,
      ),
    );
    return Math.max(Number(named), this.clients.length, (plan?.client ?? -1) + 1);
  }

  /** The user's first client. If the user has none yet, the number that it will get. */
  get you() {
    return this.clients.find(({ is_own }) => is_own)?.id ?? (this.isOwn ? 0 : this.freeClient);
  }

  /** Adds saved branches under new ids, and returns those. @param {Branch[]} saved */
  adopt(saved) {
    const ids = new Map(saved.map(({ id }) => [id, this.nextBranch++]));
    for (const branch of saved) {
      const parent = branch.parent === null ? null : (ids.get(branch.parent) ?? null);
      this.branches.push({ ...branch, id: Number(ids.get(branch.id)), parent });
    }
    return [...ids.values()];
  }

  /** Gives the current branch the name and the relatives of another, which goes. @param {Branch} old @param {Branch[]} all the list that had it */
  succeed(old, all) {
    const { branch, branches } = this;
    Object.assign(branch, { name: old.name, parent: old.parent, fork_ms: old.fork_ms });
    for (const child of branches.filter(({ parent }) => parent === old.id)) child.parent = branch.id;
    const others = new Map(branches.filter((each) => each !== branch).map((each) => [each.id, each]));
    this.branches = all.flatMap((each) => (each === old ? branch : (others.get(each.id) ?? [])));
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

  /** Deletes a branch that is not shown. Returns a function that undoes that; undo the latest deletion first. @param {number} id */
  forget(id) {
    const before = this.branches;
    const gone = before.find((branch) => branch.id === id);
    if (!gone || id === this.current) return () => {};
    this.setAside(gone, "deleting the branch");
    this.changed();
    return () => {
      // Its children have moved to its parent, and may have new names.
      const left = new Map(this.branches.map((branch) => [branch.id, branch]));
      for (const { id: each, parent, fork_ms } of before)
        Object.assign(left.get(each) ?? {}, { parent, fork_ms });
      this.branches = this.branches.toSpliced(before.indexOf(gone), 0, gone);
      this.changed();
    };
  }

  /** Takes a branch from the list. Returns whether the store keeps it as an earlier version. @param {Branch} branch @param {string} cause */
  setAside(branch, cause) {
    this.branches = without(this.branches, branch.id);
    return this.keepers.some((keeper) => keeper.setAside(branch, cause));
  }

  /**
   * Adds a branch and makes it current. If there are too many, the oldest leaves the list.
   * @param {Omit<Branch, "id">} branch
   */
  begin(branch) {
    this.current = this.nextBranch++;
    this.branches.push({ ...branch, id: this.current, name: freeName(this.branches, branch.name) });
    for (let oldest = this.nextToGo; oldest && this.siblings.length > BRANCHES_MAX; oldest = this.nextToGo)
      this.listener.onForgotten(oldest.name, this.setAside(oldest, "the list of branches was full"));
    if (this.nextToGo) this.listener.onFull?.();
  }

  /** The branches that share the limit with the current one. */
  get siblings() {
    return this.branches.filter(({ isOwn }) => Boolean(isOwn) === Boolean(this.branch.isOwn));
  }

  /** The branch that leaves the list to make room for the next one, if the list is full. */
  get nextToGo() {
    const { siblings } = this;
    return siblings.length < BRANCHES_MAX ? undefined : siblings.find(({ id }) => id !== this.current);
  }

  /** Whether a branch outlasts the tab. @param {Branch} branch */
  isStored(branch) {
    return this.keepers.some((keeper) => keeper.holds(branch));
  }

  /** Records in the current branch how far it has run, and where it stands. */
  remember() {
    if (this.dead) return;
    Object.assign(this.branch, { end_ms: Math.max(this.branch.end_ms, this.end), left_ms: this.now });
  }

  readMarks() {
    if (this.dead || this.length === this.findings.marked) return;
    if (this.length < this.findings.marked) this.forgetMarks();
    this.guard(() => this.findings.readMarks(this.simulation));
  }

  /** Prepares for another run. The current one remains as a branch if the user has worked on it. @param {boolean} keep in any case */
  leave(keep) {
    // Watchers get a last look, because playback does not call them.
    this.changed();
    this.remember();
    if (!keep && !isWorkedOn(this.branches, this.current))
      this.branches = without(this.branches, this.current);
  }

  /** Makes a branch the current one. The caller supplies its simulation. @param {number} id */
  select(id) {
    this.current = id;
  }

  /** Names the current branch. @param {string} name */
  rename(name) {
    const { branch, branches } = this;
    branch.name = freeName(
      branches.filter((other) => other !== branch),
      name,
    );
  }

  /** Keeps the user's words for a lesson with the current branch. @param {unknown} draft */
  keepDraft(draft) {
    this.branch.draft = draft;
    this.changed();
  }

  /** Stops playback. A run without playback has nothing to stop. */
  pause() {
    this.changed();
  }

  /** Requests a redraw. */
  changed() {
    this.version++;
    for (const watcher of this.watchers) watcher();
    this.listener.onChange();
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
