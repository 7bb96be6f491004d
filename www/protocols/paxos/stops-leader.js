// The stops of Multi-Paxos: a leader takes over, and a command gets its slot and its votes.

import { capital, counted, nodesListed } from "../../lib/format.js";
import { clientDoes } from "../../run/story/requests.js";
import { joined } from "../common/step.js";
import { obstacleWords, who } from "../common/telling.js";
import { stretch } from "../common/words.js";
import { ballotFacts, guaranteesOf } from "./cluster.js";
import { ownedWords, requestIn } from "./commands.js";
import { recordOf } from "./history.js";
import { ballotName } from "./names.js";
import { lacksQuorum, outOfReach, promiseWords, staysChosen, whyLeadersChange } from "./standing.js";
import { multiStop, whyRefused } from "./step.js";

/** @import { Decision, Step, Telling } from "./step.js" */
/** @typedef {import("../../run/story/types").OpenRequest} OpenRequest */

/** @param {number} first @param {number} last */
const slotsWords = (first, last) => stretch(["slot", "slots"], first, last);

/** The slots that an Accept carries. @param {{ slot: number, values: string[] }} body */
const slotsIn = ({ slot, values }) => values.map((value, k) => ({ slot: slot + k, value }));

/** The picture shows the votes for a slot in a ballot. Slot 0 stands for the promises, and null for no quorum. @param {number | null} slot @param {string | null} [ballot] @returns {Mark} */
const focusOn = (slot, ballot = null) => ({ focus: { slot, ballot } });

/** @param {Step} step @returns {Telling | null} */
function prepares({ moment, id, view, fact, context, message }) {
  if (view.proposer?.phase !== 1) return null;
  const slots = `all slots${view.executed > 0 ? ` after ${view.executed}` : ""}`;
  const cause = message
    ? "It has heard of a higher ballot, and does not wait."
    : "Its election timer has run out.";
  return {
    name: `Node ${id} prepares`,
    headline: `Node ${id} tries to lead with ${ballotName(fact.ballot, moment.options)}`,
    why: joined(
      !context.isByUser && cause,
      outOfReach(moment, id) ||
        whyLeadersChange(moment, id) ||
        `It needs ${counted(view.proposer.needed, "promise")}. One promise covers ${slots}.`,
    ),
    mark: focusOn(0, fact.ballot),
    repeats: `prepares ${outOfReach(moment, id) ? "in vain" : id}`,
  };
}

/** @param {Step} step @returns {Telling | null} */
function promised({ moment, id, view, fact, message, reports, context }) {
  const count = recordOf(moment).byBallot.get(fact.ballot)?.promised.length ?? 0;
  if (message?.kind !== "Prepare" || (count > view.quorums[0] && !context.isByUser)) return null;
  return {
    name: `Node ${id} promises`,
    headline: `Node ${id} promises ${ballotName(fact.ballot, moment.options)}`,
    why: joined(
      fact.slots === 0
        ? "It has no vote in the slots that were asked for."
        : `It reports what it has in ${counted(fact.slots, "slot")}.`,
      !reports("prepared") && promiseWords(moment),
    ),
    mark: focusOn(0, fact.ballot),
  };
}

/** Why a new leader may put a no-op into a gap, or why it may not. @param {Moment} moment @param {number} slot */
function whyNoop(moment, slot) {
  if (!guaranteesOf(moment).fills_only_gaps)
    return `It puts a no-op into slot ${slot} without looking at the reports, and may replace a chosen command.`;
  return staysChosen(moment)
    ? `Its quorum has no vote in slot ${slot}, so nothing was chosen there. It fills the gap with a no-op.`
    : `It fills slot ${slot} with a no-op. Here the reports do not prove that nothing was chosen there.`;
}

