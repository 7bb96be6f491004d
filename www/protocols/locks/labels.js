// The labels of the lock manager's messages. Raft's own messages are routine here, except in an election.

import { capital, counted } from "../../lib/format.js";
import { colourOf } from "../../run/picture/drawing.js";

/** @typedef {import("./history.js").Operation} Operation */
/** @typedef {import("./history.js").Result} Result */

/** @type {Record<string, string>} */
const RAFT = {
  AppendEntries: "Append",
  AppendEntriesReply: "Append reply",
  RequestVote: "Vote for me",
  RequestVoteReply: "Vote reply",
};

/** @param {MessageDetail} message @returns {MessageLabel} */
export function label({ kind, from, to, body, request }) {
  if (from.node != null && to.node != null)
    return { text: RAFT[kind] ?? kind, colour: "soft", routine: !kind.startsWith("RequestVote") };
  const content = /** @type {Operation & Result} */ (from.client == null ? body : request?.op) ?? {};
  const { write, granted } = content;
  if (write) return withToken(`Write ${write[2]}`, write[1]);
  if (granted) return withToken(`Granted lock ${granted.lock}`, granted.token);
  return { text: lockWords(content) ?? capital(request?.words ?? kind), colour: "soft" };
}

/** Words for the messages that ask for a lock or give it back. @param {Operation & Result} content */
function lockWords({ acquire, release, released }) {
  if (acquire) {
    const [name, { mode, timeout_ms: timeout } = {}] = acquire;
    const limit = timeout == null ? "" : ` within ${timeout} ms`;
    return `Acquire lock ${name}${mode === "shared" ? " shared" : ""}${limit}`;
  }
  if (release) return `Release lock ${release[0]}${release[1] == null ? "" : ` token ${release[1]}`}`;
  if (!released) return undefined;
  return `Released lock ${released.lock}${released.left > 0 ? `, held ${counted(released.left, "time")}` : ""}`;
}

/** @param {string} text @param {number} token @returns {MessageLabel} */
const withToken = (text, token) => ({
  text,
  colour: "soft",
  cargo: [{ text: `token ${token}`, colour: colourOf(token) }],
});
