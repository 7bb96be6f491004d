// The stops at a proposer of single-decree Paxos: it gets a value, begins a ballot, proposes, or gives way.

import { capital, counted, listed, nodesListed } from "../../lib/format.js";
import { actionOf } from "../../run/story/actions.js";
import { deliveredWith, joined } from "../common/step.js";
import { guaranteesOf } from "./cluster.js";
import { historyOf } from "./history.js";
import {
  ballotName,
  ballotNumber,
  hasBallots,
  hasPromises,
  inBallot,
  orderOf,
  quoted,
  sharesBallots,
} from "./names.js";
import {
  beliefWords,
  heldWords,
  outOfReach,
  proposerOf,
  reportedSoFar,
  staysChosen,
  viewOf,
} from "./standing.js";
import { factIn, isSingle, singleStop } from "./step.js";

/** @import { Decision, Step, Telling } from "./step.js" */

/** A value in the name of a stop. @param {string | null | undefined} value */
export const brief = (value) => quoted(value, 8);

/** The mark of a stop. The picture shows the quorums as they are for `ballot`. @param {string[]} outline @param {string | null} [ballot] @returns {Mark} */
export const markOf = (outline, ballot = null) => ({ outline, focus: { ballot } });

/** The part that shows a node as proposer. @param {Moment} moment @param {number} id */
const proposerPart = (moment, id) => (historyOf(moment).proposers.has(id) ? `proposer ${id}` : `node ${id}`);

/** The outline of a proposer, whose card the picture must have. @param {Moment} moment @param {number} id @param {string | null} [ballot] @returns {Mark} */
export const proposerMark = (moment, id, ballot = null) => ({
  outline: [proposerPart(moment, id)],
  focus: { ballot, proposer: id },
});

/** What a node does about a value that it has just got. @param {Moment} moment @param {number} id @param {boolean} isNew whether it has begun a ballot */
function reaction(moment, id, isNew) {
  const { options } = moment;
  const { proposer, decided, wish } = viewOf(moment, id);
  if (!proposer && !decided) return `Node ${id} has not got it yet.`;
  if (!proposer)
    return isNew
      ? `Node ${id} is a quorum by itself, so it needs no message. It learns that ${quoted(decided)} is chosen.`
      : `Node ${id} ${beliefWords(moment, "has learnt", String(decided))}. It begins no ballot, and answers ${quoted(decided)} at once.`;
  if (!isNew)
    return `Node ${id} is still working on ${quoted(wish)}. It answers when it learns what is chosen.`;
  const stuck = outOfReach(moment, id);
  const { ballot, phase, needed, value } = proposer;
  if (phase === 2)
    return joined(
      `Node ${id} asks the acceptors to accept ${quoted(value)}${inBallot(ballot, options)}.`,
      stuck,
    );
  if (!hasPromises(options))
    return joined(`Node ${id} first asks the acceptors what they have accepted.`, stuck);
  const meaning = sharesBallots(options) ? "" : ` (round ${String(ballot).split(".")[0]}, node ${id})`;
  return joined(
    `Node ${id} first asks all acceptors to promise ${ballotName(ballot, options)}${meaning}.`,
    stuck || `It needs ${counted(needed, "promise")}.`,
    !stuck && decided && `It ${beliefWords(moment, "knows", decided)}, but runs the ballot as if it did not.`,
  );
}

/** @param {Moment} moment @param {number[]} ids of nodes that have just got a value each */
function rivalry(moment, ids) {
  const { options } = moment;
  const ballots = ids.flatMap((id) => viewOf(moment, id).proposer?.ballot ?? []);
  if (ballots.length < ids.length || !hasPromises(options))
    return "Both get their values at the same moment.";
  const [low, high] = ballots.toSorted((a, b) => orderOf(a) - orderOf(b));
  if (low === high)
    return `Both prepare ${ballotName(low, options)}, because here a ballot has no node number.`;
  return joined(
    `They prepare ballots ${listed(ballots.map((ballot) => ballotNumber(ballot, options)))} at the same moment.`,
    ids.map((id) => outOfReach(moment, id)).find(Boolean) ??
      `${capital(ballotName(high, options))} is higher, so an acceptor that has promised it refuses the other.`,
  );
}

