// The learner's Paxos nodes in the picture of quorums.

import { TONES, toneOf } from "../../lib/color.js";
import { shortened } from "../../lib/format.js";
import { History, RunRecord } from "../../protocols/paxos/history.js";
import { orderOf } from "../../protocols/paxos/names.js";
import { markHarm, rolesOf } from "../../protocols/paxos/quorums.js";
import { colourOf } from "../../run/picture/drawing.js";
import { drawCluster } from "../pictures/ring.js";
import { hasArrived, messagesOf, requestsOf, startOf } from "../pictures/traffic.js";
import { isCount, nodeIn, nodesIn, valueText } from "../pictures/values.js";

/** @typedef {import("../pictures/types").Json} Json */
/** @typedef {import("../pictures/types").Cluster<State>} Cluster */
/** @typedef {import("../../protocols/paxos/quorum-bands.js").Quorum} Quorum */
/**
 * @typedef {object} State
 * @property {string | null} promised
 * @property {{ ballot: string, value: string } | null} accepted
 * @property {string | null} decided
 * @property {{ ballot: string, wish?: string, phase?: number, promised?: number[], accepted?: number[] } | null} proposal
 */

const REPLIES = ["promise", "accepted", "refuse"];
/** The greatest cluster whose ballots `orderOf` can order. */
const NODES_MAX = 1000;

/** A whole number as "7", or a round and its proposer as "2.1". Returns null for any other ballot. @param {Json} ballot */
function ballotIn(ballot) {
  if (isCount(ballot)) return String(ballot);
  if (!Array.isArray(ballot) || ballot.length !== 2 || !isCount(ballot[0])) return null;
  const node = nodeIn(ballot[1], NODES_MAX);
  return node < 0 ? null : `${ballot[0]}.${node}`;
}

/** @param {Json} vote */
function voteIn(vote) {
  const ballot = ballotIn(vote?.ballot);
  return ballot !== null && vote.value !== undefined ? { ballot, value: valueText(vote.value) } : null;
}

/**
 * A learner's ballots can have any numbers, and 3 and 9 would share a colour. So each new ballot takes the next colour,
 * and skips those of the ballots that have asked for votes, while others are left.
 * @param {Moment} moment
 */
function tonesOf(moment) {
  const [tones, voted] = [/** @type {Map<string | null, number>} */ (new Map()), new Set()];
  let tone = 0;
  for (const { body } of [...messagesOf(moment)].sort((a, b) => a.id - b.id)) {
    const ballot = ballotIn(body?.ballot);
    if (ballot !== null && !tones.has(ballot)) {
      do tone = toneOf(tone + 1);
      while (voted.has(tone) && voted.size < TONES);
      tones.set(ballot, tone);
    }
    if (body?.type === "accept") voted.add(tones.get(ballot));
  }
  return tones;
}

/** @param {Moment} moment @param {string | null} [ballot] */
const colourIn = (moment, ballot = null) => colourOf(moment.memo(tonesOf).get(ballot) ?? 0);

/**
 * A saved tuple is an object with its items.
 * @param {import("../pictures/types").Json} value
 */
const unwrapped = (value) => (value?.$ === "tuple" ? value.items : value);