/** @param {Step} step @returns {Telling} */
function elected({ moment, id, fact: { ballot, promised: nodes, first, last }, context }) {
  const gap = context.events.find(({ name }) => name === "gap_filled");
  const slot = gap && Object(gap.fact).gap_filled.slot;
  const name = ballotName(ballot, moment.options);
  const plan =
    last < first
      ? "From now on, each command needs only one round of votes."
      : guaranteesOf(moment).adopts_highest
        ? `In ${last === first ? "that slot" : "each of these slots"}, it proposes the reported command with the highest ballot.`
        : "It should propose the reported commands with the highest ballots, but that rule is left out.";
  return {
    name: `Node ${id} leads`,
    headline:
      last < first
        ? `Node ${id} now leads with ${name}`
        : `Node ${id} takes over and finishes ${slotsWords(first, last)}`,
    why: `${capital(nodesListed(nodes))} ${nodes.length === 1 ? "has" : "have"} promised ${name}. ${slot ? whyNoop(moment, slot) : plan}`,
    mark: focusOn(slot ?? (last < first ? 0 : first), ballot),
  };
}

/** @param {Step} step @returns {Telling} */
const steppedDown = ({ moment: { options }, id, fact }) => ({
  name: `Node ${id} steps down`,
  headline: `Node ${id} stops leading`,
  why: `It has heard of ${ballotName(fact.later, options)}, which is higher than its own ${ballotName(fact.ballot, options)}. The next leader finishes the slots that its quorum reports.`,
  mark: focusOn(null),
});

/** @param {Step} step @returns {Telling | null} */
function refused({ moment, id, fact, message, body, context }) {
  if (message?.kind !== "Prepare" && message?.kind !== "Accept") return null;
  const found = body.values && requestIn(moment, context.requests, slotsIn(body));
  if (body.values && !found) return null;
  const name = ballotName(fact.ballot, moment.options);
  return {
    name: `Node ${id} refuses`,
    request: found?.request,
    repeats: `refuses ${message.kind} ${fact.ballot}`,
    headline: `Node ${id} refuses ${found ? `${ownedWords(moment, found.request)} for slot ${found.slot}` : `to promise ${name}`}`,
    why: whyRefused(fact.ballot, fact.promised, moment.options),
    mark: focusOn(found?.slot ?? null, fact.ballot),
  };
}

/** A stop for a request of the user that arrives at a node. @param {Decision["when"]} when @param {(step: Step, request: OpenRequest) => Telling} tell */
const onRequest = (when, tell) =>
  multiStop(when, (step) => {
    const id = step.message?.request;
    const request = step.context.requests.find(
      ({ client, serial }) => client === id?.client && serial === id.serial,
    );
    return request && { request, ...tell(step, request) };
  });

/** @param {Step} step @param {OpenRequest} request @returns {Telling} */
function redirected({ moment, id, view: { leader } }, { client }) {
  const rule = "Only the leader gives commands their slots.";
  if (leader == null)
    return {
      name: "No leader known",
      headline: `Node ${id} does not lead, and knows no leader`,
      why: `${rule} ${clientDoes(moment, client, "try", "tries")} the next node after a pause.`,
      repeats: `no leader for ${client}`,
    };
  const { status, role } = moment.nodes[leader];
  const isStale = status === "crashed" || role !== "leader";
  return {
    name: `Node ${id} redirects`,
    headline: `Node ${id} does not lead, and sends ${who(moment, client)} to node ${leader}`,
    why: joined(rule, isStale && `Node ${id} does not know yet that node ${leader} no longer leads.`),
  };
}

/** @param {Step} step @param {OpenRequest} request @returns {Telling} */
function assigned({ moment, event, id, view }, request) {
  const { slot } = event.notes?.assigned ?? {};
  const lacks = lacksQuorum(moment, id, view.quorums[1]);
  return {
    name: `It gets slot ${slot}`,
    headline: `Node ${id} proposes ${ownedWords(moment, request)} for slot ${slot}`,
    why: lacks || `Its promises cover all slots, so it asks for votes at once. It needs ${view.quorums[1]}.`,
    isStuck: Boolean(lacks),
    mark: focusOn(slot, view.proposer?.ballot),
    claims: { slot },
  };
}