/** @type {Decision["tell"]} */
function asked(_, moment, { events, isByUser, common }) {
  const actions = events.filter(({ kind, name }) => kind === "action" && name === "request").map(actionOf);
  const asks = actions.flatMap((action) =>
    action.do === "request" && action.node != null && !action.no_effect && Object(action.op).propose
      ? { id: action.node, value: String(Object(action.op).propose) }
      : [],
  );
  // Traffic is no stop.
  if (!isSingle(moment) || asks.length === 0 || !common()) return null;
  const [{ id, value }] = asks;
  const ids = asks.map((each) => each.id);
  if (!isByUser)
    return {
      name: `Request for ${brief(value)}`,
      headline: `A client asks node ${id} to propose ${quoted(value)}`,
      why: "The request is on its way.",
      mark: markOf([`node ${id}`]),
    };
  if (asks.length > 1)
    return {
      name: "Two compete",
      headline: `You let ${nodesListed(ids)} compete: ${asks.map((each) => quoted(each.value)).join(" against ")}`,
      why: rivalry(moment, ids),
      mark: markOf(ids.map((each) => proposerPart(moment, each))),
    };
  const isNew = events.some(({ name }) => name === "prepared");
  return {
    name: `You propose ${brief(value)} at node ${id}`,
    headline: `You asked node ${id} to propose ${quoted(value)}`,
    why: reaction(moment, id, isNew),
    mark: proposerMark(moment, id),
  };
}

/** @param {Step} step @returns {Telling} */
function gotValue({ moment, id, view, reports, message }) {
  const isNew = reports("prepared");
  const record = message?.request && moment.requestsOf(message.request.client).at(-1);
  const isRetry = record && record.attempts > 1;
  return {
    name: isNew ? `Node ${id} gets ${brief(view.wish)}` : `Node ${id} is asked`,
    headline: isNew
      ? `Node ${id} gets the value ${quoted(view.wish)}`
      : `A client’s request reaches node ${id}`,
    why: joined(isRetry && "Its client has got no answer from another node.", reaction(moment, id, isNew)),
    mark: proposerMark(moment, id),
  };
}

/** Why a proposer takes a reported value. @param {Step} step */
function whyAdopted({ moment, id, fact: { value, bound } }) {
  const { options } = moment;
  const [ballot, acceptor] = bound;
  const from = hasBallots(options) ? ` from ${ballotName(ballot, options)}` : "";
  const report = `${acceptor === id ? "Its own acceptor" : `Node ${acceptor}`} has reported ${quoted(value)}${from}`;
  if (options.mutant === "lowest_accepted")
    return `${report}, the lowest ballot that was reported. The real rule takes the highest one.`;
  if (options.mutant === "most_frequent")
    return `Node ${id} takes the value that most promises report. The real rule takes that of the highest ballot.`;
  const others = hasBallots(options) ? `, the highest vote in its quorum` : "";
  const risk = historyOf(moment).isChosen(value)
    ? staysChosen(moment) && "Any two quorums overlap, so it cannot miss a chosen value."
    : `${quoted(value)} is not chosen, but node ${id} cannot know that.`;
  return joined(`${report}${others}.`, risk);
}

/** @param {Step} step @returns {Telling} */
function proposed(step) {
  const { moment, event, id, view, fact, uses } = step;
  const { options } = moment;
  const { ballot, value, bound } = fact;
  const quorum = /** @type {number[]} */ (event.notes?.proposed?.quorum ?? []);
  const refusal = factIn(step, "refused");
  const after = joined(
    uses("count_old_promise") && "It has counted a promise for an older ballot, which the real rule ignores.",
    refusal &&
      `But it has since promised ${ballotName(refusal.promised, options)}, so it refuses its own proposal.`,
    view.proposer && outOfReach(moment, id),
  );
  const about = {
    mark: proposerMark(moment, id, ballot),
    claims: { proposes: { id, ballot, value, quorum } },
  };
  /** @param {string} name @param {string} headline @param {string} why */
  const words = (name, headline, why) => ({ ...about, name, headline, why: joined(why, after) });
  const instead = view.wish && view.wish !== value ? `, not ${quoted(view.wish)}` : "";
  if (bound) {
    const verb = options.mutant || options.design ? "adopts" : "must propose";
    const name = `Node ${id} ${instead ? "adopts" : "proposes"} ${brief(value)}`;
    return {
      ...words(name, `Node ${id} ${verb} ${quoted(value)}${instead}`, whyAdopted(step)),
      isUnusual: true,
    };
  }
  const name = `Node ${id} proposes ${brief(value)}`;
  if (uses("ignore_reported_value"))
    return words(
      name,
      `Node ${id} ignores a reported vote, and proposes ${quoted(value)}`,
      "The real rule makes it take the reported value, because that value may be chosen already.",
    );
  if (quorum.length === 0)
    return words(
      name,
      `Node ${id} sends ${quoted(value)} to the acceptors`,
      "In this design, a proposer does not ask first.",
    );
  const isStrict = hasPromises(options) && guaranteesOf(moment).ignores_old_promises;
  const replies = isStrict ? `promised ${ballotName(ballot, options)}` : "answered";
  return words(
    name,
    `Node ${id} has ${counted(quorum.length, hasPromises(options) ? "promise" : "answer")}, and proposes ${quoted(value)}`,
    `${capital(nodesListed(quorum))} ${quorum.length === 1 ? "has" : "have"} ${replies}, and reported no vote. So node ${id} is free to propose its own value.`,
  );
}