/** @type {import("../pictures/types").ExercisePicture<State>} */
export const paxos = {
  title: "Quorums",
  names: [/\bhandle_prepare\b/, /\bhandle_accept\b/],
  read({ promised, accepted, chosen, proposal }, nodes) {
    if (ballotIn(promised) === null || !(accepted === null || voteIn(accepted))) return null;
    return {
      promised: promised === 0 ? null : ballotIn(promised),
      accepted: voteIn(accepted),
      decided: chosen?.value === undefined ? null : valueText(chosen.value),
      proposal: readProposal(proposal, nodes),
    };
  },
  asHandlers: ({ promised_proposal: promised, accepted_proposal: accepted }) => ({
    promised: promised === null ? 0 : unwrapped(promised),
    accepted: accepted && { ballot: unwrapped(accepted.number), value: accepted.value },
  }),
  turnOf(before, { accepted }) {
    if (!accepted || JSON.stringify(before.accepted) === JSON.stringify(accepted)) return undefined;
    const { value, ballot } = accepted;
    return { action: `accepted ${value} in ballot ${ballot}`, name: `${value} in ${ballot}`, about: [value] };
  },
  draw(drawing, seen) {
    const cluster = withProposals(seen);
    const moment = asPaxos(cluster);
    const history = seenHistory(factsOf(cluster), moment);
    // Without a proposer, the test nodes only ask one acceptor.
    const isAlone =
      cluster.testNodes.length > 0 && !requestsOf(moment).some((op) => op.propose !== undefined);
    drawCluster(drawing, cluster, {
      ...rolesOf(drawing, moment, history),
      quorums: isAlone ? [] : bandsOf(history),
    });
    markHarm(drawing, moment, history);
  },
  label(body, _, moment) {
    const { type, value } = body;
    if (type === "chosen" && value !== undefined)
      return { text: `${shortened(valueText(value), 12)} is chosen`, colour: "soft" };
    const ballot = ballotIn(body.ballot);
    const vote = voteIn(type === "promise" ? body.accepted : body);
    const text = ballot === null ? undefined : wordsFor(body, ballot, vote);
    const cargo = vote ? [{ text: vote.value, colour: colourIn(moment, vote.ballot) }] : [];
    return text
      ? { text, cargo, colour: colourIn(moment, ballot), hollow: REPLIES.includes(type) }
      : undefined;
  },
};

/** @param {Json} message @param {string} ballot @param {State["accepted"]} vote the one that it carries */
function wordsFor({ type, accepted, promised }, ballot, vote) {
  if (type === "prepare") return `Prepare ${ballot}`;
  if (type === "refuse") return isCount(promised) ? `No: I promised ${promised}` : `No to ${ballot}`;
  if (type === "promise" && accepted === null) return `Promise ${ballot}, no vote`;
  if (!vote) return undefined;
  if (type === "promise") return `Promise ${ballot}, voted in ${vote.ballot}`;
  if (type === "accept") return `Accept in ${ballot}`;
  return type === "accepted" ? `Accepted in ${ballot}` : undefined;
}

/** @param {Json} proposal @param {number} nodes @returns {State["proposal"]} */
function readProposal(proposal, nodes) {
  const [promised, accepted] = [nodesIn(proposal?.promises, nodes), nodesIn(proposal?.votes, nodes)];
  const wish = voteIn(proposal);
  if (!wish || !promised || !accepted) return null;
  return {
    ballot: wish.ballot,
    wish: wish.value,
    phase: proposal.asks ? 2 : 1,
    promised,
    accepted,
  };
}

/** A node without the variable `proposal` shows its last prepare, and the value of its clients if they want only one. @param {Cluster} cluster @returns {Cluster} */
function withProposals(cluster) {
  const { moment } = cluster;
  /** @param {number} id */
  const proposalOf = (id) => {
    const start = startOf(moment, id);
    const all = messagesOf(moment);
    const prepares = all.filter(
      ({ from, body, sent_by }) => from.node === id && body?.type === "prepare" && sent_by >= start,
    );
    const ballot = ballotIn(prepares.sort((a, b) => a.id - b.id).at(-1)?.body.ballot);
    const requests = all.filter(
      (it) => it.to.node === id && hasArrived(it) && it.body?.propose !== undefined,
    );
    const wishes = [...new Set(requests.map(({ body }) => valueText(body.propose)))];
    return ballot === null ? null : { ballot, wish: wishes.length === 1 ? wishes[0] : undefined };
  };
  const states = new Map(cluster.states);
  for (const [id, state] of states)
    if (!state.proposal && moment.nodes[id].status !== "crashed")
      states.set(id, { ...state, proposal: proposalOf(id) });
  return { ...cluster, states };
}

/** A node's vote for its own proposal is in no message, so this history may miss that a value is chosen. */
class SeenHistory extends History {
  /** @param {RunRecord} record @param {History["chosen"]} chosen @param {Moment<PaxosView>} moment */
  constructor(record, chosen, moment) {
    super(record, chosen, moment);
    /** @type {History["colourOf"]} */
    this.colourOf = (ballot) => colourIn(moment, ballot);
  }

