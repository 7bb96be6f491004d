// Which replicas are offline. The links alone do not say that: if one of two replicas is cut off, so is the other.

import { cutFrom, reconnection } from "../../run/controls/verbs.js";
import { actionOf } from "../../run/story/actions.js";

/**
 * @typedef {object} Presence
 * @property {Set<number>} offline the nodes that an action has cut off from all others
 * @property {{ event: number, before: Set<number> }} last the latest action on links, and who was offline before it
 */

/** @type {Reader<Presence>} */
const PRESENCE = {
  only: ["action"],
  start: () => ({ offline: new Set(), last: { event: -1, before: new Set() } }),

  take(presence, event, { scenario }) {
    if (event.kind !== "action") return;
    const action = actionOf(event);
    const before = presence.offline;
    if (action.do === "isolate") presence.offline = new Set([...before, action.node]);
    else if (action.do === "heal") presence.offline = new Set();
    else if (action.do === "mend")
      presence.offline = new Set([...before].filter((id) => id !== action.from && id !== action.to));
    else if (action.do === "partition") {
      const alone = action.groups.filter(({ length }) => length === 1).flat();
      presence.offline = new Set(alone.length === scenario.nodes ? before : alone);
    } else return;
    presence.last = { event: event.id, before };
  },
};

/** @param {Moment} moment @param {number} id */
export const isOffline = (moment, id) => moment.fold(PRESENCE).offline.has(id);

/** The nodes that an action has brought online, if it is the latest on links and has taken none offline. @param {Moment} moment @param {TraceEvent} event */
export function cameOnline(moment, event) {
  const { offline, last } = moment.fold(PRESENCE);
  const isRepair = last.event === event.id && [...offline].every((id) => last.before.has(id));
  return isRepair ? [...last.before].filter((id) => !offline.has(id)) : [];
}

/**
 * The actions that bring a node online. If they can, they name no single links.
 * @param {Moment} moment
 * @param {number} id
 * @returns {Action[]}
 */
function goOnline(moment, id) {
  const { offline } = moment.fold(PRESENCE);
  const others = [...offline].filter((other) => other !== id);
  if (moment.cuts.some((cut) => !cut.some((end) => offline.has(end)))) {
    const online = [...cutFrom(moment.cuts, id)].filter((other) => !offline.has(other));
    return online.length > 0 ? online.map((to) => ({ do: "mend", from: id, to })) : reconnection(moment, id);
  }
  return [others.length > 0 ? { do: "partition", groups: others.map((other) => [other]) } : { do: "heal" }];
}

/** The verb that takes a node offline, or brings it back. @param {Moment} moment @param {number} id @returns {import("../../run/controls/types").Verb} */
export const presenceVerb = (moment, id) =>
  isOffline(moment, id)
    ? { id: "reconnect", label: "Go online", intent: goOnline(moment, id) }
    : { id: "isolate", label: "Go offline", intent: { do: "isolate", node: id } };
