// The stops at an acceptor and at a learner of single-decree Paxos: promises, refusals, votes, and the choice.

import { counted, nodesListed } from "../../lib/format.js";
import { DOOMED } from "../../run/picture/chosen-messages.js";
import { tellViolation } from "../../run/story/stop-writer.js";
import { deliveredWith, joined } from "../common/step.js";
import { said } from "../common/words.js";
import { ballotFacts, guaranteesOf } from "./cluster.js";
import { historyOf } from "./history.js";
import { ballotName, hasPromises, inBallot, orderOf, quoted, sharesBallots } from "./names.js";
import { beliefWords, laterBallots, promiseWords, viewOf } from "./standing.js";
import { factIn, isSingle, singleStop, whyRefused } from "./step.js";
import { brief, markOf, proposerMark } from "./stops-proposer.js";

/** @import { Decision, Step, Telling } from "./step.js" */

/** What becomes of the node's own ballot, now that it has promised a rival. @param {Step} step */
function ownBallotWords(step) {
  const { options } = step.moment;
  const [waits, next] = [factIn(step, "backed_off"), factIn(step, "prepared")];
  if (next) return `Its own ballot is lower, so it prepares ${ballotName(next.ballot, options)} at once.`;
  return waits ? `Its own ${ballotName(waits.ballot, options)} is lower, but replies to it still count.` : "";
}

/** @param {Step} step @returns {Telling | null} */
function promised(step) {
  const { moment, id, view, body, sent, uses, context } = step;
  const { options } = moment;
  const reply = sent().find(({ kind }) => kind === "Promise");
  if (!reply) return null;
  const [report] = Object(reply.body).reports;
  const value = report && quoted(report.value);
  const cast = historyOf(moment)
    .rounds.flatMap(({ tallies }) => tallies)
    .findLast(({ nodes }) => nodes.includes(id));
  const vote = report?.chosen
    ? `It ${beliefWords(moment, "has learnt", report.value)}, and says so.`
    : report
      ? `It has accepted ${value}${inBallot(view.accepted?.ballot ?? null, options)}, and must say so.`
      : cast
        ? `It had accepted ${quoted(cast.value)}, but it has forgotten that vote.`
        : "It has accepted nothing yet.";
  const mark = { ...markOf([`node ${id}`], body.ballot), messages: [{ id: reply.id }] };
  if (!hasPromises(options))
    return {
      name: `Node ${id} answers`,
      headline: `Node ${id} reports ${value || "no vote"}`,
      why: `${vote} In this design it promises nothing, so its answer can go out of date.`,
      mark,
    };
  const own = ownBallotWords(step);
  const round = historyOf(moment).byBallot.get(body.ballot);
  // A promise beyond the quorum is news only if it changes something.
  const isNeeded = Number(round?.promised.length) <= view.quorums[0];
  const isFirstReport = report && round?.firstReporters.get(report.value) === id;
  if (!isNeeded && !isFirstReport && !own && !context.isByUser) return null;
  const again = uses("promise_again") ? " again" : "";
  return {
    name: report ? `Node ${id} reports ${brief(report.value)}` : `Node ${id} promises`,
    headline: `Node ${id} promises ${ballotName(body.ballot, options)}${again}${report ? `, and reports ${value}` : ""}`,
    why: joined(promiseWords(step.moment), vote, own),
    mark: factIn(step, "prepared") ? { ...mark, focus: { ballot: null } } : mark,
  };
}

/** @param {Step} step @returns {Telling | null} */
function refused({ moment, id, fact, message, body }) {
  if (message?.kind !== "Prepare" && message?.kind !== "Accept") return null;
  const { options } = moment;
  const value = body.values?.[0];
  return {
    name: value ? `Node ${id} refuses ${brief(value)}` : `Node ${id} refuses`,
    headline: `Node ${id} refuses ${value ? `to accept ${quoted(value)}` : `to promise ${ballotName(fact.ballot, options)}`}`,
    why: whyRefused(fact.ballot, fact.promised, options),
    mark: markOf([`node ${id}`]),
    repeats: `refuses ${id} ${message.kind}`,
  };
}

