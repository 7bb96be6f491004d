// What is happening to the text, in one sentence, and what to watch for, in another.

import { counted } from "../../lib/format.js";
import { quoted } from "./words.js";
import { news } from "../common/telling.js";
import { subject } from "../common/words.js";

/** @typedef {import("../../pkg/types.js").SequenceChange} Change */
/** @typedef {import("../common/facts.js").SequenceFacts} Facts */
/** @typedef {{ refused: OneOf<import("../../pkg/types.js").SequenceRefusal> }} Refused */

/** How long what has just happened is the headline, in virtual milliseconds: the rarest first, and longer. */
const FRESH_MS = { reborn: 120, waits: 90, wrote: 45, took: 45 };
const REFUSED_MS = 120;
/** As much of a text as a headline quotes. */
const QUOTED = 28;

/** @param {StageState} state @returns {Headline} */
export function sequenceHeadline(state) {
  const up = state.nodes.filter((node) => node.status === "up");
  if (up.length === 0)
    return { headline: "Every node is down", watch: "The text can be edited again when a node is up." };
  const { now, recent } = state;
  const refused = recent.findLast((event) => event.kind === "refused" && now - event.at_ms < REFUSED_MS);
  if (refused) {
    const { beyond_end: beyond } = /** @type {Refused} */ (refused.data?.result).refused;
    const why = beyond
      ? `it reaches position ${beyond.end}, but the text has ${counted(beyond.len, "letter")}`
      : "the document is full";
    return {
      headline: `The node refuses client ${refused.client}'s edit: ${why}`,
      watch: "Nothing has changed.",
    };
  }
  const event = freshFact(state);
  if (!event) return atRest(up, state.nodes.length);
  const name = /** @type {keyof Facts} */ (event.name);
  return { node: event.node, ...tell[name](/** @type {never} */ (event.fact[name]), event, up), step: name };
}

/** The fact that the headline tells, if it tells one. @param {Pick<StageState, "recent" | "now">} state */
const freshFact = (state) =>
  Object.entries(FRESH_MS)
    .map(([name, ms]) => news(state, name, ms, ({ kind }) => kind === "milestone"))
    .find(Boolean);

/** A few changes as one says them. @param {Change[]} changes */
function changed([change, ...others]) {
  if (!change) return "no visible change";
  const what = change.text
    ? `${change.text === " " ? "a space" : quoted(change.text, QUOTED)} at position ${change.at}`
    : `${counted(change.deleted, "letter")} deleted at position ${change.at}`;
  return others.length > 0 ? `${what} and ${others.length} more` : what;
}

/** What a client has done to the text of a node. @param {string} how @param {Change[]} changes */
function actionWords(how, changes) {
  if (how === "undo") return `undoes an edit: ${changed(changes)}`;
  const [{ at, deleted, text }] = changes;
  return how === "insert"
    ? `writes ${text === " " ? "a space" : quoted(text, QUOTED)} at position ${at}`
    : `deletes ${counted(deleted, "letter")} at position ${at}`;
}

/** How many texts are shown. @param {NodeSummary[]} up */
const textsOf = (up) => new Set(up.map(({ epoch }) => epoch)).size;

/** @param {NodeSummary[]} up */
function others(up) {
  const texts = textsOf(up);
  return texts === 1 ? "All show the same text now." : `The replicas show ${texts} different texts now.`;
}

/** @type {{ [Name in keyof Facts]: (fact: Facts[Name], event: TraceEvent, up: NodeSummary[]) => Headline }} */
const tell = {
  reborn: ({ name }, { node }) => ({
    headline: `Node ${node} starts with an empty disk, under ${name.includes("@") ? "a new" : "its old"} name`,
    watch: name.includes("@")
      ? "The others may know edits under its old name. A new name keeps new edits apart from those."
      : "It has used that name before. The others may mistake its next edit for an old one, and ignore it.",
  }),
  waits: ({ from, waiting }, { node }) => ({
    node: from,
    headline: `An edit from node ${from} has to wait at node ${node}`,
    watch: `It builds on an edit that has not arrived yet. ${counted(waiting, "edit waits", "edits wait")} there.`,
  }),
  wrote: ({ how, changes }, { node }, up) => ({
    headline: `Node ${node} ${actionWords(how, changes)}`,
    watch: `${
      changes.length > 0
        ? "Its own text changes at once, without asking another node. The others follow when they get the edit."
        : "Its own text stays the same."
    } ${others(up)}`,
  }),
  took: ({ from, way, edits, changes, waiting }, { node }, up) => ({
    headline: `Node ${node} gets ${counted(edits, "edit")} from node ${from}: ${changed(changes)}`,
    watch:
      (way === "repair" ? "It got them by comparing versions with that node. " : "") +
      (waiting > 0 ? `${counted(waiting, "edit still waits", "edits still wait")}. ` : "") +
      others(up),
  }),
};

/** @param {NodeSummary[]} up @param {number} count of all nodes @returns {Headline} */
function atRest(up, count) {
  const most = Math.max(...up.map(({ glance }) => glance.edits));
  if (most === 0)
    return {
      headline: "Nobody has written anything yet",
      watch: "Ask a node to insert a text, and watch it reach the others.",
    };
  const isEven = up.every(({ glance }) => glance.edits === most);
  const texts = textsOf(up);
  if (texts > 1) {
    const behind = up.filter((node) => node.role === "behind");
    const why =
      behind.length > 0
        ? `${subject(behind, "knows", "know")} that an edit is missing.`
        : "Some nodes have edits that others have not received yet.";
    return {
      watched: isEven ? null : behind[0]?.id,
      headline: `The replicas show ${texts} different texts`,
      watch: isEven
        ? "Yet all nodes have the same number of edits. If they are the same edits, one rule is left out."
        : why,
      step: "apart",
    };
  }
  const all = `${up.length === 2 ? "Both" : `All ${up.length}`} replicas${up.length === count ? "" : " that are up"}`;
  return {
    node: up.length === 1 ? up[0].id : null,
    headline: up.length === 1 ? `Only node ${up[0].id} is up` : `${all} show the same text`,
    watch: isEven
      ? `The text has ${counted(up[0].glance.length, "letter")}, from ${counted(most, "edit")}. Edit at two nodes at once, or cut one off.`
      : "They do not all have the same edits yet. The missing ones do not change the text.",
    step: "same",
  };
}