/** @param {Step} step @returns {Telling | null} */
function accepted({ moment, id, from, view, body, message, context }) {
  if (message?.kind !== "Accept") return null;
  const found = requestIn(moment, context.requests, slotsIn(body));
  if (!found) return null;
  const { request, slot } = found;
  const { voters, needed, is_chosen: isChosen } = ballotFacts(moment, body.ballot, slot);
  if (voters.length > needed) return null;
  const ballot = ballotName(body.ballot, moment.options);
  const count = `${voters.length} of ${counted(view.acceptors, "acceptor")} ${voters.length === 1 ? "has" : "have"}`;
  // Votes beyond the quorum are no stops. This sentence stays true while they come.
  const chosen = `A quorum of ${counted(needed, "acceptor")} has accepted it in ${ballot}, so it is chosen.`;
  return {
    name: isChosen ? `Slot ${slot} is chosen` : `Node ${id} accepts it`,
    headline: `Node ${id} accepts ${ownedWords(moment, request)} for slot ${slot}`,
    why: isChosen
      ? `${chosen} ${obstacleWords(moment, id, from) || "The leader knows that when the votes arrive."}`
      : `${count} accepted it in ${ballot}. It takes ${needed} to choose it.`,
    request,
    mark: focusOn(slot, body.ballot),
    claims: { slot },
  };
}

/** @param {Step} step @returns {Telling | null} */
function chosen({ moment, event, id, view, fact: { first, last, ballot }, context }) {
  const slots = view.slots.filter(({ slot }) => slot >= first && slot <= last);
  const found = view.role === "leader" && requestIn(moment, context.requests, slots);
  if (!found) return null;
  const { request, slot } = found;
  const voters = /** @type {number[]} */ (event.notes?.chosen?.voters ?? []);
  const mayExecute = view.executed >= slot || !guaranteesOf(moment).executes_in_order;
  return {
    name: "The leader learns it",
    headline: `Node ${id} learns that ${ownedWords(moment, request)} is chosen for slot ${slot}`,
    why: joined(
      slot === first && `It has the ${voters.length === 1 ? "vote" : "votes"} of ${nodesListed(voters)}.`,
      mayExecute
        ? `It executes the command, and answers ${who(moment, request.client)}.`
        : `But slot ${view.executed + 1} is still open, and commands are executed in order.`,
    ),
    request,
    mark: focusOn(slot, ballot),
    claims: { slot },
  };
}

/** @type {Decision[]} */
export const leaderStops = [
  multiStop({ name: "elected" }, elected),
  multiStop({ name: "stepped_down" }, steppedDown),
  multiStop({ name: "chosen" }, chosen),
  multiStop({ name: "refused", kind: "milestone" }, refused),
  multiStop({ name: "promised" }, promised),
  multiStop({ name: "prepared" }, prepares),
  multiStop({ kind: "deliver", rule: "accept_value" }, accepted),
  onRequest({ kind: "deliver", rule: "assign_slot" }, assigned),
  onRequest({ kind: "deliver", rule: "redirect" }, redirected),
  onRequest({ name: "read_served" }, ({ moment, id, fact }, request) => ({
    name: "Read by lease",
    headline: `Node ${id} answers ${ownedWords(moment, request)} without asking`,
    why: `By its own clock, its lease still runs. So it takes no slot, and reads its state after slot ${fact.slot}.`,
    mark: focusOn(null),
  })),
  onRequest({ kind: "deliver", rule: "repeat_result" }, ({ moment, id }, request) => ({
    name: "Same result again",
    headline: `Node ${id} has executed ${ownedWords(moment, request)} before`,
    why: "It recognises the request by its number, and repeats the result. The command gets no second slot.",
  })),
  multiStop({ kind: "deliver", rule: "refuse_old_leader" }, ({ moment, id, from, body }) => ({
    name: "Old leader refused",
    headline: `Node ${id} refuses the heartbeat of node ${from}`,
    why: `It knows of a higher ballot than ${ballotName(body.ballot, moment.options)}, and tells node ${from}.`,
    mark: focusOn(null),
    repeats: `old leader ${from}`,
  })),
  multiStop({ kind: "deliver", rule: "honour_lease" }, ({ moment, id, body }) => ({
    name: "Lease still runs",
    headline: `Node ${id} does not promise ${ballotName(body.ballot, moment.options)} yet`,
    why: "It may have granted another leader a lease that still runs. Until that ends, it promises nothing to a rival.",
    repeats: "lease",
  })),
  multiStop({ name: "snapshot_installed" }, ({ id, from, fact }) => ({
    name: `Node ${id} catches up`,
    headline: `Node ${id} installs a snapshot up to slot ${fact.slot}`,
    why: `Node ${from} no longer has these slots, so it has sent its state instead.`,
    mark: focusOn(null),
  })),
];
