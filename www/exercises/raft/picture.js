// The learner's Raft nodes in the picture of the cluster: role, term and log.

import { colourOf } from "../../run/picture/drawing.js";
import { appendLabel } from "../../protocols/raft/label.js";
import { discOf, rowsOf } from "../../protocols/raft/picture-cluster.js";
import { Scene, areSame } from "../../protocols/raft/scene.js";
import { showsValues } from "../../protocols/raft/values.js";
import { drawCluster } from "../pictures/ring.js";
import { isCount, isListOf, nodeIn, nodesIn, valueText, withItems } from "../pictures/values.js";

/** @typedef {import("../pictures/types").Json} Json */
/** @typedef {import("../pictures/types").Cluster<State>} Cluster */
/**
 * @typedef {object} State
 * @property {string} role
 * @property {number} term
 * @property {number} vote the node that it has voted for, or -1
 * @property {number[] | null} voters
 * @property {number} commit
 * @property {Json} store the state machine
 * @property {{ index: number, term: number, kind: string, text: string }[]} entries
 */

export const ROLES = ["follower", "candidate", "leader"];

/** @param {Json} entry */
const isEntry = (entry) => isCount(entry?.term);

/** @type {import("../pictures/types").ExercisePicture<State>} */
export const raft = {
  title: "Entries",
  names: [/\bhandle_append/],
  // A disk has no role and no commit index.
  read({ term, entries, voted_for, votes, role, commit, store }, nodes) {
    if (!isCount(term) || !isListOf(entries, isEntry)) return null;
    if ((role !== undefined || commit !== undefined) && !(ROLES.includes(role) && isCount(commit)))
      return null;
    return {
      ...{
        role: role ?? "",
        term,
        commit: commit ?? 0,
        store: store ?? {},
        vote: nodeIn(voted_for, nodes),
        voters: nodesIn(votes, nodes),
      },
      entries: entries.map((entry, k) => ({ index: k + 1, ...entryOf(entry) })),
    };
  },
  // With these requests, a check sets up the run of a class.
  request: ({ timeout, preset, status }) =>
    timeout ? "Start an election" : preset ? "Set term and log" : status ? "Status" : undefined,
  asHandlers: ({ state, current_term, voted_for, log, commit_index }) => ({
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
  turnOf(before, { role, term, commit, entries }) {
    const about = [`term ${term}`];
    if (role === "leader" && before.role !== "leader")
      return { action: `become the leader of term ${term}`, name: `Leader of term ${term}`, about };
    const lost = before.entries.find(
      (/** @type {Json} */ old, /** @type {number} */ k) => old.term !== entries[k]?.term,
    );
    if (lost) {
      const entry = `entry ${lost.index}`;
      return {
        action: `given up ${entry} of term ${lost.term}`,
        name: `Entry ${lost.index} lost`,
        about: [entry],
      };
    }
    if (role !== "leader" || commit <= before.commit) return undefined;
    const entry = `entry ${commit}`;
    return {
      action: `committed ${entry} in term ${term}`,
      name: `Entry ${commit} committed`,
      about: [entry, ...about],
    };
  },
  draw(drawing, cluster) {
    const scene = new LearnerScene(asRaft(cluster));
    const named = /\bentry (\d+)/i.exec(cluster.moment.mark.focus?.failure ?? "");
    const stressed = named ? [Number(named[1])] : [];
    const quorum = cluster.moment.isStep ? null : quorumOf(scene, cluster);
    drawCluster(drawing, cluster, {
      disc: ({ id }) => ({ ...discOf(scene, scene.nodes[id]), ...voteOf(scene.nodes[id]) }),
      ...rowsOf(drawing, scene, stressed),
      quorums: quorum ? [quorum] : [],
    });
  },
  label(
    { type, term, granted, last_index, last_term, prev_index, entries, commit, ok, match, call },
    { copy, from },
    moment,
  ) {
    if (!isCount(term)) return undefined;
    if (type === "vote" && isCount(last_index) && isCount(last_term)) {
      const cargo =
        last_index > 0
          ? [{ text: `entry ${last_index}, term ${last_term}`, colour: colourOf(last_term) }]
          : [];
      return { text: `Vote for node ${from.node}, term ${term}`, cargo };
    }
    // The driver of a class may not know what a reply says.
    if (granted === null || ok === null) return { text: `Reply in term ${term}` };
    if (type === "vote_reply") return { text: `Vote in term ${term}: ${granted ? "yes" : "no"}` };
    if (type === "append_reply" && !ok) return { text: `Refused in term ${term}` };
    if (type === "append_reply" && isCount(match)) return { text: `Stored ${match}` };
    if (type === "append_reply" && match === undefined) return { text: `Stored in term ${term}` };
    if (type === "append" && call && !entries) return { text: `Append in term ${term}` };
    if (type !== "append" || !isCount(prev_index) || !isListOf(entries, isEntry)) return undefined;
    if (showsValues(moment))
      return appendLabel({ prev: { index: prev_index }, entries: entries.map(entryOf) }, copy, true);
    const label = appendLabel({ prev: { index: prev_index }, entries }, copy);
    const after = entries.length === 0 && prev_index > 0 ? ` after entry ${prev_index}` : "";
    return {
      ...label,
      text: `${label.text}${after}${isCount(commit) && commit > 0 ? `, commit ${commit}` : ""}`,
    };
  },
};

/** @param {Json} entry */
function entryOf({ term, op }) {
  const read = op?.get === undefined ? undefined : { get: valueText(op.get) };
  return { term, kind: op === null ? "noop" : "", text: commandOf(op), op: read };
}

/** @param {Json} op */
function commandOf(op) {
  if (Array.isArray(op?.put)) return op.put.slice(0, 2).map(valueText).join(" = ");
  return op?.get === undefined ? (op === undefined ? "" : valueText(op)) : `get ${valueText(op.get)}`;
}

/** A cell shows only what its own node knows, because the variables do not say what was committed earlier. */
class LearnerScene extends Scene {
  /** @param {number} id @param {{ index: number }} entry */
  lookOf(id, { index }) {
    return index <= this.nodes[id].glance.commit ? "solid" : "open";
  }

  /** @param {number} _id @param {import("../../protocols/raft/scene.js").Entry & { op?: import("../../protocols/raft/values.js").Op }} entry */
  content(_id, { op }) {
    return { op };
  }
}

/** The moment as the picture of the built-in Raft reads it. @param {Cluster} cluster @returns {Moment} */
function asRaft({ moment, states }) {
  const needed = Math.floor(moment.nodes.length / 2) + 1;
  const nodes = moment.nodes.map((node) => {
    const { role = "", term = 0, vote = -1, voters, commit = 0, entries = [] } = states.get(node.id) ?? {};
    const glance = {
      votes: voters?.length ?? 0,
      needed,
      voted_for: vote,
      leader: -1,
      commit,
      last: entries.length,
    };
    return { ...node, role, epoch: term, glance };
  });
  const detail = (/** @type {number} */ id) => {
    const { entries = [], store: machine = {} } = states.get(id) ?? {};
    return {
      ...moment.detail(id),
      view: { log: { entries, last: entries.length }, machine, reads_waiting: 0 },
    };
  };
  return { ...moment, nodes, detail, violations: [] };
}

/** A follower shows its vote for the whole term, because the rules ask for it. @param {NodeSummary} node */
const voteOf = ({ role, glance: { voted_for: vote } }) =>
  role === "follower" &&
  vote >= 0 && { role: [`Follower, voted for node ${vote}`, `Voted for ${vote}`, "Follower"] };

/** The voters of a candidate, or the nodes that store a leader's next entry. @param {Scene} scene @param {Cluster} cluster */
function quorumOf(scene, { states }) {
  const { length } = scene.nodes;
  const [[candidate], [leader]] = [scene.candidates, scene.leaders];
  const voters = (candidate && states.get(candidate.id)?.voters) ?? [];
  if (voters.length > 1)
    return {
      nodes: voters,
      colour: colourOf(candidate.epoch),
      label: `${voters.length} of ${length} votes for node ${candidate.id}`,
    };
  const entry = leader && scene.entry(leader.id, leader.glance.commit + 1);
  if (!entry || states.size < length) return null;
  const nodes = [...states.keys()].filter((id) => areSame(scene.entry(id, entry.index), entry));
  const label = `${nodes.length} of ${length} ${nodes.length === 1 ? "stores" : "store"} entry ${entry.index}`;
  return { nodes, colour: colourOf(entry.term), label, column: entry.index };
}
