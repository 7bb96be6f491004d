// The labels of the lock manager's messages. Raft's own messages are routine here, except in an election.

import { capital } from "../../lib/format.js";
import { colourOf } from "../../run/picture/drawing.js";

/** @type {Record<string, string>} */
const RAFT = {
  AppendEntries: "Append",
  AppendEntriesReply: "Append reply",
  RequestVote: "Vote for me",
  RequestVoteReply: "Vote reply",
};

/** @param {MessageDetail} message @returns {MessageLabel} */
export function label({ kind, from, to, text }) {
  if (from.node != null && to.node != null)
    return { text: RAFT[kind] ?? kind, colour: "soft", routine: !kind.startsWith("RequestVote") };
  // The text is the kind, the request's id, and the operation or its result.
  const words = text.replace(/^\w+ c\d+#\d+ /, "");
  const [, lock, granted] = /^granted (.+), token (\d+)/.exec(words) ?? [];
  const [, value, token] = /^write .+ (\S+) token (\d+)$/.exec(words) ?? [];
  if (granted) return withToken(`Granted lock ${lock}`, Number(granted));
  if (token) return withToken(`Write ${value}`, Number(token));
  return { text: capital(words.replace(/^(acquire|released?) /, "$1 lock ")), colour: "soft" };
}

/** @param {string} text @param {number} token @returns {MessageLabel} */
const withToken = (text, token) => ({
  text,
  colour: "soft",
  cargo: [{ text: `token ${token}`, colour: colourOf(token) }],
});
