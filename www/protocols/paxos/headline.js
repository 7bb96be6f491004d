// What is happening in Paxos, in one sentence, and what to watch for, in another.

import { capital, listed, nodesListed } from "../../lib/format.js";
import { latestFirst, news, nextTimer } from "../common/telling.js";
import { subject } from "../common/words.js";
import { clusterOf } from "./cluster.js";
import { historyOf } from "./history.js";
import { leaderHeadline } from "./leader-headline.js";
import { fullName, shortName } from "./names.js";
import {
  FRESH_MS,
  adoptedBy,
  ballotOf,
  needs,
  outOfReach,
  proposerOf,
  reportedSoFar,
  staysChosen,
  tooFew,
  viewOf,
} from "./standing.js";

/** @param {StageState} state @returns {Headline} */
export function paxosHeadline(state) {
  const up = state.nodes.filter((node) => node.status === "up");
  if (up.length === 0)
    return { headline: "No node is up", watch: "The cluster can go on when a quorum is up again." };
  return up[0].glance.single ? single(state, up) : leaderHeadline(state, up);
}

/** @param {NodeSummary} node whether it is in one of the two phases, and not just leading */
export const isAtWork = ({ role }) => role === "preparing" || role === "proposing";

/** Why a chosen value is not safe. */
const RISKS = {
  design: "This design is simpler than Paxos, and may fail.",
  mutant: "Here a rule is left out, so a later ballot may choose another value.",
  quorums: "With these quorum sizes, a later ballot can still choose another value.",
  lost_disk: "A node has lost its disk, so a later ballot may choose another value.",
};

/** What becomes of a chosen value in later ballots. @param {StageState} state @param {string} value */
function later(state, value) {
  if (staysChosen(state)) return `Every later ballot must propose ${value} too.`;
  const { risk } = clusterOf(state.moment);
  return risk ? RISKS[risk] : "A property is already broken, so a later ballot may choose another value.";
}

/** @param {StageState} state @param {NodeSummary[]} up @returns {Headline} */
function single(state, up) {
  const learnt = up.filter(({ id }) => viewOf(state, id).decided);
  const values = [...new Set(learnt.map(({ id }) => String(viewOf(state, id).decided)))];
  const votes = historyOf(/** @type {Moment<PaxosView>} */ (state.moment)).chosen;
  const chosen = [...new Set(votes.map(({ value }) => value))];
  const watch = "This must never happen: clients can receive different values.";
  if (chosen.length > 1) return { headline: `Two values are chosen: ${listed(chosen)}`, watch };
  // What was learnt need not have been chosen, where a rule is left out.
  if (values.length > 1) return { headline: `Two values are learnt: ${listed(values)}`, watch };
  const [value] = values;
  const [vote] = votes.toSorted((a, b) => Number.parseInt(b.ballot) - Number.parseInt(a.ballot));
  if (value) {
    const headline = `${subject(learnt, "has", "have")} learnt ${value}`;
    if (vote && vote.value !== value)
      return { node: learnt[0].id, headline: `${headline}, and a quorum has accepted ${vote.value}`, watch };
    if (vote) return decided(state, up, learnt, value);
    const why = state.options?.mutant ? "Here a rule is left out: no" : "But no";
    return {
      node: learnt[0].id,
      headline,
      watch: `${why} quorum of acceptors has accepted ${value} in one ballot.`,
    };
  }
  if (state.options?.design && !vote) return { headline: "No value is chosen yet", watch: RISKS.design };
  const active = up.filter(isAtWork);
  const working = latestFirst(active.filter((node) => !node.glance.backs_off));
  // A proposer that comes after the choice shows how Paxos finds the chosen value.
  const isRecovering =
    !state.options?.design &&
    working.length === 1 &&
    votes.every(({ ballot }) => Number.parseInt(ballot) < working[0].glance.round);
  if (vote && !isRecovering) {
    const voters = state.nodes.filter(({ id }) => vote.nodes.includes(id));
    return {
      watched: voters[0].id,
      headline: `${vote.value} is chosen, and nobody knows it yet`,
      watch: `${subject(voters, "has", "have")} accepted it in ${fullName(vote.ballot, state.options)}. ${later(state, vote.value)} ${whoFindsOut(state, vote.ballot)}`,
    };
  }
  if (working.length > 1) return rivals(state, working);
  if (working.length === 1) return alone(state, working[0]);
  if (active.length > 0) return giveWay(state, active);
  return tooFew(state, "no new ballot can succeed") ?? idle(state, up);
}

/** Who will know first that a ballot's value is chosen. @param {StageState} state @param {string} ballot */
function whoFindsOut(state, ballot) {
  const { id, status } = state.nodes[Number(ballot.split(".")[1])];
  if (status === "up" && viewOf(state, id).proposer) return `Node ${id} does not have the votes yet.`;
  const fate = { up: "has forgotten it", paused: "is paused", crashed: "is down" }[status];
  return `Node ${id}, which began the ballot, ${fate}.`;
}

