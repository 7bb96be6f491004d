// Plays the script of a run again under other settings.

import { isRecord } from "../../lib/unchecked.js";
import { errorKind, simulate } from "../../wasm/simulator.js";
import { isByUser, isScripted, itemsFrom } from "../script.js";
import { Frame } from "../stage/frame.js";

/** @import { Origin } from "../script.js" */

/** An entry with this `after` comes after all other events of its time. */
const AFTER_ALL = 2 ** 32 - 1;

/**
 * Returns a new simulation at the player's time. Throws if the settings are invalid. It leaves out the entries that name a
 * node or a message that the new run does not have.
 * @param {Player} player
 * @param {import("./types").RunSettings} settings
 * @returns {{ sim: Simulation, origins: Origin[], leftOut: number }}
 */
export function replay({ info, branch, simulation: old, now }, settings) {
  const scenario = /** @type {Scenario} */ (merged(branch.scenario, settings));
  const sim = simulate(info.name, { ...scenario, script: [], expect: undefined });
  const messages = new MessageMatcher(info, old, sim);
  /** @type {Origin[]} */
  const origins = [];
  let [leftOut, lacksFirst] = [0, false];
  try {
    for (const item of itemsFrom(branch, 0)) {
      const { entry, origin } = item;
      // The old number of earlier events means nothing here. The user acted after an event of that time.
      const moved = messages.translate(entry.after ? { ...entry, after: AFTER_ALL } : entry);
      const isAdded = moved !== undefined && append(sim, origins.length, moved);
      if (isAdded) origins.push(origin === "gesture" && lacksFirst ? "user" : origin);
      else if (isByUser(item) || isScripted(item)) leftOut++;
      lacksFirst = !isAdded && (origin === "user" || lacksFirst);
    }
    sim.seek_ms(now);
  } catch (error) {
    if (errorKind(error) !== "panic") sim.free();
    throw error;
  }
  return { sim, origins, leftOut };
}

/** @param {unknown} old @param {unknown} change @returns {unknown} */
function merged(old, change) {
  if (!isRecord(old) || !isRecord(change)) return change;
  const changed = Object.entries(change).map(([name, value]) => [name, merged(old[name], value)]);
  return { ...old, ...Object.fromEntries(changed) };
}

/** Returns whether the simulation has accepted an entry at the end of its script. @param {Simulation} sim @param {number} index @param {ScriptEntry} entry */
function append(sim, index, entry) {
  try {
    sim.replace_script(index, [entry]);
    return true;
  } catch (error) {
    if (errorKind(error) === "refused") return false;
    throw error;
  }
}

/** Messages have other numbers in the new run. This finds those of the same kind, between the same ends. */
class MessageMatcher {
  /** The new number of each old message that an entry has named. @type {Map<number, number>} */
  known = new Map();

  /** @param {ProtocolInfo} info @param {Simulation} old @param {Simulation} sim */
  constructor({ glance, roles }, old, sim) {
    this.frame = new Frame(glance, roles);
    this.old = old;
    this.sim = sim;
  }

  /** Returns the entry for the new run, or nothing if its message is not in flight there. @param {ScriptEntry} entry @returns {ScriptEntry | undefined} */
  translate(entry) {
    if (!("message" in entry) || entry.message == null) return entry;
    const { old, sim, known } = this;
    const wanted = old.message(entry.message);
    if (!wanted) return undefined;
    sim.seek_ms(entry.at_ms);
    const sort = (/** @type {MessageDetail} */ { kind, from, to }) => JSON.stringify([kind, from, to]);
    const distance = (/** @type {MessageDetail} */ { id, sent_ms, text }) =>
      id === known.get(wanted.id) ? -1 : Math.abs(sent_ms - wanted.sent_ms) + Number(text !== wanted.text);
    const [match] = this.frame
      .read(sim.frame())
      .everyFlight()
      .map(({ id }) => sim.message(id))
      .filter((message) => sort(message) === sort(wanted))
      .sort((a, b) => distance(a) - distance(b));
    if (!match) return undefined;
    known.set(wanted.id, match.id);
    return { ...entry, message: match.id };
  }
}
