// The labels of Raft's messages.

import { capital } from "../../lib/format.js";
import { colourOf } from "../../run/picture/drawing.js";
import { requestName } from "../common/operations.js";
import { pastOf } from "./record.js";
import { contentOf, responseWords, showsValues, spelledOut } from "./values.js";

/** @typedef {{ index: number, term: number }} Position */
/** @typedef {{ term: number, kind?: string, text?: string, request?: { client: number, serial: number } | null, op?: import("./values.js").Op }} Entry */

/**
 * The fields of all kinds of messages. Each kind has only some of them.
 * @typedef {object} Body
 * @property {number} term
 * @property {boolean} granted
 * @property {Position} prev
 * @property {Entry[]} entries
 * @property {{ accepted?: { matched: number }, refused?: { prev: number } }} result
 * @property {{ last: Position }} snapshot
 */

/** @param {MessageDetail} message @param {Moment} moment @returns {MessageLabel | undefined} */
export function label(message, moment) {
  const body = /** @type {Body} */ (/** @type {unknown} */ (message.body));
  // A garbled message may lack any field.
  if (message.from.node != null && message.to.node != null && !body?.term) return undefined;
  switch (message.kind) {
    case "RequestVote":
      return { text: "Vote for me" };
    case "RequestVoteReply":
      return { text: body.granted ? "Vote: yes" : "Vote: no" };
    case "PreVote":
      return { text: "Could I win?" };
    case "PreVoteReply":
      return { text: body.granted ? "Pre-vote: yes" : "Pre-vote: no" };
    case "AppendEntries":
      return showsValues(moment)
        ? appendLabel(withOperations(body, moment), message.copy, true)
        : appendLabel(body, message.copy);
    case "AppendEntriesReply":
      return replyLabel(message, body, moment);
    case "InstallSnapshot":
      return { text: `Snapshot up to entry ${body.snapshot.last.index}` };
    case "InstallSnapshotReply":
      return { text: "Snapshot stored" };
    case "TimeoutNow":
      return { text: "Start an election now" };
    case "Request":
      return showsValues(moment)
        ? { text: capital(spelledOut(message.body ?? {})), colour: "soft" }
        : undefined;
    case "Reply": {
      const words = responseWords(message.body);
      return {
        text: showsValues(moment) ? `Response: ${words}` : `Response “${words}”`,
        colour: "soft",
        routine: message.body?.not_leader !== undefined,
      };
    }
    default:
      return undefined;
  }
}

/** Gives each entry of an append the operation of its request. @param {Body} body @param {Moment} moment */
function withOperations({ prev, entries }, moment) {
  const { requests } = pastOf(moment);
  const opOf = (/** @type {Entry} */ { request }) =>
    request ? requests.get(requestName(request)) : undefined;
  return { prev, entries: entries.map((entry) => ({ ...entry, op: opOf(entry) })) };
}

/** @param {{ prev: { index: number }, entries: Body["entries"] }} body @param {boolean} isCopy @param {boolean} [hasValues] @returns {MessageLabel} */
export function appendLabel({ prev, entries }, isCopy, hasValues = false) {
  if (entries.length === 0) return { text: "Heartbeat", routine: true };
  const last = entries.length > 1 ? `–${prev.index + entries.length}` : "";
  return {
    text: `${isCopy ? "Duplicate: " : ""}Append ${prev.index + 1}${last}`,
    cargo: entries.map((entry) => ({
      text: hasValues ? contentOf(entry, entry.op) : String(entry.term),
      colour: colourOf(entry.term),
    })),
  };
}

/** @param {MessageDetail} message @param {Body} body @param {Moment} moment @returns {MessageLabel} */
function replyLabel({ to, sent_by }, { term, result: { accepted, refused } }, moment) {
  if (accepted) {
    const isNews = accepted.matched > (moment.nodes[to.node ?? 0]?.glance.commit ?? 0);
    return { text: `Stored ${accepted.matched}`, routine: !isNews };
  }
  const [input] = moment.trace(sent_by, sent_by + 1);
  const isOutdated = input?.rules?.includes("refuse_append_older_term");
  return { text: isOutdated ? `Refused: I am in term ${term}` : `No match at entry ${refused?.prev}` };
}
