// The messages of a run up to a moment.

import { firstWhere } from "../../lib/search.js";

/** A message whose body can have any form. @typedef {Omit<MessageDetail, "body"> & { body: import("./types").Json }} Message */

/** The messages that have arrived or were lost, in that order. @type {Reader<Message[]>} */
const ENDED = {
  lookBack: Infinity,
  readsAhead: true,
  start: () => [],
  take(ended, { id, kind, message }, moment) {
    if (message !== null && (kind === "deliver" || kind === "lose"))
      ended.push({ ...moment.message(message), event: id });
  },
};

/** @param {Moment} moment @returns {Message[]} */
function allMessages(moment) {
  const ended = moment.fold(ENDED);
  const count = firstWhere(ended.length, (k) => Number(ended[k].event) >= moment.position);
  const flying = moment.flights.map(({ id }) => ({ ...moment.message(id), event: null }));
  return [...ended.slice(0, count), ...flying];
}

/** All messages so far: those that have ended, in that order, and then those in flight. @param {Moment} moment */
export const messagesOf = (moment) => moment.memo(allMessages);

/** @param {Message} message */
export const hasArrived = ({ event, fate }) => event !== null && fate === "delivered";

/** The event in which a node last started. @param {Moment} moment @param {number} id */
export const startOf = (moment, id) =>
  moment.facts().findLast(({ kind, node }) => kind === "boot" && node === id)?.id ?? 0;

/** The requests of the scenario's script. @param {Moment} moment @returns {import("./types").Json[]} */
export const requestsOf = ({ scenario }) =>
  (scenario.script ?? []).flatMap((entry) => (entry.do === "request" ? [entry.op ?? {}] : []));