/** A promise that reports a vote, but completes no quorum. @param {Step} step @returns {Telling | null} */
function heardOfVote({ moment, id, view, from, body }) {
  const [report] = body?.reports ?? [];
  if (!report || view.proposer?.phase !== 1 || !hasPromises(moment.options)) return null;
  const { promised, needed, ballot } = view.proposer;
  return {
    name: `Node ${id} hears of ${brief(report.value)}`,
    headline: `Node ${id} hears of ${quoted(report.value)} from node ${from}`,
    why: `It has ${promised.length} of the ${counted(needed, "promise")} it needs. ${reportedSoFar(view, moment.options, moment)}`,
    mark: proposerMark(moment, id, ballot),
  };
}

/** @param {Step} step @returns {Telling | null} */
function triesAgain({ moment, id, fact, message, body, context }) {
  if (!viewOf(moment, id).proposer) return null;
  const { options } = moment;
  const cause = context.isByUser
    ? "A proposer may give up its ballot at any time."
    : message
      ? `It has heard of ${ballotName(body.promised ?? body.ballot, options)}, and does not wait.`
      : "Its timer has run out, and it has not learnt a result.";
  return {
    name: `Node ${id} tries again`,
    headline: `Node ${id} tries again${hasBallots(options) ? ` with ${ballotName(fact.ballot, options)}` : ""}`,
    why: joined(
      cause,
      outOfReach(moment, id) ||
        heldWords(moment) ||
        (hasPromises(options) &&
          guaranteesOf(moment).ignores_old_promises &&
          "Earlier promises do not count for the new ballot."),
    ),
    mark: proposerMark(moment, id),
  };
}

/** @param {Step} step @returns {Telling} */
const backsOff = ({ moment, id, from, body }) => ({
  name: `Node ${id} is refused`,
  headline: `Node ${id} hears of a higher ballot`,
  why: `Node ${from} has promised ${ballotName(body.promised, moment.options)}. Node ${id} still counts replies to its own ballot. It tries a higher one only after a random wait, so that its rival can finish.`,
  mark: proposerMark(moment, id),
});

/** @param {string} name @param {(step: Step) => [headline: string, why: string]} words @returns {(step: Step) => Telling | null} */
const uncounted = (name, words) => (step) => {
  if (!step.view.proposer) return null;
  const [headline, why] = words(step);
  return { name, headline, why, mark: proposerMark(step.moment, step.id) };
};

/** @type {Decision} */
export const askedStop = { when: { kind: "action", name: "request" }, tell: asked };

export const requestStop = singleStop({ kind: "deliver", name: "Request" }, gotValue);

export const proposedStop = singleStop({ name: "proposed" }, proposed);

/** @type {Decision[]} */
export const proposerStops = [
  singleStop({ kind: "deliver", rule: "count_promise" }, heardOfVote),
  singleStop({ name: "prepared" }, triesAgain),
  singleStop({ name: "backed_off" }, (step) => step.message?.kind === "Refuse" && backsOff(step)),
  singleStop(
    { kind: "deliver", rule: "ignore_old_promise" },
    uncounted("Promise too old", ({ moment, id, from, body }) => [
      `Node ${id} ignores an old promise of node ${from}`,
      `It is for ${ballotName(body.ballot, moment.options)}, and node ${id} now works on ${ballotName(proposerOf(moment, id).ballot, moment.options)}. Node ${from} may have voted since then.`,
    ]),
  ),
  singleStop(
    deliveredWith("ignore_repeated_promise", "repeated_vote"),
    uncounted("Same reply again", ({ moment, id, from, uses }) => [
      `Node ${id} gets the same reply from node ${from} again`,
      !guaranteesOf(moment).counts_voters_once && uses("repeated_vote")
        ? "Here it counts the copy as another vote. The real rule counts each acceptor once."
        : "A quorum consists of different acceptors, so the copy does not count.",
    ]),
  ),
];
