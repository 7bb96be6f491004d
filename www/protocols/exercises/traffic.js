// The messages of a run up to a moment. It reads each event only once.

import { firstWhere } from "../../lib/search.js";

/** A message whose body can have any form. @typedef {Omit<MessageDetail, "body"> & { body: import("./types").Json }} Message */

/** The messages that have arrived or were lost, by the first event of their run. @type {WeakMap<TraceEvent, { to: number, ended: Message[] }>} */
const runs = new WeakMap();
/** @type {WeakMap<Moment, Message[]>} */
const moments = new WeakMap();

/** @param {Moment} moment */
function endedBy(moment) {
  const [first] = moment.facts();
  if (!first) return [];
  const known = runs.get(first) ?? { to: 0, ended: [] };
  runs.set(first, known);
  const { position } = moment;
  const { ended } = known;
  for (const { id, kind, message } of position > known.to ? moment.trace(known.to, position) : [])
    if (message !== null && (kind === "deliver" || kind === "lose"))
      ended.push({ ...moment.message(message), event: id });
  known.to = Math.max(known.to, position);
  return ended.slice(
    0,
    firstWhere(ended.length, (k) => Number(ended[k].event) >= position),
  );
}

/** All messages so far: those that have ended, in that order, and then those in flight. @param {Moment} moment @returns {Message[]} */
export function messagesOf(moment) {
  const flying = () => moment.flights.map(({ id }) => ({ ...moment.message(id), event: null }));
  const all = moments.get(moment) ?? [...endedBy(moment), ...flying()];
  moments.set(moment, all);
  return all;
}

/** @param {Message} message */
export const hasArrived = ({ event, fate }) => event !== null && fate === "delivered";

/** The event in which a node last started. @param {Moment} moment @param {number} id */
export const startOf = (moment, id) =>
  moment.facts().findLast(({ kind, node }) => kind === "boot" && node === id)?.id ?? 0;

/** The requests of the scenario's script. @param {Moment} moment @returns {import("./types").Json[]} */
export const requestsOf = ({ scenario }) =>
  (scenario.script ?? []).flatMap((entry) => (entry.do === "request" ? [entry.op ?? {}] : []));
