// The stops of an election: timeouts, votes, refusals, its result, and the end of a leadership.

import { capital, counted, nodesListed } from "../../lib/format.js";
import { deliveredWith } from "../common/step.js";
import { obstacleWords } from "../common/telling.js";
import { named, statusWords } from "../common/words.js";
import { clusterOf, entryFacts, guaranteesOf, supportOf, viewOf } from "./cluster.js";
import { leadersOf, whyCannotWin, whyNoLeader } from "./reach.js";
import { pastOf } from "./record.js";
import { joined, stopAt } from "./step.js";

/** @typedef {import("./step.js").Step} Step */
/** @typedef {import("./step.js").Telling} Telling */
/** @typedef {{ index: number, term: number }} Position */

/** @type {RuleName[]} */
const REFUSALS = [
  "refuse_vote",
  "refuse_pre_vote_older_term",
  "refuse_pre_vote_has_leader",
  "refuse_pre_vote_log_behind",
];

/** Puts the band around the voters of these nodes. @param {number[]} candidates @param {number[]} [outlined] @returns {Mark} */
const votesFor = (candidates, outlined = candidates) => ({
  outline: outlined.map((id) => `node ${id}`),
  focus: { votes: true, of: candidates },
});

/** "entry 3 of term 2". @param {Position} last */
export const endOf = ({ index, term }) => (index === 0 ? "no entry" : `entry ${index} of term ${term}`);

/** @param {Step} step @returns {Telling} */
function elected({ moment, id, fact: { term, votes }, view }) {
  const { voters, outgoing } = supportOf(moment, id, votes);
  const others = /** @type {number[]} */ (votes).filter((node) => node !== id).sort((a, b) => a - b);
  const voted = others.length > 0 ? `${capital(nodesListed(others))} voted for it` : "It voted for itself";
  const count = outgoing
    ? "enough old and new members"
    : `${voters.among.length} of ${counted(voters.members.length, "vote")}`;
  const rival = moment.nodes.find(
    (node) => node.id !== id && node.role === "leader" && node.status !== "crashed" && node.epoch < term,
  );
  const next =
    moment.options.no_op === false
      ? view.commit < view.log.last &&
        !entryFacts(moment, id, view.log.last)?.may_count &&
        "It commits nothing until it gets a new write."
      : "It begins its term with a no-op: an entry that changes nothing.";
  return {
    name: `Node ${id} is elected`,
    headline: `Node ${id} is elected leader of term ${term}`,
    why: joined(
      `${voted}, so it has ${count}.`,
      rival ? `Node ${rival.id} still thinks that it leads term ${rival.epoch}.` : next,
    ),
    mark: votesFor([id]),
    claims: { votes: { node: id, term, nodes: votes } },
  };
}

/** @param {Step} step @returns {Telling} */
function steppedDown(step) {
  const { moment, id, from, view, fact, uses } = step;
  const later = fact.reason.later_term;
  const isStranger = from >= 0 && !view.config.voters.includes(from) && !view.config.outgoing.includes(from);
  const vote = uses("refuse_vote")
    ? `Node ${id} still refuses its vote. ${refusalOf(step).why}`
    : uses("grant_vote") && `Node ${id} votes for node ${from}.`;
  const why =
    later !== undefined
      ? joined(
          `Node ${from} is in term ${later}, so term ${fact.term} is over.`,
          isStranger
            ? `Node ${from} has no vote in node ${id}’s list of members, but its term counts.`
            : vote,
          !vote && !isStranger && "A leader that hears of a later term becomes a follower.",
        )
      : fact.reason === "removed"
        ? `The change that removes it is committed. ${whyNoLeader(moment) || "The other nodes will elect a leader when their timers run out."}`
        : "It has not heard from a majority for an election timeout. So it lets its clients look for another leader.";
  return {
    name: `Node ${id} steps down`,
    headline: `Node ${id} steps down as leader of term ${fact.term}`,
    why,
    mark: moment.nodes[from]?.role === "candidate" ? votesFor([from], [id]) : { focus: {} },
  };
}

/** Why a node refuses a vote or a pre-vote. @param {Step} step */
function refusalOf({ id, from, view, body, uses }) {
  const own = { index: view.log.last, term: view.log.last_term };
  const logs = `Its log ends with ${endOf(own)}, and node ${from}’s ${body.last.index === 0 ? "is empty" : `with ${endOf(body.last)}`}.`;
  if (uses("refuse_vote_older_term") || uses("refuse_pre_vote_older_term"))
    return {
      kind: "term",
      reason: "the request is too late",
      why: `It is about term ${body.term}, and node ${id} is in term ${view.term} already.`,
    };
  if (uses("refuse_pre_vote_has_leader"))
    return {
      kind: "leader",
      reason: view.role === "leader" ? "it still leads" : "it still hears a leader",
      why: `Without a majority of pre-votes, node ${from} does not raise its term. So it disturbs nobody.`,
    };
  if (uses("refuse_vote_already_voted")) {
    const whom = view.voted_for === id || view.voted_for == null ? "itself" : `node ${view.voted_for}`;
    return {
      kind: "voted",
      reason: `it has voted for ${whom}`,
      why: `A node has only one vote in term ${view.term}.`,
    };
  }
  return {
    kind: "log",
    reason: own.term > body.last.term ? "its own log is newer" : "its own log is longer",
    why: logs,
  };
}

