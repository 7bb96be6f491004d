// The learner's PBFT replicas with their votes for one number, and the requests that they have executed.

import { shortened } from "../../lib/format.js";
import { isRecord } from "../../lib/unchecked.js";
import { colourOf } from "../../run/picture/drawing.js";
import { Commands, toJson } from "../runtime/commands.js";
import { certificateCell, logOf } from "../../protocols/pbft/picture-cluster.js";
import { replicaLook } from "../../protocols/pbft/pieces.js";
import { quoted } from "../../protocols/sequence/words.js";
import { drawCluster } from "../pictures/ring.js";
import { hasArrived, messagesOf, startOf } from "../pictures/traffic.js";
import { isCount, valueText } from "../pictures/values.js";

/** @typedef {import("../pictures/types").Json} Json */
/** @typedef {import("../pictures/traffic.js").Message} Message */
/**
 * @typedef {object} State
 * @property {number} view
 * @property {boolean} changing
 * @property {boolean} [isPrimary] what a class believes
 * @property {string} [text] what the executed requests have written; a class shows only this
 * @property {Record<string, Json>} proposals by number
 * @property {number} executed
 * @property {string[]} committed the name of the request with each number
 */

const PHASES = new Map([
  ["pre_prepare", "Pre-prepare"],
  ["prepare", "Prepare"],
  ["commit", "Commit"],
]);

/** A request is named after what it writes. @param {Json} request */
const nameOf = (request) =>
  request === null ? "–" : request?.op?.write === undefined ? "?" : valueText(request.op.write);

/** @param {string} name */
const lookOf = (name) => ({
  letter: shortened(name, 7),
  colour: /^[a-z]/i.test(name) ? colourOf(parseInt(name[0], 36) - 9) : "soft",
});

/** A cell of the log has room for one letter. @param {string} name */
const initialOf = (name) => ({ ...lookOf(name), letter: [...name][0] });

/** @param {unknown} value */
const keyOf = (value) => toJson(value ?? null, "a picture", true);

/** @type {WeakMap<object, boolean>} */
const verified = new WeakMap();

/** Whether the node that a message names has signed it. @param {Json} body */
function isGenuine(body) {
  // A class signs in its own way, so its driver marks the forgeries.
  if (body.call) return isCount(body.from) && body.lie !== "forged";
  const { from, signature, ...signed } = body;
  if (!verified.has(body))
    verified.set(body, isCount(from) && signature === Commands.prototype.sign(keyOf(signed), from));
  return verified.get(body);
}

/** @type {import("../pictures/types").ExercisePicture<State>} */
export const pbft = {
  title: "Votes",
  names: [/\bhandle_pre_prepare\b/],
  read({ view, changing, proposals, committed, executed, is_primary, text }) {
    if (isCount(view) && committed === undefined && typeof text === "string") {
      const isPrimary = typeof is_primary === "boolean" ? is_primary : undefined;
      return { view, changing: false, isPrimary, text, proposals: {}, executed: 0, committed: [] };
    }
    if (!isCount(view) || !isRecord(proposals) || !isRecord(committed) || !isCount(executed)) return null;
    if (executed > Object.keys(committed).length) return null;
    const names = Array.from({ length: executed + 1 }, (_, number) => nameOf(committed[number]));
    return { view, changing: changing === true, proposals, executed, committed: names };
  },
  asHandlers: ({ view, is_primary, text }) => ({ view, is_primary, text, proposals: {} }),
  turnOf(before, { view, changing, text = "", executed, committed }) {
    if (executed > before.executed || text.length > (before.text ?? "").length) {
      const request = executed > 0 ? committed[executed] : valueText(text.slice((before.text ?? "").length));
      return { action: `executed ${request}`, name: `${request} executed`, about: [request] };
    }
    if (changing || (view === before.view && !before.changing)) return undefined;
    return { action: `entered view ${view}`, name: `View ${view}`, about: [`view ${view}`] };
  },
  draw(drawing, cluster) {
    const { moment, states } = cluster;
    const all = moment.nodes.map(({ id }) => states.get(id));
    const nodes = moment.nodes.map((node, id) => {
      const { view = -1, changing = false, isPrimary = view % all.length === id } = all[id] ?? {};
      const role = changing ? "changing view" : isPrimary ? "primary" : "backup";
      return { ...node, role, glance: { view } };
    });
    const logs = {
      named: initialOf,
      record: { committed: all.map((state) => state?.committed ?? []) },
      views: all.map((state) => ({ executed: state?.executed ?? 0, low: 0, faulty: false })),
    };
    const votes = votesOf(moment);
    drawing.colourOfEpoch = () => "soft";
    const stateOf = (/** @type {number} */ id) => /** @type {State} */ (states.get(id));
    /** @type {import("../../run/ring/types").Column[]} */
    const columns = ["prepare", "commit"].map((phase) => ({
      title: [`${phase} no. ${votes[0]?.body.number ?? 1}`, phase],
      letters: [10, 18],
      cells(id) {
        const certificate = certificateOf(moment, votes, phase, id, stateOf(id));
        const { request, voters, needed } = certificate;
        const count = `${voters.length} of ${needed}`;
        return {
          ...certificateCell(certificate),
          text: request ? [`${request.letter}: ${count}`, count] : count,
        };
      },
    }));
    const hasTexts = all.some((state) => state?.text);
    const cells = (/** @type {number} */ id) => ({
      text: [24, 12, 6].map((most) => quoted(stateOf(id).text ?? "", most)),
    });
    if (hasTexts) columns.push({ title: "executed", letters: [9, 26], cells });
    const disc = (/** @type {NodeSummary} */ { id }) => replicaLook({ ...moment, nodes }, nodes[id]);
    drawCluster(drawing, cluster, { disc, columns, log: hasTexts ? undefined : logOf(logs) });
  },
  label(body) {
    const { type, view, number, request, from } = body;
    if (type === "request") return { text: `Forwarded: ${nameOf(body)}`, colour: "soft", routine: true };
    const phase = PHASES.get(type);
    if (!isCount(view) || (phase && !isCount(number))) return undefined;
    const forged = isGenuine(body) ? "" : isCount(from) ? `Forged for node ${from}: ` : "Unsigned: ";
    if (type === "view_change") return { text: `${forged}Change to view ${view}`, colour: "soft" };
    if (type === "new_view") return { text: `${forged}New view ${view}`, colour: "soft" };
    if (!phase) return undefined;
    const { letter, colour } = lookOf(nameOf(request));
    return {
      text: `${forged}${phase} no. ${number}${view > 0 ? `, view ${view}` : ""}`,
      colour,
      cargo: [{ text: letter, colour }],
      routine: type !== "pre_prepare" && !forged,
    };
  },
};

