// Plans traffic and random faults as entries of the script. Time is divided into periods. The entries of a period depend
// on the seed, the period's number and the plan, but not on when they are made. They are optional: traffic
// skips its turn while its client waits, and the script reaches past the run's end.

import { isConnection } from "../clients.js";
import { SCRIPT_MAX, scriptOf } from "../player/script.js";

/** @import { Item } from "../player/script.js" */
/** @import { ClusterPlay, Plan, Random, Switches } from "./types" */

/** The default lengths of periods, in virtual milliseconds. */
const [TRAFFIC_MS, FAULT_MS] = [100, 400];
/** The script reaches between one and two times this far ahead, in virtual milliseconds. */
const AHEAD_MS = 12_000;
/** Planning leaves room for this many entries of the user. */
const ROOM = 1000;
/** The actions that change links. */
const OF_LINKS = ["cut", "mend", "isolate", "partition", "heal", "cut_client"];
const REPAIRS = ["restart", "resume", "heal"];

export class Planner {
  /** @param {ClusterPlay} play */
  constructor(play) {
    this.play = play;
    this.trafficMs = play.trafficEvery_ms ?? TRAFFIC_MS;
  }

  /**
   * Plans again from the player's place on. Returns nothing if the switches have never been on.
   * @param {Player} player
   * @param {Item[]} later the entries that were to follow
   * @param {Action[]} actions what the user has just done
   * @param {Switches} [switches] if they change
   * @returns {{ plan: Plan, items: Item[] } | undefined}
   */
  begin(player, later, actions, switches) {
    const old = player.branch.plan;
    const { traffic = false, faults = false } = switches ?? old ?? {};
    if (!old && !switches) return undefined;
    const { now, clients } = player;
    const frame = player.frameReader.read(player.simulation.frame());
    const repair = faults ? openRepair(later, actions, frame.nodes) : undefined;
    const repaired = repair && "node" in repair.entry ? repair.entry.node : -1;
    const hasCuts = frame.cuts > 0 || clients.some(({ cut_from }) => cut_from.length > 0);
    const { client = -1, firstPeriod = -1 } = old ?? {};
    const period = Math.floor(now / this.trafficMs) + 1;
    /** @type {Plan} */
    const plan = {
      ...{ traffic, faults, nodes: frame.nodes, to_ms: now },
      client: traffic && client < 0 ? player.freeClient : client,
      firstPeriod: traffic && (!old?.traffic || period < firstPeriod) ? period : firstPeriod,
      targets: frame
        .everyNode()
        .flatMap(({ id, status }) => (status === "up" || id === repaired ? [id] : [])),
      mayCut: frame.nodes > 1 && (!hasCuts || repair?.entry.do === "heal"),
    };
    const planned = this.planUntil(player, plan, now + 2 * AHEAD_MS);
    // The turn of the current period may be still to come.
    const turn = later.filter(
      ({ entry, origin }) =>
        traffic &&
        origin === "traffic" &&
        entry.at_ms < period * this.trafficMs &&
        old?.nodes === frame.nodes,
    );
    return { plan: planned.plan, items: [...(repair ? [repair] : []), ...turn, ...planned.items] };
  }

  /** Returns further entries, if the script does not reach far enough past `ms`. @param {Pick<Player, "branch" | "end">} player @param {number} ms */
  extend(player, ms) {
    const { plan } = player.branch;
    if (!plan || !(plan.traffic || plan.faults) || plan.to_ms >= ms + AHEAD_MS) return undefined;
    // Recorded events stay as they are.
    return this.planUntil(player, { ...plan, to_ms: Math.max(plan.to_ms, player.end) }, ms + 2 * AHEAD_MS);
  }

  /** @param {Pick<Player, "branch">} player @param {Plan} plan @param {number} to_ms @returns {{ plan: Plan, items: Item[] }} */
  planUntil({ branch }, plan, to_ms) {
    const { seed = 0, options = {} } = branch.scenario;
    const room = SCRIPT_MAX - ROOM - scriptOf(branch).length;
    /** @type {Item[]} */
    const items = [];
    /** @param {"traffic" | "faults"} origin @param {number} length @param {(random: Random, period: number) => ScriptEntry[]} make */
    const fill = (origin, length, make) => {
      for (let k = Math.floor(plan.to_ms / length) + 1; k * length <= to_ms && items.length < room; k++)
        for (const entry of make(randomOf([seed % 2 ** 32, Number(origin === "faults"), k]), k))
          items.push({ entry: { ...entry, optional: true }, origin });
    };
    if (plan.faults) fill("faults", FAULT_MS, (random, period) => this.fault(plan, random, period));
    if (plan.traffic)
      fill("traffic", this.trafficMs, (random, period) => {
        const at_ms = Math.ceil(period * this.trafficMs) + random(Math.ceil(this.trafficMs / 2));
        const { client, nodes, firstPeriod } = plan;
        const actions = this.play.traffic?.(random, { turn: period - firstPeriod, client, nodes, options });
        return (actions ?? []).map((action) => ({ ...action, at_ms }));
      });
    return { plan: { ...plan, to_ms }, items };
  }

  /** One fault and its repair. Both lie within their period, so faults do not add up. @param {Plan} plan @param {Random} random @param {number} period @returns {ScriptEntry[]} */
  fault({ targets, mayCut }, random, period) {
    if (targets.length === 0) return [];
    const quarter = Math.floor(FAULT_MS / 4);
    const at_ms = Math.ceil(period * FAULT_MS) + random(quarter);
    const end = at_ms + quarter + random(quarter);
    const node = targets[random(targets.length)];
    /** @type {[Action, Action][]} */
    const kinds = [
      [
        { do: "crash", node },
        { do: "restart", node },
      ],
      [
        { do: "pause", node },
        { do: "resume", node },
      ],
      [{ do: "isolate", node }, { do: "heal" }],
    ];
    const [fault, repair] = kinds[random(mayCut ? 3 : 2)];
    return [
      { ...fault, at_ms },
      { ...repair, at_ms: end },
    ];
  }
}

/** The repair of a fault that has begun, unless the user has taken over what it would repair. @param {Item[]} later @param {Action[]} actions @param {number} nodes */
function openRepair(later, actions, nodes) {
  const next = later.find(({ origin }) => origin === "faults");
  if (!next || !REPAIRS.includes(next.entry.do)) return undefined;
  const { entry } = next;
  if (!("node" in entry))
    return actions.some((action) => OF_LINKS.includes(action.do) && !isConnection(action)) ? undefined : next;
  const isTaken = actions.some((it) => it.do !== "request" && "node" in it && it.node === entry.node);
  return isTaken || Number(entry.node) >= nodes ? undefined : next;
}

/** Returns a generator whose numbers are a hash of some keys and of their place. @param {number[]} keys @returns {Random} */
export function randomOf(keys) {
  /** The finalizer of MurmurHash3. @param {number} value */
  const mix = (value) => {
    const first = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
    const second = Math.imul(first ^ (first >>> 13), 0xc2b2ae35);
    return (second ^ (second >>> 16)) >>> 0;
  };
  let state = keys.reduce((hash, key) => mix(hash + key + 0x9e3779b9), 0);
  return (count) => Math.floor(((state = mix(state + 0x9e3779b9)) / 2 ** 32) * count);
}