/** @param {Step} step @returns {Telling} */
function refused(step) {
  const { moment, id, from, message, view } = step;
  const { kind, reason, why } = refusalOf(step);
  const purpose = {
    log: "A leader without that entry could overwrite a committed write.",
    voted: !clusterOf(moment).risk && "So a term has at most one leader.",
  }[kind];
  return {
    name: `Node ${id} says no`,
    headline: `Node ${id} ${message?.kind === "PreVote" ? "would not" : "refuses to"} vote for node ${from}: ${reason}`,
    why: joined(why, purpose),
    mark: {
      outline: [`node ${id}`],
      focus: { votes: true, of: [from], ...(kind === "log" && { at: view.log.last }) },
    },
    repeats: kind === "log" ? `refuses ${from} for its log` : `refuses: ${kind}`,
    claims: { refuses: { node: id, candidate: from, kind } },
  };
}

/** Only the first vote for a candidate is a stop. @param {Step} step */
function voted({ moment, id, from, fact: { term } }) {
  const candidate = moment.nodes[from];
  const voters = votersOf(moment, from, term);
  if (voters.some((node) => node !== id && node !== from)) return null;
  const wins = candidate.role === "candidate" && candidate.status === "up" && candidate.epoch === term;
  const isEnough = wins && supportOf(moment, from, voters).is_quorum;
  const forgotten = pastOf(moment).votes.get(`${id} ${term}`)?.at(-2);
  return {
    name: `Node ${id} votes`,
    headline: `Node ${id} votes for node ${from} in term ${term}`,
    why: joined(
      forgotten !== undefined
        ? `It had voted for ${named(forgotten, id, "")} in this term, but it has forgotten that vote.`
        : `It had not voted in this term${moment.options.mutant ? "" : `, and node ${from}’s log is at least as new as its own`}.`,
      obstacleWords(moment, id, from) || (isEnough && `When this vote arrives, node ${from} has enough.`),
    ),
    mark: votesFor([from], [id]),
    repeats: `votes for ${from}`,
  };
}

/** The running nodes whose vote in a term went to a candidate. @param {Moment} moment @param {number} candidate @param {number} term */
const votersOf = ({ nodes }, candidate, term) =>
  nodes.flatMap(({ id, epoch, status, glance }) =>
    status !== "crashed" && epoch === term && glance.voted_for === candidate ? id : [],
  );

/** The last answer of an election has arrived, and nobody has won. @param {Step} step */
function undecided({ moment, id, view: { role, term } }) {
  if (role !== "candidate" || leadersOf(moment).some(({ epoch }) => epoch >= term)) return null;
  const isOpen = moment.flights.some(
    (flight) =>
      flight.epoch === term &&
      moment.message(flight.id).kind.startsWith("RequestVote") &&
      moment.nodes[flight.to]?.status === "up",
  );
  const rivals = moment.nodes.filter(
    (node) => node.status === "up" && node.role === "candidate" && node.epoch === term,
  );
  if (isOpen || rivals.length < 2) return null;
  const ids = rivals.map((node) => node.id);
  const best = Math.max(...rivals.map(({ glance }) => glance.votes));
  const hopeless = whyNoLeader(moment);
  const next = hopeless
    ? `Another try cannot help. ${hopeless}`
    : guaranteesOf(moment).has_random_timeouts
      ? "Each waits for a random time, so one will probably try again alone."
      : "All timers are equal here, so the tie can repeat for ever.";
  return {
    name: "Split vote",
    headline: `The vote of term ${term} is split`,
    why: `${capital(nodesListed(ids))} ${ids.length === 2 ? "both stand, and neither" : "all stand, and none"} has more than ${best} of the ${viewOf(moment, id).election?.needed} votes that it needs. ${next}`,
    mark: votesFor(ids),
    repeats: "split vote",
  };
}

/** Why a node's election timer has run out. @param {Step} step @param {number} term the one that it has left */
function silenceOf({ moment, id }, term) {
  const leader = moment.nodes.find((node) => node.id !== id && node.role === "leader" && node.epoch === term);
  if (!leader)
    return term === 0 ? "There is no leader yet." : `It has heard from no leader of term ${term} in time.`;
  return leader.status === "up"
    ? `No heartbeat of node ${leader.id} has reached it in time.`
    : `Node ${leader.id} ${statusWords(leader)}, so its heartbeats have stopped.`;
}

