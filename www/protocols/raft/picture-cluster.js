// The picture of the cluster: each node's role, term and timer on the ring, and its log and its value in a row.

import { counted } from "../../lib/format.js";
import { colourOf } from "../../run/picture/drawing.js";
import { grown } from "../../run/picture/geometry.js";
import { electionTimer } from "../../run/picture/timers.js";
import { drawRing } from "../../run/ring/ring.js";
import { roleWords } from "./card.js";
import { addToKey, commandOf, textsOf } from "./cells.js";
import { requestLines } from "./clients.js";
import { drawHarm, drawLoss, harmOf } from "./harm.js";
import { quorumsOf } from "./quorums.js";
import { Scene } from "./scene.js";
import { showsTerms, showsValues, valueAt } from "./values.js";

/** @import { Cell, Column, Disc, Log } from "../../run/ring/types" */

/** The rows show so many entries, and the values of so many keys. */
const [ENTRIES, KEYS_MAX] = [8, 3];
/** Logs of at most this length show their commands also in a run that is about terms. */
const SHORT = 5;

/** @type {Picture<RaftView>} */
export const clusterPicture = {
  title: "Cluster",
  draw(drawing, moment) {
    const scene = new Scene(moment);
    const harm = harmOf(scene);
    const quorums = quorumsOf(scene);
    drawRing(drawing, moment, {
      disc: (node) => discOf(scene, node),
      log: logOf(drawing, scene, scene.stressed([harm, ...quorums])),
      columns: valueColumns(scene),
      first: scene.leaders.map(({ id }) => id),
      quorums: quorums.map(({ nodes, colour, index, label, among }) => ({
        nodes,
        colour,
        column: index,
        label: among ? label.replace("\n", ": ") : label,
      })),
      client: requestLines(moment),
    });
    drawHarm(drawing, scene, harm);
    drawLoss(drawing, scene);
    noteClocks(drawing, scene);
  },
};

/**
 * @param {Scene} scene
 * @param {NodeSummary} node
 * @returns {Disc}
 */
export function discOf(scene, node) {
  const { moment, nodes } = scene;
  const { id, role, epoch, status, glance } = node;
  // The summary of a crashed node is from before its crash. Its view shows the disk.
  const hasFate = status === "crashed" && glance.last > 0 && !scene.isLarge;
  const fate = hasFate ? (scene.view(id).log.last > 0 ? "log on disk" : "log lost") : undefined;
  const leads = role === "leader";
  if (!showsTerms(moment))
    return nodes.length > 1 ? { role: roleWords(moment, node), leads, fate } : { fate };
  const [words, news] = [roleWords(moment, node), newsOf(scene, node)];
  // All timers have one scale, so the shortest belongs to the node that acts next.
  const whole_ms = Number(moment.options.election_timeout_ms?.[1] ?? 0);
  return {
    role: [...news.map((each) => `${words[0]}, ${each}`), ...words],
    epoch: epoch > 0 ? [`term ${epoch}`, `t${epoch}`] : [],
    leads,
    active: role.endsWith("candidate"),
    fate,
    timer: electionTimer(nodes, node, whole_ms),
  };
}

/**
 * What follows a node's role, longest first.
 * @param {Scene} scene
 * @param {NodeSummary} node
 */
function newsOf(scene, { id, role, epoch, glance: { votes, needed, voted_for: vote, leader, commit } }) {
  if (role.endsWith("candidate") && votes > 0) {
    const count = counted(votes, role === "candidate" ? "vote" : "pre-vote");
    return [`${count}, needs ${needed}`, count];
  }
  const reads = role === "leader" ? scene.view(id).reads_waiting : 0;
  if (reads > 0 && (scene.key || commit === 0)) return [`${counted(reads, "read")} waiting`];
  const chosen = scene.nodes[vote];
  const isOpen = leader < 0 && vote !== id && chosen?.epoch === epoch && chosen.role !== "follower";
  return isOpen ? [`voted for node ${vote}`, `voted for ${vote}`] : [];
}

/**
 * @param {Drawing} drawing
 * @param {Scene} scene
 * @param {number[]} stressed
 * @returns {Log}
 */