/** @param {Step} step @returns {Telling | null} */
function accepted({ moment, id, view, fact: { ballot, value }, uses, message, context }) {
  if (message?.kind !== "Accept") return null;
  const { options } = moment;
  const { chosen, rounds, byBallot, acceptors } = historyOf(moment);
  const tally = byBallot.get(ballot)?.tallies.find((each) => each.value === value);
  const { needed } = ballotFacts(moment, ballot);
  const count = tally?.nodes.length ?? 0;
  if (!tally || (count > needed && !context.isByUser && !message.copy)) return null;
  const [name, mark] = [quoted(value), markOf([`node ${id}`], ballot)];
  const votes = `${count} of ${counted(acceptors, "acceptor")} ${count === 1 ? "has" : "have"} accepted it${inBallot(ballot, options)}`;
  const higher = rounds.findLast(
    (round) => round.promised.includes(id) && orderOf(round.ballot) > orderOf(ballot),
  )?.ballot;
  const promise = view.promised && orderOf(view.promised) > orderOf(ballot) ? view.promised : higher;
  const broken =
    hasPromises(options) &&
    promise &&
    `It had promised ${ballotName(promise, options)}, ${promise === view.promised ? "so the real rule refuses this" : "but it has forgotten that promise"}.`;
  if (uses("accept_again"))
    return {
      name: "Same vote again",
      headline: `Node ${id} accepts ${name} once more`,
      mark,
      why: `It has cast this vote before, so nothing changes. ${votes}.`,
    };
  if (count !== needed)
    return {
      name: `Node ${id} accepts ${brief(value)}`,
      headline: `Node ${id} accepts ${name}`,
      mark,
      why: joined(
        broken || (hasPromises(options) && "It has promised no higher ballot."),
        `${votes}.`,
        count < needed && `It takes ${needed} to choose it.`,
      ),
    };
  const isAgain = chosen.some((other) => other !== tally && other.value === value);
  const isUnknown = moment.nodes.every((node) => !viewOf(moment, node.id).decided);
  return {
    name: `${brief(value)} is chosen${isAgain ? " again" : ""}`,
    headline: `Node ${id} accepts ${name}, so ${name} is chosen${isAgain ? " again" : ""}`,
    why: joined(
      broken,
      `${votes}${isUnknown ? ", though no node knows that yet" : ""}.`,
      isAgain ? "That changes nothing: it is the same value." : laterBallots(moment, value),
    ),
    mark,
    listed: "reason",
  };
}

/** ", not B", if a node wanted another value. @param {PaxosView} view @param {string} value */
const insteadOfWish = ({ wish }, value) => (wish && wish !== value ? `, not ${quoted(wish)}` : "");

/** Whether a node is the last one to learn the value from the messages that are on their way. @param {Moment} moment */
const isLastToLearn = (moment) =>
  !moment.flights.some(
    ({ id, to, flags }) =>
      moment.nodes[to]?.status === "up" &&
      !(flags & DOOMED) &&
      ["Chosen", "Accepted"].includes(moment.message(id).kind) &&
      !viewOf(moment, to).decided,
  );

/**
 * Why the proposer's own value, or that of a rival, has lost.
 * @param {Moment} moment
 * @param {string} ballot
 * @param {string} value
 * @param {boolean} isOthers whether the proposer wanted another value
 */
function whyNoOther(moment, ballot, value, isOthers) {
  const { rounds, chosen } = historyOf(moment);
  const at = rounds.findIndex((round) => round.ballot === ballot);
  const bound = rounds[at]?.proposals[0]?.bound;
  if (bound)
    return (
      isOthers &&
      `Node ${bound[1]} had reported ${quoted(value)} in its promise, and a proposer must take a reported value.`
    );
  const rival = rounds[at - 1]?.refused.length > 0 && chosen.length === 1 && rounds[at - 1].proposals[0];
  return rival && rival.value !== value && `${quoted(rival.value)} had a lower ballot, and was refused.`;
}

/** @param {Step} step @returns {Telling | null} */
function countedVotes({ moment, id, view, fact: { ballot, value, voters }, reports }) {
  if (!view.wish && !isLastToLearn(moment)) return null;
  const isTrue = historyOf(moment).isChosen(value);
  const [name, instead] = [quoted(value), insteadOfWish(view, value)];
  const isOneBallot = guaranteesOf(moment).counts_one_ballot;
  return {
    name: `Node ${id} ${reports("learned") ? "learns" : "gets"} ${brief(value)}`,
    headline: reports("learned")
      ? `Node ${id} ${isTrue ? "learns" : "wrongly concludes"} that ${name} is chosen${instead}`
      : `Node ${id} gets the result ${name}${instead}`,
    why: joined(
      `It has the ${voters.length === 1 ? "vote" : "votes"} of ${nodesListed(voters)}${isOneBallot ? inBallot(ballot, moment.options) : ""}.`,
      isTrue ? isOneBallot && "That is a quorum." : "They are not a quorum in one ballot.",
      isTrue && (whyNoOther(moment, ballot, value, instead !== "") || laterBallots(moment, value)),
    ),
    mark: proposerMark(moment, id, ballot),
  };
}

