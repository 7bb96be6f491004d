// A player's current run as JSON, with all that a scenario does not say: who made each entry, the stopped script and the
// switches.

import { mainAction } from "../clients.js";
import { fieldsOf, isInteger } from "../../lib/unchecked.js";
import { errorKind } from "../../wasm/simulator.js";
import { seekExactly, simulateAt } from "./places.js";
import { ORIGINS, actionIn, gestureAt } from "./script.js";

/** @import { Player } from "./player.js" */
/** @import { Origin, Stopped } from "./script.js" */
/** @import { Plan } from "./types" */

const FORMAT = 1;

/** @typedef {ReturnType<typeof snapshotOf>} Snapshot */

/**
 * It shares its data with the player, which never changes that data.
 * @param {Pick<Player, "branch" | "position" | "now" | "end"> & Partial<Pick<Player, "acted">>} player
 */
export function snapshotOf({ branch, position, now, end, acted }) {
  const {
    name,
    scenario,
    origins,
    touched,
    isOwn,
    keepsScript,
    stopped,
    plan,
    shared,
    draft,
    names,
    queued,
    isUnstored,
    forkedBy,
  } = branch;
  return {
    ...{ format: FORMAT, name, scenario, origins, touched, isOwn, keepsScript, stopped, plan, shared, draft },
    ...{ names, queued, isUnstored, forkedBy, position, now, end, hasActed: acted?.position === position },
  };
}

/** Returns the fields that a snapshot gives to its branch. Throws if it is damaged. @param {unknown} snapshot @param {string} protocol */
export function readSnapshot(snapshot, protocol) {
  const fields = fieldsOf(snapshot);
  const { name, position, now, end, origins, stopped, plan, draft, queued } = fields;
  const scenario = /** @type {Scenario} */ (fieldsOf(fields.scenario));
  const isValid =
    fields.format === FORMAT &&
    scenario.protocol === protocol &&
    Array.isArray(scenario.script) &&
    typeof name === "string" &&
    isInteger(position) &&
    isTime(now) &&
    isTime(end) &&
    (origins === undefined || isOrigins(origins, scenario.script.length)) &&
    (stopped === undefined || isStopped(stopped)) &&
    (queued === undefined || isQueued(queued)) &&
    (plan === undefined || isPlan(plan, scenario));
  if (!isValid) throw new Error("The saved run is damaged.");
  const [isOwn, keepsScript, touched] = [fields.isOwn, fields.keepsScript, fields.touched].map(Boolean);
  const { cluster, cards } = fieldsOf(fields.shared);
  const shared = fields.shared ? { cluster: cluster === true, cards: cards === true } : undefined;
  const names = Array.isArray(fields.names) ? fields.names.map(String) : undefined;
  const isUnstored = fields.isUnstored === true || undefined;
  const forkedBy = isInteger(fields.forkedBy) ? fields.forkedBy : undefined;
  const played = { origins, keepsScript, stopped, plan, touched, queued, forkedBy };
  return { ...played, isOwn, shared, draft, names, isUnstored };
}

/**
 * Makes a snapshot the player's current run. If it is damaged, throws and keeps the current run.
 * @param {Player} player
 * @param {unknown} snapshot
 * @param {boolean} keep whether the current run always remains as a branch
 */
export function restoreSnapshot(player, snapshot, keep) {
  const fields = readSnapshot(snapshot, player.info.name);
  const { stopped, touched } = fields;
  const { name, scenario, position, now, end, hasActed } = /** @type {Snapshot} */ (snapshot);
  const { sim } = player.attempt(() => simulateAt(player.info.name, scenario, end));
  try {
    player.attempt(() => {
      // Each of these throws if it is no action.
      for (const entry of stopped?.entries ?? []) sim.sentence(actionIn(entry));
      // Another version of Synod may count the events differently. The time is then the better guide.
      seekExactly(sim, { position, now });
      if (sim.now_ms !== now) sim.seek_ms(now);
    });
  } catch (error) {
    if (errorKind(error) !== "panic") sim.free();
    throw error;
  }
  player.replace(sim, { keep, fields });
  if (touched) player.rename(name);
  player.restoreChanges(touched, hasActed ? lastActed(player) : null);
}

/** The user's gesture that has just been played. @param {Player} player @returns {Player["acted"]} */
function lastActed({ branch, simulation: sim, now, position }) {
  const first = branch.origins?.lastIndexOf("user", sim.progress().played - 1) ?? -1;
  const actions = gestureAt(branch, first);
  const action = mainAction(actions);
  return action ? { action, actions, now, before: sim.event_of_entry(first) ?? 0, position } : null;
}

/** @param {unknown} value @returns {value is number} */
const isTime = (value) => Number.isFinite(value) && Number(value) >= 0;

/** @param {unknown} value @param {number} length @returns {value is Origin[]} */
const isOrigins = (value, length) =>
  Array.isArray(value) && value.length === length && value.every((origin) => ORIGINS.includes(origin));

/** @param {unknown} value @returns {value is Stopped} */
function isStopped(value) {
  const { entries, since_ms } = fieldsOf(value);
  return (
    isTime(since_ms) && Array.isArray(entries) && entries.every((entry) => isTime(fieldsOf(entry).at_ms))
  );
}

/** @param {unknown} value @returns {value is import("./queue.js").Queued[]} */
const isQueued = (value) =>
  Array.isArray(value) &&
  value
    .map(fieldsOf)
    .every(
      ({ action, client, since_ms, at_ms }) =>
        typeof fieldsOf(action).do === "string" &&
        isInteger(client) &&
        isTime(since_ms) &&
        (at_ms === null || isTime(at_ms)),
    );

/** @param {unknown} value @param {Scenario} scenario @returns {value is Plan} */
function isPlan(value, { nodes: founders = 0, script = [] }) {
  const { traffic, faults, mayCut, client, firstPeriod, nodes, targets, to_ms } = fieldsOf(value);
  const most = founders + script.filter((entry) => entry?.do === "join").length;
  return (
    [traffic, faults, mayCut].every((flag) => typeof flag === "boolean") &&
    [client, firstPeriod].every((count) => isInteger(count) && count >= (traffic ? 0 : -1)) &&
    isInteger(nodes) &&
    nodes <= most &&
    isTime(to_ms) &&
    Array.isArray(targets) &&
    targets.every((node) => isInteger(node) && node >= 0 && node < nodes)
  );
}