export function logOf(drawing, scene, stressed) {
  const { moment, isFree, last, leaders } = scene;
  const hasValues = showsValues(moment);
  const peers = (showsTerms(moment) && leaders[0] && scene.view(leaders[0].id).peers) || [];
  if (peers.some(({ match }) => match > 0))
    drawing.key.push({ look: "arrowhead", colour: "ink", text: "match index" });
  if (!hasValues && last > SHORT) drawing.key.push({ look: "empty", colour: "ink", sign: "1", text: "term" });
  return {
    noun: "entry",
    last,
    stressed,
    letters: isFree ? lettersOf(scene) : hasValues || last <= SHORT ? 7.5 : 4,
    count: isFree || last > SHORT ? ENTRIES : Math.max(SHORT - 1, last),
    cell: (id, index) => ({ ...cellOf(drawing, scene, id, index), part: `node ${id} entry ${index}` }),
    row(id) {
      const { log } = scene.view(id);
      const peer = peers.find(({ node }) => node === id);
      const snapshot = { index: log.snapshot?.index ?? 0, part: `node ${id} snapshot` };
      return {
        last: log.last,
        part: `node ${id} log`,
        snapshot,
        mark: peer && { index: peer.match, colour: "ink" },
      };
    },
  };
}

/** The width that the newest entries need. @param {Scene} scene */
function lettersOf(scene) {
  const { id } = scene.leaders[0] ?? scene.nodes[0];
  const newest = scene.view(id).log.entries.slice(-2);
  return Math.min(
    10,
    Math.max(4, ...newest.map((entry) => textsOf(scene, id, entry).at(-1)?.length ?? 0)) + 1,
  );
}

/**
 * @param {Drawing} drawing
 * @param {Scene} scene
 * @param {number} id
 * @param {number} index
 * @returns {Cell}
 */
function cellOf(drawing, scene, id, index) {
  const entry = scene.entry(id, index);
  if (!entry) return index <= scene.view(id).log.last ? { text: "…", colour: "soft" } : {};
  const { term } = entry;
  const cell = { look: scene.lookOf(id, entry), colour: colourOf(term) };
  const terms = showsTerms(scene.moment) ? [`term ${term}`, `t${term}`, String(term)] : [];
  addToKey(drawing, cell.look);
  if (showsValues(scene.moment))
    return { ...cell, text: textsOf(scene, id, entry), sub: terms.slice(0, 2), brief: [...terms, ""] };
  if (scene.last > SHORT) return { ...cell, text: String(term) };
  return { ...cell, text: terms, sub: commandOf(scene, id, entry) };
}

/** @param {Scene} scene @returns {Column[]} */
export function valueColumns(scene) {
  const { key, isFree, leaders, nodes } = scene;
  if (!key) return [];
  const others = isFree ? Object.keys(scene.view((leaders[0] ?? nodes[0]).id).machine) : [];
  return [...new Set([key, ...others])].slice(0, KEYS_MAX).map((name, rank) => ({
    title: [`${name} is`, name],
    letters: [isFree ? 4.6 : 7, 9],
    rank,
    isAfterLog: true,
    cells(id) {
      const value = valueAt(scene.view(id), name);
      const text = nodes[id].status === "crashed" ? "" : value === undefined ? ["empty", "–"] : String(value);
      return {
        text,
        colour: value === undefined ? "soft" : "ink",
        part: rank === 0 ? `node ${id} value` : [],
      };
    },
  }));
}

/** Says which leader has a clock that drifts, where leases depend on it. @param {Drawing} drawing @param {Scene} scene */
function noteClocks(drawing, { moment, leaders }) {
  if (moment.options.reads !== "lease") return;
  for (const { id } of leaders) {
    const { drift_ppm: drift, clock_ms: clock, view } = moment.detail(id);
    const card = drawing.parts.get(`node ${id}`);
    if (!card || drift === 0) continue;
    const left = Math.ceil((view.lease_until_ms ?? 0) - clock);
    const lease = left > 0 ? `By that clock, its lease has ${left} ms left.` : "The lease has ended.";
    const clockWords = `Its clock is ${Math.abs(drift) / 10000}\u00a0% ${drift < 0 ? "slow" : "fast"}`;
    drawing.note(`${clockWords}\n${lease}`, grown(card, 6), { colour: "warn", optional: true });
  }
}