/** @param {StageState} state @param {NodeSummary[]} up @param {NodeSummary[]} learnt @param {string} value */
function decided(state, up, learnt, value) {
  let watch = `Every node that is up knows it. A client that proposes another value receives ${value}.`;
  const others = up.filter((node) => !learnt.includes(node)).map(({ id }) => id);
  if (others.length > 0)
    watch = `${subject(learnt, "knows", "know")} it; ${nodesListed(others)} ${others.length === 1 ? "does" : "do"} not know it yet.`;
  const event = news(state, "chosen", FRESH_MS);
  if (event) {
    const { voters, ballot } = /** @type {import("../common/facts.js").PaxosFacts} */ (event.fact)
      .value_chosen;
    watch = `Node ${event.node} has the votes of ${nodesListed(voters)} in ${shortName(ballot)}. ${later(state, value)}`;
  }
  return {
    headline: `${value} is chosen`,
    watch,
    watched: event?.node ?? (others.length > 0 ? learnt[0].id : null),
  };
}

/** One proposer at work. @param {StageState} state @param {NodeSummary} node */
function alone(state, node) {
  const proposer = proposerOf(state, node);
  const { phase, ballot, needed, promised, accepted, value } = proposer;
  const must = adoptedBy(proposer);
  const mutant = state.options?.mutant;
  const stuck = outOfReach(state, node);
  if (phase === 1) {
    const bound = reportedSoFar(viewOf(state, node.id), state.options);
    return {
      node: node.id,
      headline: `Node ${node.id} prepares ${shortName(ballot)}`,
      watch: stuck || `It has received ${promised.length} of the ${needed} promises it needs. ${bound}`,
    };
  }
  const votes = stuck || `It has received ${accepted.length} of the ${needed} votes it needs.`;
  // Where a rule is left out, it may propose another value than it must.
  return {
    node: node.id,
    headline: `Node ${node.id} ${must && !mutant ? "must propose" : "proposes"} ${value} in ${shortName(ballot)}`,
    watch: `${whyProposed(must, state.options)} ${votes}`,
  };
}

/** @param {import("../../pkg/types").PaxosMustView | null | undefined} must @param {ProtocolOptions} [options] */
function whyProposed(must, options) {
  const mutant = options?.mutant;
  if (!must)
    return mutant ? "That is its own value." : "Its quorum reported no value, so it proposes its own.";
  const { acceptor, value, ballot } = must;
  return mutant
    ? `It takes the value of node ${acceptor}, which accepted ${value} in ${fullName(ballot, options)}.`
    : `Node ${acceptor} accepted ${value} in ${fullName(ballot, options)}, the latest ballot that its quorum reported.`;
}

/** Several proposers at work. @param {StageState} state @param {NodeSummary[]} working the latest ballot first */
function rivals(state, working) {
  const [latest, other] = working;
  const ballot = ballotOf(latest);
  const both = working.length === 2 ? "both " : "";
  const ids = working.map(({ id }) => id).sort((a, b) => a - b);
  const who = capital(nodesListed(ids));
  if (ballot === ballotOf(other))
    return {
      node: ids[0],
      headline: `${who} share ${shortName(ballot)}`,
      watch: "A ballot must belong to one proposer. These two can get two values accepted in it.",
    };
  // Where one of them is on the wrong side of a cut, it is no duel.
  const cutOff = working.find((node) => outOfReach(state, node));
  if (cutOff)
    return {
      node: ids[0],
      headline: `${who} ${both}propose`,
      watch: `Node ${cutOff.id} has ${shortName(ballotOf(cutOff))}. ${outOfReach(state, cutOff)}`,
    };
  if (working.some((node) => node.glance.round > 4))
    return {
      node: ids[0],
      headline: `${who} duel, now with ${shortName(ballot)}`,
      watch: both
        ? "Each prepares a higher ballot before the other has its votes, so no value is chosen. If one waited a little, the other could finish."
        : "Each prepares a higher ballot before another has its votes, so no value is chosen. If the others waited a little, one could finish.",
      step: "duel",
    };
  const progress = (/** @type {NodeSummary} */ node) => {
    const { phase, promised, accepted, needed, value } = proposerOf(state, node);
    const [have, what] = phase === 1 ? [promised, "promises"] : [accepted, `votes for ${value}`];
    return `${fullName(ballotOf(node), state.options)} has ${have.length} of ${needed} ${what}`;
  };
  const refused = " Acceptors that have promised the later ballot refuse the earlier one.";
  return {
    node: ids[0],
    headline: `${who} ${both}propose`,
    watch: `${capital(progress(latest))}; ${progress(other)}.${state.options?.mutant ? "" : refused}`,
  };
}

/** All that propose wait. @param {StageState} state @param {NodeSummary[]} active */
function giveWay(state, active) {
  const next = nextTimer(state, active);
  return {
    node: active[0].id,
    headline: `${subject(active, "waits", "wait")} before trying again`,
    watch: next
      ? `Node ${next.id} tries a higher ballot in ${next.left}, unless a value is chosen first. The waits are random, so one proposer usually has time to finish.`
      : "",
  };
}

/** Nobody proposes. @param {StageState} state @param {NodeSummary[]} up */
function idle(state, up) {
  const began = up.some((node) => node.glance.round > 0);
  return {
    headline: began ? "No node is proposing a value now" : "Nobody has proposed anything yet",
    watch: began
      ? "The next proposer first asks a quorum of acceptors what they have accepted."
      : `Ask a node to propose a value. ${needs(state)}.`,
  };
}
