// How things stand in Multi-Paxos.

import { capital, counted, nodesListed } from "../../lib/format.js";
import { joined } from "../common/step.js";
import { fallenLeader, latestFirst, nextElection } from "../common/telling.js";
import { statusWords, stretch } from "../common/words.js";
import { guaranteesOf } from "./cluster.js";
import { ballotName } from "./names.js";
import { ballotOf, lacksQuorum, outOfReach, tooFew, viewOf, whyLeadersChange } from "./standing.js";

/** @param {StageState} state @param {NodeSummary[]} up @returns {Headline} */
export function leaderHeadline(state, up) {
  const { moment } = state;
  const [leader, older] = latestFirst(up.filter((node) => node.role === "leader"));
  const preparing = latestFirst(up.filter((node) => node.role === "preparing"));
  // A candidate that is cut off does not threaten the leader.
  const isRival = (/** @type {NodeSummary} */ { id, epoch }) =>
    epoch > leader.epoch && !outOfReach(moment, id);
  const candidates = leader ? preparing.filter(isRival) : preparing;
  if (older) return twoLeaders(moment, leader, older);
  const few = !leader && tooFew(moment, "the cluster has to wait");
  if (few) return few;
  if (candidates.length > 0) return takingOver(state, candidates, leader);
  if (leader) return leading(moment, leader);
  const watch = joined(lostLeader(state), nextElection(state, up, "node", "prepares a ballot"));
  return { headline: "Nobody leads", watch };
}

/** @param {Moment} moment @param {NodeSummary} newer @param {NodeSummary} older */
function twoLeaders(moment, newer, older) {
  const [ballot, before] = [newer, older].map((node) => ballotName(ballotOf(node), moment.options));
  if (ballot === before)
    return {
      node: Math.min(older.id, newer.id),
      headline: `${capital(nodesListed([older.id, newer.id].sort((a, b) => a - b)))} both lead with ${ballot}`,
      watch: "A ballot must belong to one proposer. These two can get two values accepted in one slot.",
    };
  const stuck = lacksQuorum(moment, older.id, older.glance.needed);
  return {
    node: newer.id,
    headline: `Node ${newer.id} leads with ${ballot}; node ${older.id} still thinks it leads with ${before}`,
    watch: stuck
      ? `${stuck} So none of its new commands can be chosen.`
      : `Node ${older.id} stops leading when it hears of ${ballot}.`,
  };
}

/** @param {StageState} state @param {NodeSummary[]} preparing the latest ballot first @param {NodeSummary} [leader] */
function takingOver(state, preparing, leader) {
  const [candidate] = preparing;
  const { votes, needed, executed } = candidate.glance;
  const others = preparing.length - 1;
  const stuck = outOfReach(state.moment, candidate.id);
  const rivals = others === 1 ? "Another node also prepares" : `${others} other nodes also prepare`;
  return {
    node: candidate.id,
    headline: `Node ${candidate.id} prepares ${ballotName(ballotOf(candidate), state.options)} for all slots${executed > 0 ? ` after ${executed}` : ""}`,
    watch: joined(
      stuck ||
        whyLeadersChange(state.moment, candidate.id) ||
        `It has ${votes} of the ${counted(needed, "promise")} it needs. Each one reports what the acceptor has accepted.`,
      !stuck && others > 0 && `${rivals} a ballot.`,
      !leader && lostLeader(state),
    ),
  };
}

/** @param {Moment} moment @param {NodeSummary} leader @returns {Headline} */
function leading(moment, leader) {
  const { id, glance } = leader;
  const ballot = ballotName(ballotOf(leader), moment.options);
  const stuck = lacksQuorum(moment, id, glance.needed);
  if (stuck)
    return {
      node: id,
      headline: `Node ${id} leads with ${ballot} but reaches no quorum`,
      watch: `${stuck} So no new command can be chosen.`,
    };
  const open = viewOf(moment, id).slots.filter((slot) => !slot.chosen);
  if (open.length > 0) {
    const [{ slot, voters }] = open;
    return {
      node: id,
      headline: `Node ${id} gathers votes for ${stretch(["slot", "slots"], slot, open[open.length - 1].slot)}`,
      watch: `It has received ${voters.length} of the ${counted(glance.needed, "vote")} that slot ${slot} needs. Phase 1 was done once for all slots, so each command needs only phase 2.`,
    };
  }
  const done =
    glance.executed === 0
      ? "It has executed no command yet."
      : `It has executed ${guaranteesOf(moment).executes_in_order ? "every slot up to" : "slot"} ${glance.executed}.`;
  return {
    node: id,
    headline: `Node ${id} leads with ${ballot}`,
    watch: whyLeadersChange(moment, id) || `${done} Nodes that hear its heartbeats do not try to take over.`,
    calm: true,
  };
}

/** What became of the last leader, when it has gone. @param {StageState} state */
function lostLeader(state) {
  const gone = fallenLeader(state);
  if (!gone) return "";
  return `Node ${gone.id}, leader with ${ballotName(ballotOf(gone), state.options)}, ${statusWords(gone)}.`;
}