/** @param {Step} step @returns {Telling} */
function campaigned(step) {
  const { moment, context, event, id, fact, from } = step;
  const isAsking = event.name === "pre_campaigned";
  const isForced = context.events.some(({ kind, name }) => kind === "action" && name === "timeout");
  const asks = isAsking
    ? `asks whether it could win term ${fact.term}`
    : `asks for votes in term ${fact.term}`;
  const cause = fact.transfer
    ? `Node ${from} has asked it to take over.`
    : from >= 0
      ? "Enough nodes would vote for it."
      : !isForced && silenceOf(step, fact.term - 1);
  const isBehind = context.events.some(({ rules }) => rules?.includes("ask_first_while_behind"));
  // The cause may end with another node.
  const it = cause ? `Node ${id}` : "It";
  const does = isAsking
    ? `${it} ${isBehind ? "is still catching up, so it " : ""}raises its term only if a majority would vote for it.`
    : `${it} moves to term ${fact.term} and votes for itself.`;
  const isYours = isForced && context.isByUser;
  const hopeless = !supportOf(moment, id, [id]).is_quorum && whyCannotWin(moment, id);
  return {
    name: isForced ? `Node ${id} stands` : from >= 0 ? `Node ${id} campaigns` : `Node ${id} times out`,
    headline: isYours
      ? `You made node ${id} stand for election`
      : `Node ${id} ${from < 0 ? "times out and " : ""}${asks}`,
    why: joined(cause, does, hopeless),
    mark: votesFor([id]),
  };
}

const CAMPAIGNS = ["campaigned", "pre_campaigned"];
const campaign = stopAt(
  CAMPAIGNS.map((name) => ({ kind: "milestone", name })),
  campaigned,
);

/** Gives the action that starts an election the words of that election. @type {import("./step.js").Decision} */
const forcedCampaign = {
  when: { kind: "action", name: "timeout" },
  tell(_, moment, context) {
    const event = context.events.findLast(({ name }) => CAMPAIGNS.includes(name));
    return event && campaign.tell(event, moment, context);
  },
};

/** A refusal is news while its receiver still leads, or if the user has delivered the message. @param {Step} step */
function outdated({ moment, context, id, from, body, view }) {
  const { role, status, epoch } = moment.nodes[from];
  const stillLeads = role === "leader" && status !== "crashed" && epoch === body.term;
  if (!stillLeads && !context.isByUser) return null;
  return {
    name: `Node ${id} refuses`,
    headline: `Node ${id} refuses node ${from}, the leader of an older term`,
    why: `The message is from term ${body.term}, and node ${id} is in term ${view.term}. ${stillLeads ? obstacleWords(moment, id, from) || `Its reply tells node ${from} of the later term.` : "So a late message cannot change its log."}`,
    mark: { focus: {} },
    repeats: `refuses leader ${from}`,
  };
}

/** The stops of elections, the most important first. */
export const electionStops = [
  stopAt({ kind: "milestone", name: "elected" }, elected),
  stopAt({ kind: "milestone", name: "stepped_down" }, steppedDown),
  stopAt(deliveredWith(...REFUSALS), refused),
  forcedCampaign,
  campaign,
  stopAt({ kind: "milestone", name: "voted" }, voted),
  stopAt({ kind: "deliver", rule: "count_vote" }, undecided),
  stopAt({ kind: "deliver", rule: "protect_leader" }, ({ id, from, view }) => ({
    name: `Node ${id} ignores it`,
    headline: `Node ${id} ignores node ${from}’s request for its vote`,
    why: `${view.role === "leader" ? "It leads" : "It has just heard from a leader"}, so it keeps term ${view.term}. The option “Protect the leader” stops one node from unseating a healthy leader by asking.`,
    repeats: "ignores a candidate",
  })),
  stopAt({ kind: "deliver", rule: "ignore_counted_vote" }, ({ id, from }) => ({
    name: "Vote counts once",
    headline: `Node ${id} counts node ${from}’s answer only once`,
    why: "It remembers who has answered, and not only how many. So a duplicate elects nobody.",
    mark: votesFor([id]),
  })),
  stopAt({ kind: "deliver", rule: "refuse_append_older_term" }, outdated),
  stopAt({ kind: "milestone", name: "transfer_started" }, ({ moment, id, fact: { to } }) => ({
    name: `Handover to node ${to}`,
    headline: `Node ${id} hands its leadership over to node ${to}`,
    why: `It takes no more writes. ${obstacleWords(moment, id, to) || `Once node ${to} has the whole log, it is told to start an election at once.`}`,
  })),
  stopAt({ kind: "milestone", name: "transfer_aborted" }, ({ id, fact: { to } }) => ({
    name: "Handover fails",
    headline: `Node ${id} gives up the handover to node ${to}`,
    why: `Node ${to} has not taken over within an election timeout. Node ${id} takes writes again.`,
  })),
];
