// What the headlines of both modes ask about a moment: who works on which ballot, and whether a quorum is in reach.

import { counted } from "../../lib/format.js";
import { reachable } from "../common/telling.js";
import { clusterOf } from "./cluster.js";
import { fullName } from "./names.js";

/** How long what has just happened is the headline, in virtual milliseconds. */
export const FRESH_MS = 30;

/** @param {NodeSummary} node */
export const ballotOf = ({ glance }) => `${glance.round}.${glance.of}`;

/** @param {StageState} state @param {number} id */
export const viewOf = (state, id) => /** @type {PaxosView} */ (state.detail(id)?.view);

/** @param {StageState} state @param {NodeSummary} node at work */
export const proposerOf = (state, { id }) =>
  /** @type {import("../../pkg/types").PaxosProposerView} */ (viewOf(state, id)?.proposer);

/** Whether every later ballot is sure to find what is chosen. @param {StageState} state */
export const staysChosen = ({ moment, violation, options }) =>
  clusterOf(moment).risk === null && !(violation && !options?.mutant);

/**
 * Returns the vote from which a proposer took its value. There is none in phase 1: until the proposer has a quorum, a
 * further promise can report a later vote.
 * @param {PaxosView["proposer"]} proposer
 */
export const adoptedBy = (proposer) => (proposer?.phase === 2 ? proposer.must : null);

/** What the promises so far mean for the value of a proposer in phase 1. @param {PaxosView} view @param {ProtocolOptions} [options] */
export function reportedSoFar({ proposer, wish }, options) {
  if (options?.mutant === "keeps_own_value")
    return "It will propose its own value, whatever the acceptors report.";
  if (!proposer?.must) return `If no acceptor reports a value, it is free to propose ${wish ?? "any value"}.`;
  const { acceptor, value, ballot } = proposer.must;
  return `Node ${acceptor} accepted ${value} in ${fullName(ballot, options)}. Another promise may still change the value.`;
}

/** That a proposer cannot get as many responses as it needs, or "". @param {StageState} state @param {NodeSummary} node */
export function outOfReach(state, node) {
  const { phase, needed, ballot, promised, accepted } = proposerOf(state, node);
  // An acceptor that has answered counts, whatever became of it: the answer may be under way.
  const answered = state.nodes.filter(({ id }) => {
    const view = viewOf(state, id);
    return ballot === (phase === 1 ? view.promised : view.accepted?.ballot);
  });
  const reached = [...acceptorsReached(state, node.id), ...answered].map(({ id }) => id);
  if (new Set([...reached, ...(phase === 1 ? promised : accepted)]).size >= needed) return "";
  const what = counted(needed, phase === 1 ? "promise" : "vote");
  return `It ${reaches(state, node.id, what)}, so it cannot go on until more links or nodes are back.`;
}

/** @param {StageState} state @param {number} id @param {string} needed */
export function reaches(state, id, needed) {
  const reach = acceptorsReached(state, id).length;
  return `reaches ${reach === 0 ? "no acceptor" : counted(reach, "acceptor")} and needs ${needed}`;
}

/** That too few acceptors are up, if so. @param {StageState} state @param {string} until what comes of that */
export function tooFew(state, until) {
  const { acceptors, quorums } = viewOf(state, 0);
  const up = state.nodes.filter(({ id, status }) => status === "up" && id < acceptors).length;
  if (up >= Math.max(...quorums)) return null;
  return {
    headline:
      up === 0
        ? "No acceptor is up"
        : `Only ${up} of ${counted(acceptors, "acceptor")} ${up === 1 ? "is" : "are"} up`,
    watch: `${needs(state)}, so ${until} until more acceptors are up.`,
  };
}

/** @param {StageState} state */
export function needs(state) {
  const [promises, votes] = viewOf(state, 0).quorums;
  const both = `${counted(promises, "promise")} and ${counted(votes, "vote")}`;
  return state.options?.mutant === "half_quorum"
    ? `Here a proposer waits for only ${both}`
    : `It takes ${both} to choose a value`;
}

/** The acceptors that a node can talk with both ways, itself included. @param {StageState} state @param {number} id */
export const acceptorsReached = (state, id) =>
  reachable(state, id).filter((node) => node.id < viewOf(state, id).acceptors);
