// The user's requests that wait for an earlier request of their client. The simulator lets a client have one open request.
// So each waiting one is an entry of the script just after the earlier one ends, and moves when an action moves that end.

import { RunCopy } from "./copy.js";
import { itemsFrom, scriptOf, withItems } from "./script.js";

/** @import { Player } from "./player.js" */

/**
 * A request, the time at which the user has asked for it, and its time in the script. It has none while its client is paused.
 * @typedef {{ action: Action, client: number, since_ms: number, at_ms: number | null }} Queued
 */

/** A client gives up a request that would keep the next one waiting for longer. In virtual milliseconds, as the next. */
const WAIT_MS = 1000;
/** The time from a response to the next request. */
const GAP_MS = 2;

export class Queue {
  /** @param {Player} player */
  constructor(player) {
    this.player = player;
    this.copy = new RunCopy(player);
  }

  /** The requests that wait at this moment, oldest first. */
  get waiting() {
    const { branch, now } = this.player;
    const isPlanned = (/** @type {Queued} */ { at_ms }) =>
      at_ms === null || (at_ms > now && scriptOf(branch).some((entry) => entry.at_ms === at_ms));
    return (branch.queued ?? []).filter((each) => each.since_ms <= now && isPlanned(each));
  }

  /** The client that sends an action. The user's own asks for a change of the members. @param {Action} action */
  clientOf(action) {
    if (action.do === "request") return "isLocal" in action ? -1 : (action.client ?? -1);
    return ["join", "leave"].includes(action.do) && this.player.isOwn ? this.player.you : -1;
  }

  /** Whether a gesture is a request that has to wait. @param {Action[]} gesture */
  takes([action, ...more]) {
    const { clients, now } = this.player;
    const { id, is_own, is_paused, waiting } = (more.length === 0 && clients[this.clientOf(action)]) || {};
    if (id === undefined || !is_own || is_paused) return false;
    return (
      this.waiting.some((each) => each.client === id) || (waiting !== null && this.endOf(id, now) !== null)
    );
  }

  /** Writes requests into the script, which must have none of them. @param {Omit<Queued, "at_ms">[]} requests */
  plan(requests) {
    const { player } = this;
    const { branch, now, clients, simulation: sim } = player;
    /** The time of each client's latest request. @type {Map<number, number>} */
    const latest = new Map();
    const past = (branch.queued ?? []).filter(({ at_ms }) => at_ms !== null && at_ms <= now);
    const planned = requests.map(({ action, client, since_ms }) => {
      if (clients[client].is_paused) return { action, client, since_ms, at_ms: null };
      const from_ms = latest.get(client) ?? now;
      const at_ms = Math.ceil(this.endOf(client, from_ms) ?? from_ms) + GAP_MS;
      latest.set(client, at_ms);
      const { played } = sim.progress();
      const entry = { ...action, at_ms };
      const items = [...itemsFrom(branch, played), /** @type {const} */ ({ entry, origin: "user" })];
      player.edits.install(withItems(branch, played, items), player.place);
      return { action, client, since_ms, at_ms };
    });
    if (branch.queued || planned.length > 0) branch.queued = [...past, ...planned];
  }

  /**
   * When a client has no open request any more, from a time on. Null if the request is stuck: the client's timeout
   * runs out first, or it takes too long.
   * @param {number} client
   * @param {number} from_ms
   */
  endOf(client, from_ms) {
    this.copy.sync();
    const sim = this.copy.simulation;
    sim.seek_ms(from_ms);
    const { attempt } = sim.clients()[client].waiting ?? {};
    if (attempt === undefined) return from_ms;
    while (sim.clients()[client].waiting?.attempt === attempt)
      if (!sim.step() || sim.now_ms > from_ms + WAIT_MS) return null;
    const [{ kind }] = sim.trace(sim.position - 1, sim.position);
    return sim.clients()[client].waiting || kind === "give_up" ? null : sim.now_ms;
  }
}
