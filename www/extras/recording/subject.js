// The filter: finds the messages that contain one value or key. It goes by their text, because nodes choose their own fields.

import { firstWhere } from "../../lib/search.js";
import { headerOf } from "./bodies.js";

/** @import { Message, Operation, Run, Subject } from "./types" */

/** Fields whose numbers are a protocol's own, and no client's values. */
const BOOKKEEPING = "\\w+_id|in_reply_to|type|code|key|seq|term|round|version|hops|ttl|\\w*index";

/** @param {string} text */
const literal = (text) => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&").replace(/[,:]/g, "$&\\s*");

/** Matches a text as a whole word or number. @param {string} text */
export const wordPattern = (text) => new RegExp(`(?<![\\w.-])${literal(text)}(?![\\w-]|\\.\\d)`);

/** Matches the bodies that contain a subject. @param {Subject} subject @param {string} workload */
export function patternOf({ kind, text }, workload) {
  const wanted = literal(text);
  if (kind === "value") {
    const others = workload === "unique-ids" ? BOOKKEEPING : `${BOOKKEEPING}|id`;
    const notBookkeeping = `(?<!"(?:${others})"\\s*:\\s*"?${wanted})`;
    return new RegExp(`[[{,:]\\s*"?${wanted}${notBookkeeping}(?:\\.0)?"?\\s*[\\]},:]`);
  }
  const forms = [
    `"(?:key|k)"\\s*:\\s*${wanted}\\s*[,}]`,
    // A node may keep the key 5 in a service as "log-5" or "5/offset".
    `"(?:key|k)"\\s*:\\s*"(?:[^"\\d]*[^"a-z\\d])?${wanted}(?:[^"a-z\\d][^"]*)?"`,
    `"(?:r|w|append)"\\s*,\\s*"?${wanted}"?\\s*,`,
    `"${wanted}"\\s*:`,
    `"keys"\\s*:\\s*\\[[^\\]]*"${wanted}"`,
  ];
  return new RegExp(forms.join("|"));
}

/** The messages between an operation's client and its node. @param {Run} run @param {Operation} operation */
export function messagesOf({ messages }, { client, start, end }) {
  const from = firstWhere(messages.length, (id) => messages[id].sent >= start);
  const during = messages.slice(
    from,
    firstWhere(messages.length, (id) => messages[id].sent > end),
  );
  const request = during.find((message) => message.from === client);
  const id = request && headerOf(request.body, "msg_id");
  const reply = during.find(({ to, body }) => to === client && headerOf(body, "in_reply_to") === id);
  return { request, reply };
}

/** The messages that a run's failure names, itself, in its story or through its operations. @param {Run} run */
export function evidenceOf(run) {
  const { operations = [], messages = [] } = run.failure ?? {};
  const pairs = operations.flatMap((operation) => Object.values(messagesOf(run, operation)));
  return [...pairs, ...messages, ...run.story.map(({ message }) => message)].filter((it) => it != null);
}

/**
 * Adds to some messages their replies, and the requests that they answer.
 * @param {Run} run
 * @param {Message[]} chosen
 * @returns {Uint8Array} 1 for each message to show
 */
export function withPartners({ messages }, chosen) {
  const shown = new Uint8Array(messages.length);
  for (const { id } of chosen) shown[id] = 1;
  const ids = new Set(chosen.map(({ body }) => headerOf(body, "in_reply_to") || headerOf(body, "msg_id")));
  /** The requests without a reply so far. @type {Map<string, number>} */
  const open = new Map();
  for (const { id, from, to, body } of messages) {
    const answered = headerOf(body, "in_reply_to");
    const own = answered || headerOf(body, "msg_id");
    // Most messages cannot be a partner.
    if (!ids.has(own)) continue;
    if (answered === "") {
      open.set(`${from} ${to} ${own}`, id);
      continue;
    }
    const key = `${to} ${from} ${answered}`;
    const request = open.get(key);
    if (request !== undefined) shown[id] = shown[request] |= shown[id];
    open.delete(key);
  }
  return shown;
}