  /** @param {string} value */
  colourOfLearnt(value) {
    return this.chosen.length === 0 ? "soft" : super.colourOfLearnt(value);
  }
}

/** No monitor of the simulator knows a learner's code, so this counts the votes. @param {TraceEvent[]} facts @param {Moment<PaxosView>} moment */
function seenHistory(facts, moment) {
  const record = new RunRecord();
  for (const fact of facts) record.take(fact);
  const [, needed] = moment.detail(0).view.quorums;
  const tallies = record.rounds.flatMap((round) => round.tallies);
  return new SeenHistory(
    record,
    tallies.filter(({ nodes }) => nodes.length >= needed),
    moment,
  );
}

/** The moment as the picture of the built-in Paxos reads it. @param {Cluster} cluster @returns {Moment} */
function asPaxos({ moment, states }) {
  const acceptors = moment.nodes.length;
  const needed = Math.floor(acceptors / 2) + 1;
  const detail = (/** @type {number} */ id) => {
    const { proposal, ...state } = states.get(id) ?? {};
    const proposer = proposal?.phase && !states.get(id)?.decided && { ...proposal, needed };
    return {
      ...moment.detail(id),
      view: { ...state, proposer, wish: proposal?.wish, acceptors, quorums: [needed, needed] },
    };
  };
  return { ...moment, detail, violations: [] };
}

/** The promises, proposals and votes that the messages and the variables show. @param {Cluster} cluster */
function factsOf({ moment, states }) {
  /** @param {string} name @param {number} node @param {object} fact */
  const event = (name, node, fact) => /** @type {TraceEvent} */ ({ name, node, fact: { [name]: fact } });
  const names = new Map([
    ["promise", "promised"],
    ["accept", "proposed"],
    ["accepted", "accepted"],
  ]);
  const sent = messagesOf(moment).flatMap(({ from, to, body }) => {
    const name = names.get(body?.type);
    if (!name || from.node == null || to.node == null) return [];
    return event(
      name,
      from.node,
      name === "promised" ? { ballot: ballotIn(body.ballot) } : (voteIn(body) ?? {}),
    );
  });
  const kept = [...states].flatMap(([id, { promised, accepted, proposal }]) => [
    event("promised", id, { ballot: promised }),
    event("accepted", id, accepted ?? {}),
    event("prepared", id, proposal ?? {}),
  ]);
  const ballotOf = (/** @type {TraceEvent} */ { name, fact }) => orderOf(Object(fact[name]).ballot ?? "0");
  return [...sent, ...kept].sort((a, b) => ballotOf(a) - ballotOf(b));
}

/** The votes that matter most, and the promises of a later ballot. @param {History} history @returns {Quorum[]} */
function bandsOf(history) {
  const { chosen, conflict, rounds, acceptors } = history;
  /** @param {import("../../protocols/paxos/history.js").Tally} tally @param {string} part */
  const votes = (tally, part) => {
    const value = shortened(tally.value, 12);
    const words = `Accepted ${value} in ballot ${tally.ballot}`;
    const texts = chosen.includes(tally)
      ? [`${words}: ${value} is chosen`, `${value} is chosen`]
      : [words, `Accepted ${value}`];
    return {
      part,
      nodes: tally.nodes,
      colour: conflict ? "bad" : history.colourOf(tally.ballot),
      column: "accepted",
      label: texts,
    };
  };
  if (conflict) return [votes(chosen[0], "votes"), votes(conflict, "other votes")];
  const tally = chosen[0] ?? rounds.flatMap(({ tallies }) => tallies).at(-1);
  const bands = tally ? [votes(tally, "votes")] : [];
  const { ballot, promised: nodes } = rounds.at(-1) ?? {};
  if (!nodes || ballot === tally?.ballot) return bands;
  const texts = [`${nodes.length} of ${acceptors} promised ballot ${ballot}`, `Promised ${ballot}`];
  return [
    ...bands,
    { part: "promises", nodes, colour: history.colourOf(ballot), column: "promised", label: texts },
  ];
}