/** The messages about one number: that of a marked message, or else that of the last one to arrive. @param {Moment} moment */
function votesOf(moment) {
  const all = messagesOf(moment).filter(
    ({ body, from, to }) =>
      from.node != null &&
      to.node != null &&
      PHASES.has(body?.type) &&
      isCount(body.number) &&
      isCount(body.view),
  );
  const marked = (moment.mark.messages ?? []).flatMap(
    (pattern) => all.find(({ id }) => id === pattern.id) ?? [],
  );
  const number = (marked[0] ?? all.findLast(hasArrived) ?? all[0])?.body.number;
  return all.filter(({ body }) => body.number === number);
}

/**
 * Counts the genuine votes that a node has received or sent since its start. Of votes for different requests or views,
 * it takes the prepares for the node's proposal, or else the largest group.
 * @param {Moment} moment @param {Message[]} votes @param {string} phase @param {number} id @param {State} state
 * @returns {import("../../protocols/pbft/round.js").Certificate}
 */
function certificateOf(moment, votes, phase, id, { view, proposals }) {
  const start = startOf(moment, id);
  const isKnown = (/** @type {Message} */ it) =>
    it.from.node === id
      ? it.sent_by >= start
      : it.to.node === id && hasArrived(it) && Number(it.event) > start;
  // The primary of a class need not send a prepare after its proposal.
  const isVote = (/** @type {Json} */ { type, call, from, view }) =>
    type === phase ||
    (call && phase === "prepare" && type === "pre_prepare" && from === view % moment.nodes.length);
  const bodies = votes
    .filter((it) => isVote(it.body) && isKnown(it) && isGenuine(it.body))
    .map(({ body }) => body);
  /** @type {Map<string, Json[]>} */
  const groups = new Map();
  for (const body of bodies) {
    const key = keyOf([body.view, body.digest ?? body.request]);
    groups.set(key, [...(groups.get(key) ?? []), body]);
  }
  const votersOf = (/** @type {Json[]} */ group) => [...new Set(group.map(({ from }) => from))];
  const proposal = phase === "prepare" ? proposals[votes[0]?.body.number] : undefined;
  const group =
    (proposal === undefined ? undefined : groups.get(keyOf([view, proposal]))) ??
    [...groups.values()].sort((a, b) => votersOf(a).length - votersOf(b).length).at(-1) ??
    [];
  const needed = 2 * Math.floor((moment.nodes.length - 1) / 3) + 1;
  const voters = votersOf(group).slice(0, needed);
  const [first] = group;
  return {
    ...{ voters, needed, isFull: voters.length === needed },
    request: first
      ? /** @type {import("../../protocols/pbft/record.js").Request} */ (lookOf(nameOf(first.request)))
      : null,
    oldView: first && first.view !== view ? first.view : undefined,
  };
}
