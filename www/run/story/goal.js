// Judges whether a run has reached a goal. Only the run's events and the state of its nodes count, so it does not
// matter how the user got there.

import { contains, eventsIn, isEvent } from "../player/selector.js";

/** @typedef {import("../player/selector.js").EventSelector} EventSelector */
/** @typedef {import("../player/player.js").Place} Place */

/** How many nodes have a role and a status. The status is "up" by default. @typedef {{ role?: string, status?: string, least?: number, most?: number }} Count */

/**
 * All fields of a goal must hold at the same moment.
 * @typedef {object} Goal
 * @property {EventSelector[]} [first] events that must happen, in any order
 * @property {EventSelector[]} [happens] events that must happen after those, in any order
 * @property {EventSelector | EventSelector[]} [never] events that must not happen
 * @property {Count[]} [nodes]
 * @property {{ node: number, has: unknown }[]} [views] parts of the nodes' states
 * @property {string} [violated] the name of a property that the run must have broken
 * @property {number} [for_ms] the time that must have passed since the last required event, or else since the start
 * @property {number} [stays_ms] the time for which every look must have found all other fields true
 */

/**
 * How far a run has come towards one goal.
 * @typedef {object} Progress
 * @property {Goal} goal
 * @property {{ selector: EventSelector, left: number }[][]} awaited the events that are still missing, stage by stage
 * @property {number} happened_ms the time of the last required event so far
 * @property {boolean} isSpoilt whether an event of `never` has happened
 * @property {number | null} true_ms since when each look has found the goal true
 */

/** Follows a run that only goes forward. */
export class GoalWatch {
  /** @param {Goal | Goal[]} goals one of them is enough @param {Place} start only later events count */
  constructor(goals, start) {
    /** The first event that the watch has not seen. */
    this.seen = start.position;
    /** @type {Progress[]} */
    this.progress = [goals].flat().map((goal) => ({
      goal,
      awaited: [goal.first ?? [], goal.happens ?? []]
        .filter((stage) => stage.length > 0)
        .map((stage) => stage.map((selector) => ({ selector, left: selector.times ?? 1 }))),
      happened_ms: start.now,
      isSpoilt: false,
      true_ms: null,
    }));
  }

  /** Returns a copy that can continue in another run. */
  copy() {
    const copy = new GoalWatch([], { position: this.seen, now: 0 });
    copy.progress = structuredClone(this.progress);
    return copy;
  }

  /**
   * Reads the events since the last look. Returns true if a goal is reached.
   * @param {Simulation} sim
   * @param {NodeSummary[]} nodes at the simulation's moment
   * @param {() => string[]} [broken] returns the names of the properties that the run has broken
   */
  look(sim, nodes, broken = () => []) {
    const { position, now_ms } = sim;
    for (const event of eventsIn(sim, this.seen, position))
      for (const progress of this.progress) take(progress, event, sim);
    this.seen = position;
    for (const progress of this.progress) {
      const { for_ms = 0, nodes: counts = [], views = [], violated } = progress.goal;
      const isTrue =
        progress.awaited.length === 0 &&
        !progress.isSpoilt &&
        now_ms - progress.happened_ms >= for_ms &&
        counts.every((count) => hasCount(nodes, count)) &&
        views.every(({ node, has }) => node < nodes.length && contains(sim.node(node).view, has)) &&
        (!violated || broken().includes(violated));
      progress.true_ms = isTrue ? (progress.true_ms ?? now_ms) : null;
    }
    return this.progress.some(
      ({ goal, true_ms }) => true_ms !== null && now_ms - true_ms >= (goal.stays_ms ?? 0),
    );
  }
}

/** @param {Progress} progress @param {TraceEvent} event @param {Simulation} sim */
function take(progress, event, sim) {
  progress.isSpoilt ||= [progress.goal.never ?? []].flat().some((never) => isEvent(never, event, sim));
  const [stage] = progress.awaited;
  if (!stage) return;
  for (const each of stage) if (isEvent(each.selector, event, sim)) each.left--;
  if (stage.some(({ left }) => left > 0)) return;
  progress.awaited.shift();
  progress.happened_ms = event.at_ms;
}

/** @param {NodeSummary[]} nodes @param {Count} count */
function hasCount(nodes, { role, status = "up", least = 0, most = Infinity }) {
  const found = nodes.filter((node) => node.status === status && (role ?? node.role) === node.role);
  return found.length >= least && found.length <= most;
}

/** Whether a run has reached a goal at the player's moment. @param {Goal | Goal[]} goals @param {Player} player @param {Place} start */
export const isReached = (goals, player, start) =>
  new GoalWatch(goals, start).look(player.simulation, player.frame().everyNode(), () => violationsOf(player));

/** The names of the properties that the run has broken so far. @param {Player} player */
export function violationsOf(player) {
  /** @type {import("../player/player.js").Player} */ (player).judgeNow();
  return player.violations.filter(({ event }) => event < player.position).map(({ invariant }) => invariant);
}
