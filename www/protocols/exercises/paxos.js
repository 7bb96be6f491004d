// The learner's Paxos nodes in the picture of quorums.

import { shortened } from "../../lib/format.js";
import { colourOf } from "../../run/picture/drawing.js";
import { drawAcceptor } from "../paxos/acceptor.js";
import { History } from "../paxos/history.js";
import { ballotColour } from "../paxos/names.js";
import { drawRoles } from "../paxos/quorums.js";
import { drawNodes, drawStateless } from "./cards.js";
import { messagesOf, requestsOf } from "./traffic.js";
import { isCount, nodesIn, valueText } from "./values.js";

/** @typedef {import("./types").Json} Json */
/** @typedef {import("./types").Cluster<State>} Cluster */
/** @typedef {import("../paxos/quorum-bands.js").Quorum} Quorum */
/**
 * @typedef {object} State
 * @property {string | null} promised
 * @property {{ ballot: string, value: string } | null} accepted
 * @property {string | null} decided
 * @property {{ ballot: string, wish: string, phase: number, promised: number[], accepted: number[] } | null} proposal
 */

const REPLIES = ["promise", "accepted", "refuse"];

/** @param {Json} vote */
const isVote = (vote) => isCount(vote?.ballot) && vote.value !== undefined;

/** @type {import("./types").ExercisePicture<State>} */
export const paxos = {
  title: "Quorums",
  names: [/\bhandle_prepare\b/, /\bhandle_accept\b/],
  read({ promised, accepted, chosen, proposal }, nodes) {
    if (!isCount(promised) || !(accepted === null || isVote(accepted))) return null;
    return {
      promised: promised > 0 ? String(promised) : null,
      accepted: accepted && { ballot: String(accepted.ballot), value: valueText(accepted.value) },
      decided: chosen?.value === undefined ? null : valueText(chosen.value),
      proposal: readProposal(proposal, nodes),
    };
  },
  draw(drawing, cluster) {
    const moment = asPaxos(cluster);
    const history = new SeenHistory(factsOf(cluster), moment);
    const drawOwn = (/** @type {number} */ id, /** @type {Box} */ box) =>
      drawAcceptor(drawing, moment, history, id, box);
    // Without a proposer, one acceptor has the picture to itself.
    if (cluster.testNodes.length > 0 && !requestsOf(moment).some((op) => op.propose !== undefined))
      return drawNodes(drawing, cluster, { width: 340, height: 140 }, ({ id }, _, box) => drawOwn(id, box));
    drawRoles(drawing, moment, history, bandsOf(history), (id, box) =>
      cluster.states.has(id) ? drawOwn(id, box) : drawStateless(drawing, cluster, id, box),
    );
    const { endsOf } = drawing;
    drawing.endsOf = (from, to, _, id) => endsOf(from, to, REPLIES.includes(moment.message(id).kind), id);
  },
  label({ type, ballot, value, accepted, promised }) {
    if (type === "chosen" && value !== undefined)
      return { text: `${shortened(valueText(value), 12)} is chosen`, colour: "soft" };
    if (!isCount(ballot)) return undefined;
    const hollow = REPLIES.includes(type);
    const cargo = (/** @type {Json} */ vote) => [
      { text: valueText(vote.value), colour: colourOf(vote.ballot) },
    ];
    if (type === "prepare") return { text: `Prepare ${ballot}` };
    if (type === "promise" && accepted === null) return { text: `Promise ${ballot}, no vote`, hollow };
    if (type === "promise" && isVote(accepted))
      return { text: `Promise ${ballot}, voted in ${accepted.ballot}`, cargo: cargo(accepted), hollow };
    if (type === "refuse")
      return { text: isCount(promised) ? `No: I promised ${promised}` : `No to ${ballot}`, hollow };
    if ((type !== "accept" && type !== "accepted") || value === undefined) return undefined;
    return {
      text: `${hollow ? "Accepted" : "Accept"} in ${ballot}`,
      cargo: cargo({ ballot, value }),
      hollow,
    };
  },
};

/** @param {Json} proposal @param {number} nodes @returns {State["proposal"]} */
function readProposal(proposal, nodes) {
  const [promised, accepted] = [nodesIn(proposal?.promises, nodes), nodesIn(proposal?.votes, nodes)];
  if (!isVote(proposal) || !promised || !accepted) return null;
  return {
    ballot: String(proposal.ballot),
    wish: valueText(proposal.value),
    phase: proposal.asks ? 2 : 1,
    promised,
    accepted,
  };
}

/** A node's vote for its own proposal is in no message, so this history may miss that a value is chosen. */
class SeenHistory extends History {
  /** @param {string} value */
  colourOfLearnt(value) {
    return this.chosen.length === 0 ? "soft" : super.colourOfLearnt(value);
  }
}

/** The moment as the picture of the built-in Paxos reads it. @param {Cluster} cluster @returns {Moment} */
function asPaxos({ moment, states }) {
  const acceptors = moment.nodes.length;
  const needed = Math.floor(acceptors / 2) + 1;
  const detail = (/** @type {number} */ id) => {
    const { proposal, ...state } = states.get(id) ?? {};
    const proposer = proposal && !states.get(id)?.decided && { ...proposal, needed };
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
    if (!name || from.node == null || to.node == null || !isCount(body.ballot)) return [];
    if (name !== "promised" && body.value === undefined) return [];
    return event(name, from.node, { ballot: String(body.ballot), value: valueText(body.value) });
  });
  const kept = [...states].flatMap(([id, { promised, accepted, proposal }]) => [
    event("promised", id, { ballot: promised }),
    event("accepted", id, accepted ?? {}),
    event("prepared", id, proposal ?? {}),
  ]);
  const ballotOf = (/** @type {TraceEvent} */ { name, fact }) => Number(Object(fact[name]).ballot ?? 0);
  return [...sent, ...kept].sort((a, b) => ballotOf(a) - ballotOf(b));
}

/** The votes that matter most, and the promises of a later ballot. @param {History} history @returns {Quorum[]} */
function bandsOf({ chosen, conflict, rounds, acceptors }) {
  /** @param {import("../paxos/history.js").Tally} tally @param {string} part */
  const votes = (tally, part) => {
    const value = shortened(tally.value, 12);
    const words = `Accepted ${value} in ballot ${tally.ballot}`;
    const texts = chosen.includes(tally)
      ? [`${words}: ${value} is chosen`, `${value} is chosen`]
      : [words, `Accepted ${value}`];
    return { part, nodes: tally.nodes, colour: conflict ? "bad" : ballotColour(tally.ballot), texts };
  };
  if (conflict) return [votes(chosen[0], "votes"), votes(conflict, "other votes")];
  const tally = chosen[0] ?? rounds.flatMap(({ tallies }) => tallies).at(-1);
  const bands = tally ? [votes(tally, "votes")] : [];
  const { ballot, promised: nodes } = rounds.at(-1) ?? {};
  if (!nodes || ballot === tally?.ballot) return bands;
  const texts = [`${nodes.length} of ${acceptors} promised ballot ${ballot}`, `Promised ${ballot}`];
  return [...bands, { part: "promises", nodes, colour: ballotColour(ballot), texts }];
}
