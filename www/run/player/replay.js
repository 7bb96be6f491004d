// Plays the script of a run again under other settings. Each gesture waits until the new run has caught up with what the
// user saw, and all that follows it comes that much later. Under traffic it does not wait for that: a slower run may never
// catch up, and a comparison is fair only if each fault comes at the same time in both runs.

import { firstWhere } from "../../lib/search.js";
import { isRecord } from "../../lib/unchecked.js";
import { errorKind, simulate } from "../../wasm/simulator.js";
import { resizedSites } from "../catalog/sites.js";
import { seekExactly } from "./places.js";
import { actionIn, actorOf, itemsFrom } from "./script.js";
import { entriesOf, withLocalRequests } from "./local-requests.js";
import { approach } from "./slices.js";
import { Translator } from "./translator.js";

/** @import { Player } from "./player.js" */
/** @import { Item, Origin } from "./script.js" */

/**
 * `leftOut`: how many gestures and scripted entries do not fit the new run, wholly or in part.
 * @typedef {{ sim: Simulation, origins: Origin[], leftOut: number }} Replayed
 */

/** An entry with this `after` comes after all other events of its time. */
const AFTER_ALL = 2 ** 32 - 1;
/** A gesture waits at most this long, in virtual milliseconds. */
const WAIT_MS = 5000;

/**
 * Returns a new simulation at the player's place in the script. Throws if the settings are invalid.
 * @param {Pick<Player, "info" | "branch" | "simulation" | "now" | "edits">} player
 * @param {import("./types").RunSettings} settings
 * @returns {import("./slices.js").Work<Replayed>}
 */
export function* replay({ info, branch, simulation, now, edits }, settings) {
  const scenario = /** @type {Scenario} */ (merged(branch.scenario, settings));
  const meaning = edits.planner?.play.replay;
  const last = meaning?.lastNodes?.(scenario.options ?? {});
  if (scenario.sites && settings.nodes && !("sites" in settings))
    scenario.sites = resizedSites(branch.scenario, settings.nodes, last);
  const sim = simulate(info.name, { ...scenario, script: [], expect: undefined });
  const old = simulation.copy();
  const { played } = simulation.progress();
  const items = itemsFrom(branch, 0);
  let [leftOut, delayNow, isDead, isDone] = [0, 0, false, false];
  try {
    const isBusy = Boolean(scenario.clients?.count) || items.some(({ origin }) => origin === "traffic");
    const run = new Rerun(new Translator(info, old, sim, meaning), isBusy);
    for (let first = 0, end = 1; first < items.length; first = end++) {
      while (items[end]?.origin.endsWith("gesture")) end++;
      const { entry, origin } = items[first];
      // `add` simulates up to each entry that is not planned.
      if (isPlanned(origin)) yield Math.min(1, sim.now_ms / (now || 1));
      else yield* approach(sim, entry.at_ms + run.delay - 1, now);
      if (!run.add(items.slice(first, end), first)) leftOut++;
      if (first < played) delayNow = run.delay;
    }
    yield* approach(sim, now + delayNow);
    sim.seek_ms(now + delayNow);
    isDone = true;
    return { sim, origins: run.origins, leftOut };
  } catch (error) {
    isDead = errorKind(error) === "panic";
    throw error;
  } finally {
    if (!isDead) old.free();
    if (!isDead && !isDone) sim.free();
  }
}

/** @param {Origin} origin */
const isPlanned = (origin) => origin === "traffic" || origin === "faults";

/** @param {unknown} old @param {unknown} change @returns {unknown} */
function merged(old, change) {
  if (!isRecord(old) || !isRecord(change)) return change;
  const changed = Object.entries(change).map(([name, value]) => [name, merged(old[name], value)]);
  return { ...old, ...Object.fromEntries(changed) };
}

/** Writes the script of the new run. */
class Rerun {
  /** @type {Origin[]} */
  origins = [];
  /** How long all gestures have waited, and the time of the last one. */
  delay = 0;
  actedAt = -1;

  /**
   * @param {Translator} translator
   * @param {boolean} isBusy whether traffic or automatic clients run
   */
  constructor(translator, isBusy) {
    this.translator = translator;
    this.isBusy = isBusy;
  }

