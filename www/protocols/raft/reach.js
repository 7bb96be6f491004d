// Whom a node reaches, and whether that is enough to commit or to win an election.

import { counted, nodesListed } from "../../lib/format.js";
import { whenClockShows } from "../../run/picture/lasting.js";
import { reachedBy } from "../../run/picture/reach.js";
import { latestFirst, reachWords } from "../common/telling.js";
import { subject } from "../common/words.js";
import { supportOf, viewOf } from "./cluster.js";

/** The nodes that run and think that they lead, the newest first. @param {Moment} moment */
export const leadersOf = ({ nodes }) =>
  latestFirst(nodes.filter(({ status, role }) => status === "up" && role === "leader"));

/** The virtual time at which a leader's read lease ends, or 0 if it has none now. @param {Moment} moment @param {number} id */
export function leaseOf(moment, id) {
  const until = moment.options.reads === "lease" && viewOf(moment, id).lease_until_ms;
  const due_ms = until ? whenClockShows(moment, id, until) : 0;
  return due_ms > 0 && moment.isBefore(due_ms) ? due_ms : 0;
}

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

/** As `lacksQuorum`, but it does not deny that a node's messages arrive where only the replies are cut off. @param {Moment} moment @param {number} id */
export function lacksReplies(moment, id) {
  const lacks = lacksQuorum(moment, id);
  const isCut = (/** @type {number[]} */ ...ends) =>
    moment.cuts.some(([from, to]) => from === ends[0] && to === ends[1]);
  const mute = moment.nodes.filter(
    (node) => node.status === "up" && isCut(node.id, id) && !isCut(id, node.id),
  );
  if (!lacks || mute.length === 0) return lacks;
  const { voters, outgoing } = reachOf(moment, id);
  const { among, members, needed } = outgoing && voters.among.length >= voters.needed ? outgoing : voters;
  return `Node ${id} needs ${needed} of ${counted(members.length, "node")}, and has only ${among.length}. ${subject(mute, "hears", "hear")} it, but cannot reply.`;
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