/** @param {Step} step @returns {Telling | null} */
function learnt({ moment, id, view, fact: { value }, from, message, context }) {
  if (!view.wish && !isLastToLearn(moment) && !context.isByUser) return null;
  const isTrue = historyOf(moment).isChosen(value);
  const running = moment.nodes.filter(({ status }) => status === "up");
  const others = running.map((node) => node.id).filter((node) => viewOf(moment, node).decided !== value);
  const isAll = others.length === 0 && running.length > 1 && !view.wish && isTrue;
  const name = quoted(value);
  return {
    name: isAll ? `All know ${brief(value)}` : `Node ${id} learns ${brief(value)}`,
    headline: isAll
      ? `Every running node knows that ${name} is chosen`
      : `Node ${id} ${isTrue ? "learns" : "is wrongly told"} that ${name} is chosen${insteadOfWish(view, value)}`,
    why: joined(
      isAll
        ? `Node ${id} is the last to hear it, from node ${from}.`
        : `Node ${from} has sent it the result${message?.kind === "Promise" ? " with a promise" : ""}.`,
      view.wish ? "It stops proposing." : isTrue && laterBallots(moment, value),
    ),
    mark: view.wish ? proposerMark(moment, id) : markOf([`node ${id}`]),
    listed: !view.wish ? false : message?.kind === "Promise" ? "reason" : "line",
    isUnusual: insteadOfWish(view, value) !== "",
  };
}

/** @param {Step} step @returns {Telling} */
const keepsVote = ({ id, view, body, uses }) => ({
  name: `Node ${id} keeps ${brief(view.accepted?.value)}`,
  headline: `Node ${id} ignores ${quoted(body.values[0])}, and keeps ${quoted(view.accepted?.value)}`,
  why: uses("keep_first_value")
    ? "In this design, an acceptor never changes its vote."
    : "In this design, an acceptor ignores ballots below that of its vote.",
  mark: markOf([`node ${id}`]),
});

/** @type {Decision["tell"]} */
function restarted({ node: id }, moment, { common }) {
  const words = isSingle(moment) && id !== null && moment.nodes[id].status === "up" && common();
  if (!words) return null;
  const { promised: ballot, accepted: vote, decided } = viewOf(moment, id);
  const kept = said(
    ballot && `Its disk has its promise of ${ballotName(ballot, moment.options)}.`,
    vote && `It still has its vote for ${quoted(vote.value)}.`,
    decided && `It knows that it has learnt ${quoted(decided)}.`,
  );
  const lost = historyOf(moment).proposers.has(id) && !decided && "It has forgotten which value it wanted.";
  return { ...words, why: joined(kept.join(" ") || "Its disk has no promise and no vote.", lost) };
}

/** The monitor's sentence gives a shared ballot a node number, which the picture leaves out. @type {Decision} */
export const sharedBallotStop = {
  when: { kind: "violation" },
  tell(event, moment) {
    const first = moment.violations.find(({ invariant }) => invariant === event.name);
    if (!sharesBallots(moment.options) || first?.event !== event.id) return null;
    const ballot = first.subject.ballot ? ballotName(first.subject.ballot, moment.options) : "a ballot";
    const why = `Two proposers can both use ${ballot}, because here it has no node number. The acceptors cannot tell them apart, so they accept both values.`;
    return { ...tellViolation(first, markOf([])), why };
  },
};

/** A proposer's own acceptor votes at once, so the violation would hide its cause. @type {Decision} */
export const ignoredVoteStop = {
  when: { kind: "violation" },
  tell(event, moment, { events }) {
    const first = moment.violations.find(({ invariant }) => invariant === event.name);
    const cause = events.find(({ rules }) => rules?.includes("ignore_reported_value"));
    if (!cause || first?.event !== event.id || !isSingle(moment)) return null;
    const told = tellViolation(first, markOf([]));
    return { ...told, why: `Node ${cause.node} has ignored a reported vote. ${told.why}` };
  },
};

/** @type {Decision[]} */
export const learnerStops = [
  singleStop({ name: "chosen" }, countedVotes),
  singleStop({ name: "learned" }, learnt),
];

/** @type {Decision[]} */
export const acceptorStops = [
  singleStop({ name: "accepted" }, accepted),
  singleStop({ name: "refused", kind: "milestone" }, refused),
  singleStop({ kind: "deliver", name: "Prepare" }, promised),
  singleStop(deliveredWith("keep_first_value", "keep_later_ballot"), keepsVote),
  { when: { kind: "action", name: "restart" }, tell: restarted },
];
