// Whom a node reaches, and whether that is enough to commit or to win an election.

import { nodesListed } from "../../lib/format.js";
import { reachedBy } from "../../run/reach.js";
import { latestFirst, reachWords } from "../common/telling.js";
import { supportOf } from "./cluster.js";

/** The nodes that run and think that they lead, the newest first. @param {Moment} moment */
export const leadersOf = ({ nodes }) =>
  latestFirst(nodes.filter(({ status, role }) => status === "up" && role === "leader"));

/** What the nodes that a node reaches can do for it. @param {Moment} moment @param {number} id */
export const reachOf = (moment, id) => supportOf(moment, id, reachedBy(moment, { node: id }));

/** "Node 0 reaches 2 of 5 nodes. It needs 3." Returns "" if the node reaches a quorum. @param {Moment} moment @param {number} id */
export function lacksQuorum(moment, id) {
  const { is_quorum: isQuorum, voters, outgoing } = reachOf(moment, id);
  if (isQuorum) return "";
  if (!outgoing) return reachWords(moment, id, voters.needed, voters.members);
  const isNew = voters.among.length < voters.needed;
  const { among, members, needed } = isNew ? voters : outgoing;
  return `Node ${id} reaches ${among.length} of the ${members.length} ${isNew ? "new" : "old"} members. It needs ${needed}.`;
}

/** Why a node cannot win an election. Returns "" if it can. @param {Moment} moment @param {number} id */
export function whyCannotWin(moment, id) {
  const { could_win: couldWin, willing, voters, outgoing } = reachOf(moment, id);
  if (couldWin) return "";
  const reached = new Set([...voters.among, ...(outgoing?.among ?? [])]);
  const ahead = [...reached].filter((node) => !willing.includes(node));
  const [has, log] = ahead.length === 1 ? ["has", "a newer log"] : ["have", "newer logs"];
  return lacksQuorum(moment, id) || `Node ${id} cannot win, because ${nodesListed(ahead)} ${has} ${log}.`;
}

/** Why no node can win an election. Returns "" if one can. @param {Moment} moment */
export function whyNoLeader(moment) {
  const standing = [];
  for (const { id, status } of moment.nodes) {
    if (status !== "up") continue;
    const reach = reachOf(moment, id);
    if (reach.may_campaign && reach.could_win) return "";
    if (reach.may_campaign) standing.push({ id, count: reach.voters.among.length });
  }
  const [best] = standing.sort((a, b) => b.count - a.count);
  return best ? whyCannotWin(moment, best.id) : "No node with a vote is running.";
}
