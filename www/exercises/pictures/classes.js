// Gives the fields of a Python class the names and forms that the starter with handlers has. The pictures check the result.

import { isRecord } from "../../lib/unchecked.js";

/** @typedef {import("./types").Json} Json */

/** A saved tuple is an object with its items. @param {Json} value */
const unwrapped = (value) => (value?.$ === "tuple" ? value.items : value);

/** @param {Json} dict @param {(value: Json) => Json} change */
const withValues = (dict, change) =>
  isRecord(dict) && Object.fromEntries(Object.entries(dict).map(([key, value]) => [key, change(value)]));

/** @param {Json} list @param {(item: Json) => Json} change */
const withItems = (list, change) => (Array.isArray(list) ? list.map(change) : null);

/** By the name of the driver. The drivers of the other classes show the starter's variables themselves. @type {Record<string, (fields: Json) => Json>} */
export const AS_HANDLERS = {
  paxos: ({ promised_proposal: promised, accepted_proposal: accepted }) => ({
    promised: promised === null ? 0 : unwrapped(promised),
    accepted: accepted && { ballot: unwrapped(accepted.number), value: accepted.value },
  }),
  raft: ({ state, current_term, voted_for, log, commit_index }) => ({
    role: typeof state === "string" ? state.toLowerCase() : state,
    term: current_term,
    voted_for,
    // An entry of term 0 only stands for the start of the log.
    entries: withItems(log, (entry) => ({
      term: entry?.term,
      op: entry?.command?.op ?? entry?.command,
    }))?.slice(log[0]?.term === 0 ? 1 : 0),
    commit: commit_index,
  }),
  pbft: ({ view, is_primary, text }) => ({ view, is_primary, text, proposals: {} }),
  locks: ({ role, term, locks, lock_queues }) => ({
    role,
    term,
    locks: withValues(locks, (lock) => ({ ...lock, owner: lock === null ? null : lock.holder })),
    queues: withValues(lock_queues, (queue) =>
      withItems(queue, (one) => ({ owner: one?.client_id ?? [one].flat()[0] })),
    ),
  }),
};