  /** Adds a gesture, or one other entry. Returns whether all of it fits. @param {Item[]} items @param {number} first its index in the old script */
  add(items, first) {
    const { translator, origins } = this;
    const { old, sim } = translator;
    const [{ entry, origin }] = items;
    const at_ms = Math.round((entry.at_ms + this.delay) * 1000) / 1000;
    const after = entry.after || at_ms === this.actedAt ? AFTER_ALL : 0;
    const optional = entry.optional ?? false;
    const append = (/** @type {Action} */ action) =>
      this.write(origin, () => sim.replace_script(origins.length, [{ ...action, at_ms, after, optional }]));
    if (isPlanned(origin)) {
      const action = translator.renumbered(actionIn(entry));
      if (action) append(action);
      return true;
    }
    const gesture = items.map((item) => actionIn(item.entry));
    const start = origins.length;
    const apply = (/** @type {Action} */ action) => {
      const further = origin === "author" ? "author gesture" : "gesture";
      for (const each of entriesOf([action], { info: translator.info, simulation: sim }))
        if (!this.write(origins.length > start ? further : origin, () => sim.apply(each))) return false;
      return true;
    };
    const isGesture = actorOf(origin) === "user";
    let fits = true;
    for (const [k, action] of withLocalRequests(gesture)) {
      if (old.event_of_entry(first + k) === undefined) old.seek_ms(entry.at_ms);
      old.seek_event(Math.max(0, Number(old.event_of_entry(first + k)) - 1));
      const translate = () => translator.translate(action, gesture);
      if (!isGesture) sim.seek_ms(at_ms);
      else if (k === 0) this.catchUp(entry, at_ms, translate);
      for (const each of translate()) {
        if (!each || !(isGesture ? apply : append)(each)) fits = false;
        else translator.remember(action, each);
      }
    }
    return fits;
  }

  /** Returns whether the simulation has accepted a further entry. @param {Origin} origin @param {() => unknown} add */
  write(origin, add) {
    try {
      add();
    } catch (error) {
      if (errorKind(error) === "refused") return false;
      throw error;
    }
    this.origins.push(origin);
    return true;
  }

  /**
   * Goes to the first place at which a gesture fits best, and at which the new run lacks least of what the old one had.
   * @param {ScriptEntry} entry its first
   * @param {number} at_ms its time if it does not wait
   * @param {() => (Action | null)[]} translate its first action
   */
  catchUp(entry, at_ms, translate) {
    const { sim } = this.translator;
    let best = { position: 0, now: at_ms, misfits: Infinity, lacking: 0 };
    for (const now of this.visit(entry, at_ms)) {
      const lacking = this.isBusy ? 0 : this.translator.lag();
      if (best.misfits === 0 && lacking >= best.lacking) continue;
      const misfits = translate().filter((each) => !each).length;
      if ((misfits - best.misfits || lacking - best.lacking) < 0)
        best = { position: sim.position, now, misfits, lacking };
      if (misfits + lacking === 0) break;
    }
    if (sim.position !== best.position || sim.now_ms !== best.now) seekExactly(sim, best);
    this.delay += Math.round(best.now - at_ms);
    this.actedAt = sim.now_ms;
  }

  /** Moves the new run to each place at which a gesture might happen, and yields the time. @param {ScriptEntry} entry @param {number} at_ms */
  *visit(entry, at_ms) {
    const { translator } = this;
    const { old, sim } = translator;
    const frame = translator.frameOf(old);
    const dues = [
      ...frame.everyFlight().map(({ due }) => due),
      ...frame.everyNode().map((it) => it.timerDue),
    ];
    // The user has acted between two events of one time. As many events of that time come first again.
    if (entry.after && dues.includes(entry.at_ms)) {
      const startOf = (/** @type {Simulation} */ run, /** @type {number} */ ms) =>
        firstWhere(run.position, (id) => run.trace(id, id + 1)[0].at_ms >= ms);
      sim.seek_ms(at_ms);
      const position = startOf(sim, at_ms) + old.position - startOf(old, entry.at_ms);
      if (position < sim.position) sim.seek_event(position - 1);
      if (sim.now_ms === at_ms && sim.progress().played === this.origins.length) yield at_ms;
    }
    for (let [wait, tried] = [0, -1]; wait <= WAIT_MS; wait += 1 + Math.floor(wait / 4)) {
      sim.seek_ms(at_ms + wait);
      if (sim.position !== tried) yield sim.now_ms;
      tried = sim.position;
    }
  }
}
