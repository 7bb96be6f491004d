// The headlines of Multi-Paxos.

import { capital, counted, nodesListed } from "../../lib/format.js";
import { fallenLeader, latestFirst, news, nextElection } from "../common/telling.js";
import { said, stretch } from "../common/words.js";
import { fullName, shortName } from "./names.js";
import {
  FRESH_MS,
  acceptorsReached,
  ballotOf,
  outOfReach,
  reaches,
  staysChosen,
  tooFew,
  viewOf,
} from "./standing.js";

/** @param {StageState} state @param {NodeSummary[]} up @returns {Headline} */
export function leaderHeadline(state, up) {
  const [leader, older] = latestFirst(up.filter((node) => node.role === "leader"));
  const preparing = latestFirst(up.filter((node) => node.role === "preparing"));
  const [candidate] = preparing;
  if (older) return twoLeaders(state, leader, older);
  if (candidate && (!leader || candidate.epoch > leader.epoch)) return takingOver(state, preparing, leader);
  if (leader) return leading(state, leader);
  const watch = said(lostLeader(state), nextElection(state, up, "node", "prepares a ballot")).join(" ");
  return tooFew(state, "the cluster has to wait") ?? { headline: "Nobody leads", watch };
}

/** @param {StageState} state @param {NodeSummary} newer @param {NodeSummary} older */
function twoLeaders(state, newer, older) {
  const [ballot, before] = [ballotOf(newer), ballotOf(older)];
  if (ballot === before)
    return {
      node: Math.min(older.id, newer.id),
      headline: `${capital(nodesListed([older.id, newer.id].sort((a, b) => a - b)))} both lead with ${shortName(ballot)}`,
      watch: "A ballot must belong to one proposer. These two can get two values accepted in one slot.",
    };
  const stuck = lacksQuorum(state, older);
  return {
    node: newer.id,
    headline: `Node ${newer.id} leads with ${shortName(ballot)}; node ${older.id} still thinks it leads with ${shortName(before)}`,
    watch: stuck
      ? `Node ${older.id} ${stuck}, so none of its commands can be chosen.`
      : `Node ${older.id} stops leading when it hears of ${fullName(ballot, state.options)}.`,
  };
}

/** That a leader reaches too few, or "". @param {StageState} state @param {NodeSummary} leader */
function lacksQuorum(state, { id, glance: { needed } }) {
  return acceptorsReached(state, id).length < needed ? reaches(state, id, counted(needed, "vote")) : "";
}

/** @param {StageState} state @param {NodeSummary[]} preparing the latest ballot first @param {NodeSummary} [leader] */
function takingOver(state, preparing, leader) {
  const [candidate] = preparing;
  const { votes, needed, executed } = candidate.glance;
  const others = preparing.length - 1;
  const stuck = outOfReach(state, candidate);
  const rivals = others === 1 ? "Another node also prepares" : `${others} other nodes also prepare`;
  return {
    node: candidate.id,
    headline: `Node ${candidate.id} prepares ${shortName(ballotOf(candidate))} for all slots${executed > 0 ? ` after ${executed}` : ""}`,
    watch: said(
      stuck ||
        `It has ${votes} of the ${needed} promises it needs. Each one reports what the acceptor has accepted.`,
      !stuck && others > 0 && `${rivals} a ballot.`,
      !leader && lostLeader(state),
    ).join(" "),
    step: "candidate",
  };
}

/** @param {StageState} state @param {NodeSummary} leader @returns {Headline} */
function leading(state, leader) {
  const { id, glance } = leader;
  const ballot = ballotOf(leader);
  const stuck = lacksQuorum(state, leader);
  if (stuck)
    return {
      node: id,
      headline: `Node ${id} leads with ${shortName(ballot)} but reaches no quorum`,
      watch: `It ${stuck}, so no new command can be chosen.`,
    };
  const itsOwn = (/** @type {TraceEvent} */ event) => event.node === id;
  const gap = news(state, "gap_filled", 2 * FRESH_MS, itsOwn);
  if (gap) return { node: id, headline: gap.text, watch: whyNoop(state), step: "gap" };
  const election = news(state, "elected", FRESH_MS, itsOwn);
  const elected = election && electedWords(election);
  const open = viewOf(state, id).slots.filter((slot) => !slot.chosen);
  if (open.length > 0) {
    const [{ slot, voters }] = open;
    const slots = stretch(["slot", "slots"], slot, open[open.length - 1].slot);
    return {
      node: id,
      headline: elected ?? `Node ${id} gathers votes for ${slots}`,
      watch: `It has received ${voters.length} of the ${glance.needed} votes that slot ${slot} needs. Phase 1 was done once for all slots, so each command needs only phase 2.`,
      step: elected ? "elected" : "votes",
    };
  }
  const done =
    glance.executed === 0
      ? "It has executed no command yet."
      : `It has executed ${state.options?.mutant === "skips_holes" ? "slot" : "every slot up to"} ${glance.executed}.`;
  return {
    node: id,
    headline: elected ?? `Node ${id} leads with ${shortName(ballot)}`,
    watch: `${done} Nodes that hear its heartbeats do not try to take over.`,
    ...(elected ? { step: "elected" } : { calm: true }),
  };
}

/** @param {TraceEvent} event */
function electedWords({ node, fact }) {
  const { ballot, first, last } = /** @type {{ ballot: string, first: number, last: number }} */ (
    fact.elected
  );
  return last < first
    ? `Node ${node} now leads with ${shortName(ballot)}`
    : `Node ${node} takes over and finishes ${stretch(["slot", "slots"], first, last)}`;
}

/** Why a new leader may put a no-op into a gap, or why it may not. @param {StageState} state */
function whyNoop(state) {
  if (state.options?.mutant === "gaps_unasked")
    return "The leader ignores what its quorum reported, so this no-op may replace a chosen command.";
  const waits =
    state.options?.mutant === "skips_holes" ? "" : " Later slots have to wait until the gap is filled.";
  return staysChosen(state)
    ? `Its quorum has accepted nothing there, so nothing was chosen there.${waits}`
    : "Its quorum reported nothing there. Here that does not prove that nothing was chosen.";
}

/** What became of the last leader, when it has gone. @param {StageState} state */
function lostLeader(state) {
  const gone = fallenLeader(state);
  if (!gone) return "";
  return `Node ${gone.id}, leader with ${shortName(ballotOf(gone))}, ${gone.status === "paused" ? "is paused" : "has crashed"}.`;
}
